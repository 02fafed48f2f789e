//! The variables of a container, and the references in them that lead nowhere.

use super::groups::ObjectGroup;
use super::substitution::{self, is_plain};
use super::workload::{self, WorkloadObject, has_kafka_image};
use crate::shared::prelude::*;
use crate::shared::search::variable_references::{self, without_references};
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::kubernetes::{self, POD_INDEX_LABEL, POD_NAME_LABEL};
use kraftlint_knowledge::neighbour::variables::names_servers;
use kraftlint_knowledge::secret::is_secret_key;
use kraftlint_knowledge::spelling;
use kraftlint_model::{Instance, MissingKey};
use kraftlint_reading::jinja;
use std::cell::LazyCell;

/// An undefined name is compared with this many variables, to see whether it is misspelt.
const MAX_COMPARED: usize = 256;

/// The variables of a container, and whether these are all.
///
/// Source: `makeEnvironmentVariables` in Kubernetes' `pkg/kubelet/kubelet_pods.go`.
pub(super) fn environment<'m>(
    workload: &WorkloadObject<'m>,
    instance: &Instance,
    container: &'m YamlValue,
) -> (Vec<Variable>, bool) {
    let (group, is_kafka) = (workload.group, has_kafka_image(workload.group, container));
    // A variable that is set again moves to the end, and leaves `None` behind.
    let mut out: Vec<Option<Variable>> = Vec::new();
    let mut places: HashMap<String, usize> = HashMap::default();
    let mut is_all = true;
    let mut set = |name: Text, value: Text| {
        let earlier = |other: &str| {
            let variable = out.get(*places.get(other)?)?.as_ref()?;
            if is_secret_key(name.as_str()) { None } else { shown(variable) }
        };
        // A template fills in its parts, and other programs than Kafka replace `${NAME}` themselves.
        let value = jinja::with_holes(&variable_references::expanded(&value, earlier));
        let value = Some(if is_kafka { value } else { without_references(&value, "${", "}") });
        if let Some(former) =
            places.insert(name.as_str().to_owned(), out.len()).and_then(|at| out.get_mut(at))
        {
            *former = None;
        }
        out.push(Some(Variable::new(name, value)));
    };

    for entry in container.items("envFrom") {
        let Some(data) = all_of(group, entry) else {
            is_all = false;
            continue;
        };
        for (key, value) in data {
            let mut name = entry.text("prefix").unwrap_or_else(|| Text::at(key.span()));
            name.push(key.slice());
            // Kubernetes replaces nothing in these values.
            set(if entry.has("prefix") { name } else { key }, without_references(&value, "$(", ")"));
        }
    }

    for entry in container.items("env") {
        let (Some(name), Some(place)) = (entry.text("name"), entry.place()) else { continue };
        is_all &= !substitution::is_in(name.as_str());
        // `show` prints the values, so only addresses are taken from a Secret.
        let is_open = |(kind, from): (&str, &YamlValue)| {
            kind != "Secret" || names_servers(name.as_str()) && names_servers(from.str("key"))
        };
        let mut value = entry.text("value").or_else(|| field(workload, instance, entry));
        if value.is_none()
            && let Some(elsewhere) = referred(group, entry)
            && key_source(entry).is_some_and(is_open)
        {
            value = Some(without_references(&elsewhere, "$(", ")"));
        }
        set(name, value.unwrap_or_else(|| Text::hole(place)));
    }

    let mut variables: Vec<Variable> = out.into_iter().flatten().collect();
    substitute(workload, &mut variables);
    (variables, is_all)
}

/// Makes unknown what is filled in before Kubernetes gets the manifest.
fn substitute(workload: &WorkloadObject<'_>, variables: &mut [Variable]) {
    let values =
        || variables.iter().filter_map(|one| Some((one.name.as_str(), one.value.as_ref()?.as_str())));
    if !values().any(|(_, value)| substitution::is_in(value)) {
        return;
    }

    let is_substituted = workload.group.all.is_substituted(workload.object);
    let own = values().filter(|(name, value)| !is_substituted && !substitution::passes_on(name, value));
    let own: HashSet<String> = own.map(|(name, _)| name.to_owned()).collect();
    for value in variables.iter_mut().filter_map(|variable| variable.value.as_mut()) {
        *value = substitution::in_pod(value, |name| own.contains(name));
    }
}

