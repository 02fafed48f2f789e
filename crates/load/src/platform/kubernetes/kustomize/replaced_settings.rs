//! Finds the settings of a base that a Kustomize patch or generator replaces.
//!
//! A setting here is an environment variable, an entry of a ConfigMap or Secret, or a key in Strimzi's `config`.

use crate::platform::kubernetes::objects::KubernetesObject;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;

/// The keys of the mappings whose entries are settings.
const SETTINGS_KEYS: [&str; 3] = ["data", "stringData", "config"];

/// The settings that one patch or generator replaces.
#[derive(Default)]
pub(super) struct ReplacedSettings {
    /// The names of the settings. A JSON patch refers to a variable by its position, which is stored as `env/3`.
    names: HashSet<String>,
    /// Whether any setting may be replaced, because a generator has `behavior: replace` or merges env files.
    may_replace_any: bool,
}

impl ReplacedSettings {
    /// Reads `body`, which is a patch or the entry of a generator.
    pub(super) fn read(body: &YamlValue) -> ReplacedSettings {
        let mut names = HashSet::default();
        for (key, value) in body.walk() {
            match key {
                "env" => names.extend(value.text("name").map(|name| name.to_string())),
                _ if SETTINGS_KEYS.contains(&key) => {
                    names.extend(value.entries().iter().map(|(key, _)| key.to_string()));
                }
                // An entry is `KEY=VALUE`, `KEY=PATH`, or a path whose file name becomes the key.
                "literals" | "files" => {
                    let entry = value.as_str();
                    let name = entry.split_once('=').map_or(path::file_name(entry), |(name, _)| name);
                    names.insert(name.to_owned());
                }
                _ => {}
            }
        }
        names.extend(body.list().iter().map(setting_of_json_operation));

        let behavior = body.str("behavior");
        let may_replace_any = behavior == "replace" || (behavior == "merge" && body.has("envs"));
        ReplacedSettings { names, may_replace_any }
    }

    pub(super) fn contains(&self, name: &str) -> bool {
        self.may_replace_any || self.names.contains(name)
    }
}

/// Returns the names and values of the settings in `object`. Each variable occurs twice: by name, and by position as `env/3`.
pub(super) fn settings_in(object: &KubernetesObject) -> Vec<(String, &YamlValue)> {
    let mut settings = Vec::new();
    for (key, value) in object.root.walk() {
        if SETTINGS_KEYS.contains(&key) {
            settings.extend(value.entries().iter().map(|(name, value)| (name.to_string(), value)));
        }
        for (position, variable) in value.items("env").iter().enumerate() {
            let names = [variable.str("name").to_owned(), format!("env/{position}")];
            settings.extend(names.map(|name| (name, variable.lookup("value"))));
        }
    }
    settings
}

/// Returns the name of the setting that one operation of a JSON patch changes.
fn setting_of_json_operation(operation: &YamlValue) -> String {
    let path = operation.str("path");
    let Some((_, after_env)) = path.split_once("/env/") else { return path::file_name(path).to_owned() };
    match after_env.split_once('/') {
        // `…/env/3/value` changes a part of a variable.
        Some((position, _)) => format!("env/{position}"),
        // `add` at `…/env/-` inserts a variable, which may override one with the same name.
        None if operation.str("op") == "add" => operation.str("value.name").to_owned(),
        None => format!("env/{after_env}"),
    }
}
