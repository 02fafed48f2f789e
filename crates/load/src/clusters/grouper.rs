//! Merges nodes into clusters by their voters and bootstrap servers, from the smallest scope to the largest.
//!
//! A group of nodes is *closed* once it counts as a complete cluster, and *open* until then.

use std::collections::BTreeSet;

use super::complete_clusters::CompleteClusterIndex;
use super::components::{Links, components};
use super::duplicates::{CopiedNodes, DuplicateIndex};
use super::members::{OfferedTokens, PartialCluster, QuorumViews};
use super::scopes::{GroupingScope, GroupingScopes};
use crate::shared::prelude::*;
use kraftlint_model::{Cluster, Table};

/// The evidence for a node that is a cluster by itself.
pub(super) const ALONE_EVIDENCE: &str = "no other node uses the same controllers";

/// Whether a group is treated as a complete cluster.
#[derive(Clone, Copy, PartialEq, Eq)]
enum GroupState {
    Open,
    Closed,
}

/// Merges nodes into groups, which become the clusters. Each node starts as a group of its own.
pub(super) struct NodeGrouper<'m> {
    quorums: QuorumViews<'m>,
    /// The group of each node, identified by the group's first node, its *root*.
    roots: Table<NodeRef, NodeRef>,
    /// The nodes of each group, by its root. Only merged groups are stored.
    members: HashMap<NodeRef, BTreeSet<NodeRef>>,
    /// The roots of the groups that are complete clusters.
    closed: HashSet<NodeRef>,
    /// The roots of the groups that have a broker.
    with_broker: HashSet<NodeRef>,
    /// Why the nodes of each group belong together, for display.
    evidence: HashMap<NodeRef, String>,
    /// How often groups were changed, which shows whether a pass had any effect in a scope.
    changes: usize,
}

impl<'m> NodeGrouper<'m> {
    pub(super) fn new(quorums: QuorumViews<'m>) -> Self {
        let brokers = quorums.nodes.iter().filter(|node| node.is_broker());
        NodeGrouper {
            quorums,
            roots: quorums.nodes.refs().collect(),
            members: HashMap::default(),
            closed: HashSet::default(),
            with_broker: brokers.map(|node| node.node_ref).collect(),
            evidence: HashMap::default(),
            changes: 0,
        }
    }

    /// Groups `nodes` into clusters. Each of the two passes goes from the smallest scope to the largest.
    pub(super) fn group(&mut self, nodes: &[NodeRef]) -> Vec<Cluster> {
        let scopes = GroupingScopes::new(self.quorums, nodes);
        for pass in [NodeGrouper::close_complete_groups, NodeGrouper::join_open_groups] {
            scopes.walk(|scope| {
                let before = self.changes;
                pass(self, scope);
                self.changes != before
            });
        }
        self.take_clusters(nodes)
    }

    /// Turns the groups of `nodes` into clusters.
    fn take_clusters(&mut self, nodes: &[NodeRef]) -> Vec<Cluster> {
        let mut by_root = Groups::default();
        for node in nodes {
            by_root.add(self.root(*node), *node);
        }
        let mut clusters = Vec::new();
        for (root, nodes) in by_root {
            let evidence = vec![self.evidence.remove(&root).unwrap_or_else(|| ALONE_EVIDENCE.into())];
            clusters.push(Cluster {
                nodes,
                evidence,
                is_complete: self.closed.contains(&root),
                ..Cluster::default()
            });
        }
        clusters
    }

    fn root(&self, node: NodeRef) -> NodeRef {
        self.roots.get(node).copied().unwrap_or(node)
    }

    /// Returns all nodes in the group of `node`.
    fn group_of(&self, node: NodeRef) -> BTreeSet<NodeRef> {
        let root = self.root(node);
        self.members.get(&root).cloned().unwrap_or_else(|| BTreeSet::from([node]))
    }

    fn is_closed(&self, node: NodeRef) -> bool {
        self.closed.contains(&self.root(node))
    }

    /// Makes `nodes` one group in place of their previous groups, and counts that as a change.
    ///
    /// Records the `evidence`, whether the group is closed, and whether it has a broker.
    fn set_group(&mut self, nodes: BTreeSet<NodeRef>, evidence: String, state: GroupState) {
        let Some(root) = nodes.first().copied() else { return };
        self.changes += 1;
        let mut has_broker = false;
        for node in &nodes {
            let old_root = self.root(*node);
            self.members.remove(&old_root);
            self.closed.remove(&old_root);
            has_broker |= self.with_broker.contains(&old_root);
            if let Some(slot) = self.roots.get_mut(*node) {
                *slot = root;
            }
        }
        if state == GroupState::Closed {
            self.closed.insert(root);
        }
        if has_broker {
            self.with_broker.insert(root);
        }
        self.evidence.insert(root, evidence);
        self.members.insert(root, nodes);
    }

