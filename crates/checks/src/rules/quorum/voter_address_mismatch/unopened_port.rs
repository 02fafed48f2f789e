//! A voter whose roles or controller listener are not written down. If no listener at all has its port, the port is wrong anyway.

use crate::rules::lookups::voter_lists::leads_to;
use crate::rules::prelude::*;
use model::quorum::is_meant_as_controller;

pub(super) fn finding(cx: &Context<'_>, node: &Node) -> Option<Finding> {
    // The other checks know more about such a node, and KL211 reports a controller listener that it does not open.
    let is_judged = node.controller_listeners().is_some_and(|own| !own.is_empty() || node.is_controller());
    if is_judged || !is_meant_as_controller(node) {
        return None;
    }

    let voter = node.voters()?.1.get(node.id()?)?;
    let (id, port) = (voter.id?, voter.port()?);
    let (setting, listeners) = node.listeners().filter(|(setting, _)| setting.origin != Origin::Image)?;
    let is_readable = !listeners.incomplete && listeners.faults.is_empty();
    let is_direct = node.process.is_none() || leads_to(cx.model, node, &voter) == Resolved::Own;
    if !is_readable
        || !is_direct
        || listeners.iter().any(|listener| listener.port().is_none_or(|own| own == port))
    {
        return None;
    }

    let message =
        format!("the voter list has node {id} on port {port}, but {node} does not listen on that port");
    let finding = Finding::at(Code::KL117, voter.entry, message)
        .severity(Severity::Warning)
        .label(format!("where other nodes look for node {id}"))
        .related_value(setting.place(), "its listeners")
        .help("The other nodes look for a controller only at its address in this list.")
        .advise(format!(
            "Give it a controller listener on port {port}, and name that in controller.listener.names."
        ));
    Some(finding.node(node).keys(["controller.quorum.voters", "listeners"]))
}
