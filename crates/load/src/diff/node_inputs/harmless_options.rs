//! Finds and masks the options of Compose that only change what it prints or how long it waits, such as `--progress plain`.

use std::ops::Range;

/// The character that replaces each byte of a masked option, so that offsets stay valid.
///
/// Removing it leaves the command as if the option had never been written.
pub(super) const OPTION_MASK: char = '\u{1}';

/// Returns the byte ranges of the harmless options in the `code` of `file`, each with its value and the whitespace before it.
pub(super) fn find(file: &str, code: &str) -> Vec<Range<usize>> {
    if !["--wait", "--quiet-pull", "--progress"].iter().any(|option| code.contains(option)) {
        return Vec::new();
    }
    split_commands(code).iter().flat_map(|command| find_in_command(file, command)).collect()
}

/// Returns `code` with each byte in `ranges` replaced by [`OPTION_MASK`]. Line breaks are kept.
pub(super) fn mask(code: &str, ranges: &[Range<usize>]) -> String {
    let mut bytes = code.as_bytes().to_vec();
    for range in ranges {
        for byte in bytes.get_mut(range.clone()).unwrap_or_default() {
            if *byte != b'\n' {
                *byte = OPTION_MASK as u8;
            }
        }
    }
    String::from_utf8_lossy(&bytes).into_owned()
}

/// A word of a command, without trailing quotes, parentheses and commas.
struct Word<'c> {
    text: &'c str,
    /// The offset at which the previous word ends.
    previous_end: usize,
    end: usize,
}

/// Splits `code` into commands, and these into words. A line that ends in a backslash continues on the next line.
fn split_commands(code: &str) -> Vec<Vec<Word<'_>>> {
    let mut commands = Vec::new();
    let mut words = Vec::new();
    let mut offset = 0;
    let mut previous_end = 0;
    let mut follows_backslash = false;

    for piece in code.split_inclusive([' ', '\t', '\n', ';', '&', '|']) {
        let token = piece.trim_end_matches([' ', '\t', '\r', '\n', ';', '&', '|']);
        if token == "\\" {
            follows_backslash = true;
        } else if !token.is_empty() {
            follows_backslash = false;
            let text = token.trim_end_matches(['"', '\'', ')', ',']);
            words.push(Word { text, previous_end, end: offset + text.len() });
            previous_end = offset + token.len();
        }

        let ends_command = piece.ends_with([';', '&', '|']) || (piece.ends_with('\n') && !follows_backslash);
        if ends_command {
            commands.push(std::mem::take(&mut words));
        }
        offset += piece.len();
    }
    commands.push(words);
    commands
}

/// Returns the ranges of the harmless options in `command`, if it runs Compose with `build`, `down`, `pull` or `up`.
fn find_in_command(file: &str, command: &[Word<'_>]) -> Vec<Range<usize>> {
    // `--wait` implies `--detach`, and systemd stops a unit whose command exits. So it matters unless the unit detaches anyway.
    let is_wait_harmless =
        !file.ends_with(".service") || command.iter().any(|word| matches!(word.text, "-d" | "--detach"));

    let after_program = command.iter().skip_while(|word| !may_be_compose(word.text)).skip(1);
    // The words after `exec` or `run` may belong to the command in the container.
    let mut arguments = after_program.take_while(|word| !matches!(word.text, "exec" | "run"));

    let mut ranges = Vec::new();
    let mut is_up = false;
    let mut has_supported_verb = false;
    while let Some(word) = arguments.next() {
        is_up |= word.text == "up";
        has_supported_verb |= matches!(word.text, "build" | "down" | "pull" | "up");

        let (option, inline_value) = match word.text.split_once('=') {
            Some((option, value)) => (option, Some(value)),
            None => (word.text, None),
        };
        // `--wait`, `--wait-timeout` and `--quiet-pull` only count after `up`. An option with a separate value ends at that value.
        let last_word = match (option, inline_value) {
            ("--wait", None) if is_up && is_wait_harmless => Some(word),
            ("--quiet-pull", None) if is_up => Some(word),
            ("--wait-timeout", _) if !is_up => None,
            ("--progress" | "--wait-timeout", Some(value)) if is_valid_value(option, value) => Some(word),
            ("--progress" | "--wait-timeout", None) => {
                arguments.next().filter(|value| is_valid_value(option, value.text))
            }
            _ => None,
        };
        if let Some(last_word) = last_word {
            ranges.push(word.previous_end..last_word.end);
        }
    }
    if has_supported_verb { ranges } else { Vec::new() }
}

/// Returns `true` for a word such as `docker-compose`, or a variable such as `$(DC)`.
fn may_be_compose(word: &str) -> bool {
    word.to_ascii_lowercase().contains("compose") || word.contains('$')
}

/// Returns `true` if `value` is a literal that Compose accepts for `--progress` or `--wait-timeout`.
fn is_valid_value(option: &str, value: &str) -> bool {
    match option {
        "--progress" => matches!(value, "auto" | "json" | "plain" | "quiet" | "tty"),
        _ => value.parse::<u32>().is_ok(),
    }
}

#[cfg(test)]
mod tests {
    use super::{OPTION_MASK, find, mask};

    fn strip(file: &str, code: &str) -> String {
        mask(code, &find(file, code)).replace(OPTION_MASK, "")
    }

    #[test]
    fn masks_options_with_their_values() {
        assert_eq!(strip("deploy", "docker compose --progress plain up --wait"), "docker compose up");
    }

    #[test]
    fn keeps_wait_in_a_unit_that_stays_attached() {
        assert_eq!(strip("kafka.service", "docker compose up --wait"), "docker compose up --wait");
    }
}
