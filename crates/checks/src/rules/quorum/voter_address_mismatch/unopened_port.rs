//! A voter whose roles or controller listener are not written down. If no listener at all has its port, the port is wrong anyway.

use crate::base::prelude::*;
use kraftlint_model::network::node_links::{LinkBarrier, NodeLink};

pub(super) fn finding(link: &NodeLink<'_>) -> Option<Finding> {
    let LinkBarrier::WrongPort { through: None, listener: None } = link.barrier()? else { return None };
    let (node, id, port) = (link.from, link.address.id?, link.address.port()?);
    if link.to != Some(node) || node.id() != Some(id) {
        return None;
    }

    // The other checks know more about such a node, and KL211 reports a controller listener that it does not open.
    let is_judged = node.controller_listeners().is_some_and(|own| !own.is_empty() || node.is_controller());
    if is_judged || !node.is_meant_as_controller() {
        return None;
    }

    let (setting, listeners) = node.listeners()?;
    if setting.origin == SettingOrigin::Image || !listeners.invalid_entries.is_empty() {
        return None;
    }

    let message =
        format!("the voter list has node {id} on port {port}, but {node} does not listen on that port");
    let finding = Finding::at(Code::KL117, link.address.entry, message)
        .severity(Severity::Warning)
        .label(format!("where other nodes look for node {id}"))
        .related_value(setting.place(), "its listeners")
        .help("The other nodes only contact a controller at its address in the voter list.")
        .advise(format!("Add a listener on port {port}, and put its name in controller.listener.names."));
    Some(finding.node(node).keys(["controller.quorum.voters", "listeners"]))
}
