//! Sorts the nodes of a cluster into added, removed and kept ones, and collects the differences of the kept nodes.

use std::collections::{BTreeMap, BTreeSet};

use super::difference::{DifferenceKind, PlanDifference, PlanLocation};
use super::handlers::RestartHandlers;
use super::node_differences::NodeDifferences;
use super::parts::PartComparison;
use super::revision::IndexedRevision;
use super::{container, inputs, meaning, node_doubts, settings};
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
    pub(super) apply_effects: HashMap<NodeRef, ApplyEffect>,
    pub(super) handlers: RestartHandlers,
    /// The kept nodes whose number of replicas changes.
    pub(super) scaled: Vec<&'r Node>,
    /// Each difference, with the names of the kept nodes that have it.
    pub(crate) differences: BTreeMap<PlanDifference, Vec<&'r str>>,
    /// The keys of the differences that are neither known to be harmless nor checked by a rule.
    not_understood: BTreeSet<String>,
    /// Each doubt, with the names of the nodes that it applies to.
    nodes_by_doubt: BTreeMap<String, Vec<&'r str>>,
    /// Whether all nodes of the cluster are in the files, and each kept node runs exactly once.
    pub(super) is_count_exact: bool,
}

/// A difference that several nodes may have, each in a file of its own.
pub(crate) struct SharedDifference<'n, 'r> {
    pub(crate) difference: &'n PlanDifference,
    pub(crate) nodes: Vec<&'r str>,
    pub(crate) places: Vec<&'n PlanLocation>,
}

impl<'r> ComparedNodes<'r> {
    /// Compares the nodes of `change`. `lacks_nodes` says that the cluster may have nodes that are not in the files.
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
                    let mut pair = NodeDifferences::new(before.side(old), after.side(new));
                    pair.doubts.extend(node_doubts::doubt_about_moved_voters(change, old, pair.new));
                    nodes.compare_kept_node(pair, &comparison);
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

    /// Compares a node that both revisions have, and records its differences, its doubts and whether it restarts.
    fn compare_kept_node(&mut self, mut pair: NodeDifferences<'_, 'r>, comparison: &PartComparison<'_, 'r>) {
        // The order matters: each step looks at what the earlier ones have recorded.
        settings::compare(&mut pair);
        container::compare(&mut pair);
        inputs::compare(&mut pair, comparison);
        node_doubts::add(&mut pair, comparison);

        let node = pair.new.node;
        self.kept.push(node);
        self.not_understood.extend(meaning::not_understood(&pair));

        self.handlers.compare(&mut pair);
        let effect = pair.resolve_apply_effect();
        self.apply_effects.insert(node.node_ref, effect);
        if effect.restarts() {
            self.restarts.push(node);
        }
        if pair.differences.iter().any(|difference| difference.kind == DifferenceKind::Count) {
            self.scaled.push(node);
        }

        for doubt in pair.all_doubts() {
            self.nodes_by_doubt.entry(doubt).or_default().push(&node.name);
        }
        for difference in pair.differences {
            self.differences.entry(difference).or_default().push(&node.name);
        }
    }

    /// Returns the differences of these `kinds`. The same edit in several files, such as one for each host, is merged.
    pub(crate) fn shared_differences(&self, kinds: &[DifferenceKind]) -> Vec<SharedDifference<'_, 'r>> {
        let mut shared: Vec<SharedDifference<'_, 'r>> = Vec::new();
        for (difference, nodes) in
            self.differences.iter().filter(|(difference, _)| kinds.contains(&difference.kind))
        {
            match shared.last_mut().filter(|last| last.difference.is_same_edit(difference)) {
                Some(last) => {
                    last.nodes.extend(nodes);
                    last.places.extend(&difference.place);
                }
                None => {
                    let places = Vec::from_iter(&difference.place);
                    shared.push(SharedDifference { difference, nodes: nodes.clone(), places });
                }
            }
        }
        shared
    }

    /// Returns the kept and the added nodes.
    pub(crate) fn after_change(&self) -> impl Iterator<Item = &'r Node> {
        self.kept.iter().chain(&self.added).copied()
    }

    /// Returns `true` if any node is added, removed, restarted or scaled.
    pub(super) fn is_any_touched(&self) -> bool {
        [&self.added, &self.removed, &self.restarts, &self.scaled].iter().any(|nodes| !nodes.is_empty())
    }

    /// Returns a sentence that names the differences which kraftlint cannot evaluate, or `None` if there are none.
    pub(super) fn doubt_about_unevaluated_keys(&self) -> Option<String> {
        if self.not_understood.is_empty() {
            return None;
        }
        let keys = join_names(&Vec::from_iter(&self.not_understood));
        Some(format!("kraftlint cannot evaluate the change to {keys}, so review it yourself"))
    }

    /// Returns each doubt with its nodes: `kafka-1 and kafka-2: an unknown image may add settings`.
    pub(super) fn doubts(&self) -> Vec<String> {
        let names = |nodes: &[&str]| join_names(&Vec::from_iter(nodes.iter().copied().map(mention)));
        self.nodes_by_doubt.iter().map(|(doubt, nodes)| format!("{}: {doubt}", names(nodes))).collect()
    }
}
