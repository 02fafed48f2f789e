//! What a resolved project consists of.

use super::problem::ComposeProblem;
use crate::container::{CommandWords, ContainerSwitches, Mount, OtherOption, PortMapping, Variable};
use crate::gap::InputGap;
use crate::hash::{HashMap, HashSet};
use crate::source::{FileId, Span, path};
use crate::text::Text;

/// What one `docker compose` call would read.
#[derive(Debug, Default)]
pub struct ComposeProject {
    /// Its name: `COMPOSE_PROJECT_NAME`, `name:` or the folder's. `None` if it is unknown.
    pub name: Option<String>,
    /// Its name, if that contains an unknown variable.
    pub unknown_name: Option<Text>,
    /// The project directory: relative paths start here.
    pub folder: String,
    /// The folder where Compose is started, if it is a different one: its `.env` names the files. Several
    /// folders may name the same files.
    pub home: Option<String>,
    /// The compose files in merge order; the first one names the project.
    pub files: Vec<FileId>,
    /// The `.env` files that were read for interpolation.
    pub env_files: Vec<FileId>,
    /// The services, in order of their first appearance.
    pub services: Vec<ComposeService>,
    /// Top-level networks.
    pub networks: Vec<ComposeNetwork>,
    /// Top-level volumes.
    pub volumes: Vec<ComposeVolume>,
    /// True if the project refers to things that it does not define, and no file next to it does either. This
    /// is never an error.
    pub fragment: bool,
    /// Problems in the files themselves.
    pub problems: Vec<ComposeProblem>,
}

/// A top-level network.
#[derive(Debug, Clone)]
pub struct ComposeNetwork {
    /// Its key.
    pub name: Text,
    /// True for `external: true` or a fixed `name:`: services of other projects may be attached to it.
    pub shared: bool,
    /// Its `name:`, which is the same in all projects; for an external network without one, its key.
    pub fixed_name: Option<Text>,
    /// Do published ports reach containers on it? `None` if another project creates it or the driver is
    /// unknown.
    pub maps_ports: Option<bool>,
    /// Its driver is `overlay`, which only Swarm can create without further settings.
    pub is_overlay: bool,
    /// The subnets in `ipam`, from which containers get their addresses.
    pub subnets: Vec<Text>,
}

/// A top-level volume.
#[derive(Debug, Clone)]
pub struct ComposeVolume {
    /// Its key.
    pub name: Text,
    /// Docker creates it in its own storage, empty. Otherwise it may hold anything: it is external, or a driver or its options decide.
    pub starts_empty: bool,
    /// `driver_opts.type`: the file system that is mounted, such as `nfs` or `ext4`.
    pub file_system: Option<Text>,
    /// `driver_opts.device`: what is mounted.
    pub device: Option<Text>,
    /// Its name in the container engine, if that does not start with the name of the project.
    pub fixed_name: Option<Text>,
}

