//! The signs in a file that it sets up a Kafka node, or the clients, topics and firewalls around one.

use crate::shared::files::reader::contains_any_word;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs;

/// The configuration of a client has one of these words.
pub(super) const CLIENT_SIGNS: [&str; 5] =
    ["bootstrap.servers", "bootstrap-servers", "BOOTSTRAP_SERVERS", "max.request.size", "connector.class"];

/// A command that runs one of Kafka's tools, Kafka Connect or kcat has one of these words.
pub(super) const TOOL_SIGNS: [&str; 9] = [
    "--bootstrap-",
    "--broker-list",
    "connect-distributed",
    "connect-mirror-maker",
    "connect-standalone",
    "kafka-configs",
    "kafka-topics",
    "kafkacat ",
    "kcat ",
];

/// What a playbook may set up.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) enum PlaybookGoal {
    /// A broker or a controller.
    Server,
    /// Clients, topics or a firewall.
    Surroundings,
}

impl PlaybookGoal {
    /// Returns `true` if the name or the text of a file suggests that it serves this goal.
    pub(super) fn has_signs_in(self, file: &str, text: &[u8]) -> bool {
        match self {
            PlaybookGoal::Server => may_configure_server(file, text),
            PlaybookGoal::Surroundings => {
                contains_any_word(text, &CLIENT_SIGNS)
                    || contains_any_word(text, &TOOL_SIGNS)
                    || contains_any_word(text, &["ufw", "firewall"])
            }
        }
    }
}

/// Returns `true` if a file has server settings, starts a Kafka container, or has a name such as `server.properties.j2`.
///
/// The name is enough, because all settings of such a template may come from variables.
pub(super) fn may_configure_server(file: &str, text: &[u8]) -> bool {
    let name = path::file_name(file);
    let has_server_name = name.contains(".properties")
        && contains_any(name, &["server", "broker", "controller", "kafka", "kraft"]);
    has_server_name || kafka_signs::first_server_setting(text).is_some() || starts_kafka_container(text)
}

/// Returns `true` for a Compose file, or for tasks such as `docker_container`, that name a Kafka image.
fn starts_kafka_container(text: &[u8]) -> bool {
    let lines = || kafka_signs::lines(text).map(|line| line.text);
    lines().any(|line| line == "services:" || line.ends_with("_container:"))
        && lines().any(|line| line.contains("image") && kafka_signs::mentions_kafka_or_kraft(line))
}
