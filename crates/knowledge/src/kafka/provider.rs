//! Configuration providers, with which Kafka itself replaces `${name:path:key}` before it parses a value
//! (`AbstractConfig.resolveConfigVariables`, `ConfigTransformer`).

use super::setting::{KafkaSettings, Setting};
use kraftlint_reading::text::{Holes as _, Slice, Text};
use std::ops::Range;

/// Can Kafka itself replace `${name:…}` if it is configured to? These are common names for its configuration
/// providers.
pub fn is_usual(name: &str) -> bool {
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

/// The class that a provider of this name usually has.
pub fn usual_class(name: &str) -> &'static str {
    match name {
        "file" => "org.apache.kafka.common.config.provider.FileConfigProvider",
        "dir" | "directory" => "org.apache.kafka.common.config.provider.DirectoryConfigProvider",
        "env" => "org.apache.kafka.common.config.provider.EnvVarConfigProvider (Kafka 3.5 or later)",
        _ => "the full name of its class",
    }
}

/// Do these settings list the provider, exactly as written, and give it a class?
pub fn resolves(settings: &KafkaSettings, name: &str) -> bool {
    settings
        .get("config.providers")
        .is_some_and(|list| list.value.as_str().trim().split(',').any(|own| own == name))
        && settings.get(&format!("config.providers.{name}.class")).is_some()
}

/// The settings with a hole for each part that a provider replaces; `None` if there are no providers.
pub fn with_holes(settings: &KafkaSettings) -> Option<KafkaSettings> {
    settings.get("config.providers")?;
    let mut all = KafkaSettings::default();
    for setting in settings.iter() {
        let (whole, mut at) = (setting.value.slice(), 0);
        let mut value = Text::at(setting.value.place());
        for (_, found) in references(whole).filter(|(name, _)| resolves(settings, name)) {
            value.push(whole.range(at..found.start));
            at = found.end;
            value.push_hole(whole.range(found).span());
        }
        value.push(whole.range(at..whole.as_str().len()));
        all.set(if at > 0 { Setting { value, ..setting.clone() } } else { setting.clone() });
    }
    Some(all)
}

/// The name of the provider and the place of each `${name:…}`.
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
