//! Spring Boot applications (spring-projects/spring-boot `KafkaProperties`).

use super::clients::{admin, all, consumer, producer, renamed};
use super::{KnownProgram, ProgramConnection, ProgramTopic, PropertiesParser, TopicCreationTime, UNKNOWN};

const fn common_connection(servers: &'static str) -> ProgramConnection {
    ProgramConnection::kafka(servers, &["spring.kafka.", "spring.kafka.properties."])
}

const fn consumer_connection(servers: &'static str) -> ProgramConnection {
    const PREFIXES: &[&str] = &[
        "spring.kafka.",
        "spring.kafka.properties.",
        "spring.kafka.consumer.",
        "spring.kafka.consumer.properties.",
    ];
    ProgramConnection::kafka(servers, PREFIXES)
}

const fn producer_connection(servers: &'static str) -> ProgramConnection {
    const PREFIXES: &[&str] = &[
        "spring.kafka.",
        "spring.kafka.properties.",
        "spring.kafka.producer.",
        "spring.kafka.producer.properties.",
    ];
    ProgramConnection::kafka(servers, PREFIXES)
}

pub(crate) const PROGRAM: KnownProgram = KnownProgram {
    name: "a Spring application",
    carries_data: true,
    identifying_variables: &["SPRING_KAFKA_"],
    identifying_keys: &["spring.", "server.port", "server.servlet.", "management.", "logging.level."],
    parser: PropertiesParser::Framework,
    // In the order in which `KafkaProperties` merges them.
    clients: &[
        renamed(all("spring.kafka.")),
        all("spring.kafka.properties."),
        renamed(producer("spring.kafka.producer.")),
        producer("spring.kafka.producer.properties."),
        renamed(consumer("spring.kafka.consumer.")),
        consumer("spring.kafka.consumer.properties."),
        renamed(admin("spring.kafka.admin.")),
        admin("spring.kafka.admin.properties."),
        // Spring Cloud Stream, `KafkaBinderConfigurationProperties`.
        all("spring.cloud.stream.kafka.binder.configuration."),
        producer("spring.cloud.stream.kafka.binder.producer-properties."),
        consumer("spring.cloud.stream.kafka.binder.consumer-properties."),
    ],
    variables: &[("SPRING_KAFKA_", "spring.kafka.")],
    connections: &[
        common_connection("spring.kafka.bootstrap-servers"),
        common_connection("spring.kafka.bootstrap.servers"),
        common_connection("spring.kafka.bootstrapservers"),
        consumer_connection("spring.kafka.consumer.bootstrap-servers"),
        consumer_connection("spring.kafka.consumer.bootstrap.servers"),
        producer_connection("spring.kafka.producer.bootstrap-servers"),
        producer_connection("spring.kafka.producer.bootstrap.servers"),
        ProgramConnection::kafka(
            "spring.cloud.stream.kafka.binder.brokers",
            &["spring.kafka.", "spring.kafka.properties.", "spring.cloud.stream.kafka.binder.configuration."],
        ),
    ],
    topics: &[
        ProgramTopic {
            created: TopicCreationTime::Always,
            key: "spring.kafka.streams.replication-factor",
            default: None,
        },
        ProgramTopic {
            created: TopicCreationTime::Always,
            key: "spring.kafka.streams.properties.replication.factor",
            default: None,
        },
    ],
    main_keys: &[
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
    ignored: &[("spring.kafka.sasl.", "spring.kafka.properties.sasl.")],
    ..UNKNOWN
};
