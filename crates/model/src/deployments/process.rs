//! [`Process`]: what runs in one container, in the same form for every platform.

use std::fmt;
use std::sync::{Arc, LazyLock, OnceLock};

use super::instance::{Endpoint, EndpointKind, Instance, Networking, Workload};
use super::start_commands::StartCommands;
use crate::clients::application::OutgoingRequests;
use kraftlint_knowledge::image::dockerfile::{self, BuiltImage};
use kraftlint_knowledge::script::{self, ScramUser, Script};
use kraftlint_reading::compose::{HealthLimits, ServiceBuild, ServiceDependency};
use kraftlint_reading::container::{
    CommandWords, ContainerSwitches, ENV_FILE_OPTION_NAME, Mount, OtherOption, Variable,
};
use kraftlint_reading::gap::InputGap;
use kraftlint_reading::source::FileId;
use kraftlint_reading::text::Text;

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
    pub environment_gap: Option<InputGap>,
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
    pub is_health_check_disabled: bool,
    /// `restart`, otherwise `deploy.restart_policy.condition`.
    pub restart: Option<Text>,
    pub user: Option<Text>,
    /// `read_only`: the container can only write to its mounts.
    pub read_only: Option<Text>,
    /// `deploy.resources.limits.memory`, otherwise `mem_limit`.
    pub memory: Option<Text>,
    /// Whether the service has `pre_start` steps, which may prepare its volumes.
    pub has_pre_start: bool,
    /// The mount points of volumes that start empty, and that no other container writes to.
    pub empty_folders: Vec<Text>,
    /// Whether an operator creates the container from a resource, so that the files have no image, command or variables for it.
    pub is_created_by_operator: bool,
    /// The pod's init containers, in order and without sidecars. Only filled for a main container that runs Kafka and has no patches.
    pub init_containers: Vec<Process>,
    /// The volumes that may be shared with `init_containers`: each mount point, and the volume's name joined with the mounted subfolder.
    pub shared_volumes: Vec<(String, String)>,
    /// The image that the Dockerfile builds, for a tool or a known program. A node stores its image in `Node::built_image`.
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
    pub implicit_dependencies: Vec<Text>,
    /// The HTTP and JMX requests that the process sends.
    pub outgoing: OutgoingRequests,
    /// The commands that run at startup, if there are any. Read them through [`Process::started`].
    pub started: Option<Box<StartCommands>>,
    pub parsed_commands: ParsedCommands,
}

impl Process {
    /// Returns the entries of the container's `env_file`.
    pub fn env_file_options(&self) -> impl Iterator<Item = &OtherOption> {
        self.other_options.iter().filter(|option| option.name == ENV_FILE_OPTION_NAME)
    }

