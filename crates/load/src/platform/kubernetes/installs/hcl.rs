//! Reads the literals of a Terraform file. Whatever would have to be computed is unknown.
//!
//! A block is a mapping below its type and its first label, such as `resource helm_release`. A call of one of
//! the [`FUNCTIONS`] is a mapping with one key, such as `file()`, for its first argument.

use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::schema::KubernetesType;

/// The functions that give the values of a release.
const FUNCTIONS: [&str; 4] = ["file", "templatefile", "yamlencode", "jsonencode"];

/// Anything that is nested deeper is unknown.
const MAX_DEPTH: usize = 32;

pub(super) fn parse(text: &Text) -> YamlValue {
    Parser { text: text.slice(), at: 0, depth: 0 }.body()
}

struct Parser<'t> {
    text: Slice<'t>,
    at: usize,
    depth: usize,
}

impl<'t> Parser<'t> {
    fn rest(&self) -> &'t str {
        self.text.as_str().get(self.at..).unwrap_or("")
    }

    fn since(&self, start: usize) -> Slice<'t> {
        self.text.range(start..self.at)
    }

    fn eat(&mut self, sign: &str) -> bool {
        let is_there = self.rest().starts_with(sign);
        self.at += if is_there { sign.len() } else { 0 };
        is_there
    }

    fn step(&mut self) -> Option<char> {
        let next = self.rest().chars().next()?;
        self.at += next.len_utf8();
        Some(next)
    }

    fn take(&mut self, belongs: impl Fn(char) -> bool) -> Slice<'t> {
        let start = self.at;
        self.at += self.rest().find(|c| !belongs(c)).unwrap_or(self.rest().len());
        self.since(start)
    }

    /// Skips blanks, comments and these `signs`.
    fn skip(&mut self, signs: &str) {
        loop {
            self.take(|c| " \t\r\u{feff}".contains(c) || signs.contains(c));
            if self.eat("#") || self.eat("//") {
                self.take(|c| c != '\n');
            } else if self.eat("/*") {
                self.at += self.rest().find("*/").map_or(self.rest().len(), |end| end + 2);
            } else {
                return;
            }
        }
    }

    /// Goes to the next item, or else behind the closing bracket.
    fn has_item(&mut self) -> bool {
        self.skip(",\n");
        !(self.eat("}") || self.eat("]") || self.eat(")") || self.rest().is_empty())
    }

    /// The entries of a file, a block or an object.
    fn body(&mut self) -> YamlValue {
        let (start, mut entries) = (self.at, Vec::new());
        while self.has_item() {
            entries.push(self.entry());
        }
        let place = self.since(start).span();
        let entries: Option<Vec<_>> = entries.into_iter().collect();
        entries.map_or(YamlValue::Unknown(place), |entries| YamlValue::Map(entries, place))
    }

    /// `None` if its key is computed.
    fn entry(&mut self) -> Option<(Text, YamlValue)> {
        let mut names = Vec::new();
        while let Some(name) = self.name() {
            names.push(name);
            self.skip("");
        }
        let is_assigned = self.eat("=") || self.eat(":");
        let value = self.expression();

        match names.as_slice() {
            [key] => key.known().is_some().then(|| (key.clone(), value)),
            [kind, label, ..] if !is_assigned && kind.as_str() != "for" => {
                Some((Text::decoded(format!("{kind} {label}"), kind.span()), value))
            }
            _ => None,
        }
    }

    fn name(&mut self) -> Option<Text> {
        if self.rest().starts_with('"') {
            return self.term().scalar().cloned();
        }
        Some(self.word().to_text()).filter(|word| !word.as_str().is_empty())
    }

    fn word(&mut self) -> Slice<'t> {
        self.take(|c| c.is_alphanumeric() || "_-.".contains(c))
    }

    fn items(&mut self) -> Vec<YamlValue> {
        std::iter::from_fn(|| self.has_item().then(|| self.expression())).collect()
    }

    /// It is only known if it is a single term.
    fn expression(&mut self) -> YamlValue {
        self.skip("");
        let (start, mut terms) = (self.at, Vec::new());
        while self.rest().starts_with(|c| !",\n}])".contains(c)) {
            terms.push(self.term());
            self.skip("");
        }
        match terms.pop() {
            Some(only) if terms.is_empty() => only,
            _ => YamlValue::Unknown(self.since(start).trim().span()),
        }
    }

    /// It takes at least one character.
    fn term(&mut self) -> YamlValue {
        let start = self.at;
        self.depth += 1;
        let value = if self.depth > MAX_DEPTH { None } else { self.known_term() };
        self.depth -= 1;

        if self.at == start {
            self.step();
        }
        value.unwrap_or_else(|| YamlValue::Unknown(self.since(start).span()))
    }

    fn known_term(&mut self) -> Option<YamlValue> {
        let start = self.at;
        if self.eat("\"") {
            return self.string();
        }
        if self.eat("<<") {
            return self.here_document();
        }
        if self.eat("{") {
            return Some(self.body());
        }
        if self.eat("[") {
            self.skip("\n");
            let (is_loop, items) = (self.rest().starts_with("for "), self.items());
            return (!is_loop).then(|| YamlValue::List(items, self.since(start).span()));
        }

        let word = self.word();
        if self.eat("(") {
            let call = (
                Text::decoded(format!("{}()", word.as_str()), word.span()),
                self.items().into_iter().next()?,
            );
            return FUNCTIONS.contains(&word.as_str()).then(|| YamlValue::Map(vec![call], word.span()));
        }
        let kind = match word.as_str() {
            "true" | "false" => Some(KubernetesType::Boolean),
            "null" => None,
            number if number.parse::<f64>().is_ok() => Some(KubernetesType::Number),
            _ => return None,
        };
        Some(YamlValue::Scalar(word.to_text(), kind))
    }

    fn string(&mut self) -> Option<YamlValue> {
        let mut text = Text::at(self.since(self.at).span());
        let (first, mut is_known) = (self.at, true);
        loop {
            text.push(self.take(|c| !"\"\\$%".contains(c)));
            let start = self.at;
            if self.eat("\"") {
                let place = self.text.range(first..start).span();
                return is_known.then(|| YamlValue::Scalar(text.placed(place), Some(KubernetesType::Text)));
            }

            is_known &= !self.rest().starts_with("%{");
            if self.eat("${") || self.eat("%{") {
                let inner = self.items().pop();
                // `"${file("values.yaml")}"` is the old way to write the call.
                if start == first && matches!(inner, Some(YamlValue::Map(..))) && self.eat("\"") {
                    return inner;
                }
                text.push_hole(self.since(start).span());
            } else if self.eat("\\") {
                let escaped = self.step()?;
                is_known &= "n\"\\".contains(escaped);
                text.push_decoded(&escaped.to_string().replace('n', "\n"), self.since(start).span());
            } else {
                self.step()?;
                text.push(self.since(start));
            }
        }
    }

    /// Its `${…}` stay as they are.
    fn here_document(&mut self) -> Option<YamlValue> {
        let is_indented = self.eat("-");
        let mark = self.take(|c| c != '\n').as_str().trim();
        let (start, mut lines) = (self.at, Vec::new());
        while self.eat("\n") {
            let line = self.take(|c| c != '\n');
            if line.as_str().trim() == mark {
                break;
            }
            lines.extend((!line.trim().is_empty()).then_some(line));
        }

        let indents = lines.iter().filter_map(|line| line.as_str().find(|c| c != ' ' && c != '\t'));
        let indent = if is_indented { indents.min().unwrap_or(0) } else { 0 };
        let mut text = Text::at(self.since(start).span());
        for line in lines {
            let end = line.as_str().len();
            text.push(line.range(indent..end));
            text.push_decoded("\n", line.range(end..end).span());
        }
        (!text.as_str().contains("%{")).then_some(YamlValue::Scalar(text, Some(KubernetesType::Text)))
    }
}
