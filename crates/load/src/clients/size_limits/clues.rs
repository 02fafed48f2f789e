//! Collects clues about the program that has a size limit from the settings around the limit: its role, brokers, topics and codec.

use crate::shared::prelude::*;
use crate::shared::programs::limit_names::{is_name_character, split_into_words};
use crate::shared::search::addresses::{find_host_ports, host_and_port};
use crate::shared::search::kafka_signs;
use kraftlint_knowledge::neighbour::topic_keys::{TopicKey, is_topic_name};
use kraftlint_knowledge::neighbour::variables::relaxed_name;

/// The names of Kafka and of its libraries and tools, normalized by [`relaxed_name`] like the other word lists in this file.
pub(super) const KAFKA_WORDS: [&str; 5] = ["kafka", "sarama", "franzgo", "kgo", "kcat"];

/// Parts of the keys whose values are the addresses of brokers.
const ADDRESS_KEYS: [&str; 8] =
    ["bootstrap", "brokers", "kafkabroker", "kafkahost", "kafkaserver", "kafkaaddr", "kafkaurl", "kafkauri"];

/// Parts of the keys that only a Kafka server has.
const SERVER_KEYS: [&str; 8] = [
    "advertisedlisteners",
    "processroles",
    "quorumvoters",
    "zookeeperconnect",
    "logdirs",
    "logretention",
    "replicafetch",
    "socketrequestmax",
];

const CODECS: [&str; 4] = ["gzip", "snappy", "lz4", "zstd"];

/// kcat's `-z`, once it is normalized.
const KCAT_CODEC_OPTION: &str = " z ";

/// The names that Kafka's clients have for a producer's codec.
const CODEC_KEYS: [&str; 6] = [
    "compressiontype",
    "compressioncodec",
    "kafkacompress",
    "producercompression",
    "batchcompression",
    KCAT_CODEC_OPTION,
];

/// Words that show that the codec after them is not the producer's.
const OTHER_COMPRESSION_WORDS: [&str; 11] =
    ["import ", "using ", "http", "header", "envelope", "payload", "body", "json", "csv", "parquet", "table"];

const DEFAULT_BROKER_PORT: u16 = 9092;

/// An address at which a program expects a broker.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct BrokerAddress {
    /// The host in lower case.
    pub(super) host: String,
    pub(super) port: u16,
}

/// What the text of one service, document, command or file suggests about the program that it configures.
#[derive(Default)]
pub(super) struct OwnerClues {
    pub(super) brokers: HashSet<BrokerAddress>,
    /// The Spring profile that the text is for.
    pub(super) profile: Option<String>,
    /// The topics that the text names. A topic that is not a literal name is a hole.
    pub(super) topics: Vec<Text>,
    pub(super) compresses: bool,
    /// Whether the text sets a producer's codec to anything but `none`, such as a constant.
    has_codec_setting: bool,
    /// Whether a variable or option for compression has the name of a codec as its value.
    has_codec_variable: bool,
    pub(super) mentions_kafka: bool,
    /// Whether the text has a setting for the brokers' addresses, even if its value is unknown.
    pub(super) names_brokers: bool,
    pub(super) produces: bool,
    pub(super) consumes: bool,
    /// Whether the text contains or changes the settings of a broker.
    pub(super) configures_server: bool,
    /// Whether the text changes settings while Kafka runs, as `kafka-configs --add-config` does.
    pub(super) alters_configs: bool,
}

impl OwnerClues {
    /// Collects the clues in the variables of a container.
    pub(super) fn from_process(process: &Process) -> OwnerClues {
        let mut clues = OwnerClues::default();
        for variable in &process.environment {
            let Some(value) = &variable.value else { continue };
            let assignment = Text::decoded(format!("{}={value}", variable.name), value.span());
            clues.add_statement(assignment.slice(), "");
        }
        clues
    }

    /// Collects the clues in the settings of a client in the model.
    pub(super) fn from_client(client: &Client) -> OwnerClues {
        let mut clues = OwnerClues { profile: client.profile.clone(), ..OwnerClues::default() };
        clues.topics.clone_from(&client.output.topics);
        if !client.uses_default_bootstrap {
            clues.names_brokers = !client.bootstrap.is_empty();
            for (_, servers) in &client.bootstrap {
                clues.add_brokers(servers.slice());
            }
        }

        let mut codecs = client.producer_settings().filter_map(|settings| settings.get("compression.type"));
        clues.compresses = codecs.any(|codec| names_codec(&relaxed_name(codec.value.as_str())));
        clues
    }

