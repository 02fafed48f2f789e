//! The settings of a server or client, and where each of them came from.

use kraftlint_reading::hash::HashMap;
use kraftlint_reading::source::Span;
use kraftlint_reading::text::{Slice, Text};

/// Where a setting came from.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SettingOrigin {
    /// `environment` of a service.
    Environment,
    /// An `env_file` of a service.
    EnvFile,
    /// A property file.
    File,
    /// `--override` of a start command.
    Override,
    /// The image's entrypoint.
    Image,
}

impl SettingOrigin {
    /// The name used in JSON.
    pub fn name(self) -> &'static str {
        match self {
            SettingOrigin::Environment => "environment",
            SettingOrigin::EnvFile => "env_file",
            SettingOrigin::File => "file",
            SettingOrigin::Override => "override",
            SettingOrigin::Image => "image",
        }
    }
}

/// One effective setting.
#[derive(Debug, Clone)]
pub struct Setting {
    /// The name in the file: the key of a property, or the name of a variable.
    pub name: Text,
    /// The Kafka key that the variable `name` becomes; `None` for a property.
    pub mapped_key: Option<Box<str>>,
    /// The value that Kafka receives.
    pub value: Text,
    pub origin: SettingOrigin,
    /// The locations of the earlier values that this setting overrides, starting with the earliest.
    pub overridden: Vec<Span>,
}

impl Setting {
    /// Creates a setting whose name is its key, and that overrides nothing.
    pub fn new(name: Text, value: Text, origin: SettingOrigin) -> Setting {
        Setting { name, mapped_key: None, value, origin, overridden: Vec::new() }
    }

    /// Sets the Kafka key of a setting that is written under another name, such as `node.id` for `KAFKA_NODE_ID`.
    pub fn for_key(self, key: impl Into<Box<str>>) -> Setting {
        Setting { mapped_key: Some(key.into()), ..self }
    }

    /// The Kafka key.
    pub fn key(&self) -> &str {
        self.mapped_key.as_deref().unwrap_or(self.name.as_str())
    }

    /// Returns the text that a finding about the value points at: the trimmed value, or the name if the value is empty.
    pub fn place(&self) -> Slice<'_> {
        let value = self.value.slice().trim();
        if value.is_empty() { self.name.slice() } else { value }
    }
}

const SLOTS: usize = 128;

/// Half of the slots stay free. A node has about thirty settings.
const MAX_KEYS_IN_SLOTS: u8 = 64;

/// The settings of a node or client: each key once, with its last value.
#[derive(Debug)]
pub struct KafkaSettings {
    list: Vec<Setting>,
    /// A hash table with linear probing for the first [`MAX_KEYS_IN_SLOTS`] keys. A slot holds 1 + an index into `list`, or 0 if it is
    /// free. Most lookups are for keys that are not set, and end at a free slot.
    slots: [u8; SLOTS],
    /// The index into `list` of each key that does not fit in `slots`.
    overflow: HashMap<String, usize>,
    /// One bit for the slot of each setting's name, so that [`KafkaSettings::of_variable`] can rule out most names without a search.
    name_filter: u128,
}

impl Default for KafkaSettings {
    fn default() -> KafkaSettings {
        KafkaSettings { list: Vec::new(), slots: [0; SLOTS], overflow: HashMap::default(), name_filter: 0 }
    }
}

impl KafkaSettings {
    /// Sets a key, and records an earlier value as overridden.
    pub fn set(&mut self, mut setting: Setting) {
        let key = setting.key();
        self.name_filter |= 1 << first_slot(setting.name.as_str());
        if let Some(old) = self.find(key).and_then(|index| self.list.get_mut(index)) {
            // The first overridden value stays first. The list is moved, never copied.
            let mut overridden = std::mem::take(&mut old.overridden);
            overridden.push(old.value.span());
            overridden.extend(setting.overridden.drain(..).rev());
            setting.overridden = overridden;
            *old = setting;
            return;
        }
        self.index_new_key(key);
        self.list.push(setting);
    }

    /// Records `key` as the key of the next element of `list`.
    fn index_new_key(&mut self, key: &str) {
        let Some(index) = u8::try_from(self.list.len()).ok().filter(|index| *index < MAX_KEYS_IN_SLOTS)
        else {
            self.overflow.insert(key.to_owned(), self.list.len());
            return;
        };
        let (before, from_first) = self.slots.split_at_mut(first_slot(key));
        if let Some(free) = from_first.iter_mut().chain(before).find(|slot| **slot == 0) {
            *free = index + 1;
        }
    }

