//! KL124: bootstrap servers that only name controllers which never hear of the quorum.

use crate::base::advice::assignments::SettingAssignments;
use crate::base::lookups::dynamic_quorum::{SERVERS, bootstrap_servers};
use crate::base::lookups::{formats, founders};
use crate::base::prelude::*;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let own_entries = cx.links.initial.iter().filter(|link| link.address.id == link.from.id());
    if own_entries.count() == cx.members().filter(|node| node.is_controller()).count() {
        return;
    }
    let Some(founders) = founders::known(cx.members()) else { return };

    // A server that is not in the files may know the leader, and one that is blocked has its own finding.
    let is_open = |node: &&Node| {
        let links = cx.links.listed_on(node);
        let is_known = bootstrap_servers(node).is_some_and(|setting| setting.value.known_str().is_some());
        !is_known
            || links.is_empty()
            || links.iter().any(|link| !link.is_identified || link.barrier().is_some())
    };
    let knowing = cx.members().filter(is_open).chain(founders.iter().copied()).map(|node| node.node_ref);
    let joined = founders::spread(
        knowing,
        cx.links.listed.iter().filter_map(|link| Some((link.from.node_ref, link.to?.node_ref))),
    );

    let lost = cx.members().filter(|node| !joined.contains(&node.node_ref));
    let found = lost.filter_map(|node| finding(cx, node, founders.first()?)).collect();
    out.extend(formats::name_assumption(cx.model, found));
}

fn finding(cx: &OneCluster<'_>, node: &Node, founder: &Node) -> Option<Finding> {
    let setting = bootstrap_servers(node)?;
    let format = founder.likely_formats().iter().find(|format| format.names_initial_voters())?;
    let advice = match cx
        .links
        .listed_on(founder)
        .iter()
        .find(|link| link.to == Some(founder) && link.is_identified)
    {
        Some(own) if own.address.host().is_some_and(|host| !address::is_loopback(host)) => {
            let new = SettingAssignments::one(
                node,
                SERVERS,
                format!("{},{}", own.address.entry, setting.value.as_str().trim()),
            );
            Some((new.advice(), new.fix(cx)))
        }
        _ => None,
    };
    let (advice, fix) =
        advice.unwrap_or_else(|| (format!("Add the controller address of {founder}.").into(), None));

    let message =
        format!("none of the bootstrap servers of {node} is a controller that was formatted as a voter");
    let finding = Finding::at(Code::KL124, setting.place(), message)
        .breaks(&[FoundingCheck::Voters])
        .harm(ClusterHarm::BlocksLink)
        .summary(format!("{node} has no bootstrap server that points to {founder}"))
        .label("none of these knows the leader")
        .related(format.standalone.unwrap_or(format.tool), format!("makes {founder} a voter"))
        .help("A new node can only discover the quorum through its bootstrap servers, so this node never joins.")
        .advise(advice)
        .fix_if(fix);
    Some(finding.node(node).key(SERVERS))
}
