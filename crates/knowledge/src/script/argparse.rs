//! Parses a command line as argparse4j 0.7.0 does, which all releases of `kafka-storage` use.
//!
//! Source: `ArgumentParserImpl`. Long options may be abbreviated if that is unambiguous, letters may be
//! combined, and a value may follow `=`, directly or as the next word.

use super::ShellWord;
use kraftlint_reading::source::Span;
use kraftlint_reading::text::{HOLE, Holes as _, Slice, Text};
use std::iter::Peekable;
use std::slice;

/// An option that a tool accepts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ToolOption {
    /// The long name, without dashes.
    pub long: &'static str,
    /// The short name, such as `c` for `-c`.
    pub letter: char,
    pub takes_value: bool,
    /// Whether the option belongs to the tool's mutually exclusive group.
    pub is_exclusive: bool,
}

/// The options of a tool.
#[derive(Debug, Clone, Copy)]
pub struct ToolGrammar {
    /// The accepted options. Parsing ends at the one named `help`.
    pub options: &'static [&'static ToolOption],
    /// `@FILE` is replaced with the lines of that file.
    pub expands_argument_files: bool,
}

/// An option on the command line.
#[derive(Debug, Clone)]
pub struct GivenOption {
    /// The long name, without dashes.
    pub option: &'static str,
    /// The word that contains the option.
    pub word: Text,
    /// Always `Some` if the option takes a value.
    pub value: Option<Text>,
    /// The value is the output of `kafka-storage random-uuid`.
    pub is_random_uuid: bool,
    /// From the option to its value.
    pub span: Span,
}

/// The result of parsing a command line without an error.
#[derive(Debug, Clone)]
pub enum ParsedArguments {
    /// The options, in the order in which they are given.
    Given(Vec<GivenOption>),
    /// `--help`, before any error.
    Help,
    /// There is an unknown word where an option could be.
    Undetermined,
}

/// The reason why a tool rejects its command line.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum UsageError {
    /// There is no such option.
    Unknown,
    /// The word is a prefix of several options.
    Ambiguous,
    /// The option has no value.
    NoValue,
    /// The option does not take a value.
    UnwantedValue,
    /// An earlier option belongs to the same mutually exclusive group.
    Excluded,
    /// A word that is neither an option nor a value.
    Stray,
    /// An `@` at the start makes the word a file name, but there is no such file.
    NoFile,
}

/// The reason why parsing ends before the last word.
enum Stop {
    Help,
    /// The rest of the command line depends on something unknown.
    Undetermined,
    Error(Text, UsageError),
}

impl Stop {
    fn error(word: &ShellWord, error: UsageError) -> Stop {
        Stop::Error(word.text.clone(), error)
    }
}

/// The options in one word, such as `--config=FILE` or `-gcFILE`.
struct OptionGroup<'w> {
    options: Vec<&'static ToolOption>,
    /// The value inside the word, which belongs to the last option.
    value: Option<Slice<'w>>,
}

impl ToolGrammar {
    /// Parses the arguments in `words`.
    ///
    /// # Errors
    /// Returns the first word that the tool rejects, and the reason.
    pub fn read(&self, words: &[ShellWord]) -> Result<ParsedArguments, (Text, UsageError)> {
        match self.parse_options(words) {
            Ok(given) => Ok(ParsedArguments::Given(given)),
            Err(Stop::Help) => Ok(ParsedArguments::Help),
            Err(Stop::Undetermined) => Ok(ParsedArguments::Undetermined),
            Err(Stop::Error(word, error)) => Err((word, error)),
        }
    }

    fn parse_options(&self, words: &[ShellWord]) -> Result<Vec<GivenOption>, Stop> {
        let mut given = Vec::new();
        let mut first_exclusive: Option<&ToolOption> = None;
        let mut is_after_separator = false;
        let mut rest = words.iter().peekable();
        while let Some(word) = rest.next() {
            let text = word.text.as_str();
            // A word that starts with a hole may be any option.
            // A word with several lines is an unclosed quote: the shell stops before it starts the tool.
            if text.starts_with(HOLE) || text.contains('\n') {
                return Err(Stop::Undetermined);
            }
            self.stop_at_argument_file(word)?;
            if text == "--" && !is_after_separator {
                is_after_separator = true;
                continue;
            }
            if is_after_separator || !is_flag(text) {
                return Err(Stop::error(word, UsageError::Stray));
            }

            let group = self.split_option_group(word)?;
            let last = group.options.len().saturating_sub(1);
            for (index, option) in group.options.into_iter().enumerate() {
                if option.is_exclusive {
                    let chosen = *first_exclusive.get_or_insert(option);
                    if chosen != option {
                        return Err(Stop::error(word, UsageError::Excluded));
                    }
                }
                let attached_value = if index == last { group.value } else { None };
                given.push(self.with_value(option, word, attached_value, &mut rest)?);
            }
        }
        Ok(given)
    }

