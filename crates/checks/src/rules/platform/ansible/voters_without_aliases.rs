//! KL119: cp-ansible names the voters as the inventory does, even with `hostname_aliasing_enabled`.
//!
//! Source: `kafka_controller_quorum_voters` in the role `variables` of 8.3.

use crate::base::prelude::*;

pub(super) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    out.extend(cx.members().find_map(|node| finding(cx, node)));
}

fn finding(cx: &OneCluster<'_>, node: &Node) -> Option<Finding> {
    let (alias, name) = (node.cp_ansible_alias.as_ref()?, node.host.as_ref()?.name.as_str());
    // A full name, or the short form of the alias, probably resolves too.
    let may_resolve = name.contains(['.', ':']) || alias.known_str()?.split('.').next() == Some(name);
    if may_resolve || name == "localhost" || node.versions.is_subset_of(VersionSet::since((4, 4, 0))) {
        return None;
    }
    let (_, voters) = node.voters()?;
    voters.iter().find(|voter| voter.host() == Some(name))?;

    let mut entries = Vec::new();
    for controller in cx.members().filter(|member| member.is_controller()) {
        let host = controller
            .cp_ansible_alias
            .as_ref()
            .map_or(Some(controller.host.as_ref()?.name.as_str()), |own| own.known_str())?;
        let port = controller.controller_listeners()?.first()?.port()?;
        entries.push(format!("{}@{host}:{port}", controller.id()?));
    }

    let message = format!("the voters of cp-ansible name the host {name}, and not its alias {alias}");
    let finding = Finding::at(Code::KL119, alias.slice(), message)
        .severity(Severity::Warning)
        .label("not used for the voters")
        .help(format!(
            "Up to 8.3, hostname_aliasing_enabled does not apply to the voters, so no quorum forms unless \
             all nodes can resolve {name}. For all hosts, set kafka_controller_quorum_voters to {}.",
            entries.join(",")
        ));
    Some(finding.node(node).key("controller.quorum.voters"))
}
