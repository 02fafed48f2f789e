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
use kraftlint_reading::source::FileId;
use kraftlint_reading::text::Text;

/// Who starts the processes of a deployment.
#[derive(Debug, Default)]
pub enum Platform {
    /// `docker compose`, or Swarm.
    Compose,
    /// Kubernetes.
    Kubernetes(Box<KubernetesResources>),
    /// A script or a unit with `docker run`.
    DockerRun,
    /// A job of GitHub Actions.
    GitHubJob,
    /// A job of GitLab CI.
    GitLabJob,
    /// A task of Ansible.
    Ansible,
    /// Anyone: only the Dockerfile is known.
    Dockerfile,
    /// Scripts, units or people start programs on a machine, without containers.
    #[default]
    Host,
}

impl Platform {
    /// Does a command start each container on its own, with all of its options and in no order?
    pub fn starts_one_by_one(&self) -> bool {
        matches!(self, Platform::DockerRun | Platform::Ansible | Platform::Dockerfile)
    }

    /// Are all instances on one network, where a name or a port of the platform may lead to several of them?
    pub fn has_flat_network(&self) -> bool {
        matches!(self, Platform::Kubernetes(_))
    }

    /// How it reads a size of memory.
    pub fn units(&self) -> kraftlint_reading::size::SizeNotation {
        match self {
            Platform::Kubernetes(_) => kraftlint_reading::size::SizeNotation::Kubernetes,
            _ => kraftlint_reading::size::SizeNotation::Docker,
        }
    }
}

/// What one command applies: a Compose project, a folder of manifests, the containers of a script or of a job.
#[derive(Debug, Default)]
pub struct Deployment {
    /// Who starts it.
    pub platform: Platform,
    /// Its name on the platform, if that is known.
    pub name: Option<String>,
    /// The name of a Compose project, if it contains an unknown variable.
    pub unknown_name: Option<Text>,
    /// Relative paths start here.
    pub folder: String,
    /// The folder where it is started, if that is a different one. Several folders may start the same files.
    pub home: Option<String>,
    /// A chart or an overlay made it. Then its folder may not exist, and only names it: `chart/values-dev`.
    pub is_made: bool,
    /// The machine for which its files were filled in.
    pub host: Option<Arc<Host>>,
    /// The files that define it, in the order in which they are read.
    pub files: Vec<FileId>,
    /// The files with the variables that were filled into them.
    pub env_files: Vec<FileId>,
    /// The variables in these env files.
    pub env_entries: Vec<EnvEntry>,
    /// What runs. Each process leads to its instance, and that to its workload.
    pub processes: Vec<Process>,
    /// The names behind which it is unknown what answers. All others are with their instances.
    pub other_endpoints: Vec<Endpoint>,
    /// The networks that it declares.
    pub networks: Vec<ComposeNetwork>,
    /// The volumes that it declares.
    pub volumes: Vec<ComposeVolume>,
    /// It may refer to things that other deployments define.
    pub fragment: bool,
    /// Its namespace, if that is certain and decides which names it knows.
    pub namespace: Option<String>,
    /// Problems in the files themselves.
    pub problems: Vec<ComposeProblem>,
    /// The first `docker stack deploy` of a project that is deployed to Docker Swarm.
    pub stack_deploy: Option<Box<StackDeploy>>,
    /// The variables and profiles that each `docker compose up` passes to a project with nodes.
    pub start_environments: Vec<StartEnvironment>,
    /// How the API server treats its objects, if Kubernetes runs it.
    pub admission: Option<Box<AdmissionFacts>>,
}

/// A variable in an env file of a deployment.
#[derive(Debug)]
pub struct EnvEntry {
    /// Its name.
    pub name: Text,
    /// It is a variable for Kafka with a value, and neither a file of the deployment nor a script uses it.
    pub is_unused: bool,
}

