//! The comments with which a team accepts an edit of its commands that no rule can judge.
//!
//! As with a finding about a change, a comment only counts in the change that adds it.

use std::ops::RangeInclusive;

use super::side::IndexedRevision;
use kraftlint_model::diff::unfollowed_lines::ReviewComment;
use kraftlint_reading::comments::directive;
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::Sources;

/// The new comments in one file, each as the lines that it covers.
pub(super) struct NewReviewComments<'r>(Vec<&'r RangeInclusive<usize>>);

impl<'r> NewReviewComments<'r> {
    pub(super) fn new(
        before: &IndexedRevision<'r>,
        after: &IndexedRevision<'r>,
        file: &str,
    ) -> NewReviewComments<'r> {
        let mut earlier: HashMap<u64, usize> = HashMap::default();
        all_in(before, file).iter().for_each(|review| *earlier.entry(review.digest).or_default() += 1);

        let mut added = Vec::new();
        for review in all_in(after, file) {
            match earlier.get_mut(&review.digest) {
                Some(count @ 1..) => *count -= 1,
                _ => added.push(&review.lines),
            }
        }
        NewReviewComments(added)
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(super) fn cover(&self, line: usize) -> bool {
        self.0.iter().any(|lines| lines.contains(&line))
    }

    /// Are this many `removed` lines accepted? Each of the `changed` lines replaces one, and any further ones need a comment of their own.
    pub(super) fn cover_removal(&self, removed: usize, changed: &[usize]) -> bool {
        let in_use = self.0.iter().filter(|lines| changed.iter().any(|line| lines.contains(line)));
        let needed = HashSet::from_iter(in_use).len() + usize::from(removed > changed.len());
        !self.is_empty() && self.0.len() >= needed
    }
}

fn all_in<'r>(revision: &IndexedRevision<'r>, file: &str) -> &'r [ReviewComment] {
    revision.model.applied.lines_in_other_files.get(file).map_or(&[], |found| &found.reviews)
}

/// The comment that accepts an edit of `file`. `None` if the file is gone, or its format has no comments.
pub(super) fn comment_for(after: &IndexedRevision<'_>, file: &str) -> Option<String> {
    after.model.applied.lines_in_other_files.get(file)?;
    let mut by_name = Sources::default();
    let empty = by_name.add(file, Vec::new());
    let source = after.sources().find(file).map_or(by_name.file(empty), |id| after.sources().file(id));
    let signs = directive::signs_for_new_comment(source).filter(|signs| signs.close.is_empty())?;
    Some(format!("{} kraftlint: ignore[KL903] REASON", signs.open))
}
