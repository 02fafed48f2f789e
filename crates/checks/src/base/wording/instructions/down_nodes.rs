//! The steps for nodes that may not serve when a rolling restart begins.
//!
//! While one does not serve, no wait for the replicas ends, and restarting another voter may take the majority away.
//! The earlier files may never have been deployed, so the steps start with a check, and come on top of the usual ones.

use super::Instructions;
use crate::base::changes::order::{DownNodes, Order};
use crate::base::changes::transition::{Action, Step, Transition};
use crate::base::platform::rolling::is_erased_by_restart;
use crate::base::prelude::*;
use crate::base::wording::form::Form;
use crate::base::wording::kafka_steps::{
    lacks_quorum_tool, list_lags, list_under_replicated, tools_among, wait_for_lag, wait_for_replicas,
};

const START_OTHERS: &str = "If another node is not running, start it too.";
const WITHOUT_ANSWER: &str = "If that broker does not answer, ask another. If none does, no node serves.";

/// The lines that a plan gets for nodes that may not serve.
#[derive(Default)]
pub(super) struct DownNodeLines {
    /// Before any node is stopped or started.
    pub(super) first: Vec<String>,
    /// Before the usual restarts, but after new controllers have started: the quorum may need them.
    pub(super) before_restarts: Vec<String>,
    /// After the usual steps.
    pub(super) last: Option<String>,
}

impl Instructions<'_> {
    /// For containers and hosts.
    pub(super) fn for_down_machines<'m>(&self, cluster: Transition<'m>, steps: &[Step<'m>]) -> DownNodeLines {
        let Some((down, update)) = self.update_of_down_nodes(steps) else { return DownNodeLines::default() };
        if update.latest().any(|new| Form::in_revision(cluster.model, new) == Form::Workflow) {
            return DownNodeLines::default();
        }
        let start_others = (cluster.pairs().count() > update.nodes.len()).then(|| START_OTHERS.to_owned());
        // A single restart has no wait.
        if steps.iter().filter(|step| step.action == Action::Restart).count() == 1 {
            return DownNodeLines { last: start_others, ..DownNodeLines::default() };
        }

        let mut first = Vec::from_iter(self.about_compose(&update));
        first.extend(see_who_serves(cluster, down, &update));
        first.extend(save_first(cluster, &update));
        first.push(format!("{} {}", introduce_update(&update), self.commands_for_all(&update)));
        first.extend(start_others);
        DownNodeLines { first, before_restarts: wait_until_all_serve(cluster), last: None }
    }

    /// For pods; see "Forced rollback" on kubernetes.io/docs/concepts/workloads/controllers/statefulset.
    pub(super) fn for_down_pods<'m>(
        &self,
        cluster: Transition<'m>,
        steps: &[Step<'m>],
        is_one_command: bool,
    ) -> DownNodeLines {
        let Some((down, update)) = self.update_of_down_nodes(steps) else { return DownNodeLines::default() };
        let has_set =
            update.latest().any(|new| cluster.model.pod(new).is_some_and(|pod| pod.kind == "StatefulSet"));

        let mut before_restarts = Vec::new();
        if !is_one_command {
            before_restarts.push(
                "Before you wait for any pod, give this change to the workloads of all that did not serve.",
            );
        }
        if has_set {
            before_restarts.push(
                "A StatefulSet may not replace a pod that is not ready. Before you wait for any pod, delete all that \
                 did not serve.",
            );
        }
        if before_restarts.is_empty() {
            return DownNodeLines::default();
        }
        let before_restarts = before_restarts.into_iter().map(str::to_owned).collect();
        let mut first = see_who_serves(cluster, down, &update);
        first.extend(save_first(cluster, &update));
        DownNodeLines { first, before_restarts, last: None }
    }

    /// Whether one of the nodes that restart may not serve.
    pub fn has_down_nodes(&self, steps: &[Step<'_>]) -> bool {
        self.update_of_down_nodes(steps).is_some()
    }

    /// One step for all restarts of nodes that may not serve. `None` if there are none.
    fn update_of_down_nodes<'m>(&self, steps: &[Step<'m>]) -> Option<(&DownNodes, Step<'m>)> {
        let Order::DownNodesFirst(down) = self.order else { return None };
        let restarts = steps.iter().filter(|step| step.action == Action::Restart);
        let mut nodes = Vec::from_iter(restarts.flat_map(|step| &step.nodes).copied());
        nodes.retain(|node| node.after.is_some_and(|new| down.all.contains(&new.at)));
        (!nodes.is_empty()).then_some((down, Step { action: Action::Restart, nodes }))
    }
}

