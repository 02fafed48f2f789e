//! The key that a mistyped one was probably meant to be.

use std::cmp::Ordering;

use super::letter_bag::letter_bag;
use super::{ConfigScope, EXTRA_SUFFIXES, NAMES, TableStr, all_releases, defs, is_of_mechanism, units};
use crate::spelling;
use kraftlint_reading::sort::StableSort as _;

/// A key, prepared for the search for similar ones.
pub(super) struct PreparedKey {
    pub(super) name: TableStr,
    pub(super) lower: TableStr,
    /// See [`letter_bag`].
    pub(super) bag: u64,
    /// By scope, in the order of [`ConfigScope::ALL`].
    pub(super) releases: [u64; 5],
}

impl PreparedKey {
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
    /// Its scope: the first of the requested ones that has it.
    pub scope: ConfigScope,
    /// It only differs in upper and lower case.
    pub only_case: bool,
}

/// Longer names are not misspellings of a key and can be skipped.
const LONGEST_NAME: usize = 100;
const MOST_TOKENS: usize = 16;

/// The key that `name` is probably a misspelling of, among those of `scopes` in `releases`; the first matching
/// scope counts. It recognises three kinds of mistakes: letter case, a few wrong letters, and one word (between
/// dots) that is missing, extra or in the wrong place. `None` if one of the scopes knows `name` in any release,
/// if no key is close enough, or if several are equally close: a key of another program is not a misspelling. Nor is
/// a key with another unit.
pub fn nearest(scopes: &[ConfigScope], name: &str, releases: u64) -> Option<NearestKey> {
    if name.is_empty()
        || name.len() > LONGEST_NAME
        || !name.is_ascii()
        || scopes.iter().any(|&s| !defs(s, name).is_empty())
    {
        return None;
    }
    let lower = name.to_ascii_lowercase();
    if let Ok(at) = NAMES.binary_search_by(|entry| entry.lower.get().cmp(&lower)) {
        let entry = NAMES.get(at)?;
        if let Some(scope) = entry.scope_among(scopes, releases) {
            return Some(NearestKey { key: entry.name.get(), scope, only_case: true });
        }
    }
    // The key that KAFKA_CFG_X becomes in images without that prefix. This mistake has its own finding.
    if lower.starts_with("cfg.") {
        return None;
    }
    let typed = units::spelt_out(lower.replace(['_', '-'], "."));
    let bag = letter_bag(typed.as_bytes());
    by_letters(scopes, &typed, bag, releases)
        .or_else(|| by_words(scopes, &typed, bag, releases))
        .filter(|near| !units::differ(&typed, near.key))
}

/// Up to `most` keys, of any kind of program, that look like `name`, most similar first: those that [`nearest`]
/// would return, those that differ in a few letters, and those that contain it.
pub fn similar(name: &str, most: usize) -> Vec<&'static str> {
    if name.len() > LONGEST_NAME || !name.is_ascii() {
        return Vec::new();
    }
    let lower = name.to_ascii_lowercase().replace(['_', '-'], ".");
    let near = nearest(&ConfigScope::ALL, name, all_releases()).map(|near| near.key);
    let mut ranked: Vec<(usize, &'static str)> = NAMES
        .iter()
        .filter_map(|entry| {
            let key = entry.name.get();
            let distance = spelling::distance(&lower, entry.lower.get());
            let holds = lower.len() >= 4 && entry.lower.get().contains(&lower);
            let rank = if near == Some(key) {
                0
            } else if distance <= 1 + lower.len() / 5 {
                distance
            } else if holds {
                LONGEST_NAME + distance
            } else {
                return None;
            };
            Some((rank, key))
        })
        .collect();
    ranked.order();
    ranked.into_iter().map(|(_, key)| key).take(most).collect()
}

/// The key with a SASL mechanism in front that `key` is probably a misspelling of.
pub fn nearest_of_mechanism(key: &str) -> Option<String> {
    let (mechanism, rest) = key.split_once('.')?;
    if is_of_mechanism(key) || rest.len() > LONGEST_NAME {
        return None;
    }
    let typed = format!(".{rest}");
    let distance = |suffix: &str| spelling::distance(&typed, suffix);
    let near = EXTRA_SUFFIXES.iter().map(|suffix| (distance(suffix), *suffix)).min()?;
    (near.0 <= 2).then(|| format!("{mechanism}{}", near.1))
}

fn by_letters(scopes: &[ConfigScope], typed: &str, bag: u64, releases: u64) -> Option<NearestKey> {
    let limit = match typed.len() {
        0..8 => 1,
        8..=20 => 2,
        _ => 3,
    };
    let words = typed.split('.').count();
    let mut best: Option<(usize, bool, NearestKey)> = None;
    for entry in NAMES {
        if usize::from(entry.lower.length).abs_diff(typed.len()) > limit
            || (entry.bag ^ bag).count_ones() as usize > 2 * limit
        {
            continue;
        }
        let Some(scope) = entry.scope_among(scopes, releases) else { continue };
        let distance = spelling::distance(typed, entry.lower.get());
        let other_words = entry.lower.get().split('.').count() != words;
        if distance > limit || !same_words(typed, entry.lower.get(), words) {
            continue;
        }
        if best.is_none_or(|(least, other, _)| (distance, other_words) < (least, other)) {
            best =
                Some((distance, other_words, NearestKey { key: entry.name.get(), scope, only_case: false }));
        }
    }
    best.map(|(_, _, nearest)| nearest)
}

