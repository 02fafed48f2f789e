//! What the commands of Docker, Podman and Compose do to containers and volumes.

use super::context::DeployContext;
use super::host_path::HostPath;
use super::step::{ComposeTarget, LocatedEffect, StartEffect, StepEffect, UnusedVolumes, place_of};
use super::variables::{name_and_default, partly_known};
use crate::shared::compose::compose_calls::ComposeCall;
use crate::shared::prelude::*;
use crate::shared::shell::resolved::BareCommand;
use kraftlint_model::scripts::deploy_routines::ProjectArgument;
use kraftlint_reading::source::is_makefile;
use kraftlint_reading::text::{HOLE, Holes as _};
use script::{CommandInput, ShellWord};

/// The options of the verbs in this file whose value is the next word.
const WITH_VALUE: [&str; 5] = ["--filter", "--rmi", "--time", "--timeout", "-t"];

/// With these options, `up` waits for a test and then stops the containers.
const FOR_TESTS: [&str; 2] = ["--abort-on-container-exit", "--exit-code-from"];

/// The words after a verb.
#[derive(Clone, Copy)]
struct Arguments<'c>(&'c [ShellWord]);

impl<'c> Arguments<'c> {
    fn operands(self) -> Vec<&'c ShellWord> {
        let (mut words, mut operands) = (self.0.iter(), Vec::new());
        while let Some(word) = words.next() {
            match word.text.as_str() {
                option if WITH_VALUE.contains(&option) => _ = words.next(),
                option if option.starts_with('-') => {}
                _ => operands.push(word),
            }
        }
        operands
    }

    /// The operands that have no unknown part.
    fn names(self) -> Vec<&'c str> {
        self.operands().into_iter().filter_map(|word| word.text.known()).collect()
    }

    /// The word that turns on an option: `--all`, `--all=true`, `-a` or `-af`.
    fn switch(self, long: &str, short: char) -> Option<&'c ShellWord> {
        self.0.iter().find(|word| match word.text.as_str().strip_prefix("--") {
            Some(name) => name.strip_suffix("=true").unwrap_or(name) == long,
            None => word.text.as_str().starts_with('-') && word.text.as_str().contains(short),
        })
    }

    /// The values of `--filter`. They are also those of `-f`, unless that stands for `--force`.
    fn filters(self) -> Vec<&'c str> {
        let values = self.0.iter().map(|word| word.text.as_str());
        let values = values.map(|word| word.strip_prefix("--filter=").unwrap_or(word));
        values.filter(|word| !word.starts_with('-')).collect()
    }

    /// The volumes that a prune or a listing with these arguments selects. `None` if a filter may leave out those of a node.
    fn selected_volumes(self) -> Option<UnusedVolumes> {
        let mut selected = UnusedVolumes::default();
        for filter in self.filters().into_iter().filter(|filter| *filter != "dangling=true") {
            match filter.strip_prefix("name=") {
                Some(part) => selected.parts_of_name.push(part.to_owned()),
                None => {
                    selected.project =
                        Some(filter.strip_prefix("label=com.docker.compose.project=")?.to_owned())
                }
            }
        }
        Some(selected)
    }
}

pub(super) fn target_of(cx: &DeployContext<'_>, call: &ComposeCall) -> ComposeTarget {
    let arguments = Arguments(&call.arguments);
    let has_unknown_service = matches!(call.verb.as_str(), "down" | "kill" | "rm" | "stop")
        && arguments.names().is_empty()
        && !arguments.operands().iter().all(|word| may_be_empty(&cx.reader.sources, word));
    let overlays = call.command.files.get(1..).unwrap_or_default();
    ComposeTarget {
        project_name: call.project_name.clone(),
        guessed_nodes: if has_unknown_service {
            cx.nodes.all.clone()
        } else {
            cx.nodes.with_other_name(call)
        },
        is_for_development: by_name::is_for_development(&overlays.join(" ")),
    }
}

/// Is it the `"$@"` of a script that does not count its arguments? In a makefile, `$@` is the target.
fn may_be_empty(sources: &Sources, word: &ShellWord) -> bool {
    let file = sources.file(word.span.file);
    contains_any(&sources.text(word.span), &["$@", "$*", "${@}"])
        && !is_makefile(file.name())
        && memchr::memmem::find(file.bytes(), b"$#").is_none()
}

