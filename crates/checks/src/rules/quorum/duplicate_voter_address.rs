//! KL136: several voters with the same address.

use crate::base::prelude::*;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    for list in cx.listed() {
        let Some((first, second)) = twins(list.voters()) else { continue };
        let (host, port) = (second.address.host.as_str(), second.port().unwrap_or_default());
        let message =
            format!("voters {} and {} have the same address {host}:{port}", first.id_text, second.id_text);
        let finding = Finding::at(Code::KL136, second.address.host, message)
            .label("the same as before")
            .related_value(first.address.host, "also here")
            .help(
                "Both names lead to the same controller, or to any one of them, so no leader is elected. \
                 Give each controller an address of its own, not a name that replicas share.",
            )
            .key("controller.quorum.voters");
        out.push(cx.about(list.node(), finding));
        return;
    }
}

/// The first voter that has the address of one before it, after that one. KL112 finds the same id, KL120 the loopback address.
fn twins<'m>(voters: impl Iterator<Item = Voter<'m>>) -> Option<(Voter<'m>, Voter<'m>)> {
    let mut known: HashMap<(String, u16), Voter<'m>> = HashMap::default();
    for voter in voters.filter(|v| v.id.is_some()) {
        let (Some(host), Some(port)) = (voter.address.host.known(), voter.port()) else { continue };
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
