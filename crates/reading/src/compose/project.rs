//! The result of loading: a Compose project with its services, networks and volumes, merged and interpolated.

use super::problem::ComposeProblem;
use crate::container::{CommandWords, ContainerSwitches, Mount, OtherOption, PortMapping, Variable};
use crate::gap::InputGap;
use crate::hash::{HashMap, HashSet};
use crate::source::{FileId, Span, path};
use crate::text::Text;

/// What one `docker compose` command would read.
#[derive(Debug, Default)]
pub struct ComposeProject {
    /// The name from `-p`, `COMPOSE_PROJECT_NAME`, `name:` or the folder; `None` if it is unknown.
    pub name: Option<String>,
    /// The name, if it is set but has an unknown part, as in `name: ${STAGE}`.
    pub unknown_name: Option<Text>,
    /// The project directory: relative paths start here.
    pub folder: String,
    /// The folder in which Compose runs, if it may differ from `folder`. The `.env` files of several such folders may name the
    /// same compose files.
    pub start_folder: Option<String>,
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
    /// Whether the project refers to things that neither it nor a file next to it declares. It is then assumed to be used with
    /// other files, so the missing declarations are not errors.
    pub is_fragment: bool,
    /// Problems in the files themselves.
    pub problems: Vec<ComposeProblem>,
}

impl ComposeProject {
    /// Returns `true` if `variable` is from an env file that several services read. Each of them may need only a part of that file.
    pub fn is_from_shared_env_file(&self, variable: &Variable) -> bool {
        let env_file = variable.name.span().file;
        let is_from_env_file =
            |other: &Variable| other.is_from_env_file && other.name.span().file == env_file;
        let mut readers =
            self.services.iter().filter(|service| service.environment.iter().any(is_from_env_file));
        variable.is_from_env_file && readers.nth(1).is_some()
    }

    /// Returns `names`, and the names of all services that these depend on, directly or indirectly.
    pub fn with_dependencies<'p>(&'p self, names: impl Iterator<Item = &'p str>) -> HashSet<&'p str> {
        let services_by_name: HashMap<&str, &ComposeService> =
            self.services.iter().map(|service| (service.name.as_str(), service)).collect();

        let mut needed: HashSet<&str> = names.collect();
        let mut pending: Vec<&str> = needed.iter().copied().collect();
        while let Some(name) = pending.pop() {
            let Some(service) = services_by_name.get(name) else { continue };
            for dependency in service.dependency_names() {
                if needed.insert(dependency) {
                    pending.push(dependency);
                }
            }
        }
        needed
    }

    /// Returns the name on the Docker host of the project's network `key`, such as `myapp_default`, or `None` if it is unknown.
    pub fn network_name(&self, key: &str) -> Option<String> {
        let declared = self.networks.iter().find(|network| network.name.as_str() == key);
        match declared.and_then(|network| network.fixed_name.as_ref()) {
            Some(name) => name.known_str().map(str::to_owned),
            None => Some([self.name.as_ref()?, "_", key].concat()),
        }
    }
}

/// A top-level network.
#[derive(Debug, Clone)]
pub struct ComposeNetwork {
    /// The network's key in `networks`.
    pub name: Text,
    /// Whether services of other projects can join the network, because it has `external: true` or a fixed `name:`.
    pub is_shared: bool,
    /// The name that is the same in all projects: `name:`, or the key of an external network without one.
    pub fixed_name: Option<Text>,
    /// Whether published ports reach the containers on the network; `None` if another project may create it or the driver is unknown.
    pub maps_ports: Option<bool>,
    /// Whether the driver is `overlay`, which only Swarm can create without further settings.
    pub is_overlay: bool,
    /// The subnets in `ipam`, from which containers get their addresses.
    pub subnets: Vec<Text>,
}

