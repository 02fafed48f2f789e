//! The parts of a manifest that Flux, `envsubst`, a plugin of Argo CD or a pipeline fills in before it is
//! applied. That step is often in another repository, so the form of such a part has to be sign enough.

use std::ops::Range;

use crate::shared::prelude::*;
use kraftlint_reading::jinja;
use kraftlint_reading::text::HOLE;

/// No part is longer, which keeps the search linear.
const LONGEST: usize = 256;

struct Part<'t> {
    range: Range<usize>,
    name: &'t str,
}

pub(super) fn is_in(text: &str) -> bool {
    next(text, 0).is_some()
}

/// Does neither Helm, Flux nor `envsubst` fill in a part of it?
pub(super) fn is_plain(text: &str) -> bool {
    !jinja::has_tags(text) && !text.contains(['$', HOLE]) && !is_in(text)
}

/// With a hole for each such part, and for each tag of a template.
pub(super) fn with_holes(value: &Text) -> Text {
    in_pod(&jinja::with_holes(value), |_| false)
}

/// With a hole for each such part whose name is not the pod's own. Those are meant for the running pod.
pub(super) fn in_pod(value: &Text, is_own: impl Fn(&str) -> bool) -> Text {
    let mut out = Text::at(value.place());
    let (mut done, mut at) = (0, 0);
    while let Some(Part { range, name }) = next(value.as_str(), at) {
        at = range.end;
        if ["HOSTNAME", "POD_NAME", "POD_IP"].contains(&name) || is_own(name) {
            continue;
        }
        out.push(value.slice().range(done..range.start));
        out.push_hole(value.slice().range(range).span());
        done = at;
    }
    if done == 0 {
        return value.clone();
    }

    out.push(value.slice().range(done..value.as_str().len()));
    out
}

/// `name: ZONE` with `value: ${ZONE}`: the name is one of the step before.
pub(super) fn passes_on(name: &str, value: &str) -> bool {
    next(value, 0).is_some_and(|part| part.name == name)
}

pub(super) fn is_in_name(c: char) -> bool {
    c.is_ascii_alphanumeric() || c == '_'
}

fn next(text: &str, from: usize) -> Option<Part<'_>> {
    let mut is_in_word = false;
    for (at, c) in text.get(from..)?.char_indices() {
        let start = from + at;
        let may_start = matches!(c, '$' | '#' | '<' | '_') || (c.is_ascii_uppercase() && !is_in_word);
        is_in_word = is_in_name(c);
        if may_start && let Some(Part { range, name }) = at_start(text.get(start..)?) {
            return Some(Part { range: start..start + range.end, name });
        }
    }
    None
}

fn at_start(text: &str) -> Option<Part<'_>> {
    let through = |close: u8| Some(text.bytes().take(LONGEST).position(|byte| byte == close)? + 1);
    let sign = ["${", "#{", "$", "<"].into_iter().find(|sign| text.starts_with(sign)).unwrap_or("");
    let rest = text.get(sign.len()..)?;
    let length = rest.chars().take(LONGEST).take_while(|c| is_in_name(*c)).count();
    let (name, after) = rest.split_at_checked(length)?;
    if !name.starts_with(|c: char| c.is_ascii_alphabetic() || c == '_') {
        return None;
    }

    let is_constant = name.contains(char::is_uppercase) && !name.contains(char::is_lowercase);
    let is_for_provider = after.strip_prefix(':').is_some_and(|path| !path.starts_with(['=', '-', '?', '+']));
    let is_marked = (name.starts_with("__") && name.ends_with("__")) || name.contains("PLACEHOLDER");
    let end = match sign {
        "${" if !is_for_provider => through(b'}')?,
        "#{" => through(b'}').map(|end| end + usize::from(text.as_bytes().get(end) == Some(&b'#')))?,
        "<" if is_constant || name == "path" || after.starts_with('-') => through(b'>')?,
        "$" if is_constant => sign.len() + length,
        "" if is_constant && is_marked => length,
        _ => return None,
    };
    Some(Part { range: 0..end, name })
}
