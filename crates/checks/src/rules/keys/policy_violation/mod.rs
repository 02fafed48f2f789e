//! KL904: a setting that breaks a rule of the user's own.

mod value;

use crate::base::policy::{Demand, Policy, PolicyComparison};
use crate::base::prelude::*;
use crate::base::settings::Settings;
use kraftlint_knowledge::kafka::listener::PROTOCOLS;
use kraftlint_knowledge::kafka::role::Roles;
use kraftlint_knowledge::kubernetes::is_dropped_by_strimzi;
use value::PolicyValue;

pub(crate) fn of_node(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    for policy in policies(cx.settings_of(node)) {
        let Some(key) = key_of_nodes(&policy.key) else { continue };
        let of_strimzi = if node.roles().is_none() { cx.model.strimzi_cluster(node) } else { None };
        // Without its pools, one node stands for a cluster of Strimzi, which leaves most defaults alone.
        let roles = of_strimzi.map(|_| Roles { broker: true, controller: true }).or_else(|| node.roles());
        let lookup = |key: &str| match node.lookup(key) {
            SettingLookup::Unknown(_)
                if of_strimzi.is_some_and(|o| o.is_applied_as_written)
                    && !is_dropped_by_strimzi(key, node.versions) =>
            {
                SettingLookup::default_of(ConfigScope::Server, key, node.versions)
            }
            lookup => lookup,
        };

        let wanted = policy.roles;
        let has_role = |own: Roles| wanted.broker && own.broker || wanted.controller && own.controller;
        if !wanted.broker && !wanted.controller || roles.is_some_and(has_role) {
            let mut values = values(node, key, &policy.demand, lookup).into_iter();
            out.extend(values.find_map(|value| judge(policy, &node.title(), node.anchor, value)));
        }
    }
}

/// Keys that no server has are for clients, such as `acks`, or for topics, such as `retention.ms`.
pub(crate) fn of_clients_and_topics(cx: &OneCluster<'_>, out: &mut Sink) {
    let in_file =
        |file| policies(cx.settings_in(file)).filter(|policy| !has(ConfigScope::Server, &policy.key));
    for client in cx.clients() {
        for policy in in_file(client.anchor.file) {
            of_client(policy, client, out);
        }
    }
    for topic in cx.topics() {
        for policy in in_file(topic.span.file) {
            let set = topic.configs.iter().rfind(|(own, _)| own.as_str() == policy.key);
            let title =
                topic.name.known_str().map_or_else(|| "a topic".to_owned(), |name| format!("topic {name}"));
            let found = set
                .and_then(|(_, set)| judge(policy, &title, topic.span, PolicyValue::written(set.slice())?));
            out.extend(found.map(|finding| finding.topic(&topic.name)));
        }
    }
}

fn of_client(policy: &Policy, client: &Client, out: &mut Sink) {
    let key = policy.key.as_str();
    for kind in [ClientKind::Producer, ClientKind::Consumer, ClientKind::Admin] {
        let Some(scope) = kind.scope().filter(|scope| has(*scope, key)) else { continue };
        // A program may set more in its code.
        let is_whole = client.kind == kind && client.settings_gap.is_none();

        for settings in client.settings_as(kind) {
            let found = match settings.get(key) {
                Some(setting) => SettingLookup::Set(setting),
                None if is_whole => SettingLookup::default_of(scope, key, client.releases()),
                None => continue,
            };
            if !client.is_left_to_fill_in(key)
                && let Some(value) = PolicyValue::of(key, found)
            {
                out.extend(judge(policy, &mention(&client.name), client.anchor, value));
            }
        }
    }
}

fn policies(settings: &Settings) -> impl Iterator<Item = &Policy> {
    let is_meant = |policy: &Policy| policy.production.is_none_or(|only| only == settings.production);
    settings.policies.iter().filter(move |policy| policy.is_enabled && is_meant(policy))
}

fn has(scope: ConfigScope, key: &str) -> bool {
    !catalog::defs(scope, key).is_empty()
}

/// For the key of a topic, that of its default. A key that Kafka does not know may be for a plugin of the nodes.
fn key_of_nodes(key: &str) -> Option<&str> {
    match ConfigScope::ALL.into_iter().find(|scope| has(*scope, key)) {
        None | Some(ConfigScope::Server) => Some(key),
        Some(ConfigScope::Topic) => catalog::server_key_for_topic_key(key),
        Some(_) => None,
    }
}

/// What must meet the demand: the protocol of each listener if it names one, or else the effective value.
fn values<'m>(
    node: &'m Node,
    key: &str,
    demand: &Demand,
    lookup: impl Fn(&str) -> SettingLookup<'m>,
) -> Vec<PolicyValue<'m>> {
    let protocols = match demand {
        Demand::Is(_, wanted) if PROTOCOLS.contains(&wanted.as_str()) => value::protocols(node, key),
        // To demand that a key is empty, or that it is not, is to ask whether it is set.
        Demand::Is(_, wanted) if wanted.is_empty() => {
            return PolicyValue::of(key, lookup(key)).into_iter().collect();
        }
        Demand::Matches(any)
            if matches!(any.as_str().trim_matches(['^', '$']), "." | ".+" | r"\S" | r"\S+") =>
        {
            return PolicyValue::of(key, lookup(key)).into_iter().collect();
        }
        _ => None,
    };
    protocols.unwrap_or_else(|| value::effective(node, key, &lookup).into_iter().collect())
}

fn is_met(policy: &Policy, value: &str) -> bool {
    let demand = &policy.demand;
    let is_retention = policy.key.trim_start_matches("log.").starts_with("retention.");
    match (demand, value) {
        // Without a limit, it is above any bound. `> 0` and `>= 1` are the usual ways to demand a limit.
        (Demand::Is(_, bound), "-1") if is_retention && bound.parse().is_ok_and(|bound: f64| bound > 1.0) => {
            demand.is_met_by("inf")
        }
        // Two names for the same thing.
        (Demand::Is(how @ (PolicyComparison::Equal | PolicyComparison::Different), wanted), "all" | "-1")
            if policy.key == "acks" =>
        {
            matches!(wanted.as_str(), "all" | "-1") == (*how == PolicyComparison::Equal)
        }
        _ => demand.is_met_by(value),
    }
}

fn judge(policy: &Policy, title: &str, anchor: Span, value: PolicyValue<'_>) -> Option<Finding> {
    let Policy { key, demand, name, .. } = policy;
    if is_met(policy, &value.text) {
        return None;
    }
    let message = match &policy.message {
        Some(message) => format!("{title}: {message}"),
        None => format!("{title}: {key} {demand}"),
    };
    let finding = match value.place {
        Some(place) => Finding::at(Code::KL904, place, message),
        None => Finding::new(Code::KL904, anchor, message),
    };
    let label = value.origin.map_or_else(|| demand.to_string(), |origin| format!("{origin}; it {demand}"));
    let help = format!("This is the rule `{name}` in your settings.");
    Some(finding.label(label).key(key).severity(policy.severity).help(help).policy(name))
}
