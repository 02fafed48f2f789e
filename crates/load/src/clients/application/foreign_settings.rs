//! Finds settings that are given to a client library that does not know them, such as Java's `sasl.jaas.config` to librdkafka.
//! They may be in the options and files of kcat, or in the source code of applications and the property files that it names.

use super::code_files::{files_worth_reading, list_user_code, read_code};
use crate::shared::prelude::*;
use crate::shared::shell::resolved::stays_in_folder;
use kraftlint_knowledge::image::reference::ImageReference;
use kraftlint_knowledge::neighbour::library;
use kraftlint_model::ForeignSetting;
use kraftlint_reading::properties::Property;

/// Returns the foreign settings in all containers, scripts and source files.
pub(super) fn find(reader: &mut Reader<'_>, model: &Model) -> Vec<ForeignSetting> {
    let mut settings = Vec::new();
    for (_, process) in model.processes() {
        settings.extend(find_in_kcat_container(reader, process));
    }
    for script in model.scripts.files() {
        if reader.mentions(script, &["kcat", "kafkacat"]) {
            settings.extend(find_in_kcat_script(reader, script));
        }
    }

    let source_files = list_user_code(reader, model);
    for file in files_worth_reading(reader, source_files) {
        let Some(code) = read_code(reader, &file) else { continue };
        for (facts, range) in library::find_misplaced_settings(code.as_str()) {
            settings.push(ForeignSetting { key: code.slice().range(range).to_text(), facts });
        }
        if library::uses_librdkafka(code.as_str()) {
            settings.extend(find_in_named_property_files(reader, model, &file, code.as_str()));
        }
    }
    settings
}

/// Returns the settings that librdkafka does not know in the property files whose names occur in the `code` of `source_file`.
fn find_in_named_property_files(
    reader: &Reader<'_>,
    model: &Model,
    source_file: &str,
    code: &str,
) -> Vec<ForeignSetting> {
    let is_named = |file: &FileId| code.contains(path::file_name(reader.sources.name(*file)));
    let named_clients = model
        .clients
        .iter()
        .filter(|client| !client.settings.is_empty() && client.files.first().is_some_and(is_named));

    // Several programs may have a file with that name, so only the nearest files are used.
    let common_path_length = |client: &Client| path::common_folder(&client.folder, source_file).len();
    let longest = named_clients.clone().map(common_path_length).max();
    named_clients
        .filter(|client| Some(common_path_length(client)) == longest)
        .flat_map(|client| client.settings.iter())
        .filter_map(|setting| unknown_to_librdkafka(&setting.name))
        .collect()
}

fn unknown_to_librdkafka(key: &Text) -> Option<ForeignSetting> {
    let facts = library::foreign_to_librdkafka(key.as_str())?;
    Some(ForeignSetting { facts, key: key.clone() })
}

fn find_in_kcat_container(reader: &mut Reader<'_>, process: &Process) -> Vec<ForeignSetting> {
    if !process.image.as_ref().is_some_and(|image| is_kcat(ImageReference::parse(image.as_str()).name)) {
        return Vec::new();
    }

    let arguments: Vec<Slice<'_>> =
        process.actions().own_words().flat_map(|word| word.slice().split(b' ')).map(Slice::trim).collect();
    find_in_kcat_arguments(reader, &arguments, |file| {
        let mount = process.mount_at(file)?;
        Some(path::join(mount.source_in_project()?, mount.relative_path(file)))
    })
}

fn find_in_kcat_script(reader: &mut Reader<'_>, script_file: FileId) -> Vec<ForeignSetting> {
    let script = reader.script(script_file);
    let folder = path::parent(reader.sources.file(script_file).name()).to_owned();
    let runs_kcat =
        |command: &&Command| command.words.first().is_some_and(|word| is_kcat(word.text.as_str()));
    let (kcat_commands, other_commands): (Vec<&Command>, Vec<&Command>) =
        script.commands.iter().partition(runs_kcat);

    // kcat's file is only read if no other command may change the working directory, or the file itself.
    let keeps_working_directory = stays_in_folder(&script);
    let possibly_changed_files: HashSet<&str> = other_commands
        .iter()
        .flat_map(|command| command.words.iter().map(|word| &word.text).chain(&command.writes))
        .map(|word| path::file_name(word.as_str()))
        .collect();

    let mut settings = Vec::new();
    for command in kcat_commands {
        let arguments: Vec<Slice<'_>> = command.words.iter().map(|word| word.text.slice()).collect();
        settings.extend(find_in_kcat_arguments(reader, &arguments, |file| {
            let is_repository_file = keeps_working_directory
                && command.hosts.is_empty()
                && !file.starts_with(['/', '~'])
                && !possibly_changed_files.contains(path::file_name(file));
            is_repository_file.then(|| path::join(&folder, file))
        }));
    }
    settings
}

/// Returns the settings that librdkafka does not know in kcat's `-X key=value` and `-F file` options. `resolve_path` maps the argument
/// of `-F` to a path in the repository.
fn find_in_kcat_arguments(
    reader: &mut Reader<'_>,
    arguments: &[Slice<'_>],
    resolve_path: impl Fn(&str) -> Option<String>,
) -> Vec<ForeignSetting> {
    let mut settings = Vec::new();
    for [option, value] in arguments.array_windows() {
        if option.as_str() == "-X"
            && let Some((key, _)) = value.split_once(b'=')
        {
            settings.extend(unknown_to_librdkafka(&key.to_text()));
        } else if option.as_str() == "-F"
            && let Some(path) = value.known_str().and_then(&resolve_path)
            && let Ok(file) = reader.open(&path)
        {
            let parsed = reader.parse_properties(file);
            let passed_on = parsed.properties.iter().filter(|property| !is_handled_by_kcat(property));
            settings.extend(passed_on.filter_map(|property| unknown_to_librdkafka(&property.key)));
        }
    }
    settings
}

/// Returns `true` for a `sasl.jaas.config` with PLAIN credentials, which kcat converts to librdkafka's settings (`try_java_conf_set`).
/// Also returns `true` if the value names no login module, as in a placeholder.
fn is_handled_by_kcat(property: &Property) -> bool {
    let value = property.value.as_str();
    property.key.as_str() == "sasl.jaas.config"
        && (has_plain_credentials(value) || !value.contains("LoginModule"))
}

/// Returns `true` for a JAAS entry of the form `…PlainLoginModule required username="…" password="…"`.
fn has_plain_credentials(jaas_config: &str) -> bool {
    let Some((_, options)) = jaas_config.split_once("PlainLoginModule") else { return false };
    let mut words = options.split_whitespace();
    words.next() == Some("required")
        && words.next().is_some_and(|word| word.starts_with("username=\""))
        && words.next().is_some_and(|word| word.starts_with("password=\""))
}

fn is_kcat(name: &str) -> bool {
    name.ends_with("kcat") || name.ends_with("kafkacat")
}
