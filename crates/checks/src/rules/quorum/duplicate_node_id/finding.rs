//! Which of the nodes with one id has to change, and how.

use crate::base::advice::existing_data::already_formatted;
use crate::base::advice::plain_broker;
use crate::base::lookups::extra_controller::has_own_place;
use crate::base::lookups::outliers::saved::id_on_disk;
use crate::base::lookups::voter_lists::{free_id, is_on_loopback, is_own_address, listed, lists_id_twice};
use crate::base::prelude::*;
use kraftlint_model::snapshots::cluster_state::normalised_listeners;

pub(super) const WHY: &str = "Nodes with the same id cannot all join the cluster.";

pub(super) fn report_duplicates(
    cx: &OneCluster<'_>,
    id: i32,
    duplicates: &[&Node],
    meant_ids: &HashMap<NodeRef, String>,
) -> Option<Finding> {
    let known = node_to_change(cx, id, duplicates)?;
    let node =
        duplicates.iter().copied().find(|node| meant_ids.contains_key(&node.node_ref)).unwrap_or(known);
    let mut finding = match shared_mount(cx, node, duplicates) {
        Some(mount) => at_mount(id, node, duplicates, mount, meant_ids.get(&node.node_ref)),
        None => at_id(cx, id, node, duplicates),
    };

    let formatted = Vec::from_iter(duplicates.iter().copied().filter(|node| id_on_disk(node) == Some(id)));
    finding.advice.extend(already_formatted(&formatted, &format!("the id {id}")).map(Advice::from));

    // Baselines know the finding by the node that the hosts alone would blame.
    let file = place_of_id(known).file;
    if file != finding.primary.span.file {
        finding.identity.fingerprint_file = Some(cx.sources.origin(place_of_id(known)).file);
    }
    finding = finding.node(known);
    for other in duplicates.iter().filter(|other| **other != known) {
        finding = finding.node(other);
    }
    let all = if duplicates.len() == 2 { "both" } else { "all" };
    Some(finding.summary(format!("{} {all} have id {id}", join_nodes(duplicates))))
}

/// The node that runs with `id` keeps it, or else the one at the address of that voter, or else the first
/// node that is neither a copy nor in another profile than the voters.
fn node_to_change<'m>(cx: &OneCluster<'_>, id: i32, duplicates: &[&'m Node]) -> Option<&'m Node> {
    let is_copy = |node: &Node| node.is_assumed_copy;
    let is_voter = |node: &Node| {
        let voter = node.voters().and_then(|(_, voters)| voters.get(id));
        voter.is_some_and(|voter| is_own_address(cx.model, node, &voter)) || has_own_place(cx.model, node)
    };

    let runs_with_voter = |node: &Node| {
        cx.members().any(|other| other.may_be_controller() && cx.model.run_together(other, node))
    };

    let holder = holder(cx, id, duplicates).map(|(node, _)| node.node_ref);
    let keeper = duplicates.iter().min_by_key(|node| {
        (holder != Some(node.node_ref), !is_voter(node), is_copy(node), !runs_with_voter(node))
    })?;
    duplicates.iter().copied().find(|node| node != keeper)
}

/// The only node with the listeners that the saved state has for `id`, and the place that shows it.
fn holder<'m>(cx: &OneCluster<'_>, id: i32, duplicates: &[&'m Node]) -> Option<(&'m Node, Span)> {
    let broker = cx.state()?.brokers.get(&id)?;
    let address = normalised_listeners(broker.advertised_listeners()?)?;

    let mut there = duplicates.iter().filter(|node| node.normalised_listeners().as_ref() == Some(&address));
    let node = *there.next()?;
    there.next().is_none().then_some((node, broker.span))
}

fn place_of_id(node: &Node) -> Span {
    node.id_setting().map_or(node.anchor, |setting| setting.place().span())
}

fn message(id: i32, duplicates: &[&Node]) -> String {
    let all = if duplicates.len() == 2 { "both" } else { "all" };
    format!("{} {all} have node id {id}", join_nodes(duplicates))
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
fn at_mount(id: i32, node: &Node, duplicates: &[&Node], mount: Span, meant: Option<&String>) -> Finding {
    let own = meant.map_or("its own id and".to_owned(), |id| format!("the id {id} and its own"));
    let mut finding = Finding::new(Code::KL101, mount, message(id, duplicates))
        .label(format!("{node} mounts another node's file"))
        .key(node.id_setting().map_or("node.id", Setting::key))
        .help(WHY)
        .advise(format!("Mount a separate file for {node}, with {own} addresses."))
        .knows_cause();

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
            .related(place, format!("these are the listeners of {holder}"))
            .help(format!("{WHY} In the running cluster, {holder} is the node that uses this id."));
    }

    if duplicates.iter().any(|other| has_own_place(cx.model, other))
        && let Some(advice) = plain_broker::advise(cx, node, &Vec::from_iter(cx.members()))
    {
        finding = finding.advise(advice).knows_cause();
        if duplicates.len() > 2 {
            finding = finding.advise("Then run kraftlint again to see what to change on the next node.");
        }
        return finding;
    }
    if node.is_meant_as_controller() && node.voters().is_some() && !lists_id_twice(node) {
        return finding.advise(if lacks_entry_for(cx, node) {
            "There are more controllers than voters. Keep one controller for each entry of the voter list, \
             and make the others broker-only nodes: give each an unused id, its own address and \
             process.roles=broker, and remove its controller listener."
        } else {
            "Give each controller its own id, and make it match that controller's entry in the voter list (ID@HOST:PORT)."
        });
    }
    // The lists of a dynamic quorum may expect a certain id.
    match free_id(cx.members(), id).filter(|_| !node.is_controller() || lists_id_twice(node)) {
        Some(free) => finding.advise(format!("Give each node its own id ({free} is unused in these files).")),
        None => finding.advise("Give each node its own id."),
    }
}

/// Whether the voter lists are too short for all controllers, and none has another id at the address of `node`.
/// A list on loopback has to be rewritten anyway.
fn lacks_entry_for(cx: &OneCluster<'_>, node: &Node) -> bool {
    let has_other_id = |voter: &Voter<'_>| voter.id != node.id() && is_own_address(cx.model, node, voter);
    let controllers = cx.members().filter(|node| node.is_meant_as_controller()).count();
    for list in listed(cx.members()) {
        if list.voters.may_have_more
            || list.voters().count() >= controllers
            || list.voters().any(|voter| is_on_loopback(&voter) || has_other_id(&voter))
        {
            return false;
        }
    }
    true
}
