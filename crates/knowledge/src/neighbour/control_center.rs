//! Confluent's Control Center up to 7.9 (confluentinc/control-center-images). The start script of the next generation is not public.

use super::clients::all_clients;
use super::table::{maps_prefix, sets_key, unread};
use super::{
    DEFAULTS, KnownProgram, ProgramConnection, ProgramTopic, PropertiesParser, TopicCreationTime,
    require_one_of,
};

const fn topics_with_factor(key: &'static str) -> ProgramTopic {
    ProgramTopic { created: TopicCreationTime::Always, factor_key: key, default_factor: None }
}

pub const PROGRAM: KnownProgram = KnownProgram {
    name: "Control Center",
    images: &["cp-enterprise-control-center"],
    identifying_variables: &["CONTROL_CENTER_BOOTSTRAP_SERVERS"],
    identifying_keys: &["confluent.controlcenter."],
    parser: PropertiesParser::Java,
    clients: &[all_clients("confluent.controlcenter.streams.")],
    variables: &[
        sets_key("CONTROL_CENTER_BOOTSTRAP_SERVERS", "bootstrap.servers"),
        maps_prefix("CONTROL_CENTER_", "confluent.controlcenter."),
    ],
    java_options_variable: "CONTROL_CENTER_OPTS",
    connections: &[ProgramConnection::with_kafka_keys(
        "bootstrap.servers",
        &["confluent.controlcenter.streams."],
    )],
    ignored_login_keys: &[
        unread("confluent.controlcenter.security.protocol")
            .use_instead("confluent.controlcenter.streams.security.protocol"),
        unread("confluent.controlcenter.sasl.").use_instead("confluent.controlcenter.streams.sasl."),
    ],
    required_variables: &[
        require_one_of(&["CONTROL_CENTER_BOOTSTRAP_SERVERS"]),
        require_one_of(&["CONTROL_CENTER_REPLICATION_FACTOR"]),
    ],
    topics: &[
        // The start script waits for as many brokers as this factor.
        topics_with_factor("confluent.controlcenter.replication.factor"),
        topics_with_factor("confluent.controlcenter.internal.topics.replication"),
        topics_with_factor("confluent.controlcenter.command.topic.replication"),
    ],
    ..DEFAULTS
};
