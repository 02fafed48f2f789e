//! KL131: a container without a cluster id. Its image generates a random one for each node, or stops.

use std::cell::OnceCell;

use super::cluster_ids::effective;
use crate::base::advice::existing_data::OTHER_CLUSTER_ID;
use crate::base::advice::new_lines;
use crate::base::prelude::*;
use kraftlint_knowledge::image::MissingId;
use kraftlint_knowledge::kafka::cluster_id::{self, IdSource, IdValue, NodeClusterId};

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let cluster = cx.cluster;
    let lacking = |wanted: MissingId| -> Vec<&Node> {
        let nodes = cx.nodes(cluster);
        nodes
            .filter(|n| {
                // An image that needs the variable does not look at other format commands.
                let is_given = |id: &NodeClusterId| {
                    id.source != IdSource::Format
                        || wanted == MissingId::Random
                        || wanted == MissingId::Empty && skips_format(cx, n)
                };
                n.missing_id == wanted
                    && !n.cluster_ids.iter().any(is_given)
                    && n.is_kraft()
                    && n.roles().is_some()
            })
            .collect()
    };

    let id = OnceCell::new();
    let set = |nodes: &[&Node], mut finding: Finding| {
        for (_, value) in nodes.iter().filter_map(|node| node.variable(variable(node))) {
            finding = finding.related(value.span(), "an empty value is treated as unset");
        }
        let Some(id) = id.get_or_init(|| id_for(cx)) else { return finding };
        let mut edits: Vec<Edit> = Vec::new();
        for node in nodes {
            let Some(edit) = new_lines::variable(cx, node, variable(node), id) else { return finding };
            // Services may share their variables.
            if !edits.contains(&edit) {
                edits.push(edit);
            }
        }
        let message = format!("set the cluster id {id}");
        finding.fix(Fix { safety: Safety::Unsafe, message, edits })
    };

    for node in lacking(MissingId::Refused) {
        let name = variable(node);
        let message = format!("{node} does not set {name}, and its image cannot start without it");
        let finding = Finding::new(Code::KL131, node.anchor, message)
            .label(format!("{name} is not set"))
            .effect(Effect::RefusesStart, Some(RefusedBy::Image))
            .node(node)
            .key("cluster.id");
        let finding = with_misnamed(node, finding);
        let help = copy_from_others(cx, &[node]).unwrap_or_else(|| {
            format!("Generate an id with `kafka-storage random-uuid`, and set {name} to it on every node.")
        });
        out.push(set(&[node], finding.help(help)));
    }

    for node in lacking(MissingId::Empty) {
        let name = variable(node);
        let others = cx.nodes(cluster).filter(|other| *other != node);
        let finding =
            match std::iter::once(node).chain(others).find_map(|other| Some((other, effective(other)?))) {
                Some((other, id)) if other == node => formatted_twice(node, id),
                Some((other, id)) => rejected(cx, node, other, id),
                None => empty(node),
            };
        out.push(set(
            &[node],
            with_misnamed(node, finding).label(format!("{name} is not set")).node(node).key("cluster.id"),
        ));
    }

    let random = lacking(MissingId::Random);
    let voters = || random.iter().filter_map(|node| node.voters()).map(|(_, voters)| voters);
    let is_sure = cluster.nodes.len() > 1 || voters().any(|voters| voters.len() > 1);
    let several = is_sure || voters().any(|voters| voters.may_have_more);
    if !several || !cluster.ids.is_empty() {
        return;
    }

    let Some(first) = random.first() else { return };
    let variable = variable(first);
    let message = format!(
        "no cluster id is set for {}: the image generates a random one for each node, and the nodes reject each other",
        join_nodes(random.iter())
    );
    let advice = copy_from_others(cx, &random).unwrap_or_else(|| {
        format!("Generate an id with `kafka-storage.sh random-uuid`, and set {variable} to it on every node.")
    });
    let mut finding = Finding::new(Code::KL131, first.anchor, message)
        .label(format!("{variable} is not set"))
        .help(format!(
            "Nodes with different cluster ids cannot form a cluster (INCONSISTENT_CLUSTER_ID), and each \
             node keeps the id that it first started with. {advice}"
        ))
        .precaution(OTHER_CLUSTER_ID)
        .key("cluster.id");
    // An unknown list of voters may have only this node.
    if !is_sure {
        finding = finding.severity(Severity::Info);
    }
    for node in &random {
        finding = finding.node(node);
        if !std::ptr::eq(*node, *first) {
            finding = finding.related(node.anchor, format!("not set on {node} either"));
        }
    }
    out.push(set(&random, finding));
}

