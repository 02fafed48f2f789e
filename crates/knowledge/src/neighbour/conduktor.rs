//! Conduktor Console (conduktor/conduktor-docs).

use super::table::{NO_PREFIX, maps_prefix, unread};
use super::{DEFAULTS, KnownProgram, ProgramConnection};

pub(crate) const PROGRAM: KnownProgram = KnownProgram {
    name: "Conduktor Console",
    images: &["conduktor-console", "conduktor-platform"],
    variables: &[maps_prefix("CDK_", NO_PREFIX)],
    property_file_keys: &["clusters.*.properties"],
    file_extensions: &[".yaml", ".yml"],
    ignored_login_keys: &[
        unread("clusters.*.security.protocol").use_instead("properties"),
        unread("clusters.*.sasl.").use_instead("properties"),
    ],
    connections: &[ProgramConnection::with_kafka_keys("clusters.*.bootstrapservers", &["properties."])],
    ..DEFAULTS
};
