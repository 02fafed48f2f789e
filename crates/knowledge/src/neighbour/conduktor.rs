//! Conduktor Console (conduktor/conduktor-docs).

use super::{KnownProgram, ProgramConnection, UNKNOWN};

pub(crate) const PROGRAM: KnownProgram = KnownProgram {
    name: "Conduktor Console",
    images: &["conduktor-console", "conduktor-platform"],
    variables: &[("CDK_", "")],
    packed: &["clusters.*.properties"],
    formats: &[".yaml", ".yml"],
    ignored: &[("clusters.*.security.protocol", "properties"), ("clusters.*.sasl.", "properties")],
    connections: &[ProgramConnection::kafka("clusters.*.bootstrapservers", &["properties."])],
    ..UNKNOWN
};
