//! Reads the commands for Kafka in scripts, systemd units, CI pipelines, cloud-init files and Ansible tasks.

use std::collections::BTreeSet;

use super::installs;
use super::script_files::{self, ScriptSubject};
use crate::platform::ansible;
use crate::shared::compose::known_starts;
use crate::shared::prelude::*;
use crate::shared::shell::command_kinds::{ClusterCommands, LocatedScript};
use crate::shared::shell::{cloud_init, pipelines};
use kraftlint_knowledge::script::{ScriptEdit, ShellOptions};
use kraftlint_model::{ComposeUpCall, Topic};

const KAFKA_COMMANDS_NOTE: &str = "commands for Kafka";

/// Adds each script to the model, with the topics and nodes that it creates. Returns the commands that may affect other nodes.
pub(super) fn read(
    reader: &mut Reader<'_>,
    model: &mut Model,
    candidates: &[(Candidate, FileId)],
) -> Vec<LocatedScript> {
    let mut compose_starts: HashMap<FileId, Vec<ComposeUpCall>> = HashMap::default();
    for (file, _, start) in known_starts::find(reader, model) {
        compose_starts.entry(file).or_default().push(start);
    }
    let template_names = names_of_rendered_templates(reader, model);
    let template_names = Vec::from_iter(template_names.iter().map(String::as_str));

    let mut scripts = Vec::new();
    for (candidate, file) in candidates.iter().filter(|(candidate, _)| candidate.role == Role::Script) {
        let starts = compose_starts.remove(file).unwrap_or_default();
        scripts.extend(read_script(reader, model, &candidate.path, *file, starts, &template_names));
    }
    add_rendered_units_and_container_scripts(reader, model);
    for (candidate, file) in candidates.iter().filter(|(candidate, _)| candidate.role == Role::Yaml) {
        scripts.extend(read_pipeline_formats(reader, model, &candidate.path, *file));
        scripts.extend(read_provisioning(reader, model, &candidate.path, *file));
    }
    scripts
}

/// Returns the file names of the templates, other than `.j2` files, that were already rendered into nodes on hosts.
fn names_of_rendered_templates(reader: &Reader<'_>, model: &Model) -> BTreeSet<String> {
    let files = model.nodes.iter().filter(|node| node.host.is_some()).filter_map(|node| node.files.first());
    let names = files.map(|file| path::file_name(reader.sources.name(*file)));
    names.filter(|name| !name.ends_with(".j2")).map(str::to_owned).collect()
}

/// Adds one script, unit or makefile to the model, with the topics and nodes that it creates. Returns its commands if they may
/// affect a node.
///
/// `template_names` are the file names of the templates that were already rendered into nodes.
fn read_script(
    reader: &mut Reader<'_>,
    model: &mut Model,
    path: &str,
    file: FileId,
    compose_starts: Vec<ComposeUpCall>,
    template_names: &[&str],
) -> Option<LocatedScript> {
    let parsed = reader.script(file);
    let mut commands = ClusterCommands::from_script(&parsed);
    let folder = path::parent(path).to_owned();
    model.scripts.created.add(&folder, &parsed);
    if !commands.edits.is_empty() || parsed.mentions(".properties") {
        commands.possible_edits = possible_edits(reader, path, file, &parsed);
    }

    if !has_kafka_commands(&commands) && !has_truncated_docker_run(&parsed) {
        reader.log.note(path, false, "no commands for Kafka");
        model.scripts.push(script_files::read(reader, file, compose_starts, ScriptSubject::Other));
        let may_affect_nodes = !commands.possible_edits.is_empty() || !commands.scram_users.is_empty();
        return may_affect_nodes.then_some(LocatedScript { folder, script: commands });
    }

    reader.log.note(path, true, KAFKA_COMMANDS_NOTE);
    model.scripts.push(script_files::read(reader, file, compose_starts, ScriptSubject::Kafka));
    model.topics.extend(commands.topics.iter().filter_map(|topic| Topic::from_command(topic, &folder, None)));
    reader.log.comments.extend(parsed.comments.iter().copied());

    // The nodes of a script that runs in a container, or that renders one of the templates, exist already.
    if script::is_shell_script(path)
        && !reader.scripts_in_containers.contains(&file)
        && !parsed.mentions_any(template_names)
    {
        let text = script_text(reader, file);
        add_installed_nodes(reader, model, &text, &mut commands);
    }
    Some(LocatedScript { folder, script: commands })
}

fn script_text(reader: &Reader<'_>, file: FileId) -> Text {
    script::text_of(file, reader.sources.file(file).content().as_str())
}

/// Returns the edits that a script may make. The loops of a shell script are unrolled first.
fn possible_edits(reader: &Reader<'_>, path: &str, file: FileId, parsed: &Script) -> Vec<ScriptEdit> {
    if script::is_shell_script(path) {
        ShellOptions::default().unrolled(script_text(reader, file).slice()).possible_edits()
    } else {
        parsed.possible_edits()
    }
}

