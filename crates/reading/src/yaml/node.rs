//! The nodes of a YAML tree: the public view of a node, and the compact form in which the tree stores it.

use std::num::NonZeroU32;
use std::ops::Range;

use super::scalar_type::ScalarType;
use crate::text::{FileGrammar, ValueEncoding};

/// Identifies a node within one [`YamlTree`](super::YamlTree).
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct NodeId(u32);

impl NodeId {
    #[inline]
    pub(super) fn from_index(index: usize) -> NodeId {
        NodeId(saturating_u32(index))
    }

    #[inline]
    pub(super) fn index(self) -> usize {
        self.0 as usize
    }
}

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

impl YamlStyle {
    /// Returns `true` for the block styles `|` and `>`.
    #[inline]
    pub(super) fn is_block(self) -> bool {
        matches!(self, YamlStyle::Literal | YamlStyle::Folded)
    }

    /// Returns the encoding that an edit must apply to text inside a scalar of this style.
    #[inline]
    pub(super) fn encoding(self) -> ValueEncoding {
        let base = match self {
            YamlStyle::Plain => FileGrammar::YamlPlain,
            YamlStyle::Single => FileGrammar::YamlSingle,
            YamlStyle::Double => FileGrammar::YamlDouble,
            YamlStyle::Literal | YamlStyle::Folded => FileGrammar::YamlBlock,
        };
        ValueEncoding { base, ..ValueEncoding::default() }
    }
}

/// The contents of a node, as written.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum YamlKind<'t> {
    /// The decoded text of a scalar.
    Scalar(&'t str),
    /// The items of a list.
    Sequence(&'t [NodeId]),
    /// Keys and values in file order, including `<<` and duplicates. For the effective entries, see
    /// [`YamlTree::entries`](super::YamlTree::entries).
    Mapping(&'t [(NodeId, NodeId)]),
    /// A `*name` and its target, if there is one. The target is never an alias itself.
    Alias(Option<NodeId>),
}

/// A node as the tree stores it. The struct is kept small, because the files of a large cluster have a million nodes.
#[derive(Debug, Clone, Copy)]
pub(super) struct YamlNode {
    /// The bytes of the node in the source, without its tag and anchor.
    pub(super) range: IndexRange,
    pub(super) shape: NodeShape,
    /// `None` if the node has neither a tag nor an anchor.
    pub(super) properties: Option<NodePropertiesId>,
}

impl YamlNode {
    #[inline]
    pub(super) fn is_plain_scalar(&self) -> bool {
        matches!(self.shape, NodeShape::Scalar { style: YamlStyle::Plain, .. })
    }
}

/// The stored form of [`YamlKind`], with ranges in the tree's buffers in place of references.
#[derive(Debug, Clone, Copy)]
pub(super) enum NodeShape {
    Scalar {
        style: YamlStyle,
        /// The type of the scalar, unless a tag overrides it.
        untagged_type: ScalarType,
        /// The indentation of a block scalar's content. `None` for other styles, and for a block without content.
        block_indent: Option<u16>,
        /// The buffer that `text` refers to.
        storage: ScalarStorage,
        text: IndexRange,
    },
    /// A range of the tree's `items`.
    Sequence(IndexRange),
    Mapping {
        has_merge_key: bool,
        has_duplicate_key: bool,
        /// A range of the tree's `pairs`.
        pairs: IndexRange,
    },
    Alias(Option<NodeId>),
}

/// The buffer of the tree that holds the decoded text of a scalar.
#[derive(Debug, Clone, Copy)]
pub(super) enum ScalarStorage {
    /// The source itself, because decoding changes nothing.
    Source,
    /// The tree's `decoded` buffer.
    Decoded,
}

/// The byte ranges of a node's tag and anchor, which the YAML specification calls its properties.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct NodeProperties {
    pub(super) tag: Option<IndexRange>,
    pub(super) anchor: Option<IndexRange>,
}

/// Identifies an element of the tree's `properties`. It counts from 1, so that an `Option` of it needs no extra space.
#[derive(Debug, Clone, Copy)]
pub(super) struct NodePropertiesId(NonZeroU32);

impl NodePropertiesId {
    /// Returns the id of the last element of `properties`.
    pub(super) fn of_last(properties: &[NodeProperties]) -> Option<NodePropertiesId> {
        let count = u32::try_from(properties.len()).ok()?;
        NonZeroU32::new(count).map(NodePropertiesId)
    }

    #[inline]
    pub(super) fn index(self) -> usize {
        self.0.get() as usize - 1
    }
}

/// A range in the source or in one of the tree's buffers. Unlike `Range<usize>`, it is `Copy` and takes 8 bytes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(super) struct IndexRange {
    pub(super) start: u32,
    pub(super) end: u32,
}

impl IndexRange {
    #[inline]
    pub(super) fn new(start: usize, end: usize) -> IndexRange {
        IndexRange { start: saturating_u32(start), end: saturating_u32(end) }
    }

    #[inline]
    pub(super) fn is_empty(self) -> bool {
        self.start == self.end
    }

    #[inline]
    pub(super) fn to_range(self) -> Range<usize> {
        self.start as usize..self.end as usize
    }

    /// Returns this range of `buffer`, or an empty slice if it is out of bounds.
    #[inline]
    pub(super) fn slice<T>(self, buffer: &[T]) -> &[T] {
        buffer.get(self.to_range()).unwrap_or_default()
    }

    /// Returns this range of `text`, or an empty string if it is out of bounds or splits a character.
    #[inline]
    pub(super) fn substring(self, text: &str) -> &str {
        text.get(self.to_range()).unwrap_or_default()
    }
}

#[inline]
fn saturating_u32(index: usize) -> u32 {
    u32::try_from(index).unwrap_or(u32::MAX)
}
