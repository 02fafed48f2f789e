//! Kafka prints what a config provider has filled in for an ordinary key, and that may be a secret.

use crate::shared::prelude::*;
use kraftlint_knowledge::kafka::synonyms;
use kraftlint_reading::state::{BrokerState, ClusterState, StateValue};

/// What the files say about the values of all nodes.
#[derive(Default)]
struct Written<'m> {
    provided_keys: HashSet<&'m str>,
    values: HashSet<&'m str>,
}

/// Masks those values in the outputs, and makes them unknown.
pub(super) fn hide<'m>(
    state: &mut ClusterState,
    nodes: impl Iterator<Item = &'m Node>,
    sources: &mut Sources,
) {
    let mut written = Written::default();
    for node in nodes {
        written.provided_keys.extend(node.provided.iter().map(Setting::key));
        written.values.extend(node.settings.iter().map(|setting| setting.value.as_str().trim()));
    }

    for broker in state.brokers.values_mut() {
        for span in forget_provided(broker, &written) {
            sources.hide(span);
        }
    }
}

/// Gives the places to mask.
fn forget_provided(broker: &mut BrokerState, written: &Written<'_>) -> Vec<Span> {
    // The file on the host may use a provider for other keys than the files here.
    let has_providers = broker.from_file.contains_key("config.providers");

    let mut secret_keys = HashSet::default();
    for (key, value) in &mut broker.from_file {
        let is_provided = written.provided_keys.contains(key.as_str());
        if is_provided || (has_providers && !is_harmless(value, written)) {
            secret_keys.insert(family(key));
        }
        if is_provided {
            value.text = None;
        }
    }

    let entries = broker.listed.iter().filter(|(key, _)| secret_keys.contains(family(key)));
    entries.map(|(_, span)| *span).collect()
}

fn is_harmless(value: &StateValue, written: &Written<'_>) -> bool {
    let Some(text) = value.known() else { return true };
    written.values.contains(text) || matches!(text, "true" | "false") || value.number().is_some()
}

/// One name for the keys whose entries repeat each other's values.
fn family(key: &str) -> &str {
    let plain =
        kraftlint_knowledge::kafka::catalog::strip_listener_prefix(key).map_or(key, |(_, plain)| plain);
    synonyms::of(plain).and_then(|(group, _)| group.first()).map_or(plain, |(first, _)| first)
}
