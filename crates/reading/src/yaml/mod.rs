//! YAML as a tree of nodes with their byte ranges.
//!
//! [`parse()`] never fails: it returns what could be read, and the [`YamlProblem`]s. The tree shows what is
//! *written*: aliases remain references, scalars keep their style and spelling, and `1.10` is text. What a
//! value means (a number, a port, a variable in it) is up to the modules that use the tree. Only two rules of
//! Compose's own YAML library (go-yaml) are applied here: merge keys, in [`YamlTree::entries`] and [`YamlTree::get`],
//! and what it rejects although it looks like YAML ([`YamlProblem::Refused`]).
//!
//! Every tree is finite, whatever the input: an alias to a node that contains it has no target, and if aliases
//! expand a file beyond go-yaml's limit, none of them has. So code can walk the tree through aliases without a
//! guard.
//!
//! To change YAML, see [`Text::edit`](crate::text::Text::edit) and `fix`. This is the only module that names
//! the parser (granit).

mod check;
mod decode;
mod load;
mod merge;
mod parse;
mod resolve;
mod syntax_errors;
#[cfg(test)]
mod tests;

use crate::hash::HashMap;
use arcstr::ArcStr;
use std::sync::OnceLock;

use crate::source::{FileId, Span};
use crate::text::Text;

pub use merge::MappingEntry;
pub use parse::{count_events, parse};
pub use resolve::{ScalarType, plain};

/// A node of one [`YamlTree`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct NodeId(u32);

/// The style of a scalar.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum YamlStyle {
    /// Without quotes.
    Plain,
    /// `'…'`
    Single,
    /// `"…"`
    Double,
    /// `|`
    Literal,
    /// `>`
    Folded,
}

