//! Recognises the paths of copies and backups, such as `server.properties.bak` and `backup/server.properties`.

use crate::select::discover::FoundFiles;
use crate::shared::prelude::*;
use kraftlint_reading::source::role_of;

/// Why the path of a file suggests that the file is not in use.
pub(super) enum PathSuspicion {
    /// The file is named like a copy, such as `server (1).properties`. Holds the name of the original, which is next to it.
    Copy(String),
    /// The file is named like a backup, such as `server.properties.bak`. Holds the name of the original, which may not exist.
    Backup(String),
    /// The file is below a folder such as `backup` or `host2 - Copy`. Holds the path of that folder.
    Folder(String),
}

impl PathSuspicion {
    /// Checks the file's name, and then the folders above it.
    pub(super) fn from_path(reader: &Reader<'_>, found: &FoundFiles, file: &str) -> Option<Self> {
        Self::from_file_name(found, file).or_else(|| Self::from_folders(reader, file))
    }

    /// Checks only the file's name, so the result is never a [`Self::Folder`].
    pub(super) fn from_file_name(found: &FoundFiles, file: &str) -> Option<Self> {
        let copy = by_name::parse_copy_name(file)?;
        let has_original = found.files.binary_search_by(|(other, _)| other.path.cmp(&copy.original)).is_ok();
        let has_usual_extension = matches!(role_of(file), Some(Role::Properties | Role::Yaml));

        let original = path::file_name(&copy.original).to_owned();
        // `server-old.properties` may be in use if there is no `server.properties`.
        if copy.is_backup && (has_original || !has_usual_extension) {
            return Some(Self::Backup(original));
        }

        // `compose.yml.prod` is for a stage, just like `compose.prod.yml`.
        let is_for_stage = by_name::split_after_extension(file)
            .is_some_and(|(_, suffix)| by_name::stage_in_path(suffix).is_some());
        (has_original && !is_for_stage).then_some(Self::Copy(original))
    }

    /// Checks the folders between the file and the checked path, starting with the innermost.
    fn from_folders(reader: &Reader<'_>, file: &str) -> Option<Self> {
        let depth = reader.names.below_root(file).matches('/').count();
        let mut folders = path::folders_above(file).take(depth);
        let is_suspect =
            |name: &str| by_name::is_backup_name(name) || by_name::original_of_copy(name).is_some();
        let folder = folders.find(|folder| is_suspect(path::file_name(folder)))?;
        Some(Self::Folder(folder.to_owned()))
    }
}
