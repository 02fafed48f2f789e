//! Splits scripts, units, makefiles and pipelines into routines: the commands that run in one go.

use std::cell::OnceCell;
use std::rc::Rc;
use std::sync::Arc;

use crate::shared::search::variable_references::without_tags;
use crate::shared::yaml::yaml_fields::{at, nodes_below};
use crate::shared::yaml::yaml_parts::{is_command, pairs};
use kraftlint_knowledge::script::{self, Command, Script, makefile};
use kraftlint_model::scripts::commands::CommandOrigin;
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::source::{FileId, Sources, Span, path};
use kraftlint_reading::text::{HOLE, Text};
use kraftlint_reading::words::contains_any;
use kraftlint_reading::yaml::{NodeId, YamlKind, YamlTree};

pub(crate) const PROJECT_NAME: &str = "COMPOSE_PROJECT_NAME";

/// A script, a unit, a target of make or a job.
#[derive(Clone)]
pub(crate) struct Routine {
    pub(crate) file: FileId,
    /// All of its text.
    pub(crate) place: Span,
    /// Empty if it is the whole file.
    pub(crate) name: String,
    pub(crate) purpose: RoutinePurpose,
    /// The targets that make runs first.
    pub(crate) needs: Vec<String>,
    pub(crate) shells: Vec<ShellSession>,
}

/// Commands that share a working directory and variables.
#[derive(Clone, Default)]
pub(crate) struct ShellSession {
    pub(crate) origin: CommandOrigin,
    pub(crate) folder: String,
    /// The conditions of its pipeline under which it runs, as they are written, the innermost last.
    pub(crate) conditions: Vec<Rc<str>>,
    /// An action such as `appleboy/ssh-action` runs it on a `host`.
    pub(crate) is_remote: bool,
    /// It is in a stage for tests, while its routine as a whole is no test.
    pub(crate) is_test: bool,
    pub(crate) steps: Vec<Rc<RoutineStep>>,
}

/// What one key such as `run` holds. It is parsed when somebody needs it.
pub(crate) struct RoutineStep {
    items: Vec<Text>,
    /// The items are the lines of one script, and not the words of one command.
    has_lines: bool,
    parsed: OnceCell<Arc<Script>>,
}

impl RoutineStep {
    /// A step with the text of a script.
    pub(crate) fn of_text(text: Text) -> Rc<RoutineStep> {
        Rc::new(RoutineStep { items: vec![text], has_lines: true, parsed: OnceCell::new() })
    }

    pub(crate) fn of(script: impl Into<Arc<Script>>) -> Rc<RoutineStep> {
        Rc::new(RoutineStep { items: Vec::new(), has_lines: true, parsed: OnceCell::from(script.into()) })
    }

    pub(crate) fn mentions(&self, words: &[&str]) -> bool {
        self.items.iter().any(|item| contains_any(item.as_str(), words))
    }

    pub(crate) fn script(&self) -> &Arc<Script> {
        self.parsed.get_or_init(|| Arc::new(self.parse().without_messages()))
    }

    /// Its text, unless it is a list of words.
    pub(crate) fn lines(&self) -> Option<Text> {
        if self.has_lines { joined(self.items.iter().map(without_tags)) } else { None }
    }

    fn parse(&self) -> Script {
        let mut items = Vec::from_iter(self.items.iter().map(without_tags));
        if !self.has_lines {
            // The shell for `args: [-c, …]` is under another key, so a word with blanks counts as a script.
            let is_script = |item: &Text| item.as_str().contains(char::is_whitespace);
            let prints = items.first().is_some_and(|program| matches!(program.as_str(), "echo" | "printf"));
            if prints || !items.iter().any(is_script) {
                return script::parse_argv(&items);
            }
            items.retain(is_script);
        }
        joined(items).map(|text| script::parse_words(text.slice())).unwrap_or_default()
    }
}

fn joined(lines: impl IntoIterator<Item = Text>) -> Option<Text> {
    lines.into_iter().reduce(|mut text, line| {
        text.push_decoded("\n", line.place());
        text.push(line.slice());
        text
    })
}

impl ShellSession {
    fn under(&self, key: &str) -> ShellSession {
        let origin = match key {
            "containers" | "initContainers" | "data" => CommandOrigin::Container,
            "post_start" => CommandOrigin::Hook,
            _ => self.origin,
        };
        ShellSession { origin, ..self.clone() }
    }

