//! Why a comparison with a revision of git may not be the one that the user has in mind.

use std::collections::BTreeSet;
use std::sync::Arc;

use kraftlint_checks::join_names;
use kraftlint_reading::source::{GitFiles, path, sparse};

/// The revision of `--since`.
#[derive(Debug)]
pub(super) struct SinceRevision {
    /// As the user wrote it.
    pub(super) revision: String,
    pub(super) files: Arc<GitFiles>,
}

/// Each is one line.
#[derive(Default)]
pub(crate) struct InputRemarks {
    /// The comparison is complete, but perhaps of other files than the user thinks.
    pub(crate) notes: Vec<String>,
    /// What could not be compared.
    pub(crate) unknown: Vec<String>,
    /// The git-ignored files of the nodes. Both revisions read today's copy, so these were not compared either.
    pub(crate) ignored_files: BTreeSet<String>,
    /// One of them is about this change. That a file is not in git is said of every change.
    pub(crate) has_news: bool,
}

impl InputRemarks {
    pub(crate) fn on_ignored_files(&self) -> Option<String> {
        let remark = "not in git, so not compared; to compare with a copy, use `--before DIR`";
        about(self.ignored_files.iter().cloned(), remark)
    }
}

impl SinceRevision {
    /// `earlier` and `later` are the files that count in each revision.
    pub(super) fn remarks(
        &self,
        roots: &[String],
        earlier: &BTreeSet<String>,
        later: &BTreeSet<String>,
    ) -> InputRemarks {
        let notes = [self.behind(), self.staged(roots, earlier | later), self.moved_out(roots, earlier)];
        let notes = Vec::from_iter(notes.into_iter().flatten());
        let has_news = !notes.is_empty() || !self.files.unread_submodules(roots).is_empty();
        let not_in_git = later.iter().filter(|name| self.files.is_untracked(name)).cloned();
        let (ignored_files, untracked) = not_in_git.partition(|name| self.files.has_no_history(name));
        InputRemarks { notes, unknown: self.unknown(roots, later, untracked), ignored_files, has_news }
    }

    fn behind(&self) -> Option<String> {
        let revision = &self.revision;
        self.files.is_ahead().then(|| {
            format!(
                "this branch is behind {revision}, so the changes made there appear to be reverted; to see only \
                 your own changes, use `--since {revision}...`"
            )
        })
    }

    fn staged(&self, roots: &[String], mut names: BTreeSet<String>) -> Option<String> {
        names.extend(self.files.only_in_index(roots));
        names.retain(|name| self.files.is_staged_differently(name));
        about(names, "the staged version differs from the work tree, and only the work tree was checked")
    }

    fn moved_out(&self, roots: &[String], earlier: &BTreeSet<String>) -> Option<String> {
        about(
            earlier.iter().filter_map(|name| self.files.new_name_outside_roots(name, roots)),
            "moved out of PATH, which looks like a deletion; add the new place as a PATH",
        )
    }

    fn unknown(
        &self,
        roots: &[String],
        later: &BTreeSet<String>,
        untracked: BTreeSet<String>,
    ) -> Vec<String> {
        let left_out =
            roots.iter().flat_map(|root| sparse::changed_kafka_files(&self.files, &path::normalise(root)));

        let lines = [
            about(
                left_out.filter(|name| !later.contains(name)),
                "changed outside this sparse checkout; to compare it, add its folder with `git sparse-checkout add`",
            ),
            about(untracked, "not in git, so assumed to be new; use `git add` to confirm that"),
            about(
                later.iter().filter(|name| self.files.was_read_from_disk_for_filter(name)).cloned(),
                "in Git LFS or git-crypt, so edits are only detected once they are staged",
            ),
            about(
                self.files.unread_submodules(roots),
                "the submodule has changed, but its earlier files are not here; check it out with its history",
            ),
        ];
        lines.into_iter().flatten().collect()
    }
}

pub(super) fn about(names: impl IntoIterator<Item = String>, remark: &str) -> Option<String> {
    let names = Vec::from_iter(names);
    (!names.is_empty()).then(|| format!("{}: {remark}", join_names(&names)))
}