    /// Adds the clues in one statement. `heading` is the line that opens the statement's block, and is empty at the top level.
    pub(super) fn add_statement(&mut self, statement: Slice<'_>, heading: &str) {
        let text = statement.as_str();
        let normalized = relaxed_name(text);
        let has = |parts: &[&str]| contains_any(&normalized, parts);

        self.mentions_kafka |= has(&KAFKA_WORDS) || has(&["bootstrapserver"]);
        self.names_brokers |= has(&["bootstrap", "brokers", "brokerlist"]);
        self.alters_configs |= has(&["alterconfig", "addconfig"]);
        self.configures_server |= has(&SERVER_KEYS) || has(&["alterconfig"]) || refers_to_server(text);

        // kcat produces with `-P`, and consumes with `-C`.
        self.produces |= has(&["produce", "acks", "lingerms"]) || text.contains(" -P");
        self.consumes |= has(&["consume", "groupid"]) || text.contains(" -C");
        self.compresses |= names_codec(&normalized) && selects_codec(&normalized, &relaxed_name(heading));
        // The codec may be in another statement: `COMPRESSION = 'gzip'` and `compression_type=COMPRESSION`.
        self.has_codec_setting |=
            CODEC_KEYS.iter().any(|key| *key != KCAT_CODEC_OPTION && normalized.contains(key))
                && !has(&["none"]);
        self.has_codec_variable |= has(&["compress", "codec"]) && names_codec(&normalized);
        self.compresses |= self.has_codec_setting && self.has_codec_variable;

        if let Some(profile) = spring_profile(text, heading) {
            self.profile = Some(profile.to_owned());
        }
        self.topics.extend(topic_in_statement(statement));

        let lists_brokers =
            has(&ADDRESS_KEYS) || contains_any(&relaxed_name(heading), &["bootstrapservers", "brokers"]);
        if lists_brokers {
            self.add_brokers(statement);
            self.add_host_with_default_port(text);
        } else {
            // Under any other key, only the port suggests a broker.
            self.add_addresses(statement, is_typical_broker_port);
        }
    }

    fn add_host_with_default_port(&mut self, statement: &str) {
        if let Some(host) = host_without_port(statement) {
            self.brokers.insert(BrokerAddress { host: host.to_ascii_lowercase(), port: DEFAULT_BROKER_PORT });
        }
    }

    /// Adds the addresses in a text that is known to list brokers.
    pub(super) fn add_brokers(&mut self, text: Slice<'_>) {
        self.add_addresses(text, |_| true);
    }

    /// Adds the addresses in `text` whose port passes `is_broker_port`, except for examples in prose.
    fn add_addresses(&mut self, text: Slice<'_>, is_broker_port: fn(u16) -> bool) {
        // In `${BROKERS:-kafka:9092}`, the `-` is not part of the host.
        let with_defaults = Text::decoded(text.as_str().replace(":-", ": "), text.span());
        for address in find_host_ports(with_defaults.slice()) {
            let Some((host, port)) = host_and_port(address.as_str()) else { continue };
            if is_broker_port(port) && !is_in_sentence(text.as_str(), address.as_str()) {
                self.brokers.insert(BrokerAddress { host: host.to_ascii_lowercase(), port });
            }
        }
    }
}

/// Returns `true` for ports such as 9092 and 29094.
fn is_typical_broker_port(port: u16) -> bool {
    (9092..=9098).contains(&(port % 10_000))
}

/// Returns `true` if the address is only an example in a string of prose, as in `"a broker such as kafka:9092"`.
///
/// A string with an option before the address is a command, not prose.
fn is_in_sentence(statement: &str, address: &str) -> bool {
    const MIN_WORDS: usize = 3;
    let Some((before, _)) = statement.split_once(address) else { return false };
    let open_quote = ['"', '\'', '`'].into_iter().find(|quote| before.matches(*quote).count() % 2 == 1);
    let Some(open_quote) = open_quote else { return false };

    let string = before.rsplit(open_quote).next().unwrap_or_default();
    let words =
        string.split([' ', ',']).filter(|word| !word.is_empty() && word.chars().all(char::is_alphabetic));
    words.count() >= MIN_WORDS && !string.contains(" -")
}

