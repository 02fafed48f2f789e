//! KL117, KL119, KL120: an entry of `--initial-controllers` that does not lead to its controller.
//!
//! Source: booted clusters of 3.9.2 and 4.3.1.

use crate::base::advice::existing_data::OLD_FIRST_VOTERS;
use crate::base::lookups::{formats, founders};
use crate::base::prelude::*;
use kraftlint_model::network::node_links::{LinkBarrier, LinkOutcome, NodeLink};

const ONLY_AT_FIRST: &str = "The list only takes effect when an empty directory is formatted.";

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    // The entry in a controller's own list is nearest to its settings.
    let mut links = Vec::from_iter(&cx.links.initial);
    links.order_by_key(|link| (link.to.map(|to| to.node_ref), link.to != Some(link.from)));

    let can_elect = cx.links.initial.chunk_by(|one, next| one.from == next.from).any(may_win);
    let severity = if can_elect { Severity::Warning } else { Severity::Error };
    let blocking = |finding: Finding| finding.harm(ClusterHarm::BlocksLink).severity(severity);

    let mut reported = HashSet::default();
    let mut found = Vec::new();
    for link in links {
        let (node, finding) = if let Some(node) = at_own_address(cx, link)
            && let Some(finding) = wrong_id(link, node)
        {
            (node, blocking(finding))
        } else if let Some(node) =
            link.to.filter(|node| link.is_identified && !reported.contains(&node.node_ref))
            && let Some(finding) = wrong_address(cx, link, node)
        {
            // Once there is a leader, the voters tell it their real addresses.
            let heals = can_elect && !matches!(link.barrier(), Some(LinkBarrier::NoSharedNetwork));
            (node, if heals { founders::outlived(finding) } else { blocking(finding) })
        } else {
            continue;
        };

        if reported.insert(node.node_ref) {
            let finding = finding.node(node).key("listeners");
            found.push(if can_elect {
                finding.advise(ONLY_AT_FIRST)
            } else {
                finding.precaution(OLD_FIRST_VOTERS)
            });
        }
    }
    out.extend(formats::name_assumption(cx.model, found));
}

/// Can the node with this list ask a majority for their votes?
fn may_win(list: &[NodeLink<'_>]) -> bool {
    let may_vote = |link: &&NodeLink<'_>| {
        let has_id = link.to.and_then(Node::id).is_none_or(|id| Some(id) == link.address.id);
        let is_blocked = link.barrier().is_some_and(|barrier| {
            !matches!(
                barrier,
                LinkBarrier::Firewall(_) | LinkBarrier::AtOtherAddress(_) | LinkBarrier::BoundElsewhere(_)
            )
        });
        link.address.id == link.from.id() || has_id && !is_blocked
    };
    list.len() == 1 || 2 * list.iter().filter(may_vote).count() > list.len()
}

