//! Confluent's Control Center up to 7.9 (confluentinc/control-center-images). The start script of the next generation is not public.

use super::clients::all;
use super::{
    KnownProgram, ProgramConnection, ProgramTopic, PropertiesParser, TopicCreationTime, UNKNOWN, demand,
};

const fn topic(key: &'static str) -> ProgramTopic {
    ProgramTopic { created: TopicCreationTime::Always, key, default: None }
}

pub const PROGRAM: KnownProgram = KnownProgram {
    name: "Control Center",
    images: &["cp-enterprise-control-center"],
    identifying_variables: &["CONTROL_CENTER_BOOTSTRAP_SERVERS"],
    identifying_keys: &["confluent.controlcenter."],
    parser: PropertiesParser::Java,
    clients: &[all("confluent.controlcenter.streams.")],
    variables: &[
        ("CONTROL_CENTER_BOOTSTRAP_SERVERS", "bootstrap.servers"),
        ("CONTROL_CENTER_", "confluent.controlcenter."),
    ],
    java_options: "CONTROL_CENTER_OPTS",
    connections: &[ProgramConnection::kafka("bootstrap.servers", &["confluent.controlcenter.streams."])],
    ignored: &[
        ("confluent.controlcenter.security.protocol", "confluent.controlcenter.streams.security.protocol"),
        ("confluent.controlcenter.sasl.", "confluent.controlcenter.streams.sasl."),
    ],
    demands: &[demand(&["CONTROL_CENTER_BOOTSTRAP_SERVERS"]), demand(&["CONTROL_CENTER_REPLICATION_FACTOR"])],
    topics: &[
        // The start script waits for as many brokers as this factor.
        topic("confluent.controlcenter.replication.factor"),
        topic("confluent.controlcenter.internal.topics.replication"),
        topic("confluent.controlcenter.command.topic.replication"),
    ],
    ..UNKNOWN
};
