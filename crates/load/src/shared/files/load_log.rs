//! What loading has to say about the files themselves. Every stage adds to it.

use kraftlint_model::UnreadDeployment;
use kraftlint_model::files::note::FileNote;
use kraftlint_reading::budget::{Budget, beyond};
use kraftlint_reading::compose::ComposeProblem;
use kraftlint_reading::gap::InputGap;
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::sort::StableSort as _;
use kraftlint_reading::source::{FileId, Span};

#[derive(Default)]
pub(crate) struct LoadLog {
    notes: Vec<FileNote>,
    /// Problems in files that do not belong to a deployment.
    pub(crate) problems: Vec<ComposeProblem>,
    /// The places of those among them that are about a client, and not about a node.
    pub(crate) unseen_clients: HashSet<Span>,
    /// Mistakes in the files of Ansible.
    pub(crate) slips: Vec<kraftlint_model::deployments::template_mistakes::TemplateMistakes>,
    /// What a stage had to leave out.
    pub(crate) unread: Vec<UnreadDeployment>,
    /// The same for what was beyond a limit. It is always named, whatever else is said about its file.
    pub(crate) left_out: Vec<InputGap>,
    /// For comparing scripts with nodes.
    budget: Budget,
    /// Comments that may have instructions for kraftlint.
    pub(crate) comments: Vec<Span>,
}

impl LoadLog {
    /// Records how a file was used. A later note replaces an earlier one.
    pub(crate) fn note(&mut self, path: &str, used: bool, what: impl Into<String>) {
        self.notes.push(FileNote { path: path.to_owned(), used, what: what.into() });
    }

    /// Takes the steps for comparing a script with nodes, or records that it was left out.
    pub(crate) fn affords(&mut self, script: FileId, steps: usize) -> bool {
        let Err(limit) = self.budget.part(|| self.budget.spend(steps)) else { return true };
        let what = "this script was not compared with the nodes near it";
        self.left_out.push(beyond(limit, Span::new(script, 0..0), what));
        false
    }

    /// The `earlier` notes that were taken, with those that have come since.
    pub(crate) fn take_notes_after(&mut self, earlier: Vec<FileNote>) -> Vec<FileNote> {
        self.notes.splice(0..0, earlier);
        self.take_notes()
    }

    /// The last note on each file, sorted by path.
    pub(crate) fn take_notes(&mut self) -> Vec<FileNote> {
        let mut notes = std::mem::take(&mut self.notes);
        notes.reverse();
        notes.order_by(|a, b| a.path.cmp(&b.path));
        notes.dedup_by(|later, first| later.path == first.path);
        notes
    }
}