/// A top-level volume.
#[derive(Debug, Clone)]
pub struct ComposeVolume {
    /// The volume's key in `volumes`.
    pub name: Text,
    /// Whether Docker creates the volume empty, in its own storage. An external volume, or one with another driver or with
    /// `driver_opts`, may hold anything.
    pub starts_empty: bool,
    /// `driver_opts.type`: the file system that is mounted, such as `nfs` or `ext4`.
    pub file_system: Option<Text>,
    /// `driver_opts.device`: what is mounted.
    pub device: Option<Text>,
    /// The volume's name in the container engine, if it does not get the project's name as a prefix.
    pub fixed_name: Option<Text>,
}

/// One service, merged and interpolated, with its environment resolved. Unknown parts are holes.
#[derive(Debug)]
pub struct ComposeService {
    /// The service's key in `services`, where it is first defined.
    pub name: Text,
    /// The file in which the service is first defined.
    pub file: FileId,
    /// `image`.
    pub image: Option<Text>,
    /// `build`.
    pub build: Option<Box<ServiceBuild>>,
    /// The container's environment: `env_file`s, then `environment`; each name once, in order of first appearance.
    pub environment: Vec<Variable>,
    /// Why the environment may have more variables than those listed: an env file that could not be read, or an
    /// unknown name.
    pub environment_gap: Option<InputGap>,
    /// `ports`, in order.
    pub ports: Vec<PortMapping>,
    /// Whether `ports` may lack a port, for example because an entry is invalid or has an unknown part.
    pub ports_incomplete: bool,
    /// The location of the last `ports` key.
    pub ports_key: Option<Span>,
    /// `network_mode`.
    pub network_mode: Option<Text>,
    /// The networks that the service uses (`default` if it names none and has no `network_mode`).
    pub networks: Vec<NetworkAttachment>,
    /// `hostname`.
    pub hostname: Option<Text>,
    /// `container_name`.
    pub container_name: Option<Text>,
    /// `extra_hosts`, as pairs of a host name and an address.
    pub extra_hosts: Vec<(Text, Text)>,
    /// `links`, as pairs of a service and the alias under which this service reaches it.
    pub links: Vec<(Text, Option<Text>)>,
    /// `volumes`, `configs` and `tmpfs`, in that order.
    pub mounts: Vec<Mount>,
    /// `command`, as words; `None` if the image's own command is used.
    pub command: Option<CommandWords>,
    /// `entrypoint`, as words; `None` if the image's own entrypoint is used.
    pub entrypoint: Option<CommandWords>,
    /// `profiles`.
    pub profiles: Vec<Text>,
    /// `scale`, otherwise `deploy.replicas`.
    pub replicas: Option<Text>,
    /// `depends_on`, in order.
    pub depends_on: Vec<ServiceDependency>,
    /// `healthcheck.test`, with its `CMD` or `CMD-SHELL` if it is a list; `None` if there is none or it is
    /// disabled.
    pub health_test: Option<CommandWords>,
    /// The timing and the retries of `healthcheck`.
    pub health_limits: Option<Box<HealthLimits>>,
    /// Whether health checks are disabled, including one that the image defines.
    pub is_health_check_disabled: bool,
    /// `restart`, otherwise `deploy.restart_policy.condition`.
    pub restart: Option<Text>,
    /// `user`.
    pub user: Option<Text>,
    /// `read_only`: the container can only write to its mounts.
    pub read_only: Option<Text>,
    /// `deploy.resources.limits.memory`, otherwise `mem_limit`.
    pub memory_limit: Option<Text>,
    /// Whether the service has `pre_start` steps, which may prepare its volumes.
    pub has_pre_start_steps: bool,
    /// Flags that are derived from options such as `group_add`, `secrets` and `tmpfs`.
    pub switches: ContainerSwitches,
    /// The options that the other fields do not describe in full. This only has those that rules read, unless
    /// [`keeps_other_options`](super::RunOptions::keeps_other_options) is set.
    pub other_options: Vec<OtherOption>,
    /// The location of a setting in `deploy` that only Swarm uses, such as `placement`.
    pub swarm_only_setting: Option<Span>,
    /// The services whose volumes or namespaces this one shares, through `volumes_from`, `ipc`, `pid`, `uts` or `cgroup`.
    pub shared_services: Vec<Text>,
    /// Whether the service is never started itself, and only exists for others to extend.
    pub is_template: bool,
}

