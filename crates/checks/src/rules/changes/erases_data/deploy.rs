//! KL974: a routine that deploys a node gets a new command that deletes its data, such as `docker compose down -v`.
//!
//! A *routine* is a script, a make target or a CI job. A deletion that the earlier revision already had is not
//! reported.

use super::retention;
use crate::base::changes::view::NodePair;
use crate::base::prelude::*;
use crate::rules::changes::merge_findings::merge_by_span;
use kraftlint_model::scripts::deploy_routines::{DataRemoval, DeployRoutine, RemovedData};

const DATA_IS_LOST: &str = "Its topics, messages and committed offsets are lost.";

const KEEP_PROJECT_VOLUMES: &str = "Their topics, messages and committed offsets are lost. Remove this option: `up -d` \
    replaces the containers that have changed, and keeps their volumes.";
const NEW_ENGINES: &str = " Docker 23, Podman 6 and their later releases only prune anonymous volumes with this command. If \
    all of your hosts have such a release, accept the finding with an ignore comment.";
const KEEP_DIRECTORY: &str = "Kafka keeps its messages and metadata there, not application logs. Do not delete this \
    directory. To free space, lower the retention instead.";
const KEEP_CLAIMS: &str = "Their topics, messages and committed offsets are lost. Remove this command: new pods can use \
    the claims as they are.";
const KEEP_TOPIC: &str = "Its messages are lost, even if the topic is created again. Remove this command. To change the \
    settings of a topic, use `kafka-configs --alter`. If the topic is no longer needed, accept the finding with an ignore \
    comment.";
const KEEP_RECORDS: &str = "The messages before the given offsets are lost. Remove this command, or accept the finding \
    with an ignore comment if no consumer needs them.";
const CALLS_RESET_HELP: &str = "Each deploy then loses messages. It calls a script or target with a name such as `clean`. If that is \
                           meant to delete data, leave it as it is, and replace the call with commands that keep the data. \
                           Otherwise, remove the deletion from it.";

pub(crate) fn check(cx: &OneChange<'_>, out: &mut Sink) {
    let mut findings = Vec::new();
    for pair in cx.pairs_with_data() {
        let (before, after) = (&pair.old.deploy_effects, &pair.new.deploy_effects);
        // The `command` module reports deletions in the scripts that start Kafka itself.
        let is_at_start = |removal: &DataRemoval| {
            after.erasure.as_ref().is_some_and(|erasure| erasure.place.contains(removal.place))
        };
        let mut seen = HashSet::default();
        for removal in new_removals(&before.deploys, &after.deploys) {
            if !is_at_start(removal)
                && !seen.contains(&removal.place)
                && let Some(finding) = removal_finding(cx, pair, removal)
            {
                seen.insert(removal.place);
                findings.push(finding);
            }
        }
    }
    out.extend(merge_by_span(findings));
}

/// Returns the commands in the routines `after` the change that delete data which the routines `before` it kept.
fn new_removals<'m>(before: &[DeployRoutine], after: &'m [DeployRoutine]) -> Vec<&'m DataRemoval> {
    let (old_routines, new_routines) = (routines_by_name(before), routines_by_name(after));

    let mut removals = Vec::new();
    for deploy in after {
        for removal in &deploy.removals {
            let is_new = match old_routines.get(deploy.routine.as_str()) {
                Some(old_deploy) => is_added(removal, old_deploy, deploy),
                // A new routine has nothing to be compared with, so only an unconditional, certain deletion in a
                // deployment is reported.
                None => {
                    deploy.is_deployment
                        && !removal.is_guess
                        && removal.branch.is_none()
                        && !existed_elsewhere(removal, before, &new_routines)
                }
            };
            if is_new {
                removals.push(removal);
            }
        }
    }
    removals
}

fn routines_by_name(deploys: &[DeployRoutine]) -> HashMap<&str, &DeployRoutine> {
    deploys.iter().map(|deploy| (deploy.routine.as_str(), deploy)).collect()
}

/// Returns `true` if the `removal` of a new routine is not new itself: the routine only calls a deploy that has always
/// deleted the data, or the command has left an earlier routine, as when that routine is renamed.
fn existed_elsewhere(
    removal: &DataRemoval,
    before: &[DeployRoutine],
    new_routines: &HashMap<&str, &DeployRoutine>,
) -> bool {
    for old_deploy in before {
        for old_removal in old_deploy.removals.iter().filter(|old_removal| covers(old_removal, removal)) {
            if old_removal.routine == removal.routine && !old_deploy.starts.is_empty() {
                return true;
            }
            let new_deploy = new_routines.get(old_deploy.routine.as_str());
            if new_deploy.is_none_or(|deploy| covering(deploy, old_removal).next().is_none()) {
                return true;
            }
        }
    }
    false
}

