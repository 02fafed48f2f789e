//! KL961: old and new nodes cannot connect to each other, so a rolling restart breaks the cluster.

mod advice;
mod handshake;

use super::rollout::peer::{CallFailure, CallingNode};
use super::rollout::refusals::IncompatiblePair;
use super::together::{NodeFinding, once_per_value};
use crate::base::changes::view::NodePair;
use crate::base::lookups::calls::CalledRole;
use crate::base::lookups::dynamic_quorum::SERVERS;
use crate::base::platform::data_loss_on_restart::is_meant_to_last;
use crate::base::prelude::*;
use handshake::Handshake;
use kraftlint_model::NodeCredentials;

pub(crate) fn check(cx: &OneChange<'_>, out: &mut Sink) {
    let lasting: Vec<NodePair<'_>> =
        cx.pairs().filter(|pair| is_meant_to_last(&cx.before.model, pair.old)).collect();
    if lasting.is_empty() {
        return;
    }
    let mut refusals = cx.transition().rolling(|_| true).refusals;

    if cx.transition().has_voters_in_log() {
        let can_connect = refusals.iter().all(|refusal| refusal.side != CalledRole::Controllers);
        let moved = once_per_value(lasting.iter().copied(), |pair| moved_voter(cx, pair, can_connect));
        if !moved.is_empty() {
            refusals.retain(|refusal| refusal.side != CalledRole::Controllers);
        }
        out.extend(moved);
    }

    // With one login or network for both sides, one finding is enough.
    let is_shared = |obstacle: &CallFailure| obstacle.is_about_login() || *obstacle == CallFailure::Network;
    refusals.dedup_by(|one, other| is_shared(&one.obstacle) && one.obstacle == other.obstacle);
    for refusal in &refusals {
        let switched = once_per_value(lasting.iter().copied(), |pair| switched_listener(cx, refusal, pair));
        if switched.is_empty() {
            out.extend(refused(cx, refusal));
        }
        out.extend(switched);
    }
}

fn peers<'m>(cx: &OneChange<'m>, side: CalledRole, pair: NodePair<'m>) -> Option<[CallingNode<'m>; 2]> {
    Some([cx.transition().old_peer(side, pair.old)?, CallingNode::of(cx.model, side, pair.new)?])
}

/// The usual cause of a refusal.
fn switched_listener<'m>(
    cx: &OneChange<'m>,
    refusal: &IncompatiblePair<'_>,
    pair: NodePair<'m>,
) -> Option<NodeFinding<Handshake<'m>>> {
    let side = refusal.side;
    let [old, new] = peers(cx, side, pair)?;
    let (was, is) = (Handshake::of(&old)?, Handshake::of(&new)?);
    if was == is || refusal.obstacle.is_about_login() || refusal.obstacle == CallFailure::Network {
        return None;
    }

    let place = match new.call.mechanism() {
        _ if was.protocol != is.protocol => new.call.place,
        Some((_, Some(mechanism))) if was.target == is.target => mechanism.place(),
        _ => new.own_listener()?.entry,
    };
    let kind = if side == CalledRole::Brokers { "inter-broker" } else { "controller" };
    let message = format!("the {kind} listener changes from {was} to {is}, which breaks a rolling restart");

    let finding = Finding::at(Code::KL961, place, message).label(format!("was {was}"));
    let finding = with_outcome(finding, side).advise(advice::switch_listener(cx, side, pair.new));
    Some(NodeFinding { was, finding })
}

/// Any other cause, such as a new password.
fn refused(cx: &OneChange<'_>, refusal: &IncompatiblePair<'_>) -> Option<Finding> {
    let new = CallingNode::of(cx.model, refusal.side, refusal.new)?;
    let message = format!("a rolling restart fails: {refusal}");

    let finding = match (&refusal.obstacle, new.login, refusal.new.voters()) {
        (CallFailure::Network, ..) => {
            Finding::new(Code::KL961, refusal.new.anchor, message).label("moves to another network")
        }
        (CallFailure::Host(_) | CallFailure::Port(_), _, Some((voters, _))) => {
            Finding::at(Code::KL961, voters.place(), message).label("the new addresses")
        }
        // A JAAS file has no place for the comment that accepts a change.
        (obstacle, Some(login), _) if obstacle.is_about_login() => {
            Finding::at(Code::KL961, new.call.place, message)
                .label("the nodes authenticate here")
                .related_value(name_of(&login, refusal.new), "the new credentials")
        }
        _ => Finding::at(Code::KL961, new.call.place, message).label("the nodes connect here"),
    };

    Some(with_outcome(finding, refusal.side).advise(advice::get_past(cx, refusal)).node(refusal.new))
}

/// Points beside the password if it can, since a help is hidden if it shares a word with a labelled secret.
fn name_of<'m>(login: &NodeCredentials<'m>, node: &'m Node) -> Slice<'m> {
    match login.key.and_then(|key| node.settings.get(key)) {
        Some(setting) if setting.value.known_str().is_some() => setting.name.slice(),
        _ => login.place,
    }
}

fn with_outcome(finding: Finding, side: CalledRole) -> Finding {
    match side {
        CalledRole::Brokers => finding.key("inter.broker.listener.name").help(
            "Restarted brokers cannot replicate with the others, and writes with acks=all fail until all \
             have restarted.",
        ),
        CalledRole::Controllers => finding.key("controller.listener.names").help(
            "Restarted nodes cannot reach the other controllers, and the cluster stops until all have \
             restarted.",
        ),
    }
}

/// One voter had another port than all lists have for it. The others keep their leader, which learns the new address.
fn returns_to_listed_port(cx: &OneChange<'_>, NodePair { old, new }: NodePair<'_>) -> bool {
    let (astray, others): (Vec<_>, Vec<_>) = cx
        .earlier()
        .filter(|node| node.is_controller())
        .partition(|node| cx.before.health.has_any(node.node_ref, &[Code::KL117]));
    let keeps = |key| old.lookup(key).known() == new.lookup(key).known();
    astray == [old]
        && others.len() > 1
        && !cx.health.has_any(new.node_ref, &[Code::KL117])
        && [SERVERS, "controller.listener.names", "listener.security.protocol.map"].into_iter().all(keeps)
}

fn moved_voter<'m>(cx: &OneChange<'m>, pair: NodePair<'m>, can_connect: bool) -> Option<NodeFinding<String>> {
    let [old, new] = peers(cx, CalledRole::Controllers, pair)?;
    let (was, is) = (old.endpoint()?, new.endpoint()?);
    let had_both = can_connect && old.call.listeners()?.len() > 1;
    if was == is
        || returns_to_listed_port(cx, pair)
        || (had_both && advice::may_record_second_listener(pair.new))
    {
        return None;
    }

    let message = format!(
        "the controller listener changes from {was} to {is}, but the dynamic quorum's log still has the old one"
    );
    let finding = Finding::at(Code::KL961, new.own_listener()?.entry, message)
        .label(format!("was {was}"))
        .help("The voters no longer find each other, and stopping all of them does not help.")
        .advise(advice::move_voters(cx, pair.new))
        .key(SERVERS);
    Some(NodeFinding { was, finding })
}