/// One service, merged and interpolated, with its environment resolved. Unknown parts are holes.
#[derive(Debug)]
pub struct ComposeService {
    /// Its key, where it is first defined.
    pub name: Text,
    /// The file of that key.
    pub file: FileId,
    /// `image`.
    pub image: Option<Text>,
    /// `build`.
    pub build: Option<Box<ServiceBuild>>,
    /// The container's environment: `env_file`s, then `environment`; each name once, in order of first appearance.
    pub environment: Vec<Variable>,
    /// Why the environment may have more variables than those listed: an env file that could not be read, or an
    /// unknown name.
    pub environment_incomplete: Option<InputGap>,
    /// `ports`, in order.
    pub ports: Vec<PortMapping>,
    /// True if a port entry could not be parsed because part of it is unknown.
    pub ports_incomplete: bool,
    /// The place of the `ports` key.
    pub ports_key: Option<Span>,
    /// `network_mode`.
    pub network_mode: Option<Text>,
    /// The networks that the service uses (`default` if it names none and has no `network_mode`).
    pub networks: Vec<NetworkAttachment>,
    /// `hostname`.
    pub hostname: Option<Text>,
    /// `container_name`.
    pub container_name: Option<Text>,
    /// `extra_hosts`: name and address.
    pub extra_hosts: Vec<(Text, Text)>,
    /// `links`: service and the alias under which this service sees it.
    pub links: Vec<(Text, Option<Text>)>,
    /// `volumes` and `configs`, in order.
    pub mounts: Vec<Mount>,
    /// `command`, as words; `None` if the image's own command is used.
    pub command: Option<CommandWords>,
    /// `entrypoint`, likewise.
    pub entrypoint: Option<CommandWords>,
    /// `profiles`.
    pub profiles: Vec<Text>,
    /// `deploy.replicas` or `scale`.
    pub replicas: Option<Text>,
    /// `depends_on`, in order.
    pub depends_on: Vec<ServiceDependency>,
    /// `healthcheck.test`, with its `CMD` or `CMD-SHELL` if it is a list; `None` if there is none or it is
    /// disabled.
    pub health_test: Option<CommandWords>,
    /// The rest of `healthcheck`.
    pub health_limits: Option<Box<HealthLimits>>,
    /// Its health check is disabled, even one of the image.
    pub health_is_off: bool,
    /// `restart`, otherwise `deploy.restart_policy.condition`.
    pub restart: Option<Text>,
    /// `user`.
    pub user: Option<Text>,
    /// `read_only`: the container can only write to its mounts.
    pub read_only: Option<Text>,
    /// `deploy.resources.limits.memory`, otherwise `mem_limit`.
    pub memory: Option<Text>,
    /// It has `pre_start` steps, which may prepare its volumes.
    pub is_prepared: bool,
    /// Other options.
    pub switches: ContainerSwitches,
    /// The options that the other fields do not describe in full. Only those about ports, unless all were asked for.
    pub other_options: Vec<OtherOption>,
    /// The place of a setting in `deploy` that only Swarm uses.
    pub swarm: Option<Span>,
    /// Services that it needs for other reasons than `links` and `network_mode`: `volumes_from`, `ipc` and
    /// similar.
    pub needs: Vec<Text>,
    /// Other services extend it, and it is never started itself.
    pub template: bool,
}

/// A service that another one waits for.
#[derive(Debug, Clone)]
pub struct ServiceDependency {
    /// Its name.
    pub service: Text,
    /// `condition`; `None` in a list, where it is `service_started`.
    pub condition: Option<Text>,
    /// False for `required: false`: the service may be disabled.
    pub required: bool,
}

/// A network that a service is on.
#[derive(Debug, Clone)]
pub struct NetworkAttachment {
    /// Its key among the project's networks; `default` if the service names none.
    pub name: String,
    /// Names under which other services on the network find this one, besides its service and container name.
    pub aliases: Vec<Text>,
    /// `ipv4_address`.
    pub address: Option<Text>,
}

/// How long and how often Docker tries a health check.
#[derive(Debug, Clone)]
pub struct HealthLimits {
    /// `timeout`.
    pub timeout: Option<Text>,
    /// `interval`.
    pub interval: Option<Text>,
    /// `retries`.
    pub retries: Option<Text>,
    /// `start_period`.
    pub start_period: Option<Text>,
}

impl ComposeService {
    /// Does it set a command or an entrypoint?
    pub fn has_command(&self) -> bool {
        self.command.is_some() || self.entrypoint.is_some()
    }

    /// A service of which only the name is known.
    pub fn named(name: Text, file: FileId) -> ComposeService {
        ComposeService {
            name,
            file,
            image: None,
            build: None,
            environment: Vec::new(),
            environment_incomplete: None,
            ports: Vec::new(),
            ports_incomplete: false,
            ports_key: None,
            network_mode: None,
            networks: Vec::new(),
            hostname: None,
            container_name: None,
            extra_hosts: Vec::new(),
            links: Vec::new(),
            mounts: Vec::new(),
            command: None,
            entrypoint: None,
            profiles: Vec::new(),
            replicas: None,
            depends_on: Vec::new(),
            health_test: None,
            health_limits: None,
            health_is_off: false,
            restart: None,
            user: None,
            read_only: None,
            memory: None,
            is_prepared: false,
            switches: ContainerSwitches::default(),
            other_options: Vec::new(),
            swarm: None,
            needs: Vec::new(),
            template: false,
        }
    }
}

