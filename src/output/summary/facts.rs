//! What the writers of a checklist know about its cluster.

use super::gaps::{ClusterGaps, GapId, Gaps};
use super::standing::Standing;
use crate::output::Views;
use kraftlint_checks::report::FoundingCheck;
use kraftlint_reading::sort::Groups;

/// All that is known about one cluster.
#[derive(Clone, Copy)]
pub(super) struct Facts<'f, 'r> {
    pub(super) standing: &'f Standing<'f>,
    pub(super) own_gaps: &'f ClusterGaps,
    pub(super) gaps: &'f Gaps<'f>,
    pub(super) views: &'f Views<'r>,
}

impl Facts<'_, '_> {
    /// The checks that could not run, by the title of their cause.
    pub(super) fn unchecked(&self) -> Vec<(&'static str, Vec<String>)> {
        let mut by_title = Groups::default();
        for (check, gap) in &self.own_gaps.of_checks {
            by_title.add(self.gaps.title(*gap), check.title());
        }
        by_title.into_iter().collect()
    }

    /// The cause of a check that could not run.
    pub(super) fn gap_of(&self, check: FoundingCheck) -> Option<GapId> {
        self.own_gaps.of_checks.iter().find(|(own, _)| *own == check).map(|(_, gap)| *gap)
    }
}
