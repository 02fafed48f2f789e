//! Which files make a project: what one `docker compose` call would read.
//!
//! The user, `COMPOSE_FILE` in a `.env` or Compose's default names decide. Every other compose file is a
//! project of its own, except for those that only work together with others: see `fragments`. Where files can be
//! started in several ways, `starts` makes a project for each.

use super::file_cache::ComposeFileCache;
use super::finder::ProjectFinder;
use super::fragments::{is_fragment, may_join};
use super::load::LoadedProject;
use super::options::{Options, ProjectSpec, ProjectView};
use super::problem::ComposeProblem;
use super::project::ComposeProject;
use super::recognise::{self, OVERRIDE};
use super::start::{ComposeStarts, StartEvidence};
use super::starts::StartKnowledge;
use crate::by_name::COMPOSE_FILES;
use crate::hash::{HashMap, HashSet};
use crate::sort::StableSort as _;
use crate::source::{FileContent, FileId, Files, Kind, Role, Sources, Span, path};

/// Every project of a run.
#[derive(Debug, Default)]
pub struct ComposeProjects {
    /// The projects, ordered by the path of their first file.
    pub projects: Vec<ComposeProject>,
    /// Candidates that are not compose files, and why, as a noun phrase.
    pub skipped: Vec<(FileId, String)>,
    /// Files that were read, and what they were read as.
    pub used: Vec<(FileId, &'static str)>,
    /// Comments with instructions for kraftlint.
    pub comments: Vec<Span>,
}

/// The projects among `candidates` (files in `sources`, each with whether the user named it) and the files that
/// they refer to. Unknown parts are holes. The rules check this view.
pub fn projects(
    files: &dyn Files,
    sources: &mut Sources,
    candidates: &[(FileId, bool)],
    options: &Options,
) -> ComposeProjects {
    projects_with_starts(files, sources, candidates, options, &StartKnowledge::default()).0
}

/// Like [`projects`]. Also gives the starts of each.
pub fn projects_with_starts(
    files: &dyn Files,
    sources: &mut Sources,
    candidates: &[(FileId, bool)],
    options: &Options,
    known: &StartKnowledge,
) -> (ComposeProjects, Vec<ComposeStarts>) {
    read(files, sources, candidates, options, ProjectView::Rules, known)
}

/// The same, with either view.
pub(super) fn read(
    files: &dyn Files,
    sources: &mut Sources,
    candidates: &[(FileId, bool)],
    options: &Options,
    view: ProjectView,
    known: &StartKnowledge,
) -> (ComposeProjects, Vec<ComposeStarts>) {
    let mut finder = ProjectFinder::new(files, sources, options, view);
    let mut loaded = finder.load_all(candidates, known);
    finder.find_templates(&mut loaded);

    let mut projects = Vec::with_capacity(loaded.len());
    for mut one in loaded {
        // What seems to be missing may be in a file that could not be read.
        if !one.partly_seen {
            for lack in one.lacks {
                let (mut span, mut message, service) = (lack.span, lack.message, lack.service);
                // The other file may well declare it, but `extends` only copies the service.
                if let Some(own) = lack.extending
                    && one.bases.iter().any(|(file, _)| *file == span.file)
                    && one.project.files.contains(&own.file)
                    && !one.project.files.contains(&span.file)
                {
                    let base = finder.store.sources.name(span.file);
                    message = format!(
                        "{message} in this file, and `extends` does not copy declarations from {base}"
                    );
                    span = own;
                }
                one.project.problems.push(ComposeProblem::Undeclared { span, message, service });
            }
        }
        projects.push((one.project, one.starts));
    }

    let (skipped, used, comments) = (finder.skipped, finder.store.used, finder.store.comments);
    // Of two nodes with one name, the first keeps it. A command that puts their files on a base must not change that.
    let first = |(project, starts): &(ComposeProject, ComposeStarts)| {
        let has_node =
            |file: &&FileId| project.services.iter().any(|one| one.file == **file && (known.is_node)(one));
        starts.independent.iter().find(has_node).or(project.files.first()).map(|file| sources.name(*file))
    };
    projects.order_by(|a, b| first(a).cmp(&first(b)));
    let (projects, starts) = projects.into_iter().unzip();
    (ComposeProjects { projects, skipped, used, comments }, starts)
}

/// The project that `parts` give on one host. The `env_files` are used instead of `.env`, and the last one is the host's own.
pub fn project(
    files: &dyn Files,
    sources: &mut Sources,
    options: &Options,
    folder: &str,
    parts: &[FileId],
    env_files: &[String],
) -> ComposeProject {
    project_with_profiles(files, sources, options, folder, parts, env_files).0
}

/// Like [`project`]. Also gives the profiles that the user or `COMPOSE_PROFILES` switches on.
pub fn project_with_profiles(
    files: &dyn Files,
    sources: &mut Sources,
    options: &Options,
    folder: &str,
    parts: &[FileId],
    env_files: &[String],
) -> (ComposeProject, Vec<String>) {
    let (folder, env_files) = (folder.to_owned(), env_files.to_vec());
    let spec =
        ProjectSpec { folder, files: parts.to_vec(), env_files, is_for_host: true, ..ProjectSpec::default() };
    let LoadedProject { mut project, starts, lacks, partly_seen, .. } =
        ProjectFinder::new(files, sources, options, ProjectView::Rules).load(&spec);
    // Another file on the host may have what it lacks.
    project.fragment = !partly_seen && !lacks.is_empty();
    (project, starts.selected_profiles)
}

/// One project as Compose sees it, with the reason if Compose rejects it.
#[derive(Debug)]
pub struct ResolvedProject {
    /// The project; without services if it is rejected.
    pub project: ComposeProject,
    /// Why Compose rejects it, and where.
    pub refused: Option<(String, Option<Span>)>,
}

/// What `docker compose` would read at `at`: this compose file, or the files that Compose finds in this folder
/// or above it. `-f` takes precedence. `None` if there is no compose file.
pub fn resolve(
    files: &dyn Files,
    sources: &mut Sources,
    at: &str,
    options: &Options,
) -> Option<ResolvedProject> {
    let mut finder = ProjectFinder::new(files, sources, options, ProjectView::Compose);
    let spec = finder.asked(&path::normalise(at))?;
    let mut loaded = finder.load(&spec);
    // What seems to be missing may be in a file that could not be read.
    let lacks = if loaded.partly_seen { Vec::new() } else { std::mem::take(&mut loaded.lacks) };
    for lack in lacks {
        let (span, message, service) = (lack.span, lack.message, Some(lack.service));
        loaded.project.problems.push(ComposeProblem::Invalid { span, message, service });
    }
    let mut project = loaded.project;
    let refused = project.problems.iter().find_map(|p| p.refusal(finder.store.sources));
    if refused.is_some() {
        project.services.clear();
    }
    Some(ResolvedProject { project, refused })
}

/// The maximum number of parent folders in which Compose's files are searched.
const MOST_ABOVE: usize = 64;

/// The compose files of a folder.
struct Folder {
    path: String,
    /// The files themselves.
    files: Vec<FileId>,
    /// The user named each of them.
    named_only: bool,
    loaded: Vec<LoadedProject>,
}

impl ProjectFinder<'_> {
    /// Is a candidate a compose file? If not, records the reason.
    fn is_compose(&mut self, file: FileId) -> bool {
        let source = self.store.sources.file(file);
        let result = if recognise::worth_parsing(source.name(), source.bytes()) {
            let parsed = self.store.yaml(file);
            recognise::recognise(self.store.sources.name(file), &parsed)
        } else {
            Err("no Compose services".to_owned())
        };
        if let Err(why) = result {
            self.skipped.push((file, why));
            self.store.forget(file);
            return false;
        }
        true
    }

