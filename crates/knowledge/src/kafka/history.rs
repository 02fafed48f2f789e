//! The history of a key over the releases: the definitions in the catalog as a list of changes.
//!
//! What a change means for a node is up to the rules and `kraftlint upgrade`.

use super::catalog::{self, ConfigDef, ConfigScope};
use super::version::{KafkaRelease, VersionSet};

/// The state of a key since a certain release.
#[derive(Debug, Clone, Copy)]
pub struct KeyHistoryStep {
    /// The first release.
    pub from: KafkaRelease,
    /// Its definition; `None` if the key is unknown.
    pub def: Option<&'static ConfigDef>,
    /// It is deprecated on a node in KRaft mode.
    pub deprecated: bool,
}

/// The changes of a key, oldest first. Empty if no release knows the key.
pub fn steps(scope: ConfigScope, key: &str) -> Vec<KeyHistoryStep> {
    let deprecated = VersionSet::from_bits(catalog::deprecated_in(scope, key, true));
    let mut steps: Vec<KeyHistoryStep> = Vec::new();
    for from in VersionSet::all().iter() {
        let def = catalog::def_at(scope, key, from.index());
        let deprecated = def.is_some() && deprecated.iter().any(|release| release == from);
        let step = KeyHistoryStep { from, def, deprecated };
        if steps.last().map_or(def.is_some(), |last| !same(last, &step)) {
            steps.push(step);
        }
    }
    steps
}

fn same(a: &KeyHistoryStep, b: &KeyHistoryStep) -> bool {
    let shown = |def: &'static ConfigDef| (def.ty, def.default, words(def), def.internal);
    a.deprecated == b.deprecated && a.def.map(shown) == b.def.map(shown)
}

/// The values that a key's validator accepts, in words; empty if it accepts all values of the type.
pub fn words(def: &ConfigDef) -> String {
    let text = def.validator.get();
    // The list of all levels, which differs between releases.
    if text.starts_with("[0.8.0, ") {
        return "a version such as 3.9".to_owned();
    }
    let (text, any_case) = match text.strip_prefix("(case insensitive) ") {
        Some(rest) => (rest, " in any case"),
        None => (text, ""),
    };
    let (text, filled) = match text.split_once("(no") {
        Some((rest, note)) if note.starts_with("t empty, no empty") => (rest.trim(), "not empty"),
        Some((rest, note)) if note.starts_with(" empty") => (rest.trim(), ""),
        _ => (text, ""),
    };
    let Some((inside, behind)) = text.strip_prefix('[').and_then(|rest| rest.rsplit_once(']')) else {
        return if text.is_empty() { filled.to_owned() } else { text.to_owned() };
    };
    let range = match inside.split_once("...") {
        None => format!("of {inside}{any_case}"),
        Some((least, most)) => {
            let (least, most) = (least.trim_end_matches(','), most.trim_start_matches(','));
            match (least, most) {
                ("", most) => format!("{most} or less"),
                (least, "") => format!("{least} or more"),
                (least, most) => format!("{least} to {most}"),
            }
        }
    };
    let more = if filled.is_empty() { String::new() } else { format!(", {filled}") };
    format!("{range}{behind}{more}")
}

/// The values that a key's validator names; empty if there is no such list.
pub fn accepted(def: &ConfigDef) -> Vec<String> {
    let words = words(def);
    let list =
        words.strip_prefix("of ").map(|list| list.split_once(" in any case").map_or(list, |(list, _)| list));
    let list = list.map(|list| list.split_once(", not empty").map_or(list, |(list, _)| list));
    list.into_iter().flat_map(|list| list.split(", ")).map(str::to_owned).collect()
}

/// The link to a key in Kafka's documentation, for the newest of `releases` that documents it. The anchors are
/// those of `ConfigDef.toHtml`, with prefixes from its callers (`KafkaConfig.main`, `AdminClientConfig.main`
/// and so on).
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

    fn told(scope: ConfigScope, key: &str) -> Vec<String> {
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
        assert_eq!(told(ConfigScope::Server, "log.dirs.x"), none);
        assert_eq!(told(ConfigScope::Server, "num.recovery.threads.per.data.dir"), ["3.0.0 1", "4.0.0 2"]);
        assert_eq!(
            told(ConfigScope::Server, "delegation.token.master.key"),
            ["3.0.0 null deprecated", "4.0.0 gone"]
        );
        assert_eq!(told(ConfigScope::Producer, "linger.ms"), ["3.0.0 0", "4.0.0 5"]);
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
