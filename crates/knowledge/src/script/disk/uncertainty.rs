//! How a file may differ from its known text, after commands that may not have run or whose result is unknown.

use crate::script::Command;
use crate::script::lines::{is_setting, key_of, lines_changed_by};
use crate::script::paths::{has_unknown_ending, may_be_same, may_expand_to, may_have_name_of};
use kraftlint_reading::gap::{GapCause, InputGap};
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::source::{Span, path};
use kraftlint_reading::text::{HOLE, Holes as _, Text};
use std::collections::BTreeSet;

/// If more lines than this are uncertain, the whole file is.
const MAX_UNCERTAIN_LINES: usize = 500;

/// How a file may differ from its last known text.
#[derive(Debug, Clone, Default)]
pub struct FileUncertainty {
    /// The command that made the whole file uncertain, or else the first uncertain edit.
    pub edit: Option<InputGap>,
    /// The first program that was not read, and that may have rewritten the file without naming it.
    pub unread_program: Option<Span>,
    /// The lines that may or may not be in the file. A line that is only a hole stands for any line.
    lines: BTreeSet<String>,
    /// A command may have changed the file, however unlikely that is.
    pub(super) is_touched: bool,
}

/// What a command does to a file.
#[derive(Debug, Clone)]
pub(super) enum FileChange {
    /// The command adds or removes these lines.
    Lines(Vec<String>),
    /// A call of `sed`, with all of its words, including the program.
    Sed(Vec<Text>),
    /// The command may change any line.
    Any,
    /// The command runs a program that was not read, which may or may not touch the file.
    Unread,
}

/// A command that may have changed files which it does not name exactly.
#[derive(Debug)]
pub(super) struct SuspectCommand {
    pub(super) affected: AffectedFiles,
    /// The path that the command writes to. `None` for a program that was not read.
    pub(super) written: Option<String>,
    pub(super) change: FileChange,
    pub(super) gap: InputGap,
}

/// The files that a [`SuspectCommand`] may have changed.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum AffectedFiles {
    All,
    /// Files with the same name in any folder, because a link, `mv` or `cd` may give a file a second path.
    SameName,
    /// Files whose name fits a partly unknown name, such as `server-$ID.properties`.
    MatchingName,
    /// Files whose path may be the same, if a part of either path is unknown: `$PWD/server.properties` may be `server.properties`.
    MatchingPath,
}

impl FileChange {
    pub(super) fn sed(command: &Command) -> FileChange {
        FileChange::Sed(command.words.iter().map(|word| word.text.clone()).collect())
    }

    /// Returns the change from `old` to `new`: the lines that do not occur equally often in both texts.
    pub(super) fn between(old: &str, new: &str) -> FileChange {
        let (mut lines, mut counts) = (Vec::new(), HashMap::<String, i32>::default());
        // The next write may continue a last line that has no line break.
        match (unterminated_line(old), unterminated_line(new)) {
            (None, Some(_)) => return FileChange::Any,
            (Some(last), None) => lines.push(last.to_owned()),
            _ => {}
        }
        for (text, step) in [(old, -1), (new, 1)] {
            for line in logical_lines(text) {
                *counts.entry(line).or_default() += step;
            }
        }
        lines.extend(counts.into_iter().filter(|(_, count)| *count != 0).map(|(line, _)| line));
        FileChange::Lines(lines)
    }
}

impl FileUncertainty {
    /// Returns `true` if the file certainly has its last known text.
    pub fn is_empty(&self) -> bool {
        !self.is_touched
    }

    /// Returns `true` if an uncertain edit may have set, changed or removed `key`.
    pub fn may_change_key(&self, key: &str) -> bool {
        self.lines.iter().any(|line| may_expand_to(&key_of(line), key))
    }

