//! What the caller has found out about the clusters that share files with those of a run.

use std::fmt::Debug;

use kraftlint_model::{ClusterRef, LoadedModel};
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::{FileId, Sources, Span};

use crate::base::diagnostic::Code;

/// Looks at what a run cannot see in its own files. A run only asks it if a finding leads to an edit.
pub trait Surveyor: Debug + Send + Sync {
    /// Whether the fixes of hints are shown or applied, too.
    fn counts_hints(&self) -> bool;

    /// Whether the PATH or an option leaves out files in which other clusters may be.
    fn has_more_files(&self) -> bool;

    /// Looks for the other users of the `edited` files, which are among the `sources` of the run.
    fn survey(&self, sources: &Sources, edited: &EditedFiles) -> OutsideFacts;
}

/// The files that the fixes and helps of a run may change, and those through which their clusters get them.
#[derive(Debug, Default)]
pub struct EditedFiles {
    /// Each file once.
    pub files: Vec<FileId>,
    /// Ansible uses some of them. An inventory does not name the files that it is used with.
    pub has_ansible: bool,
}

/// What a run cannot see in its own files. It only decides where advice and fixes go, never a finding.
#[derive(Debug, Default)]
pub struct OutsideFacts {
    /// The clusters around the PATH.
    pub survey: Option<Survey>,
    /// A key for each file name of the run and of the survey. Names that lead to one file have the same key.
    pub identities: HashMap<String, String>,
    /// The files of the run whose other users are unknown, because the search for them was cut short.
    pub unsearched: HashSet<FileId>,
}

impl OutsideFacts {
    /// The same for all names of one file.
    pub(crate) fn identity<'n>(&'n self, name: &'n str) -> &'n str {
        self.identities.get(name).map_or(name, String::as_str)
    }
}

/// The clusters in some files, with the changes that they need.
#[derive(Debug)]
pub struct Survey {
    pub(crate) loaded: LoadedModel,
    pub(crate) needs: NeededChanges,
}

impl Survey {
    /// The files that it has read.
    pub fn sources(&self) -> &Sources {
        &self.loaded.sources
    }
}

/// What two findings have in common if one edit cures both, even if their files are rendered.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct SharedMistake {
    pub(crate) code: Code,
    /// The line to correct, in the user's own files.
    pub(crate) place: Span,
    pub(crate) new_values: Vec<String>,
}

/// A change to one place in the files.
#[derive(Debug, Clone)]
pub(crate) struct NeededChange {
    pub(crate) place: Span,
    pub(crate) action: NeededAction,
}

/// What a [`NeededChange`] does to its place.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) enum NeededAction {
    /// Writes this text there.
    Write(String),
    /// Adds these names and values to the block that the place covers.
    Add(Vec<(String, String)>),
    /// Corrects a fault of this rule, in a way that only the prose of its help describes.
    Correct(Code),
}

/// The changes that the findings of each cluster ask for.
#[derive(Debug, Clone, Default)]
pub(crate) struct NeededChanges {
    at_places: HashSet<(ClusterRef, Span, NeededAction)>,
    /// A cluster that lacks a setting may get it in any of its blocks.
    added: HashSet<(ClusterRef, (String, String))>,
    pub(crate) of_clusters: HashSet<(ClusterRef, SharedMistake)>,
    /// By the name of the variant.
    pub(crate) of_variants: HashSet<(String, SharedMistake)>,
}

impl NeededChanges {
    pub(crate) fn insert(&mut self, cluster: ClusterRef, need: &NeededChange) {
        match &need.action {
            NeededAction::Add(entries) => {
                self.added.extend(entries.iter().map(|entry| (cluster, entry.clone())))
            }
            action => _ = self.at_places.insert((cluster, need.place, action.clone())),
        }
    }

    pub(crate) fn contains(&self, cluster: ClusterRef, need: &NeededChange) -> bool {
        match &need.action {
            NeededAction::Add(entries) => {
                !entries.is_empty()
                    && entries.iter().all(|entry| self.added.contains(&(cluster, entry.clone())))
            }
            action => self.at_places.contains(&(cluster, need.place, action.clone())),
        }
    }
}
