//! Text from the input stays text on a terminal, in a log and on a page.
//!
//! [`plain`] removes what a terminal obeys; all text from the input passes through it. [`tame`] does the same for build servers, which
//! look for commands in whatever a step prints; every output as a whole passes through it, so that no line break can create a new one.

use std::borrow::Cow;
use std::io;

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use serde::Serialize;

use kraftlint_model::mention::unmarked;
use kraftlint_reading::source::{native, stand_in};
use kraftlint_reading::text::HOLE;

/// `text` as one line without anything that moves the cursor, changes colours, hides or turns the direction of writing. An unknown
/// part is shown as `…`, a mention as its long name, and a byte that is not UTF-8 as its Latin-1 character.
pub(crate) fn plain(text: &str) -> Cow<'_, str> {
    let bad = |c: char| c == HOLE || is_control(c) || stand_in::is_stand_in(c);
    // Nearly every text is plain ASCII.
    if text.bytes().all(|b| matches!(b, b' '..=b'~')) || !text.contains(bad) {
        return text.into();
    }
    let one = |c: char| match c {
        HOLE => '…',
        '\n' | '\r' | '\t' => ' ',
        c if is_control(c) => char::REPLACEMENT_CHARACTER,
        c => c,
    };
    unmarked(text).chars().map(stand_in::char_for_display).map(one).collect::<String>().into()
}

/// A path as a URI reference (RFC 3986), which is relative if the path is.
pub(crate) fn uri(path: &str) -> String {
    const ESCAPED: &AsciiSet =
        &NON_ALPHANUMERIC.remove(b'/').remove(b'-').remove(b'.').remove(b'_').remove(b'~');
    let (start, rest) = native::to_uri(path);
    format!("{start}{}", utf8_percent_encode(rest, ESCAPED))
}

/// Control characters, those without width, and those that turn the direction of writing.
pub(super) fn is_control(c: char) -> bool {
    c.is_control()
        || matches!(
            c,
            '\u{ad}'
                | '\u{34f}'
                | '\u{61c}'
                | '\u{115f}'
                | '\u{1160}'
                | '\u{17b4}'
                | '\u{17b5}'
                | '\u{180b}'..='\u{180f}'
                | '\u{200b}'..='\u{200f}'
                | '\u{2028}'..='\u{202e}'
                | '\u{2060}'..='\u{206f}'
                | '\u{3164}'
                | '\u{feff}'
                | '\u{ffa0}'
                | '\u{fff9}'..='\u{fffb}'
                | '\u{e0000}'..='\u{e0fff}'
                // Bytes of a file's name that are not UTF-8: see `source::names`.
                | '\u{10fe00}'..='\u{10feff}'
        )
}

/// Who reads an output. It decides how the second mark of a command (`#` or `:`) is written, so that it is not a command.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum OutputAudience {
    /// For people: a blank goes before it.
    People,
    /// A JSON escape: whoever parses it gets the same text.
    Json,
    /// Likewise.
    Xml,
}

/// An output without commands to a build server: `##[group]` and `##vso[…]` anywhere in a line, `::error::` (actions/runner,
/// `ActionCommand.cs`; microsoft/azure-pipelines-agent, `Command.cs`). Of JSON, controls are escaped too. A byte that is not UTF-8 is
/// shown as its Latin-1 character.
pub(crate) fn tame(text: &str, reader: OutputAudience) -> Cow<'_, str> {
    if let Cow::Owned(shown) = stand_in::text_for_display(text) {
        return tame(&shown, reader).into_owned().into();
    }

    // Nearly every text is plain ASCII.
    let is_plain = |b| matches!(b, b'\n' | b' '..=b'~');
    let controls = reader == OutputAudience::Json
        && !text.bytes().all(is_plain)
        && text.contains(|c| c != '\n' && is_control(c));
    let has_marks = |text: &str| text.contains("##") || text.contains("::");
    if !controls && !has_marks(text) {
        return text.into();
    }
    let mut out = String::with_capacity(text.len() + 16);
    for line in text.split_inclusive('\n') {
        if !controls && !has_marks(line) {
            out.push_str(line);
            continue;
        }
        let last = line.rfind("::").unwrap_or(0);
        let mut before = '\n';
        for (at, c) in line.char_indices() {
            let is_second = c == before && matches!(c, '#' | ':');
            if is_second && is_command(c, line.get(at + 1..).unwrap_or(""), at < last) {
                match reader {
                    OutputAudience::People => out.extend([' ', c]),
                    OutputAudience::Json => out.push_str(&format!("\\u{:04x}", u32::from(c))),
                    OutputAudience::Xml => out.push_str(&format!("&#{};", u32::from(c))),
                }
            } else if controls && c != '\n' && is_control(c) {
                for unit in c.encode_utf16(&mut [0; 2]) {
                    out.push_str(&format!("\\u{unit:04x}"));
                }
            } else {
                out.push(c);
            }
            before = c;
        }
    }
    out.into()
}

