//! Parses the literals of a Terraform file into YAML values. Anything that would have to be computed is unknown.
//!
//! A block becomes a mapping whose key is the block's type and first label, such as `resource helm_release`. A call of one of the
//! [`VALUE_FUNCTIONS`] becomes a mapping with a single key, such as `file()`, whose value is the first argument.

use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::schema::KubernetesType;

/// The functions that are used to pass values to a release.
const VALUE_FUNCTIONS: [&str; 4] = ["file", "templatefile", "yamlencode", "jsonencode"];

/// The deepest nesting that is parsed. Anything deeper is unknown.
const MAX_DEPTH: usize = 32;

/// Returns the top-level blocks and attributes of a Terraform file as a mapping.
pub(super) fn parse(text: &Text) -> YamlValue {
    Parser { text: text.slice(), offset: 0, depth: 0 }.body()
}

struct Parser<'t> {
    text: Slice<'t>,
    /// The byte offset of the next character in `text`.
    offset: usize,
    depth: usize,
}

impl<'t> Parser<'t> {
    fn rest(&self) -> &'t str {
        self.text.as_str().get(self.offset..).unwrap_or("")
    }

    fn consumed_since(&self, start: usize) -> Slice<'t> {
        self.text.range(start..self.offset)
    }

    /// Consumes `token` and returns `true` if it comes next.
    fn eat(&mut self, token: &str) -> bool {
        let is_next = self.rest().starts_with(token);
        if is_next {
            self.offset += token.len();
        }
        is_next
    }

    /// Consumes and returns the next character.
    fn bump(&mut self) -> Option<char> {
        let next = self.rest().chars().next()?;
        self.offset += next.len_utf8();
        Some(next)
    }

    fn take_while(&mut self, predicate: impl Fn(char) -> bool) -> Slice<'t> {
        let start = self.offset;
        self.offset += self.rest().find(|c| !predicate(c)).unwrap_or(self.rest().len());
        self.consumed_since(start)
    }

    /// Skips blanks and comments, but not line breaks.
    fn skip_trivia(&mut self) {
        self.skip_trivia_and("");
    }

    /// Skips blanks, comments and the characters in `separators`.
    fn skip_trivia_and(&mut self, separators: &str) {
        loop {
            self.take_while(|c| " \t\r\u{feff}".contains(c) || separators.contains(c));
            if self.eat("#") || self.eat("//") {
                self.take_while(|c| c != '\n');
            } else if self.eat("/*") {
                self.offset += self.rest().find("*/").map_or(self.rest().len(), |end| end + "*/".len());
            } else {
                return;
            }
        }
    }

    /// Moves to the next item and returns `true`. If there is none, consumes the closing bracket and returns `false`.
    fn advance_to_item(&mut self) -> bool {
        self.skip_trivia_and(",\n");
        !(self.eat("}") || self.eat("]") || self.eat(")") || self.rest().is_empty())
    }

    /// Parses the entries of a file, a block or an object. The result is unknown if any key is computed.
    fn body(&mut self) -> YamlValue {
        let start = self.offset;
        let mut entries = Vec::new();
        let mut has_computed_key = false;
        while self.advance_to_item() {
            match self.entry() {
                Some(entry) => entries.push(entry),
                None => has_computed_key = true,
            }
        }

        let span = self.consumed_since(start).span();
        if has_computed_key { YamlValue::Unknown(span) } else { YamlValue::Map(entries, span) }
    }

    /// Parses `key = value` or a block such as `resource "helm_release" "kafka" { … }`. Returns `None` if the key is computed.
    fn entry(&mut self) -> Option<(Text, YamlValue)> {
        let mut names = Vec::new();
        while let Some(name) = self.name() {
            names.push(name);
            self.skip_trivia();
        }
        let is_assigned = self.eat("=") || self.eat(":");
        let value = self.expression();

        match names.as_slice() {
            [key] => key.known_str().is_some().then(|| (key.clone(), value)),
            // `{ for key, value in … }` also starts with several names.
            [kind, label, ..] if !is_assigned && kind.as_str() != "for" => {
                Some((Text::decoded(format!("{kind} {label}"), kind.span()), value))
            }
            _ => None,
        }
    }

    /// Parses a key or a label, with or without quotes.
    fn name(&mut self) -> Option<Text> {
        if self.rest().starts_with('"') {
            return self.term().scalar().cloned();
        }
        Some(self.word().to_text()).filter(|word| !word.as_str().is_empty())
    }

    fn word(&mut self) -> Slice<'t> {
        self.take_while(|c| c.is_alphanumeric() || "_-.".contains(c))
    }

    /// Parses expressions up to and including the closing bracket.
    fn items(&mut self) -> Vec<YamlValue> {
        std::iter::from_fn(|| self.advance_to_item().then(|| self.expression())).collect()
    }

    /// Parses an expression. It is unknown unless it is a single term.
    fn expression(&mut self) -> YamlValue {
        self.skip_trivia();
        let (start, mut terms) = (self.offset, Vec::new());
        while self.rest().starts_with(|c| !",\n}])".contains(c)) {
            terms.push(self.term());
            self.skip_trivia();
        }
        match terms.pop() {
            Some(only) if terms.is_empty() => only,
            _ => YamlValue::Unknown(self.consumed_since(start).trim().span()),
        }
    }

    /// Parses one term. It consumes at least one character, so that callers always make progress.
    fn term(&mut self) -> YamlValue {
        let start = self.offset;
        self.depth += 1;
        let value = if self.depth > MAX_DEPTH { None } else { self.literal() };
        self.depth -= 1;

        if self.offset == start {
            self.bump();
        }
        value.unwrap_or_else(|| YamlValue::Unknown(self.consumed_since(start).span()))
    }

    /// Parses a string, an object, a list, a call or a constant. Returns `None` if its value would have to be computed.
    fn literal(&mut self) -> Option<YamlValue> {
        let start = self.offset;
        if self.eat("\"") {
            return self.string();
        }
        if self.eat("<<") {
            return self.heredoc();
        }
        if self.eat("{") {
            return Some(self.body());
        }
        if self.eat("[") {
            return self.list(start);
        }

        let word = self.word();
        if self.eat("(") {
            return self.call(word);
        }
        let kind = match word.as_str() {
            "true" | "false" => Some(KubernetesType::Boolean),
            "null" => None,
            number if number.parse::<f64>().is_ok() => Some(KubernetesType::Number),
            _ => return None,
        };
        Some(YamlValue::Scalar(word.to_text(), kind))
    }

    /// Parses the rest of a list whose `[` is at `start`. Returns `None` for `[for … in …]`.
    fn list(&mut self, start: usize) -> Option<YamlValue> {
        self.skip_trivia_and("\n");
        let is_loop = self.rest().starts_with("for ");
        let items = self.items();
        (!is_loop).then(|| YamlValue::List(items, self.consumed_since(start).span()))
    }

    /// Parses the arguments of `function` after the `(`. Returns `None` unless it is one of the [`VALUE_FUNCTIONS`].
    fn call(&mut self, function: Slice<'t>) -> Option<YamlValue> {
        let first_argument = self.items().into_iter().next()?;
        if !VALUE_FUNCTIONS.contains(&function.as_str()) {
            return None;
        }
        let key = Text::decoded(format!("{}()", function.as_str()), function.span());
        Some(YamlValue::Map(vec![(key, first_argument)], function.span()))
    }

    /// Parses a string after its opening quote, with a hole for each `${…}`.
    ///
    /// Returns `None` if the string is not closed, or has a `%{…}` directive or an escape other than `\n`, `\"` and `\\`.
    fn string(&mut self) -> Option<YamlValue> {
        let mut text = Text::empty_at(self.consumed_since(self.offset).span());
        let content_start = self.offset;
        let mut is_known = true;
        loop {
            text.push(self.take_while(|c| !"\"\\$%".contains(c)));
            let start = self.offset;
            if self.eat("\"") {
                let place = self.text.range(content_start..start).span();
                return is_known
                    .then(|| YamlValue::Scalar(text.with_place(place), Some(KubernetesType::Text)));
            }

            is_known &= !self.rest().starts_with("%{");
            if self.eat("${") || self.eat("%{") {
                let inner = self.items().pop();
                // `"${file("values.yaml")}"` is the old way to write the call.
                let starts_with_call = start == content_start && matches!(inner, Some(YamlValue::Map(..)));
                if starts_with_call && self.eat("\"") {
                    return inner;
                }
                text.push_hole(self.consumed_since(start).span());
            } else if self.eat("\\") {
                let escaped = self.bump()?;
                is_known &= "n\"\\".contains(escaped);
                let decoded = if escaped == 'n' { '\n' } else { escaped };
                text.push_decoded(&decoded.to_string(), self.consumed_since(start).span());
            } else {
                // A `$` or `%` without a brace is literal text.
                self.bump()?;
                text.push(self.consumed_since(start));
            }
        }
    }

    /// Parses a heredoc after its `<<`, without its blank lines. Any `${…}` stays as it is, and a `%{…}` directive gives `None`.
    fn heredoc(&mut self) -> Option<YamlValue> {
        // `<<-` removes the indentation that all lines share.
        let is_indented = self.eat("-");
        let delimiter = self.take_while(|c| c != '\n').as_str().trim();
        let (start, mut lines) = (self.offset, Vec::new());
        while self.eat("\n") {
            let line = self.take_while(|c| c != '\n');
            if line.as_str().trim() == delimiter {
                break;
            }
            if !line.trim().is_empty() {
                lines.push(line);
            }
        }

        let indents = lines.iter().filter_map(|line| line.as_str().find(|c| c != ' ' && c != '\t'));
        let indent = if is_indented { indents.min().unwrap_or(0) } else { 0 };
        let mut text = Text::empty_at(self.consumed_since(start).span());
        for line in lines {
            let end = line.as_str().len();
            text.push(line.range(indent..end));
            text.push_decoded("\n", line.range(end..end).span());
        }
        (!text.as_str().contains("%{")).then_some(YamlValue::Scalar(text, Some(KubernetesType::Text)))
    }
}
