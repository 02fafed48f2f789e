//! KL232: a broker whose inter-broker listener another broker does not have, or has with another protocol.
//!
//! Different names are fine if every broker has all of them. Source: booted clusters of 3.6.2 and 4.3.1.

use super::majority::by_count;
use crate::base::lookups::calls::CalledRole;
use crate::base::prelude::*;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let calls = cx.calls(CalledRole::Brokers).iter().filter_map(|c| {
        let listeners = c.listeners()?;
        Some((c, listeners))
    });
    let kinds = by_count(calls, |(c, listeners)| (c.listener.clone(), c.protocol, listeners.clone()));
    let found = kinds.iter().rev().find_map(|(call, _)| {
        kinds.iter().find_map(|(other, listeners)| {
            let theirs = listeners.iter().find(|(name, _)| *name == call.listener).map(|(_, p)| *p);
            (theirs != Some(call.protocol) && call.reaches(cx.model, other)).then_some((call, other, theirs))
        })
    });
    let Some((call, other, theirs)) = found else { return };
    let (node, name) = (call.node.title(), &call.listener);
    let chosen = ["inter.broker.listener.name", "security.inter.broker.protocol"]
        .iter()
        .find_map(|key| call.node.settings.get(key));
    let (message, place, key) = match (theirs, chosen) {
        (Some(theirs), _) => (
            format!(
                "{node} connects to other brokers on {name} with {}, but {} expects {theirs}",
                call.protocol,
                other.node.title()
            ),
            call.place,
            call.key,
        ),
        (None, chosen) => (
            format!(
                "{node} connects to other brokers on the listener {name}, which {} does not have",
                other.node.title()
            ),
            chosen.map_or(call.place, |s| s.place()),
            chosen.map_or(call.key, |s| s.key()),
        ),
    };
    let setting = other.node.advertised().or_else(|| other.node.listeners()).map(|(setting, _)| setting);
    let evidence = match (theirs, setting) {
        (None, Some(setting)) => (setting.place(), format!("the listeners of {}", other.node.title())),
        _ => (other.place, format!("on {}", other.node.title())),
    };
    let finding = Finding::at(Code::KL232, place, message)
        .label("differs between the brokers")
        .related_value(evidence.0, evidence.1)
        .help(
            "Both brokers register, but they cannot fetch from each other: partitions have no leader \
             or are not replicated, and clients time out.",
        )
        .advise(
            "Give all brokers a listener with this name and protocol, and the same \
             inter.broker.listener.name.",
        )
        .node(call.node)
        .node(other.node)
        .key(key);
    out.push(finding);
}
