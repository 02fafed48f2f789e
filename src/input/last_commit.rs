//! The hook for the files compares no revisions. But some of its findings are only faults if the last commit does not explain them.
//!
//! In a sparse checkout, it skips the old findings that a full checkout does not have. A partial clone cannot tell which those are,
//! so there it only reports new findings.

use std::sync::Arc;

use super::{RunInput, first_folder};
use kraftlint_checks::Revision;
use kraftlint_checks::diagnostic::{Baseline, Code, Diagnostic, Severity};
use kraftlint_checks::report::Report;
use kraftlint_reading::source::{GitFiles, sparse};

const SPARSE: &str = "this is a sparse checkout, so findings that the missing files could cause are only \
                      reported if they are new";

impl RunInput {
    /// With `--tracked`, reads the last commit if that may clear a finding of `report`. True if the files are to be checked again.
    pub(crate) fn ask_last_commit(&mut self, report: &Report) -> bool {
        let (Some(untracked), None) = (&self.untracked, &self.known.before) else { return false };
        let serious = Vec::from_iter(report.diagnostics.iter().filter(|one| one.severity > Severity::Info));
        let may_lack_files = !serious.is_empty() && untracked.is_sparse();
        let may_be_upgrade = serious.iter().any(|finding| finding.code == Code::KL508);
        if !may_lack_files && !may_be_upgrade {
            return false;
        }

        let Some(files) = self.last_commit() else { return false };
        let Revision { model, report, .. } = self.check(None, &files, &self.settings);
        Arc::make_mut(&mut self.settings.run.history).committed = Some(Arc::new(model));
        if may_lack_files {
            self.known.old = self.due_to_checkout(report, &files);
            self.known.git = Some(Arc::new(files));
            self.notes.push(SPARSE.to_owned());
        }
        true
    }

    fn last_commit(&self) -> Option<GitFiles> {
        GitFiles::at_revision("HEAD", &first_folder(&self.roots), self.only_disk()).ok()
    }

    /// The findings of the last commit that a full checkout does not confirm, or that are outside this one.
    fn due_to_checkout(&self, Report { mut diagnostics, sources, .. }: Report, files: &GitFiles) -> Baseline {
        let base = &self.settings.path_base;
        if let Some(whole) = self.last_commit().and_then(sparse::as_full_checkout) {
            let full = self.check(None, &whole, &self.settings).report;
            let confirmed = Baseline::of(&full.diagnostics, &full.sources, base);
            let is_outside =
                |one: &Diagnostic| sparse::kind(files, sources.name(one.primary.span.file)).is_some();
            diagnostics.retain(|finding| !confirmed.knows(finding) || is_outside(finding));
        }
        Baseline::of(&diagnostics, &sources, base)
    }
}
