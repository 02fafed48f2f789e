//! KL501: a key that no Kafka release knows. Kafka silently ignores it, so the default applies.
//!
//! Plugins read keys of their own, so an unknown key is only reported if it resembles a real key, is a well-known
//! mistake, or starts with the same word as Kafka's keys.

mod client_setting;
mod known_mistakes;
pub(crate) mod program_setting;
pub(crate) mod topic_setting;

use std::sync::LazyLock;

use super::finding::{UNKNOWN_KEY_HELP, display_key, finding_at_key, rename_edit, suggest_rename};
use super::owner::SettingsOwner;
use super::{cost, intent};
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::accepted_values;
use kraftlint_knowledge::kafka::catalog::NearestKey;
use kraftlint_reading::full_width;

/// Returns a finding for a setting whose key is not in the catalog, or `None` if the key may be deliberate.
///
/// The finding is only a hint unless it is costly that the setting is ignored.
pub(super) fn check(owner: &SettingsOwner<'_>, setting: &Setting) -> Option<Finding> {
    if is_exempt(owner, setting) {
        return None;
    }
    let nearest = nearest_key(owner, setting.key());
    let mut finding = known_mistakes::check(owner, setting).or_else(|| match &nearest {
        Some(nearest) => Some(misspelt_key(owner, setting, nearest)),
        None => check_invented_key(owner, setting),
    })?;

    // A release that is newer than the catalog may really have this key.
    if let Some(release) = owner.node.and_then(Node::newer_series) {
        for fix in &mut finding.fixes {
            fix.safety = Safety::Unsafe;
        }
        finding = finding.advise(format!(
            "If Kafka {release} has this setting, keep it: kraftlint only knows the settings up to {}.",
            release.judged_as.name()
        ));
    }
    let finding = finding.intended_values(intent::intended_by_unknown_key(owner, setting, nearest.as_ref()));
    let is_costly = cost::is_unknown_key_costly(owner, setting, nearest.as_ref());
    Some(if is_costly { finding } else { finding.severity(Severity::Info) })
}

/// Returns `true` for an unknown key that must not be reported, although it may resemble a real one.
fn is_exempt(owner: &SettingsOwner<'_>, setting: &Setting) -> bool {
    let value = setting.value.as_str();
    match setting.key() {
        // Bitnami's chart writes this for its log files. Renaming it to `log.dir` would move the data.
        "logs.dir" => value.trim() == "/opt/bitnami/kafka/logs",
        // Kafka Streams has this key, and so do applications that create topics.
        "replication.factor" => !owner.is_server(),
        // The syntax rules name the sign in `node.id＝1`.
        key if full_width::find_separator(key).is_some() => true,
        // A single word without a value is a stray line, which KL012 reports.
        key => value.is_empty() && !key.contains('.'),
    }
}

/// Returns the real key that `key` was probably meant to be, preferring one that `owner` reads.
fn nearest_key(owner: &SettingsOwner<'_>, key: &str) -> Option<NearestKey> {
    server_key_from_topic_key(owner, key)
        .or_else(|| catalog::nearest(owner.scopes, key, owner.versions.bits()))
        .or_else(|| catalog::nearest(&ConfigScope::ALL, key, owner.versions.bits()))
}

/// Returns the right server key if `key` is a topic's key with `log.` in front. That usually gives the server key, but
/// not always: for `log.segment.ms`, this returns `log.roll.ms`.
fn server_key_from_topic_key(owner: &SettingsOwner<'_>, key: &str) -> Option<NearestKey> {
    if !owner.is_server() {
        return None;
    }
    let key = catalog::server_key_for_topic_key(key.strip_prefix("log.")?)?;
    let is_known = catalog::known_in(ConfigScope::Server, key) & owner.versions.bits() != 0;
    is_known.then_some(NearestKey { key, scope: ConfigScope::Server, differs_only_in_case: false })
}

/// Returns the finding for a key that is a misspelling of `nearest`.
fn misspelt_key(owner: &SettingsOwner<'_>, setting: &Setting, nearest: &NearestKey) -> Finding {
    let (name, right_key) = (display_key(setting), nearest.key);
    let message = if nearest.differs_only_in_case {
        format!(
            "{name} differs from {right_key} only in upper and lower case, but Kafka's keys are case-sensitive"
        )
    } else {
        format!("Kafka has no setting {name}; did you mean {right_key}?")
    };
    let reads_right_key = owner.scopes.contains(&nearest.scope);
    let label = if reads_right_key {
        "unknown key".to_owned()
    } else {
        format!("unknown key; {right_key} is not a {} setting either", owner.kind)
    };
    let finding = finding_at_key(Code::KL501, setting, message).label(label);

    if let Some(help) = advice_to_remove(owner, setting, right_key) {
        return finding.help(help);
    }
    if reads_right_key
        && may_accept_value(nearest, setting)
        && let Some(edit) = rename_edit(owner, setting, right_key)
    {
        let safety = if nearest.differs_only_in_case { Safety::Safe } else { Safety::Unsafe };
        return suggest_rename(finding, right_key, edit, safety);
    }
    finding.help(UNKNOWN_KEY_HELP)
}

