//! Works out which project a Compose command applies to, and what it does to the containers and volumes of the nodes.

use super::context::DeployContext;
use super::docker_arguments::DockerArguments;
use super::host_path::HostPath;
use super::step::{ComposeTarget, LocatedEffect, StartEffect, StepEffect, span_to_report};
use super::variables::{VariableWithDefault, partly_known};
use crate::shared::compose::compose_calls::ComposeCall;
use crate::shared::prelude::*;
use kraftlint_model::scripts::deploy_routines::ProjectArgument;
use kraftlint_reading::source::is_makefile;
use kraftlint_reading::text::HOLE;
use script::ShellWord;

/// The options with which `up` waits for a test and then stops the containers.
const TEST_RUN_OPTIONS: [&str; 2] = ["--abort-on-container-exit", "--exit-code-from"];

/// Returns the effects of a Compose command on the nodes. `words` are all arguments of the command, including those before the verb.
pub(super) fn compose_effects(
    cx: &DeployContext<'_>,
    call: &ComposeCall,
    words: &[ShellWord],
) -> Vec<LocatedEffect> {
    let sources = &cx.reader.sources;
    let verb = ShellWord { text: call.verb.clone(), span: call.environment.place, has_random_uuid: false };
    let place = span_to_report(sources, &verb);

    // A start is taken to apply to all nodes, because the services that it names may depend on them.
    let arguments = DockerArguments(&call.arguments);
    let services = if call.is_start() { Vec::new() } else { arguments.known_operands() };
    let nodes = cx.nodes.in_project(call, &services);
    if nodes.is_empty() {
        return Vec::new();
    }

    match call.verb.as_str() {
        "deploy" | "restart" | "start" | "up" => {
            let folder = cx.nodes.working_folder(call);
            let directory = folder.map(|folder| HostPath::start_directory(sources, &call.folder, folder));
            let project = project_argument(sources, call, words);
            let start = StartEffect { nodes, is_compose: true, project, directory };

            let mut effects = vec![(StepEffect::Start(start), place)];
            if call.arguments.iter().any(|word| starts_with_any(word.text.as_str(), &TEST_RUN_OPTIONS)) {
                effects.push((StepEffect::TearDownLater, place));
            }
            effects
        }
        "down" => {
            let mut effects = vec![(StepEffect::Remove(nodes.clone()), place)];
            if let Some(flag) = arguments.find_flag("volumes", 'v') {
                effects.push((StepEffect::RemoveProjectVolumes(nodes), span_to_report(sources, flag)));
            }
            effects
        }
        "kill" | "stop" => vec![(StepEffect::Stop(nodes), place)],
        // The `-v` of `rm` is ignored, because it only removes anonymous volumes.
        "rm" if arguments.find_flag("stop", 's').is_some() => vec![(StepEffect::Remove(nodes), place)],
        "rm" => vec![(StepEffect::RemoveStopped(nodes), place)],
        _ => Vec::new(),
    }
}

/// Returns what a Compose command reveals about the project that it applies to.
pub(super) fn compose_target(cx: &DeployContext<'_>, call: &ComposeCall) -> ComposeTarget {
    let uncertain_nodes = if stops_unknown_service(&cx.reader.sources, call) {
        cx.nodes.all.clone()
    } else {
        cx.nodes.with_other_project_name(call)
    };
    // The first `-f` names the base file.
    let overlays = call.command.files.get(1..).unwrap_or_default();
    ComposeTarget {
        project_name: call.project_name.clone(),
        uncertain_nodes,
        is_for_development: by_name::is_for_development(&overlays.join(" ")),
    }
}

/// Returns `true` for a command such as `docker compose down "$SERVICE"`, which only names services that are unknown.
fn stops_unknown_service(sources: &Sources, call: &ComposeCall) -> bool {
    let arguments = DockerArguments(&call.arguments);
    matches!(call.verb.as_str(), "down" | "kill" | "rm" | "stop")
        && arguments.known_operands().is_empty()
        && !arguments.operands().iter().all(|word| may_expand_to_nothing(sources, word))
}

/// Returns `true` for the `"$@"` of a script that does not count its arguments. In a makefile, `$@` is the target instead.
fn may_expand_to_nothing(sources: &Sources, word: &ShellWord) -> bool {
    let file = sources.file(word.span.file);
    contains_any(&sources.text(word.span), &["$@", "$*", "${@}"])
        && !is_makefile(file.name())
        && memchr::memmem::find(file.bytes(), b"$#").is_none()
}

/// Returns the project name that an `up` is given, or `None` if it cannot be compared between revisions.
///
/// A command with an env file or an overlay gives `None`, because those files may choose other volumes. So does a name whose
/// source text is not found, or has a reference other than `${NAME}` or `${NAME:-default}`.
fn project_argument(sources: &Sources, call: &ComposeCall, words: &[ShellWord]) -> Option<ProjectArgument> {
    if call.verb.as_str() != "up"
        || call.option_values("--env-file").next().is_some()
        || call.command.files.len() > 1
    {
        return None;
    }
    let Some(project_name) = &call.project_name else { return Some(ProjectArgument::Default) };

    // Find where the name is written: in `-p NAME`, in `--project-name=NAME` or in `COMPOSE_PROJECT_NAME`.
    let values = words.iter().map(|word| without_option_name(word.text.slice()));
    let variable_value = call.environment.project_name().map(Text::slice);
    let written_name = values.chain(variable_value).find(|value| value.as_str() == project_name)?;

    // `shop-${ENV:-prod}` gives the name `shop-prod` and the variable `ENV:-`. A variable without a default stays in the name.
    let parts = partly_known(sources, written_name);
    let mut name = parts.text;
    let mut variables = Vec::new();
    for reference in &parts.references {
        let variable = VariableWithDefault::parse(reference)?;
        name = name.replacen(HOLE, variable.default.unwrap_or(reference), 1);
        let default_marker = if variable.default.is_some() { ":-" } else { "" };
        variables.push(format!("{}{default_marker}", variable.name));
    }
    Some(ProjectArgument::Named { name, variables })
}

/// Returns `value` for `--option=value`, and a word without `=` as it is.
fn without_option_name(word: Slice<'_>) -> Slice<'_> {
    word.split_once(b'=').map_or(word, |(_, value)| value)
}
