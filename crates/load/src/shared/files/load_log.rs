//! Collects notes and problems about the files themselves, from all phases of loading, and records the input that limits leave out.

use kraftlint_model::UnreadDeployment;
use kraftlint_model::files::note::FileNote;
use kraftlint_reading::budget::{Budget, over_limit_gap};
use kraftlint_reading::compose::ComposeProblem;
use kraftlint_reading::gap::InputGap;
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::sort::StableSort as _;
use kraftlint_reading::source::{FileId, Span};

/// How each file was used, and what could not be read.
#[derive(Default)]
pub(crate) struct LoadLog {
    notes: Vec<FileNote>,
    /// Problems in files that do not belong to a deployment.
    pub(crate) problems: Vec<ComposeProblem>,
    /// The locations of the `problems` that are about a client instead of a node.
    pub(crate) client_problem_spans: HashSet<Span>,
    /// The mistakes in Ansible files and Helm templates.
    pub(crate) template_mistakes: Vec<kraftlint_model::deployments::template_mistakes::TemplateMistakes>,
    /// The deployments that could not be read.
    pub(crate) unread: Vec<UnreadDeployment>,
    /// The input that was skipped, usually because it exceeded a limit. It is reported whatever other notes its file has.
    pub(crate) left_out: Vec<InputGap>,
    /// Limits the work of comparing scripts with nodes.
    budget: Budget,
    /// The comments that may contain directives for kraftlint.
    pub(crate) comments: Vec<Span>,
}

impl LoadLog {
    /// Records how a file was used. A later note replaces an earlier one.
    pub(crate) fn note(&mut self, path: &str, is_used: bool, description: impl Into<String>) {
        self.notes.push(FileNote { path: path.to_owned(), is_used, description: description.into() });
    }

    /// Charges `steps` for comparing a script with nodes. If that exceeds the budget, records the script as skipped and returns `false`.
    pub(crate) fn try_charge_comparison(&mut self, script: FileId, steps: usize) -> bool {
        let Err(limit) = self.budget.run_part(|| self.budget.spend_steps(steps)) else { return true };
        let consequence = "this script was not compared with the nodes near it";
        self.left_out.push(over_limit_gap(limit, Span::new(script, 0..0), consequence));
        false
    }

    /// Like [`Self::take_notes`], but also includes the `earlier` notes from a previous call, which newer notes replace.
    pub(crate) fn take_notes_after(&mut self, earlier: Vec<FileNote>) -> Vec<FileNote> {
        self.notes.splice(0..0, earlier);
        self.take_notes()
    }

    /// Removes all notes, and returns the last one for each file, sorted by path.
    pub(crate) fn take_notes(&mut self) -> Vec<FileNote> {
        let mut notes = std::mem::take(&mut self.notes);
        // The sort is stable and `dedup_by` keeps the first of equal items, so the newest note must come first.
        notes.reverse();
        notes.order_by(|a, b| a.path.cmp(&b.path));
        notes.dedup_by(|older, newest| older.path == newest.path);
        notes
    }
}