    /// Records a line whose key is partly unknown, and which may therefore override the keys of `earlier` lines.
    pub fn add_line_with_unknown_key<'k>(&mut self, key: &Text, earlier: impl Iterator<Item = &'k str>) {
        let gap = InputGap::new(key.span(), GapCause::Placeholder, "this line may expand to other settings");
        let overridden = earlier.filter(|other| may_expand_to(key.as_str(), other)).map(str::to_owned);
        self.add_without_text(&FileChange::Lines(overridden.collect()), &gap);
    }

    /// Like [`Self::add`], for a change that is not a `sed`, and so needs neither the file's text nor a budget.
    pub(super) fn add_without_text(&mut self, change: &FileChange, gap: &InputGap) {
        self.add(change, gap, "", &mut 0);
    }

    /// Records a change that may have happened to `text`. `gap` points at the command that makes the change.
    pub(super) fn add(&mut self, change: &FileChange, gap: &InputGap, text: &str, budget: &mut usize) {
        self.is_touched = true;
        let lines = match change {
            FileChange::Unread => {
                self.unread_program.get_or_insert(gap.span);
                return;
            }
            _ if self.covers_whole_file() => return,
            FileChange::Lines(lines) => Some(lines.clone()),
            FileChange::Sed(words) => lines_changed_by(
                words,
                &self.lines.iter().cloned().chain(logical_lines(text)).collect(),
                budget,
            ),
            FileChange::Any => None,
        };
        match lines.filter(|lines| lines.len() + self.lines.len() <= MAX_UNCERTAIN_LINES) {
            Some(lines) => self.lines.extend(lines),
            None => {
                // The whole file is uncertain now, and this command is to blame.
                self.lines = [HOLE.to_string()].into();
                self.edit = None;
            }
        }
        self.edit.get_or_insert_with(|| gap.clone());
    }

    /// Applies a call of `sed` to the uncertain lines, because it also edits those if they are in the file.
    pub(super) fn pass_through(&mut self, sed: &FileChange, budget: &mut usize) {
        if let Some(gap) = self.edit.clone() {
            self.add(sed, &gap, "", budget);
        }
    }

    /// Returns this uncertainty for a file that may have changed, without blaming any line or command.
    pub(super) fn touched(self) -> FileUncertainty {
        FileUncertainty { is_touched: true, ..self }
    }

    /// Adds the uncertainty of `other`. The edit and the unread program of `self` take precedence.
    pub(super) fn merge(&mut self, other: FileUncertainty) {
        self.lines.extend(other.lines);
        self.edit = self.edit.take().or(other.edit);
        self.unread_program = self.unread_program.or(other.unread_program);
        self.is_touched |= other.is_touched;
    }

    fn covers_whole_file(&self) -> bool {
        self.lines.contains(&HOLE.to_string())
    }
}

impl SuspectCommand {
    /// Adds to `uncertainty` what the command may have done to the file at `path`, whose last known content is `text`.
    pub(super) fn apply(
        &self,
        path: &str,
        text: &str,
        uncertainty: &mut FileUncertainty,
        budget: &mut usize,
    ) {
        if !self.may_affect(path) {
            return;
        }
        uncertainty.is_touched = true;
        if self.likely_affects(path) {
            uncertainty.add(&self.change, &self.gap, text, budget);
        }
    }

    /// Returns `true` if the command can have changed the file at all.
    fn may_affect(&self, path: &str) -> bool {
        let written = self.written.as_deref().unwrap_or_default();
        match self.affected {
            AffectedFiles::All => true,
            AffectedFiles::SameName => path::file_name(written) == path::file_name(path),
            AffectedFiles::MatchingName => may_have_name_of(written, path),
            AffectedFiles::MatchingPath => {
                (written.has_hole() || path.has_hole()) && may_be_same(written, path)
            }
        }
    }

    /// Returns `true` if a change to the file is likely enough to make its settings uncertain.
    fn likely_affects(&self, path: &str) -> bool {
        let written = self.written.as_deref().unwrap_or_default();
        let folder_name = |path| path::file_name(path::parent(path));
        let are_absolute = written.starts_with('/') && path.starts_with('/');
        match &self.change {
            FileChange::Unread => true,
            // A file with an unknown name is far more likely to be a log, unless it gets settings.
            FileChange::Lines(lines) if has_unknown_ending(written) => {
                lines.iter().any(|line| is_setting(line))
            }
            change if has_unknown_ending(written) => matches!(change, FileChange::Sed(_)),
            // `/opt/kafka/config/x` is likely to be `/opt/kafka_2.13/config/x`, but not `/tmp/x`.
            _ if self.affected == AffectedFiles::SameName && are_absolute => {
                folder_name(written) == folder_name(path)
            }
            _ => may_be_same(written, path),
        }
    }
}

/// Returns the last line of `text`, unless a line break ends it.
fn unterminated_line(text: &str) -> Option<&str> {
    text.rsplit('\n').next().filter(|line| !line.is_empty())
}

/// Returns the lines of `text`. A line that ends in a backslash is joined with the next one.
fn logical_lines(text: &str) -> Vec<String> {
    text.replace("\\\n", "").lines().map(str::to_owned).collect()
}
