//! KL124: `controller.quorum.bootstrap.servers` leads to something other than a controller listener.
//!
//! Source: booted clusters of 3.9.2 and 4.3.1.

pub(super) mod no_way_to_founder;

use super::broker_port;
use crate::base::advice::assignments::SettingAssignments;
use crate::base::lookups::dynamic_quorum::has_other_port;
use crate::base::lookups::founders;
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::voter;
use kraftlint_model::network::node_links::{LinkBarrier, NodeLink};

const KEY: &str = "controller.quorum.bootstrap.servers";
const USE_CONTROLLER_LISTENERS: &str = "Use the host and port of each controller's controller listener (the one named in controller.listener.names).";

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    for node in cx.members().filter(|n| n.needs_controllers()) {
        match node.has_static_voters() {
            Some(false) => out.extend(finding(cx, node)),
            Some(true) => out.extend(left_from_sample(cx, node)),
            None => {}
        }
    }
}

/// A broker has the voters on other hosts, and still `localhost` from Kafka's sample file as its bootstrap server.
fn left_from_sample(cx: &OneCluster<'_>, node: &Node) -> Option<Finding> {
    let is_read = !node.is_controller() && !node.versions.is_subset_of(VersionSet::before((3, 9, 0)));
    let setting =
        node.settings.get(KEY).filter(|setting| is_read && setting.origin != SettingOrigin::Image)?;
    let servers = voter::bootstrap_servers(setting.value.slice());
    let is_local = |host: Slice<'_>| host.known_str().map(address::is_loopback);
    let (listed, voters) = node.voters()?;
    let is_elsewhere =
        servers.iter().all(|s| s.address.as_ref().and_then(|a| is_local(a.host)) == Some(true))
            && voters.iter().all(|v| is_local(v.address.host) == Some(false));

    let has_own_address = |host: Slice<'_>| {
        host.known_str().is_some_and(|host| {
            !host.is_empty() && !address::is_wildcard(host) && !address::is_loopback(host)
        })
    };
    let may_answer = |other: &Node| {
        other.is_controller()
            && cx.model.may_share_host(node, other)
            && !other.controller_listeners().is_some_and(|all| all.iter().all(|l| has_own_address(l.host)))
    };
    let first = servers.first()?.entry;
    if !is_elsewhere || cx.members().any(may_answer) {
        return None;
    }

    let message =
        format!("{} looks for the controllers at {first} instead of using its voter list", node.title());
    let help = format!(
        "Unless a controller listens there, the broker never finds the leader and shuts down. Remove {}.",
        setting.name
    );
    let finding = Finding::at(Code::KL124, first, message)
        .label("the broker's own host")
        .severity(Severity::Warning)
        .related_value(listed.place(), "not used to find the leader")
        .help(help)
        .node(node)
        .breaks(&[FoundingCheck::Voters])
        .key(KEY);
    Some(finding)
}

/// What is at the address of a link, if that is for this rule to report.
fn wrong_end(cx: &OneCluster<'_>, link: &NodeLink<'_>) -> Option<String> {
    link.address.host()?;
    let what = match link.barrier()? {
        LinkBarrier::UnknownName => "not the name of any container in its project",
        LinkBarrier::NoSharedNetwork => "on a network that it is not attached to",
        LinkBarrier::Localhost if link.from.stack == NetworkStack::Container => {
            "a port where no controller listens"
        }
        _ if !link.is_identified => return None,
        LinkBarrier::WrongPort { listener: Some(listener), .. } => {
            return Some(format!("the broker listener {}", listener.name));
        }
        LinkBarrier::WrongPort { .. } if !may_be_unseen_controller(cx, link) => {
            "a port where no controller listens"
        }
        LinkBarrier::Unpublished | LinkBarrier::Firewall(_) | LinkBarrier::PublishedElsewhere(_)
            if has_other_port(cx, link) =>
        {
            "not the port of that controller"
        }
        _ => return None,
    };
    Some(what.to_owned())
}

/// Outside of a container, a node that is not in the files may have the port. But then the controller beside it lists that, too.
fn may_be_unseen_controller(cx: &OneCluster<'_>, link: &NodeLink<'_>) -> bool {
    let Some(to) = link.to else { return true };
    let theirs = cx.links.listed_on(to);
    let may_list = theirs.is_empty()
        || theirs
            .iter()
            .any(|other| other.address.port().is_none_or(|port| Some(port) == link.address.port()));
    to.stack != NetworkStack::Container && may_list
}

fn finding(cx: &OneCluster<'_>, node: &Node) -> Option<Finding> {
    let wrong =
        Vec::from_iter(cx.links.listed_on(node).iter().filter_map(|link| Some((link, wrong_end(cx, link)?))));
    let (first, what) = wrong.first()?;
    let all = wrong.len() == list::non_empty_elements(first.address.setting.value.slice()).count();
    let entries: Vec<&str> = wrong.iter().map(|(link, _)| link.address.entry.as_str()).collect();
    let message =
        format!("{} looks for the controllers at {}, which is {what}", node.title(), join_names(&entries));
    let finding = Finding::at(Code::KL124, first.address.entry, message).label("not a controller listener");
    let finding = if founders::is_founder(node) == Some(true) {
        founders::outlived(finding).help(
            "The initial voters find the leader without this list, but any node that joins later needs it.",
        )
    } else if all {
        finding.help("The node cannot find the quorum leader, and shuts down.")
    } else {
        finding
            .severity(Severity::Warning)
            .help("The node can only find the quorum leader through the other entries.")
    };

    let is_only_port = wrong.iter().all(|(link, _)| broker_port::right_port(cx, link).is_some());
    let finding = match broker_port::corrected_list(cx, node).filter(|_| is_only_port) {
        Some(list) => finding.advise(list.advice()).fix_if(SettingAssignments::fix_all(cx, &[list])),
        None => finding.advise(USE_CONTROLLER_LISTENERS),
    };

    let mut finding = finding.node(node).keys([KEY, "listeners"]);
    if let Some(LinkBarrier::WrongPort { listener: Some(listener), .. }) = first.barrier() {
        finding = finding.related_value(listener.entry, "for clients and brokers");
    }
    let controllers = first.to.into_iter().chain(cx.members()).filter(|n| n.is_controller());
    let listener = controllers.filter_map(|n| Some((n, *n.controller_listeners()?.first()?))).next();
    Some(match listener {
        Some((n, l)) => finding.related_value(l.entry, format!("the controller listener of {}", n.title())),
        None => finding,
    })
}
