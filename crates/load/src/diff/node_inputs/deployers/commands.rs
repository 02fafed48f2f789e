//! The scripts, targets of make, units and jobs that deploy Kafka.

use std::collections::BTreeMap;

use super::objects::is_operator_chart;
use super::variables::{self, UsedNames};
use super::words;
use crate::diff::node_inputs::files::InputOpener;
use crate::diff::node_inputs::harmless::HarmlessCommands;
use crate::platform::kubernetes::commands::DeployToolCall;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs::names_server;
use crate::shared::shell::pipelines;
use crate::shared::shell::resolved::{self, BareCommand};
use crate::shared::shell::routines::{Routine, RoutinePurpose};
use kraftlint_knowledge::script::CommandInput;
use kraftlint_model::diff::node_inputs::{InputContent, InputPart, InputParts, TakesEffect};
use kraftlint_model::kubernetes::applied::{DEPLOYING_COMMANDS, DEPLOYING_VARIABLES};
use kraftlint_reading::comments;
use kraftlint_reading::compose::CommandLine;
use kraftlint_reading::text::{HOLE, Holes as _};

/// The programs that deploy what they are given, with the words that make them do so.
const DEPLOYING: [(&str, &[&str]); 11] = [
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

/// These programs only show something, or wait.
const WATCHING: [&str; 7] = ["date", "echo", "kraftlint", "ls", "printf", "pwd", "sleep"];

/// The same for the verbs of kubectl, Helm and Compose.
const WATCHING_VERBS: [&str; 10] =
    ["describe", "diff", "get", "lint", "list", "logs", "ps", "status", "version", "wait"];

/// The options of Helm for the values and the version of a chart.
const OF_VALUES: [&str; 6] = ["--set", "--set-json", "--set-string", "--values", "--version", "-f"];

#[derive(Clone, Copy, PartialEq, Eq)]
enum Effect {
    DeploysKafka,
    /// It only watches, or deploys another program.
    Harmless,
    Unknown,
}

struct Search<'s> {
    reader: &'s Reader<'s>,
    /// The files that deploy Kafka, and all folders above them.
    deployed: HashSet<&'s str>,
    /// For the word `up` of each command whose project is known, whether that has a node.
    starts: HashMap<Span, bool>,
    has_compose: bool,
    harmless: HarmlessCommands<'s>,
}

/// Adds the words of each file with such commands, under its name.
pub(super) fn add(
    opener: &InputOpener<'_>,
    model: &Model,
    candidates: &[(Candidate, FileId)],
    deployed: &HashSet<FileId>,
    found: &mut BTreeMap<String, InputParts>,
) {
    let reader = opener.reader;
    let search = Search::new(reader, model, deployed);
    let mut of_projects = model.files_of_deployments();
    // One job may start a Kafka for its tests, while another deploys.
    of_projects.retain(|file| pipelines::top(reader.sources.name(*file)).is_none());
    let mut add = |file: FileId, words: Vec<Text>| {
        let part = InputPart::new(InputContent::Values(words), TakesEffect::NoRestart);
        found
            .entry(reader.sources.name(file).to_owned())
            .or_default()
            .insert(DEPLOYING_COMMANDS.to_owned(), part);
    };

    let mut all = Vec::new();
    for (candidate, file) in candidates {
        if candidate.role == Role::Script || !of_projects.contains(file) {
            all.extend(reader.routines(candidate.role, *file).iter().filter(|one| !one.is_task()).cloned());
        }
    }
    let chosen = search.choose(&all);

    let (mut env_files, mut used, mut deploying) = (Vec::new(), UsedNames::new(), Vec::new());
    for routines in all.chunk_by(|one, other| one.file == other.file) {
        let Some(Routine { file, .. }) = routines.first() else { continue };
        let (own, others): (Vec<_>, Vec<_>) = routines.iter().partition(|one| chosen.contains(&one.place));
        if own.is_empty() {
            if of_projects.contains(file) && deployed.contains(file) {
                add(*file, words_about_volumes(&reader.script(*file)));
            }
            continue;
        }

        let mut left_out = Vec::from_iter(others.iter().filter(|one| !one.is_shared()).map(|one| one.place));
        left_out.extend(own.iter().flat_map(|routine| search.understood(model, routine)));
        let words = words::of(reader, *file, &left_out);
        env_files.extend(search.read_by_shell(*file, &words));
        search.add_used_names(*file, &words, &mut used);
        add(*file, words);
        deploying.push(*file);
    }
    env_files.extend(variables::loaded_indirectly(reader, model, &deploying, &mut used));
    add_env_files(opener, model, env_files, &used, found);
}

