//! Evaluates `echo` and `printf`.

use kraftlint_reading::source::Span;
use kraftlint_reading::text::{Slice, Text};

/// Returns what `echo` prints for the arguments `words`, or `None` if that is unknown.
pub(super) fn echo(mut words: &[&Text], place: Span) -> Option<Text> {
    let (mut has_escapes, mut ends_line) = (false, true);
    while let [option, rest @ ..] = words
        && is_echo_option(option.as_str())
    {
        // `-E`, which turns escapes off, is not supported.
        if option.as_str().contains('E') {
            return None;
        }
        has_escapes |= option.as_str().contains('e');
        ends_line &= !option.as_str().contains('n');
        words = rest;
    }

    let mut out = Text::empty_at(place);
    for (i, word) in words.iter().enumerate() {
        // Without `-e`, the meaning of a backslash depends on the shell.
        if !has_escapes && word.as_str().contains('\\') {
            return None;
        }
        out.push_decoded(if i > 0 { " " } else { "" }, word.span());
        push_unescaped(word.slice(), &mut out)?;
    }
    out.push_decoded(if ends_line { "\n" } else { "" }, place);
    Some(out)
}

fn is_echo_option(word: &str) -> bool {
    word.strip_prefix('-')
        .is_some_and(|letters| !letters.is_empty() && letters.chars().all(|c| "neE".contains(c)))
}

/// Returns what `printf` prints for the arguments `words`, or `None` if that is unknown.
///
/// Only `%s` is supported, and `%d` for a plain number. The format is repeated as long as arguments remain.
pub(super) fn printf(words: &[&Text], place: Span) -> Option<Text> {
    let (format, arguments) = words.split_first().filter(|(format, _)| !format.as_str().starts_with('-'))?;
    let mut arguments = arguments.iter();
    let mut out = Text::empty_at(place);
    loop {
        let mut parts = format.slice().split(b'%');
        push_unescaped(parts.next()?, &mut out)?;
        for part in parts {
            match (part.as_str().chars().next()?, arguments.next()) {
                // A `%s` without an argument prints nothing.
                ('s', None) => {}
                ('d', argument) if !argument.is_some_and(|text| is_plain_number(text.as_str())) => {
                    out.push_hole(part.span())
                }
                ('s' | 'd', Some(argument)) => out.push(argument.slice()),
                _ => return None,
            }
            push_unescaped(part.range(1..part.as_str().len()), &mut out)?;
        }
        if arguments.len() == 0 || !format.as_str().contains('%') {
            return Some(out);
        }
    }
}

/// Returns `true` if `%d` prints `text` unchanged, which excludes `010` and `+1`.
fn is_plain_number(text: &str) -> bool {
    text.parse::<i64>().is_ok_and(|number| number.to_string() == text)
}

/// Appends `text` to `out`, replacing `\n` with a line break. Returns `None` for any other escape sequence.
fn push_unescaped(text: Slice<'_>, out: &mut Text) -> Option<()> {
    let mut parts = text.split(b'\\');
    out.push(parts.next()?);
    for part in parts {
        if !part.as_str().starts_with('n') {
            return None;
        }
        out.push_decoded("\n", part.range(0..1).span());
        out.push(part.range(1..part.as_str().len()));
    }
    Some(())
}
