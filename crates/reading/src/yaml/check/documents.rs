//! Checks the structure of documents: their root, their `%YAML` directive, and the markers `---` and `...`.

use std::ops::Range;

use granit_parser::YamlVersion;

use super::{first_line_span, refuse};
use crate::source::{Span, without_byte_order_mark};
use crate::yaml::YamlTree;
use crate::yaml::node::{IndexRange, NodeId};
use crate::yaml::problem::YamlProblem;

const END_MARKER: &str = "...";

/// Reports a document whose `root` is not a mapping, which Compose requires. An empty document is reported at
/// `document_start`, its `---`.
pub(in crate::yaml) fn check_root(tree: &mut YamlTree, root: NodeId, document_start: Span) {
    // An alias without a target is reported separately.
    if tree.resolve(root).is_none_or(|id| tree.is_mapping(id)) {
        return;
    }
    if tree.is_empty_value(root) {
        refuse(tree, document_start, "the document is empty; every `---` must be followed by a mapping");
    } else {
        refuse(tree, first_line_span(tree, tree.span(root)), "the document is not a mapping");
    }
}

/// Reports a `%YAML` directive whose `version` is not 1.1. `preamble` is the text before the document, which contains the directive.
pub(in crate::yaml) fn check_version(tree: &mut YamlTree, preamble: IndexRange, version: YamlVersion) {
    if version == YamlVersion::new(1, 1) {
        return;
    }

    let text = preamble.substring(&tree.source);
    let from_directive = text.rfind("%YAML").and_then(|start| text.get(start..)).unwrap_or_default();
    let directive = from_directive.split(['\r', '\n', '#']).next().unwrap_or_default().trim_end();
    let start = preamble.end as usize - from_directive.len();
    let span = Span::new(tree.file, start..start + directive.len());

    let message = format!(
        "the file declares YAML {}.{}, but Compose only reads YAML 1.1",
        version.major, version.minor
    );
    refuse(tree, span, message);
}

/// Reports that the document at offset `start` follows a `...` without a `---` of its own.
pub(in crate::yaml) fn report_missing_start_marker(tree: &mut YamlTree, start: usize) {
    let rest = tree.source.get(start..).unwrap_or_default();
    let width = rest.chars().next().map_or(0, char::len_utf8);
    report_syntax_error(tree, start..start + width, "a document after `...` must start with `---`");
}

/// Reports a `...`, which ends a document, before the first document has started.
pub(in crate::yaml) fn check_leading_end_marker(tree: &mut YamlTree) {
    let Some((start, line)) = first_content_line(&tree.source) else { return };
    let Some(rest) = line.strip_prefix(END_MARKER) else { return };
    if rest.is_empty() || rest.starts_with([' ', '\t', '\r', '\n']) {
        let message = "there is nothing before this `...`, which ends a document";
        report_syntax_error(tree, start..start + END_MARKER.len(), message);
    }
}

/// Returns the offset and text of the first line that is neither blank nor a comment.
fn first_content_line(source: &str) -> Option<(usize, &str)> {
    let body = without_byte_order_mark(source);
    let mut start = source.len() - body.len();
    for line in body.split_inclusive(['\r', '\n']) {
        let content = line.trim_start_matches([' ', '\t']).trim_end_matches(['\r', '\n']);
        if !content.is_empty() && !content.starts_with('#') {
            return Some((start, line));
        }
        start += line.len();
    }
    None
}

fn report_syntax_error(tree: &mut YamlTree, range: Range<usize>, message: &str) {
    let span = Span::new(tree.file, range);
    tree.problems.push(YamlProblem::Syntax {
        span,
        message: message.to_owned(),
        inside: None,
        stops_libyaml: true,
    });
}
