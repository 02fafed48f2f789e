//! How a file may differ from its known text, after commands that may not have run or whose result is unknown.

use crate::script::lines::{changed_by, is_setting, key_of};
use crate::script::paths::{fits, is_vague, may_be_same, may_become};
use kraftlint_reading::gap::{GapCause, InputGap};
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::source::{Span, path};
use kraftlint_reading::text::{HOLE, Holes as _, Text};
use std::collections::BTreeSet;

/// With more lines in doubt, all of a file is.
const MOST_LINES: usize = 500;

/// What is not known about a file.
#[derive(Debug, Clone, Default)]
pub struct FileUncertainty {
    /// The command that leaves the most of it in doubt.
    pub edit: Option<InputGap>,
    /// The first program that was not read, and that may have rewritten it without naming it.
    pub unread: Option<Span>,
    /// The lines that may or may not be there. A hole stands for any.
    lines: BTreeSet<String>,
    /// A command may have reached it, however unlikely that is.
    pub(super) is_touched: bool,
}

/// What a command does to a file.
#[derive(Debug, Clone)]
pub(super) enum FileChange {
    /// It adds or removes these lines.
    Lines(Vec<String>),
    /// `sed`, with all of its words.
    Sed(Vec<Text>),
    Any,
    /// It is a program that was not read.
    Unread,
}

/// A command that may have changed files under another name than their own.
#[derive(Debug)]
pub(super) struct SuspectCommand {
    pub(super) reach: AffectedFiles,
    /// The path that it writes to.
    pub(super) written: String,
    pub(super) change: FileChange,
    pub(super) gap: InputGap,
}

/// Which files that may be.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum AffectedFiles {
    All,
    /// A link, `mv` or `cd` may give a file a second path.
    SameName,
    /// A part of its name is unknown.
    FittingName,
    /// A part of either path is unknown: `$PWD/server.properties` may be `server.properties`.
    FittingPath,
}

impl FileChange {
    /// The lines that are not equally often in both texts.
    pub(super) fn between(old: &str, new: &str) -> FileChange {
        // The next write may continue the last line.
        let open_end =
            |text: &str| text.rsplit('\n').next().filter(|rest| !rest.is_empty()).map(str::to_owned);
        let (mut lines, mut counts) = (Vec::new(), HashMap::<String, i32>::default());
        match (open_end(old), open_end(new)) {
            (None, Some(_)) => return FileChange::Any,
            (Some(last), None) => lines.push(last),
            _ => {}
        }
        for (text, step) in [(old, -1), (new, 1)] {
            lines_of(text).into_iter().for_each(|line| *counts.entry(line).or_default() += step);
        }
        lines.extend(counts.into_iter().filter(|(_, count)| *count != 0).map(|(line, _)| line));
        FileChange::Lines(lines)
    }
}

impl FileUncertainty {
    /// Is the known text certainly what is in the file?
    pub fn is_empty(&self) -> bool {
        !self.is_touched
    }

    /// May this key have another value, or none?
    pub fn concerns(&self, key: &str) -> bool {
        self.lines.iter().any(|line| fits(&key_of(line), key))
    }

    /// Notes a line whose key is not wholly known. It may override the keys of `earlier` lines.
    pub fn add_open_line<'k>(&mut self, key: &Text, earlier: impl Iterator<Item = &'k str>) {
        let gap = InputGap::new(key.span(), GapCause::Placeholder, "this line may expand to other settings");
        let overridden = earlier.filter(|other| fits(key.as_str(), other)).map(str::to_owned);
        self.add(&FileChange::Lines(overridden.collect()), &gap, "", &mut 0);
    }

    /// Notes a change that may have happened to `text`.
    pub(super) fn add(&mut self, change: &FileChange, gap: &InputGap, text: &str, work: &mut usize) {
        self.is_touched = true;
        let lines = match change {
            FileChange::Unread => return self.unread = self.unread.or(Some(gap.span)),
            _ if self.is_total() => return,
            FileChange::Lines(lines) => Some(lines.clone()),
            FileChange::Sed(words) => {
                changed_by(words, &self.lines.iter().cloned().chain(lines_of(text)).collect(), work)
            }
            FileChange::Any => None,
        };
        match lines.filter(|lines| lines.len() + self.lines.len() <= MOST_LINES) {
            Some(lines) => self.lines.extend(lines),
            None => (self.lines, self.edit) = ([HOLE.to_string()].into(), None),
        }
        self.edit.get_or_insert_with(|| gap.clone());
    }

    /// `sed` has run, so it has also seen the lines that may be there.
    pub(super) fn pass_through(&mut self, sed: &FileChange, work: &mut usize) {
        if let Some(gap) = self.edit.clone() {
            self.add(sed, &gap, "", work);
        }
    }

    pub(super) fn touched(self) -> FileUncertainty {
        FileUncertainty { is_touched: true, ..self }
    }

    pub(super) fn merge(&mut self, other: FileUncertainty) {
        self.lines.extend(other.lines);
        self.edit = self.edit.take().or(other.edit);
        self.unread = self.unread.or(other.unread);
        self.is_touched |= other.is_touched;
    }

    fn is_total(&self) -> bool {
        self.lines.contains(&HOLE.to_string())
    }
}

impl SuspectCommand {
    /// Notes what it may have done to the file at `path`.
    pub(super) fn apply(&self, path: &str, text: &str, doubt: &mut FileUncertainty, work: &mut usize) {
        let written = self.written.as_str();
        let folder = |path| path::file_name(path::parent(path));
        let is_reached = match self.reach {
            AffectedFiles::All => true,
            AffectedFiles::SameName => path::file_name(written) == path::file_name(path),
            AffectedFiles::FittingName => may_become(written, path),
            AffectedFiles::FittingPath => {
                (written.has_hole() || path.has_hole()) && may_be_same(written, path)
            }
        };
        let is_likely = || match &self.change {
            FileChange::Unread => true,
            // A file with an unknown name is far more likely to be a log, unless it gets settings.
            FileChange::Lines(lines) if is_vague(written) => lines.iter().any(|line| is_setting(line)),
            change if is_vague(written) => matches!(change, FileChange::Sed(_)),
            _ if self.reach == AffectedFiles::SameName
                && written.starts_with('/')
                && path.starts_with('/') =>
            {
                folder(written) == folder(path)
            }
            _ => may_be_same(written, path),
        };

        doubt.is_touched |= is_reached;
        if is_reached && is_likely() {
            doubt.add(&self.change, &self.gap, text, work);
        }
    }
}

/// A backslash at the end of a line continues it.
fn lines_of(text: &str) -> Vec<String> {
    text.replace("\\\n", "").lines().map(str::to_owned).collect()
}
