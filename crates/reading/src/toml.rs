//! TOML as a flat list of settings, with the keys on the path joined by dots: `inputs.kafka_consumer.0.brokers`.
//!
//! Whatever cannot be parsed is left out. A list of plain values becomes one value with commas.

use crate::text::{Slice, Text};
use std::ops::Range;
use toml::Spanned;
use toml::de::{DeTable, DeValue};

/// The key and the value of each setting in `source`.
pub fn settings(source: Slice<'_>) -> Vec<(Text, Text)> {
    let mut collector = SettingCollector { source, found: Vec::new() };
    let (table, _) = DeTable::parse_recoverable(source.as_str());
    collector.table("", table.get_ref());
    collector.found
}

struct SettingCollector<'s> {
    source: Slice<'s>,
    found: Vec<(Text, Text)>,
}

impl SettingCollector<'_> {
    fn table(&mut self, above: &str, table: &DeTable<'_>) {
        for (key, value) in table {
            self.value(join(above, key.get_ref()), key.span(), value);
        }
    }

    fn value(&mut self, path: String, key: Range<usize>, value: &Spanned<DeValue<'_>>) {
        let text = match value.get_ref() {
            DeValue::Table(table) => return self.table(&path, table),
            DeValue::Array(items) if items.iter().any(|item| item.get_ref().is_table()) => {
                for (i, item) in items.iter().enumerate() {
                    self.value(join(&path, &i.to_string()), key.clone(), item);
                }
                return;
            }
            DeValue::Array(items) => {
                let mut list = Text::at(self.source.range(value.span()).span());
                for (i, item) in items.iter().enumerate() {
                    let item = self.plain(item);
                    if i > 0 {
                        list.push_decoded(",", item.place());
                    }
                    list.push(item.slice());
                }
                list
            }
            _ => self.plain(value),
        };
        self.found.push((Text::decoded(path, self.source.range(key).span()), text));
    }

    /// A value that is not a table or a list, without its quotes.
    fn plain(&self, value: &Spanned<DeValue<'_>>) -> Text {
        let written = self.source.range(value.span());
        let DeValue::String(string) = value.get_ref() else { return written.to_text() };
        let inner = written.range(1..written.as_str().len().saturating_sub(1));
        match inner.as_str() == string.as_ref() {
            true => inner.to_text(),
            false => Text::decoded(string.as_ref(), written.span()),
        }
    }
}

fn join(above: &str, key: &str) -> String {
    if above.is_empty() { key.to_owned() } else { format!("{above}.{key}") }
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
