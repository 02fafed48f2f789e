//! The voter list that a node was meant to have: the reference, if the files decide each difference for it.

use super::difference::{VoterListDifference, agree, differences, printable};
use super::majority::{Majority, have};
use super::outlier::{ComparableNodes, IntendedPart, Outlier, may_be_one_host, names_no_machine, roles};
use super::reference::{self, EntryEvidence};
use crate::base::diagnostic::rule_properties::OutlierMistake;
use crate::base::lookups::dynamic_quorum::VOTERS;
use crate::base::lookups::voter_lists::{NodeWithVoters, agreed_voters, is_on_loopback};
use crate::base::prelude::*;
use kraftlint_knowledge::spelling::is_near;

struct Comparison<'a, 'm> {
    peers: &'a ComparableNodes<'a, 'm>,
    reference: &'a NodeWithVoters<'m>,
    witnesses: EntryEvidence<'m>,
    /// The nodes with the list of the reference.
    agreeing: Vec<&'m Node>,
    lists: usize,
    controllers_agree: bool,
}

pub(super) fn find<'m>(peers: &ComparableNodes<'_, 'm>, lists: &[NodeWithVoters<'m>]) -> Vec<Outlier<'m>> {
    let mut found = unreadable(peers, lists);
    let lists = Vec::from_iter(lists.iter().filter(|list| !list.voters.may_have_more));
    let Some(reference) = reference::choose(peers.cx, &lists) else { return found };
    if reference.node.voter_ids().is_none_or(|ids| ids.len() < reference.voters.len()) {
        return found;
    }

    let comparison = Comparison {
        peers,
        reference,
        witnesses: EntryEvidence::new(&lists),
        agreeing: lists.iter().filter(|list| agree(list, reference)).map(|list| list.node).collect(),
        lists: lists.len(),
        controllers_agree: agreed_voters(peers.iter()) == reference.node.voter_ids(),
    };
    let readable =
        lists.iter().filter(|list| list.node.voter_ids().is_some() && list.text() != reference.text());
    found.extend(readable.filter_map(|list| comparison.outlier(list)));
    found
}

/// Lists that Kafka refuses, while the others agree.
fn unreadable<'m>(peers: &ComparableNodes<'_, 'm>, lists: &[NodeWithVoters<'m>]) -> Vec<Outlier<'m>> {
    let readable = lists.iter().filter(|list| list.node.voter_ids().is_some());
    let Some(usual) = Majority::among(readable.map(|list| (list.node, list.text().trim()))) else {
        return Vec::new();
    };

    let mut found = Vec::new();
    for node in peers.iter() {
        let Some((setting, voters)) = node.voters() else { continue };
        let written = setting.value.slice().trim();
        if voters.invalid_entries().len() == 0 || written.has_hole() || usual.value.has_hole() {
            continue;
        }

        // It names the same voters if it has all of their hosts, and no further entry.
        let mut meant =
            usual.nodes.first().and_then(|peer| peer.voters()).into_iter().flat_map(|(_, all)| all.iter());
        let has_same_voters = meant.all(|voter| written.as_str().contains(voter.address.host.as_str()))
            && written.as_str().split([',', ';']).count() <= usual.value.split(',').count();
        if has_same_voters {
            let change = IntendedPart::new(OutlierMistake::Voters, VOTERS, written, usual.value);
            found.push(Outlier::new(node, vec![change], have(&usual.nodes, "a valid list of these voters")));
        }
    }
    found
}

