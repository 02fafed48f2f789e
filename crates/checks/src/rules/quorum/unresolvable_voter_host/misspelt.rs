//! KL119, KL227: a host that could be any machine, but is one letter away from `localhost` or from the node's own name.

use crate::base::faults::misspelt_host::judge;
use crate::base::lookups::projects::in_one_project;
use crate::base::prelude::*;

/// The node's own entry among the voters.
pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let is_together = in_one_project(cx, cx.cluster);
    for list in cx.listed() {
        let node = list.node();
        let Some(own) = node.id().and_then(|id| node.voters()?.1.get(id)) else { continue };
        // Without a published port it cannot be a machine, and another check says so.
        let may_be_machine = || {
            own.port().is_some_and(|port| {
                !matches!(cx.model.host_port_target_for_controller(node, port), HostPortTarget::Unpublished)
            }) || cx.model.on_shared_network(node)
        };
        if let Some(finding) = judge(cx, Code::KL119, node, own.address.host, is_together)
            && may_be_machine()
        {
            out.push(finding.node(node).key("controller.quorum.voters"));
        }
    }
}
