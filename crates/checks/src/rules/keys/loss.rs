//! What a misplaced or unknown key was meant to do, and whether it is costly that this does not happen.

use super::owner::SettingsOwner;
use crate::base::finding::IntendedValue;
use crate::base::lookups::ignored_setting_cost;
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::catalog::NearestKey;

/// What the program does instead of what the ignored setting asks for. `None` if that is harmless or unknown.
pub(super) fn instead(owner: &SettingsOwner<'_>, setting: &Setting) -> Option<String> {
    let wanted = setting.value.known_str().map(str::trim).filter(|v| !v.is_empty())?;
    let key = setting.key();
    if is_guarantee(key, wanted) {
        return owner.node.map(|_| format!("Only clients that set {key} themselves get this guarantee."));
    }
    // A default that is written out asks for nothing special.
    let is_default =
        |scope: ConfigScope| catalog::defs(scope, key).iter().any(|def| def.default.value() == Some(wanted));
    if ConfigScope::ALL.into_iter().any(is_default) {
        return None;
    }
    // A consumer gets every message, whatever this limit is, and it is set in the consumer's own configuration.
    if key == "max.partition.fetch.bytes" {
        return None;
    }
    let meant = meant(owner, key)?;
    let actual = actual(owner, meant)?;
    // Another rule reports that.
    let is_invalid = wanted.parse::<i64>().is_err() && actual.parse::<i64>().is_ok();
    // More than another program's limit allows will fail; less always fits.
    let fits = is_size(key) && !ignored_setting_cost::may_exceed(wanted, &actual);
    let is_costly = !is_invalid && !fits && ignored_setting_cost::is_costly(meant, wanted, Some(&actual));
    is_costly.then(|| format!("On this {}, {meant} is {actual}.", owner.what))
}

/// Is it costly that Kafka does not know this key? `near` is the one that was probably meant.
pub(super) fn by_unknown(owner: &SettingsOwner<'_>, setting: &Setting, near: Option<&NearestKey>) -> bool {
    // What people rely on, even if it is unclear which key they meant.
    const RELIED_ON: [&str; 8] =
        ["retention", "cleanup", "partitions", "dir", "dirs", "listeners", "voters", "acks"];
    let (key, wanted) = (setting.key(), setting.value.as_str().trim());
    if wanted.is_empty() {
        return false;
    }
    let exceeds = |limit: Option<u64>| {
        wanted.parse::<u64>().ok().zip(limit).is_none_or(|(wanted, limit)| wanted > limit)
    };
    let limit = || actual(owner, "message.max.bytes")?.parse().ok();
    let has = |words: &[&str]| key.split('.').any(|word| words.contains(&word));
    match (owner.node, near.filter(|near| owner.scopes.contains(&near.scope))) {
        (Some(node), _) if key == "create.topics" => !are_created_anyway(node, wanted),
        (Some(_), _) if key == "fetch.message.max.bytes" => exceeds(limit()),
        (Some(node), Some(near)) => ignored_setting_cost::is_costly_on(node, near.key, wanted),
        (None, Some(near)) => {
            ignored_setting_cost::is_costly(near.key, wanted, actual(owner, near.key).as_deref())
        }
        // Producers keep their default, whatever the broker accepts.
        (_, None) if key.ends_with("request.size") => exceeds(Some(1 << 20)),
        (_, None) if has(&["bytes", "size"]) && has(&["message", "fetch"]) => exceeds(limit()),
        // One replica is what a cluster has at least.
        (_, None) if has(&["replication", "replicas", "isr"]) => exceeds(Some(1)),
        (_, None) => has(&RELIED_ON) && ignored_setting_cost::matters(key),
    }
}

/// What the line with an unknown key was meant to set; nothing if that is unclear.
pub(super) fn meant_by_unknown(
    owner: &SettingsOwner<'_>,
    setting: &Setting,
    near: Option<&NearestKey>,
) -> Vec<IntendedValue> {
    if matches!(setting.key(), "controller.listeners" | "broker.listeners") {
        return meant_listeners(owner, setting).unwrap_or_default();
    }
    let applies =
        |near: &&NearestKey| owner.scopes.contains(&near.scope) || owner.settings.get(near.key).is_some();
    Vec::from_iter(near.filter(applies).map(|near| meant_as(owner, setting, near.key)))
}

/// The value of `setting`, as one that was meant for `key`.
pub(super) fn meant_as(owner: &SettingsOwner<'_>, setting: &Setting, key: &str) -> IntendedValue {
    let source = if owner.settings.get(key).is_some() { key } else { inherited(key) };
    IntendedValue::new(key, setting.value.known_str(), actual(owner, source).as_deref())
}

/// The key whose value applies if a listener has none of its own.
fn inherited(key: &str) -> &str {
    // These mean something else with the prefix of a listener.
    const NOT_INHERITED: [&str; 3] = ["max.connection.creation.rate", "max.connections", "ssl.client.auth"];
    let own = catalog::strip_listener_prefix(key).map(|(_, own)| own);
    own.filter(|own| !NOT_INHERITED.contains(own)).unwrap_or(key)
}

/// Kafka has one list of listeners for both roles.
fn meant_listeners(owner: &SettingsOwner<'_>, setting: &Setting) -> Option<Vec<IntendedValue>> {
    let all = actual(owner, "listeners")?;
    let opened: HashSet<&str> = all.split(',').map(str::trim).collect();
    let wanted = setting.value.known_str()?.split(',').map(str::trim);
    Some(
        wanted
            .map(|entry| IntendedValue::new("listeners", Some(entry), opened.get(entry).copied()))
            .collect(),
    )
}

/// Does the broker create these `topics` (`name:partitions:replicas`) in the same way when a client first asks for them?
fn are_created_anyway(node: &Node, topics: &str) -> bool {
    let defaults = ["num.partitions", "default.replication.factor", "log.cleanup.policy"];
    let is_usual = |topic: &str| {
        topic.split(':').skip(1).zip(defaults).all(|(own, key)| node.lookup(key).known() == Some(own.trim()))
    };
    node.lookup("auto.create.topics.enable").known() == Some("true") && topics.split(',').all(is_usual)
}

/// Is it a guarantee that only a client can give? On a server the setting does nothing.
fn is_guarantee(key: &str, value: &str) -> bool {
    matches!(
        (key, value.to_ascii_lowercase().as_str()),
        ("acks", "all" | "-1") | ("enable.idempotence", "true") | ("isolation.level", "read_committed")
    )
}

fn is_size(key: &str) -> bool {
    const SIZES: [&str; 4] =
        ["max.request.size", "max.message.bytes", "message.max.bytes", "fetch.max.bytes"];
    SIZES.contains(&key)
}

/// The key that has the same effect here as `key` has elsewhere.
fn meant(owner: &SettingsOwner<'_>, key: &str) -> Option<&'static str> {
    if owner.node.is_some() {
        return if is_size(key) { Some("message.max.bytes") } else { catalog::server_key_for_topic_key(key) };
    }
    (key == "message.max.bytes" && owner.scopes == [ConfigScope::Producer]).then_some("max.request.size")
}

/// The value that applies without the setting.
fn actual(owner: &SettingsOwner<'_>, key: &str) -> Option<String> {
    let Some(node) = owner.node else {
        let set = owner.settings.get(key).map(|s| s.value.known_str());
        let default = || catalog::defs(*owner.scopes.first()?, key).last()?.default.value();
        return set.unwrap_or_else(default).map(|v| v.trim().to_owned());
    };
    ignored_setting_cost::actual(node, key)
}
