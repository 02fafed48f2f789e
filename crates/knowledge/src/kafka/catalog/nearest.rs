//! Finds the key that a misspelt key was probably meant to be.

use std::cmp::Ordering;

use super::letter_bag::letter_bag;
use super::{ConfigScope, EXTRA_SUFFIXES, NAMES, TableStr, all_releases, defs, has_mechanism_prefix, units};
use crate::spelling;
use kraftlint_reading::sort::StableSort as _;

/// A key with the data that `build.rs` precomputes for the search for similar keys.
pub(super) struct PreparedKey {
    pub(super) name: TableStr,
    pub(super) lower: TableStr,
    /// See [`letter_bag`].
    pub(super) bag: u64,
    /// The bit mask of the releases that know the key in each scope, in the order of [`ConfigScope::ALL`].
    pub(super) releases: [u64; 5],
}

impl PreparedKey {
    /// Returns the first of `scopes` that has the key in one of `releases`.
    fn scope_among(&self, scopes: &[ConfigScope], releases: u64) -> Option<ConfigScope> {
        scopes
            .iter()
            .copied()
            .find(|&scope| self.releases.get(scope as usize).is_some_and(|mask| mask & releases != 0))
    }
}

/// The key that was probably meant.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NearestKey {
    /// The key, as Kafka spells it.
    pub key: &'static str,
    /// The first of the requested scopes that has the key.
    pub scope: ConfigScope,
    /// Whether the misspelt name only differs from the key in letter case.
    pub differs_only_in_case: bool,
}

/// Longer names are not misspellings of a key and can be skipped.
const LONGEST_NAME: usize = 100;
/// Names with more words are not compared word by word.
const MAX_WORDS: usize = 16;

/// Returns the key of `scopes` and `releases` that `name` is probably a misspelling of.
///
/// Three kinds of mistakes are recognised: letter case, a few wrong letters, and one word (between dots) that is missing,
/// extra or in the wrong place. Returns `None` if one of the scopes knows `name` in any release, if no key is close enough,
/// if the same mistake in the words fits several keys, or if the nearest key has another unit.
pub fn nearest(scopes: &[ConfigScope], name: &str, releases: u64) -> Option<NearestKey> {
    let may_be_key = !name.is_empty() && name.len() <= LONGEST_NAME && name.is_ascii();
    if !may_be_key || scopes.iter().any(|&scope| !defs(scope, name).is_empty()) {
        return None;
    }
    let lower = name.to_ascii_lowercase();
    if let Ok(position) = NAMES.binary_search_by(|entry| entry.lower.get().cmp(&lower)) {
        let entry = NAMES.get(position)?;
        if let Some(scope) = entry.scope_among(scopes, releases) {
            return Some(NearestKey { key: entry.name.get(), scope, differs_only_in_case: true });
        }
    }
    // Images that do not use the prefix `KAFKA_CFG_` turn `KAFKA_CFG_NODE_ID` into `cfg.node.id`, which has its own finding.
    if lower.starts_with("cfg.") {
        return None;
    }
    let typed = units::with_canonical_unit(lower.replace(['_', '-'], "."));
    let bag = letter_bag(typed.as_bytes());
    nearest_by_letters(scopes, &typed, bag, releases)
        .or_else(|| nearest_by_words(scopes, &typed, bag, releases))
        .filter(|near| !units::has_other_unit(&typed, near.key))
}