    /// The project that the user asked for.
    fn asked(&mut self, at: &str) -> Option<ProjectSpec> {
        let options = self.options;
        if !options.files.is_empty() {
            return Some(self.named(&options.files, &[], &[]));
        }
        if self.files.kind(at) == Kind::File {
            return Some(self.named(&[at.to_owned()], &[], &[]));
        }
        let mut folder = at.to_owned();
        if let Some(list) = self.compose_file(&folder) {
            let found = self.named(&list, &[], &[]);
            return Some(ProjectSpec { home: Some(folder), ..found });
        }
        for _ in 0..MOST_ABOVE {
            let find = |store: &mut ComposeFileCache<'_>, names: &[&str; 4]| {
                names.iter().find_map(|name| store.open(&path::child(&folder, name)).ok())
            };
            if let Some(main) = find(&mut self.store, &COMPOSE_FILES) {
                let over = find(&mut self.store, &OVERRIDE);
                let files = [main].into_iter().chain(over).collect();
                return Some(ProjectSpec {
                    folder,
                    home: Some(at.to_owned()),
                    files,
                    ..ProjectSpec::default()
                });
            }
            let above = path::join(&folder, "..");
            if above == folder || self.files.kind(&above) != Kind::Directory {
                return None;
            }
            folder = above;
        }
        None
    }

    fn load_all(&mut self, candidates: &[(FileId, bool)], known: &StartKnowledge) -> Vec<LoadedProject> {
        let options = self.options;
        if !options.files.is_empty() {
            let spec = self.named(&options.files, &[], &[]);
            for (file, _) in candidates.iter().filter(|c| !spec.files.contains(&c.0)) {
                if self.is_compose(*file) {
                    self.skipped.push((*file, "not named by `-f`".to_owned()));
                }
            }
            return vec![self.load_chosen(&spec, StartEvidence::User)];
        }
        let mut fixed = Vec::new();
        let mut taken: HashSet<FileId> = HashSet::default();
        for project in &options.projects {
            let spec = self.named(&project.files, &project.env_files, &project.profiles);
            taken.extend(&spec.files);
            fixed.push(self.load_chosen(&spec, StartEvidence::User));
        }
        let by_user = taken.clone();
        for spec in self.by_compose_file(candidates) {
            if spec.files.iter().any(|f| !by_user.contains(f)) {
                taken.extend(&spec.files);
                fixed.push(self.load_chosen(&spec, StartEvidence::Dotenv));
            }
        }
        self.named.extend(&taken);
        self.named.extend(candidates.iter().filter(|c| c.1).map(|c| c.0));
        let mut candidates: Vec<(FileId, bool)> =
            candidates.iter().copied().filter(|c| !taken.contains(&c.0)).collect();
        let name = |c: &(FileId, bool)| {
            let name = self.store.sources.name(c.0);
            (path::parent(name), name)
        };
        candidates.order_by(|a, b| name(a).cmp(&name(b)));
        candidates.dedup_by_key(|c| c.0);
        let mut loose = Vec::new();
        let in_one_folder = |a: &(FileId, bool), b: &(FileId, bool)| {
            let folder = |c: &(FileId, bool)| path::parent(self.store.sources.name(c.0));
            folder(a) == folder(b)
        };
        let folders: Vec<&[(FileId, bool)]> = candidates.chunk_by(in_one_folder).collect();
        for files in folders {
            let folder = self.load_folder(files, &taken);
            // Trees use most of the memory. If another folder refers to one, it is parsed again.
            if !folder.as_ref().is_some_and(|f| may_join(&f.loaded)) {
                files.iter().for_each(|c| self.store.forget(c.0));
            }
            loose.extend(folder);
        }
        fixed.reserve_exact(loose.len());
        let referrers = Referrers::new(fixed.iter().chain(loose.iter().flat_map(|f| &f.loaded)));
        let mut number = fixed.len();
        for Folder { path, files, named_only, mut loaded } in loose {
            // A file that another project includes is part of that project. The same is true for an incomplete
            // file that others extend.
            loaded.retain(|l| {
                let own = number;
                number += 1;
                !(referrers.refer(own, l, true) || is_fragment(l) && referrers.refer(own, l, false))
            });
            if named_only && loaded.iter().any(is_fragment) {
                self.add_siblings(&path, &mut loaded, &taken);
            }
            let mut joined = self.join(loaded);
            joined.retain(|l| l.project.files.iter().any(|f| files.contains(f)));
            fixed.extend(joined);
            files.iter().for_each(|f| self.store.forget(*f));
        }
        let stacks = self.join_across_folders(fixed);
        let started = self.start_all(stacks, known);
        self.mark_fragments(started)
    }

    /// Marks services that other projects extend, if they are in files with which Compose is never started:
    /// no one names these files, and Compose does not find them on its own, or the main file of a folder above takes all of their services.
    fn find_templates(&self, loaded: &mut [LoadedProject]) {
        let elsewhere = |l: &LoadedProject| -> Vec<(FileId, String)> {
            l.bases.iter().filter(|base| !l.project.files.contains(&base.0)).cloned().collect()
        };
        let bases: HashSet<(FileId, String)> = loaded.iter().flat_map(elsewhere).collect();
        if bases.is_empty() {
            return;
        }
        let sources = &*self.store.sources;
        let below = |l: &LoadedProject| {
            let is_below = |file: FileId| {
                let folder = path::parent(sources.name(file));
                folder != l.project.folder && path::is_below(folder, &l.project.folder)
            };
            elsewhere(l).into_iter().filter(|(file, _)| is_below(*file)).collect::<Vec<_>>()
        };
        let is_main = |l: &&LoadedProject| {
            l.project.files.iter().any(|f| COMPOSE_FILES.contains(&path::file_name(sources.name(*f))))
        };
        let from_above: HashSet<(FileId, String)> = loaded.iter().filter(is_main).flat_map(below).collect();
        for project in loaded.iter_mut().map(|l| &mut l.project) {
            let is_part =
                project.services.iter().all(|s| from_above.contains(&(s.file, s.name.as_str().to_owned())));
            for service in &mut project.services {
                let name = path::file_name(sources.name(service.file));
                let is_found = COMPOSE_FILES.contains(&name) || OVERRIDE.contains(&name);
                let is_started = is_found && !is_part || self.named.contains(&service.file);
                service.template |= !is_started
                    && project.files.contains(&service.file)
                    && bases.contains(&(service.file, service.name.as_str().to_owned()));
            }
        }
    }

    /// The projects that `COMPOSE_FILE` in a `.env` defines, wherever their files are.
    fn by_compose_file(&mut self, candidates: &[(FileId, bool)]) -> Vec<ProjectSpec> {
        const NAME: &str = "COMPOSE_FILE";
        let is_given = self.options.env.iter().any(|(name, _)| name == NAME);
        let folder = |c: &(FileId, bool)| path::parent(self.store.sources.name(c.0)).to_owned();
        let mut homes: Vec<String> = if is_given || candidates.iter().any(|c| c.1) {
            candidates.iter().map(folder).collect()
        } else {
            Vec::new()
        };
        let listed = self.files.listed(&|name| name == ".env");
        homes.extend(listed.iter().map(|file| path::parent(file).to_owned()));
        homes.order();
        homes.dedup();
        let mut specs = Vec::new();
        for home in homes {
            // Most `.env` files do not set it and belong to other programs.
            let says_it = |content: FileContent| content.as_str().contains(NAME);
            if !is_given && !self.files.content(&path::child(&home, ".env")).is_ok_and(says_it) {
                continue;
            }
            if let Some(list) = self.compose_file(&home) {
                let found = self.named(&list, &[], &[]);
                if !found.files.is_empty() {
                    specs.push(ProjectSpec { home: Some(home), ..found });
                }
            }
        }
        specs
    }

    /// The projects among the candidates of one folder, before fragments are joined.
    fn load_folder(&mut self, candidates: &[(FileId, bool)], taken: &HashSet<FileId>) -> Option<Folder> {
        let compose: Vec<(FileId, bool)> =
            candidates.iter().copied().filter(|c| self.is_compose(c.0)).collect();
        let path = path::parent(self.store.sources.name(compose.first()?.0)).to_owned();
        let named_only = compose.iter().all(|f| f.1);
        let specs = self.folder(&path, &compose, taken);
        let loaded: Vec<LoadedProject> = specs.iter().map(|s| self.load(s)).collect();
        Some(Folder { path, files: compose.iter().map(|f| f.0).collect(), named_only, loaded })
    }

    /// The projects of a folder, before fragments are joined.
    fn folder(
        &mut self,
        folder: &str,
        files: &[(FileId, bool)],
        taken: &HashSet<FileId>,
    ) -> Vec<ProjectSpec> {
        let spec = |files| ProjectSpec { folder: folder.to_owned(), files, ..ProjectSpec::default() };
        let mut specs = Vec::new();
        let mut rest: Vec<FileId> = files.iter().map(|f| f.0).collect();
        let find = |store: &mut ComposeFileCache<'_>, names: &[&str; 4]| {
            names.iter().find_map(|name| store.open(&path::child(folder, name)).ok())
        };
        let has = |store: &ComposeFileCache<'_>, names: &[&str; 4]| {
            files.iter().any(|f| names.contains(&path::file_name(store.sources.name(f.0))))
        };

        // Discovery finds the main files, but it did not run if the user named each file.
        let look =
            has(&self.store, &COMPOSE_FILES) || has(&self.store, &OVERRIDE) || files.iter().any(|f| f.1);
        let main = if look { find(&mut self.store, &COMPOSE_FILES) } else { None };
        let is_taken = main.is_some_and(|main| taken.contains(&main));
        if !is_taken && let Some(main) = main {
            let over =
                if self.files.lacks(folder, &OVERRIDE) { None } else { find(&mut self.store, &OVERRIDE) };
            let files: Vec<FileId> = [main].into_iter().chain(over).collect();
            if rest.iter().any(|f| files.contains(f)) {
                rest.retain(|f| !files.contains(f));
                specs.push(spec(files));
            }
        }

        if !specs.is_empty() || is_taken {
            let is_override = |f: &FileId| OVERRIDE.contains(&path::file_name(self.store.sources.name(*f)));
            let (unread, others) = rest.into_iter().partition(is_override);
            rest = others;
            let why = |f| (f, "an override file that Compose does not read here".to_owned());
            let unread: Vec<FileId> = unread;
            self.skipped.extend(unread.into_iter().map(why));
        }
        specs.extend(rest.into_iter().map(|f| spec(vec![f])));
        specs
    }

    /// Adds the files next to those that the user named, because a fragment may need them.
    fn add_siblings(&mut self, folder: &str, loaded: &mut Vec<LoadedProject>, taken: &HashSet<FileId>) {
        let have: HashSet<FileId> = loaded.iter().flat_map(|l| l.project.files.iter().copied()).collect();
        let (found, _) = self.files.discover(folder);
        let mut more = Vec::new();
        for candidate in found {
            if candidate.role != Role::Yaml || path::parent(&candidate.path) != folder {
                continue;
            }
            let Ok(file) = self.store.open(&candidate.path) else { continue };
            if have.contains(&file) || taken.contains(&file) {
                continue;
            }
            let source = self.store.sources.file(file);
            if recognise::worth_parsing(source.name(), source.bytes())
                && recognise::recognise(&candidate.path, &self.store.yaml(file)).is_ok()
            {
                more.push((file, false));
            }
        }
        for spec in self.folder(folder, &more, taken) {
            if !spec.files.iter().any(|f| have.contains(f)) {
                let one = self.load(&spec);
                loaded.push(one);
            }
        }
    }
}

