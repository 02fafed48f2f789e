//! Parses Fluent Bit's classic format into a flat list of settings.
//!
//! The keys are those of Fluent Bit's YAML format, such as `pipeline.outputs.0.brokers`.

use crate::text::{Slice, Text};

/// Returns the key and the value of each `@SET` variable, and of each setting in an `[INPUT]` or `[OUTPUT]` section.
pub fn settings(source: Slice<'_>) -> Vec<(Text, Text)> {
    let mut settings = Vec::new();
    let mut counts = SectionCounts::default();
    let mut section_path = None;
    for line in source.split(b'\n') {
        let line = line.trim();
        let text = line.as_str();
        if text.starts_with("@SET ") {
            settings.extend(parse_variable(line));
        }
        if text.is_empty() || text.starts_with(['#', '@']) {
            continue;
        }

        if let Some(name) = text.strip_prefix('[').and_then(|rest| rest.strip_suffix(']')) {
            section_path = counts.next_path(name);
        } else if let Some(path) = &section_path {
            settings.push(parse_setting(line, path));
        }
    }
    settings
}

/// Returns `true` if a line of `text` is a section heading of the classic format, such as `[OUTPUT]`.
pub fn is_classic_format(text: &str) -> bool {
    const SECTIONS: [&str; 5] = ["[service]", "[input]", "[output]", "[filter]", "[parser]"];
    text.lines().any(|line| SECTIONS.contains(&line.trim().to_ascii_lowercase().as_str()))
}

/// Parses `@SET name=value` into the key `env.name` and its value.
fn parse_variable(line: Slice<'_>) -> Option<(Text, Text)> {
    let (name, value) = line.split_once(b'=')?;
    let key = format!("env.{}", name.as_str().trim_start_matches("@SET").trim());
    Some((Text::decoded(key, name.span()), value.trim().to_text()))
}

/// Parses a line such as `brokers kafka:9092` into its full key and its value.
fn parse_setting(line: Slice<'_>, section_path: &str) -> (Text, Text) {
    let text = line.as_str();
    let key_end = text.find([' ', '\t']).unwrap_or(text.len());
    let key = line.range(0..key_end);
    let value = line.range(key_end..text.len()).trim();
    (Text::decoded(format!("{section_path}.{key}"), key.span()), value.to_text())
}

/// The number of sections of each kind that have been parsed so far.
#[derive(Default)]
struct SectionCounts {
    inputs: u32,
    outputs: u32,
}

impl SectionCounts {
    /// Counts a section and returns its path, such as `pipeline.outputs.0`. Returns `None` unless it is an input or an output.
    fn next_path(&mut self, section_name: &str) -> Option<String> {
        let (list, count) = match section_name.trim().to_ascii_lowercase().as_str() {
            "input" => ("inputs", &mut self.inputs),
            "output" => ("outputs", &mut self.outputs),
            _ => return None,
        };
        let index = *count;
        *count += 1;
        Some(format!("pipeline.{list}.{index}"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::source::{FileId, Span};
    use crate::text::ValueEncoding;

    #[test]
    fn has_the_keys_of_the_yaml_format() {
        let source = "[SERVICE]\n  flush 5\n[INPUT]\n  name tail\n# [OUTPUT]\n[OUTPUT]\n  Name   kafka\n\tbrokers  a:1, b:2\r\n[Output]\n  name stdout\n";
        let text = Text::literal(source, Span::new(FileId(0), 0..source.len()), ValueEncoding::default());
        let shown: Vec<String> = settings(text.slice()).iter().map(|(k, v)| format!("{k}={v}")).collect();
        assert_eq!(
            shown,
            [
                "pipeline.inputs.0.name=tail",
                "pipeline.outputs.0.Name=kafka",
                "pipeline.outputs.0.brokers=a:1, b:2",
                "pipeline.outputs.1.name=stdout",
            ]
        );
        assert!(is_classic_format(source));
        assert!(!is_classic_format("[[outputs.kafka]]\nbrokers = []\n"));
    }
}
