//! What pods have beyond the processes of other platforms: probes, claims, numbered copies.

use std::sync::Arc;

use super::services::GroupServices;
use super::workload::{self, WorkloadObject};
use super::{fixed, ordinals, service_links, substitution, variables, volumes};
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_model::storage::mounts::provider;
use kraftlint_model::{Pod, PodCommand, Probe, ProbeAction, ProcessPhase, StatefulSet};

/// Reads the pod of a workload. `main` is the index of its main process in the deployment.
pub(super) fn read<'m>(
    workload: &'m WorkloadObject<'m>,
    services: &GroupServices<'m>,
    processes: &[Process],
    main: usize,
) -> Pod {
    let WorkloadObject { group, object, spec, main: container, .. } = *workload;
    let ordinal = processes.first().and_then(|process| process.instance.ordinal);
    let is_alone = spec.items("containers").len() == 1;
    let starts_in_order =
        object.is("StatefulSet") && object.root.str("spec.podManagementPolicy") != "Parallel";
    let words = workload::words(container);
    let sets_owner =
        |place: &YamlValue| place.has("securityContext.fsGroup") || place.has("securityContext.runAsUser");

    let (mut shell_variables, mut name_variables) = (Vec::new(), Vec::new());
    if !workload::has_own_entrypoint(group, container) {
        shell_variables = variables::unreplaced(container);
        shell_variables.extend(variables::unreplaced_in_sources(group, container));
        shell_variables.retain(|(_, written)| written.starts_with("$(") || !group.all.is_substituted(object));
        name_variables = variables::with_pod_name(container);
    }

    let main_process = processes.iter().find(|process| process.phase == ProcessPhase::Main);
    let is_prepared_by_init = main_process.is_some_and(Process::init_may_change_rights);

    let mut hostname = spec.text("hostname");
    if hostname.is_none() && object.is("Pod") {
        hostname = object.root.text("metadata.name");
    }
    let awaited_port =
        if starts_in_order { port_number(container, container.at("readinessProbe.tcpSocket")) } else { None };

    Pod {
        process: main,
        kind: object.kind.to_string(),
        hostname,
        readiness: container.span("readinessProbe"),
        starts_in_order,
        waits_for_deletion: object.root.str("spec.updateStrategy.type") == "OnDelete",
        awaited_port,
        count: object.root.text("spec.replicas"),
        script: (container.has("command") || container.has("args"))
            .then(|| Vec::from_iter(words.iter().map(Text::as_str)).join(" ")),
        probes: ["startupProbe", "readinessProbe", "livenessProbe"]
            .into_iter()
            .filter_map(|key| probe(container, container.at(key)))
            .collect(),
        commands: spec
            .items("initContainers")
            .iter()
            .chain([container])
            .filter_map(|one| command(workload, one))
            .collect(),
        set: stateful_set(workload),
        fixed: fixed::of_stateful_set(workload),
        shell_variables,
        name_variables,
        is_prepared: sets_owner(spec) || sets_owner(container) || is_prepared_by_init,
        has_fs_group: spec.has("securityContext.fsGroup"),
        removes_lost_found: removes_lost_found(workload),
        plain_file: plain_file(workload),
        labels: match object.pod() {
            Some(pod) if is_alone => pod.labels("metadata.labels"),
            _ => Vec::new(),
        },
        services: services.of_pod(object, ordinal).map(|(_, service)| Arc::clone(service)).collect(),
        service_links: processes
            .iter()
            .filter_map(|process| service_links::find(workload, services, process))
            .collect(),
        missing_keys: if object.is_whole() && !group.has_patches() {
            variables::missing_keys(group, container)
        } else {
            Vec::new()
        },
        has_kafka: workload::is_kafka(group, container),
        own_values: variables::own_values(container),
        secret_cluster_id: variables::secret_cluster_id(group, container),
        volumes: volumes::of(workload, container).map(|mounted| mounted.volume(ordinal)).collect(),
        may_get_volumes: object.is_template
            || volumes::of(workload, container).any(|mounted| mounted.target.known().is_none())
            || ["volumes", "volumeMounts", "volumeClaimTemplates"]
                .iter()
                .any(|key| group.all.may_set(object, key)),
    }
}

fn probe(container: &YamlValue, probe: &YamlValue) -> Option<Probe> {
    let port = |way: &str| port_number(container, Some(probe.at(way)).filter(|action| !action.has("host"))?);
    let words = probe.words("exec.command").map(script::without_preamble);
    let script = words.as_ref().map(|all| script::parse_argv(&all.words)).unwrap_or_default();
    let action = words
        .map(ProbeAction::Run)
        .or_else(|| port("tcpSocket").map(ProbeAction::Connect))
        .or_else(|| port("httpGet").map(ProbeAction::Get))?;

    Some(Probe {
        action,
        script,
        timeout: probe.text("timeoutSeconds").or_else(|| probe.span("timeoutSeconds").map(Text::hole)),
    })
}

/// A probe may ask for a port by its name.
fn port_number(container: &YamlValue, action: &YamlValue) -> Option<Text> {
    let asked = action.text("port")?;
    match container.items("ports").iter().find(|port| port.str("name") == asked.as_str()) {
        Some(port) => Some(port.text("containerPort")?.placed(asked.span())),
        None => Some(asked),
    }
}

fn command<'m>(workload: &'m WorkloadObject<'m>, container: &'m YamlValue) -> Option<PodCommand> {
    let words = Some(workload::words(container)).filter(|words| !words.is_empty())?;
    let mounts =
        volumes::of(workload, container).map(|mounted| (mounted.target.clone(), mounted.config().is_some()));
    let script = script::parse_argv(&words);
    Some(PodCommand { actions: script.clone().without_messages(), script, words, mounts: mounts.collect() })
}

/// Does a command of the pod, or a script that it mounts, name this folder?
fn removes_lost_found<'m>(workload: &'m WorkloadObject<'m>) -> bool {
    const FOLDER: &str = "lost+found";
    let containers = workload.spec.items("initContainers").iter().chain([workload.main]);
    let files = containers
        .flat_map(|container| volumes::of(workload, container))
        .filter_map(|mounted| mounted.files())
        .flatten();
    let mut texts = workload
        .spec
        .texts_with(FOLDER)
        .cloned()
        .chain(files.map(|(_, text)| text).filter(|text| text.as_str().contains(FOLDER)));
    texts.any(|text| script::parse_words(text.slice()).mentions(FOLDER))
}

/// The first word of the container's command, if it is a file from a ConfigMap without a mode.
fn plain_file<'m>(workload: &'m WorkloadObject<'m>) -> Option<Text> {
    let file = workload.main.items("command").first()?.scalar()?;
    let mounts = Vec::from_iter(volumes::of(workload, workload.main));
    let options = provider(&mounts, file.as_str(), |mounted| &mounted.target)?.config()?;
    (!options.has("defaultMode") && !options.items("items").iter().any(|item| item.has("mode")))
        .then(|| file.clone())
}

fn stateful_set(WorkloadObject { object, spec, .. }: &WorkloadObject<'_>) -> Option<StatefulSet> {
    // These change how names are resolved.
    let is_special = ["dnsConfig", "hostAliases", "hostNetwork", "subdomain"].iter().any(|key| spec.has(key));
    let (name, service) = (object.root.text("metadata.name")?, object.root.text("spec.serviceName")?);
    let first = ordinals::first(object)?;
    let is_final = !object.is_template
        && substitution::is_plain(name.as_str())
        && substitution::is_plain(service.as_str());
    (object.is("StatefulSet") && !is_special && is_final).then_some(StatefulSet { name, service, first })
}
