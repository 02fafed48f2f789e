//! Whether the address in a voter list is one that its controller has.

use super::outcome::{Missing, Subject};
use crate::rules::prelude::*;

/// Are these two addresses of the same kind, but not the same? A name may stand for any IP address.
pub(super) fn differ(one: &str, other: &str) -> bool {
    is_specific(one)
        && is_specific(other)
        && address::is_ip(one) == address::is_ip(other)
        && !are_same(one, other)
}

fn is_specific(host: &str) -> bool {
    !host.is_empty() && !address::is_wildcard(host) && !address::stays_on_machine(host)
}

/// A name may lack its domain.
fn are_same(one: &str, other: &str) -> bool {
    let short = |host: &str| host.split('.').next().unwrap_or_default().to_lowercase();
    one == other || (!address::is_ip(one) && short(one) == short(other))
}

/// The quorum may have a network of its own, so other addresses are only suspect if some voters do fit.
pub(super) fn fit_voters(cx: &Subject<'_>) -> Result<(), Missing> {
    // A repeated id is for the check of the ids.
    let ids = Vec::from_iter(cx.kraft_nodes().filter_map(Node::id));
    if distinct(&ids).len() < ids.len() {
        return Ok(());
    }

    let (mut has_fit, mut stray) = (false, None);
    for node in cx.kraft_nodes() {
        let Some(voter) = node.voters().zip(node.id()).and_then(|((_, all), id)| all.get(id)) else {
            continue;
        };
        let Some(listed) = voter.host().filter(|host| is_specific(host)) else { continue };
        if node.process.is_some() && !matches!(cx.model.resolve(node, listed), Resolved::Outside(_)) {
            continue;
        }

        let own = own_addresses(node);
        if own.iter().any(|host| are_same(host, listed)) {
            has_fit = true;
        } else if let Some(host) = own.into_iter().find(|host| differ(host, listed)) {
            let what = format!("the voters have {listed} for {node}, but its own address is {host}");
            let help = "Write its address into the voter list. If it has both, put the voter's into its controller listener.";
            stray.get_or_insert(Missing::to_supply(what, voter.entry.span(), help));
        }
    }
    stray.filter(|_| has_fit).map_or(Ok(()), Err)
}

fn own_addresses(node: &Node) -> Vec<&str> {
    let listeners = node.advertised().into_iter().chain(node.listeners()).flat_map(|(_, all)| all.iter());
    let of_host =
        node.host.iter().flat_map(|host| host.address.as_deref().into_iter().chain([host.name.as_str()]));
    listeners.filter_map(|listener| listener.host()).chain(of_host).collect()
}
