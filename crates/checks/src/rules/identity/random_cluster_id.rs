//! KL133: format commands that each generate a new cluster id.

use super::generated_ids::HELP;
use crate::base::advice::existing_data::OTHER_CLUSTER_ID;
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::cluster_id::{IdValue, NodeClusterId};
use kraftlint_knowledge::script::FormatCall;

pub(super) fn check(cx: &OneCluster<'_>) -> Option<Finding> {
    in_own_commands(cx).or_else(|| in_shared_script(cx))
}

/// One script for several nodes. That it is run for each of them is an assumption.
fn in_shared_script(cx: &OneCluster<'_>) -> Option<Finding> {
    let nodes = Vec::from_iter(cx.members().filter(|node| node.machine_setup.random_id.is_some()));
    let [first, _, ..] = nodes.as_slice() else { return None };

    let message = "each node that this script formats gets its own random cluster id";
    let drawn = first.machine_setup.random_id.as_ref()?;
    let mut finding = Finding::new(Code::KL133, drawn.place, message)
        .label("generates a new id on each run")
        .help(HELP)
        .precaution(OTHER_CLUSTER_ID)
        .severity(Severity::Warning)
        .key("cluster.id");
    if let Some(word) = &drawn.limiting_path_word {
        finding = finding.assuming(format!(
            "each host runs the script, although \"{word}\" in its path suggests otherwise"
        ));
        if drawn.is_standalone {
            finding = finding.severity(Severity::Info);
            finding.assessment.is_guessed = true;
        }
    }
    Some(nodes.iter().fold(finding, |finding, node| finding.node(node)))
}

fn in_own_commands(cx: &OneCluster<'_>) -> Option<Finding> {
    let cluster = cx.cluster;
    let is_random = |id: &&NodeClusterId| matches!(id.value, IdValue::Random);
    let mut random: Vec<(Option<&Node>, Span)> = Vec::new();
    for node in cx.nodes(cluster) {
        // Whichever branch formats it, a node has one id.
        random.extend(node.cluster_ids.iter().find(is_random).map(|id| (Some(node), id.span)));
    }
    random.extend(cluster.ids.iter().filter(is_random).map(|id| (None, id.span)));
    let (node, span) = random.first().copied()?;
    // A variable that holds a random id and is used for all nodes is one id.
    let mut places: Vec<Span> = random.iter().map(|r| r.1).collect();
    places.order();
    places.dedup();
    let own_each =
        random.iter().filter(|(n, _)| n.is_some_and(|n| n.process.is_some() || n.host.is_some())).count();
    let folder = |place: &Span| path::parent(cx.sources.name(place.file));
    // With a single node, the scripts in two folders are alternatives. So are any two for a container.
    let is_container = cx.members().all(|node| node.process.is_some());
    let has_choice = cluster.nodes.len() == 1
        && places
            .windows(2)
            .all(|pair| matches!(pair, [a, b] if folder(a) != folder(b) || is_container && a.file != b.file));
    let is_alone = || cx.nodes(cluster).all(|node| node.voters().is_none_or(|(_, voters)| voters.len() < 2));
    let is_repeated = node.is_some_and(|node| {
        cx.model.instance_count(node).is_some_and(|copies| copies > 1)
            || node.is_template_for_all_voters() && node.anchor.file == span.file
    });
    let mut formats = cx.nodes(cluster).flat_map(|node| &node.format_calls).chain(&cluster.formats);
    let is_in_loop = formats.any(|format| format.repeats_with_random_id) && !is_alone();
    if is_in_loop || places.len() > 1 && !(has_choice && is_alone()) || own_each > 1 || is_repeated {
        let message = "several nodes are each formatted with their own random cluster id";
        let mut finding = Finding::new(Code::KL133, span, message)
            .label("generates a new id on each run")
            .help(HELP)
            .precaution(OTHER_CLUSTER_ID)
            .key("cluster.id");
        for (node, span) in &random {
            finding = finding.related(*span, "another random id");
            if let Some(node) = node {
                finding = finding.node(node);
            }
        }
        return Some(finding);
    }
    // Most conditions are there to format only once.
    let may_pass = |format: &FormatCall| format.mentions_meta_properties || format.is_optional;
    let formats_again = |n: &&Node| !n.format_calls.iter().any(may_pass) && keeps_data(cx, n);
    let node = node.filter(formats_again)?;
    let message =
        format!("{node} gets a new random cluster id every time it starts, but keeps its data directory");
    let finding = Finding::new(Code::KL133, span, message)
        .label("generates a new id on each run")
        .help(
            "On the first restart, the new id does not match the one in the data directory, so kafka-storage \
         format fails. Use a fixed id and --ignore-formatted. If the directory is already formatted, take \
         the id from its meta.properties; otherwise generate one with kafka-storage random-uuid.",
        )
        .key("cluster.id")
        .effect(Effect::RefusesStart, Some(RefusedBy::Format));
    refusal(node, VersionSet::since((3, 7, 0)), RefusedBy::Format, finding)
}

/// Whether the node keeps its data on a mount that outlives the container.
fn keeps_data(cx: &Context<'_>, node: &Node) -> bool {
    let Some(process) = cx.process_of(node) else { return false };
    let Some(dirs) = node.lookup("log.dirs").known().or_else(|| node.lookup("log.dir").known()) else {
        return false;
    };
    dirs.split(',').any(|dir| process.has_named_mount(dir.trim()))
}
