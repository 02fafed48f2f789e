//! Finds and opens the files below the checked paths that may configure Kafka or its clients.
//!
//! Files that are not the user's own, such as vendored modules and an editor's backups, are skipped, so that no later phase sees them.

pub(crate) mod deletions;
pub(crate) mod reports;
mod started;
pub(crate) mod unusual_names;

use crate::shared::files::reader::contains_any_word;
use crate::shared::image::dockerfiles::is_main_dockerfile;
use crate::shared::prelude::*;
use crate::shared::properties::identity_keys::ROLE_AND_VOTER_KEYWORDS;
use kraftlint_reading::compose::ComposeProblem;
use kraftlint_reading::source::{
    FileContent, ReadError, is_cloud_config, is_user_data, role_of, role_of_named_file,
    tracking_unknown_error,
};

/// The files below the roots, which are the paths that the user has asked to check.
pub(crate) struct FoundFiles {
    /// The opened files other than Dockerfiles, sorted by path.
    pub(crate) files: Vec<(Candidate, FileId)>,
    /// The Dockerfiles that the user has named.
    pub(crate) dockerfiles: Vec<String>,
    /// The files that the user has named, even if they are also below another root.
    pub(crate) named_by_user: HashSet<FileId>,
    /// The files that were skipped because git could not say whether it tracks them.
    pub(crate) gitignored: Vec<String>,
    /// The files of no known format that mention roles or voters. They are not opened, because a later phase may still read them.
    pub(crate) unrecognised: Vec<String>,
}

impl FoundFiles {
    /// Returns `true` if the user has named the file at `path`, on the command line or in a `[[cluster]]`.
    pub(super) fn is_declared(&self, reader: &Reader<'_>, path: &str, file: FileId) -> bool {
        let mut cluster_paths = reader.options.clusters.iter().flat_map(|cluster| &cluster.paths);
        self.named_by_user.contains(&file) || cluster_paths.any(|declared| declared == path)
    }
}

/// Opens the files below the normalised `roots`, and the Compose files that the options name.
///
/// Unlike `reader.files`, `unfiltered_files` includes the files that are not the user's, so that they can be noted as skipped.
pub(crate) fn find_files(
    reader: &mut Reader<'_>,
    unfiltered_files: &dyn Files,
    roots: &[String],
) -> FoundFiles {
    let mut discovery = Discovery::default();
    for root in roots {
        discovery.search_root(reader, unfiltered_files, root, roots);
    }
    for file in &reader.options.compose.files {
        let name = path::normalise(file);
        if let Ok(file) = reader.open(&name) {
            discovery.add(Candidate { path: name, role: Role::Yaml, named: true }, file);
        }
    }
    let roots = HashSet::from_iter(roots.iter().map(String::as_str));
    discovery.search_by_content(reader, &roots);
    // A unit is parsed once, together with its drop-in files.
    open_drop_ins(reader, &discovery.candidates);
    for (path, role) in started::find(reader, &discovery.candidates) {
        discovery.add_unless_ignored(reader, &roots, path, role);
    }

    let Discovery { mut candidates, mut named, gitignored, unrecognised, .. } = discovery;
    candidates.order_by(|(a, _), (b, _)| a.path.cmp(&b.path));
    let dockerfiles: Vec<String> = candidates
        .extract_if(.., |(candidate, _)| is_main_dockerfile(path::file_name(&candidate.path)))
        .map(|(candidate, _)| candidate.path)
        .collect();
    named.extend(candidates.iter().filter(|(candidate, _)| candidate.named).map(|(_, file)| *file));

    unusual_names::resolve_lookalikes(reader, &mut candidates);
    FoundFiles { files: candidates, dockerfiles, named_by_user: named, gitignored, unrecognised }
}

/// The files that have been found so far.
#[derive(Default)]
struct Discovery {
    candidates: Vec<(Candidate, FileId)>,
    /// The ids of the `candidates`.
    added: HashSet<FileId>,
    /// The files that the user has named as a root.
    named: HashSet<FileId>,
    gitignored: Vec<String>,
    unrecognised: Vec<String>,
}

impl Discovery {
    /// Opens the files below `root`, which is one of the `roots`, whose names show that they may matter.
    fn search_root(
        &mut self,
        reader: &mut Reader<'_>,
        unfiltered_files: &dyn Files,
        root: &str,
        roots: &[String],
    ) {
        let (candidates, failures) = unfiltered_files.discover(root);
        for candidate in candidates {
            match why_foreign(&candidate.path, roots) {
                Some(reason) => reader.log.note(&candidate.path, false, reason),
                None => self.open_candidate(reader, candidate),
            }
        }

        for (name, error) in failures.into_iter().filter(|(name, _)| why_foreign(name, roots).is_none()) {
            if error == tracking_unknown_error() {
                self.gitignored.push(name);
            } else {
                report_unreadable(reader, name, error);
            }
        }
    }

