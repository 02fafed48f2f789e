//! [`Files`] that present one folder under the path of another, to compare two copies of the same files.

use super::files::DiscoveredFiles;
use super::{Candidate, ExcludePatterns, Files, Kind, ReadError, path};

/// Presents the files below `real_root` as if they were below `shown_root`, so that both copies of a file have the same name.
///
/// Paths outside `shown_root` are passed through, so the two copies share those files.
pub struct RelocatedFiles<'a> {
    base: &'a dyn Files,
    real_root: String,
    shown_root: String,
    excluded: &'a ExcludePatterns,
}

impl<'a> RelocatedFiles<'a> {
    /// Creates the view. The two roots must both be folders, or both be files.
    ///
    /// `excluded` is matched against the shown names, so that the same files are left out of both copies.
    pub fn new(
        base: &'a dyn Files,
        real_root: &str,
        shown_root: &str,
        excluded: &'a ExcludePatterns,
    ) -> RelocatedFiles<'a> {
        RelocatedFiles {
            base,
            real_root: path::normalise(real_root),
            shown_root: path::normalise(shown_root),
            excluded,
        }
    }

    fn is_included(&self, shown_name: &str) -> bool {
        shown_name == self.shown_root || !self.excluded.covers(&self.shown_root, shown_name)
    }

    fn to_real(&self, shown_name: &str) -> String {
        replace_root(&path::normalise(shown_name), &self.shown_root, &self.real_root)
    }

    fn to_shown(&self, real_name: &str) -> String {
        replace_root(real_name, &self.real_root, &self.shown_root)
    }
}

impl Files for RelocatedFiles<'_> {
    fn read(&self, name: &str) -> Result<Vec<u8>, ReadError> {
        self.base.read(&self.to_real(name))
    }

    fn is_small_text(&self, name: &str) -> bool {
        self.base.is_small_text(&self.to_real(name))
    }

    fn kind(&self, name: &str) -> Kind {
        self.base.kind(&self.to_real(name))
    }

    fn discover(&self, root: &str) -> DiscoveredFiles {
        let (candidates, failed) = self.base.discover(&self.to_real(root));
        let candidates = candidates
            .into_iter()
            .map(|candidate| Candidate { path: self.to_shown(&candidate.path), ..candidate })
            .filter(|candidate| self.is_included(&candidate.path))
            .collect();
        let failed = failed
            .into_iter()
            .map(|(name, error)| (self.to_shown(&name), error))
            .filter(|(name, _)| self.is_included(name))
            .collect();
        (candidates, failed)
    }

    fn listed(&self, wanted: &dyn Fn(&str) -> bool) -> Vec<String> {
        let real_names = self.base.listed(wanted);
        real_names.iter().map(|name| self.to_shown(name)).filter(|name| self.is_included(name)).collect()
    }

    fn target(&self, name: &str) -> Option<String> {
        Some(self.to_shown(&self.base.target(&self.to_real(name))?))
    }

    fn is_executable(&self, name: &str) -> bool {
        self.base.is_executable(&self.to_real(name))
    }

    fn is_ignored(&self, name: &str) -> bool {
        // The shown name is tested, because git may ignore the whole copy, which says nothing about its files.
        self.base.is_ignored(name)
    }
}

/// Replaces `old_root` with `new_root` at the start of `name`. A name outside `old_root` is returned unchanged.
fn replace_root(name: &str, old_root: &str, new_root: &str) -> String {
    let Some(rest) = name.strip_prefix(old_root) else { return name.to_owned() };
    let rest = rest.trim_start_matches('/');
    // `../../a` starts with the root `..`, but is outside it.
    let is_inside = path::is_below(name, old_root) && path::is_below(rest, "");
    if is_inside { path::join(new_root, rest) } else { name.to_owned() }
}
