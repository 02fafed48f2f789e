//! How each platform looks at the data directories of nodes, and moves their contents aside.
//!
//! Real clusters have followed the commands for hosts. For a container, the same ones run in a second container with
//! `--volumes-from` (docs.docker.com/reference/cli/docker/container/run). That needs no name of a volume, finds
//! unnamed ones, and works if the node has exited or its image has no shell.

use super::command::{argument, explained};
use super::config_form::ConfigForm;
use super::start_variables::NodeStarts;
use super::target::{AS_STARTED, ComposeInvocation, option_words};
use crate::base::context::revision::Revision;
use crate::base::english::join_all;
use crate::base::prelude::*;
use kraftlint_model::storage::container_backing::DirectoryBacking;
use kraftlint_model::storage::disks::DataDir;

/// A partition folder proves nothing: a node that never served has them too, with empty segments.
const WITH_MESSAGES: &str = "-name '*.log' -size +0 ! -path '*/__cluster_metadata-0/*'";

/// With more nodes than this, a step says what to do on each, and has no command for every one.
pub(crate) const MOST_COMMANDS: usize = 6;

/// How a command gets to the directories of a node.
struct Access<'m> {
    /// As words for a shell.
    dirs: Vec<String>,
    /// The one with the metadata log, or the first if the node has none.
    metadata_dir: String,
    container: Option<EarlierContainer<'m>>,
}

/// The container of an earlier node.
pub(super) struct EarlierContainer<'m> {
    pub(super) name: &'m str,
    /// What `docker` finds it by.
    pub(super) argument: String,
    /// That is a command of Compose, which needs the options of the start.
    pub(super) needs_options: bool,
    /// What else it needs, as the end of a sentence.
    pub(super) reminder: String,
}

/// Shows the ids on the disks of these earlier nodes. A dynamic quorum only knows the metadata directory.
pub(crate) fn read_ids(before: &Revision, nodes: &[&Node]) -> String {
    let cat = |access: &Access<'_>| access.run("", &format!("cat {}/meta.properties", access.metadata_dir));
    commands(before, nodes, cat).unwrap_or_else(|| {
        let each = if nodes.iter().all(|node| node.is_kraft()) { "the metadata" } else { "a data" };
        format!("Read meta.properties in {}.", places(before, nodes, each))
    })
}

/// Shows the ids in a directory of the later revision. `None` if the `old` node does not see that directory.
pub(crate) fn read_ids_in(before: &Revision, old: &Node, dir: &DataDir<'_>) -> Option<String> {
    let path = visible_path(before, old, dir)?;
    commands(before, &[old], |access| access.run("", &format!("cat {path}/meta.properties")))
}

/// The path of `dir` as a word for a shell, if that path leads the `old` node to the same files.
fn visible_path(before: &Revision, old: &Node, dir: &DataDir<'_>) -> Option<String> {
    let is_visible = before.model.dir_at(old, dir.path).holds_same_files(dir) == Some(true);
    path_as_word(dir.path).filter(|_| is_visible)
}

