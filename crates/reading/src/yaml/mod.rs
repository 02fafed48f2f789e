//! YAML as a tree of nodes with their byte ranges.
//!
//! [`parse()`] never fails: it returns what could be read, and the [`YamlProblem`]s. The tree shows what is
//! *written*: aliases remain references, scalars keep their style and spelling, and `1.10` is text. What a
//! value means (a number, a port, a variable in it) is up to the modules that use the tree. Only two rules of
//! Compose's own YAML library (go-yaml) are applied here: merge keys, in [`YamlTree::entries`] and [`YamlTree::get`],
//! and what it rejects although it looks like YAML ([`YamlProblem::Refused`]).
//!
//! Every tree is finite, whatever the input: an alias to a node that contains it has no target, and if aliases
//! expand a file beyond go-yaml's limit, no alias has a target. Code can therefore follow aliases without checking for cycles.
//!
//! To change YAML, see [`Text::edit`](crate::text::Text::edit). This is the only module that names the parser (granit).

mod builder;
mod check;
mod decode;
mod merge;
mod node;
mod parse;
mod patches;
mod problem;
mod remove;
mod scalar;
mod scalar_type;
mod scan;
mod syntax_errors;
#[cfg(test)]
mod tests;

use arcstr::ArcStr;

use crate::hash::HashMap;
use crate::source::{FileId, Span};
use node::{IndexRange, NodeProperties, NodeShape, YamlNode};

pub use merge::MappingEntry;
pub use node::{NodeId, YamlKind, YamlStyle};
pub use parse::{count_events, parse};
pub use problem::YamlProblem;
pub use scalar_type::{ScalarType, plain_scalar_type};

/// A parsed YAML file: the nodes of all its documents, and the problems found in it.
#[derive(Debug)]
pub struct YamlTree {
    file: FileId,
    /// The decoded text of the whole file. It is empty for a binary file, and for UTF-16 without a byte order mark.
    source: ArcStr,
    is_ascii: bool,
    /// All nodes in file order, indexed by [`NodeId`].
    nodes: Vec<YamlNode>,
    /// The items of all sequences. Each sequence owns one range.
    items: Vec<NodeId>,
    /// The keys and values of all mappings. Each mapping owns one range.
    pairs: Vec<(NodeId, NodeId)>,
    /// The concatenated text of the scalars that cannot be read directly from `source`, such as `"a\tb"`.
    decoded: String,
    /// The tags and anchors of the nodes that have any.
    properties: Vec<NodeProperties>,
    /// For each large mapping, the positions of its pairs with scalar keys, sorted by key and then by position.
    sorted_keys: HashMap<NodeId, Box<[u32]>>,
    documents: Vec<NodeId>,
    problems: Vec<YamlProblem>,
    comments: Vec<Span>,
}

impl YamlTree {
    /// Creates a tree without nodes, with room for as many as `source` is likely to have.
    fn empty(file: FileId, source: ArcStr) -> YamlTree {
        const ESTIMATED_BYTES_PER_NODE: usize = 10;

        YamlTree {
            file,
            nodes: Vec::with_capacity(source.len() / ESTIMATED_BYTES_PER_NODE),
            items: Vec::with_capacity(16),
            pairs: Vec::with_capacity(source.len() / (2 * ESTIMATED_BYTES_PER_NODE)),
            is_ascii: source.is_ascii(),
            source,
            decoded: String::new(),
            properties: Vec::new(),
            sorted_keys: HashMap::default(),
            documents: Vec::new(),
            problems: Vec::new(),
            comments: Vec::new(),
        }
    }

    /// Returns the file that the tree was read from.
    pub fn file(&self) -> FileId {
        self.file
    }

    /// Returns the text of the whole file, or an empty string for a binary file and for UTF-16 without a byte order mark.
    pub fn source(&self) -> &str {
        &self.source
    }

    /// Returns `true` if the ASCII character `byte` occurs anywhere in the file, possibly as an escape such as `"\x24"`.
    pub fn contains_byte(&self, byte: u8) -> bool {
        [self.source.as_str(), self.decoded.as_str()]
            .iter()
            .any(|text| memchr::memchr(byte, text.as_bytes()).is_some())
    }

    /// Returns the root of each document, in file order.
    ///
    /// The root of an empty document is an empty scalar. A document with a syntax error before its root is left out.
    pub fn documents(&self) -> &[NodeId] {
        &self.documents
    }

    /// Returns the problems, in file order.
    pub fn problems(&self) -> &[YamlProblem] {
        &self.problems
    }

    /// Returns the span that a finding about `problem` should underline.
    pub fn problem_span(&self, problem: &YamlProblem) -> Span {
        match problem {
            YamlProblem::Syntax { span, .. }
            | YamlProblem::Undecodable { span, .. }
            | YamlProblem::Refused { span, .. } => *span,
            YamlProblem::DuplicateKey { second, .. } => self.span(*second),
            YamlProblem::UnknownAlias { alias } | YamlProblem::CyclicAlias { alias, .. } => self.span(*alias),
        }
    }

    /// Returns every comment, from its `#` to the end of its line, in file order, if [`parse()`] was asked for comments.
    /// Comments after a syntax error may be missing.
    pub fn comments(&self) -> &[Span] {
        &self.comments
    }

