//! Looks at the paths that deployments mount or include: which files exist, and whether a missing file seems to be missing on purpose.

use crate::shared::files::examples::example_of;
use crate::shared::prelude::*;
use kraftlint_knowledge::image::Family;
use kraftlint_knowledge::image::scripts::start_scripts;
use kraftlint_knowledge::neighbour::connect;
use kraftlint_knowledge::script::CreatedFiles;
use kraftlint_model::{MissingFileFacts, ReferencedPaths};
use kraftlint_reading::compose::{self, ComposeProblem};
use kraftlint_reading::container::MountKind;
use kraftlint_reading::source::has_ignore_pattern;

/// Looks at these paths.
pub(crate) fn find(reader: &mut Reader<'_>, model: &Model) -> ReferencedPaths {
    let files = reader.files;
    let paths = ReferencedPaths {
        absent: referred_to(reader, model),
        new_folders: folders(files, model),
        files: mounted(files, model),
    };
    open_readmes(reader, model, &paths);
    paths
}

/// Checks the surroundings of every missing file that the projects and the nodes' mounts refer to.
fn referred_to(reader: &mut Reader<'_>, model: &Model) -> HashMap<String, MissingFileFacts> {
    let (files, created) = (reader.files, &model.scripts.created);
    let (root, working_directory) = (reader.names.root, reader.options.compose.working_directory.as_str());
    let looker = Looker { files, created, root, working_directory };
    let mut absent = HashMap::default();
    for deployment in &model.deployments {
        for problem in &deployment.problems {
            let ComposeProblem::MissingReference { path, .. } = problem else { continue };
            absent.entry(path.clone()).or_insert_with(|| {
                let seen_from = seen_from(files, &deployment.folder, path);
                let is_started_there =
                    seen_from.as_ref().is_some_and(|(folder, _)| starts_in(reader, model, folder));
                MissingFileFacts { seen_from, is_started_there, ..looker.look(path) }
            });
        }
    }
    for node in &model.nodes {
        let process = model.process_of(node);
        for mount in process.into_iter().flat_map(|s| &s.mounts) {
            let Some(source) = mount.beside() else { continue };
            let is_written = mount.kind == MountKind::Config || is_configuration(mount.target.as_str());
            if is_written && files.kind(source) == Kind::Missing {
                absent.entry(source.to_owned()).or_insert_with(|| looker.look(source));
            }
        }
    }
    for source in of_programs(files, model) {
        absent.entry(source.to_owned()).or_insert_with(|| looker.look(source));
    }
    for (source, other) in moved(files, model) {
        let known = absent.entry(source.to_owned()).or_insert_with(|| looker.look(source));
        known.elsewhere = Some(other);
    }
    absent
}

/// People write paths for the folder in which they start Compose, but it counts them from the compose file.
fn seen_from(files: &dyn Files, deployment: &str, missing: &str) -> Option<(String, String)> {
    let written = missing.strip_prefix(deployment)?.strip_prefix('/')?;
    let mut above = path::upwards(deployment).enumerate().skip(1).take(2);
    let (steps, folder) = above.find(|(_, folder)| files.kind(&path::join(folder, written)) == Kind::File)?;
    let right = match path::join(folder, written).strip_prefix(&format!("{deployment}/")) {
        Some(below) => below.to_owned(),
        None => format!("{}{written}", "../".repeat(steps)),
    };
    Some((folder.to_owned(), right))
}

/// Does a command in the README of a folder, or in a script below it, start Compose with `--project-directory`?
fn starts_in(reader: &mut Reader<'_>, model: &Model, folder: &str) -> bool {
    let readme = reader.text(&path::child(folder, "README.md"));
    let scripts = model.scripts.files().filter(|file| path::is_below(reader.sources.name(*file), folder));
    scripts
        .map(|file| reader.code(file))
        .chain(readme)
        .any(|text| compose::sets_project_directory(text.as_str()))
}

/// The commands in a README may prepare a host folder that is not there yet.
fn open_readmes(reader: &mut Reader<'_>, model: &Model, paths: &ReferencedPaths) {
    let lacks_folder = |process: &Process| {
        process
            .mounts
            .iter()
            .filter_map(|mount| mount.beside())
            .any(|folder| paths.new_folders.contains(folder))
    };
    for node in model.nodes.iter().filter(|node| model.process_of(node).is_some_and(lacks_folder)) {
        _ = reader.open(&path::child(&node.folder, "README.md"));
    }
}

/// Missing files with the configuration of programs beside the brokers, or with their scripts.
fn of_programs<'m>(files: &dyn Files, model: &'m Model) -> Vec<&'m str> {
    let mut found = Vec::new();
    for (at, process) in model.programs() {
        let known = model.neighbour_of(at).map(|n| n.program);
        for mount in &process.mounts {
            let (Some(source), target) = (mount.beside(), mount.target.as_str()) else { continue };
            let is_run = by_name::is_sh(target) && process.actions().mentions(target);
            let is_its_own = is_run || known.is_some_and(|program| program.files.contains(&target));
            if is_its_own && files.kind(source) == Kind::Missing {
                found.push(source);
            }
        }
    }
    found
}

