//! KL974: a new command in a node's start script, or a new Ansible task, deletes a data directory.

use crate::base::changes::view::NodePair;
use crate::base::prelude::*;
use crate::rules::changes::merge_findings::merge_all;
use kraftlint_model::diff::deploy_effects::DeployEffects;

pub(crate) fn check(cx: &OneChange<'_>, out: &mut Sink) {
    out.extend(merge_all(cx.pairs_with_data(), check_node));
}

/// Returns a finding if starting the node deletes a data directory, and did not before the change.
fn check_node(NodePair { old, new }: NodePair<'_>) -> Option<Finding> {
    let (before, after) = (&old.deploy_effects, &new.deploy_effects);
    let erasure = after.erasure.as_ref()?;
    let was_always_erased = before.erasure.as_ref().is_some_and(|earlier| earlier.marker.is_none());
    if was_always_erased
        || erasure.marker.as_ref().is_some_and(|marker| before.created_files.contains(marker))
    {
        return None;
    }

    let message = format!("this change deletes the data directory {}", erasure.dir);
    let finding = Finding::new(Code::KL974, erasure.place, message).label(match erasure.marker {
        Some(_) => "deletes it once on each node, because no disk has the marker yet",
        None => "deletes it each time that it runs",
    });
    let (finding, undo) = match only_changed_variable(before, after) {
        Some((name, value)) => {
            (finding.related(value.span(), "this value leads to it"), format!("Revert the change to {name}."))
        }
        None => (finding, "Remove this step.".to_owned()),
    };
    Some(finding.help(format!(
        "Kafka keeps its messages and metadata there, not application logs, so any data that no other node has \
         is lost. {undo} To free space, lower the retention instead."
    )))
}

/// Returns the name and the new value of the variable that makes unchanged scripts run other commands.
///
/// Returns `None` if the scripts have changed, or unless exactly one of the variables that they read has changed.
fn only_changed_variable<'h>(
    before: &DeployEffects,
    after: &'h DeployEffects,
) -> Option<(&'h str, &'h Text)> {
    let (old, new) = (&before.read_variables, &after.read_variables);
    if before.code_digest != after.code_digest || old.keys().any(|name| !new.contains_key(name)) {
        return None;
    }
    let mut changed =
        new.iter().filter(|(name, value)| old.get(name).map(Text::as_str) != Some(value.as_str()));
    let ((_, name), value) = changed.next()?;
    changed.next().is_none().then_some((name, value))
}

/// Hides each KL017 finding (broken start script) about a command for which `change_findings` has KL974. KL017 finds
/// that command without the earlier revision, and says less about it.
pub(crate) fn hide_duplicate_script_findings(findings: &mut [Finding], change_findings: &[Finding]) {
    for finding in findings.iter_mut().filter(|finding| finding.code == Code::KL017) {
        if change_findings
            .iter()
            .any(|new| new.code == Code::KL974 && new.primary.span == finding.primary.span)
        {
            finding.assessment.hidden_by.push(Code::KL974);
        }
    }
}
