//! Reads the configuration files of programs that run next to the brokers, in YAML, TOML, or the format of Logstash or Fluent Bit.

use super::program::{ProgramEntry, file_setting};
use super::yaml_entries::all_entries;
use crate::shared::prelude::*;
use kraftlint_reading::source::FileContent;
use kraftlint_reading::text::ValueEncoding;
use kraftlint_reading::{fluent_bit, logstash, toml, yaml};

/// Returns `true` if a configuration file is read as YAML, which is the default for unknown extensions.
pub(crate) fn is_read_as_yaml(name: &str) -> bool {
    !name.ends_with(".toml") && !name.ends_with(".conf")
}

/// Returns the settings in the file `name`, or `None` if it cannot be read or is not text.
pub(crate) fn read(reader: &mut Reader<'_>, name: &str) -> Option<Vec<Setting>> {
    let file = reader.open(name).ok()?;
    let content = reader.sources.file(file).content();
    if content.is_binary() || content.looks_like_unmarked_utf16() {
        return None;
    }

    if !is_read_as_yaml(name) {
        let span = Span::new(file, content.byte_order_mark_len()..content.bytes().len());
        return Some(parse_non_yaml(&Text::literal(content.body(), span, ValueEncoding::default())));
    }
    let entries = all_entries(&reader.yaml(file));
    Some(entries.into_iter().map(|entry| case_insensitive_setting(entry.key, entry.value)).collect())
}

/// Parses `text`, which is embedded in another file, as the content of a file called `name`.
pub(crate) fn parse_embedded_file(name: &str, text: &Text) -> Vec<Setting> {
    if is_read_as_yaml(name) { parse_embedded_yaml(text) } else { parse_non_yaml(text) }
}

/// Parses embedded YAML, such as a whole file in a variable. Returns no settings if any part of `text` is unknown.
pub(crate) fn parse_embedded_yaml(text: &Text) -> Vec<Setting> {
    let Some(known) = text.known_str() else { return Vec::new() };
    let tree = yaml::parse(text.file(), &FileContent::utf8(known), false);

    // The spans in the tree are relative to `text`, and must be mapped back to the enclosing file.
    let span_in_file = |span: Span| text.slice().range(span.start as usize..span.end as usize).span();
    let relocate = |parsed: &Text| Text::decoded(parsed.as_str(), span_in_file(parsed.span()));
    let setting =
        |entry: ProgramEntry| case_insensitive_setting(relocate(&entry.key), relocate(&entry.value));
    all_entries(&tree).into_iter().map(setting).collect()
}

/// Parses a Logstash, Fluent Bit or TOML file. The content decides which format it has.
fn parse_non_yaml(text: &Text) -> Vec<Setting> {
    if logstash::is_pipeline(text.as_str()) {
        return logstash::settings(text.slice())
            .into_iter()
            .map(|(key, value)| logstash_setting(key, value))
            .collect();
    }

    let to_setting = |(key, value)| case_insensitive_setting(key, value);
    if fluent_bit::is_classic_format(text.as_str()) {
        return fluent_bit::settings(text.slice()).into_iter().map(to_setting).collect();
    }
    toml::settings(text.slice()).into_iter().map(to_setting).collect()
}

/// Builds a setting from a Logstash option, which is a Kafka key with underscores, such as `bootstrap_servers`.
fn logstash_setting(key: Text, value: Text) -> Setting {
    let kafka_key = key.as_str().replace('_', ".").into();
    let ignores_case = false;
    Setting { mapped_key: Some(kafka_key), ..file_setting(key, value, ignores_case) }
}

fn case_insensitive_setting(key: Text, value: Text) -> Setting {
    let ignores_case = true;
    file_setting(key, value, ignores_case)
}
