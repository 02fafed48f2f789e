//! The user's own applications, by the framework or library that parses their settings. For Spring, see [`super::spring`].

use super::clients::all;
use super::{KnownProgram, ProgramConnection, PropertiesParser, UNKNOWN};

/// Quarkus. In SmallRye, `kafka.x` sets `x` for all clients.
pub const QUARKUS: KnownProgram = KnownProgram {
    name: "a Quarkus application",
    carries_data: true,
    identifying_keys: &["quarkus.", "mp.messaging.", "%dev.", "%test.", "%prod."],
    clients: &[all("kafka.")],
    parser: PropertiesParser::Framework,
    connections: &[ProgramConnection::kafka("kafka.bootstrap.servers", &["kafka."])],
    unread: &[
        (
            "quarkus.kafka.bootstrap-servers",
            "kafka.bootstrap.servers",
            "Quarkus connects to localhost:9092 instead.",
        ),
        (
            "quarkus.kafka.bootstrap.servers",
            "kafka.bootstrap.servers",
            "Quarkus connects to localhost:9092 instead.",
        ),
        ("ms.messaging.", "mp.messaging.", "It stands for MicroProfile."),
    ],
    ..UNKNOWN
};

pub(crate) const MICRONAUT: KnownProgram = KnownProgram {
    name: "a Micronaut application",
    carries_data: true,
    identifying_keys: &["micronaut."],
    clients: &[all("kafka.")],
    parser: PropertiesParser::Framework,
    ..UNKNOWN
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
    ..UNKNOWN
};

/// A client whose file has `[section]` lines, as for Python's `configparser`.
pub static INI: KnownProgram = KnownProgram { name: "a client configured with INI files", ..UNKNOWN };

/// An application of which only the bootstrap servers are known.
pub static OTHER: KnownProgram = KnownProgram { name: "an application", ..UNKNOWN };
