//! Reads a file of the commit as a checkout would have it, allowing for converted line ends, Git LFS and git-crypt.
//! Also compares the staged content of a file with its content on the disk.

use super::GitFiles;
use super::status::is_unchanged;
use crate::source::git::line_ends;
use crate::source::git::tree::GitEntry;
use crate::source::locking::locked;
use crate::source::{Files as _, ReadError, role_of};

/// How the objects of Git LFS and git-crypt begin. Only their filters know the real content, and kraftlint runs no filters.
const FILTER_HEADERS: [&[u8]; 2] = [b"version https://git-lfs.github.com/spec/", b"\0GITCRYPT"];

impl GitFiles {
    /// Returns the content of the file `name`, whose entry in the commit is `entry`.
    pub(super) fn read_committed(&self, name: &str, entry: GitEntry<'_>) -> Result<Vec<u8>, ReadError> {
        // An unchanged file is quicker to read from the disk. But git detects edits only by times and sizes, so a file whose name
        // has a role, such as `compose.yml`, does not take this shortcut.
        if role_of(name).is_none()
            && is_unchanged(self, name)
            && let Ok(on_disk) = self.disk.read(name)
        {
            return Ok(on_disk);
        }

        let stored = entry.content()?;
        if needs_filter(&stored)
            && let Some(on_disk) = self.read_filtered_from_disk(name, entry, &stored)
        {
            return Ok(on_disk);
        }
        Ok(self.with_line_ends_of_disk(name, &stored).unwrap_or(stored))
    }

    /// Returns the real content of a file for which the commit has only `stored`, a pointer of Git LFS or a ciphertext of git-crypt.
    ///
    /// Returns `None` if the disk has no other content, or if the index differs from the commit, which is then recorded.
    fn read_filtered_from_disk(&self, name: &str, entry: GitEntry<'_>, stored: &[u8]) -> Option<Vec<u8>> {
        let path = self.path_of(name)?;
        let is_same_in_index =
            self.work_tree.index_entry(&path).is_some_and(|indexed| indexed.id == entry.object.id);
        if !is_same_in_index {
            locked(&self.changed_behind_filter).insert(name.to_owned());
            return None;
        }

        // The stored pointer or ciphertext would make the file look changed in every run.
        let on_disk = self.disk.read(name).ok().filter(|on_disk| on_disk != stored)?;
        locked(&self.read_from_disk_for_filter).insert(name.to_owned());
        Some(on_disk)
    }

    /// Returns `stored` with the line ends that the file has on the disk, so that git's conversion does not look like a change.
    ///
    /// Returns `None` if git has not converted the file.
    fn with_line_ends_of_disk(&self, name: &str, stored: &[u8]) -> Option<Vec<u8>> {
        let path = self.path_of(name)?;
        let (current_path, on_disk) = match self.disk.read(name) {
            Ok(on_disk) => (&path, on_disk),
            Err(_) => {
                let moved_to = self.moves().files.get(&path)?;
                (moved_to, self.disk.read(&self.name_of(moved_to)).ok()?)
            }
        };

        let is_converted =
            line_ends::may_be_converted(stored, &on_disk) && self.work_tree.converts_line_ends(current_path);
        is_converted.then(|| line_ends::restore_crlf(stored, on_disk))
    }

    /// Returns `true` if the file `name` was read from the disk, because Git LFS or git-crypt stores it.
    pub fn was_read_from_disk_for_filter(&self, name: &str) -> bool {
        locked(&self.read_from_disk_for_filter).contains(name)
    }

    /// Returns `true` if the file `name` has staged changes, and yet another content on the disk.
    pub fn is_staged_differently(&self, name: &str) -> bool {
        let Some(path) = self.path_of(name) else { return false };
        let Some(indexed) = self.work_tree.index_entry(&path) else { return false };
        if self.commit_tree.entry(&path).is_some_and(|committed| committed.object.id == indexed.id) {
            return false;
        }
        let Some(staged) = self.work_tree.staged_content(&path) else { return false };
        if needs_filter(&staged) {
            return false;
        }

        // Carriage returns are disregarded, because git may convert line ends.
        let is_compared = |byte: &u8| *byte != b'\r';
        let on_disk = self.disk.read(name).unwrap_or_default();
        staged.into_iter().filter(is_compared).ne(on_disk.into_iter().filter(is_compared))
    }
}

/// Returns `true` if the file `name` was read and has changed, but only Git LFS or git-crypt knows its earlier content.
pub fn is_changed_behind_filter(git: &GitFiles, name: &str) -> bool {
    locked(&git.changed_behind_filter).contains(name)
}

fn needs_filter(stored: &[u8]) -> bool {
    FILTER_HEADERS.iter().any(|header| stored.starts_with(header))
}
