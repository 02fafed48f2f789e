//! Logstash pipelines as a flat list of the settings of their plugins: `input.kafka.0.bootstrap_servers`.
//!
//! Conditions do not matter: the settings in all their branches are listed. Whatever cannot be parsed is left out.

use crate::hash::HashMap;
use crate::text::{Slice, Text};

/// The key and the value of each setting in `source`.
pub fn settings(source: Slice<'_>) -> Vec<(Text, Text)> {
    let mut reader = PipelineParser { source, at: 0, found: Vec::new(), counts: HashMap::default() };
    while reader.skip_blanks().is_some() {
        match (reader.word(), reader.skip_blanks()) {
            (Some(section), Some('{')) => {
                reader.at += 1;
                reader.plugins(section.as_str());
            }
            _ => reader.step(),
        }
    }
    reader.found
}

/// Is this text a pipeline?
pub fn is_it(text: &str) -> bool {
    text.contains("=>")
        && ["input", "output", "filter"].iter().any(|section| {
            text.lines().any(|line| {
                line.trim_start().strip_prefix(section).is_some_and(|rest| rest.trim_start().starts_with('{'))
            })
        })
}

struct PipelineParser<'s> {
    source: Slice<'s>,
    at: usize,
    found: Vec<(Text, Text)>,
    /// How many plugins of each kind there are.
    counts: HashMap<String, u32>,
}

impl<'s> PipelineParser<'s> {
    fn rest(&self) -> &'s str {
        self.source.as_str().get(self.at..).unwrap_or("")
    }

    fn step(&mut self) {
        self.at += self.rest().chars().next().map_or(0, char::len_utf8);
    }

    /// Skips spaces, commas and comments. Returns the next character.
    fn skip_blanks(&mut self) -> Option<char> {
        loop {
            let rest = self.rest();
            let text = rest.trim_start_matches(|c: char| c.is_whitespace() || c == ',');
            self.at += rest.len() - text.len();
            if !text.starts_with('#') {
                return text.chars().next();
            }
            self.at += text.find('\n').unwrap_or(text.len());
        }
    }

    /// A name, number or quoted string, without its quotes.
    fn word(&mut self) -> Option<Slice<'s>> {
        let (start, rest) = (self.at, self.rest());
        let first = rest.chars().next()?;
        if matches!(first, '"' | '\'') {
            let mut is_escaped = false;
            let end = rest.char_indices().skip(1).find_map(|(i, c)| {
                let is_end = c == first && !is_escaped;
                is_escaped = c == '\\' && !is_escaped;
                is_end.then_some(i)
            })?;
            self.at += end + 1;
            return Some(self.source.range(start + 1..start + end));
        }
        let length =
            rest.find(|c: char| !(c.is_alphanumeric() || "_-.:/@%$".contains(c))).unwrap_or(rest.len());
        self.at += length;
        (length > 0).then(|| self.source.range(start..start + length))
    }

    /// Skips to the end of what a bracket opens.
    fn skip_nested(&mut self) {
        let mut depth = 0u32;
        while let Some(c) = self.skip_blanks() {
            match c {
                '{' | '[' => depth += 1,
                '}' | ']' => depth = depth.saturating_sub(1),
                '"' | '\'' if self.word().is_some() => continue,
                _ => {}
            }
            self.step();
            if depth == 0 {
                return;
            }
        }
    }

    /// The plugins of a section, or of a branch in it, up to its end.
    fn plugins(&mut self, section: &str) {
        // Branches that are open.
        let mut depth = 0u32;
        while let Some(c) = self.skip_blanks() {
            if c == '}' {
                self.at += 1;
                if depth == 0 {
                    return;
                }
                depth -= 1;
                continue;
            }
            let Some(name) = self.word() else {
                self.step();
                continue;
            };
            if matches!(name.as_str(), "if" | "else") {
                while self.skip_blanks().is_some_and(|c| c != '{') {
                    if self.word().is_none() {
                        self.step();
                    }
                }
                self.step();
                depth += 1;
            } else if self.skip_blanks() == Some('{') {
                self.at += 1;
                let kind = format!("{section}.{name}");
                let count = self.counts.entry(kind.clone()).or_default();
                *count += 1;
                let path = format!("{kind}.{}", *count - 1);
                self.plugin(&path);
            }
        }
    }

    /// The settings of a plugin, up to its end.
    fn plugin(&mut self, path: &str) {
        while let Some(c) = self.skip_blanks() {
            if c == '}' {
                self.at += 1;
                return;
            }
            let Some(key) = self.word() else {
                self.step();
                continue;
            };
            self.skip_blanks();
            if !self.rest().starts_with("=>") {
                continue;
            }
            self.at += 2;
            let value = match self.skip_blanks() {
                Some('[') => self.list(),
                Some('{') => {
                    self.skip_nested();
                    continue;
                }
                _ => self.word().map(Slice::to_text),
            };
            // `codec => json { … }`
            if self.skip_blanks() == Some('{') {
                self.skip_nested();
            }
            let Some(value) = value else { continue };
            self.found.push((Text::decoded(format!("{path}.{key}"), key.span()), value));
        }
    }

    /// A list as one value with commas.
    fn list(&mut self) -> Option<Text> {
        let start = self.at;
        self.at += 1;
        let mut items = Vec::new();
        while let Some(c) = self.skip_blanks() {
            match self.word() {
                Some(item) => items.push(item),
                None => {
                    self.step();
                    if c == ']' {
                        break;
                    }
                }
            }
        }
        let mut list = Text::at(self.source.range(start..self.at).span());
        for (i, item) in items.into_iter().enumerate() {
            if i > 0 {
                list.push_decoded(",", item.span());
            }
            list.push(item);
        }
        Some(list)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::source::{FileId, Span};
    use crate::text::ValueEncoding;

    fn read(source: &str) -> Vec<String> {
        let text = Text::literal(source, Span::new(FileId(0), 0..source.len()), ValueEncoding::default());
        settings(text.slice()).iter().map(|(k, v)| format!("{k}={v}")).collect()
    }

    #[test]
    fn reads_plugins() {
        let source = "# the log\ninput {\n  kafka { bootstrap_servers => \"a:1,b:2\" topics => ['x', \"y\"]\n    codec => json { charset => \"U\" }\n    group_id => logs }\n  beats { port => 5044 }\n}\noutput {\n  if [type] == \"a}\" {\n    kafka { topic_id => \"%{t}\" }\n  } else { kafka { acks => all } }\n}\n";
        assert_eq!(
            read(source),
            [
                "input.kafka.0.bootstrap_servers=a:1,b:2",
                "input.kafka.0.topics=x,y",
                "input.kafka.0.codec=json",
                "input.kafka.0.group_id=logs",
                "input.beats.0.port=5044",
                "output.kafka.0.topic_id=%{t}",
                "output.kafka.1.acks=all",
            ]
        );
        assert!(is_it(source));
    }

    #[test]
    fn ends_whatever_the_text() {
        for text in
            ["input { kafka { a =>", "input {{{", "}}]]\"", "input { kafka { a => [ \"x }", "é { é => é }"]
        {
            read(text);
        }
    }
}