/// Does `rest` after `##` or `::` make it a command? `is_closed` says whether another `::` follows.
fn is_command(mark: char, rest: &str, is_closed: bool) -> bool {
    const LONGEST: usize = 40;
    let length = rest.bytes().take(LONGEST).take_while(|b| b.is_ascii_lowercase() || *b == b'-').count();
    let (word, behind) = rest.split_at(length);
    if mark == '#' {
        return behind.starts_with('[');
    }
    // `::1` and `fe80::abc` are addresses.
    let is_word = word.contains(|c: char| !c.is_ascii_hexdigit());
    is_word && is_closed && (behind.starts_with("::") || behind.starts_with(' '))
}

/// Lets `write` make a text, and passes it on without commands to a build server.
pub(super) fn tamed(
    audience: OutputAudience,
    out: &mut dyn io::Write,
    write: impl FnOnce(&mut dyn io::Write) -> io::Result<()>,
) -> io::Result<()> {
    let mut text = Vec::new();
    write(&mut text)?;
    out.write_all(tame(&String::from_utf8_lossy(&text), audience).as_bytes())
}

/// Writes `value` as JSON and ends the line. Whoever parses it gets every text as it is; whoever prints it is safe.
pub(super) fn json(value: &impl Serialize, is_pretty: bool, out: &mut dyn io::Write) -> io::Result<()> {
    let text = if is_pretty { serde_json::to_string_pretty(value) } else { serde_json::to_string(value) }?;
    out.write_all(tame(&text, OutputAudience::Json).as_bytes())?;
    out.write_all(b"\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nothing_moves_the_cursor() {
        assert_eq!(plain("a\nb\u{1b}[31mc\u{fdd0}"), "a b\u{fffd}[31mc…");
        assert_eq!(plain("a\u{9b}31m\u{202e}\u{200b}\r"), "a\u{fffd}31m\u{fffd}\u{fffd} ");
    }

    #[test]
    fn nothing_is_a_command() {
        for (text, tamed) in [
            ("x ##[group]y", "x # #[group]y"),
            ("###[x] ##vso[task.x]y", "## #[x] # #vso[task.x]y"),
            ("::error::boom", ": :error::boom"),
            ("  ::set-env name=x::y", "  : :set-env name=x::y"),
            ("a\n::error::b", "a\n: :error::b"),
        ] {
            assert_eq!(tame(text, OutputAudience::People), tamed);
        }
        for text in
            ["## Listeners", "#### x", "::1 and fe80::1", "[::]:9092", "::error: x", "::warning about it"]
        {
            assert_eq!(tame(text, OutputAudience::People), text);
        }
    }

    #[test]
    fn json_keeps_every_text() {
        for text in ["##[group]x", "::error::\u{9b}\u{202e}\u{e0041}\u{7f}", "a\n\t\u{1b}"] {
            for is_pretty in [true, false] {
                let mut out = Vec::new();
                json(&[text], is_pretty, &mut out).unwrap();
                let written = String::from_utf8(out).unwrap();
                assert!(
                    !written.contains("##[") && !written.contains(|c| c != '\n' && is_control(c)),
                    "{written}"
                );
                assert_eq!(serde_json::from_str::<Vec<String>>(&written).unwrap(), [text]);
            }
        }
    }
}