/// Returns `true` if `removal` deletes data that the same routine kept in the earlier revision.
fn is_added(removal: &DataRemoval, old_deploy: &DeployRoutine, new_deploy: &DeployRoutine) -> bool {
    // In a load test or a CI build, only `docker compose down -v` is reported.
    if !new_deploy.is_deployment && removal.data != RemovedData::ProjectVolumes {
        return false;
    }
    let deleting_branches = |deploy| distinct(covering(deploy, removal).map(|other| other.branch));
    let (old_branches, new_branches) = (deleting_branches(old_deploy), deleting_branches(new_deploy));

    // A new branch with a start command of its own, such as a `reset)` case, leaves the usual deploy as it was.
    let has_same_starts = old_deploy.starts.len() == new_deploy.starts.len();
    if old_branches.is_empty() {
        return removal.branch.is_none() || has_same_starts;
    }
    let always_deleted = old_branches.contains(&None);
    has_same_starts
        && !always_deleted
        && !old_branches.contains(&removal.branch)
        && new_branches.len() > old_branches.len()
}

/// Returns the commands of `deploy` that delete at least what `removal` deletes.
fn covering<'d>(
    deploy: &'d DeployRoutine,
    removal: &'d DataRemoval,
) -> impl Iterator<Item = &'d DataRemoval> {
    deploy.removals.iter().filter(|candidate| covers(candidate, removal))
}

/// Returns `true` if `candidate` already deletes everything that `removal` deletes of a node.
fn covers(candidate: &DataRemoval, removal: &DataRemoval) -> bool {
    match (&candidate.data, &removal.data) {
        // `down -v` deletes volumes that the other commands leave, and deleting a topic leaves all other data.
        (_, RemovedData::ProjectVolumes)
        | (RemovedData::Topic(_) | RemovedData::Records | RemovedData::Retention(_), _) => {
            candidate.data == removal.data
        }
        // `docker system prune` keeps named volumes from Docker 23 on, so it may not have deleted anything.
        (RemovedData::UnusedVolume { is_kept_by_new_engines: true, .. }, _) => candidate.data == removal.data,
        _ => true,
    }
}

/// Returns the finding for a command that deletes data of a node, or `None` if it turns out to keep everything.
fn removal_finding(cx: &OneChange<'_>, pair: NodePair<'_>, removal: &DataRemoval) -> Option<Finding> {
    let (message, label, help) = match &removal.data {
        RemovedData::ProjectVolumes => (
            "deploying now runs `docker compose down -v`, which deletes the data volumes".to_owned(),
            "deletes them each time",
            KEEP_PROJECT_VOLUMES.to_owned(),
        ),
        RemovedData::Volume(name) => (
            format!("deploying now deletes {}", noun_phrase("data volume", name)),
            "deletes it whenever no container uses it",
            format!("{DATA_IS_LOST} Do not remove this volume: a new container can use it as it is."),
        ),
        RemovedData::UnusedVolume { name, is_kept_by_new_engines } => {
            let (verb, caveat) = if *is_kept_by_new_engines {
                ("runs a prune that can delete", NEW_ENGINES)
            } else {
                ("deletes", "")
            };
            (
                format!(
                    "deploying now {verb} {}, which no container uses at that point",
                    noun_phrase("data volume", name)
                ),
                "deletes unused volumes",
                format!(
                    "{DATA_IS_LOST} Remove this command, or run it after the cluster has started again.{caveat}"
                ),
            )
        }
        RemovedData::Directory(path) => (
            format!("deploying now deletes {}", noun_phrase("data directory", path)),
            "deletes it each time",
            KEEP_DIRECTORY.to_owned(),
        ),
        RemovedData::Claims => (
            "deploying now deletes the volume claims with Kafka's data".to_owned(),
            "deletes them each time",
            KEEP_CLAIMS.to_owned(),
        ),
        RemovedData::Topic(name) if removal.follows_creation && !existed_before(cx, name) => return None,
        RemovedData::Topic(name) => (
            format!("this change deletes {}", noun_phrase("topic", name)),
            "deletes it each time",
            KEEP_TOPIC.to_owned(),
        ),
        RemovedData::Records => {
            ("this change deletes records".to_owned(), "deletes them each time", KEEP_RECORDS.to_owned())
        }
        RemovedData::Retention(setting) => return retention::finding(cx, pair, removal, setting),
    };

    // An ignore comment can go at the second label if the command is in a file without comments, like `package.json`.
    let finding = Finding::new(Code::KL974, removal.place, message)
        .label(label)
        .related(pair.new.anchor, "this node loses data")
        .node(pair.new);
    let finding = match removal.reset_call {
        Some(call) => finding.related(call, "the deploy runs it here").help(CALLS_RESET_HELP),
        None => finding.help(help),
    };
    Some(match &removal.data {
        RemovedData::Topic(name) if !name.has_hole() => finding.topic(&Text::decoded(name, removal.place)),
        _ => finding,
    })
}

/// Returns `true` if the earlier files create the topic `name`.
fn existed_before(cx: &OneChange<'_>, name: &str) -> bool {
    !name.has_hole() && cx.before.model.topics.iter().any(|topic| topic.name.as_str() == name)
}

/// Returns a phrase such as `the topic orders`, or `a topic` if a part of the name is unknown.
fn noun_phrase(kind: &str, name: &str) -> String {
    if name.has_hole() { format!("a {kind}") } else { format!("the {kind} {name}") }
}
