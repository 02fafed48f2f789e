//! Reads the facts about a pod that processes on other platforms lack, such as its probes, volumes and Services.

use std::sync::Arc;

use super::services::GroupServices;
use super::substitution::is_literal;
use super::variables::{pod_identity, sources, unexpanded};
use super::workload::{self, WorkloadObject};
use super::{fixed, ordinals, pod_volumes, service_links, volumes};
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_model::storage::mounts::providing_mount;
use kraftlint_model::{Pod, PodCommand, Probe, ProbeAction, ProcessPhase, StatefulSet};

/// Reads the pod of `workload` that runs `processes`. `main_process_index` is an index into the deployment's processes.
pub(super) fn read<'m>(
    workload: &'m WorkloadObject<'m>,
    services: &GroupServices<'m>,
    processes: &[Process],
    main_process_index: usize,
) -> Pod {
    let WorkloadObject { group, object, spec, main: container, .. } = *workload;
    let ordinal = processes.first().and_then(|process| process.instance.ordinal);
    let starts_in_order =
        object.is_kind("StatefulSet") && object.root.str("spec.podManagementPolicy") != "Parallel";
    // A custom entrypoint may expand or rewrite any variable.
    let has_custom_entrypoint = workload::has_custom_entrypoint(group, container);
    let (unexpanded_variables, name_variables) = if has_custom_entrypoint {
        (Vec::new(), Vec::new())
    } else {
        (unexpanded::find(workload), pod_identity::pod_name_variables(container))
    };
    let is_applied_as_written = object.is_complete() && !group.has_patches();

    Pod {
        process: main_process_index,
        kind: object.kind.to_string(),
        hostname: hostname(workload),
        readiness: container.span("readinessProbe"),
        starts_in_order,
        waits_for_deletion: object.root.str("spec.updateStrategy.type") == "OnDelete",
        // With ordered startup, the next pod is only created once this port accepts connections.
        awaited_port: if starts_in_order {
            probed_port(container, container.lookup("readinessProbe.tcpSocket"))
        } else {
            None
        },
        replicas: object.root.text("spec.replicas"),
        script: command_line(container),
        probes: read_probes(container),
        commands: workload
            .init_and_main_containers()
            .filter_map(|container| read_command(workload, container))
            .collect(),
        stateful_set: read_stateful_set(workload),
        fixed_spec: fixed::stateful_set_spec(workload),
        unexpanded_variables,
        name_variables,
        may_change_disk_owner: may_change_disk_owner(workload, processes),
        has_fs_group: spec.has("securityContext.fsGroup"),
        // A command that names the folder is assumed to remove it, as `rm -rf /data/lost+found` does.
        removes_lost_found: mentions_lost_and_found(workload),
        non_executable_file: non_executable_command(workload),
        labels: labels_if_single_container(workload),
        services: services.selecting_pod(object, ordinal).map(|entry| Arc::clone(&entry.service)).collect(),
        service_links: processes
            .iter()
            .filter_map(|process| service_links::find(workload, services, process))
            .collect(),
        missing_keys: if is_applied_as_written {
            sources::missing_keys(group, container)
        } else {
            Vec::new()
        },
        has_kafka: workload::is_kafka(group, container),
        per_pod_values: pod_identity::per_pod_variables(container),
        secret_cluster_id: sources::secret_cluster_id(group, container),
        volumes: volumes::mounted_in(workload, container)
            .map(|mounted| pod_volumes::read(mounted, ordinal))
            .collect(),
        may_get_volumes: may_have_unknown_volumes(workload),
    }
}

/// Returns `spec.hostname`, or else the name of a bare Pod. For other workloads, Kubernetes generates the host name.
fn hostname(WorkloadObject { object, spec, .. }: &WorkloadObject<'_>) -> Option<Text> {
    match spec.text("hostname") {
        None if object.is_kind("Pod") => object.root.text("metadata.name"),
        hostname => hostname,
    }
}

/// Returns `command` and `args` joined by spaces, or `None` if the container has neither.
fn command_line(container: &YamlValue) -> Option<String> {
    if !container.has("command") && !container.has("args") {
        return None;
    }
    let words = workload::command_words(container);
    Some(Vec::from_iter(words.iter().map(Text::as_str)).join(" "))
}

/// Returns the pod's labels, or none if it has several containers, any of which may answer a connection.
fn labels_if_single_container(workload: &WorkloadObject<'_>) -> Vec<(String, String)> {
    match workload.object.pod_template() {
        Some(pod) if workload.spec.items("containers").len() == 1 => pod.string_pairs("metadata.labels"),
        _ => Vec::new(),
    }
}

/// Returns `true` if the pod sets `fsGroup` or `runAsUser`, or has an init container that may change file permissions.
fn may_change_disk_owner(workload: &WorkloadObject<'_>, processes: &[Process]) -> bool {
    let sets_owner =
        |parent: &YamlValue| parent.has("securityContext.fsGroup") || parent.has("securityContext.runAsUser");
    let main_process = processes.iter().find(|process| process.phase == ProcessPhase::Main);
    main_process.is_some_and(Process::init_may_change_permissions)
        || sets_owner(workload.spec)
        || sets_owner(workload.main)
}

