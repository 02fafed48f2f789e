//! The value of a key in the files and in a state, in a form that can be compared.

use crate::base::diagnostic::mask;
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::spelling::normalise;
use kraftlint_knowledge::kafka::synonyms;
use kraftlint_reading::state::{BrokerState, ClusterState, StateValue};

/// A longer value is only shown in its line.
const LONGEST_QUOTE: usize = 160;

/// The keys that set the same thing as `key`, the strongest first.
pub(crate) fn family(key: &str) -> Vec<&str> {
    match synonyms::group_of(key) {
        Some((group, _)) => group.iter().map(|(key, _)| *key).collect(),
        None => vec![key],
    }
}

/// One text for all spellings and units of a value.
pub(crate) fn canonical(key: &str, text: &str) -> String {
    match (synonyms::group_of(key), text.trim().parse::<i64>()) {
        // In every unit, -1 means that there is no limit.
        (Some((_, unit @ 1..)), Ok(number)) => number.saturating_mul(unit).max(-1).to_string(),
        _ => normalise(key, text.trim()),
    }
}

/// The line that sets `key`, perhaps in another unit.
pub(crate) fn setting<'n>(node: &'n Node, key: &str) -> Option<&'n Setting> {
    family(key).into_iter().find_map(|key| node.settings.get(key))
}

/// The same in the file that a broker was started with.
pub(crate) fn real_setting<'b>(broker: &'b BrokerState, key: &str) -> Option<(&'b String, &'b StateValue)> {
    family(key).into_iter().find_map(|key| broker.static_settings.get_key_value(key))
}

/// The dynamic value that wins over that file, and its key.
pub(crate) fn dynamic_setting<'s, 'k>(
    state: &'s ClusterState,
    id: Option<i32>,
    key: &'k str,
) -> Option<(&'k str, &'s StateValue)> {
    family(key).into_iter().find_map(|key| Some((key, state.dynamic_value(id, key)?)))
}

/// `None` if it is unknown.
pub(crate) fn in_files(node: &Node, key: &str) -> Option<String> {
    match setting(node, key) {
        Some(setting) => Some(canonical(setting.key(), setting.value.known_str()?)),
        None if node.is_image_known && node.lookup(key).is_unset() => default(node, key),
        None => None,
    }
}

/// What the broker of `node` has from its file. Kafka leaves some keys out, and those are unknown.
pub(crate) fn in_state(broker: &BrokerState, node: &Node, key: &str) -> Option<String> {
    match real_setting(broker, key) {
        Some((key, value)) => Some(canonical(key, value.known()?)),
        None if family(key).iter().any(|key| broker.listed_keys.contains_key(*key)) => default(node, key),
        None => None,
    }
}

fn default(node: &Node, key: &str) -> Option<String> {
    let weakest = family(key).pop()?;
    match SettingLookup::default_of(ConfigScope::Server, weakest, node.versions) {
        SettingLookup::Default(value) => Some(canonical(weakest, value)),
        SettingLookup::Unset => Some(String::new()),
        _ => None,
    }
}

/// The `text` of a value, if a message may repeat it.
pub(crate) fn quotable<'t>(
    cx: &Context<'_>,
    key: &str,
    text: Option<&'t str>,
    span: Span,
) -> Option<&'t str> {
    let text = text?.trim();
    let is_secret = mask::value(key, text) != text || cx.sources.is_hidden(span);
    (!is_secret && text.len() <= LONGEST_QUOTE && !text.contains(['\n', '\r'])).then_some(text)
}
