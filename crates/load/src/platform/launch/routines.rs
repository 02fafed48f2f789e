//! Splits scripts, units, makefiles and pipelines into routines: the commands that run in one go.

use crate::shared::prelude::*;
use crate::shared::references::without_references;
use crate::shared::yaml_fields::{at, nodes_below};
use crate::shared::yaml_parts::{is_command, pairs};
use reading::source::is_makefile;
use reading::text::HOLE;
use reading::yaml::{Kind, NodeId};

pub(crate) const PROJECT_NAME: &str = "COMPOSE_PROJECT_NAME";

/// A script, a unit, a target of make or a job.
pub(crate) struct Routine {
    pub(crate) file: FileId,
    /// All of its text.
    pub(crate) place: Span,
    /// Empty if it is the whole file.
    pub(crate) name: String,
    pub(crate) purpose: Purpose,
    /// The targets that make runs first.
    pub(crate) needs: Vec<String>,
    pub(crate) shells: Vec<Shell>,
}

/// Commands that share a working directory and variables.
#[derive(Clone, Default)]
pub(crate) struct Shell {
    pub(crate) folder: String,
    /// The value of `COMPOSE_PROJECT_NAME` at its start.
    pub(crate) project_name: Option<String>,
    pub(crate) commands: Vec<Command>,
}

/// What a routine seems to be for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Purpose {
    /// It starts a copy that is thrown away.
    Test,
    /// Whoever runs it wants the data gone.
    Reset,
    Deploy,
    Unknown,
}

const WORDS: [(Purpose, &[&str]); 3] = [
    (Purpose::Reset, &["clean", "cleanup", "destroy", "fresh", "nuke", "purge", "reset", "teardown", "wipe"]),
    (Purpose::Deploy, &["deploy", "deployment", "redeploy", "rollout"]),
    (Purpose::Test, &["bench", "benchmark", "e2e", "integration", "smoke", "test", "tests"]),
];

impl Purpose {
    fn of(name: &str) -> Option<Purpose> {
        let name = name.to_ascii_lowercase();
        let words = Vec::from_iter(name.split(|c: char| !c.is_ascii_alphanumeric()));
        let (purpose, _) = WORDS.iter().find(|(_, known)| words.iter().any(|word| known.contains(word)))?;
        Some(*purpose)
    }
}

impl Routine {
    /// It has the `usual` purpose if neither its name nor that of its file says another.
    fn new(reader: &Reader<'_>, file: FileId, name: &str, usual: Purpose) -> Routine {
        let of_file = Purpose::of(path::file_name(reader.sources.name(file)));
        let purpose = Purpose::of(name).or(of_file).unwrap_or(usual);
        let place = Span::new(file, 0..reader.sources.file(file).bytes().len());
        Routine { file, place, name: name.to_owned(), purpose, needs: Vec::new(), shells: Vec::new() }
    }

