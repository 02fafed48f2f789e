//! The options that affect loading, from the command line and from `kraftlint.toml`.

use std::collections::BTreeSet;

use kraftlint_knowledge::image::Family;
use kraftlint_knowledge::kafka::version::VersionSet;
use kraftlint_model::ClusterGroup;
use kraftlint_model::diff::change::RevisionModel;
use kraftlint_model::uncertainty::partial_input::PartialInput;
use kraftlint_reading::compose;
use kraftlint_reading::source::render::{Release, Renderer};
use kraftlint_reading::source::{NearestByFolder, StateFolder, UnchangedFiles};

/// The options that affect how the model is built.
#[derive(Debug, Clone, Copy)]
pub struct LoadOptions<'s> {
    /// The options for all folders to which no `nested` settings file applies.
    pub top_level: FolderOptions<'s>,
    /// The options of the folders that have their own `kraftlint.toml`.
    pub nested: &'s NearestByFolder<FolderOptions<'s>>,
    /// The [homes](kraftlint_model::files::config_scope) of the nodes that take their Kafka release from the files, even if
    /// `kafka_version` is set.
    pub homes_with_own_release: &'s BTreeSet<String>,
    /// What is known about input that is not on a disk, such as a pasted text.
    pub partial_input: &'s PartialInput,
    /// The source files that are known to be the same in both revisions.
    pub unchanged: &'s UnchangedFiles,
    /// Which Compose projects to read.
    pub compose: &'s compose::Options,
    /// The clusters that the user has declared.
    pub clusters: &'s [ClusterGroup],
    /// Whether the user has declared that all nodes belong to one cluster, and that no node is missing.
    pub one_cluster: bool,
    /// Runs Helm and Kustomize, if the user has asked for that.
    pub renderer: Option<&'s dyn Renderer>,
    /// The Helm releases that the user has declared.
    pub releases: &'s [Release],
    /// The deployed revision, if the files are compared with one. An operator keeps the ids that it assigned in that revision.
    pub earlier: Option<RevisionModel<'s>>,
    /// The saved output of Kafka's tools.
    pub states: &'s [StateFolder],
    /// Whether two revisions are compared. If so, the model also records how each node is deployed.
    pub is_compared: bool,
    /// Whether `--strict` applies to any of the files. If so, an example such as `.env.example` does not replace a missing env file.
    pub is_strict: bool,
    /// Whether the model is for a plan, which is about what the files will deploy, and so ignores files saved from running nodes.
    pub is_for_plan: bool,
    /// Whether the model records everything that reaches a node, including what no rule reads, to tell which nodes restart.
    pub records_node_inputs: bool,
    /// Whether a Compose project gets an extra stage for a bare `docker compose up`, with the values from `.env` and the defaults that
    /// all of its known start commands override.
    pub assumes_plain_starts: bool,
}

/// The options that may differ from folder to folder.
#[derive(Debug, Clone, Copy)]
pub struct FolderOptions<'s> {
    /// The Kafka releases that the user has declared. They override the tags of images.
    pub kafka_version: Option<VersionSet>,
    /// Image repositories, each with the family that the user has declared for it.
    pub images: &'s [(String, Family)],
    /// Image repositories, each with the path of the Dockerfile that builds it.
    pub dockerfiles: &'s [(String, String)],
    /// Whether the user has declared the Compose projects of this folder.
    pub has_declared_projects: bool,
}

impl<'s> LoadOptions<'s> {
    /// Returns the options for a file, process or node with these [homes](kraftlint_model::files::config_scope).
    pub(crate) fn for_homes<'p>(&self, homes: impl IntoIterator<Item = &'p str>) -> FolderOptions<'s> {
        if self.homes_with_own_release.is_empty() {
            return *self.nested.for_paths(homes).unwrap_or(&self.top_level);
        }

        let homes = Vec::from_iter(homes);
        let has_own_release = homes.iter().any(|home| self.homes_with_own_release.contains(*home));
        let options = *self.nested.for_paths(homes).unwrap_or(&self.top_level);
        if has_own_release { FolderOptions { kafka_version: None, ..options } } else { options }
    }
}

impl FolderOptions<'_> {
    /// Returns the Kafka releases to assume for a node whose files name none.
    pub(crate) fn default_versions(&self) -> VersionSet {
        self.kafka_version.unwrap_or_else(VersionSet::all)
    }
}
