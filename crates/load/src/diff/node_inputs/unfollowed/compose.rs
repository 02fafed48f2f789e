//! Whether a statement in any language runs Compose, and for which nodes.

use std::sync::Arc;

use super::statements::{CodeLine, Statement, words};
use super::variables::assignment;
use super::wrappers::WrapperFunctions;
use crate::diff::node_inputs::harmless::HarmlessCommands;
use crate::shared::prelude::*;
use crate::shared::shell::routines::PROJECT_NAME;
use kraftlint_model::Platform;
use kraftlint_reading::compose::{CommandLine, is_default_file};
use kraftlint_reading::words::is_listed;

pub(super) const FILE_LIST: &str = "COMPOSE_FILE";

/// These act on containers or volumes. Other verbs show something, or are about images.
const VERBS: [&str; 12] =
    ["cp", "create", "down", "exec", "kill", "pause", "restart", "rm", "run", "scale", "stop", "up"];

/// The words before a working directory.
const ENTERING: &str = "\
    --project-directory cd chdir cwd dir project_src pushd working-directory working_directory \
    workingDirectory WorkingDirectory";

/// Of each call, so that a long line costs no more than its length.
const MOST_WORDS: usize = 100;

pub(super) type CalledNodes = Arc<Vec<NodeRef>>;

/// The nodes behind each name. The list is empty if only other programs are.
type Table<'p> = HashMap<&'p str, CalledNodes>;

pub(super) struct CallableProjects<'p> {
    reader: &'p Reader<'p>,
    by_file: Table<'p>,
    /// Those that Compose finds by itself.
    by_folder: Table<'p>,
    /// By the last part of the path of their files and folders, and by their own names.
    by_name: Table<'p>,
    wrappers: WrapperFunctions,
    harmless: HarmlessCommands<'p>,
    all: CalledNodes,
}

/// A file that may run Compose.
pub(super) struct ComposeCaller<'c> {
    projects: &'c CallableProjects<'c>,
    file: &'c str,
    /// It sources another file, so it may call the functions of any.
    has_library: bool,
    /// The nodes for a command that names neither a file nor a folder.
    usual: &'c CalledNodes,
}

impl<'p> CallableProjects<'p> {
    pub(super) fn new(reader: &'p Reader<'p>, model: &'p Model) -> CallableProjects<'p> {
        let (by_file, by_folder, by_name, all) = Default::default();
        let wrappers = WrapperFunctions::find(reader);
        let mut found = CallableProjects {
            reader,
            by_file,
            by_folder,
            by_name,
            wrappers,
            harmless: HarmlessCommands::new(model),
            all,
        };
        for (at, project) in model.deployments.entries() {
            if matches!(project.platform, Platform::Compose) {
                found.add(project, &Vec::from_iter(model.nodes_of(at).map(|node| node.at)));
            }
        }
        found
    }

    fn add(&mut self, project: &'p Deployment, nodes: &[NodeRef]) {
        let folder = project.home.as_ref().unwrap_or(&project.folder);
        let defining = project.processes.iter().map(|service| service.file);
        for file in distinct(project.files.iter().copied().chain(defining)) {
            let file = self.reader.sources.name(file);
            add_to(&mut self.by_file, file, nodes);
            add_to(&mut self.by_name, path::file_name(file), nodes);
            if is_default_file(path::file_name(file)) || project.home.is_some() {
                add_to(&mut self.by_folder, folder, nodes);
            }
        }

        for name in project.name.as_deref().into_iter().chain([path::file_name(folder)]) {
            add_to(&mut self.by_name, name, nodes);
        }
        Arc::make_mut(&mut self.all).extend(nodes);
    }

    /// A quick test for a whole file.
    pub(super) fn may_be_in(&self, text: &str) -> bool {
        !self.all.is_empty()
            && (contains_any(text, &["ompose", "COMPOSE", "prune"]) || self.wrappers.may_be_in(text))
    }

    /// All nodes, if the statement removes every volume that is not in use at that moment.
    pub(super) fn pruned_by(&self, text: &str) -> Option<&CalledNodes> {
        let prunes =
            text.contains("volume prune") || text.contains("system prune") && text.contains("--volumes");
        (prunes && !self.all.is_empty()).then_some(&self.all)
    }

    /// It is not known how far a `cd` in another line reaches, so that can only add nodes.
    pub(super) fn caller<'c>(&'c self, file: &'c str, lines: &[CodeLine]) -> ComposeCaller<'c> {
        let nearest = path::folders_above(file).find_map(|folder| self.by_folder.get(folder));
        let has_library = lines.iter().any(|line| matches!(words(&line.text).next(), Some("source" | ".")));
        let caller = ComposeCaller { projects: self, file, has_library, usual: &self.all };

        let entered = lines.iter().filter_map(|line| caller.entered_in(&line.text));
        let usual = with_nodes(nearest.into_iter().chain(entered)).unwrap_or(&self.all);
        ComposeCaller { usual, ..caller }
    }
}

impl<'c> ComposeCaller<'c> {
    pub(super) fn nodes_for(&self, statement: &Statement<'_>) -> Option<&'c CalledNodes> {
        let text = statement.text.as_str();
        if !self.projects.may_be_in(text) || text.trim_start_matches("- ").starts_with("name:") {
            return None;
        }

        let mut here = self.usual;
        for command in text.split([';', '&', '|']) {
            here = self.entered_in(command).unwrap_or(here);

            let unwrapped = self.projects.wrappers.unwrap_call(command, self.file, self.has_library);
            let command = unwrapped.as_deref().unwrap_or(command);
            let (all, is_value) = (Vec::from_iter(words(command)), assignment(command).is_some());
            for (at, word) in all.iter().enumerate().filter(|(_, word)| is_about_compose(word)) {
                let rest = all.get(at + 1..all.len().min(at + MOST_WORDS))?;
                // The words that are cut off may have the verb, or name any project or service.
                let is_call = rest.first().is_some_and(|next| next.starts_with('-') || VERBS.contains(next));
                if is_call && all.len() > at + MOST_WORDS {
                    return Some(&self.projects.all);
                }
                if !self.acts(word, rest, is_value) {
                    continue;
                }
                let nodes = self.named_by(word, rest).unwrap_or(here);
                if !nodes.is_empty() {
                    return Some(nodes);
                }
            }
        }
        None
    }

    /// May `program` change a node with these arguments? The value of a variable needs no verb.
    fn acts(&self, program: &str, arguments: &[&str], is_value: bool) -> bool {
        let is_module = matches!(program.rsplit('.').next(), Some("docker_compose" | "docker_compose_v2"));
        if is_module || [FILE_LIST, PROJECT_NAME, "COMPOSE_ENV_FILES", "COMPOSE_PROFILES"].contains(&program)
        {
            return true;
        }

        let Some(line) = command_line(arguments) else { return false };
        let has_options = ["-f", "--file", "-p", "--project-name", "--env-file"]
            .iter()
            .any(|option| line.values(option).next().is_some());
        match arguments.get(line.verb - 1..).unwrap_or_default() {
            [verb, rest @ ..] if VERBS.contains(verb) => !self.projects.harmless.has_compose_call(verb, rest),
            [variable, rest @ ..] if variable.starts_with(['$', '{', '%', '*']) => {
                has_options || rest.iter().any(|word| VERBS.contains(word))
            }
            [] => has_options && is_value,
            // The value of an option may have had blanks.
            rest => has_options && rest.iter().any(|word| VERBS.contains(word)),
        }
    }

    /// The nodes of the files or the project that a command names. `None` if these do not tell.
    fn named_by(&self, program: &str, arguments: &[&str]) -> Option<&'c CalledNodes> {
        let line = command_line(arguments)?;
        let files = if program == FILE_LIST { arguments.to_vec() } else { line.files().collect() };
        let of_files = files.iter().filter_map(|file| self.at(&self.projects.by_file, file));

        let names = line.values("-p").chain(line.values("--project-name"));
        with_nodes(of_files.chain(names.filter_map(|name| self.projects.by_name.get(name))))
    }