    /// Does it only run under a condition of its pipeline?
    pub(crate) fn is_optional(&self) -> bool {
        !self.conditions.is_empty()
    }

    pub(crate) fn commands(&self) -> impl Iterator<Item = &Command> {
        self.steps.iter().flat_map(|step| &step.script().commands)
    }

    /// Does it have a function of this name?
    pub(crate) fn defines(&self, name: &str) -> bool {
        self.steps.iter().any(|step| step.script().functions.contains(name))
    }
}

/// What a routine seems to be for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum RoutinePurpose {
    /// It starts a copy that is thrown away.
    Test,
    /// Whoever runs it wants the data gone.
    Reset,
    Deploy,
    Unknown,
}

const WORDS: [(RoutinePurpose, &[&str]); 3] = [
    (
        RoutinePurpose::Reset,
        &["clean", "cleanup", "destroy", "fresh", "nuke", "purge", "reset", "teardown", "wipe"],
    ),
    (RoutinePurpose::Deploy, &["deploy", "deployment", "redeploy", "rollout"]),
    (RoutinePurpose::Test, &["bench", "benchmark", "e2e", "integration", "smoke", "test", "tests"]),
];

/// The words for a routine that is no test, but whose cluster is not the one that people work with either.
const FOR_TRIALS: [&str; 6] = ["build", "check", "ci", "demo", "lint", "verify"];

impl RoutinePurpose {
    pub(crate) fn of(name: &str) -> Option<RoutinePurpose> {
        let (purpose, _) = WORDS.iter().find(|(_, words)| has_word(name, words))?;
        Some(*purpose)
    }
}

pub(crate) fn has_word(name: &str, words: &[&str]) -> bool {
    name.to_ascii_lowercase().split(|c: char| !c.is_ascii_alphanumeric()).any(|word| words.contains(&word))
}

impl Routine {
    /// It has the `usual` purpose if neither its name nor that of its file says another.
    pub(crate) fn new(sources: &Sources, file: FileId, name: &str, usual: RoutinePurpose) -> Routine {
        let of_file = RoutinePurpose::of(path::file_name(sources.name(file)));
        let purpose = RoutinePurpose::of(name).or(of_file).unwrap_or(usual);
        let place = Span::new(file, 0..sources.file(file).bytes().len());
        Routine { file, place, name: name.to_owned(), purpose, needs: Vec::new(), shells: Vec::new() }
    }

    pub(crate) fn commands(&self) -> impl Iterator<Item = &Command> {
        self.shells.iter().flat_map(ShellSession::commands)
    }

    /// Whether it is a build, a test or a demo. Their values say nothing about those that the cluster runs with.
    pub(crate) fn is_trial(&self, sources: &Sources) -> bool {
        // All jobs of GitLab are in `.gitlab-ci.yml`, so the name of a file only counts for a whole script.
        let name = if self.name.is_empty() { path::file_name(sources.name(self.file)) } else { &self.name };
        self.purpose == RoutinePurpose::Test
            || self.purpose == RoutinePurpose::Unknown && has_word(name, &FOR_TRIALS)
    }

    /// Is it from a playbook or the like? Then it is not known where its commands run.
    pub(crate) fn is_task(&self) -> bool {
        self.shells.iter().any(|shell| shell.origin == CommandOrigin::Task)
    }

    /// Is it no job, but a part of a pipeline from which jobs get variables or commands?
    pub(crate) fn is_shared(&self) -> bool {
        const KEYS: [&str; 6] = ["after_script", "before_script", "default", "image", "include", "variables"];
        self.name.starts_with('.') || KEYS.contains(&self.name.as_str())
    }

    /// What it is known by in another revision.
    pub(crate) fn key(&self, sources: &Sources) -> String {
        format!("{} {}", sources.name(self.file), self.name)
    }
}

pub(crate) fn whole(sources: &Sources, file: FileId, script: Arc<Script>) -> Routine {
    let shells = vec![ShellSession { steps: vec![RoutineStep::of(script)], ..ShellSession::default() }];
    Routine { shells, ..Routine::new(sources, file, "", RoutinePurpose::Unknown) }
}

