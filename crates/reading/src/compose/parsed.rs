//! A parsed compose file: its YAML tree without the nodes that `!reset` removes, and flags that let later steps skip work.

use crate::hash::HashSet;
use crate::source::{FileContent, FileId, Span};
use crate::yaml::{self, NodeId, YamlKind, YamlTree};

const RESET_TAG: &str = "!reset";
const OVERRIDE_TAG: &str = "!override";

/// A parsed YAML file, with facts from a quick scan of its bytes.
#[derive(Debug)]
pub(super) struct ParsedComposeFile {
    pub(super) tree: YamlTree,
    /// Whether the file contains `!reset` or `!override`.
    pub(super) has_merge_tags: bool,
    /// The nodes inside an `!override`, where tags have no effect (`loader/reset.go`, `resolveReset`).
    pub(super) nodes_inside_override: HashSet<NodeId>,
    /// The location of each node that a `!reset` removes.
    pub(super) reset_spans: Vec<Span>,
    /// The mapping entries that a `!reset` removed from the tree, sorted by their mapping.
    reset_entries: Vec<ResetEntry>,
    /// Whether all strings are used as written, because the file is ASCII and has no `$`, `{` or backslash.
    pub(super) has_only_literal_strings: bool,
    /// Whether the file contains a `$`, or an escape sequence for one.
    pub(super) has_dollar: bool,
    /// Whether the file contains `.inf` or `.nan`.
    pub(super) has_infinity_or_nan: bool,
    /// Whether the file contains `{{`.
    pub(super) has_double_braces: bool,
    /// Whether the file is a template: it contains `{%`, or an unquoted value that starts with `{{` or `{$`. A quoted
    /// `"{{.Name}}"` does not count, because Docker itself expands it.
    pub(super) is_template: bool,
}

#[derive(Debug)]
struct ResetEntry {
    mapping: NodeId,
    key: NodeId,
    value: NodeId,
}

impl ParsedComposeFile {
    /// Parses `source`. Comments are only collected if `with_comments` is set.
    pub(super) fn new(file: FileId, source: &FileContent, with_comments: bool) -> ParsedComposeFile {
        let mut tree = yaml::parse(file, source, with_comments);
        // Most files have none of these characters, which saves the searches below.
        let (has_exclamation_mark, has_brace, has_dollar) =
            (tree.contains_byte(b'!'), tree.contains_byte(b'{'), tree.contains_byte(b'$'));

        let has_merge_tags =
            has_exclamation_mark && [RESET_TAG, OVERRIDE_TAG].iter().any(|tag| tree.source().contains(tag));
        let tags = if has_merge_tags { TaggedNodes::find(&tree) } else { TaggedNodes::default() };
        let reset_entries =
            if has_merge_tags { remove_reset_nodes(&mut tree, &tags.inside_override) } else { Vec::new() };

        let text = tree.source();
        let bytes = text.as_bytes();
        ParsedComposeFile {
            has_merge_tags,
            nodes_inside_override: tags.inside_override,
            reset_spans: tags.reset_spans,
            reset_entries,
            has_only_literal_strings: !has_dollar
                && !has_brace
                && !tree.contains_byte(b'\\')
                && text.is_ascii(),
            has_dollar,
            has_infinity_or_nan: contains_infinity_or_nan(bytes),
            has_double_braces: has_brace && text.contains("{{"),
            is_template: has_brace
                && memchr::memchr_iter(b'{', bytes).any(|index| starts_template(bytes, index)),
            tree,
        }
    }

    /// Returns the key and the value of each entry that a `!reset` removed from `mapping`.
    pub(super) fn reset_entries_of(&self, mapping: NodeId) -> impl Iterator<Item = (NodeId, NodeId)> {
        let mapping = self.tree.resolve(mapping).unwrap_or(mapping);
        let first = self.reset_entries.partition_point(|entry| entry.mapping < mapping);
        let entries = self.reset_entries.iter().skip(first).take_while(move |entry| entry.mapping == mapping);
        entries.map(|entry| (entry.key, entry.value))
    }

