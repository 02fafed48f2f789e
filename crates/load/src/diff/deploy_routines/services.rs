//! The Compose services and Kubernetes jobs that delete a topic. Applying the files runs them.

use super::nodes::Nodes;
use super::step::Effect;
use super::topics::{self, is_scratch_topic};
use super::variables::partly_known;
use crate::shared::prelude::*;
use crate::shared::shell::routines::Purpose;
use kraftlint_model::Resolved;
use kraftlint_model::scripts::deploy_routines::{Deploy, Removal, Removed};

/// Each such container, as a deploy of the node that it connects to.
pub(super) fn deleting_topics(sources: &Sources, model: &Model) -> Vec<(NodeRef, Deploy)> {
    let mut found = Vec::new();
    for (at, process) in model.processes() {
        let workload = process.workload();
        let is_test = Purpose::of(workload.name.as_str()) == Some(Purpose::Test);
        if is_test || workload.is_template || !workload.profiles.is_empty() {
            continue;
        }

        let (effects, places): (Vec<_>, Vec<_>) =
            topic_commands(sources, model, at, process).into_iter().unzip();
        let mut by_node: HashMap<NodeRef, Vec<Removal>> = HashMap::default();
        let routine = || format!("{} {}", sources.name(process.file), process.name);
        for (effect, place) in effects.iter().zip(places) {
            let Effect::DeleteTopic(name, nodes) = effect else { continue };
            for node in nodes.iter().filter(|_| !is_scratch_topic(name, effects.iter())) {
                let removal = Removal {
                    place,
                    routine: routine(),
                    reset_call: None,
                    is_guess: false,
                    data: Removed::Topic(name.text.clone()),
                    branch: None,
                };
                by_node.entry(*node).or_default().push(removal);
            }
        }
        for (node, removals) in by_node {
            found.push((node, Deploy { routine: routine(), is_trial: false, starts: Vec::new(), removals }));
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
) -> Vec<(Effect, Span)> {
    let mut found = Vec::new();
    for command in &process.started().whole.script.commands {
        if let Some(creation) = topics::creation(sources, command) {
            found.push((creation, command.span));
        } else if let Some(deleted) = script::delete_topic(command)
            && script::branches_of(command).is_empty()
        {
            let nodes = reached_from(model, at, &deleted.bootstrap);
            found.push((
                Effect::DeleteTopic(partly_known(sources, deleted.name.slice()), nodes),
                deleted.option.text.slice().span(),
            ));
        }
    }
    found
}

fn reached_from(model: &Model, from: ProcessRef, servers: &Text) -> Nodes {
    let first = servers.as_str().split(',').next().unwrap_or_default();
    match model.resolve_from(Some(from), address::host_of(first)) {
        Resolved::Own => model.node_of(from).map(|node| node.at).into_iter().collect(),
        Resolved::Node(node) => [node.at].into(),
        Resolved::Outside(host) if host.contains('.') => model.claimed(&host).into(),
        _ => Nodes::default(),
    }
}