/// The contents of a node, as written.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum YamlKind<'t> {
    /// A scalar, decoded.
    Scalar(&'t str),
    /// A list.
    Sequence(&'t [NodeId]),
    /// Keys and values in file order, including `<<` and duplicates. For their meaning, see [`YamlTree::entries`].
    Mapping(&'t [(NodeId, NodeId)]),
    /// A `*name` and its target, if there is one; the target is never an alias itself.
    Alias(Option<NodeId>),
}

/// A problem in a file's YAML.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum YamlProblem {
    /// The rest of the document could not be read; reading continues with the next document.
    Syntax {
        /// The fault: at least one character, except in an empty file.
        span: Span,
        /// What is wrong.
        message: String,
        /// The construct that contains the fault: the open bracket or quote, or the key whose value it is in.
        inside: Option<Span>,
        /// libyaml stops there too. It accepts some of the faults that have no explanation of ours, and more escapes.
        stops_libyaml: bool,
    },
    /// A duplicate key in one mapping. Compose rejects it; lookups return the last one.
    DuplicateKey {
        /// The first of its name.
        first: NodeId,
        /// The one that repeats it.
        second: NodeId,
    },
    /// An alias without an anchor before it in the file.
    UnknownAlias {
        /// The alias.
        alias: NodeId,
    },
    /// An alias inside its own target.
    CyclicAlias {
        /// The alias.
        alias: NodeId,
        /// The node that contains it.
        target: NodeId,
    },
    /// It can be read, but Compose's YAML library cannot decode the value. Nodes below a `!reset` are never
    /// decoded.
    NoValue {
        /// The fault.
        span: Span,
        /// What is wrong.
        message: String,
    },
    /// It can be read, but Compose's YAML library rejects it.
    Refused {
        /// The fault.
        span: Span,
        /// What is wrong.
        message: String,
        /// It is a tab, which other YAML parsers refuse too.
        is_tab: bool,
    },
}

/// A YAML file. See the module's documentation.
#[derive(Debug)]
pub struct YamlTree {
    file: FileId,
    /// The whole file; empty if it is not UTF-8.
    source: ArcStr,
    is_ascii: bool,
    has_braces: OnceLock<bool>,
    nodes: Vec<Node>,
    /// The children of all sequences and mappings, with one range for each.
    items: Vec<NodeId>,
    pairs: Vec<(NodeId, NodeId)>,
    /// Every decoded text that differs from its source.
    decoded: String,
    properties: Vec<Properties>,
    /// For large mappings: the pairs with scalar keys, sorted by key, then by position.
    sorted: HashMap<NodeId, Box<[u32]>>,
    documents: Vec<NodeId>,
    problems: Vec<YamlProblem>,
    comments: Vec<Span>,
}

/// Small, because a large cluster has a million nodes.
#[derive(Debug, Clone, Copy)]
struct Node {
    start: u32,
    end: u32,
    shape: Shape,
    /// 0, or 1 + index into [`YamlTree::properties`].
    properties: u32,
}

#[derive(Debug, Clone, Copy)]
enum Shape {
    Scalar {
        style: YamlStyle,
        /// Its type, unless a tag names another one.
        untagged: ScalarType,
        /// The range is in [`YamlTree::decoded`], not in the source.
        decoded: bool,
        /// The indentation of a block scalar's lines; [`NO_LINES`] if it has none.
        indent: u16,
        text: Stretch,
    },
    Sequence(Stretch),
    Mapping {
        has_merge: bool,
        has_duplicate: bool,
        pairs: Stretch,
    },
    Alias(Option<NodeId>),
}

/// The indentation of a block scalar that only has line breaks.
const NO_LINES: u16 = u16::MAX;

/// A range in one of the vectors.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
struct Stretch {
    start: u32,
    end: u32,
}

impl Stretch {
    #[inline]
    fn new(start: usize, end: usize) -> Stretch {
        let cut = |n: usize| u32::try_from(n).unwrap_or(u32::MAX);
        Stretch { start: cut(start), end: cut(end) }
    }

    #[inline]
    fn of<T>(self, all: &[T]) -> &[T] {
        all.get(self.start as usize..self.end as usize).unwrap_or_default()
    }
}

/// The places of the tag and the anchor.
#[derive(Debug, Clone, Copy, Default)]
struct Properties {
    tag: Option<Stretch>,
    anchor: Option<Stretch>,
}

impl YamlTree {
    #[inline]
    fn node(&self, id: NodeId) -> &Node {
        // The result for an id of another tree.
        const NOTHING: &Node = &Node { start: 0, end: 0, shape: Shape::Alias(None), properties: 0 };
        self.nodes.get(id.0 as usize).unwrap_or(NOTHING)
    }

    #[inline]
    fn span_of(&self, run: Stretch) -> Span {
        Span { file: self.file, start: run.start, end: run.end }
    }

    #[inline]
    fn source_text(&self, run: Stretch) -> &str {
        self.source.get(run.start as usize..run.end as usize).unwrap_or_default()
    }

    /// The whole file; empty if it is not UTF-8.
    pub fn source(&self) -> &str {
        &self.source
    }

    /// Does `{{` occur anywhere in the file, as in a template? The file is searched only once.
    pub fn has_braces(&self) -> bool {
        *self.has_braces.get_or_init(|| self.source.contains("{{"))
    }

    /// Does the ASCII character `byte` occur anywhere in the file, or in an escape (`"\x24"`)?
    pub fn has(&self, byte: u8) -> bool {
        [self.source.as_str(), self.decoded.as_str()]
            .iter()
            .any(|all| memchr::memchr(byte, all.as_bytes()).is_some())
    }

    /// The decoded bytes of a scalar; `None` for other nodes.
    fn bytes(&self, id: NodeId) -> Option<&[u8]> {
        match self.node(id).shape {
            Shape::Scalar { decoded: false, text, .. } => Some(text.of(self.source.as_bytes())),
            Shape::Scalar { text, .. } => Some(text.of(self.decoded.as_bytes())),
            _ => None,
        }
    }

    /// The file it was read from.
    pub fn file(&self) -> FileId {
        self.file
    }

    /// The root of each document, in file order. An empty document has an empty scalar as its root; a document
    /// that broke before its root has none.
    pub fn documents(&self) -> &[NodeId] {
        &self.documents
    }

    /// The problems, in file order.
    pub fn problems(&self) -> &[YamlProblem] {
        &self.problems
    }

    /// The place of a problem, which a label would underline.
    pub fn place(&self, problem: &YamlProblem) -> Span {
        match problem {
            YamlProblem::Syntax { span, .. }
            | YamlProblem::NoValue { span, .. }
            | YamlProblem::Refused { span, .. } => *span,
            YamlProblem::DuplicateKey { second, .. } => self.span(*second),
            YamlProblem::UnknownAlias { alias } | YamlProblem::CyclicAlias { alias, .. } => self.span(*alias),
        }
    }

    /// Every comment, from its `#` to the end of its line, in file order, if [`parse()`] was asked for them.
    /// Comments after a syntax error may be missing.
    pub fn comments(&self) -> &[Span] {
        &self.comments
    }

    /// The contents of a node.
    pub fn kind(&self, id: NodeId) -> YamlKind<'_> {
        match self.node(id).shape {
            Shape::Scalar { .. } => YamlKind::Scalar(self.own_str(id)),
            Shape::Sequence(run) => YamlKind::Sequence(run.of(&self.items)),
            Shape::Mapping { pairs, .. } => YamlKind::Mapping(pairs.of(&self.pairs)),
            Shape::Alias(target) => YamlKind::Alias(target),
        }
    }

    /// The bytes of the node, without its tag and anchor. A quoted scalar includes its quotes; a block scalar
    /// goes from its `|` or `>` to the end of its content; a block collection from its first child to the end
    /// of its last. A missing value is an empty span after the character that requires it, usually a `:`.
    pub fn span(&self, id: NodeId) -> Span {
        let node = self.node(id);
        Span { file: self.file, start: node.start, end: node.end }
    }

    /// True for a value without any text (`key:`).
    pub fn is_empty_value(&self, id: NodeId) -> bool {
        let node = self.node(id);
        matches!(node.shape, Shape::Scalar { style: YamlStyle::Plain, .. }) && node.start == node.end
    }

    /// True for a collection in brackets.
    pub fn is_flow(&self, id: NodeId) -> bool {
        let node = self.node(id);
        let source = self.source.as_bytes();
        matches!(node.shape, Shape::Sequence(_) | Shape::Mapping { .. })
            && matches!(source.get(node.start as usize), Some(b'[' | b'{'))
            && matches!((node.end as usize).checked_sub(1).and_then(|i| source.get(i)), Some(b']' | b'}'))
    }

    fn properties(&self, id: NodeId) -> Properties {
        let index = (self.node(id).properties as usize).checked_sub(1);
        index.and_then(|i| self.properties.get(i)).copied().unwrap_or_default()
    }

    /// The node's own tag as written (`!reset`, `!!str`), and its place.
    pub fn tag(&self, id: NodeId) -> Option<(&str, Span)> {
        let run = self.properties(id).tag?;
        Some((self.source_text(run), self.span_of(run)))
    }

    /// The name of the node's own anchor, and the place of the whole `&name`.
    pub fn anchor(&self, id: NodeId) -> Option<(&str, Span)> {
        let run = self.properties(id).anchor?;
        let name = self.source_text(run);
        Some((name.strip_prefix('&').unwrap_or(name), self.span_of(run)))
    }

    /// The name that an alias refers to, without its `*`.
    pub fn alias_name(&self, id: NodeId) -> Option<&str> {
        let node = self.node(id);
        let name = self.source_text(Stretch { start: node.start, end: node.end });
        matches!(node.shape, Shape::Alias(_)).then(|| name.strip_prefix('*').unwrap_or(name))
    }

    /// The node itself, or the target of an alias.
    #[inline]
    pub fn resolve(&self, id: NodeId) -> Option<NodeId> {
        match self.node(id).shape {
            Shape::Alias(target) => target,
            _ => Some(id),
        }
    }

    #[inline]
    fn own_str(&self, id: NodeId) -> &str {
        match self.node(id).shape {
            Shape::Scalar { decoded: false, text, .. } => self.source_text(text),
            Shape::Scalar { text, .. } => {
                self.decoded.get(text.start as usize..text.end as usize).unwrap_or_default()
            }
            _ => "",
        }
    }

    /// The decoded text of a scalar, following an alias.
    pub fn str(&self, id: NodeId) -> Option<&str> {
        let id = self.resolve(id)?;
        matches!(self.node(id).shape, Shape::Scalar { .. }).then(|| self.own_str(id))
    }

    /// The style of a scalar, following an alias.
    pub fn style(&self, id: NodeId) -> Option<YamlStyle> {
        match self.node(self.resolve(id)?).shape {
            Shape::Scalar { style, .. } => Some(style),
            _ => None,
        }
    }

    /// The type of a scalar in go-yaml, following an alias: quotes and tags count.
    #[inline]
    pub fn plain(&self, id: NodeId) -> Option<ScalarType> {
        let id = self.resolve(id)?;
        let Shape::Scalar { untagged, .. } = self.node(id).shape else { return None };
        let tag = if self.properties.is_empty() { None } else { self.tag(id).map(|t| t.0) };
        Some(match tag {
            None => untagged,
            Some("!!null") => ScalarType::Null,
            Some("!!bool") => ScalarType::Bool,
            Some("!!int") => ScalarType::Integer,
            Some("!!float") => ScalarType::Float,
            Some("!!timestamp") => ScalarType::Timestamp,
            Some("!!merge") => ScalarType::Merge,
            Some(_) => ScalarType::String,
        })
    }

    /// The decoded text of a scalar with the origin of every piece, following an alias: the bytes are at the
    /// anchor.
    pub fn text(&self, id: NodeId) -> Option<Text> {
        let id = self.resolve(id)?;
        match self.node(id).shape {
            // The source has the text unchanged, as is nearly always the case.
            Shape::Scalar { style, decoded: false, text, .. } => {
                let (place, string) = (self.span(id), || self.source_text(text));
                Some(if self.is_ascii || string().is_ascii() {
                    let lead = u8::from(style != YamlStyle::Plain);
                    Text::shared(
                        place,
                        lead,
                        self.source.substr(text.start as usize..text.end as usize),
                        style.encoding(),
                    )
                } else {
                    Text::literal_in(place, string(), self.span_of(text), style.encoding())
                })
            }
            Shape::Scalar { style, indent, .. } => {
                Some(decode::text(&self.source, self.span(id), style, indent, self.own_str(id)))
            }
            _ => None,
        }
    }

    /// The entries of a list, following an alias; none for other nodes.
    pub fn items(&self, sequence: NodeId) -> &[NodeId] {
        match self.resolve(sequence).map(|id| self.node(id).shape) {
            Some(Shape::Sequence(run)) => run.of(&self.items),
            _ => &[],
        }
    }

    /// The entries of a list, following an alias; for any other node, the node itself.
    pub fn listed<'n>(&'n self, node: &'n NodeId) -> &'n [NodeId] {
        if self.is_sequence(*node) { self.items(*node) } else { std::slice::from_ref(node) }
    }

    /// True for a mapping, following an alias.
    pub fn is_mapping(&self, id: NodeId) -> bool {
        self.resolve(id).is_some_and(|id| matches!(self.node(id).shape, Shape::Mapping { .. }))
    }

    /// Removes children from their lists and mappings if `goes` returns true. Returns what was removed from
    /// mappings: the mapping, the key and the value.
    pub fn take_out(&mut self, goes: impl Fn(&YamlTree, NodeId) -> bool) -> Vec<(NodeId, NodeId, NodeId)> {
        let mut taken = Vec::new();
        for index in 0..u32::try_from(self.nodes.len()).unwrap_or(u32::MAX) {
            let id = NodeId(index);
            match self.node(id).shape {
                Shape::Sequence(mut run) => {
                    let kept: Vec<NodeId> =
                        run.of(&self.items).iter().copied().filter(|item| !goes(self, *item)).collect();
                    run = put_back(&mut self.items, run, &kept);
                    self.reshape(id, Shape::Sequence(run));
                }
                Shape::Mapping { has_merge, has_duplicate, pairs: mut run } => {
                    let (gone, kept): (Vec<_>, Vec<_>) =
                        run.of(&self.pairs).iter().copied().partition(|pair| goes(self, pair.1));
                    if gone.is_empty() {
                        continue;
                    }
                    run = put_back(&mut self.pairs, run, &kept);
                    self.sorted.remove(&id);
                    self.reshape(id, Shape::Mapping { has_merge, has_duplicate, pairs: run });
                    taken.extend(gone.into_iter().map(|(key, value)| (id, key, value)));
                }
                _ => {}
            }
        }
        taken
    }

    fn reshape(&mut self, id: NodeId, shape: Shape) {
        if let Some(node) = self.nodes.get_mut(id.0 as usize) {
            node.shape = shape;
        }
    }

    /// True for a list, following an alias.
    pub fn is_sequence(&self, id: NodeId) -> bool {
        self.resolve(id).is_some_and(|id| matches!(self.node(id).shape, Shape::Sequence(_)))
    }
}

/// Moves the kept items of a range to its start, and returns their new range.
fn put_back<T: Copy>(all: &mut [T], run: Stretch, kept: &[T]) -> Stretch {
    for (slot, item) in all.iter_mut().skip(run.start as usize).zip(kept) {
        *slot = *item;
    }
    Stretch::new(run.start as usize, run.start as usize + kept.len())
}
