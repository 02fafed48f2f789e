//! Hides the values in a saved state that come from a config provider.
//!
//! Kafka's tools print the resolved value of `${file:…}` for any key that is not a password, although that value may be a secret.

use crate::shared::prelude::*;
use kraftlint_knowledge::kafka::catalog::strip_listener_prefix;
use kraftlint_knowledge::kafka::synonyms;
use kraftlint_reading::state::{BrokerState, ClusterState, StateValue};

/// The settings of all nodes, as the checked files have them.
#[derive(Default)]
struct SettingsInFiles<'m> {
    /// The keys whose values come from a config provider.
    provided_keys: HashSet<&'m str>,
    values: HashSet<&'m str>,
}

/// Masks the values that may come from a config provider in all output. Those that the `nodes` take from a provider also become unknown.
pub(super) fn hide_provided_values<'m>(
    state: &mut ClusterState,
    nodes: impl Iterator<Item = &'m Node>,
    sources: &mut Sources,
) {
    let mut in_files = SettingsInFiles::default();
    for node in nodes {
        in_files.provided_keys.extend(node.provider_settings.iter().map(Setting::key));
        in_files.values.extend(node.settings.iter().map(|setting| setting.value.as_str().trim()));
    }

    for broker in state.brokers.values_mut() {
        for span in forget_provided_values(broker, &in_files) {
            sources.hide(span);
        }
    }
}

/// Makes a broker's provided values unknown, and returns the spans to mask.
fn forget_provided_values(broker: &mut BrokerState, in_files: &SettingsInFiles<'_>) -> Vec<Span> {
    // The broker's actual file may use a provider for other keys than the checked files do.
    let has_providers = broker.static_settings.contains_key("config.providers");

    let mut secret_keys = HashSet::default();
    for (key, value) in &mut broker.static_settings {
        let is_provided = in_files.provided_keys.contains(key.as_str());
        if is_provided || (has_providers && !is_safe_to_show(value, in_files)) {
            secret_keys.insert(canonical_key(key));
        }
        if is_provided {
            value.text = None;
        }
    }

    let secret_entries =
        broker.listed_keys.iter().filter(|(key, _)| secret_keys.contains(canonical_key(key)));
    secret_entries.map(|(_, span)| *span).collect()
}

/// Returns `true` for a value that is unknown, a boolean or a number, or that the checked files contain anyway.
fn is_safe_to_show(value: &StateValue, in_files: &SettingsInFiles<'_>) -> bool {
    let Some(text) = value.known() else { return true };
    in_files.values.contains(text) || matches!(text, "true" | "false") || value.number().is_some()
}

/// Returns the name that a key shares with its synonyms and its per-listener forms, whose entries in the output repeat its value.
fn canonical_key(key: &str) -> &str {
    let unprefixed = strip_listener_prefix(key).map_or(key, |(_, unprefixed)| unprefixed);
    synonyms::group_of(unprefixed).and_then(|(group, _)| group.first()).map_or(unprefixed, |(first, _)| first)
}
