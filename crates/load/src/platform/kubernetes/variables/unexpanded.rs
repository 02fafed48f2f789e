//! Finds references to variables that Kubernetes does not expand, so that Kafka gets them as literal text.

use std::cell::LazyCell;
use std::ops::Range;

use super::sources;
use crate::platform::kubernetes::groups::ObjectGroup;
use crate::platform::kubernetes::substitution;
use crate::platform::kubernetes::workload::{self, WorkloadObject};
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::spelling;

/// The most `$(NAME)` references in one value that are examined.
const MAX_REFERENCES: usize = 256;

/// The most variables that an undefined name is compared with, to see whether it is misspelt.
const MAX_COMPARED_NAMES: usize = 256;

/// The location and the text of a reference such as `${POD_NAME}`.
type Reference = (Span, String);

/// Returns the unexpanded references in the variables of the main container.
pub(crate) fn find(workload: &WorkloadObject<'_>) -> Vec<Reference> {
    let WorkloadObject { group, object, main, .. } = *workload;
    let mut references = find_in_env(main);
    references.extend(find_in_config_maps(group, main));
    // Flux and `envsubst` replace `${NAME}`, but not `$(NAME)`.
    references.retain(|(_, text)| text.starts_with("$(") || !group.context.is_substituted(object));
    references
}

/// Returns the unexpanded references in the values of `env`.
///
/// A variable that the container's command mentions is skipped, because the command may expand it.
fn find_in_env(container: &YamlValue) -> Vec<Reference> {
    let entries = container.items("env");
    let names: Vec<Text> = entries.iter().filter_map(|entry| entry.text("name")).collect();
    let defined = DefinedVariables::new(container, &names);
    let script = LazyCell::new(|| workload::start_script(container));

    let mut references = Vec::new();
    for entry in entries.iter().filter(|entry| !is_run_by_shell(entry)) {
        let (Some(name), Some(value)) = (entry.text("name"), entry.text("value")) else { continue };
        if !value.as_str().contains('$') || script.mentions(name.as_str()) {
            continue;
        }
        references.extend(defined.undefined_reference(name.as_str(), &value));
        references.extend(defined.misused_references(&value));
        references.extend(hostname_ordinal_reference(&value));
    }
    references
}

/// Returns `true` for a variable such as Bitnami's `KAFKA_NODE_ID_COMMAND`, whose value is a shell command.
///
/// A value that starts with `${` is treated as a reference instead.
fn is_run_by_shell(entry: &YamlValue) -> bool {
    entry.str("name").ends_with("_COMMAND") && !entry.str("value").starts_with("${")
}

/// The variables in the `env` of one container.
struct DefinedVariables<'a> {
    names: &'a [Text],
    /// The location of the first definition of each name.
    first_definitions: HashMap<&'a str, Span>,
    /// The variables that a deployment tool fills in, as in `name: ZONE` with `value: ${ZONE}`.
    externally_filled: HashSet<&'a str>,
    /// Whether the container has no other variables. `envFrom`, or a name with a placeholder, may define any name.
    is_complete: bool,
}

impl<'a> DefinedVariables<'a> {
    fn new(container: &'a YamlValue, names: &'a [Text]) -> DefinedVariables<'a> {
        let entries = container.items("env").iter();
        let self_referring =
            entries.filter(|entry| substitution::is_first_placeholder(entry.str("name"), entry.str("value")));
        DefinedVariables {
            names,
            // In reverse order, the first definition of a name overwrites the later ones.
            first_definitions: names.iter().rev().map(|name| (name.as_str(), name.span())).collect(),
            externally_filled: self_referring.map(|entry| entry.str("name")).collect(),
            is_complete: !container.has("envFrom")
                && !names.iter().any(|name| substitution::has_placeholder(name.as_str())),
        }
    }

    /// Returns the first `$(NAME)` in the `value` of `variable` for which no variable exists.
    ///
    /// It is only reported in listeners and voters, or if a similar name exists. Any other may be meant for Kustomize or a pipeline.
    fn undefined_reference(&self, variable: &str, value: &Text) -> Option<Reference> {
        if !self.is_complete {
            return None;
        }

        // Kubernetes injects variables such as `KAFKA_SERVICE_HOST` and `KAFKA_PORT` for each Service.
        let may_exist = |name: &str| {
            self.first_definitions.contains_key(name) || name.contains("_SERVICE_") || name.contains("_PORT")
        };
        let (range, name) = kubernetes_references(value.as_str()).find(|(_, name)| !may_exist(name))?;
        let holds_addresses = variable.ends_with("_LISTENERS") || variable.ends_with("_VOTERS");
        if !holds_addresses && !self.has_similar_name(name, variable) {
            return None;
        }
        Some(reference_at(value, range))
    }

    /// Returns `true` if `name` looks like a mistyped or shortened name of a variable other than `referrer`.
    fn has_similar_name(&self, name: &str, referrer: &str) -> bool {
        let mut candidates = self
            .names
            .iter()
            .take(MAX_COMPARED_NAMES)
            .map(Text::as_str)
            .filter(|candidate| *candidate != referrer);
        candidates.any(|candidate| omits_middle_of(name, candidate) || spelling::is_near(candidate, name))
    }

    /// Returns the references in `value` to variables that exist but are not expanded, at most one for each variable.
    ///
    /// These are `$(NAME)` before the definition of `NAME`, and the shell syntax `${NAME}`.
    fn misused_references(&self, value: &Text) -> Vec<Reference> {
        let text = value.as_str();
        let mut references = Vec::new();
        let mut reported_names = HashSet::default();
        for (start, _) in text.match_indices('$') {
            // `$(` and `${` have the same length. Which of them opens the reference is checked below.
            let Some(after_opener) = text.get(start + "$(".len()..) else { continue };
            let name = after_opener.split([')', '}', '$']).next().unwrap_or(after_opener);
            if name.is_empty() {
                continue;
            }
            let Some(definition) = self.first_definitions.get(name) else { continue };
            let range = start..start + name.len() + "$()".len();
            let Some(written) = text.get(range.clone()) else { continue };

            let is_defined_later = self.is_complete && definition.start > value.span().end;
            let is_forward_reference = is_defined_later && written == format!("$({name})");
            let is_shell_syntax = written == format!("${{{name}}}") && !self.externally_filled.contains(name);
            if (is_forward_reference || is_shell_syntax) && reported_names.insert(name) {
                references.push(reference_at(value, range));
            }
        }
        references
    }
}

