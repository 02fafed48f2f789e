//! KL126, KL127, KL128: whether the format commands and images of a cluster give it one set of initial voters.
//!
//! Source: booted clusters of 3.9.0, 3.9.2, 4.1.0 and 4.3.1; the entrypoints of the images.

mod drawn;
mod lists;

use std::sync::LazyLock;

use crate::base::advice::existing_data::OLD_FIRST_VOTERS;
use crate::base::lookups::dynamic_quorum::image_needs_voters;
use crate::base::lookups::formats;
use crate::base::lookups::formats::has_open_choice;
use crate::base::prelude::*;
use kraftlint_knowledge::script::FormatCall;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let cluster = cx.cluster;
    let controllers: Vec<&Node> = cx.nodes(cluster).filter(|n| n.is_controller()).collect();
    let mut found = Vec::new();
    for node in &controllers {
        found.extend(never_formatted(node));
        found.extend(static_voters(node, controllers.len()));
    }
    found.extend(by_debezium(&controllers));
    let dynamic: Vec<&Node> =
        controllers.iter().copied().filter(|n| n.has_static_voters() == Some(false)).collect();
    found.extend(separate(cx, &dynamic));
    // Beside controllers that are formatted with static voters, a first voter would start a second quorum: see KL122.
    // A controller whose kind of quorum is unknown may be the first voter.
    let is_no_voter = |node: &&Node| match node.has_static_voters() {
        Some(true) => node.likely_formats().iter().all(|f| f.no_initial_controllers.is_some()),
        Some(false) => true,
        None => false,
    };
    if controllers.iter().all(is_no_voter) {
        found.extend(no_voter(cx, &dynamic));
    }
    out.extend(formats::name_assumption(cx.model, found));
}

/// KL128: from 3.2 on, debezium/kafka formats each container with --standalone (debezium/container-images `kafka/3.2`).
fn by_debezium(controllers: &[&Node]) -> Option<Finding> {
    let is_standalone = |n: &&&Node| {
        n.image.family() == Family::Debezium
            && n.versions.is_subset_of(VersionSet::since((4, 0, 0)))
            && n.entrypoint.as_ref().is_some_and(|e| e.is_unmodified)
    };
    let alone: Vec<&Node> = controllers.iter().filter(is_standalone).copied().collect();
    let [first, _, ..] = alone.as_slice() else { return None };
    let message =
        format!("{} are each formatted as the only voter of their own quorum", join_nodes(alone.iter()));
    let mut finding = Finding::new(Code::KL128, first.anchor, message)
        .label("the image formats with --standalone")
        .help(
            "From 3.2 on, debezium/kafka is meant for a single controller, and the nodes never find each \
             other. Use apache/kafka for several controllers, or run only one.",
        )
        .severity(Severity::Warning)
        .key("controller.quorum.voters");
    for node in &alone {
        finding.add_node(node.node_ref);
    }
    Some(finding)
}

/// The releases that support dynamic quorums.
fn dynamic_releases() -> VersionSet {
    VersionSet::since((3, 9, 0))
}

/// The releases that accept static and initial voters together (KAFKA-19719).
fn careless_releases() -> VersionSet {
    static RELEASES: LazyLock<VersionSet> = LazyLock::new(|| {
        let releases = ["3.9.0", "3.9.1", "4.0.0", "4.0.1", "4.1.0"];
        releases.iter().fold(VersionSet::NONE, |all, r| all.or(VersionSet::parse(r)))
    });
    *RELEASES
}

/// KL126: the entrypoint formats without any initial voters.
fn never_formatted(node: &Node) -> Option<Finding> {
    if node.entrypoint.is_none() || !image_needs_voters(node) || node.has_static_voters() != Some(false) {
        return None;
    }
    let servers = node.settings.get("controller.quorum.bootstrap.servers")?;
    let message = format!("{node} is a controller of a dynamic quorum, which its image cannot format");
    let finding = Finding::at(Code::KL126, servers.place(), message)
        .label("makes the quorum dynamic")
        .help(
            "The entrypoint runs kafka-storage format without --standalone, --initial-controllers or --no-initial-controllers, and \
             the tool refuses to format a controller that way. Replace this setting with controller.quorum.voters on every node, \
             or start the container with your own command that formats with one of these options. \
             If the cluster has data, keep the kind of quorum that it was formatted with.",
        )
        .key(servers.key());
    refusal(node, dynamic_releases(), RefusedBy::Format, finding)
}

