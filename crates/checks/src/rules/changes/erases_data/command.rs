//! KL974: a new command or task deletes a data directory or its volume.

use crate::base::changes::view::Pair;
use crate::base::prelude::*;
use crate::rules::changes::together::{once, once_per_place};
use model::handling::Handling;
use model::launch::{Deploy, Launch, Removal};
use model::storage::disks::{DataDir, Disk};

pub(crate) fn check(cx: &OneChange<'_>, out: &mut Sink) {
    out.extend(once(cx.pairs_with_data(), |pair| judge(cx, pair)));
    out.extend(once_per_place(cx.pairs_with_data().filter_map(|pair| volume_removed(cx, pair))));
}

/// KL017 finds the same command without the earlier revision, and says less about it.
pub(crate) fn hide_repeats(found: &mut [Finding], of_change: &[Finding]) {
    for finding in found.iter_mut().filter(|finding| finding.code == Code::KL017) {
        if of_change.iter().any(|new| new.code == Code::KL974 && new.primary.span == finding.primary.span) {
            finding.hidden_by.push(Code::KL974);
        }
    }
}

fn judge(cx: &OneChange<'_>, Pair { old, new }: Pair<'_>) -> Option<Finding> {
    let (before, after) = (Handling::of(&cx.before.model, old.at), Handling::of(cx.model, new.at));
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
fn switch<'h>(before: &Handling, after: &'h Handling) -> Option<(&'h str, &'h Text)> {
    let (old, new) = (&before.read_variables, &after.read_variables);
    if before.code != after.code || old.keys().any(|name| !new.contains_key(name)) {
        return None;
    }
    let mut changed =
        new.iter().filter(|(name, value)| old.get(name).map(Text::as_str) != Some(value.as_str()));
    let ((_, name), value) = changed.next()?;
    changed.next().is_none().then_some((name, value))
}

fn volume_removed(cx: &OneChange<'_>, Pair { old, new }: Pair<'_>) -> Option<Finding> {
    let (before, service) = (Launch::of(&cx.before.model, old)?, cx.process_of(new)?.name.to_string());
    let earlier: HashMap<&str, &Deploy> =
        before.deploys.iter().map(|one| (one.routine.as_str(), one)).collect();
    let removes = |removal: &&Removal| removal.services.is_empty() || removal.services.contains(&service);
    let had_removal = before.deploys.iter().any(|one| one.removal.is_some());

    let removal = Launch::of(cx.model, new)?.deploys.iter().find_map(|deploy| {
        let removal = deploy.removal.as_ref().filter(removes)?;
        let is_new = match earlier.get(deploy.routine.as_str()) {
            Some(was) if was.removal.as_ref().filter(removes).is_some() => false,
            // A new branch with an `up` of its own leaves the old way to deploy as it was.
            Some(was) => !removal.is_conditional || was.starts == deploy.starts,
            None => deploy.is_evident && !removal.is_conditional && !had_removal,
        };
        is_new.then_some(removal)
    })?;
    if !cx.model.data_dirs(new).iter().any(|dir| is_on_own_volume(cx, new, dir)) {
        return None;
    }

    let message = "deploying now runs `docker compose down -v`, which deletes the data volumes";
    let help = "Their topics, messages and committed offsets are lost. Remove this option: `up -d` replaces the \
                containers that have changed, and keeps their volumes.";
    Some(
        Finding::new(Code::KL974, removal.place, message)
            .label("deletes them each time")
            .help(help)
            .node(new),
    )
}

/// Compose deletes neither an external volume nor a folder of the host.
fn is_on_own_volume(cx: &OneChange<'_>, node: &Node, dir: &DataDir<'_>) -> bool {
    let (Disk::Volume(_), Some(MountSource::Volume(key))) = (&dir.disk, dir.mount.map(|mount| &mount.source))
    else {
        return false;
    };
    let volume = cx.model.deployment_of(node.process).and_then(|project| project.volume(key));
    volume.is_some_and(|volume| volume.starts_empty || volume.fixed_name.is_none())
}