/// Adds the env files that the commands load, each given with the place that names it.
fn add_env_files(
    opener: &InputOpener<'_>,
    model: &Model,
    env_files: Vec<(String, Span)>,
    used: &UsedNames,
    found: &mut BTreeMap<String, InputParts>,
) {
    let sources = &opener.reader.sources;
    let of_projects: HashSet<&FileId> =
        model.deployments.iter().flat_map(|project| &project.env_files).collect();
    let mut seen = HashSet::default();
    for (name, place) in env_files.into_iter().filter(|(name, _)| seen.insert(name.clone())) {
        let own =
            sources.find(&name).filter(|file| path::file_name(&name) == ".env" && of_projects.contains(file));
        let part = match own.map(|file| used.lines_in(sources, file)) {
            Some(lines) if lines.is_empty() => continue,
            Some(lines) => Some(InputPart::new(InputContent::Values(lines), TakesEffect::NoRestart)),
            None => opener.part(&name, place, TakesEffect::NoRestart),
        };
        found.entry(name).or_default().extend(part.map(|part| (DEPLOYING_VARIABLES.to_owned(), part)));
    }
}

/// The plan compares each `docker run` of a script, but not what else the script does to the disks.
fn words_about_volumes(script: &Script) -> Vec<Text> {
    let counts = |command: &&Command| {
        command.program() == "rm" || command.has_word("volume") || command.has_word("prune")
    };
    script
        .commands
        .iter()
        .filter(counts)
        .flat_map(|command| &command.words)
        .map(|word| word.text.clone())
        .collect()
}

impl<'s> Search<'s> {
    fn new(reader: &'s Reader<'s>, model: &'s Model, deployed: &HashSet<FileId>) -> Search<'s> {
        let with_nodes: HashSet<_> =
            model.nodes.iter().filter_map(|node| Some(node.process?.deployment)).collect();
        let launches = &model.compose.launches;

        let mut starts = HashMap::default();
        for (project, launch) in launches {
            for start in &launch.starts {
                *starts.entry(start.place).or_default() |= with_nodes.contains(project);
            }
        }

        let names = deployed.iter().map(|file| reader.sources.name(*file));
        Search {
            reader,
            deployed: names.flat_map(|name| path::folders_above(name).chain([name])).collect(),
            starts,
            harmless: HarmlessCommands::new(model),
            has_compose: launches.keys().any(|project| with_nodes.contains(project)),
        }
    }

    /// The places of the routines that deploy Kafka, of their callers, and of all that any of these run.
    fn choose(&self, all: &[Routine]) -> HashSet<Span> {
        let lasting = Vec::from_iter(all.iter().filter(|routine| routine.purpose != RoutinePurpose::Test));
        let by_name: HashMap<String, Span> =
            lasting.iter().map(|routine| (self.name_of(routine), routine.place)).collect();

        let (mut callers, mut called): (Edges, Edges) = Default::default();
        let mut first = HashSet::default();
        for routine in lasting {
            for other in self.called_by(routine, &by_name) {
                callers.entry(other).or_default().push(routine.place);
                called.entry(routine.place).or_default().push(other);
            }
            if self.effects(routine).iter().any(|(_, effect)| *effect == Effect::DeploysKafka) {
                first.insert(routine.place);
            }
        }
        reachable(reachable(first, &callers), &called)
    }

    /// The path of a script. A target is called as if it were a file beside its makefile.
    fn name_of(&self, routine: &Routine) -> String {
        let file = self.reader.sources.name(routine.file);
        if routine.name.is_empty() { file.to_owned() } else { path::child(path::parent(file), &routine.name) }
    }

    fn called_by(&self, routine: &Routine, by_name: &HashMap<String, Span>) -> Vec<Span> {
        let mut names = Vec::from_iter(routine.needs.iter().map(String::as_str));
        for command in routine.commands() {
            let runs_targets = matches!(command.program(), "just" | "make" | "task");
            let is_variable = command.texts().next().is_some_and(|first| first.has_hole());
            if runs_targets || is_variable {
                names.extend(command.texts());
            } else {
                names.extend(script::called_script(command).map(Text::as_str));
            }
        }

        let folders = self.folders(routine);
        let find = |name: &str| paths(&folders, name).find_map(|path| by_name.get(&path).copied());
        names.into_iter().filter_map(find).collect()
    }

    /// Where the commands of a routine may run, the likeliest first.
    fn folders(&self, routine: &Routine) -> Vec<String> {
        let above = self.above(routine.file);
        let mut ways = Vec::new();
        for resolved in routine.shells.iter().flat_map(resolved::commands_of) {
            ways.push(resolved.folder.way.clone());
            if resolved.command.program() == "make" {
                ways.extend(
                    resolved.command.texts().skip_while(|word| *word != "-C").nth(1).map(str::to_owned),
                );
            }
        }

        let mut folders = Vec::from_iter(distinct(ways).iter().flat_map(|way| paths(&above, way)));
        folders.retain(|folder| self.reader.files.kind(folder) == Kind::Directory);
        [folders, above].concat()
    }

    fn above(&self, file: FileId) -> Vec<String> {
        path::folders_above(self.reader.sources.name(file)).map(str::to_owned).collect()
    }

    fn effects<'r>(&self, routine: &'r Routine) -> Vec<(&'r Command, Effect)> {
        let folders = self.folders(routine);
        routine.commands().map(|command| (command, self.effect(&folders, command))).collect()
    }

