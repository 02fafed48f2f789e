//! What the other settings of a program say about its limit.

use crate::shared::prelude::*;
use crate::shared::programs::limit_names::{is_in_name, words};
use crate::shared::search::addresses::{addresses, host_and_port};
use crate::shared::search::kafka_signs;
use kraftlint_knowledge::neighbour::topic_keys::{TopicKey, is_topic_name};
use kraftlint_knowledge::neighbour::variables::bare;

pub(super) const KAFKA: [&str; 5] = ["kafka", "sarama", "franzgo", "kgo", "kcat"];

const OF_ADDRESSES: [&str; 8] =
    ["bootstrap", "brokers", "kafkabroker", "kafkahost", "kafkaserver", "kafkaaddr", "kafkaurl", "kafkauri"];

const OF_SERVERS: [&str; 8] = [
    "advertisedlisteners",
    "processroles",
    "quorumvoters",
    "zookeeperconnect",
    "logdirs",
    "logretention",
    "replicafetch",
    "socketrequestmax",
];

/// The clues in a service, a document, a command or a file.
#[derive(Default)]
pub(super) struct OwnerClues {
    /// The hosts and ports of its brokers.
    pub(super) brokers: HashSet<(String, u16)>,
    pub(super) profile: Option<String>,
    pub(super) topics: Vec<Text>,
    pub(super) compresses: bool,
    pub(super) says_kafka: bool,
    pub(super) names_brokers: bool,
    pub(super) produces: bool,
    pub(super) consumes: bool,
    /// It has the settings of a broker, or changes them.
    pub(super) configures_server: bool,
    /// It changes settings while Kafka runs.
    pub(super) alters_configs: bool,
}

impl OwnerClues {
    /// Those in the variables of a container.
    pub(super) fn of_process(process: &Process) -> OwnerClues {
        let mut clues = OwnerClues::default();
        for variable in &process.environment {
            let Some(value) = &variable.value else { continue };
            clues.add(Text::decoded(format!("{}={value}", variable.name), value.span()).slice(), "");
        }
        clues
    }

    /// Those in the settings of a known client.
    pub(super) fn of_client(client: &Client) -> OwnerClues {
        let mut clues = OwnerClues { profile: client.profile.clone(), ..OwnerClues::default() };
        clues.topics.clone_from(&client.output.topics);
        if !client.asks_default {
            clues.names_brokers = !client.bootstrap.is_empty();
            client.bootstrap.iter().for_each(|(_, servers)| clues.add_brokers(servers.slice(), true));
        }

        let mut codecs = client.producer_settings().filter_map(|own| own.get("compression.type"));
        clues.compresses = codecs.any(|codec| names_codec(&bare(codec.value.as_str())));
        clues
    }

    /// Reads one statement. `heading` opens the block that it is in.
    pub(super) fn add(&mut self, statement: Slice<'_>, heading: &str) {
        let plain = bare(statement.as_str());
        let has = |parts: &[&str]| contains_any(&plain, parts);

        self.says_kafka |= has(&KAFKA) || has(&["bootstrapserver"]);
        self.names_brokers |= has(&["bootstrap", "brokers", "brokerlist"]);
        self.produces |= has(&["produce", "acks", "lingerms"]) || statement.as_str().contains(" -P");
        self.consumes |= has(&["consume", "groupid"]) || statement.as_str().contains(" -C");
        self.alters_configs |= has(&["alterconfig", "addconfig"]);
        self.configures_server |=
            has(&OF_SERVERS) || has(&["alterconfig"]) || names_server(statement.as_str());
        self.compresses |=
            (has(&["compress", "codec", " z "]) || bare(heading).contains("compress")) && names_codec(&plain);

        if let Some(profile) = profile(statement.as_str(), heading) {
            self.profile = Some(profile.to_owned());
        }
        self.topics.extend(topic(statement));

        let is_for_brokers =
            has(&OF_ADDRESSES) || contains_any(&bare(heading), &["bootstrapservers", "brokers"]);
        self.add_brokers(statement, is_for_brokers);
        if is_for_brokers && let Some(host) = host_without_port(statement.as_str()) {
            self.brokers.insert((host.to_ascii_lowercase(), 9092));
        }
    }

