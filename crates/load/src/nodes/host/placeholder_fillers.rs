//! Finds the scripts, env files and deployments that may replace placeholders such as `${NODE_ID}` in server property files.

use std::collections::BTreeSet;
use std::sync::Arc;

use crate::shared::files::setup_folders::{SetupFolders, SetupReach};
use crate::shared::prelude::*;
use crate::shared::properties::owner;
use crate::shared::search::name_uses::NameSearch;
use kraftlint_knowledge::kafka::placeholder;

/// Returns the folders in which another file may replace the placeholders of `property_files` before Kafka reads them.
///
/// Such a file uses property files, `envsubst` or `kafka-server-start`, or defines a node, or is a script or env file that mentions one
/// of the placeholders' variables.
pub(super) fn find_reach(
    reader: &mut Reader<'_>,
    model: &Model,
    candidates: &[(Candidate, FileId)],
    property_files: &[FileId],
) -> SetupReach {
    let mut with_placeholders =
        Vec::from_iter(property_files.iter().map(|file| reader.parse_properties(*file)));
    with_placeholders.retain(|parsed| has_placeholder(parsed) && owner::is_server(parsed));
    if with_placeholders.is_empty() {
        return SetupReach::default();
    }

    let servers =
        property_files.iter().filter(|file| reader.code_contains(**file, &["listeners", "process.roles"]));
    let folders = servers.map(|file| path::parent(reader.sources.name(*file)));
    let setups =
        SetupFolders::from_item_folders(folders.chain(model.nodes.iter().map(|node| node.folder.as_str())));

    let mut config_users =
        NameSearch::new(reader, model).files_using(&[".properties", "envsubst", "kafka-server-start"]);
    // The image of a node may contain the property file, and a start script that fills it in.
    config_users.extend(model.nodes.iter().map(|node| reader.sources.name(node.anchor.file)));
    let fillers = candidates
        .iter()
        .filter(|(candidate, _)| candidate.role != Role::Properties)
        .map(|(candidate, _)| candidate.path.as_str())
        .filter(|path| config_users.contains(path));

    let variables = variable_names(&with_placeholders);
    let setters = reader.sources.ids().filter(|file| may_set_any_variable(reader, *file, &variables));
    setups.affected_by(fillers.chain(setters.map(|file| reader.sources.name(file))))
}

fn has_placeholder(parsed: &Properties) -> bool {
    parsed.properties.iter().any(|line| placeholder::has_placeholder(line.value.as_str()))
}

/// Returns each `NAME` that the values in `files` use as `${NAME}` or `${NAME:-default}`.
fn variable_names(files: &[Arc<Properties>]) -> BTreeSet<String> {
    let mut names = BTreeSet::new();
    for line in files.iter().flat_map(|file| &file.properties) {
        for after_brace in line.value.as_str().split("${").skip(1) {
            names.extend(after_brace.split(['}', ':']).next().map(str::to_owned));
        }
    }
    names.remove("");
    names
}

/// Returns `true` if `file` is an env file or a script that mentions one of `variables`.
fn may_set_any_variable(reader: &Reader<'_>, file: FileId, variables: &BTreeSet<String>) -> bool {
    let name = reader.sources.name(file);
    let is_separator = |c: char| !c.is_alphanumeric() && c != '_';
    (by_name::is_env_file(name) || reader.is_script(name))
        && reader.code(file).as_str().split(is_separator).any(|word| variables.contains(word))
}
