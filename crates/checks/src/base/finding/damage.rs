//! What one finding does to its cluster, where that depends on the case.

use crate::base::diagnostic::rule_properties::ClusterHarm;
use kraftlint_model::NodeRef;

#[derive(Debug, Clone)]
pub(crate) enum ClusterDamage {
    /// As if its page said so.
    Like(ClusterHarm),
    /// These nodes do not run, whichever the finding names.
    Stops(Vec<NodeRef>),
    /// The server turns the caller away for its protocol or its login.
    Refuses { caller: NodeRef, server: NodeRef },
    /// The two call the controller listener by different names.
    Misnames { caller: NodeRef, server: NodeRef },
    /// The nodes join, but this goes wrong.
    Unusable(&'static str),
    /// The same, unless a client can turn to a broker that the finding does not name.
    UnusableIfOnAll(&'static str),
}

impl ClusterDamage {
    /// Does it hold for a model with other nodes, too?
    pub(crate) fn names_no_node(&self) -> bool {
        matches!(
            self,
            ClusterDamage::Like(_) | ClusterDamage::Unusable(_) | ClusterDamage::UnusableIfOnAll(_)
        )
    }
}

impl From<ClusterHarm> for ClusterDamage {
    fn from(harm: ClusterHarm) -> ClusterDamage {
        ClusterDamage::Like(harm)
    }
}
