//! Configuration providers, with which Kafka itself replaces `${name:path:key}` before it parses a value
//! (`AbstractConfig.resolveConfigVariables`, `ConfigTransformer`).

use super::setting::{KafkaSettings, Setting};
use kraftlint_reading::text::{Holes as _, Slice, Text};
use std::ops::Range;

/// Returns `true` if `name` is a common name for a configuration provider, so that `${name:…}` is probably meant for Kafka.
pub fn is_common_name(name: &str) -> bool {
    const NAMES: [&str; 10] = [
        "file",
        "dir",
        "directory",
        "env",
        "secret",
        "secrets",
        "secretsManager",
        "secretsmanager",
        "vault",
        "securepass",
    ];
    NAMES.contains(&name)
}

/// Returns the usual class of the provider `name`, or a description of what to write, for use in help text.
pub fn suggested_class(name: &str) -> &'static str {
    match name {
        "file" => "org.apache.kafka.common.config.provider.FileConfigProvider",
        "dir" | "directory" => "org.apache.kafka.common.config.provider.DirectoryConfigProvider",
        "env" => "org.apache.kafka.common.config.provider.EnvVarConfigProvider (Kafka 3.5 or later)",
        _ => "the full name of its class",
    }
}

/// Returns `true` if `config.providers` lists the provider `name`, without surrounding spaces, and the provider has a class.
pub fn is_configured(settings: &KafkaSettings, name: &str) -> bool {
    settings
        .get("config.providers")
        .is_some_and(|list| list.value.as_str().trim().split(',').any(|listed| listed == name))
        && settings.get(&format!("config.providers.{name}.class")).is_some()
}

/// Returns the settings with a hole for each part that a provider replaces, or `None` if `config.providers` is not set.
pub fn with_holes(settings: &KafkaSettings) -> Option<KafkaSettings> {
    settings.get("config.providers")?;
    Some(settings.iter().map(|setting| setting_with_holes(setting, settings)).collect())
}

/// Returns `setting` with a hole for each reference to one of the providers in `settings`.
fn setting_with_holes(setting: &Setting, settings: &KafkaSettings) -> Setting {
    let original = setting.value.slice();
    let mut value = Text::empty_at(setting.value.place());
    let mut position = 0;
    for (_, reference) in references(original).filter(|(name, _)| is_configured(settings, name)) {
        value.push(original.range(position..reference.start));
        position = reference.end;
        value.push_hole(original.range(reference).span());
    }
    let has_reference = position > 0;
    if !has_reference {
        return setting.clone();
    }
    value.push(original.range(position..original.as_str().len()));
    Setting { value, ..setting.clone() }
}

/// Returns the provider's name and the byte range of each `${name:…}` in `value`. References that contain a hole are skipped.
pub fn references(value: Slice<'_>) -> impl Iterator<Item = (&str, Range<usize>)> {
    let text = value.as_str();
    let mut from = 0;
    std::iter::from_fn(move || {
        loop {
            let start = from + text.get(from..)?.find("${")?;
            let end = start + text.get(start..)?.find('}')?;
            from = end + 1;
            let inside = text.get(start + 2..end)?;
            if inside.has_hole() {
                continue;
            }
            if let Some((name, _)) = inside.split_once(':') {
                return Some((name, start..end + 1));
            }
        }
    })
}
