//! Finds the cluster that a state fits.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use crate::shared::prelude::*;
use kraftlint_knowledge::kafka::cluster_id::IdValue;
use kraftlint_model::Cluster;
use kraftlint_model::compose::stage::Stage;
use kraftlint_model::diff::change::RevisionModel;
use kraftlint_model::snapshots::cluster_state::{StateOwner, address_of};
use kraftlint_reading::state::{ClusterState, StateValue};

/// What tells one cluster from another. A set is empty if it is not known.
#[derive(Default)]
struct Marks {
    cluster_ids: BTreeSet<String>,
    listeners: BTreeSet<String>,
    voters: BTreeSet<String>,
    node_ids: BTreeSet<i32>,
}

/// How well a state fits a cluster. Each part is 1 if it agrees, -1 if it differs, and 0 if it is unknown.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Fit {
    /// The sum for the cluster id and the addresses. Copies of a cluster often share one of the two.
    identity: i8,
    /// Most clusters count from 1, and `kafka-topics` does not show every node, so this only rules one out.
    node_ids: i8,
}

pub(super) fn find(
    state: &ClusterState,
    name: Option<&str>,
    root_name: &str,
    files: RevisionModel<'_>,
) -> StateOwner {
    let saved = Marks::of_state(state);
    let stages = &files.model.compose.stages;
    let mut clusters =
        Vec::from_iter(files.clusters.entries().filter(|(_, cluster)| !cluster.nodes.is_empty()));
    clusters.retain(|(_, cluster)| name.is_none_or(|name| is_called(cluster, name, root_name, files.model)));
    // Files that describe the containers a second time would fit just as well.
    if clusters.iter().any(|(_, cluster)| !files.model.may_all_be_unused(cluster)) {
        clusters.retain(|(_, cluster)| !files.model.may_all_be_unused(cluster));
    }
    clusters.order_by_key(|(_, cluster)| !files.model.stage_of_cluster(cluster).is_some_and(Stage::is_live));

    let mut fits = Vec::from_iter(
        clusters.into_iter().map(|(at, cluster)| (saved.fit(&Marks::of_files(cluster, files.model)), at)),
    );
    fits.order_by_key(|(fit, _)| Reverse(*fit));
    // The stage that fits best stands for the others.
    let mut seen = HashSet::default();
    fits.retain(|(_, at)| seen.insert(stages.first_cluster(*at)));
    if name.is_some() {
        return fits.first().map_or(StateOwner::Nobody, |(_, at)| StateOwner::Cluster(*at));
    }

    match *fits.as_slice() {
        // With a single cluster, one difference is a fault to report.
        [(only, at)] if only.identity >= -1 => StateOwner::Cluster(at),
        [(best, _), (second, _), ..] if best.identity >= 0 && best == second => StateOwner::Unclear,
        [(best, at), ..] if best.identity > 0 || (best.identity == 0 && best.node_ids == 0) => {
            StateOwner::Cluster(at)
        }
        _ => StateOwner::Nobody,
    }
}

/// A name without a stage means any of them.
fn is_called(cluster: &Cluster, name: &str, root_name: &str, model: &Model) -> bool {
    let Some(stage) = model.stage_of_cluster(cluster).filter(|_| cluster.name != name) else {
        return cluster.name == name;
    };
    let numbered = cluster.name.strip_prefix(name).is_some_and(|rest| rest.starts_with('#'));
    !stage.name.is_empty()
        && (numbered
            || cluster.name == path::child(name, &stage.name)
            || cluster.name == stage.name && name == root_name
            || model.compose.stages.plain_name(&cluster.name).as_deref() == Some(name))
}

impl Marks {
    fn of_state(state: &ClusterState) -> Marks {
        let voters = state.quorum.iter().flat_map(|quorum| quorum.voters.values());
        Marks {
            cluster_ids: state.cluster_id.iter().filter_map(|id| id.text.clone()).collect(),
            listeners: state.brokers.values().filter_map(|broker| address_of(broker.advertised()?)).collect(),
            voters: voters
                .flat_map(|voter| &voter.addresses)
                .filter_map(StateValue::known)
                .map(str::to_lowercase)
                .collect(),
            node_ids: state.members().into_keys().collect(),
        }
    }

    fn of_files(cluster: &Cluster, model: &Model) -> Marks {
        let nodes = Vec::from_iter(cluster.nodes.iter().filter_map(|at| model.node(*at)));
        let mut marks = Marks::default();

        for id in nodes.iter().flat_map(|node| &node.cluster_ids).chain(&cluster.ids) {
            if let IdValue::Known(text) = &id.value {
                marks.cluster_ids.extend(text.known().map(|id| id.trim().to_owned()));
            }
        }
        for node in &nodes {
            marks.listeners.extend(node.address_in_files());
            marks.voters.extend(controllers(node).map(str::to_lowercase));
        }
        if cluster.complete {
            marks.node_ids = nodes.iter().map(|node| node.id()).collect::<Option<_>>().unwrap_or_default();
        }
        marks
    }

    fn fit(&self, files: &Marks) -> Fit {
        let addresses = match agreement(&self.listeners, &files.listeners) {
            0 => agreement(&self.voters, &files.voters),
            of_listeners => of_listeners,
        };
        let has_strangers = !files.node_ids.is_empty() && !self.node_ids.is_subset(&files.node_ids);
        Fit {
            identity: agreement(&self.cluster_ids, &files.cluster_ids) + addresses,
            node_ids: -i8::from(has_strangers),
        }
    }
}

/// Each `host:port` at which a node looks for its quorum.
fn controllers(node: &Node) -> impl Iterator<Item = &str> {
    let keys = ["controller.quorum.voters", "controller.quorum.bootstrap.servers"];
    let lists = keys.into_iter().filter_map(|key| node.settings.get(key)?.value.known());
    lists.flat_map(|list| list.split_terminator(',')).filter_map(|entry| entry.trim().rsplit('@').next())
}

fn agreement(one: &BTreeSet<String>, other: &BTreeSet<String>) -> i8 {
    if one.is_empty() || other.is_empty() {
        return 0;
    }
    if one.is_disjoint(other) { -1 } else { 1 }
}
