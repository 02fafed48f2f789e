//! KL974: a script, a target or a job that deploys a node has a new command that deletes its data.

use crate::base::changes::view::NodePair;
use crate::base::prelude::*;
use crate::rules::changes::together::once_per_place;
use kraftlint_model::scripts::deploy_routines::{DataRemoval, DeployRoutine, RemovedData};

const LOST: &str = "Its topics, messages and committed offsets are lost.";

const CALLS_RESET: &str = "Each deploy then loses messages. It calls a script or target with a name such as `clean`. If that is \
                           meant to delete data, leave it as it is, and replace the call with commands that keep the data. \
                           Otherwise, remove the deletion from it.";

pub(crate) fn check(cx: &OneChange<'_>, out: &mut Sink) {
    let mut found = Vec::new();
    for NodePair { old, new } in cx.pairs_with_data() {
        let (before, after) = (&old.deploy_effects, &new.deploy_effects);
        // `command` reports the scripts that start Kafka itself.
        let is_at_start = |removal: &DataRemoval| {
            after.erasure.as_ref().is_some_and(|one| one.place.contains(removal.place))
        };
        let mut seen = HashSet::default();
        for removal in new_removals(&before.deploys, &after.deploys) {
            if !is_at_start(removal) && seen.insert(removal.place) {
                found.push(finding(removal, new));
            }
        }
    }
    out.extend(once_per_place(found));
}

fn new_removals<'m>(before: &[DeployRoutine], after: &'m [DeployRoutine]) -> Vec<&'m DataRemoval> {
    let by_routine = |all: &'m [DeployRoutine]| {
        all.iter().map(|one| (one.routine.as_str(), one)).collect::<HashMap<_, _>>()
    };
    let later = by_routine(after);
    let earlier: HashMap<&str, &DeployRoutine> =
        before.iter().map(|one| (one.routine.as_str(), one)).collect();
    let earlier_removals =
        Vec::from_iter(before.iter().flat_map(|was| was.removals.iter().map(move |one| (was, one))));

    // A routine that is new may be a renamed one, or may only call a deploy that has always deleted the data.
    let has_moved = |removal: &DataRemoval| {
        earlier_removals.iter().any(|(was, old)| {
            let is_gone =
                || later.get(was.routine.as_str()).is_none_or(|is| covering(is, old).next().is_none());
            covers(old, removal) && (old.routine == removal.routine || is_gone())
        })
    };

    let mut found = Vec::new();
    for deploy in after {
        found.extend(deploy.removals.iter().filter(|removal| match earlier.get(deploy.routine.as_str()) {
            Some(was) => is_added(removal, was, deploy),
            None => !deploy.is_trial && !removal.is_guess && removal.branch.is_none() && !has_moved(removal),
        }));
    }
    found
}

/// Does a routine that both revisions have now delete data with `removal` that it kept before?
fn is_added(removal: &DataRemoval, was: &DeployRoutine, is: &DeployRoutine) -> bool {
    // Of a demo or a CI build, only the plainest command is reported.
    if is.is_trial && removal.data != RemovedData::ProjectVolumes {
        return false;
    }
    let branches = |deploy| distinct(covering(deploy, removal).map(|one| one.branch));
    let (old, new) = (branches(was), branches(is));
    // A new branch with a start of its own leaves the old way to deploy as it was.
    let has_same_starts = was.starts.len() == is.starts.len();
    if old.is_empty() {
        return removal.branch.is_none() || has_same_starts;
    }
    has_same_starts && !old.contains(&None) && !old.contains(&removal.branch) && new.len() > old.len()
}

/// The removals of a deploy that delete what `removal` does.
fn covering<'d>(
    deploy: &'d DeployRoutine,
    removal: &'d DataRemoval,
) -> impl Iterator<Item = &'d DataRemoval> {
    deploy.removals.iter().filter(|one| covers(one, removal))
}

/// Does `one` already delete all that `other` deletes of a node?
fn covers(one: &DataRemoval, other: &DataRemoval) -> bool {
    match (&one.data, &other.data) {
        // `down -v` also deletes the volumes that the other commands leave.
        (_, RemovedData::ProjectVolumes) | (RemovedData::Topic(_), _) => one.data == other.data,
        (RemovedData::UnusedVolume { is_kept_by_new_engines: true, .. }, _) => one.data == other.data,
        _ => true,
    }
}

fn finding(removal: &DataRemoval, node: &Node) -> Finding {
    let named = |kind: &str, name: &str| {
        if name.has_hole() { format!("a {kind}") } else { format!("the {kind} {name}") }
    };
    let (message, label, help) = match &removal.data {
        RemovedData::ProjectVolumes => (
            "deploying now runs `docker compose down -v`, which deletes the data volumes".to_owned(),
            "deletes them each time",
            "Their topics, messages and committed offsets are lost. Remove this option: `up -d` replaces the \
             containers that have changed, and keeps their volumes."
                .to_owned(),
        ),
        RemovedData::Volume(name) => (
            format!("deploying now deletes {}", named("data volume", name)),
            "deletes it whenever no container uses it",
            format!("{LOST} Do not remove this volume: a new container can use it as it is."),
        ),
        RemovedData::UnusedVolume { name, is_kept_by_new_engines } => (
            format!(
                "deploying now {} {}, which no container uses at that point",
                if *is_kept_by_new_engines { "runs a prune that can delete" } else { "deletes" },
                named("data volume", name)
            ),
            "deletes unused volumes",
            format!(
                "{LOST} Remove this command, or run it after the cluster has started again.{}",
                if *is_kept_by_new_engines {
                    " Docker 23, Podman 6 and their later releases only prune anonymous volumes with this command. If \
                     all of your hosts have such a release, accept the finding with an ignore comment."
                } else {
                    ""
                }
            ),
        ),
        RemovedData::Directory(path) => (
            format!("deploying now deletes {}", named("data directory", path)),
            "deletes it each time",
            "Kafka keeps its messages and metadata there, not application logs. Do not delete this directory. To free \
             space, lower the retention instead."
                .to_owned(),
        ),
        RemovedData::Topic(name) => (
            format!("deploying now deletes {}", named("topic", name)),
            "deletes it each time",
            "Its messages are lost, even if the topic is created again. Remove this command. To change the settings of a \
             topic, use `kafka-configs --alter`. If the topic is no longer needed, accept the finding with an ignore \
             comment."
                .to_owned(),
        ),
    };
    // The second label also takes the ignore comment for a file without comments, such as `package.json`.
    let finding = Finding::new(Code::KL974, removal.place, message).label(label);
    let finding = finding.related(node.anchor, "this node loses data").node(node);
    let finding = match removal.reset_call {
        Some(call) => finding.related(call, "the deploy runs it here").help(CALLS_RESET),
        None => finding.help(help),
    };
    match &removal.data {
        RemovedData::Topic(name) if !name.has_hole() => finding.topic(&Text::decoded(name, removal.place)),
        _ => finding,
    }
}
