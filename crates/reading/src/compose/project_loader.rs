//! The state while one project is read.

use std::rc::Rc;

use super::file_cache::ComposeFileCache;
use super::merged_files::{MergedFiles, ScopedNode, TagReset};
use super::options::ProjectView;
use super::problem::{ComposeProblem, ComposeProblems};
use super::values::{InterpolatedFile, InterpolationScope};
use super::variables::ComposeVariables;
use crate::gap::{GapCause, InputGap};
use crate::hash::{HashMap, HashSet};
use crate::source::FileId;
use crate::text::Text;
use crate::yaml::{self, NodeId};

/// The maximum number of list and mapping entries in the services of one project; those of shared anchors and
/// extended bases count for each service. Ten thousand services with fifty entries each are more than anyone
/// runs on one host, but a small file could ask for a thousand times as many.
const ENTRIES: usize = 500_000;

/// The message when a project has more than [`ENTRIES`].
pub(super) const TOO_LARGE: &str = "the project is too large to be read completely";

/// How much of a project has been merged, which decides what Compose checks at that point.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum MergeStage {
    /// Some documents: later ones may still remove things (`loader/loader.go`, `loadYamlFile`).
    Document,
    /// All documents of an include (`loadYamlModel`).
    Included,
    /// The whole project.
    Complete,
}

/// The state while one project is read.
pub(super) struct ProjectLoader<'r, 'a> {
    pub(super) store: &'r mut ComposeFileCache<'a>,
    pub(super) view: ProjectView,
    pub(super) scopes: Vec<Rc<InterpolationScope>>,
    pub(super) problems: ComposeProblems,
    /// If it is read for one host: the env files of that host, its own last.
    pub(super) of_host: Vec<String>,
    /// See [`ComposeStart::has_raw_env_files`](super::ComposeStart::has_raw_env_files).
    pub(super) has_raw_env_files: bool,
    /// Models of files that `extends` names, and of documents in progress.
    pub(super) models: Vec<MergedFiles>,
    /// The model of an extended file, by file and scope (folder and variables).
    pub(super) extended: HashMap<(FileId, u32), usize>,
    /// What the last document of such a file removes, by its model.
    pub(super) extended_resets: HashMap<usize, Rc<Vec<TagReset>>>,
    /// Files that `include` and `extends` name.
    pub(super) referred: Vec<(FileId, bool)>,
    /// Services that others extend: the file and name of each.
    pub(super) bases: HashSet<(FileId, String)>,
    /// The files whose includes are being followed.
    pub(super) including: Vec<FileId>,
    /// How many files were included.
    pub(super) includes: u32,
    /// The selected profiles; `None` if none is selected, in which case services of all profiles are read.
    pub(super) active: Option<Vec<String>>,
    /// How much has been merged so far.
    pub(super) stage: MergeStage,
    /// The top-level keys that have been merged.
    pub(super) top: HashSet<String>,
    /// By top-level `x-` key, the last place with a value.
    pub(super) extensions: HashMap<String, ScopedNode>,
    /// The names of jobs.
    pub(super) jobs: HashSet<String>,
    /// The number of documents so far.
    pub(super) numbered: u32,
    /// How many of [`ENTRIES`] are left.
    entries: usize,
}

impl<'r, 'a> ProjectLoader<'r, 'a> {
    pub(super) fn new(
        store: &'r mut ComposeFileCache<'a>,
        view: ProjectView,
        folder: String,
        variables: ComposeVariables,
    ) -> ProjectLoader<'r, 'a> {
        ProjectLoader {
            store,
            view,
            scopes: vec![Rc::new(InterpolationScope { folder, variables: Rc::new(variables) })],
            problems: ComposeProblems::default(),
            of_host: Vec::new(),
            has_raw_env_files: false,
            models: Vec::new(),
            extended: HashMap::default(),
            extended_resets: HashMap::default(),
            referred: Vec::new(),
            bases: HashSet::default(),
            including: Vec::new(),
            includes: 0,
            active: None,
            stage: MergeStage::Complete,
            top: HashSet::default(),
            extensions: HashMap::default(),
            jobs: HashSet::default(),
            numbered: 0,
            entries: ENTRIES,
        }
    }

    /// True if other documents may still be merged on top; checks that Compose makes at the very end are then
    /// skipped.
    pub(super) fn is_draft(&self) -> bool {
        self.stage != MergeStage::Complete
    }

    /// True if a service with these profiles is enabled.
    pub(super) fn is_on(&self, profiles: &[Text]) -> bool {
        let Some(active) = &self.active else { return true };
        let on = |profile: &Text| profile.known().is_none_or(|p| active.iter().any(|a| a == "*" || a == p));
        profiles.is_empty() || profiles.iter().any(on)
    }

    pub(super) fn scope(&self, scope: u32) -> Rc<InterpolationScope> {
        let found = self.scopes.get(scope as usize).or(self.scopes.first());
        found.map_or_else(
            || Rc::new(InterpolationScope { folder: String::new(), variables: Rc::default() }),
            Rc::clone,
        )
    }

    pub(super) fn add_scope(&mut self, folder: String, variables: Rc<ComposeVariables>) -> u32 {
        let same = |s: &Rc<InterpolationScope>| s.folder == folder && Rc::ptr_eq(&s.variables, &variables);
        let found = self.scopes.iter().position(same).unwrap_or_else(|| {
            self.scopes.push(Rc::new(InterpolationScope { folder, variables }));
            self.scopes.len() - 1
        });
        u32::try_from(found).unwrap_or(0)
    }

    /// Counts the entries of a list or mapping before it is read. Returns false if there are too many.
    pub(super) fn spend(&mut self, values: &InterpolatedFile, node: NodeId) -> bool {
        let tree = values.tree();
        let n = match tree.resolve(node).map(|id| tree.kind(id)) {
            Some(yaml::YamlKind::Mapping(pairs)) => pairs.len(),
            Some(yaml::YamlKind::Sequence(items)) => items.len(),
            _ => 1,
        };
        if n <= self.entries {
            self.entries -= n;
            return true;
        }
        self.entries = 0;
        let span = values.span(node);
        self.problems.add(span, ComposeProblem::NotSeen(InputGap::new(span, GapCause::OverLimit, TOO_LARGE)));
        false
    }

    /// The values of a file, read in a scope.
    pub(super) fn values(&mut self, file: FileId, scope: u32) -> InterpolatedFile {
        InterpolatedFile { file: self.store.yaml(file), scope: self.scope(scope), view: self.view }
    }
}
