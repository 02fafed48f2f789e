//! Deployments: what one command applies, in the same form for every platform.

use std::sync::Arc;

use super::host::Host;
use super::instance::Endpoint;
use super::process::Process;
use crate::compose::launch::StackDeploy;
use crate::compose::start_environment::StartEnvironment;
use crate::kubernetes::admission::AdmissionFacts;
use crate::kubernetes::resources::KubernetesResources;
use kraftlint_reading::compose::{ComposeNetwork, ComposeProblem, ComposeVolume};
use kraftlint_reading::container::Variable;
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
    pub fn size_notation(&self) -> SizeNotation {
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
    pub start_folder: Option<String>,
    /// Whether a chart or an overlay generated the deployment. If so, `folder` is only a name and may not exist: `chart/values-dev`.
    pub is_generated: bool,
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
    pub unresolved_endpoints: Vec<Endpoint>,
    /// The networks that the deployment declares.
    pub networks: Vec<ComposeNetwork>,
    /// The volumes that the deployment declares.
    pub volumes: Vec<ComposeVolume>,
    /// Whether the deployment may refer to things that other deployments define.
    pub is_fragment: bool,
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

impl Deployment {
    pub fn is_kubernetes(&self) -> bool {
        matches!(self.platform, Platform::Kubernetes(_))
    }

    /// The name of the Helm release or Kustomize overlay that generated the deployment.
    pub fn generator_name(&self) -> Option<&str> {
        self.is_generated.then_some(&self.folder)
    }

    /// Returns `true` if different releases or overlays generated the two deployments, so that neither can refer to the other.
    pub fn has_other_generator_than(&self, other: &Deployment) -> bool {
        self.generator_name().zip(other.generator_name()).is_some_and(|(own, theirs)| own != theirs)
    }

    /// Returns `true` if a job of a CI workflow runs the deployment.
    pub fn is_workflow(&self) -> bool {
        matches!(self.platform, Platform::GitHubJob | Platform::GitLabJob)
    }

    /// Returns `true` if the variable comes from an env file that several services load. Each service may need only a part of such a file.
    pub fn is_from_shared_env_file(&self, variable: &Variable) -> bool {
        let file = variable.name.span().file;
        let loads_file = |process: &&Process| {
            process.environment.iter().any(|v| v.is_from_env_file && v.name.span().file == file)
        };
        variable.is_from_env_file && self.processes.iter().filter(loads_file).take(2).count() == 2
    }

    /// The volume that the deployment declares with this key.
    pub fn volume(&self, key: &Text) -> Option<&ComposeVolume> {
        self.volumes.iter().find(|volume| volume.name.as_str() == key.as_str())
    }

    /// The services in `names`, and all services that they need directly or indirectly.
    pub fn with_dependencies<'p>(&'p self, names: impl Iterator<Item = &'p str>) -> HashSet<&'p str> {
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
        let declared = self.networks.iter().find(|network| network.name.as_str() == key);
        match declared.and_then(|network| network.fixed_name.as_ref()) {
            Some(name) => name.known_str().map(str::to_owned),
            None => Some([self.name.as_ref()?, "_", key].concat()),
        }
    }
}

/// A variable in an env file of a deployment.
#[derive(Debug)]
pub struct EnvEntry {
    pub name: Text,
    /// Whether this is a Kafka variable with a value that neither a file of the deployment nor a script uses.
    pub is_unused: bool,
}
