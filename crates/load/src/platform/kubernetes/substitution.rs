//! Recognises the placeholders that Flux, `envsubst`, an Argo CD plugin or a pipeline fills in before a manifest is applied.
//!
//! That step is often in another repository, so placeholders are recognised by their form alone: `${NAME}`, `$NAME`, `#{NAME}#`,
//! `<NAME>`, `__NAME__` or `NAME_PLACEHOLDER`. Their values are unknown, so they are replaced with holes.

use std::ops::Range;

use crate::shared::prelude::*;
use kraftlint_reading::jinja;
use kraftlint_reading::text::HOLE;

/// How far to search for the end of a placeholder. The limit keeps the scan of a text linear.
const MAX_PLACEHOLDER_LENGTH: usize = 256;

/// Variables that are assumed to be expanded inside the running pod, and so are never placeholders for a deployment tool.
const POD_VARIABLES: [&str; 3] = ["HOSTNAME", "POD_NAME", "POD_IP"];

struct Placeholder<'t> {
    /// The bytes of the whole placeholder, including its delimiters.
    range: Range<usize>,
    name: &'t str,
}

pub(super) fn has_placeholder(text: &str) -> bool {
    find_placeholder(text, 0).is_some()
}

/// Returns `true` if `text` has no template tag, `$`, hole or placeholder, so that it reaches Kubernetes as written.
pub(super) fn is_literal(text: &str) -> bool {
    !jinja::has_tags(text) && !text.contains(['$', HOLE]) && !has_placeholder(text)
}

/// Returns `true` if the first placeholder in `text` is called `name`, as in a variable with `name: ZONE` and `value: ${ZONE}`.
pub(super) fn is_first_placeholder(name: &str, text: &str) -> bool {
    find_placeholder(text, 0).is_some_and(|placeholder| placeholder.name == name)
}

/// Returns `value` with a hole for each template tag, and for each placeholder apart from [`POD_VARIABLES`].
pub(super) fn with_holes(value: &Text) -> Text {
    with_holes_except(&jinja::replace_tags_with_holes(value), |_| false)
}

/// Returns `value` with a hole for each placeholder, except for [`POD_VARIABLES`] and the names that `is_expanded_in_pod` accepts.
pub(super) fn with_holes_except(value: &Text, is_expanded_in_pod: impl Fn(&str) -> bool) -> Text {
    let mut result = Text::empty_at(value.place());
    let (mut copied_until, mut search_from) = (0, 0);
    while let Some(Placeholder { range, name }) = find_placeholder(value.as_str(), search_from) {
        search_from = range.end;
        if POD_VARIABLES.contains(&name) || is_expanded_in_pod(name) {
            continue;
        }
        result.push(value.slice().range(copied_until..range.start));
        result.push_hole(value.slice().range(range).span());
        copied_until = search_from;
    }
    // No placeholder was replaced.
    if copied_until == 0 {
        return value.clone();
    }

    result.push(value.slice().range(copied_until..value.as_str().len()));
    result
}

/// Returns `true` if `c` may occur in the name of a placeholder.
pub(super) fn is_name_char(c: char) -> bool {
    c.is_ascii_alphanumeric() || c == '_'
}

/// Returns the first placeholder in `text` that starts at or after the byte offset `from`.
fn find_placeholder(text: &str, from: usize) -> Option<Placeholder<'_>> {
    let mut is_inside_word = false;
    for (offset, c) in text.get(from..)?.char_indices() {
        let start = from + offset;
        let may_start_placeholder =
            matches!(c, '$' | '#' | '<' | '_') || (c.is_ascii_uppercase() && !is_inside_word);
        is_inside_word = is_name_char(c);
        if may_start_placeholder
            && let Some(Placeholder { range, name }) = leading_placeholder(text.get(start..)?)
        {
            return Some(Placeholder { range: start..start + range.end, name });
        }
    }
    None
}

/// Returns the placeholder that `text` starts with.
fn leading_placeholder(text: &str) -> Option<Placeholder<'_>> {
    let opener = ["${", "#{", "$", "<"].into_iter().find(|opener| text.starts_with(opener)).unwrap_or("");
    let after_opener = text.get(opener.len()..)?;
    let name_length =
        after_opener.chars().take(MAX_PLACEHOLDER_LENGTH).take_while(|c| is_name_char(*c)).count();
    let (name, after_name) = after_opener.split_at_checked(name_length)?;
    if !name.starts_with(|c: char| c.is_ascii_alphabetic() || c == '_') {
        return None;
    }

    let is_uppercase = name.contains(char::is_uppercase) && !name.contains(char::is_lowercase);
    // Kafka resolves `${file:/path:key}` with a config provider, whereas `${NAME:-default}` is shell syntax.
    let is_config_provider =
        after_name.strip_prefix(':').is_some_and(|path| !path.starts_with(['=', '-', '?', '+']));
    let is_marked_as_placeholder =
        (name.starts_with("__") && name.ends_with("__")) || name.contains("PLACEHOLDER");
    let end = match opener {
        "${" if !is_config_provider => offset_after(text, b'}')?,
        // Both `#{NAME}` and `#{NAME}#` are in use.
        "#{" => {
            let end = offset_after(text, b'}')?;
            if text.as_bytes().get(end) == Some(&b'#') { end + 1 } else { end }
        }
        // `<HOST>`, `<your-host>`, or `<path:secret/kafka#password>` for Argo CD's Vault plugin.
        "<" if is_uppercase || name == "path" || after_name.starts_with('-') => offset_after(text, b'>')?,
        "$" if is_uppercase => opener.len() + name_length,
        "" if is_uppercase && is_marked_as_placeholder => name_length,
        _ => return None,
    };
    Some(Placeholder { range: 0..end, name })
}

/// Returns the offset just after the first `closer` in `text`, if it is within [`MAX_PLACEHOLDER_LENGTH`] bytes.
fn offset_after(text: &str, closer: u8) -> Option<usize> {
    Some(text.bytes().take(MAX_PLACEHOLDER_LENGTH).position(|byte| byte == closer)? + 1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn recognises_placeholders_by_form() {
        for text in ["${zone:-a}", "$ZONE", "#{Zone}#", "<your-host>", "__ZONE__", "ZONE_PLACEHOLDER"] {
            assert!(has_placeholder(text), "{text}");
        }
        for text in ["${file:/etc/kafka:key}", "$(ZONE)", "$zone", "PLAINTEXT"] {
            assert!(!has_placeholder(text), "{text}");
        }
    }
}
