//! KL136: several voters with the same address.

use crate::base::lookups::formats;
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::storage_tool;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    for list in cx.listed() {
        let Some((first, second)) = twins(list.voters()) else { continue };
        let (host, port) = (second.address.host.as_str(), second.port().unwrap_or_default());
        let message =
            format!("voters {} and {} have the same address {host}:{port}", first.id_text, second.id_text);
        let finding = Finding::at(Code::KL136, second.address.host, message)
            .label("duplicate address")
            .related_value(first.address.host, "also here")
            .help("One address cannot reach two different controllers, so no leader is elected.")
            .advise("Give each controller its own address, not a name that several replicas share.")
            .key("controller.quorum.voters");
        out.push(cx.about(list.node(), finding));
        return;
    }

    let initial = cx.members().find_map(|node| in_initial_controllers(cx, node));
    out.extend(formats::name_assumption(cx.model, Vec::from_iter(initial)));
}

/// A warning, because a controller that finds the leader may correct its address.
fn in_initial_controllers(cx: &OneCluster<'_>, node: &Node) -> Option<Finding> {
    let list = node.likely_formats().iter().find_map(|format| format.initial_controllers.as_ref())?;
    if node.has_static_voters() == Some(true) {
        return None;
    }

    let mut known = HashMap::default();
    for second in storage_tool::initial_controllers(list.slice()).ok()? {
        let Some((host, port)) = second.address else { continue };
        let Some(first) = known.insert((host.to_ascii_lowercase(), port), second) else { continue };

        let message = format!(
            "the initial controllers {} and {} have the same address {host}:{port}",
            first.id?, second.id?
        );
        let finding = Finding::at(Code::KL136, second.entry, message)
            .severity(Severity::Warning)
            .label("duplicate address")
            .related_value(first.entry, "also here")
            .help("The other voters reach only one of the two.")
            .advise(
                "Give each controller its own address in --initial-controllers, before you format the nodes.",
            )
            .key("controller.quorum.bootstrap.servers");
        return Some(cx.about(node, finding));
    }
    None
}

/// The first voter that has the address of one before it, after that one. KL112 finds the same id, KL120 the loopback address.
fn twins<'m>(voters: impl Iterator<Item = Voter<'m>>) -> Option<(Voter<'m>, Voter<'m>)> {
    let mut known: HashMap<(String, u16), Voter<'m>> = HashMap::default();
    for voter in voters.filter(|v| v.id.is_some()) {
        let (Some(host), Some(port)) = (voter.address.host.known_str(), voter.port()) else { continue };
        let host = host.to_ascii_lowercase();
        if address::is_loopback(&host) || address::is_wildcard(&host) {
            continue;
        }
        let first = *known.entry((host, port)).or_insert(voter);
        if first.id != voter.id {
            return Some((first, voter));
        }
    }
    None
}
