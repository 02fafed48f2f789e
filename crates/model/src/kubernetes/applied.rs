//! Which commands and controllers apply the Kubernetes manifests and Helm charts, and to which namespaces.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use crate::diff::node_inputs::InputParts;
use crate::diff::unfollowed_lines::UnfollowedFiles;
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::Span;
use kraftlint_reading::text::Text;

/// A controller that applies what is merged.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Deployer {
    /// A HelmRelease, or a Kustomization of Flux.
    Flux,
    /// An Application or an ApplicationSet.
    Argo,
}

/// All of it. Files are known by their names, which mean the same in another revision.
#[derive(Debug, Default)]
pub struct AppliedManifests {
    /// Every YAML file, and who applies it.
    pub files: BTreeMap<String, Vec<Arc<ManifestApplier>>>,
    /// For the title of each applier, what it names that could not be followed.
    pub unfollowed: HashMap<String, BTreeSet<String>>,
    /// The files of the deployers whose paths are not known.
    pub open_deployers: HashSet<String>,
    /// The workloads and the resources of operators, by their folder and the place of their name.
    pub objects: HashMap<(String, Span), Placement>,
    /// The files of the charts and overlays that could not be rendered.
    pub not_rendered: HashSet<String>,
    /// The releases of charts, by their chart and values files.
    pub releases: HashMap<Vec<String>, Vec<HelmRelease>>,
    /// The installations of each `Chart.yaml` that was not given to Helm.
    pub unread_releases: HashMap<String, Vec<ReleaseName>>,
    /// For each of these charts, the files outside it that give it values.
    pub unread_values: HashMap<String, Vec<String>>,
    /// The names of the resources `Kafka` that are patched, but not in their version.
    pub settled_versions: HashSet<Span>,
    /// The objects that make a Secret, by its name.
    pub secrets: HashMap<String, Vec<SecretSource>>,
    /// The references of programs to Secrets.
    pub secret_uses: Vec<SecretUse>,
    /// Whatever deploys Kafka, as far as no rule judges it. Only collected for a plan.
    pub deployers: InputParts,
    /// The lines in other files that concern a node. Only collected for a plan, too.
    pub searched: UnfollowedFiles,
    /// What had to be assumed to compare these files with the earlier ones.
    pub doubts: BTreeSet<String>,
}

/// A resource of a deployer, a command, or a kustomization that no other one includes.
#[derive(Debug, Clone, Default)]
pub struct ManifestApplier {
    /// `the Application kafka in argo/kafka.yaml`
    pub title: String,
    /// The file that has it.
    pub file: String,
    /// The `kind` of its object, if it is one.
    pub object: Option<Span>,
    /// The folder or file that it applies.
    pub path: String,
    /// The controller that it is for.
    pub deployer: Option<Deployer>,
    /// The name of the release, if it installs a chart.
    pub release: Option<String>,
    /// Its objects are deleted with it.
    pub prunes: bool,
}

/// Where an object goes.
#[derive(Debug)]
pub struct Placement {
    /// Its manifest or template.
    pub file: String,
    /// One for each way in which it is applied.
    pub targets: Vec<ApplyTarget>,
}

/// One of these ways.
#[derive(Debug)]
pub struct ApplyTarget {
    /// Who applies it.
    pub by: Arc<ManifestApplier>,
    /// Its namespace, if the files decide it.
    pub namespace: Option<Text>,
}

/// A release of a chart.
#[derive(Debug, Clone)]
pub struct HelmRelease {
    /// What the files call it.
    pub stated: ReleaseName,
    /// What its objects were made with.
    pub used: ReleaseName,
    /// The controller that installs it.
    pub deployer: Option<Deployer>,
}

/// What Helm knows a release by. A placeholder stands in for a part that is `None`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ReleaseName {
    /// Its name.
    pub name: Option<String>,
    /// Its namespace.
    pub namespace: Option<String>,
}

/// Where an object is written.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct ObjectLocation {
    /// The folder of its manifest, or of the overlay or release that makes it.
    pub folder: String,
    /// Empty if it names none.
    pub namespace: String,
    /// A chart or an overlay has made it.
    pub is_made: bool,
}

/// A KafkaUser, a Secret, or another object that becomes one.
#[derive(Debug)]
pub struct SecretSource {
    /// Where it is.
    pub location: ObjectLocation,
    /// `authentication.type` of a KafkaUser.
    pub login: Option<Text>,
    /// The name of the cluster of a KafkaUser.
    pub cluster: String,
}

/// A program that needs a Secret.
#[derive(Debug)]
pub struct SecretUse {
    /// Where it is.
    pub location: ObjectLocation,
    /// Its name.
    pub program: Text,
    /// The name of the Secret.
    pub secret: String,
}

/// The title of the words of a script, a makefile or a pipeline among the [deployers](AppliedManifests::deployers).
pub const DEPLOYING_COMMANDS: &str = "the commands that deploy Kafka";

/// The name of the part with the variables that those commands load from an env file.
pub const DEPLOYING_VARIABLES: &str = "the variables of the commands that deploy Kafka";