/// What runs in one container. Unknown parts are holes.
#[derive(Debug)]
pub struct Process {
    /// Its name, where it is first defined.
    pub name: Text,
    /// Where it runs.
    pub instance: Arc<Instance>,
    /// When it runs there.
    pub phase: ProcessPhase,
    /// The file of that key.
    pub file: FileId,
    /// `image`.
    pub image: Option<Text>,
    /// `build`.
    pub build: Option<Box<ServiceBuild>>,
    /// Where `build` comes from.
    pub build_source: BuildSource,
    /// The container's environment: `env_file`s, then `environment`; each name once, in order of first appearance.
    pub environment: Vec<Variable>,
    /// Why the environment may have more variables than those listed: an env file that could not be read, or an
    /// unknown name.
    pub environment_incomplete: Option<InputGap>,
    /// `volumes` and `configs`, in order.
    pub mounts: Vec<Mount>,
    /// `command`, as words; `None` if the image's own command is used.
    pub command: Option<CommandWords>,
    /// `entrypoint`, likewise.
    pub entrypoint: Option<CommandWords>,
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
    /// Where it mounts volumes that start empty, and that no other container writes to.
    pub empty_folders: Vec<Text>,
    /// An operator makes it of a resource, so it has no image, command or variables here.
    pub is_operated: bool,
    /// The containers that run before it, in order, if they can leave files for it.
    pub preparations: Vec<Process>,
    /// The volumes that it may share with these: where each is mounted, and its name with the folder in it.
    pub shared_volumes: Vec<(String, String)>,
    /// Its Dockerfile, if it is a tool or a known program. A node has its own.
    pub built: Option<Box<BuiltImage>>,
    /// It creates topics, and then it ends.
    pub is_job: bool,
    /// It only holds what several nodes have in common, but it is started like any other.
    pub is_stray_template: bool,
    /// The users for SCRAM that its command creates.
    pub scram_users: Vec<ScramUser>,
    /// Other options.
    pub switches: ContainerSwitches,
    /// The options of Docker that only a plan reads.
    pub other_options: Vec<OtherOption>,
    /// Services that it needs for other reasons than `links` and `network_mode`: `volumes_from`, `ipc` and
    /// similar.
    pub needs: Vec<Text>,
    /// Whom it asks over HTTP or JMX.
    pub outgoing: OutgoingRequests,
    /// The commands that it runs at its start, if there are any. Read them through [`Process::started`].
    pub started: Option<Box<StartCommands>>,
    /// Its commands, once someone has asked for them.
    pub parsed: ParsedCommands,
}

/// The commands of a [`Process`]. Most are never asked for, so each is parsed on its first use.
#[derive(Debug, Default)]
pub struct ParsedCommands {
    own: OnceLock<Box<Script>>,
    with_image: OnceLock<Box<Script>>,
    health: OnceLock<Box<Script>>,
    health_words: OnceLock<Box<CommandWords>>,
}

/// What says how the image of a container is built.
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
    /// It ends before the others start, so it shares no `localhost` with them.
    Init,
    /// It is the one that the endpoints of the instance lead to.
    Main,
    /// It runs beside that one.
    Sidecar,
}

impl Deployment {
    /// Does Kubernetes run it?
    pub fn is_kubernetes(&self) -> bool {
        matches!(self.platform, Platform::Kubernetes(_))
    }

    /// The name of the chart's release or of the overlay that made it.
    pub fn maker(&self) -> Option<&str> {
        self.is_made.then_some(&self.folder)
    }

    /// Did different releases or overlays make these two? Then neither sees the other.
    pub fn is_apart_from(&self, other: &Deployment) -> bool {
        self.maker().zip(other.maker()).is_some_and(|(own, theirs)| own != theirs)
    }

    /// Does a job of a CI workflow run it?
    pub fn is_workflow(&self) -> bool {
        matches!(self.platform, Platform::GitHubJob | Platform::GitLabJob)
    }

    /// Is the variable from an env file that several services get? Each of them may need only a part of it.
    pub fn shares(&self, variable: &Variable) -> bool {
        let file = variable.name.span().file;
        let gets = |s: &&Process| s.environment.iter().any(|v| v.from_file && v.name.span().file == file);
        variable.from_file && self.processes.iter().filter(gets).nth(1).is_some()
    }

    /// The volume that it declares with this key.
    pub fn volume(&self, key: &Text) -> Option<&ComposeVolume> {
        self.volumes.iter().find(|volume| volume.name.as_str() == key.as_str())
    }

