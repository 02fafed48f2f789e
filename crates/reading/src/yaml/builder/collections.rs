//! Adds mappings and sequences to the tree.

use granit_parser::StructureStyle;

use super::TreeBuilder;
use crate::yaml::node::{IndexRange, NodeId, NodeShape};
use crate::yaml::{check, scan};

/// The number of collections around the mapping of a Compose service: the root and `services`.
const SERVICE_DEPTH: usize = 2;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum CollectionKind {
    Mapping,
    Sequence,
}

impl CollectionKind {
    /// Returns the shape of a collection with these `children`. The flags of a mapping are set when its keys are checked.
    #[inline]
    fn shape(self, children: IndexRange) -> NodeShape {
        match self {
            CollectionKind::Mapping => {
                NodeShape::Mapping { has_merge_key: false, has_duplicate_key: false, pairs: children }
            }
            CollectionKind::Sequence => NodeShape::Sequence(children),
        }
    }
}

/// A collection that has not ended yet.
pub(super) struct OpenCollection {
    pub(super) id: NodeId,
    kind: CollectionKind,
    /// Whether the collection is written in brackets.
    pub(super) is_flow: bool,
    /// The index of its first child in the builder's `pending_nodes`.
    pub(super) first_child: usize,
    /// The builder's `expanded_nodes` before the collection started.
    expanded_nodes_before: u64,
}

impl OpenCollection {
    /// Returns `true` for a mapping whose last child is a key. `children_end` is the index after that child in `pending_nodes`.
    #[inline]
    pub(super) fn expects_value(&self, children_end: usize) -> bool {
        self.kind == CollectionKind::Mapping && (children_end - self.first_child) % 2 == 1
    }
}

impl TreeBuilder<'_, '_> {
    /// Returns `true` if the next node is the value of a key.
    pub(super) fn expects_mapping_value(&self) -> bool {
        self.open_collections.last().is_some_and(|open| open.expects_value(self.pending_nodes.len()))
    }

    pub(super) fn start_collection(
        &mut self,
        kind: CollectionKind,
        style: StructureStyle,
        mut range: IndexRange,
        tag: Option<IndexRange>,
    ) {
        let is_flow = style == StructureStyle::Flow;
        if kind == CollectionKind::Sequence && !is_flow && self.expects_mapping_value() {
            // If a list is not indented below its key, the parser starts it at the first item and not at the `-`.
            let unparsed = self.parsed_end as usize..range.start as usize;
            let dash = scan::find_indicator(self.source.as_bytes(), unparsed, |byte| byte == b'-');
            range = IndexRange::new(dash, dash);
        }

        let expanded_nodes_before = self.expanded_nodes;
        let id = self.push_node(range, kind.shape(IndexRange::default()), tag);
        if is_flow {
            self.advance_to(range.end);
        }
        let first_child = self.pending_nodes.len();
        self.open_collections.push(OpenCollection { id, kind, is_flow, first_child, expanded_nodes_before });
    }

    /// Closes the innermost collection. `end_event` is the range of the parser's event, or `None` if a syntax error came first.
    pub(super) fn end_collection(&mut self, end_event: Option<IndexRange>) {
        let Some(collection) = self.open_collections.pop() else { return };
        if collection.is_flow
            && let Some(bracket) = end_event
            && !bracket.is_empty()
        {
            self.advance_to(bracket.end);
        }

        let children = self.store_children(&collection);
        self.pending_nodes.push(collection.id);
        let expanded_size = self.expanded_nodes.saturating_sub(collection.expanded_nodes_before);
        self.close_anchor(collection.id, expanded_size);

        if let Some(node) = self.tree.node_mut(collection.id) {
            // After a syntax error, nothing but the start of the collection may have been read.
            self.parsed_end = self.parsed_end.max(node.range.start);
            node.range.end = self.parsed_end;
            node.shape = collection.kind.shape(children);
        }
        self.check_children(&collection, children);
    }

    /// Moves the children of `collection` from `pending_nodes` to the tree's `pairs` or `items`, and returns their range there.
    #[inline]
    fn store_children(&mut self, collection: &OpenCollection) -> IndexRange {
        let children = self.pending_nodes.get(collection.first_child..).unwrap_or_default();
        let range = match collection.kind {
            CollectionKind::Mapping => {
                let start = self.tree.pairs.len();
                // A syntax error can leave a last key without a value, which is dropped.
                let (pairs, _) = children.as_chunks();
                self.tree.pairs.extend(pairs.iter().map(|&[key, value]| (key, value)));
                IndexRange::new(start, self.tree.pairs.len())
            }
            CollectionKind::Sequence => {
                let start = self.tree.items.len();
                self.tree.items.extend_from_slice(children);
                IndexRange::new(start, self.tree.items.len())
            }
        };
        self.pending_nodes.truncate(collection.first_child);
        range
    }

    #[inline]
    fn check_children(&mut self, collection: &OpenCollection, children: IndexRange) {
        match collection.kind {
            CollectionKind::Mapping => {
                // Compose restricts the keys from the top level down to a service. Deeper keys may be any text.
                if !self.tree.is_ascii && self.open_collections.len() <= SERVICE_DEPTH {
                    check::keys::remove_invisible_characters(self.tree, children);
                }
                check::keys::check_and_index_keys(self.tree, collection.id, children);
            }
            CollectionKind::Sequence if collection.is_flow => {}
            CollectionKind::Sequence => check::tabs::check_tabs_after_dashes(self.tree, children),
        }
    }
}
