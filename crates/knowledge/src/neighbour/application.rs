//! The user's own applications, by the framework or library that parses their settings. For Spring, see [`super::spring`].

use super::clients::all_clients;
use super::table::unread;
use super::{DEFAULTS, KnownProgram, ProgramConnection, PropertiesParser};

/// Quarkus. In SmallRye, `kafka.x` sets `x` for all clients.
pub const QUARKUS: KnownProgram = KnownProgram {
    name: "a Quarkus application",
    produces_user_messages: true,
    identifying_keys: &["quarkus.", "mp.messaging.", "%dev.", "%test.", "%prod."],
    clients: &[all_clients("kafka.")],
    parser: PropertiesParser::Framework,
    connections: &[ProgramConnection::with_kafka_keys("kafka.bootstrap.servers", &["kafka."])],
    ineffective_keys: &[
        unread("quarkus.kafka.bootstrap-servers")
            .use_instead_because("kafka.bootstrap.servers", "Quarkus connects to localhost:9092 instead."),
        unread("quarkus.kafka.bootstrap.servers")
            .use_instead_because("kafka.bootstrap.servers", "Quarkus connects to localhost:9092 instead."),
        unread("ms.messaging.").use_instead_because("mp.messaging.", "It stands for MicroProfile."),
    ],
    ..DEFAULTS
};

pub(crate) const MICRONAUT: KnownProgram = KnownProgram {
    name: "a Micronaut application",
    produces_user_messages: true,
    identifying_keys: &["micronaut."],
    clients: &[all_clients("kafka.")],
    parser: PropertiesParser::Framework,
    ..DEFAULTS
};

/// Clients that are built on librdkafka, in C, C++, Go, Python, .NET, Node, PHP, Ruby and Rust.
pub const LIBRDKAFKA: KnownProgram = KnownProgram {
    name: "a librdkafka client",
    identifying_keys: &[
        "sasl.mechanisms",
        "sasl.username",
        "sasl.password",
        "metadata.broker.list",
        "ssl.ca.location",
        "ssl.ca.pem",
        "ssl.certificate.location",
        "ssl.key.location",
        "enable.ssl.certificate.verification",
        "enable.auto.offset.store",
        "enable.partition.eof",
        "queue.buffering.max.messages",
        "queue.buffering.max.kbytes",
        "queue.buffering.max.ms",
        "queued.min.messages",
        "queued.max.messages.kbytes",
        "api.version.request",
        "broker.version.fallback",
        "broker.address.family",
        "statistics.interval.ms",
        "socket.keepalive.enable",
        "go.delivery.reports",
        "go.events.channel.enable",
        "dotnet.producer.enable.delivery.reports",
    ],
    excluding_keys: &[
        "sasl.jaas.config",
        "key.serializer",
        "value.serializer",
        "key.deserializer",
        "value.deserializer",
        "ssl.truststore.location",
    ],
    ..DEFAULTS
};

/// A client whose file has `[section]` lines, as for Python's `configparser`.
pub static INI: KnownProgram = KnownProgram { name: "a client configured with INI files", ..DEFAULTS };

/// An application of which only the bootstrap servers are known.
pub static OTHER: KnownProgram = KnownProgram { name: "an application", ..DEFAULTS };
