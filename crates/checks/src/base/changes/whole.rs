//! What a check of deletions sees: both revisions as a whole.

use std::ops::Deref;

use crate::base::context::Context;
use crate::base::context::problem_counts::ProblemCounts;
use crate::base::context::revision::Revision;
use crate::base::diagnostic::{Code, DeletedItem};
use crate::base::finding::Finding;
use kraftlint_model::Variant;
use kraftlint_model::diff::change::ClusterChange;
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::source::{FileId, Span, path};

/// All clusters of two revisions. Its [`Context`] is that of the later one.
pub(crate) struct WholeChange<'m> {
    context: &'m Context<'m>,
    /// The earlier revision. Its spans and refs mean nothing in the later one.
    pub(crate) before: &'m Revision,
    pub(crate) clusters: &'m [ClusterChange<'m>],
    /// The files that the change breaks or leaves unread, and their folders.
    unread: HashSet<&'m str>,
    /// All folders above those of them that are new.
    above_new_unread: HashSet<&'m str>,
}

impl<'m> WholeChange<'m> {
    pub(crate) fn new(
        context: &'m Context<'m>,
        before: &'m Revision,
        clusters: &'m [ClusterChange<'m>],
        health: &'m ProblemCounts,
    ) -> WholeChange<'m> {
        let (mut unread, mut above_new_unread) = (HashSet::default(), HashSet::default());
        for file in health.unread_since(&before.health) {
            unread.extend([file, path::parent(file)]);
            if before.report.sources.find(file).is_none() {
                above_new_unread.extend(path::folders_above(file));
            }
        }
        WholeChange { context, before, clusters, unread, above_new_unread }
    }

    /// May what these earlier files defined still be there, in a file that is broken or was not read?
    pub(crate) fn may_be_unread(&self, files: &[FileId], variant: Option<&Variant>) -> bool {
        if self.unread.is_empty() {
            return false;
        }

        let inputs = variant.into_iter().flat_map(|variant| variant.inputs.iter().chain([&variant.file]));
        files.iter().chain(inputs).any(|file| self.is_unread(self.before.report.sources.name(*file)))
    }

    fn is_unread(&self, file: &str) -> bool {
        let folder = path::parent(file);
        // A broken file may keep those beside it from being used.
        let is_beside_unread = self.sources.find(file).is_some() && self.unread.contains(folder);
        let may_have_moved = self.above_new_unread.contains(path::parent(folder));
        self.unread.contains(file) || is_beside_unread || may_have_moved
    }

    /// A finding at a `place` in the earlier files, about what had this `name` in `folder`.
    pub(crate) fn deleted(
        &self,
        code: Code,
        place: Span,
        folder: &str,
        name: &str,
        message: String,
    ) -> Finding {
        let mut finding = Finding::new(code, place, message).label("was here before the change");
        let deletion = DeletedItem::new(code, &path::child(folder, name), &self.model.deletions);
        finding.deletion = Some(Box::new(deletion));
        finding
    }
}

impl<'m> Deref for WholeChange<'m> {
    type Target = Context<'m>;

    fn deref(&self) -> &Context<'m> {
        self.context
    }
}
