//! A node's effective settings as a `server.properties`, which Kafka reads back to the same settings.

use std::io;

use super::text::{OutputAudience, tame};
use super::{Views, plain};
use kraftlint_checks::report::{Node, Report, Setting};
use kraftlint_model::Model;
use kraftlint_reading::source::Span;

/// The unknown part of a value in a [`Report`].
const UNKNOWN: &str = "${…}";

/// Writes the settings of `node`. Secrets are stars. What is unknown, and Kafka's own defaults, are comments.
///
/// # Errors
/// If writing to `out` fails.
pub(crate) fn write(node: &Node, report: &Report, model: &Model, out: &mut dyn io::Write) -> io::Result<()> {
    let views = Views::new(&report.sources);
    let place = |span: Span| format!(" ({})", views.line(span));
    let mut text = format!("# The settings of {}\n", plain(&node.name));
    let gap = model.nodes.iter().find(|n| n.name == node.name).and_then(|n| n.settings_gap.as_ref());
    if let Some(gap) = gap {
        let why = views.said_of(&gap.reason, Some(gap.span));
        text.push_str(&format!("# There may be more: {}{}\n", plain(&why), place(gap.span)));
    }
    for setting in &node.settings {
        let Setting { key, value, span, .. } = setting;
        let shown = views.value(key, value, *span);
        let at = span.map(place).unwrap_or_default();
        if key.contains(UNKNOWN) || shown.contains(UNKNOWN) {
            text.push_str(&format!("# Not known: {}={}{at}\n", plain(key), plain(&shown)));
        } else if setting.origin == "default" {
            text.push_str(&format!("# Default: {}={}\n", plain(key), plain(&shown)));
        } else if key.contains(is_unwritable) || shown.contains(is_unwritable) {
            text.push_str(&format!("# Has control characters: {}{at}\n", plain(key)));
        } else {
            if shown != *value {
                text.push_str(&format!("# Secret:{at}\n"));
            }
            text.push_str(&line(key, &shown));
        }
    }
    // Its escapes are those of JSON.
    out.write_all(tame(&text, OutputAudience::Json).as_bytes())
}

/// A control character without a short escape such as `\n`.
fn is_unwritable(c: char) -> bool {
    c < ' ' && !matches!(c, '\n' | '\r' | '\t' | '\x0c')
}

/// `key=value` and a line end, as Java reads it.
fn line(key: &str, value: &str) -> String {
    // Java skips the blanks before a value.
    let guard = if value.starts_with(' ') { "\\" } else { "" };
    format!("{}={guard}{}\n", escaped(key, " :=#!"), escaped(value, ""))
}

/// `text` in ASCII, because Kafka reads the file as ISO 8859-1, and with a backslash before each of the `special` characters.
fn escaped(text: &str, special: &str) -> String {
    let mut out = String::new();
    for c in text.chars() {
        match c {
            '\\' | '\n' | '\r' | '\t' => out.extend(c.escape_default()),
            '\x0c' => out.push_str("\\f"),
            _ if special.contains(c) => out.extend(['\\', c]),
            _ if c.is_ascii() => out.push(c),
            _ => out.extend(c.encode_utf16(&mut [0; 2]).iter().map(|unit| format!("\\u{unit:04x}"))),
        }
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_necessary_escapes() {
        for (value, written) in [
            ("PLAINTEXT://:9092", "PLAINTEXT://:9092"),
            (" a b=c#d", "\\ a b=c#d"),
            ("C:\\kafka\n", "C:\\\\kafka\\n"),
            ("größe €", "gr\\u00f6\\u00dfe \\u20ac"),
            ("😀", "\\ud83d\\ude00"),
        ] {
            assert_eq!(line("a b", value), format!("a\\ b={written}\n"));
        }
    }

    proptest::proptest! {
        #[test]
        fn an_independent_reader_gets_the_same(key in "[a-z.:= #!\\\\é]{1,9}", value in "[a-z:= #!\\\\\n\t€é]{0,20}") {
            let text = line(&key, &value);
            let read = java_properties::read(text.as_bytes()).unwrap();
            proptest::prop_assert_eq!(read.get(&key), Some(&value));
        }
    }
}
