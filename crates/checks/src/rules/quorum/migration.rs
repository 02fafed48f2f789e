//! KL850, KL851: what the nodes of a cluster that migrates from ZooKeeper must have in common.
//!
//! Source: real migrations on 3.6.2 and 3.9.2.

use crate::base::advice::assignments::SettingAssignments;
use crate::base::advice::key_spelling::spelled;
use crate::base::advice::protocols;
use crate::base::prelude::*;
use kraftlint_model::InterBroker;

const FLAG: &str = "zookeeper.metadata.migration.enable";

/// Otherwise they stop: "Should not have ZK migrations enabled on a cluster that was created in KRaft mode".
const FORMAT_AGAIN: DataCaution = DataCaution::procedure(
    "Controllers that have run without it must be formatted again, which erases any topics",
    Some(Code::KL850),
    "If the controllers first ran without it, they refuse it now: empty their directories and format them again \
     with the brokers' cluster id. Never do that once they hold topics, migrated or their own.",
);

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let migrating = VersionSet::between((3, 4, 0), (4, 0, 0));
    let nodes = || cx.members().filter(|n| n.versions.intersects(migrating));
    let old = |n: &&Node| n.roles().is_some_and(|r| !r.broker && !r.controller);
    out.extend(
        nodes().filter(|n| n.is_broker() && n.is_controller()).find_map(|n| Some(combined(n, flag(n)?))),
    );
    if nodes().any(|n| flag(n).is_some()) {
        for node in nodes().filter(|n| n.is_controller() && n.id().is_some_and(|id| id >= 0)) {
            out.extend(nodes().filter(old).find(|b| b.id() == node.id()).map(|broker| same_id(node, broker)));
        }
    }
    // When no broker uses ZooKeeper any more, the controllers lose the setting one by one.
    let Some((broker, flag)) = nodes().filter(old).find_map(|n| Some((n, flag(n)?))) else { return };
    for node in nodes().filter(|n| n.is_controller()) {
        if node.is_complete() && node.settings.get(FLAG).is_none_or(|s| is(s, "false")) {
            out.push(without_flag(cx, node, broker, flag));
        } else if node.is_complete() && !node.is_broker() {
            out.extend(nodes().filter(old).find_map(|broker| out_of_reach(node, broker)));
        }
    }
    let Some((controller, theirs)) =
        nodes().filter(|n| n.is_controller()).find_map(|n| Some((n, self::flag(n)?)))
    else {
        return;
    };
    // Another file with the same id is the same broker at a later step.
    let moving: HashSet<i32> =
        nodes().filter(old).filter(|n| self::flag(n).is_some()).filter_map(Node::id).collect();
    for node in nodes().filter(old).filter(|n| n.id().is_none_or(|id| !moving.contains(&id))) {
        if node.is_complete() && node.settings.get(FLAG).is_none_or(|s| is(s, "false")) {
            out.push(left_behind(cx, node, controller, theirs));
        }
    }
}

fn is(setting: &Setting, value: &str) -> bool {
    setting.value.known_str().is_some_and(|v| v.trim().eq_ignore_ascii_case(value))
}

fn flag(node: &Node) -> Option<&Setting> {
    node.settings.get(FLAG).filter(|s| is(s, "true"))
}

/// A finding about the missing setting.
fn lacking(node: &Node, message: String) -> Finding {
    let finding = match node.settings.get(FLAG) {
        Some(setting) => Finding::at(Code::KL850, setting.place(), message).label("must be true"),
        None => Finding::new(Code::KL850, node.anchor, message).label(format!("{FLAG} is not set")),
    };
    finding.effect(Effect::CannotJoin, None).node(node).key(FLAG)
}

/// The controllers of a migration must be nodes of their own (documentation of 3.4 to 3.9).
fn combined(node: &Node, flag: &Setting) -> Finding {
    let message =
        format!("{} is set to migrate from ZooKeeper, but is both a broker and a controller", node.title());
    Finding::at(Code::KL850, flag.place(), message)
        .label("a migration needs dedicated controllers")
        .help(
            "The brokers of the old cluster never register with such a node (BROKER_ID_NOT_REGISTERED). \
             Migrate with new nodes that have process.roles=controller, or remove this setting if the \
             migration is complete.",
        )
        .severity(Severity::Warning)
        .effect(Effect::CannotJoin, None)
        .node(node)
        .key(FLAG)
}

