//! Handles the findings about something that a change deletes, such as a topic or a node.
//!
//! Only the earlier files have a line for such a finding. So the finding points into a copy of the earlier file, and
//! the user accepts it with an entry in a list of accepted deletions instead of an ignore comment.

use crate::base::context::revision::Revision;
use crate::base::diagnostic::Diagnostic;
use crate::base::diagnostic::deletion::EARLIER_FILE_SUFFIX;
use crate::base::finding::Finding;
use kraftlint_model::Model;
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::{File, FileId, Sources, Span};

/// Points each finding about a deletion at a copy of its `earlier` file. Adds the copy to `sources`, so that every
/// output format can show the deleted line.
pub(crate) fn point_at_earlier_files(findings: &mut [Finding], earlier: &Sources, sources: &mut Sources) {
    for finding in findings.iter_mut().filter(|finding| finding.deletion.is_some()) {
        let span = earlier.origin(finding.primary.span);
        finding.primary.span = Span { file: add_earlier_copy(earlier.file(span.file), sources), ..span };
    }
}

/// Adds `file` to `sources` under a name that marks it as earlier, with its secrets still masked. Returns the id of the
/// copy, which is only added once.
fn add_earlier_copy(file: &File, sources: &mut Sources) -> FileId {
    let name = format!("{}{EARLIER_FILE_SUFFIX}", file.name());
    if let Some(existing) = sources.find(&name) {
        return existing;
    }

    let copy = sources.add(&name, file.bytes());
    for secret in file.hidden() {
        sources.hide(Span::new(copy, secret.clone()));
    }
    copy
}

/// The rule code and the subject of each accepted deletion that the change adds.
///
/// Older entries are left out, so that they do not hide a later deletion of something with the same name.
#[derive(Default)]
pub(crate) struct AcceptedDeletions<'m>(HashSet<(&'m str, &'m str)>);

impl<'m> AcceptedDeletions<'m> {
    /// Collects the entries that `model` has more often than the revision `before`.
    pub(crate) fn added_since(before: &Revision, model: &'m Model) -> AcceptedDeletions<'m> {
        let mut count_changes: HashMap<_, isize> = HashMap::default();
        for (revision, delta) in [(&before.model, -1), (model, 1)] {
            for entry in &revision.deletions.accepted {
                *count_changes.entry(entry).or_default() += delta;
            }
        }

        let added = model
            .deletions
            .accepted
            .iter()
            .filter(|entry| count_changes.get(entry).is_some_and(|change| *change > 0));
        AcceptedDeletions(added.map(|entry| (entry.code.as_str(), entry.subject.as_str())).collect())
    }

    /// Returns `true` if `finding` is about a deletion that is accepted for its own stage, for all stages, or for each
    /// of its former stages.
    pub(crate) fn accepts(&self, finding: &Diagnostic) -> bool {
        let Some(deletion) = &finding.deletion else { return false };
        let is_accepted = |subject: &str| self.0.contains(&(finding.code.id(), subject));
        let former_names = &deletion.in_former_stages;
        is_accepted(&deletion.subject())
            || deletion.in_all_stages.as_deref().is_some_and(is_accepted)
            || (!former_names.is_empty() && former_names.iter().all(|name| is_accepted(name)))
    }
}