    /// First pass: finds the clusters that are complete in this scope.
    fn close_complete_groups(&mut self, scope: &GroupingScope<'_>) {
        let (closed, open): (Vec<NodeRef>, Vec<NodeRef>) =
            scope.members.iter().partition(|node| self.is_closed(**node));
        if open.is_empty() {
            return;
        }
        let mut closed_index = None;
        for component in components(self.quorums, &open, Links::Strong) {
            let Some(members) = self.completed_group(&component, &closed, &mut closed_index) else {
                continue;
            };
            let voters = members.iter().map(|node| self.quorums.entries(*node).len()).max().unwrap_or(0);
            let evidence = match voters {
                1 => format!("the only voter is defined in {scope}"),
                n => format!("all {n} controllers that these nodes list are defined in {scope}"),
            };
            self.set_group(members, evidence, GroupState::Closed);
        }
    }

    /// Returns `component` together with the closed groups that have its missing voters, if that is a complete cluster.
    /// `closed_index` is an index of the `closed` nodes, which is built on first use.
    fn completed_group(
        &self,
        component: &BTreeSet<NodeRef>,
        closed: &[NodeRef],
        closed_index: &mut Option<CompleteClusterIndex>,
    ) -> Option<BTreeSet<NodeRef>> {
        let offered = OfferedTokens::new(self.quorums, component);
        let entries = component.iter().flat_map(|node| self.quorums.entries(*node));
        let mut lacks_voter = false;
        let mut grown = GrowingGroup::new(component.clone());
        // A node in an incomplete cluster may belong to a group that seemed complete on its own, because that group was a majority.
        // The evidence is a shared address.
        for entry in entries.filter(|entry| !offered.matches(entry)) {
            lacks_voter = true;
            if closed.is_empty() {
                break;
            }
            let index = closed_index.get_or_insert_with(|| CompleteClusterIndex::new(self.quorums, closed));
            let has_broker = |node: NodeRef| self.with_broker.contains(&self.root(node));
            if let Some(voter) =
                index.node_at_address(entry).or_else(|| index.controller_on_machine(entry, has_broker))
            {
                grown.absorb(self, voter);
            }
        }
        if lacks_voter && grown.members.len() == component.len() {
            return None;
        }
        self.quorums.have_all_voters(&grown.members).then_some(grown.members)
    }

    /// Second pass: joins nodes that share an entry, if that gives more voters a node or does not cause an id conflict.
    fn join_open_groups(&mut self, scope: &GroupingScope<'_>) {
        self.join_closed_groups(scope);

        let open = Vec::from_iter(scope.members.iter().copied().filter(|node| !self.is_closed(*node)));
        if open.len() < 2 {
            return;
        }
        for component in components(self.quorums, &open, Links::StrongAndWeak) {
            self.merge_open_groups(&component, scope);
        }
    }

    /// Joins open nodes with the clusters that have one of their voters, and were complete without them.
    fn join_closed_groups(&mut self, scope: &GroupingScope<'_>) {
        let (closed, open): (Vec<NodeRef>, Vec<NodeRef>) =
            scope.members.iter().partition(|node| self.is_closed(**node));
        if open.is_empty() || closed.is_empty() {
            return;
        }
        let index = CompleteClusterIndex::new(self.quorums, &closed);
        for component in components(self.quorums, &open, Links::Strong) {
            let mut grown = GrowingGroup::new(component.clone());
            for entry in component.iter().flat_map(|node| self.quorums.entries(*node)) {
                if let Some(voter) = index.node_at_address(entry) {
                    grown.absorb(self, voter);
                }
            }
            if grown.members.len() > component.len() {
                self.set_group(grown.members, partial_match_evidence(scope), GroupState::Closed);
            }
        }
    }

