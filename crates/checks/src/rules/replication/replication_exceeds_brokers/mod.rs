//! KL310: replication factors that are higher than the number of brokers.

pub(crate) mod confluent_topics;

use std::cell::LazyCell;

use crate::base::advice::assignments::SettingAssignments;
use crate::base::advice::fewer_replicas::for_brokers;
use crate::base::lookups::brokers::Brokers;
use crate::base::lookups::numbers::{NumericSetting, number};
use crate::base::lookups::transactions;
use crate::base::prelude::*;
use kraftlint_knowledge::script::BrokerToolCall;
use kraftlint_model::{ClientFeature, Topic};

const OFFSETS: &str = "offsets.topic.replication.factor";
const TRANSACTIONS: &str = "transaction.state.log.replication.factor";
const SHARE: &str = "share.coordinator.state.topic.replication.factor";
const DEFAULT: &str = "default.replication.factor";
const TIERED: &str = "rlmm.config.remote.log.metadata.topic.replication.factor";

const ON_SOME: &str = "A broker that uses the default cannot create the internal topic, so clients hang until a request \
     reaches another broker.";

/// What fails if a factor is too high, and how sure it is that somebody needs it.
const FACTORS: [(&str, Severity, &str); 5] = [
    (
        OFFSETS,
        Severity::Error,
        "Kafka cannot create the topic __consumer_offsets, so consumer groups hang without an error.",
    ),
    (DEFAULT, Severity::Error, "Kafka cannot create topics that use the default replication factor."),
    (
        TIERED,
        Severity::Error,
        "Kafka cannot create the topic __remote_log_metadata, so tiered storage never works.",
    ),
    (
        TRANSACTIONS,
        Severity::Warning,
        "Kafka cannot create the topic __transaction_state, so transactions and exactly-once processing time out.",
    ),
    (
        SHARE,
        Severity::Info,
        "Kafka cannot create the topic __share_group_state, so share groups do not work.",
    ),
];

pub(crate) fn check(cx: &OneCluster<'_>, brokers: &Brokers<'_>, out: &mut Sink) {
    let has_share_groups = LazyCell::new(|| has_share_groups(cx));
    let mut unset: Vec<(usize, Vec<&Node>)> = Vec::new();
    for (i, (key, ..)) in FACTORS.iter().enumerate() {
        let mut set: Vec<(&Node, &Setting, i64)> = Vec::new();
        let mut by_default = Vec::new();
        for node in &brokers.nodes {
            match factor(node, key) {
                Some(NumericSetting { value, .. }) if value <= i64::from(brokers.count) => {}
                Some(NumericSetting { value, setting: Some(setting) }) => set.push((node, setting, value)),
                Some(_) if *key == SHARE && !*has_share_groups => {}
                Some(_) => by_default.push(*node),
                None => {}
            }
        }
        if *key == DEFAULT {
            // Topics that clients create without a factor get that of the controllers.
            let controllers = cx.members().filter(|n| n.is_controller() && !n.is_broker());
            for node in controllers {
                if let Some(NumericSetting { value, setting: Some(setting) }) = number(node, key)
                    && value > i64::from(brokers.count)
                {
                    set.push((node, setting, value));
                }
            }
        }
        out.extend(too_high(cx, brokers, i, &set).map(with_harm));
        if !by_default.is_empty() {
            unset.push((i, by_default));
        }
    }

    out.extend(not_set(cx, brokers, &unset, || transactions::user(cx)).map(with_harm).map(|finding| {
        let is_needed = finding.keys.iter().any(|key| key == SHARE) && has_share_consumer(cx);
        if is_needed { finding.severity(Severity::Warning) } else { finding }
    }));

    let topics = || cx.topics();
    let factor = |topic: &Topic| topic.replication.as_ref()?.known_str()?.trim().parse::<u32>().ok();
    // A script may choose between two commands for a topic, one of them for a larger cluster.
    let file = |topic: &Topic| cx.sources.template_of(topic.span.file);
    let fitting: HashSet<_> = topics()
        .filter(|topic| factor(topic).is_some_and(|factor| factor <= brokers.count))
        .filter_map(|topic| Some((file(topic), topic.name.known_str()?)))
        .collect();
    for topic in topics().filter(|topic| !fitting.contains(&(file(topic), topic.name.as_str()))) {
        let Some(replicas) = &topic.replication else { continue };
        if factor(topic).is_some_and(|factor| factor > brokers.count) {
            let finding = of_topic(brokers, topic, replicas);
            // A script may be for another cluster, but a container of the same project is not.
            let deployment = topic.process.map(|at| at.deployment);
            let is_ours = brokers
                .nodes
                .iter()
                .any(|n| deployment.is_some() && n.process.map(|at| at.deployment) == deployment);
            let is_sure = is_ours || topic.owner.is_some() || cx.cluster.is_declared;
            out.push(if is_sure { finding } else { finding.severity(Severity::Warning) });
        }
    }
}

