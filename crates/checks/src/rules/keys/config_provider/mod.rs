//! KL509: `${provider:path:key}` that Kafka does not resolve.
//!
//! Kafka resolves it only if `config.providers` names the provider, exactly as written, and `config.providers.<name>.class`
//! sets its class; otherwise the text stays as it is (`AbstractConfig.resolveConfigVariables`, `ConfigTransformer`; tried
//! with 3.4.1, 3.9.1 and 4.2.1).

pub(crate) mod connector;

use super::finding::shown;
use super::owner::SettingsOwner;
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::provider;

pub(super) fn judge(owner: &SettingsOwner<'_>, setting: &Setting) -> Option<Finding> {
    let value = setting.value.as_str();
    if !(value.contains('$') && value.contains("${"))
        || setting.origin == SettingOrigin::Image
        || setting.key().starts_with("config.providers")
    {
        return None;
    }

    let providers = owner.settings.get("config.providers");
    // If none is configured, `${host:9092}` is a template that Spring, Maven or a shell fills in before Kafka sees it.
    let mut found = provider::references(setting.value.slice())
        .filter(|(name, _)| !provider::is_configured(owner.settings, name));
    let (name, range) = found.find(|(name, _)| providers.is_some() || provider::is_common_name(name))?;
    let slice = setting.value.slice().range(range);
    let listed = match providers {
        Some(list) if list.value.as_str().has_hole() => return None,
        Some(list) => list.value.as_str().trim().split(',').any(|n| n == name),
        // Unseen settings may include it.
        None if owner.is_incomplete => return None,
        None => false,
    };
    let class = format!("config.providers.{name}.class");
    let why = match (providers, listed) {
        (None, _) => "config.providers is not set".to_owned(),
        (Some(_), false) => format!("config.providers does not name {name}"),
        (Some(_), true) if owner.is_incomplete => return None,
        (Some(_), true) => format!("{class} is not set"),
    };

    let message = format!("Kafka does not resolve ${{{name}:…}} in {}: {why}", shown(setting));
    let finding =
        Finding::at(Code::KL509, slice, message).key(setting.key()).label("taken literally").help(format!(
            "Kafka uses the unresolved placeholder as the value. Name the provider in config.providers \
             and set {class} to {}; or write the value here.",
            provider::suggested_class(name)
        ));
    if listed {
        return Some(finding);
    }
    Some(finding.related_if(providers.map(|list| &list.value), "the configured providers"))
}
