//! Finds the cluster that a saved state belongs to, by comparing cluster ids, addresses and node ids.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use crate::shared::prelude::*;
use kraftlint_knowledge::kafka::cluster_id::IdValue;
use kraftlint_model::compose::stage::Stage;
use kraftlint_model::diff::change::RevisionModel;
use kraftlint_model::snapshots::cluster_state::{StateOwner, normalised_listeners};
use kraftlint_model::{Cluster, ClusterRef};
use kraftlint_reading::state::{ClusterState, StateValue};

/// Returns the cluster of `revision` that matches a state best.
///
/// `cluster_name` is the name that the user has given with the state, if any. `root_name` is the name of a cluster whose nodes share no
/// folder below the root.
pub(super) fn find_owner(
    state: &ClusterState,
    cluster_name: Option<&str>,
    root_name: &str,
    revision: RevisionModel<'_>,
) -> StateOwner {
    let model = revision.model;
    let saved = ClusterIdentity::from_state(state);

    let mut ranking = Vec::new();
    for (cluster_ref, cluster) in candidate_clusters(cluster_name, root_name, revision) {
        ranking.push((saved.score_against(&ClusterIdentity::from_files(cluster, model)), cluster_ref));
    }
    ranking.order_by_key(|(score, _)| Reverse(*score));

    // Of the stages of one cluster, only the best match is kept.
    let mut ranked_clusters = HashSet::default();
    ranking.retain(|(_, cluster)| ranked_clusters.insert(model.compose.stages.first_cluster(*cluster)));

    // If the user has named the cluster, even a poor match or a tie is accepted.
    if cluster_name.is_some() {
        return ranking.first().map_or(StateOwner::Unmatched, |(_, cluster)| StateOwner::Cluster(*cluster));
    }
    choose_owner(&ranking)
}

/// Returns the clusters that may own a state, with production stages first so that they win a tie.
fn candidate_clusters<'m>(
    cluster_name: Option<&str>,
    root_name: &str,
    revision: RevisionModel<'m>,
) -> Vec<(ClusterRef, &'m Cluster)> {
    let model = revision.model;
    let mut clusters =
        Vec::from_iter(revision.clusters.entries().filter(|(_, cluster)| !cluster.nodes.is_empty()));
    if let Some(name) = cluster_name {
        clusters.retain(|(_, cluster)| matches_name(cluster, name, root_name, model));
    }

    // Unused files that describe the same containers a second time would match just as well.
    if clusters.iter().any(|(_, cluster)| !model.may_all_be_unused(cluster)) {
        clusters.retain(|(_, cluster)| !model.may_all_be_unused(cluster));
    }

    clusters.order_by_key(|(_, cluster)| !model.stage_of_cluster(cluster).is_some_and(Stage::is_production));
    clusters
}

/// Returns `true` if `name` refers to the cluster. A name without a stage matches every stage: `mq` matches `mq/prod`.
fn matches_name(cluster: &Cluster, name: &str, root_name: &str, model: &Model) -> bool {
    if cluster.name == name {
        return true;
    }
    let Some(stage) = model.stage_of_cluster(cluster) else { return false };
    if stage.name.is_empty() {
        return false;
    }

    // Clusters with the same name are numbered, as in `mq#2`.
    let is_name_with_number = cluster.name.strip_prefix(name).is_some_and(|rest| rest.starts_with('#'));
    // A stage in the root is only called `prod`, without a folder.
    let is_stage_of_root = cluster.name == stage.name && name == root_name;
    is_name_with_number
        || cluster.name == path::child(name, &stage.name)
        || is_stage_of_root
        || model.compose.stages.name_without_stage(&cluster.name).as_deref() == Some(name)
}

/// Picks the owner from a `ranking` that has the best match first.
fn choose_owner(ranking: &[(MatchScore, ClusterRef)]) -> StateOwner {
    match *ranking {
        // A single cluster owns the state unless both its id and its addresses differ. One difference is a problem to report.
        [(only, cluster)] if !only.differs_in_id_and_addresses() => StateOwner::Cluster(cluster),
        [(best, _), (second, _), ..] if !best.is_unfavourable() && best == second => StateOwner::Ambiguous,
        [(best, cluster), ..] if best.is_plausible() => StateOwner::Cluster(cluster),
        _ => StateOwner::Unmatched,
    }
}

/// The values that tell one cluster from another. A set is empty if its values are unknown.
#[derive(Default)]
struct ClusterIdentity {
    cluster_ids: BTreeSet<String>,
    listeners: BTreeSet<String>,
    voters: BTreeSet<String>,
    node_ids: BTreeSet<i32>,
}