/// Returns `true` if a template or a patch may add volumes or mounts, or a mount path is unknown.
fn may_have_unknown_volumes<'m>(workload: &'m WorkloadObject<'m>) -> bool {
    let WorkloadObject { group, object, main, .. } = *workload;
    object.is_template
        || volumes::mounted_in(workload, main).any(|mounted| mounted.target.known_str().is_none())
        || ["volumes", "volumeMounts", "volumeClaimTemplates"]
            .iter()
            .any(|key| group.context.may_set_key(object, key))
}

fn read_probes(container: &YamlValue) -> Vec<Probe> {
    let keys = ["startupProbe", "readinessProbe", "livenessProbe"];
    keys.into_iter().filter_map(|key| read_probe(container, container.lookup(key))).collect()
}

/// Reads a probe of `container`. Returns `None` unless it runs a command, or connects to the pod itself by TCP or HTTP.
fn read_probe(container: &YamlValue, probe: &YamlValue) -> Option<Probe> {
    let port_in_pod = |handler_key: &str| {
        let handler = probe.lookup(handler_key);
        if handler.has("host") { None } else { probed_port(container, handler) }
    };
    let command = probe.command_words("exec.command").map(script::without_preamble);
    let script = command.as_ref().map(|command| script::parse_argv(&command.words)).unwrap_or_default();
    let action = command
        .map(ProbeAction::Run)
        .or_else(|| port_in_pod("tcpSocket").map(ProbeAction::Connect))
        .or_else(|| port_in_pod("httpGet").map(ProbeAction::Get))?;

    let timeout = probe.text("timeoutSeconds").or_else(|| probe.span("timeoutSeconds").map(Text::hole));
    Some(Probe { action, script, timeout })
}

/// Returns the `port` of a probe's `tcpSocket` or `httpGet`. A port name is replaced by the number that `container` declares for it.
fn probed_port(container: &YamlValue, handler: &YamlValue) -> Option<Text> {
    let name_or_number = handler.text("port")?;
    match container.items("ports").iter().find(|port| port.str("name") == name_or_number.as_str()) {
        Some(port) => Some(port.text("containerPort")?.with_place(name_or_number.span())),
        None => Some(name_or_number),
    }
}

/// Reads the `command` and `args` of `container`, with its mounts. Returns `None` if it has neither.
fn read_command<'m>(workload: &'m WorkloadObject<'m>, container: &'m YamlValue) -> Option<PodCommand> {
    let words = workload::command_words(container);
    if words.is_empty() {
        return None;
    }

    let mounts = volumes::mounted_in(workload, container)
        .map(|mounted| (mounted.target.clone(), mounted.config_source().is_some()));
    let script = script::parse_argv(&words);
    Some(PodCommand { actions: script.clone().without_messages(), script, words, mounts: mounts.collect() })
}

/// Returns `true` if a command in the pod's `spec`, or in a mounted ConfigMap, names the folder `lost+found`.
fn mentions_lost_and_found<'m>(workload: &'m WorkloadObject<'m>) -> bool {
    const FOLDER: &str = "lost+found";
    let mounted_files = workload
        .init_and_main_containers()
        .flat_map(|container| volumes::mounted_in(workload, container))
        .filter_map(|mounted| mounted.config_map_files())
        .flatten();
    let in_files =
        mounted_files.map(|(_, content)| content).filter(|content| content.as_str().contains(FOLDER));

    let mut candidates = workload.spec.scalars_containing(FOLDER).cloned().chain(in_files);
    candidates.any(|text| script::parse_words(text.slice()).mentions(FOLDER))
}

/// Returns the first word of the main container's `command` if it is a file from a ConfigMap or Secret that sets no file mode.
///
/// Such a file gets the mode 0644, so it cannot be executed.
fn non_executable_command<'m>(workload: &'m WorkloadObject<'m>) -> Option<Text> {
    let program = workload.main.items("command").first()?.scalar()?;
    let mounts = Vec::from_iter(volumes::mounted_in(workload, workload.main));
    let source = providing_mount(&mounts, program.as_str(), |mounted| &mounted.target)?.config_source()?;

    let sets_mode = source.has("defaultMode") || source.items("items").iter().any(|item| item.has("mode"));
    if sets_mode { None } else { Some(program.clone()) }
}

/// Returns what determines the DNS names of a StatefulSet's pods, or `None` for other workloads and if the names are uncertain.
fn read_stateful_set(WorkloadObject { object, spec, .. }: &WorkloadObject<'_>) -> Option<StatefulSet> {
    let has_custom_dns =
        ["dnsConfig", "hostAliases", "hostNetwork", "subdomain"].iter().any(|key| spec.has(key));
    if !object.is_kind("StatefulSet") || object.is_template || has_custom_dns {
        return None;
    }

    let (name, service) = (object.root.text("metadata.name")?, object.root.text("spec.serviceName")?);
    if !is_literal(name.as_str()) || !is_literal(service.as_str()) {
        return None;
    }
    Some(StatefulSet { name, service, first_ordinal: ordinals::first_ordinal(object)? })
}