    /// Creates a process that has no image, command or options yet.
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
            environment_gap: None,
            mounts: Vec::new(),
            command: None,
            entrypoint: None,
            depends_on: Vec::new(),
            health_test: None,
            health_limits: None,
            is_health_check_disabled: false,
            restart: None,
            user: None,
            read_only: None,
            memory: None,
            has_pre_start: false,
            empty_folders: Vec::new(),
            is_created_by_operator: false,
            init_containers: Vec::new(),
            shared_volumes: Vec::new(),
            built: None,
            is_job: false,
            is_stray_template: false,
            scram_users: Vec::new(),
            switches: ContainerSwitches::default(),
            other_options: Vec::new(),
            implicit_dependencies: Vec::new(),
            outgoing: OutgoingRequests::default(),
            started: None,
            parsed_commands: ParsedCommands::default(),
        }
    }

    /// Returns `true` if the container sets a command or an entrypoint.
    pub fn has_command(&self) -> bool {
        self.command.is_some() || self.entrypoint.is_some()
    }

    /// The commands that run at startup. Empty if only the image's own entrypoint runs.
    pub fn started(&self) -> &StartCommands {
        static EMPTY: LazyLock<StartCommands> = LazyLock::new(StartCommands::default);
        self.started.as_deref().unwrap_or_else(|| &EMPTY)
    }

    /// Stores the commands that run at startup. If there are no commands, script calls, code or init containers, nothing is stored.
    pub fn set_started(&mut self, started: StartCommands) {
        let is_empty = started.script.commands.is_empty()
            && started.script_calls.is_empty()
            && started.unfiltered.code.is_empty()
            && started.init_containers.is_empty();
        self.started = (!is_empty).then(|| Box::new(started));
    }

    /// The words of the container's entrypoint and command.
    pub fn words(&self) -> impl Iterator<Item = &Text> {
        [&self.entrypoint, &self.command].into_iter().flatten().flat_map(|words| &words.words)
    }

    /// Returns `true` if a part of [`Process::words`] is unknown, outside of comments and messages.
    pub fn has_unknown_word(&self) -> bool {
        self.words()
            .any(|word| word.known_str().is_none() && script::without_prose(word).known_str().is_none())
    }

    /// The entrypoint and the command with which the container starts, including those that it inherits from the `built` image.
    pub fn start_words<'p>(
        &'p self,
        built: Option<&'p BuiltImage>,
    ) -> impl Iterator<Item = &'p CommandWords> {
        dockerfile::start_command(self.entrypoint.as_ref(), self.command.as_ref(), built)
    }

    /// The commands in [`Process::words`], without those that only show a message.
    pub fn actions(&self) -> &Script {
        static EMPTY: LazyLock<Script> = LazyLock::new(Script::default);
        if !self.has_command() {
            return &EMPTY;
        }
        self.parsed_commands.actions.get_or_init(|| {
            script::parse_argv(&Vec::from_iter(self.words().cloned())).without_messages().into()
        })
    }

    /// Like [`Process::actions`], but for [`Process::start_words`]. The result is cached, so `built` must be the image of this process.
    pub fn start_actions(&self, built: &BuiltImage) -> &Script {
        let words = self.start_words(Some(built)).flat_map(|words| &words.words);
        self.parsed_commands
            .start_actions
            .get_or_init(|| script::parse_argv(&Vec::from_iter(words.cloned())).without_messages().into())
    }

    /// The words of the health check, without comments and without the messages before the first command.
    pub fn health_words(&self) -> Option<&CommandWords> {
        let test = self.health_test.as_ref()?;
        Some(self.parsed_commands.health_words.get_or_init(|| script::without_preamble(test.clone()).into()))
    }

    /// The commands of the health check.
    pub fn health_script(&self) -> Option<&Script> {
        let test = self.health_words()?;
        Some(self.parsed_commands.health_script.get_or_init(|| script::parse_health_test(&test.words).into()))
    }

    /// The commands of each `RUN` in the Dockerfile of a tool or a known program.
    pub fn build_scripts(&self) -> impl Iterator<Item = &Script> + Clone {
        self.built.iter().flat_map(|built| &built.runs).map(|run| run.actions())
    }

    /// Returns `true` if other containers know the process as `host`, on any of its networks.
    pub fn has_host_name(&self, host: &str) -> bool {
        self.host_names().any(|name| name.eq_ignore_ascii_case(host))
    }

    /// The host names by which other containers find the process.
    pub fn host_names(&self) -> impl Iterator<Item = &str> {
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
    pub fn network_owner(&self) -> Option<&str> {
        match self.networking() {
            Networking::SharedWith(name) => Some(name),
            Networking::Sidecar => Some(self.instance.name.as_str()),
            _ => None,
        }
    }

    /// Returns `true` if `number` occurs in the value of an environment variable, and not just as a part of a longer number.
    pub fn mentions_number(&self, number: u16) -> bool {
        let mut numbers =
            self.variable_values().flat_map(|v| v.as_str().split(|c: char| !c.is_ascii_digit()));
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
    pub fn variable_values(&self) -> impl Iterator<Item = &Text> + Clone {
        self.environment.iter().filter_map(|variable| variable.value.as_ref())
    }

    /// The services that Compose starts before this one, without those that they need in turn.
    pub fn needed_services(&self) -> impl Iterator<Item = &str> {
        let depends_on = self.depends_on.iter().map(|dependency| &dependency.service);
        let links = self.instance.links.iter().map(|(service, _)| service);
        depends_on
            .chain(links)
            .chain(&self.implicit_dependencies)
            .map(Text::as_str)
            .chain(self.network_owner())
    }
}

impl fmt::Display for Process {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.name.fmt(f)
    }
}

/// A cache of the parsed commands of a [`Process`]. Most are never needed, so each is parsed on its first use.
#[derive(Debug, Default)]
pub struct ParsedCommands {
    actions: OnceLock<Box<Script>>,
    start_actions: OnceLock<Box<Script>>,
    health_script: OnceLock<Box<Script>>,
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