pub(super) fn of_compose(
    cx: &DeployContext<'_>,
    call: &ComposeCall,
    words: &[ShellWord],
) -> Vec<LocatedEffect> {
    let verb = ShellWord { text: call.verb.clone(), span: call.handover.place, random_uuid: false };
    let (arguments, place) = (Arguments(&call.arguments), place_of(&cx.reader.sources, &verb));
    let nodes = cx.nodes.of_project(call, &if call.is_start() { Vec::new() } else { arguments.names() });
    if nodes.is_empty() {
        return Vec::new();
    }

    let mut found = Vec::new();
    match call.verb.as_str() {
        "deploy" | "restart" | "start" | "up" => {
            let directory = cx
                .nodes
                .folder_of(call)
                .map(|folder| HostPath::of_start(&cx.reader.sources, &call.folder, folder));
            let project = project_of(&cx.reader.sources, call, words);
            found.push((
                StepEffect::Start(StartEffect { nodes, is_compose: true, project, directory }),
                place,
            ));
            if call.arguments.iter().any(|word| starts_with_any(word.text.as_str(), &FOR_TESTS)) {
                found.push((StepEffect::TearDownLater, place));
            }
        }
        "down" => {
            found.push((StepEffect::Remove(nodes.clone()), place));
            if let Some(option) = arguments.switch("volumes", 'v') {
                found.push((StepEffect::RemoveProjectVolumes(nodes), place_of(&cx.reader.sources, option)));
            }
        }
        "kill" | "stop" => found.push((StepEffect::Stop(nodes), place)),
        // The `-v` of `rm` only removes anonymous volumes.
        "rm" if arguments.switch("stop", 's').is_some() => found.push((StepEffect::Remove(nodes), place)),
        "rm" => found.push((StepEffect::RemoveStopped(nodes), place)),
        _ => {}
    }
    found
}

/// The project name of an `up`, whose arguments begin with these `words`. `None` if other files may choose other disks.
fn project_of(sources: &Sources, call: &ComposeCall, words: &[ShellWord]) -> Option<ProjectArgument> {
    if call.verb.as_str() != "up"
        || call.values("--env-file").next().is_some()
        || call.command.files.len() > 1
    {
        return None;
    }
    let Some(wanted) = &call.project_name else { return Some(ProjectArgument::Default) };
    let values =
        words.iter().map(|word| word.text.slice().split_once(b'=').map_or(word.text.slice(), |pair| pair.1));
    let written =
        values.chain(call.handover.project_name().map(Text::slice)).find(|value| value.as_str() == wanted)?;

    let parts = partly_known(sources, written);
    let (mut name, mut variables) = (parts.text, Vec::new());
    for reference in &parts.references {
        let (variable, default) = name_and_default(reference)?;
        name = name.replacen(HOLE, default.unwrap_or(reference), 1);
        variables.push(format!("{variable}{}", if default.is_some() { ":-" } else { "" }));
    }
    Some(ProjectArgument::Named { name, variables })
}

