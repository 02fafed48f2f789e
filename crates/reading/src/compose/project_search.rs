//! Groups all candidate files of a run into projects, and loads them.
//!
//! The user, `COMPOSE_FILE` in a `.env` or Compose's default names decide which files belong together. Every other compose file
//! is a project of its own, unless another project includes it, or it is a *fragment* that only works together with others (see
//! `fragments`). Where files can be started in several ways, `starts` makes a project for each.

use super::finder::ProjectFinder;
use super::fragments::{is_fragment, may_join};
use super::load::LoadedProject;
use super::project_specs::ComposeCandidate;
use super::recognise::{NO_SERVICES, may_be_compose_file, recognise_compose_file};
use super::referrers::ProjectReferrers;
use super::start::StartEvidence;
use super::starts::StartKnowledge;
use crate::hash::HashSet;
use crate::sort::StableSort as _;
use crate::source::{FileId, Role, path};

/// The projects whose files the user or a `.env` names.
#[derive(Default)]
struct ExplicitProjects {
    projects: Vec<LoadedProject>,
    files: HashSet<FileId>,
}

/// The compose files of one folder, and their projects before fragments are joined.
struct LoadedFolder {
    path: String,
    files: Vec<FileId>,
    /// Whether the user named each of the files, so that the folder may have others that were not discovered.
    has_only_named_files: bool,
    projects: Vec<LoadedProject>,
}

