//! Deployments and their processes: what runs where, in the same form for every platform.

use std::fmt;
use std::sync::{Arc, LazyLock, OnceLock};

use super::host::Host;
use super::instance::{Endpoint, EndpointKind, Instance, Networking, Workload};
use super::start_commands::StartCommands;
use crate::clients::application::OutgoingRequests;
use crate::compose::launch::StackDeploy;
use crate::compose::start_environment::StartEnvironment;
use crate::kubernetes::admission::AdmissionFacts;
use crate::kubernetes::resources::KubernetesResources;
use kraftlint_knowledge::image::dockerfile::{self, BuiltImage};
use kraftlint_knowledge::script::{self, ScramUser, Script};
use kraftlint_reading::compose::{
    ComposeNetwork, ComposeProblem, ComposeVolume, HealthLimits, ServiceBuild, ServiceDependency,
};
use kraftlint_reading::container::{CommandWords, ContainerSwitches, Mount, OtherOption, Variable};
use kraftlint_reading::gap::InputGap;
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::size::SizeNotation;
use kraftlint_reading::source::FileId;
use kraftlint_reading::text::Text;

/// The tool or system that starts the processes of a deployment.
#[derive(Debug, Default)]
pub enum Platform {
    /// `docker compose`, or Swarm.
    Compose,
    Kubernetes(Box<KubernetesResources>),
    /// A script or a unit with `docker run`.
    DockerRun,
    /// A job of GitHub Actions.
    GitHubJob,
    /// A job of GitLab CI.
    GitLabJob,
    /// A task of Ansible.
    Ansible,
    /// Only the Dockerfile is known, not what starts the container.
    Dockerfile,
    /// Scripts, units or people start programs on a machine, without containers.
    #[default]
    Host,
}

impl Platform {
    /// Returns `true` if each container is started by a separate command that has all of its options, in no defined order.
    pub fn starts_one_by_one(&self) -> bool {
        matches!(self, Platform::DockerRun | Platform::Ansible | Platform::Dockerfile)
    }

    /// Returns `true` if all instances are on one network, where a name or a port of the platform may lead to several of them.
    pub fn has_flat_network(&self) -> bool {
        matches!(self, Platform::Kubernetes(_))
    }

    /// The notation in which the platform reads memory sizes.
    // RENAME size_notation
    pub fn units(&self) -> SizeNotation {
        match self {
            Platform::Kubernetes(_) => SizeNotation::Kubernetes,
            _ => SizeNotation::Docker,
        }
    }
}

/// What one command applies: a Compose project, a folder of manifests, the containers of a script or of a job.
#[derive(Debug, Default)]
pub struct Deployment {
    pub platform: Platform,
    /// The name of the deployment on its platform, if known.
    pub name: Option<String>,
    /// The name of a Compose project, if it contains an unknown variable.
    pub unknown_name: Option<Text>,
    /// The folder from which relative paths are resolved.
    pub folder: String,
    /// The folder in which the deployment is started, if that is not `folder`. Several folders may start the same files.
    // RENAME start_folder
    pub home: Option<String>,
    /// Whether a chart or an overlay generated the deployment. If so, `folder` is only a name and may not exist: `chart/values-dev`.
    // RENAME is_generated
    pub is_made: bool,
    /// The machine for which the templates of the deployment were rendered.
    pub host: Option<Arc<Host>>,
    /// The files that define the deployment, in the order in which they are read.
    pub files: Vec<FileId>,
    /// The env files whose variables were interpolated into `files`.
    pub env_files: Vec<FileId>,
    /// The variables in `env_files`.
    pub env_entries: Vec<EnvEntry>,
    /// The processes of the deployment. Each refers to its instance, which refers to its workload.
    pub processes: Vec<Process>,
    /// The endpoints with an unknown target, such as a Service for pods that are not in the files. All other endpoints are stored with
    /// their instances.
    pub other_endpoints: Vec<Endpoint>,
    /// The networks that the deployment declares.
    pub networks: Vec<ComposeNetwork>,
    /// The volumes that the deployment declares.
    pub volumes: Vec<ComposeVolume>,
    /// Whether the deployment may refer to things that other deployments define.
    // RENAME is_fragment
    pub fragment: bool,
    /// The Kubernetes namespace, if it is certain and decides which host names resolve.
    pub namespace: Option<String>,
    /// Problems in the files themselves.
    pub problems: Vec<ComposeProblem>,
    /// The first `docker stack deploy` of a project that is deployed to Docker Swarm.
    pub stack_deploy: Option<Box<StackDeploy>>,
    /// The variables and profiles that each `docker compose up` passes to a project with nodes.
    pub start_environments: Vec<StartEnvironment>,
    /// The facts that decide whether the Kubernetes API server accepts the objects of the deployment.
    pub admission: Option<Box<AdmissionFacts>>,
}