/// For `docker` or `podman` itself. The output of the `earlier` commands may be its unknown operand.
pub(super) fn of_engine(
    cx: &DeployContext<'_>,
    command: &Command,
    earlier: &[&Command],
) -> Vec<LocatedEffect> {
    let Some((verb, place, arguments)) = verb_of(command) else { return Vec::new() };
    let operands = arguments.operands();
    let is_given_list = operands.iter().all(|word| word.text.slice().is_all_hole());
    let (listing, pattern) = listing_and_pattern(earlier);
    let listing =
        listing.filter(|listing| is_given_list && (operands.is_empty() || listing.is_substituted()));
    let listing = listing.and_then(verb_of);
    let file = command.span.file;
    let containers = || match &listing {
        Some((verb, _, options)) if verb == "ps" && pattern.is_none() && options.filters().is_empty() => {
            cx.nodes.all.clone()
        }
        _ => cx.nodes.in_containers(file, &arguments.names()),
    };
    let prune = |has_all: bool| {
        let selected = arguments.selected_volumes()?;
        Some(StepEffect::RemoveUnusedVolumes(UnusedVolumes { is_kept_by_new_engines: !has_all, ..selected }))
    };

    let mut effects = Vec::new();
    match verb.as_str() {
        "restart" | "start" => effects.push(StepEffect::start(containers())),
        "kill" | "stop" => effects.push(StepEffect::Stop(containers())),
        "rm" if arguments.switch("force", 'f').is_some() => effects.push(StepEffect::Remove(containers())),
        "rm" => effects.push(StepEffect::RemoveStopped(containers())),
        "prune" | "system prune" => {
            if arguments.filters().is_empty() {
                effects.push(StepEffect::RemoveStopped(cx.nodes.all.clone()));
            }
            // The `--all` of this command is about images.
            effects.extend(prune(false).filter(|_| command.has_word("--volumes")));
        }
        "stack down" | "stack rm" => {
            let names = arguments.names();
            let is_in_stack =
                |node: &Node| cx.model.likeliest_project_name(node).is_some_and(|own| names.contains(&own));
            effects.push(StepEffect::Remove(cx.nodes.near(file, is_in_stack)));
        }
        "volume prune" => effects.extend(prune(arguments.switch("all", 'a').is_some())),
        "volume remove" | "volume rm" => match &listing {
            Some((verb, _, options)) if verb == "volume ls" => {
                effects.extend(options.selected_volumes().map(|mut selected| {
                    selected.parts_of_name.extend(pattern.clone());
                    StepEffect::RemoveUnusedVolumes(selected)
                }));
            }
            _ => {
                let removal = |word: &&ShellWord| {
                    (StepEffect::RemoveVolume(word.text.to_string()), place_of(&cx.reader.sources, word))
                };
                return operands.iter().map(removal).collect();
            }
        },
        _ => {}
    }
    effects.into_iter().map(|effect| (effect, place)).collect()
}

/// The last of these commands. If it is a pipe that ends with `grep PATTERN`, `awk '{print $2}'` or both, its start and the pattern.
fn listing_and_pattern<'c>(mut commands: &[&'c Command]) -> (Option<&'c Command>, Option<String>) {
    let is_piped = |command: &Command| matches!(command.input, Some(CommandInput::Pipe));
    if let [before @ .., last] = commands
        && is_piped(last)
        && Vec::from_iter(last.texts()).concat().replace(' ', "") == "awk{print$2}"
    {
        commands = before;
    }
    let [.., listing, filter] = commands else { return (commands.last().copied(), None) };
    match Vec::from_iter(filter.texts()).as_slice() {
        ["grep", pattern] | ["grep", "-E" | "-e", pattern] if is_piped(filter) => {
            (Some(listing), Some((*pattern).to_owned()))
        }
        ["grep", "-i" | "-iE" | "-Ei", pattern] if is_piped(filter) => {
            (Some(listing), Some(pattern.to_lowercase()))
        }
        _ => (Some(filter), None),
    }
}

/// The verb of a call of Docker or Podman, such as `stop` or `volume rm`, with its place and its arguments.
fn verb_of(command: &Command) -> Option<(String, Span, Arguments<'_>)> {
    let bare = BareCommand::of(command);
    let words = match bare.name() {
        "xargs" => {
            let program =
                bare.arguments.iter().position(|word| matches!(word.text.as_str(), "docker" | "podman"))?;
            bare.arguments.get(program + 1..)?
        }
        _ if bare.runs_containers() => bare.arguments,
        _ => return None,
    };
    let (first, rest) = words.split_first().filter(|(first, _)| !first.text.as_str().has_hole())?;
    match (first.text.as_str(), rest) {
        ("container", [verb, rest @ ..]) => Some((verb.text.to_string(), verb.span, Arguments(rest))),
        (object @ ("stack" | "system" | "volume"), [verb, rest @ ..]) => {
            Some((format!("{object} {}", verb.text), first.span.cover(verb.span), Arguments(rest)))
        }
        (verb, _) => Some((verb.to_owned(), first.span, Arguments(rest))),
    }
}
