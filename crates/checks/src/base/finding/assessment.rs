//! How certain a finding is, and how it relates to the other findings.

use super::{Blame, Finding};
use crate::base::diagnostic::{Code, Severity};
use kraftlint_knowledge::kafka::version::VersionSet;
use kraftlint_model::NodeRef;
use kraftlint_reading::source::Span;

/// What the passes listed in `run/passes/assess.rs` conclude about a finding. A rule only sets a field if it knows
/// better than the pass.
#[derive(Debug, Clone, Default)]
pub(crate) struct Assessment {
    /// Whether the finding affects the verdicts on its nodes but is not shown, for example because only unlikely
    /// releases reject the configuration.
    pub(crate) is_unreported: bool,
    /// The Kafka releases that have the problem, if the node may also run others.
    pub(crate) only_in_releases: Option<VersionSet>,
    /// The rules of the findings that cause this one. This finding is not reported if one of those rules is selected.
    pub(crate) hidden_by: Vec<Code>,
    /// Whether this finding never hides another one, whatever `hidden-by` on the rule pages says.
    pub(crate) hides_nothing: bool,
    /// Whether the rule already points at the cause, so that `run/passes/blame/` leaves this finding alone.
    pub(crate) knows_cause: bool,
    /// The wrong values that cause this finding, as `run/passes/blame/` has identified them.
    pub(crate) blame: Option<Box<Blame>>,
    /// Whether the finding depends on the number of brokers.
    pub(crate) depends_on_broker_count: bool,
    /// For KL903, which reports unread input: whether that input does not matter, or the user cannot supply it. The
    /// finding then stays a hint with `--strict`.
    pub(crate) is_tolerated: bool,
    /// Whether the finding depends on a guess, and would otherwise be an error or a warning. It leaves open whether the
    /// cluster forms.
    pub(crate) is_guessed: bool,
    /// Whether the containers have this problem even without the property files that may be unused.
    pub(crate) holds_without_unused_files: bool,
    /// Whether the problem remains if the nodes that were grouped by a guess are separate clusters.
    pub(crate) holds_without_guessed_grouping: bool,
    /// The highest severity of a finding that only exists with the values of an example such as `.env.example`. It
    /// applies once the verdict is known.
    pub(crate) example_ceiling: Option<Severity>,
    /// Whether the finding was added from the run with an example's values, to a report on the files without them.
    pub(crate) needs_example: bool,
    /// Whether the change has made this problem, or the verdict on its cluster, worse. See `run/passes/worsened.rs`.
    pub(crate) is_worsened: bool,
}

impl Finding {
    /// Marks a finding about unread input (KL903) as one that stays a hint with `--strict`.
    pub(crate) fn tolerated_when_strict(mut self) -> Finding {
        self.assessment.is_tolerated = true;
        self
    }

    /// Returns `true` if `--strict` turns this finding into an error.
    pub(crate) fn fails_strict(&self) -> bool {
        self.code == Code::KL903 && !self.assessment.is_tolerated
    }

    /// Keeps this finding from hiding others, whatever `hidden-by` on the rule pages says.
    pub(crate) fn hiding_nothing(mut self) -> Finding {
        self.assessment.hides_nothing = true;
        self
    }

    /// Returns `true` if the finding only follows from another finding, regardless of which rules the user has
    /// selected.
    pub(crate) fn is_consequence(&self) -> bool {
        !self.assessment.hidden_by.is_empty()
    }

    /// Keeps `run/passes/blame/` from changing the label and the advice, whatever the other nodes of the cluster have.
    pub(crate) fn knows_cause(mut self) -> Finding {
        self.assessment.knows_cause = true;
        self
    }

    /// Returns the spans of the mistakes that cause this finding; empty if it has no [`Blame`].
    pub(crate) fn cause_spans(&self) -> &[Span] {
        self.assessment.blame.as_ref().map_or(&[], |blame| &blame.causes)
    }

    /// Returns the nodes that need to be changed: the nodes of the finding's [`Blame`], or else the nodes at fault.
    pub(crate) fn nodes_to_change(&self) -> Vec<NodeRef> {
        self.assessment
            .blame
            .as_ref()
            .map_or_else(|| self.nodes_at_fault().collect(), |blame| blame.nodes.clone())
    }
}