fn without_flag(cx: &Context<'_>, node: &Node, broker: &Node, flag: &Setting) -> Finding {
    let message =
        format!("{} is a controller without {FLAG}, but {} is set to migrate", node.title(), broker.title());

    let finding = lacking(node, message)
        .related_value(flag.place(), "migrates from ZooKeeper")
        .help("Nothing migrates until every controller has this setting; the brokers keep using ZooKeeper.")
        .node(broker);
    if node.is_broker() {
        return finding
            .advise("A migration needs controllers that are not brokers, so start new nodes for it.");
    }

    let mut new = SettingAssignments::one(node, FLAG, true);
    copy_missing(&mut new, node, broker, "zookeeper.connect");
    if let (Some(InterBroker::Default), Some(InterBroker::Named(_, name))) =
        (node.inter_broker(), broker.inter_broker())
    {
        protocols::assign(cx, node, &[&name], &mut new);
        new.set("inter.broker.listener.name", name);
    }
    finding.advise(new.advice()).precaution(FORMAT_AGAIN)
}

fn left_behind(cx: &Context<'_>, node: &Node, controller: &Node, flag: &Setting) -> Finding {
    let message = format!("{} still uses ZooKeeper and is not set to migrate with the others", node.title());

    let mut new = SettingAssignments::one(node, FLAG, true);
    let is_dynamic = controller.voters().is_none();
    let quorum = if is_dynamic { "controller.quorum.bootstrap.servers" } else { "controller.quorum.voters" };
    copy_missing(&mut new, node, controller, quorum);
    copy_missing(&mut new, node, controller, "controller.listener.names");
    if let Some((_, names)) = controller.controller_names() {
        protocols::assign(cx, node, &Vec::from_iter(names.iter().filter_map(Slice::known_str)), &mut new);
    }

    lacking(node, message)
        .related_value(flag.place(), format!("{} waits for it", controller.title()))
        .help("The migration starts when all brokers have registered with the new controllers.")
        .advise(new.advice())
        .node(controller)
}

/// Gives `node` the value that `other` has for `key`, unless it has one itself.
fn copy_missing(new: &mut SettingAssignments<'_>, node: &Node, other: &Node, key: &str) {
    if node.settings.get(key).is_some() {
        return;
    }
    match other.lookup(key).known() {
        Some(value) => new.set(key, value),
        None => new.sketch(key, format!("<as on {other}>")),
    }
}

/// The controller sends metadata to ZooKeeper-mode brokers as one of them would: on the listener, and with the protocol, that its own
/// settings name (`MigrationPropagator`, `ControllerChannelManager`).
fn out_of_reach(controller: &Node, broker: &Node) -> Option<Finding> {
    const KEY: &str = "inter.broker.listener.name";
    let (own, theirs) = (controller.inter_broker()?, broker.inter_broker()?);
    let (setting, listeners) = broker.advertised().or_else(|| broker.listeners())?;
    if flag(broker).is_none() || listeners.may_have_more || listeners.names().any(|name| name.contains(HOLE))
    {
        return None;
    }
    let name = own.name();
    let fault = if listeners.names().any(|theirs| theirs == name) {
        let (speaks, expected) = (controller.protocol_of(name)?, broker.protocol_of(name)?);
        (speaks != expected).then(|| format!("with {speaks}, but {broker} expects {expected}"))?
    } else {
        format!("on the brokers, but {broker} has no such listener")
    };
    let message =
        format!("during the migration, {} connects to the listener {name} {fault}", controller.title());
    let finding = match &own {
        InterBroker::Named(set, _) | InterBroker::ByProtocol(set, _) => {
            Finding::at(Code::KL850, set.place(), message).label("the controller uses this listener")
        }
        InterBroker::Default => {
            Finding::new(Code::KL850, controller.anchor, message).label(format!("{KEY} is not set"))
        }
    };
    let instead = if matches!(own, InterBroker::ByProtocol(..)) {
        " instead of security.inter.broker.protocol"
    } else {
        ""
    };
    let help = format!(
        "The controller cannot tell the brokers about new leaders and topics. On the controllers, set {} to \
         {}{instead}, and use the brokers' {}.",
        spelled(controller, KEY),
        theirs.name(),
        spelled(controller, protocols::MAP)
    );
    let finding = finding.related_value(setting.place(), format!("the listeners of {broker}")).help(help);
    Some(finding.effect(Effect::CannotJoin, None).node(controller).node(broker).key(KEY))
}

fn same_id(node: &Node, broker: &Node) -> Finding {
    let id = node.id().unwrap_or_default();
    let message = format!("the controller {node} has the id {id} of the broker {broker}");
    let finding = match node.id_setting() {
        Some(setting) => Finding::at(Code::KL851, setting.place(), message).key(setting.key()),
        None => Finding::new(Code::KL851, node.anchor, message).key("node.id"),
    };
    let finding = match broker.id_setting() {
        Some(setting) => finding.related_value(setting.place(), "already used here"),
        None => finding.related(broker.anchor, "already used here"),
    };
    finding
        .label("a new controller needs a new id")
        .help(
            "The running cluster loses this broker or its controller as soon as the migration starts. Give the controller an id that no \
             broker has, such as 3000, and use it in controller.quorum.voters on every node.",
        )
        .node(node)
        .node(broker)
}
