//! The variables in the env files of deployments, and whether anything uses them.

use std::cell::LazyCell;

use crate::shared::prelude::*;
use model::EnvEntry;
use reading::dotenv;

pub(super) fn add(reader: &Reader<'_>, model: &mut Model) {
    let in_scripts = LazyCell::new(|| {
        let mut names = HashSet::default();
        for script in model.scripts.for_kafka() {
            let code = reader.code(script.file);
            names.extend(
                code.as_str().split(|c: char| !c.is_ascii_alphanumeric() && c != '_').map(str::to_owned),
            );
        }
        names
    });
    for deployment in model.deployments.iter_mut() {
        let parsed = deployment
            .env_files
            .iter()
            .map(|file| dotenv::parse(*file, reader.sources.file(*file).content()));
        let is_used = |name: &str| {
            deployment.files.iter().any(|file| reader.says(*file, &[name])) || in_scripts.contains(name)
        };
        let entries = parsed.flat_map(|file| file.entries).map(|dotenv::Entry { key, value, .. }| EnvEntry {
            is_unused: value.is_some() && key.as_str().starts_with("KAFKA_") && !is_used(key.as_str()),
            name: key,
        });
        deployment.env_entries = entries.collect();
    }
}