    /// Merges each group in `component` that [`GroupMerger::accepts`] into the first one. The others stay separate, with new evidence.
    fn merge_open_groups(&mut self, component: &BTreeSet<NodeRef>, scope: &GroupingScope<'_>) {
        let mut roots = HashSet::default();
        let one_node_per_group = component.iter().filter(|node| roots.insert(self.root(**node)));
        let groups = Vec::from_iter(one_node_per_group.map(|node| self.group_of(*node)));
        let Some((first, rest)) = groups.split_first().filter(|(_, rest)| !rest.is_empty()) else { return };

        let mut merger = GroupMerger {
            quorums: self.quorums,
            component,
            has_only_single_nodes: groups.iter().all(|group| group.len() == 1),
            members: BTreeSet::new(),
            matched: PartialCluster::default(),
            duplicates: DuplicateIndex::default(),
            copies: None,
        };
        merger.add(first);
        for group in rest {
            if merger.accepts(group) {
                merger.add(group);
            } else {
                let evidence = format!("these nodes in {scope} have voters in common");
                self.set_group(group.clone(), evidence, GroupState::Open);
            }
        }
        if merger.members.len() > 1 {
            self.set_group(merger.members, partial_match_evidence(scope), GroupState::Open);
        }
    }
}

fn partial_match_evidence(scope: &GroupingScope<'_>) -> String {
    format!("these nodes in {scope} have voters in common, although not every voter matches a node")
}

/// Merges the open groups of one component, one after the other.
struct GroupMerger<'a> {
    quorums: QuorumViews<'a>,
    component: &'a BTreeSet<NodeRef>,
    /// Whether each group of the component has only one node.
    has_only_single_nodes: bool,
    /// The nodes that were merged so far.
    members: BTreeSet<NodeRef>,
    matched: PartialCluster,
    duplicates: DuplicateIndex,
    /// Built on first use.
    copies: Option<CopiedNodes>,
}

impl GroupMerger<'_> {
    fn add(&mut self, group: &BTreeSet<NodeRef>) {
        self.matched.add(self.quorums, group);
        self.duplicates.add(self.quorums, group);
        self.members.extend(group);
    }

    /// Returns `true` if `group` repeats no id, if the repeated id may be a mistake, or if the group gives more voters a node.
    fn accepts(&mut self, group: &BTreeSet<NodeRef>) -> bool {
        let repeats_id =
            group.iter().filter_map(|node| self.quorums.id(*node)).any(|id| self.matched.has_id(id));
        if !repeats_id {
            return true;
        }
        // Among single nodes, a repeated id is treated as a mistake, unless the node is a member in another configuration.
        if self.has_only_single_nodes && !group.iter().any(|node| self.is_variant_of_member(*node)) {
            return true;
        }
        self.matched.gains_matches_from(&PartialCluster::new(self.quorums, group))
    }

    /// Returns `true` if a member has the same id, roles and host as `node`, and neither is a copy that was made for another voter.
    fn is_variant_of_member(&mut self, node: NodeRef) -> bool {
        let (quorums, component) = (self.quorums, self.component);
        let has_hosts = |node: &NodeRef| quorums.views.get(*node).is_some_and(|view| !view.hosts.is_empty());
        if !has_hosts(&node) {
            return false;
        }
        for other in self.duplicates.duplicates_of(quorums, node).filter(has_hosts) {
            let copies = self.copies.get_or_insert_with(|| CopiedNodes::among(quorums, component));
            if !copies.are_copies(quorums, node, other) {
                return true;
            }
        }
        false
    }
}

/// The nodes of incomplete clusters, and the complete groups that they absorb.
struct GrowingGroup {
    members: BTreeSet<NodeRef>,
    /// An index of the members, built on first use.
    duplicates: Option<DuplicateIndex>,
    /// The roots of the groups that do not fit, and will not fit with more members either.
    refused: HashSet<NodeRef>,
}

impl GrowingGroup {
    fn new(members: BTreeSet<NodeRef>) -> GrowingGroup {
        GrowingGroup { members, duplicates: None, refused: HashSet::default() }
    }

    /// Adds the group of `other`, unless both contain the same node in different configurations: these are two
    /// examples, not one cluster.
    fn absorb(&mut self, grouper: &NodeGrouper<'_>, other: NodeRef) {
        let root = grouper.root(other);
        if self.members.contains(&other) || self.refused.contains(&root) {
            return;
        }
        let quorums = grouper.quorums;
        let duplicates = self.duplicates.get_or_insert_with(|| {
            let mut duplicates = DuplicateIndex::default();
            duplicates.add(quorums, &self.members);
            duplicates
        });
        let group = grouper.group_of(other);
        if group.iter().any(|node| duplicates.duplicates_of(quorums, *node).next().is_some()) {
            self.refused.insert(root);
        } else {
            duplicates.add(quorums, &group);
            self.members.extend(group);
        }
    }
}
