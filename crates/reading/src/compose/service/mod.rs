//! Turns the layers of a service into a [`ComposeService`]. A layer is the value that one document or extended service gives a field.
//!
//! Each field has its own rules for merging (compose-go `override/merge.go`, `override/uncity.go`) and for its form
//! (`transform/`, `types/`).

mod command;
mod deploy;
mod fields;
mod health;

use super::environment::MergedEnvironment;
use super::field::Field;
use super::merged_files::{MergedFiles, RawService};
use super::mount_syntax::ParsedMount;
use super::ports::MergedPorts;
use super::project::{ComposeService, NetworkAttachment};
use super::project_loader::{MergeStage, ProjectLoader};
use super::{build, clashes, environment, forms, mounts, network, ports, references, service_env_files};
use crate::container::{ContainerSwitches, Mount};
use crate::gap::{GapCause, InputGap};
use crate::source::Span;
use crate::text::Text;

pub(super) use deploy::has_load_balancer;

/// A service, with the names that it expects the rest of the project to declare.
pub(super) struct ServiceWithReferences {
    pub(super) service: ComposeService,
    /// The services whose images are used as build contexts.
    pub(super) build_contexts: Vec<Text>,
    /// The named volumes that the service mounts.
    pub(super) volumes: Vec<Text>,
    pub(super) configs: Vec<Text>,
    pub(super) secrets: Vec<Text>,
    /// The networks that the service names explicitly.
    pub(super) networks: Vec<Text>,
    pub(super) models: Vec<Text>,
    /// Whether the service has a `provider`, and so needs no image.
    pub(super) has_provider: bool,
    /// Whether the service extends one that is not available, so that it is unclear which fields it lacks.
    pub(super) has_missing_base: bool,
    /// Whether the selected profiles enable the service.
    pub(super) is_enabled: bool,
    /// The span and message for each combination of settings that Compose rejects in an enabled service.
    pub(super) clashes: Vec<(Span, String)>,
}

/// Reports the problems that Compose finds in a partly merged service at `stage`. Env files are not read.
pub(super) fn check_at_stage(
    loader: &mut ProjectLoader<'_, '_>,
    merged: &MergedFiles,
    name: &str,
    raw: &RawService,
    stage: MergeStage,
) {
    loader.stage = stage;
    drop(read(loader, merged, name, raw));
    loader.stage = MergeStage::Complete;
}

/// Reads a service of `merged`, and reports its problems to the loader.
pub(super) fn read(
    loader: &mut ProjectLoader<'_, '_>,
    merged: &MergedFiles,
    name: &str,
    raw: &RawService,
) -> Option<ServiceWithReferences> {
    let values = loader.interpolated_file(raw.key.file, raw.key.scope);
    let name_text = values.tree().text(raw.key.node)?;
    if raw.is_null && !values.file.is_template {
        loader.problems.refuse(
            name_text.span(),
            Some(name),
            format!("the service `{name}` is not a mapping"),
        );
    }

    let earlier_problem_count = loader.problems.list.len();
    let (service, resources) = read_fields(loader, merged, name, raw, name_text);
    // The schema would report the same places again in other words.
    let reported = rejected_spans_since(loader, earlier_problem_count);
    forms::check(loader, name, raw, &reported);
    check_container_name(loader, name, raw);

    let secrets = references::read_secret_names(loader, raw);
    let models = references::read_model_names(loader, raw);
    let mut clashes = clashes::find_conflicts(loader, raw);
    clashes.extend(mounts::find_duplicate_target(&service.mounts));
    if loader.job_names.contains(name) {
        clashes.push((service.name.span(), format!("`{name}` is also the name of a job")));
    }

    Some(ServiceWithReferences {
        build_contexts: references::read_build_context_services(loader, raw),
        volumes: resources.volumes,
        configs: resources.configs,
        secrets,
        networks: resources.networks,
        models,
        has_provider: raw.has_field(Field::Provider),
        has_missing_base: raw.may_lack_fields,
        is_enabled: loader.is_enabled(&service.profiles),
        clashes,
        service,
    })
}