impl ComposeProject {
    /// Is the variable from an env file that several services get? Each of them may need only a part of it.
    pub fn shares(&self, variable: &Variable) -> bool {
        let file = variable.name.span().file;
        let gets =
            |s: &&ComposeService| s.environment.iter().any(|v| v.from_file && v.name.span().file == file);
        variable.from_file && self.services.iter().filter(gets).nth(1).is_some()
    }

    /// The services of `names` and all that they cannot start without.
    pub fn needed_by<'p>(&'p self, names: impl Iterator<Item = &'p str>) -> HashSet<&'p str> {
        let services: HashMap<&str, &ComposeService> =
            self.services.iter().map(|s| (s.name.as_str(), s)).collect();
        let mut all: HashSet<&str> = names.collect();
        let mut open: Vec<&str> = all.iter().copied().collect();
        while let Some(name) = open.pop() {
            if let Some(service) = services.get(name) {
                let depends_on = service.depends_on.iter().map(|d| &d.service);
                let links = service.links.iter().map(|l| &l.0);
                let shared = service.network_mode.iter().filter_map(|m| m.as_str().strip_prefix("service:"));
                let others = depends_on.chain(links).chain(&service.needs).map(Text::as_str).chain(shared);
                open.extend(others.filter(|other| all.insert(other)));
            }
        }
        all
    }

    /// The name of this project's network `key` on the Docker host, which other projects can use; `None` if it
    /// is unknown.
    pub fn network_name(&self, key: &str) -> Option<String> {
        let declared = self.networks.iter().find(|n| n.name.as_str() == key);
        match declared.and_then(|n| n.fixed_name.as_ref()) {
            Some(name) => name.known().map(str::to_owned),
            None => Some([self.name.as_ref()?, "_", key].concat()),
        }
    }
}

impl ComposeService {
    /// The words of its entrypoint and its command.
    pub fn words(&self) -> impl Iterator<Item = &Text> {
        [&self.entrypoint, &self.command].into_iter().flatten().flat_map(|words| &words.words)
    }

    /// Do other containers know it by this name, on any of its networks?
    pub fn is_called(&self, host: &str) -> bool {
        self.names().any(|name| name.eq_ignore_ascii_case(host))
    }

    /// The names by which other containers find it.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        let aliases = self.networks.iter().flat_map(|network| &network.aliases);
        aliases.chain([&self.name]).chain(&self.container_name).chain(&self.hostname).map(Text::as_str)
    }

    /// Is this number in the value of one of its variables?
    pub fn names_number(&self, number: u16) -> bool {
        let values = self.environment.iter().filter_map(|v| v.value.as_ref());
        values.flat_map(|v| v.as_str().split(|c: char| !c.is_ascii_digit())).any(|n| n.parse() == Ok(number))
    }
}

/// How a service's image is built.
#[derive(Debug, Clone, Default)]
pub struct ServiceBuild {
    /// The build context, resolved, if it is known.
    pub folder: Option<String>,
    /// `dockerfile`, as written.
    pub dockerfile: Option<Text>,
    /// `dockerfile_inline`: the Dockerfile itself.
    pub inline: Option<Text>,
    /// `args`, in order. An argument without a value takes it from the caller's shell.
    pub args: Vec<(Text, Option<Text>)>,
    /// `target`: the stage to build, if it is not the last one.
    pub target: Option<Text>,
}

impl ServiceBuild {
    /// The path of the Dockerfile, if it is known and is a file.
    pub fn file(&self) -> Option<String> {
        let name = match &self.dockerfile {
            Some(name) => name.known()?,
            None => crate::by_name::DOCKERFILE,
        };
        if name.starts_with('/') {
            return Some(path::normalise(name));
        }
        Some(path::join(self.folder.as_deref()?, name))
    }
}
