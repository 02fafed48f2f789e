//! KL136: two voters with the same address, as in `1@kafka:9093,2@kafka:9093`.
//!
//! One address cannot reach two controllers. The addresses are in `controller.quorum.voters`, or for a dynamic quorum
//! in the `--initial-controllers` of a format command and in the listeners that the controllers advertise.

use crate::base::lookups::formats;
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::storage_tool;
use kraftlint_model::network::node_links::NodeLink;

/// Reports the first duplicate address in the cluster's static voter lists, or else those of its dynamic quorum.
pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    for list in cx.static_voter_lists() {
        if let Some((first, second)) = find_voters_with_same_address(list.voters()) {
            out.push(cx.finding_for_node(list.node(), static_voters_finding(first, second)));
            return;
        }
    }

    let finding = cx.members().find_map(|node| check_initial_controllers(cx, node));
    out.extend(formats::downgrade_for_assumed_format(cx.model, Vec::from_iter(finding)));
    check_advertised_addresses(cx, out);
}

/// Reports each controller of a dynamic quorum that advertises the address of another one.
fn check_advertised_addresses(cx: &OneCluster<'_>, out: &mut Sink) {
    let mut links_by_address = Groups::default();
    for link in &cx.links.to_controllers {
        let (Some(node), Some(host), Some(port)) = (link.to, link.address.host(), link.address.port()) else {
            continue;
        };
        // KL117 reports a host that is known to lead elsewhere.
        let has_wrong_host = |link: &NodeLink<'_>| {
            link.to == Some(node) && link.barrier().is_some_and(|barrier| barrier.is_about_host())
        };
        if node.has_static_voters() == Some(false)
            && !address::is_loopback(host)
            && !address::is_wildcard(host)
            && !cx.links.initial.iter().chain([link]).any(has_wrong_host)
        {
            links_by_address.add((host.to_ascii_lowercase(), port), (node, link));
        }
    }

    for ((host, port), advertisers) in links_by_address {
        // A host that all controllers advertise, and that none of them lists, is a placeholder such as `CHANGE_ME`.
        let is_at_host =
            |link: &NodeLink<'_>| link.address.host().is_some_and(|other| other.eq_ignore_ascii_case(&host));
        if cx.links.to_controllers.iter().all(is_at_host) && !cx.links.listed.iter().any(is_at_host) {
            continue;
        }
        let owner = advertisers.iter().find(|(node, _)| seems_to_own(cx, node, &host));
        let Some(&(owner, owners_link)) = owner.or(advertisers.first()) else { continue };
        for (node, link) in advertisers {
            // Files with the same id are versions of one node, or else KL101 reports them.
            if node == owner
                || (node.id().is_some() && node.id() == owner.id())
                || !cx.model.run_together(node, owner)
            {
                continue;
            }
            let message = format!(
                "{} and {} advertise the same controller address {host}:{port}",
                owner.title(),
                node.title()
            );
            let finding = Finding::at(Code::KL136, link.address.entry, message)
                .label(format!("also the address of {owner}"))
                .related_value(owners_link.address.entry, format!("advertised by {owner}"))
                .help(
                    "In a dynamic quorum, the other nodes connect to the address that a controller advertises. They \
                     reach only one of the two, so the quorum may not survive the loss of a controller.",
                )
                .advise(format!("Give the controller listener of {node} an address of its own."));
            out.push(finding.node(node).key(link.address.setting.key()));
        }
    }
}

/// Returns `true` if `host` is also in a broker listener of the controller `node`, or has its place among the bootstrap
/// servers, which are usually in the order of the controllers.
fn seems_to_own(cx: &OneCluster<'_>, node: &Node, host: &str) -> bool {
    let is_host = |other: Option<&str>| other.is_some_and(|other| other.eq_ignore_ascii_case(host));
    let mut places = cx.links.to_controllers.iter().zip(cx.links.listed_on(node));
    places.any(|(controller, server)| controller.to == Some(node) && is_host(server.address.host()))
        || node.advertised_listeners().iter().any(|advertised| is_host(advertised.listener.host()))
}

/// Returns the first two voters with different ids and the same address, in the order of the list.
///
/// A repeated id is left to KL112, and a loopback address to KL120. Wildcard and unknown addresses are skipped.
fn find_voters_with_same_address<'m>(
    voters: impl Iterator<Item = Voter<'m>>,
) -> Option<(Voter<'m>, Voter<'m>)> {
    let mut voters_by_address: HashMap<(String, u16), Voter<'m>> = HashMap::default();
    for voter in voters.filter(|voter| voter.id.is_some()) {
        let (Some(host), Some(port)) = (voter.address.host.known_str(), voter.port()) else { continue };
        let host = host.to_ascii_lowercase();
        if address::is_loopback(&host) || address::is_wildcard(&host) {
            continue;
        }
        let first = *voters_by_address.entry((host, port)).or_insert(voter);
        if first.id != voter.id {
            return Some((first, voter));
        }
    }
    None
}

fn static_voters_finding(first: Voter<'_>, second: Voter<'_>) -> Finding {
    let (host, port) = (second.address.host.as_str(), second.port().unwrap_or_default());
    let message =
        format!("voters {} and {} have the same address {host}:{port}", first.id_text, second.id_text);
    Finding::at(Code::KL136, second.address.host, message)
        .label("duplicate address")
        .related_value(first.address.host, "also here")
        .help("One address cannot reach two different controllers, so no leader is elected.")
        .advise("Give each controller its own address, not a name that several replicas share.")
        .key("controller.quorum.voters")
}

/// Returns a finding for the first duplicate address in the `--initial-controllers` of `node`. Returns `None` if there
/// is no duplicate, if one of its ids is unknown, or if the node has static voters, which KL127 reports.
///
/// The finding is only a warning, because a controller that finds the leader may correct its address.
fn check_initial_controllers(cx: &OneCluster<'_>, node: &Node) -> Option<Finding> {
    let list = node.likely_formats().iter().find_map(|format| format.initial_controllers.as_ref())?;
    if node.has_static_voters() == Some(true) {
        return None;
    }

    let mut controllers_by_address = HashMap::default();
    for controller in storage_tool::initial_controllers(list.slice()).ok()? {
        let Some((host, port)) = controller.address else { continue };
        let Some(earlier) = controllers_by_address.insert((host.to_ascii_lowercase(), port), controller)
        else {
            continue;
        };

        let message = format!(
            "the initial controllers {} and {} have the same address {host}:{port}",
            earlier.id?, controller.id?
        );
        let finding = Finding::at(Code::KL136, controller.entry, message)
            .severity(Severity::Warning)
            .label("duplicate address")
            .related_value(earlier.entry, "also here")
            .help("The other voters reach only one of the two.")
            .advise(
                "Give each controller its own address in --initial-controllers, before you format the nodes.",
            )
            .key("controller.quorum.bootstrap.servers");
        return Some(cx.finding_for_node(node, finding));
    }
    None
}