fn calls<'m>(cx: &OneCluster<'m>) -> impl Iterator<Item = &'m BrokerToolCall> {
    cx.cluster.tools.iter().filter_map(|at| Some(&cx.model.tools.get(*at)?.call))
}

fn has_share_consumer(cx: &OneCluster<'_>) -> bool {
    calls(cx).any(|call| call.tool.contains("share-consumer"))
        || transactions::in_code(cx, ClientFeature::ShareGroups).is_some()
}

/// Does anybody use, manage or set up share groups?
fn has_share_groups(cx: &OneCluster<'_>) -> bool {
    let sets_up = |node: &Node| {
        let mut features = node.format_calls.iter().flat_map(|format| &format.features);
        node.settings.iter().any(|setting| setting.key().starts_with("group.share."))
            || features.any(|feature| feature.as_str().starts_with("share.version"))
    };
    has_share_consumer(cx)
        || calls(cx)
            .any(|call| call.tool.contains("share-groups") || call.other_arguments.contains("share.version"))
        || cx.members().any(sets_up)
}

/// The factor that a broker uses, unless the feature is off or unknown.
fn factor<'m>(node: &'m Node, key: &str) -> Option<NumericSetting<'m>> {
    if key == TIERED {
        let is_on = node.lookup("remote.log.storage.system.enable").known() == Some("true");
        let has_own = node.settings.get("remote.log.metadata.manager.class.name").is_some()
            || node.settings.get("remote.log.metadata.manager.impl.prefix").is_some();
        return match node.lookup(key) {
            _ if !is_on || has_own => None,
            SettingLookup::Set(_) => number(node, key),
            // From `TopicBasedRemoteLogMetadataManagerConfig`, which is not in the catalog.
            _ => node.is_complete().then_some(NumericSetting { value: 3, setting: None }),
        };
    }
    // Share groups are a preview up to 4.1.
    if key == SHARE && !node.versions.is_subset_of(VersionSet::since((4, 2, 0))) {
        return None;
    }
    // Kafka's sample file sets these factors to 1.
    let found = number(node, key)?;
    (found.setting.is_some() || !node.image.facts.starts_from_sample).then_some(found)
}

fn too_high(
    cx: &Context<'_>,
    brokers: &Brokers<'_>,
    factor: usize,
    set: &[(&Node, &Setting, i64)],
) -> Option<Finding> {
    let (key, severity, effect) = FACTORS.get(factor)?;
    let (_, setting, value) = set.first()?;
    let (advice, fix) = advice(cx, brokers, set.iter().map(|(node, ..)| *node), &[*key]);
    let message = format!("{key} is {value}, but the cluster has {}", brokers.describe());
    let mut finding = Finding::at(Code::KL310, setting.place(), message)
        .label(format!("needs {value} brokers"))
        .severity(*severity)
        .help(effect.to_string())
        .advise(advice)
        .fix_if(fix)
        .key(*key);
    for (node, setting, value) in set {
        finding = finding.node(node).related_value(setting.place(), format!("{value} on {node}"));
    }
    Some(finding)
}

