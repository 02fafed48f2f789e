//! Signs of Kafka in a text of any form. They work line by line, because a template cannot be parsed. A comment is no sign.

use std::ops::Range;
use std::sync::LazyLock;

use kraftlint_reading::source::without_mark;
use memchr::memmem::{self, Finder};

use crate::shared::files::reader::has_any;
use kraftlint_knowledge::image::variable::prefixes;
use kraftlint_knowledge::kafka::mention;
use kraftlint_knowledge::neighbour::variables::is_message_size_limit;

/// Settings that only a server has.
const KEYS: [&str; 8] = [
    "process.roles",
    "controller.quorum.voters",
    "controller.quorum.bootstrap.servers",
    "controller.listener.names",
    "advertised.listeners",
    "inter.broker.listener.name",
    "node.id",
    "log.dirs",
];

/// All but the last two have one of these.
const PARTS_OF_KEYS: [&str; 3] = ["process.roles", "controller.quorum.", ".listener"];

/// The resources from which operators make nodes: Strimzi, Confluent for Kubernetes, KubeDB, Koperator and Stackable.
pub(crate) const OPERATOR_KINDS: [&str; 4] = ["Kafka", "KafkaNodePool", "KRaftController", "KafkaCluster"];

/// A line without its indentation and its comment.
#[derive(Clone, Copy)]
pub(crate) struct BareLine<'t> {
    pub(crate) text: &'t str,
    start: usize,
}

impl<'t> BareLine<'t> {
    /// The bytes of the first `word` in it.
    pub(crate) fn place(&self, word: &str) -> Range<usize> {
        let start = self.start + self.text.find(word).unwrap_or(0);
        start..start + word.len()
    }

    /// The two sides of `key: value` or `key = value`, without quotes.
    pub(crate) fn pair(&self) -> Option<(&'t str, &'t str)> {
        let (key, value) = self.text.trim_start_matches(['-', ' ']).split_once([':', '='])?;
        let bare = |text: &'t str| text.trim_matches([' ', '\t', '"', '\'', ',']);
        Some((bare(key), bare(value)))
    }

    /// The names after each `$`, if it has a setting of a server or a size limit that is compared with one.
    pub(crate) fn variables_for_server(self) -> impl Iterator<Item = &'t str> {
        let is_for_server = self.text.contains('$')
            && (["CLUSTER_ID", "BROKER_ID", "broker.id"].iter().any(|name| self.text.contains(name))
                || self.server_keys().next().is_some()
                || self.sets_size_limit());
        let uses = self.text.split('$').skip(1).filter(move |_| is_for_server);
        uses.filter_map(|rest| {
            rest.trim_start_matches('{').split(|c: char| !c.is_ascii_alphanumeric() && c != '_').next()
        })
    }

    /// Is it a broker's limit, or any limit in a variable? The property files of clients are not filled in from env files.
    fn sets_size_limit(self) -> bool {
        self.pair().is_some_and(|(key, _)| {
            key == "message.max.bytes" || (is_message_size_limit(key) && !key.contains(char::is_lowercase))
        })
    }

    /// The settings of a server that it names, as keys or as variables.
    pub(crate) fn server_keys(self) -> impl Iterator<Item = (&'static str, Range<usize>)> {
        let text = self.text.to_ascii_lowercase().replace('_', ".");
        let start = self.start;
        KEYS.into_iter()
            .filter_map(move |key| text.find(key).map(|at| (key, start + at..start + at + key.len())))
    }
}

/// The lines that are neither empty nor comments.
pub(crate) fn lines(text: &[u8]) -> impl Iterator<Item = BareLine<'_>> {
    let mut next = 0;
    text.split(|byte| matches!(byte, b'\n' | b'\r')).filter_map(move |bytes| {
        let start = next;
        next += bytes.len() + 1;
        let whole = bytes.utf8_chunks().next()?.valid();
        let text = without_mark(whole).trim_ascii_start();
        let code = if text.contains('#') { text.split(" #").next()? } else { text };
        let line = BareLine { text: code.trim_end(), start: start + whole.len() - text.len() };
        (!line.text.is_empty() && !text.starts_with(['#', ';']) && !text.starts_with("//")).then_some(line)
    })
}