/// Lists what is in `dirs`, which may be those of the later revision. `None` if the `old` node does not see them all.
pub(crate) fn list_contents(before: &Revision, old: &Node, dirs: &[&DataDir<'_>]) -> Option<String> {
    let paths: Vec<String> = dirs.iter().map(|dir| visible_path(before, old, dir)).collect::<Option<_>>()?;
    commands(before, &[old], |access| access.run("", &format!("ls -lH {}", paths.join(" "))))
}

/// Lists their files that have messages.
pub(crate) fn find_messages(before: &Revision, nodes: &[&Node]) -> String {
    // Without `-H`, it lists nothing if the directory is a link.
    let find =
        |access: &Access<'_>| access.run("", &format!("find -H {} {WITH_MESSAGES}", access.dirs.join(" ")));
    commands(before, nodes, find)
        .unwrap_or_else(|| format!("Run `find . {WITH_MESSAGES}` in {}.", places(before, nodes, "each data")))
}

/// Empties their directories into new ones. `mkdir` fails before an earlier backup is overwritten.
pub(crate) fn move_aside(before: &Revision, nodes: &[&Node]) -> String {
    commands(before, nodes, |access| access.move_aside())
        .unwrap_or_else(|| format!("That is everything in {}.", places(before, nodes, "each data")))
}

/// One sentence for each command. `None` if there is no command for some node.
fn commands(before: &Revision, nodes: &[&Node], command: impl Fn(&Access<'_>) -> String) -> Option<String> {
    if nodes.len() > MOST_COMMANDS {
        return None;
    }
    let mut hosts = Groups::default();
    for node in nodes {
        let access = Access::to(before, node)?;
        let how = match &access.container {
            None => ", as root".to_owned(),
            Some(container) if container.needs_options => format!(", {AS_STARTED}{}", container.reminder),
            Some(_) => String::new(),
        };
        hosts.add((command(&access), how), node.to_string());
    }

    let mut sentences = Vec::new();
    for ((command, how), names) in hosts {
        let host = if names.len() == 1 { "host" } else { "hosts" };
        sentences.push(format!("Run `{command}` on the {host} of {}{how}.", join_all(&names)));
    }
    Some(explained(sentences.join(" ")))
}

/// `/data of kafka1`, or else `WHICH directory of kafka1`.
fn places(before: &Revision, nodes: &[&Node], which: &str) -> String {
    let paths = distinct(nodes.iter().flat_map(|node| before.model.data_dirs(node)).map(|dir| dir.path));
    let is_known = |node: &&Node| !before.model.data_dirs(node).is_empty();
    match paths.as_slice() {
        [only] if nodes.iter().all(is_known) && !only.contains(HOLE) => {
            format!("{only} of {}", join_nodes(nodes))
        }
        _ => format!("{which} directory of {}", join_nodes(nodes)),
    }
}

/// An absolute path as a word for a shell.
pub(super) fn path_as_word(path: &str) -> Option<String> {
    let word = argument(path.trim_end_matches('/'), "");
    (path.starts_with('/') && !word.is_empty()).then(|| word.into_owned())
}

impl<'m> Access<'m> {
    fn to(before: &'m Revision, node: &'m Node) -> Option<Access<'m>> {
        if node.operator_member.is_some() || !node.run_volumes.is_empty() {
            return None;
        }
        let all = before.model.data_dirs(node);
        let dirs = all.iter().map(|dir| path_as_word(dir.path)).collect::<Option<_>>()?;
        let metadata_dir = path_as_word(all.iter().min_by_key(|dir| !dir.has_metadata)?.path)?;

        let Some(process) = before.model.process_of(node) else {
            return Some(Access { dirs, metadata_dir, container: None });
        };
        if all.iter().any(|dir| {
            matches!(
                node.backing_of(process, dir.path),
                DirectoryBacking::Container | DirectoryBacking::Other
            )
        }) {
            return None;
        }
        Some(Access {
            dirs,
            metadata_dir,
            container: Some(EarlierContainer::of_node(before, node, process)?),
        })
    }

    fn run(&self, options: &str, command: &str) -> String {
        self.container.as_ref().map_or(command.to_owned(), |container| container.run_beside(options, command))
    }

    fn move_aside(&self) -> String {
        let mut moves = Vec::new();
        for (dir, number) in self.dirs.iter().zip(1..) {
            let backup = match &self.container {
                Some(container) if number == 1 => format!("/backup/{}", container.name),
                Some(container) => format!("/backup/{}.{number}", container.name),
                None => format!("{dir}.backup"),
            };
            moves.push(format!(
                "mkdir {backup} && find -H {dir} -mindepth 1 -maxdepth 1 -exec mv -t {backup} {{}} +"
            ));
        }

        let script = moves.join(" && ");
        if self.container.is_none() {
            return script;
        }
        self.run(" -v \"$HOME/kafka-backup:/backup\"", &format!("sh -c {}", argument(&script, "")))
    }
}

impl<'m> EarlierContainer<'m> {
    pub(super) fn of_node(
        before: &Revision,
        node: &Node,
        process: &'m Process,
    ) -> Option<EarlierContainer<'m>> {
        let model = &before.model;
        if model.is_pod(node) || model.is_in_swarm(node) || model.instance_count(node) != Some(1) {
            return None;
        }
        let plain = |name: &'m Text| name.known_str().filter(|name| argument(name, "") == *name);
        if let Some(name) = process.instance.container_name().and_then(plain) {
            return Some(EarlierContainer {
                name,
                argument: name.to_owned(),
                needs_options: false,
                reminder: String::new(),
            });
        }

        let name =
            plain(&process.name).filter(|_| ConfigForm::in_revision(model, node) == ConfigForm::Compose)?;
        let options = option_words(model, &before.report.sources, node)?;
        let ComposeInvocation { command, reminder } =
            ComposeInvocation::new(&options, &NodeStarts::earlier(before, &[node]));
        let argument = format!("\"$({command} ps -aq {name})\"");
        Some(EarlierContainer { name, argument, needs_options: true, reminder })
    }

    /// Runs `command` in a second container, which has the volumes of this one.
    pub(super) fn run_beside(&self, options: &str, command: &str) -> String {
        format!("docker run --rm --volumes-from {}{options} busybox {command}", self.argument)
    }
}
