//! Finds the Compose services and Kubernetes jobs that delete a topic. They count as deploys, because applying the files runs them.

use super::nodes::AffectedNodes;
use super::step::{LocatedEffect, StepEffect};
use super::topics::{creation_effect, is_scratch_topic};
use super::variables::partly_known;
use crate::shared::prelude::*;
use crate::shared::shell::routines::RoutinePurpose;
use kraftlint_model::ResolvedHost;
use kraftlint_model::scripts::deploy_routines::{DataRemoval, DeployRoutine, RemovedData};

/// Returns each container that deletes a topic, as a deploy of the node that it connects to.
///
/// Tests, templates and services with a profile are skipped.
pub(super) fn deploys_that_delete_topics(sources: &Sources, model: &Model) -> Vec<(NodeRef, DeployRoutine)> {
    let mut deploys = Vec::new();
    for (process_ref, process) in model.processes() {
        let workload = process.workload();
        let is_test = RoutinePurpose::from_name(workload.name.as_str()) == Some(RoutinePurpose::Test);
        // A service with a profile only starts on request.
        if is_test || workload.is_template || !workload.profiles.is_empty() {
            continue;
        }

        let effects = topic_effects(sources, model, process_ref, process);
        for (node, removals) in removals_by_node(sources, process, &effects) {
            let routine = routine_key(sources, process);
            deploys.push((node, DeployRoutine { routine, is_trial: false, starts: Vec::new(), removals }));
        }
    }
    deploys
}

/// Returns the effects of the container's commands that create a topic, and of those that delete one outside any branch.
fn topic_effects(
    sources: &Sources,
    model: &Model,
    process_ref: ProcessRef,
    process: &Process,
) -> Vec<LocatedEffect> {
    let mut effects = Vec::new();
    for command in &process.started().unfiltered.script.commands {
        if let Some(creation) = creation_effect(sources, command) {
            effects.push((creation, command.span));
        } else if let Some(deletion) = script::delete_topic(command)
            && script::branches_of(command).is_empty()
        {
            let nodes = nodes_at_first_server(model, process_ref, &deletion.bootstrap);
            let topic = partly_known(sources, deletion.name.slice());
            effects.push((StepEffect::DeleteTopic(topic, nodes), deletion.option.text.slice().span()));
        }
    }
    effects
}

/// Groups the topic deletions among a container's `effects` by node. Topics that the container has created itself are left out.
fn removals_by_node(
    sources: &Sources,
    process: &Process,
    effects: &[LocatedEffect],
) -> HashMap<NodeRef, Vec<DataRemoval>> {
    let mut removals: HashMap<NodeRef, Vec<DataRemoval>> = HashMap::default();
    for (effect, place) in effects {
        let StepEffect::DeleteTopic(topic, nodes) = effect else { continue };
        if nodes.is_empty() || is_scratch_topic(topic, effects.iter().map(|(effect, _)| effect)) {
            continue;
        }

        for node in nodes.iter() {
            removals.entry(*node).or_default().push(DataRemoval {
                place: *place,
                routine: routine_key(sources, process),
                reset_call: None,
                is_guess: false,
                data: RemovedData::Topic(topic.text.clone()),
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
