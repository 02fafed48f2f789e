//! Which commands and controllers apply the Kubernetes manifests and Helm charts, and to which namespaces.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use crate::diff::node_inputs::InputParts;
use crate::diff::unfollowed_lines::UnfollowedFiles;
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::Span;
use kraftlint_reading::text::Text;

/// A GitOps controller, which applies manifests once they are merged.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Deployer {
    /// A HelmRelease, or a Kustomization of Flux.
    Flux,
    /// An Application or an ApplicationSet.
    Argo,
}

/// How the manifests and charts of a run are applied. Files are identified by their names, which stay valid in another revision.
#[derive(Debug, Default)]
pub struct AppliedManifests {
    /// The appliers of each YAML file.
    pub files: BTreeMap<String, Vec<Arc<ManifestApplier>>>,
    /// The references of each applier that could not be followed, by the title of the applier.
    pub unfollowed_references: HashMap<String, BTreeSet<String>>,
    /// The files of the deployers whose paths are not known.
    pub deployers_with_unknown_paths: HashSet<String>,
    /// The workloads and the operator resources, by their folder and the span of their name.
    pub objects: HashMap<(String, Span), Placement>,
    /// The files of the charts and overlays that could not be rendered.
    pub not_rendered: HashSet<String>,
    /// The releases of charts, by their chart and values files.
    pub releases: HashMap<Vec<String>, Vec<HelmRelease>>,
    /// The installations of each `Chart.yaml` that was not given to Helm.
    pub unread_releases: HashMap<String, Vec<ReleaseName>>,
    /// For each chart in `unread_releases`, the files outside the chart that give it values.
    pub unread_values: HashMap<String, Vec<String>>,
    /// The spans of the names of `Kafka` resources that are patched, but whose Kafka version no patch changes.
    pub settled_versions: HashSet<Span>,
    /// The objects that create a Secret, by the name of the Secret.
    pub secrets: HashMap<String, Vec<SecretSource>>,
    /// The references of programs to Secrets.
    pub secret_uses: Vec<SecretUse>,
    /// The commands and resources that deploy Kafka, as far as no rule checks them. Only collected for a plan.
    pub deployers: InputParts,
    /// The lines in other files that concern a node. Only collected for a plan.
    pub lines_in_other_files: UnfollowedFiles,
    /// The assumptions that were needed to compare these files with the earlier revision.
    pub assumptions: BTreeSet<String>,
}

/// Something that applies manifests: a Flux or Argo CD resource, a command, or a kustomization that no other one includes.
#[derive(Debug, Clone, Default)]
pub struct ManifestApplier {
    /// The name in messages, such as `the Application kafka in argo/kafka.yaml`.
    pub title: String,
    /// The file that defines the applier.
    pub file: String,
    /// The location of `kind`, if the applier is a Kubernetes object.
    pub object: Option<Span>,
    /// The folder or file that is applied.
    pub path: String,
    /// The controller that reads the applier.
    pub deployer: Option<Deployer>,
    /// For an Argo CD Application: the release name that a chart would get (`helm.releaseName`, or else the Application's name), if it
    /// is literal.
    pub release: Option<String>,
    /// Whether deleting the applier also deletes the objects that it applied.
    pub prunes: bool,
}

/// Where an object is defined, and where it is applied.
#[derive(Debug)]
pub struct Placement {
    /// The manifest or template that defines the object.
    pub file: String,
    pub targets: Vec<ApplyTarget>,
}

/// One way in which an object is applied.
#[derive(Debug)]
pub struct ApplyTarget {
    pub applier: Arc<ManifestApplier>,
    /// The namespace that the object is applied to, if the files determine it.
    pub namespace: Option<Text>,
}

/// A release of a chart.
#[derive(Debug, Clone)]
pub struct HelmRelease {
    /// The name and namespace that the files give to the release.
    pub stated: ReleaseName,
    /// The name and namespace with which the chart was rendered.
    pub rendered_with: ReleaseName,
    /// The controller that installs the release.
    pub deployer: Option<Deployer>,
}

/// The identity of a Helm release. A placeholder is used for a part that is `None`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ReleaseName {
    pub name: Option<String>,
    pub namespace: Option<String>,
}

/// The folder and namespace in which an object is defined.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct ObjectLocation {
    /// The folder of the manifest, or of the overlay or release that generates the object.
    pub folder: String,
    /// Empty if the object has no namespace.
    pub namespace: String,
    /// Whether a chart or an overlay generated the object.
    pub is_generated: bool,
}

/// A KafkaUser, a Secret, or another object that results in a Secret.
#[derive(Debug)]
pub struct SecretSource {
    pub location: ObjectLocation,
    /// `authentication.type` of a KafkaUser.
    pub authentication_type: Option<Text>,
    /// The name of the cluster of a KafkaUser.
    pub cluster: String,
}

/// A program that needs a Secret.
#[derive(Debug)]
pub struct SecretUse {
    pub location: ObjectLocation,
    /// The name of the program.
    pub program: Text,
    /// The name of the Secret.
    pub secret: String,
}

/// The title of the entry in [`AppliedManifests::deployers`] for the commands of a script, a makefile or a pipeline.
pub const DEPLOYING_COMMANDS: &str = "the commands that deploy Kafka";

/// The name of the part with the variables that the [`DEPLOYING_COMMANDS`] load from an env file.
pub const DEPLOYING_VARIABLES: &str = "the variables of the commands that deploy Kafka";
