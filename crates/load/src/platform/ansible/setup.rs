//! What the tasks of a playbook do to one host, as far as it concerns Kafka.

use super::task::TaskCertainty;
use crate::shared::files::ansible_delivery::AnsibleDelivery;
use crate::shared::firewall::changes::FirewallStep;
use crate::shared::prelude::*;
use kraftlint_model::diff::ansible_handlers::TaskOutcome;
use kraftlint_reading::jinja::{JinjaValue, RenderedTemplate, TracedText, UndefinedVariable};
use kraftlint_reading::text::HOLE;

/// The cost of reading one file, task or command of a setup, in budget steps.
const STEPS_PER_ENTRY: usize = 100;

/// The files, commands and other changes that one playbook leaves on one host.
#[derive(Default)]
pub(super) struct HostSetup {
    /// The files in the order in which they were last written. A path without holes appears once.
    pub(super) files: Vec<WrittenFile>,
    /// The tasks that start a container or edit a file, each as the key that names its module and its evaluated options.
    pub(super) container_and_edit_tasks: Vec<(JinjaValue, JinjaValue)>,
    pub(super) commands: Vec<ShellTask>,
    pub(super) tool_calls: Vec<ToolTask>,
    pub(super) firewall: Vec<FirewallStep>,
    /// The paths at which tasks put something with unknown contents, such as a link. They may have holes.
    pub(super) unknown_paths: Vec<String>,
    /// The names of archives and the values of variables that may give the Kafka release, the best evidence first.
    pub(super) release_hints: Vec<TracedText>,
    /// The places at which Ansible cannot parse a template, each with the reason.
    pub(super) syntax_errors: Vec<(Span, &'static str)>,
    /// The variables that tasks need, but that are not defined.
    pub(super) undefined_variables: Vec<UndefinedVariable>,
    /// What each task puts on the host or removes from it, for comparing two revisions.
    pub(super) deliveries: Vec<AnsibleDelivery>,
    /// What each task writes, and whether a change to that restarts Kafka, for `kraftlint plan`.
    pub(super) outcomes: Vec<TaskOutcome>,
}

/// A file that a `template` or `copy` task writes.
pub(super) struct WrittenFile {
    /// The path on the host, which may have holes.
    pub(super) path: String,
    /// The final contents, or `None` if they are unknown.
    pub(super) contents: Option<RenderedTemplate>,
    /// The file in the repository from which the text comes.
    pub(super) source_file: FileId,
    /// The place of the task's `dest`.
    pub(super) place: Span,
    pub(super) kind: WrittenFileKind,
    pub(super) certainty: TaskCertainty,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum WrittenFileKind {
    /// `template` renders a file.
    Template,
    /// `copy` copies a file as it is.
    Copy,
    /// `copy` writes the text in its option `content`.
    InlineContent,
}

/// A `command` or `shell` task that may format, configure or start a node.
pub(super) struct ShellTask {
    pub(super) line: TracedText,
    pub(super) certainty: TaskCertainty,
}

/// A task that runs one of Kafka's tools.
pub(super) struct ToolTask {
    pub(super) line: TracedText,
    /// The place of the command in the task.
    pub(super) place: Span,
    /// Whether the task may be skipped or tolerates a failure, as one does that tests wrong credentials.
    pub(super) may_fail: bool,
    pub(super) is_delegated: bool,
}

impl HostSetup {
    /// Returns the cost of making nodes from the setup, in budget steps. Each entry is compared with each file.
    pub(super) fn steps_to_read(&self) -> usize {
        let entries = self.files.len() + self.container_and_edit_tasks.len() + self.commands.len();
        entries * (STEPS_PER_ENTRY + self.files.len())
    }

    /// Returns `true` if a task such as `lineinfile` edits a file whose path contains `part`.
    pub(super) fn edits_path_containing(&self, part: &str) -> bool {
        self.container_and_edit_tasks
            .iter()
            .filter_map(|(_, options)| edited_path(options))
            .any(|path| path.contains(part))
    }

    /// Returns the options, as JSON, or the command line of each task that may edit the file at `path`.
    pub(super) fn edits_of(&self, path: &str) -> Vec<TracedText> {
        let mut edits = Vec::new();
        for (module_key, options) in &self.container_and_edit_tasks {
            if edited_path(options) == Some(path) {
                edits.extend(module_key.place().map(|place| options.to_json(place)));
            }
        }
        for ShellTask { line, .. } in &self.commands {
            if line.as_str().contains(path) && contains_any(line.as_str(), &["sed ", ">>", "tee "]) {
                edits.push(line.clone());
            }
        }
        edits
    }

    /// Makes the contents of the file at `path` unknown, unless the path has a hole and so may mean another file.
    pub(super) fn forget_contents(&mut self, path: &str) {
        if path.contains(HOLE) {
            return;
        }
        for file in self.files.iter_mut().filter(|file| file.path == path) {
            file.contents = None;
        }
    }

    /// Returns how certain it is that a task has put a file at `path`.
    pub(super) fn certainty_of_file(&self, path: &str) -> TaskCertainty {
        match self.files.iter().find(|file| file.path == path) {
            Some(file) => file.certainty,
            // A link or a copy by a command has no recorded certainty, so the file counts as possible but not as likely.
            None if self.unknown_paths.iter().any(|unknown| unknown == path) => TaskCertainty::OnSomeHosts,
            None => TaskCertainty::Never,
        }
    }

    /// Adds a file in place of an earlier one at its path. If the task may not run and the texts differ, the contents become unknown.
    pub(super) fn write(&mut self, mut new: WrittenFile) {
        // Two equal paths with holes may still be different files, unless their source is the same too.
        let is_same_file = |old: &WrittenFile| {
            old.path == new.path && (old.source_file == new.source_file || !new.path.contains(HOLE))
        };
        if let Some(index) = self.files.iter().position(is_same_file) {
            let old = self.files.remove(index);
            if new.certainty < TaskCertainty::Always && old.text() != new.text() {
                new.contents = None;
            }
            new.certainty = new.certainty.max(old.certainty);
        }
        self.files.push(new);
    }
}

impl WrittenFile {
    /// Returns the final text, or `None` if it is unknown.
    pub(super) fn text(&self) -> Option<&str> {
        self.contents.as_ref().map(|contents| contents.text.as_str())
    }

    pub(super) fn is_template(&self) -> bool {
        self.kind == WrittenFileKind::Template
    }
}

fn edited_path(options: &JinjaValue) -> Option<&str> {
    options.get("path").or(options.get("dest")).map(JinjaValue::raw_text)
}
