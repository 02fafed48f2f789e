//! What the user can say about loading.

use knowledge::image::Family;
use knowledge::kafka::version::VersionSet;
use model::ClusterGroup;
use model::change::Side;
use reading::compose;
use reading::source::StateFolder;
use reading::source::render::{Release, Renderer};

/// The settings that change the model.
#[derive(Debug, Clone, Copy)]
pub struct Options<'s> {
    /// Overrides the tags of images.
    pub kafka_version: Option<VersionSet>,
    /// Repositories with images of a known family, whatever their names.
    pub images: &'s [(String, Family)],
    /// Which Compose projects to read.
    pub compose: &'s compose::Options,
    /// The clusters that the user has declared.
    pub clusters: &'s [ClusterGroup],
    /// All nodes belong to one cluster, and no node is missing.
    pub one_cluster: bool,
    /// Runs Helm and Kustomize, if the user has asked for that.
    pub renderer: Option<&'s dyn Renderer>,
    /// The releases that the user has declared.
    pub releases: &'s [Release],
    /// The revision that runs, if the files are compared with one. An operator remembers its ids.
    pub earlier: Option<Side<'s>>,
    /// The saved output of Kafka's tools.
    pub states: &'s [StateFolder],
    /// Two revisions are compared, so the passwords in variables count for logins.
    pub is_compared: bool,
    /// The model also gets its `inputs`.
    pub is_for_plan: bool,
}

impl Options<'_> {
    /// The releases of a node about which the files say nothing.
    pub(crate) fn versions(&self) -> VersionSet {
        self.kafka_version.unwrap_or_else(VersionSet::all)
    }
}
