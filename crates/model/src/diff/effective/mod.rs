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

/// What a program has for one key.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum EffectiveValue {
    /// The files set this text, at this place. It may be a secret, and may have holes.
    Set(String, Span),
    /// Kafka's default.
    Default(&'static str),
    /// It is not set, and has no default.
    Unset,
    /// The files do not say.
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
    /// The value in the second one.
    pub after: EffectiveValue,
}

/// The values that differ, for the programs that have the same name in both models.
pub fn changes(before: (&Model, &Sources), after: (&Model, &Sources)) -> Vec<EffectiveChange> {
    let (before, after) = (programs(before.0, before.1), programs(after.0, after.1));
    let mut seen = HashSet::default();
    let all = pairs(&before, &after).filter_map(|(old, new)| Some(old.changes(new?))).flatten();
    // A program beside the brokers is a client, too.
    all.filter(|change| seen.insert((change.program.clone(), change.key.clone()))).collect()
}

/// Each program of `before`, and the same one in `after`. Those with the same name are matched in order.
pub fn pairs<'p, 'a, 'b>(
    before: &'p [ConfiguredProgram<'a>],
    after: &'p [ConfiguredProgram<'b>],
) -> impl Iterator<Item = (&'p ConfiguredProgram<'a>, Option<&'p ConfiguredProgram<'b>>)> {
    let mut named: HashMap<(&str, &str), Vec<&ConfiguredProgram<'b>>> = HashMap::default();
    for program in after.iter().rev() {
        named.entry((program.home, &program.name)).or_default().push(program);
    }
    before.iter().map(move |old| (old, named.get_mut(&(old.home, &*old.name)).and_then(Vec::pop)))
}

/// Anything with settings: a node, a client, a topic, a container.
pub struct ConfiguredProgram<'m> {
    /// What it is called.
    pub name: Cow<'m, str>,
    /// The name of the file that defines it.
    home: &'m str,
    /// The files that its values come from.
    pub files: BTreeSet<FileId>,
    /// What they set. Of two entries with the same key, the last one counts.
    pub entries: Vec<EffectiveEntry<'m>>,
    /// Whose keys it reads, if it is one of Kafka's own programs.
    scope: Option<ConfigScope>,
    versions: VersionSet,
    /// Nothing else sets a key.
    is_complete: bool,
}

/// One value in the files.
pub struct EffectiveEntry<'m> {
    /// The key that the program reads.
    pub key: &'m str,
    /// The key or variable as it is written, and where.
    pub name: (&'m str, Span),
    /// The place of the value.
    pub span: Span,
    read: Read<'m>,
}

/// What the program makes of an entry.
enum Read<'m> {
    As(Cow<'m, str>),
    /// Its key has an invisible character.
    Ignored,
    Unknown,
}

/// The entries of two programs for one key.
type Both<'p> = (Option<&'p EffectiveEntry<'p>>, Option<&'p EffectiveEntry<'p>>);

impl ConfiguredProgram<'_> {
    /// Each key that one of the two sets, with its value in both.
    pub fn beside<'p>(
        &'p self,
        after: &'p ConfiguredProgram<'_>,
    ) -> BTreeMap<&'p str, (EffectiveValue, EffectiveValue)> {
        let both = self.entries_beside(after).into_iter();
        both.map(|(key, (old, new))| (key, (self.value(key, old), after.value(key, new)))).collect()
    }

    fn entries_beside<'p>(&'p self, after: &'p ConfiguredProgram<'_>) -> BTreeMap<&'p str, Both<'p>> {
        let mut both: BTreeMap<&str, Both<'_>> = BTreeMap::new();
        self.entries.iter().for_each(|entry| both.entry(entry.key).or_default().0 = Some(entry));
        after.entries.iter().for_each(|entry| both.entry(entry.key).or_default().1 = Some(entry));
        both
    }

    /// The values that `after` has differently, by key.
    pub fn changes(&self, after: &ConfiguredProgram<'_>) -> Vec<EffectiveChange> {
        let both = self.entries_beside(after);
        // Nothing is lost with a key that Kafka does not know. A plugin may read one that stays or comes.
        let read =
            both.into_iter().filter(|(key, (_, new))| new.is_some() || self.defs(key).next().is_some());
        read.filter_map(|(key, (old, new))| {
            let (before, after) = (self.value(key, old), after.value(key, new));
            (before.text() != after.text()).then(|| EffectiveChange {
                program: self.name.to_string(),
                key: key.to_owned(),
                before,
                after,
            })
        })
        .collect()
    }

    fn defs(&self, key: &str) -> impl Iterator<Item = &'static catalog::ConfigDef> {
        let all = self.scope.map(|scope| catalog::defs(scope, key)).unwrap_or_default();
        all.iter().filter(|def| def.releases & self.versions.bits() != 0)
    }

    fn value(&self, key: &str, entry: Option<&EffectiveEntry<'_>>) -> EffectiveValue {
        match entry.map(|entry| (&entry.read, entry.span)) {
            Some((Read::As(text), span)) => EffectiveValue::Set(text.to_string(), span),
            Some((Read::Ignored, _)) | None if self.is_complete => {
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