    /// The services of `names` and all that they cannot start without.
    pub fn needed_by<'p>(&'p self, names: impl Iterator<Item = &'p str>) -> HashSet<&'p str> {
        let services: HashMap<&str, &Process> = self.processes.iter().map(|s| (s.name.as_str(), s)).collect();
        let mut all: HashSet<&str> = names.collect();
        let mut open: Vec<&str> = all.iter().copied().collect();
        while let Some(name) = open.pop() {
            if let Some(service) = services.get(name) {
                open.extend(service.needed_services().filter(|other| all.insert(other)));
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

/// Its name.
impl fmt::Display for Process {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.name.fmt(f)
    }
}

impl Process {
    /// Does it set a command or an entrypoint?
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

    /// The commands that it runs at its start. Empty if only the image's own entrypoint runs.
    pub fn started(&self) -> &StartCommands {
        static NOTHING: LazyLock<StartCommands> = LazyLock::new(StartCommands::default);
        self.started.as_deref().unwrap_or_else(|| &NOTHING)
    }

    /// Stores the commands that it runs at its start.
    pub fn set_started(&mut self, started: StartCommands) {
        let is_empty = started.script.commands.is_empty()
            && started.called.is_empty()
            && started.whole.code.is_empty()
            && started.preparations.is_empty();
        self.started = (!is_empty).then(|| Box::new(started));
    }

    /// The words of its entrypoint and its command.
    pub fn words(&self) -> impl Iterator<Item = &Text> {
        [&self.entrypoint, &self.command].into_iter().flatten().flat_map(|words| &words.words)
    }

    /// Is a part of these words unknown, outside of comments and messages?
    pub fn has_unknown_word(&self) -> bool {
        self.words().any(|word| word.known().is_none() && script::without_prose(word).known().is_none())
    }

    /// The entrypoint and the command with which it starts, those of its image included.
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

    /// The same for [`Process::start_words`]. `built` must be its own image.
    pub fn start_actions(&self, built: &BuiltImage) -> &Script {
        let words = self.start_words(Some(built)).flat_map(|words| &words.words);
        self.parsed
            .with_image
            .get_or_init(|| script::parse_argv(&Vec::from_iter(words.cloned())).without_messages().into())
    }

    /// Its health check, without comments and without the messages before the first command.
    pub fn health_words(&self) -> Option<&CommandWords> {
        let test = self.health_test.as_ref()?;
        Some(self.parsed.health_words.get_or_init(|| script::without_preamble(test.clone()).into()))
    }

    /// The commands of its health check.
    pub fn health_script(&self) -> Option<&Script> {
        let test = self.health_words()?;
        Some(self.parsed.health.get_or_init(|| script::parse_health_test(&test.words).into()))
    }

    /// The commands of each `RUN` in its Dockerfile, if it is a tool or a known program.
    pub fn build_scripts(&self) -> impl Iterator<Item = &Script> + Clone {
        self.built.iter().flat_map(|built| &built.runs).map(|run| run.actions())
    }

    /// Do other containers know it by this name, on any of its networks?
    pub fn is_called(&self, host: &str) -> bool {
        self.names().any(|name| name.eq_ignore_ascii_case(host))
    }

    /// The names by which other containers find it.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.endpoints()
            .iter()
            .filter(|endpoint| endpoint.kind != EndpointKind::Address)
            .map(|endpoint| endpoint.host.as_str())
    }

    /// The endpoints that lead to it.
    pub fn endpoints(&self) -> &[Endpoint] {
        if self.phase == ProcessPhase::Main { &self.instance.endpoints } else { &[] }
    }

    /// What the user wrote once for all of its copies.
    pub fn workload(&self) -> &Workload {
        &self.instance.workload
    }

    /// Whose addresses and ports it has.
    pub fn networking(&self) -> &Networking {
        match &self.instance.networking {
            Networking::Own | Networking::Flat if self.phase == ProcessPhase::Sidecar => &Networking::Sidecar,
            networking => networking,
        }
    }

    /// Does it have addresses of its own, on the networks of its instance?
    pub fn has_own_addresses(&self) -> bool {
        matches!(self.networking(), Networking::Own | Networking::Flat)
    }

    /// The name of the process in its deployment whose addresses it has, if that is another one.
    pub fn joined(&self) -> Option<&str> {
        match self.networking() {
            Networking::Of(name) => Some(name),
            Networking::Sidecar => Some(self.instance.name.as_str()),
            _ => None,
        }
    }

    /// Is this number in the value of one of its variables?
    pub fn names_number(&self, number: u16) -> bool {
        let mut numbers = self.values().flat_map(|v| v.as_str().split(|c: char| !c.is_ascii_digit()));
        numbers.any(|n| n.parse() == Ok(number))
    }

    /// Its variable with this name.
    pub fn variable(&self, name: &str) -> Option<&Variable> {
        self.environment.iter().find(|variable| variable.name.as_str() == name)
    }

    /// The names of its variables.
    pub fn variable_names(&self) -> impl Iterator<Item = &str> + Clone {
        self.environment.iter().map(|variable| variable.name.as_str())
    }

    /// The values of its variables.
    pub fn values(&self) -> impl Iterator<Item = &Text> + Clone {
        self.environment.iter().filter_map(|variable| variable.value.as_ref())
    }

    /// The services that Compose starts before this one, without those that they need in turn.
    pub fn needed_services(&self) -> impl Iterator<Item = &str> {
        let depends_on = self.depends_on.iter().map(|d| &d.service);
        let links = self.instance.links.iter().map(|l| &l.0);
        depends_on.chain(links).chain(&self.needs).map(Text::as_str).chain(self.joined())
    }
}