    fn effect(&self, folders: &[String], command: &Command) -> Effect {
        if let Some(has_node) = command.words.iter().find_map(|word| self.starts.get(&word.span)) {
            return if *has_node { Effect::DeploysKafka } else { Effect::Harmless };
        }
        if is_watching(command) {
            return Effect::Harmless;
        }
        // `$(DC) up -d`, where the variable has a part that is not known.
        let is_variable = command.words.first().is_some_and(|first| first.text.slice().is_all_hole());
        if self.has_compose && is_variable && command.has_word("up") {
            return Effect::DeploysKafka;
        }
        let Some(program) = deploying_program(command) else { return Effect::Unknown };

        let mut arguments =
            Vec::from_iter(command.texts().skip(1).filter_map(|word| word.rsplit('=').next()));
        if let Some(CommandInput::File(file)) = &command.input {
            arguments.push(file.as_str());
        }
        let mut names_other_file = false;
        for path in arguments.iter().flat_map(|word| paths(folders, word)) {
            if self.deployed.contains(path.as_str()) {
                return Effect::DeploysKafka;
            }
            names_other_file |= self.reader.files.kind(&path) != Kind::Missing;
        }

        let is_open = !names_other_file && arguments.iter().any(|word| word.has_hole());
        let may_be_kafka =
            is_open || arguments.iter().any(|word| names_server(word) || is_operator_chart(word));
        match program {
            "compose" if !self.has_compose => Effect::Unknown,
            "helmfile" if !self.deployed.is_empty() => Effect::DeploysKafka,
            _ if may_be_kafka => Effect::DeploysKafka,
            "helm" | "kubectl" if names_other_file && !command.has_word("--prune") => Effect::Harmless,
            _ => Effect::Unknown,
        }
    }

    /// The places of the harmless commands, and of the values that the plan compares by what they do.
    fn understood(&self, model: &Model, routine: &Routine) -> Vec<Span> {
        let made = model.bitnami_releases.iter().filter(|release| release.folder.is_some());
        let charts = Vec::from_iter(made.map(|release| release.place).filter(|at| at.file == routine.file));

        let mut places = Vec::new();
        for (command, effect) in self.effects(routine) {
            if effect == Effect::Harmless || self.harmless.has_command(command) {
                places.extend(command.words.iter().map(|word| word.span));
            } else if charts.iter().any(|chart| command.span.contains(*chart)) {
                places.extend(known_options(command, &OF_VALUES));
            } else if command.texts().any(is_operator_chart) {
                places.extend(known_options(command, &["--version"]));
            }
        }
        // A word may come from a variable that other commands use, too.
        places.retain(|place| routine.place.contains(*place));
        places
    }

