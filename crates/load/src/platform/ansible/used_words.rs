//! Collects the words that the Ansible files of a repository may use as variables, so that an unused variable can be recognised.

use super::repository::{AnsibleRepository, is_data_file};
use crate::shared::files::reader::contains_any_word;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs;

impl AnsibleRepository<'_, '_> {
    /// Returns `true` if a template, a task file or a variables file has `word` other than as a key.
    pub(super) fn uses_word(&self, word: &str) -> bool {
        self.caches.used_words.get_or_init(|| self.find_used_words()).contains(word)
    }

    fn find_used_words(&self) -> HashSet<String> {
        let is_separator = |c: char| !c.is_alphanumeric() && c != '_';
        let may_use_variables =
            |file: &&String| file.contains("templates/") || file.ends_with(".j2") || is_data_file(file);

        let mut used_words = HashSet::default();
        for text in
            self.paths.iter().filter(may_use_variables).filter_map(|file| self.reader.content(file).ok())
        {
            // A variable is used in a Jinja tag, or in the condition of a task.
            if !contains_any_word(text.bytes(), &["{{", "{%", "when:", "that:", "until:"]) {
                continue;
            }

            let words =
                kafka_signs::lines(text.bytes()).flat_map(|line| line.text.split_inclusive(is_separator));
            let without_keys = words.filter(|word| !word.ends_with([':', '=']));
            used_words.extend(without_keys.map(|word| word.trim_end_matches(is_separator).to_owned()));
        }
        used_words
    }
}
