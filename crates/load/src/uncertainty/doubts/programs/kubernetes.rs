//! Finds the changes that kubectl, Helm and Kustomize commands make, and that the manifests do not show.

use super::workloads::{NamedObject, named_objects};
use super::{docker, edits};
use crate::platform::kubernetes::commands::DeployToolCall;
use crate::shared::prelude::*;
use crate::uncertainty::doubts::collector::{DoubtAspect, DoubtCause, DoubtCollector, DoubtReach};

/// Options and patch paths with which kubectl may change settings without naming them.
const OPAQUE_CHANGES: [&str; 6] = ["--patch-file", "--from=", "/env/", "/args", "/command", "envFrom"];

/// Adds the doubts for a kubectl command that may change settings, replica counts, files, Service names or local ports.
pub(super) fn find_in_kubectl_call(
    collector: &mut DoubtCollector<'_>,
    command: &Command,
    call: &DeployToolCall<'_>,
) {
    let doubt = |aspect| DoubtCause::Command.may_change(aspect, command.span);
    match call.verb {
        "apply" | "create" | "replace" => edits::add_key_doubts(collector, &DoubtReach::Pods, command, None),
        "autoscale" | "scale" => {
            let count = command.value("--replicas").and_then(|count| count.known_str()?.parse().ok());
            for object in named_objects(call) {
                add_scaling_doubts(collector, command, object, count);
            }
        }
        "cp" => docker::add_copy_doubts(collector, command, DoubtReach::Pods),
        "edit" | "patch" | "set" => {
            for object in named_objects(call) {
                add_patch_doubts(collector, command, object);
            }
        }
        "expose" => {
            let service = command
                .value("--name")
                .map_or(call.kind_and_name().map(|(_, name)| name), |name| name.known_str());
            collector.add(DoubtReach::Pods, doubt(DoubtAspect::Names).with_subject(service));
        }
        // The arguments are `LOCAL:REMOTE`. A client on the host may mean the forwarded port, whatever else listens there.
        "port-forward" => {
            for ports in call.arguments.iter().skip(1) {
                let local = ports.known_str().and_then(|ports| ports.split(':').next());
                collector.add(DoubtReach::Hosts, doubt(DoubtAspect::Ports).with_subject(local));
            }
        }
        _ => {}
    }
}

/// Adds a doubt about the number of pods, unless `count` is 0, which only stops the nodes, or is the number in the manifest.
fn add_scaling_doubts(
    collector: &mut DoubtCollector<'_>,
    command: &Command,
    object: NamedObject<'_>,
    count: Option<u32>,
) {
    if count == Some(0) {
        return;
    }
    let model = collector.model;
    for node in collector.nodes_near(&DoubtReach::Pods, command.span) {
        let workload = model.process_of(node).map(|process| process.workload().name.as_str());
        let names_other_workload =
            object.name.zip(workload).is_some_and(|(named, workload)| named != workload);
        let keeps_count = count.is_some() && model.pod(node).is_some() && count == model.replicas(node);
        if !names_other_workload && !keeps_count && object.may_match(model, node) {
            let doubt = DoubtCause::Command.may_change(DoubtAspect::Count, command.span);
            collector.add(DoubtReach::Pods, doubt.with_workload(object.name.or(workload)));
        }
    }
}

/// Returns the number in `{"spec":{"replicas":0}}`, or in a JSON patch.
fn patched_count(command: &Command) -> Option<u32> {
    const PUNCTUATION: [char; 5] = ['"', '\\', ':', ',', ' '];
    let (_, rest) = command.texts().find_map(|word| word.rsplit_once("replicas"))?;
    let rest = rest.trim_start_matches(PUNCTUATION).trim_start_matches("value");
    rest.trim_start_matches(PUNCTUATION).split(['}', ',', ' ', '\n']).next()?.parse().ok()
}