/// Missing files that nodes and their programs mount, and the only other file with the same name. Docker creates folders, too, but those have
/// no name like `mysql-connector.jar`.
fn moved<'m>(files: &dyn Files, model: &'m Model) -> Vec<(&'m str, String)> {
    let processes =
        model.nodes.iter().filter_map(|n| n.process).chain(model.clients.iter().filter_map(|c| c.process));
    let mounts = processes.filter_map(|at| model.process(at)).flat_map(|process| &process.mounts);
    let missing: HashSet<&str> = mounts
        .filter_map(Mount::beside)
        .filter(|source| path::file_name(source).trim_start_matches('.').contains('.'))
        .filter(|source| files.kind(source) == Kind::Missing)
        .collect();
    let elsewhere = |source: &str| {
        let mut named = files.listed(&|name| name == path::file_name(source));
        // Each program has one.
        named.retain(|file| path::file_name(file) != "entrypoint.sh");
        named.retain(|file| by_name::is_own(file, path::common(file, source)));
        <[String; 1]>::try_from(named).ok().map(|[other]| other)
    };
    missing.into_iter().filter_map(|source| Some((source, elsewhere(source)?))).collect()
}

/// The host folders that the nodes mount and that are not among the files. Docker creates them.
fn folders(files: &dyn Files, model: &Model) -> HashSet<String> {
    let processes = model.nodes.iter().filter_map(|n| model.process_of(n));
    let sources = processes.flat_map(|s| &s.mounts).filter_map(|mount| Some((mount, mount.beside()?)));
    let sources =
        sources.flat_map(|(mount, source)| [Some(source.to_owned()), start_scripts(mount, source)]).flatten();
    sources.filter(|source| files.kind(source) == Kind::Missing).collect()
}

/// The files in the host folders that nodes and other programs mount, if one of their variables names a Java agent or a key store.
fn mounted(files: &dyn Files, model: &Model) -> Vec<String> {
    const NAMING: [&str; 4] = ["KAFKA_OPTS", "EXTRA_ARGS", "KAFKA_JMX_OPTS", "KAFKA_SSL_KEYSTORE_FILENAME"];
    // Bitnami's scripts look for certificates by fixed names.
    let has_names =
        |n: &&Node| n.image.family() == Family::Bitnami && n.settings.get("ssl.keystore.type").is_some();
    let naming = model.nodes.iter().filter(|n| {
        has_names(n)
            || n.settings.get("ssl.keystore.location").is_some()
            || NAMING.iter().any(|name| n.variable(name).is_some())
    });
    let has_store = |n: &&Neighbour| n.settings.iter().any(|s| s.key().ends_with("store.location"));
    let others = model
        .neighbours
        .iter()
        .filter(|n| has_store(n) || connect::is_worker(n.program))
        .filter_map(|n| n.process);
    let processes = naming.filter_map(|n| n.process).chain(others).filter_map(|at| model.process(at));
    let folders: Vec<&String> = processes
        .flat_map(|s| &s.mounts)
        .filter_map(|mount| match &mount.source {
            MountSource::Bind(_, Some(source)) if files.kind(source) == Kind::Directory => Some(source),
            _ => None,
        })
        .collect();
    if folders.is_empty() {
        return Vec::new();
    }
    let mut found = files.listed(&|_| true);
    found.retain(|file| folders.iter().any(|folder| path::is_below(file, folder)));
    found
}

/// True for the path of a file that someone writes by hand; keys and similar files are generated on the host.
fn is_configuration(target: &str) -> bool {
    ends_with_any(target, &by_name::HANDWRITTEN)
}

struct Looker<'f> {
    files: &'f dyn Files,
    created: &'f CreatedFiles,
    root: &'f str,
    /// Absolute, or empty if it is not known.
    working_directory: &'f str,
}

impl Looker<'_> {
    fn look(&self, file: &str) -> MissingFileFacts {
        let has_gitignore = |folder: &str| self.files.kind(&path::join(folder, ".gitignore")) == Kind::File;
        let above = self.up_to_top(path::parent(file));
        MissingFileFacts {
            // In a named folder that git ignores, files are searched, but a missing one still cannot be committed.
            ignored: self.files.is_ignored(file) || has_ignore_pattern(self.files, &self.absolute(file)),
            sample: example_of(self.files, file),
            repository: above.iter().any(|folder| self.is_top(folder) || has_gitignore(folder)),
            written: self.created.has(file),
            is_outside: self.is_outside(file),
            ..MissingFileFacts::default()
        }
    }

    /// Is there a repository around the root, and the file is not in it?
    fn is_outside(&self, file: &str) -> bool {
        let Some(top) = self.up_to_top(self.root).pop() else { return false };
        self.is_top(&top) && !path::is_below(&self.absolute(file), &self.absolute(&top))
    }

    /// A folder and those above it, up to the top of its repository. That may be above the working directory, if this is known.
    fn up_to_top(&self, folder: &str) -> Vec<String> {
        let mut folders = Vec::new();
        let mut folder = folder.to_owned();
        loop {
            let absolute = self.absolute(&folder);
            let is_last = self.is_top(&folder) || matches!(path::file_name(&absolute), "" | "..");
            let above = path::join(&folder, "..");
            folders.push(folder);
            if is_last {
                return folders;
            }
            folder = above;
        }
    }

    fn absolute(&self, name: &str) -> String {
        path::join(self.working_directory, name)
    }

    fn is_top(&self, folder: &str) -> bool {
        matches!(self.files.kind(&path::join(folder, ".git")), Kind::Directory | Kind::File)
    }
}
