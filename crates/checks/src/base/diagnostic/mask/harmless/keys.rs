//! Recognises keys and options, and decides from a key how much of its value may be shown.

use std::sync::LazyLock;

use kraftlint_knowledge::kafka::catalog::{self, ConfigScope};
use kraftlint_knowledge::neighbour::variables::may_hold_servers;
use kraftlint_knowledge::secret::{LONGEST_KEY, is_secret_key};
use kraftlint_reading::hash::HashSet;

use super::{ShownWords, is_identifier_char};

/// The length of a cluster id, which is a UUID in Base64.
const CLUSTER_ID_LENGTH: usize = 22;

/// The settings of Kafka Connect and of the images' scripts, which the catalog lacks.
const OTHER_SETTINGS: &str = "key.converter value.converter header.converter key.converter.schemas.enable \
    value.converter.schemas.enable config.storage.topic offset.storage.topic status.storage.topic \
    config.storage.replication.factor offset.storage.replication.factor status.storage.replication.factor \
    offset.storage.partitions status.storage.partitions offset.storage.file.filename offset.flush.interval.ms \
    offset.flush.timeout.ms plugin.path plugin.discovery rest.port rest.advertised.host.name rest.advertised.port \
    rest.advertised.listener jmx.port log4j.root.loglevel log4j.loggers tools.log4j.loglevel allow.plaintext.listener";

/// The names of all Kafka settings.
static SETTINGS: LazyLock<HashSet<&str>> = LazyLock::new(|| {
    ConfigScope::ALL.into_iter().flat_map(catalog::keys).chain(OTHER_SETTINGS.split(' ')).collect()
});

/// The endings of keys whose values may look random, but are public.
const PUBLIC_IDENTIFIERS: [&str; 10] = [
    "cluster.id",
    "clusterid",
    "directory.id",
    "controllers",
    "voters",
    "image",
    "tag",
    "version",
    "hostname",
    "super.users",
];

/// The last words of harmless keys, in the singular. They come from Compose, Kubernetes, systemd, certificates and the
/// programs around Kafka.
static HARMLESS_FIELDS: LazyLock<HashSet<&str>> = LazyLock::new(|| {
    "ack active add address after algorithm alias app base bootstrap broker build bytes c class cluster cn component condition connect connector \
     constraint container context controller converter cpu dc depends description deserializer dest device dir directory dockerfile \
     domain driver drop enable enabled endpoint expose extends factor file filename folder format group guarantee home host id ignore include instance \
     interval ip keyalg keystore kind kraft l label level limit link listener location mechanism memory method mode name namespace network \
     node o on operation operator ou owner partition path period platform policy pool port prefix principal profile protocol provider \
     published rack realm regex registry release replica require reset restart role san selector serializer server service size source src st \
     state storage strategy subnet target timeout tmpfs topic transform truststore type uri url user username volume want zone"
        .split(' ')
        .collect()
});

/// The last words of keys whose values are addresses, even without a scheme or a port.
const ADDRESS_FIELDS: [&str; 7] = ["address", "endpoint", "host", "server", "target", "uri", "url"];

/// Returns which words of the value of `key` may be shown. `key` may be a setting, a variable, a field or an option, in
/// any spelling and with any prefix.
pub(in crate::base::diagnostic::mask) fn shown_words_for(key: &str) -> ShownWords {
    // In a JAAS entry, `user_alice` holds the password of alice.
    if key.len() > LONGEST_KEY || key.starts_with("user_") || key.starts_with("user-") || is_secret_key(key) {
        return ShownWords::SelfEvident;
    }
    // An option with one letter, such as `-c`, means something else to each program.
    if key.len() == 2 && key.starts_with('-') {
        return ShownWords::SelfEvident;
    }
    let name = to_dotted_name(key);
    let last_word = name.rsplit('.').next().unwrap_or("");
    // The path or the query of a URL may be a token, even in a Kafka setting.
    if may_hold_servers(key) || last_word != "url" && ends_in_public_setting(&name) {
        return ShownWords::Everything;
    }
    if is_harmless_field(last_word) { ShownWords::Ordinary } else { ShownWords::SelfEvident }
}

