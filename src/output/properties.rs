//! Writes a node's effective settings as a `server.properties` file that Kafka can read.

use std::io;

use super::text::{OutputAudience, defuse_ci_commands};
use super::{SourceViews, plain};
use kraftlint_checks::report::{Node, Report, Setting};
use kraftlint_knowledge::secret::is_secret_key;
use kraftlint_model::Model;
use kraftlint_reading::source::Span;

/// The placeholder that a [`Report`] has for an unknown part of a key or value.
const UNKNOWN: &str = "${…}";

/// Writes the settings of `node`. Secrets are masked with asterisks. Kafka's defaults, partly unknown settings and
/// settings with [unwritable](is_unwritable) control characters are written as comments.
///
/// # Errors
/// If writing to `out` fails.
pub(crate) fn write(node: &Node, report: &Report, model: &Model, out: &mut dyn io::Write) -> io::Result<()> {
    let views = SourceViews::new(&report.sources);
    let location_suffix = |span: Span| format!(" ({})", views.path_and_line(span));
    let mut text = format!("# The settings of {}\n", plain(&node.name));
    let gap = model
        .nodes
        .iter()
        .find(|candidate| candidate.name == node.name)
        .and_then(|candidate| candidate.settings_gap.as_ref());
    // Input that could not be read, such as a missing env file, may have further settings.
    if let Some(gap) = gap {
        let reason = views.mask_message(&gap.reason, Some(gap.span));
        text.push_str(&format!("# There may be more: {}{}\n", plain(&reason), location_suffix(gap.span)));
    }
    for setting in &node.settings {
        let Setting { key, value, span, .. } = setting;
        let masked = views.mask_value(key, value, *span);
        let location = span.map(location_suffix).unwrap_or_default();
        if key.contains(UNKNOWN) || masked.contains(UNKNOWN) {
            text.push_str(&format!("# Not known: {}={}{location}\n", plain(key), plain(&masked)));
        } else if setting.origin == "default" {
            text.push_str(&format!("# Default: {}={}\n", plain(key), plain(&masked)));
        } else if key.contains(is_unwritable) || masked.contains(is_unwritable) {
            text.push_str(&format!("# Has control characters: {}{location}\n", plain(key)));
        } else {
            if masked != *value {
                let label = if is_secret_key(key) { "Secret" } else { "May be a secret" };
                text.push_str(&format!("# {label}:{location}\n"));
            }
            text.push_str(&property_line(key, &masked));
        }
    }
    // Properties files have the same `\uXXXX` escapes as JSON.
    out.write_all(defuse_ci_commands(&text, OutputAudience::Json).as_bytes())
}

/// Returns `true` for a character below U+0020 that has no short escape such as `\n`.
fn is_unwritable(c: char) -> bool {
    c < ' ' && !matches!(c, '\n' | '\r' | '\t' | '\x0c')
}

/// Returns `key=value` and a line ending, escaped for `java.util.Properties`.
fn property_line(key: &str, value: &str) -> String {
    // Java skips unescaped spaces at the start of a value.
    let escape_space = if value.starts_with(' ') { "\\" } else { "" };
    format!("{}={escape_space}{}\n", escape(key, " :=#!"), escape(value, ""))
}

/// Escapes `text` for a properties file, and puts a backslash before each character in `special`. The result is ASCII,
/// because Kafka reads the file as ISO 8859-1.
fn escape(text: &str, special: &str) -> String {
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
            assert_eq!(property_line("a b", value), format!("a\\ b={written}\n"));
        }
    }

    proptest::proptest! {
        #[test]
        fn an_independent_reader_gets_the_same(key in "[a-z.:= #!\\\\é]{1,9}", value in "[a-z:= #!\\\\\n\t€é]{0,20}") {
            let text = property_line(&key, &value);
            let read = java_properties::read(text.as_bytes()).unwrap();
            proptest::prop_assert_eq!(read.get(&key), Some(&value));
        }
    }
}
