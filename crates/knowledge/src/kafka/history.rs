//! The history of a key over the releases: the definitions in the catalog as a list of changes.
//!
//! What a change means for a node is up to the rules and `kraftlint upgrade`.

use super::catalog::{self, ConfigDef, ConfigScope};
use super::version::{KafkaRelease, VersionSet};

pub use super::documentation::documentation_url;
pub use super::validator_text::{describe_validator, listed_values};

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
    let in_kraft = true;
    let deprecated_releases = VersionSet::from_bits(catalog::deprecated_in(scope, key, in_kraft));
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
    let compared_parts =
        |def: &'static ConfigDef| (def.ty, def.default, describe_validator(def), def.internal);
    a.deprecated == b.deprecated && a.def.map(compared_parts) == b.def.map(compared_parts)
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
}
