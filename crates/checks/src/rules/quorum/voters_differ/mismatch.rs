//! What it means for a node that its voter list differs from the reference.

use crate::base::lookups::outliers::difference::{Difference, differences};
use crate::base::lookups::voter_lists::{Listed, is_on_loopback, leads_to};
use crate::base::prelude::*;

pub(super) struct Mismatch<'m> {
    pub(super) list: &'m Listed<'m>,
    pub(super) reference: &'m Listed<'m>,
    /// Never empty.
    pub(super) differences: Vec<Difference<'m>>,
}

pub(super) enum Outcome {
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

impl<'m> Mismatch<'m> {
    pub(super) fn of(cx: &Context<'_>, list: &'m Listed<'m>, reference: &'m Listed<'m>) -> Option<Self> {
        if list.text() == reference.text() {
            return None;
        }

        let mut differences = differences(list, reference);
        differences.retain(|difference| {
            let Difference::Host { actual, expected } = difference else { return true };
            !is_localhost_for_itself(cx, list, actual, reference)
                && !is_localhost_for_itself(cx, reference, expected, list)
        });
        if differences.is_empty() {
            return None;
        }

        Some(Mismatch { list, reference, differences })
    }

    /// The ids of the voters in which the two lists differ.
    pub(super) fn voter_ids(&self) -> Vec<i32> {
        self.differences
            .iter()
            .filter_map(|difference| difference.actual().or(difference.expected())?.id)
            .collect()
    }

    pub(super) fn outcome(&self, cx: &Context<'_>) -> Outcome {
        let node = self.list.node;

        let lists_only_itself = self.list.voters().map(|voter| voter.id).eq([node.id()]);
        if lists_only_itself && self.reference.voters.len() > 1 && self.changes_voters() {
            return Outcome::LeadsAlone;
        }

        let is_superset = self.differences.iter().all(|difference| difference.expected().is_none());
        if is_superset && node.is_broker() && !node.is_controller() {
            return Outcome::AsksExtraVoters;
        }

        if let Some(other) = self.controller_of_other_cluster(cx) {
            return Outcome::AsksOtherCluster(other.to_string());
        }

        if self.differences.iter().all(|difference| may_be_alias(cx, node, difference)) {
            return Outcome::MayBeAlias;
        }

        Outcome::MissesLeader
    }

    /// A node of another cluster with the same list, if it is the only one at the first address that differs.
    fn controller_of_other_cluster<'c>(&self, cx: &Context<'c>) -> Option<&'c Node> {
        let node = self.list.node;
        let voter = self.differences.first()?.actual()?;
        if self.changes_voters() {
            return None;
        }

        let other = match leads_to(cx.model, node, &voter) {
            Resolved::Node(other) => other,
            Resolved::Outside(host) => {
                let [only] = cx.model.claimed(&host) else { return None };
                cx.model.node(*only)?
            }
            _ => return None,
        };
        let (list, _) = other.voters()?;
        (cx.cluster_of(other) != cx.cluster_of(node) && list.value.as_str() == self.list.text())
            .then_some(other)
    }

    pub(super) fn changes_voters(&self) -> bool {
        self.differences.iter().any(Difference::adds_or_removes_voter)
    }
}

/// Does `list` have `localhost` for its own node, and `other` a name that leads to that node?
fn is_localhost_for_itself(
    cx: &Context<'_>,
    list: &Listed<'_>,
    voter: &Voter<'_>,
    other: &Listed<'_>,
) -> bool {
    if voter.id != list.node.id() || !is_on_loopback(voter) {
        return false;
    }

    let Some(by_name) = other.entry_for(voter) else { return false };
    leads_to(cx.model, other.node, &by_name) == Resolved::Node(list.node)
}

/// A different host may be an alias, unless it is known to lead to a node with another id.
fn may_be_alias(cx: &Context<'_>, from: &Node, difference: &Difference<'_>) -> bool {
    let Difference::Host { actual: voter, .. } = difference else { return false };
    let may_be_voter = |node: &Node| node.id().is_none() || node.id() == voter.id;

    match leads_to(cx.model, from, voter) {
        Resolved::Own => may_be_voter(from) || is_on_loopback(voter),
        Resolved::Node(node) => may_be_voter(node),
        Resolved::Outside(host) => {
            let claims = cx.model.claimed(&host);
            claims.is_empty() || claims.iter().any(|at| cx.model.node(*at).is_none_or(may_be_voter))
        }
        Resolved::OtherService | Resolved::Unknown => true,
    }
}
