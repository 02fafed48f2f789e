//! Guesses from the name of a variable, key or option whether its value is the address of a broker.

use crate::shared::prelude::*;
use kraftlint_knowledge::neighbour::variables::relaxed_name;

/// Parts of the names of settings whose address a program hands out to others, rather than connects to.
const ADVERTISED_WORDS: [&str; 5] = ["ADVERTISE", "EXTERNAL", "PUBLIC", "OUTSIDE", "ORIGIN"];

/// Returns `true` if a setting with this name can hardly be anything but a broker's address, such as `KAFKA_ADDR` or
/// `--kafka.server=…`.
pub(super) fn is_clearly_for_brokers(name: &str) -> bool {
    const ADDRESS_SUFFIXES: [&str; 9] =
        ["addr", "address", "bootstrap", "bootstrapserver", "broker", "brokerurl", "host", "server", "url"];

    // Kpow has `BOOTSTRAP`, and `BOOTSTRAP_2` for a second cluster.
    if name.trim_end_matches(|c: char| c.is_ascii_digit() || c == '_') == "BOOTSTRAP" {
        return true;
    }

    let name = relaxed_name(name.split('=').next().unwrap_or(name));
    let Some((_, suffix)) = name.rsplit_once("kafka") else { return false };
    ADDRESS_SUFFIXES.contains(&suffix)
        || suffix.strip_suffix('s').is_some_and(|singular| ADDRESS_SUFFIXES.contains(&singular))
}

/// Returns `true` for the name of a variable that probably lists the brokers, such as `SHOP_KAFKA_SERVERS`.
pub(super) fn is_probably_for_brokers(name: &str) -> bool {
    is_kafka_setting(name) && ends_with_any(name, &["SERVER", "SERVERS", "BROKER", "BROKERS"])
}

/// Returns `true` if the name mentions Kafka or a broker, unless it is for an advertised address, such as `KAFKA_EXTERNAL_HOST`.
pub(super) fn is_kafka_setting(name: &str) -> bool {
    let name = name.to_ascii_uppercase();
    let mentions_kafka = name.contains("KAFKA") || name.contains("BROKER") || is_clearly_for_brokers(&name);
    mentions_kafka && !contains_any(&name, &ADVERTISED_WORDS)
}

/// Returns `true` if a name or argument suggests that the address of a controller is meant.
pub(super) fn mentions_controllers(name: &str) -> bool {
    let name = name.to_ascii_uppercase();
    contains_any(&name, &["CONTROLLER", "CTRL", "KRAFT", "QUORUM", "VOTER"])
}

/// Returns `true` if the name suggests a message queue of any kind, such as `EVENT_BUS_URL`.
pub(super) fn is_message_queue_setting(name: &str) -> bool {
    const QUEUE_WORDS: [&str; 8] = ["BOOTSTRAP", "BUS", "EVENT", "MESSAG", "MQ", "QUEUE", "STREAM", "TOPIC"];
    let name = name.to_ascii_uppercase();
    // `UPSTREAM` contains `STREAM`, but is the target of a proxy.
    contains_any(&name, &QUEUE_WORDS) && !name.contains("UPSTREAM")
}

/// Returns `true` if the name suggests a message queue that the program connects to, unlike `EVENT_LISTEN_ADDR`, which is the
/// program's own address.
pub(super) fn is_message_queue_client_setting(name: &str) -> bool {
    const SERVER_WORDS: [&str; 4] = ["LISTEN", "BIND", "HTTP", "GRPC"];
    let name = name.to_ascii_uppercase();
    is_message_queue_setting(&name)
        && !contains_any(&name, &SERVER_WORDS)
        && !contains_any(&name, &ADVERTISED_WORDS)
}

/// Returns `true` for a variable from which other programs read the brokers' addresses, but Spring does not.
pub(super) fn is_ignored_by_spring(variable: &str) -> bool {
    matches!(variable, "KAFKA_BOOTSTRAP_SERVERS" | "KAFKA_BROKERS")
}
