//! Containers of Docker as a deployment. Compose has a word for each option of `docker run`, so all platforms that start such containers
//! describe them as services.

use std::sync::Arc;

use crate::shared::prelude::*;
use kraftlint_model::{
    BuildSource, Endpoint, EndpointKind, Instance, Networking, ParsedCommands, Platform, ProcessPhase,
    Workload,
};
use kraftlint_reading::compose::{ComposeProject, ComposeService, NetworkAttachment};

pub(crate) fn deployment(platform: Platform, project: ComposeProject) -> Deployment {
    let ComposeProject {
        name,
        unknown_name,
        folder,
        home,
        files,
        env_files,
        services,
        networks,
        volumes,
        fragment,
        problems,
    } = project;
    let processes = services.into_iter().map(process).collect();
    Deployment {
        is_made: false,
        host: None,
        platform,
        name,
        unknown_name,
        folder,
        home,
        files,
        env_files,
        env_entries: Vec::new(),
        processes,
        networks,
        volumes,
        fragment,
        other_endpoints: Vec::new(),
        namespace: None,
        problems,
        ..Deployment::default()
    }
}

fn process(service: ComposeService) -> Process {
    let workload = Workload {
        name: service.name.clone(),
        count: service.replicas,
        profiles: service.profiles,
        swarm: service.swarm,
        is_template: service.template,
    };
    let (mut networks, mut endpoints) = (Vec::with_capacity(service.networks.len()), Vec::new());
    for NetworkAttachment { name, aliases, address } in service.networks {
        let on_it = |kind, host| Endpoint { host, kind, network: Some(name.clone()) };
        endpoints.extend(aliases.into_iter().map(|alias| on_it(EndpointKind::Alias, alias)));
        endpoints.extend(address.map(|address| on_it(EndpointKind::Address, address)));
        networks.push(name);
    }
    let names = [
        (EndpointKind::Workload, Some(service.name.clone())),
        (EndpointKind::Container, service.container_name),
        (EndpointKind::Hostname, service.hostname),
    ];
    endpoints.reserve_exact(names.iter().filter(|(_, host)| host.is_some()).count());
    endpoints.extend(
        names.into_iter().filter_map(|(kind, host)| Some(Endpoint { host: host?, kind, network: None })),
    );
    let instance = Instance {
        networking: service.network_mode.map_or(Networking::Own, networking),
        networks,
        endpoints,
        ports: service.ports,
        ports_incomplete: service.ports_incomplete,
        ports_key: service.ports_key,
        extra_hosts: service.extra_hosts,
        links: service.links,
        ..Instance::of(workload)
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
        environment_incomplete: service.environment_incomplete,
        mounts: service.mounts,
        command: service.command,
        entrypoint: service.entrypoint,
        depends_on: service.depends_on,
        health_test: service.health_test,
        health_limits: service.health_limits,
        health_is_off: service.health_is_off,
        restart: service.restart,
        user: service.user,
        read_only: service.read_only,
        memory: service.memory,
        is_prepared: service.is_prepared,
        built: None,
        empty_folders: Vec::new(),
        is_operated: false,
        is_job: false,
        preparations: Vec::new(),
        shared_volumes: Vec::new(),
        is_stray_template: false,
        scram_users: Vec::new(),
        switches: service.switches,
        other_options: service.other_options,
        needs: service.needs,
        outgoing: Default::default(),
        started: None,
        parsed: ParsedCommands::default(),
    }
}

fn networking(mode: Text) -> Networking {
    let Some(written) = mode.known().map(str::trim) else { return Networking::Unknown };
    match written.split_once(':').unwrap_or((written, "")) {
        ("host", "") => Networking::Host(mode),
        ("bridge", "") => Networking::Bridge(mode),
        ("none", "") => Networking::Isolated(mode),
        ("service", name) => Networking::Of(name.to_owned()),
        ("container", name) => Networking::Container(name.to_owned()),
        _ => Networking::Other,
    }
}