    /// The nodes of the project whose folder this text makes the working directory.
    fn entered_in(&self, text: &str) -> Option<&'c CalledNodes> {
        let folder = words(text).skip_while(|word| !is_listed(word, ENTERING)).nth(1)?;
        self.at(&self.projects.by_folder, folder.trim_end_matches('/'))
    }

    /// A path starts in the folder of the caller, or in one above it. On a server, only its end is the same.
    fn at(&self, table: &'c Table<'c>, written: &str) -> Option<&'c CalledNodes> {
        let by_name = self.projects.by_name.get(path::file_name(written));
        if written.starts_with('/') {
            return by_name;
        }

        for name in path::folders_above(self.file).map(|folder| path::join(folder, written)) {
            if let Some(nodes) = table.get(name.as_str()) {
                return Some(nodes);
            }
            if self.projects.reader.files.kind(&name) == Kind::Directory {
                return None;
            }
        }
        by_name
    }
}

/// For a statement that runs Compose.
pub(super) fn removes_volumes(text: &str) -> bool {
    let is_option = |word: &str| {
        word == "--volumes" || word.starts_with('-') && !word.starts_with("--") && word.contains('v')
    };
    text.split([';', '&', '|'])
        .any(|command| words(command).skip_while(|word| !matches!(*word, "down" | "rm")).any(is_option))
}

fn add_to<'p>(table: &mut Table<'p>, name: &'p str, nodes: &[NodeRef]) {
    Arc::make_mut(table.entry(name).or_default()).extend(nodes);
}

/// The first list that is not empty, or else any.
fn with_nodes<'n>(lists: impl Iterator<Item = &'n CalledNodes>) -> Option<&'n CalledNodes> {
    lists.min_by_key(|nodes| nodes.is_empty())
}

/// The program, or a variable, a module or a task that is named after it.
fn is_about_compose(word: &str) -> bool {
    let name = path::file_name(word).to_ascii_lowercase();
    name.contains("compose") && !contains_any(&name, &["composer", ".yml", ".yaml"])
}

fn command_line<'w>(arguments: &[&'w str]) -> Option<CommandLine<'w>> {
    CommandLine::of(&[&["compose"], arguments].concat())
}
