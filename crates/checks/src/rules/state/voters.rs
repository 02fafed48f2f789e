//! KL114, KL116: the voters of the running quorum are not the controllers in the files.

use super::values::in_state;
use crate::base::advice::existing_data::KEEP_VOTERS;
use crate::base::context::state::{OneState, RunningNode};
use crate::base::english::join_all;
use crate::base::prelude::*;
use crate::base::wording::generated::is_only_modelled;
use kraftlint_reading::state::{QuorumState, StateValue};

const VOTERS: &str = "controller.quorum.voters";

pub(super) fn check(cx: &OneState<'_>, out: &mut Sink) {
    let Some(quorum) = &cx.state.quorum else { return };
    out.extend(other_ids(cx, quorum));
    out.extend(other_port(cx, quorum));
    out.extend(without_vote(cx, quorum));
    out.extend(not_in_files(cx, quorum));
}

/// `the voters 1, 2 and 3`
fn describe<'i>(ids: impl IntoIterator<Item = &'i i32>) -> String {
    let ids = Vec::from_iter(ids.into_iter().map(i32::to_string));
    format!("the {} {}", if ids.len() == 1 { "voter" } else { "voters" }, join_all(&ids))
}

fn other_ids(cx: &OneState<'_>, quorum: &QuorumState) -> Option<Finding> {
    // KL956 judges a change away from the real voters.
    let differs = |node: &Node| node.voter_ids().is_some_and(|ids| !ids.iter().eq(quorum.voters.keys()));
    let wrong = cx.members.iter().filter(|member| member.old.is_some_and(differs) && differs(member.new));
    let nodes = Vec::from_iter(wrong.map(|member| member.new));

    let first = nodes.first()?;
    let message = format!(
        "the files list {}, but the running quorum has {}",
        describe(&first.voter_ids()?),
        describe(quorum.voters.keys())
    );
    let finding = Finding::at(Code::KL116, first.settings.get(VOTERS)?.place(), message)
        .severity(Severity::Warning)
        .label("in the files")
        .related(quorum.span, "in the running cluster")
        .key(VOTERS)
        .help("A node that starts with this list disagrees with the others about the majority.")
        .precaution(KEEP_VOTERS);
    Some(nodes.iter().copied().fold(finding, Finding::node))
}

/// The state has the addresses that the leader uses. Other nodes may have other ways to the same voters.
fn other_port(cx: &OneState<'_>, quorum: &QuorumState) -> Option<Finding> {
    let leader =
        *cx.members.iter().find(|member| quorum.leader.is_some() && member.new.id() == quorum.leader)?;
    let (setting, voters) = leader.new.voters()?;

    // KL940 compares the whole list.
    let has_list = cx.broker(leader).is_some_and(|broker| in_state(broker, leader.new, VOTERS).is_some());
    if has_list || is_only_modelled(cx, leader.new, Some(setting)) {
        return None;
    }

    let (voter, real) = voters.iter().find_map(|voter| Some((voter, moved(leader, voter.id?, quorum)?)))?;
    let (id, address) = (voter.id?, real.known()?);
    let message =
        format!("the files have the port {} for voter {id}, but it runs at {address}", voter.port()?);
    let finding = Finding::at(Code::KL116, voter.entry, message)
        .severity(Severity::Warning)
        .label("in the files")
        .related(real.span, "in the running cluster")
        .help("A node that starts with this list does not reach that controller.")
        .advise(
            "Use the port that the controller is running on, in the voter lists and in the listeners of that \
                 controller.",
        );
    Some(finding.node(leader.new).key(VOTERS))
}

/// The real address of a voter, if no revision has its port.
fn moved<'q>(leader: RunningNode<'_>, id: i32, quorum: &'q QuorumState) -> Option<&'q StateValue> {
    let addresses = &quorum.voters.get(&id)?.addresses;
    for node in leader.revisions() {
        let port = format!(":{}", node.voters()?.1.get(id)?.port()?);
        if addresses.iter().filter_map(StateValue::known).any(|address| address.ends_with(&port)) {
            return None;
        }
    }
    addresses.first()
}

fn is_dynamic_controller(node: &Node) -> bool {
    node.is_controller() && node.voters().is_none_or(|(_, voters)| voters.is_empty())
}

fn without_vote(cx: &OneState<'_>, quorum: &QuorumState) -> Option<Finding> {
    let observes = |node: &Node| {
        is_dynamic_controller(node) && node.id().is_some_and(|id| !quorum.voters.contains_key(&id))
    };
    let observers =
        cx.members.iter().filter(|member| member.old.is_some_and(observes) && observes(member.new));
    let observers = Vec::from_iter(observers.map(|member| member.new));

    let first = observers.first()?;
    let names = join_names(&Vec::from_iter(observers.iter().map(|node| node.title())));
    let verb = if observers.len() == 1 { "does" } else { "do" };
    let message =
        format!("{names} {verb} not vote: the running quorum only has {}", describe(quorum.voters.keys()));
    let danger = match quorum.voters.len() {
        0..3 => "An observer cannot take over, so the quorum stops as soon as one voter is down.",
        _ => "An observer does not count towards the majority.",
    };

    let broker = cx.nodes(cx.cluster).find(|node| node.is_broker()).unwrap_or(first);
    let finding = Finding::at(Code::KL114, first.id_setting()?.place(), message)
        .severity(Severity::Warning)
        .effect(Effect::Misbehaves, None)
        .label("a controller in the files")
        .related(quorum.span, "not among these")
        .key("node.id")
        .help(danger)
        .advise(
            KafkaTools::of(cx, broker)
                .run_after("Once such a controller has caught up,", AdminTask::AddController),
        );
    Some(observers.iter().copied().fold(finding.keeps_data(), Finding::node))
}

/// A dynamic quorum keeps a voter until somebody removes it.
fn not_in_files(cx: &OneState<'_>, quorum: &QuorumState) -> Option<Finding> {
    let first = cx.nodes(cx.cluster).find(|node| is_dynamic_controller(node))?;
    if !cx.cluster.is_complete && !cx.cluster.is_declared {
        return None;
    }

    let mut others = Vec::from_iter(quorum.voters.keys().copied());
    for node in cx.members.iter().flat_map(|member| member.revisions()).chain(cx.removed.iter().copied()) {
        if node.roles()?.controller {
            let id = node.id()?;
            others.retain(|other| *other != id);
        }
    }

    let message =
        format!("the running quorum has {}, but the files have no such controller", describe(&others));
    let finding = Finding::new(Code::KL116, first.anchor, message)
        .severity(Severity::Warning)
        .effect(Effect::Misbehaves, None)
        .label("a controller of this quorum")
        .related(quorum.voters.get(others.first()?)?.span, "not in the files")
        .help("A missing voter is treated as a failed one, so the quorum tolerates fewer failures.")
        .advise(
            "Add it to the files. If it is permanently gone, use `remove-controller` of kafka-metadata-quorum.",
        );
    Some(finding.node(first).key(VOTERS))
}
