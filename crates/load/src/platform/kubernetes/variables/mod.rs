//! Builds the environment of a container from `envFrom` and `env`, as the kubelet does.
//!
//! Source: `makeEnvironmentVariables` in Kubernetes' `pkg/kubelet/kubelet_pods.go`.

pub(super) mod pod_identity;
pub(super) mod sources;
pub(super) mod unexpanded;

use super::substitution::{self, is_literal};
use super::workload::{WorkloadObject, has_known_kafka_image};
use crate::shared::prelude::*;
use crate::shared::search::variable_references::{self, replace_references_with_holes};
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::kubernetes::{POD_INDEX_LABEL, POD_NAME_LABEL};
use kraftlint_knowledge::secret::is_secret_key;
use kraftlint_model::Instance;
use kraftlint_reading::jinja;

/// Returns the environment of `container` in the pod `instance`.
pub(super) fn read_environment<'m>(
    workload: &WorkloadObject<'m>,
    instance: &Instance,
    container: &'m YamlValue,
) -> PodEnvironment {
    let group = workload.group;
    let mut builder = EnvironmentBuilder {
        has_kafka_image: has_known_kafka_image(group, container),
        ..EnvironmentBuilder::default()
    };
    let mut is_complete = true;

    for entry in container.items("envFrom") {
        let Some(data) = sources::env_from_data(group, entry) else {
            is_complete = false;
            continue;
        };
        for (key, value) in data {
            builder.set(prefixed_name(entry, key), &hide_references(&value));
        }
    }

    for entry in container.items("env") {
        let (Some(name), Some(place)) = (entry.text("name"), entry.place()) else { continue };
        if substitution::has_placeholder(name.as_str()) {
            is_complete = false;
        }
        let value = env_entry_value(workload, instance, entry).unwrap_or_else(|| Text::hole(place));
        builder.set(name, &value);
    }

    let mut variables: Vec<Variable> = builder.slots.into_iter().flatten().collect();
    hide_placeholders(workload, &mut variables);
    PodEnvironment { variables, is_complete }
}

/// Returns the value of an entry of `env`, which is inline or comes from a field of the pod, a ConfigMap or a Secret.
fn env_entry_value<'m>(
    workload: &WorkloadObject<'m>,
    instance: &Instance,
    entry: &'m YamlValue,
) -> Option<Text> {
    if let Some(value) = entry.text("value").or_else(|| downward_api_value(workload, instance, entry)) {
        return Some(value);
    }
    sources::printable_value(workload.group, entry).map(|value| hide_references(&value))
}

/// Replaces each `$(NAME)` in a value from a ConfigMap or Secret with a hole, because Kubernetes does not expand it there.
fn hide_references(value: &Text) -> Text {
    replace_references_with_holes(value, "$(", ")")
}

/// The variables of one container in a pod.
pub(super) struct PodEnvironment {
    pub(super) variables: Vec<Variable>,
    /// Whether the names of all variables are known. An unread ConfigMap, for example, may add others.
    pub(super) is_complete: bool,
}

impl PodEnvironment {
    pub(super) fn get(&self, name: &str) -> Option<&Variable> {
        self.variables.iter().find(|variable| variable.name.as_str() == name)
    }

    /// Replaces each `$(NAME)` in a word of `command` or `args` with the variable's value, or with a hole if that is unknown or secret.
    ///
    /// A reference to an undefined name is kept, unless an unread source or Kubernetes itself may define the name.
    pub(super) fn expand_references(&self, word: &Text) -> Text {
        // The lookup returns `None` to keep a reference as written, and `Some(None)` for a hole.
        variable_references::expand_pod_command_word(word, |name| {
            if let Some(variable) = self.get(name) {
                return Some(non_secret_value(variable));
            }

            // `$(hostname)` is meant for a shell, but Kubernetes injects variables such as `KAFKA_SERVICE_HOST` itself.
            let looks_like_variable = name.bytes().all(|b| matches!(b, b'A'..=b'Z' | b'0'..=b'9' | b'_'));
            let may_be_defined_elsewhere = !self.is_complete || name.contains("_SERVICE_");
            if looks_like_variable && may_be_defined_elsewhere { Some(None) } else { None }
        })
    }
}

