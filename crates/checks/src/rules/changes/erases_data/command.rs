//! KL974: a new command at a node's start, or a new task of Ansible, deletes a data directory.

use crate::base::changes::view::NodePair;
use crate::base::prelude::*;
use crate::rules::changes::together::once;
use kraftlint_model::diff::deploy_effects::DeployEffects;

pub(crate) fn check(cx: &OneChange<'_>, out: &mut Sink) {
    out.extend(once(cx.pairs_with_data(), judge));
}

/// KL017 finds the same command without the earlier revision, and says less about it.
pub(crate) fn hide_repeats(found: &mut [Finding], of_change: &[Finding]) {
    for finding in found.iter_mut().filter(|finding| finding.code == Code::KL017) {
        if of_change.iter().any(|new| new.code == Code::KL974 && new.primary.span == finding.primary.span) {
            finding.assessment.hidden_by.push(Code::KL974);
        }
    }
}

fn judge(NodePair { old, new }: NodePair<'_>) -> Option<Finding> {
    let (before, after) = (&old.deploy_effects, &new.deploy_effects);
    let erasure = after.erasure.as_ref().filter(|_| before.erasure.is_none())?;

    let message = format!("this change deletes the data directory {}", erasure.dir);
    let finding =
        Finding::new(Code::KL974, erasure.place, message).label("deletes it each time that it runs");
    let (finding, undo) = match switch(before, after) {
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

/// The variable that makes the same scripts run other commands, if only one of theirs has changed.
fn switch<'h>(before: &DeployEffects, after: &'h DeployEffects) -> Option<(&'h str, &'h Text)> {
    let (old, new) = (&before.read_variables, &after.read_variables);
    if before.code_digest != after.code_digest || old.keys().any(|name| !new.contains_key(name)) {
        return None;
    }
    let mut changed =
        new.iter().filter(|(name, value)| old.get(name).map(Text::as_str) != Some(value.as_str()));
    let ((_, name), value) = changed.next()?;
    changed.next().is_none().then_some((name, value))
}
