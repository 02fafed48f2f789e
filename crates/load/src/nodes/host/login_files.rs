//! Property files that only have a user and a password. People pass them to Kafka's tools by hand.

use crate::shared::prelude::*;
use kraftlint_knowledge::kafka::catalog::{self, ConfigScope};

pub(super) fn is_login(file: &Properties) -> bool {
    let get = |key: &str| file.properties.iter().rfind(|line| line.key.as_str() == key);
    let mechanism = get("sasl.mechanism").map_or("", |line| line.value.as_str().trim());

    (mechanism == "PLAIN" || mechanism.starts_with("SCRAM-"))
        && get("security.protocol").and(get("sasl.jaas.config")).is_some()
        && file.properties.iter().all(|line| !catalog::defs(ConfigScope::Admin, line.key.as_str()).is_empty())
}

/// Those of the `logins` that are clients by themselves. One that a container or a command gets is judged with that.
pub(super) fn standalone(
    reader: &Reader<'_>,
    model: &Model,
    candidates: &[(Candidate, FileId)],
    mut logins: Vec<FileId>,
) -> Vec<FileId> {
    let has_sasl =
        |node: &Node| node.settings.iter().any(|own| own.key().ends_with("sasl.enabled.mechanisms"));
    if logins.is_empty() || !model.nodes.iter().any(has_sasl) {
        return Vec::new();
    }

    let mounts = model.processes().flat_map(|(_, process)| &process.mounts);
    let mounted: HashSet<&str> = mounts.filter_map(Mount::beside).collect();

    let mut named = HashSet::default();
    for (candidate, file) in candidates {
        for script in reader.scripts_with(candidate.role, *file, &[".properties"]) {
            let words =
                script.commands.iter().flat_map(Command::texts).flat_map(|word| word.split(['=', ' ']));
            named.extend(words.map(|word| path::file_name(word).to_owned()));
        }
    }

    logins.retain(|file| {
        let name = reader.sources.name(*file);
        !named.contains(path::file_name(name)) && !path::upwards(name).any(|above| mounted.contains(above))
    });
    logins
}
