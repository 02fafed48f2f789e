//! All nodes have the same cluster id.

use super::outcome::{
    Founding, FoundingCheck, Judgement, Lack, Members, Missing, Outcome, Reliance, SINGLE_NODE, Subject,
    USES_ZOOKEEPER, does_not_apply,
};
use crate::rules::identity::cluster_ids::{comparable, effective, source};
use crate::rules::platform::wording::supply;
use crate::rules::prelude::*;
use knowledge::kafka::cluster_id::{ClusterId, IdSource, IdValue};
use reading::jinja::StandIn;

/// Many keep the id as a secret, so `--strict` does not ask for it.
const RELIES_ON: Reliance =
    Reliance { lack: Lack::BeyondFiles, ..Reliance::on(&["cluster.id"], Members::All) };

pub(crate) const CHECK: Founding =
    Founding { check: FoundingCheck::ClusterId, judge, is_broken_by, relies_on: RELIES_ON };

fn is_broken_by(finding: &Finding) -> bool {
    match finding.code {
        Code::KL130 | Code::KL131 | Code::KL132 | Code::KL133 => true,
        Code::KL134 => finding.has_key("cluster.id"),
        _ => false,
    }
}

/// Two nodes for which this is equal have the same id.
#[derive(PartialEq)]
enum Identity {
    Value(String),
    /// The value is unknown, but this place gives only one.
    Source(Span, Option<DeploymentRef>),
    /// A playbook draws it, derives it, or reads it from a vault.
    Made(StandIn),
}

fn judge(cx: &Subject<'_>, _: &mut Sink) -> Judgement {
    let Some(first) = cx.kraft_nodes().next() else { return does_not_apply(USES_ZOOKEEPER) };
    if cx.is_single_node() {
        return does_not_apply(SINGLE_NODE);
    }
    if let Some(why) = supply::cluster_id(cx, first)
        && cx.members.iter().all(|node| has_same_maker(node, first))
    {
        return does_not_apply(why);
    }

    let expected = given_to(cx, first)?;
    let shared = identity(cx, first, expected)?;
    for node in cx.kraft_nodes().skip(1) {
        let id = given_to(cx, node)?;
        match identity(cx, node, id)? {
            own if own == shared => {}
            Identity::Value(_) => return Err(not_known(first, expected)),
            Identity::Source(..) | Identity::Made(_) => return Err(not_known(node, id)),
        }
    }
    cx.all_nodes()?;

    Ok(Outcome::Holds(match shared {
        Identity::Value(_) => format!("every node has the id that {first} gets from {}", source(expected)),
        Identity::Source(..) | Identity::Made(_) => "all nodes take it from the same place".to_owned(),
    }))
}

fn has_same_maker(node: &Node, other: &Node) -> bool {
    supply::is_left_to_operator(node, "cluster.id") || deployment(node) == deployment(other)
}

fn deployment(node: &Node) -> Option<DeploymentRef> {
    node.process.map(|at| at.deployment)
}

/// A format command that names no node counts for those that have none of their own.
fn given_to<'m>(cx: &Subject<'m>, node: &'m Node) -> Result<&'m ClusterId, Missing> {
    if let Some(own) = effective(node) {
        return Ok(own);
    }
    if let Some(unknown) = cx.cluster.ids.iter().find(|id| !matches!(id.value, IdValue::Known(_))) {
        return Err(not_known(node, unknown));
    }

    if cx.cluster.ids.is_empty() && !node.image_known {
        return Err(cx.missing(node, "cluster.id"));
    }

    cx.cluster.ids.first().ok_or_else(|| {
        let what = format!("no command in these files is known to format {node}");
        Missing::beyond_files(what, node.anchor, supply::META_FILE)
    })
}

fn identity(cx: &Subject<'_>, node: &Node, id: &ClusterId) -> Result<Identity, Missing> {
    if let Some(value) = comparable(id, cx.first.versions) {
        return Ok(Identity::Value(value));
    }

    if let Some(stand_in) = node.first_id().and_then(|first| first.stand_in) {
        return Ok(Identity::Made(stand_in));
    }

    match (&id.value, supply::secret_cluster_id(cx, node)) {
        (IdValue::Unknown, Some(value)) => Ok(Identity::Value(value.to_owned())),
        (IdValue::Unknown, None) if id.source == IdSource::Variable => {
            Ok(Identity::Source(id.span, deployment(node)))
        }
        // One script draws it, and formats several nodes.
        (IdValue::Random, _) if node.process.is_none() && node.host.is_none() && node.id().is_some() => {
            Ok(Identity::Source(id.span, None))
        }
        _ => Err(not_known(node, id)),
    }
}

fn not_known(node: &Node, id: &ClusterId) -> Missing {
    Missing::beyond_files(format!("the cluster id of {node} is not known"), id.span, supply::META_FILE)
}