/// A word of `command` or `args`, with the values of these variables in place of `$(NAME)`.
pub(super) fn in_word(word: &Text, environment: &[Variable], is_all: bool) -> Text {
    variable_references::in_command(word, |name| {
        if let Some(variable) = environment.iter().find(|variable| variable.name.as_str() == name) {
            return Some(shown(variable));
        }
        // It may come from elsewhere, or from a Service. `$(hostname)` is for a shell.
        let is_name = name.bytes().all(|b| matches!(b, b'A'..=b'Z' | b'0'..=b'9' | b'_'));
        (is_name && (!is_all || name.contains("_SERVICE_"))).then_some(None)
    })
}

/// The value of a variable, unless it may be a secret: a finding shows where a value comes from.
fn shown(variable: &Variable) -> Option<&Text> {
    if is_secret_key(variable.name.as_str()) {
        return None;
    }
    variable.value.as_ref()
}

/// What the downward API says about the pod, if that is known before it runs.
fn field(workload: &WorkloadObject<'_>, instance: &Instance, variable: &YamlValue) -> Option<Text> {
    let WorkloadObject { group, object, .. } = workload;
    let path = variable.text("valueFrom.fieldRef.fieldPath")?;
    let label = path.as_str().strip_prefix("metadata.labels['").and_then(|rest| rest.strip_suffix("']"));
    let value = match (path.as_str(), label) {
        ("metadata.name", _) | (_, Some(POD_NAME_LABEL)) => instance.numbered_name()?,
        (_, Some(POD_INDEX_LABEL)) => instance.ordinal?.to_string(),
        ("metadata.namespace", _) if group.overlays.is_empty() => {
            object.root.text("metadata.namespace")?.to_string()
        }
        (_, Some(key)) if group.overlays.is_empty() => {
            return object.pod()?.at("metadata.labels").get(key).scalar().cloned();
        }
        _ => return None,
    };
    is_plain(&value).then(|| Text::decoded(value, path.span()))
}

/// See [`kraftlint_model::Pod`].
pub(super) fn own_values(container: &YamlValue) -> Vec<Span> {
    let differs = |entry: &&YamlValue| {
        matches!(entry.str("valueFrom.fieldRef.fieldPath"), "metadata.uid" | "status.podIP")
    };
    container.items("env").iter().filter(differs).filter_map(YamlValue::place).collect()
}

/// The variables of an entry of `envFrom`, if they are known. Of the values that a Secret has encoded, only addresses are.
fn all_of<'m>(group: &ObjectGroup<'m>, entry: &'m YamlValue) -> Option<Vec<(Text, Text)>> {
    let (kind, from) = source(entry, "configMapRef", "secretRef")?;
    let hidden = |(key, value): (Text, Text)| {
        let value = if names_servers(key.as_str()) { value } else { Text::hole(value.span()) };
        (key, value)
    };
    match (encoded(group, kind, from.str("name")), group.data(kind, from.str("name"))) {
        (encoded, None) if encoded.is_empty() => None,
        (encoded, plain) => {
            Some(encoded.into_iter().map(hidden).chain(plain.into_iter().flatten()).collect())
        }
    }
}

/// `data` of a Secret, decoded. `stringData` overrides it.
fn encoded<'m>(group: &ObjectGroup<'m>, kind: &'m str, name: &'m str) -> Vec<(Text, Text)> {
    let object = group
        .get(kind, name)
        .filter(|object| kind == "Secret" && !object.is_broken && !group.all.is_patched(object));
    let decode = |(key, value): (Text, Text)| {
        let text = value.known().and_then(kubernetes::decoded);
        (key, text.map_or_else(|| Text::hole(value.span()), |text| Text::decoded(text, value.span())))
    };
    object.into_iter().flat_map(|object| object.root.pairs("data")).map(decode).collect()
}

/// The value that an entry of `env` takes from a ConfigMap or a Secret.
fn referred<'m>(group: &ObjectGroup<'m>, variable: &'m YamlValue) -> Option<Text> {
    let (kind, from) = key_source(variable)?;
    let plain = group.data(kind, from.str("name")).into_iter().flatten();
    let mut all = plain.chain(encoded(group, kind, from.str("name")));
    all.find(|(key, _)| key.as_str() == from.str("key")).map(|(_, value)| value)
}

/// See [`kraftlint_model::Pod`].
pub(super) fn secret_cluster_id<'m>(
    group: &ObjectGroup<'m>,
    container: &'m YamlValue,
) -> Option<(Span, String)> {
    let variable =
        container.items("env").iter().rfind(|variable| variable.str("name").ends_with("CLUSTER_ID"))?;
    let (kind, from) = key_source(variable).filter(|(kind, _)| *kind == "Secret")?;
    // A script or an operator may make the real one.
    group.all.only(kind, from.str("name")).or(group.made.and(group.get(kind, from.str("name"))))?;
    let value = referred(group, variable)?;
    Some((from.span("name")?, value.known().filter(|id| is_plain(id))?.trim().to_owned()))
}