impl ProjectFinder<'_> {
    /// Loads all projects among `candidates`, with a separate project for each way to start the files.
    pub(super) fn load_all_projects(
        &mut self,
        mut candidates: Vec<ComposeCandidate>,
        knowledge: &StartKnowledge,
    ) -> Vec<LoadedProject> {
        if !self.options.files.is_empty() {
            return vec![self.load_files_from_command_line(&candidates)];
        }

        let ExplicitProjects { mut projects, files: claimed_files } =
            self.load_explicit_projects(&candidates);
        self.named_files.extend(&claimed_files);
        self.named_files
            .extend(candidates.iter().filter(|candidate| candidate.is_named).map(|candidate| candidate.file));

        candidates.retain(|candidate| !claimed_files.contains(&candidate.file));
        let folders = self.load_candidates_by_folder(candidates, &claimed_files);
        let folder_projects = folders.iter().flat_map(|folder| &folder.projects);
        let referrers = ProjectReferrers::new(projects.iter().chain(folder_projects));

        // The projects are numbered in the order in which `referrers` got them.
        let mut next_index = projects.len();
        projects.reserve_exact(folders.len());
        for mut folder in folders {
            folder.projects.retain(|project| {
                let index = next_index;
                next_index += 1;
                !referrers.is_part_of_other_project(index, project)
            });
            projects.extend(self.join_projects_of_folder(folder, &claimed_files));
        }

        let projects = self.join_across_folders(projects);
        let projects = self.expand_into_starts(projects, knowledge);
        self.mark_fragments(projects)
    }

    /// Loads the project of `-f`, and records the other compose files among `candidates` as skipped.
    fn load_files_from_command_line(&mut self, candidates: &[ComposeCandidate]) -> LoadedProject {
        let options = self.options;
        let spec = self.spec_from_paths(&options.files, &[], &[]);
        for &ComposeCandidate { file, .. } in candidates {
            if !spec.files.contains(&file) && self.accept_if_compose_file(file) {
                self.skipped.push((file, "not named by `-f`".to_owned()));
            }
        }
        self.load_chosen(&spec, StartEvidence::User)
    }

    /// Loads the projects of `[[project]]`, and those of `COMPOSE_FILE` that have a file which no `[[project]]` names.
    fn load_explicit_projects(&mut self, candidates: &[ComposeCandidate]) -> ExplicitProjects {
        let options = self.options;
        let mut explicit = ExplicitProjects::default();
        for project in &options.projects {
            let spec = self.spec_from_paths(&project.files, &project.env_files, &project.profiles);
            explicit.files.extend(&spec.files);
            explicit.projects.push(self.load_chosen(&spec, StartEvidence::User));
        }

        let files_named_by_user = explicit.files.clone();
        for spec in self.specs_from_compose_file_variable(candidates) {
            if spec.files.iter().any(|file| !files_named_by_user.contains(file)) {
                explicit.files.extend(&spec.files);
                explicit.projects.push(self.load_chosen(&spec, StartEvidence::Dotenv));
            }
        }
        explicit
    }

    /// Loads the projects of each folder that has a compose file among `candidates`, in the order of the folders' paths.
    fn load_candidates_by_folder(
        &mut self,
        mut candidates: Vec<ComposeCandidate>,
        claimed_files: &HashSet<FileId>,
    ) -> Vec<LoadedFolder> {
        let sort_key = |candidate: &ComposeCandidate| {
            let name = self.file_cache.sources.name(candidate.file);
            (path::parent(name), name)
        };
        candidates.order_by(|a, b| sort_key(a).cmp(&sort_key(b)));
        candidates.dedup_by_key(|candidate| candidate.file);
        let groups: Vec<&[ComposeCandidate]> =
            candidates.chunk_by(|a, b| self.folder_of_candidate(a) == self.folder_of_candidate(b)).collect();

        let mut folders = Vec::new();
        for group in groups {
            let folder = self.load_projects_of_folder(group, claimed_files);
            // YAML trees use most of the memory, so they are only kept if the files may be joined and loaded again. If another
            // folder refers to a file, it is parsed again.
            let may_be_joined = folder.as_ref().is_some_and(|folder| may_join(&folder.projects));
            if !may_be_joined {
                for candidate in group {
                    self.file_cache.drop_tree(candidate.file);
                }
            }
            folders.extend(folder);
        }
        folders
    }

    /// Loads the projects among the `candidates` of one folder. Returns `None` if none of them is a compose file.
    fn load_projects_of_folder(
        &mut self,
        candidates: &[ComposeCandidate],
        claimed_files: &HashSet<FileId>,
    ) -> Option<LoadedFolder> {
        let compose_files: Vec<ComposeCandidate> = candidates
            .iter()
            .copied()
            .filter(|candidate| self.accept_if_compose_file(candidate.file))
            .collect();
        let path = self.folder_of_candidate(compose_files.first()?).to_owned();
        let specs = self.specs_in_folder(&path, &compose_files, claimed_files);

        Some(LoadedFolder {
            path,
            files: compose_files.iter().map(|candidate| candidate.file).collect(),
            has_only_named_files: compose_files.iter().all(|candidate| candidate.is_named),
            projects: specs.iter().map(|spec| self.load(spec)).collect(),
        })
    }

    /// Returns `true` if `file` is a compose file. Otherwise, records it as skipped and frees its YAML tree.
    fn accept_if_compose_file(&mut self, file: FileId) -> bool {
        let source = self.file_cache.sources.file(file);
        let result = if may_be_compose_file(source.name(), source.bytes()) {
            let parsed = self.file_cache.yaml(file);
            recognise_compose_file(self.file_cache.sources.name(file), &parsed)
        } else {
            Err(NO_SERVICES)
        };

        let Err(reason) = result else { return true };
        self.skipped.push((file, reason.to_owned()));
        self.file_cache.drop_tree(file);
        false
    }

    /// Joins the fragments of `folder` with the files that complete them, and frees the folder's YAML trees.
    fn join_projects_of_folder(
        &mut self,
        folder: LoadedFolder,
        claimed_files: &HashSet<FileId>,
    ) -> Vec<LoadedProject> {
        let LoadedFolder { path, files, has_only_named_files, mut projects } = folder;
        if has_only_named_files && projects.iter().any(is_fragment) {
            self.add_sibling_projects(&path, &mut projects, claimed_files);
        }

        let mut joined = self.join_within_folder(projects);
        // A sibling that completes no fragment is dropped again, because the user did not ask for it.
        joined.retain(|loaded| loaded.project.files.iter().any(|file| files.contains(file)));
        for file in files {
            self.file_cache.drop_tree(file);
        }
        joined
    }

    /// Adds the projects of the compose files in `folder` that the user did not name, because a fragment may need them.
    fn add_sibling_projects(
        &mut self,
        folder: &str,
        projects: &mut Vec<LoadedProject>,
        claimed_files: &HashSet<FileId>,
    ) {
        let loaded_files: HashSet<FileId> =
            projects.iter().flat_map(|loaded| loaded.project.files.iter().copied()).collect();

        let (discovered, _) = self.files.discover(folder);
        let mut siblings = Vec::new();
        for candidate in discovered {
            if candidate.role != Role::Yaml || path::parent(&candidate.path) != folder {
                continue;
            }
            let Ok(file) = self.file_cache.open(&candidate.path) else { continue };
            if loaded_files.contains(&file) || claimed_files.contains(&file) {
                continue;
            }
            let source = self.file_cache.sources.file(file);
            if may_be_compose_file(source.name(), source.bytes())
                && recognise_compose_file(&candidate.path, &self.file_cache.yaml(file)).is_ok()
            {
                siblings.push(ComposeCandidate { file, is_named: false });
            }
        }

        for spec in self.specs_in_folder(folder, &siblings, claimed_files) {
            if !spec.files.iter().any(|file| loaded_files.contains(file)) {
                projects.push(self.load(&spec));
            }
        }
    }
}
