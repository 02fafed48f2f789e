//! Finds the tabs that the parser accepts but go-yaml rejects: at the start of a line, and after the `-` of a list item.

use crate::source::Span;
use crate::yaml::YamlTree;
use crate::yaml::node::{IndexRange, NodeId, NodeShape, YamlStyle};
use crate::yaml::problem::YamlProblem;

/// The first tab of a line, if only spaces come before it.
#[derive(Clone, Copy)]
struct LeadingTab {
    line_start: usize,
    offset: usize,
}

/// Reports lines that start with a tab, outside quotes, block scalars and brackets. For comments, [`may_indent_comment`] decides.
/// A file with a syntax error is not checked.
pub(in crate::yaml) fn check_leading_tabs(tree: &mut YamlTree) {
    let source = tree.source.as_bytes();
    if memchr::memchr(b'\t', source).is_none()
        || tree.problems.iter().any(|problem| matches!(problem, YamlProblem::Syntax { .. }))
    {
        return;
    }

    let exempt_spans = spans_that_allow_tabs(tree);
    let mut problems = Vec::new();
    for tab in leading_tabs(source) {
        let span = Span::new(tree.file, tab.offset..tab.offset + 1);
        if !is_inside_any(&exempt_spans, span) && is_rejected(tree, tab) {
            problems.push(refused_tab(span, "there is a tab at the start of a line; use spaces"));
        }
    }
    tree.problems.append(&mut problems);
}

/// Reports a tab after the `-` of any of the `items` of a block sequence.
pub(in crate::yaml) fn check_tabs_after_dashes(tree: &mut YamlTree, items: IndexRange) {
    for item in items.slice(&tree.items) {
        if let Some(offset) = tab_after_dash(tree, *item) {
            let span = Span::new(tree.file, offset..offset + 1);
            tree.problems.push(refused_tab(span, "there is a tab after the `-`; use a space"));
        }
    }
}

fn refused_tab(span: Span, message: &str) -> YamlProblem {
    YamlProblem::Refused { span, message: message.to_owned(), is_tab: true }
}

fn leading_tabs(source: &[u8]) -> Vec<LeadingTab> {
    let mut tabs = Vec::new();
    let mut line_start = 0;
    let mut has_only_spaces = true;
    for (offset, byte) in source.iter().enumerate() {
        match byte {
            b'\r' | b'\n' => {
                line_start = offset + 1;
                has_only_spaces = true;
            }
            b' ' => {}
            b'\t' if has_only_spaces => {
                has_only_spaces = false;
                tabs.push(LeadingTab { line_start, offset });
            }
            _ => has_only_spaces = false,
        }
    }
    tabs
}

/// Returns the spans of the outermost quoted scalars, block scalars and flow collections, in file order.
fn spans_that_allow_tabs(tree: &YamlTree) -> Vec<Span> {
    let mut spans: Vec<Span> = Vec::new();
    for (index, node) in tree.nodes.iter().enumerate() {
        let id = NodeId::from_index(index);
        let is_quoted_or_block =
            matches!(node.shape, NodeShape::Scalar { style, .. } if style != YamlStyle::Plain);
        if (is_quoted_or_block || tree.is_flow(id))
            && spans.last().is_none_or(|last| last.end <= node.range.start)
        {
            spans.push(tree.span(id));
        }
    }
    spans
}

/// Returns `true` if one of the sorted, disjoint `spans` contains `inner`.
fn is_inside_any(spans: &[Span], inner: Span) -> bool {
    let candidate = spans.partition_point(|span| span.start <= inner.start).checked_sub(1);
    candidate.and_then(|i| spans.get(i)).is_some_and(|span| span.contains(inner))
}

/// Returns `true` if go-yaml rejects `tab`, which is outside quotes, block scalars and brackets.
fn is_rejected(tree: &YamlTree, tab: LeadingTab) -> bool {
    let source = tree.source.as_bytes();
    let is_comment = source.get(skip_blanks(source, tab.offset, source.len())) == Some(&b'#');
    if is_comment { !may_indent_comment(tree, tab) } else { tab.offset == tab.line_start }
}

