//! KL010: a fixed address that is in no subnet of its network. Compose loads the file, but Docker refuses the container.

use crate::base::prelude::*;
use kraftlint_reading::compose::ComposeNetwork;

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let Some(deployment) = cx.model.deployment_of(cx.node.process) else { return };
    out.extend(deployment.networks.iter().filter_map(|network| on_network(cx, network)));
}

fn on_network(cx: &OneNode<'_>, network: &ComposeNetwork) -> Option<Finding> {
    let (node, name) = (cx.node, network.name.as_str());
    let written = cx.process_of(node)?.instance.address_on(name)?;
    let own = written.known_str()?.trim().parse().ok()?;

    let mut subnets = network.subnets.iter().filter(|subnet| !subnet.as_str().contains(':')).peekable();
    let first = *subnets.peek()?;
    if subnets.any(|subnet| address::is_in_subnet(own, subnet.as_str()) != Some(false)) {
        return None;
    }

    let message = format!("the address {own} of {node} is outside the subnet of the network {name}");
    let finding = Finding::at(Code::KL010, written.slice(), message)
        // A network that already exists may have another subnet.
        .severity(Severity::Warning)
        .label(format!("not in {first}"))
        .related_text(first, "the subnet")
        .help("Docker refuses to start the container.")
        .advise(format!("Choose a subnet that contains {own}, or replace this address wherever it is used."));
    Some(finding.key("ipv4_address"))
}
