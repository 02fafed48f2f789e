//! Classifies the commands of a routine: which of them deploy Kafka, and which need no comparison as text.

use super::object_fields::is_operator_chart;
use super::paths::{candidate_paths, working_folders};
use crate::diff::node_inputs::harmless::HarmlessCommands;
use crate::platform::kubernetes::commands::DeployToolCall;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs::is_server_chart_or_image;
use crate::shared::shell::resolved::UnwrappedCommand;
use crate::shared::shell::routines::Routine;
use kraftlint_knowledge::script::CommandInput;
use kraftlint_reading::compose::CommandLine;
use kraftlint_reading::text::Holes as _;

/// The deployment tools, each with the verbs that make it deploy or render its input. A tool without verbs always does.
const DEPLOYMENT_TOOLS: [(&str, &[&str]); 11] = [
    ("ansible-playbook", &[]),
    ("argocd", &["create", "set", "sync"]),
    ("compose", &["up"]),
    ("envsubst", &[]),
    ("flux", &["bootstrap", "create"]),
    ("helm", &["install", "template", "upgrade"]),
    ("helmfile", &["apply", "sync"]),
    ("kubectl", &["apply", "kustomize", "replace"]),
    ("kustomize", &["build"]),
    ("oc", &["apply", "replace"]),
    ("stack", &["deploy", "up"]),
];

/// The programs that only print something or wait.
const READ_ONLY_PROGRAMS: [&str; 7] = ["date", "echo", "kraftlint", "ls", "printf", "pwd", "sleep"];

/// The verbs of kubectl, Helm and Compose that only print something or wait.
const READ_ONLY_VERBS: [&str; 10] =
    ["describe", "diff", "get", "lint", "list", "logs", "ps", "status", "version", "wait"];

/// The options of Helm that set the values or the version of a chart.
const HELM_VALUE_OPTIONS: [&str; 6] = ["--set", "--set-json", "--set-string", "--values", "--version", "-f"];

/// What a command does to Kafka, as far as its words show.
#[derive(Clone, Copy, PartialEq, Eq)]
enum CommandEffect {
    DeploysKafka,
    /// The command is read-only, or deploys another program.
    Harmless,
    /// The command is not known to deploy Kafka, or to be harmless.
    Unknown,
}

/// Decides what a command does to Kafka, mostly by the files that it names.
pub(super) struct DeployClassifier<'c> {
    reader: &'c Reader<'c>,
    model: &'c Model,
    /// The files that define or deploy Kafka, and all folders above them.
    kafka_paths: HashSet<&'c str>,
    /// Whether a Compose command with a known project starts a node, by the span of its word `up`.
    starts_node: HashMap<Span, bool>,
    has_compose_nodes: bool,
    harmless: HarmlessCommands<'c>,
}

impl<'c> DeployClassifier<'c> {
    pub(super) fn new(
        reader: &'c Reader<'c>,
        model: &'c Model,
        kafka_files: &HashSet<FileId>,
    ) -> DeployClassifier<'c> {
        let projects_with_nodes: HashSet<_> =
            model.nodes.iter().filter_map(|node| Some(node.process?.deployment)).collect();
        let launches = &model.compose.launches;

        let mut starts_node = HashMap::default();
        for (project, launch) in launches {
            for start in &launch.starts {
                *starts_node.entry(start.place).or_default() |= projects_with_nodes.contains(project);
            }
        }

