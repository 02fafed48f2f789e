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

/// The settings that change the model.
#[derive(Debug, Clone, Copy)]
pub struct LoadOptions<'s> {
    /// What counts wherever no folder has its own.
    pub top: FolderOptions<'s>,
    /// The folders with a settings file of their own.
    pub nested: &'s NearestByFolder<FolderOptions<'s>>,
    /// The homes of the nodes for which the release in the files counts, and not `kafka_version`.
    pub own_releases: &'s BTreeSet<String>,
    /// What is known about files that are not on a disk.
    pub caveats: &'s PartialInput,
    /// The source files that are known to be the same in both revisions.
    pub unchanged: &'s UnchangedFiles,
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
    pub earlier: Option<RevisionModel<'s>>,
    /// The saved output of Kafka's tools.
    pub states: &'s [StateFolder],
    /// Two revisions are compared, so the passwords in variables count for logins.
    pub is_compared: bool,
    /// `--strict` applies to some of the files, so an example of `.env` fills no gap.
    pub is_strict: bool,
    /// The model also gets its `inputs`.
    pub is_for_plan: bool,
    /// A project also gets a stage with the values that each of its known starts replaces.
    pub assumes_plain_starts: bool,
}

/// The options that may differ from folder to folder.
#[derive(Debug, Clone, Copy)]
pub struct FolderOptions<'s> {
    /// Overrides the tags of images.
    pub kafka_version: Option<VersionSet>,
    /// Repositories with images of a known family, whatever their names.
    pub images: &'s [(String, Family)],
    /// Repositories with the paths of the Dockerfiles that build their images.
    pub dockerfiles: &'s [(String, String)],
    /// The user has said how Compose is started here.
    pub has_projects: bool,
}

impl<'s> LoadOptions<'s> {
    /// The options for something with these [homes](kraftlint_model::files::config_scope).
    pub(crate) fn at<'p>(&self, places: impl IntoIterator<Item = &'p str>) -> FolderOptions<'s> {
        if self.own_releases.is_empty() {
            return *self.nested.among(places).unwrap_or(&self.top);
        }

        let places = Vec::from_iter(places);
        let has_own_release = places.iter().any(|place| self.own_releases.contains(*place));
        let local = *self.nested.among(places).unwrap_or(&self.top);
        if has_own_release { FolderOptions { kafka_version: None, ..local } } else { local }
    }
}

impl FolderOptions<'_> {
    /// The releases of a node about which the files say nothing.
    pub(crate) fn versions(&self) -> VersionSet {
        self.kafka_version.unwrap_or_else(VersionSet::all)
    }
}
