//! No two nodes share an id.

use std::collections::BTreeMap;

use super::outcome::{
    Founding, FoundingCheck, Judgement, Members, Missing, Outcome, Reliance, SINGLE_NODE, Subject,
    does_not_apply,
};
use crate::rules::prelude::*;

const RELIES_ON: Reliance = Reliance::on(&["node.id", "broker.id"], Members::All);

pub(crate) const CHECK: Founding =
    Founding { check: FoundingCheck::NodeIds, judge, is_broken_by, relies_on: RELIES_ON };

fn is_broken_by(finding: &Finding) -> bool {
    match finding.code {
        Code::KL101 | Code::KL102 | Code::KL103 | Code::KL115 | Code::KL608 | Code::KL851 => true,
        Code::KL940 => finding.has_key("node.id") || finding.has_key("broker.id"),
        _ => false,
    }
}

fn judge(cx: &Subject<'_>, _: &mut Sink) -> Judgement {
    if cx.operator_sets(&["node.id", "broker.id"]) {
        return does_not_apply("the operator chooses the ids");
    }
    if cx.is_single_node() {
        return does_not_apply(SINGLE_NODE);
    }

    let mut owners: BTreeMap<i32, &Node> = BTreeMap::new();
    for node in cx.members.iter().filter(|node| !gets_id_from_zookeeper(node)) {
        let id = own_id(cx, node)?;
        if let Some(other) = owners.insert(id, node)
            && cx.model.together(node, other)
        {
            let what = format!("{other} and {node} have the id {id}, but may never run together");
            return Err(Missing::undecided(what, node.anchor));
        }
    }
    if owners.is_empty() {
        return does_not_apply("ZooKeeper chooses the ids");
    }
    cx.all_nodes()?;

    let ids = Vec::from_iter(owners.keys().map(i32::to_string));
    Ok(Outcome::Holds(format!("each node has its own id: {}", join_names(&ids))))
}

fn gets_id_from_zookeeper(node: &Node) -> bool {
    !node.is_kraft() && (node.id_setting().is_none() || node.id() == Some(-1))
}

fn own_id(cx: &Subject<'_>, node: &Node) -> Result<i32, Missing> {
    let key = node.id_setting().map_or("node.id", Setting::key);
    let id = node.id().ok_or_else(|| cx.missing(node, key))?;

    if cx.model.copies(node).is_none_or(|copies| copies > 1) {
        let what = format!("several copies of {node} may run with the id {id}");
        return Err(Missing::to_supply(
            what,
            node.anchor,
            "Write one replica, or give each copy its own id.",
        ));
    }
    Ok(id)
}