/// A variable in an env file of a deployment.
#[derive(Debug)]
pub struct EnvEntry {
    pub name: Text,
    /// Whether this is a Kafka variable with a value that neither a file of the deployment nor a script uses.
    pub is_unused: bool,
}

/// What runs in one container. Unknown parts are holes.
#[derive(Debug)]
pub struct Process {
    /// The name of the service or container, where it is first defined.
    pub name: Text,
    /// The container or pod in which the process runs.
    pub instance: Arc<Instance>,
    pub phase: ProcessPhase,
    /// The file in which `name` is defined.
    pub file: FileId,
    pub image: Option<Text>,
    pub build: Option<Box<ServiceBuild>>,
    pub build_source: BuildSource,
    /// The container's environment: `env_file`s, then `environment`; each name once, in order of first appearance.
    pub environment: Vec<Variable>,
    /// Why the environment may have more variables than those listed: an env file that could not be read, or an
    /// unknown name.
    // RENAME environment_gap
    pub environment_incomplete: Option<InputGap>,
    /// `volumes` and `configs`, in order.
    pub mounts: Vec<Mount>,
    /// The words of `command`; `None` if the image's own command is used.
    pub command: Option<CommandWords>,
    /// The words of `entrypoint`; `None` if the image's own entrypoint is used.
    pub entrypoint: Option<CommandWords>,
    /// `depends_on`, in order.
    pub depends_on: Vec<ServiceDependency>,
    /// `healthcheck.test`, with its `CMD` or `CMD-SHELL` if it is a list; `None` if there is none or it is
    /// disabled.
    pub health_test: Option<CommandWords>,
    /// The fields of `healthcheck` other than `test`.
    pub health_limits: Option<Box<HealthLimits>>,
    /// Whether the health check is disabled, including one that the image defines.
    pub health_is_off: bool,
    /// `restart`, otherwise `deploy.restart_policy.condition`.
    pub restart: Option<Text>,
    pub user: Option<Text>,
    /// `read_only`: the container can only write to its mounts.
    pub read_only: Option<Text>,
    /// `deploy.resources.limits.memory`, otherwise `mem_limit`.
    pub memory: Option<Text>,
    /// Whether the service has `pre_start` steps, which may prepare its volumes.
    // RENAME has_pre_start
    pub is_prepared: bool,
    /// The mount points of volumes that start empty, and that no other container writes to.
    pub empty_folders: Vec<Text>,
    /// Whether an operator creates the container from a resource, so that the files have no image, command or variables for it.
    // RENAME is_created_by_operator
    pub is_operated: bool,
    /// The containers that run before this one, in order, if they can leave files for it.
    pub preparations: Vec<Process>,
    /// The volumes that may be shared with `preparations`: each mount point, and the volume's name joined with the mounted subfolder.
    pub shared_volumes: Vec<(String, String)>,
    /// The image that the Dockerfile builds, for a tool or a known program. A node stores its image in `Node::built`.
    pub built: Option<Box<BuiltImage>>,
    /// Whether the process creates topics and then exits.
    pub is_job: bool,
    /// Whether the service only holds what several nodes have in common, but is started like any other service.
    pub is_stray_template: bool,
    /// The SCRAM users that the command creates.
    pub scram_users: Vec<ScramUser>,
    /// The container options for which it only matters whether they are set, such as `--rm`.
    pub switches: ContainerSwitches,
    /// The Docker options that no other field holds, such as `deploy.placement.constraints`.
    pub other_options: Vec<OtherOption>,
    /// The services that this one needs through `volumes_from`, `ipc` and similar keys, but not through `links` or `network_mode`.
    pub needs: Vec<Text>,
    /// The HTTP and JMX requests that the process sends.
    pub outgoing: OutgoingRequests,
    /// The commands that run at startup, if there are any. Read them through [`Process::started`].
    pub started: Option<Box<StartCommands>>,
    pub parsed: ParsedCommands,
}

/// A cache of the parsed commands of a [`Process`]. Most are never needed, so each is parsed on its first use.
#[derive(Debug, Default)]
pub struct ParsedCommands {
    own: OnceLock<Box<Script>>,
    with_image: OnceLock<Box<Script>>,
    health: OnceLock<Box<Script>>,
    health_words: OnceLock<Box<CommandWords>>,
}

/// Where the build instructions for the image of a container come from.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum BuildSource {
    /// The container's own definition, if the image is built at all.
    Own,
    /// A script, another service, or `[images]` in `kraftlint.toml`.
    Elsewhere,
    /// Nothing builds the image, but a Dockerfile copies the property file that the container starts with.
    Guessed,
}

/// When a process runs in its instance.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ProcessPhase {
    /// The process exits before the others start, so it shares no `localhost` with them.
    Init,
    /// The process to which the endpoints of the instance lead.
    Main,
    /// The process runs alongside the main process.
    Sidecar,
}

