//! What a check of a change sees: one cluster in two revisions.

use std::ops::Deref;

use crate::rules::prelude::*;
use crate::rules::revision::Revision;
use model::change::{ClusterChange, NodeChange};
use model::storage::disks::DataDir;

/// A cluster that has nodes before and after. It leads to the later revision, into which all labels point.
pub(crate) struct OneChange<'m> {
    context: &'m Context<'m>,
    /// The earlier revision. Its spans mean nothing in the later one.
    pub(crate) before: &'m Revision,
    pub(crate) nodes: &'m [NodeChange<'m>],
    pub(crate) old_cluster: &'m Cluster,
}

impl<'m> OneChange<'m> {
    pub(crate) fn new(
        context: &'m Context<'m>,
        before: &'m Revision,
        change: &'m ClusterChange<'m>,
    ) -> Option<OneChange<'m>> {
        let old_cluster = before.clusters.get(change.before.filter(|_| change.after.is_some())?)?;
        Some(OneChange { context, before, nodes: &change.nodes, old_cluster })
    }

    /// The nodes that stay: the earlier one and the later one.
    pub(crate) fn pairs(&self) -> impl Iterator<Item = (&'m Node, &'m Node)> + Clone + use<'m> {
        self.nodes.iter().filter_map(|node| node.before.zip(node.after))
    }

    /// Those of them that have data.
    pub(crate) fn pairs_with_data(&self) -> impl Iterator<Item = (&'m Node, &'m Node)> + Clone {
        self.pairs().filter(|(old, _)| self.has_data(old))
    }

    /// A directory that the node has before and after, as it is after.
    pub(crate) fn kept_dir<'n>(&self, old: &Node, new: &'n Node) -> Option<DataDir<'n>>
    where
        'm: 'n,
    {
        let had = self.before.model.data_dirs(old);
        let is_kept = |dir: &DataDir<'_>| had.iter().any(|old| old.is_same(dir) == Some(true));
        self.context.model.data_dirs(new).into_iter().find(is_kept)
    }

    /// Could this earlier node start, and does a disk keep what it wrote?
    pub(crate) fn has_data(&self, old: &Node) -> bool {
        !self.before.health.fails(&old.name) && self.before.model.keeps_data(old)
    }
}

impl<'m> Deref for OneChange<'m> {
    type Target = Context<'m>;

    fn deref(&self) -> &Context<'m> {
        self.context
    }
}
