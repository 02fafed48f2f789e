//! Faults in values of a base that every overlay replaces.
//!
//! Such a value stays known, because the base may also be applied on its own, and a change to it may then lose data.

use crate::diagnostic::Severity;
use crate::finding::Finding;
use model::Model;
use reading::source::Span;

const WHY: &str = "Kustomize replaces a value here, so this only matters if you apply the file as it is. \
    Run `kraftlint --render` to check the result.";

/// Makes hints of the findings that rest on such a value.
pub(super) fn lower(found: &mut [Finding], model: &Model) {
    for finding in found.iter_mut().filter(|finding| finding.policy.is_none()) {
        if finding.labels().any(|(label, _)| is_replaced(label.span, model)) {
            finding.is_replaced = finding.severity > Severity::Info;
            finding.severity = Severity::Info;
            finding.advice.insert(0, WHY.into());
        }
    }
}

fn is_replaced(place: Span, model: &Model) -> bool {
    let last_before = model.replaced_values.range(..=Span { end: u32::MAX, ..place }).next_back();
    last_before.is_some_and(|value| value.contains(place))
}