/// Returns `true` if go-yaml accepts `tab` before a comment. It does so if there is no text above, below another comment,
/// and below a plain scalar if the tab is indented enough to continue that scalar. Elsewhere, go-yaml expects a token.
fn may_indent_comment(tree: &YamlTree, tab: LeadingTab) -> bool {
    let source = tree.source.as_bytes();
    let text_above = source.get(..tab.line_start).unwrap_or_default().trim_ascii_end();
    let from_line_above = source.get(line_start(source, text_above.len())..).unwrap_or_default();
    if text_above.is_empty() || from_line_above.trim_ascii_start().starts_with(b"#") {
        return true;
    }

    let nodes_above = tree.nodes.partition_point(|node| (node.range.start as usize) < tab.line_start);
    let Some(previous) = nodes_above.checked_sub(1).and_then(|i| tree.nodes.get(i)) else { return true };
    let scalar = previous.range.to_range();
    let text_between = source.get(scalar.end..tab.line_start).unwrap_or_default();
    if !previous.is_plain_scalar() || scalar.is_empty() || !text_between.iter().all(u8::is_ascii_whitespace) {
        return false;
    }
    tab.offset - tab.line_start > parent_column(source, scalar.start)
}

/// Returns the column of the key or `-` that the scalar at `scalar_start` belongs to. That is 2 for the `b` in both
/// `- a: b` and `- - b`. If the scalar starts its line, returns its own column.
fn parent_column(source: &[u8], scalar_start: usize) -> usize {
    let line = line_start(source, scalar_start);
    let mut token = skip_blanks(source, line, scalar_start);
    let mut last_dash = None;
    while token < scalar_start && source.get(token) == Some(&b'-') && is_blank_at(source, token + 1) {
        last_dash = Some(token);
        token = skip_blanks(source, token + 1, scalar_start);
    }

    let has_key = token < scalar_start;
    let parent = if has_key { token } else { last_dash.unwrap_or(token) };
    parent - line
}

/// Returns the offset of the first tab between a list `item` and its `-`.
fn tab_after_dash(tree: &YamlTree, item: NodeId) -> Option<usize> {
    let source = tree.source.as_bytes();
    let range = tree.node(item).range;
    let properties = tree.properties(item);
    let property_starts =
        [properties.tag, properties.anchor].into_iter().flatten().map(|property| property.start);
    let item_start = property_starts.fold(range.start, u32::min) as usize;

    let mut blanks_start = item_start;
    while blanks_start > 0 && is_blank_at(source, blanks_start - 1) {
        blanks_start -= 1;
    }
    if source.get(blanks_start.checked_sub(1)?) != Some(&b'-') {
        return None;
    }

    // An empty item is directly after its `-`, so the blanks follow it.
    let blanks_end =
        if range.is_empty() { skip_blanks(source, item_start, source.len()) } else { item_start };
    (blanks_start..blanks_end).find(|i| source.get(*i) == Some(&b'\t'))
}

/// Returns the start of the line that contains `offset`.
fn line_start(source: &[u8], offset: usize) -> usize {
    let before = source.get(..offset).unwrap_or_default();
    before.iter().rposition(|byte| matches!(byte, b'\r' | b'\n')).map_or(0, |line_break| line_break + 1)
}

/// Returns the first offset from `start` on that has no space or tab, or `limit` if there is none before it.
fn skip_blanks(source: &[u8], start: usize, limit: usize) -> usize {
    (start..limit).find(|i| !is_blank_at(source, *i)).unwrap_or(limit)
}

fn is_blank_at(source: &[u8], offset: usize) -> bool {
    matches!(source.get(offset), Some(b' ' | b'\t'))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_scalar_belongs_to_its_key_or_last_dash() {
        assert_eq!(parent_column(b"- a: b", 5), 2);
        assert_eq!(parent_column(b"- - b", 4), 2);
        assert_eq!(parent_column(b"a:\n   b", 6), 3);
    }
}
