//! Checks the arguments of `--add-scram`, such as `SCRAM-SHA-256=[name=alice,password=…]`.
//!
//! Sources: `StorageTool.getUserScramCredentialRecord` (3.5–3.8), `ScramParser` (3.9 and later).

use super::command::FormatCommand;
use super::options::ADD_SCRAM;
use super::{FormatError, FormatErrorKind};
use crate::kafka::base64::{BASIC, decode};
use crate::kafka::java;
use crate::kafka::version::{KafkaRelease, VersionNumbers};
use kraftlint_reading::hash::HashMap;

/// The minimum and maximum number of iterations for both mechanisms (`ScramMechanism`).
const ITERATIONS: std::ops::RangeInclusive<i32> = 4096..=16384;

/// 3.5-IV2, the first level of `metadata.version` that supports SCRAM users.
const FIRST_SCRAM_LEVEL: i16 = 11;

/// The first release that parses the arguments with `ScramParser`.
const FIRST_WITH_SCRAM_PARSER: VersionNumbers = (3, 9, 0);

const HELP: &str = "Write --add-scram 'SCRAM-SHA-256=[name=USER,password=…]', in quotes, without spaces.";

// The reasons for rejecting an argument never repeat a value, which may be a password.
const BAD_MECHANISM: &str = "the mechanism must be SCRAM-SHA-256 or SCRAM-SHA-512";
const NO_BRACKETS: &str = "the mechanism must be followed by [name=…,password=…]";
const BAD_PAIR: &str = "every part in the brackets must have the form key=value";
const NO_NAME: &str = "it has no name";
const BAD_SALT: &str = "its salt is not valid base64";
const NO_PASSWORD: &str = "it needs password or saltedpassword";
const BOTH_PASSWORDS: &str = "it has both password and saltedpassword";
const NO_SALT: &str = "it has saltedpassword but no salt";
const BAD_SALTED_PASSWORD: &str = "its saltedpassword is not valid base64";
const BAD_ITERATIONS: &str = "its iterations must be a number from 4096 to 16384";
const EMPTY_PASSWORD: &str = "its password is empty";
const UNKNOWN_KEY: &str =
    "it has an unknown key; allowed are name, password, salt, iterations and saltedpassword";

/// Returns an error for each invalid `--add-scram`, or a single one if `metadata_level` does not support SCRAM.
pub(super) fn check(command: &FormatCommand<'_>, metadata_level: Option<i16>) -> Vec<FormatError> {
    let mut errors = Vec::new();
    for value in command.values(&ADD_SCRAM) {
        if metadata_level.is_some_and(|level| level < FIRST_SCRAM_LEVEL) {
            errors.push(FormatError::new(
                FormatErrorKind::Value,
                Some(value),
                "--add-scram needs release version 3.5 or above",
                "Raise --release-version to 3.5, or add the user later with kafka-configs.",
            ));
            break;
        }
        if let Some(argument) = value.known_str()
            && let Err(why) = check_argument(argument, command.release)
        {
            let message = format!("the argument of --add-scram is not valid: {why}");
            errors.push(FormatError::new(FormatErrorKind::Value, Some(value), message, HELP));
        }
    }
    errors
}

fn check_argument(argument: &str, release: KafkaRelease) -> Result<(), &'static str> {
    if release.parts() < FIRST_WITH_SCRAM_PARSER {
        check_before_3_9(argument)
    } else {
        check_since_3_9(argument)
    }
}

fn is_mechanism(name: &str) -> bool {
    matches!(name, "SCRAM-SHA-256" | "SCRAM-SHA-512")
}

fn check_iterations(text: &str) -> Result<(), &'static str> {
    let number: Option<i32> = text.parse().ok();
    if number.is_some_and(|n| ITERATIONS.contains(&n)) { Ok(()) } else { Err(BAD_ITERATIONS) }
}

fn check_salted_password(text: &str) -> Result<(), &'static str> {
    if decode(&BASIC, text).ok_or(BAD_SALTED_PASSWORD)?.is_empty() { Err(EMPTY_PASSWORD) } else { Ok(()) }
}

