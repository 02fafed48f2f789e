//! What the files leave open about a cluster that no finding speaks against.

use super::link_summary::{LinkState, SummarisedLink};
use super::roster::{ClusterRoster, may_be_broker};
use crate::base::founding_rule::{SERVERS, VOTERS};
use crate::base::lookups::founders;
use crate::base::prelude::*;
use crate::base::report::{Answer, FateReason, FoundingCheck, Status};
use crate::base::wording::gap_kinds::{self, is_left_to_operator};
use crate::rules::startup::values::shows_all_settings;
use crate::run::report::outside_requirements::{self, OutsideRequirement};
use crate::run::what_if::assumed_images::assumed_image;
use kraftlint_knowledge::image::EntrypointFormatting;
use kraftlint_knowledge::script::FormatCall;
use kraftlint_model::BuildSource;

/// Whether a node finds its quorum depends on these.
const KEYS: [&str; 4] = [
    "controller.quorum.voters",
    "controller.quorum.bootstrap.servers",
    "controller.listener.names",
    "listeners",
];

/// Whether a message can be written and read depends on these.
const FACTORS: [&str; 2] = ["offsets.topic.replication.factor", "default.replication.factor"];

/// Why a step cannot be worked out.
pub(super) fn step(roster: &ClusterRoster<'_>, answers: &[Answer]) -> Option<FateReason> {
    let (cx, first) = (roster.cx, *roster.nodes.first()?);
    let gap = |what, place, kind| FateReason::Gap {
        what,
        place: cx.sources.origin(place),
        kind: gap_kinds::at(cx, place, kind),
    };
    // An answer that is not known says more exactly what is missing.
    let mut of_quorum = answers.iter().filter(|one| one.status == Status::Unknown && !one.waits_for_fix);
    let is_answered =
        of_quorum.any(|one| !matches!(one.check, FoundingCheck::ClusterId | FoundingCheck::MessageSizes));
    let shared_gap =
        |what, place, kind| Some(if is_answered { FateReason::Brief(what) } else { gap(what, place, kind) });

    if let Some(node) = needed_without_replicas(roster) {
        let what = format!("{node} has 0 replicas, so no pod or container runs for it");
        return Some(gap(what, node.anchor, GapKind::ZeroReplicas));
    }

    let lacks_mode = roster.uses_zookeeper();
    let hidden =
        Vec::from_iter(roster.nodes.iter().filter(|node| lacks_mode || has_hidden_settings(cx.model, node)));
    if let Some(node) = hidden.first() {
        let names = distinct(hidden.iter().map(ToString::to_string));
        let whose = match names.len() {
            0..=3 => join_names(&names),
            many => format!("{many} nodes"),
        };
        let (why, place, kind) = first_hidden(cx, node);
        return shared_gap(format!("some settings are not known for {whose}: {why}"), place, kind);
    }
    if !roster.cluster.is_complete && !roster.cluster.is_declared {
        return shared_gap(
            "some controllers are not in these files".to_owned(),
            first.anchor,
            GapKind::MissingNodes,
        );
    }
    if !roster.nodes.iter().any(|node| may_be_broker(node)) {
        return Some(gap(
            "these files have controllers, but no broker".to_owned(),
            first.anchor,
            GapKind::MissingNodes,
        ));
    }

    let unclear = roster.wiring.listed.iter().filter(|wire| is_in_the_way(roster, wire));
    let blocked = roster.wiring.to_controllers.iter().filter(|wire| is_blocked(wire));
    let is_by_operator = |wire: &SummarisedLink| {
        roster.get(wire.from).is_some_and(|node| KEYS.iter().all(|key| is_left_to_operator(node, key)))
    };
    if let Some(wire) = unclear.chain(blocked).find(|wire| !is_by_operator(wire)) {
        let to = wire.to.and_then(|at| roster.get(at));
        let name = to.map_or("each controller".to_owned(), Node::to_string);
        let what = format!("the files do not show how the nodes reach the controller listener of {name}");
        return shared_gap(what, to.unwrap_or(first).anchor, GapKind::UnknownRoute);
    }

    let needed = [FoundingCheck::NodeIds, FoundingCheck::Voters, FoundingCheck::ControllerListener];
    needed
        .into_iter()
        .find_map(|check| open(answers, check))
        .map(|answer| FateReason::Brief(answer.marked_reason.clone()))
}

