//! How a cluster fares, before any of it is put into words.

use super::{Grade, UnprintedReason};
use crate::output::full::sections::FindingGroup;
use kraftlint_checks::diagnostic::{Code, Diagnostic, Severity};
use kraftlint_checks::report::{
    Answer, Cluster, ClusterFate, ClusterVerdict, Forecast, FoundingCheck, Obstacle, Status,
};
use kraftlint_model::ClusterRef;

pub(super) struct ClusterStanding<'s> {
    pub(super) at: ClusterRef,
    pub(super) cluster: &'s Cluster,
    /// Errors first, hints last.
    pub(super) faults: &'s [FindingGroup<'s>],
    pub(super) grade: Grade,
}

impl<'s> ClusterStanding<'s> {
    /// It `has_gap` if something in its files could not be read.
    pub(super) fn of(
        at: ClusterRef,
        cluster: &'s Cluster,
        faults: &'s [FindingGroup<'s>],
        has_gap: bool,
    ) -> ClusterStanding<'s> {
        let mut standing = ClusterStanding { at, cluster, faults, grade: Grade::Unknown };
        standing.grade = match standing.problems().next() {
            Some(worst) => Grade::of(worst.first.severity),
            None => {
                let has_assumptions = standing.conditions().len() > 1;
                let of_checks = standing.checks().map(|answer| standing.grade_of(answer));
                let doubts = of_checks.chain((has_gap || has_assumptions).then_some(Grade::Unknown));
                doubts.filter(|grade| *grade < Grade::Good).fold(standing.grade_of_verdict(), Grade::min)
            }
        };
        standing
    }

    pub(super) fn verdict(&self) -> ClusterVerdict {
        self.cluster.formation.as_ref().map_or(ClusterVerdict::Unknown, |formation| formation.verdict)
    }

    pub(super) fn forecast(&self) -> Option<&'s Forecast> {
        self.cluster.forecast.as_ref()
    }

    pub(super) fn fate(&self) -> Option<ClusterFate> {
        self.forecast().map(|forecast| forecast.fate)
    }

    /// All that must be true for its verdict. That names the first, and each other one gets a row.
    pub(super) fn conditions(&self) -> Vec<&'static str> {
        let Some(forecast) = self.forecast() else { return Vec::new() };
        let mut conditions = forecast.conditions.clone();
        let is_good_news = matches!(forecast.fate, ClusterFate::Forms | ClusterFate::NeedsImage);
        if is_good_news && self.problems().any(|fault| fault.first.code == Code::KL642) {
            conditions.insert(0, "the Kafka download is fixed");
        }
        conditions
    }

    /// Test data only has hints, unless the user's settings raise them.
    pub(super) fn is_test_data(&self) -> bool {
        self.cluster.is_test_data && self.problems().next().is_none()
    }

    /// The mark of the verdict if no error or warning is printed.
    fn grade_of_verdict(&self) -> Grade {
        match self.verdict() {
            ClusterVerdict::Unknown if self.fate() == Some(ClusterFate::ZooKeeper) => Grade::Skipped,
            ClusterVerdict::Unknown => Grade::Unknown,
            ClusterVerdict::Forms => Grade::Good,
            _ => Grade::Note,
        }
    }

    pub(super) fn grade_of(&self, answer: &Answer) -> Grade {
        match answer.status {
            Status::Holds => Grade::Good,
            Status::Unknown => Grade::Unknown,
            Status::Broken if self.follows_from_other_check(answer) => Grade::Unknown,
            Status::Broken => {
                let breaks_it = |one: &Diagnostic| answer.rules.contains(&one.code);
                let printed = self.faults.iter().find(|fault| fault.first.with_notes().any(breaks_it));
                printed.map_or(Grade::Note, |fault| Grade::of(fault.first.severity))
            }
            _ => Grade::Skipped,
        }
    }

    /// Why a cluster with the mark [`Grade::Note`] has no error or warning.
    pub(super) fn why_unprinted(&self) -> UnprintedReason {
        let broken =
            self.checks().filter(|answer| answer.status == Status::Broken).flat_map(|answer| &answer.rules);
        let mut rules = self.obstacles().iter().map(|obstacle| &obstacle.code).chain(broken);
        if rules.any(|rule| self.finding_of(&[*rule]).is_some()) {
            UnprintedReason::Hint
        } else {
            UnprintedReason::Ignored
        }
    }

    /// Its answers. With ZooKeeper there is no quorum, so nothing about one can be missing.
    pub(super) fn checks(&self) -> impl Iterator<Item = &'s Answer> + use<'s> {
        let has_quorum = self.forecast().is_none_or(|forecast| !forecast.uses_zookeeper);
        self.cluster.answers.iter().filter(move |answer| {
            let is_for_brokers = matches!(answer.check, FoundingCheck::NodeIds | FoundingCheck::MessageSizes);
            has_quorum || is_for_brokers || answer.status != Status::Unknown
        })
    }

    /// Does it lack so much that none of the six checks could run?
    pub(super) fn is_unchecked(&self) -> bool {
        self.fate() == Some(ClusterFate::Unknown) && !self.has_any_result()
    }

    /// Has one of the six checks passed or failed?
    pub(super) fn has_any_result(&self) -> bool {
        self.checks().any(|answer| matches!(answer.status, Status::Holds | Status::Broken))
    }

    /// A check that has passed only has a place if it needs the saved file of a running node.
    pub(super) fn rests_on_saved_files(&self) -> bool {
        self.checks().any(|answer| {
            matches!(answer.status, Status::Holds | Status::NotApplicable) && answer.span.is_some()
        })
    }

    /// Its errors and warnings.
    pub(super) fn problems(&self) -> impl Iterator<Item = &'s FindingGroup<'s>> + use<'s> {
        self.faults.iter().take_while(|fault| fault.first.severity > Severity::Info)
    }

    pub(super) fn obstacles(&self) -> &'s [Obstacle] {
        self.cluster.formation.as_ref().map_or(&[], |formation| &formation.obstacles)
    }

    /// Does it only fail because of a slip that another row reports? Node ids depend on no other setting.
    pub(super) fn follows_from_other_check(&self, answer: &Answer) -> bool {
        let is_own = |finding: &Diagnostic| answer.rules.contains(&finding.code);
        let has_row =
            |code| self.checks().any(|other| other.status == Status::Broken && other.rules.contains(&code));

        let leaders = self.problems().map(|fault| fault.first);
        let mut causes = leaders.filter(|leader| leader.with_notes().any(is_own)).peekable();
        answer.status == Status::Broken
            && answer.check != FoundingCheck::NodeIds
            && causes.peek().is_some()
            && causes.all(|cause| !is_own(cause) && has_row(cause.code))
    }

    /// Do all findings of this rule follow from a slip that another rule reports?
    pub(super) fn is_only_a_note(&self, rule: Code) -> bool {
        self.problems().all(|fault| fault.first.code != rule)
            && self.problems().flat_map(|fault| fault.first.with_notes()).any(|one| one.code == rule)
    }

    /// The worst finding of one of these rules, which may be the note of another. `None` if the user hides them.
    pub(super) fn finding_of(&self, rules: &[Code]) -> Option<&'s Diagnostic> {
        let mut all = self.faults.iter().flat_map(|fault| fault.first.with_notes());
        all.find(|finding| rules.contains(&finding.code))
    }
}
