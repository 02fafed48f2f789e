//! KL119: one voter has the name of its service with a suffix, although the others have plain names.

use crate::base::prelude::*;

/// Only a warning, because a name server may know the name.
pub(super) fn finding(cx: &OneCluster<'_>) -> Option<Finding> {
    let list = cx
        .listed()
        .first()
        .filter(|list| list.voters.len() > 1 && list.node.stack == NetworkStack::Container)?;
    let container = |name: &str| match cx.model.resolve(list.node, name) {
        ResolvedHost::OwnStack if !address::is_loopback(name) => Some(list.node),
        ResolvedHost::Node(node) => Some(node),
        _ => None,
    };
    let mut others = list.voters().filter(|voter| voter.host().and_then(container).is_none());
    let (voter, None) = (others.next()?, others.next()) else { return None };

    let host = voter.host()?;
    let (service, suffix) = host.split_once('.')?;
    let node = container(service).filter(|node| node.is_controller() && !cx.model.on_shared_network(node))?;
    // Docker also knows a container as NAME.NETWORK, and its host name may have a domain.
    let mut networks =
        cx.model.deployment_of(node.process)?.networks.iter().map(|network| network.name.as_str());
    let may_work = suffix.ends_with("default")
        || cx.process_of(node)?.instance.hostname().is_some()
        || networks.any(|network| suffix.ends_with(network))
        || !matches!(cx.model.resolve(list.node, host), ResolvedHost::Outside(_))
        || !matches!(
            cx.model.host_port_target_for_controller(node, voter.port()?),
            HostPortTarget::Unpublished
        );
    // KL116 reports lists that differ.
    if may_work || cx.listed().iter().any(|other| other.text() != list.text()) {
        return None;
    }

    let message = format!(
        "the nodes look for voter {} at {host}, but its container is only known as {service}",
        voter.id_text
    );
    let finding = Finding::at(Code::KL119, voter.address.host, message)
        .severity(Severity::Warning)
        .label("no container has this name")
        .related(node.anchor, "does not publish its controller port")
        .help("Unless DNS resolves this name to the container, the other nodes cannot reach this voter.")
        .advise(format!("Use {service} in controller.quorum.voters on every node."));
    Some(finding.node(list.node).key("controller.quorum.voters"))
}
