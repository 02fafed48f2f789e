//! Reads a file as YAML, in several tries if needed.

use std::borrow::Cow;
use std::ops::Range;

use super::load::{HiddenKind, HiddenSource, TreeBuilder, odd_characters};
use super::{YamlProblem, YamlTree, check};
use crate::hash::HashMap;
use crate::sort::StableSort as _;
use crate::source::{FileContent, FileId, Span};
use arcstr::ArcStr;
use granit_parser::Parser;

/// How many bytes [`load`] may read again in total when it retries.
const READ_AGAIN: usize = 16 * 1024 * 1024;

/// The number of events that the parser produces for `source`, or `None` if it finds an error. This is the cost
/// of parsing alone, for the benchmark, which needs the parser as it is compiled here.
pub fn count_events(source: &str) -> Option<usize> {
    Parser::new_from_str(source).try_fold(0, |n: usize, event| event.ok().map(|_| n + 1))
}

/// Parses `source`, which should be text, as YAML. It never fails: see [`YamlTree::problems`]. Looking for comments
/// takes time even if there are none, so [`YamlTree::comments`] only has them `with_comments`.
pub fn parse(file: FileId, source: &FileContent, with_comments: bool) -> YamlTree {
    if source.is_full_of_nuls() {
        return refused(file, 0..0, "it contains NUL bytes; probably UTF-16 without a byte order mark", true);
    }
    if source.is_binary() {
        // The callers that stand for libyaml report the encoding themselves.
        return refused(file, source.first_invalid().unwrap_or_default(), "this is not UTF-8 text", false);
    }

    let mut tree = empty(file, source.text.clone());
    load(&source.text, with_comments, &mut tree);
    let mut problems = std::mem::take(&mut tree.problems);
    problems.order_by_key(|problem| tree.place(problem).start as usize);
    tree.problems = problems;
    tree.comments.order();
    tree
}

fn refused(file: FileId, place: Range<usize>, message: &str, stops_libyaml: bool) -> YamlTree {
    let problem = YamlProblem::Syntax {
        span: Span::new(file, place),
        message: message.to_owned(),
        inside: None,
        stops_libyaml,
    };
    YamlTree { problems: vec![problem], ..empty(file, "".into()) }
}

fn empty(file: FileId, source: ArcStr) -> YamlTree {
    YamlTree {
        file,
        nodes: Vec::with_capacity(source.len() / 10),
        items: Vec::with_capacity(16),
        pairs: Vec::with_capacity(source.len() / 20),
        is_ascii: source.is_ascii(),
        has_braces: std::sync::OnceLock::new(),
        source,
        decoded: String::new(),
        properties: Vec::new(),
        sorted: HashMap::default(),
        documents: Vec::new(),
        problems: Vec::new(),
        comments: Vec::new(),
    }
}

/// The parser is stricter than go-yaml about a few things that occur in real files. When it stops at one of
/// them, it starts again with a harmless replacement of the same length. All spans stay valid, and strings are
/// decoded from the real source.
fn load(source: &str, with_comments: bool, tree: &mut YamlTree) {
    let is_ascii = tree.is_ascii;
    let mut seen = odd_characters(source, is_ascii);
    let has_odd = matches!(seen, Cow::Owned(_));
    let mut hidden: Vec<HiddenSource> = Vec::new();
    let mut again = (READ_AGAIN / source.len().max(1) + 2).min(256);
    while let Some(next) =
        TreeBuilder::new(source, is_ascii, has_odd, &hidden, tree).run(&seen, with_comments, again > 0)
    {
        again = again.saturating_sub(1);
        let mut bytes = seen.into_owned().into_bytes();
        next.hide(bytes.get_mut(next.range.clone()).unwrap_or_default());
        // Only single-byte characters were replaced by others, or whole comments.
        seen = Cow::Owned(String::from_utf8(bytes).unwrap_or_default());
        hidden.push(next);
        *tree = empty(tree.file, tree.source.clone());
    }
    let comments = hidden.into_iter().filter(|h| with_comments && h.what == HiddenKind::Comment);
    tree.comments.extend(comments.map(|h| Span::new(tree.file, h.range)));
    check::leading_end(tree, source);
}
