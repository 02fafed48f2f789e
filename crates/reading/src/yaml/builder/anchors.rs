//! Adds anchors (`&name`) and aliases (`*name`) to the tree, and counts the nodes that aliases expand to.

use super::TreeBuilder;
use crate::yaml::check;
use crate::yaml::node::{IndexRange, NodeId, NodeProperties, NodePropertiesId, NodeShape};
use crate::yaml::problem::YamlProblem;

/// The node that an anchor is attached to.
#[derive(Clone, Copy)]
pub(super) struct AnchorTarget {
    id: NodeId,
    /// The number of nodes in the target, including itself, when all aliases are followed.
    expanded_size: u64,
}

impl<'s> TreeBuilder<'s, '_> {
    /// Adds the alias at `range`. An unknown or cyclic alias is reported, and gets no target.
    pub(super) fn add_alias(&mut self, range: IndexRange) {
        let Some(target) = self.anchors.get(self.anchor_name(range)).copied() else {
            let alias = self.push_alias(range, None);
            self.tree.problems.push(YamlProblem::UnknownAlias { alias });
            return;
        };
        if self.open_collections.iter().any(|open| open.id == target.id) {
            let alias = self.push_alias(range, None);
            self.tree.problems.push(YamlProblem::CyclicAlias { alias, target: target.id });
            return;
        }

        self.push_alias(range, Some(target.id));
        self.expanded_nodes = self.expanded_nodes.saturating_add(target.expanded_size);
        self.aliased_nodes = self.aliased_nodes.saturating_add(target.expanded_size);
    }

    fn push_alias(&mut self, range: IndexRange, target: Option<NodeId>) -> NodeId {
        let id = self.push_node(range, NodeShape::Alias(target), None);
        self.advance_to(range.end);
        self.pending_nodes.push(id);
        id
    }

    /// Attaches the anchor at `range` to the last node. The parser reports an anchor directly after the start of its node.
    pub(super) fn add_anchor(&mut self, range: IndexRange) {
        let Some(last_index) = self.tree.nodes.len().checked_sub(1) else { return };
        let id = NodeId::from_index(last_index);
        let name = self.anchor_name(range);
        check::anchors::check_anchor_name(self.tree, name, range);

        self.anchors.insert(name, AnchorTarget { id, expanded_size: 1 });
        if self.open_collections.last().is_some_and(|open| open.id == id) {
            // The size of a collection is only known at its end.
            self.open_anchors.push((id, name));
        }
        if let Some(properties) = self.get_or_add_properties(id) {
            properties.anchor = Some(range);
        }
    }

    /// Records the final size of a `collection` that has just ended, if it has an anchor.
    #[inline]
    pub(super) fn close_anchor(&mut self, collection: NodeId, expanded_size: u64) {
        let Some(index) = self.open_anchors.iter().rposition(|(id, _)| *id == collection) else { return };
        let (_, name) = self.open_anchors.swap_remove(index);
        // A child may have redefined the name, as in `&a [&a x]`.
        if let Some(target) = self.anchors.get_mut(name)
            && target.id == collection
        {
            target.expanded_size = expanded_size;
        }
    }

    /// Returns the name of the anchor or alias at `range`, without its `&` or `*`.
    fn anchor_name(&self, range: IndexRange) -> &'s str {
        self.source.get(range.start as usize + 1..range.end as usize).unwrap_or_default()
    }

    fn get_or_add_properties(&mut self, id: NodeId) -> Option<&mut NodeProperties> {
        let node = self.tree.nodes.get_mut(id.index())?;
        if node.properties.is_none() {
            self.tree.properties.push(NodeProperties::default());
            node.properties = NodePropertiesId::of_last(&self.tree.properties);
        }
        self.tree.properties.get_mut(node.properties?.index())
    }
}
