//! A file that could not be read never counts as absent. Without it, a cluster that runs would look new or deleted.
//!
//! So the comparison is refused: a plan that is only uncertain passes the hook.
//!
//! These only make it uncertain: source code that neither runs Compose, names a data directory nor has the path of a script; a
//! file of more than 16 MiB that is not configuration, if its size has changed; and a changed submodule that is not checked out.
//! With `--since`, data that is not in git does not count.

use std::cell::LazyCell;
use std::collections::BTreeSet;

use super::remarks::{SinceRevision, about};
use super::unfetched::DifferingFiles;
use super::{FilesWithStdin, RunInput, node_files};
use crate::failure::CommandError;
use crate::output::count;
use kraftlint_checks::save_state::quoted;
use kraftlint_model::Model;
use kraftlint_reading::by_name;
use kraftlint_reading::source::{
    MissingGitObject, ReadError, Sources, is_changed_behind_filter, is_in_git, missing_objects_in, path,
    role_of, sparse, unreadable_paths_on,
};

const USE_COPY: &str = "compare with a copy of the earlier files: --before DIR";

/// A file or folder that could not be read in one of the revisions.
struct Unread {
    name: String,
    /// ` at HEAD~1`, or empty for a file on the disk.
    when: String,
    why: ReadError,
    remedy: String,
}

impl Unread {
    fn on_disk(name: String, why: ReadError) -> Unread {
        let remedy = match why {
            ReadError::TooLarge(_) => "if it is not for Kafka, skip it with --exclude",
            _ => "make it readable, or skip it with --exclude",
        };
        Unread { name, when: String::new(), why, remedy: remedy.to_owned() }
    }

    fn in_git(
        MissingGitObject { path, error: why, repository, fetch_arguments: fetch }: MissingGitObject,
        when: String,
    ) -> Unread {
        let mut unread = Unread { when, ..Unread::on_disk(path, why) };
        if !unread.is_too_large() {
            let git = match repository.as_str() {
                "" | "." => "git".to_owned(),
                folder => format!("git -C {}", quoted(folder)),
            };
            unread.remedy = format!("if this clone lacks it, fetch it with `{git} {fetch}`");
        }
        unread
    }

    fn is_too_large(&self) -> bool {
        matches!(self.why, ReadError::TooLarge(_))
    }

    /// The same for a file in both revisions, if it is too large in both and has kept its size.
    fn name_and_size(&self) -> Option<(String, u64)> {
        let ReadError::TooLarge(size) = self.why else { return None };
        Some((path::file_name(&self.name).to_owned(), size))
    }
}

impl RunInput {
    /// Refuses the comparison with `files` if something could not be read. Only data and the source code of an application
    /// may be missing; the result has a doubt for those.
    pub(super) fn require_readable(
        &self,
        files: &FilesWithStdin,
        model: &Model,
        sources: &Sources,
    ) -> Result<Vec<String>, CommandError> {
        let of_nodes = node_files::of(model, sources);
        let since = self.known.since.as_ref();
        if let Some(since) = since {
            require_unsealed(since, &(&of_nodes | &node_files::naming_projects(model, sources)), sources)?;
        }

        let (mut needed, mut others) = (Vec::new(), Vec::new());
        let edits = LazyCell::new(|| DifferingFiles::of(&self.known, files, model, sources));
        for file in self.unread(files)? {
            let is_left_out = since.is_some_and(|since| sparse::is_unchanged(&since.files, &file.name));
            if is_left_out && edits.is_empty() {
                continue;
            }
            let is_beside = is_left_out && edits.leave_alone(&file.name, &self.settings.path_base);
            let list = if !is_beside && self.may_matter(&file, model, &of_nodes) {
                &mut needed
            } else {
                &mut others
            };
            list.push(file);
        }
        if let Some((Unread { name, when, why, remedy }, more)) = needed.split_first() {
            let more = if more.is_empty() {
                String::new()
            } else {
                format!(" (and {})", count(more.len(), "more file"))
            };
            return Err(CommandError(format!(
                "the change cannot be checked without {name}{when}{more}: {why}; {remedy}"
            )));
        }

        let groups = others.chunk_by(|one, next| (&one.when, &one.remedy) == (&next.when, &next.remedy));
        Ok(groups.filter_map(doubt).collect())
    }

    /// Those of the earlier revision come first.
    fn unread(&self, files: &FilesWithStdin) -> Result<Vec<Unread>, CommandError> {
        let on_disk = |(name, why)| Unread::on_disk(name, why);
        let mut earlier = Vec::from_iter(self.known.unreadable_in_copy.clone().into_iter().map(on_disk));
        let mut later = Vec::from_iter(unreadable_paths_on(&files.disk).into_iter().map(on_disk));

        if let Some(SinceRevision { revision, files }) = &self.known.since {
            let lacking = missing_objects_in(files).map_err(|why| CommandError(format!("--since: {why}")))?;
            let mut left_out = sparse::missing_objects(files);
            left_out.retain(|one| lacking.iter().all(|earlier| earlier.path != one.path));
            later.extend(left_out.into_iter().map(|one| Unread::in_git(one, String::new())));
            earlier.extend(lacking.into_iter().map(|one| Unread::in_git(one, format!(" at {revision}"))));
            // No commit changes what git does not have, such as the data that a container has written as root.
            later.retain(|one| is_in_git(files, &one.name) || is_configuration(&one.name));
        }

        let sizes = |all: &[Unread]| BTreeSet::from_iter(all.iter().filter_map(Unread::name_and_size));
        let same = &sizes(&earlier) & &sizes(&later);
        earlier.append(&mut later);
        earlier.retain(|one| one.name_and_size().is_none_or(|own| !same.contains(&own)));
        Ok(earlier)
    }

    fn may_matter(&self, file: &Unread, model: &Model, of_nodes: &BTreeSet<String>) -> bool {
        if file.is_too_large() {
            return is_configuration(&file.name);
        }
        // The files of the run may have absolute names.
        let base = &self.settings.path_base;
        let is_for_nodes = |name: &String| {
            of_nodes.contains(name)
                || model.applied.lines_in_other_files.get(name).is_some_and(|one| !one.lines.is_empty())
        };
        !by_name::is_application_code(&base.path(&file.name))
            || is_for_nodes(&file.name)
            || is_for_nodes(&path::join(&base.working_directory, &file.name))
    }
}

/// A key store is only compared, but settings have to be read.
fn require_unsealed(
    since: &SinceRevision,
    of_nodes: &BTreeSet<String>,
    sources: &Sources,
) -> Result<(), CommandError> {
    let mut parsed = of_nodes.iter().filter(|name| is_configuration(name) && sources.find(name).is_some());
    let Some(name) = parsed.find(|name| is_changed_behind_filter(&since.files, name)) else { return Ok(()) };
    Err(CommandError(format!(
        "the change cannot be checked without {name} at {}: only Git LFS or git-crypt can read it; {USE_COPY}",
        since.revision
    )))
}

fn is_configuration(name: &str) -> bool {
    role_of(name).is_some() || by_name::is_env_file(name)
}

/// For files that have one remedy.
fn doubt(files: &[Unread]) -> Option<String> {
    let Unread { when, why, remedy, .. } = files.first()?;
    about(files.iter().map(|one| one.name.clone()), &format!("not read{when} ({why}); {remedy}"))
}
