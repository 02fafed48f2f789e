//! KL314, KL317: settings of brokers in whose place the dedicated controllers use their own.

use crate::base::advice::assignments::SettingAssignments;
use crate::base::advice::key_spelling::spelled;
use crate::base::lookups::numbers::{NumericSetting, number};
use crate::base::lookups::object_storage::replaces_replicas;
use crate::base::prelude::*;

const FACTOR: &str = "default.replication.factor";
const PARTITIONS: &str = "num.partitions";
const IN_SYNC: &str = "min.insync.replicas";

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let nodes = || cx.members();
    let controllers: Vec<&Node> = nodes().filter(|n| n.is_controller()).collect();
    let brokers: Vec<&Node> = nodes().filter(|n| n.is_broker()).collect();
    if controllers.is_empty() || controllers.iter().any(|n| n.is_broker()) {
        return;
    }
    let has_one_copy = brokers.len() < 2 || replaces_replicas(cx);
    let keys: &[&str] = if has_one_copy { &[PARTITIONS] } else { &[FACTOR, IN_SYNC, PARTITIONS] };
    out.extend(keys.iter().filter_map(|key| lost(cx, key, &brokers, &controllers)));
}

/// A number that brokers set to more than 1, while the controllers have a lower one.
fn lost(cx: &OneCluster<'_>, key: &str, brokers: &[&Node], controllers: &[&Node]) -> Option<Finding> {
    let wanted: Vec<(&Setting, i64)> =
        brokers.iter().filter_map(|n| n.settings.get(key).zip(number(n, key).map(|n| n.value))).collect();
    let (setting, value) = wanted.iter().copied().min_by_key(|w| w.1)?;
    let own: Option<Vec<(&Node, NumericSetting<'_>)>> =
        controllers.iter().map(|n| Some((*n, number(n, key)?))).collect();
    let (controller, has) = own?.into_iter().min_by_key(|(_, n)| n.value)?;
    if value <= has.value {
        return None;
    }
    let name = spelled(controller, key);
    let names = join_nodes(controllers.iter());
    let by_default = if has.setting.is_none() { " by default" } else { "" };
    let leaves_one_replica = key == FACTOR && has.value == 1;
    let (code, message, severity, help) = if key != IN_SYNC {
        let (what, option) = if key == FACTOR {
            ("a replication factor", "--replication-factor")
        } else {
            ("a partition count", "--partitions")
        };
        (
            Code::KL314,
            format!("the brokers set {key} to {value}, but the controllers use {}{by_default}", has.value),
            if leaves_one_replica && cx.is_production(cx.cluster) {
                Severity::Warning
            } else {
                Severity::Info
            },
            format!(
                "Set {name} to {value} on {names} too. The controllers' value applies whenever a client \
                 creates a topic without {what}, such as kafka-topics without {option}."
            ),
        )
    } else {
        // `eligible.leader.replicas.version` is on for clusters that were formatted by 4.1 or later.
        let new = VersionSet::since((4, 1, 0));
        if !controllers.iter().all(|n| n.versions.is_subset_of(new)) {
            return None;
        }
        (
            Code::KL317,
            format!(
                "the brokers' {key} of {value} is ignored, because the controllers use {}{by_default}",
                has.value
            ),
            Severity::Warning,
            format!(
                "In a cluster that was created with Kafka 4.1 or later, writes with acks=all then succeed \
                 with {} in sync. Set {name} to {value} on {names}.",
                if has.value == 1 {
                    "a single replica".to_owned()
                } else {
                    format!("{} replicas", has.value)
                }
            ),
        )
    };
    let mut finding = Finding::at(code, setting.place(), message)
        .label("only set on the brokers")
        .severity(severity)
        .help(help)
        .fix_if(SettingAssignments::fix_numbers(cx, controllers.iter().copied(), &[key], value))
        .key(key);
    finding.identity.is_hint_in_old_baselines = leaves_one_replica;
    for node in brokers.iter().filter(|n| n.settings.get(key).is_some()) {
        finding = finding.node(node);
    }
    for node in controllers {
        finding = finding.node(node);
        finding = match node.settings.get(key) {
            Some(setting) => finding.related_value(setting.place(), format!("the value of {node}")),
            None => finding.related(node.anchor, format!("{node} does not set it")),
        };
    }
    Some(finding)
}
