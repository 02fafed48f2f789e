//! One run of the linter, over a whole folder or a region of it, with what the editor shows of it.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::editor::{DocumentTexts, Editor};
use super::findings;
use super::region::Region;
use crate::fix::cure;
use crate::fix::review::FixReviewer;
use crate::input::{FilesWithStdin, RunInput};
use kraftlint_checks::ProblemCounts;
use kraftlint_checks::diagnostic::{Diagnostic, Edit, Safety};
use kraftlint_checks::report::Report;
use kraftlint_engine::fixes;
use kraftlint_model::Model;
use kraftlint_reading::source::{Files, FilteredFiles, OverlayFiles};

/// What a check reads.
#[derive(Clone)]
pub(super) struct EditorFiles {
    pub(super) input: Rc<RunInput>,
    /// It keeps the lists of folders, so that only a whole check walks through them.
    pub(super) disk: Rc<FilesWithStdin>,
    /// `None` for the whole folder.
    pub(super) region: Option<Rc<Region>>,
}

impl EditorFiles {
    pub(super) fn whole(input: &Rc<RunInput>) -> EditorFiles {
        EditorFiles { input: Rc::clone(input), disk: Rc::new(input.disk()), region: None }
    }

    /// Gives `read` the files, with `texts` in place of some.
    fn with<T>(&self, texts: DocumentTexts, read: impl FnOnce(&dyn Files) -> T) -> T {
        let all = OverlayFiles::new(&*self.disk, texts);
        match self.region.as_deref() {
            Some(region) => read(&FilteredFiles::new(&all, |name| region.sees(name))),
            None => read(&all),
        }
    }
}

/// Fixes that work.
pub(super) struct TriedFixes {
    pub(super) edits: Vec<Edit>,
    /// What they do to a cluster that already runs.
    pub(super) review: Report,
}

/// See the module's documentation.
pub(super) struct EditorCheck {
    pub(super) view: EditorFiles,
    pub(super) report: Report,
    pub(super) model: Model,
    health: ProblemCounts,
    reviewer: FixReviewer,
    /// By the name of their file.
    pub(super) findings: BTreeMap<String, Vec<gen_lsp_types::Diagnostic>>,
}

impl EditorCheck {
    pub(super) fn new(view: EditorFiles, texts: DocumentTexts, editor: &Editor) -> EditorCheck {
        let (report, model, health) = view.with(texts, |files| view.input.lint_for_fixes(files));
        let mut by_file: BTreeMap<String, Vec<_>> = BTreeMap::new();
        for (name, finding) in findings::of(&report, editor) {
            by_file.entry(name.to_owned()).or_default().push(finding);
        }
        EditorCheck { view, report, model, health, reviewer: FixReviewer::default(), findings: by_file }
    }

    /// Is it the one that counts for the file called `name`?
    pub(super) fn owns(&self, name: &str) -> bool {
        self.view.region.as_ref().is_none_or(|region| region.has(name))
    }

    /// The same again, with other `texts` for some files.
    pub(super) fn lint(&self, texts: DocumentTexts) -> (Report, Model) {
        self.view.with(texts, |files| self.view.input.lint_files(files))
    }

    /// The fixes of `findings`, taken together; `None` if `--fix` would leave them out.
    pub(super) fn try_fix(
        &self,
        editor: &Editor,
        findings: &[&Diagnostic],
        safety: Safety,
    ) -> Option<TriedFixes> {
        let input = &self.view.input;
        let is_unsafe = safety != Safety::Safe;
        let plan =
            fixes::plan_for(&self.report, is_unsafe, |d| findings.iter().any(|one| std::ptr::eq(d, *one)));
        let severity = findings.first()?.severity;

        self.view.with(editor.texts(), |unfixed| {
            let fixed = OverlayFiles::new(unfixed, plan.texts(&self.report.sources));
            let (report, model, health) = input.lint_for_fixes(&fixed);
            let harm = fixes::harm((&self.model, &self.health), (&model, &health), severity);
            if is_unsafe && harm.is_some() || !cure::are_cured(findings, &self.report, &report) {
                return None;
            }
            let edits = plan.files.iter().flat_map(|(_, edits)| edits).cloned().collect();
            Some(TriedFixes { edits, review: self.reviewer.review(input, unfixed, &fixed) })
        })
    }

    /// A comment that ignores `finding`, if one works.
    pub(super) fn ignore(&self, editor: &Editor, finding: &Diagnostic) -> Option<Vec<Edit>> {
        self.view
            .with(editor.texts(), |files| crate::ignore::one(&self.report, &self.view.input, files, finding))
    }
}
