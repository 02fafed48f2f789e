//! The values of variables and arguments: `$NAME`, `"$@"`, `${NAME:-default}`, `${!name}` and `${!PREFIX@}`.

use super::variables::NewValue;
use super::word::WordBuilder;
use super::{Head, MAX_DEPTH, Parser};
use crate::script::wrapper::is_variable_name;
use kraftlint_reading::sort::distinct;
use kraftlint_reading::source::Span;
use kraftlint_reading::text::{Slice, Text, VariableReference};

/// What is known about the value of a parameter.
enum ParameterValue {
    Unknown,
    Unset,
    Set { text: Text, is_random: bool },
}

impl Parser<'_, '_, '_> {
    /// Looks up a variable, a positional parameter such as `1`, or their count `#`. `place` is the span for that count.
    fn value_of(&self, name: &str, place: Span) -> ParameterValue {
        let set = |text| ParameterValue::Set { text, is_random: false };
        match (self.state.variable(name), name.parse::<usize>(), self.state.arguments()) {
            (Some(variable), ..) => {
                ParameterValue::Set { text: variable.text.clone(), is_random: variable.is_random }
            }
            (_, Ok(number @ 1..), Some(arguments)) => {
                arguments.get(number - 1).cloned().map_or(ParameterValue::Unset, set)
            }
            (_, _, Some(arguments)) if name == "#" => set(Text::decoded(arguments.len().to_string(), place)),
            _ if self.state.is_unset(name) => ParameterValue::Unset,
            _ => ParameterValue::Unknown,
        }
    }

    /// Inserts the value of the parameter `name`, whose expansion begins at `start` and has just been read.
    pub(super) fn expand_parameter(&mut self, start: usize, name: &str, builder: &mut WordBuilder) {
        if let ("@" | "*", Some(arguments)) = (name, self.state.arguments().map(<[_]>::to_vec)) {
            return self.insert_list(start, &format!("${name}"), name == "*", &arguments, builder);
        }
        let span = self.span(start, self.offset);
        // In `[[ … ]]` and after `case`, an empty value is a word, too.
        builder.is_quoted |= matches!(self.head, Some(Head::Test | Head::Case));
        match self.value_of(name, span) {
            ParameterValue::Set { text, is_random } => {
                let is_argument = name.starts_with(|c: char| c.is_ascii_digit());
                let name = if is_argument { format!("${name}").into() } else { name.into() };
                self.insert_value(start, &text, is_random, VariableReference { span, name }, builder);
            }
            // A missing argument such as `$3` expands to nothing.
            ParameterValue::Unset if !is_variable_name(name) || self.can_treat_as_empty(name) => {}
            _ => builder.text.push_hole(span),
        }
    }

    /// Returns `true` if a variable that is not set in the files can be treated as empty. The image may set it, unless all its
    /// variables are known or the script allows for the variable being unset, as in a test.
    fn can_treat_as_empty(&self, name: &str) -> bool {
        let is_test =
            self.words.first().is_some_and(|word| matches!(word.text.as_str(), "[" | "[[" | "test"));
        let is_expected =
            is_test || self.head == Some(Head::Case) || self.state.is_computing || self.state.assigns(name);
        let is_certain = self.state.files.as_ref().is_some_and(|files| files.shows_all_variables());
        (is_expected || is_certain) && self.state.is_unrolling()
    }

    /// Inserts the items of a list. `is_joined` stands for `*` in place of `@`, which gives a single word in quotes.
    fn insert_list(
        &mut self,
        start: usize,
        name: &str,
        is_joined: bool,
        items: &[Text],
        builder: &mut WordBuilder,
    ) {
        let is_one_word = is_joined && self.quoting.is_quoted;
        self.quoting.is_argument &= !is_one_word;
        self.insert_words(start, name, items, builder);
        builder.is_quoted |= is_one_word;
    }

    /// Inserts the expansion of `${…}`, given the text `inside` the braces. Returns `None` if the result is unknown.
    pub(super) fn expand_braced(
        &mut self,
        start: usize,
        inside: Slice<'_>,
        builder: &mut WordBuilder,
    ) -> Option<()> {
        let (text, place) = (inside.as_str(), self.span(start, self.offset));
        // The groups of `BASH_REMATCH` are stored with their subscripts, and `BASH_SOURCE[0]` without one.
        if matches!(text, "@" | "*" | "#") || text.starts_with("BASH_REMATCH") || text == "BASH_SOURCE[0]" {
            self.expand_parameter(start, &text.replace("SOURCE[0]", "SOURCE"), builder);
            return Some(());
        }
        let rest = text.strip_prefix('!').unwrap_or(text);
        let written = rest.split(|c: char| !c.is_ascii_alphanumeric() && c != '_').next()?;
        let operation = inside.range(text.len() - rest.len() + written.len()..text.len());

        let is_indirect = rest != text;
        let list = match operation.as_str() {
            "@" | "*" if is_indirect => Some(self.names_with_prefix(written, place)?),
            "[@]" | "[*]" if !is_indirect => Some(self.state.arrays.get(written)?.clone()),
            _ => None,
        };
        if let Some(list) = list {
            self.insert_list(start, written, text.contains('*'), &list, builder);
            return Some(());
        }

        if !is_indirect {
            return self.apply_operator(start, written, operation, builder);
        }
        // In `${!name}`, the value of `name` is the name of the variable to expand.
        let ParameterValue::Set { text: name, .. } = self.value_of(written, place) else { return None };
        self.apply_operator(
            start,
            name.known_str().filter(|name| is_variable_name(name))?,
            operation,
            builder,
        )
    }

    /// Returns the names of the variables that begin with `prefix`, if all their values are known.
    fn names_with_prefix(&self, prefix: &str, place: Span) -> Option<Vec<Text>> {
        if !self.state.knows_all_names || !self.state.is_unrolling() || prefix.is_empty() {
            return None;
        }
        let names = distinct(self.state.names_ever_set.iter().filter(|name| name.starts_with(prefix)));
        let placed = |name: &String| {
            self.state.variable(name)?;
            Some(self.state.placed_name(name, place))
        };
        names.into_iter().map(placed).collect()
    }

    /// Inserts the value of `name` after `operation`, which is all that follows the name in `${…}`. Returns `None` if that is unknown.
    fn apply_operator(
        &mut self,
        start: usize,
        name: &str,
        operation: Slice<'_>,
        builder: &mut WordBuilder,
    ) -> Option<()> {
        let (written, span) = (operation.as_str(), self.span(start, self.offset));
        let has_colon = written.starts_with(':');
        let operand = operation.range(usize::from(has_colon) + 1..written.len());
        let value = self.value_of(name, span);
        // `${NAME:-x}` treats an empty value as missing, whereas `${NAME-x}` does not. `None` means that this is unknown.
        let has_value = match &value {
            ParameterValue::Set { text, .. } => Some(!has_colon || !text.as_str().is_empty()),
            ParameterValue::Unset => Some(false),
            ParameterValue::Unknown => self.state.takes_defaults.then_some(false),
        };
        builder.is_quoted |= matches!(self.head, Some(Head::Test | Head::Case));

        match (written.chars().nth(usize::from(has_colon)), has_value, value) {
            (None, ..) | (Some('-' | '=' | '?'), Some(true), _) => {
                self.expand_parameter(start, name, builder)
            }
            // An unknown value may be empty.
            (Some('+'), _, ParameterValue::Set { text, .. })
                if text.slice().is_all_hole() && text.slice().has_hole() =>
            {
                return None;
            }
            (Some('+'), Some(false), _) => {}
            (Some(sign @ ('-' | '=')), Some(false), _) | (Some(sign @ '+'), Some(true), _) => {
                self.insert_operand(start, name, sign, operand, builder)?;
            }
            // `${NAME:=default}` may or may not assign the default.
            (Some('='), None, _) => {
                self.state.set_unknown(name);
                return None;
            }
            // Trimming an unset variable, or changing its case, gives nothing.
            (Some('%' | '#' | ',' | '^'), _, ParameterValue::Unset) if self.state.is_unrolling() => {}
            (_, _, ParameterValue::Set { text, .. }) if self.state.is_unrolling() => {
                let part = self.part_of(&text, operation)?;
                self.insert_words(start, name, &[part], builder);
            }
            _ => return None,
        }
        Some(())
    }

    /// Inserts the `operand` of `${NAME:-operand}`, `${NAME:=operand}` or `${NAME:+operand}`. The `sign` `=` also assigns it.
    fn insert_operand(
        &mut self,
        start: usize,
        name: &str,
        sign: char,
        operand: Slice<'_>,
        builder: &mut WordBuilder,
    ) -> Option<()> {
        let (first, span) = (self.state.script.commands.len(), self.span(start, self.offset));
        let text = self.expand_default(operand).unwrap_or_else(|| Text::hole(span));
        // The id of `random-uuid` only reaches the value unchanged if no pipe follows.
        let is_random = self.state.generates_cluster_id(first) && !operand.as_str().contains('|');
        if sign == '=' {
            self.state.assign(name, NewValue { text: &text, is_random, exported: false });
        }
        if is_random {
            builder.is_random = true;
            return None;
        }
        if text.as_str().contains([' ', '\t', '\n']) {
            self.insert_text(start, &text, VariableReference { span, name: name.into() }, builder);
        } else {
            builder.text.push(text.slice());
        }
        Some(())
    }

    /// Expands the `text` in `${NAME:-text}`. Returns `None` if it is nested too deeply, or has inner quotes, escapes or `~` outside `$(…)`.
    fn expand_default(&mut self, written: Slice<'_>) -> Option<Text> {
        let text = written.as_str();
        let is_quoted = text.len() > 1 && text.starts_with('"') && text.ends_with('"');
        let inside = if is_quoted { written.range(1..text.len() - 1) } else { written };
        let is_command = inside.as_str().starts_with("$(") && inside.as_str().ends_with(')');
        let has_unsupported_syntax = !is_command && inside.as_str().contains(['"', '\'', '\\', '~']);
        if self.depth >= MAX_DEPTH || has_unsupported_syntax {
            return None;
        }
        self.quoting.is_quoted |= is_quoted;
        Some(self.expand_text(inside))
    }
}
