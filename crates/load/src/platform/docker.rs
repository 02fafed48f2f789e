//! Converts a Compose project into a [`Deployment`].
//!
//! Compose has a key for each option of `docker run`. So all platforms that start Docker containers first describe them as services.

use std::sync::Arc;

use crate::shared::prelude::*;
use kraftlint_model::{
    BuildSource, Endpoint, EndpointKind, Instance, Networking, ParsedCommands, Platform, ProcessPhase,
    Workload,
};
use kraftlint_reading::compose::{ComposeProject, ComposeService, NetworkAttachment};

/// Converts `project` into a deployment on `platform`, with one process for each service.
pub(crate) fn deployment(platform: Platform, project: ComposeProject) -> Deployment {
    let ComposeProject {
        name,
        unknown_name,
        folder,
        start_folder,
        files,
        env_files,
        services,
        networks,
        volumes,
        is_fragment,
        problems,
    } = project;
    let processes = services.into_iter().map(process_of_service).collect();
    Deployment {
        is_generated: false,
        host: None,
        platform,
        name,
        unknown_name,
        folder,
        start_folder,
        files,
        env_files,
        env_entries: Vec::new(),
        processes,
        networks,
        volumes,
        is_fragment,
        unresolved_endpoints: Vec::new(),
        namespace: None,
        problems,
        ..Deployment::default()
    }
}

fn process_of_service(service: ComposeService) -> Process {
    let workload = Workload {
        name: service.name.clone(),
        count: service.replicas,
        profiles: service.profiles,
        swarm_setting: service.swarm_only_setting,
        is_template: service.is_template,
    };

    let (networks, mut endpoints) = networks_and_endpoints(service.networks);
    let names = [
        (EndpointKind::Workload, Some(service.name.clone())),
        (EndpointKind::Container, service.container_name),
        (EndpointKind::Hostname, service.hostname),
    ];
    endpoints.reserve_exact(names.iter().filter(|(_, host)| host.is_some()).count());
    for (kind, host) in names {
        if let Some(host) = host {
            endpoints.push(Endpoint { host, kind, network: None });
        }
    }

    let instance = Instance {
        networking: service.network_mode.map_or(Networking::Own, parse_network_mode),
        networks,
        endpoints,
        ports: service.ports,
        may_have_more_ports: service.ports_incomplete,
        ports_key: service.ports_key,
        extra_hosts: service.extra_hosts,
        links: service.links,
        ..Instance::from_workload(workload)
    };

    Process {
        instance: Arc::new(instance),
        phase: ProcessPhase::Main,
        name: service.name,
        file: service.file,
        image: service.image,
        build: service.build,
        build_source: BuildSource::Own,
        environment: service.environment,
        environment_gap: service.environment_gap,
        mounts: service.mounts,
        command: service.command,
        entrypoint: service.entrypoint,
        depends_on: service.depends_on,
        health_test: service.health_test,
        health_limits: service.health_limits,
        is_health_check_disabled: service.is_health_check_disabled,
        restart: service.restart,
        user: service.user,
        read_only: service.read_only,
        memory: service.memory_limit,
        has_pre_start: service.has_pre_start_steps,
        built: None,
        empty_folders: Vec::new(),
        is_created_by_operator: false,
        is_job: false,
        init_containers: Vec::new(),
        shared_volumes: Vec::new(),
        is_stray_template: false,
        scram_users: Vec::new(),
        switches: service.switches,
        other_options: service.other_options,
        implicit_dependencies: service.shared_services,
        outgoing: Default::default(),
        started: None,
        parsed_commands: ParsedCommands::default(),
    }
}

/// Returns the names of a service's networks, and an endpoint for each alias and fixed address that the service has on them.
fn networks_and_endpoints(attachments: Vec<NetworkAttachment>) -> (Vec<String>, Vec<Endpoint>) {
    let mut networks = Vec::with_capacity(attachments.len());
    let mut endpoints = Vec::new();
    for NetworkAttachment { name, aliases, address } in attachments {
        let endpoint = |kind, host| Endpoint { host, kind, network: Some(name.clone()) };
        endpoints.extend(aliases.into_iter().map(|alias| endpoint(EndpointKind::Alias, alias)));
        endpoints.extend(address.map(|address| endpoint(EndpointKind::Address, address)));
        networks.push(name);
    }
    (networks, endpoints)
}

/// Parses a `network_mode` such as `host` or `service:kafka`.
fn parse_network_mode(mode: Text) -> Networking {
    let Some(written) = mode.known_str().map(str::trim) else { return Networking::Unknown };
    match written.split_once(':').unwrap_or((written, "")) {
        ("host", "") => Networking::Host(mode),
        ("bridge", "") => Networking::Bridge(mode),
        ("none", "") => Networking::Isolated(mode),
        ("service", name) => Networking::SharedWith(name.to_owned()),
        ("container", name) => Networking::Container(name.to_owned()),
        _ => Networking::Other,
    }
}