/// Checks an argument as 3.5 to 3.8 do: whitespace ends the argument, any two characters can stand for the brackets, and
/// `iterations` is only read together with a salt.
fn check_before_3_9(argument: &str) -> Result<(), &'static str> {
    let first_word = argument.split(java::is_space).next().unwrap_or("");
    let (mechanism, rest) = first_word.split_once('=').unwrap_or((first_word, ""));
    if !is_mechanism(mechanism) {
        return Err(BAD_MECHANISM);
    }
    let mut inner = rest.chars();
    if inner.next().is_none() || inner.next_back().is_none() {
        return Err(NO_BRACKETS);
    }
    let mut values = HashMap::default();
    for part in java::split(inner.as_str(), ',') {
        let (key, value) = split_pair_before_3_9(part).ok_or(BAD_PAIR)?;
        values.insert(key, value.replace('"', ""));
    }
    if !values.contains_key("name") {
        return Err(NO_NAME);
    }
    if let Some(salt) = values.get("salt") {
        decode(&BASIC, salt).ok_or(BAD_SALT)?;
        check_iterations(values.get("iterations").map_or("", String::as_str))?;
    }
    match (values.get("password"), values.get("saltedpassword")) {
        (Some(_), Some(_)) => Err(BOTH_PASSWORDS),
        (Some(password), None) if password.is_empty() => Err(EMPTY_PASSWORD),
        (Some(_), None) => Ok(()),
        (None, None) => Err(NO_PASSWORD),
        (None, Some(_)) if !values.contains_key("salt") => Err(NO_SALT),
        (None, Some(salted)) => check_salted_password(salted),
    }
}

/// Splits `key=value` as 3.5 to 3.8 do: at every `=` that is followed by an even number of quotes. Drops empty pieces at the
/// end, and returns the first two.
fn split_pair_before_3_9(part: &str) -> Option<(&str, &str)> {
    let mut quotes_ahead = part.matches('"').count();
    let mut pieces = Vec::new();
    let mut start = 0;
    for (at, c) in part.char_indices() {
        match c {
            '"' => quotes_ahead = quotes_ahead.saturating_sub(1),
            '=' if quotes_ahead.is_multiple_of(2) => {
                pieces.push(part.get(start..at)?);
                start = at + 1;
            }
            _ => {}
        }
    }
    pieces.push(part.get(start..)?);
    while pieces.last().is_some_and(|p| p.is_empty()) {
        pieces.pop();
    }
    match pieces.as_slice() {
        [key, value, ..] => Some((key, value)),
        _ => None,
    }
}

/// Checks an argument as `ScramParser` does in 3.9 and later.
fn check_since_3_9(argument: &str) -> Result<(), &'static str> {
    let argument = java::trim(argument);
    let (mechanism, rest) = argument.split_once('=').ok_or(BAD_MECHANISM)?;
    if !is_mechanism(mechanism) {
        return Err(BAD_MECHANISM);
    }
    let inner = rest.strip_prefix('[').and_then(|r| r.strip_suffix(']')).ok_or(NO_BRACKETS)?;
    let mut values = HashMap::default();
    for part in java::split(inner, ',') {
        let (key, value) = part.split_once('=').ok_or(BAD_PAIR)?;
        let unquoted = value.strip_prefix('"').and_then(|v| v.strip_suffix('"'));
        values.insert(key, unquoted.unwrap_or(value));
    }
    values.remove("name").ok_or(NO_NAME)?;
    let salt = values.remove("salt");
    if let Some(salt) = salt {
        decode(&BASIC, salt).ok_or(BAD_SALT)?;
    }
    if let Some(iterations) = values.remove("iterations") {
        check_iterations(iterations)?;
    }
    match (values.remove("password"), values.remove("saltedpassword")) {
        (Some(""), _) => return Err(EMPTY_PASSWORD),
        (Some(_), _) => {}
        (None, None) => return Err(NO_PASSWORD),
        (None, Some(_)) if salt.is_none() => return Err(NO_SALT),
        (None, Some(salted)) => check_salted_password(salted)?,
    }
    if values.is_empty() { Ok(()) } else { Err(UNKNOWN_KEY) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn equals_sign_in_a_value_needs_quotes_before_3_9() {
        assert_eq!(split_pair_before_3_9("password=a=b"), Some(("password", "a")));
        assert_eq!(split_pair_before_3_9("password=\"a=b\""), Some(("password", "\"a=b\"")));
        assert_eq!(split_pair_before_3_9("password="), None);
    }
}
