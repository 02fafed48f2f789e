//! KL903: the state has the settings of some nodes, but not of all.

use crate::base::context::state::{OneState, RunningNode};
use crate::base::english::join_all;
use crate::base::prelude::*;

#[derive(Clone, Copy, PartialEq)]
enum Reason {
    Missing,
    /// Brokers do not list a dedicated controller.
    Controller,
    NotRecognised,
}

pub(crate) fn check(cx: &OneState<'_>, out: &mut Sink) {
    // Each output is optional.
    let Some(output) = cx.state.brokers.values().find(|broker| broker.lists_all_settings) else { return };

    for reason in [Reason::Missing, Reason::Controller, Reason::NotRecognised] {
        let members = cx.members.iter().filter(|member| why_not(cx, **member) == Some(reason));
        let nodes = Vec::from_iter(members.map(|member| member.new));
        if !nodes.is_empty() {
            out.push(finding(reason, &nodes, output.span));
        }
    }
}

fn why_not(cx: &OneState<'_>, member: RunningNode<'_>) -> Option<Reason> {
    let old = member.old?;
    if cx.broker(member).is_some_and(|broker| broker.lists_all_settings)
        || cx.model.instance_count(member.new) == Some(0)
    {
        return None;
    }
    if old.is_controller() && !old.is_broker() {
        return Some(Reason::Controller);
    }
    Some(if cx.real_id(member).is_some() { Reason::Missing } else { Reason::NotRecognised })
}

fn finding(reason: Reason, nodes: &[&Node], output: Span) -> Finding {
    let (why, advice) = match reason {
        Reason::Missing => (
            "they are missing from the saved state",
            "Save the output of kafka-configs again while all brokers are up, with --all and without \
             --entity-name. It omits brokers that are down.",
        ),
        Reason::Controller => (
            "brokers do not report a controller's settings",
            "Since Kafka 3.7, kafka-configs shows them with --bootstrap-controller and --entity-name.",
        ),
        Reason::NotRecognised => (
            "no broker in the saved state clearly matches",
            "A node is recognised by its advertised listeners, or by an id that no other node has. Supply \
             these values, and save the state while all brokers are up.",
        ),
    };

    let names = join_all(&Vec::from_iter(nodes.iter().map(ToString::to_string)));
    let message = format!("the settings of {names} were not compared: {why}");
    let problem = format!("some settings were not compared, because {why}");
    let finding = Finding::new(Code::KL903, output, message).label("only describes other nodes");
    let finding = finding.gap(GapKind::UnusableState { problem, advice }).key("state");

    // Without nodes, it is a gap in the whole run, which makes a plan uncertain.
    if reason != Reason::Controller {
        return finding;
    }
    // Older releases and operators leave no way to ask a controller.
    nodes.iter().copied().fold(finding.tolerated(), Finding::node)
}
