//! Finds the identical entries in `ports` that the `uniqueItems` rule of Compose's JSON schema rejects.
//!
//! Compose's validator also treats a number as equal to an earlier string with the same digits, except in a long list, where it
//! compares hashes first (jsonschema v6 `util.go`, `duplicates`).

use super::options::ProjectView;
use super::port_entry::{LongFormFields, LongFormValue, PortEntry};
use super::port_syntax::format_range;
use super::project_loader::ProjectLoader;
use crate::container::PortMapping;
use crate::hash::HashMap;

/// The longest list in which the validator compares items without hashing them.
const MAX_UNHASHED_ITEMS: usize = 20;

/// Whether Compose has already added `mode` and `protocol` to the ports of included files (`transform/defaults.go`).
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum IncludeDefaults {
    Added,
    NotAdded,
}

/// Reports each entry whose long form equals that of an earlier one. Does nothing for [`ProjectView::Rules`].
pub(super) fn refuse_repeated_ports(
    loader: &mut ProjectLoader<'_, '_>,
    service_name: &str,
    entries: &[PortEntry],
    defaults: IncludeDefaults,
) {
    // Equal short forms have the same key, so merging has already removed them.
    if loader.view == ProjectView::Rules || entries.iter().all(|entry| entry.port.long_form.is_none()) {
        return;
    }
    let is_hashed = count_list_items(entries) > MAX_UNHASHED_ITEMS;

    // For each set of keys and texts, which values were numbers in each earlier entry that had this set.
    let mut earlier_types: HashMap<Vec<(String, String)>, Vec<Vec<bool>>> = HashMap::default();
    for entry in entries {
        let Some(fields) = validated_fields(entry, defaults) else { continue };
        let are_numbers: Vec<bool> = fields.values().map(|value| value.is_number).collect();
        let texts = fields.into_iter().map(|(key, value)| (key, value.text)).collect();

        let earlier_entries = earlier_types.entry(texts).or_default();
        let matches_type =
            |(was_number, is_number): (&bool, &bool)| was_number == is_number || (*is_number && !is_hashed);
        if earlier_entries.iter().any(|were_numbers| were_numbers.iter().zip(&are_numbers).all(matches_type))
        {
            loader.problems.refuse(entry.span, Some(service_name), "this port is repeated in `ports`");
        }
        earlier_entries.push(are_numbers);
    }
}

/// Returns the length of the list that the validator sees. A range is one item until it is expanded, and then one for each port.
fn count_list_items(entries: &[PortEntry]) -> usize {
    let mut count = 0;
    for entries_of_item in entries.chunk_by(|a, b| a.span == b.span) {
        let is_as_written = entries_of_item.iter().all(|entry| !entry.is_expanded && !entry.is_included);
        count += if is_as_written {
            1
        } else {
            entries_of_item.iter().map(|entry| entry.port.target.count()).sum()
        };
    }
    count
}

/// Returns the fields of `entry` as the validator sees them, or `None` if the entry is still in the short form.
fn validated_fields(entry: &PortEntry, defaults: IncludeDefaults) -> Option<LongFormFields> {
    let mut fields = match &entry.written_fields {
        Some(fields) => fields.clone(),
        None if entry.is_expanded => expanded_fields(&entry.port),
        None => return None,
    };
    if defaults == IncludeDefaults::Added && entry.is_included {
        fields.entry("mode".to_owned()).or_insert_with(|| string_value("ingress"));
        fields.entry("protocol".to_owned()).or_insert_with(|| string_value("tcp"));
    }
    // Compose converts `target: "9092"` to a number before it validates the list.
    if let Some(target) = fields.get_mut("target") {
        target.is_number = true;
    }
    Some(fields)
}

/// Returns the long form to which Compose expands a short form.
fn expanded_fields(port: &PortMapping) -> LongFormFields {
    let mut fields = LongFormFields::new();
    fields.insert("mode".to_owned(), string_value("ingress"));
    fields.insert("protocol".to_owned(), string_value(&port.protocol));
    fields
        .insert("target".to_owned(), LongFormValue { text: port.target.start.to_string(), is_number: true });
    if let Some(published) = port.published {
        fields.insert("published".to_owned(), string_value(format_range(published)));
    }
    if let Some(host_ip) = &port.host_ip {
        fields.insert("host_ip".to_owned(), string_value(host_ip));
    }
    fields
}

fn string_value(text: impl Into<String>) -> LongFormValue {
    LongFormValue { text: text.into(), is_number: false }
}
