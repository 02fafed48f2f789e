//! Why the controller port is open, for the row of a check that holds.

use crate::base::founding_rule::FoundingContext;
use crate::base::prelude::*;
use crate::base::wording::open_port::shared_network;
use crate::rules::address::published_ports::is_open_without_login;
use kraftlint_model::network::node_links::{LinkOutcome, NodeLink};

pub(super) fn why_open(cx: &FoundingContext<'_>) -> String {
    let links = between_nodes(cx);
    let numbers = distinct(links.iter().filter_map(|link| link.address.port()));
    let has_one_port = numbers.len() == 1;
    let ports = format!("{} {}", if has_one_port { "port" } else { "ports" }, join_nodes(numbers));

    if is_open_without_login(cx) {
        return format!("reachable on {ports}, but needlessly published without authentication (hint KL244)");
    }
    if cx.is_single_node() {
        return format!("the node reaches its own controller listener on {ports}");
    }
    if links.iter().all(|link| matches!(link.outcome, LinkOutcome::Reaches(_, Some(_)))) {
        let who = if has_one_port { "each controller's host publishes" } else { "the controllers publish" };
        return format!("{who} {ports}");
    }
    if let Some(network) = shared_network(cx, cx.first)
        && links.iter().all(|link| stays_on_network(cx, link))
    {
        return format!("the nodes share {network}, so {ports} need not be published");
    }
    let them = if has_one_port { "it" } else { "them" };
    format!("the controllers listen on {ports}, and nothing in these files blocks {them}")
}

/// The links from one node to another. If there are none, the entry of a node for itself stands for them.
fn between_nodes<'m>(cx: &FoundingContext<'m>) -> Vec<&'m NodeLink<'m>> {
    let mut links = Vec::from_iter(&cx.one.links.listed);
    if links.iter().any(|link| link.to != Some(link.from)) {
        links.retain(|link| link.to != Some(link.from));
    }
    links
}

/// Does the link lead from one container to another by the name of that one?
fn stays_on_network(cx: &FoundingContext<'_>, link: &NodeLink<'_>) -> bool {
    let resolved = link.address.host().map(|host| cx.model.resolve(link.from, host));
    matches!(link.outcome, LinkOutcome::Reaches(_, None))
        && matches!(resolved, Some(ResolvedHost::Node(node)) if node.stack == NetworkStack::Container)
}