/// The top-level resources that the mounts and networks of a service refer to.
#[derive(Default)]
struct UsedResources {
    volumes: Vec<Text>,
    configs: Vec<Text>,
    networks: Vec<Text>,
}

/// Reads each field of a service. Problems are recorded in the order in which the fields are read.
fn read_fields(
    loader: &mut ProjectLoader<'_, '_>,
    merged: &MergedFiles,
    name: &str,
    raw: &RawService,
    name_text: Text,
) -> (ComposeService, UsedResources) {
    let mut resources = UsedResources::default();
    let profiles = fields::merged_strings(loader, name, raw, Field::Profiles);
    let environment = read_environment(loader, name, raw, &profiles);
    let MergedPorts { mut ports, is_incomplete: ports_incomplete, key_span: ports_key } =
        ports::read(loader, name, raw);
    let mut mounts = read_mounts(loader, merged, name, raw, &mut resources);

    let network_mode = fields::last_string(loader, name, raw, Field::NetworkMode);
    let (mut networks, network_names) = network::read_network_attachments(loader, name, raw);
    resources.networks = network_names;
    // Compose attaches such a service to the network `default` (`loader/normalize.go`).
    if networks.is_empty() && network_mode.is_none() && !raw.has_field(Field::Provider) {
        networks = vec![NetworkAttachment { name: "default".to_owned(), aliases: Vec::new(), address: None }];
    }

    // Most services have one of each, and projects are kept for the whole run.
    ports.shrink_to_fit();
    mounts.shrink_to_fit();
    networks.shrink_to_fit();

    let service = ComposeService {
        file: raw.key.file,
        image: fields::last_string(loader, name, raw, Field::Image),
        build: build::read(loader, raw).map(Box::new),
        environment: environment.variables,
        environment_gap: environment.gap,
        ports,
        ports_incomplete: ports_incomplete || raw.unread_base.is_some(),
        ports_key,
        network_mode,
        networks,
        hostname: fields::last_string(loader, name, raw, Field::Hostname),
        container_name: fields::last_string(loader, name, raw, Field::ContainerName),
        extra_hosts: network::read_extra_hosts(loader, name, raw),
        links: fields::merged_strings(loader, name, raw, Field::Links).into_iter().map(split_link).collect(),
        mounts,
        command: command::read(loader, name, raw, Field::Command),
        entrypoint: command::read(loader, name, raw, Field::Entrypoint),
        profiles,
        replicas: deploy::replicas(loader, raw),
        depends_on: references::read_depends_on(loader, name, raw),
        health_test: health::test_command(loader, raw),
        health_limits: health::limits(loader, raw),
        is_health_check_disabled: health::is_disabled(loader, raw),
        restart: deploy::restart_policy(loader, raw),
        user: fields::last_scalar(loader, raw, "user"),
        read_only: fields::last_scalar(loader, raw, "read_only"),
        memory_limit: deploy::memory_limit(loader, raw),
        has_pre_start_steps: raw.value_layers_by_name("pre_start").next().is_some(),
        switches: read_switches(loader, raw),
        other_options: environment.env_files,
        swarm_only_setting: deploy::swarm_only_key(loader, raw),
        shared_services: references::read_shared_services(loader, raw),
        is_template: false,
        name: name_text,
    };
    (service, resources)
}

/// Reads `environment` and `env_file`, and checks the label files and the files of hooks.
fn read_environment(
    loader: &mut ProjectLoader<'_, '_>,
    name: &str,
    raw: &RawService,
    profiles: &[Text],
) -> MergedEnvironment {
    // A disabled service does not need its env files (`types/project.go`, `WithServicesEnvironmentResolved`).
    let needs_files = loader.is_enabled(profiles) && !loader.is_partly_merged();
    let mut environment = environment::read(loader, name, raw, needs_files);
    if let Some(span) = raw.unread_base {
        environment.gap.get_or_insert(InputGap::new(
            span,
            GapCause::Elsewhere,
            "the service that it extends was not read",
        ));
    }
    if needs_files {
        service_env_files::check_label_files(loader, raw);
        service_env_files::check_hook_files(loader, raw);
    }
    environment
}

