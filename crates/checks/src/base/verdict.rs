//! What becomes of a cluster when its files are deployed.

use crate::base::diagnostic::{Code, Severity};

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
}

/// Whether the nodes of a cluster start and find each other, and what keeps them from it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Formation {
    /// The verdict.
    pub verdict: ClusterVerdict,
    /// The verdict in fewer categories.
    pub forms: Forms,
    /// The same in one sentence, with the reason.
    pub summary: String,
    /// The number of voters, if it is known.
    pub voters: Option<usize>,
    /// Errors first. They include those that the user ignores.
    pub obstacles: Vec<Obstacle>,
}

/// Does a cluster form?
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Forms {
    /// All nodes join. If there are obstacles, writes or consumer groups fail.
    Yes,
    /// At least one node stays out. The others may form a cluster.
    NotFully,
    /// It gets no quorum, or no broker.
    No,
    /// It depends on who leads or on a warning, or the files do not show enough.
    Unknown,
}

impl Forms {
    /// The name used in JSON.
    pub fn name(self) -> &'static str {
        match self {
            Forms::Yes => "yes",
            Forms::NotFully => "not-fully",
            Forms::No => "no",
            Forms::Unknown => "unknown",
        }
    }
}

/// The findings of one rule that keep nodes from starting, from joining or from serving clients.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Obstacle {
    /// The rule.
    pub code: Code,
    /// An error is certain, a warning is not.
    pub severity: Severity,
    /// The nodes that are at fault.
    pub nodes: Vec<String>,
}

impl Obstacle {
    /// What its rule finds, as a noun phrase: `a wrong node id`.
    #[doc(hidden)]
    pub fn fault(&self) -> &'static str {
        self.code.meta().fault
    }
}
