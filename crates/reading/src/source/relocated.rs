//! [`Files`] of one folder that seem to be in another one, to compare two states of the same files.

use super::{Candidate, ExcludePatterns, Files, Kind, ReadError, path};

/// The files of `real`, as if they were at `shown`. Their names then agree with those of the files that are there.
/// Files outside `shown` are the same in both states.
pub struct RelocatedFiles<'a> {
    under: &'a dyn Files,
    real: String,
    shown: String,
    excluded: &'a ExcludePatterns,
}

impl<'a> RelocatedFiles<'a> {
    /// Both are folders, or both are files. `excluded` applies to the names that are shown, so that both states lack the same files.
    pub fn new(
        under: &'a dyn Files,
        real: &str,
        shown: &str,
        excluded: &'a ExcludePatterns,
    ) -> RelocatedFiles<'a> {
        RelocatedFiles { under, real: path::normalise(real), shown: path::normalise(shown), excluded }
    }

    fn is_wanted(&self, name: &str) -> bool {
        name == self.shown || !self.excluded.covers(&self.shown, name)
    }

    fn real(&self, name: &str) -> String {
        moved(&path::normalise(name), &self.shown, &self.real)
    }

    fn shown(&self, name: &str) -> String {
        moved(name, &self.real, &self.shown)
    }
}

/// What `name` is called if `from` becomes `to`.
fn moved(name: &str, from: &str, to: &str) -> String {
    match name.strip_prefix(from).map(|rest| rest.trim_start_matches('/')) {
        Some(rest) if path::is_below(name, from) && path::is_below(rest, "") => path::join(to, rest),
        _ => name.to_owned(),
    }
}

impl Files for RelocatedFiles<'_> {
    fn read(&self, name: &str) -> Result<Vec<u8>, ReadError> {
        self.under.read(&self.real(name))
    }

    fn kind(&self, name: &str) -> Kind {
        self.under.kind(&self.real(name))
    }

    fn discover(&self, root: &str) -> (Vec<Candidate>, Vec<(String, ReadError)>) {
        let (found, failed) = self.under.discover(&self.real(root));
        let found = found.into_iter().map(|one| Candidate { path: self.shown(&one.path), ..one });
        let failed = failed.into_iter().map(|(name, why)| (self.shown(&name), why));
        (
            found.filter(|one| self.is_wanted(&one.path)).collect(),
            failed.filter(|(name, _)| self.is_wanted(name)).collect(),
        )
    }

    fn listed(&self, wanted: &dyn Fn(&str) -> bool) -> Vec<String> {
        self.under
            .listed(wanted)
            .iter()
            .map(|name| self.shown(name))
            .filter(|name| self.is_wanted(name))
            .collect()
    }

    fn target(&self, name: &str) -> Option<String> {
        Some(self.shown(&self.under.target(&self.real(name))?))
    }

    fn is_executable(&self, name: &str) -> bool {
        self.under.is_executable(&self.real(name))
    }

    /// git may ignore the whole copy, which says nothing about its files.
    fn is_ignored(&self, name: &str) -> bool {
        self.under.is_ignored(name)
    }
}
