//! Shows each text to the engine as a folder of ordinary files.

use std::sync::Arc;

use std::borrow::Cow;

use super::file::PieceFile;
use super::{PastedLog, PastedText, split, trace};
use crate::failure::CommandError;
use kraftlint_checks::Revision;
use kraftlint_checks::logs::{KnownLine, faults_in};
use kraftlint_checks::report::Report;
use kraftlint_checks::settings::Settings;
use kraftlint_reading::sort::StableSort as _;
use kraftlint_reading::source::{Candidate, Files, Kind, ReadError, Role, path, role_of};

/// The files of a run that are split.
#[derive(Debug, Default)]
pub(crate) struct SplitFiles {
    /// As they were at the start.
    pastes: Vec<PastedText>,
    /// Their nodes may form clusters with those of other files.
    pub(crate) are_together: bool,
}

impl SplitFiles {
    /// Adds the file if it needs splitting.
    pub(crate) fn add(&mut self, name: &str, bytes: Vec<u8>) -> Result<(), CommandError> {
        if !self.has(name) {
            self.pastes.extend(split(name, bytes)?);
        }
        Ok(())
    }

    pub(crate) fn all(&self) -> &[PastedText] {
        &self.pastes
    }

    pub(crate) fn has(&self, name: &str) -> bool {
        self.pastes.iter().any(|paste| paste.name == name)
    }

    /// The first logs that have faults, each with them. The nodes of a cluster often log the same.
    pub(crate) fn faulty_logs(&self, report: &Report) -> Vec<(&PastedLog, Vec<KnownLine>)> {
        const MOST_LOGS: usize = 3;
        let logs = self.pastes.iter().flat_map(|paste| &paste.logs);
        let judged = logs.filter_map(|log| Some((log, faults_in(&log.text, report)?)));
        judged.filter(|(_, faults)| !faults.is_empty()).take(MOST_LOGS).collect()
    }

    /// Runs `lint` with the files of each text in place of that text, and leads its findings back.
    pub(crate) fn lint(
        &self,
        files: &dyn Files,
        settings: &Settings,
        lint: impl FnOnce(&dyn Files, &Settings) -> Revision,
    ) -> Revision {
        if self.pastes.is_empty() {
            return lint(files, settings);
        }

        let pastes = self.pastes.iter().filter_map(|paste| current(paste, files)).collect();
        let split = Split { under: files, pastes };
        let mut revision = lint(&split, &split.settings(settings, self.are_together));
        split.pastes.iter().for_each(|paste| trace::back(paste, &mut revision.report));
        revision
    }
}

/// The text as it is in `files`, which may have fixes or be an earlier revision.
fn current<'p>(paste: &'p PastedText, files: &dyn Files) -> Option<Cow<'p, PastedText>> {
    let bytes = files.read(&paste.name).ok()?;
    if bytes == paste.content.to_disk_bytes() {
        return Some(Cow::Borrowed(paste));
    }
    split(&paste.name, bytes).ok()?.map(Cow::Owned)
}

struct Split<'f> {
    under: &'f dyn Files,
    pastes: Vec<Cow<'f, PastedText>>,
}

impl Split<'_> {
    /// The `given` settings, with what is not certain about each file.
    fn settings(&self, given: &Settings, are_together: bool) -> Settings {
        let mut settings = given.clone();
        for paste in &self.pastes {
            let caveats = Arc::make_mut(&mut settings.run.caveats);
            caveats.partial_folders.push(paste.name.clone());
            for file in &paste.files {
                let mut caveat = file.caveat.clone();
                caveat.setup += if are_together { "" } else { &paste.name };
                caveats.files.insert(file.name.clone(), caveat);
            }
        }
        settings
    }

    fn covers(&self, name: &str) -> bool {
        self.pastes.iter().any(|paste| path::is_below(name, &paste.name))
    }

    fn files(&self) -> impl Iterator<Item = &PieceFile> {
        self.pastes.iter().flat_map(|paste| &paste.files)
    }
}

impl Files for Split<'_> {
    fn read(&self, name: &str) -> Result<Vec<u8>, ReadError> {
        if !self.covers(name) {
            return self.under.read(name);
        }
        let file = self.files().find(|file| file.name == name).ok_or(ReadError::Missing)?;
        Ok(file.text.clone().into_bytes())
    }

    fn kind(&self, name: &str) -> Kind {
        if !self.covers(name) {
            return self.under.kind(name);
        }
        match self.files().find(|file| path::is_below(&file.name, name)) {
            Some(file) if file.name == name => Kind::File,
            Some(_) => Kind::Directory,
            None => Kind::Missing,
        }
    }

    fn discover(&self, root: &str) -> (Vec<Candidate>, Vec<(String, ReadError)>) {
        let (mut found, failed) =
            if self.covers(root) { Default::default() } else { self.under.discover(root) };
        if self.pastes.is_empty() {
            return (found, failed);
        }

        found.retain(|candidate| !self.covers(&candidate.path));
        // A named file is never taken for a sample. But beside containers, it may be a spare.
        let has_containers = self.files().any(|file| role_of(&file.name) == Some(Role::Yaml));
        for file in self.files().filter(|file| path::is_below(&file.name, root)) {
            let role = role_of(&file.name).filter(|role| *role != Role::Dotenv);
            found.extend(role.map(|role| Candidate {
                path: file.name.clone(),
                role,
                named: role == Role::Properties && !has_containers,
            }));
        }
        found.order();
        (found, failed)
    }

    fn listed(&self, wanted: &dyn Fn(&str) -> bool) -> Vec<String> {
        let mut listed = self.under.listed(wanted);
        if !self.pastes.is_empty() {
            listed.retain(|name| !self.covers(name));
            listed.extend(
                self.files().map(|file| &file.name).filter(|name| wanted(path::file_name(name))).cloned(),
            );
            listed.order();
        }
        listed
    }

    fn lacks(&self, folder: &str, names: &[&str]) -> bool {
        !self.covers(folder) && self.under.lacks(folder, names)
    }

    fn target(&self, name: &str) -> Option<String> {
        self.under.target(name)
    }

    fn is_executable(&self, name: &str) -> bool {
        self.covers(name) || self.under.is_executable(name)
    }

    fn is_ignored(&self, name: &str) -> bool {
        !self.covers(name) && self.under.is_ignored(name)
    }
}
