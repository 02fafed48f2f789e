//! Reads an `environment` that is written as a mapping.
//!
//! Compose validates a mapping that stands alone. If it merges a mapping with another `environment`, it first converts the mapping to
//! a list of strings, and so accepts values of any type (compose-go `override/merge.go`, `convertIntoSequence`).

use super::entry::{ends_with_space, inherited_value};
use crate::compose::problem::ComposeProblems;
use crate::compose::project_loader::ProjectLoader;
use crate::compose::scalar;
use crate::compose::values::InterpolatedFile;
use crate::compose::variable_table::VariableTable;
use crate::compose::variables::ComposeVariables;
use crate::container::Variable;
use crate::hash::HashSet;
use crate::sort::StableSort as _;
use crate::text::Text;
use crate::yaml::{NodeId, ScalarType};

/// One mapping in the `environment` of a service.
pub(super) struct EnvironmentMapping<'m> {
    pub(super) values: &'m InterpolatedFile,
    pub(super) node: NodeId,
    pub(super) service_name: &'m str,
}

impl EnvironmentMapping<'_> {
    /// Validates the mapping as it is written, and adds its entries to `table`. A null takes its value from `variables`.
    pub(super) fn read_unmerged(
        &self,
        variables: &ComposeVariables,
        problems: &mut ComposeProblems,
        table: &mut VariableTable,
    ) {
        let tree = self.values.tree();
        let entries = tree.entries(self.node);
        let mut extensions: Vec<(Text, String)> = Vec::new();
        table.reserve(entries.len());

        for entry in entries {
            let Some(name) = tree.text(entry.key) else { continue };
            if name.as_str().starts_with("x-") && tree.scalar_type(entry.value).is_some() {
                let value =
                    self.values.text(entry.value).map_or_else(String::new, |text| text.as_str().to_owned());
                extensions.push((name, value));
                continue;
            }

            if tree.scalar_type(entry.key) != Some(ScalarType::String) || name.as_str().is_empty() {
                problems.refuse(
                    name.place(),
                    Some(self.service_name),
                    format!("the key `{name}` is not a string"),
                );
            }
            let value = self.validated_value(&name, entry.value, variables, problems);
            table.set(Variable::new(name, value));
        }

        if let Some(variable) = extensions_variable(extensions) {
            table.set(variable);
        }
    }

    /// Returns the value of the variable `name`, and reports a type that Compose rejects. A list or mapping gives an unknown value.
    fn validated_value(
        &self,
        name: &Text,
        value: NodeId,
        variables: &ComposeVariables,
        problems: &mut ComposeProblems,
    ) -> Option<Text> {
        let values = self.values;
        match values.scalar_type(value) {
            Some(ScalarType::Null) => inherited_value(variables, name.as_str(), name.span()),
            Some(scalar_type) => {
                let is_non_finite = scalar_type == ScalarType::Float
                    && values.tree().str(value).is_some_and(scalar::is_infinity_or_nan);
                if is_non_finite {
                    let message = format!("Compose cannot convert the number in `{name}`");
                    problems.refuse(values.span(value), Some(self.service_name), message);
                }
                values.text(value)
            }
            None => {
                if !values.is_template(value) {
                    let message = format!("the value of `{name}` must be a string, a number or a boolean");
                    problems.refuse(values.span(value), Some(self.service_name), message);
                }
                Some(Text::hole(values.span(value)))
            }
        }
    }

    /// Converts the mapping to a list, without its `removed_keys`, and adds the entries to `table`. A null takes its value from
    /// `variables`.
    pub(super) fn read_merged(
        &self,
        loader: &mut ProjectLoader<'_, '_>,
        removed_keys: &HashSet<String>,
        variables: &ComposeVariables,
        table: &mut VariableTable,
    ) {
        let entries = self.convert_to_list(removed_keys);
        table.reserve(entries.len());

        for entry in entries {
            let variable = entry.into_variable(variables);
            let name = &variable.name;
            // Compose only checks the name once all files are merged.
            if ends_with_space(name.as_str()) && !loader.is_partly_merged() {
                let message = format!("there is a space after the name `{name}`");
                loader.problems.refuse(name.span(), Some(self.service_name), message);
            }
            table.set(variable);
        }
    }

    fn convert_to_list(&self, removed_keys: &HashSet<String>) -> Vec<ConvertedEntry> {
        let tree = self.values.tree();
        let entries = tree.entries(self.node);
        let mut list = Vec::with_capacity(entries.len());
        let mut may_repeat_names = false;

        for entry in entries {
            let Some(key) = tree.text(entry.key).filter(|key| !removed_keys.contains(key.as_str())) else {
                continue;
            };
            may_repeat_names |= key.as_str().contains('=') || tree.is_sequence(entry.value);

            match tree.scalar_type(entry.value) {
                Some(ScalarType::Null) => list.push(ConvertedEntry { key, value: None }),
                Some(_) => list.push(ConvertedEntry { key, value: self.values.text(entry.value) }),
                // `A: [1, 2]` becomes `A=1` and `A=2`.
                None if tree.is_sequence(entry.value) => {
                    for &item in tree.items(entry.value) {
                        list.push(ConvertedEntry { key: key.clone(), value: Some(self.format_value(item)) });
                    }
                }
                None => list.push(ConvertedEntry { key, value: Some(self.format_value(entry.value)) }),
            }
        }

        // Compose sorts the strings, which decides the winner among several with the same name.
        if may_repeat_names {
            list.sort_by_cached_key(ConvertedEntry::to_list_item);
        }
        list
    }

    /// Formats a value of any type as Go prints it. The value of a template is unknown.
    fn format_value(&self, node: NodeId) -> Text {
        let span = self.values.span(node);
        if self.values.is_template(node) {
            Text::hole(span)
        } else {
            Text::decoded(self.values.format_like_go(node), span)
        }
    }
}

