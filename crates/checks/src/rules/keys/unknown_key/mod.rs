//! KL501: a key that no release knows, but that is close to a real one or starts like Kafka's own.

pub(crate) mod client_setting;
pub(crate) mod topic_setting;

use std::sync::OnceLock;

use super::finding::{at, help_to_rename, rename, shown};
use super::loss;
use super::owner::SettingsOwner;
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::accepted_values;
use kraftlint_knowledge::kafka::catalog::NearestKey;

pub(super) fn judge(owner: &SettingsOwner<'_>, setting: &Setting) -> Option<Finding> {
    let key = setting.key();
    // Bitnami's chart writes it, for the folder of the log files. Renaming it would move the data.
    if key == "logs.dir" && setting.value.as_str().trim() == "/opt/bitnami/kafka/logs" {
        return None;
    }
    // Kafka Streams has it, and so do applications that create topics.
    if key == "replication.factor" && owner.node.is_none() && !owner.scopes.contains(&ConfigScope::Topic) {
        return None;
    }
    // A key without value and separator is a stray line, which KL012 reports.
    if setting.value.as_str().is_empty() && !key.contains('.') {
        return None;
    }
    let near = of_topic_name(owner, key)
        .or_else(|| catalog::nearest(owner.scopes, key, owner.versions.bits()))
        .or_else(|| catalog::nearest(&ConfigScope::ALL, key, owner.versions.bits()));
    let mut finding = describe(owner, setting, near.as_ref())?;
    if let Some(release) = owner.node.and_then(Node::newer_series) {
        finding.fixes.iter_mut().for_each(|fix| fix.safety = Safety::Unsafe);
        finding = finding.advise(format!(
            "If Kafka {release} has this setting, keep it: kraftlint only knows the settings up to {}.",
            release.judged_as.name()
        ));
    }
    let finding = finding.meant(loss::meant_by_unknown(owner, setting, near.as_ref()));
    Some(if loss::by_unknown(owner, setting, near.as_ref()) {
        finding
    } else {
        finding.severity(Severity::Info)
    })
}

