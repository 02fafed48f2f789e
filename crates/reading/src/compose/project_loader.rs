//! The state that all steps of loading one project share: its scopes, problems, merge progress and size limit.

use std::rc::Rc;

use super::file_cache::ComposeFileCache;
use super::file_reference::FileReference;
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

/// The maximum number of list and mapping entries in the services of one project. The entries of shared anchors and extended
/// services count for each service that uses them.
///
/// Ten thousand services with fifty entries each are more than anyone runs on one host, but with anchors, a small file could
/// expand to a thousand times as many.
const MAX_ENTRIES: usize = 500_000;

/// The message for a project with more than [`MAX_ENTRIES`] entries.
pub(super) const TOO_LARGE: &str = "the project is too large to be read completely";

/// The index of the scope of the project's main files. Included and extended files may have other scopes.
pub(super) const MAIN_SCOPE: u32 = 0;

/// How much of a project has been merged, which decides what Compose checks at that point.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum MergeStage {
    /// Some documents are merged, and later ones may still remove values (`loader/loader.go`, `loadYamlFile`).
    Document,
    /// All documents of an include are merged (`loadYamlModel`).
    Included,
    /// The whole project is merged.
    Complete,
}

/// The state while one project is loaded.
pub(super) struct ProjectLoader<'r, 'a> {
    pub(super) file_cache: &'r mut ComposeFileCache<'a>,
    pub(super) view: ProjectView,
    /// The folders and variables with which files are interpolated, starting with [`MAIN_SCOPE`].
    pub(super) scopes: Vec<Rc<InterpolationScope>>,
    pub(super) problems: ComposeProblems,
    /// If the project is read for one of several hosts, the paths of its env files. The last one is specific to that host.
    pub(super) host_env_files: Vec<String>,
    /// Whether the lines of an `env_file` reach the container as written, as they do with `docker stack deploy`.
    pub(super) has_raw_env_files: bool,
    /// The files that `extends` names, and the documents whose `extends` are being resolved.
    pub(super) extends_sources: Vec<MergedFiles>,
    /// The index in `extends_sources` of each extended file, by the file and the index of its scope.
    pub(super) source_index_by_extended_file: HashMap<(FileId, u32), usize>,
    /// What the tags in the last document of an extended file remove, by the index in `extends_sources`.
    pub(super) extended_resets: HashMap<usize, Rc<Vec<TagReset>>>,
    /// The files that the project refers to, with `include` or `extends`.
    pub(super) referenced_files: Vec<(FileId, FileReference)>,
    /// The file and name of each service that another one extends.
    pub(super) extended_services: HashSet<(FileId, String)>,
    /// The included files that are being read, the outermost first.
    pub(super) include_stack: Vec<FileId>,
    /// The number of `include` entries so far.
    pub(super) include_count: u32,
    /// The profiles whose services are read, or `None` to read the services of all profiles.
    pub(super) active_profiles: Option<Vec<String>>,
    /// How much has been merged so far.
    pub(super) stage: MergeStage,
    /// The top-level keys that have been merged.
    pub(super) top_level_keys: HashSet<String>,
    /// The last value of each top-level `x-` key.
    pub(super) extensions: HashMap<String, ScopedNode>,
    /// The names in the top-level `jobs` section.
    pub(super) job_names: HashSet<String>,
    /// The number of documents that have been merged.
    pub(super) document_count: u32,
    /// How many of [`MAX_ENTRIES`] are left.
    entries_left: usize,
}

impl<'r, 'a> ProjectLoader<'r, 'a> {
    pub(super) fn new(
        file_cache: &'r mut ComposeFileCache<'a>,
        view: ProjectView,
        folder: String,
        variables: ComposeVariables,
    ) -> ProjectLoader<'r, 'a> {
        ProjectLoader {
            file_cache,
            view,
            scopes: vec![Rc::new(InterpolationScope { folder, variables: Rc::new(variables) })],
            problems: ComposeProblems::default(),
            host_env_files: Vec::new(),
            has_raw_env_files: false,
            extends_sources: Vec::new(),
            source_index_by_extended_file: HashMap::default(),
            extended_resets: HashMap::default(),
            referenced_files: Vec::new(),
            extended_services: HashSet::default(),
            include_stack: Vec::new(),
            include_count: 0,
            active_profiles: None,
            stage: MergeStage::Complete,
            top_level_keys: HashSet::default(),
            extensions: HashMap::default(),
            job_names: HashSet::default(),
            document_count: 0,
            entries_left: MAX_ENTRIES,
        }
    }

    /// Returns `true` if other documents may still be merged on top. The checks that Compose makes at the very end are then skipped.
    pub(super) fn is_partly_merged(&self) -> bool {
        self.stage != MergeStage::Complete
    }

    /// Returns `true` if a service with these `profiles` is enabled. A profile with an unknown name is assumed to be active.
    pub(super) fn is_enabled(&self, profiles: &[Text]) -> bool {
        let Some(active_profiles) = &self.active_profiles else { return true };
        let is_active =
            |profile: &str| active_profiles.iter().any(|active| active == "*" || active == profile);
        profiles.is_empty() || profiles.iter().any(|profile| profile.known_str().is_none_or(is_active))
    }

    /// Returns the scope at `index`. An invalid index gives the main scope, so that loading never panics.
    pub(super) fn scope(&self, index: u32) -> Rc<InterpolationScope> {
        match self.scopes.get(index as usize).or(self.scopes.first()) {
            Some(scope) => Rc::clone(scope),
            None => Rc::new(InterpolationScope { folder: String::new(), variables: Rc::default() }),
        }
    }

    /// Returns the index of the scope with this `folder` and these `variables`, after adding it if it is new.
    pub(super) fn add_scope(&mut self, folder: String, variables: Rc<ComposeVariables>) -> u32 {
        let existing = self
            .scopes
            .iter()
            .position(|scope| scope.folder == folder && Rc::ptr_eq(&scope.variables, &variables));
        let index = existing.unwrap_or_else(|| {
            self.scopes.push(Rc::new(InterpolationScope { folder, variables }));
            self.scopes.len() - 1
        });
        u32::try_from(index).unwrap_or(MAIN_SCOPE)
    }

    /// Charges the entries of the list or mapping at `node` to the project's limit. A scalar is charged as one entry.
    ///
    /// If that exceeds [`MAX_ENTRIES`], records a gap and returns `false`, and the caller must not read the value.
    pub(super) fn spend_entries(&mut self, values: &InterpolatedFile, node: NodeId) -> bool {
        let tree = values.tree();
        let count = match tree.resolve(node).map(|id| tree.kind(id)) {
            Some(yaml::YamlKind::Mapping(pairs)) => pairs.len(),
            Some(yaml::YamlKind::Sequence(items)) => items.len(),
            _ => 1,
        };
        if count <= self.entries_left {
            self.entries_left -= count;
            return true;
        }

        self.entries_left = 0;
        let span = values.span(node);
        self.problems
            .add(span, ComposeProblem::UnreadInput(InputGap::new(span, GapCause::OverLimit, TOO_LARGE)));
        false
    }

    /// Returns `file`, parsed and ready to be interpolated in the scope with the index `scope`.
    pub(super) fn interpolated_file(&mut self, file: FileId, scope: u32) -> InterpolatedFile {
        InterpolatedFile { file: self.file_cache.yaml(file), scope: self.scope(scope), view: self.view }
    }
}