    /// Returns the text at `span`, which must be in this file.
    pub(super) fn source(&self, span: Span) -> &str {
        self.tree.source().get(span.range()).unwrap_or("")
    }
}

/// The nodes of a file that `!override` and `!reset` affect.
#[derive(Default)]
struct TaggedNodes {
    inside_override: HashSet<NodeId>,
    /// The location of each node with a `!reset` that is not inside an `!override`.
    reset_spans: Vec<Span>,
}

impl TaggedNodes {
    fn find(tree: &YamlTree) -> TaggedNodes {
        let mut tagged = TaggedNodes::default();
        let mut pending: Vec<_> = tree.documents().iter().map(|root| (*root, false)).collect();
        while let Some((node, is_inside_override)) = pending.pop() {
            if is_inside_override {
                tagged.inside_override.insert(node);
            } else if has_tag(tree, node, RESET_TAG) {
                tagged.reset_spans.push(tree.span(node));
            }

            let overrides_children = is_inside_override || has_tag(tree, node, OVERRIDE_TAG);
            match tree.kind(node) {
                YamlKind::Mapping(pairs) => {
                    pending.extend(pairs.iter().map(|(_, value)| (*value, overrides_children)))
                }
                YamlKind::Sequence(items) => {
                    pending.extend(items.iter().map(|item| (*item, overrides_children)))
                }
                _ => {}
            }
        }
        tagged
    }
}

/// Removes the nodes with a `!reset`, and aliases to them (`loader/reset.go`, `resolveReset`). Returns the removed mapping entries.
fn remove_reset_nodes(tree: &mut YamlTree, inside_override: &HashSet<NodeId>) -> Vec<ResetEntry> {
    let removed = tree.remove_values(|tree, node| {
        let is_reset = |node| has_tag(tree, node, RESET_TAG);
        !inside_override.contains(&node) && (is_reset(node) || tree.resolve(node).is_some_and(is_reset))
    });
    removed.into_iter().map(|(mapping, key, value)| ResetEntry { mapping, key, value }).collect()
}

fn has_tag(tree: &YamlTree, node: NodeId, wanted: &str) -> bool {
    tree.tag(node).is_some_and(|(tag, _)| tag == wanted)
}

/// Returns `true` if `text` contains one of YAML's spellings of `.inf` or `.nan`.
fn contains_infinity_or_nan(text: &[u8]) -> bool {
    let has_keyword_after = |dot: usize| {
        matches!(text.get(dot + 1..dot + 4), Some(b"inf" | b"Inf" | b"INF" | b"nan" | b"NaN" | b"NAN"))
    };
    contains_dot_in_or_dot_na(text) && memchr::memchr_iter(b'.', text).any(has_keyword_after)
}

/// Returns `true` if `text` contains `.in` or `.na`, ignoring case.
///
/// The loop has no branches, so that it can be vectorised. That is faster than stopping at each dot.
fn contains_dot_in_or_dot_na(text: &[u8]) -> bool {
    const LOWERCASE_BIT: u8 = 0x20;
    let skip = |count: usize| text.get(count..).unwrap_or_default();
    text.iter().zip(skip(1)).zip(skip(2)).fold(false, |has_match, ((first, second), third)| {
        let (second, third) = (second | LOWERCASE_BIT, third | LOWERCASE_BIT);
        let is_in = (second == b'i') & (third == b'n');
        let is_na = (second == b'n') & (third == b'a');
        has_match | ((*first == b'.') & (is_in | is_na))
    })
}

/// Returns `true` if the `{` at `index` starts a template instead of YAML: `{%`, `{$` after a space, or `{{` at the start
/// of a line or value.
fn starts_template(text: &[u8], index: usize) -> bool {
    let follows = |prefix: &[u8]| text.get(..index).is_some_and(|before| before.ends_with(prefix));
    match text.get(index + 1) {
        Some(b'%') => true,
        Some(b'{') => follows(b": ") || follows(b"- ") || follows(b"\n"),
        Some(b'$') => follows(b" "),
        _ => false,
    }
}
