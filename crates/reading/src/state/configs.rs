//! The output of `kafka-configs --describe`: a heading for each broker or topic, and its entries.
//!
//! An entry is `key=value sensitive=false synonyms={SOURCE:key=value, …}`. Only the synonyms count: under a
//! dynamic `log.retention.ms`, the first value of `log.retention.hours` is the default, whatever the file says.

use std::collections::BTreeMap;

use super::facts::{BrokerState, ClusterState, StateValue};
use super::flaw::{CUT, ONLY_HEADING};
use super::line::OutputLine;

const SYNONYMS: &str = " synonyms={";

/// Whose entries follow.
#[derive(Clone, Copy)]
pub(super) enum ConfigsSection<'t> {
    Broker(i32),
    Defaults,
    Topic(OutputLine<'t>),
    /// Users, clients, groups and loggers.
    Other,
}

/// `None` if the line is not a heading.
pub(super) fn heading<'t>(line: OutputLine<'t>, state: &mut ClusterState) -> Option<ConfigsSection<'t>> {
    let (kind, subject) = line.text.strip_suffix(" are:")?.split_once(" configs for ")?;
    match subject.split_once(' ')? {
        ("broker", id) => {
            let span = line.part(id).span();
            let id = id.parse().ok()?;
            let broker = state.brokers.entry(id).or_insert(BrokerState {
                span,
                from_file: BTreeMap::new(),
                dynamic: BTreeMap::new(),
                listed: BTreeMap::new(),
                lists_all: false,
            });
            broker.lists_all |= kind == "All";
            Some(ConfigsSection::Broker(id))
        }
        ("brokers", _) => {
            state.has_all_defaults = true;
            Some(ConfigsSection::Defaults)
        }
        ("topic", name) => {
            let name = line.part(name);
            state.topic(name.text, name.span()).own.get_or_insert_default();
            Some(ConfigsSection::Topic(name))
        }
        _ => Some(ConfigsSection::Other),
    }
}

/// `line` still has its indentation.
pub(super) fn starts_entry(line: &str) -> bool {
    let Some((key, rest)) = line.trim_start().split_once('=') else { return false };
    let is_key = key.chars().all(|c| c.is_alphanumeric() || matches!(c, '.' | '_' | '-'));
    is_key && key.starts_with(char::is_lowercase) && (line.starts_with("  ") || rest.contains(SYNONYMS))
}

/// Takes the entry that starts with `first` and may go on in the `next` lines, and gives its last line.
pub(super) fn last_line<'t>(
    first: &'t str,
    next: &mut std::iter::Peekable<impl Iterator<Item = &'t str>>,
) -> Option<&'t str> {
    let (mut last, mut has_synonyms) = (first, first.contains(SYNONYMS));
    while !has_synonyms || !last.ends_with('}') {
        last = next.next_if(|line| !starts_entry(line) && !line.ends_with(" are:"))?;
        has_synonyms |= last.contains(SYNONYMS);
    }
    Some(last)
}

pub(super) fn entry(
    entry: OutputLine<'_>,
    section: ConfigsSection<'_>,
    state: &mut ClusterState,
) -> Option<()> {
    let (key, rest) = entry.text.split_once('=')?;
    let (head, list) = rest.strip_suffix('}')?.split_once(SYNONYMS)?;
    let is_secret = head.ends_with("sensitive=true");

    if let ConfigsSection::Broker(id) = section {
        state.brokers.get_mut(&id)?.listed.insert(key.to_owned(), entry.part(rest).span());
    }
    for synonym in synonyms(list) {
        let (source, setting) = synonym.split_once(':')?;
        let (name, text) = setting.split_once('=')?;
        let text = entry.part(text.trim());
        let value = if is_secret { StateValue { text: None, span: text.span() } } else { text.value() };
        store(source, name, value, section, state);
    }
    Some(())
}

/// Splits the list before each source, because a value may have any number of commas.
fn synonyms(list: &str) -> Vec<&str> {
    let mut synonyms = Vec::new();
    let mut start = 0;
    for (at, separator) in list.match_indices(", ") {
        let next = at + separator.len();
        let rest = list.get(next..).unwrap_or_default();
        let source = rest.split_inclusive(|c: char| !c.is_ascii_uppercase() && c != '_').next();
        if source.is_some_and(|source| source.ends_with("_CONFIG:")) {
            synonyms.extend(list.get(start..at));
            start = next;
        }
    }
    synonyms.extend(list.get(start..).filter(|last| !last.is_empty()));
    synonyms
}

fn store(
    source: &str,
    key: &str,
    value: StateValue,
    section: ConfigsSection<'_>,
    state: &mut ClusterState,
) -> Option<()> {
    let settings = match (source, section) {
        ("DYNAMIC_TOPIC_CONFIG", ConfigsSection::Topic(name)) => {
            *state.topics.get_mut(name.text)?.own.as_mut()?.field(key)? = value.number();
            return Some(());
        }
        ("DYNAMIC_DEFAULT_BROKER_CONFIG", _) => &mut state.defaults,
        ("DYNAMIC_BROKER_CONFIG", ConfigsSection::Broker(id)) => &mut state.brokers.get_mut(&id)?.dynamic,
        ("STATIC_BROKER_CONFIG", ConfigsSection::Broker(id)) => &mut state.brokers.get_mut(&id)?.from_file,
        _ => return None,
    };

    // A value is repeated in the entries of related keys, and the section for the defaults is the clearest.
    if matches!(section, ConfigsSection::Defaults)
        || settings.get(key).is_none_or(|known| known.text.is_none())
    {
        settings.insert(key.to_owned(), value);
    }
    Some(())
}

/// Once all files are read: does each broker have all of its entries?
pub(super) fn finish(state: &mut ClusterState) {
    // The section for the defaults comes last, unless the command names one broker.
    let most = state.brokers.values().map(|broker| broker.listed.len()).max().unwrap_or(0);
    for broker in state.brokers.values().filter(|broker| broker.lists_all) {
        let is_short = !broker.listed.contains_key("process.roles") || broker.listed.len() * 10 < most * 9;
        if broker.listed.is_empty() {
            state.flaws.push(ONLY_HEADING.at(broker.span));
        } else if is_short && !state.has_all_defaults {
            state.flaws.push(CUT.at(broker.span));
        }
    }
    state.brokers.retain(|_, broker| !broker.lists_all || !broker.listed.is_empty());
}
