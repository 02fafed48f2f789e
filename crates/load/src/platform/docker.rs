//! Containers of Docker as a deployment. Compose has a word for each option of `docker run`, so all platforms that start such containers
//! describe them as services.

use model::{Deployment, Platform, Process};
use reading::compose::{Project, Service};

pub(crate) fn deployment(platform: Platform, project: Project) -> Deployment {
    let Project { name, folder, home, files, env_files, services, networks, volumes, fragment, problems } =
        project;
    let processes = services.into_iter().map(process).collect();
    Deployment {
        platform,
        name,
        folder,
        home,
        files,
        env_files,
        processes,
        networks,
        volumes,
        fragment,
        namespace: None,
        problems,
    }
}

fn process(service: Service) -> Process {
    Process {
        name: service.name,
        file: service.file,
        image: service.image,
        build: service.build,
        environment: service.environment,
        environment_incomplete: service.environment_incomplete,
        ports: service.ports,
        ports_incomplete: service.ports_incomplete,
        ports_key: service.ports_key,
        network_mode: service.network_mode,
        networks: service.networks,
        hostname: service.hostname,
        container_name: service.container_name,
        extra_hosts: service.extra_hosts,
        links: service.links,
        mounts: service.mounts,
        command: service.command,
        entrypoint: service.entrypoint,
        profiles: service.profiles,
        replicas: service.replicas,
        depends_on: service.depends_on,
        health_test: service.health_test,
        health_limits: service.health_limits,
        health_is_off: service.health_is_off,
        restart: service.restart,
        user: service.user,
        read_only: service.read_only,
        memory: service.memory,
        is_prepared: service.is_prepared,
        swarm: service.swarm,
        needs: service.needs,
        template: service.template,
    }
}
