//! The review at the end of `--fix` and `--diff`.

use super::args::{Check, FormatName};
use super::{Failure, note, write};
use crate::fix::mend::Mended;
use crate::fix::review;
use crate::input::Input;
use crate::output::{self, Format, Options};
use engine::diagnostic::Severity;
use engine::report::Report;
use reading::hash::HashSet;

/// It leaves out the findings that `--fix` reports anyway.
pub(super) fn of(mended: &Mended, input: &Input, args: &Check) -> Option<Report> {
    let mut review = review::of(mended, input)?;
    if args.fix && !args.statistics {
        let reported =
            HashSet::from_iter(mended.report.diagnostics.iter().map(|d| (d.fingerprint, d.severity)));
        review.diagnostics.retain(|d| !reported.contains(&(d.fingerprint, d.severity)));
    }
    Some(review)
}

/// Writes to standard error, since standard output is a patch, a fixed file or a report.
pub(super) fn write(mut review: Report, format: FormatName, options: &Options) -> Result<(), Failure> {
    review.diagnostics.retain(|d| options.hints || d.severity > Severity::Info);
    if review.diagnostics.is_empty() {
        return Ok(());
    }

    let format = if format == FormatName::Full { Format::Full } else { Format::Concise };
    let mut text = Vec::new();
    // Into memory, writing cannot fail.
    _ = output::write(&review, format, options, &mut text);

    note(&format!("\n{}", review::HEADING));
    write::stderr(&text)
}
