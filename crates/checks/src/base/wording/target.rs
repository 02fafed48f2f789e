//! The options that lead `docker compose` and `kubectl` to a node.

use super::command::{kubectl, object_name, path_or};
use super::start_variables::{NodeStarts, StartVariables};
use crate::base::platform::rolling::workload;
use crate::base::prelude::*;
use kraftlint_reading::compose::{self, StartEvidence};
use kraftlint_reading::source::Sources;

/// Goes with all commands of Compose. With other options, a node may get other, empty disks.
pub(super) const AS_STARTED: &str = "with the options that the cluster was started with";

/// `docker compose` with all that leads it to the right project and stage.
pub(super) struct ComposeInvocation {
    /// `DIR=prod docker compose -p shop`
    pub(super) command: String,
    /// The end of its sentence: `, after you export TOKEN (deploy.sh:3)`. Empty if the command has everything.
    pub(super) reminder: String,
}

impl ComposeInvocation {
    pub(super) fn new(options: &str, starts: &NodeStarts<'_>) -> ComposeInvocation {
        let StartVariables { assignments, profiles, to_export } =
            starts.variables(|option| options.split(' ').any(|word| word == option));
        ComposeInvocation {
            command: format!("{assignments}docker compose{options}{profiles}"),
            reminder: to_export.map(|what| format!(", after you export {what}")).unwrap_or_default(),
        }
    }
}

/// The options of the node's script on the host, or else what Compose does not find by itself in the folder of the
/// project. Each has a space before it.
pub(super) fn option_words(model: &Model, sources: &Sources, node: &Node) -> Option<String> {
    // No command is known for it, and one without the variables of the others may move their data.
    if model.stage_of(node.process).is_some_and(|stage| stage.evidence == StartEvidence::Plain) {
        return None;
    }
    let project = model.deployment_of(node.process)?;
    let options = match model.project_name(node).and_then(|name| name.host_launch.as_ref()) {
        Some(site) => site.options.clone(),
        None => compose_options(model, sources, project, node, Some(&project.folder)),
    };
    let mut words = String::new();
    for (option, value) in options {
        let blank = match option {
            "-p" => "PROJECT",
            "-f" => "COMPOSE_FILE",
            "--env-file" => "ENV_FILE",
            _ => "PATH",
        };
        words += &format!(" {option} {}", path_or(&value, blank));
    }
    Some(words)
}

/// Each option with its value, for what Compose does not find by itself when it starts in `folder`, or else in
/// the working directory.
pub(super) fn compose_options(
    model: &Model,
    sources: &Sources,
    project: &Deployment,
    node: &Node,
    folder: Option<&str>,
) -> Vec<(&'static str, String)> {
    let start = start_of(model, node);
    let own_files = start.map_or(&project.files, |start| &start.files);
    let beside_files = own_files.first().map(|file| path::parent(sources.name(*file)));
    let directory = start.map(|start| start.folder.as_str()).filter(|own| Some(*own) != beside_files);
    let folder = if directory.is_some() { folder.and(beside_files) } else { folder };

    let seen = |target: &str| folder.map_or_else(|| target.to_owned(), |folder| seen_from(folder, target));
    let name = |file: &FileId| seen(sources.name(*file));
    let files = Vec::from_iter(own_files.iter().map(name));
    // Without a file that is only missing here, the node would get other values.
    let env_files = match start.filter(|start| start.missing_env_file().is_some()) {
        Some(start) => Vec::from_iter(start.needed_env_files().iter().map(|file| seen(file))),
        None => Vec::from_iter(project.env_files.iter().map(name)),
    };

    let started = model.launch_of(node).map(|launch| launch.options.clone()).unwrap_or_default();
    let mut options = Vec::from_iter(started.name.map(|name| ("-p", name)));
    // Without `-f`, the override file or `COMPOSE_FILE` may start another stage.
    let has_choice = model.stage_of(node.process).is_some()
        || directory.is_some()
        || NodeStarts::new(model, sources, &[node]).name_files();
    if has_choice || !files.iter().all(|name| compose::is_default_file(name)) {
        options.extend(files.into_iter().map(|name| ("-f", name)));
    }
    if let Some(directory) = directory.map(seen) {
        options.push(("--project-directory", if directory.is_empty() { ".".to_owned() } else { directory }));
    }
    // Compose only finds the `.env` of a home when it starts there.
    let is_away = folder.is_none() && project.start_folder.is_some();
    if is_away
        || !started.env_files.is_empty()
        || !env_files.iter().all(|name| path::file_name(name) == ".env" && node.host.is_none())
    {
        options.extend(env_files.into_iter().map(|name| ("--env-file", name)));
    }
    options
}