/// Each `$(NAME)` for a variable of the container in the values that it takes from ConfigMaps, where Kubernetes replaces nothing.
pub(super) fn unreplaced_in_sources<'m>(
    group: &ObjectGroup<'m>,
    container: &'m YamlValue,
) -> Vec<(Span, String)> {
    let variables = container.items("env");
    let is_own = |name: &str| variables.iter().any(|variable| variable.str("name") == name);
    let maps = container.items("envFrom").iter().filter(|entry| entry.has("configMapRef"));
    let of_maps =
        maps.filter_map(|entry| all_of(group, entry)).flatten().filter(|(key, _)| !is_own(key.as_str()));
    let imported = LazyCell::new(|| imported_names(group, container));
    let of_keys = variables.iter().filter(|variable| variable.has("valueFrom.configMapKeyRef"));
    let values =
        of_maps.chain(of_keys.filter_map(|variable| variable.text("name").zip(referred(group, variable))));
    let script = LazyCell::new(|| workload::script(container));
    let reference = |(key, value): (Text, Text)| {
        let (start, name) =
            references_in(value.as_str()).find(|(_, name)| is_own(name) || imported.contains(*name))?;
        let reference = value.slice().range(start..start + name.len() + "$()".len());
        let is_replaced = script.mentions(key.as_str());
        (!is_replaced && group.overlays.is_empty()).then(|| (reference.span(), reference.as_str().to_owned()))
    };
    values.filter_map(reference).collect()
}

/// The keys of the ConfigMaps and Secrets that the container takes all or some of its variables from.
fn imported_names<'m>(group: &ObjectGroup<'m>, container: &'m YamlValue) -> HashSet<String> {
    let whole = container.items("envFrom").iter().filter_map(|entry| all_of(group, entry));
    let sources = container.items("env").iter().filter_map(key_source);
    let sources = distinct(sources.map(|(kind, from)| (kind, from.str("name"))));
    let in_part = sources.into_iter().filter_map(|(kind, name)| group.data(kind, name));
    whole.flatten().chain(in_part.flatten()).map(|(key, _)| key.as_str().to_owned()).collect()
}

/// Each `$(NAME)`: where it starts, and the name.
fn references_in(value: &str) -> impl Iterator<Item = (usize, &str)> {
    let name = |start: usize| Some(value.get(start + "$(".len()..)?.split_once(')')?.0);
    value.match_indices("$(").take(MAX_COMPARED).filter_map(move |(start, _)| Some((start, name(start)?)))
}

/// The kind of object that an entry refers to with one of these keys, and the reference.
fn source<'v>(entry: &'v YamlValue, map: &str, secret: &str) -> Option<(&'static str, &'v YamlValue)> {
    [("ConfigMap", map), ("Secret", secret)]
        .into_iter()
        .find(|(_, key)| entry.has(key))
        .map(|(kind, key)| (kind, entry.at(key)))
}

fn key_source(variable: &YamlValue) -> Option<(&'static str, &YamlValue)> {
    source(variable.at("valueFrom"), "configMapKeyRef", "secretKeyRef")
}

/// The keys that the container takes from a ConfigMap or Secret beside it which does not have them.
pub(super) fn missing_keys<'m>(group: &ObjectGroup<'m>, container: &'m YamlValue) -> Vec<MissingKey> {
    let missing = |variable: &'m YamlValue| {
        let (kind, from) = key_source(variable).filter(|(_, from)| !from.has("optional"))?;
        let object = group.get(kind, from.str("name")).and(group.all.only(kind, from.str("name")))?;
        let is_generated = object
            .root
            .at("metadata.annotations")
            .entries()
            .iter()
            .any(|(key, _)| key.as_str().ends_with("/autogenerate"));
        if !object.is_whole() || is_generated || !is_plain(from.str("key")) {
            return None;
        }

        let entries =
            ["data", "stringData", "binaryData"].into_iter().flat_map(|part| object.root.at(part).entries());
        let keys: Vec<String> = entries.map(|(key, _)| key.as_str().to_owned()).collect();
        // An object without keys is filled in later.
        if keys.is_empty() || keys.iter().any(|key| key == from.str("key")) {
            return None;
        }

        Some(MissingKey {
            variable: variable.text("name")?,
            key: from.text("key")?,
            kind,
            name: object.title(),
            keys,
        })
    };
    container.items("env").iter().filter_map(missing).collect()
}

