//! What became of a key: deprecated, removed or renamed, and what replaces it (`catalog/key-changes.tsv`).

use std::sync::OnceLock;

use kraftlint_reading::hash::HashMap;
use kraftlint_reading::words::starts_with_any;

use super::{CHANGES_OF_PREFIXES, ConfigScope, KEY_CHANGES, defs};

/// Facts about a key that the jars do not contain: a row of `catalog/key-changes.tsv`, which explains the
/// columns.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct KeyChange {
    pub scope: ConfigScope,
    /// The key, or a prefix that ends in a dot.
    pub key: &'static str,
    pub kind: ChangeKind,
    /// The releases that the table lists for a deprecation or a new default: bit i is for release i of
    /// [`RELEASES`](super::RELEASES). The set is empty if the key's definitions already show when the change happened.
    pub releases: u64,
    pub(super) successor: KeySuccessor,
    /// The reason, as the second half of a sentence.
    pub why: &'static str,
}

impl KeyChange {
    /// Returns the keys that replace this key, or that Kafka falls back to.
    pub fn replacements(&self) -> impl Iterator<Item = &'static str> {
        let keys = match &self.successor {
            KeySuccessor::Keys(keys) => *keys,
            KeySuccessor::NewName(key) => std::slice::from_ref(key),
            KeySuccessor::EquivalentDefault => &[],
        };
        keys.iter().copied()
    }

    /// Returns the key's new name, if the replacement takes exactly the same value.
    pub fn new_name(&self) -> Option<&'static str> {
        match self.successor {
            KeySuccessor::NewName(key) => Some(key),
            KeySuccessor::Keys(_) | KeySuccessor::EquivalentDefault => None,
        }
    }

    /// Returns `true` for a new default that changes nothing.
    pub fn is_equivalent_default(&self) -> bool {
        self.successor == KeySuccessor::EquivalentDefault
    }
}

/// What takes the place of a key or of its default.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum KeySuccessor {
    /// The keys, if any, that replace the key or that Kafka falls back to. They may take different values.
    Keys(&'static [&'static str]),
    /// A key that takes exactly the same value.
    NewName(&'static str),
    /// A new default that has the same effect as the old one.
    EquivalentDefault,
}

/// What can happen to a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ChangeKind {
    /// Only used in ZooKeeper mode.
    ZooKeeper,
    /// Still supported, but due to be removed.
    Deprecated,
    /// Deprecated, but only on nodes in KRaft mode.
    DeprecatedInKraft,
    /// Removed.
    Gone,
    /// The default value changed.
    Default,
    /// Kafka falls back to other keys if the key is not set.
    Fallback,
}

/// Returns the changes to a key in the order of the table, followed by the first change to a prefix of the key.
pub fn key_changes(scope: ConfigScope, key: &str) -> impl Iterator<Item = &'static KeyChange> {
    static INDEX: OnceLock<HashMap<&str, &[KeyChange]>> = OnceLock::new();
    let groups = || KEY_CHANGES.chunk_by(|a, b| a.key == b.key);
    let index =
        INDEX.get_or_init(|| groups().filter_map(|group| Some((group.first()?.key, group))).collect());
    let of_key = index.get(key).copied().unwrap_or_default();
    let of_prefix = CHANGES_OF_PREFIXES
        .iter()
        .find(|change| change.scope == scope && starts_with_any(key, &[change.key]));
    of_key.iter().filter(move |change| change.scope == scope).chain(of_prefix)
}

/// Returns the bit mask of the releases in which a key is deprecated, according to the jars and [`key_changes`].
///
/// `in_kraft` says whether the node runs in KRaft mode, where more keys are deprecated.
pub fn deprecated_in(scope: ConfigScope, key: &str, in_kraft: bool) -> u64 {
    let from_jars = defs(scope, key).iter().filter(|def| def.deprecated).map(|def| def.releases);
    let from_table = key_changes(scope, key).filter(|change| match change.kind {
        ChangeKind::Deprecated => true,
        ChangeKind::DeprecatedInKraft => in_kraft,
        _ => false,
    });
    from_jars.chain(from_table.map(|change| change.releases)).fold(0, |all, mask| all | mask)
}

/// Returns the bit mask of the releases that know a server key and do not deprecate it. Returns `None` if there are no such
/// releases, or if the key has any [`KeyChange`].
pub fn unchanged_in(key: &str) -> Option<u64> {
    let current = defs(ConfigScope::Server, key).iter().filter(|def| !def.deprecated);
    let releases = current.fold(0, |all, def| all | def.releases);
    if releases == 0 || key_changes(ConfigScope::Server, key).next().is_some() {
        return None;
    }
    Some(releases)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kafka::catalog::{RELEASES, def_at, keys, known_in};

    #[test]
    fn key_changes_are_found_by_key_and_by_prefix() {
        let kinds = |key| key_changes(ConfigScope::Server, key).map(|change| change.kind).collect::<Vec<_>>();
        assert_eq!(kinds("zookeeper.ssl.protocol"), [ChangeKind::ZooKeeper]);
        assert_eq!(kinds("log.message.format.version"), [ChangeKind::Deprecated, ChangeKind::Gone]);
        assert_eq!(kinds("node.id"), []);
        assert_eq!(key_changes(ConfigScope::Topic, "zookeeper.connect").count(), 0);
        let renamed = key_changes(ConfigScope::Server, "broker.id").find_map(KeyChange::new_name);
        assert_eq!(renamed, Some("node.id"));
    }

    #[test]
    fn some_keys_are_only_deprecated_in_kraft() {
        let deprecated = |key, in_kraft| deprecated_in(ConfigScope::Server, key, in_kraft) != 0;
        assert!(deprecated("inter.broker.protocol.version", true));
        assert!(!deprecated("inter.broker.protocol.version", false));
    }

    /// The table only has keys that exist or existed before 3.0, and only recommends keys that exist.
    #[test]
    fn key_changes_agree_with_the_catalog() {
        let newest = 1 << (RELEASES.len() - 1);
        for change in KEY_CHANGES {
            let known = known_in(change.scope, change.key);
            for key in change.replacements() {
                assert!(known_in(change.scope, key) != 0, "{}: {key}", change.key);
            }
            match change.kind {
                ChangeKind::Gone => assert_eq!(known & newest, 0, "{} is still there", change.key),
                ChangeKind::Default => {
                    let at = change.releases.trailing_zeros() as usize;
                    let default = |i| def_at(change.scope, change.key, i).map(|def| def.default.value());
                    assert_ne!(default(at - 1), default(at), "{}", change.key);
                }
                _ => assert_eq!(change.releases & !known, 0, "{}", change.key),
            }
        }
    }

    #[test]
    fn key_changes_cover_every_removed_key() {
        let newest = 1 << (RELEASES.len() - 1);
        for scope in ConfigScope::ALL {
            for key in keys(scope).filter(|key| known_in(scope, key) & newest == 0) {
                let internal = defs(scope, key).iter().all(|def| def.internal);
                assert!(internal || key_changes(scope, key).next().is_some(), "{key}");
            }
        }
    }
}