/// Returns `true` if the statement names a broker's image, its configuration file, or the tool that changes its settings.
fn refers_to_server(statement: &str) -> bool {
    let image = ["FROM ", "image: "].iter().find_map(|key| statement.trim().strip_prefix(key));
    image.is_some_and(kafka_signs::is_server_chart_or_image)
        || contains_any(statement, &["kafka-configs", "server.properties"])
}

/// Returns the host in `KAFKA_HOST=bus.example.org`. A name needs a common domain, to tell it from a field such as `config.kafka.host`.
fn host_without_port(statement: &str) -> Option<&str> {
    const DOMAINS: [&str; 8] = [".com", ".net", ".org", ".io", ".cloud", ".corp", ".internal", ".local"];
    let (_, value) = statement.split_once([':', '='])?;
    let host = value.trim().trim_matches(['"', '\'', ',', ';']);
    let is_host =
        host.chars().all(is_name_character) && (address::is_ip(host) || ends_with_any(host, &DOMAINS));
    is_host.then_some(host)
}

/// Returns `true` if `text` contains the lower-case name of a compression codec.
pub(super) fn names_codec(text: &str) -> bool {
    contains_any(text, &CODECS)
}

/// Returns `true` if the statement gives the producer a codec. Both texts are normalized by [`relaxed_name`].
///
/// A program's own `gzip.compress(data)` does not count, because the producer measures the data after that.
fn selects_codec(statement: &str, heading: &str) -> bool {
    // The key may be on the line above, as in `compression:` or `put("compression.type",`.
    let is_continued = !heading.contains(')')
        && (heading.contains("compression") || heading.trim_end().ends_with(['(', '[', '{', ',']));
    let text = if is_continued { [heading, statement].concat() } else { statement.to_owned() };
    if CODEC_KEYS.iter().filter_map(|key| text.split_once(key)).any(|(_, value)| names_codec(value)) {
        return true;
    }

    let Some((_, value)) = text.split_once("compression").or(text.split_once("codec")) else {
        return false;
    };
    // `kafka.Gzip` and `"gzip"` are values, but `GZipStream` and `gzip.open` are not.
    let is_codec = value.split(|c: char| !c.is_alphanumeric()).any(|word| ends_with_any(word, &CODECS));
    let mut before_codecs = CODECS.iter().filter_map(|codec| Some(text.rsplit_once(codec)?.0));
    is_codec
        && (value.contains("kafka")
            || before_codecs.any(|before| !contains_any(before, &OTHER_COMPRESSION_WORDS)))
}

/// Returns `true` if a variable of the container, such as `APP_KAFKA_COMPRESSION`, names a codec for Kafka.
pub(super) fn has_codec_variable(process: &Process) -> bool {
    process.environment.iter().any(|variable| {
        let name = relaxed_name(variable.name.as_str());
        name.contains("compress")
            && (name.contains("kafka") || name.contains("producer"))
            && variable.value.as_ref().is_some_and(|value| names_codec(&relaxed_name(value.as_str())))
    })
}

/// Returns the profile in Spring's `on-profile: cloud`, `profiles: cloud` or `@Profile("cloud")`, unless it is negated with `!`.
fn spring_profile<'t>(statement: &'t str, heading: &str) -> Option<&'t str> {
    let (key, value) = statement.trim().split_once([':', '=', '('])?;
    let is_profile = key.ends_with("on-profile")
        || matches!(key, "@Profile" | "spring.profiles")
        || (key == "profiles" && heading.trim() == "spring:");
    let value = value.trim_matches([' ', '"', '\'', ')']);
    (is_profile && !value.is_empty() && !value.starts_with('!')).then_some(value)
}

/// Returns the value of `--topic` or of a key that names a topic. A value that is not a literal topic name becomes a hole.
fn topic_in_statement(statement: Slice<'_>) -> Option<Text> {
    let value = match statement.as_str().split_once("--topic") {
        Some((_, rest)) => rest.trim_start_matches('=').split_whitespace().next()?,
        None => topic_key_value(statement.as_str())?,
    };

    let name = value.trim().trim_matches(['"', '\'', ',', ';']);
    let start = statement.as_str().rfind(name)?;
    let written = statement.range(start..start + name.len());
    Some(if is_topic_name(name) { written.to_text() } else { Text::hole(written.span()) })
}

/// Returns the value of a `key: value` or `key=value` statement if the key names a topic.
fn topic_key_value(statement: &str) -> Option<&str> {
    let (key, value) = statement.split_once([':', '='])?;
    let key = key.trim_matches(|c| !is_name_character(c));
    TopicKey::of(&split_into_words(key).join(".")).map(|_| value)
}
