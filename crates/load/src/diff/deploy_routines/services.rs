//! The Compose services and Kubernetes jobs that delete a topic. Applying the files runs them.

use super::nodes::AffectedNodes;
use super::step::StepEffect;
use super::topics::{self, is_scratch_topic};
use super::variables::partly_known;
use crate::shared::prelude::*;
use crate::shared::shell::routines::RoutinePurpose;
use kraftlint_model::ResolvedHost;
use kraftlint_model::scripts::deploy_routines::{DataRemoval, DeployRoutine, RemovedData};

/// Each such container, as a deploy of the node that it connects to.
pub(super) fn deleting_topics(sources: &Sources, model: &Model) -> Vec<(NodeRef, DeployRoutine)> {
    let mut found = Vec::new();
    for (at, process) in model.processes() {
        let workload = process.workload();
        let is_test = RoutinePurpose::of(workload.name.as_str()) == Some(RoutinePurpose::Test);
        if is_test || workload.is_template || !workload.profiles.is_empty() {
            continue;
        }

        let (effects, places): (Vec<_>, Vec<_>) =
            topic_commands(sources, model, at, process).into_iter().unzip();
        let mut by_node: HashMap<NodeRef, Vec<DataRemoval>> = HashMap::default();
        let routine = || format!("{} {}", sources.name(process.file), process.name);
        for (effect, place) in effects.iter().zip(places) {
            let StepEffect::DeleteTopic(name, nodes) = effect else { continue };
            for node in nodes.iter().filter(|_| !is_scratch_topic(name, effects.iter())) {
                let removal = DataRemoval {
                    place,
                    routine: routine(),
                    reset_call: None,
                    is_guess: false,
                    data: RemovedData::Topic(name.text.clone()),
                    branch: None,
                };
                by_node.entry(*node).or_default().push(removal);
            }
        }
        for (node, removals) in by_node {
            found.push((
                node,
                DeployRoutine { routine: routine(), is_trial: false, starts: Vec::new(), removals },
            ));
        }
    }
    found
}

/// The commands that create a topic, and those that always delete one.
fn topic_commands(
    sources: &Sources,
    model: &Model,
    at: ProcessRef,
    process: &Process,
) -> Vec<(StepEffect, Span)> {
    let mut found = Vec::new();
    for command in &process.started().whole.script.commands {
        if let Some(creation) = topics::creation(sources, command) {
            found.push((creation, command.span));
        } else if let Some(deleted) = script::delete_topic(command)
            && script::branches_of(command).is_empty()
        {
            let nodes = reached_from(model, at, &deleted.bootstrap);
            found.push((
                StepEffect::DeleteTopic(partly_known(sources, deleted.name.slice()), nodes),
                deleted.option.text.slice().span(),
            ));
        }
    }
    found
}

fn reached_from(model: &Model, from: ProcessRef, servers: &Text) -> AffectedNodes {
    let first = servers.as_str().split(',').next().unwrap_or_default();
    match model.resolve_from(Some(from), address::host_of(first)) {
        ResolvedHost::Own => model.node_of(from).map(|node| node.at).into_iter().collect(),
        ResolvedHost::Node(node) => [node.at].into(),
        ResolvedHost::Outside(host) if host.contains('.') => model.claimed(&host).into(),
        _ => AffectedNodes::default(),
    }
}