/// What a restart of the unit runs.
pub(crate) fn unit(sources: &Sources, file: FileId, script: &Script) -> Routine {
    // All commands get the variables, also those that stop the unit.
    let sets_variables = |command: &Command| command.is_export || command.program() == ".";
    let (variables, starts) = script.commands.iter().cloned().partition(sets_variables);
    let step = |commands| RoutineStep::of(Script { commands, ..Script::default() });
    let mut shell =
        ShellSession { origin: CommandOrigin::Unit, steps: vec![step(variables)], ..ShellSession::default() };

    for (key, value) in script::unit_settings(file, sources.file(file).as_str()) {
        match key.as_str() {
            "WorkingDirectory" => shell.folder = value.to_string(),
            "ExecStop" | "ExecStopPost" => {
                shell.steps.push(RoutineStep::of(script::parse_words(value.slice())))
            }
            _ => {}
        }
    }
    shell.steps.push(step(starts));
    Routine { shells: vec![shell], ..Routine::new(sources, file, "", RoutinePurpose::Deploy) }
}

pub(crate) fn targets(sources: &Sources, file: FileId, script: &Script, code: &Text) -> Vec<Routine> {
    let mut commands = script.commands.iter().peekable();
    // The other words may come from a variable further up.
    let last_byte = |command: &Command| command.words.iter().map(|word| word.span.range().end).max();

    let has_one_shell = makefile::has_one_shell(code.slice());
    let mut targets: Vec<Routine> = Vec::new();
    let mut end = 0;
    for line in code.as_str().split_inclusive('\n') {
        let place = Span::new(file, end..end + line.len());
        end += line.len();
        if let Some((name, needs)) = rule(line) {
            let needs = needs.split_whitespace().map(str::to_owned).collect();
            targets.push(Routine {
                needs,
                place,
                ..Routine::new(sources, file, name, RoutinePurpose::Unknown)
            });
        } else if line.starts_with('\t')
            && let Some(target) = targets.last_mut()
        {
            target.place = target.place.cover(place);
        }
        if line.trim_end().ends_with('\\') {
            continue;
        }

        let Some(target) = targets.last_mut() else { continue };
        let mut own = Script::default();
        while let Some(command) = commands.next_if(|command| last_byte(command) <= Some(end)) {
            own.commands.push(command.clone());
        }
        // Without `.ONESHELL`, make starts a shell for each line.
        if !has_one_shell || target.shells.is_empty() {
            target.shells.push(ShellSession { origin: CommandOrigin::Target, ..ShellSession::default() });
        }
        if let Some(shell) = target.shells.last_mut() {
            shell.steps.push(RoutineStep::of(own));
        }
    }
    targets
}

/// The target and the prerequisites in `deploy: pull stop`. A command may follow a semicolon.
fn rule(line: &str) -> Option<(&str, &str)> {
    let line = line.split(';').next()?;
    if line.starts_with(char::is_whitespace) || line.starts_with('.') || line.contains('=') {
        return None;
    }
    line.split_once(':').map(|(name, needs)| (name.trim(), needs))
}

/// The jobs of each document, and one routine for all of its other commands.
pub(crate) fn in_yaml(sources: &Sources, tree: &YamlTree) -> Vec<Routine> {
    let mut steps = Steps { tree, known: HashMap::default() };
    let mut routines = Vec::new();
    for &root in tree.documents() {
        let shared =
            inside(tree, root, &ShellSession { origin: CommandOrigin::Job, ..ShellSession::default() });
        let list = at(tree, root, &["jobs"]).or(at(tree, root, &["tasks"])).unwrap_or(root);

        for &(key, job) in pairs(tree, list) {
            let name = tree.str(key).unwrap_or_default();
            let mut shells = steps.below(job, None, shared.under(name));
            shells
                .extend(steps.at(key, job).map(|step| ShellSession { steps: vec![step], ..shared.clone() }));

            let usual =
                if has_own_docker(tree, job) { RoutinePurpose::Test } else { RoutinePurpose::Unknown };
            let place = tree.span(key).cover(tree.span(job));
            routines.push(Routine { place, shells, ..Routine::new(sources, tree.file(), name, usual) });
        }

        let shells = steps.below(root, Some(list), ShellSession { origin: CommandOrigin::Task, ..shared });
        if !shells.is_empty() {
            routines
                .push(Routine { shells, ..Routine::new(sources, tree.file(), "", RoutinePurpose::Unknown) });
        }
    }
    routines
}

