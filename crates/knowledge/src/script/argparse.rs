//! Parses a command line as argparse4j 0.7.0 does, which all releases of `kafka-storage` use.
//!
//! Source: `ArgumentParserImpl`. Long options may be abbreviated if that is unambiguous, letters may be
//! combined, and a value may follow `=`, directly or as the next word.

use super::ShellWord;
use kraftlint_reading::source::Span;
use kraftlint_reading::text::{HOLE, Holes as _, Slice, Text};

/// An option.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ToolOption {
    /// Its long name, without dashes.
    pub long: &'static str,
    /// Its letter.
    pub letter: char,
    /// It takes a value.
    pub takes_value: bool,
    /// It belongs to a group of which only one option is allowed.
    pub excludes: bool,
}

/// The options of a tool.
#[derive(Debug, Clone, Copy)]
pub struct ToolGrammar {
    /// Its options; `help` ends the parsing.
    pub options: &'static [&'static ToolOption],
    /// `@FILE` is replaced with the lines of that file.
    pub files: bool,
}

/// An option on the command line.
#[derive(Debug, Clone)]
pub struct GivenOption {
    /// Its long name.
    pub option: &'static str,
    /// The word that contains it.
    pub word: Text,
    /// Its value; always there if the option takes one.
    pub value: Option<Text>,
    /// The value is the output of `kafka-storage random-uuid`.
    pub random: bool,
    /// From the option to its value.
    pub span: Span,
}

/// The result.
#[derive(Debug, Clone)]
pub enum ParsedArguments {
    /// These options, in order.
    Given(Vec<GivenOption>),
    /// `--help`, before any error.
    Help,
    /// There is an unknown word where an option could be.
    Open,
}

/// Why the tool stops.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum UsageError {
    /// There is no such option.
    Unknown,
    /// Several options start like this.
    Ambiguous,
    /// The option has no value.
    NoValue,
    /// The option does not take a value.
    UnwantedValue,
    /// Another option on the command line excludes it.
    Excluded,
    /// A word that is neither an option nor a value.
    Stray,
    /// An `@` at the start makes the word a file name, but there is no such file.
    NoFile,
}

impl ToolGrammar {
    /// Parses `words`.
    ///
    /// # Errors
    /// The word that the tool stops at, and why.
    pub fn read(&self, words: &[ShellWord]) -> Result<ParsedArguments, (Text, UsageError)> {
        let mut given: Vec<GivenOption> = Vec::new();
        let mut exclusive: Option<&ToolOption> = None;
        let mut only_words = false;
        let mut rest = words.iter().peekable();
        while let Some(word) = rest.next() {
            let text = word.text.as_str();
            let wrong = |why| Err((word.text.clone(), why));
            // A word with several lines is an unclosed quote: the shell stops before it starts the tool.
            if text.starts_with(HOLE) || text.contains('\n') {
                return Ok(ParsedArguments::Open);
            }
            if let Some(file) = self.file(text) {
                return if may_exist(file) { Ok(ParsedArguments::Open) } else { wrong(UsageError::NoFile) };
            }
            if text == "--" && !only_words {
                only_words = true;
                continue;
            }
            if only_words || !is_flag(text) {
                return wrong(UsageError::Stray);
            }

            let (flag, mut value) = match word.text.slice().split_once(b'=') {
                Some((flag, value)) => (flag.as_str(), Some(value)),
                None => (text, None),
            };
            let mut letters: Vec<&'static ToolOption> = Vec::new();
            match self.resolve(flag) {
                Err(()) => return wrong(UsageError::Ambiguous),
                Ok(Some(option)) => letters.push(option),
                Ok(None) if text.starts_with("--") => {
                    return if flag.has_hole() {
                        Ok(ParsedArguments::Open)
                    } else {
                        wrong(UsageError::Unknown)
                    };
                }
                Ok(None) => {
                    value = None;
                    for (at, letter) in text.char_indices().skip(1) {
                        let Some(option) = self.options.iter().find(|o| o.letter == letter) else {
                            return if letter == HOLE {
                                Ok(ParsedArguments::Open)
                            } else {
                                wrong(UsageError::Unknown)
                            };
                        };
                        letters.push(option);
                        if option.takes_value {
                            let behind = word.text.slice().range(at + letter.len_utf8()..text.len());
                            value = Some(behind).filter(|b| !b.is_empty());
                            break;
                        }
                        if option.long == "help" {
                            return Ok(ParsedArguments::Help);
                        }
                    }
                }
            }

            let last = letters.len().saturating_sub(1);
            for (n, option) in letters.into_iter().enumerate() {
                // In a group of short options, only the last one gets the value.
                let value = if n == last { value } else { None };
                if option.excludes && **exclusive.get_or_insert(option) != *option {
                    return wrong(UsageError::Excluded);
                }
                if !option.takes_value && value.is_some() {
                    return wrong(UsageError::UnwantedValue);
                }
                if option.long == "help" {
                    return Ok(ParsedArguments::Help);
                }

                let mut found = GivenOption {
                    option: option.long,
                    word: word.text.clone(),
                    value: value.map(Slice::to_text),
                    random: word.random_uuid,
                    span: word.span,
                };
                if option.takes_value && found.value.is_none() {
                    let next = rest.next_if(|w| !is_flag(w.text.as_str()) && w.text.as_str() != "--");
                    let Some(next) = next else { return wrong(UsageError::NoValue) };
                    if let Some(file) = self.file(next.text.as_str()) {
                        let absent = Err((next.text.clone(), UsageError::NoFile));
                        return if may_exist(file) { Ok(ParsedArguments::Open) } else { absent };
                    }
                    if next.text.as_str().contains('\n') {
                        return Ok(ParsedArguments::Open);
                    }
                    found.value = Some(next.text.clone());
                    (found.random, found.span) = (next.random_uuid, word.span.cover(next.span));
                }
                given.push(found);
            }
        }
        Ok(ParsedArguments::Given(given))
    }

    /// The file whose lines replace `text`.
    fn file<'t>(&self, text: &'t str) -> Option<&'t str> {
        let name = text.trim_start_matches('@');
        (self.files && name.len() < text.len() && !name.is_empty()).then_some(name)
    }

    /// The option called `flag`, which may be abbreviated; an error if it is ambiguous.
    fn resolve(&self, flag: &str) -> Result<Option<&'static ToolOption>, ()> {
        let names = |o: &ToolOption| flag == format!("--{}", o.long) || flag == format!("-{}", o.letter);
        if let Some(exact) = self.options.iter().find(|o| names(o)) {
            return Ok(Some(exact));
        }
        let begins = |o: &ToolOption| {
            usize::from(format!("--{}", o.long).starts_with(flag))
                + usize::from(format!("-{}", o.letter).starts_with(flag))
        };
        let mut found = self.options.iter().filter(|o| begins(o) > 0);
        match (found.next(), found.next()) {
            (None, _) => Ok(None),
            (Some(only), None) if begins(only) == 1 => Ok(Some(only)),
            _ => Err(()),
        }
    }
}

/// Can there be a file of that name? A file with options would be in a folder or have an extension, and no one
/// calls a file `host:9093:…` or `name=level`.
fn may_exist(name: &str) -> bool {
    name.contains(['/', '.', HOLE]) && !name.contains([':', '='])
}

/// A word that starts with a dash, but is not only dashes or a negative number.
fn is_flag(text: &str) -> bool {
    let Some(body) = text.strip_prefix('-') else { return false };
    let is_number = !body.is_empty() && body.bytes().all(|b| b.is_ascii_digit());
    !is_number && !body.trim_start_matches('-').is_empty()
}
