//! Builds the steps that the findings add to a plan, such as commands to run after all nodes have the new files.

use super::findings::PlanFindings;
use kraftlint_checks::diagnostic::{Code, Diagnostic, Severity};
use kraftlint_checks::join_names;
use kraftlint_checks::rollout::{ManualSteps, is_topic_edit};
use kraftlint_reading::sort::distinct;

/// Returns `true` if the instructions of `finding` can be followed after the rollout.
///
/// That applies to KL965, a change that has no effect until a command is run, if it is about a topic or an ordinary
/// setting. It does not apply to SASL and listener settings, which nodes and clients may need at once.
pub(super) fn can_wait(finding: &Diagnostic) -> bool {
    let is_plain_setting =
        |key: &String| key.contains('.') && !key.contains("sasl.") && !key.contains("listener");
    is_topic_edit(finding)
        || (finding.code == Code::KL965 && finding.keys.first().is_some_and(is_plain_setting))
}

/// Returns the steps of the findings that have their place before or between the restarts, or right after them.
pub(super) fn manual_steps(findings: &PlanFindings<'_>) -> ManualSteps {
    let mut steps = ManualSteps::collect(&findings.accepted, &findings.reported);
    let urgent = findings.accepted.iter().filter(|finding| finding.code == Code::KL965 && !can_wait(finding));
    steps.before.extend(distinct(urgent.map(|finding| step_for_accepted(finding))));
    steps
}

/// Returns the steps for the findings that [can wait](can_wait): first for broker settings, then for existing topics. A
/// hint about a setting gets no step.
pub(super) fn last_steps(findings: &PlanFindings<'_>) -> Vec<String> {
    let (topics, others): (Vec<&Diagnostic>, Vec<&Diagnostic>) =
        findings.reported.iter().partition(|finding| is_topic_edit(finding));
    let mut steps = Vec::from_iter(step_for_settings(&others));
    steps.extend(distinct(topics.iter().map(|finding| finding.help.to_string())));

    let accepted = findings.accepted.iter().filter(|finding| can_wait(finding));
    let needed = accepted.filter(|finding| finding.severity > Severity::Info || is_topic_edit(finding));
    steps.extend(distinct(needed.map(|finding| step_for_accepted(finding))));
    steps
}

/// Returns the whole help text as a step, because the plan does not print that of an accepted finding.
fn step_for_accepted(finding: &Diagnostic) -> String {
    format!("For {}, unless you have done so: {}", finding.code.id(), finding.help)
}

/// Returns one step for all settings whose errors or warnings can wait, or `None` if there are none.
fn step_for_settings(findings: &[&Diagnostic]) -> Option<String> {
    let waiting = findings.iter().filter(|finding| finding.severity > Severity::Info && can_wait(finding));
    let keys = distinct(waiting.filter_map(|finding| finding.keys.first().cloned()));
    if keys.is_empty() {
        return None;
    }
    Some(format!(
        "Follow the instructions for KL965, so that the change to {} takes effect.",
        join_names(&keys)
    ))
}
