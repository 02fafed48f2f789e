//! KL322: tiered storage that is switched on, but not everywhere, or without a setting that it needs.
//!
//! Source: `RemoteLogManager`, `ControllerConfigurationValidator`, and real clusters of 3.9.2 and 4.1.2.

use crate::base::prelude::*;

const ENABLE: &str = "remote.log.storage.system.enable";
const MANAGER: &str = "remote.log.storage.manager.class.name";
const LISTENER: &str = "remote.log.metadata.manager.listener.name";
const METADATA: &str = "remote.log.metadata.manager.class.name";
/// What is kept on the broker, and in total.
const LOCAL: [(&str, &str); 2] =
    [("log.local.retention.ms", "log.retention.ms"), ("log.local.retention.bytes", "log.retention.bytes")];

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let tiered = cx.members().filter(|n| n.is_broker()).find_map(|n| Some((n, switched_on(n)?)));
    let Some((broker, setting)) = tiered else { return };
    out.extend(controller_without(cx, broker, setting));
    for node in cx.members().filter(|n| n.is_broker() && n.is_complete()) {
        let Some(setting) = switched_on(node) else { continue };
        out.extend(no_manager(node, setting).or_else(|| unknown_listener(node, setting)));
        out.extend(LOCAL.iter().filter_map(|pair| local_retention(node, *pair)));
    }
}

fn switched_on(node: &Node) -> Option<&Setting> {
    node.settings
        .get(ENABLE)
        .filter(|s| s.value.known_str().is_some_and(|v| v.trim().eq_ignore_ascii_case("true")))
}

/// The controllers check the settings of topics with their own configuration.
fn controller_without(cx: &OneCluster<'_>, broker: &Node, setting: &Setting) -> Option<Finding> {
    let is_off = |n: &&Node| match n.lookup(ENABLE) {
        SettingLookup::Set(setting) => {
            setting.value.known_str().is_some_and(|v| v.trim().eq_ignore_ascii_case("false"))
        }
        SettingLookup::Default(value) => n.is_complete() && value == "false",
        _ => false,
    };
    let node = cx.members().find(|n| n.is_controller() && !n.is_broker() && is_off(n))?;
    let message = format!("tiered storage is on for the broker {broker}, but off on the controller {node}");
    let finding = match node.settings.get(ENABLE) {
        Some(off) => Finding::at(Code::KL322, off.place(), message).label("off"),
        None => Finding::new(Code::KL322, node.anchor, message).label(format!("{ENABLE} is not set")),
    };
    Some(
        finding
            .related_value(setting.place(), "on")
            .help(format!(
                "The controllers check the settings of topics, and reject remote.storage.enable=true \
                 while this is off. Set {ENABLE}=true on the controllers too; they need none of the other \
                 settings for tiered storage."
            ))
            .node(node)
            .node(broker)
            .key(ENABLE),
    )
}

fn no_manager(node: &Node, setting: &Setting) -> Option<Finding> {
    if !node.lookup(MANAGER).is_unset() {
        return None;
    }
    let message = format!("tiered storage is on for {node}, but {MANAGER} is not set");
    let finding = Finding::at(Code::KL322, setting.place(), message)
        .label("needs a storage manager")
        .help(format!(
            "Kafka has no built-in storage manager, and exits with a NullPointerException. Install a \
             plugin, and set {MANAGER} and remote.log.storage.manager.class.path; or remove {ENABLE}."
        ))
        .keys([MANAGER, ENABLE]);
    refuses(node, finding)
}

/// The clients for the remote log metadata ask this broker on that listener.
fn unknown_listener(node: &Node, switch: &Setting) -> Option<Finding> {
    let Some(setting) = node.settings.get(LISTENER) else {
        let is_topic = |s: &Setting| s.value.as_str().trim().ends_with(".TopicBasedRemoteLogMetadataManager");
        let is_kafkas = node.settings.get(METADATA).is_none_or(is_topic);
        let has_servers = node.settings.iter().any(|s| s.key().ends_with("client.bootstrap.servers"));
        let message = format!("tiered storage is on for {node}, but {LISTENER} is not set");
        return (is_kafkas && !has_servers).then(|| {
            Finding::at(Code::KL322, switch.place(), message)
                .label("needs a listener")
                .help(format!(
                    "Kafka keeps the list of remote segments in a topic, and does not know where to find it, so nothing is moved to the remote \
                     storage. Set {LISTENER} to a listener of the broker."
                ))
                .node(node)
                .key(LISTENER)
        });
    };
    let name = setting.value.known_str()?.trim();
    let listeners = node.broker_listeners()?;
    if name.is_empty() || listeners.iter().any(|l| l.name.eq_ignore_ascii_case(name)) {
        return None;
    }
    let message = format!("tiered storage on {node} uses {name}, which is not a listener of the broker");
    let mut finding =
        Finding::at(Code::KL322, setting.place(), message).label("no such listener of the broker");
    if let Some((listeners, _)) = node.listeners() {
        finding = finding.related_value(listeners.place(), "the listeners of this node");
    }
    let finding = finding
        .help(format!(
            "Kafka refuses to start. Set {LISTENER} to a listener of the broker, not of the controller."
        ))
        .key(LISTENER);
    refuses(node, finding)
}

/// KL404: what is kept on the broker must not be more than what is kept in total (`LogConfig.validateRemoteStorageRetention…`).
fn local_retention(node: &Node, (local, total): (&str, &str)) -> Option<Finding> {
    let number = |setting: &Setting| setting.value.number::<i64>();
    let setting = node.settings.get(local)?;
    let kept = number(setting)?;
    // -2 stands for the total.
    let (limit, by) = match node.settings.get(total) {
        Some(by) => (number(by)?, Some(by)),
        None if total == "log.retention.ms" => hours(node)?,
        None => return None,
    };
    if kept == -2 || limit < 0 || (0..=limit).contains(&kept) {
        return None;
    }
    let message = format!("{local} of {node} is {kept}, which exceeds the total retention of {limit}");
    let finding = Finding::at(Code::KL404, setting.place(), message)
        .label("more than the total")
        .related_if(by, "the total");
    let help = format!(
        "Kafka refuses to start. Set {local} to less than {total}, or to -2 to keep as much on the broker as in total."
    );
    refuses(node, finding.help(help).key(local).key(total))
}

/// The total from the keys in minutes and hours, in milliseconds.
fn hours(node: &Node) -> Option<(i64, Option<&Setting>)> {
    let units = [("log.retention.minutes", 60_000), ("log.retention.hours", 3_600_000)];
    let found = units.iter().find_map(|(key, unit)| Some((node.settings.get(key)?, *unit)));
    let Some((setting, unit)) = found else { return Some((168 * 3_600_000, None)) };
    Some((setting.value.number::<i64>()?.saturating_mul(unit), Some(setting)))
}

fn refuses(node: &Node, finding: Finding) -> Option<Finding> {
    let found = refusal(node, VersionSet::since((3, 6, 0)), RefusedBy::Broker, finding)?;
    Some(found.severity(Severity::Error).effect(Effect::RefusesStart, Some(RefusedBy::Broker)))
}
