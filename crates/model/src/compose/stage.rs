//! *Stages*: Compose projects that start the same nodes in different ways, such as a base file with the overlay for prod or for
//! staging.

use crate::ProcessRef;
use crate::deployments::instance::Workload;
use crate::table::{ClusterRef, DeploymentRef};
use kraftlint_reading::compose::{ComposeStarts, StartEvidence};
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::{FileId, Span, path};

/// The name of the stage that starts a base file without its only overlay, when that start is a guess. The nodes of the stage with the
/// overlay then get no prefix.
pub const BASE_ONLY_STAGE: &str = "base";

/// Returns the name that a node without a stage has in `stage`: `mq/dev/kafka1` for `mq/kafka1`.
pub fn name_in_stage(name: &str, stage: &str) -> String {
    path::child(&path::child(path::parent(name), stage), path::file_name(name))
}

/// One of several ways to start the same nodes.
#[derive(Debug, Clone)]
pub struct Stage {
    /// The name that prefixes the names of the nodes, such as `prod`. Empty for the plain start, and for starts that the user specifies.
    pub name: String,
    /// What the stage consists of, such as `compose.yml + compose.prod.yml`.
    pub title: String,
    /// The last of the stage's files that some other stage lacks.
    pub distinguishing_file: Option<FileId>,
    /// The project of the first stage among those that start the same nodes.
    pub first_project: DeploymentRef,
    /// The evidence that the project is started this way.
    pub evidence: StartEvidence,
    pub kind: StageKind,
}

impl Stage {
    /// The name of the stage in messages.
    pub fn label(&self) -> &str {
        if self.name.is_empty() { &self.title } else { &self.name }
    }

    /// Returns `true` if the stage is named like production. Saved files that fit several stages are probably from there.
    pub fn is_production(&self) -> bool {
        kraftlint_reading::compose::stage_in_name(&self.name)
            .is_some_and(|word| kraftlint_reading::by_name::is_production_stage(&word))
    }
}

/// The role of a stage when only *trial overlays* (for development, tests or staging) show how its base file is started.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum StageKind {
    /// Neither assumed nor a trial.
    #[default]
    Ordinary,
    /// The files without the trial overlays. No command shows that they are started this way.
    Assumed,
    /// The stage has a trial overlay, and another stage is assumed.
    Trial,
}

/// One way to start a project, in a form that another revision can read.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RecordedStart {
    /// The evidence that the project is started this way.
    pub evidence: StartEvidence,
    /// The file that contains the command, and the target or job in that file.
    pub routine: Option<(String, String)>,
    /// The project directory.
    pub folder: String,
    /// The compose files.
    pub files: Vec<String>,
    pub env_files: Vec<String>,
    /// The variables, each as `NAME=value`.
    pub variables: Vec<String>,
    /// Whether one of the overlays is for development, tests or staging.
    pub has_trial_overlay: bool,
    /// Whether the command may be meant for a machine other than a developer's.
    pub is_remote: bool,
    /// Whether the project has read a `.env`, or another file with variables.
    pub reads_env_file: bool,
    /// Whether the project is only [assumed](StageKind::Assumed) to run.
    pub is_assumed: bool,
    /// Whether there are commands that start the base, and each of them adds an overlay.
    pub always_has_overlay: bool,
}

/// The profiles and services that are enabled together, in addition to the services without a profile.
#[derive(Debug, Default)]
pub struct ProfileSelection {
    /// The enabled profiles. `*` stands for all.
    pub profiles: HashSet<String>,
    /// The services that a command names.
    pub services: HashSet<String>,
}

impl ProfileSelection {
    /// Selects the services of these profiles.
    pub fn of_profiles(profiles: Vec<String>) -> ProfileSelection {
        ProfileSelection { profiles: profiles.into_iter().collect(), ..ProfileSelection::default() }
    }

    fn enables(&self, service: &Workload) -> bool {
        self.services.contains(service.name.as_str())
            || self.profiles.contains("*")
            || service.profiles.iter().any(|profile| self.profiles.contains(profile.as_str()))
    }
}

/// Which values in `.env`, and which defaults, each known start of a project replaces.
#[derive(Debug, Default, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ReplacedValues {
    /// No values are replaced.
    #[default]
    None,
    /// Defaults that a deployment replaces. They only matter once they are edited.
    OnlyDefaults,
    /// Values in `.env`, or defaults that only builds, tests and demos replace.
    ProbablyUsed,
}