impl Deployment {
    pub fn is_kubernetes(&self) -> bool {
        matches!(self.platform, Platform::Kubernetes(_))
    }

    /// The name of the Helm release or Kustomize overlay that generated the deployment.
    // RENAME generator_name
    pub fn maker(&self) -> Option<&str> {
        self.is_made.then_some(&self.folder)
    }

    /// Returns `true` if different releases or overlays generated the two deployments, so that neither can refer to the other.
    pub fn is_apart_from(&self, other: &Deployment) -> bool {
        self.maker().zip(other.maker()).is_some_and(|(own, theirs)| own != theirs)
    }

    /// Returns `true` if a job of a CI workflow runs the deployment.
    pub fn is_workflow(&self) -> bool {
        matches!(self.platform, Platform::GitHubJob | Platform::GitLabJob)
    }

    /// Returns `true` if the variable comes from an env file that several services load. Each service may need only a part of such a file.
    // RENAME is_from_shared_env_file
    pub fn shares(&self, variable: &Variable) -> bool {
        let file = variable.name.span().file;
        let loads_file = |process: &&Process| {
            process.environment.iter().any(|v| v.from_file && v.name.span().file == file)
        };
        variable.from_file && self.processes.iter().filter(loads_file).nth(1).is_some()
    }

    /// The volume that the deployment declares with this key.
    pub fn volume(&self, key: &Text) -> Option<&ComposeVolume> {
        self.volumes.iter().find(|volume| volume.name.as_str() == key.as_str())
    }

    /// The services in `names`, and all services that they need directly or indirectly.
    pub fn needed_by<'p>(&'p self, names: impl Iterator<Item = &'p str>) -> HashSet<&'p str> {
        let services: HashMap<&str, &Process> = self.processes.iter().map(|s| (s.name.as_str(), s)).collect();
        let mut needed: HashSet<&str> = names.collect();
        let mut pending: Vec<&str> = needed.iter().copied().collect();
        while let Some(name) = pending.pop() {
            if let Some(service) = services.get(name) {
                pending.extend(service.needed_services().filter(|other| needed.insert(other)));
            }
        }
        needed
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

impl fmt::Display for Process {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.name.fmt(f)
    }
}

impl Process {
    /// Returns `true` if the container sets a command or an entrypoint.
    pub fn has_command(&self) -> bool {
        self.command.is_some() || self.entrypoint.is_some()
    }

    /// A process of which only the name is known.
    pub fn named(name: Text, file: FileId, instance: Arc<Instance>, phase: ProcessPhase) -> Process {
        Process {
            name,
            instance,
            phase,
            file,
            image: None,
            build: None,
            build_source: BuildSource::Own,
            environment: Vec::new(),
            environment_incomplete: None,
            mounts: Vec::new(),
            command: None,
            entrypoint: None,
            depends_on: Vec::new(),
            health_test: None,
            health_limits: None,
            health_is_off: false,
            restart: None,
            user: None,
            read_only: None,
            memory: None,
            is_prepared: false,
            empty_folders: Vec::new(),
            is_operated: false,
            preparations: Vec::new(),
            shared_volumes: Vec::new(),
            built: None,
            is_job: false,
            is_stray_template: false,
            scram_users: Vec::new(),
            switches: ContainerSwitches::default(),
            other_options: Vec::new(),
            needs: Vec::new(),
            outgoing: OutgoingRequests::default(),
            started: None,
            parsed: ParsedCommands::default(),
        }
    }

    /// The commands that run at startup. Empty if only the image's own entrypoint runs.
    pub fn started(&self) -> &StartCommands {
        static NOTHING: LazyLock<StartCommands> = LazyLock::new(StartCommands::default);
        self.started.as_deref().unwrap_or_else(|| &NOTHING)
    }

    /// Stores the commands that run at startup.
    pub fn set_started(&mut self, started: StartCommands) {
        let is_empty = started.script.commands.is_empty()
            && started.called.is_empty()
            && started.whole.code.is_empty()
            && started.preparations.is_empty();
        self.started = (!is_empty).then(|| Box::new(started));
    }

    /// The words of the container's entrypoint and command.
    pub fn words(&self) -> impl Iterator<Item = &Text> {
        [&self.entrypoint, &self.command].into_iter().flatten().flat_map(|words| &words.words)
    }

    /// Returns `true` if a part of [`Process::words`] is unknown, outside of comments and messages.
    pub fn has_unknown_word(&self) -> bool {
        self.words().any(|word| word.known().is_none() && script::without_prose(word).known().is_none())
    }