/// Kafka 4.1.0 and 4.2.0 format their directories with an empty id, and start.
fn empty(node: &Node) -> Finding {
    let name = variable(node);
    let (severity, older) = match node.versions.is_subset_of(VersionSet::since((4, 1, 0))) {
        true => (Severity::Info, ""),
        false => (
            Severity::Warning,
            "Confluent's images up to 8.0 do not start without it, and later ones use an empty id. ",
        ),
    };
    Finding::new(Code::KL131, node.anchor, format!("{node} does not set {name}, so its cluster id is empty"))
        .severity(severity)
        .effect(Effect::Misbehaves, None)
        .help(format!(
            "{older}With an empty id, Kafka cannot tell this cluster apart from another one that has no \
             id. Before you first start the cluster, generate an id with `kafka-storage random-uuid`, and \
             set {name} to it on every node."
        ))
}

/// Does its command launch Kafka without the script of Confluent's image that formats?
fn skips_format(cx: &OneCluster<'_>, node: &Node) -> bool {
    let runs = |script: &str| cx.process_of(node).is_some_and(|process| process.actions().mentions(script));
    runs("docker/launch") && !runs("docker/ensure") && !runs("docker/run")
}

fn formatted_twice(node: &Node, id: &NodeClusterId) -> Finding {
    let name = variable(node);
    Finding::new(
        Code::KL131,
        node.anchor,
        format!("{node} does not set {name}, and its image ignores the id in your format command"),
    )
    .related(id.span, "not the id that the image uses")
    .effect(Effect::RefusesStart, Some(RefusedBy::Image))
    .help(format!(
        "The image also formats the directories, with an id of its own, so the container stops: the ids \
            differ. Set {name}, and remove your own format command."
    ))
}

fn rejected(cx: &OneCluster<'_>, node: &Node, other: &Node, id: &NodeClusterId) -> Finding {
    let name = variable(node);
    let advice =
        copy_from_others(cx, &[node]).unwrap_or_else(|| format!("Set {name} to the same id on every node."));
    Finding::new(Code::KL131, node.anchor, format!("{node} does not set {name}, but {other} does"))
        .related(id.span, format!("the id of {other}"))
        .help(format!(
            "The node either fails to start, or gets an empty cluster id that the other nodes reject \
             (INCONSISTENT_CLUSTER_ID). {advice}"
        ))
}

/// Says to give the `lacking` nodes the id of the others. `None` if no other node has one, so that a new id does no harm.
fn copy_from_others(cx: &OneCluster<'_>, lacking: &[&Node]) -> Option<String> {
    let has_id = |node: &&Node| effective(node).is_some_and(|id| !matches!(id.value, IdValue::Random));
    let others = Vec::from_iter(cx.members().filter(|node| !lacking.contains(node)).filter(has_id));
    let (name, targets) = (variable(lacking.first()?), join_nodes(lacking.iter()));
    let has = if others.len() == 1 { "has" } else { "have" };

    match id_for(cx) {
        _ if others.is_empty() => None,
        Some(id) => Some(format!("Set {name} on {targets} to {id}, which {} {has}.", join_nodes(others))),
        None => Some(format!("Set {name} on {targets} to the id that the other nodes have.")),
    }
}

/// Points at an id in the variable of another image.
fn with_misnamed(node: &Node, finding: Finding) -> Finding {
    let others = cluster_id::MISTAKEN_VARIABLES.iter().filter_map(|name| node.variable(name));
    others.fold(finding, |finding, (name, _)| {
        finding.related_text(name, format!("the image does not read the id from {name}"))
    })
}

/// The id that all other nodes have, or else one made from the files: always the same for them, and another one for other files. `None` if
/// the cluster may have an id that the files do not show.
fn id_for(cx: &OneCluster<'_>) -> Option<String> {
    let nodes = || cx.members();
    let is_settled = nodes()
        .any(|node| effective(node).is_some_and(|id| node.is_controller() || id.source == IdSource::Meta));
    let may_have_data = |node: &Node| cx.process_of(node).is_none_or(|process| !process.mounts.is_empty());
    let is_hidden =
        !cx.cluster.is_complete || nodes().any(|node| effective(node).is_none() && may_have_data(node));
    if is_hidden && !is_settled {
        return None;
    }

    let mut ids = nodes().filter_map(effective).chain(&cx.cluster.ids).map(|id| match &id.value {
        IdValue::Known(text) => text.known_str().map(str::trim).filter(|id| !id.is_empty()),
        _ => None,
    });
    let Some(first) = ids.next() else {
        let files = nodes().flat_map(|node| &node.files);
        return Some(cluster_id::derive_from(files.map(|file| cx.sources.file(*file).bytes())));
    };
    if ids.all(|id| id == first) { first.map(str::to_owned) } else { None }
}

/// The variable from which its image reads the id.
pub(super) fn variable(node: &Node) -> &'static str {
    node.image.facts.cluster_id_variable(node.versions)
}
