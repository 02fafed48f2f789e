//! KL114 without ids: one workload or template has more controllers than its list has voters.

use crate::base::lookups::voter_lists::NodeWithVoters;
use crate::base::prelude::*;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let mut workloads = Groups::default();
    for list in cx.listed().iter().filter(|list| is_countable(cx, list)) {
        workloads.add((cx.model.workload_name(list.node), list.text()), list);
    }

    for ((name, _), lists) in workloads {
        let controllers: u32 = lists.iter().filter_map(|list| cx.model.instance_count(list.node)).sum();
        if let Some(last) = lists.last()
            && controllers as usize > last.voters.len()
        {
            out.push(finding(cx, &mention(name), controllers, last));
        }
    }
}

/// With a known id, Kafka's own check names the node that is missing.
fn is_countable(cx: &Context<'_>, list: &NodeWithVoters<'_>) -> bool {
    let node = list.node;
    let is_certain = node.is_controller() && node.is_image_known && node.settings_gap.is_none();
    is_certain
        && node.id_setting().is_some_and(|id| id.value.slice().has_hole())
        && list.voters.invalid_entries().len() == 0
        && node.voter_ids().is_some()
        && list.voters.iter().all(|voter| voter.port().is_some())
        && !cx.model.is_in_doubt(node, DoubtAspect::Count, None)
}

fn finding(cx: &Context<'_>, name: &str, controllers: u32, list: &NodeWithVoters<'_>) -> Finding {
    let voters = count(list.voters.len(), "voter");
    let replicas = cx.process_of(list.node).and_then(|process| process.workload().count.as_ref());

    Finding::at(
        Code::KL114,
        list.setting.place(),
        format!("{name} has {controllers} controllers, but only {voters}"),
    )
    .label(voters)
    .related_if(replicas, "each of these is a controller")
    .effect(Effect::CannotJoin, None)
    .help("Each controller needs its own entry in the voter list, or it fails.")
    .advise("Run the nodes that are not voters with process.roles=broker and without a controller listener.")
    .node(list.node)
    .key(list.setting.key())
}
