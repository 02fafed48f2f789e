//! Works out what a `docker` or `podman` command does to the containers and volumes of the nodes.

use super::context::DeployContext;
use super::docker_arguments::DockerArguments;
use super::nodes::AffectedNodes;
use super::step::{LocatedEffect, StepEffect, UnusedVolumes, span_to_report};
use crate::shared::prelude::*;
use crate::shared::shell::resolved::UnwrappedCommand;
use kraftlint_reading::text::Holes as _;
use script::{CommandInput, ShellWord};

/// Returns the effects of a `docker` or `podman` command, and none for any other command.
///
/// The `earlier_commands` may supply its operands, as in `docker rm $(docker ps -aq)`.
pub(super) fn engine_effects(
    cx: &DeployContext<'_>,
    command: &Command,
    earlier_commands: &[&Command],
) -> Vec<LocatedEffect> {
    let Some(EngineCall { verb, verb_span, arguments }) = EngineCall::parse(command) else {
        return Vec::new();
    };
    let operands = arguments.operands();
    let listing = Listing::supplying(&operands, earlier_commands);
    let file = command.span.file;
    let named_nodes = || {
        if listing.as_ref().is_some_and(Listing::has_all_containers) {
            cx.nodes.all.clone()
        } else {
            cx.nodes.in_containers(file, &arguments.known_operands())
        }
    };

    let effects = match verb.as_str() {
        "restart" | "start" => vec![StepEffect::start(named_nodes())],
        "kill" | "stop" => vec![StepEffect::Stop(named_nodes())],
        "rm" if arguments.find_flag("force", 'f').is_some() => vec![StepEffect::Remove(named_nodes())],
        "rm" => vec![StepEffect::RemoveStopped(named_nodes())],
        "prune" | "system prune" => system_prune_effects(cx, command, arguments),
        "stack down" | "stack rm" => vec![StepEffect::Remove(nodes_in_stacks(cx, file, arguments))],
        "volume prune" => Vec::from_iter(volume_prune_effect(command, arguments)),
        "volume remove" | "volume rm" => match listing {
            Some(listing) if listing.call.verb == "volume ls" => {
                Vec::from_iter(listing.into_volume_removal())
            }
            _ => return named_volume_removals(&cx.reader.sources, &operands),
        },
        _ => Vec::new(),
    };
    effects.into_iter().map(|effect| (effect, verb_span)).collect()
}

/// Returns the effects of `docker system prune` or `docker container prune`.
fn system_prune_effects(
    cx: &DeployContext<'_>,
    command: &Command,
    arguments: DockerArguments<'_>,
) -> Vec<StepEffect> {
    let mut effects = Vec::new();
    if arguments.filters().is_empty() {
        effects.push(StepEffect::RemoveStopped(cx.nodes.all.clone()));
    }
    if command.has_word("--volumes")
        && let Some(selected) = arguments.selected_volumes()
    {
        // The `--all` of this command is about images, so it does not extend the prune to named volumes.
        effects.push(StepEffect::RemoveUnusedVolumes(UnusedVolumes {
            is_kept_by_new_engines: true,
            ..selected
        }));
    }
    effects
}

/// Returns the effect of `volume prune`. Without `--all`, Docker has kept named volumes since release 23.
fn volume_prune_effect(command: &Command, arguments: DockerArguments<'_>) -> Option<StepEffect> {
    let is_kept_by_new_engines = arguments.find_flag("all", 'a').is_none();
    if is_kept_by_new_engines && !command.has_word_with("podman") {
        return None;
    }
    let selected = arguments.selected_volumes()?;
    Some(StepEffect::RemoveUnusedVolumes(UnusedVolumes { is_kept_by_new_engines, ..selected }))
}

fn named_volume_removals(sources: &Sources, names: &[&ShellWord]) -> Vec<LocatedEffect> {
    names
        .iter()
        .map(|name| (StepEffect::RemoveVolume(name.text.to_string()), span_to_report(sources, name)))
        .collect()
}

/// Returns the nodes of the Swarm stacks that a command in `file` names in its `arguments`.
fn nodes_in_stacks(cx: &DeployContext<'_>, file: FileId, arguments: DockerArguments<'_>) -> AffectedNodes {
    let stacks = arguments.known_operands();
    cx.nodes.near_file(file, |node| {
        cx.model.likeliest_project_name(node).is_some_and(|name| stacks.contains(&name))
    })
}

