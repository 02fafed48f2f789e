//! What the tasks of a playbook do to one host, as far as it concerns Kafka.

use super::task::TaskCertainty;
use crate::shared::files::ansible_delivery::AnsibleDelivery;
use crate::shared::firewall::changes::FirewallStep;
use crate::shared::prelude::*;
use kraftlint_model::diff::ansible_handlers::TaskOutcome;
use kraftlint_reading::jinja::{JinjaValue, RenderedTemplate, TracedText, UndefinedVariable};

#[derive(Default)]
pub(super) struct HostSetup {
    /// Each path once, in the order in which they are written.
    pub(super) files: Vec<WrittenFile>,
    /// The tasks that start a container or edit a file: the key that names the module, and the options.
    pub(super) tasks: Vec<(JinjaValue, JinjaValue)>,
    pub(super) commands: Vec<ShellTask>,
    pub(super) tools: Vec<ToolTask>,
    pub(super) firewall: Vec<FirewallStep>,
    /// The links and copies that tasks make, with holes. Any file may be there.
    pub(super) other_paths: Vec<String>,
    /// An archive or a variable that names the release of Kafka.
    pub(super) releases: Vec<TracedText>,
    /// The templates that Ansible cannot parse, and why.
    pub(super) syntax_errors: Vec<(Span, &'static str)>,
    /// The variables that its tasks need, but do not find.
    pub(super) missing: Vec<UndefinedVariable>,
    /// All of it, for a plan.
    pub(super) deliveries: Vec<AnsibleDelivery>,
    pub(super) outcomes: Vec<TaskOutcome>,
}

/// A file that a task writes.
pub(super) struct WrittenFile {
    /// Its path on the host, with holes.
    pub(super) path: String,
    /// `None` if it is unknown what the file has in the end.
    pub(super) contents: Option<RenderedTemplate>,
    /// The file with the text of the template.
    pub(super) template: FileId,
    /// Where the task has the path.
    pub(super) place: Span,
    /// Its text is a whole file that is filled in.
    pub(super) is_template: bool,
    /// Its text is a whole file that stays as it is.
    pub(super) is_copy: bool,
    pub(super) chance: TaskCertainty,
}

/// A task with `command` or `shell`.
pub(super) struct ShellTask {
    pub(super) line: TracedText,
    pub(super) chance: TaskCertainty,
}

/// A task that runs one of Kafka's tools.
pub(super) struct ToolTask {
    pub(super) line: TracedText,
    /// Where the command is written.
    pub(super) place: Span,
    /// It may not run, or may test that a login is refused.
    pub(super) may_fail: bool,
    pub(super) is_delegated: bool,
}

impl HostSetup {
    /// What it takes to make nodes of it. Each file is compared with each other one, and with each command.
    pub(super) fn steps(&self) -> usize {
        const STEPS_OF_ENTRY: usize = 100;
        let entries = self.files.len() + self.tasks.len() + self.commands.len();
        entries * (STEPS_OF_ENTRY + self.files.len())
    }

    /// Does a task edit a file that has `name` in its path?
    pub(super) fn edits(&self, name: &str) -> bool {
        let mut paths =
            self.tasks.iter().filter_map(|(_, options)| options.get("path").or(options.get("dest")));
        paths.any(|path| path.source().contains(name))
    }

    /// The text of each task that may change the file at `path`.
    pub(super) fn edits_of(&self, path: &str) -> Vec<TracedText> {
        let mut edits = Vec::new();
        for (name, options) in &self.tasks {
            if options.get("path").or(options.get("dest")).is_some_and(|own| own.source() == path) {
                edits.extend(name.place().map(|place| options.json(place)));
            }
        }
        for ShellTask { line, .. } in &self.commands {
            if line.as_str().contains(path) && contains_any(line.as_str(), &["sed ", ">>", "tee "]) {
                edits.push(line.clone());
            }
        }
        edits
    }

    /// The file at `path` has other contents from now on.
    pub(super) fn forget(&mut self, path: &str) {
        if !path.contains(kraftlint_reading::text::HOLE) {
            self.files.iter_mut().filter(|file| file.path == path).for_each(|file| file.contents = None);
        }
    }

    /// Whether a task has put a file at `path`.
    pub(super) fn has(&self, path: &str) -> TaskCertainty {
        match self.files.iter().find(|file| file.path == path) {
            Some(file) => file.chance,
            None if self.other_paths.iter().any(|other| other == path) => TaskCertainty::OnSomeHosts,
            None => TaskCertainty::Never,
        }
    }

    pub(super) fn write(&mut self, mut new: WrittenFile) {
        // Two paths with holes may differ.
        let is_same = |old: &WrittenFile| {
            old.path == new.path
                && (old.template == new.template || !new.path.contains(kraftlint_reading::text::HOLE))
        };
        if let Some(old) = self.files.iter().position(is_same).map(|at| self.files.remove(at)) {
            let text =
                |file: &WrittenFile| file.contents.as_ref().map(|filled| filled.text.as_str().to_owned());
            if new.chance < TaskCertainty::Always && text(&old) != text(&new) {
                new.contents = None;
            }
            new.chance = new.chance.max(old.chance);
        }
        self.files.push(new);
    }
}
