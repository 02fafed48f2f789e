//! Gives the primary label to the line to change. A listener may show the fault, while the fix is in the protocol map or in a client.

use crate::base::diagnostic::{Diagnostic, Label};
use kraftlint_reading::source::Span;

/// It is at `place` if the rule says so, or else the only label that the fix changes.
pub(super) fn mark(finding: &mut Diagnostic, place: Option<Span>) {
    let Some(place) = place.or_else(|| changed_by_fix(finding)) else { return };
    let Some(position) = finding.related.iter().position(|label| label.span == place) else { return };

    let new = finding.related.remove(position);
    let old = std::mem::replace(&mut finding.primary, new);
    finding.identity.found_at = Some(old.span);
    finding.related.insert(0, old);
}

fn changed_by_fix(finding: &Diagnostic) -> Option<Span> {
    let is_changed = |label: &&Label| {
        let mut edits = finding.fixes.iter().flat_map(|fix| &fix.edits);
        edits.any(|edit| label.span.contains(edit.span) || edit.span.contains(label.span))
    };
    if is_changed(&&finding.primary) {
        return None;
    }

    let mut changed = finding.related.iter().filter(is_changed);
    let only = changed.next()?;
    changed.next().is_none().then_some(only.span)
}
