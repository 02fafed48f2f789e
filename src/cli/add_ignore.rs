//! `--add-ignore`: writes a comment next to each finding that ignores it.

use super::write::{self, Change};
use super::{Failure, note};
use crate::ignore::{self, Comments};
use crate::input::Input;
use crate::{fix, output};
use engine::diagnostic::Edit;
use engine::report::Report;
use reading::source::FileId;

/// Writes the comments, then reads everything again.
pub(super) fn run(report: Report, input: &Input, reason: &str) -> Result<Report, Failure> {
    if input.stdin.is_some() {
        return Err(Failure("--add-ignore cannot write to standard input; name the file as PATH".to_owned()));
    }
    let reason = reason.trim();
    if input.settings.require_reason && reason.is_empty() {
        return Err(Failure("the settings require a reason: --add-ignore=REASON".to_owned()));
    }
    if reason.is_empty() && report.diagnostics.iter().any(|d| d.code.is_about_change()) {
        return Err(Failure("to accept a change, say what you have done: --add-ignore=REASON".to_owned()));
    }
    if reason.contains(char::is_control) {
        return Err(Failure("--add-ignore: the reason must be one line".to_owned()));
    }
    let Comments { edits, ignored, failed } = ignore::all(&report, input, reason);
    let edited = |(id, edits): (&FileId, &Vec<Edit>)| {
        let file = report.sources.file(*id);
        (file.name(), file.content().on_disk(file.bytes().to_owned()), fix::apply(file, edits))
    };
    let files: Vec<(&str, Vec<u8>, Vec<u8>)> = edits.iter().map(edited).collect();
    let changes: Vec<_> = files.iter().map(|(path, old, new)| Change { path, old: Some(old), new }).collect();
    write::files(&changes)?;

    note(&format!("Wrote comments that ignore {}", output::count(ignored, "finding")));
    if failed > 0 {
        note(&output::plain(&format!(
            "{} cannot be ignored with a comment where it was found",
            output::count(failed, "finding")
        )));
    }
    Ok(if files.is_empty() { report } else { input.lint().0 })
}