/// Is `word` in one of the [`lines`]?
pub(crate) fn has_in_line(mut text: &[u8], word: &str) -> bool {
    while let Some(at) = memmem::find(text, word.as_bytes()) {
        let (before, after) = text.split_at(at);
        let start = memchr::memrchr(b'\n', before).unwrap_or(0);
        let end = memchr::memchr(b'\n', after).map_or(text.len(), |length| at + length);
        if lines(text.get(start..end).unwrap_or_default()).any(|line| line.text.contains(word)) {
            return true;
        }
        text = text.get(end..).unwrap_or_default();
    }
    false
}

/// The first setting of a server, if the text names two different ones.
pub(crate) fn server_settings(text: &[u8]) -> Option<Range<usize>> {
    // Other programs have a node id and log directories, too.
    let is_kafkas = |key: &str| !matches!(key, "node.id" | "log.dirs");
    let plain: Vec<u8> =
        text.iter().map(|byte| if *byte == b'_' { b'.' } else { byte.to_ascii_lowercase() }).collect();
    // Most files are ruled out without a look at their lines.
    static FINDERS: LazyLock<[Finder<'_>; 3]> = LazyLock::new(|| PARTS_OF_KEYS.map(Finder::new));
    FINDERS.iter().find_map(|part| part.find(&plain))?;
    let named = Vec::from_iter(KEYS.iter().filter_map(|key| memmem::find(&plain, key.as_bytes())));
    if named.len() < 2 {
        return None;
    }

    let earliest = *named.iter().min()?;
    let keys = || {
        lines(text).skip_while(|line| line.start + line.text.len() < earliest).flat_map(BareLine::server_keys)
    };
    let (first, place) = keys().find(|(key, _)| is_kafkas(key))?;
    keys().any(|(key, _)| key != first).then_some(place)
}

/// Does it say Kafka or KRaft?
pub(crate) fn says_kafka(text: &str) -> bool {
    mention::says_kafka(text) || text.to_ascii_lowercase().contains("kraft")
}

/// False if no word in it passes [`names_server`] or is among the [`OPERATOR_KINDS`].
pub(crate) fn may_name_server(text: &[u8]) -> bool {
    has_any(&text.to_ascii_lowercase(), &["kafka", "kraft", "cp-"])
}

/// Is this a chart or an image of Kafka itself, such as `bitnami/kafka` or `kafka-32.4.3.tgz`, and not `kafka-ui`?
pub(crate) fn names_server(reference: &str) -> bool {
    const WORDS: [&str; 15] = [
        "kafka",
        "kraft",
        "apache",
        "bitnami",
        "confluent",
        "cp",
        "strimzi",
        "broker",
        "server",
        "cluster",
        "ha",
        "helm",
        "chart",
        "native",
        "tgz",
    ];
    let name = reference.trim_end_matches('/').rsplit('/').next().unwrap_or_default();
    let name = name.split([':', '@']).next().unwrap_or_default().to_ascii_lowercase();
    let is_plain = |word: &str| WORDS.contains(&word) || word.bytes().all(|byte| byte.is_ascii_digit());
    matches!(name.as_str(), "cp-helm-charts" | "cp-server")
        || says_kafka(&name) && name.split(['-', '_', '.']).all(is_plain)
}

/// Does the text name a variable for the id of a node?
pub(crate) fn has_id_variable(text: &[u8]) -> bool {
    has_any(text, &["_NODE_ID", "_BROKER_ID"])
}

/// A quick look that rules out most YAML.
pub(crate) fn may_be_compose_with_node(text: &[u8]) -> bool {
    has_id_variable(text) && has_any(text, &["services"]) && has_any(text, prefixes())
}
