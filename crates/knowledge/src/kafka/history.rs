//! The history of a key over the releases: the definitions in the catalog as a list of changes.
//!
//! What a change means for a node is up to the rules and `kraftlint upgrade`.

use super::catalog::{self, ConfigDef, ConfigScope};
use super::version::{KafkaRelease, VersionSet};

/// The state of a key since a certain release.
#[derive(Debug, Clone, Copy)]
pub struct KeyHistoryStep {
    /// The first release in which the key has this state.
    pub from: KafkaRelease,
    /// The key's definition; `None` if the key was removed.
    pub def: Option<&'static ConfigDef>,
    /// Whether the key is deprecated on a node in KRaft mode.
    pub deprecated: bool,
}

/// Returns the changes of a key, oldest first. The list is empty if no release knows the key.
pub fn steps(scope: ConfigScope, key: &str) -> Vec<KeyHistoryStep> {
    let deprecated_releases = VersionSet::from_bits(catalog::deprecated_in(scope, key, true));
    let mut steps: Vec<KeyHistoryStep> = Vec::new();
    for from in VersionSet::all().iter() {
        let def = catalog::def_at(scope, key, from.index());
        let deprecated = def.is_some() && deprecated_releases.iter().any(|release| release == from);
        let step = KeyHistoryStep { from, def, deprecated };
        let is_change = match steps.last() {
            Some(last) => !is_same_state(last, &step),
            None => def.is_some(),
        };
        if is_change {
            steps.push(step);
        }
    }
    steps
}

/// Returns `true` if two steps agree in deprecation, type, default, valid values and visibility.
fn is_same_state(a: &KeyHistoryStep, b: &KeyHistoryStep) -> bool {
    let shown = |def: &'static ConfigDef| (def.ty, def.default, words(def), def.internal);
    a.deprecated == b.deprecated && a.def.map(shown) == b.def.map(shown)
}

/// Describes the values that a key's validator accepts, such as "1 or more". Empty if all values of the type are valid.
// RENAME describe_validator
pub fn words(def: &ConfigDef) -> String {
    let text = def.validator.get();
    // `inter.broker.protocol.version` lists every version, so its validator differs between releases.
    if text.starts_with("[0.8.0, ") {
        return "a version such as 3.9".to_owned();
    }
    let (text, case_note) = match text.strip_prefix("(case insensitive) ") {
        Some(rest) => (rest, " in any case"),
        None => (text, ""),
    };
    // A list's validator may end in `(not empty, no empty elements)` or `(no empty elements)`.
    let (text, empty_note) = match text.split_once("(no") {
        Some((rest, note)) if note.starts_with("t empty, no empty") => (rest.trim(), "not empty"),
        Some((rest, note)) if note.starts_with(" empty") => (rest.trim(), ""),
        _ => (text, ""),
    };
    let Some((in_brackets, after_brackets)) = text.strip_prefix('[').and_then(|rest| rest.rsplit_once(']'))
    else {
        return if text.is_empty() { empty_note.to_owned() } else { text.to_owned() };
    };
    let values = describe_range(in_brackets).unwrap_or_else(|| format!("of {in_brackets}{case_note}"));
    let separator = if empty_note.is_empty() { "" } else { ", " };
    format!("{values}{after_brackets}{separator}{empty_note}")
}

/// Describes a validator's range, such as `1,...,9`. Returns `None` if `text` is not a range.
fn describe_range(text: &str) -> Option<String> {
    let (min, max) = text.split_once("...")?;
    Some(match (min.trim_end_matches(','), max.trim_start_matches(',')) {
        ("", max) => format!("{max} or less"),
        (min, "") => format!("{min} or more"),
        (min, max) => format!("{min} to {max}"),
    })
}

/// Returns the values that a key's validator lists, or nothing if the validator is not a list of values.
// RENAME listed_values
pub fn accepted(def: &ConfigDef) -> Vec<String> {
    let description = words(def);
    let Some(mut list) = description.strip_prefix("of ") else { return Vec::new() };
    for note in [" in any case", ", not empty"] {
        if let Some((before_note, _)) = list.split_once(note) {
            list = before_note;
        }
    }
    list.split(", ").map(str::to_owned).collect()
}

/// Returns the URL of a key in Kafka's documentation, for the newest of `releases` that documents the key.
///
/// The anchors come from `ConfigDef.toHtml`, with prefixes from its callers (`KafkaConfig.main`, `AdminClientConfig.main` and so on).
// RENAME documentation_url
pub fn documentation(scope: ConfigScope, key: &str, releases: VersionSet) -> Option<String> {
    let public = catalog::defs(scope, key).iter().filter(|def| !def.internal);
    let releases = VersionSet::from_bits(public.fold(0, |all, def| all | def.releases)).and(releases);
    let (major, minor, _) = releases.newest()?.parts();
    let (page, anchor) = match scope {
        ConfigScope::Server => ("broker", "broker"),
        ConfigScope::Topic => ("topic", "topic"),
        ConfigScope::Producer => ("producer", "producer"),
        ConfigScope::Consumer => ("consumer", "consumer"),
        ConfigScope::Admin => ("admin", "adminclient"),
    };
    Some(format!(
        "https://kafka.apache.org/{major}{minor}/configuration/{page}-configs/#{anchor}configs_{key}"
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn described_steps(scope: ConfigScope, key: &str) -> Vec<String> {
        steps(scope, key)
            .iter()
            .map(|s| {
                let what = s.def.map_or("gone", |d| d.default.value().unwrap_or("null"));
                format!("{} {what}{}", s.from.name(), if s.deprecated { " deprecated" } else { "" })
            })
            .collect()
    }

    #[test]
    fn a_key_has_a_step_for_each_change() {
        let none: [&str; 0] = [];
        assert_eq!(described_steps(ConfigScope::Server, "log.dirs.x"), none);
        assert_eq!(
            described_steps(ConfigScope::Server, "num.recovery.threads.per.data.dir"),
            ["3.0.0 1", "4.0.0 2"]
        );
        assert_eq!(
            described_steps(ConfigScope::Server, "delegation.token.master.key"),
            ["3.0.0 null deprecated", "4.0.0 gone"]
        );
        assert_eq!(described_steps(ConfigScope::Producer, "linger.ms"), ["3.0.0 0", "4.0.0 5"]);
    }

    #[test]
    fn validators_in_words() {
        let at = |scope, key, release| {
            words(catalog::def_at(scope, key, catalog::release_index(release).unwrap()).unwrap())
        };
        assert_eq!(at(ConfigScope::Server, "num.partitions", "4.0.0"), "1 or more");
        assert_eq!(at(ConfigScope::Server, "compression.gzip.level", "4.0.0"), "1 to 9 or -1");
        assert_eq!(at(ConfigScope::Server, "ssl.client.auth", "4.0.0"), "of required, requested, none");
        assert_eq!(at(ConfigScope::Server, "log.dirs", "4.2.0"), "not empty");
        assert_eq!(at(ConfigScope::Server, "log.dirs", "4.0.0"), "");
        assert_eq!(
            at(ConfigScope::Server, "inter.broker.protocol.version", "3.8.0"),
            "a version such as 3.9"
        );
    }

    #[test]
    fn documentation_is_that_of_the_newest_release() {
        let link = |scope, key| documentation(scope, key, VersionSet::all());
        assert_eq!(
            link(ConfigScope::Server, "log.message.format.version").as_deref(),
            Some(
                "https://kafka.apache.org/39/configuration/broker-configs/#brokerconfigs_log.message.format.version"
            )
        );
        assert_eq!(link(ConfigScope::Server, "group.coordinator.new.enable"), None);
    }
}
