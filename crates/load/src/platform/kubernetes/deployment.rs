//! A group of objects as a deployment.

use std::sync::Arc;

use super::groups::ObjectGroup;
use super::network_policies::PolicyDirection;
use super::services::GroupServices;
use super::workload::{WorkloadObject, is_kafka};
use super::{bad_values, network_policies, operators, ordinals, pods, processes, updates, validation};
use crate::shared::prelude::*;
use kraftlint_knowledge::neighbour;
use kraftlint_model::kubernetes::updates::AdmissionFacts;
use kraftlint_model::uncertainty::doubts::{Doubt, DoubtCause};
use kraftlint_model::{DoubtAspect, KubernetesResources, Platform, ProcessPhase, UnreadDeployment};

pub(super) fn read<'m>(
    group: &'m ObjectGroup<'m>,
    unread: &mut Vec<UnreadDeployment>,
    left_out: &mut Vec<InputGap>,
) -> (Deployment, AdmissionFacts, Vec<Doubt>) {
    let services = GroupServices::new(group);
    let mut workloads: Vec<WorkloadObject<'_>> =
        group.own.iter().filter_map(|object| WorkloadObject::of(group, object)).collect();
    let is_known = |workload: &WorkloadObject<'_>| {
        is_kafka(group, workload.main) || neighbour::of_image(workload.main.str("image")).is_some()
    };
    workloads.retain(|workload| group.is_for_kafka || is_known(workload));
    let scaled: HashSet<&str> =
        group.visible.iter().map(|object| object.root.str("spec.scaleTargetRef.name")).collect();
    let machine_ports = group
        .own
        .iter()
        .flat_map(|object| object.root.walk())
        .filter(|(key, _)| matches!(*key, "nodePort" | "hostPort"));
    let mut resources = KubernetesResources {
        pods: Vec::new(),
        services: services.iter().map(|(_, service)| Arc::clone(service)).collect(),
        network_policies: network_policies::of(group, PolicyDirection::Ingress),
        egress_policies: network_policies::of(group, PolicyDirection::Egress),
        invalid: validation::invalid_objects(group),
        strimzi: operators::strimzi::read(group),
        machine_ports: machine_ports.filter_map(|(_, port)| port.as_str().parse().ok()).collect(),
        redrawn: group.made.map(|made| made.redrawn.clone()).unwrap_or_default(),
        is_local: group.all.commands.is_local(group.folder),
    };
    let mut deployment = Deployment {
        folder: group.folder.to_owned(),
        is_made: group.made.is_some(),
        fragment: true,
        ..Deployment::default()
    };
    for workload in &workloads {
        for processes in processes::of(workload, &services, scaled.contains(workload.name.as_str()), left_out)
        {
            let main = processes.iter().position(|process| process.phase == ProcessPhase::Main).unwrap_or(0);
            resources.pods.push(pods::read(
                workload,
                &services,
                &processes,
                deployment.processes.len() + main,
            ));
            deployment.processes.extend(processes);
        }
        unread.extend(ordinals::too_many(workload));
        deployment.files.push(workload.object.file());
    }
    deployment.files.dedup();
    if !workloads.is_empty() {
        deployment.other_endpoints = services.other_endpoints(&deployment.processes);
        deployment.namespace = namespace(group, &workloads);
    }
    deployment.platform = Platform::Kubernetes(Box::new(resources));

    let admission = AdmissionFacts {
        workloads: updates::read(group, &workloads, &services),
        bad_values: bad_values::find(&workloads, &services),
    };
    (deployment, admission, doubts(group, &workloads))
}

/// The namespace of all workloads, if it is certain and decides which names they know.
fn namespace(group: &ObjectGroup<'_>, workloads: &[WorkloadObject<'_>]) -> Option<String> {
    let space = group.namespace_of(workloads.first()?.object);
    let is_there = |WorkloadObject { object, spec, .. }: &WorkloadObject<'_>| {
        group.namespace_of(object) == space
            && !object.is_template
            && !spec.has("dnsConfig")
            && !spec.has("hostAliases")
    };
    let is_only =
        group.overlays.iter().filter_map(|overlay| overlay.namespace.as_ref()).all(|other| other == space);
    (is_only && workloads.iter().all(is_there) && !space.is_empty() && !space.contains('$'))
        .then(|| space.to_owned())
}

/// What overlays may do to the workloads and to the resources of operators.
fn doubts(group: &ObjectGroup<'_>, workloads: &[WorkloadObject<'_>]) -> Vec<Doubt> {
    let changeable = || {
        workloads
            .iter()
            .map(|workload| workload.object)
            .chain(group.own.iter().copied().filter(|object| operators::kinds::is_resource(object)))
    };
    let mut found = Vec::new();
    for overlay in group.patches() {
        found.extend(overlay.renames.map(|key| DoubtCause::Overlay.may_change(DoubtAspect::Names, key)));
        let Some(patch) = overlay.patches else { continue };
        for object in changeable().filter(|object| overlay.may_edit(object)) {
            let doubt = |aspect| DoubtCause::Overlay.may_change(aspect, patch).workload(Some(object.name()));
            found.push(doubt(DoubtAspect::Settings));
            if overlay.may_scale(object) {
                found.push(doubt(DoubtAspect::Count));
            }
        }
    }
    found
}
