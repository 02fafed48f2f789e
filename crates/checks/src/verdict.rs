//! What becomes of a cluster when its files are deployed.

use crate::report::{Formation, Forms};

/// The verdict on a cluster, the worst first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ClusterVerdict {
    /// It has no leader, no broker, or several quorums.
    Fails,
    /// There is a leader and a broker, but a node stays out.
    Partly,
    /// All nodes join, but writes or consumer groups fail.
    Unusable,
    /// It depends on who leads or on a warning, or it runs for now despite a broken check.
    AtRisk,
    /// The files do not show a step.
    Unknown,
    /// Every step is shown, apart from the named conditions.
    Forms,
}

impl ClusterVerdict {
    /// The name used in JSON.
    pub fn name(self) -> &'static str {
        match self {
            ClusterVerdict::Fails => "fails",
            ClusterVerdict::Partly => "partly",
            ClusterVerdict::Unusable => "unusable",
            ClusterVerdict::AtRisk => "at-risk",
            ClusterVerdict::Unknown => "unknown",
            ClusterVerdict::Forms => "forms",
        }
    }

    pub(crate) fn forms(self) -> Forms {
        match self {
            ClusterVerdict::Fails => Forms::No,
            ClusterVerdict::Partly => Forms::NotFully,
            ClusterVerdict::AtRisk | ClusterVerdict::Unknown => Forms::Unknown,
            ClusterVerdict::Unusable | ClusterVerdict::Forms => Forms::Yes,
        }
    }

    /// The verdict that `formation` was made from. That type is released, so it cannot gain a field; but of two
    /// verdicts with the same [`Forms`], only one has obstacles.
    pub fn of(formation: &Formation) -> ClusterVerdict {
        match (formation.forms, formation.obstacles.is_empty()) {
            (Forms::No, _) => ClusterVerdict::Fails,
            (Forms::NotFully, _) => ClusterVerdict::Partly,
            (Forms::Yes, false) => ClusterVerdict::Unusable,
            (Forms::Yes, true) => ClusterVerdict::Forms,
            (Forms::Unknown, false) => ClusterVerdict::AtRisk,
            (Forms::Unknown, true) => ClusterVerdict::Unknown,
        }
    }
}
