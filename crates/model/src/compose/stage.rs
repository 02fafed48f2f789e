//! *Stages*: Compose projects that start the same nodes in different ways, such as a base file with the overlay for prod or for
//! staging.

use crate::deployments::instance::Workload;
use crate::table::{ClusterRef, DeploymentRef};
use kraftlint_reading::compose::{ComposeStarts, StartEvidence};
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::{FileId, Span, path};

/// What a base is called if only a guess starts it alone, and its one overlay keeps the plain names.
pub const BASE_ALONE: &str = "base";

/// One of several ways to start the same nodes.
#[derive(Debug, Clone)]
pub struct Stage {
    /// `prod`, which its nodes have in their names. It is empty for the plain start, and for those of the user.
    pub name: String,
    /// What it is made of: `compose.yml + compose.prod.yml`.
    pub title: String,
    /// The last file that not all the others have.
    pub own_file: Option<FileId>,
    /// The first of these stages.
    pub first: DeploymentRef,
    /// How it is known.
    pub basis: StartEvidence,
    /// Its part among stages of which one is assumed.
    pub kind: StageKind,
}

/// The part of a stage, if only overlays for development, tests or staging show how its base is started.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum StageKind {
    /// Neither of the others.
    #[default]
    Ordinary,
    /// The files without those overlays. No command shows that they are started this way.
    Assumed,
    /// It has such an overlay, and another stage is assumed.
    Trial,
}

/// A start, in a form that another revision can read.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RecordedStart {
    /// How it is known.
    pub basis: StartEvidence,
    /// The file with its command, and the target or job in there.
    pub routine: Option<(String, String)>,
    /// Its project directory.
    pub folder: String,
    /// Its compose files.
    pub files: Vec<String>,
    /// Its env files.
    pub env_files: Vec<String>,
    /// Each as `NAME=value`.
    pub variables: Vec<String>,
    /// One of its overlays is for development, tests or staging.
    pub has_trial_overlay: bool,
    /// Its command may be for another machine than the one of a developer.
    pub is_remote: bool,
    /// Its project has read a `.env`, or another file with variables.
    pub reads_env_file: bool,
    /// Its project is only [assumed](StageKind::Assumed) to run.
    pub is_assumed: bool,
}

/// What is switched on at the same time, beside the services without a profile.
#[derive(Debug, Default)]
pub struct ProfileSelection {
    /// `*` stands for all.
    pub profiles: HashSet<String>,
    /// The services that a command names.
    pub services: HashSet<String>,
}

impl ProfileSelection {
    /// The services of these profiles.
    pub fn of_profiles(profiles: Vec<String>) -> ProfileSelection {
        ProfileSelection { profiles: profiles.into_iter().collect(), ..ProfileSelection::default() }
    }

    fn has(&self, service: &Workload) -> bool {
        self.services.contains(service.name.as_str())
            || self.profiles.contains("*")
            || service.profiles.iter().any(|own| self.profiles.contains(own.as_str()))
    }
}

/// Which values in `.env`, and which defaults, each known start of a project replaces.
#[derive(Debug, Default, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ReplacedValues {
    /// There are none.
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
    /// A project that has only one way to start is not here.
    pub all: HashMap<DeploymentRef, Stage>,
    /// The starts that each project stands for.
    pub starts: HashMap<DeploymentRef, ComposeStarts>,
    /// What a run misses unless it assumes plain starts.
    pub replaced_values: ReplacedValues,
    /// For a project with profiles, each way to switch some of them on.
    pub selections: HashMap<DeploymentRef, Vec<ProfileSelection>>,
    /// The starts of the projects with nodes. Only collected when two revisions are compared.
    pub recorded: Vec<(DeploymentRef, RecordedStart)>,
    /// What each of those was in the earlier revision. Several may come from one.
    pub earlier: HashMap<DeploymentRef, DeploymentRef>,
    /// The earlier projects that only existed because a command had a trial overlay, which it has lost. They are neither compared
    /// nor reported as removed.
    pub superseded: HashSet<DeploymentRef>,
    /// For the folder in the names of each stage, that without the stage: `mq` for `mq/prod`.
    pub plain_folders: HashMap<String, String>,
    /// For each cluster of a stage, the project of its first node.
    pub of_clusters: HashMap<ClusterRef, DeploymentRef>,
    /// For each of these, the cluster of the first stage.
    pub first_clusters: HashMap<ClusterRef, ClusterRef>,
}

impl Stages {
    /// `mq/kafka1` for `mq/prod/kafka1`. Settings know a node or a client of any stage by that.
    pub fn plain_name(&self, name: &str) -> Option<String> {
        let plain = path::child(self.plain_folders.get(path::parent(name))?, path::file_name(name));
        (plain != name).then_some(plain)
    }

    /// Is it the name of a container in a project with stages?
    pub fn has_name(&self, name: &str) -> bool {
        self.plain_folders.contains_key(path::parent(name))
    }

    /// The names of the variables that were followed into a project, where their commands set them.
    pub fn followed_variables(&self) -> HashSet<Span> {
        let starts = self.starts.values().flat_map(|starts| &starts.all);
        starts.flat_map(|start| &start.variables).map(|(name, _)| name.span()).collect()
    }

    /// Does one start of `project` switch on both of these services?
    pub fn are_switched_on_together(&self, project: DeploymentRef, a: &Workload, b: &Workload) -> bool {
        self.selections
            .get(&project)
            .into_iter()
            .flatten()
            .any(|selection| selection.has(a) && selection.has(b))
    }

    /// The cluster that stands for all stages of this one.
    pub fn first_cluster(&self, cluster: ClusterRef) -> ClusterRef {
        self.first_clusters.get(&cluster).copied().unwrap_or(cluster)
    }

    /// May containers of `own` find those of `other`? A project outside the stages meets the first.
    pub fn meet(&self, own: DeploymentRef, other: DeploymentRef) -> bool {
        match (self.all.get(&own), self.all.get(&other)) {
            (_, None) => true,
            (None, Some(theirs)) => theirs.first == other,
            (Some(own), Some(theirs)) => own.name == theirs.name,
        }
    }
}

impl Stage {
    /// What a sentence calls it.
    pub fn label(&self) -> &str {
        if self.name.is_empty() { &self.title } else { &self.name }
    }

    /// Is it named like production? Saved files that fit several stages are probably from there.
    pub fn is_live(&self) -> bool {
        kraftlint_reading::compose::stage_in(&self.name)
            .is_some_and(|word| kraftlint_reading::by_name::is_live(&word))
    }
}
