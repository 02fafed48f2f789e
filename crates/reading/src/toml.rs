//! Parses TOML into a flat list of settings, with dotted keys such as `inputs.kafka_consumer.0.brokers`.
//!
//! Text that cannot be parsed is skipped. An array without tables becomes one comma-separated value.

use std::ops::Range;

use toml::Spanned;
use toml::de::{DeTable, DeValue};

use crate::text::{Slice, Text};

/// Returns the key and the value of each setting in `source`.
pub fn settings(source: Slice<'_>) -> Vec<(Text, Text)> {
    let mut collector = SettingCollector { source, settings: Vec::new() };
    let (table, _errors) = DeTable::parse_recoverable(source.as_str());
    collector.add_table("", table.get_ref());
    collector.settings
}

struct SettingCollector<'s> {
    source: Slice<'s>,
    settings: Vec<(Text, Text)>,
}

impl SettingCollector<'_> {
    fn add_table(&mut self, path: &str, table: &DeTable<'_>) {
        for (key, value) in table {
            self.add_value(child_path(path, key.get_ref()), key.span(), value);
        }
    }

    /// Adds `value` as the setting `path`, or its members if it is a table or an array with tables.
    fn add_value(&mut self, path: String, key_range: Range<usize>, value: &Spanned<DeValue<'_>>) {
        let text = match value.get_ref() {
            DeValue::Table(table) => {
                self.add_table(&path, table);
                return;
            }
            DeValue::Array(items) if items.iter().any(|item| item.get_ref().is_table()) => {
                for (index, item) in items.iter().enumerate() {
                    self.add_value(child_path(&path, &index.to_string()), key_range.clone(), item);
                }
                return;
            }
            DeValue::Array(items) => self.join_with_commas(items, value.span()),
            _ => self.unquoted_text(value),
        };
        self.settings.push((Text::decoded(path, self.source.range(key_range).span()), text));
    }

    fn join_with_commas(&self, items: &[Spanned<DeValue<'_>>], array_range: Range<usize>) -> Text {
        let mut list = Text::empty_at(self.source.range(array_range).span());
        for (index, item) in items.iter().enumerate() {
            let item = self.unquoted_text(item);
            if index > 0 {
                list.push_decoded(",", item.place());
            }
            list.push(item.slice());
        }
        list
    }

    /// Returns the content of a string, or any other value as it is written.
    fn unquoted_text(&self, value: &Spanned<DeValue<'_>>) -> Text {
        let written = self.source.range(value.span());
        let DeValue::String(string) = value.get_ref() else { return written.to_text() };

        let between_quotes = written.range(1..written.as_str().len().saturating_sub(1));
        if between_quotes.as_str() == string.as_ref() {
            between_quotes.to_text()
        } else {
            // With escapes or triple quotes, the characters have no exact locations.
            Text::decoded(string.as_ref(), written.span())
        }
    }
}

/// Appends `key` to the dotted path `parent`, which is empty for the root table.
fn child_path(parent: &str, key: &str) -> String {
    if parent.is_empty() { key.to_owned() } else { format!("{parent}.{key}") }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::source::{FileId, Span};
    use crate::text::ValueEncoding;

    fn text(source: &str) -> Text {
        let end = u32::try_from(source.len()).unwrap();
        Text::literal(source, Span { file: FileId(0), start: 0, end }, ValueEncoding::default())
    }

    #[test]
    fn gives_each_setting_its_path_and_place() {
        let source = "[agent]\ninterval = \"10s\"\n[[inputs.kafka]]\nbrokers = ['a:1', \"b:2\"]\n\
                      tls.on = true\n[[inputs.kafka]]\nname = \"a\\tb\"\n";
        let found = settings(text(source).slice());
        let shown: Vec<String> = found.iter().map(|(k, v)| format!("{k}={v}")).collect();
        assert_eq!(
            shown,
            [
                "agent.interval=10s",
                "inputs.kafka.0.brokers=a:1,b:2",
                "inputs.kafka.0.tls.on=true",
                "inputs.kafka.1.name=a\tb",
            ]
        );
        let place = |text: &Text| {
            let span = text.span();
            source.get(span.start as usize..span.end as usize).unwrap()
        };
        assert_eq!((place(&found[0].0), place(&found[0].1)), ("interval", "10s"));
    }

    #[test]
    fn reads_what_it_can() {
        let found = settings(text("[a]\nx = 1\ny = $HOME\n[b]\nz = 2\n").slice());
        assert!(found.iter().any(|(k, v)| (k.as_str(), v.as_str()) == ("b.z", "2")));
        assert!(settings(text("\u{0}[[[").slice()).len() < 2);
    }
}
