//! KL117, KL119, KL120: an entry of `--initial-controllers` that does not lead to its controller.
//!
//! The controllers of a dynamic quorum use these entries for their first election. Afterwards, each voter tells the
//! leader its real address. A wrong entry is therefore an error if no leader can be elected, and otherwise a warning.
//!
//! Source: booted clusters of 3.9.2 and 4.3.1.

use crate::base::advice::existing_data::OLD_INITIAL_VOTERS;
use crate::base::lookups::{formats, founders};
use crate::base::prelude::*;
use kraftlint_model::network::node_links::{LinkBarrier, LinkOutcome, NodeLink};

const ONLY_APPLIES_WHEN_FORMATTING: &str = "The list only takes effect when an empty directory is formatted.";

/// Reports at most one wrong entry for each controller.
pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    // For each controller, prefer the entry in its own list, which is nearest to its settings.
    let mut links = Vec::from_iter(&cx.links.initial);
    links.order_by_key(|link| (link.to.map(|to| to.node_ref), link.to != Some(link.from)));

    let mut lists = cx.links.initial.chunk_by(|link, next| link.from == next.from);
    let can_elect_leader = lists.any(may_win_election);
    let severity = if can_elect_leader { Severity::Warning } else { Severity::Error };
    let mark_as_blocking = |finding: Finding| finding.harm(ClusterHarm::BlocksLink).severity(severity);

    let mut reported_nodes = HashSet::default();
    let mut findings = Vec::new();
    for link in links {
        let (node, finding) = if lists_itself_under_other_id(cx, link)
            && let Some(finding) = wrong_id_finding(link)
        {
            (link.from, mark_as_blocking(finding))
        } else if let Some(target) = link.to
            && link.is_identified
            && !reported_nodes.contains(&target.node_ref)
            && let Some(finding) = wrong_address_finding(cx, link, target)
        {
            // The leader learns the real address, which does not help if the nodes share no network.
            let is_temporary =
                can_elect_leader && !matches!(link.barrier(), Some(LinkBarrier::NoSharedNetwork));
            if is_temporary {
                (target, founders::downgrade_as_healed_by_election(finding))
            } else {
                (target, mark_as_blocking(finding))
            }
        } else {
            continue;
        };

        if reported_nodes.insert(node.node_ref) {
            let finding = finding.node(node).key("listeners");
            findings.push(if can_elect_leader {
                finding.advise(ONLY_APPLIES_WHEN_FORMATTING)
            } else {
                finding.precaution(OLD_INITIAL_VOTERS)
            });
        }
    }
    out.extend(formats::downgrade_for_assumed_format(cx.model, findings));
}

