//! Finds what the parser accepts but Compose rejects, mostly in its YAML library, go-yaml.
//!
//! Each submodule checks one kind of construct. This file has the helpers with which they report problems.

pub(super) mod anchors;
pub(super) mod documents;
mod duplicates;
pub(super) mod keys;
pub(super) mod tabs;
pub(super) mod tags;

use super::problem::YamlProblem;
use super::{YamlTree, scan};
use crate::source::Span;

/// Records that Compose rejects the text at `span`.
fn refuse(tree: &mut YamlTree, span: Span, message: impl Into<String>) {
    let span = widen_if_empty(tree, span);
    tree.problems.push(YamlProblem::Refused { span, message: message.into(), is_tab: false });
}

/// Returns the problem for a node at `span` that go-yaml parses but cannot decode.
fn undecodable(tree: &YamlTree, span: Span, message: impl Into<String>) -> YamlProblem {
    YamlProblem::Undecodable { span: widen_if_empty(tree, span), message: message.into() }
}

/// Returns `span`, or the character before it if it is empty, so that a finding has something to underline.
fn widen_if_empty(tree: &YamlTree, span: Span) -> Span {
    if !span.is_empty() {
        return span;
    }
    let before = tree.source.get(..span.start as usize).unwrap_or_default();
    let width = before.chars().next_back().map_or(0, char::len_utf8);
    Span::new(span.file, before.len() - width..before.len())
}

/// Returns the part of `span` that is on its first line, without trailing spaces and tabs.
fn first_line_span(tree: &YamlTree, span: Span) -> Span {
    let text = tree.source.get(span.range()).unwrap_or_default();
    let length = scan::first_line(text).trim_end_matches([' ', '\t']).len();
    Span { end: span.start + u32::try_from(length).unwrap_or(0), ..span }
}
