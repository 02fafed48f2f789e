//! The settings of a base that a patch or a generator of Kustomize replaces.

use super::objects::KubernetesObject;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;

/// The keys whose entries are settings.
const MAPPINGS: [&str; 3] = ["data", "stringData", "config"];

/// The settings of an object, under each name that a patch may use.
pub(super) fn settings(object: &KubernetesObject) -> Vec<(String, &YamlValue)> {
    let mut found = Vec::new();
    for (key, value) in object.root.walk() {
        if MAPPINGS.contains(&key) {
            found.extend(value.entries().iter().map(|(name, value)| (name.to_string(), value)));
        }
        for (position, variable) in value.items("env").iter().enumerate() {
            let names = [variable.str("name").to_owned(), format!("env/{position}")];
            found.extend(names.map(|name| (name, variable.at("value"))));
        }
    }
    found
}

/// Variables, entries of a ConfigMap or a Secret, and keys in Strimzi's `config`.
#[derive(Default)]
pub(super) struct ReplacedEntries {
    /// A JSON patch names a variable by its position: `env/3`.
    names: HashSet<String>,
    /// It may be any of them.
    is_open: bool,
}

impl ReplacedEntries {
    pub(super) fn by(body: &YamlValue) -> ReplacedEntries {
        let mut names = HashSet::default();
        for (key, value) in body.walk() {
            let text = value.as_str();
            match key {
                "env" => names.extend(value.text("name").map(|name| name.to_string())),
                _ if MAPPINGS.contains(&key) => {
                    names.extend(value.entries().iter().map(|(key, _)| key.to_string()));
                }
                "literals" | "files" => {
                    let name = text.split_once('=').map_or(path::file_name(text), |(name, _)| name);
                    names.insert(name.to_owned());
                }
                _ => {}
            }
        }
        names.extend(body.list().iter().map(of_step));

        let behavior = body.str("behavior");
        ReplacedEntries { names, is_open: behavior == "replace" || behavior == "merge" && body.has("envs") }
    }

    pub(super) fn has(&self, name: &str) -> bool {
        self.is_open || self.names.contains(name)
    }
}

/// The setting that one step of a JSON patch is for.
fn of_step(step: &YamlValue) -> String {
    let path = step.str("path");
    let Some((_, rest)) = path.split_once("/env/") else { return path::file_name(path).to_owned() };
    match rest.split_once('/') {
        Some((position, _)) => format!("env/{position}"),
        None if step.str("op") == "add" => step.str("value.name").to_owned(),
        None => format!("env/{rest}"),
    }
}
