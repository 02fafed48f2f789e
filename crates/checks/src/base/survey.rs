//! What the caller has found out about the clusters that share files with those of a run.

use model::{ClusterRef, Loaded};
use reading::hash::{HashMap, HashSet};
use reading::source::{Sources, Span};

use crate::base::diagnostic::Code;

/// What a run cannot see in its own files. It only decides where advice and fixes go, never a finding.
#[derive(Debug, Default)]
pub struct Outside {
    /// The clusters around the PATH.
    pub survey: Option<Survey>,
    /// A key for each file name of the run and of the survey. Names that lead to one file have the same key.
    pub identities: HashMap<String, String>,
}

/// The clusters in some files, with the changes that they need.
#[derive(Debug)]
pub struct Survey {
    pub(crate) loaded: Loaded,
    pub(crate) needs: Needs,
}

impl Survey {
    /// The files that it has read.
    pub fn sources(&self) -> &Sources {
        &self.loaded.sources
    }
}

/// A change to one place in the files.
#[derive(Debug, Clone)]
pub(crate) struct Need {
    pub(crate) place: Span,
    pub(crate) action: Action,
}

/// What a [`Need`] does to its place.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) enum Action {
    /// Writes this text there.
    Write(String),
    /// Adds these names and values to the block that the place covers.
    Add(Vec<(String, String)>),
    /// Corrects a fault of this rule, in a way that only the prose of its help describes.
    Correct(Code),
}

/// The changes that the findings of each cluster ask for.
#[derive(Debug, Clone, Default)]
pub(crate) struct Needs {
    at_places: HashSet<(ClusterRef, Span, Action)>,
    /// A cluster that lacks a setting may get it in any of its blocks.
    added: HashSet<(ClusterRef, (String, String))>,
}

impl Needs {
    pub(crate) fn insert(&mut self, cluster: ClusterRef, need: &Need) {
        match &need.action {
            Action::Add(entries) => self.added.extend(entries.iter().map(|entry| (cluster, entry.clone()))),
            action => _ = self.at_places.insert((cluster, need.place, action.clone())),
        }
    }

    pub(crate) fn contains(&self, cluster: ClusterRef, need: &Need) -> bool {
        match &need.action {
            Action::Add(entries) => {
                !entries.is_empty()
                    && entries.iter().all(|entry| self.added.contains(&(cluster, entry.clone())))
            }
            action => self.at_places.contains(&(cluster, need.place, action.clone())),
        }
    }
}
