//! Opens the submodules of a commit, including those that have since been moved or removed.

use super::{GitTree, Submodule};
use crate::source::git::repository::GitRepository;
use crate::source::git_command::{run_command, split_records, to_trimmed_text};
use crate::source::{ReadError, path};

impl GitTree {
    /// Returns the files of the submodule at `path`, or `None` if there is no such submodule or it cannot be opened.
    pub(super) fn open_submodule(&self, path: &str) -> Option<&GitTree> {
        let Submodule { commit, tree } = self.submodules.get(path)?;
        tree.get_or_init(|| GitTree::read(self.submodule_repository(path)?, Some(commit)).ok()).as_ref()
    }

    /// Returns the checkout of the submodule at the path `submodule`, or else its git directory below `.git/modules`.
    fn submodule_repository(&self, submodule: &str) -> Option<GitRepository> {
        if let Some(folder) = self.repository.submodule_checkout(submodule) {
            return Some(GitRepository::CheckedOut(folder));
        }
        // If only the earlier files of an uninitialised submodule were read, they would all look deleted.
        if self.repository.has_uninitialised_submodule(submodule) {
            return None;
        }

        let git_dir = run_command(self.repository.command(), &["rev-parse", "--absolute-git-dir"]).ok()?;
        let modules = path::child(&to_trimmed_text(&git_dir), "modules");
        let folder = path::join(&modules, &self.submodule_name(submodule)?.replace('\\', "/"));
        // The name comes from the commit, and one such as `../../other` must not lead to another repository.
        path::is_below(&folder, &modules).then_some(GitRepository::Stored(folder))
    }

    /// Returns the name that `.gitmodules` gives the submodule at the path `submodule`. The name stays the same when the submodule moves.
    fn submodule_name(&self, submodule: &str) -> Option<String> {
        let gitmodules_id = &self.files.get(".gitmodules")?.id;
        let arguments = ["config", "--no-includes", "--list", "-z", "--blob", gitmodules_id];
        let settings = match run_command(self.repository.command(), &arguments) {
            Ok(settings) => settings,
            Err(message) => {
                self.failures.add(".gitmodules", &ReadError::Other(message));
                return None;
            }
        };

        // The wanted record is `submodule.NAME.path<LF>PATH`.
        let suffix = format!(".path\n{submodule}");
        let name = split_records(&settings)
            .find_map(|record| record.strip_prefix("submodule.")?.strip_suffix(&suffix))?;
        Some(name.to_owned())
    }
}
