//! The steps for nodes that may be down before a rolling restart begins.
//!
//! While one is down, no wait for the replicas ends, and restarting another voter may take the majority away. The
//! earlier files may never have been deployed, so these steps come on top of the usual ones.

use super::Instructions;
use crate::base::changes::transition::{Action, Step};
use crate::base::diagnostic::Code::*;
use crate::base::prelude::*;
use model::change::NodeChange;

/// If a comment accepts one of these, the change may undo what keeps a node from starting.
const MAY_UNDO: [Code; 5] = [KL950, KL951, KL952, KL953, KL975];

impl Instructions<'_> {
    /// For containers and hosts.
    pub(super) fn start_down_nodes(&self, steps: &[Step<'_>]) -> Vec<String> {
        let start = Step { action: Action::Start, nodes: self.down_nodes(steps) };
        let first_restart = steps.iter().find(|step| step.action == Action::Restart);
        let is_first_anyway = first_restart.is_some_and(|first| start.latest().eq(first.latest()));
        if start.nodes.is_empty() || is_first_anyway || !self.are_by_hand(steps) {
            return Vec::new();
        }

        let commands = self.for_machines(&start);
        let names = join_nodes(start.latest());
        let lead = match start.nodes.len() {
            1 => format!("{names} may be down. If so, first start it as follows, and skip its update below."),
            _ => format!(
                "{names} may be down. If so, start them as follows before you wait for any, and skip their \
                 updates below. Leave out a node that runs."
            ),
        };
        self.about_compose(&start).into_iter().chain([lead]).chain(commands).collect()
    }

    /// For pods; see "Forced rollback" on kubernetes.io/docs/concepts/workloads/controllers/statefulset.
    pub(super) fn delete_down_pods(&self, steps: &[Step<'_>]) -> Option<String> {
        let mut nodes = Vec::from_iter(self.down_nodes(steps).into_iter().filter_map(|node| node.after));
        nodes.retain(|new| self.after.model.pod(new).is_some_and(|pod| pod.kind == "StatefulSet"));
        (!nodes.is_empty()).then(|| {
            format!(
                "{} may be down, and a StatefulSet may not replace a pod that is not ready. Before you wait for any \
                 pod, delete all that are down, once their workloads have this change.",
                join_nodes(&nodes)
            )
        })
    }

    fn down_nodes<'m>(&self, steps: &[Step<'m>]) -> Vec<NodeChange<'m>> {
        let undos = self.after.accepted.iter().filter(|finding| MAY_UNDO.contains(&finding.code));
        let undone: HashSet<&String> = undos.flat_map(|finding| &finding.nodes).collect();

        let restarts = steps.iter().filter(|step| step.action == Action::Restart);
        let mut nodes = Vec::from_iter(restarts.flat_map(|step| &step.nodes).copied());
        nodes.retain(|node| {
            node.before.is_some_and(|old| self.before.health.fails(&old.name))
                || node.after.is_some_and(|new| undone.contains(&new.name))
        });
        nodes
    }
}