impl ComposeService {
    /// Creates a service that has nothing but a name.
    pub fn with_name(name: Text, file: FileId) -> ComposeService {
        ComposeService {
            name,
            file,
            image: None,
            build: None,
            environment: Vec::new(),
            environment_gap: None,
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
            is_health_check_disabled: false,
            restart: None,
            user: None,
            read_only: None,
            memory_limit: None,
            has_pre_start_steps: false,
            switches: ContainerSwitches::default(),
            other_options: Vec::new(),
            swarm_only_setting: None,
            shared_services: Vec::new(),
            is_template: false,
        }
    }

    /// Returns `true` if the service sets a `command` or an `entrypoint`.
    pub fn has_command(&self) -> bool {
        self.command.is_some() || self.entrypoint.is_some()
    }

    /// Returns the words of the `entrypoint`, followed by those of the `command`.
    pub fn command_words(&self) -> impl Iterator<Item = &Text> {
        [&self.entrypoint, &self.command].into_iter().flatten().flat_map(|command| &command.words)
    }

    /// Returns `true` if other containers reach the service as `host` on any of its networks, ignoring case.
    pub fn has_host_name(&self, host: &str) -> bool {
        self.host_names().any(|name| name.eq_ignore_ascii_case(host))
    }

    /// Returns the names by which other containers reach the service: its aliases, its key, `container_name` and `hostname`.
    pub fn host_names(&self) -> impl Iterator<Item = &str> {
        let aliases = self.networks.iter().flat_map(|network| &network.aliases);
        aliases.chain([&self.name]).chain(&self.container_name).chain(&self.hostname).map(Text::as_str)
    }

    /// Returns `true` if the value of an environment variable contains `number`, as `kafka:9092` contains 9092 but not 92.
    pub fn environment_mentions_number(&self, number: u16) -> bool {
        self.environment
            .iter()
            .filter_map(|variable| variable.value.as_ref())
            .flat_map(|value| value.as_str().split(|c: char| !c.is_ascii_digit()))
            .any(|digits| digits.parse() == Ok(number))
    }

    /// Returns the names of the services that Compose starts before this one.
    fn dependency_names(&self) -> impl Iterator<Item = &str> {
        let depends_on = self.depends_on.iter().map(|dependency| &dependency.service);
        let links = self.links.iter().map(|(service, _)| service);
        let network_owner =
            self.network_mode.iter().filter_map(|mode| mode.as_str().strip_prefix("service:"));
        depends_on.chain(links).chain(&self.shared_services).map(Text::as_str).chain(network_owner)
    }
}

/// A service that another one waits for.
#[derive(Debug, Clone)]
pub struct ServiceDependency {
    /// The name of the service that is waited for.
    pub service: Text,
    /// `condition`; `None` in a list, where it is `service_started`.
    pub condition: Option<Text>,
    /// `false` for `required: false`, which allows the service to be disabled.
    pub required: bool,
}

/// A network that a service is attached to.
#[derive(Debug, Clone)]
pub struct NetworkAttachment {
    /// The network's key in the top-level `networks`; `default` if the service names none.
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
    /// Returns the path of the Dockerfile, or `None` if its name or the build context is unknown.
    pub fn dockerfile_path(&self) -> Option<String> {
        let name = match &self.dockerfile {
            Some(name) => name.known_str()?,
            None => crate::by_name::DOCKERFILE,
        };
        if name.starts_with('/') {
            return Some(path::normalise(name));
        }
        Some(path::join(self.folder.as_deref()?, name))
    }
}
