//! Parses a Logstash pipeline into a flat list of plugin settings, with keys such as `input.kafka.0.bootstrap_servers`.
//!
//! Conditions are not evaluated, so the settings of all branches are listed. Text that cannot be parsed is skipped.

use crate::hash::HashMap;
use crate::text::{Slice, Text};

/// Returns the key and the value of each plugin setting in `source`.
pub fn settings(source: Slice<'_>) -> Vec<(Text, Text)> {
    let mut parser =
        PipelineParser { source, position: 0, settings: Vec::new(), plugin_counts: HashMap::default() };
    while parser.skip_trivia().is_some() {
        let name = parser.parse_word();
        let next = parser.skip_trivia();
        if let (Some(section), Some('{')) = (name, next) {
            parser.position += 1;
            parser.parse_section(section.as_str());
        } else {
            parser.skip_char();
        }
    }
    parser.settings
}

/// Returns `true` if `text` looks like a pipeline: it contains `=>`, and a line opens a section such as `input {`.
pub fn is_pipeline(text: &str) -> bool {
    let has_section = |section: &str| text.lines().any(|line| opens_section(line, section));
    text.contains("=>") && ["input", "output", "filter"].into_iter().any(has_section)
}

fn opens_section(line: &str, section: &str) -> bool {
    line.trim_start().strip_prefix(section).is_some_and(|rest| rest.trim_start().starts_with('{'))
}

struct PipelineParser<'s> {
    source: Slice<'s>,
    /// The byte offset of the next character in `source`.
    position: usize,
    settings: Vec<(Text, Text)>,
    /// The number of plugins parsed so far, by section and name, such as `input.kafka`.
    plugin_counts: HashMap<String, u32>,
}

impl<'s> PipelineParser<'s> {
    /// Parses the plugins of a section, up to and including its closing brace.
    fn parse_section(&mut self, section: &str) {
        let mut open_branches = 0u32;
        while let Some(next) = self.skip_trivia() {
            if next == '}' {
                self.position += 1;
                if open_branches == 0 {
                    return;
                }
                open_branches -= 1;
                continue;
            }

            let Some(name) = self.parse_word() else {
                self.skip_char();
                continue;
            };
            if matches!(name.as_str(), "if" | "else") {
                self.skip_condition();
                open_branches += 1;
            } else if self.skip_trivia() == Some('{') {
                self.position += 1;
                let path = self.next_plugin_path(section, name);
                self.parse_plugin(&path);
            }
        }
    }

    /// Counts a plugin and returns its path, such as `output.kafka.1` for the second Kafka output.
    fn next_plugin_path(&mut self, section: &str, name: Slice<'_>) -> String {
        let kind = format!("{section}.{name}");
        let count = self.plugin_counts.entry(kind.clone()).or_default();
        let index = *count;
        *count += 1;
        format!("{kind}.{index}")
    }

    /// Parses the `key => value` pairs of a plugin, up to and including its closing brace. Pairs whose value is a hash are skipped.
    fn parse_plugin(&mut self, path: &str) {
        while let Some(next) = self.skip_trivia() {
            if next == '}' {
                self.position += 1;
                return;
            }

            let Some(key) = self.parse_word() else {
                self.skip_char();
                continue;
            };
            self.skip_trivia();
            if !self.rest().starts_with("=>") {
                continue;
            }
            self.position += "=>".len();

            let value = match self.skip_trivia() {
                Some('[') => Some(self.parse_list()),
                Some('{') => {
                    self.skip_block();
                    continue;
                }
                _ => self.parse_word().map(Slice::to_text),
            };
            // A codec can have options of its own: `codec => json { … }`.
            if self.skip_trivia() == Some('{') {
                self.skip_block();
            }
            if let Some(value) = value {
                self.settings.push((Text::decoded(format!("{path}.{key}"), key.span()), value));
            }
        }
    }

    /// Parses a list such as `["a", "b"]` into the single value `a,b`.
    fn parse_list(&mut self) -> Text {
        let start = self.position;
        self.position += 1;

        let mut items = Vec::new();
        while let Some(next) = self.skip_trivia() {
            if let Some(item) = self.parse_word() {
                items.push(item);
                continue;
            }
            self.skip_char();
            if next == ']' {
                break;
            }
        }

        let mut list = Text::empty_at(self.source.range(start..self.position).span());
        for (index, item) in items.into_iter().enumerate() {
            if index > 0 {
                list.push_decoded(",", item.span());
            }
            list.push(item);
        }
        list
    }

    /// Parses a name, a number or a quoted string, and returns it without quotes. Does not advance if there is none.
    fn parse_word(&mut self) -> Option<Slice<'s>> {
        let (start, rest) = (self.position, self.rest());
        if let quote @ ('"' | '\'') = rest.chars().next()? {
            let end = find_closing_quote(rest, quote)?;
            self.position += end + 1;
            return Some(self.source.range(start + 1..start + end));
        }

        let is_word_char = |c: char| c.is_alphanumeric() || "_-.:/@%$".contains(c);
        let length = rest.find(|c| !is_word_char(c)).unwrap_or(rest.len());
        if length == 0 {
            return None;
        }
        self.position += length;
        Some(self.source.range(start..start + length))
    }

    /// Skips the condition after `if` or `else`, and the `{` that opens the branch.
    fn skip_condition(&mut self) {
        while self.skip_trivia().is_some_and(|next| next != '{') {
            if self.parse_word().is_none() {
                self.skip_char();
            }
        }
        self.skip_char();
    }

    /// Skips from an opening bracket to just after the bracket that closes it.
    fn skip_block(&mut self) {
        let mut depth = 0u32;
        while let Some(next) = self.skip_trivia() {
            // Brackets inside a string do not count.
            if matches!(next, '"' | '\'') && self.parse_word().is_some() {
                continue;
            }
            match next {
                '{' | '[' => depth += 1,
                '}' | ']' => depth = depth.saturating_sub(1),
                _ => {}
            }
            self.skip_char();
            if depth == 0 {
                return;
            }
        }
    }

    /// Skips whitespace, commas and comments, and returns the next character without consuming it.
    fn skip_trivia(&mut self) -> Option<char> {
        loop {
            let rest = self.rest();
            let trimmed = rest.trim_start_matches(|c: char| c.is_whitespace() || c == ',');
            self.position += rest.len() - trimmed.len();
            if !trimmed.starts_with('#') {
                return trimmed.chars().next();
            }
            self.position += trimmed.find('\n').unwrap_or(trimmed.len());
        }
    }

    fn skip_char(&mut self) {
        self.position += self.rest().chars().next().map_or(0, char::len_utf8);
    }

    fn rest(&self) -> &'s str {
        self.source.as_str().get(self.position..).unwrap_or("")
    }
}

/// Returns the offset of the unescaped `quote` that closes the string at the start of `text`.
fn find_closing_quote(text: &str, quote: char) -> Option<usize> {
    let mut is_escaped = false;
    for (offset, character) in text.char_indices().skip(1) {
        if character == quote && !is_escaped {
            return Some(offset);
        }
        is_escaped = character == '\\' && !is_escaped;
    }
    None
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
        assert!(is_pipeline(source));
    }

    #[test]
    fn terminates_on_malformed_input() {
        for text in
            ["input { kafka { a =>", "input {{{", "}}]]\"", "input { kafka { a => [ \"x }", "é { é => é }"]
        {
            read(text);
        }
    }
}