/// An entry of a mapping that Compose has converted to the string `key=value`, or to `key` if the value is null.
struct ConvertedEntry {
    key: Text,
    value: Option<Text>,
}

impl ConvertedEntry {
    fn to_list_item(&self) -> String {
        match &self.value {
            Some(value) => format!("{}={value}", self.key),
            None => self.key.as_str().to_owned(),
        }
    }

    /// Splits the string at its first `=`. A string without one takes its value from `variables`.
    fn into_variable(self, variables: &ComposeVariables) -> Variable {
        let ConvertedEntry { key, value } = self;
        let Some((name, rest_of_key)) = key.slice().split_once(b'=') else {
            let value = value.or_else(|| inherited_value(variables, key.as_str(), key.span()));
            return Variable::new(key, value);
        };

        // `A=b: c` has become `A=b=c`, which sets `A` to `b=c`.
        let mut joined_value = rest_of_key.to_text();
        if let Some(value) = value {
            joined_value.push_decoded("=", value.place());
            joined_value.push(value.slice());
        }
        Variable::new(name.to_text(), Some(joined_value))
    }
}

/// Returns the variable `#extensions`, into which compose-go collects the `x-` keys of the mapping (`loader/loader.go`,
/// `processExtensions`). For example, `x-a: 1` gives it the value `map[x-a:1]`.
fn extensions_variable(mut extensions: Vec<(Text, String)>) -> Option<Variable> {
    extensions.order_by(|(left, _), (right, _)| left.as_str().cmp(right.as_str()));
    let (first_name, _) = extensions.first()?;

    let pairs: Vec<String> = extensions.iter().map(|(name, value)| format!("{name}:{value}")).collect();
    let name = Text::decoded("#extensions", first_name.place());
    let value = Text::decoded(format!("map[{}]", pairs.join(" ")), first_name.place());
    Some(Variable::new(name, Some(value)))
}