/// Whether one of two names with the same number of words can be a misspelling of the other: each word must be
/// mostly the same. `broker.ip` is not `broker.id`, and `x.min.y` is not `x.max.y`.
fn same_words(typed: &str, key: &str, words: usize) -> bool {
    if key.split('.').count() != words {
        // There is a dot missing or extra, so only the letters count.
        return true;
    }
    typed.split('.').zip(key.split('.')).all(|(a, b)| {
        if a == b {
            return true;
        }
        let longer = a.len().max(b.len());
        let swapped = letter_bag(a.as_bytes()) == letter_bag(b.as_bytes());
        let opposites = matches!((a, b), ("min", "max") | ("max", "min"));
        !opposites && (longer > 2 || swapped || a.len() != b.len()) && 2 * spelling::distance(a, b) <= longer
    })
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum WordMistake {
    Order,
    Missing,
    Additional,
}

fn by_words(scopes: &[ConfigScope], typed: &str, bag: u64, releases: u64) -> Option<NearestKey> {
    let mut buffer = [""; MOST_TOKENS];
    let words = split_words(typed, &mut buffer)?;
    let mut best: Option<(WordMistake, NearestKey)> = None;
    let mut ambiguous = false;
    for entry in NAMES {
        let mistake = if entry.bag == bag && usize::from(entry.lower.length) == typed.len() {
            WordMistake::Order
        } else if usize::from(entry.lower.length) > typed.len() && bag & !entry.bag == 0 {
            WordMistake::Missing
        } else if usize::from(entry.lower.length) < typed.len() && entry.bag & !bag == 0 {
            WordMistake::Additional
        } else {
            continue;
        };

        let Some(scope) = entry.scope_among(scopes, releases) else { continue };
        let mut buffer = [""; MOST_TOKENS];
        let Some(key) = split_words(entry.lower.get(), &mut buffer) else { continue };
        let fits = match mistake {
            WordMistake::Order => words.len() >= 3 && same_set(words, key),
            // If only two of three words are there, the missing one must be the first or the last.
            WordMistake::Missing => {
                gap(words, key).is_some_and(|at| words.len() >= 3 || words.len() == 2 && (at == 0 || at == 2))
            }
            // An extra word at the start makes it another program's key (producer.…, connect.…), unless it is
            // Kafka's own name.
            WordMistake::Additional => {
                key.len() >= 3 && gap(key, words).is_some_and(|at| at > 0 || words.first() == Some(&"kafka"))
            }
        };
        if !fits {
            continue;
        }

        match best.map(|(least, _)| mistake.cmp(&least)) {
            None | Some(Ordering::Less) => {
                best = Some((mistake, NearestKey { key: entry.name.get(), scope, only_case: false }));
                ambiguous = false;
            }
            Some(Ordering::Equal) => ambiguous = true,
            Some(Ordering::Greater) => {}
        }
    }

    if ambiguous {
        return None;
    }
    best.map(|(_, nearest)| nearest)
}

fn split_words<'b, 'a>(text: &'a str, buffer: &'b mut [&'a str; MOST_TOKENS]) -> Option<&'b [&'a str]> {
    let mut count = 0;
    for word in text.split('.') {
        *buffer.get_mut(count)? = word;
        count += 1;
    }
    buffer.get(..count)
}

fn same_set(a: &[&str], b: &[&str]) -> bool {
    let count = |words: &[&str], word: &str| words.iter().filter(|other| **other == word).count();
    a.len() == b.len() && a.iter().all(|word| count(a, word) == count(b, word))
}

/// The position at which `long` has an additional word, if that is the only difference from `short`.
fn gap(short: &[&str], long: &[&str]) -> Option<usize> {
    if long.len() != short.len() + 1 {
        return None;
    }
    let at = short.iter().zip(long).take_while(|(a, b)| a == b).count();
    (short.get(at..)? == long.get(at + 1..)?).then_some(at)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kafka::catalog::{keys, release_index};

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
    fn case_comes_first_and_known_names_are_no_mistakes() {
        let all = all_releases();
        let found = |scopes: &[ConfigScope], name: &str| nearest(scopes, name, all);
        assert_eq!(
            found(&[ConfigScope::Server], "Num.Partitions"),
            Some(NearestKey { key: "num.partitions", scope: ConfigScope::Server, only_case: true })
        );
        assert_eq!(
            found(&[ConfigScope::Server], "zookeeper.clientcnxnsocket").map(|n| n.key),
            Some("zookeeper.clientCnxnSocket")
        );
        assert_eq!(
            found(&[ConfigScope::Producer, ConfigScope::Consumer], "bootstrap.server"),
            Some(NearestKey { key: "bootstrap.servers", scope: ConfigScope::Producer, only_case: false })
        );
        assert_eq!(found(&[ConfigScope::Consumer], "Enable.Auto.Commit").map(|n| n.only_case), Some(true));
        for scope in ConfigScope::ALL {
            for name in keys(scope) {
                assert_eq!(found(&[scope], name), None, "{name}");
            }
        }
        assert_eq!(found(&[], "nod.id"), None);
        assert_eq!(found(&[ConfigScope::Server], &"a.".repeat(40)), None);
        assert_eq!(found(&[ConfigScope::Server], &"node.id".repeat(400)), None);
        assert_eq!(found(&[ConfigScope::Server], "nöde.id"), None);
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