/// A call of Docker or Podman, split at its verb.
struct EngineCall<'c> {
    /// The subcommand, such as `stop` or `volume rm`. `container rm` is shortened to `rm`.
    verb: String,
    verb_span: Span,
    arguments: DockerArguments<'c>,
}

impl<'c> EngineCall<'c> {
    /// Parses a command that runs Docker or Podman, directly or through `xargs`.
    fn parse(command: &'c Command) -> Option<EngineCall<'c>> {
        let unwrapped = UnwrappedCommand::new(command);
        let words = if unwrapped.name() == "xargs" {
            let program = unwrapped
                .arguments
                .iter()
                .position(|word| matches!(word.text.as_str(), "docker" | "podman"))?;
            unwrapped.arguments.get(program + 1..)?
        } else if unwrapped.runs_containers() {
            unwrapped.arguments
        } else {
            return None;
        };

        let (first, rest) = words.split_first()?;
        if first.text.as_str().has_hole() {
            return None;
        }
        let (verb, verb_span, arguments) = match (first.text.as_str(), rest) {
            ("container", [verb, rest @ ..]) => (verb.text.to_string(), verb.span, rest),
            (object @ ("stack" | "system" | "volume"), [verb, rest @ ..]) => {
                (format!("{object} {}", verb.text), first.span.cover(verb.span), rest)
            }
            (verb, _) => (verb.to_owned(), first.span, rest),
        };
        Some(EngineCall { verb, verb_span, arguments: DockerArguments(arguments) })
    }
}

/// A call such as `docker ps -q` or `docker volume ls -q`, whose output becomes the operands of another command.
struct Listing<'c> {
    call: EngineCall<'c>,
    /// The pattern of a `grep` that filters the output.
    grep_pattern: Option<String>,
}

impl<'c> Listing<'c> {
    /// Returns the listing at the end of `earlier_commands` that supplies the `operands` of a command, through `$(…)` or `xargs`.
    fn supplying(operands: &[&ShellWord], earlier_commands: &[&'c Command]) -> Option<Listing<'c>> {
        if !operands.iter().all(|word| word.text.slice().is_all_hole()) {
            return None;
        }

        let (last, before) = without_trailing_awk(earlier_commands).split_last()?;
        let (command, grep_pattern) = match (before.last(), piped_grep_pattern(last)) {
            (Some(filtered), Some(pattern)) => (*filtered, Some(pattern)),
            _ => (*last, None),
        };
        // Behind `xargs`, the command has no operands at all.
        if !operands.is_empty() && !command.is_substituted() {
            return None;
        }
        Some(Listing { call: EngineCall::parse(command)?, grep_pattern })
    }

    /// Returns `true` for a `docker ps` without any filter.
    fn has_all_containers(&self) -> bool {
        self.call.verb == "ps" && self.grep_pattern.is_none() && self.call.arguments.filters().is_empty()
    }

    /// Returns the effect of passing this list of volumes to `docker volume rm`, which only removes the unused ones.
    fn into_volume_removal(self) -> Option<StepEffect> {
        let mut selected = self.call.arguments.selected_volumes()?;
        selected.name_patterns.extend(self.grep_pattern);
        Some(StepEffect::RemoveUnusedVolumes(selected))
    }
}

/// Drops a final `| awk '{print $2}'`, which only picks the names from the output of `docker volume ls`.
fn without_trailing_awk<'s, 'c>(commands: &'s [&'c Command]) -> &'s [&'c Command] {
    if let [before @ .., last] = commands
        && reads_from_pipe(last)
        && Vec::from_iter(last.texts()).concat().replace(' ', "") == "awk{print$2}"
    {
        return before;
    }
    commands
}

/// Returns the pattern of `| grep PATTERN`, in lower case for `grep -i`.
fn piped_grep_pattern(command: &Command) -> Option<String> {
    if !reads_from_pipe(command) {
        return None;
    }
    match Vec::from_iter(command.texts()).as_slice() {
        ["grep", pattern] | ["grep", "-E" | "-e", pattern] => Some((*pattern).to_owned()),
        ["grep", "-i" | "-iE" | "-Ei", pattern] => Some(pattern.to_lowercase()),
        _ => None,
    }
}

fn reads_from_pipe(command: &Command) -> bool {
    matches!(command.input, Some(CommandInput::Pipe))
}