    /// Opens and adds `candidate`, or reports it as unreadable. The content decides the role of named files and of cloud-init files.
    fn open_candidate(&mut self, reader: &mut Reader<'_>, mut candidate: Candidate) {
        let file = match reader.open(&candidate.path) {
            Ok(file) => file,
            Err(error) => return report_unreadable(reader, candidate.path, error),
        };
        let text = reader.sources.file(file).bytes();
        if candidate.named || is_user_data(&candidate.path) || is_cloud_config(text) {
            candidate.role = role_of_named_file(&candidate.path, text);
        }

        // Roots may overlap. A file that is also named explicitly is read, whatever its name.
        if candidate.named || !self.added.contains(&file) {
            self.named.extend(candidate.named.then_some(file));
            self.add(candidate, file);
        }
    }

    /// Opens the files whose content shows that they matter, although their names do not. Most of the inspected files are not kept.
    fn search_by_content(&mut self, reader: &mut Reader<'_>, roots: &HashSet<&str>) {
        let files = reader.files;
        let is_plausible = |name: &str| name.ends_with(".json") || unusual_names::needs_content_check(name);
        let has_unknown_format = |name: &str| {
            matches!(role_of(name), None | Some(Role::Dotenv)) && !by_name::is_prose_code_or_asset(name)
        };

        for path in files.listed(&|name| is_plausible(name) || has_unknown_format(name)) {
            let has_plausible_name = is_plausible(&path);
            if !has_plausible_name && !files.is_small_text(&path) {
                continue;
            }
            let Ok(content) = reader.content(&path) else { continue };

            if contains_any_word(content.bytes(), &ROLE_AND_VOTER_KEYWORDS) && has_unknown_format(&path) {
                self.unrecognised.push(path.clone());
            }
            if has_plausible_name && let Some(role) = role_by_content(&path, &content) {
                self.add_unless_ignored(reader, roots, path, role);
            }
        }
    }

    /// Opens and adds the file at `path`, unless git ignores it or it is outside the `roots`.
    fn add_unless_ignored(
        &mut self,
        reader: &mut Reader<'_>,
        roots: &HashSet<&str>,
        path: String,
        role: Role,
    ) {
        if path::upwards(&path).any(|folder| roots.contains(folder))
            && !reader.files.is_ignored(&path)
            && let Ok(file) = reader.open(&path)
        {
            self.add(Candidate { path, role, named: false }, file);
        }
    }

    /// Adds an opened file, unless it has been added before. An earlier [`Role::Lookalike`] is replaced by a file that is to be read.
    fn add(&mut self, candidate: Candidate, file: FileId) {
        if self.added.insert(file) {
            self.candidates.push((candidate, file));
        } else if candidate.role != Role::Lookalike
            && let Some((earlier, _)) = self
                .candidates
                .iter_mut()
                .find(|(earlier, id)| *id == file && earlier.role == Role::Lookalike)
        {
            *earlier = candidate;
        }
    }
}

/// Returns why a file is not the user's own, such as a vendored Go module, or `None` if it is.
///
/// Only the path below the nearest of the normalised `roots` counts, so a user who names such a file still gets it checked.
pub(crate) fn why_foreign(file: &str, roots: &[String]) -> Option<&'static str> {
    // The whole path rules out nearly every file, without a search through the roots.
    by_name::foreign_file_reason(file)?;
    let root = roots.iter().filter(|root| path::is_below(file, root)).max_by_key(|root| root.len())?;
    by_name::foreign_file_reason(file.strip_prefix(root.as_str())?)
}

/// Returns the role of a JSON manifest, a shell script or a file with Kafka's settings, and `None` for any other file.
fn role_by_content(path: &str, content: &FileContent) -> Option<Role> {
    // A Kubernetes manifest may be written in JSON, which is valid YAML.
    if path.ends_with(".json") {
        return contains_any_word(content.bytes(), &["\"apiVersion\""]).then_some(Role::Yaml);
    }
    if by_name::has_shell_shebang(content.bytes()) && by_name::may_be_shell_script(path) {
        return Some(Role::Script);
    }
    unusual_names::detect_role(path, content)
}

/// Opens the drop-in files in `NAME.service.d` next to each systemd unit.
fn open_drop_ins(reader: &mut Reader<'_>, candidates: &[(Candidate, FileId)]) {
    if !candidates.iter().any(|(candidate, _)| candidate.path.ends_with(".service")) {
        return;
    }
    for name in reader.files.listed(&|name| name.ends_with(".conf")) {
        if let Some(unit) = script::unit_of_drop_in(&name).and_then(|unit| reader.sources.find(unit))
            && let Ok(file) = reader.open(&name)
        {
            reader.drop_ins.entry(unit).or_default().push(file);
            reader.log.note(&name, true, "a part of a systemd unit");
        }
    }
}

/// Notes that a path could not be read, and records a problem unless the path is a folder.
fn report_unreadable(reader: &mut Reader<'_>, name: String, reason: ReadError) {
    reader.log.note(&name, false, format!("not read: {reason}"));
    // A folder may have any name; if a file is expected there, whatever refers to it reports that.
    if reason == ReadError::Directory {
        return;
    }
    // A finding needs a file to point at, even if only the name is known.
    reader.sources.add(&name, Vec::new());
    reader.log.problems.push(ComposeProblem::Unreadable { referenced_at: None, path: name, reason });
}
