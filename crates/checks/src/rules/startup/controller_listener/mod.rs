//! KL210, KL216 and the founding check "controller listener": each node must name its controller listeners, and none of them may be the
//! inter-broker listener.
//!
//! Kafka removes the controller listeners from those that a broker advertises. It then cannot find the
//! inter-broker listener among the rest, and refuses to start.

mod finding;

use super::{listeners, partly_known};
use crate::base::founding_rule::{
    FixedMembers, FoundingCheck, FoundingContext, FoundingOutcome, FoundingPremise, FoundingResult,
    FoundingRule, Inconclusive, ROLES, USES_ZOOKEEPER, does_not_apply,
};
use crate::base::prelude::*;
use kraftlint_model::InterBroker;

const NAMES: &str = "controller.listener.names";
const BY_NAME: &str = "inter.broker.listener.name";
const BY_PROTOCOL: &str = "security.inter.broker.protocol";

pub(crate) const CHECK: FoundingRule = FoundingRule {
    check: FoundingCheck::ControllerListener,
    judge,
    relies_on: FoundingPremise::on(&[NAMES, BY_NAME, BY_PROTOCOL, ROLES], FixedMembers::Any),
};

/// The result of comparing one node's controller listeners with its inter-broker listener.
enum Compared {
    /// The listeners differ, as they should.
    Differ,
    /// The listeners differ, unless the node's unknown image chooses another inter-broker listener.
    DifferByDefault,
    /// Kafka ignores the inter-broker listener of this node.
    Unused,
    /// Kafka refuses to start, or may do so.
    Refused(Box<Finding>),
}

fn judge(cx: &FoundingContext<'_>, out: &mut Sink) -> FoundingResult {
    if cx.uses_zookeeper() {
        return does_not_apply(USES_ZOOKEEPER);
    }

    let (mut shown, mut assumed) = (0, 0);
    let (mut found, mut gap) = (Vec::new(), None);
    for node in cx.quorum_users() {
        match compare(cx, node) {
            Ok(Compared::Differ) => shown += 1,
            Ok(Compared::DifferByDefault) => assumed += 1,
            Ok(Compared::Unused) => {}
            Ok(Compared::Refused(finding)) => found.push(*finding),
            Err(missing) => gap = gap.or(Some(missing)),
        }
    }

    if !found.is_empty() {
        out.extend(found);
        return Ok(FoundingOutcome::Broken);
    }
    if cx.operator_sets(&[NAMES, BY_NAME, BY_PROTOCOL]) {
        return does_not_apply("the operator configures both listeners");
    }
    if let Some(missing) = gap {
        return Err(missing);
    }
    if shown + assumed == 0 {
        return does_not_apply("these files define no broker");
    }

    let condition = if assumed > 0 { ", if the unknown image keeps the default, PLAINTEXT" } else { "" };
    let compared =
        shared_names(cx).unwrap_or_else(|| "it is not the inter-broker listener on any node".to_owned());
    Ok(FoundingOutcome::Holds(compared + condition))
}

/// Names both listeners for the summary, if all brokers have the same ones. Only plain names are shown, because anything else may be a
/// secret.
fn shared_names(cx: &FoundingContext<'_>) -> Option<String> {
    let mut brokers = cx.quorum_users().filter(|node| node.is_broker() || !node.is_kraft());
    let first = brokers.next()?;
    let (of_quorum, between) = (first.lookup(NAMES).known()?, first.inter_broker()?);

    let has_same = |node: &Node| {
        node.lookup(NAMES).known() == Some(of_quorum)
            && node.inter_broker().is_some_and(|own| own.name() == between.name())
    };
    let is_plain = |name: &str| name.bytes().all(|byte| byte.is_ascii_uppercase() || b"_-,".contains(&byte));
    (is_plain(of_quorum) && is_plain(between.name()) && brokers.all(has_same))
        .then(|| format!("{of_quorum} is not the inter-broker listener ({})", between.name()))
}

fn compare<'m>(cx: &FoundingContext<'m>, node: &'m Node) -> Result<Compared, Inconclusive> {
    if let Some(finding) = without_names(cx, node) {
        return Ok(Compared::Refused(Box::new(finding)));
    }
    if node.is_controller() && !node.is_broker() && !minds_name_as_controller(node) {
        return Ok(Compared::Unused);
    }

    let (setting, names) = node.controller_names().ok_or_else(|| cx.missing(node, NAMES))?;
    let inter_broker = inter_broker(cx, node)?;

    if let Some(name) = names.iter().find(|name| name.as_str().eq_ignore_ascii_case(inter_broker.name())) {
        return match shared_listener(cx, node, &inter_broker, name) {
            Some(finding) => Ok(Compared::Refused(Box::new(finding))),
            None => Err(Inconclusive::undecided(
                format!("the controller listener and the inter-broker listener of {node} have the same name"),
                node.anchor,
            )),
        };
    }
    if setting.value.slice().has_hole() {
        return Err(cx.missing(node, NAMES));
    }

    match inter_broker {
        InterBroker::Default if !node.is_image_known && has_default_listener(node) => {
            Ok(Compared::DifferByDefault)
        }
        InterBroker::Default if !node.is_image_known => Err(cx.missing(node, BY_NAME)),
        _ => Ok(Compared::Differ),
    }
}