fn see_who_serves(cluster: Transition<'_>, down: &DownNodes, update: &Step<'_>) -> Vec<String> {
    let lead = format!("With the old files, {} might not serve.", join_nodes(update.latest()));
    let Some(tools) = tools_for_check(cluster, down) else { return vec![lead] };

    let mut lines = vec![match has_lags(cluster) {
        true => format!(
            "{lead} {} A node serves if it is listed with a Lag of 0, which may take a few tries. {WITHOUT_ANSWER}",
            list_lags(&tools, "To check that,")
        ),
        false => format!("{lead} A node serves if its log shows that it has started, and it still runs."),
    }];

    // A broker that the others cannot reach stays alone in the Isr of the partitions that it leads.
    let suspects = Vec::from_iter(update.latest().filter(|new| down.without_replication.contains(&new.at)));
    let who = match suspects.as_slice() {
        [] => return lines,
        [only] => only.to_string(),
        several => format!("one of {}", join_nodes(several)),
    };
    lines.push(format!(
        "{} If {who} is alone in the Isr of a listed partition, or is a replica that the Isr lacks, it does not serve \
         either.",
        list_under_replicated(&tools, "Also")
    ));
    lines
}

/// A node that does not serve may still have the only copy of a partition.
fn save_first(cluster: Transition<'_>, update: &Step<'_>) -> Option<String> {
    let earlier = update.nodes.iter().filter_map(|node| node.before);
    let erased = Vec::from_iter(earlier.filter(|old| is_erased_by_restart(&cluster.before.model, old)));
    (!erased.is_empty()).then(|| {
        format!(
            "An update deletes the data of {}. If you need it, first save it as `kraftlint explain KL974` shows.",
            join_nodes(&erased)
        )
    })
}

/// Those of a broker that should answer. Any other can only answer if it already runs with the later files.
fn tools_for_check(cluster: Transition<'_>, down: &DownNodes) -> Option<Tools> {
    let healthy =
        cluster.pairs().filter(|pair| pair.old.serves_clients() && !down.all.contains(&pair.new.at));
    tools_among(&cluster.before.model, healthy.map(|pair| pair.old))
        .or_else(|| tools_among(cluster.model, cluster.pairs().map(|pair| pair.new)))
}

fn has_lags(cluster: Transition<'_>) -> bool {
    cluster.earlier().all(Node::is_kraft) && !lacks_quorum_tool(cluster)
}

fn introduce_update(update: &Step<'_>) -> String {
    match Vec::from_iter(update.latest()).as_slice() {
        [only] => format!("If {only} does not serve, update it now, and skip its update further down."),
        _ => "Update all that do not serve now, without waiting for any, and skip their updates further down. Leave \
              out each node that serves."
            .to_owned(),
    }
}

fn wait_until_all_serve(cluster: Transition<'_>) -> Vec<String> {
    let Some(tools) = tools_among(cluster.model, cluster.pairs().map(|pair| pair.new)) else {
        return Vec::new();
    };
    let mut lines = Vec::new();
    let mut lead = "Wait until the nodes have started, and";
    if has_lags(cluster) {
        lines.push(wait_for_lag(&tools, lead, "each node that you have just updated"));
        lead = "After that,";
    }
    if cluster.later().any(Node::serves_clients) {
        lines.push(wait_for_replicas(&tools, lead));
    }
    lines
}
