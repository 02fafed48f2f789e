//! Presents each pasted text to the engine as a folder of ordinary files, so that `setup.md` becomes
//! `setup.md/server.properties`, for example.

use std::borrow::Cow;
use std::sync::Arc;

use super::file::PieceFile;
use super::{PastedLog, PastedText, split, trace};
use crate::failure::CommandError;
use kraftlint_checks::Revision;
use kraftlint_checks::logs::{KnownLine, find_problems};
use kraftlint_checks::report::Report;
use kraftlint_checks::settings::Settings;
use kraftlint_reading::sort::StableSort as _;
use kraftlint_reading::source::{Candidate, Files, Kind, ReadError, Role, path, role_of};

/// The input files of a run that are pasted texts, each split into several files.
#[derive(Debug, Default)]
pub(crate) struct SplitFiles {
    /// The texts as they were at the start of the run.
    pastes: Vec<PastedText>,
    /// Whether nodes in the texts may form a cluster with nodes in other files, as in the playground.
    pub(crate) are_together: bool,
}

impl SplitFiles {
    /// Splits and adds the file called `name`, unless it is a plain file, has no pieces, or was added before.
    ///
    /// Fails if the text is too large or has too many pieces.
    pub(crate) fn add(&mut self, name: &str, bytes: Vec<u8>) -> Result<(), CommandError> {
        if !self.has(name) {
            self.pastes.extend(split(name, bytes)?);
        }
        Ok(())
    }

    pub(crate) fn all(&self) -> &[PastedText] {
        &self.pastes
    }

    /// Returns `true` if the file called `name` was split.
    pub(crate) fn has(&self, name: &str) -> bool {
        self.pastes.iter().any(|paste| paste.name == name)
    }

    /// Returns the first few pasted logs that contain errors, each with its errors. The number is limited because the
    /// nodes of a cluster often log the same errors.
    pub(crate) fn faulty_logs(&self, report: &Report) -> Vec<(&PastedLog, Vec<KnownLine>)> {
        const MAX_LOGS: usize = 3;
        let logs = self.pastes.iter().flat_map(|paste| &paste.logs);
        let logs_with_errors = logs.filter_map(|log| Some((log, find_problems(&log.text, report)?)));
        logs_with_errors.filter(|(_, faults)| !faults.is_empty()).take(MAX_LOGS).collect()
    }

    /// Runs `lint` with each text replaced by its files, and maps the findings back to the text.
    pub(crate) fn lint(
        &self,
        files: &dyn Files,
        settings: &Settings,
        lint: impl FnOnce(&dyn Files, &Settings) -> Revision,
    ) -> Revision {
        if self.pastes.is_empty() {
            return lint(files, settings);
        }

        let pastes = self.pastes.iter().filter_map(|paste| current_version(paste, files)).collect();
        let split = SplitView { underlying: files, pastes };
        let mut revision = lint(&split, &split.settings(settings, self.are_together));
        split.pastes.iter().for_each(|paste| trace::map_to_text(paste, &mut revision.report));
        revision
    }
}

/// Returns `paste` as it is in `files`, which may contain fixes or be an earlier revision. A changed text is split
/// again. Returns `None` if the text cannot be read, or can no longer be split.
fn current_version<'p>(paste: &'p PastedText, files: &dyn Files) -> Option<Cow<'p, PastedText>> {
    let bytes = files.read(&paste.name).ok()?;
    if bytes == paste.content.to_disk_bytes() {
        return Some(Cow::Borrowed(paste));
    }
    split(&paste.name, bytes).ok()?.map(Cow::Owned)
}

/// A file system in which each pasted text is a folder. All other paths go to the `underlying` files.
struct SplitView<'f> {
    underlying: &'f dyn Files,
    pastes: Vec<Cow<'f, PastedText>>,
}

impl SplitView<'_> {
    /// Returns the `base` settings, extended with how complete each file is and what was assumed about it.
    fn settings(&self, base: &Settings, are_together: bool) -> Settings {
        let mut settings = base.clone();
        for paste in &self.pastes {
            let caveats = Arc::make_mut(&mut settings.run.partial_input);
            caveats.partial_folders.push(paste.name.clone());
            for file in &paste.files {
                let mut caveat = file.caveat.clone();
                // Only nodes with the same setup name form a cluster.
                caveat.setup += if are_together { "" } else { &paste.name };
                caveats.files.insert(file.name.clone(), caveat);
            }
        }
        settings
    }

    /// Returns `true` if `name` is a pasted text, or a path below one.
    fn is_in_pasted_text(&self, name: &str) -> bool {
        self.pastes.iter().any(|paste| path::is_below(name, &paste.name))
    }

    fn files(&self) -> impl Iterator<Item = &PieceFile> {
        self.pastes.iter().flat_map(|paste| &paste.files)
    }
}

impl Files for SplitView<'_> {
    fn read(&self, name: &str) -> Result<Vec<u8>, ReadError> {
        if !self.is_in_pasted_text(name) {
            return self.underlying.read(name);
        }
        let file = self.files().find(|file| file.name == name).ok_or(ReadError::Missing)?;
        Ok(file.text.clone().into_bytes())
    }

    fn is_small_text(&self, name: &str) -> bool {
        self.is_in_pasted_text(name) || self.underlying.is_small_text(name)
    }

    fn kind(&self, name: &str) -> Kind {
        if !self.is_in_pasted_text(name) {
            return self.underlying.kind(name);
        }
        match self.files().find(|file| path::is_below(&file.name, name)) {
            Some(file) if file.name == name => Kind::File,
            Some(_) => Kind::Directory,
            None => Kind::Missing,
        }
    }

    fn discover(&self, root: &str) -> (Vec<Candidate>, Vec<(String, ReadError)>) {
        let (mut candidates, failed) =
            if self.is_in_pasted_text(root) { Default::default() } else { self.underlying.discover(root) };
        if self.pastes.is_empty() {
            return (candidates, failed);
        }

        candidates.retain(|candidate| !self.is_in_pasted_text(&candidate.path));
        // Property files are treated as if they were named on the command line, so that they are not skipped as
        // samples. That does not apply if there is YAML too, because the containers may not use the property files.
        let has_containers = self.files().any(|file| role_of(&file.name) == Some(Role::Yaml));
        for file in self.files().filter(|file| path::is_below(&file.name, root)) {
            let role = role_of(&file.name).filter(|role| *role != Role::Dotenv);
            candidates.extend(role.map(|role| Candidate {
                path: file.name.clone(),
                role,
                named: role == Role::Properties && !has_containers,
            }));
        }
        candidates.order();
        (candidates, failed)
    }

    fn listed(&self, wanted: &dyn Fn(&str) -> bool) -> Vec<String> {
        let mut listed = self.underlying.listed(wanted);
        if !self.pastes.is_empty() {
            listed.retain(|name| !self.is_in_pasted_text(name));
            listed.extend(
                self.files().map(|file| &file.name).filter(|name| wanted(path::file_name(name))).cloned(),
            );
            listed.order();
        }
        listed
    }

    fn lacks(&self, folder: &str, names: &[&str]) -> bool {
        !self.is_in_pasted_text(folder) && self.underlying.lacks(folder, names)
    }

    fn target(&self, name: &str) -> Option<String> {
        self.underlying.target(name)
    }

    fn is_executable(&self, name: &str) -> bool {
        self.is_in_pasted_text(name) || self.underlying.is_executable(name)
    }

    fn is_ignored(&self, name: &str) -> bool {
        !self.is_in_pasted_text(name) && self.underlying.is_ignored(name)
    }
}