    /// Returns the contents of a node, without following an alias.
    pub fn kind(&self, id: NodeId) -> YamlKind<'_> {
        match self.node(id).shape {
            NodeShape::Scalar { storage, text, .. } => YamlKind::Scalar(self.stored_str(storage, text)),
            NodeShape::Sequence(items) => YamlKind::Sequence(items.slice(&self.items)),
            NodeShape::Mapping { pairs, .. } => YamlKind::Mapping(pairs.slice(&self.pairs)),
            NodeShape::Alias(target) => YamlKind::Alias(target),
        }
    }

    /// Returns the span of a node, without its tag and anchor.
    ///
    /// - A quoted scalar includes its quotes.
    /// - A block scalar goes from its `|` or `>` to the end of its content.
    /// - A block collection goes from its first key or `-` to the end of its last child.
    /// - A missing value is an empty span after the character that requires it, usually a `:`.
    pub fn span(&self, id: NodeId) -> Span {
        self.span_of(self.node(id).range)
    }

    /// Returns `true` for a missing value, as in `key:`.
    pub fn is_empty_value(&self, id: NodeId) -> bool {
        let node = self.node(id);
        node.is_plain_scalar() && node.range.is_empty()
    }

    /// Returns `true` for a collection in brackets, such as `[a, b]` or `{a: b}`.
    pub fn is_flow(&self, id: NodeId) -> bool {
        let node = self.node(id);
        let source = self.source.as_bytes();
        let last_byte = || source.get((node.range.end as usize).checked_sub(1)?);
        matches!(node.shape, NodeShape::Sequence(_) | NodeShape::Mapping { .. })
            && matches!(source.get(node.range.start as usize), Some(b'[' | b'{'))
            && matches!(last_byte(), Some(b']' | b'}'))
    }

    /// Returns the tag of a node as written, such as `!reset` or `!!str`, and its span. An alias is not followed.
    pub fn tag(&self, id: NodeId) -> Option<(&str, Span)> {
        let range = self.properties(id).tag?;
        Some((range.substring(&self.source), self.span_of(range)))
    }

    /// Returns the name of the anchor on a node, and the span of the whole `&name`. An alias is not followed.
    pub fn anchor(&self, id: NodeId) -> Option<(&str, Span)> {
        let range = self.properties(id).anchor?;
        let written = range.substring(&self.source);
        Some((written.strip_prefix('&').unwrap_or(written), self.span_of(range)))
    }

    /// Returns the name that an alias refers to, without its `*`, or `None` for any other node.
    pub fn alias_name(&self, id: NodeId) -> Option<&str> {
        let node = self.node(id);
        let NodeShape::Alias(_) = node.shape else { return None };
        let written = node.range.substring(&self.source);
        Some(written.strip_prefix('*').unwrap_or(written))
    }

    /// Returns the target of an alias, or the node itself if it is not an alias. Returns `None` for an alias without a target.
    #[inline]
    pub fn resolve(&self, id: NodeId) -> Option<NodeId> {
        match self.node(id).shape {
            NodeShape::Alias(target) => target,
            _ => Some(id),
        }
    }

    /// Returns the items of a sequence, following an alias. Other nodes have no items.
    pub fn items(&self, sequence: NodeId) -> &[NodeId] {
        match self.resolve(sequence).map(|id| self.node(id).shape) {
            Some(NodeShape::Sequence(items)) => items.slice(&self.items),
            _ => &[],
        }
    }

    /// Returns the items of a sequence, following an alias. Any other node is treated as a sequence of one item.
    pub fn items_or_self<'n>(&'n self, node: &'n NodeId) -> &'n [NodeId] {
        if self.is_sequence(*node) { self.items(*node) } else { std::slice::from_ref(node) }
    }

    /// Returns `true` for a mapping, or an alias to one.
    pub fn is_mapping(&self, id: NodeId) -> bool {
        self.resolve(id).is_some_and(|id| matches!(self.node(id).shape, NodeShape::Mapping { .. }))
    }

    /// Returns `true` for a sequence, or an alias to one.
    pub fn is_sequence(&self, id: NodeId) -> bool {
        self.resolve(id).is_some_and(|id| matches!(self.node(id).shape, NodeShape::Sequence(_)))
    }

    /// Returns the node with this id. An id that is out of range reads as an alias without a target.
    #[inline]
    fn node(&self, id: NodeId) -> &YamlNode {
        const MISSING: &YamlNode = &YamlNode {
            range: IndexRange { start: 0, end: 0 },
            shape: NodeShape::Alias(None),
            properties: None,
        };
        self.nodes.get(id.index()).unwrap_or(MISSING)
    }

    #[inline]
    fn node_mut(&mut self, id: NodeId) -> Option<&mut YamlNode> {
        self.nodes.get_mut(id.index())
    }

    fn properties(&self, id: NodeId) -> NodeProperties {
        let stored = self.node(id).properties.and_then(|properties| self.properties.get(properties.index()));
        stored.copied().unwrap_or_default()
    }

    #[inline]
    fn span_of(&self, range: IndexRange) -> Span {
        Span { file: self.file, start: range.start, end: range.end }
    }
}