/// KL127: some releases accept this, then follow the initial voters and ignore the static ones.
fn static_voters(node: &Node, controllers: usize) -> Option<Finding> {
    if node.has_static_voters() != Some(true)
        || !node.versions.is_subset_of(careless_releases())
        || has_open_choice(node)
    {
        return None;
    }
    let (setting, voters) = node.voters()?;
    let several = controllers > 1 || voters.len() > 1;
    let standalone = node.likely_formats().iter().find_map(|f| f.standalone);
    let initial = node.likely_formats().iter().find_map(|f| f.initial_controllers.as_ref());
    let (span, message) = match (standalone, initial) {
        (Some(span), _) if several => {
            (span, format!("{node} becomes its own one-node cluster: --standalone makes it the only voter"))
        }
        (Some(span), _) => (span, format!("{node} has static voters, but is formatted for a dynamic quorum")),
        (None, initial) => {
            (initial?.place(), format!("{node} has static voters, but is formatted for a dynamic quorum"))
        }
    };
    let finding = Finding::new(Code::KL127, span, message)
        .label("this release silently accepts it")
        .related_value(setting.place(), "the static voters, which Kafka then ignores")
        .help(
            "Nodes that are each formatted with --standalone look healthy, but are separate clusters whose \
             data diverge. Format an empty directory without --standalone and --initial-controllers, or, for \
             a dynamic quorum, replace controller.quorum.voters with controller.quorum.bootstrap.servers.",
        )
        .node(node)
        .key("controller.quorum.voters");
    Some(if standalone.is_some() && several {
        finding.effect(Effect::DataAtRisk, None).harm(ClusterHarm::SplitsQuorum)
    } else {
        finding.severity(Severity::Info).effect(Effect::Misbehaves, None)
    })
}

/// Whether the node may run a release with dynamic quorums.
fn runs_dynamic(node: &Node) -> bool {
    node.versions.intersects(dynamic_releases())
}

/// KL128.
fn separate(cx: &OneCluster<'_>, nodes: &[&Node]) -> Option<Finding> {
    let alone: Vec<(&Node, Span)> = nodes
        .iter()
        .filter(|n| runs_dynamic(n) && !has_open_choice(n))
        .filter_map(|n| Some((*n, n.likely_formats().iter().find_map(|f| f.standalone)?)))
        .collect();
    if let [(first, span), _, ..] = alone.as_slice() {
        let message = format!(
            "{} are each formatted as the only voter of their own quorum",
            join_nodes(alone.iter().map(|(n, _)| n))
        );
        let finding = Finding::new(Code::KL128, *span, message)
        .label("--standalone makes a one-node quorum")
        .help(
            "Each node leads its own quorum: all look healthy, but their topics and data diverge. Format only one controller with \
             --standalone and the others with --no-initial-controllers, each in an empty directory.",
        )
        .advise(KafkaTools::of_cluster(cx, first).run_after("Once each of the others has caught up,", AdminTask::AddController));
        return Some(spread(finding, alone.iter().map(|(n, s)| (*n, *s, "another one-node quorum"))));
    }
    let lists: Vec<(&Node, &kraftlint_reading::text::Text)> = nodes
        .iter()
        .filter(|n| runs_dynamic(n))
        .filter_map(|n| Some((*n, n.likely_formats().iter().find_map(|f| f.initial_controllers.as_ref())?)))
        .collect();
    if let [(node, span)] = alone.as_slice()
        && let Some((other, list)) = lists.iter().find(|(other, _)| other != node && !has_open_choice(other))
    {
        return Some(beside_standalone((node, *span), (other, list)));
    }
    let founders = Vec::from_iter(lists.iter().map(|(node, _)| *node));
    lists::differ(cx, &lists).or_else(|| drawn::directory_ids(&founders))
}

fn beside_standalone((node, span): (&Node, Span), (other, list): (&Node, &Text)) -> Finding {
    let message =
        format!("{node} is formatted as the only voter, but {other} with a list of initial controllers");
    let finding = Finding::new(Code::KL128, span, message)
        .label("--standalone makes a one-node quorum")
        .help("The node forms its own quorum, whose topics and data diverge from those of the others.")
        .advise("Format each listed controller with the same --initial-controllers, in an empty directory.");
    spread(finding.node(node), [(other, list.place(), "the voters of the others")].into_iter())
}

/// Adds the nodes and the places where their quorums come from.
fn spread<'n>(finding: Finding, places: impl Iterator<Item = (&'n Node, Span, &'static str)>) -> Finding {
    let finding = finding.key("controller.quorum.bootstrap.servers");
    places.fold(finding, |finding, (node, span, message)| finding.node(node).related(span, message))
}

/// KL126: every controller waits to be added, but no voter exists that could add it.
fn no_voter(cx: &OneCluster<'_>, nodes: &[&Node]) -> Option<Finding> {
    let first = nodes.first()?;
    let waits = |f: &FormatCall| f.no_initial_controllers.is_some();
    let all = nodes.iter().all(|n| {
        !n.likely_formats().is_empty()
            && n.likely_formats().iter().all(waits)
            && n.versions.is_subset_of(dynamic_releases())
    });
    if !all || !(cx.cluster.is_complete || cx.cluster.is_declared) {
        return None;
    }
    let span = first.likely_formats().first()?.no_initial_controllers?;
    let message = format!(
        "the quorum has no initial voter, because every controller waits to be added: {}",
        join_nodes(nodes.iter())
    );
    let finding = Finding::new(Code::KL126, span, message)
        .label("formatted without a voter")
        .help(
            "Without a voter, no controller can become leader, and the brokers shut down. Format the first \
         controller with --standalone, or all of them with the same --initial-controllers list, each in an \
         empty directory.",
        )
        .key("controller.quorum.bootstrap.servers")
        .precaution(OLD_FIRST_VOTERS)
        .harm(ClusterHarm::NoLeader)
        .effect(Effect::CannotJoin, None);
    Some(nodes.iter().fold(finding, |f, n| f.node(n)))
}
