//! KL013: non-ASCII characters in the value of a setting.
//!
//! Kafka reads properties files as ISO-8859-1, so a UTF-8 `é` arrives as `Ã©`. This also affects a container's
//! variables, which the image writes into such a file.

use std::ops::Range;

use super::full_width;
use super::known_keys::is_known;
use crate::base::finding::GarbledPart;
use crate::base::prelude::*;
use kraftlint_model::PropertyFileKind;
use kraftlint_reading::full_width::find_separator;
use kraftlint_reading::invisible;
use kraftlint_reading::properties::Property;
use kraftlint_reading::source::{File, stand_in};

const EXPLANATION: &str =
    "Kafka reads its properties as ISO-8859-1, so passwords and names with such letters no longer match.";

/// Reports non-ASCII values of known keys in a properties file. Full-width punctuation gets a more specific finding.
pub(crate) fn check(cx: &OneFile<'_>, out: &mut Sink) {
    let document = cx.document;
    let file = cx.sources.file(document.file);
    if document.kind == PropertyFileKind::Meta || file.bytes().is_ascii() {
        return;
    }
    for property in &document.properties.properties {
        let key = property.key.as_str();
        if !has_misread_character(file, property)
            || (!is_known(document.kind, key) && catalog::strip_listener_prefix(key).is_none())
        {
            continue;
        }

        // In `node.id ＝ 1`, the space is the separator, and the sign starts the value.
        if let Some(sign) = find_separator(property.value.as_str()).filter(|sign| sign.range.start == 0)
            && cx.sources.text(property.separator).trim().is_empty()
        {
            let mut finding = full_width::wrong_separator(Code::KL013, key, &property.value, &sign).key(key);
            // The finding takes the rule of an error on this line, by which baselines know the mistake.
            finding.impact.garbled_part = Some(GarbledPart::Line(property.line));
            out.push(finding);
            continue;
        }
        match full_width::check(cx, &property.key, key, &property.value) {
            // For a node, `node_values` reports full-width punctuation in the settings that take effect.
            Some(_) if document.node.is_some() => {}
            Some(finding) => out.push(finding),
            None => {
                let message = format!("Kafka reads different characters in the value of {key}");
                let finding = Finding::at(Code::KL013, property.value.slice(), message)
                    .label("not ASCII")
                    .help(format!("{EXPLANATION} Use ASCII, or write \\uXXXX."))
                    .key(key);
                out.push(finding);
            }
        }
    }
}

/// Returns `true` if the value of `property` is written in `file` with a visible non-ASCII character in UTF-8.
///
/// This looks at the text in the file, because an escape such as `\u00e9` is correct.
fn has_misread_character(file: &File, property: &Property) -> bool {
    let Some(value_span) = property.inline_value_span() else { return false };
    // KL004 reports invisible characters.
    let is_misread = |c: char| !c.is_ascii() && c != HOLE && invisible::name(c).is_none();
    // If a script writes the file, other text may be between the parts of a value.
    property.value.slice().spans().into_iter().any(|part| {
        let text = file.text(part.range());
        // Stand-ins represent bytes that are not UTF-8. Such a value is already ISO-8859-1, and so is correct.
        value_span.contains(part) && !text.contains(stand_in::is_stand_in) && text.contains(is_misread)
    })
}

/// Returns a finding if `setting`, which comes from a variable of `node`, has a known key and a non-ASCII value.
pub(super) fn check_variable(node: &Node, setting: &Setting) -> Option<Finding> {
    // An unknown image may treat its variables differently.
    if node.unknown_image_span.is_some() {
        return None;
    }
    let non_ascii = first_non_ascii_run(setting.value.known_str()?)?;
    if !is_known(PropertyFileKind::Server, setting.key()) {
        return None;
    }

    let help = match node.image.family() {
        // Bitnami's scripts pass the value through sed, which drops the backslash of an escape.
        Family::Bitnami => format!("{EXPLANATION} Use ASCII."),
        _ => format!(
            "{EXPLANATION} Use ASCII, or write \\uXXXX (not in double quotes, where YAML decodes it)."
        ),
    };
    let message = format!("Kafka reads different characters in the value of {}", setting.name);
    let finding = Finding::at(Code::KL013, setting.value.slice().range(non_ascii), message)
        .label("not ASCII")
        .help(help)
        .key(setting.key());
    Some(finding)
}

/// Returns the byte range of the first consecutive non-ASCII characters in `text`.
fn first_non_ascii_run(text: &str) -> Option<Range<usize>> {
    if text.is_ascii() {
        return None;
    }
    let start = text.find(|c: char| !c.is_ascii())?;
    let length = text.bytes().skip(start).take_while(|byte| !byte.is_ascii()).count();
    Some(start..start + length)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn run_ends_at_the_next_ascii_character() {
        assert_eq!(first_non_ascii_run("größe-ü"), Some(2..6));
        assert_eq!(first_non_ascii_run("rack-1"), None);
    }
}