/// Returns `true` if the dotted `name` ends in a Kafka setting or a public identifier, as `kafka.cfg.node.id` does.
fn ends_in_public_setting(name: &str) -> bool {
    endings(name).any(|ending| SETTINGS.contains(ending) || PUBLIC_IDENTIFIERS.contains(&ending))
}

/// Returns `true` if `key` is a Kafka setting in any spelling and with any prefix, such as `CONNECT_GROUP_ID`.
pub(in crate::base::diagnostic::mask) fn names_setting(key: &str) -> bool {
    may_hold_servers(key) || endings(&to_dotted_name(key)).any(|ending| SETTINGS.contains(ending))
}

/// Returns `true` if `key` ends in one of the [`ADDRESS_FIELDS`], in the singular or the plural.
pub(in crate::base::diagnostic::mask) fn names_address(key: &str) -> bool {
    let name = to_dotted_name(key);
    let last_word = name.rsplit('.').next().unwrap_or("");
    ADDRESS_FIELDS.iter().any(|field| matches!(last_word.strip_prefix(field), Some("" | "s" | "es")))
}

/// Returns the dotted `name`, and what follows each of its dots.
fn endings(name: &str) -> impl Iterator<Item = &str> {
    std::iter::successors(Some(name), |name| Some(name.split_once('.')?.1))
}

/// Returns `true` if `word` is one of the [`HARMLESS_FIELDS`], in the singular or the plural.
fn is_harmless_field(word: &str) -> bool {
    let singulars = [Some(word), word.strip_suffix('s'), word.strip_suffix("es")];
    // A list of users often includes their passwords.
    word != "users" && singulars.into_iter().flatten().any(|singular| HARMLESS_FIELDS.contains(singular))
}

/// Returns `key` spelled like a Kafka setting: `node.id` for `NODE_ID`, `--node-id` and `nodeId1`.
fn to_dotted_name(key: &str) -> String {
    let mut name = String::with_capacity(key.len() + 4);
    let mut follows_lowercase = false;
    for c in key.trim_matches(|c: char| !c.is_ascii_alphabetic()).chars() {
        if follows_lowercase && c.is_ascii_uppercase() {
            name.push('.');
        }
        follows_lowercase = c.is_ascii_lowercase();
        name.push(if c.is_ascii_alphanumeric() { c.to_ascii_lowercase() } else { '.' });
    }
    name
}

/// Returns `true` if `value` has the length of a cluster id and `key` asks for one, as `CLUSTER_ID` and the `-t` of
/// `kafka-storage.sh format` do.
pub(in crate::base::diagnostic::mask) fn is_cluster_id(key: &str, value: &str) -> bool {
    value.len() == CLUSTER_ID_LENGTH && (key == "-t" || key.ends_with("ID") && key.contains("CLUSTER"))
}

/// Returns `true` if `word` is the name of a Kafka setting or of a `KAFKA_` variable.
pub(crate) fn is_setting(word: &str) -> bool {
    SETTINGS.contains(word) || word.starts_with("KAFKA_") && word.chars().all(is_identifier_char)
}

/// Returns `true` if `word` is a command-line option without an attached value: `--topic` and `-it`, but not `-phush`.
pub(in crate::base::diagnostic::mask) fn is_option(word: &str) -> bool {
    let Some(name) = word.strip_prefix('-') else { return false };
    if !name.contains(char::is_alphabetic)
        || !name.chars().all(|c| is_identifier_char(c) || matches!(c, '-' | '.'))
    {
        return false;
    }
    // Programs take a password or a user directly after these letters, as in `mysql -phush`.
    let may_have_attached_secret = name.starts_with(['a', 'p', 'u', 'w', 'P']);
    // A single dash may bundle several short options, as in `-euo`.
    let max_letters = if may_have_attached_secret { 2 } else { 5 };
    name.starts_with('-') || name.len() <= max_letters || HARMLESS_FIELDS.contains(name)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn spells_keys_like_settings() {
        for key in ["NODE_ID", "--node-id", "nodeId1"] {
            assert_eq!(to_dotted_name(key), "node.id");
        }
    }
}
