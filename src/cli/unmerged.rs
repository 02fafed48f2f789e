//! The way out if a change only takes back a commit that was never deployed.

use super::hook;
use crate::input::{RunInput, first_folder};
use crate::invocation::OptionPurpose;
use kraftlint_checks::diagnostic::Severity;
use kraftlint_checks::report::Report;
use kraftlint_reading::source::main_branch_behind_head;

/// For a change from `HEAD` that does harm, if the main branch does not have that commit.
pub(super) fn note(input: &RunInput, report: &Report) -> Option<String> {
    let does_harm =
        report.diagnostics.iter().any(|d| d.code.is_about_change() && d.severity > Severity::Info);
    if !does_harm || input.invocation.value_of("--since") != Some("HEAD") {
        return None;
    }

    let branch = main_branch_behind_head(&first_folder(&input.roots))?;
    let compare = input.invocation.command(&["changes", "--since", &format!("{branch}...")]);
    let mut note = format!(
        "this assumes that HEAD is running, but HEAD has commits that are not in {branch}. \
         If they were never deployed, run {compare} instead."
    );
    if input.invocation.has(OptionPurpose::Commit) {
        note += &format!(" If that passes, skip this hook once: {}.", hook::how_to_skip());
    }
    Some(note)
}
