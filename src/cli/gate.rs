//! Which unsafe changes `fail-on` can let pass, and the note that says so, so that nobody switches the gate off by accident.

use crate::input::RunInput;
use kraftlint_checks::diagnostic::{Code, Diagnostic, Effect, Severity};
use kraftlint_checks::nested::SettingsByNode;
use kraftlint_checks::report::Report;
use kraftlint_checks::rollout::is_harmless_repair;
use kraftlint_checks::settings::Settings;
use kraftlint_model::Model;

/// Whether the finding reports a change that loses data. Such a warning fails the run unless `fail-on` is `never`.
pub(super) fn loses_data(finding: &Diagnostic) -> bool {
    // With another image family, Kafka either does not start or starts without its data.
    let is_about_data = finding.effect == Effect::DataAtRisk || finding.code == Code::KL955;
    finding.code.is_about_change() && finding.severity >= Severity::Warning && is_about_data
}

/// The note for a comparison with exit code 0, if only `fail-on` lets its findings pass.
pub(super) fn note_on_findings(input: &RunInput, report: &Report, model: &Model) -> Option<String> {
    let owners = SettingsByNode::new(&input.settings, model, &report.sources);
    let unsafe_ones = report.diagnostics.iter().filter(|finding| makes_change_unsafe(finding));
    let worst = unsafe_ones.max_by_key(|finding| loses_data(finding))?;
    if !loses_data(worst) {
        return Some(note("this change is not safe to apply as it is", owners.settings(worst)));
    }
    Some(note("data is at risk", owners.settings(worst)))
}

/// The same for a plan that is refused under these `settings`.
pub(super) fn note_on_refusal(settings: &Settings) -> String {
    note("these files must not be applied yet", settings)
}

fn makes_change_unsafe(finding: &Diagnostic) -> bool {
    crate::output::is_about_harm(finding)
        && finding.severity >= Severity::Warning
        && !is_harmless_repair(finding)
}

fn note(danger: &str, settings: &Settings) -> String {
    let least = if settings.fail_on.is_some() { "error" } else { "never" };
    format!("{danger}, and the exit code is 0 only because fail-on is set to {least}.")
}
