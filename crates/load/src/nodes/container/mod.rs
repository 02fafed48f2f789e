//! Works out what each container runs: a Kafka node, a client, a known program or one of Kafka's tools.

mod arguments;
mod claims;
mod client;
mod config_file;
mod config_folder;
mod entrypoint;
mod environment;
mod files;
mod guards;
mod invisible;
mod names;
mod neighbour;
mod neighbour_files;
mod node;
mod node_image;
mod own_cluster_ids;
mod own_start;
mod preparation;
mod process;
mod program;
mod purpose;
mod run;
mod script_variables;
mod shared_ids;
mod start_file;
mod start_input;
mod stray_template;
mod tools;
mod unread;
mod vendor_scripts;
mod view;

use std::sync::Arc;

use crate::shared::prelude::*;
use kraftlint_model::{DeploymentRef, Instance, ProcessPhase, PropertyFile};
use kraftlint_reading::compose::ComposeProblem;
use names::{ContainerNamer, NamingPaths};
use process::ContainerReader;
pub(crate) use process::ContainerResults;

/// Adds what the containers run to the model, skipping the deployments before index `first_deployment`.
///
/// Also adds the embedded property files of the new nodes, and makes an id unknown if several nodes share it in a rewritten file.
pub(crate) fn read(reader: &mut Reader<'_>, model: &mut Model, first_deployment: usize) -> ContainerResults {
    let mut deployments = std::mem::take(&mut model.deployments);
    let first_node = model.nodes.next();

    // Most deployments have at least one node and one client.
    model.nodes.reserve(deployments.len() - first_deployment);
    model.clients.reserve(deployments.len() - first_deployment);
    let process_count =
        deployments.iter().skip(first_deployment).map(|deployment| deployment.processes.len()).sum();
    let mut namer = ContainerNamer::with_capacity(process_count);

    let mut containers = ContainerReader::new(reader, model);
    for deployment_ref in deployments.refs().skip(first_deployment) {
        if let Some(deployment) = deployments.get_mut(deployment_ref) {
            read_deployment(&mut containers, &mut namer, deployment_ref, deployment);
        }
    }
    let results = containers.results;
    model.deployments = deployments;

    shared_ids::forget_shared_identities(reader, &mut model.nodes);
    model.property_files.extend(inline_property_files(model.nodes.since(first_node)));
    results
}

/// The first pod of a workload with numbered pods, such as a StatefulSet.
struct FirstPod {
    instance: Arc<Instance>,
    workload_name: String,
}

/// Adds the nodes and clients of one deployment to the model. Pods that an operator creates are skipped.
fn read_deployment(
    containers: &mut ContainerReader<'_, '_>,
    namer: &mut ContainerNamer,
    deployment_ref: DeploymentRef,
    deployment: &mut Deployment,
) {
    let first_node = containers.model.nodes.next();
    let paths = NamingPaths::new(containers.reader, containers.model, deployment_ref, deployment);
    containers.is_deployment_complete = !deployment.problems.iter().any(may_hide_part_of_service);
    containers.claims = claims::decide(containers.reader, deployment);

    let mut first_pod: Option<FirstPod> = None;
    for index in 0..deployment.processes.len() {
        let Some(process) = deployment.processes.get(index) else { continue };
        if process.is_created_by_operator {
            continue;
        }

        let process_ref = ProcessRef { deployment: deployment_ref, process: index };
        let is_main = process.phase == ProcessPhase::Main;
        if is_main
            && let Some(first) = &first_pod
            && first.instance.is_sibling_of(&process.instance)
        {
            containers.read_further_pod(deployment, process_ref, &first.workload_name);
            continue;
        }

        let name = namer.assign_name(&paths, process);
        if is_main && process.instance.ordinal.is_some() {
            first_pod =
                Some(FirstPod { instance: Arc::clone(&process.instance), workload_name: name.clone() });
        }
        containers.read_container(deployment, process_ref, name);
    }

    client::drop_unlikely_clients(
        &mut containers.clients,
        deployment,
        containers.model.nodes.since(first_node),
    );
    containers.model.clients.extend(containers.clients.drain(..).map(|candidate| candidate.client));
}

/// Returns the nodes' property files that are embedded in other files, such as ConfigMaps. A file that several nodes mount is
/// returned once.
fn inline_property_files(nodes: &[Node]) -> impl Iterator<Item = PropertyFile> {
    let mut first_keys = HashSet::default();
    nodes.iter().filter_map(move |node| {
        let properties = node.inline_file.as_ref()?;
        let first_key = properties.properties.first()?.key.span();
        let is_new = first_keys.insert(first_key);
        is_new.then(|| PropertyFile::of_node(first_key.file, Arc::clone(properties), node.node_ref))
    })
}

/// Returns `true` if, because of `problem`, a service may lack more than just variables.
fn may_hide_part_of_service(problem: &ComposeProblem) -> bool {
    match problem {
        ComposeProblem::MissingReference { referring_key, .. } => *referring_key != "env_file",
        ComposeProblem::Syntax { .. }
        | ComposeProblem::NotUtf8 { .. }
        | ComposeProblem::DuplicateKey { .. }
        | ComposeProblem::Unreadable { .. } => true,
        ComposeProblem::UnreadInput(gap) => !gap.only_hides_variables(),
        _ => false,
    }
}
