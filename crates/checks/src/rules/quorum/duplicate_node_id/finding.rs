//! Which of the nodes with one id has to change, and how.

use crate::base::advice::assignments::Assignments;
use crate::base::lookups::voter_lists::{is_on_loopback, is_own_address};
use crate::base::prelude::*;
use model::inferred::Inferred;
use model::quorum::is_meant_as_controller;
use model::state::{address_in_files, address_of};

pub(super) const WHY: &str = "If two nodes have the same id, one of them is kicked out.";

pub(super) fn of(cx: &OneCluster<'_>, id: i32, duplicates: &[&Node]) -> Option<Finding> {
    let node = node_to_change(cx, id, duplicates, is_at)?;
    let mut finding = match shared_mount(cx, node, duplicates) {
        Some(mount) => at_mount(cx, id, node, duplicates, mount),
        None => at_id(cx, id, node, duplicates),
    };

    // Baselines know the finding by the node that the hosts alone would blame.
    let known = node_to_change(cx, id, duplicates, is_own_address)?;
    let file = place_of_id(known).file;
    if file != finding.primary.span.file {
        finding.fingerprint_file = Some(cx.sources.origin(place_of_id(known)).file);
    }
    finding = finding.node(known);
    for other in duplicates.iter().filter(|other| **other != known) {
        finding = finding.node(other);
    }
    Some(finding)
}

/// The node that runs with `id` keeps it, or else the one at the address of that voter, or else the first
/// node that is not a copy.
fn node_to_change<'m>(
    cx: &OneCluster<'_>,
    id: i32,
    duplicates: &[&'m Node],
    has_address: fn(&Model, &Node, &Voter<'_>) -> bool,
) -> Option<&'m Node> {
    let is_copy = |node: &Node| Inferred::of(cx.model).copies.contains(&node.at);
    let is_voter = |node: &Node| {
        let voter = node.voters().and_then(|(_, voters)| voters.get(id));
        voter.is_some_and(|voter| has_address(cx.model, node, &voter))
    };

    let holder = holder(cx, id, duplicates).map(|(node, _)| node.at);
    let keeper =
        duplicates.iter().min_by_key(|node| (holder != Some(node.at), !is_voter(node), is_copy(node)))?;
    duplicates.iter().copied().find(|node| node != keeper)
}

/// The only node with the listeners that the saved state has for `id`, and the place that shows it.
fn holder<'m>(cx: &OneCluster<'_>, id: i32, duplicates: &[&'m Node]) -> Option<(&'m Node, Span)> {
    let broker = cx.state()?.brokers.get(&id)?;
    let address = address_of(broker.advertised()?)?;

    let mut there = duplicates.iter().filter(|node| address_in_files(node).as_ref() == Some(&address));
    let node = *there.next()?;
    there.next().is_none().then_some((node, broker.span))
}

/// Is the node at the address of this voter? Where voters share a host, the port decides.
fn is_at(model: &Model, node: &Node, voter: &Voter<'_>) -> bool {
    let Some((_, voters)) = node.voters() else { return false };
    let has_host = is_own_address(model, node, voter);
    if !has_host && !is_on_loopback(voter) {
        return false;
    }

    let shares_host = voters.iter().any(|other| other.host() == voter.host() && other.port() != voter.port());
    match voter.port() {
        Some(port) if shares_host => has_controller_port(model, node, port),
        _ => has_host,
    }
}

fn has_controller_port(model: &Model, node: &Node, port: u16) -> bool {
    if node.stack == Stack::Container {
        let ports = model.process_of(node).into_iter().flat_map(|process| &process.instance.ports);
        return ports.filter_map(|own| own.published).any(|range| range.covers(port));
    }
    node.controller_listeners().unwrap_or_default().iter().any(|listener| listener.port() == Some(port))
}

fn place_of_id(node: &Node) -> Span {
    node.id_setting().map_or(node.anchor, |setting| setting.place().span())
}

fn message(id: i32, duplicates: &[&Node]) -> String {
    format!(
        "node id {id} is used by {} nodes of one cluster: {}",
        duplicates.len(),
        join_nodes(duplicates.iter())
    )
}

/// The node's own mount of a file from which another node gets the id, too.
fn shared_mount(cx: &Context<'_>, node: &Node, duplicates: &[&Node]) -> Option<Span> {
    let other = duplicates.iter().find(|other| **other != node && place_of_id(other) == place_of_id(node))?;
    let mount = mount_with_id(cx, node)?;
    (mount_with_id(cx, other) != Some(mount)).then_some(mount)
}

fn mount_with_id(cx: &Context<'_>, node: &Node) -> Option<Span> {
    let file = cx.sources.name(place_of_id(node).file);
    for mount in &cx.process_of(node)?.mounts {
        if let MountSource::Bind(written, Some(source)) = &mount.source
            && (source == file || source == path::parent(file) && file.ends_with("/server.properties"))
        {
            return Some(written.span());
        }
    }
    None
}