/// `HOSTNAME`, unless the container has another value in it, and those from `metadata.name`.
pub(super) fn with_pod_name(container: &YamlValue) -> Vec<String> {
    let mut found = vec!["HOSTNAME".to_owned()];
    for variable in container.items("env") {
        found.retain(|known| known != variable.str("name"));
        if variable.str("valueFrom.fieldRef.fieldPath") == "metadata.name" {
            found.push(variable.str("name").to_owned());
        }
    }
    found
}

/// The references in values that Kubernetes does not replace:
///
/// - `${NAME}`, if the container has a variable of that name;
/// - `$(NAME)` before that variable is defined;
/// - `$(NAME)` without such a variable, if it is in an address or a similar name exists.
///
/// Values that the command replaces do not count.
pub(super) fn unreplaced(container: &YamlValue) -> Vec<(Span, String)> {
    let variables = container.items("env");
    let names: Vec<Text> = variables.iter().filter_map(|v| v.text("name")).collect();
    let first: HashMap<&str, Span> = names.iter().rev().map(|name| (name.as_str(), name.span())).collect();
    let mut found = Vec::new();
    let passed_on = variables.iter().filter(|v| substitution::passes_on(v.str("name"), v.str("value")));
    let passed_on: HashSet<&str> = passed_on.map(|v| v.str("name")).collect();
    // Variables from elsewhere come first, and may have the same names. So may one whose name is filled in later.
    let is_all = !container.has("envFrom") && !names.iter().any(|name| substitution::is_in(name.as_str()));
    let script = LazyCell::new(|| workload::script(container));

    // A shell runs the value of a variable such as Bitnami's `KAFKA_NODE_ID_COMMAND`.
    let is_command =
        |v: &&YamlValue| v.str("name").ends_with("_COMMAND") && !v.str("value").starts_with("${");
    let values = variables.iter().filter(|v| !is_command(v));
    let values = values.filter_map(|v| v.text("name").zip(v.text("value")));
    for (own, value) in
        values.filter(|(own, value)| value.as_str().contains('$') && !script.mentions(own.as_str()))
    {
        // Kubernetes has variables of its own for each Service.
        let is_defined =
            |name: &str| first.contains_key(name) || name.contains("_SERVICE_") || name.contains("_PORT");
        // `$(UI_SECRET)` beside `UI_USER_SECRET`. Any other name may be for Kustomize or a pipeline.
        let is_misnamed = |name: &str| {
            let is_longer = |other: &str| {
                name.split_once('_').is_some_and(|(first, rest)| {
                    other.starts_with(&format!("{first}_")) && other.ends_with(&format!("_{rest}"))
                })
            };
            let mut others =
                names.iter().take(MAX_COMPARED).map(Text::as_str).filter(|other| *other != own.as_str());
            others.any(|other| is_longer(other) || spelling::is_near(other, name))
        };
        if let Some((start, name)) = references_in(value.as_str()).find(|(_, name)| !is_defined(name))
            && is_all
            && (own.as_str().ends_with("_LISTENERS")
                || own.as_str().ends_with("_VOTERS")
                || is_misnamed(name))
        {
            let reference = value.slice().range(start..start + name.len() + "$()".len());
            found.push((reference.span(), reference.as_str().to_owned()));
        }

        let mut seen = HashSet::default();
        for (start, _) in value.as_str().match_indices('$') {
            let Some(rest) = value.as_str().get(start + 2..) else { continue };
            let name = rest.split([')', '}', '$']).next().unwrap_or(rest);
            if name.is_empty() {
                continue;
            }
            let Some(defined) = first.get(name) else { continue };
            let Some(reference) = value.as_str().get(start..start + name.len() + "$()".len()) else {
                continue;
            };
            let is_early = is_all && defined.start > value.span().end && reference == format!("$({name})");
            let is_for_shell = reference == format!("${{{name}}}") && !passed_on.contains(name);
            if (is_early || is_for_shell) && seen.insert(name) {
                found
                    .push((value.slice().range(start..start + reference.len()).span(), reference.to_owned()));
            }
        }

        // `${HOSTNAME##*-}`, the usual way to the number of a pod.
        if let Some(start) = value.as_str().find("${HOSTNAME#")
            && let Some(length) = value.as_str().get(start..).and_then(|rest| rest.find('}'))
        {
            let reference = value.slice().range(start..start + length + 1);
            found.push((reference.span(), reference.as_str().to_owned()));
        }
    }
    found
}