/// The first gap of a node with hidden settings: its reason, its place and its kind.
fn first_hidden(cx: &Context<'_>, node: &Node) -> (String, Span, GapKind) {
    for setting in KEYS.iter().chain(&["node.id", "process.roles"]).filter_map(|key| node.settings.get(key)) {
        if let Some(hole) = gap_kinds::holes(&setting.value).next() {
            return (
                format!("a part of {} is only filled in at deployment", setting.key()),
                hole,
                gap_kinds::value(cx, node, setting),
            );
        }
    }
    if let Some(mount) = gap_kinds::missing_mount(cx, node) {
        return (mount.reason.clone(), mount.span, gap_kinds::of_gap(&mount));
    }
    let gap = node.settings_gap.as_ref().map(|gap| gap.span).or(node.unknown_image_span);
    (
        "the server.properties that Kafka starts with is not in these files".to_owned(),
        gap.unwrap_or(node.anchor),
        gap_kinds::settings(cx, node),
    )
}

/// A node that is scaled to zero, although no other takes its place as a voter or as a broker.
fn needed_without_replicas<'m>(roster: &ClusterRoster<'m>) -> Option<&'m Node> {
    let (running, parked): (Vec<&Node>, Vec<&Node>) =
        roster.nodes.iter().partition(|node| roster.cx.model.has_replicas(node));
    if parked.is_empty() {
        return None;
    }

    let lacks_broker = !running.iter().any(|node| may_be_broker(node));
    let controllers = roster.count(running.into_iter().filter(|node| node.is_controller()));
    let lacks_voter = controllers < roster.voters().unwrap_or(1);
    parked
        .into_iter()
        .find(|node| (lacks_broker && may_be_broker(node)) || (lacks_voter && node.is_controller()))
}

