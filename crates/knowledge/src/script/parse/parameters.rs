//! The values of variables and arguments: `$NAME`, `"$@"`, `${NAME:-default}`, `${!name}` and `${!PREFIX@}`.

use super::word::WordBuilder;
use super::{Head, MAX_DEPTH, Parser};
use crate::script::wrapper::is_name;
use kraftlint_reading::sort::distinct;
use kraftlint_reading::source::Span;
use kraftlint_reading::text::{Slice, Text, VariableReference};

enum Value {
    Unknown,
    Unset,
    Set { text: Text, is_random: bool },
}

impl Parser<'_, '_, '_> {
    fn value_of(&self, name: &str, place: Span) -> Value {
        let set = |text| Value::Set { text, is_random: false };
        match (self.state.variable(name), name.parse::<usize>(), self.state.arguments()) {
            (Some(variable), ..) => Value::Set { text: variable.text.clone(), is_random: variable.random },
            (_, Ok(number @ 1..), Some(all)) => all.get(number - 1).cloned().map_or(Value::Unset, set),
            (_, _, Some(all)) if name == "#" => set(Text::decoded(all.len().to_string(), place)),
            _ if self.state.is_unset(name) => Value::Unset,
            _ => Value::Unknown,
        }
    }

    /// Inserts the value of `name`, which is used from `start` to here.
    pub(super) fn expand(&mut self, start: usize, name: &str, draft: &mut WordBuilder) {
        if let ("@" | "*", Some(all)) = (name, self.state.arguments().map(<[_]>::to_vec)) {
            return self.insert_list(start, &format!("${name}"), name == "*", &all, draft);
        }
        let span = self.span(start, self.at);
        // In `[[ … ]]` and behind `case`, an empty value is a word, too.
        draft.quoted |= matches!(self.head, Some(Head::Test | Head::Case));
        match self.value_of(name, span) {
            Value::Set { text, is_random } => {
                let is_argument = name.starts_with(|c: char| c.is_ascii_digit());
                let name = if is_argument { format!("${name}").into() } else { name.into() };
                self.insert(start, &text, is_random, VariableReference { span, name }, draft);
            }
            Value::Unset if !is_name(name) || self.is_really_unset(name) => {}
            _ => draft.text.push_hole(span),
        }
    }

    /// Is a variable that nobody seems to set really empty? Unless the script reckons with that, the image may set it.
    fn is_really_unset(&self, name: &str) -> bool {
        let is_test =
            self.words.first().is_some_and(|word| matches!(word.text.as_str(), "[" | "[[" | "test"));
        let is_expected =
            is_test || self.head == Some(Head::Case) || self.state.is_computing || self.state.assigns(name);
        let is_certain = self.state.files.as_ref().is_some_and(|files| files.shows_all_variables());
        (is_expected || is_certain) && self.state.repeats()
    }

    /// `is_joined`: it has `*` in place of `@`, so in quotes it is one word.
    fn insert_list(
        &mut self,
        start: usize,
        name: &str,
        is_joined: bool,
        items: &[Text],
        draft: &mut WordBuilder,
    ) {
        let is_one_word = is_joined && self.quoting.is_quoted;
        self.quoting.is_argument &= !is_one_word;
        self.several(start, name, items, draft);
        draft.quoted |= is_one_word;
    }

    /// Inserts what `${…}` gives for the text `inside`. `None` if that is unknown.
    pub(super) fn parameter(
        &mut self,
        start: usize,
        inside: Slice<'_>,
        draft: &mut WordBuilder,
    ) -> Option<()> {
        let (text, place) = (inside.as_str(), self.span(start, self.at));
        if matches!(text, "@" | "*" | "#") || text.starts_with("BASH_REMATCH") || text == "BASH_SOURCE[0]" {
            self.expand(start, &text.replace("SOURCE[0]", "SOURCE"), draft);
            return Some(());
        }
        let rest = text.strip_prefix('!').unwrap_or(text);
        let written = rest.split(|c: char| !c.is_ascii_alphanumeric() && c != '_').next()?;
        let operation = inside.range(text.len() - rest.len() + written.len()..text.len());

        let is_indirect = rest != text;
        let list = match operation.as_str() {
            "@" | "*" if is_indirect => Some(self.names_with(written, place)?),
            "[@]" | "[*]" if !is_indirect => Some(self.state.lists.get(written)?.clone()),
            _ => None,
        };
        if let Some(list) = list {
            self.insert_list(start, written, text.contains('*'), &list, draft);
            return Some(());
        }

        if !is_indirect {
            return self.operate(start, written, operation, draft);
        }
        let Value::Set { text: name, .. } = self.value_of(written, place) else { return None };
        self.operate(start, name.known().filter(|name| is_name(name))?, operation, draft)
    }

    /// The names of the variables that begin with `prefix`, if all of them are known.
    fn names_with(&self, prefix: &str, place: Span) -> Option<Vec<Text>> {
        if !self.state.has_no_others || !self.state.repeats() || prefix.is_empty() {
            return None;
        }
        let names = distinct(self.state.touched.iter().filter(|name| name.starts_with(prefix)));
        let placed = |name: &String| {
            self.state.variable(name)?;
            Some(self.state.placed_name(name, place))
        };
        names.into_iter().map(placed).collect()
    }

    /// `operation` is all that follows the name.
    fn operate(
        &mut self,
        start: usize,
        name: &str,
        operation: Slice<'_>,
        draft: &mut WordBuilder,
    ) -> Option<()> {
        let (written, span) = (operation.as_str(), self.span(start, self.at));
        let has_colon = written.starts_with(':');
        let operand = operation.range(usize::from(has_colon) + 1..written.len());
        let value = self.value_of(name, span);
        let has_value = match &value {
            Value::Set { text, .. } => Some(!has_colon || !text.as_str().is_empty()),
            Value::Unset => Some(false),
            Value::Unknown => self.state.takes_defaults.then_some(false),
        };
        draft.quoted |= matches!(self.head, Some(Head::Test | Head::Case));

        match (written.chars().nth(usize::from(has_colon)), has_value, value) {
            (None, ..) | (Some('-' | '=' | '?'), Some(true), _) => self.expand(start, name, draft),
            (Some('+'), _, Value::Set { text, .. })
                if text.slice().is_all_hole() && text.slice().has_hole() =>
            {
                return None;
            }
            (Some('+'), Some(false), _) => {}
            (Some(sign @ ('-' | '=')), Some(false), _) | (Some(sign @ '+'), Some(true), _) => {
                let first = self.state.script.commands.len();
                let text = self.operand(operand).unwrap_or_else(|| Text::hole(span));
                let is_random = self.state.has_drawn_id(first) && !written.contains('|');
                if sign == '=' {
                    self.state.set(name, Some((&text, is_random)), false);
                }
                draft.random |= is_random;
                match text.as_str().contains([' ', '\t', '\n']) {
                    _ if is_random => return None,
                    true => {
                        self.insert(start, &text, false, VariableReference { span, name: name.into() }, draft)
                    }
                    false => draft.text.push(text.slice()),
                }
            }
            (Some('='), None, _) => {
                self.state.set(name, None, false);
                return None;
            }
            (Some('%' | '#' | ',' | '^'), _, Value::Unset) if self.state.repeats() => {}
            (_, _, Value::Set { text, .. }) if self.state.repeats() => {
                let part = self.part_of(&text, operation)?;
                self.several(start, name, &[part], draft);
            }
            _ => return None,
        }
        Some(())
    }

    /// The text in `${NAME:-text}`.
    fn operand(&mut self, written: Slice<'_>) -> Option<Text> {
        let text = written.as_str();
        let is_quoted = text.len() > 1 && text.starts_with('"') && text.ends_with('"');
        let inside = if is_quoted { written.range(1..text.len() - 1) } else { written };
        let is_command = inside.as_str().starts_with("$(") && inside.as_str().ends_with(')');
        if self.depth >= MAX_DEPTH || !is_command && inside.as_str().contains(['"', '\'', '\\', '~']) {
            return None;
        }
        self.quoting.is_quoted |= is_quoted;
        Some(self.document(inside, false, false))
    }
}