/// Which projects refer to the files of others.
struct Referrers {
    /// By file, and whether it is included as a whole: the indexes of the projects.
    of: HashMap<(FileId, bool), Vec<usize>>,
    /// By index: the project's first file, and the files that it refers to.
    all: Vec<(Option<FileId>, HashSet<FileId>)>,
}

impl Referrers {
    fn new<'l>(all: impl Iterator<Item = &'l LoadedProject>) -> Referrers {
        let mut found = Referrers { of: HashMap::default(), all: Vec::new() };
        for (number, one) in all.enumerate() {
            let own = &one.project.files;
            for (file, included) in one.referred.iter().filter(|f| !own.contains(&f.0)) {
                found.of.entry((*file, *included)).or_default().push(number);
            }
            found.all.push((own.first().copied(), one.referred.iter().map(|f| f.0).collect()));
        }
        found
    }

    /// True if others refer to all files of a project. If projects refer to each other, the first one stays.
    fn refer(&self, number: usize, project: &LoadedProject, included: bool) -> bool {
        let in_a_ring = |other: usize| {
            let first = self.all.get(other).and_then(|o| o.0);
            let own = self.all.get(number);
            number < other && first.is_some_and(|first| own.is_some_and(|own| own.1.contains(&first)))
        };
        let mut files = project.project.files.iter();
        files.all(|file| {
            let others = self.of.get(&(*file, included));
            others.is_some_and(|others| others.iter().any(|other| !in_a_ring(*other)))
        })
    }
}
