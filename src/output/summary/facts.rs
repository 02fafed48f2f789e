//! What the writers of a checklist know about its cluster.

use super::gaps::{ClusterGaps, GapId, SkippedChecks};
use super::standing::ClusterStanding;
use crate::output::Views;
use kraftlint_checks::report::FoundingCheck;
use kraftlint_reading::sort::Groups;

/// All that is known about one cluster.
#[derive(Clone, Copy)]
pub(super) struct ClusterFacts<'f, 'r> {
    pub(super) standing: &'f ClusterStanding<'f>,
    pub(super) own_gaps: &'f ClusterGaps,
    pub(super) gaps: &'f SkippedChecks<'f>,
    pub(super) views: &'f Views<'r>,
}

impl ClusterFacts<'_, '_> {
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