/// Returns `true` if `longer` starts with the first word of `name` and ends with the rest, as `UI_USER_SECRET` does for `UI_SECRET`.
fn omits_middle_of(name: &str, longer: &str) -> bool {
    let Some((first_word, rest)) = name.split_once('_') else { return false };
    longer.starts_with(&format!("{first_word}_")) && longer.ends_with(&format!("_{rest}"))
}

/// Returns the first reference such as `${HOSTNAME##*-}`, with which a shell would extract the ordinal of a pod.
fn hostname_ordinal_reference(value: &Text) -> Option<Reference> {
    let start = value.as_str().find("${HOSTNAME#")?;
    let closing_brace = start + value.as_str().get(start..)?.find('}')?;
    Some(reference_at(value, start..closing_brace + 1))
}

/// Returns, for each value that `container` takes from a ConfigMap, the first `$(NAME)` that names a variable or a key of a source.
///
/// Kubernetes expands nothing in such values. Variables that `env` overrides, or that the container's command mentions, are skipped.
fn find_in_config_maps<'m>(group: &ObjectGroup<'m>, container: &'m YamlValue) -> Vec<Reference> {
    // An overlay may replace the references or the ConfigMaps.
    if !group.overlays.is_empty() {
        return Vec::new();
    }

    let entries = container.items("env");
    let is_in_env = |name: &str| entries.iter().any(|entry| entry.str("name") == name);
    let config_map_imports = container.items("envFrom").iter().filter(|entry| entry.has("configMapRef"));
    let from_whole_maps = config_map_imports
        .filter_map(|entry| sources::env_from_data(group, entry))
        .flatten()
        .filter(|(name, _)| !is_in_env(name.as_str()));
    let from_single_keys = entries
        .iter()
        .filter(|entry| entry.has("valueFrom.configMapKeyRef"))
        .filter_map(|entry| entry.text("name").zip(sources::printable_value(group, entry)));

    let source_keys = LazyCell::new(|| sources::keys_of_all_sources(group, container));
    let script = LazyCell::new(|| workload::start_script(container));
    let mut references = Vec::new();
    for (variable, value) in from_whole_maps.chain(from_single_keys) {
        let reference = kubernetes_references(value.as_str())
            .find(|(_, name)| is_in_env(name) || source_keys.contains(*name));
        if let Some((range, _)) = reference
            && !script.mentions(variable.as_str())
        {
            references.push(reference_at(&value, range));
        }
    }
    references
}

/// Returns the byte range and the name of each `$(NAME)` in `value`.
fn kubernetes_references(value: &str) -> impl Iterator<Item = (Range<usize>, &str)> {
    value.match_indices("$(").take(MAX_REFERENCES).filter_map(move |(start, opener)| {
        let (name, _) = value.get(start + opener.len()..)?.split_once(')')?;
        Some((start..start + name.len() + "$()".len(), name))
    })
}

fn reference_at(value: &Text, range: Range<usize>) -> Reference {
    let reference = value.slice().range(range);
    (reference.span(), reference.as_str().to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_only_kubernetes_syntax() {
        assert_eq!(Vec::from_iter(kubernetes_references("$(A):${B}:$(C")), [(0..4, "A")]);
    }
}