/// Returns up to `limit` keys of any scope that look like `name`, most similar first: the key that [`nearest`] returns, then
/// keys that differ in a few letters, then keys that contain `name`.
pub fn similar_keys(name: &str, limit: usize) -> Vec<&'static str> {
    if name.len() > LONGEST_NAME || !name.is_ascii() {
        return Vec::new();
    }
    let lower = name.to_ascii_lowercase().replace(['_', '-'], ".");
    let nearest_key = nearest(&ConfigScope::ALL, name, all_releases()).map(|near| near.key);
    let mut ranked: Vec<(usize, &'static str)> = Vec::new();
    for entry in NAMES {
        let key = entry.name.get();
        let distance = spelling::distance(&lower, entry.lower.get());
        // One edit is allowed, and one more for every five letters. Keys that only contain the name rank after all of those.
        let rank = if nearest_key == Some(key) {
            0
        } else if distance <= 1 + lower.len() / 5 {
            distance
        } else if lower.len() >= 4 && entry.lower.get().contains(&lower) {
            LONGEST_NAME + distance
        } else {
            continue;
        };
        ranked.push((rank, key));
    }
    ranked.order();
    ranked.into_iter().map(|(_, key)| key).take(limit).collect()
}

/// Returns the key with a SASL mechanism in front, such as `plain.sasl.jaas.config`, that `key` is probably a misspelling of.
pub fn nearest_of_mechanism(key: &str) -> Option<String> {
    let (mechanism, rest) = key.split_once('.')?;
    if has_mechanism_prefix(key) || rest.len() > LONGEST_NAME {
        return None;
    }
    let typed = format!(".{rest}");
    let (distance, suffix) =
        EXTRA_SUFFIXES.iter().map(|suffix| (spelling::distance(&typed, suffix), *suffix)).min()?;
    (distance <= 2).then(|| format!("{mechanism}{suffix}"))
}

/// How far a name is from a key. The order is by the number of edits, and then prefers the same number of words.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct LetterDistance {
    edits: usize,
    changes_word_count: bool,
}

/// Returns the key that is the fewest edits away from `typed`, such as `num.partitions` for `num.partition`. Of equally near
/// keys, the first in alphabetical order wins.
fn nearest_by_letters(scopes: &[ConfigScope], typed: &str, bag: u64, releases: u64) -> Option<NearestKey> {
    let max_edits = match typed.len() {
        0..8 => 1,
        8..=20 => 2,
        _ => 3,
    };
    let word_count = typed.split('.').count();
    let mut best: Option<(LetterDistance, NearestKey)> = None;
    for entry in NAMES {
        // The length and the letter bag rule out most keys before the edit distance is computed.
        // One edit changes at most two bits of the bag.
        if usize::from(entry.lower.length).abs_diff(typed.len()) > max_edits
            || (entry.bag ^ bag).count_ones() as usize > 2 * max_edits
        {
            continue;
        }
        let Some(scope) = entry.scope_among(scopes, releases) else { continue };
        let key = entry.lower.get();
        let distance = LetterDistance {
            edits: spelling::distance(typed, key),
            changes_word_count: key.split('.').count() != word_count,
        };
        if distance.edits > max_edits {
            continue;
        }
        // If a dot is missing or extra, as in `brokerId`, the words cannot be compared in pairs.
        if !distance.changes_word_count
            && !typed.split('.').zip(key.split('.')).all(|(a, b)| is_similar_word(a, b))
        {
            continue;
        }
        if best.is_none_or(|(least, _)| distance < least) {
            best = Some((distance, NearestKey { key: entry.name.get(), scope, differs_only_in_case: false }));
        }
    }
    best.map(|(_, nearest)| nearest)
}

/// Returns `true` if two words are equal, or so alike that one can be a misspelling of the other.
fn is_similar_word(a: &str, b: &str) -> bool {
    if a == b {
        return true;
    }
    // `transaction.min.timeout.ms` is not a misspelling of `transaction.max.timeout.ms`.
    if matches!((a, b), ("min", "max") | ("max", "min")) {
        return false;
    }
    let longer = a.len().max(b.len());
    // In a very short word, a wrong letter makes another word: `broker.ip` is not a misspelling of `broker.id`.
    let are_very_short = longer <= 2 && a.len() == b.len();
    if are_very_short && letter_bag(a.as_bytes()) != letter_bag(b.as_bytes()) {
        return false;
    }
    // At most half of the letters may be wrong.
    2 * spelling::distance(a, b) <= longer
}

