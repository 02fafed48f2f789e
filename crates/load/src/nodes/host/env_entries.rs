//! Lists the variables in the env files of each deployment, and finds the Kafka variables among them that nothing uses.

use std::cell::LazyCell;

use crate::shared::files::examples::as_dotenv_example;
use crate::shared::files::setup_folders::{SetupFolders, SetupReach};
use crate::shared::prelude::*;
use kraftlint_knowledge::image::variable::has_prefix;
use kraftlint_model::{EnvEntry, ScriptFile};
use kraftlint_reading::dotenv::{self, DotenvEntry};

/// Fills in the `env_entries` of every deployment.
pub(super) fn add_to_deployments(reader: &Reader<'_>, model: &mut Model) {
    let folders = Vec::from_iter(model.deployments.iter().map(|deployment| deployment.folder.clone()));
    let script_uses =
        LazyCell::new(|| variables_used_by_scripts(reader, model.scripts.for_kafka(), &folders));

    for deployment in model.deployments.iter_mut() {
        let is_used = |name: &str| {
            deployment.files.iter().any(|file| reader.code_contains(*file, &[name]))
                || script_uses.get(name).is_some_and(|reach| reach.covers(&deployment.folder))
        };
        let entries = deployment.env_files.iter().flat_map(|file| read_entries(reader, *file));
        let entries = entries.map(|DotenvEntry { key, value, .. }| EnvEntry {
            is_unused: value.is_some() && has_prefix(key.as_str()) && !is_used(key.as_str()),
            name: key,
        });
        deployment.env_entries = entries.collect();
    }
}

/// Returns the Kafka variables that `scripts` mention, each with the folders that these scripts apply to.
fn variables_used_by_scripts<'m>(
    reader: &Reader<'_>,
    scripts: impl Iterator<Item = &'m ScriptFile>,
    deployment_folders: &[String],
) -> HashMap<&'m str, SetupReach> {
    let is_separator = |c: char| !c.is_ascii_alphanumeric() && c != '_';
    let mut scripts_by_variable: HashMap<&str, Vec<&str>> = HashMap::default();
    for script in scripts {
        let words = script.actions.operands().flat_map(|text| text.as_str().split(is_separator));
        for name in words.filter(|word| has_prefix(word)) {
            scripts_by_variable.entry(name).or_default().push(reader.sources.name(script.file));
        }
    }

    let setups = SetupFolders::from_item_folders(deployment_folders.iter().map(String::as_str));
    scripts_by_variable.into_iter().map(|(name, files)| (name, setups.affected_by(files))).collect()
}

/// Returns the entries of an env file. If the file is an example, the entries that the user must fill in are left out.
fn read_entries(reader: &Reader<'_>, file: FileId) -> Vec<DotenvEntry> {
    let source = reader.sources.file(file);
    let mut entries = dotenv::parse(file, source.content()).entries;
    if let Some(example) = as_dotenv_example(reader, file) {
        entries.retain(|entry| !example.unset.contains(entry.key.as_str()));
    }
    entries
}
