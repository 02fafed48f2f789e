//! Parses the output of `kafka-configs --describe`, which has a heading for each broker or topic, followed by its entries.
//!
//! An entry looks like `key=value sensitive=false synonyms={SOURCE:key=value, …}`. Values are only taken from the synonyms, because the
//! first value can mislead: if `log.retention.ms` is set dynamically, `log.retention.hours` shows its default, whatever the file says.

use std::collections::BTreeMap;
use std::iter::Peekable;

use super::facts::{BrokerState, ClusterState, StateValue};
use super::flaw::{HEADING_WITHOUT_SETTINGS, TRUNCATED, TruncatedOutput};
use super::slice::OutputSlice;

const SYNONYMS_START: &str = " synonyms={";
const HEADING_END: &str = " are:";

/// With `--all`, a broker that has less than this percentage of the entries of the fullest broker may be truncated.
const MIN_ENTRY_PERCENTAGE: usize = 90;

/// The entity that the entries below a heading belong to.
#[derive(Clone, Copy)]
pub(super) enum ConfigsSection<'t> {
    /// The broker with this id.
    Broker(i32),
    /// The cluster-wide defaults for all brokers.
    Defaults,
    /// The topic with this name.
    Topic(OutputSlice<'t>),
    /// A user, a client, a group or a logger.
    Other,
}

/// Parses a heading such as `All configs for broker 1 are:`, and adds its entity to `state`. Returns `None` for any other line.
pub(super) fn open_section<'t>(
    line: OutputSlice<'t>,
    state: &mut ClusterState,
) -> Option<ConfigsSection<'t>> {
    let (listing_kind, entity) = line.text.strip_suffix(HEADING_END)?.split_once(" configs for ")?;
    match entity.split_once(' ')? {
        ("broker", id) => {
            let span = line.subslice(id).span();
            let id = id.parse().ok()?;
            let broker = state.brokers.entry(id).or_insert(BrokerState {
                span,
                static_settings: BTreeMap::new(),
                dynamic_settings: BTreeMap::new(),
                listed_keys: BTreeMap::new(),
                lists_all_settings: false,
            });
            broker.lists_all_settings |= listing_kind == "All";
            Some(ConfigsSection::Broker(id))
        }
        // The heading is `Default configs for brokers in the cluster are:`.
        ("brokers", _) => {
            state.has_all_defaults = true;
            Some(ConfigsSection::Defaults)
        }
        ("topic", name) => {
            let name = line.subslice(name);
            state.topic_or_insert(name.text, name.span()).overrides.get_or_insert_default();
            Some(ConfigsSection::Topic(name))
        }
        _ => Some(ConfigsSection::Other),
    }
}

/// Returns `true` if `line`, which must still have its indentation, is the first line of an entry.
pub(super) fn starts_entry(line: &str) -> bool {
    let Some((key, rest)) = line.trim_start().split_once('=') else { return false };
    let is_key = key.chars().all(|c| c.is_alphanumeric() || matches!(c, '.' | '_' | '-'))
        && key.starts_with(char::is_lowercase);
    is_key && (line.starts_with("  ") || rest.contains(SYNONYMS_START))
}

/// Consumes the remaining lines of the entry that starts with `first_line`, and returns its last line.
///
/// An entry has several lines if its value contains line breaks. It ends with the `}` after its synonyms.
pub(super) fn advance_to_last_line<'t>(
    first_line: &'t str,
    next_lines: &mut Peekable<impl Iterator<Item = &'t str>>,
) -> Result<&'t str, TruncatedOutput> {
    let continues_entry = |line: &&str| !starts_entry(line) && !line.ends_with(HEADING_END);

    let mut last_line = first_line;
    let mut has_synonyms = first_line.contains(SYNONYMS_START);
    while !has_synonyms || !last_line.ends_with('}') {
        last_line = next_lines.next_if(continues_entry).ok_or(TruncatedOutput)?;
        has_synonyms |= last_line.contains(SYNONYMS_START);
    }
    Ok(last_line)
}

/// Records the values in the synonyms of `entry`. For a broker, also records that the entry's key is listed.
pub(super) fn record_entry(
    entry: OutputSlice<'_>,
    section: ConfigsSection<'_>,
    state: &mut ClusterState,
) -> Result<(), TruncatedOutput> {
    let (entry_key, rest) = entry.text.split_once('=').ok_or(TruncatedOutput)?;
    let without_brace = rest.strip_suffix('}').ok_or(TruncatedOutput)?;
    let (before_synonyms, synonyms) = without_brace.split_once(SYNONYMS_START).ok_or(TruncatedOutput)?;
    let is_secret = before_synonyms.ends_with("sensitive=true");

    if let ConfigsSection::Broker(id) = section {
        let broker = state.brokers.get_mut(&id).ok_or(TruncatedOutput)?;
        broker.listed_keys.insert(entry_key.to_owned(), entry.subslice(rest).span());
    }

    for synonym in split_synonyms(synonyms) {
        let (source, setting) = synonym.split_once(':').ok_or(TruncatedOutput)?;
        let (key, text) = setting.split_once('=').ok_or(TruncatedOutput)?;
        let text = entry.subslice(text.trim());
        let value = if is_secret { StateValue { text: None, span: text.span() } } else { text.to_value() };
        record_synonym(source, key, value, section, state);
    }
    Ok(())
}