/// Returns `true` if the node with this `list` of initial controllers may get the votes of a majority.
fn may_win_election(list: &[NodeLink<'_>]) -> bool {
    list.len() == 1 || 2 * list.iter().filter(|link| may_get_vote(link)).count() > list.len()
}

/// Returns `true` if the entry is the candidate itself, or may lead to a controller with the listed id.
fn may_get_vote(link: &NodeLink<'_>) -> bool {
    let has_listed_id = link.to.and_then(Node::id).is_none_or(|id| Some(id) == link.address.id);
    // A firewall, or a second address of a machine, may differ from what the files show.
    let is_blocked = link.barrier().is_some_and(|barrier| {
        !matches!(
            barrier,
            LinkBarrier::Firewall(_)
                | LinkBarrier::AtOtherAddress(_)
                | LinkBarrier::OtherCluster { own_address: None, .. }
                | LinkBarrier::BoundElsewhere(_)
        )
    });
    link.address.id == link.from.id() || (has_listed_id && !is_blocked)
}

/// Returns `true` if the entry has the address of the listing node's own controller listener, but not the node's id,
/// and no other entry has that address. An example is `2@kafka1:9093` in the list of kafka1, whose id is 1.
fn lists_itself_under_other_id(cx: &OneCluster<'_>, link: &NodeLink<'_>) -> bool {
    let node = link.from;
    let Some(host) = link.address.host() else { return false };
    if !is_own_host(cx, node, host) || link.address.id == node.id() {
        return false;
    }
    let Some(listener) = node.controller_listeners().and_then(|listeners| listeners.first().copied()) else {
        return false;
    };
    if listener.port() != link.address.port() {
        return false;
    }

    // In kafka1's list `1@kafka1:9093,2@localhost:9093`, the host of the second entry is wrong, and not its id.
    let has_correct_entry =
        entries_listed_on(cx, node).any(|entry| entry.address.id == node.id() && entry.barrier().is_none());
    let is_misplaced_loopback = has_correct_entry && address::is_loopback(host);
    // The entry is right if its own controller advertises the address too, which KL136 reports.
    let is_advertised_by_target = cx.links.to_controllers.iter().any(|advertised| {
        advertised.to == link.to
            && advertised.to != Some(node)
            && (advertised.address.host(), advertised.address.port()) == (Some(host), link.address.port())
    });
    !is_misplaced_loopback && !is_advertised_by_target && !is_address_listed_twice(cx, link)
}

/// Returns `true` if `host` names `node` or its machine. Inside a container, `localhost` is not treated as a name.
fn is_own_host(cx: &OneCluster<'_>, node: &Node, host: &str) -> bool {
    let uses_host_network =
        !matches!(node.stack, NetworkStack::Container | NetworkStack::Unknown | NetworkStack::SharedWith(_));
    match cx.model.resolve(node, host) {
        ResolvedHost::OwnStack => uses_host_network || !address::is_loopback(host),
        ResolvedHost::Outside(host) => uses_host_network && cx.model.claims(node, &host),
        ResolvedHost::Node(_) | ResolvedHost::OtherService | ResolvedHost::Unknown => false,
    }
}

/// Returns the finding for an entry that lists its own node under another id, or `None` if an id is unknown.
fn wrong_id_finding(link: &NodeLink<'_>) -> Option<Finding> {
    let node = link.from;
    let (id, listed_id) = node.id().zip(link.address.id).filter(|(id, listed_id)| id != listed_id)?;
    let (host, port) = link.address.host().zip(link.address.port())?;
    let message = format!(
        "--initial-controllers lists node {listed_id} at {host}:{port}, but that is {}",
        node.title()
    );
    let finding = Finding::at(Code::KL117, link.address.entry, message)
        .label(format!("where the other controllers look for node {listed_id}"))
        .related_value(node.id_setting()?.value.slice().trim(), format!("node {id} is at that address"))
        .help("With a wrong id, the quorum runs without this voter, or may not form at all.")
        .advise(format!("Change the id to {id} in the list of every controller."))
        .key("node.id");
    Some(finding)
}

/// Returns a finding if the entry does not reach the controller listener of `target`. Returns `None` if the entry
/// works, if part of an address is unknown, or if the connection fails for a reason that another rule reports.
fn wrong_address_finding(cx: &OneCluster<'_>, link: &NodeLink<'_>, target: &Node) -> Option<Finding> {
    let listener = *target.controller_listeners()?.first()?;
    let (host, port, listener_port) = (link.address.host()?, link.address.port()?, listener.port()?);
    let wrong_host = |reason: String| format!("at {host}, but {reason}");

    let barrier = link.barrier()?;
    let (code, problem) = match barrier {
        LinkBarrier::WrongPort { through: None, .. } if port != listener_port => {
            (Code::KL117, format!("on port {port}, but its controller listener is on port {listener_port}"))
        }
        // Another rule reports a controller that cannot be reached on any port.
        LinkBarrier::WrongPort { .. } | LinkBarrier::Unpublished if is_reached_by_own_list(cx, target) => {
            (Code::KL117, format!("on port {port}, which does not reach its controller listener"))
        }
        // KL136 reports an address that is listed twice.
        LinkBarrier::OtherNode(other_node) if !is_address_listed_twice(cx, link) => {
            (Code::KL117, wrong_host(format!("that is {}", other_node.title())))
        }
        LinkBarrier::OtherCluster { owner, .. } => {
            (Code::KL117, wrong_host(format!("that is the address of {owner}, in another cluster")))
        }
        LinkBarrier::UnknownName => {
            (Code::KL119, wrong_host("no container in this project has that name".to_owned()))
        }
        LinkBarrier::NoSharedNetwork => {
            (Code::KL119, wrong_host(format!("that name is not defined on any network of {}", link.from)))
        }
        LinkBarrier::Localhost => {
            (Code::KL120, wrong_host(format!("on {}, that is the node itself", link.from)))
        }
        _ => return None,
    };
    let change = match (barrier, cx.process_of(target)) {
        (LinkBarrier::WrongPort { through: None, .. }, _) => format!("Change the port to {listener_port}"),
        (LinkBarrier::UnknownName, Some(process)) => format!("Change the host to {}", process.name),
        _ => "Use an address that the other controllers can reach".to_owned(),
    };

    let message = format!("--initial-controllers lists {} {problem}", target.title());
    let finding = Finding::at(code, link.address.entry, message)
        .label("where the other controllers look for it")
        .related_value(listener.entry, "the controller listener")
        .help("In the first election, the other controllers cannot request this controller's vote.")
        .advise(format!("{change} in the list of every controller."));
    Some(if barrier.is_about_host() { finding.breaks(&[FoundingCheck::Voters]) } else { finding })
}

/// Returns `true` if one of the bootstrap servers or static voters of `node` reaches the node itself.
fn is_reached_by_own_list(cx: &OneCluster<'_>, node: &Node) -> bool {
    cx.links
        .listed_on(node)
        .iter()
        .any(|link| link.to == Some(node) && matches!(link.outcome, LinkOutcome::Reaches(..)))
}

/// Returns `true` if another entry of the same `--initial-controllers` has the host and port of `link`.
fn is_address_listed_twice(cx: &OneCluster<'_>, link: &NodeLink<'_>) -> bool {
    let address = (link.address.host(), link.address.port());
    let entries = entries_listed_on(cx, link.from);
    entries.filter(|entry| (entry.address.host(), entry.address.port()) == address).count() > 1
}

/// Returns the entries of the `--initial-controllers` with which `node` is formatted.
fn entries_listed_on<'c, 'm>(
    cx: &'c OneCluster<'m>,
    node: &'c Node,
) -> impl Iterator<Item = &'c NodeLink<'m>> {
    cx.links.initial.iter().filter(move |link| link.from == node)
}
