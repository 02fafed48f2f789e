//! Applies a write to a file, and records which other files it may have changed.

use super::uncertainty::{AffectedFiles, FileChange, FileUncertainty, SuspectCommand};
use super::{DiskEntry, MAX_FILE_SIZE, OriginalFiles, SimulatedDisk, SimulatedFile, last_known};
use crate::script::Command;
use crate::script::lines::gap_for_change;
use crate::script::paths::{has_unknown_ending, is_backup, is_pattern};
use kraftlint_reading::source::path;
use kraftlint_reading::text::{Holes as _, Text};

/// How a command writes a file. `None` stands for unknown content.
pub(super) enum FileWrite {
    Replace(Option<SimulatedFile>),
    Append(Option<SimulatedFile>),
    /// `sed -i`
    Sed,
    /// The command names the file, and may do anything to it.
    Unknown,
}

impl FileWrite {
    /// Returns the change to assume if the write cannot be applied to a known text. `name` is the file that `command` writes.
    fn assumed_change(&self, command: &Command, name: &str) -> FileChange {
        match self {
            FileWrite::Sed => FileChange::sed(command),
            FileWrite::Append(Some(new)) | FileWrite::Replace(Some(new)) if has_unknown_ending(name) => {
                // The added line break keeps an unterminated line from counting as a change to any line.
                FileChange::between("", &format!("{}\n", new.text.as_str()))
            }
            FileWrite::Append(Some(new)) => FileChange::between("", new.text.as_str()),
            // `{` stands for the unknown output of a block, as in `{ …; } > "$FILE"`.
            _ if has_unknown_ending(name) && command.program() == "{" => FileChange::Unread,
            _ => FileChange::Any,
        }
    }
}

impl SimulatedDisk {
    /// Applies a write by `command` to the file `target`.
    pub(super) fn write(
        &mut self,
        command: &Command,
        target: &Text,
        write: FileWrite,
        original: &mut OriginalFiles<'_>,
    ) {
        let (name, path) = (target.as_str(), self.resolve_path(target.as_str()));
        let gap = gap_for_change(target, !matches!(write, FileWrite::Unknown));
        let change = write.assumed_change(command, name);
        let suspect = |affected, change| SuspectCommand {
            affected,
            written: Some(path.clone()),
            change,
            gap: gap.clone(),
        };
        if let Some(affected) = files_of_ambiguous_target(name, &path) {
            return self.add_suspect(suspect(affected, change));
        }

        // A file that the script edits without having created it may also be known by another path.
        let edits_existing_file = !self.was_written(name) && !matches!(write, FileWrite::Replace(_));
        let fallback = suspect(AffectedFiles::All, change.clone());
        let (content, uncertainty) = self.state_after_write(command, name, write, &fallback, original);
        if edits_existing_file {
            self.add_suspect(suspect(AffectedFiles::SameName, FileChange::Any));
        }
        // After `ln`, the write also changes the file under its other name.
        for written in self.links.clone().into_iter().filter(|pair| pair.contains(&path)).flatten() {
            self.add_suspect(SuspectCommand {
                written: Some(written),
                ..suspect(AffectedFiles::SameName, FileChange::Any)
            });
        }
        // A partly unknown path, such as `$DIR/server.properties`, may be that of another file.
        if path.has_hole() || self.files.iter().any(|other| other.path.has_hole()) {
            self.add_suspect(suspect(AffectedFiles::MatchingPath, change));
        }
        self.store(DiskEntry { path, content, uncertainty });
    }

    /// Records the state of a file. A file that was written before keeps its first path.
    fn store(&mut self, file: DiskEntry) {
        match self.find(&file.path).and_then(|index| self.files.get_mut(index)) {
            Some(stored) => (stored.content, stored.uncertainty) = (file.content, file.uncertainty),
            None => self.files.push(file),
        }
    }

    /// Returns the content of the file `name` after a write, and how the real file may differ from it.
    ///
    /// The file keeps its old content if the command may not run, or if the result is unknown or exceeds [`MAX_FILE_SIZE`].
    /// For an unknown result, `fallback` has the change to assume. The first property file that grows too large is recorded.
    fn state_after_write(
        &mut self,
        command: &Command,
        name: &str,
        write: FileWrite,
        fallback: &SuspectCommand,
        original: &mut OriginalFiles<'_>,
    ) -> (Option<SimulatedFile>, FileUncertainty) {
        // `run` has already skipped a command whose guard does not match the result of `grep`.
        let certainly_runs =
            !command.is_conditional || (command.guard.is_some() && self.last_grep_matched.is_some());
        let discards_old = certainly_runs && matches!(write, FileWrite::Replace(Some(_)));
        let (old, mut uncertainty) =
            if discards_old { Default::default() } else { last_known(self, name, original) };
        let mut new = match write {
            FileWrite::Replace(new) => new,
            FileWrite::Append(addition) => old.clone().zip(addition).map(|(mut file, addition)| {
                file.text.push(addition.text.slice());
                SimulatedFile::edited(file.text)
            }),
            FileWrite::Sed => {
                uncertainty.pass_through(&fallback.change, &mut self.uncertainty_budget);
                old.as_ref().and_then(|old| self.apply_sed(command, old))
            }
            FileWrite::Unknown => None,
        };
        let is_too_large =
            new.take_if(|new| new.is_edited && new.text.as_str().len() > MAX_FILE_SIZE).is_some();
        if is_too_large && name.contains(".prop") {
            self.oversized_write.get_or_insert(command.span);
        }

        uncertainty.merge(self.input_uncertainty.clone());
        let change = match (&old, &new) {
            (_, Some(_)) if certainly_runs => return (new, uncertainty),
            (Some(old), Some(new)) => FileChange::between(old.text.as_str(), new.text.as_str()),
            // Without this command, there is probably no such file.
            (None, Some(_)) => return (new, uncertainty.touched()),
            _ if is_too_large => FileChange::Any,
            _ => fallback.change.clone(),
        };
        let old_text = old.as_ref().map_or("", |old| old.text.as_str());
        uncertainty.add(&change, &fallback.gap, old_text, &mut self.uncertainty_budget);
        (old, uncertainty)
    }
}

/// Returns the files that a write to `name` may affect, or `None` if the name identifies one file. `path` is the resolved name.
fn files_of_ambiguous_target(name: &str, path: &str) -> Option<AffectedFiles> {
    let is_properties = name.ends_with(".properties");
    // `> "$FILE"`
    let may_have_any_name = has_unknown_ending(name) && !is_backup(name);
    // `*.properties`, or `server.properties` in an unknown working directory.
    let matches_several_files = is_pattern(name) || (is_properties && is_pattern(path));
    if may_have_any_name || matches_several_files {
        return Some(AffectedFiles::All);
    }
    // `server.properties.$(date +%s)` or `server-$ID.properties`.
    if has_unknown_ending(name) || (is_properties && path::file_name(name).has_hole()) {
        return Some(AffectedFiles::MatchingName);
    }
    None
}