fn wrong_address(cx: &OneCluster<'_>, link: &NodeLink<'_>, node: &Node) -> Option<Finding> {
    let listener = *node.controller_listeners()?.first()?;
    let (host, port, right) = (link.address.host()?, link.address.port()?, listener.port()?);
    let at = |why: String| format!("at {host}, but {why}");

    let barrier = link.barrier()?;
    let (code, wrong) = match barrier {
        LinkBarrier::WrongPort { through: None, .. } if port != right => {
            (Code::KL117, format!("on port {port}, but its controller listener is on port {right}"))
        }
        // If it cannot be reached at any port, another rule says so.
        LinkBarrier::WrongPort { .. } | LinkBarrier::Unpublished if is_reached(cx, node) => {
            (Code::KL117, format!("on port {port}, which does not reach its controller listener"))
        }
        // KL136 reports an address that is listed twice.
        LinkBarrier::OtherNode(other) if !is_listed_twice(cx, link) => {
            (Code::KL117, at(format!("that is {}", other.title())))
        }
        LinkBarrier::UnknownName => {
            (Code::KL119, at("no container in this project has that name".to_owned()))
        }
        LinkBarrier::NoSharedNetwork => {
            (Code::KL119, at(format!("that name is not defined on any network of {}", link.from)))
        }
        LinkBarrier::Localhost => (Code::KL120, at(format!("on {}, that is the node itself", link.from))),
        _ => return None,
    };
    let change = match (barrier, cx.process_of(node)) {
        (LinkBarrier::WrongPort { through: None, .. }, _) => format!("Change the port to {right}"),
        (LinkBarrier::UnknownName, Some(process)) => format!("Change the host to {}", process.name),
        _ => "Use an address that the other controllers can reach".to_owned(),
    };

    let finding = Finding::at(
        code,
        link.address.entry,
        format!("--initial-controllers lists {} {wrong}", node.title()),
    )
    .label("where the other controllers look for it")
    .related_value(listener.entry, "the controller listener")
    .help("In the first election, the other controllers cannot request this controller's vote.")
    .advise(format!("{change} in the list of every controller."));
    Some(if barrier.is_about_host() { finding.breaks(&[FoundingCheck::Voters]) } else { finding })
}

fn is_reached(cx: &OneCluster<'_>, node: &Node) -> bool {
    cx.links
        .listed_on(node)
        .iter()
        .any(|link| link.to == Some(node) && matches!(link.outcome, LinkOutcome::Reaches(..)))
}

/// The node that has the list, if only this entry has the host and the port of its controller listener.
fn at_own_address<'m>(cx: &OneCluster<'m>, link: &NodeLink<'m>) -> Option<&'m Node> {
    let (node, host) = (link.from, link.address.host()?);
    let is_on_host =
        !matches!(node.stack, NetworkStack::Container | NetworkStack::Unknown | NetworkStack::SharedWith(_));
    let has_host = match cx.model.resolve(node, host) {
        ResolvedHost::OwnStack => is_on_host || !address::is_loopback(host),
        ResolvedHost::Outside(host) => is_on_host && cx.model.claims(node, &host),
        ResolvedHost::Node(_) | ResolvedHost::OtherService | ResolvedHost::Unknown => false,
    };
    if !has_host
        || link.address.id == node.id()
        || node.controller_listeners()?.first()?.port() != link.address.port()
    {
        return None;
    }
    let has_right_entry = list_of(cx, node).any(|own| own.address.id == node.id() && own.barrier().is_none());
    let is_stray_localhost = has_right_entry && address::is_loopback(host);
    (!is_stray_localhost && !is_listed_twice(cx, link)).then_some(node)
}

fn list_of<'c, 'm>(cx: &'c OneCluster<'m>, node: &'c Node) -> impl Iterator<Item = &'c NodeLink<'m>> {
    cx.links.initial.iter().filter(move |link| link.from == node)
}

fn is_listed_twice(cx: &OneCluster<'_>, link: &NodeLink<'_>) -> bool {
    let address = (link.address.host(), link.address.port());
    list_of(cx, link.from).filter(|other| (other.address.host(), other.address.port()) == address).count() > 1
}

fn wrong_id(link: &NodeLink<'_>, node: &Node) -> Option<Finding> {
    let (id, listed) = node.id().zip(link.address.id).filter(|(id, listed)| id != listed)?;
    let (host, port) = link.address.host().zip(link.address.port())?;
    let message =
        format!("--initial-controllers lists node {listed} at {host}:{port}, but that is {}", node.title());
    let finding = Finding::at(Code::KL117, link.address.entry, message)
        .label(format!("where the other controllers look for node {listed}"))
        .related_value(node.id_setting()?.value.slice().trim(), format!("node {id} is at that address"))
        .help("With a wrong id, the quorum runs without this voter, or may not form at all.")
        .advise(format!("Change the id to {id} in the list of every controller."))
        .key("node.id");
    Some(finding)
}
