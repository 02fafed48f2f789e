//! A published port while the `ports` of several files are merged, with the details of how it was written.

use std::collections::BTreeMap;

use super::merge_identity::{MergeIdentity, deduplicate_by_key};
use super::values::InterpolatedFile;
use super::{port_syntax, scalar};
use crate::container::PortMapping;
use crate::source::Span;
use crate::yaml::{NodeId, ScalarType};

/// The keys and values of a port in the long form, such as `{target: 9092, published: "19092"}`.
pub(super) type LongFormFields = BTreeMap<String, LongFormValue>;

#[derive(Clone)]
pub(super) struct LongFormValue {
    pub(super) text: String,
    /// Whether the YAML value is anything but a string. In a valid port, it is then a number.
    pub(super) is_number: bool,
}

/// One port mapping during the merge. A list item with a range, such as `9092-9093:9092-9093`, gives several.
pub(super) struct PortEntry {
    pub(super) port: PortMapping,
    /// The location of the list item.
    pub(super) span: Span,
    pub(super) identity: MergeIdentity,
    /// The fields of the item, if it is written in the long form.
    pub(super) written_fields: Option<LongFormFields>,
    /// Whether Compose has converted the entry to the long form.
    pub(super) is_expanded: bool,
    /// Whether the entry is from an included file.
    pub(super) is_included: bool,
}

impl PortEntry {
    /// Records that Compose adds `mode` and `protocol` to a port without them at the end of its include (`transform/defaults.go`).
    pub(super) fn finish_include(&mut self) {
        let has_mode_and_protocol = match &self.written_fields {
            Some(fields) => fields.contains_key("mode") && fields.contains_key("protocol"),
            None => self.is_expanded,
        };
        if self.is_included && !has_mode_and_protocol {
            self.identity.mark_rewritten();
        }
    }
}

/// Expands `entries` to the long form, and keeps one entry for each key, both before and after that.
pub(super) fn expand_and_deduplicate(entries: Vec<PortEntry>) -> Vec<PortEntry> {
    let mut entries = deduplicate_by_key(entries, |entry| &entry.identity.key);
    for entry in &mut entries {
        entry.identity.expand();
        entry.is_expanded = true;
    }
    deduplicate_by_key(entries, |entry| &entry.identity.key)
}

/// A valid list item of `ports`.
pub(super) struct PortItem<'v> {
    pub(super) values: &'v InterpolatedFile,
    pub(super) node: NodeId,
    /// Whether the item is a long form with a number for `published`.
    pub(super) published_is_number: bool,
    /// Whether the item is from an included file.
    pub(super) is_included: bool,
    /// Whether the entries need a serialised value, because their list is merged with another.
    pub(super) is_compared_by_value: bool,
}

impl PortItem<'_> {
    /// Adds an entry to `entries` for each of the `ports` that the item was parsed into.
    pub(super) fn push_entries(&self, ports: Vec<PortMapping>, entries: &mut Vec<PortEntry>) {
        let value = self.is_compared_by_value.then(|| self.comparable_value());
        let short_form = self.values.text(self.node);

        for (index, port) in ports.into_iter().enumerate() {
            let long_form_key = port_syntax::port_merge_key(&port, self.published_is_number);
            // Until it is expanded, a short form is identified by its text. The index keeps the ports of a range apart.
            let (key, written_fields) = match &short_form {
                Some(text) => (format!("{} {index}", text.as_str()), None),
                None => (long_form_key.clone(), Some(self.long_form_fields())),
            };
            let value = value.as_ref().map(|value| format!("{value} {index}"));

            entries.push(PortEntry {
                port,
                span: self.values.span(self.node),
                identity: MergeIdentity { key, long_form_key, value },
                written_fields,
                is_expanded: false,
                is_included: self.is_included,
            });
        }
    }

    /// Serialises the item, so that the items that are equal for Compose give equal strings.
    fn comparable_value(&self) -> String {
        // `target: "9092"` equals `target: 9092`.
        let cast_target = |key: &str, text: &str| match key {
            "target" => scalar::parse_decimal(text).map(|number| number.to_string()),
            _ => None,
        };
        self.values.comparison_key_with_casts(self.node, cast_target)
    }

    fn long_form_fields(&self) -> LongFormFields {
        let values = self.values;
        let mut fields = LongFormFields::new();
        for entry in values.tree().entries(self.node) {
            let key = values.tree().str(entry.key).unwrap_or("").to_owned();
            let text = match values.text(entry.value) {
                Some(scalar) => scalar.as_str().to_owned(),
                None => values.comparison_key(entry.value),
            };
            let is_number = values.scalar_type(entry.value) != Some(ScalarType::String);
            fields.insert(key, LongFormValue { text, is_number });
        }
        fields
    }
}
