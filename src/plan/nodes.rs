//! Which nodes of a cluster come, go and stay, and what differs for those that stay.

use std::collections::{BTreeMap, BTreeSet};

use super::difference::{DifferenceKind, PlanDifference, PlanLocation};
use super::handlers::RestartHandlers;
use super::node_differences::NodeDifferences;
use super::parts::PartComparison;
use super::side::IndexedRevision;
use super::{container, doubts, inputs, meaning, settings};
use kraftlint_checks::join_names;
use kraftlint_checks::rollout::ApplyEffect;
use kraftlint_model::diff::change::ClusterChange;
use kraftlint_model::mention::mention;
use kraftlint_model::{Node, NodeRef};
use kraftlint_reading::hash::HashMap;

/// The nodes of one cluster in both revisions.
#[derive(Default)]
pub(crate) struct ComparedNodes<'r> {
    pub(crate) added: Vec<&'r Node>,
    pub(crate) removed: Vec<&'r Node>,
    /// The nodes that both revisions have, as they are in the later one.
    pub(crate) kept: Vec<&'r Node>,
    /// The kept nodes that must restart.
    pub(crate) restarts: Vec<&'r Node>,
    /// What applying the files does to each kept node.
    pub(super) applying: HashMap<NodeRef, ApplyEffect>,
    pub(super) handlers: RestartHandlers,
    /// The kept nodes that get another number of copies.
    pub(super) scaled: Vec<&'r Node>,
    /// Each difference, with the names of the kept nodes that have it.
    pub(crate) differences: BTreeMap<PlanDifference, Vec<&'r str>>,
    /// The keys of those that are neither harmless nor judged by a rule.
    not_understood: BTreeSet<String>,
    /// Each reason why there may be more differences, with the names of the nodes that it applies to.
    gaps: BTreeMap<String, Vec<&'r str>>,
    /// The cluster has no other nodes, and no kept node stands for several copies.
    pub(super) is_count_exact: bool,
}

/// A difference that several nodes may have, each in a file of its own.
pub(crate) struct SharedDifference<'n, 'r> {
    pub(crate) difference: &'n PlanDifference,
    pub(crate) nodes: Vec<&'r str>,
    pub(crate) places: Vec<&'n PlanLocation>,
}

impl<'r> ComparedNodes<'r> {
    pub(super) fn compare(
        change: &ClusterChange<'r>,
        before: &IndexedRevision<'r>,
        after: &IndexedRevision<'r>,
        lacks_nodes: bool,
    ) -> ComparedNodes<'r> {
        let comparison = PartComparison::new(before, after);
        let mut nodes = ComparedNodes::default();
        for node in &change.nodes {
            match (node.before, node.after) {
                (Some(old), Some(new)) => {
                    nodes.keep(NodeDifferences::new(before.side(old), after.side(new)), &comparison)
                }
                (Some(old), None) => nodes.removed.push(old),
                (None, Some(new)) => nodes.added.push(new),
                (None, None) => {}
            }
        }

        let is_single =
            |node: &&Node| !node.is_template_for_all_voters() && after.model.instance_count(node) == Some(1);
        nodes.is_count_exact = !lacks_nodes && nodes.kept.iter().all(is_single);
        nodes
    }

    /// Compares a node that stays, and records the result.
    fn keep(&mut self, mut pair: NodeDifferences<'_, 'r>, comparison: &PartComparison<'_, 'r>) {
        settings::compare(&mut pair);
        container::compare(&mut pair);
        inputs::compare(&mut pair, comparison);
        doubts::about_node(&mut pair, comparison);

        let node = pair.new.node;
        self.kept.push(node);
        self.not_understood.extend(meaning::not_understood(&pair));

        self.handlers.compare(&mut pair);
        let applying = pair.apply();
        self.applying.insert(node.node_ref, applying);
        if applying.restarts() {
            self.restarts.push(node);
        }
        if pair.differences.iter().any(|difference| difference.kind == DifferenceKind::Count) {
            self.scaled.push(node);
        }

        for gap in pair.gaps() {
            self.gaps.entry(gap).or_default().push(&node.name);
        }
        for difference in pair.differences {
            self.differences.entry(difference).or_default().push(&node.name);
        }
    }

    /// The differences of these `kinds` as people read them: an edit that is made for each host comes once.
    pub(crate) fn shared_differences(&self, kinds: &[DifferenceKind]) -> Vec<SharedDifference<'_, 'r>> {
        let mut all: Vec<SharedDifference<'_, 'r>> = Vec::new();
        for (difference, nodes) in self.differences.iter().filter(|(one, _)| kinds.contains(&one.kind)) {
            match all.last_mut().filter(|last| last.difference.is_same_edit(difference)) {
                Some(last) => {
                    last.nodes.extend(nodes);
                    last.places.extend(&difference.place);
                }
                None => {
                    let places = Vec::from_iter(&difference.place);
                    all.push(SharedDifference { difference, nodes: nodes.clone(), places });
                }
            }
        }
        all
    }

    /// The nodes of the later revision.
    pub(crate) fn later(&self) -> impl Iterator<Item = &'r Node> {
        self.kept.iter().chain(&self.added).copied()
    }

    /// Does a node start, stop or restart?
    pub(super) fn is_any_touched(&self) -> bool {
        [&self.added, &self.removed, &self.restarts, &self.scaled].iter().any(|nodes| !nodes.is_empty())
    }

    /// The doubt about the differences that nothing has judged, if there are any.
    pub(super) fn unjudged(&self) -> Option<String> {
        if self.not_understood.is_empty() {
            return None;
        }
        let keys = join_names(&Vec::from_iter(&self.not_understood));
        Some(format!("kraftlint cannot evaluate the change to {keys}, so review it yourself"))
    }

    /// Why there may be more differences: `kafka-1 and kafka-2: an unknown image may add settings`.
    pub(super) fn unknown(&self) -> Vec<String> {
        let names = |nodes: &[&str]| join_names(&Vec::from_iter(nodes.iter().copied().map(mention)));
        self.gaps.iter().map(|(gap, nodes)| format!("{}: {gap}", names(nodes))).collect()
    }
}
