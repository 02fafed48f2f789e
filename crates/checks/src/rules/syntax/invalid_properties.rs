//! KL004, KL001: characters of a properties file that Java reads differently from how they look.
//!
//! Source: `java.util.Properties.load`, with which Kafka reads every file.

use crate::base::prelude::*;
use kraftlint_model::{PropertyFile, PropertyFileKind};
use kraftlint_reading::properties::{PropertiesProblem, Property};

pub(super) fn check(cx: &Context<'_>, document: &PropertyFile, out: &mut Sink) {
    let by = if document.kind == PropertyFileKind::Server { RefusedBy::Config } else { RefusedBy::Client };
    for problem in &document.properties.problems {
        match problem {
            PropertiesProblem::BadEscape { span, key } => {
                let mut finding =
                    Finding::new(Code::KL004, *span, "a \\u must be followed by four hexadecimal digits")
                        .label("invalid escape")
                        .help("Java throws `Malformed \\uxxxx encoding` and reads none of the file. Write \\\\ for a backslash.")
                        .effect(Effect::RefusesStart, Some(by));
                if let Some(key) = key {
                    finding = finding.key(key.clone());
                }
                out.push(finding);
            }
            PropertiesProblem::Utf16 { span } => out.push(
                Finding::new(Code::KL001, *span, "this file is saved as UTF-16, which Kafka cannot read")
                    .label("Kafka sees a zero in every other byte")
                    .help("Save it as plain ASCII, or as UTF-8 without a byte order mark.")
                    .effect(Effect::RefusesStart, Some(by)),
            ),
            PropertiesProblem::Invisible { .. } | PropertiesProblem::TrailingBackslash { .. } => {}
        }
    }
    out.extend(super::invisible::in_file(cx, document, by));
    out.extend(
        document
            .properties
            .properties
            .iter()
            .filter_map(|property| lost_backslashes(cx, property).or_else(|| in_password(cx, property))),
    );
}

/// Keys whose values are paths.
fn is_path(key: &str) -> bool {
    key.ends_with(".location") || matches!(key, "log.dirs" | "log.dir" | "metadata.log.dir" | "plugin.path")
}

/// Keys whose values are regular expressions.
fn is_pattern(key: &str) -> bool {
    key.ends_with("ssl.principal.mapping.rules") || key.ends_with("sasl.kerberos.principal.to.local.rules")
}

/// `C:\kafka\data`, `CN=(\w+)`: Java reads each backslash as the start of an escape.
fn lost_backslashes(cx: &Context<'_>, property: &Property) -> Option<Finding> {
    let (key, span) = (property.key.as_str(), property.inline_value_span()?);
    let is_pattern = is_pattern(key);
    if !(is_path(key) || is_pattern) || property.value.slice().has_hole() {
        return None;
    }
    let file = cx.sources.file(span.file);
    let written = file.bytes().get(span.range())?;
    let mut lost = Vec::new();
    let mut bytes = written.iter().enumerate();
    while let Some((at, byte)) = bytes.next() {
        // The next byte is part of the escape: a second backslash, a line end.
        let escaped = if *byte == b'\\' { bytes.next() } else { None };
        lost.extend(
            // In a pattern, a dot without its backslash still matches.
            escaped
                .filter(|(_, b)| b.is_ascii_alphanumeric() || !is_pattern && matches!(b, b'.' | b'_'))
                .map(|_| at),
        );
    }
    if lost.is_empty() {
        return None;
    }
    let read = property.value.as_str().replace('\t', "<tab>").replace(['\n', '\r', '\x0c'], "<line break>");
    let edit = |at: &usize| {
        let start = span.range().start + at;
        let replacement = if is_pattern { "\\\\" } else { "/" };
        Edit { span: Span::new(span.file, start..start + 1), replacement: replacement.to_owned() }
    };
    let right = file.text(span.range()).replace("\\\\", "/").replace('\\', "/");
    let (what, advice, fix) = match is_pattern {
        true => ("pattern", "Double each backslash.".to_owned(), "double the backslashes"),
        false => ("path", format!("Write {right}, or double each backslash."), "use slashes in the path"),
    };
    Some(
        Finding::at(
            Code::KL004,
            property.value.slice(),
            format!("Kafka reads the {what} in {key} as {read}"),
        )
        .label("Java drops single backslashes")
        .help(format!("In a properties file, a backslash starts an escape. {advice}"))
        .key(key)
        .severity(Severity::Warning)
        .effect(Effect::Misbehaves, None)
        .fix(Fix {
            safety: Safety::Unsafe,
            message: fix.to_owned(),
            edits: lost.iter().map(edit).collect(),
        }),
    )
}

/// Tools that write property files put a backslash before `=`, `:`, `#`, `!` and blanks. Any other one was meant as a part of the password.
fn in_password(cx: &Context<'_>, property: &Property) -> Option<Finding> {
    let (key, span) = (property.key.as_str(), property.inline_value_span()?);
    if !key.ends_with(".password") || property.value.slice().has_hole() {
        return None;
    }
    let written = cx.sources.text(span).replace("\\\\", "");
    let is_lost = |rest: &str| rest.starts_with(|c: char| !c.is_whitespace() && !"=:#!u$\"'`".contains(c));
    written.split('\\').skip(1).any(is_lost).then(|| {
        Finding::at(Code::KL004, property.value.slice(), format!("Kafka reads {key} without its backslash"))
            .label("Java drops single backslashes")
            .help("In a properties file, a backslash starts an escape, so the password is wrong. Double each backslash.")
            .key(key)
            .severity(Severity::Warning)
            .effect(Effect::Misbehaves, None)
    })
}
