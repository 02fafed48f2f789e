//! Spring Boot applications (spring-projects/spring-boot `KafkaProperties`).

use super::clients::{admin, all_clients, consumer, producer, with_spring_names};
use super::table::{maps_prefix, unread};
use super::{DEFAULTS, KnownProgram, ProgramConnection, ProgramTopic, PropertiesParser, TopicCreationTime};

const fn common_connection(servers: &'static str) -> ProgramConnection {
    ProgramConnection::with_kafka_keys(servers, &["spring.kafka.", "spring.kafka.properties."])
}

const fn consumer_connection(servers: &'static str) -> ProgramConnection {
    const PREFIXES: &[&str] = &[
        "spring.kafka.",
        "spring.kafka.properties.",
        "spring.kafka.consumer.",
        "spring.kafka.consumer.properties.",
    ];
    ProgramConnection::with_kafka_keys(servers, PREFIXES)
}

const fn producer_connection(servers: &'static str) -> ProgramConnection {
    const PREFIXES: &[&str] = &[
        "spring.kafka.",
        "spring.kafka.properties.",
        "spring.kafka.producer.",
        "spring.kafka.producer.properties.",
    ];
    ProgramConnection::with_kafka_keys(servers, PREFIXES)
}

pub(crate) const PROGRAM: KnownProgram = KnownProgram {
    name: "a Spring application",
    produces_user_messages: true,
    identifying_variables: &["SPRING_KAFKA_"],
    identifying_keys: &["spring.", "server.port", "server.servlet.", "management.", "logging.level."],
    parser: PropertiesParser::Framework,
    // In the order in which `KafkaProperties` merges them.
    clients: &[
        with_spring_names(all_clients("spring.kafka.")),
        all_clients("spring.kafka.properties."),
        with_spring_names(producer("spring.kafka.producer.")),
        producer("spring.kafka.producer.properties."),
        with_spring_names(consumer("spring.kafka.consumer.")),
        consumer("spring.kafka.consumer.properties."),
        with_spring_names(admin("spring.kafka.admin.")),
        admin("spring.kafka.admin.properties."),
        // Spring Cloud Stream, `KafkaBinderConfigurationProperties`.
        all_clients("spring.cloud.stream.kafka.binder.configuration."),
        producer("spring.cloud.stream.kafka.binder.producer-properties."),
        consumer("spring.cloud.stream.kafka.binder.consumer-properties."),
    ],
    variables: &[maps_prefix("SPRING_KAFKA_", "spring.kafka.")],
    connections: &[
        common_connection("spring.kafka.bootstrap-servers"),
        common_connection("spring.kafka.bootstrap.servers"),
        common_connection("spring.kafka.bootstrapservers"),
        consumer_connection("spring.kafka.consumer.bootstrap-servers"),
        consumer_connection("spring.kafka.consumer.bootstrap.servers"),
        producer_connection("spring.kafka.producer.bootstrap-servers"),
        producer_connection("spring.kafka.producer.bootstrap.servers"),
        ProgramConnection::with_kafka_keys(
            "spring.cloud.stream.kafka.binder.brokers",
            &["spring.kafka.", "spring.kafka.properties.", "spring.cloud.stream.kafka.binder.configuration."],
        ),
    ],
    topics: &[
        ProgramTopic {
            created: TopicCreationTime::Always,
            factor_key: "spring.kafka.streams.replication-factor",
            default_factor: None,
        },
        ProgramTopic {
            created: TopicCreationTime::Always,
            factor_key: "spring.kafka.streams.properties.replication.factor",
            default_factor: None,
        },
    ],
    spell_checked_keys: &[
        "spring.kafka.bootstrap-servers",
        "spring.kafka.security.protocol",
        "spring.kafka.consumer.bootstrap-servers",
        "spring.kafka.consumer.group-id",
        "spring.kafka.consumer.auto-offset-reset",
        "spring.kafka.consumer.key-deserializer",
        "spring.kafka.consumer.value-deserializer",
        "spring.kafka.producer.bootstrap-servers",
        "spring.kafka.producer.key-serializer",
        "spring.kafka.producer.value-serializer",
    ],
    ignored_login_keys: &[unread("spring.kafka.sasl.").use_instead("spring.kafka.properties.sasl.")],
    ..DEFAULTS
};
