//! A lenient parser for the arguments of Kafka's tools, which accepts unknown options and words.

use crate::script::ShellWord;
use kraftlint_reading::source::Span;
use kraftlint_reading::text::{HOLE, Text};

/// An option that a tool accepts.
pub(super) struct OptionSpec {
    /// The long name, without dashes.
    long: &'static str,
    short: Option<char>,
    takes_value: bool,
}

impl OptionSpec {
    pub(super) const fn flag(long: &'static str) -> Self {
        Self { long, short: None, takes_value: false }
    }

    pub(super) const fn with_value(long: &'static str) -> Self {
        Self { long, short: None, takes_value: true }
    }

    pub(super) const fn short(self, letter: char) -> Self {
        Self { short: Some(letter), ..self }
    }
}

/// An option with its value, or any other word.
pub(super) struct ToolArgument {
    /// The option's long name, or `None` if the word is not a known option.
    pub(super) name: Option<&'static str>,
    pub(super) value: Option<Text>,
    /// Whether the value contains the output of `kafka-storage random-uuid`.
    pub(super) is_random_uuid: bool,
    pub(super) span: Span,
}

/// Pairs the options in `words` with their values.
pub(super) fn parse_arguments(words: &[ShellWord], specs: &[OptionSpec]) -> Vec<ToolArgument> {
    let mut arguments = Vec::new();
    let mut rest = words.iter();
    while let Some(word) = rest.next() {
        let (option, value) = split_option(&word.text, specs);
        let mut argument = ToolArgument {
            name: option.map(|option| option.long),
            value,
            is_random_uuid: word.has_random_uuid,
            span: word.span,
        };
        if option.is_some_and(|option| option.takes_value)
            && argument.value.is_none()
            && let Some(next) = rest.next()
        {
            argument.value = Some(next.text.clone());
            argument.is_random_uuid = next.has_random_uuid;
            argument.span = word.span.cover(next.span);
        }
        arguments.push(argument);
    }
    arguments
}

/// Returns the option that `word` names and the value attached to it: `--config=FILE`, `-cFILE` or `-c=FILE`. An operand is only a value.
fn split_option<'s>(word: &Text, specs: &'s [OptionSpec]) -> (Option<&'s OptionSpec>, Option<Text>) {
    let text = word.as_str();
    if let Some(long) = text.strip_prefix("--").filter(|long| !long.is_empty()) {
        let (name, value) = match word.slice().split_once(b'=') {
            Some((name, value)) => (name.as_str().get(2..).unwrap_or(""), Some(value.to_text())),
            None => (long, None),
        };
        return (find_long_option(name, specs), value);
    }
    if let Some(short) = text.strip_prefix('-').filter(|short| !short.is_empty()) {
        let letter = short.chars().next();
        let option = specs.iter().find(|spec| spec.short.is_some() && spec.short == letter);
        // The value follows `-c=` or `-c`.
        let value_start = if short.get(1..).is_some_and(|rest| rest.starts_with('=')) { 3 } else { 2 };
        let value = word.slice().range(value_start..text.len());
        let has_value = !value.is_empty() && option.is_some_and(|option| option.takes_value);
        return (option, has_value.then(|| value.to_text()));
    }
    (None, Some(word.clone()))
}

/// Finds the option called `name`, which may be an unambiguous abbreviation, as in the tools' own parsers (argparse4j, jopt-simple).
fn find_long_option<'s>(name: &str, specs: &'s [OptionSpec]) -> Option<&'s OptionSpec> {
    let mut candidates = specs.iter().filter(|spec| spec.long.starts_with(name));
    match (candidates.next(), candidates.next()) {
        (Some(only), None) => Some(only),
        _ => specs.iter().find(|spec| spec.long == name),
    }
}

/// Returns `true` if a completely unknown word may expand to options. Directly after an option, such a word is taken to be the value.
pub(super) fn has_unknown_option(words: &[ShellWord]) -> bool {
    let mut follows_option = false;
    for word in words {
        let text = word.text.as_str();
        let is_unknown = text.chars().all(|c| c == HOLE) && !word.has_random_uuid && !text.is_empty();
        if is_unknown && !follows_option {
            return true;
        }
        follows_option = text.starts_with('-');
    }
    false
}

/// Splits `key=value` at the first `=`. Without a `=`, the value is empty.
pub(super) fn split_key_value(text: &Text) -> (Text, Text) {
    match text.slice().split_once(b'=') {
        Some((key, value)) => (key.to_text(), value.to_text()),
        None => {
            let end = Span { start: text.span().end, ..text.span() };
            (text.clone(), Text::empty_at(end))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::{OptionSpec, find_long_option};

    #[test]
    fn resolves_unambiguous_abbreviations() {
        let specs =
            [OptionSpec::flag("create"), OptionSpec::with_value("topic"), OptionSpec::with_value("topic-id")];
        let find = |name: &str| find_long_option(name, &specs).map(|spec| spec.long);
        assert_eq!(find("cre"), Some("create"));
        assert_eq!(find("topic"), Some("topic"));
        assert_eq!(find("top"), None);
    }
}
