//! The effective settings of programs, and how they differ between two models. Other code decides whether a difference matters.

mod programs;

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

use crate::{Model, SettingLookup};
use kraftlint_knowledge::kafka::catalog::{self, ConfigScope};
use kraftlint_knowledge::kafka::version::VersionSet;
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::{FileId, Sources, Span};

pub use programs::programs;

/// The value that a program has for one key.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum EffectiveValue {
    /// The files set this text, at this place. It may be a secret, and may have holes.
    Set(String, Span),
    /// Kafka's default.
    Default(&'static str),
    /// The key is not set, and has no default.
    Unset,
    /// The files do not determine the value.
    Unknown,
}

impl EffectiveValue {
    /// The text, set or default.
    pub fn text(&self) -> Option<&str> {
        match self {
            EffectiveValue::Set(text, _) => Some(text),
            EffectiveValue::Default(text) => Some(text),
            EffectiveValue::Unset | EffectiveValue::Unknown => None,
        }
    }
}

/// One effective value that differs.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct EffectiveChange {
    /// The name of the node, client, topic or container.
    pub program: String,
    /// A Kafka key, `cluster.id`, `ports`, or a variable that does not become a setting.
    pub key: String,
    /// The value in the first model.
    pub before: EffectiveValue,
    /// The value in the second model.
    pub after: EffectiveValue,
}

/// The values that differ, for the programs that have the same name in both models.
pub fn changes(
    (old_model, old_sources): (&Model, &Sources),
    (new_model, new_sources): (&Model, &Sources),
) -> Vec<EffectiveChange> {
    let (before, after) = (programs(old_model, old_sources), programs(new_model, new_sources));
    let mut reported = HashSet::default();
    let mut changes = Vec::new();
    for (old, new) in pairs(&before, &after) {
        let Some(new) = new else { continue };
        for change in old.changes(new) {
            // A program that runs next to the brokers is also listed as a client, so a change may come up twice.
            if reported.insert((change.program.clone(), change.key.clone())) {
                changes.push(change);
            }
        }
    }
    changes
}

/// Pairs each program of `before` with the same program in `after`. Programs with the same file and name are matched in order.
pub fn pairs<'p, 'a, 'b>(
    before: &'p [ConfiguredProgram<'a>],
    after: &'p [ConfiguredProgram<'b>],
) -> impl Iterator<Item = (&'p ConfiguredProgram<'a>, Option<&'p ConfiguredProgram<'b>>)> {
    let mut unmatched: HashMap<(&str, &str), Vec<&ConfiguredProgram<'b>>> = HashMap::default();
    for program in after.iter().rev() {
        unmatched.entry((program.defining_file, &program.name)).or_default().push(program);
    }
    before
        .iter()
        .map(move |old| (old, unmatched.get_mut(&(old.defining_file, &*old.name)).and_then(Vec::pop)))
}

/// Anything with settings: a node, a client, a topic, a container.
pub struct ConfiguredProgram<'m> {
    pub name: Cow<'m, str>,
    /// The name of the file that defines it.
    defining_file: &'m str,
    /// The files that the values come from.
    pub files: BTreeSet<FileId>,
    /// The values that the files set. Of two entries with the same key, the last one takes effect.
    pub entries: Vec<EffectiveEntry<'m>>,
    /// The scope of the keys that the program reads, if it is one of Kafka's own programs.
    scope: Option<ConfigScope>,
    /// The Kafka releases that the program may run.
    versions: VersionSet,
    /// Whether nothing but `entries` sets a key.
    is_complete: bool,
}

impl ConfiguredProgram<'_> {
    /// Each key that one of the two programs sets, with its value in both.
    pub fn zip_values<'p>(
        &'p self,
        after: &'p ConfiguredProgram<'_>,
    ) -> BTreeMap<&'p str, (EffectiveValue, EffectiveValue)> {
        let both = self.pair_entries_by_key(after).into_iter();
        both.map(|(key, EntryPair { old, new })| (key, (self.value(key, old), after.value(key, new))))
            .collect()
    }

    fn pair_entries_by_key<'p>(
        &'p self,
        after: &'p ConfiguredProgram<'_>,
    ) -> BTreeMap<&'p str, EntryPair<'p>> {
        let mut by_key: BTreeMap<&str, EntryPair<'_>> = BTreeMap::new();
        for entry in &self.entries {
            by_key.entry(entry.key).or_default().old = Some(entry);
        }
        for entry in &after.entries {
            by_key.entry(entry.key).or_default().new = Some(entry);
        }
        by_key
    }

    /// The values that differ in `after`, sorted by key.
    pub fn changes(&self, after: &ConfiguredProgram<'_>) -> Vec<EffectiveChange> {
        let mut changes = Vec::new();
        for (key, EntryPair { old, new }) in self.pair_entries_by_key(after) {
            // Removing a key that Kafka does not know changes nothing. An unknown key that stays or is added may be for a plugin.
            if new.is_none() && self.definitions(key).next().is_none() {
                continue;
            }
            let (before, after) = (self.value(key, old), after.value(key, new));
            if before.text() != after.text() {
                changes.push(EffectiveChange {
                    program: self.name.to_string(),
                    key: key.to_owned(),
                    before,
                    after,
                });
            }
        }
        changes
    }

    /// The definitions of `key` in the Kafka releases that the program may run.
    fn definitions(&self, key: &str) -> impl Iterator<Item = &'static catalog::ConfigDef> {
        let definitions = self.scope.map(|scope| catalog::defs(scope, key)).unwrap_or_default();
        definitions.iter().filter(|def| def.releases & self.versions.bits() != 0)
    }

    /// Returns the value of `key`, given the program's entry for it. Without a usable entry, the default applies if all settings are known.
    fn value(&self, key: &str, entry: Option<&EffectiveEntry<'_>>) -> EffectiveValue {
        match entry.map(|entry| (&entry.interpretation, entry.span)) {
            Some((Interpretation::Value(text), span)) => EffectiveValue::Set(text.to_string(), span),
            Some((Interpretation::Ignored, _)) | None if self.is_complete => {
                match self.scope.map(|scope| SettingLookup::default_of(scope, key, self.versions)) {
                    Some(SettingLookup::Default(value)) => EffectiveValue::Default(value),
                    Some(SettingLookup::Unknown(_)) => EffectiveValue::Unknown,
                    _ => EffectiveValue::Unset,
                }
            }
            _ => EffectiveValue::Unknown,
        }
    }
}

/// One value in the files.
pub struct EffectiveEntry<'m> {
    /// The key that the program reads.
    pub key: &'m str,
    /// The key or variable as it is written, and where.
    pub name: (&'m str, Span),
    /// The place of the value.
    pub span: Span,
    interpretation: Interpretation<'m>,
}

/// How the program reads an entry.
enum Interpretation<'m> {
    /// The program reads this text.
    Value(Cow<'m, str>),
    /// The key has an invisible character, so the program does not recognise it.
    Ignored,
    /// The files do not show what the program reads.
    Unknown,
}

/// The entries of two programs for one key.
#[derive(Default)]
struct EntryPair<'p> {
    old: Option<&'p EffectiveEntry<'p>>,
    new: Option<&'p EffectiveEntry<'p>>,
}
