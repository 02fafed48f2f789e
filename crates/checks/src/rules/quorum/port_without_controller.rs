//! KL117 and KL124 without hosts or ids: a controller that an entry means does not have its port.

use crate::base::prelude::*;
use kraftlint_model::network::node_links::{LinkBarrier, NodeLink};

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    // The checks that know more come first.
    if out.iter().any(|finding| matches!(finding.code, Code::KL116 | Code::KL117 | Code::KL124)) {
        return;
    }

    out.extend(cx.links.listed.iter().find_map(|link| finding(cx, link)));
}

fn finding(cx: &OneCluster<'_>, link: &NodeLink<'_>) -> Option<Finding> {
    let LinkBarrier::WrongPort { through, .. } = link.barrier()? else { return None };
    let (from, asked, first) = (link.from, link.address, link.to?);
    let port = asked.port()?;

    let has_id = asked.id.is_some() && first.id().is_some();
    let is_judged = asked.host().is_some() && (has_id || cx.model.is_numbered(first));
    let are_all_here = || {
        let controllers = cx.members().filter(|node| node.may_be_controller()).count();
        has_id
            || first.is_template_for_all_voters()
            || cx.model.is_on_unlisted_hosts(first)
            || controllers >= cx.links.listed_on(from).len()
    };
    if is_judged || !are_all_here() || cx.is_in_doubt(DoubtAspect::Ports, port.to_string().as_str()) {
        return None;
    }

    let listener = *first.controller_listeners()?.first()?;
    let own = listener.port()?;
    let key = asked.setting.key();
    let code = if key == "controller.quorum.voters" { Code::KL117 } else { Code::KL124 };

    let onward = through.map(|(_, target)| format!(", which maps to port {target}")).unwrap_or_default();
    let message =
        format!("{key} uses port {port}{onward}, but the controller listener of {first} is on port {own}");
    let finding = Finding::at(code, asked.address.port, message)
        .severity(Severity::Warning)
        .label("no controller listens here")
        .related_value(listener.entry, "the controller listener")
        .help("Unless something forwards this port, the nodes cannot reach the controller.")
        .advise("Use the same port in both places.")
        .node(first)
        .node(from)
        .keys([key, "listeners"]);
    Some(finding)
}