/// What must also be true, and is usually in no file.
pub(super) fn conditions(roster: &ClusterRoster<'_>, answers: &[Answer]) -> Vec<&'static str> {
    let mut conditions = distinct(roster.nodes.iter().filter_map(|node| assumed_image(node)));
    let mut processes = roster.nodes.iter().filter_map(|node| roster.cx.model.process_of(node));
    if processes.any(|process| process.build_source == BuildSource::Guessed) {
        conditions.push("the image is built from the Dockerfile that copies the property files");
    }
    if roster.nodes.iter().any(|node| has_value_of_example(roster.cx.model, node)) {
        conditions.push("the missing .env has the same values as its example");
    }
    if roster.nodes.iter().any(|node| node.has_guarded_start) {
        conditions.push("the condition that guards the start script is true");
    }
    if open(answers, FoundingCheck::ClusterId).is_some() {
        conditions.push("all nodes are formatted with the same cluster id");
    }
    conditions.extend(founding(roster));
    if open(answers, FoundingCheck::ControllerPort).is_some() {
        conditions.push("the controller port is open to all nodes");
    }
    if roster.controllers().any(|node| has_voters_below_ordinary_service(roster.cx.model, node)) {
        conditions.push(
            "the DNS of Kubernetes has pod names below a Service that is not headless, as CoreDNS does",
        );
    }

    let mut brokers = roster.nodes.iter().filter(|node| node.is_broker());
    if brokers.clone().any(|broker| !is_known_to_answer(roster, broker)) {
        conditions.push("the brokers can be reached at their advertised addresses");
    }
    if brokers.any(|broker| FACTORS.iter().any(|key| has_hole(broker, key))) {
        conditions.push(
            "the replication factors (which are not in these files) do not exceed the number of brokers",
        );
    }
    conditions
}

fn has_voters_below_ordinary_service(model: &Model, node: &Node) -> bool {
    let Some((_, voters)) = node.voters().filter(|(_, voters)| voters.len() > 1) else { return false };
    voters
        .iter()
        .filter_map(|voter| voter.host())
        .any(|host| model.non_headless_service_in(node, host).is_some())
}

fn has_value_of_example(model: &Model, node: &Node) -> bool {
    let examples = &model.compose.dotenv_examples;
    let Some(process) = model.process_of(node).filter(|_| !examples.is_empty()) else { return false };
    let settings = node.settings.iter().map(|setting| &setting.value);
    let texts = settings.chain(process.variable_values()).chain(&process.image);
    texts.flat_map(|text| text.slice().spans()).any(|place| examples.contains(&place.file))
}

/// What the nodes need from outside the files, each with a setting that shows it.
pub(super) fn needs(roster: &ClusterRoster<'_>) -> Vec<(&'static str, Span)> {
    let mut all = Vec::new();
    for node in &roster.nodes {
        for need in distinct(outside_requirements::needs(node)) {
            let what = match need {
                OutsideRequirement::StrimziCertificates => continue,
                OutsideRequirement::Certificates => "TLS certificates",
                OutsideRequirement::Logins => "SASL credentials",
                OutsideRequirement::Plugins => "plugins",
            };
            if all.iter().all(|(known, _)| *known != what) {
                all.push((what, roster.cx.sources.origin(outside_requirements::place(node, need))));
            }
        }
    }
    all.order_by_key(|(what, _)| *what);
    all
}

/// The places where the nodes use a variable that only an example of `.env` sets, each with the path of that example.
pub(super) fn set_in_examples(roster: &ClusterRoster<'_>) -> Vec<(Span, String)> {
    roster.nodes.iter().flat_map(|node| &node.variables_set_in_examples).cloned().collect()
}

/// How a dynamic quorum must have been formatted, if no command, image or operator here makes a voter.
fn founding(roster: &ClusterRoster<'_>) -> Option<&'static str> {
    let is_open = |node: &Node| {
        node.has_static_voters() == Some(false)
            && (node.entrypoint.is_none()
                || node.image.facts.formatting == EntrypointFormatting::ClusterIdOnly)
            && !is_left_to_operator(node, "cluster.id")
            && !node.likely_formats().iter().any(FormatCall::names_initial_voters)
    };
    if !roster.controllers().all(is_open) {
        return None;
    }
    Some(match roster.controllers().count() {
        1 => "the controller was formatted with --standalone",
        _ => {
            "one controller was formatted with --standalone, or the first voters all got the same --initial-controllers list"
        }
    })
}

fn open(answers: &[Answer], check: FoundingCheck) -> Option<&Answer> {
    answers.iter().find(|answer| answer.check == check && answer.status == Status::Unknown)
}

/// A founder needs no bootstrap servers.
fn is_in_the_way(roster: &ClusterRoster<'_>, listed: &SummarisedLink) -> bool {
    match listed.state {
        LinkState::Open | LinkState::Likely => false,
        LinkState::Unknown | LinkState::Suspect => true,
        LinkState::Blocked => roster.get(listed.from).and_then(founders::is_founder) != Some(true),
    }
}

fn is_blocked(wire: &SummarisedLink) -> bool {
    matches!(wire.state, LinkState::Suspect | LinkState::Blocked)
}

fn is_known_to_answer(roster: &ClusterRoster<'_>, broker: &Node) -> bool {
    is_left_to_operator(broker, "advertised.listeners")
        || roster
            .wiring
            .to_broker(broker)
            .map_or(!has_hole(broker, "advertised.listeners"), |wire| wire.state == LinkState::Open)
}

fn has_hole(node: &Node, key: &str) -> bool {
    node.settings.get(key).is_some_and(|setting| setting.value.known_str().is_none())
}

fn has_hidden_settings(model: &Model, node: &Node) -> bool {
    let is_built = model.process_of(node).is_some_and(|process| process.build.is_some());
    let is_hidden = |key: &&str| match node.lookup(key) {
        _ if is_left_to_operator(node, key) => false,
        SettingLookup::Set(setting) => setting.value.known_str().is_none(),
        // A private image may set variables that its script reads.
        _ if is_built && shows_all_settings(node) => false,
        // The other one of these two is set.
        _ if [VOTERS, SERVERS].contains(key) && assumed_image(node).is_some() => false,
        _ => !node.is_complete() && !node.is_completed_by_snapshot,
    };
    let lacks_id = node.id().is_none() && !is_left_to_operator(node, "node.id");
    node.roles().is_none() || lacks_id || KEYS.iter().any(is_hidden)
}