fn inter_broker<'m>(cx: &FoundingContext<'m>, node: &'m Node) -> Result<InterBroker<'m>, Inconclusive> {
    if let Some(known) = node.inter_broker() {
        return Ok(known);
    }

    // Kafka refuses to start with both keys, so if the protocol is set, no unknown setting can override it.
    match (node.settings.get(BY_NAME), node.lookup(BY_PROTOCOL)) {
        (None, SettingLookup::Set(setting)) => {
            Ok(InterBroker::ByProtocol(setting, cx.value(node, BY_PROTOCOL)?.to_uppercase()))
        }
        (None, SettingLookup::Default(_)) => Ok(InterBroker::Default),
        _ => Err(cx.missing(node, BY_NAME)),
    }
}

/// Whether the node has a listener called `PLAINTEXT`. If not, a setting that kraftlint cannot see must choose another inter-broker
/// listener.
fn has_default_listener(node: &Node) -> bool {
    node.listeners().is_some_and(|(_, all)| all.named("PLAINTEXT").is_some())
}

/// Whether Kafka validates the inter-broker listener of a node that is only a controller. It does from 4.0 on, if the listener is
/// chosen by name.
fn minds_name_as_controller(node: &Node) -> bool {
    node.settings.get(BY_NAME).is_some() && node.versions.intersects(VersionSet::since((4, 0, 0)))
}

/// KL210: the node names no controller listener.
fn without_names(cx: &Context<'_>, node: &Node) -> Option<Finding> {
    let has_none = match node.controller_names() {
        Some((_, names)) => names.iter().next().is_none(),
        None => node.is_complete(),
    };
    if !has_none {
        return None;
    }

    let refusing = match partly_known::roles(node)? {
        roles if roles.controller => VersionSet::all(),
        roles if roles.broker => VersionSet::since((3, 1, 0)),
        _ => return None,
    };
    refusal(node, refusing, RefusedBy::Config, listeners::no_controller_names(cx, node))
}

/// KL216: the controller listener `name` is also the inter-broker listener. `None` if the node may still start.
fn shared_listener(
    cx: &FoundingContext<'_>,
    node: &Node,
    inter_broker: &InterBroker<'_>,
    name: Slice<'_>,
) -> Option<Finding> {
    // Kafka does not recognise a controller listener in lower case, which is KL214.
    if name.as_str() != inter_broker.name() {
        return None;
    }
    // In ZooKeeper mode, it depends on what the broker advertises, which `endpoints` checks.
    if !node.is_kraft() {
        return None;
    }
    if partly_known::is_broker(node) {
        let refusing =
            if starts_on_3_0(node, name.as_str()) { VersionSet::since((3, 1, 0)) } else { VersionSet::all() };
        return refusal(node, refusing, RefusedBy::Config, finding::on_broker(cx, node, inter_broker, name));
    }

    let is_default = matches!(inter_broker, InterBroker::Default);
    if is_default && !node.is_complete() {
        return None;
    }
    let only_serves_quorum = node.broker_listeners().is_some_and(|listeners| listeners.is_empty());
    let advertises_default = is_default && node.advertised().is_some();
    if node.is_controller() || only_serves_quorum && !advertises_default {
        let InterBroker::Named(setting, _) = inter_broker else { return None };
        let finding = finding::on_controller(cx, node, setting, name);
        return refusal(node, VersionSet::since((4, 0, 0)), RefusedBy::Config, finding);
    }

    // The files do not show the node's roles. Up to 3.9, it starts if it is only a controller, so this is only a warning.
    Some(finding::on_broker(cx, node, inter_broker, name).severity(Severity::Warning).node(node))
}

/// Whether Kafka 3.0 may still start. It does if the listener is advertised with another address than the one that it binds to.
fn starts_on_3_0(node: &Node, name: &str) -> bool {
    let Some((_, advertised)) = node.advertised() else { return !node.is_complete() };
    let Some(offered) = advertised.named(name) else { return !advertised.names_known() };

    let opened = node.listeners().and_then(|(_, all)| all.named(name));
    opened.is_none_or(|own| {
        own.host.as_str() != offered.host.as_str() || own.port_as_int() != offered.port_as_int()
    })
}