/// Splits a list of synonyms before each source, such as `DEFAULT_CONFIG:`. A comma alone is not enough, since values can contain commas.
fn split_synonyms(list: &str) -> Vec<&str> {
    let mut synonyms = Vec::new();
    let mut start = 0;
    for (offset, separator) in list.match_indices(", ") {
        let next_start = offset + separator.len();
        if starts_with_source(list.get(next_start..).unwrap_or_default()) {
            synonyms.extend(list.get(start..offset));
            start = next_start;
        }
    }
    synonyms.extend(list.get(start..).filter(|last| !last.is_empty()));
    synonyms
}

/// Returns `true` if `text` starts with a source and its colon, such as `STATIC_BROKER_CONFIG:`.
fn starts_with_source(text: &str) -> bool {
    let first_word = text.split_inclusive(|c: char| !c.is_ascii_uppercase() && c != '_').next();
    first_word.is_some_and(|word| word.ends_with("_CONFIG:"))
}

/// Stores `value` with the settings that its `source` and `section` select. Other sources, such as `DEFAULT_CONFIG`, are ignored.
fn record_synonym(
    source: &str,
    key: &str,
    value: StateValue,
    section: ConfigsSection<'_>,
    state: &mut ClusterState,
) {
    if source == "DYNAMIC_TOPIC_CONFIG" {
        if let ConfigsSection::Topic(name) = section
            && let Some(topic) = state.topics.get_mut(name.text)
            && let Some(overrides) = &mut topic.overrides
            && let Some(field) = overrides.field_mut(key)
        {
            *field = value.number();
        }
        return;
    }

    // A value is repeated in the entries of related keys. The first one that is not hidden is kept, but the section with the defaults
    // always wins, because it is the clearest location to show.
    let Some(settings) = broker_settings_mut(source, section, state) else { return };
    if matches!(section, ConfigsSection::Defaults)
        || settings.get(key).is_none_or(|earlier| earlier.text.is_none())
    {
        settings.insert(key.to_owned(), value);
    }
}

/// Returns the broker settings to which a synonym with this `source` belongs, if it is of interest in this `section`.
fn broker_settings_mut<'s>(
    source: &str,
    section: ConfigsSection<'_>,
    state: &'s mut ClusterState,
) -> Option<&'s mut BTreeMap<String, StateValue>> {
    match (source, section) {
        ("DYNAMIC_DEFAULT_BROKER_CONFIG", _) => Some(&mut state.dynamic_defaults),
        ("DYNAMIC_BROKER_CONFIG", ConfigsSection::Broker(id)) => {
            Some(&mut state.brokers.get_mut(&id)?.dynamic_settings)
        }
        ("STATIC_BROKER_CONFIG", ConfigsSection::Broker(id)) => {
            Some(&mut state.brokers.get_mut(&id)?.static_settings)
        }
        _ => None,
    }
}

/// Records a flaw for each broker whose output from `--all` seems to lack entries, and removes such a broker if it has none.
///
/// Call this after all files have been read.
pub(super) fn check_brokers(state: &mut ClusterState) {
    let max_entries = state.brokers.values().map(|broker| broker.listed_keys.len()).max().unwrap_or(0);
    for broker in state.brokers.values().filter(|broker| broker.lists_all_settings) {
        if broker.listed_keys.is_empty() {
            state.flaws.push(HEADING_WITHOUT_SETTINGS.flaw_at(broker.span));
            continue;
        }

        // Complete output always lists `process.roles`.
        let seems_incomplete = !broker.listed_keys.contains_key("process.roles")
            || broker.listed_keys.len() * 100 < max_entries * MIN_ENTRY_PERCENTAGE;
        // The section with the defaults comes after all brokers, so output that has that section was not truncated before it.
        if seems_incomplete && !state.has_all_defaults {
            state.flaws.push(TRUNCATED.flaw_at(broker.span));
        }
    }
    state.brokers.retain(|_, broker| !broker.lists_all_settings || !broker.listed_keys.is_empty());
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_comma_in_a_value_does_not_end_a_synonym() {
        assert_eq!(
            split_synonyms("STATIC_BROKER_CONFIG:log.dirs=/a, /b, DEFAULT_CONFIG:log.dir=/c"),
            ["STATIC_BROKER_CONFIG:log.dirs=/a, /b", "DEFAULT_CONFIG:log.dir=/c"]
        );
        assert!(split_synonyms("").is_empty());
    }
}
