//! Helpers for the spans of YAML files: finding the object around a span, and blanking spans out.

use crate::platform::kubernetes::objects::KubernetesObject;
use kraftlint_model::diff::node_inputs::InputFile;
use kraftlint_reading::source::Span;

/// Returns `true` if `span` is within the text of `object`.
pub(super) fn object_contains(object: &KubernetesObject, span: Span) -> bool {
    object.root.place().is_some_and(|whole| whole.contains(span))
}

/// Returns the YAML `file` with spaces in place of the `spans`, so that all other offsets and lines stay the same.
///
/// A span that defines an anchor is kept, because an alias elsewhere may use it.
pub(super) fn blank_spans(file: InputFile, spans: &[Span]) -> InputFile {
    let mut bytes = file.content.bytes().to_vec();
    for span in spans {
        let start = start_with_list_dash(bytes.get(..span.range().start).unwrap_or_default());
        let region = bytes.get_mut(start..span.range().end).unwrap_or_default();
        if defines_anchor(region) {
            continue;
        }
        for byte in region.iter_mut().filter(|byte| **byte != b'\n') {
            *byte = b' ';
        }
    }
    InputFile { content: file.content.with_text(&String::from_utf8_lossy(&bytes)), ..file }
}

/// Returns the offset at which a value starts, given the text `before` it. A list item starts at its dash.
fn start_with_list_dash(before: &[u8]) -> usize {
    match before.trim_ascii_end().strip_suffix(b"-") {
        // `---` separates documents.
        Some(before_dash) if !before_dash.ends_with(b"-") => before_dash.len(),
        _ => before.len(),
    }
}

/// Returns `true` if `yaml` contains `key: &anchor` or `- &anchor`.
fn defines_anchor(yaml: &[u8]) -> bool {
    yaml.windows(3).any(|window| matches!(window, [b':' | b'-', b' ', b'&']))
}

#[cfg(test)]
mod tests {
    use super::start_with_list_dash;

    #[test]
    fn includes_a_dash_but_no_document_separator() {
        assert_eq!(start_with_list_dash(b"a:\n- "), 3);
        assert_eq!(start_with_list_dash(b"---\n"), 4);
    }
}
