//! In the commit of a merge, a finding is only new if it is new to each of the parents.

use super::{RunInput, first_folder, moved};
use kraftlint_checks::Revision;
use kraftlint_checks::diagnostic::{Baseline, Code, Diagnostic};
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::source::{Files, GitFiles, missing_objects_in};

impl RunInput {
    /// From now on, what these `revisions` have counts as known. Those that do not exist are not being merged.
    pub(crate) fn merging(&mut self, revisions: &[String]) {
        let folder = first_folder(&self.roots);
        for revision in revisions {
            let Ok(mut files) = GitFiles::at_revision(revision, &folder, self.only_disk()) else { continue };
            // Other files differ from this parent.
            self.settings.run.unchanged = Default::default();
            let roots = files.follow_moved_roots(&self.roots);
            let parent = self.texts.lint(&files, &self.settings, |files, settings| {
                kraftlint_engine::earlier(files, &roots, settings)
            });
            if files.missing_object_count() > 0 || missing_objects_in(&files).is_err() {
                self.notes
                    .push(format!("this clone lacks files of {revision}, so its changes are treated as new"));
                continue;
            }
            self.known.merged.push(parent);
        }

        if !self.known.merged.is_empty() {
            let note = "this is a merge, so the other branch's changes are treated as accepted, even without an \
                        ignore comment";
            self.notes.push(note.to_owned());
        }
    }

    /// Takes from `now` the findings that come with `parent`. Those about a change stay in the plan, as accepted.
    pub(super) fn leave_out_merged(&self, parent: &Revision, files: &dyn Files, now: &mut Revision) {
        if now.report.diagnostics.is_empty() {
            return;
        }

        let since_parent = self.compared_with(Some(parent), files);
        let changed = HashSet::from_iter(since_parent.report.diagnostics.iter().flat_map(subjects));
        let old = Baseline::of(&parent.report.diagnostics, &parent.report.sources, &self.settings.path_base);
        let moved = moved::findings(parent, &since_parent);
        let worsened = since_parent.report.diagnostics.iter().filter(|finding| finding.has_become_worse());
        let worsened = HashSet::from_iter(worsened.map(|finding| finding.fingerprint));

        for finding in std::mem::take(&mut now.report.diagnostics) {
            let is_change = finding.code.is_about_change();
            let is_new = if is_change {
                subjects(&finding).iter().any(|subject| changed.contains(subject))
            } else {
                worsened.contains(&finding.fingerprint)
                    || (!old.knows(&finding) && !moved.contains(&finding.fingerprint))
            };
            if is_new {
                now.report.diagnostics.push(finding);
                continue;
            }

            now.report.suppressed.not_new += 1;
            if is_change {
                now.accepted.push(finding);
            }
        }
    }
}

/// Its rule with each of its nodes. A fingerprint would not do, because it only has the first node that has changed.
fn subjects(finding: &Diagnostic) -> Vec<(Code, Option<String>)> {
    if finding.nodes.is_empty() {
        return vec![(finding.code, None)];
    }
    finding.nodes.iter().map(|node| (finding.code, Some(node.clone()))).collect()
}