/// The start whose files a command gets. A project may stand for several, and nobody runs all of their files at once.
fn start_of<'m>(model: &'m Model, node: &Node) -> Option<&'m compose::ComposeStart> {
    let (project, service) = (model.deployment_of(node.process)?, model.process_of(node)?);
    let starts = model.compose.stages.starts.get(&node.process?.deployment)?;
    let is_included = !project.files.contains(&service.file);
    let with_node = starts.all.iter().filter(|start| is_included || start.files.contains(&service.file));
    with_node.rev().max_by_key(|start| {
        (start.evidence.is_proved(), start.evidence != StartEvidence::BaseAlone, start.files.len())
    })
}

/// The path that leads from `folder` to `target`, also if they have no folder in common.
pub(super) fn seen_from(folder: &str, target: &str) -> String {
    if path::is_absolute(target) {
        return if path::is_absolute(folder) { path::relative(target, folder) } else { target.to_owned() };
    }
    path::relative(&format!("./{target}"), &format!("./{folder}"))
}

/// `statefulset/kafka`, as a word of a command.
pub(super) fn workload_argument(model: &Model, node: &Node) -> Option<String> {
    let workload = workload(model, node)?;
    let (kind, name) = workload.split_once('/')?;
    Some(format!("{kind}/{}", name_beside(model, node, name)))
}

/// The name of an object that is deployed with `node`. A guessed name of its release becomes a blank.
pub(super) fn name_beside(model: &Model, node: &Node, name: &str) -> String {
    let maker = model.deployment_of(node.process).and_then(Deployment::generator_name);
    let release = maker.and_then(|maker| model.chart_notes.guessed_releases.get(maker));
    match release.and_then(|release| name.strip_prefix(release)) {
        Some(rest) if rest.is_empty() || rest.starts_with('-') => object_name(&format!("PREFIX{rest}")),
        _ => object_name(name),
    }
}

/// The command that stops all pods of the workloads of `nodes`.
pub(super) fn scale_to_zero(model: &Model, nodes: &[&Node]) -> String {
    let mut commands = Vec::new();
    for space in distinct(nodes.iter().map(|node| namespace(model, node))) {
        let inside = nodes.iter().filter(|node| namespace(model, node) == space);
        let workloads = distinct(inside.filter_map(|node| workload_argument(model, node)));
        commands.push(format!("{} scale --replicas=0 {}", kubectl(space), workloads.join(" ")));
    }
    commands.join(" && ")
}

/// The namespace of a pod, if the files decide it.
pub(super) fn namespace<'m>(model: &'m Model, node: &'m Node) -> Option<&'m str> {
    if let Some([only]) = model.placement_of(node).map(|placed| placed.targets.as_slice())
        && let Some(namespace) = &only.namespace
    {
        return namespace.known_str();
    }
    if let Some(namespace) = node.operator_member.as_ref().and_then(|member| member.object.namespace.as_ref())
    {
        return namespace.known_str();
    }
    let of_object = || model.pod(node)?.fixed_spec.as_ref()?.object.namespace.as_ref()?.known_str();
    of_object().or_else(|| model.deployment_of(node.process)?.namespace.as_deref())
}