    /// Reserves room for `additional` settings.
    pub fn reserve(&mut self, additional: usize) {
        self.list.reserve_exact(additional);
    }

    /// Frees unused capacity, once all settings have been added.
    pub fn shrink(&mut self) {
        self.list.shrink_to_fit();
    }

    /// Returns the index of `key` in `list`. Only the common case, a key that is not set, is inlined.
    #[inline]
    fn find(&self, key: &str) -> Option<usize> {
        let first = first_slot(key);
        if self.slots.get(first) == Some(&0) && self.overflow.is_empty() {
            None
        } else {
            self.search(key, first)
        }
    }

    #[inline(never)]
    fn search(&self, key: &str, mut slot: usize) -> Option<usize> {
        while let Some(index) = usize::from(*self.slots.get(slot % SLOTS)?).checked_sub(1) {
            if self.list.get(index)?.key() == key {
                return Some(index);
            }
            slot += 1;
        }
        self.overflow.get(key).copied()
    }

    #[inline]
    pub fn get(&self, key: &str) -> Option<&Setting> {
        self.list.get(self.find(key)?)
    }

    /// Returns `log.dirs`, or else `log.dir`.
    pub fn log_dirs(&self) -> Option<&Setting> {
        self.get("log.dirs").or_else(|| self.get("log.dir"))
    }

    /// Returns the setting that comes from the environment variable `name`.
    #[inline]
    pub fn of_variable(&self, name: &str) -> Option<&Setting> {
        if self.name_filter & (1 << first_slot(name)) == 0 {
            return None;
        }
        self.iter().find(|setting| setting.mapped_key.is_some() && setting.name.as_str() == name)
    }

    /// Returns all settings, in order of their first appearance.
    pub fn iter(&self) -> impl Iterator<Item = &Setting> {
        self.list.iter()
    }

    pub fn is_empty(&self) -> bool {
        self.list.is_empty()
    }
}

impl Extend<Setting> for KafkaSettings {
    fn extend<I: IntoIterator<Item = Setting>>(&mut self, settings: I) {
        settings.into_iter().for_each(|setting| self.set(setting));
    }
}

impl FromIterator<Setting> for KafkaSettings {
    fn from_iter<I: IntoIterator<Item = Setting>>(settings: I) -> KafkaSettings {
        let mut all = KafkaSettings::default();
        all.extend(settings);
        all
    }
}

/// Hashes `key` to the slot at which its search starts.
///
/// Only the length and the last seven bytes are hashed: keys differ most there, and this runs so often that a loop over all bytes is
/// too slow. For a string literal, the compiler computes the slot.
#[inline]
fn first_slot(key: &str) -> usize {
    let bytes = key.as_bytes();
    let Some(&[a, b, c, d, e, f, g]) = bytes.last_chunk() else { return 0 };
    let length = (bytes.len() & 0xff) as u8;

    // Fibonacci hashing: the highest bits of the product select the slot.
    const GOLDEN_RATIO: u64 = 0x9e37_79b9_7f4a_7c15;
    const SHIFT: u32 = u64::BITS - SLOTS.ilog2();
    (u64::from_le_bytes([a, b, c, d, e, f, g, length]).wrapping_mul(GOLDEN_RATIO) >> SHIFT) as usize
}

#[cfg(test)]
mod tests {
    use super::*;
    use kraftlint_reading::source::FileId;

    #[test]
    fn finds_each_of_many_keys_that_share_a_slot() {
        let text = |s: &str| Text::decoded(s, Span { file: FileId(0), start: 0, end: 1 });
        let key = |n: usize| format!("k{n:03}.factor");
        let mut settings = KafkaSettings::default();
        for (n, value) in (0..300).map(|n| (n, "old")).chain((0..300).map(|n| (n, "new"))) {
            let (name, value) = (text(&key(n)), text(value));
            settings.set(Setting {
                name,
                mapped_key: None,
                value,
                origin: SettingOrigin::File,
                overridden: Vec::new(),
            });
            assert!(settings.get(&key(300)).is_none());
        }
        assert_eq!(settings.iter().count(), 300);
        for n in 0..300 {
            let found = settings.get(&key(n)).map(|s| (s.key(), s.value.as_str(), s.overridden.len()));
            assert_eq!(found, Some((key(n).as_str(), "new", 1)));
        }
    }
}
