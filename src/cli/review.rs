//! The review at the end of `--fix` and `--diff`.

use super::args::{CheckArgs, FormatName};
use super::{CommandError, note, write};
use crate::fix::mend::FixedFiles;
use crate::fix::review;
use crate::input::RunInput;
use crate::output::{self, Format, Options};
use kraftlint_checks::diagnostic::Severity;
use kraftlint_checks::report::Report;
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::sort::distinct;

/// It leaves out the findings that `--fix` reports anyway.
pub(super) fn of(mended: &FixedFiles, input: &RunInput, args: &CheckArgs) -> Option<Report> {
    let mut review = review::of(mended, input)?;
    if args.fix && !args.statistics {
        let reported =
            HashSet::from_iter(mended.report.diagnostics.iter().map(|d| (d.fingerprint, d.severity)));
        review.diagnostics.retain(|d| !reported.contains(&(d.fingerprint, d.severity)));
    }
    Some(review)
}

/// Writes to standard error, since standard output is a patch, a fixed file or a report.
pub(super) fn write(mut review: Report, args: &CheckArgs, options: &Options) -> Result<(), CommandError> {
    review.diagnostics.retain(|d| options.hints || d.severity > Severity::Info);
    if review.diagnostics.is_empty() {
        return Ok(());
    }

    // A preview deploys nothing, so the steps can wait until the fixes are written.
    let has_steps = args.fix && args.format == FormatName::Full;
    let format = if has_steps { Format::Full } else { Format::Concise };
    let mut text = Vec::new();
    // Into memory, writing cannot fail.
    _ = output::write(&review, format, options, &mut text);

    note(&format!("\n{}", review::HEADING));
    write::stderr(&text)?;
    if !has_steps {
        note(&how_to_see_steps(&review, args.format));
    }
    Ok(())
}

/// Names the pages with the steps that a review of one line per finding leaves out.
fn how_to_see_steps(review: &Report, format: FormatName) -> String {
    let rules = distinct(review.diagnostics.iter().map(|finding| finding.code.id()));
    let commands = Vec::from_iter(rules.iter().map(|rule| format!("`kraftlint explain {rule}`")));
    let also =
        if format == FormatName::Full { " --fix also prints them, adapted to your files." } else { "" };
    format!("To see the steps, run {}.{also}", commands.join(" and "))
}