impl<'m> Comparison<'_, 'm> {
    fn outlier(&self, list: &NodeWithVoters<'m>) -> Option<Outlier<'m>> {
        // Kafka refuses a controller that is not in its list, and a broker that is.
        let is_voter = list.node.id().is_some_and(|id| self.reference.voters.get(id).is_some());
        if is_voter != list.node.is_meant_as_controller() {
            return None;
        }

        let differences = differences(list, self.reference);
        if differences.iter().any(VoterListDifference::adds_or_removes_voter) {
            return self.other_voters(list, &differences);
        }
        self.other_addresses(list, &differences)
    }

    fn other_voters(
        &self,
        list: &NodeWithVoters<'m>,
        differences: &[VoterListDifference<'m>],
    ) -> Option<Outlier<'m>> {
        let Comparison { reference, peers, .. } = self;
        let node = list.node;
        let has_localhost = reference.voters().any(|voter| is_on_loopback(&voter));
        if has_localhost && !peers.cx.model.may_share_host(node, reference.node) {
            return None;
        }

        let is_outvoted = differences.iter().all(|difference| self.is_outvoted(difference));
        let is_decided = if !node.is_meant_as_controller() {
            // A broker may already know the controllers that are to come.
            (self.controllers_agree || is_outvoted) && differences.iter().any(|one| one.expected().is_some())
        } else if list.voters.get(node.id()?).is_none() {
            true
        } else {
            // If only this node is formatted, its list is that of the old cluster.
            is_outvoted && (node.meta_properties.is_empty() || !reference.node.meta_properties.is_empty())
        };
        if !is_decided {
            return None;
        }

        let meant = reference.setting.value.known_str()?.trim();
        let change =
            IntendedPart::new(OutlierMistake::Voters, VOTERS, list.setting.value.slice().trim(), meant);
        let ids = reference.node.voter_ids()?;
        let noun = if ids.len() == 1 { "voter" } else { "voters" };
        let reason = have(&self.agreeing, format!("the {noun} {}", join_nodes(ids)));
        Some(Outlier { changes_voters: !self.controllers_agree, ..Outlier::new(node, vec![change], reason) })
    }

    /// Do most lists side with the reference about who votes?
    fn is_outvoted(&self, difference: &VoterListDifference<'m>) -> bool {
        match difference {
            VoterListDifference::Missing(voter) => 2 * self.witnesses.lists_with_id(voter) > self.lists,
            VoterListDifference::Extra(voter) => {
                2 * self.witnesses.lists_with_id(voter) < self.lists
                    && !self.witnesses.owner(voter).is_some_and(Node::is_meant_as_controller)
            }
            VoterListDifference::Port { .. } | VoterListDifference::Host { .. } => true,
        }
    }

    fn other_addresses(
        &self,
        list: &NodeWithVoters<'m>,
        differences: &[VoterListDifference<'m>],
    ) -> Option<Outlier<'m>> {
        let (mut changes, mut corrected) = (Vec::new(), Vec::new());
        for difference in differences {
            let (actual, expected) = difference.actual().zip(difference.expected())?;
            let has_other_host =
                !actual.address.host.as_str().eq_ignore_ascii_case(expected.address.host.as_str());
            if actual.address.skipped_prefix.is_some() {
                changes.push(IntendedPart::new(
                    OutlierMistake::Voters,
                    VOTERS,
                    actual.entry,
                    expected.entry.known_str()?,
                ));
                corrected.push(expected);
                continue;
            }
            if has_other_host {
                if !self.is_wrong_host(list, &actual, &expected, differences.len()) {
                    continue;
                }
                changes.push(IntendedPart::new(
                    OutlierMistake::Voters,
                    VOTERS,
                    actual.address.host,
                    expected.host()?,
                ));
            }
            if actual.port() != expected.port() {
                if !has_other_host && !self.is_wrong_port(&actual, &expected) {
                    continue;
                }
                changes.push(IntendedPart::new(
                    OutlierMistake::Voters,
                    VOTERS,
                    actual.address.port,
                    expected.port()?,
                ));
            }
            corrected.push(expected);
        }

        // Ids that were swapped would otherwise leave the entries in another order than the other nodes have.
        let (written, meant) = (list.setting.value.slice().trim(), self.reference.setting.value.known_str());
        let is_reordered =
            !list.voters().map(|voter| voter.id).eq(self.reference.voters().map(|voter| voter.id));
        let is_all = corrected.len() > 1 && corrected.len() == differences.len();
        if let Some(meant) =
            meant.filter(|_| is_reordered && is_all && written.variable_references().next().is_none())
        {
            changes = vec![IntendedPart::new(OutlierMistake::Voters, VOTERS, written, meant.trim())];
        }

        let reason = match corrected.as_slice() {
            [] => return None,
            [only] => self.reason_for(only),
            all => have(&self.agreeing, join_nodes(all.iter().map(printable))),
        };
        Some(Outlier::new(list.node, changes, reason))
    }

    fn reason_for(&self, expected: &Voter<'m>) -> String {
        let nodes = self.witnesses.nodes_with_entry(expected);
        let reason = have(nodes, printable(expected));
        match self.witnesses.owner(expected) {
            Some(owner) if nodes == [owner] => format!("{owner} lists itself as {}", printable(expected)),
            Some(owner) if nodes.len() < 2 => format!("{reason}, which points to {owner}"),
            _ => reason,
        }
    }

    fn has_more_votes(&self, expected: &Voter<'m>, actual: &Voter<'m>) -> bool {
        self.witnesses.nodes_with_entry(expected).len() > self.witnesses.nodes_with_entry(actual).len()
    }

    fn is_wrong_port(&self, actual: &Voter<'m>, expected: &Voter<'m>) -> bool {
        let is_open = |voter| self.witnesses.has_port(self.peers.cx, voter);
        !is_open(actual) && (is_open(expected) || self.has_more_votes(expected, actual))
    }

    fn is_in_other_cluster(&self, node: &Node, host: &str) -> bool {
        let ResolvedHost::Node(other) = self.peers.cx.model.resolve(node, host) else { return false };
        !self.peers.cluster.nodes.contains(&other.node_ref)
    }

    /// Each host may know the others by names of its own, and has its own localhost.
    fn is_wrong_host(
        &self,
        list: &NodeWithVoters<'m>,
        actual: &Voter<'m>,
        expected: &Voter<'m>,
        differences: usize,
    ) -> bool {
        let (cx, node) = (self.peers.cx, list.node);
        let Some((written, meant)) = actual.host().zip(expected.host()) else { return false };
        let is_no_witness = address::is_wildcard(meant)
            || address::is_loopback(meant) && !cx.model.may_share_host(node, self.reference.node)
            || node.process.is_some_and(|at| cx.model.cannot_resolve(at, meant));
        if is_no_witness || self.witnesses.is_on_host(cx, node, actual) {
            return false;
        }

        let is_outvoted = self.has_more_votes(expected, actual);
        if !is_outvoted && !self.witnesses.is_on_host(cx, node, expected) {
            return false;
        }

        let leads_elsewhere = names_no_machine(written)
            || self.reference.voters().any(|other| other.host() == Some(written))
            || node.process.is_some_and(|at| cx.model.cannot_resolve(at, written))
            || self.is_in_other_cluster(node, written);
        if leads_elsewhere {
            return true;
        }

        // Brokers may reach all controllers through another network.
        let has_peers = || self.agreeing.iter().filter(|peer| roles(peer) == roles(node)).nth(1).is_some();
        let is_typo = differences == 1 && is_near(written, meant);
        !may_be_one_host(written, meant) && (is_typo || is_outvoted && has_peers())
    }
}
