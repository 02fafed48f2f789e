//! `--add-ignore`: writes a comment next to each finding that ignores it, and a line for each deletion.

use std::collections::BTreeMap;

use super::write::{self, FileUpdate};
use super::{CommandError, note};
use crate::ignore::{self, IgnoreComments};
use crate::input::RunInput;
use crate::{fix, output};
use kraftlint_checks::diagnostic::Edit;
use kraftlint_checks::report::Report;
use kraftlint_reading::source::{FileContent, FileId, Files as _, ReadError};

/// Writes the comments, then reads everything again.
pub(super) fn run(report: Report, input: &RunInput, reason: &str) -> Result<Report, CommandError> {
    if input.stdin.is_some() {
        return Err(CommandError(
            "--add-ignore cannot write to standard input; name the file as PATH".to_owned(),
        ));
    }
    if let Some(text) = input.texts.all().first() {
        return Err(CommandError(format!(
            "--add-ignore cannot write to the files inside {}; write the comments by hand",
            text.name
        )));
    }
    let reason = reason.trim();
    if reason.is_empty() && needs_reason(&report, input) {
        return Err(CommandError("the settings require a reason: --add-ignore=REASON".to_owned()));
    }
    if reason.is_empty() && report.diagnostics.iter().any(|d| d.code.is_about_change()) {
        return Err(CommandError(
            "to accept a change, describe how you made it safe: --add-ignore=REASON".to_owned(),
        ));
    }
    if reason.contains(char::is_control) {
        return Err(CommandError("--add-ignore: the reason must be one line".to_owned()));
    }
    let IgnoreComments { edits, ignored, failed } = ignore::all(&report, input, reason);
    let edited = |(id, edits): (&FileId, &Vec<Edit>)| {
        let file = report.sources.file(*id);
        (file.name(), file.content().to_disk_bytes(), fix::apply(file, edits))
    };
    let files: Vec<(&str, Vec<u8>, Vec<u8>)> = edits.iter().map(edited).collect();
    let lists = lists_of_deletions(&report, input, reason)?;
    let mut changes: Vec<_> =
        files.iter().map(|(path, old, new)| FileUpdate { path, old: Some(old), new }).collect();
    changes.extend(lists.iter().map(|list| FileUpdate {
        path: list.path,
        old: list.old.as_deref(),
        new: &list.new,
    }));
    write::files(&changes)?;

    for list in &lists {
        note(&output::plain(&format!("Accepted {} in {}", output::count(list.added, "deletion"), list.path)));
    }
    if ignored > 0 || lists.is_empty() {
        note(&format!("Added ignore comments for {}", output::count(ignored, "finding")));
    }
    if failed > 0 {
        note(&output::plain(&format!(
            "{} cannot be ignored with a comment; use [per-path-ignores] or a baseline",
            output::count(failed, "finding")
        )));
    }
    Ok(if changes.is_empty() { report } else { input.lint().0 })
}

/// Do the top-level settings require a reason, or those of a folder that would get a comment?
fn needs_reason(report: &Report, input: &RunInput) -> bool {
    let mut files = report.diagnostics.iter().map(|finding| report.sources.name(finding.primary.span.file));
    input.settings.require_reason || files.any(|file| input.settings.at([file]).require_reason)
}

/// A list of deletions that gets more lines.
struct List<'r> {
    path: &'r str,
    /// `None` if it does not exist yet.
    old: Option<Vec<u8>>,
    new: Vec<u8>,
    added: usize,
}

fn lists_of_deletions<'r>(
    report: &'r Report,
    input: &RunInput,
    reason: &str,
) -> Result<Vec<List<'r>>, CommandError> {
    let mut lines: BTreeMap<&str, Vec<String>> = BTreeMap::new();
    for deletion in report.diagnostics.iter().filter_map(|finding| finding.deletion.as_ref()) {
        lines.entry(&deletion.list).or_default().push(deletion.line(reason));
    }
    lines.into_iter().map(|(path, lines)| with_lines(input, path, &lines)).collect()
}

fn with_lines<'r>(input: &RunInput, path: &'r str, lines: &[String]) -> Result<List<'r>, CommandError> {
    let old = match input.disk().read(path) {
        Ok(bytes) => Some(bytes),
        Err(ReadError::Missing) => None,
        Err(why) => return Err(CommandError(format!("cannot write {path}: {why}"))),
    };

    let content = FileContent::decode(old.as_deref().unwrap_or_default());
    let is_line_open = !content.body().is_empty() && !content.body().ends_with('\n');
    let mut text = String::from(if is_line_open { "\n" } else { "" });
    text.extend(lines.iter().map(|line| format!("{line}\n")));
    // A reason may have characters that Latin-1 lacks.
    let new = [content.to_disk_bytes(), content.encode(&text).unwrap_or_else(|| text.into_bytes())].concat();
    Ok(List { path, old, new, added: lines.len() })
}