/// A mistake in the words of a key. Earlier variants take precedence over later ones.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum WordMistake {
    /// `max.message.bytes` for `message.max.bytes`.
    Order,
    /// `auto.create.topics` for `auto.create.topics.enable`.
    Missing,
    /// `kafka.auto.create.topics.enable` for `auto.create.topics.enable`.
    Additional,
}

impl WordMistake {
    /// Returns the only mistake that can turn `key` into `typed`, going by their lengths and letter bags.
    fn candidate(typed: &str, bag: u64, key: &PreparedKey) -> Option<WordMistake> {
        match typed.len().cmp(&usize::from(key.lower.length)) {
            Ordering::Equal if bag == key.bag => Some(WordMistake::Order),
            Ordering::Less if bag & !key.bag == 0 => Some(WordMistake::Missing),
            Ordering::Greater if key.bag & !bag == 0 => Some(WordMistake::Additional),
            _ => None,
        }
    }

    /// Returns `true` if this mistake turns the words of `key` into the `typed` words.
    fn explains(self, typed: &[&str], key: &[&str]) -> bool {
        match self {
            WordMistake::Order => typed.len() >= 3 && is_permutation(typed, key),
            // If only two of three words are there, the missing one must be the first or the last, as in `quorum.voters`.
            WordMistake::Missing => match extra_word_position(typed, key) {
                Some(position) if typed.len() == 2 => position == 0 || position == 2,
                Some(_) => typed.len() >= 3,
                None => false,
            },
            // An extra first word other than `kafka` marks another program's key, such as `producer.request.timeout.ms`.
            WordMistake::Additional => {
                key.len() >= 3
                    && extra_word_position(key, typed)
                        .is_some_and(|position| position > 0 || typed.first() == Some(&"kafka"))
            }
        }
    }
}

/// Returns the key that `typed` differs from by a [`WordMistake`], unless the same kind of mistake fits several keys.
fn nearest_by_words(scopes: &[ConfigScope], typed: &str, bag: u64, releases: u64) -> Option<NearestKey> {
    let mut buffer = [""; MAX_WORDS];
    let typed_words = split_words(typed, &mut buffer)?;
    let mut best: Option<(WordMistake, NearestKey)> = None;
    let mut is_ambiguous = false;
    for entry in NAMES {
        let Some(mistake) = WordMistake::candidate(typed, bag, entry) else { continue };
        let Some(scope) = entry.scope_among(scopes, releases) else { continue };
        let mut buffer = [""; MAX_WORDS];
        let Some(key_words) = split_words(entry.lower.get(), &mut buffer) else { continue };
        if !mistake.explains(typed_words, key_words) {
            continue;
        }

        match best.map(|(least, _)| mistake.cmp(&least)) {
            None | Some(Ordering::Less) => {
                best =
                    Some((mistake, NearestKey { key: entry.name.get(), scope, differs_only_in_case: false }));
                is_ambiguous = false;
            }
            Some(Ordering::Equal) => is_ambiguous = true,
            Some(Ordering::Greater) => {}
        }
    }

    if is_ambiguous {
        return None;
    }
    best.map(|(_, nearest)| nearest)
}

