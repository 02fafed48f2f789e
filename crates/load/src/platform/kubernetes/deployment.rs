//! Turns a group of objects that are applied together into a [`Deployment`].

use std::sync::Arc;

use super::groups::ObjectGroup;
use super::network_policies::PolicyDirection;
use super::processes::Scaling;
use super::services::GroupServices;
use super::workload::{WorkloadObject, is_kafka};
use super::{bad_values, network_policies, operators, ordinals, pods, processes, updates, validation};
use crate::shared::prelude::*;
use kraftlint_knowledge::neighbour;
use kraftlint_model::kubernetes::updates::AdmissionFacts;
use kraftlint_model::uncertainty::doubts::{Doubt, DoubtCause};
use kraftlint_model::{DoubtAspect, KubernetesResources, Platform, ProcessPhase, UnreadDeployment};

/// Returns the deployment for `group`, and the doubts that its overlays raise.
///
/// StatefulSets with too many pods to read one by one are added to `unread`, and those that exceed the budget to `gaps`.
pub(super) fn read<'m>(
    group: &'m ObjectGroup<'m>,
    unread: &mut Vec<UnreadDeployment>,
    gaps: &mut Vec<InputGap>,
) -> (Deployment, Vec<Doubt>) {
    let services = GroupServices::new(group);
    let workloads = relevant_workloads(group);
    let autoscaled_names: HashSet<&str> =
        group.visible.iter().map(|object| object.root.str("spec.scaleTargetRef.name")).collect();
    let mut resources = resources_without_pods(group, &services);
    let mut deployment = Deployment {
        folder: group.folder.to_owned(),
        is_generated: group.generated.is_some(),
        is_fragment: true,
        ..Deployment::default()
    };

    for workload in &workloads {
        let scaling = if autoscaled_names.contains(workload.name.as_str()) {
            Scaling::Automatic
        } else {
            Scaling::Manual
        };
        for pod_processes in processes::read_by_pod(workload, &services, scaling, gaps) {
            // The model refers to a pod's main process by its index among all processes of the deployment.
            let main_offset =
                pod_processes.iter().position(|process| process.phase == ProcessPhase::Main).unwrap_or(0);
            let main_index = deployment.processes.len() + main_offset;
            resources.pods.push(pods::read(workload, &services, &pod_processes, main_index));
            deployment.processes.extend(pod_processes);
        }
        unread.extend(ordinals::check_pod_limit(workload));
        deployment.files.push(workload.object.file());
    }
    deployment.files.dedup();

    if !workloads.is_empty() {
        deployment.unresolved_endpoints = services.unresolved_endpoints(&deployment.processes);
        deployment.namespace = common_namespace(group, &workloads);
    }
    deployment.platform = Platform::Kubernetes(Box::new(resources));
    deployment.admission = Some(Box::new(AdmissionFacts {
        workloads: updates::read(group, &workloads, &services),
        bad_values: bad_values::find(&workloads, &services),
    }));
    (deployment, overlay_doubts(group, &workloads))
}

/// Returns all workloads of a group whose folder mentions Kafka. In other groups, returns only Kafka and related programs, such as a UI.
fn relevant_workloads<'m>(group: &'m ObjectGroup<'m>) -> Vec<WorkloadObject<'m>> {
    let mut workloads =
        Vec::from_iter(group.members.iter().filter_map(|object| WorkloadObject::new(group, object)));
    workloads.retain(|workload| {
        group.mentions_kafka
            || is_kafka(group, workload.main)
            || neighbour::of_image(workload.main.str("image")).is_some()
    });
    workloads
}

/// Reads the Services, policies, invalid objects and other facts that belong to `group` as a whole. `pods` is left empty.
fn resources_without_pods<'m>(group: &ObjectGroup<'m>, services: &GroupServices<'m>) -> KubernetesResources {
    let fields = group.members.iter().flat_map(|object| object.root.walk());
    let machine_ports = fields.filter(|(key, _)| matches!(*key, "nodePort" | "hostPort"));
    KubernetesResources {
        pods: Vec::new(),
        services: services.iter().map(|entry| Arc::clone(&entry.service)).collect(),
        network_policies: network_policies::read(group, PolicyDirection::Ingress),
        egress_policies: network_policies::read(group, PolicyDirection::Egress),
        invalid: validation::invalid_objects(group),
        strimzi: operators::strimzi::read_resources(group),
        machine_ports: machine_ports.filter_map(|(_, port)| port.as_str().parse().ok()).collect(),
        random_values: group.generated.map(|generated| generated.random_values.clone()).unwrap_or_default(),
        is_local: group.context.scripts.deploys_to_local_cluster(group.folder),
    }
}

/// Returns the namespace of all `workloads`, if it is certain and determines which host names their pods can resolve.
fn common_namespace(group: &ObjectGroup<'_>, workloads: &[WorkloadObject<'_>]) -> Option<String> {
    let namespace = group.namespace_of(workloads.first()?.object);
    if namespace.is_empty() || namespace.contains('$') {
        return None;
    }

    // An overlay may move the workloads to another namespace.
    let mut overlay_namespaces = group.overlays.iter().filter_map(|overlay| overlay.namespace.as_ref());
    if overlay_namespaces.any(|overlay_namespace| overlay_namespace != namespace) {
        return None;
    }

    for WorkloadObject { object, spec, .. } in workloads {
        let has_custom_dns = spec.has("dnsConfig") || spec.has("hostAliases");
        if group.namespace_of(object) != namespace || object.is_template || has_custom_dns {
            return None;
        }
    }
    Some(namespace.to_owned())
}

/// Returns a doubt for each overlay that may rename objects, or edit or scale a workload or an operator's resource.
fn overlay_doubts(group: &ObjectGroup<'_>, workloads: &[WorkloadObject<'_>]) -> Vec<Doubt> {
    let mut doubts = Vec::new();
    for overlay in group.patching_overlays() {
        doubts.extend(
            overlay.renaming_entry.map(|key| DoubtCause::Overlay.may_change(DoubtAspect::Names, key)),
        );
        let Some(patch) = overlay.first_change else { continue };

        let operator_resources =
            group.members.iter().copied().filter(|object| operators::kinds::is_operator_resource(object));
        let objects = workloads.iter().map(|workload| workload.object).chain(operator_resources);
        for object in objects.filter(|object| overlay.may_edit(object)) {
            let doubt =
                |aspect| DoubtCause::Overlay.may_change(aspect, patch).with_workload(Some(object.name()));
            doubts.push(doubt(DoubtAspect::Settings));
            if overlay.may_scale(object) {
                doubts.push(doubt(DoubtAspect::Count));
            }
        }
    }
    doubts
}