    pub(crate) fn commands(&self) -> impl Iterator<Item = &Command> {
        self.shells.iter().flat_map(|shell| &shell.commands)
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

pub(crate) fn in_file(reader: &Reader<'_>, candidate: &Candidate, file: FileId) -> Vec<Routine> {
    match candidate.role {
        Role::Yaml => jobs(reader, file),
        Role::Script if is_makefile(&candidate.path) => targets(reader, file),
        Role::Script if candidate.path.ends_with(".service") => vec![unit(reader, file)],
        Role::Script => {
            let shells = vec![Shell { commands: reader.script(file).commands.clone(), ..Shell::default() }];
            vec![Routine { shells, ..Routine::new(reader, file, "", Purpose::Unknown) }]
        }
        _ => Vec::new(),
    }
}

/// What a restart of the unit runs.
fn unit(reader: &Reader<'_>, file: FileId) -> Routine {
    let script = reader.script(file);
    let name = script.exports().find(|(name, _)| name.as_str() == PROJECT_NAME);
    let mut shell = Shell { project_name: name.map(|(_, value)| value.to_string()), ..Shell::default() };

    for (key, value) in script::unit_settings(file, reader.sources.file(file).bytes()) {
        match key.as_str() {
            "WorkingDirectory" => shell.folder = value.to_string(),
            "ExecStop" | "ExecStopPost" => shell.commands.extend(script::parse_words(value.slice()).commands),
            _ => {}
        }
    }
    shell.commands.extend(script.commands.iter().cloned());
    Routine { shells: vec![shell], ..Routine::new(reader, file, "", Purpose::Deploy) }
}

fn targets(reader: &Reader<'_>, file: FileId) -> Vec<Routine> {
    let (script, code) = (reader.script(file), reader.code(file));
    let project_name = code.as_str().lines().find_map(exported_name);
    let mut commands = script.commands.iter().peekable();
    // The other words may come from a variable further up.
    let last_byte = |command: &Command| command.words.iter().map(|word| word.span.range().end).max();

    let mut targets: Vec<Routine> = Vec::new();
    let mut end = 0;
    for line in code.as_str().split_inclusive('\n') {
        let place = Span::new(file, end..end + line.len());
        end += line.len();
        if let Some((name, needs)) = rule(line) {
            let needs = needs.split_whitespace().map(str::to_owned).collect();
            targets.push(Routine { needs, place, ..Routine::new(reader, file, name, Purpose::Unknown) });
        } else if line.starts_with('\t') && let Some(target) = targets.last_mut() {
            target.place = target.place.cover(place);
        }
        if line.trim_end().ends_with('\\') {
            continue;
        }

        // make starts a shell for each line.
        let Some(target) = targets.last_mut() else { continue };
        let mut shell = Shell { project_name: project_name.clone(), ..Shell::default() };
        while let Some(command) = commands.next_if(|command| last_byte(command) <= Some(end)) {
            shell.commands.push(command.clone());
        }
        target.shells.push(shell);
    }
    targets
}

/// The target and the prerequisites in `deploy: pull stop`.
fn rule(line: &str) -> Option<(&str, &str)> {
    if line.starts_with(char::is_whitespace) || line.starts_with('.') || line.contains('=') {
        return None;
    }
    line.split_once(':').map(|(name, needs)| (name.trim(), needs))
}

fn exported_name(line: &str) -> Option<String> {
    let (_, value) = line.strip_prefix("export ")?.strip_prefix(PROJECT_NAME)?.split_once('=')?;
    Some(value.trim().replace('$', &HOLE.to_string()))
}

fn jobs(reader: &Reader<'_>, file: FileId) -> Vec<Routine> {
    let tree = reader.yaml(file);
    let mut jobs = Vec::new();
    for root in tree.documents() {
        let shared = inside(&tree, *root, &Shell::default());
        let list = at(&tree, *root, &["jobs"]).or(at(&tree, *root, &["tasks"])).unwrap_or(*root);

        for (name, job) in pairs(&tree, list) {
            let usual = if has_own_docker(&tree, *job) { Purpose::Test } else { Purpose::Unknown };
            let routine = Routine::new(reader, file, tree.str(*name).unwrap_or_default(), usual);
            let place = tree.span(*name).cover(tree.span(*job));
 jobs.push(Routine { place, shells: steps(&tree, *job, &shared), ..routine });
        }
    }
    jobs
}

/// Do the containers of a job end with it?
fn has_own_docker(tree: &Tree, job: NodeId) -> bool {
    let has = |word: &str| {
        nodes_below(tree, vec![job]).any(|node| tree.str(node).is_some_and(|text| text.contains(word)))
    };
    if has("ssh") || has("--context") {
        return false;
    }
    let runner = at(tree, job, &["runs-on"]).and_then(|runner| tree.str(runner)).unwrap_or_default();
    has("dind") || (runner.starts_with("ubuntu-") && !has("DOCKER_HOST"))
}

/// The commands of a job, in their order.
fn steps(tree: &Tree, job: NodeId, shared: &Shell) -> Vec<Shell> {
    let mut shells = Vec::new();
    let mut open = vec![(job, shared.clone())];
    while let Some((node, outer)) = open.pop() {
        if let Kind::Sequence(items) = tree.kind(node) {
            open.extend(items.iter().rev().map(|item| (*item, outer.clone())));
            continue;
        }

        let mut shell = inside(tree, node, &outer);
        open.extend(pairs(tree, node).iter().rev().map(|(_, value)| (*value, shell.clone())));
        for (key, value) in pairs(tree, node) {
            if !tree.str(*key).is_some_and(is_command) {
                continue;
            }
            for line in tree.listed(value).iter().filter_map(|item| tree.text(*item)) {
                shell
                    .commands
                    .extend(script::parse_words(without_references(&line, "${{", "}}").slice()).commands);
            }
        }

        let is_optional = node != job && tree.get(node, "if").is_some();
        for command in &mut shell.commands {
            command.is_conditional |= is_optional;
        }
        if !shell.commands.is_empty() {
            shells.push(shell);
        }
    }
    shells
}

/// The shell that a pipeline, a job or a step gives its commands.
fn inside(tree: &Tree, node: NodeId, outer: &Shell) -> Shell {
    let first = |paths: &[&[&str]]| {
        let text = paths.iter().find_map(|keys| tree.str(at(tree, node, keys)?))?;
        Some(text.replace('$', &HOLE.to_string()))
    };
    let folder = first(&[&["working-directory"], &["defaults", "run", "working-directory"], &["dir"]]);
    let name = first(&[&["env", PROJECT_NAME], &["variables", PROJECT_NAME]]);

    Shell {
        folder: folder.unwrap_or_else(|| outer.folder.clone()),
        project_name: name.or_else(|| outer.project_name.clone()),
        commands: Vec::new(),
    }
}
