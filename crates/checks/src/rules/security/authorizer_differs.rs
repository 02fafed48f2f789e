//! KL706: an authorizer, a super user or a principal builder on only some nodes of a cluster.
//!
//! Source: booted clusters of 3.6.2 and 4.3.1.

use super::node_not_authorized::{guard, user_of};
use crate::base::advice::authorization::add_super_user;
use crate::base::lookups::calls::CalledRole;
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::principal;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let nodes = || cx.members().filter(|n| n.is_broker() || n.is_controller());
    let Some((with, setting)) = nodes().find_map(|n| Some((n, authorizer(n)?))) else {
        return;
    };
    out.extend(super_user(cx));
    out.extend(principal_builder(cx));
    let lacks = |n: &&Node| {
        n.is_complete()
            && authorizer(n).is_none()
            && n.settings.get("authorizer.class.name").is_none_or(|s| !s.value.slice().has_hole())
            && n.id().zip(with.id()).is_some_and(|(a, b)| a != b)
            && cx.model.run_together(n, with)
    };
    let Some(without) = nodes().find(lacks) else { return };
    let effect = if without.is_broker() {
        "A broker without an authorizer lets every client do everything."
    } else {
        "The brokers check every request, but ACLs cannot be created: `No Authorizer is configured`."
    };
    let message = format!("{} has an authorizer, but {} has none", with.title(), without.title());
    let finding = Finding::at(Code::KL706, setting.place(), message)
        .label("not on every node")
        .related(without.anchor, "authorizer.class.name is not set here")
        .help(format!(
            "{effect} Set authorizer.class.name and super.users to the same values on all brokers and controllers."
        ))
        .node(with)
        .node(without)
        .key(setting.key());
    out.push(finding);
}

/// Brokers forward changes to the controllers, which check the client's user themselves.
fn super_user(cx: &OneCluster<'_>) -> Option<Finding> {
    let (controller, theirs) =
        cx.members().filter(|n| n.is_controller() && !n.is_broker()).find_map(|n| Some((n, guard(n)?)))?;
    let broker = cx.members().find(|n| n.is_broker() && cx.model.run_together(n, controller))?;
    let setting = guard(broker)?.users?;
    let call = |side| cx.calls(side).iter().find(|call| call.node == broker);
    // KL711 reports the first of these. The second only needs rights on the brokers.
    let own = [
        call(CalledRole::Controllers).and_then(|call| user_of(call, controller)),
        call(CalledRole::Brokers)
            .and_then(|call| call.login())
            .map(|login| login.user)
            .filter(|user| user != "admin"),
    ];
    let lacks = |user: &str| !theirs.lets_in(user) && !own.iter().flatten().any(|own| own == user);
    let user = principal::super_user_entries(&setting.value)
        .find(|user| user.as_str().strip_prefix("User:").is_some_and(lacks))?;
    let name = user.as_str();
    let message = format!("{name} is a super user on {}, but not on {}", broker.title(), controller.title());
    let why = "The controllers decide who may create topics and ACLs, and reject this user unless an ACL allows \
         it.";
    let help = Advice::from(why).then(add_super_user(controller, name, "On every controller,"));
    let finding = Finding::at(Code::KL706, user, message)
        .label("only on the brokers")
        .help(help)
        .related_value(theirs.users?.place(), "the super users of the controller")
        .node(broker)
        .node(controller)
        .key(setting.key());
    Some(finding)
}

/// Brokers forward a change together with its user, in the form that their builder writes (KIP-590).
fn principal_builder(cx: &OneCluster<'_>) -> Option<Finding> {
    const KEY: &str = "principal.builder.class";
    let is_custom = |s: &&Setting| {
        s.value
            .known_str()
            .is_some_and(|class| class.contains('.') && !class.trim().starts_with("org.apache.kafka."))
    };
    let (broker, setting) = cx
        .members()
        .filter(|n| n.is_broker())
        .find_map(|n| Some((n, n.settings.get(KEY).filter(is_custom)?)))?;
    let lacks = |n: &&Node| n.is_complete() && !n.settings.iter().any(|s| s.key().ends_with(KEY));
    let controller =
        cx.members().filter(|n| n.is_controller() && cx.model.run_together(n, broker)).find(lacks)?;
    let message =
        format!("{} has a principal builder of its own, but {} has none", broker.title(), controller.title());
    let finding = Finding::at(Code::KL706, setting.place(), message)
            .label("only on the brokers")
            .related(controller.anchor, format!("{KEY} is not set here"))
            .help(format!(
                "The controllers decide who may create topics and ACLs, and may not understand the users that the brokers pass on. Set the same {KEY} on all controllers."
            ))
            .severity(Severity::Warning)
            .node(broker)
            .node(controller)
            .key(KEY);
    Some(finding)
}

fn authorizer(node: &Node) -> Option<&Setting> {
    node.settings
        .get("authorizer.class.name")
        .filter(|s| s.value.known_str().is_some_and(|v| !v.trim().is_empty()))
}