fn describe(owner: &SettingsOwner<'_>, setting: &Setting, near: Option<&NearestKey>) -> Option<Finding> {
    let key = setting.key();
    let help = "Correct the name, or remove the setting. Kafka silently ignores unknown keys.";
    // A switch in the scripts of Bitnami's image, which other images turn into a property.
    if let Some(node) = owner.node.filter(|n| n.image.family() != Family::Bitnami)
        && (key == "allow.plaintext.listener"
            || key == "enable.kraft" && node.is_kraft() && node.is_image_known)
        && setting.mapped_key.is_some()
    {
        let message =
            format!("{} is specific to Bitnami's image and has no effect on {node}", shown(setting));
        let help = "Remove the variable. Other images do not need it.";
        let finding = at(Code::KL501, setting, message).label("only for Bitnami's image").help(help);
        return Some(finding.severity(Severity::Info));
    }
    if let Some(node) = owner.node.filter(|n| n.is_image_known && n.image.family() != Family::Wurstmeister)
        && key == "create.topics"
        && setting.mapped_key.is_some()
    {
        let message =
            format!("{} is specific to wurstmeister/kafka and has no effect on {node}", setting.name);
        let help = "This image does not create the topics. Create them once the broker is up, for example from a \
             separate container, and remove the variable.";
        return Some(at(Code::KL501, setting, message).label("only for wurstmeister/kafka").help(help));
    }
    // Old guides to large messages name it for consumers and brokers alike. `fetch.max.bytes` is something else on a broker.
    if key == "fetch.message.max.bytes" && owner.node.is_some() {
        let message = format!("Kafka has no setting {}; only consumers before 2.0 had it", shown(setting));
        let help = "Remove this setting. To allow large messages, set message.max.bytes on the brokers and \
             max.request.size on the producers.";
        return Some(at(Code::KL501, setting, message).label("unknown key").help(help));
    }
    let Some(near) = near else {
        // Confluent Server has its own keys, and the entrypoint of an unknown image may read any variable.
        let others = owner.node.is_some_and(|n| {
            let unknown_image = n.image.facts.is_unknown() && n.process.is_some();
            unknown_image || n.image.facts.accepts_vendor_keys
        });
        // An env file often has the variables of applications, too.
        let is_shared = setting.origin == SettingOrigin::EnvFile
            && starts_with_any(key, &["producer.", "consumer.", "group."]);
        if others || is_shared || !is_own_space(key) || owner.node.is_none() {
            return None;
        }
        let in_other_unit = catalog::units::key_with_other_unit(key, owner.versions.bits());
        let help = match &in_other_unit {
            Some((real, unit)) => format!(
                "Convert the value to {unit}, and set {real} instead. Kafka silently ignores unknown keys."
            ),
            None => help.to_owned(),
        };
        let newer = owner.node.and_then(Node::newer_series);
        let releases = match newer {
            Some(newer) => format!("3.0 to {}", newer.judged_as.name()),
            None => "3.0 and later".to_owned(),
        };
        let message = format!("Kafka {releases} have no {} setting {}", owner.what, shown(setting));
        let finding = at(Code::KL501, setting, message).label("unknown key").help(help);
        return Some(if newer.is_some() && in_other_unit.is_none() {
            finding.severity(Severity::Info)
        } else {
            finding
        });
    };
    let here = owner.scopes.contains(&near.scope);
    let right = owner.settings.get(near.key).filter(|s| s.origin != SettingOrigin::Image);
    let message = if near.differs_only_in_case {
        format!(
            "{} differs from {} only in upper and lower case, but Kafka's keys are case-sensitive",
            shown(setting),
            near.key
        )
    } else {
        format!("Kafka has no setting {}; did you mean {}?", shown(setting), near.key)
    };
    let label = if here {
        "unknown key".to_owned()
    } else {
        format!("unknown key; {} is not a {} setting either", near.key, owner.what)
    };
    let mut finding = at(Code::KL501, setting, message).label(label).help(help);
    if let Some(right) = right {
        let advice = if right.value.known_str() == setting.value.known_str() {
            "Remove this line."
        } else {
            "Correct that value if it is wrong, and remove this line."
        };
        let help = format!("{} is also set, and only its value takes effect. {advice}", right.name);
        return Some(finding.help(help));
    }
    let has_zookeeper =
        owner.node.is_some_and(|n| !n.is_kraft() && n.settings.get("zookeeper.connect").is_some());
    let migrates = owner.settings.get("zookeeper.metadata.migration.enable").is_some();
    if has_zookeeper && !migrates && near.key == "controller.listener.names" {
        return Some(finding.help(
            "This broker uses ZooKeeper, and controller.listener.names is for KRaft mode. Remove the line.",
        ));
    }
    if here
        && takes(near.scope, near.key, setting)
        && let Some(edit) = rename(owner, setting, near.key)
    {
        finding = finding.help(help_to_rename(&edit));
        let safety = if near.differs_only_in_case { Safety::Safe } else { Safety::Unsafe };
        finding =
            finding.fix(Fix { safety, message: format!("rename it to {}", near.key), edits: vec![edit] });
    }
    Some(finding)
}

/// Most settings of topics are called `log.…` on a broker, but `segment.ms` is `log.roll.ms` there.
fn of_topic_name(owner: &SettingsOwner<'_>, key: &str) -> Option<NearestKey> {
    let (Some(_), Some(topic_key)) = (owner.node, key.strip_prefix("log.")) else { return None };
    let key = catalog::server_key_for_topic_key(topic_key)?;
    let is_known = catalog::known_in(ConfigScope::Server, key) & owner.versions.bits() != 0;
    is_known.then_some(NearestKey { key, scope: ConfigScope::Server, differs_only_in_case: false })
}

/// Would Kafka accept the value under the right name? If not, renaming alone only makes things worse.
fn takes(scope: ConfigScope, key: &str, setting: &Setting) -> bool {
    let judge = |value| accepted_values::check_acceptance(scope, key, value, VersionSet::all());
    !setting.value.known_str().is_some_and(|value| judge(value).is_malformed())
}

/// Does the key start like several of Kafka's own server keys?
fn is_own_space(key: &str) -> bool {
    static HEADS: OnceLock<HashSet<&'static str>> = OnceLock::new();
    let heads = HEADS.get_or_init(|| {
        // Leaves out words that others use too, because a reporter or plugin may read such a key.
        const SHARED: [&str; 9] =
            ["kafka", "metric", "metrics", "security", "ssl", "sasl", "client", "principal", "authorizer"];
        let keys = catalog::keys(ConfigScope::Server).chain(catalog::keys(ConfigScope::Consumer));
        keys.filter_map(|k| k.split_once('.').map(|(head, _)| head)).filter(|h| !SHARED.contains(h)).collect()
    });
    key.split_once('.').is_some_and(|(head, _)| heads.contains(head))
}
