//! Parses a file into a [`YamlTree`], and retries where the parser is stricter than Compose's YAML library, go-yaml.

use granit_parser::Parser;

use super::builder::{ParseAttempt, TreeBuilder};
use super::patches::{PatchKind, PatchedSource};
use super::problem::YamlProblem;
use super::{YamlTree, check};
use crate::sort::StableSort as _;
use crate::source::{FileContent, FileId, Span};

/// Roughly how many bytes all retries for one file may parse together.
const RETRY_BUDGET_BYTES: usize = 16 * 1024 * 1024;
/// The number of retries that even the largest file gets.
const MIN_RETRIES: usize = 2;
const MAX_RETRIES: usize = 256;

/// Parses `source` as YAML. This never fails: errors are recorded in [`YamlTree::problems`].
///
/// [`YamlTree::comments`] is only filled if `with_comments` is set, because looking for comments takes time even
/// if there are none.
pub fn parse(file: FileId, source: &FileContent, with_comments: bool) -> YamlTree {
    if let Some(problem) = encoding_problem(file, source) {
        return YamlTree { problems: vec![problem], ..YamlTree::empty(file, "".into()) };
    }

    let mut tree = YamlTree::empty(file, source.text.clone());
    build_with_retries(&mut tree, &source.text, with_comments);
    check::documents::check_leading_end_marker(&mut tree);

    let mut problems = std::mem::take(&mut tree.problems);
    problems.order_by_key(|problem| tree.problem_span(problem).start as usize);
    tree.problems = problems;
    tree.comments.order();
    tree
}

/// Returns the number of events that the parser produces for `source`, or `None` if it finds an error.
///
/// The benchmark uses this to measure the parser alone, as it is compiled in this package.
pub fn count_events(source: &str) -> Option<usize> {
    Parser::new_from_str(source).try_fold(0, |count: usize, event| event.ok().map(|_| count + 1))
}

/// Returns the syntax error for a file that is not text, and so cannot be parsed at all.
fn encoding_problem(file: FileId, source: &FileContent) -> Option<YamlProblem> {
    if source.looks_like_unmarked_utf16() {
        return Some(YamlProblem::Syntax {
            span: Span::new(file, 0..0),
            message: "it contains NUL bytes; probably UTF-16 without a byte order mark".to_owned(),
            inside: None,
            stops_libyaml: true,
        });
    }
    if source.is_binary() {
        let first_invalid = source.first_invalid_byte().unwrap_or_default();
        return Some(YamlProblem::Syntax {
            span: Span::new(file, first_invalid),
            message: "this is not UTF-8 text".to_owned(),
            inside: None,
            // The callers that emulate libyaml report an invalid encoding themselves.
            stops_libyaml: false,
        });
    }
    None
}

/// Fills `tree` from `source`. Whenever the parser stops at something that go-yaml accepts, such as `"it\'s"`,
/// that part is patched and parsing starts over.
fn build_with_retries(tree: &mut YamlTree, source: &str, with_comments: bool) {
    let mut input = PatchedSource::new(source, tree.is_ascii);
    let mut retries_left = (RETRY_BUDGET_BYTES / source.len().max(1) + MIN_RETRIES).min(MAX_RETRIES);
    loop {
        let attempt = ParseAttempt { input: &input, with_comments, may_retry: retries_left > 0 };
        let Err(patch) = TreeBuilder::new(source, attempt, tree).build() else { break };
        retries_left = retries_left.saturating_sub(1);
        input.apply(patch);
        *tree = YamlTree::empty(tree.file, tree.source.clone());
    }

    if with_comments {
        // The parser never saw the comments that were patched out.
        let comments = input.patches.into_iter().filter(|patch| patch.kind == PatchKind::UnseparatedComment);
        tree.comments.extend(comments.map(|patch| Span::new(tree.file, patch.range)));
    }
}
