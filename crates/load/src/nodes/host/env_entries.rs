//! The variables in the env files of deployments, and whether anything uses them.

use std::cell::LazyCell;

use crate::shared::files::examples::as_dotenv_example;
use crate::shared::files::setup_folders::SetupFolders;
use crate::shared::prelude::*;
use kraftlint_knowledge::image::variable::has_prefix;
use kraftlint_model::EnvEntry;
use kraftlint_reading::dotenv;

pub(super) fn add(reader: &Reader<'_>, model: &mut Model) {
    let folders = Vec::from_iter(model.deployments.iter().map(|deployment| deployment.folder.clone()));
    // The variables for Kafka that scripts use, each with the folders that these scripts are for.
    let in_scripts = LazyCell::new(|| {
        let mut users: HashMap<&str, Vec<&str>> = HashMap::default();
        for script in model.scripts.for_kafka() {
            let names = script
                .actions
                .operands()
                .flat_map(|text| text.as_str().split(|c: char| !c.is_ascii_alphanumeric() && c != '_'));
            for name in names.filter(|name| has_prefix(name)) {
                users.entry(name).or_default().push(reader.sources.name(script.file));
            }
        }
        let setups = SetupFolders::around(folders.iter().map(String::as_str));
        users.into_iter().map(|(name, files)| (name, setups.reach(files))).collect::<HashMap<_, _>>()
    });

    for deployment in model.deployments.iter_mut() {
        let entries = deployment.env_files.iter().flat_map(|file| entries_of(reader, *file));
        let is_used = |name: &str| {
            deployment.files.iter().any(|file| reader.says(*file, &[name]))
                || in_scripts.get(name).is_some_and(|reach| reach.covers(&deployment.folder))
        };
        let entries = entries.map(|dotenv::DotenvEntry { key, value, .. }| EnvEntry {
            is_unused: value.is_some() && has_prefix(key.as_str()) && !is_used(key.as_str()),
            name: key,
        });
        deployment.env_entries = entries.collect();
    }
}

/// The lines of an env file, except those that an example leaves to fill in.
fn entries_of(reader: &Reader<'_>, file: FileId) -> Vec<dotenv::DotenvEntry> {
    let source = reader.sources.file(file);
    let mut entries = dotenv::parse(file, source.content()).entries;
    if let Some(example) = as_dotenv_example(reader, file) {
        entries.retain(|entry| !example.unset.contains(entry.key.as_str()));
    }
    entries
}