    /// Unless the text `is_for_brokers`, only ports such as 9092 and 29094 count.
    pub(super) fn add_brokers(&mut self, text: Slice<'_>, is_for_brokers: bool) {
        let with_defaults = Text::decoded(text.as_str().replace(":-", ": "), text.span());
        for found in addresses(with_defaults.slice()) {
            let Some((host, port)) = host_and_port(found.as_str()) else { continue };
            let is_broker = is_for_brokers || (9092..=9098).contains(&(port % 10_000));
            if is_broker && !is_in_sentence(text.as_str(), found.as_str()) {
                self.brokers.insert((host.to_ascii_lowercase(), port));
            }
        }
    }
}

/// An address in a message or a help text is only an example. One in a command is not.
fn is_in_sentence(statement: &str, address: &str) -> bool {
    const FEWEST_WORDS: usize = 3;
    let Some((before, _)) = statement.split_once(address) else { return false };
    let Some(quote) = ['"', '\'', '`'].into_iter().find(|quote| before.matches(*quote).count() % 2 == 1)
    else {
        return false;
    };

    let text = before.rsplit(quote).next().unwrap_or_default();
    let words =
        text.split([' ', ',']).filter(|word| !word.is_empty() && word.chars().all(char::is_alphabetic));
    words.count() >= FEWEST_WORDS && !text.contains(" -")
}

/// Does it name the image of a broker, its file, or the tool that changes its settings?
fn names_server(statement: &str) -> bool {
    let image = ["FROM ", "image: "].iter().find_map(|key| statement.trim().strip_prefix(key));
    image.is_some_and(kafka_signs::names_server)
        || contains_any(statement, &["kafka-configs", "server.properties"])
}

/// The value in `KAFKA_HOST=bus.example.org`. Only its ending tells it from a field such as `config.kafka.host`.
fn host_without_port(statement: &str) -> Option<&str> {
    const DOMAINS: [&str; 8] = [".com", ".net", ".org", ".io", ".cloud", ".corp", ".internal", ".local"];
    let (_, value) = statement.split_once([':', '='])?;
    let host = value.trim().trim_matches(['"', '\'', ',', ';']);
    let is_host = host.chars().all(is_in_name) && (address::is_ip(host) || ends_with_any(host, &DOMAINS));
    is_host.then_some(host)
}

pub(super) fn names_codec(plain: &str) -> bool {
    contains_any(plain, &["gzip", "snappy", "lz4", "zstd"])
}

/// Spring's `on-profile: cloud`, `profiles: cloud` and `@Profile("cloud")`.
fn profile<'t>(statement: &'t str, heading: &str) -> Option<&'t str> {
    let (key, value) = statement.trim().split_once([':', '=', '('])?;
    let is_profile = key.ends_with("on-profile")
        || matches!(key, "@Profile" | "spring.profiles")
        || (key == "profiles" && heading.trim() == "spring:");
    let value = value.trim_matches([' ', '"', '\'', ')']);
    (is_profile && !value.is_empty() && !value.starts_with('!')).then_some(value)
}

/// The value of `--topic`, or of a key that names a topic. It is a hole unless it is a plain name.
fn topic(statement: Slice<'_>) -> Option<Text> {
    let value = match statement.as_str().split_once("--topic") {
        Some((_, rest)) => rest.trim_start_matches('=').split_whitespace().next()?,
        None => {
            let (key, value) = statement.as_str().split_once([':', '='])?;
            let key = key.trim_matches(|c| !is_in_name(c));
            TopicKey::of(&words(key).join("."))?;
            value
        }
    };

    let name = value.trim().trim_matches(['"', '\'', ',', ';']);
    let at = statement.as_str().rfind(name)?;
    let written = statement.range(at..at + name.len());
    Some(if is_topic_name(name) { written.to_text() } else { Text::hole(written.span()) })
}
