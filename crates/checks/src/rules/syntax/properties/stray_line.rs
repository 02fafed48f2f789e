//! KL012: a line of a properties file that does not set what it appears to set.
//!
//! Java accepts any line as a setting, and Kafka ignores unknown keys, so these mistakes cause no error.

use super::trailing_comment;
use crate::base::prelude::*;
use crate::rules::syntax::full_width;
use crate::rules::syntax::known_keys::{is_free_text, is_known};
use kraftlint_knowledge::kafka::placeholder;
use kraftlint_model::PropertyFileKind;
use kraftlint_reading::full_width::find_separator;
use kraftlint_reading::properties::Property;

/// Returns a finding for a line that starts with `--override`, has a full-width separator, or is a single unknown word.
pub(super) fn check_not_a_setting(kind: PropertyFileKind, property: &Property) -> Option<Finding> {
    if property.key.as_str() == "--override" {
        let message = "--override is an option of the start script, not part of a setting";
        let finding = Finding::at(Code::KL012, property.key.slice(), message).label("read as the key").help(
            "Remove --override, so that the line starts with the key. As written, Kafka ignores the line.",
        );
        return Some(finding);
    }
    if let Some(sign) = find_separator(property.key.as_str())
        && (is_known(kind, sign.key) || sign.key.contains('.'))
    {
        let finding = |code| full_width::wrong_separator(code, sign.key, &property.key, &sign);
        // With a separator further on, as in `node.id： 1`, the line is a setting with an unknown key.
        let is_setting = !property.separator.is_empty();
        return Some(if is_setting {
            finding(Code::KL501).key(property.key.as_str())
        } else {
            finding(Code::KL012)
        });
    }
    if !is_stray_word(kind, property) {
        return None;
    }

    let message = "this line is not a setting: it has no separator and is not a known key";
    let finding = Finding::new(Code::KL012, property.line, message).label("read as a key without a value").help(
        "Kafka ignores this line. Remove it or, if it continues the line above, end that line with a backslash.",
    );
    Some(finding)
}

/// Returns `true` if `property` has neither a separator nor a value, and its key has no meaning.
fn is_stray_word(kind: PropertyFileKind, property: &Property) -> bool {
    let key = property.key.as_str();
    let is_bare_key = property.separator.is_empty() && property.value.as_str().is_empty();
    let has_no_text = key.is_empty() && property.line.is_empty();
    if !is_bare_key || has_no_text {
        return false;
    }
    // The file of a program such as Connect may have keys that Kafka does not know.
    if kind == PropertyFileKind::Client(ClientKind::Service) && key.contains('.') {
        return false;
    }
    // A tool such as envsubst may replace a variable or a placeholder with a whole setting.
    !is_known(kind, key)
        && !is_variable_reference(key)
        && !placeholder::replace_with_holes(&property.key).slice().is_all_hole()
}

/// Returns `true` if `text` is `${NAME}` or `$NAME`.
fn is_variable_reference(text: &str) -> bool {
    let Some(rest) = text.strip_prefix('$') else { return false };
    let name = rest.strip_prefix('{').and_then(|rest| rest.strip_suffix('}')).unwrap_or(rest);
    !name.is_empty() && name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_')
}

/// Returns a finding for a second setting on the same line, as in `node.id=1,log.dirs=/data`.
pub(super) fn check_joined_settings(kind: PropertyFileKind, property: &Property) -> Option<Finding> {
    let (key, value) = (property.key.as_str(), property.value.slice());
    if !value.as_str().contains('=') || is_free_text(key) || !is_known(kind, key) {
        return None;
    }
    // KL006 reports `node.id=1 # was broker.id=1`.
    if trailing_comment::find_start(value.as_str()).is_some() {
        return None;
    }

    let second_key = find_key_in_value(kind, value)?;
    let message = format!("{second_key} is read as part of the value of {key}, not as a separate setting");
    let finding = Finding::at(Code::KL012, second_key, message)
        .label("on the same line as another setting")
        .help("Put each setting on its own line. A value runs to the end of the line.")
        .key(key);
    Some(finding)
}

/// Returns the first known key with a dot in `value` that follows a comma, a semicolon or a blank, and precedes a `=`.
fn find_key_in_value(kind: PropertyFileKind, value: Slice<'_>) -> Option<Slice<'_>> {
    for (end, _) in value.as_str().match_indices('=') {
        let Some(separator) = value.as_str().get(..end)?.rfind([',', ';', ' ', '\t']) else { continue };
        let candidate = value.range(separator + 1..end);
        let name = candidate.as_str();
        if name.contains('.') && (is_known(kind, name) || catalog::is_extra(name)) {
            return Some(candidate);
        }
    }
    None
}

/// Returns a finding for a space inside a key, as in `log.retention hours=1`. Java ends the key at the space.
pub(super) fn check_space_in_key(
    cx: &Context<'_>,
    kind: PropertyFileKind,
    property: &Property,
) -> Option<Finding> {
    let key = property.key.as_str();
    let (rest_of_key, _) = property.value.as_str().split_once('=')?;
    if cx.sources.text(property.separator).contains(['=', ':']) {
        return None;
    }

    let intended =
        format!("{}.{}", key.trim_end_matches('.'), rest_of_key.trim_end().trim_start_matches('.'));
    // The catalog lacks the keys of other programs, so a first part with a dot is enough.
    let is_plausible = (is_known(kind, &intended) || key.contains('.')) && has_only_key_characters(&intended);
    // After a known key, the space is a valid separator.
    if !is_plausible || is_known(kind, key) {
        return None;
    }

    let fix = property.value.edit(0..rest_of_key.len(), "").map(|rest| Fix {
        safety: Safety::Unsafe,
        message: format!("write {intended}"),
        edits: vec![Edit { span: property.key.span().cover(rest.span), replacement: intended.clone() }],
    });
    let message = format!("there is a space after {key}, so this line does not set {intended}");
    let finding = Finding::at(Code::KL012, property.key.slice(), message)
        .label("read as the whole key")
        .help(format!(
            "Write the key as {intended}. A space ends the key, so Kafka sees an unknown key and ignores the line."
        ))
        .key(key)
        .fix_if(fix);
    Some(finding)
}

/// Returns `true` if `name` only has characters that are usual in keys. MirrorMaker has keys such as `a->b.enabled`.
fn has_only_key_characters(name: &str) -> bool {
    name.chars().all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || ".->".contains(c))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn variable_reference_is_the_whole_text() {
        assert!(is_variable_reference("${EXTRA_SETTING}"));
        assert!(is_variable_reference("$EXTRA_SETTING"));
        assert!(!is_variable_reference("${PREFIX}.id"));
    }
}