fn has_kafka_commands(commands: &ClusterCommands) -> bool {
    !commands.formats.is_empty()
        || !commands.topics.is_empty()
        || !commands.starts.is_empty()
        || !commands.docker_runs.is_empty()
        || !commands.requests.is_empty()
        || !commands.edits.is_empty()
}

/// Returns `true` if a script that mentions Kafka has a `run` command followed by a line that starts with an option.
///
/// A missing `\` in a multiline `docker run` looks like this.
fn has_truncated_docker_run(script: &Script) -> bool {
    let starts_with_option =
        |command: &Command| command.texts().next().is_some_and(|word| word.starts_with('-'));
    let mut pairs = script.commands.iter().zip(script.commands.iter().skip(1));
    pairs.any(|(first, next)| first.has_word("run") && starts_with_option(next))
        && script.mentions_any(&["kafka", "KAFKA"])
}

/// Adds the units that were rendered for a host, and the shell scripts of containers that are not in the model yet.
fn add_rendered_units_and_container_scripts(reader: &mut Reader<'_>, model: &mut Model) {
    for unit in reader.rendered_units.clone() {
        model.scripts.push(script_files::read(reader, unit, Vec::new(), ScriptSubject::Kafka));
    }

    let is_unread_shell_script = |file: &FileId| {
        by_name::is_shell_script(reader.sources.file(*file)) && model.scripts.get(*file).is_none()
    };
    for file in distinct(reader.scripts_in_containers.iter().copied().filter(is_unread_shell_script)) {
        model.scripts.push(script_files::read(reader, file, Vec::new(), ScriptSubject::Other));
    }
}

/// Returns the format commands that the jobs of a CI pipeline run on other machines, if its project has a node outside containers.
fn read_pipeline_formats(
    reader: &mut Reader<'_>,
    model: &Model,
    path: &str,
    file: FileId,
) -> Option<LocatedScript> {
    let formats = pipelines::remote_format_steps(reader, file, script::parse_words).format_calls();
    let folder = pipelines::checkout_root(path)?.to_owned();
    let is_on_host = |node: &Node| node.process.is_none() && path::is_below(&node.folder, &folder);
    if formats.is_empty() || !model.nodes.iter().any(is_on_host) {
        return None;
    }

    reader.log.note(path, true, KAFKA_COMMANDS_NOTE);
    reader.log.comments.extend(reader.yaml(file).comments());
    Some(LocatedScript { folder, script: ClusterCommands { formats, ..ClusterCommands::default() } })
}

/// Returns the edits that the Ansible tasks in a YAML file make, or else the commands that cloud-init runs from it.
fn read_provisioning(
    reader: &mut Reader<'_>,
    model: &mut Model,
    path: &str,
    file: FileId,
) -> Option<LocatedScript> {
    // This also adds the nodes that cloud-init sets up, so it runs even if its result is not used.
    let cloud_init_commands = read_cloud_init(reader, model, path, file);
    let ansible_edits = ansible::containers::property_file_edits(reader, file);
    let commands = if ansible_edits.is_empty() {
        cloud_init_commands?
    } else {
        ClusterCommands { possible_edits: ansible_edits, ..ClusterCommands::default() }
    };
    Some(LocatedScript { folder: path::parent(path).to_owned(), script: commands })
}

/// Returns the commands in the `runcmd` of a cloud-init file, and adds the nodes that they set up.
fn read_cloud_init(
    reader: &mut Reader<'_>,
    model: &mut Model,
    path: &str,
    file: FileId,
) -> Option<ClusterCommands> {
    let text = cloud_init::runcmd_script(reader, file, "kafka-")?;
    let parsed = script::parse_words(text.slice()).without_messages();
    let mut commands =
        ClusterCommands { possible_edits: parsed.possible_edits(), ..ClusterCommands::from_script(&parsed) };

    // The simulation of the commands would miss the files from `write_files`.
    if !cloud_init::writes_files(&reader.yaml(file))
        && add_installed_nodes(reader, model, &text, &mut commands)
    {
        reader.log.note(path, true, KAFKA_COMMANDS_NOTE);
    }
    Some(commands)
}

/// Adds the nodes that the script in `text` sets up itself, and returns `true` if there are any.
///
/// The starts, formats and edits are then removed from `commands`, because they are not meant for any other node.
fn add_installed_nodes(
    reader: &mut Reader<'_>,
    model: &mut Model,
    text: &Text,
    commands: &mut ClusterCommands,
) -> bool {
    if commands.starts.is_empty() && commands.formats.is_empty() {
        return false;
    }
    let edits_property_file =
        commands.possible_edits.iter().any(|edit| edit.file.as_str().ends_with(".properties"));
    // An install script writes a property file, or unpacks Kafka's archive and uses the sample file in it.
    let may_install = edits_property_file || reader.code_contains(text.file(), &[".tgz"]);
    if !may_install || !installs::add_nodes(reader, model, text) {
        return false;
    }

    commands.starts.clear();
    commands.formats.clear();
    commands.possible_edits.clear();
    true
}