/// Do the containers of a job end with it?
pub(crate) fn has_own_docker(tree: &YamlTree, job: NodeId) -> bool {
    let has = |top: NodeId, words: &[&str]| {
        nodes_below(tree, vec![top]).any(|node| tree.str(node).is_some_and(|text| contains_any(text, words)))
    };
    let runner = at(tree, job, &["runs-on"]).and_then(|runner| tree.str(runner)).unwrap_or_default();
    let has_dind = ["extends", "image", "runs-on", "services", "tags"]
        .iter()
        .filter_map(|key| at(tree, job, &[key]))
        .any(|part| has(part, &["dind"]));

    if has_dind {
        return !has(job, &["ssh", "--context"]);
    }
    runner.starts_with("ubuntu-") && !has(job, &["ssh", "--context", "DOCKER_HOST"])
}

/// The steps of a file. All aliases of a value share one.
struct Steps<'t> {
    tree: &'t YamlTree,
    known: HashMap<NodeId, Rc<RoutineStep>>,
}

impl Steps<'_> {
    /// Those below `top` in their order, apart from the mapping that is `done`.
    fn below(&mut self, top: NodeId, done: Option<NodeId>, shared: ShellSession) -> Vec<ShellSession> {
        let tree = self.tree;
        let mut shells = Vec::new();
        let mut open = vec![(top, shared)];
        while let Some((node, outer)) = open.pop() {
            if let YamlKind::Sequence(items) = tree.kind(node) {
                open.extend(items.iter().rev().map(|item| (*item, outer.clone())));
            }
            let pairs = pairs(tree, node);
            if pairs.is_empty() || Some(node) == done {
                continue;
            }

            let condition = at(tree, node, &["if"]).filter(|_| node != top);
            let condition = condition.map(|value| Rc::from(tree.str(value).unwrap_or_default()));
            let shell = ShellSession {
                conditions: outer.conditions.iter().cloned().chain(condition).collect(),
                is_remote: tree.get(node, "host").is_some(),
                ..inside(tree, node, &outer)
            };
            for (key, value) in pairs.iter().rev().filter(|(_, value)| tree.str(*value).is_none()) {
                open.push((*value, shell.under(tree.str(*key).unwrap_or_default())));
            }
            // GitLab runs `before_script` first, wherever it is written.
            let (first, rest): (Vec<_>, Vec<_>) =
                pairs.iter().copied().partition(|(key, _)| tree.str(*key) == Some("before_script"));
            let steps =
                Vec::from_iter(first.into_iter().chain(rest).filter_map(|(key, value)| self.at(key, value)));
            if !steps.is_empty() {
                shells.push(ShellSession { steps, ..shell });
            }
        }
        shells
    }

    fn at(&mut self, key: NodeId, value: NodeId) -> Option<Rc<RoutineStep>> {
        let tree = self.tree;
        let key = tree.str(key).filter(|key| is_command(key))?;
        let step = self.known.entry(tree.resolve(value)?).or_insert_with(|| {
            let items = tree.listed(&value).iter().filter_map(|item| tree.text(*item)).collect();
            let has_lines = !tree.is_sequence(value)
                || key.ends_with("script")
                || matches!(key, "cmds" | "commands" | "runcmd");
            Rc::new(RoutineStep { items, has_lines, parsed: OnceCell::new() })
        });
        Some(Rc::clone(step))
    }
}

/// The shell that a pipeline, a job or a step gives its commands.
fn inside(tree: &YamlTree, node: NodeId, outer: &ShellSession) -> ShellSession {
    let first = |paths: &[&[&str]]| {
        let text = paths.iter().find_map(|keys| tree.str(at(tree, node, keys)?))?;
        Some(text.replace('$', &HOLE.to_string()))
    };
    let folder = first(&[&["working-directory"], &["defaults", "run", "working-directory"], &["dir"]]);

    ShellSession {
        folder: folder.unwrap_or_else(|| outer.folder.clone()),
        origin: outer.origin,
        ..ShellSession::default()
    }
}
