//! Puts a property file together from parts that keep their places.

use crate::shared::prelude::*;

/// The text of a property file in which each part replaces the settings that were there before.
#[derive(Default)]
pub(super) struct LayeredProperties(Vec<Text>);

impl LayeredProperties {
    /// Adds the lines of a text.
    pub(super) fn add(&mut self, text: &Text) {
        let more = logical(text);
        let keys: HashSet<&str> = more.iter().filter_map(|line| key_of(line.as_str())).collect();
        self.0.retain(|line| key_of(line.as_str()).is_none_or(|key| !keys.contains(key)));
        self.0.extend(more.iter().map(|line| line.to_text()));
    }

    /// Adds settings whose keys the user has written.
    pub(super) fn add_pairs(&mut self, pairs: &[(Text, Text)]) {
        self.add(
            &LayeredProperties(pairs.iter().map(|(key, value)| line(key.slice(), value)).collect()).text(),
        );
    }

    /// Adds a setting whose key is in none of the user's files.
    pub(super) fn set(&mut self, key: &str, value: &Text) {
        self.add(&line(Text::decoded(key, value.span()).slice(), value));
    }

    /// Adds any number of unknown settings.
    pub(super) fn add_unknown(&mut self, place: Span) {
        self.0.push(Text::hole(place));
    }

    /// The value of a setting.
    pub(super) fn get(&self, key: &str) -> Option<Slice<'_>> {
        Some(
            self.0
                .iter()
                .rfind(|line| key_of(line.as_str()) == Some(key))?
                .slice()
                .split_once(b'=')?
                .1
                .trim(),
        )
    }

    pub(super) fn text(&self) -> Text {
        let mut text = Text::at(self.0.first().map_or(Span::new(FileId(0), 0..0), Text::span));
        for line in &self.0 {
            text.push(line.slice());
            text.push_decoded("\n", line.span());
        }
        text
    }
}

fn line(key: Slice<'_>, value: &Text) -> Text {
    let mut line = key.to_text();
    line.push_decoded("=", key.span());
    line.push(value.slice());
    line
}

/// The lines that are not blank, each with its continuations.
fn logical(text: &Text) -> Vec<Slice<'_>> {
    let (mut lines, mut start) = (Vec::new(), 0);
    for line in text.slice().split(b'\n') {
        let end = line.bounds().end;
        if !line.as_str().ends_with('\\') || end == text.as_str().len() {
            lines.extend(Some(text.slice().range(start..end)).filter(|line| !line.trim().is_empty()));
            start = end + 1;
        }
    }
    lines
}

/// `None` for a comment and for an unknown key.
fn key_of(line: &str) -> Option<&str> {
    let key = line.trim_start().split(['=', ':', ' ', '\t']).next()?;
    key.starts_with(|c: char| c.is_ascii_alphabetic()).then_some(key)
}

/// The lines that two files have in common. The other settings of either are unknown.
pub(super) fn common(one: &Text, other: &Text) -> Text {
    let files = [logical(one), logical(other)];
    let sets = files.each_ref().map(|lines| HashSet::from_iter(lines.iter().map(|line| line.as_str())));
    let mut seen = HashSet::default();
    let mut lines = LayeredProperties::default();
    for own in files.iter().flatten() {
        let key = key_of(own.as_str());
        let is_new = seen.insert(key.unwrap_or(own.as_str()));
        match key {
            _ if !is_new => {}
            // Unknown voters stand for it. The key would be taken as a sign of a recent Kafka.
            Some("controller.quorum.bootstrap.servers")
                if !sets.iter().all(|set| set.contains(own.as_str())) => {}
            Some(key) if !sets.iter().all(|set| set.contains(own.as_str())) => {
                lines.0.push(line(own.trim().range(0..key.len()), &Text::hole(own.span())));
            }
            _ => lines.0.push(own.to_text()),
        }
    }
    lines.text()
}