/// Adds the doubts for `kubectl edit`, `patch` or `set` on one object: about the keys that the command names, the number of replicas,
/// settings that it may change without naming them, and the ports of a quorum's Service. The object must match a nearby pod.
fn add_patch_doubts(collector: &mut DoubtCollector<'_>, command: &Command, object: NamedObject<'_>) {
    let NamedObject { kind, name, .. } = object;
    let pods = collector.nodes_near(&DoubtReach::Pods, command.span);
    if !pods.iter().any(|node| object.may_match(collector.model, node)) {
        return;
    }
    let mentions_any = |signs: &[&str]| signs.iter().any(|sign| command.mentions(sign));
    // The name only limits the doubt if the object is a workload, because any pod may read a ConfigMap.
    edits::add_key_doubts(collector, &DoubtReach::Pods, command, object.workload_kind().and(name));

    // With `-f`, the object is identified by the name of its manifest.
    let file = command.value("-f").map(|file| path::file_name(file.as_str()));
    let Some(name) = name.or(file) else { return };
    // The field as it is written in JSON, in the path of a JSON patch, and in block and flow YAML.
    if mentions_any(&["\"replicas", "/replicas", " replicas:", "{replicas:"]) {
        match file {
            Some(_) => {
                collector.add(
                    DoubtReach::Pods,
                    DoubtCause::Edit.may_change(DoubtAspect::Count, command.span).with_workload(Some(name)),
                );
            }
            None => add_scaling_doubts(collector, command, object, patched_count(command)),
        }
    }
    if command.has_word("edit") || mentions_any(&OPAQUE_CHANGES) {
        collector.add(
            DoubtReach::Pods,
            DoubtCause::Edit.may_change(DoubtAspect::Settings, command.span).with_workload(Some(name)),
        );
    }

    // Redirecting the Service through which the controllers are reached may cut the nodes off from their quorum.
    if matches!(kind, "svc" | "service" | "services") && mentions_any(&["selector", "targetPort"]) {
        for node in collector.nodes_near(&DoubtReach::Pods, command.span) {
            if reaches_quorum_through(node, name) {
                collector.add_to_node(node, DoubtCause::Edit.may_change(DoubtAspect::Ports, command.span));
            }
        }
    }
}

/// Returns `true` if the node's list of controllers contains the name of the Service, as `0@kafka-0.kafka:9093` contains `kafka`.
fn reaches_quorum_through(node: &Node, service: &str) -> bool {
    node.quorum_list()
        .is_some_and(|list| list.as_str().split(['@', '.', ':', ',']).any(|part| part == service))
}

/// Adds a doubt for each critical key that a Helm command names and, if it installs a release, about the names of its Services.
pub(super) fn find_in_helm_call(
    collector: &mut DoubtCollector<'_>,
    command: &Command,
    call: &DeployToolCall<'_>,
) {
    edits::add_key_doubts(collector, &DoubtReach::Pods, command, None);
    // The names of a chart's Services begin with the name of the release.
    if matches!(call.verb, "install" | "upgrade") {
        let release = call.arguments.first().and_then(|name| name.known_str());
        collector.add(
            DoubtReach::Pods,
            DoubtCause::Command.may_change(DoubtAspect::Names, command.span).with_subject(release),
        );
    }
}

/// Adds a doubt for each critical key that a Kustomize command names, and for each workload whose replicas it sets.
pub(super) fn find_in_kustomize_call(collector: &mut DoubtCollector<'_>, command: &Command) {
    edits::add_key_doubts(collector, &DoubtReach::Pods, command, None);
    // `kustomize edit set replicas NAME=3` changes the number of pods.
    for (name, _) in
        command.texts().skip_while(|word| *word != "replicas").filter_map(|word| word.split_once('='))
    {
        collector.add(
            DoubtReach::Pods,
            DoubtCause::Command.may_change(DoubtAspect::Count, command.span).with_workload(Some(name)),
        );
    }
}