/// Returns a help text if `setting` should be removed rather than renamed to `right_key`.
fn advice_to_remove(owner: &SettingsOwner<'_>, setting: &Setting, right_key: &str) -> Option<String> {
    if let Some(right) = owner.settings.get(right_key).filter(|right| right.origin != SettingOrigin::Image) {
        let advice = if right.value.known_str() == setting.value.known_str() {
            "Remove this line."
        } else {
            "Correct that value if it is wrong, and remove this line."
        };
        return Some(format!("{} is also set, and only its value takes effect. {advice}", right.name));
    }

    // With the right key, a broker in ZooKeeper mode would refuse to start, unless it migrates.
    let uses_zookeeper =
        owner.node.is_some_and(|node| !node.is_kraft() && node.settings.get("zookeeper.connect").is_some());
    let may_migrate = owner.settings.get("zookeeper.metadata.migration.enable").is_some();
    (right_key == "controller.listener.names" && uses_zookeeper && !may_migrate).then(|| {
        "This broker uses ZooKeeper, and controller.listener.names is for KRaft mode. Remove the line."
            .to_owned()
    })
}

/// Returns `false` if every release rejects the value of `setting` for the `nearest` key. Renaming would then turn an
/// ignored setting into an error at startup.
fn may_accept_value(nearest: &NearestKey, setting: &Setting) -> bool {
    setting.value.known_str().is_none_or(|value| {
        !accepted_values::check_acceptance(nearest.scope, nearest.key, value, VersionSet::all())
            .is_malformed()
    })
}

/// Returns a finding for a node's key that resembles no real key, but starts like one, as `log.retention.days` does.
/// Returns `None` if an unknown image, a vendor's distribution or an application may read the key.
fn check_invented_key(owner: &SettingsOwner<'_>, setting: &Setting) -> Option<Finding> {
    let (node, key) = (owner.node?, setting.key());
    // An env file is often shared with applications, which have variables such as `KAFKA_GROUP_NAME`.
    let may_be_for_application = setting.origin == SettingOrigin::EnvFile
        && starts_with_any(key, &["producer.", "consumer.", "group."]);
    if owner.runs_unknown_image()
        || owner.accepts_vendor_keys()
        || may_be_for_application
        || !starts_like_kafka_key(key)
    {
        return None;
    }

    let newer_release = node.newer_series();
    let releases = match newer_release {
        Some(release) => format!("3.0 to {}", release.judged_as.name()),
        None => "3.0 and later".to_owned(),
    };
    let message = format!("Kafka {releases} have no {} setting {}", owner.kind, display_key(setting));
    let finding = finding_at_key(Code::KL501, setting, message).label("unknown key");
    Some(match catalog::units::key_with_other_unit(key, owner.versions.bits()) {
        Some((real_key, unit)) => finding.help(format!(
            "Convert the value to {unit}, and set {real_key} instead. Kafka silently ignores unknown keys."
        )),
        None if newer_release.is_some() => finding.help(UNKNOWN_KEY_HELP).severity(Severity::Info),
        None => finding.help(UNKNOWN_KEY_HELP),
    })
}

/// Returns `true` if the first word of `key` also starts a key of Kafka's servers or consumers, such as `log`, and is
/// not one that plugins use too.
fn starts_like_kafka_key(key: &str) -> bool {
    /// First words that the keys of metrics reporters and other plugins have too.
    const SHARED_WITH_PLUGINS: [&str; 9] =
        ["kafka", "metric", "metrics", "security", "ssl", "sasl", "client", "principal", "authorizer"];
    static FIRST_WORDS: LazyLock<HashSet<&str>> = LazyLock::new(|| {
        let keys = catalog::keys(ConfigScope::Server).chain(catalog::keys(ConfigScope::Consumer));
        keys.filter_map(first_word).filter(|word| !SHARED_WITH_PLUGINS.contains(word)).collect()
    });
    first_word(key).is_some_and(|word| FIRST_WORDS.contains(word))
}

/// Returns the text before the first dot, or `None` if `key` has no dot.
fn first_word(key: &str) -> Option<&str> {
    key.split_once('.').map(|(word, _)| word)
}
