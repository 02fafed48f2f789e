//! Finds duplicates among the entries of `ports` and `volumes` while their lists are merged.
//!
//! Compose removes duplicates in two ways. When it appends one list to another, it skips entries with an equal *value*
//! (compose-go `override/merge.go`). Afterwards, an entry replaces an earlier one with the same *key* (`override/uncity.go`).
//! Both may change when a short form such as `./data:/data` is expanded to the long form, which is a mapping.

use crate::hash::{HashMap, HashSet};

/// The prefix of a value that Compose has rewritten. It makes the value differ from all values as written.
const REWRITTEN: char = '=';

/// What decides whether a list entry is a duplicate of another.
pub(super) struct MergeIdentity {
    /// The key in the current form of the entry.
    pub(super) key: String,
    /// The key once the entry is in the long form.
    pub(super) long_form_key: String,
    /// The serialised value, or `None` if the entry is never compared by value.
    pub(super) value: Option<String>,
}

impl MergeIdentity {
    /// Creates the identity of an entry that has the same key in both forms, and is not compared by value.
    pub(super) fn from_key(key: String) -> MergeIdentity {
        MergeIdentity { long_form_key: key.clone(), key, value: None }
    }

    /// Switches to the long form. An expanded short form never has the same value as an entry that was written as a mapping.
    pub(super) fn expand(&mut self) {
        self.key.clone_from(&self.long_form_key);
        let is_written_as_mapping = self.value.as_ref().is_some_and(|value| value.starts_with('{'));
        if !is_written_as_mapping {
            self.mark_rewritten();
        }
    }

    /// Records that Compose has changed the entry, so that its value no longer equals one as written.
    pub(super) fn mark_rewritten(&mut self) {
        if let Some(value) = &mut self.value
            && !value.starts_with(REWRITTEN)
        {
            *value = format!("{REWRITTEN} {value}");
        }
    }

    /// Adds the value to `known_values`. Returns `false` if it was already there.
    pub(super) fn insert_value_into(&self, known_values: &mut HashSet<String>) -> bool {
        self.value.as_ref().is_none_or(|value| known_values.insert(value.clone()))
    }
}

/// Keeps one item for each key: the last one, at the position of the first.
pub(super) fn deduplicate_by_key<T>(items: Vec<T>, key: impl Fn(&T) -> &str) -> Vec<T> {
    // Most lists have no duplicates, and need not be copied.
    let mut keys: HashSet<&str> = HashSet::default();
    if items.len() < 2 || items.iter().all(|item| keys.insert(key(item))) {
        return items;
    }

    let mut index_by_key: HashMap<String, usize> = HashMap::default();
    let mut unique: Vec<T> = Vec::with_capacity(items.len());
    for item in items {
        match index_by_key.get(key(&item)).and_then(|index| unique.get_mut(*index)) {
            Some(earlier) => *earlier = item,
            None => {
                index_by_key.insert(key(&item).to_owned(), unique.len());
                unique.push(item);
            }
        }
    }
    unique
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_last_duplicate_takes_the_position_of_the_first() {
        let items = vec![("a", 1), ("b", 2), ("a", 3)];
        assert_eq!(deduplicate_by_key(items, |item| item.0), [("a", 3), ("b", 2)]);
    }
}
