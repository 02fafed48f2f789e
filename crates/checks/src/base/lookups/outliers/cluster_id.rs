//! Which cluster id is most likely the right one.

use crate::base::lookups::voter_lists::agreed_voters;
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::cluster_id::{IdSource, NodeClusterId};

/// What speaks for an id, the strongest reason first.
#[derive(Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct ClusterIdSupport {
    pub(crate) controller_disks: usize,
    pub(crate) disks: usize,
    pub(crate) controllers: usize,
    total: usize,
}

impl ClusterIdSupport {
    /// Counts the places that give the id. A format command may not say which node it is for.
    pub(crate) fn count<'m>(
        places: impl Iterator<Item = (Option<&'m Node>, &'m NodeClusterId)>,
    ) -> ClusterIdSupport {
        let mut support = ClusterIdSupport::default();
        for (node, id) in places {
            let is_on_disk = id.source == IdSource::Meta;
            let is_of_controller = node.is_none_or(Node::may_be_controller);

            support.controller_disks += usize::from(is_on_disk && is_of_controller);
            support.disks += usize::from(is_on_disk);
            support.controllers += usize::from(is_of_controller);
            support.total += 1;
        }
        support
    }
}

/// How many controllers vote, if all of them name the same ones.
pub(crate) fn quorum_size(cx: &OneCluster<'_>) -> Option<usize> {
    if !cx.listed().is_empty() {
        return agreed_voters(cx.members()).map(|ids| ids.len());
    }
    let lists =
        Vec::from_iter(cx.members().filter(|node| node.may_be_controller()).map(Node::quorum_addresses));
    lists.iter().all(|list| list.as_ref().is_some_and(|all| all.len() == lists.len())).then_some(lists.len())
}
