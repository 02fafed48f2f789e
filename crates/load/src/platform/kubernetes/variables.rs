//! The variables of a container, and the references in them that lead nowhere.

use super::groups::Group;
use super::workload;
use crate::shared::prelude::*;
use crate::shared::references::{self, without_references};
use crate::shared::value::Value;
use knowledge::neighbour::variables::names_servers;
use knowledge::spelling;
use model::MissingKey;
use reading::jinja;

/// How the names of the variables end in which `$(NAME)` is filled in.
const FILLED_IN: [&str; 9] =
    ["LISTENERS", "VOTERS", "SERVERS", "BROKERS", "HOST", "PORT", "NODE_ID", "FACTOR", "DIRS"];

/// An undefined name is compared with this many variables, to see whether it is misspelt.
const MAX_COMPARED: usize = 256;

/// The variables of a container, and whether these are all.
pub(super) fn environment<'m>(
    group: &Group<'m>,
    container: &'m Value,
    is_kafka: bool,
) -> (Vec<Variable>, bool) {
    // A variable that is set again moves to the end, and leaves `None` behind.
    let mut out: Vec<Option<Variable>> = Vec::new();
    let mut places: HashMap<String, usize> = HashMap::default();
    let mut is_all = true;
    let mut set = |name: Text, value: Text| {
        // A finding shows where a value comes from, so nothing is filled in that may be a secret.
        let is_open = FILLED_IN.iter().any(|end| name.as_str().ends_with(end));
        let earlier = |name: &str| out.get(*places.get(name).filter(|_| is_open)?)?.as_ref()?.value.as_ref();
        // A template fills in its parts, and other programs than Kafka replace `${NAME}` themselves.
        let value = jinja::with_holes(&references::expanded(&value, earlier));
        let value = Some(if is_kafka { value } else { without_references(&value, "${", "}") });
        if let Some(former) =
            places.insert(name.as_str().to_owned(), out.len()).and_then(|at| out.get_mut(at))
        {
            *former = None;
        }
        out.push(Some(Variable::new(name, value)));
    };
    for entry in container.items("envFrom") {
        let found = source(entry, "configMapRef", "secretRef")
            .and_then(|(kind, from)| group.data(kind, from.str("name")));
        match found.filter(|_| !entry.has("prefix")) {
            Some(data) => data.into_iter().for_each(|(name, value)| set(name, value)),
            None => is_all = false,
        }
    }
    for entry in container.items("env") {
        let (Some(name), Some(place)) = (entry.text("name"), entry.place()) else { continue };
        let elsewhere = || {
            let (kind, from) = key_source(entry)?;
            // `show` prints the values, so only addresses are taken from a Secret.
            (kind != "Secret" || names_servers(name.as_str()) && names_servers(from.str("key")))
                .then_some(())?;
            let mut data = group.data(kind, from.str("name"))?.into_iter();
            data.find(|(key, _)| key.as_str() == from.str("key")).map(|(_, value)| value)
        };
        let value = entry.text("value").or_else(elsewhere);
        set(name, value.unwrap_or_else(|| Text::hole(place)));
    }
    (out.into_iter().flatten().collect(), is_all)
}

/// The kind of object that an entry refers to with one of these keys, and the reference.
fn source<'v>(entry: &'v Value, map: &str, secret: &str) -> Option<(&'static str, &'v Value)> {
    [("ConfigMap", map), ("Secret", secret)]
        .into_iter()
        .find(|(_, key)| entry.has(key))
        .map(|(kind, key)| (kind, entry.at(key)))
}

fn key_source(variable: &Value) -> Option<(&'static str, &Value)> {
    source(variable.at("valueFrom"), "configMapKeyRef", "secretKeyRef")
}

/// The keys that the container takes from a ConfigMap or Secret beside it which does not have them.
pub(super) fn missing_keys<'m>(group: &Group<'m>, container: &'m Value) -> Vec<MissingKey> {
    let missing = |variable: &'m Value| {
        let (kind, from) = key_source(variable).filter(|(_, from)| !from.has("optional"))?;
        let object = group.get(kind, from.str("name")).and(group.all.only(kind, from.str("name")))?;
        let is_generated = object
            .root
            .at("metadata.annotations")
            .entries()
            .iter()
            .any(|(key, _)| key.as_str().ends_with("/autogenerate"));
        let entries =
            ["data", "stringData", "binaryData"].into_iter().flat_map(|part| object.root.at(part).entries());
        let keys: Vec<String> = entries.map(|(key, _)| key.as_str().to_owned()).collect();
        // An empty one is filled in later.
        (object.is_whole()
            && !is_generated
            && !keys.is_empty()
            && !keys.iter().any(|key| key == from.str("key")))
        .then_some(())?;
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
pub(super) fn with_pod_name(container: &Value) -> Vec<String> {
    let mut found = vec!["HOSTNAME".to_owned()];
    for variable in container.items("env") {
        found.retain(|known| known != variable.str("name"));
        if variable.str("valueFrom.fieldRef.fieldPath") == "metadata.name" {
            found.push(variable.str("name").to_owned());
        }
    }
    found
}

/// Each `${NAME}` in a value, if the container has a variable of that name, and each `$(NAME)` before that variable or, in an
/// address or beside a similar name, without one. Values that the command replaces do not count.
pub(super) fn unreplaced(container: &Value) -> Vec<(Span, String)> {
    let variables = container.items("env");
    let names: Vec<Text> = variables.iter().filter_map(|v| v.text("name")).collect();
    let first: HashMap<&str, Span> = names.iter().rev().map(|name| (name.as_str(), name.span())).collect();
    let mut found = Vec::new();
    // Variables from elsewhere come first, and may have the same names.
    let is_all = !container.has("envFrom");
    let script = workload::words(container);
    let values = variables.iter().filter_map(|v| v.text("name").zip(v.text("value")));
    for (own, value) in values.filter(|(own, value)| {
        value.as_str().contains('$') && !script.iter().any(|word| word.as_str().contains(own.as_str()))
    }) {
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
        if let Some((start, name)) = value
            .as_str()
            .split_once("$(")
            .and_then(|(before, rest)| Some((before.len(), rest.split_once(')')?.0)))
            && is_all
            && !is_defined(name)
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
            let Some(defined) = first.get(name).filter(|_| !name.is_empty()) else { continue };
            let Some(reference) = value.as_str().get(start..start + name.len() + "$()".len()) else {
                continue;
            };
            let is_early = is_all && defined.start > value.span().end && reference == format!("$({name})");
            if (is_early || reference == format!("${{{name}}}")) && seen.insert(name) {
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
