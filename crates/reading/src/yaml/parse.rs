//! Reads a file as YAML, in several tries if needed.

use std::borrow::Cow;

use super::load::{Hidden, Loader, What, odd_characters};
use super::{Problem, Tree, check};
use crate::hash::HashMap;
use crate::sort::Order as _;
use crate::source::{Content, FileId, Span, Utf16};
use arcstr::ArcStr;
use granit_parser::Parser;

/// How many bytes [`load`] may read again in total when it retries.
const READ_AGAIN: usize = 16 * 1024 * 1024;

/// The number of events that the parser produces for `source`, or `None` if it finds an error. This is the cost
/// of parsing alone, for the benchmark, which needs the parser as it is compiled here.
pub fn count_events(source: &str) -> Option<usize> {
    Parser::new_from_str(source).try_fold(0, |n: usize, event| event.ok().map(|_| n + 1))
}

/// Parses `source`, which should be text, as YAML. It never fails: see [`Tree::problems`]. Looking for comments
/// takes time even if there are none, so [`Tree::comments`] only has them `with_comments`.
pub fn parse(file: FileId, source: &Content, with_comments: bool) -> Tree {
    let mut tree;
    match source {
        Content::Text(text) | Content::Utf16(text, Utf16 { has_mark: true, .. }) => {
            tree = empty(file, text.clone());
            load(text, with_comments, &mut tree);
        }
        Content::Utf16(..) => {
            tree = empty(file, "".into());
            let message = "this is UTF-16 text without a byte order mark; save it as UTF-8";
            let span = Span::new(file, 0..1);
            tree.problems.push(Problem::Syntax { span, message: message.to_owned(), inside: None });
        }
        Content::Bytes(bytes) => {
            tree = empty(file, "".into());
            let error = std::str::from_utf8(bytes).err();
            let fault = error.map(|e| e.valid_up_to()..e.valid_up_to() + e.error_len().unwrap_or(1));
            let span = Span::new(file, fault.unwrap_or_default());
            let message = "this is not UTF-8 text".to_owned();
            tree.problems.push(Problem::Syntax { span, message, inside: None });
        }
    }
    let mut problems = std::mem::take(&mut tree.problems);
    problems.order_by_key(|problem| tree.place(problem).start as usize);
    tree.problems = problems;
    tree.comments.order();
    tree
}

fn empty(file: FileId, source: ArcStr) -> Tree {
    Tree {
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
fn load(source: &str, with_comments: bool, tree: &mut Tree) {
    let is_ascii = tree.is_ascii;
    let mut seen = odd_characters(source, is_ascii);
    let has_odd = matches!(seen, Cow::Owned(_));
    let mut hidden: Vec<Hidden> = Vec::new();
    let mut again = (READ_AGAIN / source.len().max(1) + 2).min(256);
    while let Some(next) =
        Loader::new(source, is_ascii, has_odd, &hidden, tree).run(&seen, with_comments, again > 0)
    {
        again = again.saturating_sub(1);
        let mut bytes = seen.into_owned().into_bytes();
        next.hide(bytes.get_mut(next.range.clone()).unwrap_or_default());
        // Only single-byte characters were replaced by others, or whole comments.
        seen = Cow::Owned(String::from_utf8(bytes).unwrap_or_default());
        hidden.push(next);
        *tree = empty(tree.file, tree.source.clone());
    }
    let comments = hidden.into_iter().filter(|h| with_comments && h.what == What::Comment);
    tree.comments.extend(comments.map(|h| Span::new(tree.file, h.range)));
    check::leading_end(tree, source);
}
