//! Compose projects that are variants of one stack. Only one of them runs at a time, so they share no host names.

use crate::node::Node;
use crate::quorum;
use crate::table::DeploymentRef;
use crate::tables::Model;
use reading::hash::HashMap;

/// How many projects with one name are compared. Any further ones count as variants too.
pub(super) const MOST_VARIANTS: usize = 64;

impl Model {
    /// Whether `other`, which has a service called `host`, is a variant of `project`.
    pub(super) fn is_variant(&self, project: DeploymentRef, other: DeploymentRef, host: &str) -> bool {
        if other == project || self.deployments.get(other).is_none_or(|other| other.is_kubernetes()) {
            return false;
        }

        let by_id: HashMap<i32, &Node> =
            self.nodes_of(project).filter_map(|node| Some((node.id()?, node))).collect();
        let mut repeated_services = 0;
        for theirs in self.nodes_of(other) {
            let Some(ours) = theirs.id().and_then(|id| by_id.get(&id)) else { continue };
            let is_repeated = self.service_name(ours) == self.service_name(theirs);
            repeated_services += usize::from(is_repeated);

            // The files of two machines may repeat one node by mistake, but then they lack voters.
            let is_renamed = self.claims(ours, host) && self.service_name(theirs) == Some(host);
            let is_rival = (is_repeated || is_renamed)
                && ours.folder == theirs.folder
                && self.has_all_voters(project, ours);
            if is_rival || repeated_services > 1 {
                return true;
            }
        }
        false
    }

    fn service_name(&self, node: &Node) -> Option<&str> {
        self.process_of(node).map(|process| process.name.as_str())
    }

    fn has_all_voters(&self, project: DeploymentRef, node: &Node) -> bool {
        let controllers = self.nodes_of(project).filter(|node| quorum::is_meant_as_controller(node)).count();
        quorum::addresses(node).is_some_and(|voters| voters.len() <= controllers)
    }
}