/// Reads the mounts, and adds the volumes and configs that they name to `resources`.
fn read_mounts(
    loader: &mut ProjectLoader<'_, '_>,
    merged: &MergedFiles,
    name: &str,
    raw: &RawService,
    resources: &mut UsedResources,
) -> Vec<Mount> {
    let mut mounts = Vec::new();
    for ParsedMount { mount, volume, config, .. } in mounts::read(loader, merged, name, raw) {
        mounts.push(mount);
        resources.volumes.extend(volume);
        resources.configs.extend(config);
    }
    mounts
}

/// Splits an entry of `links`, such as `kafka:broker`, into the service and its alias.
fn split_link(link: Text) -> (Text, Option<Text>) {
    match link.slice().split_once(b':') {
        Some((service, alias)) => (service.to_text(), Some(alias.to_text())),
        None => (link, None),
    }
}

/// Reads the facts about `group_add`, `secrets` and `tmpfs` that affect which files the container can access.
fn read_switches(loader: &mut ProjectLoader<'_, '_>, raw: &RawService) -> ContainerSwitches {
    let mut switches = ContainerSwitches {
        has_extra_groups: raw.value_layers_by_name("group_add").any(|layer| !layer.is_null),
        ..ContainerSwitches::default()
    };
    for layer in raw.layers_of(Field::Secrets).chain(raw.layers_of(Field::Tmpfs)) {
        let values = loader.interpolated_file(layer.value.file, layer.value.scope);
        // The value may also be a single entry instead of a list, as in `tmpfs: /data`.
        for item in values.tree().items(layer.value.node).iter().chain([&layer.value.node]) {
            switches.has_secret_with_target |= values.tree().get(*item, "target").is_some();
            switches.has_tmpfs_access_options |=
                layer.field == Field::Tmpfs && values.string(*item).is_some_and(may_set_owner_or_mode);
        }
    }
    switches
}

/// Returns `true` for a `tmpfs` entry such as `/data:uid=1000`, or one with unknown parts.
fn may_set_owner_or_mode(tmpfs: Text) -> bool {
    tmpfs.known_str().is_none_or(|entry| entry.contains("uid=") || entry.contains("mode="))
}

/// Returns the spans that Compose rejects, ignoring the first `earlier_count` problems.
fn rejected_spans_since(loader: &ProjectLoader<'_, '_>, earlier_count: usize) -> Vec<Span> {
    let new_problems = loader.problems.list.iter().skip(earlier_count);
    new_problems.filter_map(|problem| problem.refusal(loader.file_cache.sources)?.1).collect()
}

/// Reports each invalid `container_name`. That of an extended service is only checked if no other layer sets the field.
fn check_container_name(loader: &mut ProjectLoader<'_, '_>, service_name: &str, raw: &RawService) {
    for layer in raw.layers_of(Field::ContainerName) {
        if layer.is_base && raw.layers_of(Field::ContainerName).count() != 1 {
            continue;
        }
        let values = loader.interpolated_file(layer.value.file, layer.value.scope);
        if let Some(text) = values.string(layer.value.node)
            && let Some(container_name) = text.known_str()
            && !is_valid_container_name(container_name)
        {
            let message = format!("`{container_name}` is not a valid container name");
            loader.problems.refuse(text.span(), Some(service_name), message);
        }
    }
}

/// Returns `true` if the schema's pattern `[a-zA-Z0-9][a-zA-Z0-9_.-]+` matches anywhere in `name`.
fn is_valid_container_name(name: &str) -> bool {
    let is_name_byte = |b: &u8| b.is_ascii_alphanumeric() || matches!(b, b'_' | b'.' | b'-');
    name.as_bytes()
        .windows(2)
        .any(|pair| matches!(pair, [a, b] if a.is_ascii_alphanumeric() && is_name_byte(b)))
}
