//! Conduktor Console (conduktor/conduktor-docs).

use super::{Connection, Program, UNKNOWN};

/// The facts.
pub(crate) const PROGRAM: Program = Program {
    name: "Conduktor Console",
    images: &["conduktor-console", "conduktor-platform"],
    variables: &[("CDK_", "")],
    packed: &["clusters.*.properties"],
    formats: &[".yaml", ".yml"],
    ignored: &[("clusters.*.security.protocol", "properties"), ("clusters.*.sasl.", "properties")],
    connections: &[Connection::kafka("clusters.*.bootstrapservers", &["properties."])],
    ..UNKNOWN
};
