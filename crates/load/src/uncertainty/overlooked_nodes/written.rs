//! What a file or a container says about a node, in any syntax.

use crate::shared::programs::limit_names::is_in_name;
use std::ops::Range;

use crate::shared::prelude::*;
use crate::shared::properties::identity_keys::{IdentityKey, addresses};
use crate::shared::search::kafka_signs;
use kraftlint_reading::text::HOLE;

/// A text without any of these sets neither roles nor voters. `kafka_process_roles` is only a variable for a template.
pub(super) const SIGNS: [&str; 4] =
    ["process.roles", "PROCESS_ROLES", "controller.quorum.", "CONTROLLER_QUORUM_"];

pub(super) struct IdentityEntry {
    pub(super) key: IdentityKey,
    /// The place of its name.
    pub(super) place: Span,
    pub(super) value: String,
}

pub(super) struct WrittenIdentity(pub(super) Vec<IdentityEntry>);

impl WrittenIdentity {
    /// `code` has neither comments nor prose.
    pub(super) fn in_file(file: FileId, code: &[u8]) -> WrittenIdentity {
        WrittenIdentity(entries(code, &|range| Span::new(file, range)))
    }

    pub(super) fn in_variables(process: &Process) -> WrittenIdentity {
        let mut entries = Vec::new();
        for Variable { name, value, .. } in &process.environment {
            if let Some((key, value)) = IdentityKey::of(name.as_str()).zip(value.as_ref())
                && is_plausible(key, value.as_str())
            {
                entries.push(IdentityEntry { key, place: name.span(), value: value.as_str().to_owned() });
            }
        }
        WrittenIdentity(entries)
    }

    pub(super) fn add_command(&mut self, process: &Process) {
        if !process.words().any(|word| contains_any(word.as_str(), &SIGNS)) {
            return;
        }
        for word in process.words() {
            let code = script::without_prose(word);
            self.0.extend(entries(code.as_str().as_bytes(), &|range| code.slice().range(range).span()));
        }
    }

    /// The first place that sets roles or voters.
    pub(super) fn place(&self) -> Option<Span> {
        self.0.iter().find(|entry| entry.key.makes_node()).map(|entry| entry.place)
    }

    pub(super) fn values(&self, key: IdentityKey) -> impl Iterator<Item = &str> {
        self.0.iter().filter(move |entry| entry.key == key).map(|entry| entry.value.as_str())
    }

    pub(super) fn has(&self, key: IdentityKey) -> bool {
        self.values(key).next().is_some()
    }

    /// Does it say which node it is for? The file of a format step only has a computed id.
    pub(super) fn names_node(&self) -> bool {
        self.values(IdentityKey::Id).any(|id| id.starts_with(|sign: char| sign.is_ascii_digit()))
            || self.has(IdentityKey::Id) && self.has(IdentityKey::Advertised)
    }

    pub(super) fn voters(&self) -> Vec<(String, u16)> {
        distinct(
            self.values(IdentityKey::Voters)
                .flat_map(addresses)
                .map(|(host, port)| (host.to_ascii_lowercase(), port)),
        )
    }
}

fn entries(code: &[u8], place: &dyn Fn(Range<usize>) -> Span) -> Vec<IdentityEntry> {
    let mut found = Vec::new();
    let mut lines = kafka_signs::lines(code).peekable();
    while let Some(line) = lines.next() {
        let next = lines.peek().map_or("", |next| next.text);
        for (key, name, value) in assignments(line.text, next) {
            found.push(IdentityEntry { key, place: place(line.place(name)), value: value.to_owned() });
        }
    }
    found
}

/// Each key in a line, with its name and its value. After `name: KEY`, the value may be in the `next` line.
fn assignments<'t>(line: &'t str, next: &'t str) -> Vec<(IdentityKey, &'t str, &'t str)> {
    const MOST_IN_LINE: usize = 16;
    const BETWEEN: [char; 8] = [' ', '\t', '"', '\'', '=', ':', ',', '['];

    let mut found = Vec::new();
    let names = line.split(|sign| !is_in_name(sign)).filter_map(|name| Some((IdentityKey::of(name)?, name)));
    for (key, name) in names.take(MOST_IN_LINE) {
        let Some((before, after)) = line.split_once(name) else { continue };
        if before.trim_end_matches(['{', '(']).ends_with('$') {
            continue;
        }

        let rest = match after.trim_start_matches(BETWEEN) {
            "" => next.trim_start_matches('"').strip_prefix("value").unwrap_or_default(),
            rest => rest.strip_prefix("value").unwrap_or(rest),
        };
        let value = rest.trim_start_matches(BETWEEN).split(['"', '\'']).next().unwrap_or_default();
        if is_plausible(key, value) {
            found.push((key, name, value));
        }
    }
    found
}

/// Tools get `KAFKA_PROCESS_ROLES: ignored`, and a list of keys has no values at all.
fn is_plausible(key: IdentityKey, value: &str) -> bool {
    let first = value.split_whitespace().next().unwrap_or_default();
    if first.starts_with(['$', '{', '%', HOLE]) {
        return true;
    }
    match key {
        IdentityKey::Roles => {
            matches!(first.split([',', ']', '}', ';']).next(), Some("broker" | "controller"))
        }
        IdentityKey::Voters | IdentityKey::Advertised => first.contains([':', '@']),
        IdentityKey::Id => first.starts_with(|sign: char| sign.is_ascii_digit()),
    }
}
