//! Expands a workload into its pods, and the containers of each pod into processes.

mod container;
mod hidden_settings;

use std::sync::Arc;

use super::ordinals;
use super::services::GroupServices;
use super::workload::{WorkloadObject, is_kafka, is_sidecar};
use crate::platform::copies;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use container::read_container;
use kraftlint_model::{Endpoint, EndpointKind, Instance, Networking, ProcessPhase, Workload};
use kraftlint_reading::budget::over_limit_gap;

/// Whether an autoscaler changes the number of a workload's pods.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Scaling {
    Manual,
    Automatic,
}

/// Returns the processes of each pod of `workload`.
///
/// If the pods exceed the budget, a single instance represents all of them, and this is recorded in `gaps`.
pub(super) fn read_by_pod<'m>(
    workload: &'m WorkloadObject<'m>,
    services: &GroupServices<'m>,
    scaling: Scaling,
    gaps: &mut Vec<InputGap>,
) -> Vec<Vec<Process>> {
    let WorkloadObject { group, object, name, .. } = workload;
    let replicas = replica_count(workload, scaling);
    let mut ordinals = ordinals::instance_ordinals(workload, replicas.as_ref());
    let model_workload = Arc::new(Workload::new(name.clone(), replicas));
    let new_instance = |ordinal| {
        let mut instance = Instance::replica_of(Arc::clone(&model_workload), ordinal);
        add_networking(workload, services, &mut instance);
        Arc::new(instance)
    };

    let bytes_per_pod = || copies::bytes_of_process(&main_process(workload, &new_instance(None)));
    if let Err(limit) = copies::charge_for_copies(group.context.budget, ordinals.len(), bytes_per_pod) {
        let place = object.root.span("spec.replicas").unwrap_or(name.span());
        gaps.push(over_limit_gap(limit, place, "the pods of this StatefulSet were not checked individually"));
        ordinals = vec![None];
    }

    let mut pods = Vec::with_capacity(ordinals.len());
    for instance in ordinals.into_iter().map(new_instance) {
        // The other containers are the same in every pod, so they are only read for the first one.
        if pods.is_empty() {
            pods.push(all_processes(workload, &instance));
        } else {
            pods.push(vec![main_process(workload, &instance)]);
        }
    }
    pods
}

/// Returns `spec.replicas`, or a hole if an overlay may scale the workload or an autoscaler scales a Kafka workload.
fn replica_count(workload: &WorkloadObject<'_>, scaling: Scaling) -> Option<Text> {
    let WorkloadObject { group, object, name, main, .. } = workload;
    let may_be_scaled = group.patching_overlays().any(|overlay| overlay.may_scale(object))
        || (scaling == Scaling::Automatic && is_kafka(group, main));
    if may_be_scaled { Some(Text::hole(name.span())) } else { object.root.text("spec.replicas") }
}

/// Sets the network, the DNS names and the extra hosts of `instance`.
fn add_networking<'m>(workload: &WorkloadObject<'m>, services: &GroupServices<'m>, instance: &mut Instance) {
    let WorkloadObject { object, name, spec, .. } = workload;
    // Services, not the pod, decide which ports are published.
    instance.may_have_more_ports = true;
    if spec.is_true("hostNetwork") {
        instance.networking = Networking::Host(Text::decoded("host", name.span()));
    } else {
        instance.networking = Networking::Flat;
        instance.endpoints = services.endpoints(object, instance);
    }
    instance.endpoints.push(Endpoint { host: name.clone(), kind: EndpointKind::Workload, network: None });

    for alias in spec.items("hostAliases") {
        for host in alias.texts("hostnames") {
            instance.extra_hosts.extend(alias.text("ip").map(|ip| (host, ip)));
        }
    }
}

/// Returns the process of the main container. If it runs Kafka and has no patches, it also gets its `init_containers`.
fn main_process<'m>(workload: &'m WorkloadObject<'m>, instance: &Arc<Instance>) -> Process {
    let WorkloadObject { group, object, name, spec, main, .. } = workload;
    let new_process = |phase| Process::named(name.clone(), object.file(), Arc::clone(instance), phase);

    let mut process = read_container(workload, main, new_process(ProcessPhase::Main));
    if is_kafka(group, main) && !group.has_patches() {
        let init_containers = spec.items("initContainers").iter().filter(|container| !is_sidecar(container));
        process.init_containers = init_containers
            .map(|container| read_container(workload, container, new_process(ProcessPhase::Init)))
            .collect();
    }
    process
}

/// Returns the processes of the main container, of the sidecars, and of the init containers that connect to Kafka.
fn all_processes<'m>(workload: &'m WorkloadObject<'m>, instance: &Arc<Instance>) -> Vec<Process> {
    let WorkloadObject { object, spec, main, .. } = workload;
    let mut processes = Vec::new();
    for container in &workload.containers {
        if std::ptr::eq(*container, *main) {
            processes.push(main_process(workload, instance));
        } else if let Some(name) = distinct_name(workload, container) {
            let sidecar = Process::named(name, object.file(), Arc::clone(instance), ProcessPhase::Sidecar);
            processes.push(read_container(workload, container, sidecar));
        }
    }

    if can_check_init_clients(workload) {
        processes.extend(
            spec.items("initContainers")
                .iter()
                .filter_map(|container| init_client(workload, instance, container)),
        );
    }
    processes
}

/// Returns `true` if the init containers of `workload` can be checked as clients of Kafka.
///
/// They cannot in the pod of a node, if a sidecar may answer on `localhost`, or if a patch may change the address.
fn can_check_init_clients(WorkloadObject { group, object, spec, main, .. }: &WorkloadObject<'_>) -> bool {
    // A Job only uses Kafka's image for its command-line tools.
    let is_node = !object.kind.as_str().ends_with("Job") && is_kafka(group, main);
    !is_node && !spec.items("initContainers").iter().any(is_sidecar) && !group.has_patches()
}

/// Returns the process of an init container if the container itself runs a command with `--bootstrap-server`.
fn init_client<'m>(
    workload: &'m WorkloadObject<'m>,
    instance: &Arc<Instance>,
    container: &'m YamlValue,
) -> Option<Process> {
    // The workload's name is added because many pods have an init container with the same name.
    let container_name = distinct_name(workload, container)?;
    let name = Text::decoded(format!("{}/{container_name}", workload.object.name()), container_name.span());
    let process = Process::named(name, workload.object.file(), Arc::clone(instance), ProcessPhase::Init);
    let process = read_container(workload, container, process);

    let commands = &process.actions().commands;
    // A command with `hosts` runs elsewhere, for example through `ssh`.
    let connects_to_kafka =
        commands.iter().any(|command| command.hosts.is_empty() && command.mentions("--bootstrap-server"));
    connects_to_kafka.then_some(process)
}

/// Returns the name of `container`, unless it equals that of the workload, which the main process already uses.
fn distinct_name(workload: &WorkloadObject<'_>, container: &YamlValue) -> Option<Text> {
    container.text("name").filter(|name| name.as_str() != workload.name.as_str())
}
