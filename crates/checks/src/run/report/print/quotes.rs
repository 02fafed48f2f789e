//! The sentences that a summary needs, even if the user hides their findings.

use crate::base::forecast::QuotedFinding;
use crate::base::prelude::*;
use kraftlint_knowledge::secret::is_secret_key;

/// One for the first error of each rule.
pub(crate) fn of_errors<'f>(findings: impl Iterator<Item = &'f Finding>) -> Vec<QuotedFinding> {
    let (mut quotes, mut rules) = (Vec::new(), HashSet::default());
    for finding in findings.filter(|finding| finding.is_error()) {
        // A finding about a change may quote values at which none of its labels points.
        let may_have_secret =
            finding.code.is_about_change() || finding.keys.iter().any(|key| is_secret_key(key));
        if may_have_secret || !rules.insert(finding.code) {
            continue;
        }
        let places = [&finding.primary].into_iter().chain(&finding.related).map(|label| label.span).collect();
        quotes.push(QuotedFinding {
            code: finding.code,
            message: finding.message.print().to_owned(),
            places,
        });
    }
    quotes
}
