//! Logstash's plugins for Kafka (logstash-plugins/logstash-integration-kafka). They pass their settings to Kafka's own client.

use super::{KnownProgram, ProgramConnection, UNKNOWN};

const fn plugin(servers: &'static str) -> ProgramConnection {
    ProgramConnection::kafka(servers, &[""])
}

pub(crate) const PROGRAM: KnownProgram = KnownProgram {
    name: "Logstash",
    images: &["logstash"],
    formats: &[".conf"],
    files: &["/usr/share/logstash/pipeline/*.conf"],
    connections: &[plugin("input.kafka.*.bootstrap.servers"), plugin("output.kafka.*.bootstrap.servers")],
    ..UNKNOWN
};
