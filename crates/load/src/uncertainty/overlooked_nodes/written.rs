//! Extracts the id, roles, voters and advertised listeners of nodes from a file or a container, whatever its syntax.

use std::ops::Range;

use crate::shared::prelude::*;
use crate::shared::programs::limit_names::is_name_character;
use crate::shared::properties::identity_keys::{IdentityKey, ROLE_AND_VOTER_KEYWORDS, hosts_and_ports};
use crate::shared::search::kafka_signs;
use kraftlint_reading::text::HOLE;

/// One assignment to a setting that identifies a node.
pub(super) struct IdentityEntry {
    pub(super) key: IdentityKey,
    /// The location of the setting's name.
    pub(super) place: Span,
    pub(super) value: String,
}

/// The identity settings in one file or container, which may describe several nodes.
pub(super) struct WrittenIdentity {
    pub(super) entries: Vec<IdentityEntry>,
}

impl WrittenIdentity {
    /// Finds the settings in `code`, which is the text of `file` with its comments and prose blanked out.
    pub(super) fn from_file(file: FileId, code: &[u8]) -> WrittenIdentity {
        WrittenIdentity { entries: find_entries(code, &|range| Span::new(file, range)) }
    }

    /// Finds the settings in the environment variables of `process`.
    pub(super) fn from_environment(process: &Process) -> WrittenIdentity {
        let mut entries = Vec::new();
        for Variable { name, value, .. } in &process.environment {
            if let Some(key) = IdentityKey::from_name(name.as_str())
                && let Some(value) = value
                && is_plausible_value(key, value.as_str())
            {
                entries.push(IdentityEntry { key, place: name.span(), value: value.as_str().to_owned() });
            }
        }
        WrittenIdentity { entries }
    }

    /// Adds the settings in the command of `process`, if that command mentions roles or voters.
    pub(super) fn add_command(&mut self, process: &Process) {
        if !process.words().any(|word| contains_any(word.as_str(), &ROLE_AND_VOTER_KEYWORDS)) {
            return;
        }
        for word in process.words() {
            let code = script::without_prose(word);
            self.entries
                .extend(find_entries(code.as_str().as_bytes(), &|range| code.slice().range(range).span()));
        }
    }

    /// Returns the first place that sets roles or voters.
    pub(super) fn roles_or_voters_place(&self) -> Option<Span> {
        self.entries.iter().find(|entry| entry.key.implies_kraft_node()).map(|entry| entry.place)
    }

    pub(super) fn values(&self, key: IdentityKey) -> impl Iterator<Item = &str> {
        self.entries.iter().filter(move |entry| entry.key == key).map(|entry| entry.value.as_str())
    }

    pub(super) fn has_key(&self, key: IdentityKey) -> bool {
        self.values(key).next().is_some()
    }

    /// Returns `true` if there is a literal id, or a computed id together with advertised listeners.
    ///
    /// A computed id alone is not enough, because a file that is only written to format a disk has one, too.
    pub(super) fn identifies_node(&self) -> bool {
        self.values(IdentityKey::Id).any(starts_with_digit)
            || (self.has_key(IdentityKey::Id) && self.has_key(IdentityKey::Advertised))
    }

    /// Returns the distinct hosts and ports of the voters, with the hosts in lower case.
    pub(super) fn voters(&self) -> Vec<(String, u16)> {
        let voters = self.values(IdentityKey::Voters).flat_map(hosts_and_ports);
        distinct(voters.map(|(host, port)| (host.to_ascii_lowercase(), port)))
    }
}

/// Returns the identity settings in `code`. `to_span` converts a byte range in `code` to its location.
fn find_entries(code: &[u8], to_span: &dyn Fn(Range<usize>) -> Span) -> Vec<IdentityEntry> {
    let mut entries = Vec::new();
    let mut lines = kafka_signs::lines(code).peekable();
    while let Some(line) = lines.next() {
        let next_line = lines.peek().map_or("", |next| next.text);
        for (key, name) in identity_names(line.text) {
            if let Some(value) = assigned_value(name, line.text, next_line)
                && is_plausible_value(key, value)
            {
                entries.push(IdentityEntry {
                    key,
                    place: to_span(line.range_of(name)),
                    value: value.to_owned(),
                });
            }
        }
    }
    entries
}

/// Returns the first few words in `line` that name an identity setting, each with its key.
fn identity_names(line: &str) -> impl Iterator<Item = (IdentityKey, &str)> {
    const MAX_NAMES_PER_LINE: usize = 16;

    let words = line.split(|c| !is_name_character(c));
    words.filter_map(|name| Some((IdentityKey::from_name(name)?, name))).take(MAX_NAMES_PER_LINE)
}

/// Returns the value that follows `name` in `line`, or `None` if the name is only expanded there, as in `${KAFKA_NODE_ID}`.
///
/// After Kubernetes' `name: KAFKA_NODE_ID`, the value is in a `value` field, which may be on the next line.
fn assigned_value<'t>(name: &str, line: &'t str, next_line: &'t str) -> Option<&'t str> {
    const SEPARATORS: [char; 8] = [' ', '\t', '"', '\'', '=', ':', ',', '['];

    let (before, after) = line.split_once(name)?;
    if before.trim_end_matches(['{', '(']).ends_with('$') {
        return None;
    }

    let rest = match after.trim_start_matches(SEPARATORS) {
        "" => next_line.trim_start_matches('"').strip_prefix("value").unwrap_or_default(),
        rest => rest.strip_prefix("value").unwrap_or(rest),
    };
    rest.trim_start_matches(SEPARATORS).split(['"', '\'']).next()
}

/// Returns `true` if `value` is computed, or looks like a real value for `key`.
///
/// This rules out dummies such as `KAFKA_PROCESS_ROLES: ignored` in a container for tools, and lists of keys without values.
fn is_plausible_value(key: IdentityKey, value: &str) -> bool {
    let first_word = value.split_whitespace().next().unwrap_or_default();
    if first_word.starts_with(['$', '{', '%', HOLE]) {
        return true;
    }
    match key {
        IdentityKey::Roles => {
            matches!(first_word.split([',', ']', '}', ';']).next(), Some("broker" | "controller"))
        }
        IdentityKey::Voters | IdentityKey::Advertised => first_word.contains([':', '@']),
        IdentityKey::Id => starts_with_digit(first_word),
    }
}

fn starts_with_digit(text: &str) -> bool {
    text.starts_with(|c: char| c.is_ascii_digit())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_the_value_of_an_assignment() {
        assert_eq!(assigned_value("node.id", "node.id=1", ""), Some("1"));
        assert_eq!(assigned_value("KAFKA_NODE_ID", "- name: KAFKA_NODE_ID", "value: \"2\""), Some("2"));
        assert_eq!(assigned_value("KAFKA_NODE_ID", "echo ${KAFKA_NODE_ID}", ""), None);
    }
}
