//! A group of objects as a deployment.

use std::sync::Arc;

use super::groups::Group;
use super::network_policies::Direction;
use super::services::Services;
use super::workload::{Workload, is_kafka};
use super::{bad_values, network_policies, operators, ordinals, pods, processes, updates, validation};
use crate::shared::prelude::*;
use kraftlint_knowledge::neighbour;
use kraftlint_model::kubernetes::updates::Admission;
use kraftlint_model::uncertainty::doubts::{Cause, Doubt};
use kraftlint_model::{Aspect, Phase, Platform, Resources, Unread};

pub(super) fn read<'m>(
    group: &'m Group<'m>,
    unread: &mut Vec<Unread>,
    left_out: &mut Vec<Gap>,
) -> (Deployment, Admission, Vec<Doubt>) {
    let services = Services::new(group);
    let mut workloads: Vec<Workload<'_>> =
        group.own.iter().filter_map(|object| Workload::of(group, object)).collect();
    let is_known = |workload: &Workload<'_>| {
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
    let mut resources = Resources {
        pods: Vec::new(),
        services: services.iter().map(|(_, service)| Arc::clone(service)).collect(),
        network_policies: network_policies::of(group, Direction::Ingress),
        egress_policies: network_policies::of(group, Direction::Egress),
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
            let main = processes.iter().position(|process| process.phase == Phase::Main).unwrap_or(0);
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

    let admission = Admission {
        workloads: updates::read(group, &workloads, &services),
        bad_values: bad_values::find(&workloads, &services),
    };
    (deployment, admission, doubts(group, &workloads))
}

/// The namespace of all workloads, if it is certain and decides which names they know.
fn namespace(group: &Group<'_>, workloads: &[Workload<'_>]) -> Option<String> {
    let space = group.namespace_of(workloads.first()?.object);
    let is_there = |Workload { object, spec, .. }: &Workload<'_>| {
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
fn doubts(group: &Group<'_>, workloads: &[Workload<'_>]) -> Vec<Doubt> {
    let changeable = || {
        workloads
            .iter()
            .map(|workload| workload.object)
            .chain(group.own.iter().copied().filter(|object| operators::kinds::is_resource(object)))
    };
    let mut found = Vec::new();
    for overlay in group.patches() {
        found.extend(overlay.renames.map(|key| Cause::Overlay.may_change(Aspect::Names, key)));
        let Some(patch) = overlay.patches else { continue };
        for object in changeable().filter(|object| overlay.may_edit(object)) {
            let doubt = |aspect| Cause::Overlay.may_change(aspect, patch).workload(Some(object.name()));
            found.push(doubt(Aspect::Settings));
            if overlay.may_scale(object) {
                found.push(doubt(Aspect::Count));
            }
        }
    }
    found
}
