//! Tracks the commands in a container that copy whole folders or unpack archives, such as `cp -r /mnt/config/* /etc/kafka`.
//!
//! The copied files are not listed. Instead, a path is traced back through the copies when it is needed.
//! A file becomes unknown if it may be replaced from a folder that is not in the project, or from an archive. In the build, only the user's
//! own archives have that effect.

use super::container_files::AddedFiles;
use crate::shared::prelude::*;
use kraftlint_knowledge::script::{FolderCopy, SimulatedDisk, is_archive_that_may_hold_settings};
use kraftlint_reading::text::Holes as _;

/// After this many copies, all files are treated as unknown. The limit exists because each copy is compared with all earlier ones.
const MAX_COPIES: usize = 256;

/// The folder copies that have run so far, in order.
#[derive(Default)]
pub(super) struct CopiedFolders<'c>(Vec<RecordedCopy<'c>>);

/// A folder copy, with the state of the container when it ran.
struct RecordedCopy<'c> {
    copy: FolderCopy,
    /// The files that the user had added to the container.
    added_files: AddedFiles<'c>,
    /// The paths that earlier commands had written to.
    written_paths: Vec<String>,
    /// The command runs during the build and names none of the user's archives, so an unknown source is assumed to be software, such
    /// as a Kafka release, and not configuration.
    installs_software: bool,
}

/// What a copy has put at a path.
pub(super) enum CopiedSource<'c> {
    /// The file that was at `path` among the `added_files` when the copy ran.
    File { added_files: AddedFiles<'c>, path: String },
    /// The command with this span may have put anything there.
    Unknown(Span),
}

/// The phase of a container's life in which a command runs.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ContainerPhase {
    /// A `RUN` instruction of the Dockerfile.
    Build,
    /// The entrypoint and the command.
    Start,
}

impl<'c> CopiedFolders<'c> {
    /// Records the folders that `command` copies, and makes `disk` forget the files that they overwrite.
    ///
    /// After [`MAX_COPIES`] copies, `disk` forgets all files instead.
    pub(super) fn record(
        &mut self,
        command: &Command,
        added_files: AddedFiles<'c>,
        disk: &mut SimulatedDisk,
        phase: ContainerPhase,
    ) {
        for copy in script::folder_copies(command, &|name| disk.resolve_path(name)) {
            if self.0.len() == MAX_COPIES {
                disk.forget_all();
                return;
            }

            let is_user_archive = |word: &str| {
                is_archive_that_may_hold_settings(word)
                    && added_files.project_file_at(&disk.resolve_path(word)).is_some()
            };
            let installs_software = phase == ContainerPhase::Build && !command.texts().any(is_user_archive);
            let recorded =
                RecordedCopy { copy, added_files, written_paths: disk.written_paths(), installs_software };

            disk.forget(|path| recorded.source_of(path, &self.0).is_some());
            self.0.push(recorded);
        }
    }

    /// Returns what the last copy to `path` has put there, unless a later mount or `COPY` in `current_files` has replaced it.
    pub(super) fn source_of(&self, path: &str, current_files: AddedFiles<'_>) -> Option<CopiedSource<'c>> {
        let mut remaining = self.0.as_slice();
        while let Some((last, earlier)) = remaining.split_last() {
            if let Some(source) = last.source_of(path, earlier) {
                let is_replaced = current_files.replaces(last.added_files, path);
                return if is_replaced { None } else { Some(source) };
            }
            remaining = earlier;
        }
        None
    }

    /// Returns a gap at the first copy command that has made a part of `text` unknown.
    pub(super) fn gap_in(&self, text: &Text) -> Option<InputGap> {
        let spans = text.slice().spans();
        let place = self.0.iter().map(|recorded| recorded.copy.place).find(|place| spans.contains(place))?;
        Some(InputGap::new(
            place,
            GapCause::StartScript,
            "this command may replace the file that Kafka starts with",
        ))
    }
}

impl<'c> RecordedCopy<'c> {
    /// Returns what this copy puts at `path`, or `None` if it is assumed to leave `path` alone. `earlier` are the preceding copies.
    fn source_of(&self, path: &str, earlier: &[RecordedCopy<'_>]) -> Option<CopiedSource<'c>> {
        let added_files = self.added_files;
        let source = self.copy.source_of(path)?;
        if added_files.mount_at(path).is_some_and(|mount| mount.read_only) {
            return None;
        }

        let unknown = CopiedSource::Unknown(self.copy.place);
        if source.has_hole() || source.contains('*') {
            return if self.installs_software { None } else { Some(unknown) };
        }

        // A source that is itself the result of a command is not traced any further.
        let is_source_generated = self.written_paths.contains(&source)
            || earlier.iter().any(|copy| copy.source_of(&source, &[]).is_some());
        if is_source_generated {
            return Some(unknown);
        }

        let source = added_files.absolute_path(&source);
        if !added_files.may_have(&source) {
            return None;
        }
        let is_inline = matches!(added_files.mount_at(&source)?.source, MountSource::Content(_));
        let is_known = self.copy.is_certain && (is_inline || added_files.project_file_at(&source).is_some());
        Some(if is_known { CopiedSource::File { added_files, path: source } } else { unknown })
    }
}
