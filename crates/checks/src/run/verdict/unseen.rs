//! What the files leave open about a cluster that no finding speaks against.

use super::roster::{Roster, may_be_broker};
use super::wiring::{State, Wire};
use crate::base::lookups::{formats, founders};
use crate::base::prelude::*;
use crate::base::report::{Answer, FoundingCheck, Status};
use crate::base::wording::supply::is_left_to_operator;
use crate::rules::startup::values::shows_all_settings;
use crate::run::report::outside::depends_on_more;
use knowledge::image::Formatting;
use knowledge::script::Format;
use model::is_finished;
use model::links::runs;
use model::quorum::has_static_voters;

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
pub(super) fn step(roster: &Roster<'_>, answers: &[Answer]) -> Option<String> {
    if roster.uses_zookeeper() {
        return Some("its brokers use ZooKeeper, which is not checked".to_owned());
    }

    if let Some(node) = needed_without_replicas(roster) {
        return Some(format!("no pod or container runs for {node}, because it has 0 replicas"));
    }

    let hidden = roster.nodes.iter().filter(|node| has_hidden_settings(roster.cx.model, node));
    let hidden = distinct(hidden.map(ToString::to_string));
    if !hidden.is_empty() {
        return Some(format!("the files do not show all settings of {}", join_names(&hidden)));
    }
    if !roster.cluster.complete && !roster.cluster.declared {
        return Some("not all of its nodes are here".to_owned());
    }
    if !roster.nodes.iter().any(|node| may_be_broker(node)) {
        return Some("no broker is in these files".to_owned());
    }

    let unclear = roster.wiring.listed.iter().filter(|wire| is_in_the_way(roster, wire));
    let blocked = roster.wiring.to_controllers.iter().filter(|wire| is_blocked(wire));
    let is_by_operator = |wire: &Wire| {
        roster.get(wire.from).is_some_and(|node| KEYS.iter().all(|key| is_left_to_operator(node, key)))
    };
    if let Some(wire) = unclear.chain(blocked).find(|wire| !is_by_operator(wire)) {
        let to = wire.to.and_then(|at| roster.get(at)).map_or("each controller".to_owned(), Node::to_string);
        return Some(format!("the files do not show a way to the controller listener of {to}"));
    }

    let needed = [FoundingCheck::NodeIds, FoundingCheck::Voters, FoundingCheck::ControllerListener];
    needed.into_iter().find_map(|check| open(answers, check)).map(|answer| answer.marked_reason.clone())
}

/// A node that is scaled to zero, although no other takes its place as a voter or as a broker.
fn needed_without_replicas<'m>(roster: &Roster<'m>) -> Option<&'m Node> {
    let (running, parked): (Vec<&Node>, Vec<&Node>) =
        roster.nodes.iter().partition(|node| runs(roster.cx.model, node));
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
pub(super) fn conditions(roster: &Roster<'_>, answers: &[Answer]) -> Vec<&'static str> {
    let mut conditions = Vec::new();
    if open(answers, FoundingCheck::ClusterId).is_some() {
        conditions.push("all nodes were formatted with one id");
    }
    conditions.extend(founding(roster));
    if open(answers, FoundingCheck::ControllerPort).is_some() {
        conditions.push("the controller port is open to all nodes");
    }
    if roster.nodes.iter().any(|node| depends_on_more(node)) {
        conditions.push("its key stores, logins and plugins work");
    }

    let mut brokers = roster.nodes.iter().filter(|node| node.is_broker());
    if brokers.clone().any(|broker| !is_known_to_answer(roster, broker)) {
        conditions.push("the advertised addresses lead to the brokers");
    }
    if brokers.any(|broker| FACTORS.iter().any(|key| has_hole(broker, key))) {
        conditions.push("it has enough brokers for its replication factors");
    }
    conditions
}

/// How a dynamic quorum must have been formatted, if no command, image or operator here makes a voter.
fn founding(roster: &Roster<'_>) -> Option<&'static str> {
    let is_open = |node: &Node| {
        has_static_voters(node) == Some(false)
            && (node.entry.is_none() || image_facts(node).formatting == Formatting::Plain)
            && !is_left_to_operator(node, "cluster.id")
            && !formats::likely(roster.cx.model, node).iter().any(Format::makes_voters)
    };
    if !roster.controllers().all(is_open) {
        return None;
    }
    Some(match roster.controllers().count() {
        1 => "its controller was formatted with --standalone",
        _ => {
            "one controller was formatted with --standalone, or the first voters with one --initial-controllers list"
        }
    })
}

fn open(answers: &[Answer], check: FoundingCheck) -> Option<&Answer> {
    answers.iter().find(|answer| answer.check == check && answer.status == Status::Unknown)
}

/// A founder needs no bootstrap servers.
fn is_in_the_way(roster: &Roster<'_>, listed: &Wire) -> bool {
    match listed.state {
        State::Open | State::Likely => false,
        State::Unknown | State::Suspect => true,
        State::Blocked => {
            roster.get(listed.from).and_then(|node| founders::is_founder(roster.cx.model, node)) != Some(true)
        }
    }
}

fn is_blocked(wire: &Wire) -> bool {
    matches!(wire.state, State::Suspect | State::Blocked)
}

fn is_known_to_answer(roster: &Roster<'_>, broker: &Node) -> bool {
    is_left_to_operator(broker, "advertised.listeners")
        || roster
            .wiring
            .to_broker(broker)
            .map_or(!has_hole(broker, "advertised.listeners"), |wire| wire.state == State::Open)
}

fn has_hole(node: &Node, key: &str) -> bool {
    node.settings.get(key).is_some_and(|setting| setting.value.known().is_none())
}

fn has_hidden_settings(model: &Model, node: &Node) -> bool {
    let is_built = model.process_of(node).is_some_and(|process| process.build.is_some());
    let is_hidden = |key: &&str| match node.lookup(key) {
        _ if is_left_to_operator(node, key) => false,
        Lookup::Set(setting) => setting.value.known().is_none(),
        // A private image may set variables that its script reads.
        _ if is_built && shows_all_settings(node) => false,
        _ => !node.is_complete() && !is_finished(model, node),
    };
    let lacks_id = node.id().is_none() && !is_left_to_operator(node, "node.id");
    node.roles().is_none() || lacks_id || KEYS.iter().any(is_hidden)
}
