//! Findings about what only the earlier files have: where they point, and which of them are accepted.

use crate::base::context::revision::Revision;
use crate::base::diagnostic::Diagnostic;
use crate::base::diagnostic::deletion::EARLIER;
use crate::base::finding::Finding;
use kraftlint_model::Model;
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::{File, FileId, Sources, Span};

/// Adds the `earlier` files that such findings point into to the `sources`, so that every format shows them.
pub(crate) fn give_places(found: &mut [Finding], earlier: &Sources, sources: &mut Sources) {
    for finding in found.iter_mut().filter(|finding| finding.deletion.is_some()) {
        let span = earlier.origin(finding.primary.span);
        finding.primary.span = Span { file: copy(earlier.file(span.file), sources), ..span };
    }
}

fn copy(file: &File, sources: &mut Sources) -> FileId {
    let name = format!("{}{EARLIER}", file.name());
    if let Some(known) = sources.find(&name) {
        return known;
    }

    let copy = sources.add(&name, file.bytes());
    for secret in file.hidden() {
        sources.hide(Span::new(copy, secret.clone()));
    }
    copy
}

/// The code and subject of each line that the change adds to the lists. An older line does not hide the
/// next deletion of the same name.
#[derive(Default)]
pub(crate) struct NewLines<'m>(HashSet<(&'m str, &'m str)>);

impl<'m> NewLines<'m> {
    pub(crate) fn since(before: &Revision, model: &'m Model) -> NewLines<'m> {
        let mut added: HashMap<_, isize> = HashMap::default();
        for (revision, step) in [(&before.model, -1), (model, 1)] {
            for line in &revision.deletions.accepted {
                *added.entry(line).or_default() += step;
            }
        }

        let new = model.deletions.accepted.iter().filter(|line| added.get(line) > Some(&0));
        NewLines(new.map(|line| (line.code.as_str(), line.subject.as_str())).collect())
    }

    pub(crate) fn cover(&self, finding: &Diagnostic) -> bool {
        let Some(deletion) = &finding.deletion else { return false };
        let is_accepted = |subject: &str| self.0.contains(&(finding.code.id(), subject));
        is_accepted(&deletion.subject()) || deletion.in_all_stages.as_deref().is_some_and(is_accepted)
    }
}
