//! What it means for a node that its voter list differs from the reference.

use crate::base::lookups::outliers::difference::{VoterListDifference, differences};
use crate::base::lookups::voter_lists::{NodeWithVoters, is_on_loopback, leads_to};
use crate::base::prelude::*;

pub(super) struct VoterMismatch<'m> {
    pub(super) list: &'m NodeWithVoters<'m>,
    pub(super) reference: &'m NodeWithVoters<'m>,
    /// Never empty.
    pub(super) differences: Vec<VoterListDifference<'m>>,
}

pub(super) enum MismatchOutcome {
    /// The node lists only itself, so it is its own majority.
    LeadsAlone,
    /// The node fails as soon as a certain voter wins an election.
    MissesLeader,
    /// A broker lists more controllers than the others do. It still finds the leader.
    AsksExtraVoters,
    /// The node has the list of the controller with this name, which is in another cluster.
    AsksOtherCluster(String),
    /// Only hosts differ, and they may be two names of one machine.
    MayBeAlias,
}

impl<'m> VoterMismatch<'m> {
    pub(super) fn of(
        cx: &Context<'_>,
        list: &'m NodeWithVoters<'m>,
        reference: &'m NodeWithVoters<'m>,
    ) -> Option<Self> {
        if list.text() == reference.text() {
            return None;
        }

        let mut differences = differences(list, reference);
        differences.retain(|difference| {
            let VoterListDifference::Host { actual, expected } = difference else { return true };
            !is_localhost_for_itself(cx, list, actual, reference)
                && !is_localhost_for_itself(cx, reference, expected, list)
        });
        if differences.is_empty() {
            return None;
        }

        Some(VoterMismatch { list, reference, differences })
    }

    /// The ids of the voters in which the two lists differ.
    pub(super) fn voter_ids(&self) -> Vec<i32> {
        self.differences
            .iter()
            .filter_map(|difference| difference.actual().or(difference.expected())?.id)
            .collect()
    }

    pub(super) fn outcome(&self, cx: &Context<'_>) -> MismatchOutcome {
        let node = self.list.node;

        let lists_only_itself = self.list.voters().map(|voter| voter.id).eq([node.id()]);
        if lists_only_itself && self.reference.voters.len() > 1 && self.changes_voters() {
            return MismatchOutcome::LeadsAlone;
        }

        let is_superset = self.differences.iter().all(|difference| difference.expected().is_none());
        if is_superset && node.is_broker() && !node.is_controller() {
            return MismatchOutcome::AsksExtraVoters;
        }

        if let Some(other) = self.controller_of_other_cluster(cx) {
            return MismatchOutcome::AsksOtherCluster(other.to_string());
        }

        if self.differences.iter().all(|difference| may_be_alias(cx, node, difference)) {
            return MismatchOutcome::MayBeAlias;
        }

        MismatchOutcome::MissesLeader
    }

    /// A node of another cluster with the same list, if it is the only one at the first address that differs.
    fn controller_of_other_cluster<'c>(&self, cx: &Context<'c>) -> Option<&'c Node> {
        let node = self.list.node;
        let voter = self.differences.first()?.actual()?;
        if self.changes_voters() {
            return None;
        }

        let other = match leads_to(cx.model, node, &voter) {
            ResolvedHost::Node(other) => other,
            ResolvedHost::Outside(host) => {
                let [only] = cx.model.nodes_claiming(&host) else { return None };
                cx.model.node(*only)?
            }
            _ => return None,
        };
        let (list, _) = other.voters()?;
        (cx.cluster_of(other) != cx.cluster_of(node) && list.value.as_str() == self.list.text())
            .then_some(other)
    }

    pub(super) fn changes_voters(&self) -> bool {
        self.differences.iter().any(VoterListDifference::adds_or_removes_voter)
    }
}

/// Does `list` have `localhost` for its own node, and `other` a name that leads to that node?
fn is_localhost_for_itself(
    cx: &Context<'_>,
    list: &NodeWithVoters<'_>,
    voter: &Voter<'_>,
    other: &NodeWithVoters<'_>,
) -> bool {
    if voter.id != list.node.id() || !is_on_loopback(voter) {
        return false;
    }

    let Some(by_name) = other.entry_for(voter) else { return false };
    leads_to(cx.model, other.node, &by_name) == ResolvedHost::Node(list.node)
}

/// A different host may be an alias, unless it is known to lead to a node with another id.
fn may_be_alias(cx: &Context<'_>, from: &Node, difference: &VoterListDifference<'_>) -> bool {
    let VoterListDifference::Host { actual: voter, .. } = difference else { return false };
    let may_be_voter = |node: &Node| node.id().is_none() || node.id() == voter.id;

    match leads_to(cx.model, from, voter) {
        ResolvedHost::OwnStack => may_be_voter(from) || is_on_loopback(voter),
        ResolvedHost::Node(node) => may_be_voter(node),
        ResolvedHost::Outside(host) => {
            let claims = cx.model.nodes_claiming(&host);
            claims.is_empty() || claims.iter().any(|at| cx.model.node(*at).is_none_or(may_be_voter))
        }
        ResolvedHost::OtherService | ResolvedHost::Unknown => true,
    }
}