    /// The entrypoint and the command with which the container starts, including those that it inherits from the `built` image.
    pub fn start_words<'p>(
        &'p self,
        built: Option<&'p BuiltImage>,
    ) -> impl Iterator<Item = &'p CommandWords> {
        dockerfile::start(self.entrypoint.as_ref(), self.command.as_ref(), built)
    }

    /// The commands in [`Process::words`], without those that only show a message.
    pub fn actions(&self) -> &Script {
        static NOTHING: LazyLock<Script> = LazyLock::new(Script::default);
        if !self.has_command() {
            return &NOTHING;
        }
        self.parsed.own.get_or_init(|| {
            script::parse_argv(&Vec::from_iter(self.words().cloned())).without_messages().into()
        })
    }

    /// Like [`Process::actions`], but for [`Process::start_words`]. The result is cached, so `built` must be the image of this process.
    pub fn start_actions(&self, built: &BuiltImage) -> &Script {
        let words = self.start_words(Some(built)).flat_map(|words| &words.words);
        self.parsed
            .with_image
            .get_or_init(|| script::parse_argv(&Vec::from_iter(words.cloned())).without_messages().into())
    }

    /// The words of the health check, without comments and without the messages before the first command.
    pub fn health_words(&self) -> Option<&CommandWords> {
        let test = self.health_test.as_ref()?;
        Some(self.parsed.health_words.get_or_init(|| script::without_preamble(test.clone()).into()))
    }

    /// The commands of the health check.
    pub fn health_script(&self) -> Option<&Script> {
        let test = self.health_words()?;
        Some(self.parsed.health.get_or_init(|| script::parse_health_test(&test.words).into()))
    }

    /// The commands of each `RUN` in the Dockerfile of a tool or a known program.
    pub fn build_scripts(&self) -> impl Iterator<Item = &Script> + Clone {
        self.built.iter().flat_map(|built| &built.runs).map(|run| run.actions())
    }

    /// Returns `true` if other containers know the process as `host`, on any of its networks.
    // RENAME has_host_name
    pub fn is_called(&self, host: &str) -> bool {
        self.names().any(|name| name.eq_ignore_ascii_case(host))
    }

    /// The host names by which other containers find the process.
    // RENAME host_names
    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.endpoints()
            .iter()
            .filter(|endpoint| endpoint.kind != EndpointKind::Address)
            .map(|endpoint| endpoint.host.as_str())
    }

    /// The endpoints that lead to the process. Only the main process of an instance has any.
    pub fn endpoints(&self) -> &[Endpoint] {
        if self.phase == ProcessPhase::Main { &self.instance.endpoints } else { &[] }
    }

    /// The workload that defines this process and its replicas.
    pub fn workload(&self) -> &Workload {
        &self.instance.workload
    }

    /// The network mode of the process. A sidecar shares the addresses and ports of the main process.
    pub fn networking(&self) -> &Networking {
        match &self.instance.networking {
            Networking::Own | Networking::Flat if self.phase == ProcessPhase::Sidecar => &Networking::Sidecar,
            networking => networking,
        }
    }

    /// Returns `true` if the process has addresses of its own on the networks of its instance.
    pub fn has_own_addresses(&self) -> bool {
        matches!(self.networking(), Networking::Own | Networking::Flat)
    }

    /// The name of the other process in the deployment whose addresses and ports this one shares, if any.
    // RENAME network_owner
    pub fn joined(&self) -> Option<&str> {
        match self.networking() {
            Networking::Of(name) => Some(name),
            Networking::Sidecar => Some(self.instance.name.as_str()),
            _ => None,
        }
    }

    /// Returns `true` if `number` occurs in the value of an environment variable, and not just as a part of a longer number.
    // RENAME mentions_number
    pub fn names_number(&self, number: u16) -> bool {
        let mut numbers = self.values().flat_map(|v| v.as_str().split(|c: char| !c.is_ascii_digit()));
        numbers.any(|n| n.parse() == Ok(number))
    }

    /// The environment variable with this name.
    pub fn variable(&self, name: &str) -> Option<&Variable> {
        self.environment.iter().find(|variable| variable.name.as_str() == name)
    }

    /// The names of the environment variables.
    pub fn variable_names(&self) -> impl Iterator<Item = &str> + Clone {
        self.environment.iter().map(|variable| variable.name.as_str())
    }

    /// The values of the environment variables.
    pub fn values(&self) -> impl Iterator<Item = &Text> + Clone {
        self.environment.iter().filter_map(|variable| variable.value.as_ref())
    }

    /// The services that Compose starts before this one, without those that they need in turn.
    pub fn needed_services(&self) -> impl Iterator<Item = &str> {
        let depends_on = self.depends_on.iter().map(|dependency| &dependency.service);
        let links = self.instance.links.iter().map(|(service, _)| service);
        depends_on.chain(links).chain(&self.needs).map(Text::as_str).chain(self.joined())
    }
}