        let names = kafka_files.iter().map(|file| reader.sources.name(*file));
        DeployClassifier {
            reader,
            model,
            kafka_paths: names.flat_map(|name| path::folders_above(name).chain([name])).collect(),
            starts_node,
            has_compose_nodes: launches.keys().any(|project| projects_with_nodes.contains(project)),
            harmless: HarmlessCommands::new(model),
        }
    }

    /// Returns `true` if one of the commands of `routine` deploys Kafka, or may do so.
    pub(super) fn deploys_kafka(&self, routine: &Routine) -> bool {
        self.commands_with_effects(routine).iter().any(|(_, effect)| *effect == CommandEffect::DeploysKafka)
    }

    /// Returns the words of `routine` that need no comparison as text: harmless commands, and Helm options whose effect is compared.
    pub(super) fn understood_spans(&self, routine: &Routine) -> Vec<Span> {
        let modelled_releases = self.model.bitnami_releases.iter().filter(|release| release.folder.is_some());
        let release_spans = Vec::from_iter(
            modelled_releases.map(|release| release.place).filter(|span| span.file == routine.file),
        );

        let mut spans = Vec::new();
        for (command, effect) in self.commands_with_effects(routine) {
            if effect == CommandEffect::Harmless || self.harmless.is_harmless(command) {
                spans.extend(command.words.iter().map(|word| word.span));
            } else if release_spans.iter().any(|release| command.span.contains(*release)) {
                spans.extend(options_with_known_values(command, &HELM_VALUE_OPTIONS));
            } else if command.texts().any(is_operator_chart) {
                spans.extend(options_with_known_values(command, &["--version"]));
            }
        }
        // A word outside the routine comes from a variable, which other commands may use too.
        spans.retain(|span| routine.place.contains(*span));
        spans
    }

    fn commands_with_effects<'r>(&self, routine: &'r Routine) -> Vec<(&'r Command, CommandEffect)> {
        let folders = working_folders(self.reader, routine);
        routine.commands().map(|command| (command, self.classify(&folders, command))).collect()
    }

    /// Returns the effect of a `command` that runs in one of the `folders`.
    fn classify(&self, folders: &[String], command: &Command) -> CommandEffect {
        if let Some(starts_node) = command.words.iter().find_map(|word| self.starts_node.get(&word.span)) {
            return if *starts_node { CommandEffect::DeploysKafka } else { CommandEffect::Harmless };
        }
        if is_read_only(command) {
            return CommandEffect::Harmless;
        }
        // In `$(DC) up -d`, the unknown program is probably Compose.
        let is_unknown_program =
            command.words.first().is_some_and(|program| program.text.slice().is_all_hole());
        if self.has_compose_nodes && is_unknown_program && command.has_word("up") {
            return CommandEffect::DeploysKafka;
        }

        match deployment_tool(command) {
            Some(tool) => self.classify_tool_call(tool, folders, command),
            None => CommandEffect::Unknown,
        }
    }

    /// Returns the effect of a `command` that runs one of the [`DEPLOYMENT_TOOLS`], judging by its arguments.
    fn classify_tool_call(&self, tool: &str, folders: &[String], command: &Command) -> CommandEffect {
        // Of `--filename=kafka.yaml`, only the value is kept.
        let mut arguments =
            Vec::from_iter(command.texts().skip(1).filter_map(|word| word.rsplit('=').next()));
        if let Some(CommandInput::File(file)) = &command.input {
            arguments.push(file.as_str());
        }

        let mut names_other_file = false;
        for path in arguments.iter().flat_map(|word| candidate_paths(folders, word)) {
            if self.kafka_paths.contains(path.as_str()) {
                return CommandEffect::DeploysKafka;
            }
            names_other_file |= self.reader.files.kind(&path) != Kind::Missing;
        }

        // `kubectl apply -f "$MANIFEST"` may apply anything.
        let has_unknown_target = !names_other_file && arguments.iter().any(|word| word.has_hole());
        let may_target_kafka = has_unknown_target
            || arguments.iter().any(|word| is_server_chart_or_image(word) || is_operator_chart(word));
        match tool {
            "compose" if !self.has_compose_nodes => CommandEffect::Unknown,
            // Helmfile takes its releases from its own file, not from its arguments.
            "helmfile" if !self.kafka_paths.is_empty() => CommandEffect::DeploysKafka,
            _ if may_target_kafka => CommandEffect::DeploysKafka,
            // `--prune` also deletes objects that are not in the named files.
            "helm" | "kubectl" if names_other_file && !command.has_word("--prune") => CommandEffect::Harmless,
            _ => CommandEffect::Unknown,
        }
    }
}

/// Returns which of the [`DEPLOYMENT_TOOLS`] a `command` runs, if it does so with a deploying verb.
fn deployment_tool(command: &Command) -> Option<&'static str> {
    /// The tool need not be the first word, as in `microk8s kubectl` or `docker stack`.
    const LEADING_WORDS: usize = 3;

    // The command that `ssh` or `bash -c` runs is classified separately.
    if command.only_starts_commands {
        return None;
    }
    let leading_words =
        UnwrappedCommand::new(command).texts().into_iter().take(LEADING_WORDS).map(path::file_name);
    let programs = Vec::from_iter(
        leading_words.map(|word| word.trim_start_matches("docker-").trim_start_matches("podman-")),
    );
    let (tool, verbs) = DEPLOYMENT_TOOLS.iter().find(|(tool, _)| programs.contains(tool))?;

    let has_deploying_verb = verbs.is_empty() || verbs.iter().any(|verb| command.has_word(verb));
    has_deploying_verb.then_some(*tool)
}

/// Returns `true` if `command` only prints something or waits, and its output is neither redirected to a file nor substituted.
fn is_read_only(command: &Command) -> bool {
    if !command.writes.is_empty() || command.is_substituted() {
        return false;
    }
    let words = UnwrappedCommand::new(command).texts();
    if let Some(compose_line) = CommandLine::parse(&words) {
        return words.get(compose_line.verb_index).is_some_and(|verb| READ_ONLY_VERBS.contains(verb));
    }
    match DeployToolCall::parse(command, &["helm", "kubectl", "oc"]) {
        Some(call) if call.verb == "rollout" => command.has_word("status"),
        Some(call) => READ_ONLY_VERBS.contains(&call.verb),
        None => READ_ONLY_PROGRAMS.contains(&command.program()),
    }
}

/// Returns the spans of the `options` in `command` and of their values, skipping each option whose value is not fully known.
fn options_with_known_values(command: &Command, options: &[&str]) -> Vec<Span> {
    let mut spans = Vec::new();
    for (option, value) in command.words.iter().zip(command.words.iter().skip(1)) {
        if options.contains(&option.text.as_str()) && value.text.known_str().is_some() {
            spans.extend([option.span, value.span]);
        }
    }
    spans
}
