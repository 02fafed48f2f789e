//! The files that a container gets because its commands copy whole folders. Each is looked up when it is needed.

use super::container_files::AddedFiles;
use crate::shared::prelude::*;
use kraftlint_knowledge::script::{FolderCopy, SimulatedDisk, may_hold_settings};
use kraftlint_reading::text::Holes as _;

/// Each is compared with those before it. After more, all files are unknown.
const MAX_COPIES: usize = 256;

/// The copies so far, in order.
#[derive(Default)]
pub(super) struct CopiedFolders<'c>(Vec<Copied<'c>>);

struct Copied<'c> {
    copy: FolderCopy,
    /// The user's files at that time.
    contents: AddedFiles<'c>,
    /// Those that commands had written by then.
    written: Vec<String>,
    /// It is in the build and names none of the user's archives, so an unknown source is a program, such as Kafka.
    installs: bool,
}

/// What a copy has put at a path.
pub(super) enum CopiedSource<'c> {
    /// The user's file with this path.
    File(AddedFiles<'c>, String),
    /// The command at this place may have put anything there.
    Unknown(Span),
}

impl<'c> CopiedFolders<'c> {
    /// Notes what `command` copies, and lets the `disk` forget the files that this replaces.
    pub(super) fn add(
        &mut self,
        command: &Command,
        contents: AddedFiles<'c>,
        disk: &mut SimulatedDisk,
        is_in_build: bool,
    ) {
        for copy in script::folder_copies(command, &|name| disk.path(name)) {
            if self.0.len() == MAX_COPIES {
                return disk.lose();
            }
            let is_own_archive =
                |word: &str| may_hold_settings(word) && contents.source_of(&disk.path(word)).is_some();
            let installs = is_in_build && !command.texts().any(is_own_archive);
            let copied = Copied { copy, contents, written: disk.written(), installs };
            disk.forget(|path| copied.source_of(path, &self.0).is_some());
            self.0.push(copied);
        }
    }

    /// The last copy to `path`, unless the container `now` has a later mount or `COPY` there.
    pub(super) fn source_of(&self, path: &str, now: AddedFiles<'_>) -> Option<CopiedSource<'c>> {
        let mut rest = self.0.as_slice();
        while let Some((last, earlier)) = rest.split_last() {
            if let Some(source) = last.source_of(path, earlier) {
                return (!now.replaces(last.contents, path)).then_some(source);
            }
            rest = earlier;
        }
        None
    }

    /// The command that has made a part of this text unknown.
    pub(super) fn gap_in(&self, text: &Text) -> Option<InputGap> {
        let spans = text.slice().spans();
        let place = self.0.iter().map(|copied| copied.copy.place).find(|place| spans.contains(place))?;
        Some(InputGap::new(
            place,
            GapCause::StartScript,
            "this command may replace the file that Kafka starts with",
        ))
    }
}

impl<'c> Copied<'c> {
    fn source_of(&self, path: &str, earlier: &[Copied<'_>]) -> Option<CopiedSource<'c>> {
        let source = self.copy.source_of(path)?;
        if self.contents.mount_at(path).is_some_and(|mount| mount.read_only) {
            return None;
        }
        let unknown = CopiedSource::Unknown(self.copy.place);
        if source.has_hole() || source.contains('*') {
            return (!self.installs).then_some(unknown);
        }

        let has_filled = |other: &Copied<'_>| other.source_of(&source, &[]).is_some();
        if self.written.contains(&source) || earlier.iter().any(has_filled) {
            return Some(unknown);
        }
        let source = self.contents.whole_path(&source);
        if !self.contents.may_have(&source) {
            return None;
        }
        let is_inline = matches!(self.contents.mount_at(&source)?.source, MountSource::Content(_));
        let is_known = self.copy.is_certain && (is_inline || self.contents.source_of(&source).is_some());
        Some(if is_known { CopiedSource::File(self.contents, source) } else { unknown })
    }
}
