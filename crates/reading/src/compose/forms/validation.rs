//! Validates one layer of a field against the schema, allowing for what the field's other layers add or override.
//!
//! A *layer* is the value that one document, or one *base* service named in `extends`, gives to the field.

use super::layer::LoadedLayer;
use crate::compose::merged_files::RawService;
use crate::compose::schema::{self, OtherLayers, SchemaViolation};
use crate::compose::values::InterpolatedFile;
use crate::compose::{canonical, layers};
use crate::hash::HashSet;
use crate::yaml::{NodeId, ScalarType};

/// The layer to validate, with the other layers of its field. Each path in its methods starts with the name of the field.
pub(super) struct LayerValidator<'s> {
    pub(super) service: &'s RawService,
    pub(super) current: &'s LoadedLayer<'s>,
    pub(super) earlier: Vec<LoadedLayer<'s>>,
    pub(super) later: Vec<LoadedLayer<'s>>,
    /// Whether other files may still be merged on top, so that any value may yet be overridden.
    pub(super) may_get_more_layers: bool,
}

impl LayerValidator<'_> {
    /// Returns the first violation in the layer. The list entries in `overridden` are skipped.
    pub(super) fn find_violation(&self, overridden: Option<&HashSet<NodeId>>) -> Option<SchemaViolation> {
        let (values, field, node) = (&self.current.values, self.field_name(), self.current.node());

        // A base from another file is expanded before validation, so the schema sees `depends_on: [a, a]` as a valid mapping.
        let is_name_list = matches!(field, "depends_on" | "networks") && values.tree().is_sequence(node);
        if is_name_list && layers::is_base_in_other_file(self.service, self.current.layer) {
            return canonical::find_violation(values, field, node, overridden);
        }

        let other_layers = OtherLayers {
            has_key: &|path, key| self.is_set_by_other_layer(path, key),
            overrides_later: &|path, entry| self.may_be_overridden(path, entry),
            overridden_items: overridden,
            has_earlier_value: &|path| self.earlier.iter().any(|layer| layer.has_value_at(path)),
        };
        let violation = schema::check_service_field(values, field, node, other_layers);
        if violation.is_some() {
            return violation;
        }

        // The schema check converts strings too, but not those in the entries that it skips.
        match overridden {
            Some(_) => canonical::find_violation(values, field, node, overridden),
            None => canonical::find_structural_violation(values, field, node, overridden),
        }
    }

    /// Returns the first value in `storage_opt` that Compose cannot convert to a string, unless it may be overridden.
    ///
    /// The schema allows any value there, so the error only arises after all files are merged.
    pub(super) fn find_invalid_storage_option(&self) -> Option<NodeId> {
        if self.field_name() != "storage_opt" {
            return None;
        }

        let values = &self.current.values;
        let options = values.tree().entries(self.current.node());
        let invalid = options.iter().find(|option| is_invalid_option_value(values, option.value))?;

        let path = [self.field_name(), values.tree().str(invalid.key).unwrap_or("")];
        if self.may_be_overridden(&path, None) { None } else { Some(invalid.value) }
    }

    fn field_name(&self) -> &'static str {
        self.current.layer.field.name()
    }

    /// Returns `true` if a later layer may override the value at `path`, or the list `entry` that contains the value.
    fn may_be_overridden(&self, path: &[&str], entry: Option<NodeId>) -> bool {
        self.may_get_more_layers
            || self.later.iter().any(|layer| layer.has_value_at(path))
            || entry.is_some_and(|entry| self.has_later_entry_with_same_key(entry))
    }

    fn has_later_entry_with_same_key(&self, entry: NodeId) -> bool {
        let field = self.field_name();
        let Some(entry_key) = canonical::list_entry_key(&self.current.values, field, entry) else {
            return false;
        };

        self.later.iter().any(|LoadedLayer { layer, values }| {
            // A single string counts as a list with one entry.
            let items = values.tree().items_or_self(&layer.value.node);
            items
                .iter()
                .any(|item| canonical::list_entry_key(values, field, *item).as_ref() == Some(&entry_key))
        })
    }

    /// Returns `true` if `key` in the mapping at `path` is set by a layer that is merged with the current one before validation.
    fn is_set_by_other_layer(&self, path: &[&str], key: &str) -> bool {
        let path: Vec<&str> = path.iter().copied().chain([key]).collect();
        // Only a base is merged with later layers before it is validated.
        let later = if self.current.layer.is_base { self.later.as_slice() } else { &[] };

        self.earlier.iter().chain(later).any(|layer| {
            // `depends_on: [kafka]` sets all keys below `depends_on.kafka` to their defaults.
            let is_listed_dependency =
                self.field_name() == "depends_on" && path.get(1).is_some_and(|name| lists_name(layer, name));
            is_listed_dependency || layer.has_value_at(&path)
        })
    }
}

fn lists_name(layer: &LoadedLayer<'_>, name: &str) -> bool {
    let tree = layer.values.tree();
    tree.items(layer.node()).iter().any(|item| tree.str(*item) == Some(name))
}

fn is_invalid_option_value(values: &InterpolatedFile, value: NodeId) -> bool {
    match values.scalar_type(value) {
        Some(scalar_type) => {
            matches!(scalar_type, ScalarType::Bool | ScalarType::Float | ScalarType::Timestamp)
        }
        None => values.tree().is_sequence(value) || values.tree().is_mapping(value),
    }
}