/// The file is right for the other node, so an edit there would only move the fault.
fn at_mount(cx: &OneCluster<'_>, id: i32, node: &Node, duplicates: &[&Node], mount: Span) -> Finding {
    let advice = match id_in_voter_list(cx, node) {
        Some(new_id) => {
            format!("Mount a separate file for {node}, with the id {new_id} and its own addresses.")
        }
        None => format!("Mount a separate file for {node}, with its own id and addresses."),
    };
    let mut finding = Finding::new(Code::KL101, mount, message(id, duplicates))
        .label(format!("{node} mounts the file of another node"))
        .key(node.id_setting().map_or("node.id", Setting::key))
        .help(WHY)
        .advise(advice);

    for other in duplicates.iter().filter(|other| **other != node) {
        finding = finding.related(place_of_id(other), format!("{other} has id {id}"));
    }
    finding
}

fn at_id(cx: &OneCluster<'_>, id: i32, node: &Node, duplicates: &[&Node]) -> Finding {
    let message = message(id, duplicates);
    let mut finding = match node.id_setting() {
        Some(setting) => Finding::at(Code::KL101, setting.place(), message).key(setting.key()),
        None => Finding::new(Code::KL101, node.anchor, message).key("node.id"),
    };
    finding = finding.label(format!("{node} has id {id}")).help(WHY);

    for other in duplicates.iter().filter(|other| **other != node) {
        finding = match other.id_setting() {
            Some(setting) => finding.related_value(setting.place(), format!("{other} has id {id} too")),
            None => finding.related(other.anchor, format!("{other} has id {id} by default")),
        };
    }

    if let Some((holder, place)) = holder(cx, id, duplicates) {
        finding = finding
            .related(place, format!("has the listeners of {holder}"))
            .advise(format!("In the running cluster, {holder} holds the id."));
    }

    match id_in_voter_list(cx, node) {
        Some(new_id) => finding.advise(advice(cx, node, new_id)).fix_if(fix(node, new_id, duplicates)),
        None if is_meant_as_controller(node) && node.voters().is_some() => {
            finding.advise("Give each controller the id that the voter list has for its address.")
        }
        None => finding.advise("Give each node its own id."),
    }
}

/// The unused id that the voter list has for the address of a controller.
fn id_in_voter_list(cx: &OneCluster<'_>, node: &Node) -> Option<i32> {
    if !is_meant_as_controller(node) {
        return None;
    }
    let (_, voters) = node.voters()?;

    // An unknown id may be any id.
    let used: Vec<i32> = cx.members().map(Node::id).collect::<Option<_>>()?;
    let at_its_address = voters.iter().filter(|voter| is_at(cx.model, node, voter));
    let mut unused: Vec<i32> = at_its_address.filter_map(|voter| voter.id).collect();
    unused.retain(|id| !used.contains(id));

    match *unused {
        [id] if !is_formatted_with_other_id(node, id) => Some(id),
        _ => None,
    }
}

fn is_formatted_with_other_id(node: &Node, id: i32) -> bool {
    let mut stored = node.metas.iter().filter_map(|meta| meta.node_id.as_ref().or(meta.broker_id.as_ref()));
    stored.any(|stored| stored.as_str().trim().parse() != Ok(id))
}

/// If both keys are set, Kafka wants the same number in them.
fn id_settings(node: &Node) -> impl Iterator<Item = &Setting> {
    ["node.id", "broker.id"].into_iter().filter_map(|key| node.settings.get(key))
}

fn advice(cx: &Context<'_>, node: &Node, new_id: i32) -> Advice {
    let keys: Vec<&str> = id_settings(node).map(Setting::key).collect();
    let assignments = Assignments::numbers(node, &keys, new_id);

    // In a template or a shared block, the line would give the new id to the other nodes, too.
    if cx.model.is_numbered(node) || assignments.fix(cx).is_none() {
        return format!("Give {node} the id {new_id}, which the voter list has for its address.").into();
    }
    assignments.advice_after(format!("The voter list has the id {new_id} for {node}, so"))
}

/// Changes the id where it is written, which may be in an env file or an inventory.
fn fix(node: &Node, new_id: i32, duplicates: &[&Node]) -> Option<Fix> {
    let others = duplicates.iter().filter(|other| **other != node);
    let ids_of_others: Vec<&Setting> = others.filter_map(|other| other.id_setting()).collect();

    let mut edits = Vec::new();
    for setting in id_settings(node) {
        let value = setting.value.slice().trim();
        if ids_of_others.iter().any(|other| other.place().span() == value.span()) {
            return None;
        }
        edits.push(setting.value.edit_at_source(value.bounds(), &new_id.to_string())?);
    }
    Fix::of(format!("give {node} the id {new_id}"), edits)
}