impl ClusterIdentity {
    fn from_state(state: &ClusterState) -> ClusterIdentity {
        let voters = state.quorum.iter().flat_map(|quorum| quorum.voters.values());
        ClusterIdentity {
            cluster_ids: state.cluster_id.iter().filter_map(|id| id.text.clone()).collect(),
            listeners: state
                .brokers
                .values()
                .filter_map(|broker| normalised_listeners(broker.advertised_listeners()?))
                .collect(),
            voters: voters
                .flat_map(|voter| &voter.addresses)
                .filter_map(StateValue::known)
                .map(str::to_lowercase)
                .collect(),
            node_ids: state.all_nodes().into_keys().collect(),
        }
    }

    fn from_files(cluster: &Cluster, model: &Model) -> ClusterIdentity {
        let nodes = Vec::from_iter(cluster.nodes.iter().filter_map(|node| model.node(*node)));
        let mut identity = ClusterIdentity::default();

        for id in nodes.iter().flat_map(|node| &node.cluster_ids).chain(&cluster.ids) {
            if let IdValue::Known(text) = &id.value {
                identity.cluster_ids.extend(text.known_str().map(|id| id.trim().to_owned()));
            }
        }
        for node in &nodes {
            identity.listeners.extend(node.normalised_listeners());
            identity.voters.extend(controller_addresses(node).map(str::to_lowercase));
        }
        // The node ids can only rule a state out if all of them are known.
        if cluster.is_complete && nodes.iter().all(|node| node.id().is_some()) {
            identity.node_ids = nodes.iter().filter_map(|node| node.id()).collect();
        }
        identity
    }

    /// Scores this identity, which comes from a state, against that of a cluster in the files.
    fn score_against(&self, in_files: &ClusterIdentity) -> MatchScore {
        let cluster_ids = Agreement::between(&self.cluster_ids, &in_files.cluster_ids);
        let addresses = match Agreement::between(&self.listeners, &in_files.listeners) {
            Agreement::Unknown => Agreement::between(&self.voters, &in_files.voters),
            listeners => listeners,
        };
        MatchScore {
            identity: cluster_ids.points() + addresses.points(),
            may_have_all_nodes: in_files.node_ids.is_empty() || self.node_ids.is_subset(&in_files.node_ids),
        }
    }
}

/// Returns each `host:port` at which a node looks for its quorum.
fn controller_addresses(node: &Node) -> impl Iterator<Item = &str> {
    let keys = ["controller.quorum.voters", "controller.quorum.bootstrap.servers"];
    let lists = keys.into_iter().filter_map(|key| node.settings.get(key)?.value.known_str());
    lists.flat_map(|list| list.split_terminator(',')).filter_map(|entry| entry.trim().rsplit('@').next())
}

/// How well a state matches a cluster. A greater score is better, and the fields are compared in order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct MatchScore {
    /// The sum of the [points](Agreement::points) for the cluster id and the addresses. Copies of a cluster often share one of the two.
    identity: i8,
    /// `false` if the state has a node id that the cluster lacks. Equal ids prove nothing, because most clusters count from 1.
    may_have_all_nodes: bool,
}

impl MatchScore {
    fn differs_in_id_and_addresses(self) -> bool {
        self.identity == 2 * Agreement::Differs.points()
    }

    /// Returns `true` if the id or the addresses differ, and the other of the two does not agree either.
    fn is_unfavourable(self) -> bool {
        self.identity < 0
    }

    /// Returns `true` if the id and the addresses favour the cluster, or if they are neutral and no node id rules it out.
    fn is_plausible(self) -> bool {
        self.identity > 0 || (self.identity == 0 && self.may_have_all_nodes)
    }
}

/// Whether two sets of values have a value in common.
#[derive(Clone, Copy)]
enum Agreement {
    Differs,
    /// One of the sets is empty.
    Unknown,
    Agrees,
}

impl Agreement {
    fn between(left: &BTreeSet<String>, right: &BTreeSet<String>) -> Agreement {
        if left.is_empty() || right.is_empty() {
            return Agreement::Unknown;
        }
        if left.is_disjoint(right) { Agreement::Differs } else { Agreement::Agrees }
    }

    fn points(self) -> i8 {
        match self {
            Agreement::Differs => -1,
            Agreement::Unknown => 0,
            Agreement::Agrees => 1,
        }
    }
}