/// One finding for all factors that are missing. `transactions` looks for a program that needs them.
fn not_set(
    cx: &Context<'_>,
    brokers: &Brokers<'_>,
    unset: &[(usize, Vec<&Node>)],
    transactions: impl FnOnce() -> Option<Span>,
) -> Option<Finding> {
    let missing: Vec<_> = unset.iter().filter_map(|(i, nodes)| Some((FACTORS.get(*i)?, nodes))).collect();
    let ((key, severity, effect), nodes) = missing.first()?;
    // Most programs use no transactions, so whoever did not set this one probably does not need it.
    let user = if *key == TRANSACTIONS { transactions() } else { None };
    let severity = if *key == TRANSACTIONS && user.is_none() { &Severity::Info } else { severity };
    let first = nodes.first()?;
    // The broker that a client asks creates the topic with its own factor.
    let fits_somewhere = |key: &str| {
        let fits = |node: &&Node| factor(node, key).is_some_and(|own| own.value <= i64::from(brokers.count));
        [OFFSETS, TRANSACTIONS].contains(&key) && brokers.nodes.iter().any(fits)
    };
    let (severity, effect) = match fits_somewhere(key) {
        true => {
            let nowhere = missing.iter().find(|((key, ..), _)| *key == TRANSACTIONS && !fits_somewhere(key));
            let rest = nowhere.map_or_else(String::new, |((_, _, effect), _)| format!(" {effect}"));
            (severity.min(&Severity::Warning), format!("{ON_SOME}{rest}"))
        }
        false => (severity, (*effect).to_owned()),
    };
    // Those who do not use share groups need not read about them.
    let keys: Vec<&str> = missing
        .iter()
        .map(|((key, ..), _)| *key)
        .filter(|k| *k != SHARE || *severity == Severity::Info)
        .collect();
    let message = message_for_defaults(&keys, brokers);
    let (advice, fix) = advice(cx, brokers, brokers.nodes.iter().copied(), &keys);
    let mut finding = Finding::new(Code::KL310, first.anchor, message)
        .label(format!("{first} sets no factor, so the default applies"))
        .severity(*severity)
        .help(effect.to_string())
        .advise(advice)
        .fix_if(fix);
    for key in keys {
        finding = finding.key(key);
    }
    finding = finding.related_if(user, "needs transactions");
    for node in *nodes {
        finding = finding.node(node).related(node.anchor, format!("{node} uses the default too"));
    }
    Some(finding)
}

/// What to set on those of `nodes` whose factors are too high, and the fix.
fn advice<'m>(
    cx: &Context<'_>,
    brokers: &Brokers<'_>,
    nodes: impl Iterator<Item = &'m Node>,
    keys: &[&str],
) -> (Advice, Option<Fix>) {
    let count = i64::from(brokers.count);
    let of_node = |node: &'m Node| {
        let is_high = |key: &&str| factor(node, key).is_some_and(|factor| factor.value > count);
        let high = Vec::from_iter(keys.iter().copied().filter(is_high));
        (!high.is_empty()).then(|| for_brokers(node, &high, brokers.count))
    };
    let all = Vec::from_iter(nodes.filter_map(of_node));
    let advice = match all.as_slice() {
        [] => "".into(),
        [one] => one.advice(),
        [first, ..] => first.advice_after("On every broker,"),
    };
    (advice, SettingAssignments::fix_all(cx, &all))
}

fn of_topic(brokers: &Brokers<'_>, topic: &Topic, replicas: &Text) -> Finding {
    let (name, value) = (&topic.name, replicas.as_str().trim());
    let set = if topic.owner.is_some() { "Set replicas to" } else { "Use --replication-factor" };
    let message = format!("topic {name} needs {value} replicas, but the cluster has {}", brokers.describe());
    Finding::at(Code::KL310, replicas.slice().trim(), message)
        .label(format!("needs {value} brokers"))
        .help(format!(
            "Kafka cannot create the topic (InvalidReplicationFactorException). {set} {}.",
            brokers.count
        ))
        .replacing(replicas.slice().trim(), brokers.count)
        .topic(name)
        .shared_cause(
            format!("the cluster has {}, which is too few for the replication factor of", brokers.describe()),
            None,
        )
}

/// A cluster counts as usable without transactions or share groups. The broker that a client asks creates the topic.
fn with_harm(finding: Finding) -> Finding {
    if finding.has_key(OFFSETS) {
        return finding
            .harm(ClusterDamage::UnusableIfOnAll("consumer groups hang because there are too few brokers"));
    }
    if finding.has_key(DEFAULT) {
        return finding.harm(ClusterDamage::UnusableIfOnAll(
            "new topics cannot be created because there are too few brokers",
        ));
    }
    finding
}

/// The message for replication factors that are left at their default of 3.
fn message_for_defaults(keys: &[&str], brokers: &Brokers<'_>) -> String {
    let (verb, defaults) = if keys.len() == 1 { ("is", "defaults to") } else { ("are", "default to") };
    format!(
        "{} {verb} not set and {defaults} 3, but the cluster has {}",
        join_names(keys),
        brokers.describe()
    )
}