/// Splits `text` at its dots without allocating. Returns `None` if the words do not fit into `buffer`.
fn split_words<'b, 'a>(text: &'a str, buffer: &'b mut [&'a str; MAX_WORDS]) -> Option<&'b [&'a str]> {
    let mut count = 0;
    for word in text.split('.') {
        *buffer.get_mut(count)? = word;
        count += 1;
    }
    buffer.get(..count)
}

fn is_permutation(a: &[&str], b: &[&str]) -> bool {
    let count = |words: &[&str], word: &str| words.iter().filter(|other| **other == word).count();
    a.len() == b.len() && a.iter().all(|word| count(a, word) == count(b, word))
}

/// Returns the position at which `long` has an additional word, if that is the only difference from `short`.
fn extra_word_position(short: &[&str], long: &[&str]) -> Option<usize> {
    if long.len() != short.len() + 1 {
        return None;
    }
    let position = short.iter().zip(long).take_while(|(a, b)| a == b).count();
    (short.get(position..)? == long.get(position + 1..)?).then_some(position)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kafka::catalog::{keys, release_index};

    fn nearest_in_any_release(scopes: &[ConfigScope], name: &str) -> Option<NearestKey> {
        nearest(scopes, name, all_releases())
    }

    fn meant(name: &str) -> Option<&'static str> {
        nearest(&[ConfigScope::Server], name, all_releases()).map(|nearest| nearest.key)
    }

    #[test]
    fn misspelt_keys_are_recognised() {
        for (typed, key) in [
            ("offset.topic.replication.factor", "offsets.topic.replication.factor"),
            ("offsets.topic.replication", "offsets.topic.replication.factor"),
            ("transaction.state.log.replication.facotr", "transaction.state.log.replication.factor"),
            ("transaction.state.log.replication", "transaction.state.log.replication.factor"),
            ("transaction.state.log.min.irs", "transaction.state.log.min.isr"),
            ("transaction.log.min.isr", "transaction.state.log.min.isr"),
            ("controller.listener.name", "controller.listener.names"),
            ("controller.listeners.names", "controller.listener.names"),
            ("controller.quorum.voter", "controller.quorum.voters"),
            ("controller.quorum.bootstrap.server", "controller.quorum.bootstrap.servers"),
            ("controller.quorum.linger.ms", "controller.quorum.append.linger.ms"),
            ("quorum.voters", "controller.quorum.voters"),
            ("listeners.security.protocol.map", "listener.security.protocol.map"),
            ("listner.security.protocol.map", "listener.security.protocol.map"),
            ("listener.protocol.security.map", "listener.security.protocol.map"),
            ("security.protocol.map", "listener.security.protocol.map"),
            ("inter.broker.listerner.name", "inter.broker.listener.name"),
            ("exter.broker.listener.name", "inter.broker.listener.name"),
            ("sasl.mechanism.inter-broker.protocol", "sasl.mechanism.inter.broker.protocol"),
            ("ssl.enabled.mechanisms", "sasl.enabled.mechanisms"),
            ("sasl.enabled.mechanism", "sasl.enabled.mechanisms"),
            ("auto.create.topics", "auto.create.topics.enable"),
            ("auto.create.topics.enabled", "auto.create.topics.enable"),
            ("auto.create.topic.enable", "auto.create.topics.enable"),
            ("kafka.auto.create.topics.enable", "auto.create.topics.enable"),
            ("delete.topics.enable", "delete.topic.enable"),
            ("max.message.bytes", "message.max.bytes"),
            ("message.max.byte", "message.max.bytes"),
            ("logs.dir", "log.dir"),
            ("process.role", "process.roles"),
            ("node_id", "node.id"),
            ("brokerId", "broker.id"),
            ("advertised.listener", "advertised.listeners"),
            ("advertised_listeners", "advertised.listeners"),
            ("advertized.listeners", "advertised.listeners"),
            ("log.retention.hour", "log.retention.hours"),
            ("log.retention.mins", "log.retention.minutes"),
            ("log.retention.millis", "log.retention.ms"),
            ("retention.hours", "log.retention.hours"),
            ("num.partition", "num.partitions"),
            ("min.insync", "min.insync.replicas"),
            ("replica.lag.time.max", "replica.lag.time.max.ms"),
            ("unclean.leader.election", "unclean.leader.election.enable"),
            ("zookeper.connect", "zookeeper.connect"),
        ] {
            assert_eq!(meant(typed), Some(key), "{typed}");
        }
    }

    #[test]
    fn foreign_keys_are_left_alone() {
        for typed in [
            "",
            ".",
            "a",
            "opts",
            "port",
            "host.name",
            "version",
            "mode",
            "role",
            "name",
            "topics",
            "log.level",
            "cluster.id",
            "kraft.cluster.id",
            "kraft.broker.id",
            "kraft.mode",
            "enable.kraft",
            "jmx.port",
            "jmx.hostname",
            "jmx.opts",
            "heap.opts",
            "log4j.opts",
            "log4j.root.loglevel",
            "jvm.performance.opts",
            "create.topics",
            "auto.create",
            "cfg.node.id",
            "cfg.listeners",
            "cfg.log.dirs",
            "cfg.auto.create.topics.enable",
            "max.request.size",
            "rest.host.name",
            "rest.port",
            "rest.listeners",
            "rest.bootstrap.servers",
            "schema.registry.url",
            "key.converter",
            "plugin.path",
            "tasks.max",
            "connector.class",
            "state.dir",
            "clientPort",
            "dataDir",
            "tickTime",
            "initLimit",
            "server.1",
            "server.id",
            "user_admin",
            "offset.storage.file.filename",
            "producer.request.timeout.ms",
            "consumer.max.poll.records",
            "controller.quorum.heartbeat.timeout.ms",
            "log.retention",
            "log.retention.mb",
            "log.retention.mbytes",
            "log.retention.s",
            "log.roll.mins",
            "log.flush.interval",
            "broker.ip",
            "node.ip",
            "broker.host",
            "transaction.min.timeout.ms",
            "clusters.0.bootstrapservers",
            "spring.kafka.bootstrap-servers",
            "management.endpoints.web.exposure.include",
        ] {
            assert_eq!(meant(typed), None, "{typed}");
        }
    }

    #[test]
    fn reports_the_scope_and_whether_only_the_case_differs() {
        assert_eq!(
            nearest_in_any_release(&[ConfigScope::Server], "Num.Partitions"),
            Some(NearestKey {
                key: "num.partitions",
                scope: ConfigScope::Server,
                differs_only_in_case: true
            })
        );
        assert_eq!(
            nearest_in_any_release(&[ConfigScope::Server], "zookeeper.clientcnxnsocket").map(|n| n.key),
            Some("zookeeper.clientCnxnSocket")
        );
        assert_eq!(
            nearest_in_any_release(&[ConfigScope::Producer, ConfigScope::Consumer], "bootstrap.server"),
            Some(NearestKey {
                key: "bootstrap.servers",
                scope: ConfigScope::Producer,
                differs_only_in_case: false
            })
        );
        assert_eq!(
            nearest_in_any_release(&[ConfigScope::Consumer], "Enable.Auto.Commit")
                .map(|n| n.differs_only_in_case),
            Some(true)
        );
    }

    #[test]
    fn known_keys_are_not_misspellings() {
        for scope in ConfigScope::ALL {
            for name in keys(scope) {
                assert_eq!(nearest_in_any_release(&[scope], name), None, "{name}");
            }
        }
    }

    #[test]
    fn nothing_is_near_without_a_scope() {
        assert_eq!(nearest_in_any_release(&[], "nod.id"), None);
    }

    #[test]
    fn long_and_non_ascii_names_are_skipped() {
        assert_eq!(nearest_in_any_release(&[ConfigScope::Server], &"a.".repeat(40)), None);
        assert_eq!(nearest_in_any_release(&[ConfigScope::Server], &"node.id".repeat(400)), None);
        assert_eq!(nearest_in_any_release(&[ConfigScope::Server], "nöde.id"), None);
    }

    #[test]
    fn only_keys_of_the_wanted_releases_are_near() {
        let bit = |release| 1 << release_index(release).unwrap();
        assert_eq!(
            nearest(&[ConfigScope::Server], "zookeper.connect", bit("3.9.2")).map(|n| n.key),
            Some("zookeeper.connect")
        );
        assert_eq!(nearest(&[ConfigScope::Server], "zookeper.connect", bit("4.0.0")), None);
        assert_eq!(nearest(&[ConfigScope::Server], "Cordoned.Log.Dirs", bit("4.0.0")), None);
    }
}
