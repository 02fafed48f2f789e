//! KL101 and the founding check "node ids": no two nodes of a cluster may have the same id.
//!
//! Brokers and controllers share one set of ids, but no node checks that when it starts. Later, the second
//! broker with an id cannot register, and the second controller shuts down.

mod alternatives;
mod finding;
mod one_variable;
pub(super) mod template;

use std::collections::BTreeMap;
use std::fmt::Write as _;

use crate::base::english::join_all;
use crate::base::founding_rule::{
    FixedMembers, FoundingCheck, FoundingContext, FoundingOutcome, FoundingPremise, FoundingResult,
    FoundingRule, Inconclusive, SINGLE_NODE, does_not_apply,
};
use crate::base::lookups::outliers;
use crate::base::prelude::*;

const KEYS: &[&str] = &["node.id", "broker.id"];

pub(crate) const CHECK: FoundingRule = FoundingRule {
    check: FoundingCheck::NodeIds,
    judge,
    relies_on: FoundingPremise::on(KEYS, FixedMembers::All),
};

/// Reports duplicate ids. If there are none, the check only holds if every node is in the files and has a known id.
fn judge(cx: &FoundingContext<'_>, out: &mut Sink) -> FoundingResult {
    let by_id = nodes_by_id(cx);

    let meant_ids = std::cell::LazyCell::new(|| outliers::meant_ids(cx));
    let mut found = one_variable::report_shared_variables(cx);
    for (id, nodes) in by_id.iter().filter(|(_, nodes)| nodes.len() > 1) {
        found.extend(finding::report_duplicates(cx, *id, &alternatives::clashing(cx, nodes), &meant_ids));
    }
    if !found.is_empty() {
        out.extend(found);
        return Ok(FoundingOutcome::Broken);
    }

    if cx.operator_sets(KEYS) {
        return does_not_apply("the operator assigns the ids");
    }
    if cx.is_single_node() {
        return does_not_apply(SINGLE_NODE);
    }
    for node in cx.members().filter(|node| !gets_id_from_zookeeper(node)) {
        was_compared(cx, node, &by_id)?;
    }
    if by_id.is_empty() {
        return does_not_apply("ZooKeeper assigns the ids");
    }
    cx.all_nodes()?;

    // An id that is still shared here belongs to alternatives, of which only one runs at a time.
    let mut shared = by_id.iter().filter(|(_, nodes)| nodes.len() > 1);
    shared.clone().try_for_each(|(id, nodes)| alternatives::only_stand_in(cx, *id, nodes))?;
    let Some((id, nodes)) = shared.next() else { return Ok(FoundingOutcome::Holds(compared(cx, &by_id))) };
    let more = match shared.count() {
        0 => String::new(),
        more => format!("; the same applies to {}", count(more, "more id")),
    };
    Ok(FoundingOutcome::Holds(alternatives::describe(cx, *id, nodes) + &more))
}

/// Describes the ids for the summary: `host1 has 1, host2 has 2`. For many nodes, it only lists the ids.
fn compared(cx: &FoundingContext<'_>, by_id: &BTreeMap<i32, Vec<&Node>>) -> String {
    const MOST_NAMED: usize = 3;
    const MOST_LISTED: usize = 9;
    // The names of these nodes are often generated, such as `setup-2` for the second file that a script writes.
    let is_nameless =
        |node: &Node| node.process.is_none() && (node.is_written_by_script || cx.is_picked(node.anchor.file));
    if by_id.len() > MOST_NAMED || by_id.len() > 1 && cx.members().any(is_nameless) {
        let (first, last) = (join_nodes(by_id.keys().next()), join_nodes(by_id.keys().next_back()));
        return match by_id.len() {
            ..=MOST_LISTED => {
                format!("the nodes have ids {}", join_all(&Vec::from_iter(by_id.keys().map(i32::to_string))))
            }
            all => format!("{all} different ids, from {first} to {last}"),
        };
    }

    let mut text = String::new();
    for (id, nodes) in by_id {
        for node in nodes.iter().take(1) {
            let comma = if text.is_empty() { "" } else { ", " };
            _ = write!(text, "{comma}{node} has {id}");
        }
    }
    text
}

fn nodes_by_id<'m>(cx: &OneCluster<'m>) -> BTreeMap<i32, Vec<&'m Node>> {
    let mut by_id: BTreeMap<i32, Vec<&Node>> = BTreeMap::new();
    for node in cx.members() {
        // With a negative id, a ZooKeeper-mode broker gets one automatically.
        let Some(id @ 0..) = node.id() else { continue };
        let nodes = by_id.entry(id).or_default();

        // KL608 reports an id that all copies of a workload share, so they count once here.
        let follows_sibling = nodes.last().is_some_and(|last| cx.model.are_siblings(last, node));
        if follows_sibling && cx.model.siblings(node).iter().all(|sibling| sibling.id() == Some(id)) {
            continue;
        }

        nodes.push(node);
    }
    by_id
}

fn gets_id_from_zookeeper(node: &Node) -> bool {
    !node.is_kraft() && (node.id_setting().is_none() || node.id() == Some(-1))
}

/// Fails with what is missing, unless the node has a known id and runs only once with that id.
fn was_compared(
    cx: &FoundingContext<'_>,
    node: &Node,
    by_id: &BTreeMap<i32, Vec<&Node>>,
) -> Result<(), Inconclusive> {
    let Some(id @ 0..) = node.id() else {
        return Err(cx.missing(node, node.id_setting().map_or("node.id", Setting::key)));
    };

    let is_further_copy = by_id.get(&id).is_none_or(|nodes| !nodes.contains(&node));
    if is_further_copy || cx.model.instance_count(node).is_none_or(|copies| copies > 1) {
        let what =
            format!("it is not known how many instances of {node} run, and all would have the id {id}");
        return Err(Inconclusive::to_supply(what, node.anchor, GapKind::UnknownReplicas));
    }
    Ok(())
}
