//! KL130: the files format a node with another id than its cluster has.

use std::collections::BTreeMap;

use crate::base::context::state::OneState;
use crate::base::prelude::*;
use crate::base::wording::generated::{GeneratedPart, input_of};
use crate::rules::identity::cluster_ids::{comparable, effective};
use kraftlint_knowledge::kafka::cluster_id::{IdValue, NodeClusterId};

pub(crate) fn check(cx: &OneState<'_>, out: &mut Sink) {
    let Some(saved) = &cx.state.cluster_id else { return };
    let Some(real) = saved.known() else { return };

    let mut by_id: BTreeMap<String, Finding> = BTreeMap::new();
    for member in cx.members.iter().filter(|member| member.new.is_kraft()) {
        let node = member.new;
        let Some(given) = effective(node).or(cx.cluster.ids.first()) else { continue };
        let Some(id) = comparable(given, node.versions) else { continue };

        // KL951 judges a change away from the right id.
        let was_right = member.old.is_some_and(|old| effective(old).is_some_and(|id| is_same(id, old, real)));
        if was_right || is_same(given, node, real) {
            continue;
        }

        let finding = match by_id.remove(&id) {
            Some(first) => first.related(given.span, "here too"),
            None => finding(cx, node, given.span, &id, real).related(saved.span, "the id of the cluster"),
        };
        by_id.insert(id, finding.node(node));
    }
    out.extend(by_id.into_values());
}

fn is_same(id: &NodeClusterId, node: &Node, real: &str) -> bool {
    let is_written_so = matches!(&id.value, IdValue::Known(text) if text.as_str().trim() == real);
    is_written_so || comparable(id, node.versions).as_deref() == Some(real)
}

fn finding(cx: &Context<'_>, node: &Node, place: Span, id: &str, real: &str) -> Finding {
    let correct = match input_of(cx, node, GeneratedPart::ClusterId) {
        Some(input) => format!("set {input} to {real}"),
        None => format!("use the id {real}"),
    };
    Finding::new(
        Code::KL130,
        place,
        format!("the files have the cluster id {id}, but the running cluster has {real}"),
    )
    .severity(Severity::Warning)
    .label("a different id")
    .key("cluster.id")
    .help("A node that is formatted with this id cannot join (INCONSISTENT_CLUSTER_ID).")
    .advise(format!("Make sure that the state was saved from this cluster. Then {correct}."))
}
