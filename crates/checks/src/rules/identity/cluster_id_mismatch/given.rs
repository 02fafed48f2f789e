//! The cluster ids of one cluster, in the form in which they are compared.

use std::cell::LazyCell;

use crate::base::lookups::one_start::is_one_start;
use crate::base::prelude::*;
use crate::base::wording::gap_kinds;
use crate::rules::identity::cluster_ids::{as_stored, comparable};
use kraftlint_knowledge::kafka::cluster_id::{IdSource, IdValue, NodeClusterId};
use kraftlint_model::compose::unknown_variable::UnknownVariable;
use kraftlint_reading::jinja::StandIn;

/// The id of one node, or of one format command.
pub(super) struct GivenClusterId<'m> {
    /// `None` for a format command that does not say which node it is for.
    pub(super) node: Option<&'m Node>,
    pub(super) id: &'m NodeClusterId,
    /// `None` if it cannot be compared with any other.
    pub(super) identity: Option<ClusterIdKey>,
    /// Where the node names the Secret that has the value, which must not be printed.
    pub(super) secret: Option<Span>,
}

/// Two nodes for which this is equal have the same id.
#[derive(PartialEq)]
pub(super) enum ClusterIdKey {
    /// The id as Kafka stores it, because two spellings can mean the same id.
    Value(String),
    /// The value is unknown, but this place gives only one.
    Source(Span, Option<DeploymentRef>),
    /// The value is unknown, but one start of Compose gives this variable only one.
    Variable(UnknownVariable),
    /// A playbook draws it, derives it, or reads it from a vault.
    Made(StandIn),
}

impl GivenClusterId<'_> {
    pub(super) fn value(&self) -> Option<&str> {
        match &self.identity {
            Some(ClusterIdKey::Value(value)) => Some(value),
            _ => None,
        }
    }
}

/// The id that `id_of` chooses for each node, and then those of commands that name no node.
pub(super) fn all<'m>(
    cx: &OneCluster<'m>,
    id_of: fn(&Node) -> Option<&NodeClusterId>,
) -> Vec<GivenClusterId<'m>> {
    let versions = cx.versions();
    let of_nodes = cx.members().filter_map(|node| Some((Some(node), id_of(node)?)));
    let of_commands = cx.cluster.ids.iter().map(|id| (None, id));

    let has_one_start = LazyCell::new(|| is_one_start(cx));
    let without_value = |node: &Node, id: &NodeClusterId| match variable_of(cx, node, id) {
        Some(variable) => has_one_start.then_some(ClusterIdKey::Variable(variable)),
        None => by_origin(node, id),
    };

    let mut all = Vec::new();
    for (node, id) in of_nodes.chain(of_commands) {
        let identity = comparable(id, versions).map(ClusterIdKey::Value).or_else(|| without_value(node?, id));
        let mut given = GivenClusterId { node, id, identity, secret: None };

        if matches!(id.value, IdValue::Unknown)
            && let Some((place, value)) = node.and_then(|node| gap_kinds::secret_cluster_id(cx, node))
        {
            given.identity = Some(ClusterIdKey::Value(as_stored(value, versions)));
            given.secret = Some(place);
        }
        all.push(given);
    }
    all
}

fn variable_of(cx: &Context<'_>, node: &Node, id: &NodeClusterId) -> Option<UnknownVariable> {
    let is_open = matches!(id.value, IdValue::Unknown) && id.source == IdSource::Variable;
    if is_open && node.initial_cluster_id().is_none() {
        cx.model.compose.unknown_variables.get(&id.span).cloned()
    } else {
        None
    }
}

/// For an id whose value is not in the files.
fn by_origin(node: &Node, id: &NodeClusterId) -> Option<ClusterIdKey> {
    if let Some(stand_in) = node.initial_cluster_id().and_then(|first| first.stand_in) {
        return Some(ClusterIdKey::Made(stand_in));
    }

    match id.value {
        IdValue::Unknown if id.source == IdSource::Variable => {
            Some(ClusterIdKey::Source(id.span, node.process.map(|at| at.deployment)))
        }
        // One script draws it, and formats several nodes.
        IdValue::Random if node.process.is_none() && node.host.is_none() && node.id().is_some() => {
            Some(ClusterIdKey::Source(id.span, None))
        }
        _ => None,
    }
}