/// Collects variables in the order of their last definition.
#[derive(Default)]
struct EnvironmentBuilder {
    /// The variables so far. A variable that is defined again moves to the end, and leaves `None` in its old slot.
    slots: Vec<Option<Variable>>,
    slot_by_name: HashMap<String, usize>,
    has_kafka_image: bool,
}

impl EnvironmentBuilder {
    /// Defines a variable, and expands the references to earlier variables in its value.
    ///
    /// A reference is not resolved if the name of either variable suggests a secret. Template tags become holes.
    fn set(&mut self, name: Text, value: &Text) {
        let earlier_value = |referenced: &str| {
            let variable = self.slots.get(*self.slot_by_name.get(referenced)?)?.as_ref()?;
            if is_secret_key(name.as_str()) { None } else { non_secret_value(variable) }
        };
        let mut value =
            jinja::replace_tags_with_holes(&variable_references::expand_pod_env_value(value, earlier_value));
        // Programs other than Kafka may expand `${NAME}` themselves.
        if !self.has_kafka_image {
            value = replace_references_with_holes(&value, "${", "}");
        }

        let old_index = self.slot_by_name.insert(name.as_str().to_owned(), self.slots.len());
        if let Some(old_slot) = old_index.and_then(|index| self.slots.get_mut(index)) {
            *old_slot = None;
        }
        self.slots.push(Some(Variable::new(name, Some(value))));
    }
}

/// Returns the name of the variable that an entry of `envFrom` creates for `key`.
fn prefixed_name(entry: &YamlValue, key: Text) -> Text {
    if !entry.has("prefix") {
        return key;
    }
    let mut name = entry.text("prefix").unwrap_or_else(|| Text::empty_at(key.span()));
    name.push(key.slice());
    name
}

/// Returns the value of `variable`, unless its name suggests a secret. An expanded value may be shown in a finding.
fn non_secret_value(variable: &Variable) -> Option<&Text> {
    if is_secret_key(variable.name.as_str()) {
        return None;
    }
    variable.value.as_ref()
}

/// Turns the placeholders that are filled in before Kubernetes gets the manifest into holes.
///
/// A `${NAME}` that refers to another variable of the container is kept, unless Flux or `envsubst` is known to process the manifest.
fn hide_placeholders(workload: &WorkloadObject<'_>, variables: &mut [Variable]) {
    let names_and_values = || {
        variables
            .iter()
            .filter_map(|variable| Some((variable.name.as_str(), variable.value.as_ref()?.as_str())))
    };
    if !names_and_values().any(|(_, value)| substitution::has_placeholder(value)) {
        return;
    }

    let mut container_names = HashSet::default();
    if !workload.group.context.is_substituted(workload.object) {
        // `name: ZONE` with `value: ${ZONE}` cannot refer to itself, so that value comes from a deployment tool.
        let defined_here =
            names_and_values().filter(|(name, value)| !substitution::is_first_placeholder(name, value));
        container_names.extend(defined_here.map(|(name, _)| name.to_owned()));
    }
    for value in variables.iter_mut().filter_map(|variable| variable.value.as_mut()) {
        *value = substitution::with_holes_except(value, |name| container_names.contains(name));
    }
}

/// Returns the value that an entry of `env` gets from `valueFrom.fieldRef`, if it is known before the pod runs.
fn downward_api_value(workload: &WorkloadObject<'_>, instance: &Instance, entry: &YamlValue) -> Option<Text> {
    let WorkloadObject { group, object, .. } = workload;
    let field_path = entry.text("valueFrom.fieldRef.fieldPath")?;
    let label =
        field_path.as_str().strip_prefix("metadata.labels['").and_then(|rest| rest.strip_suffix("']"));
    // An overlay may change the namespace and the labels.
    let is_metadata_final = group.overlays.is_empty();

    let value = match (field_path.as_str(), label) {
        ("metadata.name", _) | (_, Some(POD_NAME_LABEL)) => instance.numbered_name()?,
        (_, Some(POD_INDEX_LABEL)) => instance.ordinal?.to_string(),
        ("metadata.namespace", _) if is_metadata_final => object.root.text("metadata.namespace")?.to_string(),
        (_, Some(key)) if is_metadata_final => {
            return object.pod_template()?.lookup("metadata.labels").get(key).scalar().cloned();
        }
        _ => return None,
    };
    is_literal(&value).then(|| Text::decoded(value, field_path.span()))
}
