//! KL221: a template or script for several machines that advertises `localhost` between the brokers.

use crate::base::prelude::*;

/// The finding for a listener between the brokers that advertises loopback, if the node stands for several machines.
pub(super) fn on_each_machine(cx: &Context<'_>, node: &Node, listener: Listener<'_>) -> Option<Finding> {
    let quorum = quorum_of_machines(cx, node, listener)?;
    let message = format!("each machine of {node} advertises {} to the other brokers", listener.host);
    let finding = Finding::at(Code::KL221, listener.entry, message)
        .label("the other brokers connect to themselves instead")
        .related_value(quorum, "the cluster has several machines")
        .help("Each follower connects to itself instead of the leader, so nothing is replicated.")
        .advise("Advertise each machine's own host name, as in the voter list.");
    Some(finding)
}

/// The list of controllers, if it shows that several machines get these settings.
fn quorum_of_machines<'m>(cx: &Context<'_>, node: &'m Node, listener: Listener<'_>) -> Option<Slice<'m>> {
    let is_for_several = node.is_template_for_all_voters()
        || node.group_quorum_span.is_some()
        || cx.model.is_on_unlisted_hosts(node) && is_written_out(cx, node, listener.host);
    is_for_several.then_some(node.quorum_list()?.slice().trim())
}

/// Whether the template itself has this host. The inventory, which is missing, may replace the default of a variable.
fn is_written_out(cx: &Context<'_>, node: &Node, host: Slice<'_>) -> bool {
    let start = host.bounds().start;
    let slashes = host.text().slice().range(start.saturating_sub("://".len())..start);
    let [before, place] = [slashes, host].map(|part| cx.sources.origin(part.span()));
    place.file == cx.sources.template_of(node.anchor.file)
        && (before.file, before.end) == (place.file, place.start)
}