    /// Splits a word that starts with a dash into its options and its value.
    fn split_option_group<'w>(&self, word: &'w ShellWord) -> Result<OptionGroup<'w>, Stop> {
        let text = word.text.as_str();
        let (flag, value) = match word.text.slice().split_once(b'=') {
            Some((flag, value)) => (flag.as_str(), Some(value)),
            None => (text, None),
        };
        match self.resolve(flag) {
            Err(error) => Err(Stop::error(word, error)),
            Ok(Some(option)) => Ok(OptionGroup { options: vec![option], value }),
            Ok(None) if !text.starts_with("--") => self.split_short_options(word),
            Ok(None) if flag.has_hole() => Err(Stop::Undetermined),
            Ok(None) => Err(Stop::error(word, UsageError::Unknown)),
        }
    }

    /// Reads combined letters such as `-gcFILE`. The first option that takes a value gets the rest of the word.
    fn split_short_options<'w>(&self, word: &'w ShellWord) -> Result<OptionGroup<'w>, Stop> {
        let text = word.text.as_str();
        let mut options = Vec::new();
        for (at, letter) in text.char_indices().skip(1) {
            let Some(&option) = self.options.iter().find(|option| option.letter == letter) else {
                return Err(if letter == HOLE {
                    Stop::Undetermined
                } else {
                    Stop::error(word, UsageError::Unknown)
                });
            };
            options.push(option);
            if option.takes_value {
                let rest = word.text.slice().range(at + letter.len_utf8()..text.len());
                let value = if rest.is_empty() { None } else { Some(rest) };
                return Ok(OptionGroup { options, value });
            }
            if option.long == "help" {
                return Err(Stop::Help);
            }
        }
        Ok(OptionGroup { options, value: None })
    }

    /// Pairs `option` with its value, which is either attached to `word` or taken from `rest`.
    fn with_value(
        &self,
        option: &ToolOption,
        word: &ShellWord,
        attached_value: Option<Slice<'_>>,
        rest: &mut Peekable<slice::Iter<'_, ShellWord>>,
    ) -> Result<GivenOption, Stop> {
        if !option.takes_value && attached_value.is_some() {
            return Err(Stop::error(word, UsageError::UnwantedValue));
        }
        if option.long == "help" {
            return Err(Stop::Help);
        }
        let given = GivenOption {
            option: option.long,
            word: word.text.clone(),
            value: attached_value.map(Slice::to_text),
            is_random_uuid: word.has_random_uuid,
            span: word.span,
        };
        if !option.takes_value || given.value.is_some() {
            return Ok(given);
        }

        let Some(next) = rest.next_if(|next| !is_flag(next.text.as_str()) && next.text.as_str() != "--")
        else {
            return Err(Stop::error(word, UsageError::NoValue));
        };
        self.stop_at_argument_file(next)?;
        if next.text.as_str().contains('\n') {
            return Err(Stop::Undetermined);
        }
        Ok(GivenOption {
            value: Some(next.text.clone()),
            is_random_uuid: next.has_random_uuid,
            span: word.span.cover(next.span),
            ..given
        })
    }

    /// Ends parsing if `word` is `@FILE` and the tool replaces such a word with the lines of that file.
    fn stop_at_argument_file(&self, word: &ShellWord) -> Result<(), Stop> {
        let text = word.text.as_str();
        let file = text.trim_start_matches('@');
        let names_file = text.starts_with('@') && !file.is_empty();
        if !self.expands_argument_files || !names_file {
            return Ok(());
        }
        Err(if may_be_argument_file(file) {
            Stop::Undetermined
        } else {
            Stop::error(word, UsageError::NoFile)
        })
    }

    /// Returns the option called `flag`, which may be abbreviated if that is unambiguous.
    fn resolve(&self, flag: &str) -> Result<Option<&'static ToolOption>, UsageError> {
        let is_exact = |option: &ToolOption| {
            flag == format!("--{}", option.long) || flag == format!("-{}", option.letter)
        };
        if let Some(exact) = self.options.iter().find(|option| is_exact(option)) {
            return Ok(Some(exact));
        }
        // A prefix of both names of one option, such as `-`, is ambiguous too.
        let matching_names = |option: &ToolOption| {
            usize::from(format!("--{}", option.long).starts_with(flag))
                + usize::from(format!("-{}", option.letter).starts_with(flag))
        };
        let mut candidates = self.options.iter().filter(|option| matching_names(option) > 0);
        match (candidates.next(), candidates.next()) {
            (None, _) => Ok(None),
            (Some(only), None) if matching_names(only) == 1 => Ok(Some(only)),
            _ => Err(UsageError::Ambiguous),
        }
    }
}

/// Returns `true` if `name` is plausible for a file with options. Such a file is in a folder or has an extension, and is not called
/// `host:9093:…` or `name=level`.
fn may_be_argument_file(name: &str) -> bool {
    name.contains(['/', '.', HOLE]) && !name.contains([':', '='])
}

/// Returns `true` for a word that starts with a dash, unless the word is only dashes or a negative number.
fn is_flag(text: &str) -> bool {
    let Some(body) = text.strip_prefix('-') else { return false };
    let is_number = !body.is_empty() && body.bytes().all(|b| b.is_ascii_digit());
    !is_number && !body.trim_start_matches('-').is_empty()
}
