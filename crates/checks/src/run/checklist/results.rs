//! Runs a check, and keeps its outcome until the findings are weighed.

use super::guard;
use crate::base::founding_rule::{
    FoundingCheck, FoundingContext, FoundingOutcome, FoundingResult, FoundingRule,
};
use crate::base::prelude::*;

/// What the six checks have made of one cluster.
#[derive(Default)]
pub(crate) struct FoundingResults(pub(super) Vec<(FoundingCheck, FoundingResult)>);

impl FoundingResults {
    /// Runs one check.
    pub(crate) fn add<'m>(&mut self, founding: &FoundingRule, one: &'m OneCluster<'m>, out: &mut Sink) {
        let members = Vec::from_iter(one.members());
        let Some(&first) = members.first() else { return };
        let subject = FoundingContext { one, members, first };

        let judgement = match (founding.judge)(&subject, out) {
            Ok(FoundingOutcome::Broken) => Ok(FoundingOutcome::Broken),
            Ok(outcome) => guard::pass(&subject, &founding.relies_on).map(|()| outcome),
            Err(missing) => Err(missing),
        };
        self.0.push((founding.check, judgement));
    }

    /// The checks that hold, or do not apply.
    pub(crate) fn passed(&self) -> Vec<FoundingCheck> {
        let passed = self.0.iter().filter(|(_, one)| {
            matches!(one, Ok(FoundingOutcome::Holds(_) | FoundingOutcome::DoesNotApply(_)))
        });
        passed.map(|(check, _)| *check).collect()
    }
}
