//! The options of Compose that only change what it prints, or how long it waits.

use std::ops::Range;

/// What stands in for each byte of such an option. Without it, the rest of a command reads as if the option had never been there.
pub(super) const GAP: char = '\u{1}';

/// The places of these options in the `code` of a file, each with its value and with the blanks before it.
pub(super) fn find(file: &str, code: &str) -> Vec<Range<usize>> {
    if !["--wait", "--quiet-pull", "--progress"].iter().any(|option| code.contains(option)) {
        return Vec::new();
    }
    let mut found = Vec::new();
    for command in commands(code) {
        // `--wait` also detaches, and a unit whose command ends is stopped.
        let may_wait =
            !file.ends_with(".service") || command.iter().any(|word| matches!(word.text, "-d" | "--detach"));
        found.extend(in_command(&command, may_wait));
    }
    found
}

/// `code` with a [`GAP`] for each byte at these `places`. Its lines stay.
pub(super) fn without(code: &str, places: &[Range<usize>]) -> String {
    let mut bytes = code.as_bytes().to_vec();
    for place in places {
        let own = bytes.get_mut(place.clone()).unwrap_or_default();
        own.iter_mut().filter(|byte| **byte != b'\n').for_each(|byte| *byte = GAP as u8);
    }
    String::from_utf8_lossy(&bytes).into_owned()
}

/// A word, without the quotes and brackets at its end.
struct Word<'c> {
    text: &'c str,
    /// Where the word before it ends.
    start: usize,
    end: usize,
}

/// The words of each command. A line that ends in a backslash goes on in the next one.
fn commands(code: &str) -> Vec<Vec<Word<'_>>> {
    let (mut all, mut words) = (Vec::new(), Vec::new());
    let (mut at, mut start, mut is_continued) = (0, 0, false);
    for piece in code.split_inclusive([' ', '\t', '\n', ';', '&', '|']) {
        let whole = piece.trim_end_matches([' ', '\t', '\r', '\n', ';', '&', '|']);
        if !whole.is_empty() {
            is_continued = whole == "\\";
        }
        if !whole.is_empty() && !is_continued {
            let text = whole.trim_end_matches(['"', '\'', ')', ',']);
            words.push(Word { text, start, end: at + text.len() });
            start = at + whole.len();
        }
        if piece.ends_with([';', '&', '|']) || piece.ends_with('\n') && !is_continued {
            all.push(std::mem::take(&mut words));
        }
        at += piece.len();
    }
    all.push(words);
    all
}

fn in_command(words: &[Word<'_>], may_wait: bool) -> Vec<Range<usize>> {
    let is_program = |word: &str| word.to_ascii_lowercase().contains("compose") || word.contains('$');
    let behind_program = words.iter().skip_while(|word| !is_program(word.text)).skip(1);
    // What follows these is a command for a container.
    let mut words = behind_program.take_while(|word| !matches!(word.text, "exec" | "run"));

    let (mut found, mut is_up, mut has_verb) = (Vec::new(), false, false);
    while let Some(word) = words.next() {
        is_up |= word.text == "up";
        has_verb |= matches!(word.text, "build" | "down" | "pull" | "up");
        let (option, value) =
            word.text.split_once('=').map_or((word.text, None), |(name, value)| (name, Some(value)));
        let last = match (option, value) {
            ("--wait", None) if is_up && may_wait => Some(word),
            ("--quiet-pull", None) if is_up => Some(word),
            ("--wait-timeout", _) if !is_up => None,
            ("--progress" | "--wait-timeout", Some(value)) => is_plain(option, value).then_some(word),
            ("--progress" | "--wait-timeout", None) => {
                words.next().filter(|value| is_plain(option, value.text))
            }
            _ => None,
        };
        found.extend(last.map(|last| word.start..last.end));
    }
    if has_verb { found } else { Vec::new() }
}

fn is_plain(option: &str, value: &str) -> bool {
    match option {
        "--progress" => matches!(value, "auto" | "json" | "plain" | "quiet" | "tty"),
        _ => value.parse::<u32>().is_ok(),
    }
}
