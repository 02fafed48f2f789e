//! A parsed YAML file as Compose sees it, with what `!reset` and `!override` do to it.

use crate::hash::HashSet;
use crate::source::{FileContent, FileId, Span};
use crate::yaml::{self, NodeId, YamlKind, YamlTree};

/// A parsed YAML file, with facts that a quick scan of its bytes gives.
#[derive(Debug)]
pub(super) struct ParsedComposeFile {
    pub(super) tree: YamlTree,
    /// It contains `!reset` or `!override`.
    pub(super) has_tags: bool,
    /// Nodes below an `!override`, where tags have no effect (`loader/reset.go`, `resolveReset`).
    pub(super) below_override: HashSet<NodeId>,
    /// What each effective `!reset` removes.
    pub(super) resets: Vec<Span>,
    /// The entries with a `!reset` (mapping, key and value), by mapping. They are not in the tree, because
    /// Compose drops them.
    removed: Vec<(NodeId, NodeId, NodeId)>,
    /// All of its strings are known, because nothing is interpolated.
    pub(super) is_fixed: bool,
    /// It contains a `$`, or an escape for one.
    pub(super) has_dollar: bool,
    /// It contains `.inf` or `.nan`.
    pub(super) has_unbounded: bool,
    /// It contains `{{`.
    pub(super) has_braces: bool,
    /// It is a template: it contains `{%`, or an unquoted value that starts with `{{` or is a `{$NAME}`. In
    /// quotes, `{{.Name}}` is for Docker.
    pub(super) has_template: bool,
}

impl ParsedComposeFile {
    pub(super) fn new(file: FileId, source: &FileContent, with_comments: bool) -> ParsedComposeFile {
        let mut tree = yaml::parse(file, source, with_comments);
        // Most files have none of these characters.
        let (mark, brace, has_dollar) = (tree.has(b'!'), tree.has(b'{'), tree.has(b'$'));
        let has_tags = mark && ["!reset", "!override"].iter().any(|tag| tree.source().contains(tag));
        let (below_override, resets) = if has_tags { below_tags(&tree) } else { Default::default() };
        let removed = if has_tags { take_out(&mut tree, &below_override) } else { Vec::new() };
        let text = tree.source();
        let bytes = text.as_bytes();
        ParsedComposeFile {
            removed,
            below_override,
            has_tags,
            resets,
            is_fixed: !has_dollar && !brace && !tree.has(b'\\') && text.is_ascii(),
            has_dollar,
            has_unbounded: has_unbounded(bytes),
            has_braces: brace && text.contains("{{"),
            has_template: brace && memchr::memchr_iter(b'{', bytes).any(|brace| templated(bytes, brace)),
            tree,
        }
    }

    /// The entries of a mapping that a `!reset` removed: keys and values.
    pub(super) fn removed(&self, mapping: NodeId) -> impl Iterator<Item = (NodeId, NodeId)> {
        let id = self.tree.resolve(mapping).unwrap_or(mapping);
        let from = self.removed.partition_point(|r| r.0 < id);
        self.removed.iter().skip(from).take_while(move |r| r.0 == id).map(|r| (r.1, r.2))
    }

    /// The text at `span`, which is in this file.
    pub(super) fn source(&self, span: Span) -> &str {
        self.tree.source().get(span.range()).unwrap_or("")
    }
}

/// Does it have YAML's word for infinity or for "not a number"?
fn has_unbounded(text: &[u8]) -> bool {
    // Looks at all bytes, because the processor does that faster than going from dot to dot.
    let from = |at: usize| text.get(at..).unwrap_or_default();
    let may_have = text.iter().zip(from(1)).zip(from(2)).fold(false, |any, ((dot, a), b)| {
        let (a, b) = (a | 0x20, b | 0x20);
        any | (*dot == b'.') & ((a == b'i') & (b == b'n') | (a == b'n') & (b == b'a'))
    });
    let is_word = |dot: usize| {
        matches!(text.get(dot + 1..dot + 4), Some(b"inf" | b"Inf" | b"INF" | b"nan" | b"NaN" | b"NAN"))
    };
    may_have && memchr::memchr_iter(b'.', text).any(is_word)
}

/// Does the `{` at `brace` start a template instead of YAML: `{%`, ` {$`, or `{{` at the start of a line or value?
fn templated(text: &[u8], brace: usize) -> bool {
    let before = |marks: &[&[u8]]| text.get(..brace).is_some_and(|t| marks.iter().any(|m| t.ends_with(m)));
    match text.get(brace + 1) {
        Some(b'%') => true,
        Some(b'{') => before(&[b": ", b"- ", b"\n"]),
        Some(b'$') => before(&[b" "]),
        _ => false,
    }
}

/// The nodes below an `!override`, and the places of every `!reset` that is not below one.
fn below_tags(tree: &YamlTree) -> (HashSet<NodeId>, Vec<Span>) {
    let (mut found, mut resets) = (HashSet::default(), Vec::new());
    let mut open: Vec<(NodeId, bool)> = tree.documents().iter().map(|root| (*root, false)).collect();
    while let Some((node, below)) = open.pop() {
        let tag = tree.tag(node).map(|t| t.0);
        if below {
            found.insert(node);
        } else if tag == Some("!reset") {
            resets.push(tree.span(node));
        }
        let below = below || tag == Some("!override");
        match tree.kind(node) {
            YamlKind::Mapping(pairs) => open.extend(pairs.iter().map(|p| (p.1, below))),
            YamlKind::Sequence(items) => open.extend(items.iter().map(|item| (*item, below))),
            _ => {}
        }
    }
    (found, resets)
}

/// Removes nodes with a `!reset` and aliases to them (`loader/reset.go`, `resolveReset`).
fn take_out(tree: &mut YamlTree, below_override: &HashSet<NodeId>) -> Vec<(NodeId, NodeId, NodeId)> {
    let is_reset = |tree: &YamlTree, node| tree.tag(node).is_some_and(|t| t.0 == "!reset");
    tree.take_out(|tree, node| {
        !below_override.contains(&node)
            && (is_reset(tree, node) || tree.resolve(node).is_some_and(|id| is_reset(tree, id)))
    })
}