    /// Adds the `words` of a file, and those of each script or included makefile that they name.
    fn add_used_names(&self, file: FileId, words: &[Text], used: &mut UsedNames) {
        let above = self.above(file);
        for word in distinct(words.iter().map(Text::as_str)) {
            used.add_words_of(word);
            let name = named_path(word);
            if !by_name::is_source(name) && !matches!(by_name::extension(name), "mk" | "sh") {
                continue;
            }
            if let Some(content) = paths(&above, name).find_map(|path| self.reader.content(&path).ok()) {
                used.add_words_of(&comments::blank(name, content.as_str()));
            }
        }
    }

    /// The env files among the `words` of a file, apart from those that Compose is given.
    fn read_by_shell(&self, file: FileId, words: &[Text]) -> Vec<(String, Span)> {
        let (above, mut found) = (self.above(file), Vec::new());
        for (before, word) in words.iter().zip(words.iter().skip(1)) {
            let name = named_path(word.as_str());
            if by_name::is_env_file(name) && before.as_str() != "--env-file" {
                found.extend(paths(&above, name).map(|path| (path, word.span())));
            }
        }
        found
    }
}

/// The path in a word, without its quotes and without a folder that is in a variable.
fn named_path(word: &str) -> &str {
    let name = word.trim_matches(['"', '\'', ')', ';']);
    if name.contains('$') { name.split_once('/').unwrap_or_default().1 } else { name }
}

/// For the place of a routine, the places of others.
type Edges = HashMap<Span, Vec<Span>>;

fn reachable(mut found: HashSet<Span>, edges: &Edges) -> HashSet<Span> {
    let mut open = Vec::from_iter(found.iter().copied());
    while let Some(place) = open.pop() {
        for next in edges.get(&place).into_iter().flatten() {
            if found.insert(*next) {
                open.push(*next);
            }
        }
    }
    found
}

/// What a word may lead to. An unknown start is one of the folders, and an unknown end is anything in a folder.
fn paths<'p>(folders: &'p [String], word: &'p str) -> impl Iterator<Item = String> {
    let word = word.trim_start_matches(HOLE).trim_start_matches('/');
    let known = word.split_once([HOLE, '*']).map_or(word, |(start, _)| path::parent(start));
    let folders = if known.is_empty() || known.starts_with('-') { &[] } else { folders };
    folders.iter().map(move |folder| path::join(folder, known))
}

fn deploying_program(command: &Command) -> Option<&'static str> {
    if command.delegates {
        return None;
    }
    // `microk8s kubectl`, or `docker-compose`
    let first_words =
        Vec::from_iter(BareCommand::of(command).texts().into_iter().take(3).map(path::file_name));
    let (program, verbs) = DEPLOYING.iter().find(|(program, _)| {
        first_words
            .iter()
            .any(|word| word.trim_start_matches("docker-").trim_start_matches("podman-") == *program)
    })?;
    (verbs.is_empty() || verbs.iter().any(|verb| command.has_word(verb))).then_some(*program)
}

fn is_watching(command: &Command) -> bool {
    if !command.writes.is_empty() || command.is_substituted() {
        return false;
    }
    let words = BareCommand::of(command).texts();
    if let Some(line) = CommandLine::of(&words) {
        return words.get(line.verb).is_some_and(|verb| WATCHING_VERBS.contains(verb));
    }
    match DeployToolCall::of(command, &["helm", "kubectl", "oc"]) {
        Some(call) if call.verb == "rollout" => command.has_word("status"),
        Some(call) => WATCHING_VERBS.contains(&call.verb),
        None => WATCHING.contains(&command.program()),
    }
}

/// The places of these options and their values, as far as the values are known.
fn known_options(command: &Command, options: &[&str]) -> Vec<Span> {
    let mut places = Vec::new();
    for (option, value) in command.words.iter().zip(command.words.iter().skip(1)) {
        if options.contains(&option.text.as_str()) && value.text.known().is_some() {
            places.extend([option.span, value.span]);
        }
    }
    places
}
