//! Recognises client property files with SASL credentials, which people pass to Kafka's tools by hand.

use crate::shared::prelude::*;
use kraftlint_knowledge::kafka::catalog::{self, ConfigScope};

/// Returns `true` if `file` has PLAIN or SCRAM credentials, and only keys that an admin client accepts.
pub(super) fn is_credential_file(file: &Properties) -> bool {
    let get = |key: &str| file.properties.iter().rfind(|line| line.key.as_str() == key);
    let mechanism = get("sasl.mechanism").map_or("", |line| line.value.as_str().trim());

    (mechanism == "PLAIN" || mechanism.starts_with("SCRAM-"))
        && get("security.protocol").is_some()
        && get("sasl.jaas.config").is_some()
        && file.properties.iter().all(|line| !catalog::defs(ConfigScope::Admin, line.key.as_str()).is_empty())
}

/// Returns the `credential_files` that are checked as separate clients. Returns none if no node enables SASL.
///
/// A file that a container mounts or a command names is left out, because it is checked with that container or command.
pub(super) fn select_standalone(
    reader: &Reader<'_>,
    model: &Model,
    candidates: &[(Candidate, FileId)],
    mut credential_files: Vec<FileId>,
) -> Vec<FileId> {
    let has_sasl =
        |node: &Node| node.settings.iter().any(|setting| setting.key().ends_with("sasl.enabled.mechanisms"));
    if credential_files.is_empty() || !model.nodes.iter().any(has_sasl) {
        return Vec::new();
    }

    let mounts = model.processes().flat_map(|(_, process)| &process.mounts);
    let mounted_paths: HashSet<&str> = mounts.filter_map(Mount::source_in_project).collect();
    let names_in_commands = file_names_in_commands(reader, candidates);

    credential_files.retain(|file| {
        let name = reader.sources.name(*file);
        !names_in_commands.contains(path::file_name(name))
            && !path::upwards(name).any(|ancestor| mounted_paths.contains(ancestor))
    });
    credential_files
}

/// Returns the last path component of every word in the scripts that mention a property file.
fn file_names_in_commands(reader: &Reader<'_>, candidates: &[(Candidate, FileId)]) -> HashSet<String> {
    let mut names = HashSet::default();
    for (candidate, file) in candidates {
        for script in reader.scripts_mentioning(candidate.role, *file, &[".properties"]) {
            let words =
                script.commands.iter().flat_map(Command::texts).flat_map(|word| word.split(['=', ' ']));
            names.extend(words.map(|word| path::file_name(word).to_owned()));
        }
    }
    names
}