/// How the Compose projects of a run are started.
#[derive(Debug, Default)]
pub struct Stages {
    /// The stage of each project. A project that has only one way to start is not listed.
    pub by_project: HashMap<DeploymentRef, Stage>,
    /// The starts that each project stands for.
    pub starts: HashMap<DeploymentRef, ComposeStarts>,
    /// The values that go unchecked unless the run also assumes plain starts, which do not replace them.
    pub replaced_values: ReplacedValues,
    /// For each project with profiles, the combinations of profiles that may be enabled.
    pub selections: HashMap<DeploymentRef, Vec<ProfileSelection>>,
    /// The starts of the projects with nodes. Only collected when two revisions are compared.
    pub recorded_starts: Vec<(DeploymentRef, RecordedStart)>,
    /// The project in the earlier revision that each project continues. Several projects may continue the same one.
    pub earlier_projects: HashMap<DeploymentRef, DeploymentRef>,
    /// The earlier bases that were only assumed to run alone, and that the later revision replaces. They are neither compared nor
    /// reported as removed.
    pub superseded: HashSet<DeploymentRef>,
    /// The projects that add the first production overlay to a base that always had another overlay. They count as new clusters.
    pub first_in_production: HashSet<DeploymentRef>,
    /// The stages by which other releases of kraftlint name the nodes of a project, such as `ci` and `dev` for an assumed base. What the
    /// user has accepted for all of these stages is accepted for the project.
    pub former_stages: HashMap<DeploymentRef, Vec<String>>,
    /// Maps the folder in the node names of each stage to that folder without the stage: `mq` for `mq/prod`.
    pub folders_without_stage: HashMap<String, String>,
    /// For each cluster of a stage, the project of its first node.
    pub cluster_projects: HashMap<ClusterRef, DeploymentRef>,
    /// For each cluster of a stage, the corresponding cluster of the first stage.
    pub first_clusters: HashMap<ClusterRef, ClusterRef>,
}

impl Stages {
    /// Returns `name` without its stage: `mq/kafka1` for `mq/prod/kafka1`. kraftlint's settings refer to a node or client of any stage by
    /// this name.
    pub fn name_without_stage(&self, name: &str) -> Option<String> {
        let plain = path::child(self.folders_without_stage.get(path::parent(name))?, path::file_name(name));
        (plain != name).then_some(plain)
    }

    /// Returns the [former stages](Self::former_stages) of the project that runs `process`.
    pub fn former_stages_of(&self, process: Option<ProcessRef>) -> &[String] {
        process.and_then(|process| self.former_stages.get(&process.deployment)).map_or(&[], Vec::as_slice)
    }

    /// Returns `true` if `name` is the name of a container in a project with stages.
    pub fn is_staged_name(&self, name: &str) -> bool {
        self.folders_without_stage.contains_key(path::parent(name))
    }

    /// The spans of the names of the variables that start commands pass to a project, such as `TAG` in `TAG=1 docker compose up`.
    pub fn followed_variables(&self) -> HashSet<Span> {
        let starts = self.starts.values().flat_map(|starts| &starts.all);
        starts.flat_map(|start| &start.variables).map(|(name, _)| name.span()).collect()
    }

    /// Returns `true` if one start of `project` enables both services.
    pub fn are_enabled_together(&self, project: DeploymentRef, a: &Workload, b: &Workload) -> bool {
        self.selections
            .get(&project)
            .into_iter()
            .flatten()
            .any(|selection| selection.enables(a) && selection.enables(b))
    }

    /// The cluster of the first stage that corresponds to `cluster`, or `cluster` itself if it has no stages.
    pub fn first_cluster(&self, cluster: ClusterRef) -> ClusterRef {
        self.first_clusters.get(&cluster).copied().unwrap_or(cluster)
    }

    /// Returns `true` if the containers of `from` may reach those of `to`. A project without stages only reaches the first stage.
    pub fn may_reach(&self, from: DeploymentRef, to: DeploymentRef) -> bool {
        match (self.by_project.get(&from), self.by_project.get(&to)) {
            (_, None) => true,
            (None, Some(to_stage)) => to_stage.first_project == to,
            (Some(from_stage), Some(to_stage)) => from_stage.name == to_stage.name,
        }
    }
}
