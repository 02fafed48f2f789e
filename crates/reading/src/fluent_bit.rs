//! Fluent Bit's classic format as a flat list of settings, with the same keys as its YAML format: `pipeline.outputs.0.brokers`.

use crate::text::{Slice, Text};

/// The key and the value of each setting in `source`.
pub fn settings(source: Slice<'_>) -> Vec<(Text, Text)> {
    let mut found = Vec::new();
    // The path of the section, and how many there are of each kind.
    let mut section: Option<String> = None;
    let (mut inputs, mut outputs) = (0, 0);
    for line in source.split(b'\n') {
        let line = line.trim();
        let text = line.as_str();
        if text.starts_with("@SET ")
            && let Some((name, value)) = line.split_once(b'=')
        {
            let key = format!("env.{}", name.as_str().trim_start_matches("@SET").trim());
            found.push((Text::decoded(key, name.span()), value.trim().to_text()));
        }
        if text.is_empty() || text.starts_with(['#', '@']) {
            continue;
        }

        if let Some(name) = text.strip_prefix('[').and_then(|rest| rest.strip_suffix(']')) {
            let numbered = |list: &str, count: &mut u32| {
                *count += 1;
                Some(format!("pipeline.{list}.{}", *count - 1))
            };
            section = match name.trim().to_ascii_lowercase().as_str() {
                "input" => numbered("inputs", &mut inputs),
                "output" => numbered("outputs", &mut outputs),
                _ => None,
            };
            continue;
        }

        let Some(path) = &section else { continue };
        let end = text.find([' ', '\t']).unwrap_or(text.len());
        let key = line.range(0..end);
        let value = line.range(end..text.len()).trim();
        found.push((Text::decoded(format!("{path}.{key}"), key.span()), value.to_text()));
    }
    found
}

/// Is this text in the format?
pub fn is_it(text: &str) -> bool {
    const SECTIONS: [&str; 5] = ["[service]", "[input]", "[output]", "[filter]", "[parser]"];
    text.lines().any(|line| SECTIONS.contains(&line.trim().to_ascii_lowercase().as_str()))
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
        assert!(is_it(source));
        assert!(!is_it("[[outputs.kafka]]\nbrokers = []\n"));
    }
}
