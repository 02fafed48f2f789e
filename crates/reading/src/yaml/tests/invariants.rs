//! Assertions that must hold for the tree of any input, valid or not.

use super::*;

/// Parses `source`, and asserts that the spans of its problems, comments and nodes are consistent with it.
pub(super) fn assert_invariants(source: &str) {
    let mut tree = read(source);
    let comments = std::mem::take(&mut tree.comments);
    let without_comments = parse(FileId(0), &FileContent::utf8(source), false);
    assert_eq!(format!("{without_comments:?}"), format!("{tree:?}"), "comments change nothing else");

    for problem in tree.problems() {
        assert_problem_has_span(source, &tree, problem);
    }
    for comment in comments {
        assert!(source_at(source, comment).starts_with('#'));
    }
    for id in all_nodes(&tree) {
        assert_node_matches_source(source, &tree, id);
    }
}

fn assert_problem_has_span(source: &str, tree: &YamlTree, problem: &YamlProblem) {
    let marked = source_at(source, tree.problem_span(problem));
    // A duplicate key may itself be missing, and then has an empty span.
    let may_be_empty = matches!(problem, YamlProblem::DuplicateKey { .. });
    assert!(may_be_empty || !marked.is_empty(), "{problem:?} of {source:?} has no place");
    if let YamlProblem::Syntax { inside: Some(inside), .. } = problem {
        assert!(source.get(inside.range()).is_some(), "{problem:?} of {source:?} is out of bounds");
    }
}

fn assert_node_matches_source(source: &str, tree: &YamlTree, id: NodeId) {
    let span = tree.span(id);
    let written = source_at(source, span);
    let is_inside = |child: &NodeId| span.contains(tree.span(*child));
    match tree.kind(id) {
        YamlKind::Sequence(items) => assert!(items.iter().all(is_inside), "{source:?}: {written:?}"),
        YamlKind::Mapping(pairs) => {
            assert!(
                pairs.iter().all(|(key, value)| is_inside(key) && is_inside(value)),
                "{source:?}: {written:?}"
            );
        }
        YamlKind::Alias(target) => {
            assert!(written.starts_with('*'));
            assert!(target.is_none_or(|target| !matches!(tree.kind(target), YamlKind::Alias(_))));
        }
        YamlKind::Scalar(string) => {
            assert_eq!(tree.str(id), Some(string));
            assert!(is_written_in_style(written, tree.style(id).unwrap()), "{source:?}: {written:?}");
            let text = tree.text(id).unwrap();
            assert_eq!((text.as_str(), text.place()), (string, span), "{source:?}");
            assert_characters_lead_to_source(source, &text);
        }
    }
}

/// Returns `true` if the scalar `written` has the quotes or the header of `style`.
fn is_written_in_style(written: &str, style: YamlStyle) -> bool {
    let is_quoted_with =
        |quote: char| written.len() > 1 && written.starts_with(quote) && written.ends_with(quote);
    match style {
        YamlStyle::Plain => true,
        YamlStyle::Single => is_quoted_with('\''),
        YamlStyle::Double => is_quoted_with('"'),
        YamlStyle::Literal => written.starts_with('|'),
        YamlStyle::Folded => written.starts_with('>'),
    }
}

/// Asserts that each character of a scalar's `text` has a span inside the scalar, and that an edit replaces just that character.
fn assert_characters_lead_to_source(source: &str, text: &crate::text::Text) {
    let written = source_at(source, text.place());
    // A scalar that cannot be decoded piece by piece becomes a single piece. The known cases are a comment after a tab in
    // the middle of a plain scalar, which go-yaml rejects, and a key with invisible characters.
    let may_be_one_piece = source.contains(['\t', '\u{feff}']) || written.chars().count() < 3;

    for (start, character) in text.as_str().char_indices() {
        let range = start..start + character.len_utf8();
        let span = text.slice().range(range.clone()).span();
        assert!(text.place().contains(span), "{source:?}: {character:?} outside");

        let origin = source_at(source, span);
        assert!(may_be_one_piece || origin.len() < written.len(), "{source:?}: {text:?}");
        if let Some(edit) = text.edit(range, "x") {
            assert_eq!(source_at(source, edit.span), character.to_string(), "{source:?}");
        }
    }
}
