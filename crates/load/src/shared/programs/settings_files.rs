//! The configuration files of programs beside the brokers, in the format of each program.

use super::framework;
use super::program::{ProgramEntry, in_file};
use crate::shared::prelude::*;
use kraftlint_reading::source::FileContent;
use kraftlint_reading::text::ValueEncoding;
use kraftlint_reading::{fluent_bit, logstash, toml, yaml};

/// Is the file in YAML, by its name?
pub(crate) fn is_yaml(name: &str) -> bool {
    !name.ends_with(".toml") && !name.ends_with(".conf")
}

/// The settings in the file `name`; `None` if it is not there.
pub(crate) fn read(reader: &mut Reader<'_>, name: &str) -> Option<Vec<Setting>> {
    let file = reader.open(name).ok()?;
    let content = reader.sources.file(file).content();
    if content.is_binary() || content.is_full_of_nuls() {
        return None;
    }
    if !is_yaml(name) {
        return Some(in_text(&Text::literal(
            content.body(),
            Span::new(file, content.mark_len()..content.bytes().len()),
            ValueEncoding::default(),
        )));
    }
    let entries = framework::settings(&reader.yaml(file));
    Some(entries.into_iter().map(|entry| in_file(entry.key, entry.value, true)).collect())
}

/// The settings in the content of the file `name`, which is not a file of its own.
pub(crate) fn in_content(name: &str, text: &Text) -> Vec<Setting> {
    if is_yaml(name) { in_yaml(text) } else { in_text(text) }
}

/// The settings in a text in YAML, such as a whole file in a variable; none if a part of it is unknown.
pub(crate) fn in_yaml(text: &Text) -> Vec<Setting> {
    let Some(known) = text.known() else { return Vec::new() };
    let tree = yaml::parse(text.file(), &FileContent::utf8(known), false);
    // The tree counts from the start of the text.
    let at = |span: Span| text.slice().range(span.start as usize..span.end as usize).span();
    let placed = |own: &Text| Text::decoded(own.as_str(), at(own.span()));
    let setting = |entry: ProgramEntry| in_file(placed(&entry.key), placed(&entry.value), true);
    framework::settings(&tree).into_iter().map(setting).collect()
}

/// The settings in a text that is not YAML.
fn in_text(text: &Text) -> Vec<Setting> {
    let folded = |(key, value)| in_file(key, value, true);
    if logstash::is_it(text.as_str()) {
        // Its settings are Kafka's, with underscores.
        let dotted = |(key, value): (Text, Text)| {
            let own = key.as_str().replace('_', ".").into();
            Setting { mapped: Some(own), ..in_file(key, value, false) }
        };
        return logstash::settings(text.slice()).into_iter().map(dotted).collect();
    }
    if fluent_bit::is_it(text.as_str()) {
        return fluent_bit::settings(text.slice()).into_iter().map(folded).collect();
    }
    toml::settings(text.slice()).into_iter().map(folded).collect()
}
