//! Finds keys in a chart's values that no template reads, but that closely resemble a key that a template does read.

use std::collections::BTreeSet;

use super::package::ChartPackage;
use super::template;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::helm::is_typo;
use kraftlint_model::MisspeltValue;

/// The maximum number of keys that an unused key is compared with.
const MAX_COMPARED_KEYS: usize = 256;

/// The values that the templates of a chart and of its dependencies read.
///
/// A *prefix* is a path with a dot after each key, such as `kafka.storage.`. The prefix of the top level is empty.
#[derive(Default)]
pub(super) struct ValuesInTemplates {
    /// The keys that are read directly below each prefix.
    keys_by_prefix: HashMap<String, BTreeSet<String>>,
    /// The prefixes that are read as a whole, so that any key below them may be used.
    fully_read_prefixes: HashSet<String>,
    /// Every word and quoted string in an action or a `Chart.yaml`, because `.Values.a.b` is not the only way to read a key.
    mentioned_words: HashSet<String>,
}

impl ValuesInTemplates {
    pub(super) fn collect(sources: &Sources, package: &ChartPackage) -> ValuesInTemplates {
        let mut used = ValuesInTemplates::default();
        for (chart_keys, folder) in &package.chart_folders {
            for (_, file) in package.files_with_prefix(format!("{folder}/templates/")) {
                for path in template::value_paths(sources, file) {
                    used.add_path(chart_keys.iter().map(String::as_str).chain(path.split('.')));
                }
            }
        }

        // A missing dependency may read any of its values, and any subchart may read the global values.
        used.fully_read_prefixes
            .extend(package.missing.iter().map(|missing| missing.chart_keys.join(".") + "."));
        used.fully_read_prefixes.insert("global.".to_owned());

        for (copy_path, file) in &package.files {
            let text = template::file_text(sources, *file);
            let parts = template::parse_lines(*file, text.as_str()).into_iter().flatten();
            for part in parts.filter(|part| part.is_action || copy_path.ends_with("/Chart.yaml")) {
                used.add_words(part.text);
            }
        }
        used
    }

    /// Records that a template reads the value that `keys` lead to: each key below its prefix, and the last prefix as a whole.
    fn add_path<'k>(&mut self, keys: impl Iterator<Item = &'k str>) {
        let mut prefix = String::new();
        for key in keys {
            self.keys_by_prefix.entry(prefix.clone()).or_default().insert(key.to_owned());
            prefix = format!("{prefix}{key}.");
        }
        self.fully_read_prefixes.insert(prefix);
    }

    fn add_words(&mut self, text: &str) {
        let words = text.split(|c: char| !c.is_alphanumeric() && !"-_".contains(c));
        self.mentioned_words.extend(words.map(str::to_owned));

        // A quoted key may contain dots, as in `index .Values "log.level"`.
        let quoted_strings = text.split(['"', '`']).skip(1).step_by(2);
        self.mentioned_words.extend(quoted_strings.map(str::to_owned));
    }

    /// Adds the misspelt keys in `values`, which is the mapping at `prefix`, to `typos`.
    pub(super) fn find_typos(&self, values: &YamlValue, prefix: &str, typos: &mut Vec<MisspeltValue>) {
        let Some(read_keys) = self.keys_by_prefix.get(prefix) else { return };
        if self.fully_read_prefixes.contains(prefix) {
            return;
        }

        for (key, value) in values.entries() {
            let key_prefix = format!("{prefix}{key}.");
            if self.mentioned_words.contains(key.as_str()) {
                self.find_typos(value, &key_prefix, typos);
                continue;
            }

            // `storage.size: 1Gi` is one key with a dot, but the template reads `size` nested in `storage`.
            let should_be_nested = key.as_str().contains('.') && self.is_read(&key_prefix);
            let meant =
                if should_be_nested { Some(key.as_str()) } else { intended_key(key, values, read_keys) };
            if let Some(meant) = meant {
                typos.push(MisspeltValue {
                    path: format!("{prefix}{key}"),
                    key: key.clone(),
                    meant: meant.to_owned(),
                });
            }
        }
    }

    fn is_read(&self, prefix: &str) -> bool {
        self.fully_read_prefixes.contains(prefix) || self.keys_by_prefix.contains_key(prefix)
    }
}

/// Returns the one of the `read_keys` that `key` in `mapping` is probably a typo of, unless the same file sets that key too.
fn intended_key<'k>(key: &Text, mapping: &YamlValue, read_keys: &'k BTreeSet<String>) -> Option<&'k str> {
    let similar =
        read_keys.iter().take(MAX_COMPARED_KEYS).find(|read_key| is_typo(key.as_str(), read_key))?;
    // A file that sets both spellings means two different things.
    let sets_both = mapping.get(similar).place().is_some_and(|place| place.file == key.file());
    if sets_both { None } else { Some(similar) }
}
