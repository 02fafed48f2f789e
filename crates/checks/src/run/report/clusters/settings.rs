//! Lists a node's settings for the report. An unknown part of a key or value is shown as `${…}`.

use crate::base::diagnostic::Secrets;
use crate::base::prelude::*;
use crate::base::report;
use crate::base::settings::Detail;

/// Returns the node's settings, sorted by key. The list is empty below [`Detail::Settings`], and includes Kafka's
/// defaults for [`Detail::Defaults`].
pub(super) fn report_settings(node: &Node, secrets: &Secrets<'_>, detail: Detail) -> Vec<report::Setting> {
    if detail < Detail::Settings {
        return Vec::new();
    }

    let mut settings = Vec::new();
    for setting in node.settings.iter() {
        // A line such as `hunter2` has no separator. It may be anything, even a password that lost its key.
        if setting.value.as_str().is_empty() && !setting.key().contains('.') {
            continue;
        }
        // Show a reference to a config provider, such as `${file:/secrets:password}`, as it is written.
        let written = node.provider_settings.iter().find(|written| written.key() == setting.key());
        settings.push(explicit_setting(node, written.unwrap_or(setting), secrets));
    }
    if detail == Detail::Defaults {
        for key in catalog::keys(ConfigScope::Server) {
            settings.extend(default_setting(node, key));
        }
    }
    settings.order_by(|left, right| left.key.cmp(&right.key));
    settings
}

fn explicit_setting(node: &Node, setting: &Setting, secrets: &Secrets<'_>) -> report::Setting {
    let is_from_image = setting.origin == SettingOrigin::Image;
    report::Setting {
        key: secrets.mask_key(setting.key(), &setting.name).replace(HOLE, "${…}"),
        value: setting.value.as_str().replace(HOLE, "${…}"),
        origin: if is_from_image && node.operator_member.is_some() {
            "operator"
        } else {
            setting.origin.name()
        },
        span: (!is_from_image).then(|| setting.value.span()),
        overrides: setting.overridden.iter().rev().copied().collect(),
    }
}

/// Returns the entry for Kafka's default of `key`, or `None` if the node is not known to use that default.
fn default_setting(node: &Node, key: &str) -> Option<report::Setting> {
    let SettingLookup::Default(default) = node.lookup(key) else { return None };
    let value = match (key, node.id_setting()) {
        // If only one of these two keys is set, Kafka copies its value to the other.
        ("broker.id" | "node.id", Some(id)) => id.value.as_str().replace(HOLE, "${…}"),
        _ => default.to_owned(),
    };
    Some(report::Setting { key: key.to_owned(), value, origin: "default", span: None, overrides: Vec::new() })
}
