//! The values in a Secret of Kubernetes, which are secret whatever their keys are called.

use std::ops::Range;

use super::phrases::announces_block;
use kraftlint_knowledge::neighbour::variables::{may_hold_servers, relaxed_name};

/// Adds the values under `data` and `stringData` of each Secret in `text`.
pub(super) fn secrets(text: &str, out: &mut Vec<Range<usize>>) {
    if !text.contains("Secret") {
        return;
    }
    let mut start = 0;
    for document in text.split_inclusive("\n---") {
        let mut kinds = after_key(document, "kind");
        if kinds.any(|rest| rest.trim_start_matches(['"', '\'']).starts_with("Secret")) {
            let found = in_blocks(document).into_iter().chain(in_braces(document));
            out.extend(found.map(|range| start + range.start..start + range.end));
        }
        start += document.len();
    }
}

/// The rest of `text` behind each `key:` that is not commented out.
fn after_key<'t>(text: &'t str, key: &'t str) -> impl Iterator<Item = &'t str> {
    text.match_indices(key).filter_map(move |(at, _)| {
        text.get(..at).filter(|before| !before.trim_end_matches(' ').ends_with('#'))?;
        let rest = text.get(at + key.len()..)?.trim_start_matches(['"', '\'', ' ']);
        Some(rest.strip_prefix(':')?.trim_start())
    })
}

/// `data: { … }` as a whole, also in JSON.
fn in_braces(text: &str) -> Vec<Range<usize>> {
    let mut found: Vec<Range<usize>> = Vec::new();
    for key in ["data", "stringData"] {
        let mut end = 0;
        for rest in after_key(text, key).filter(|rest| rest.starts_with('{')) {
            let start = text.len() - rest.len();
            let is_own_key = text
                .get(..start)
                .and_then(|before| before.rfind(key))
                .is_some_and(|at| !text.get(..at).unwrap_or("").ends_with(char::is_alphabetic));
            if is_own_key && start >= end {
                end = start + braces_length(rest);
                found.push(start..end);
            }
        }
    }
    found
}

/// Up to the brace that closes the first one; everything if there is none.
fn braces_length(text: &str) -> usize {
    let (mut depth, mut quote, mut is_escaped) = (0, None, false);
    let last = text.bytes().position(|byte| {
        match (byte, quote) {
            _ if is_escaped => is_escaped = false,
            (b'\\', Some(b'"')) => is_escaped = true,
            (b'"' | b'\'', None) => quote = Some(byte),
            (_, Some(open)) if open == byte => quote = None,
            (b'{', None) => depth += 1,
            (b'}', None) => depth -= 1,
            _ => {}
        }
        depth == 0
    });
    last.map_or(text.len(), |last| last + 1)
}

/// The values and comments on the lines below `data:`.
fn in_blocks(text: &str) -> Vec<Range<usize>> {
    let mut values = Vec::new();
    // The columns of `data:` and of the keys below it.
    let (mut data, mut keys): (Option<usize>, Option<usize>) = (None, None);
    let mut at = 0;
    for whole in text.split_inclusive('\n') {
        let (start, line) = (at, whole.trim_end());
        at += whole.len();
        let body = line.trim_start_matches([' ', '\u{feff}']);
        let column = line.len() - body.len();
        let rest = |part: &str| start + line.len() - part.len()..start + line.len();
        let pair = body.trim_start_matches("- ").split_once(':');
        let pair = pair.map(|(key, value)| (key.trim_matches(['"', '\'', ' ']), value.trim_start()));

        if body.is_empty() || body.starts_with('#') {
            values.extend(data.map(|_| rest(body)));
        } else if data.is_some_and(|data| column > data) {
            // A line that is indented deeper than the keys continues a value.
            let has_key = pair.is_some() && column <= *keys.get_or_insert(column);
            let pair = if has_key { pair } else { None };
            match pair {
                Some((key, value)) if is_open(key) && !value.contains(['@', '#']) => {}
                Some((_, value)) if announces_block(value) => {}
                Some((_, value)) => values.push(rest(value)),
                None => values.push(rest(body)),
            }
        } else {
            let value = pair.filter(|(key, _)| matches!(*key, "data" | "stringData"));
            values.extend(value.map(|(_, value)| rest(value)));
            (data, keys) = (value.map(|_| column), None);
        }
    }
    values
}

/// Findings are about these, and they let nobody in.
fn is_open(key: &str) -> bool {
    may_hold_servers(key) || ["protocol", "mechanism"].iter().any(|end| relaxed_name(key).ends_with(end))
}

#[cfg(test)]
mod tests {
    use crate::base::diagnostic::mask::mask_lines;

    #[test]
    fn hides_every_value_of_a_secret() {
        for (text, masked) in [
            ("kind: Secret\ndata:\n  a: bc\ntype: x\n", "kind: Secret\ndata:\n  a: **\ntype: x\n"),
            (
                "stringData:\r\n  a: |\r\n    b: c\r\nkind: Secret\r\n",
                "stringData:\r\n  a: |\r\n    ****\r\nkind: Secret\r\n",
            ),
            (
                r#"{"kind":"Secret","metadata":{},"data":{"a":"}b"},"c":1}"#,
                r#"{"kind":"Secret","metadata":{},"data":**********,"c":1}"#,
            ),
            ("kind: Secret\ndata: {\n  brokers: a, b: c }", "kind: Secret\ndata: *\n********************"),
            (
                "kind: Secret\ndata:\n# a: b\n  brokers: a # b",
                "kind: Secret\ndata:\n******\n  brokers: *****",
            ),
            ("kind: Secret\ndata:\n  brokers: a:b@c:1", "kind: Secret\ndata:\n  brokers: *******"),
            ("kind: Secret\ndata: {a: b}", "kind: Secret\ndata: ******"),
            (
                "kind: Secret\nstringData:\n  KAFKA_BROKERS: a:1\n",
                "kind: Secret\nstringData:\n  KAFKA_BROKERS: a:1\n",
            ),
            (
                "kind: Secret\n---\nkind: ConfigMap\ndata:\n  a: b\n",
                "kind: Secret\n---\nkind: ConfigMap\ndata:\n  a: b\n",
            ),
        ] {
            assert_eq!(mask_lines(text), masked);
        }
    }
}
