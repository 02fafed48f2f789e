//! The restarts that the handlers of Ansible cause. They go by the bytes of a file, and not by what Kafka makes of them.

use std::collections::BTreeSet;

use super::difference::{DifferenceKind, PlanDifference, PlanLocation};
use super::node_differences::NodeDifferences;
use super::side::NodeInRevision;
use kraftlint_checks::join_names;
use kraftlint_model::diff::ansible_handlers::TaskOutcome;
use kraftlint_model::diff::subject::{FileRoute, InputSubject};
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::source::Span;

const ONLY_FOR_HANDLER: &str =
    "Kafka's settings do not change, but Ansible detects a change and restarts Kafka.";

/// The handlers that restart the nodes of one cluster in this change.
#[derive(Default)]
pub(super) struct RestartHandlers {
    places: BTreeSet<PlanLocation>,
    /// The hosts on which one runs together with other hosts.
    parallel_hosts: BTreeSet<String>,
}

impl RestartHandlers {
    /// Comes once the differences of a node are judged. The one that it may add does nothing but restart the node.
    pub(super) fn compare(&mut self, pair: &mut NodeDifferences<'_, '_>) {
        let (old, new) = (pair.old, pair.new);
        let earlier = HashSet::from_iter(outcomes(old).iter().map(|outcome| outcome.digest));
        let restarts_anyway = pair.differences.iter().any(|difference| difference.needs_restart);

        for outcome in outcomes(new).iter().filter(|outcome| !earlier.contains(&outcome.digest)) {
            let Some(restart) = outcome.restart.filter(|_| !is_for_other_node(outcome, new)) else {
                continue;
            };
            let handler = PlanLocation::of(new.sources(), restart.place);
            let edit =
                PlanLocation::of(new.sources(), first_edit(outcome, outcomes(old)).unwrap_or(outcome.task));
            if !restart.is_certain {
                let doubt =
                    format!("the change at {edit} runs the handler at {handler}, which may restart Kafka");
                pair.doubts.extend((!restarts_anyway).then_some(doubt));
                continue;
            }

            self.places.insert(handler);
            if restart.is_parallel {
                self.parallel_hosts.extend(new.node.host.iter().map(|host| host.folder.clone()));
            }
            let difference = difference(outcome, edit);
            if !restarts_anyway && !pair.differences.contains(&difference) {
                // What is in effect at once has been listed as needing no restart.
                pair.differences.retain(|listed| listed.place != difference.place);
                pair.differences.push(difference);
            }
        }
    }

    /// What the plan says below its steps.
    pub(super) fn note(&self) -> Option<String> {
        let places = Vec::from_iter(self.places.iter().map(PlanLocation::to_string));
        let mut note = match places.as_slice() {
            [] => return None,
            [place] => format!("The handler at {place} restarts Kafka when the playbook runs."),
            _ => format!("The handlers at {} restart Kafka when the playbook runs.", join_names(&places)),
        };
        if self.parallel_hosts.len() > 1 {
            note.push_str(
                " Without `--limit`, or `serial: 1` in the play, several nodes restart at the same time.",
            );
        }
        Some(note)
    }
}

fn outcomes<'r>(side: NodeInRevision<'_, 'r>) -> &'r [TaskOutcome] {
    let of_host = side.node.host.as_ref().and_then(|host| side.model().hosts.outcomes.get(&host.folder));
    of_host.map_or(&[], Vec::as_slice)
}

/// A broker and a controller on one host have a file each. Unless they share a handler, each only restarts for its own.
fn is_for_other_node(outcome: &TaskOutcome, side: NodeInRevision<'_, '_>) -> bool {
    let Some(roles) = side.node.lookup("process.roles").known() else { return false };
    let same_handler = outcomes(side).iter().filter(|other| other.restart == outcome.restart);
    let served = Vec::from_iter(same_handler.filter_map(TaskOutcome::roles));
    !served.is_empty() && !served.contains(&roles.trim())
}

fn difference(outcome: &TaskOutcome, edit: PlanLocation) -> PlanDifference {
    let subject = match &outcome.path {
        Some(path) => InputSubject::File(FileRoute::Host, path.clone()),
        None => InputSubject::Other("a task with a handler"),
    };
    PlanDifference {
        why: vec![ONLY_FOR_HANDLER],
        place: Some(edit),
        ..PlanDifference::new(DifferenceKind::Runtime, subject, None)
    }
}

/// The first line of its file that differs from the `earlier` one.
fn first_edit(outcome: &TaskOutcome, earlier: &[TaskOutcome]) -> Option<Span> {
    let was = earlier.iter().find(|old| old.path == outcome.path)?.text.as_ref()?;
    let mut old_lines = was.as_str().split('\n');
    let line =
        outcome.text.as_ref()?.slice().split(b'\n').find(|line| old_lines.next() != Some(line.as_str()))?;
    line.spans().first().copied().filter(|_| !line.is_empty())
}
