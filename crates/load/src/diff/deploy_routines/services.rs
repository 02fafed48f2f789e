//! Finds the Compose services and Kubernetes jobs that delete messages. They count as deploys, because applying the files runs them.

use super::deployments::is_test_or_reset_name;
use super::nodes::AffectedNodes;
use super::step::{LocatedEffect, StepEffect};
use super::topics;
use crate::shared::prelude::*;
use crate::shared::shell::routines::{RoutinePurpose, is_deployment_name};
use kraftlint_model::ResolvedHost;
use kraftlint_model::scripts::deploy_routines::{DataRemoval, DeployRoutine};

/// Returns each container that deletes messages, as a deploy of the node that it connects to.
///
/// Tests and templates are skipped, and so are resets that only start on request, with a profile.
pub(super) fn deploys_that_delete_messages(
    sources: &Sources,
    model: &Model,
) -> Vec<(NodeRef, DeployRoutine)> {
    let mut deploys = Vec::new();
    for (process_ref, process) in model.processes() {
        let workload = process.workload();
        let is_test = RoutinePurpose::from_name(workload.name.as_str()) == Some(RoutinePurpose::Test)
            && !is_deployment_name(workload.name.as_str());
        let is_requested_reset = workload.profiles.iter().any(|profile| {
            is_test_or_reset_name(profile.as_str()) || is_test_or_reset_name(workload.name.as_str())
        });
        if is_test || is_requested_reset || workload.is_template {
            continue;
        }

        let mut effects = Vec::new();
        for command in &process.started().unfiltered.script.commands {
            let own = topics::effects(sources, command, |servers| {
                nodes_at_first_server(model, process_ref, servers)
            });
            let always_runs = script::branches_of(command).is_empty();
            effects.extend(own.into_iter().filter(|(effect, _)| always_runs || !effect.deletes_data()));
        }
        for (node, removals) in removals_by_node(sources, process, &effects) {
            let routine = routine_key(sources, process);
            deploys
                .push((node, DeployRoutine { routine, is_deployment: true, starts: Vec::new(), removals }));
        }
    }
    deploys
}

/// Groups the deletions among a container's `effects` by node. Topics that it has produced to are left out.
fn removals_by_node(
    sources: &Sources,
    process: &Process,
    effects: &[LocatedEffect],
) -> HashMap<NodeRef, Vec<DataRemoval>> {
    let mut removals: HashMap<NodeRef, Vec<DataRemoval>> = HashMap::default();
    for (effect, place) in effects {
        let StepEffect::DeleteMessages(deletion) = effect else { continue };
        let follows_creation = |needs_producer| {
            topics::follows_creation(deletion, needs_producer, effects.iter().map(|(effect, _)| effect))
        };
        if deletion.nodes.is_empty() || follows_creation(true) {
            continue;
        }

        for node in deletion.nodes.iter() {
            removals.entry(*node).or_default().push(DataRemoval {
                place: *place,
                routine: routine_key(sources, process),
                reset_call: None,
                is_guess: false,
                follows_creation: follows_creation(false),
                data: deletion.data.clone(),
                branch: None,
            });
        }
    }
    removals
}

/// Returns the key that identifies a container in both revisions.
fn routine_key(sources: &Sources, process: &Process) -> String {
    format!("{} {}", sources.name(process.file), process.name)
}

/// Returns the nodes that `client` reaches at the first of its bootstrap `servers`.
fn nodes_at_first_server(model: &Model, client: ProcessRef, servers: &Text) -> AffectedNodes {
    let first_server = servers.as_str().split(',').next().unwrap_or_default();
    match model.resolve_from(Some(client), address::host_of(first_server)) {
        ResolvedHost::OwnStack => model.node_of(client).map(|node| node.node_ref).into_iter().collect(),
        ResolvedHost::Node(node) => [node.node_ref].into(),
        // Outside the deployment, only a name with a dot, such as `kafka.example.com`, is matched against the nodes.
        ResolvedHost::Outside(host) if host.contains('.') => model.nodes_claiming(&host).into(),
        _ => AffectedNodes::default(),
    }
}
