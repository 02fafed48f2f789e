//! Works out the conditions under which a command runs: shell branches, pipeline conditions and make conditionals.

use super::guards::{decides_by_itself, is_guarded_only_by_existence};
use super::nodes::NodeIndex;
use crate::shared::files::ansible_delivery::digest;
use crate::shared::prelude::*;
use crate::shared::shell::routines::{Routine, RoutinePurpose, ShellSession};
use kraftlint_reading::source::is_makefile;

/// The conditions of GitHub Actions that hold in a normal run.
const NORMALLY_TRUE_CONDITIONS: [&str; 3] = ["!cancelled()", "always()", "success()"];

/// Lists the branches around the commands of one shell session.
pub(super) struct BranchFinder {
    /// The branches that are taken whenever a cluster exists, as in `if [ -d data ]`. They do not count as conditions.
    always_taken: HashSet<u64>,
    /// The branches that are taken without anybody asking for them, as in `if ! git diff --quiet`.
    automatic: HashSet<u64>,
}

impl BranchFinder {
    /// Finds the branches among the `commands` of a session that are always taken, or taken automatically.
    ///
    /// Each command comes with a digest that identifies its script.
    pub(super) fn new<'c>(
        sources: &Sources,
        nodes: &NodeIndex<'_>,
        commands: impl Iterator<Item = (u64, &'c Command)>,
    ) -> BranchFinder {
        let (mut always_taken, mut automatic) = (HashSet::default(), HashSet::default());
        let mut previous_command = None;
        for (script_digest, command) in commands {
            let branches = script::branches_of(command);
            // If a command is nested more deeply than the previous one, that one is taken for the test of the new branch.
            if let Some(test) = previous_command
                && let Some(opened_branch) = branches.get(script::branches_of(test).len())
                && is_guarded_only_by_existence(sources, nodes, test, command)
            {
                always_taken.insert(digest((script_digest, opened_branch.number)));
            }

            if let Some(previous) = previous_command
                && let Some(branch) = branches.last().filter(|branch| branch.name.is_none())
            {
                let key = digest((script_digest, branch.number));
                match script::branches_of(previous).get(branches.len() - 1) {
                    None if decides_by_itself(sources, previous) => automatic.insert(key),
                    // In `git diff --quiet && [ "$1" = new ] && …`, the second test opens no branch of its own.
                    Some(_) if script::is_test_command(previous) => automatic.remove(&key),
                    // An `else` is like its `then`.
                    Some(sibling) if automatic.contains(&digest((script_digest, sibling.number))) => {
                        automatic.insert(key)
                    }
                    _ => false,
                };
            }

            // A branch that exits remains a condition, because the commands after it do not run together with it.
            if matches!(command.program(), "exit" | "return")
                && let Some(exited_branch) = branches.last()
            {
                always_taken.remove(&digest((script_digest, exited_branch.number)));
                automatic.remove(&digest((script_digest, exited_branch.number)));
            }

            if !command.only_starts_commands {
                previous_command = Some(command);
            }
        }
        BranchFinder { always_taken, automatic }
    }

    /// Returns the number of `branches` up to the last one that is not automatic.
    pub(super) fn requested_depth(&self, branches: &[u64]) -> usize {
        branches.iter().rposition(|branch| !self.automatic.contains(branch)).map_or(0, |index| index + 1)
    }

    /// Returns the [branches](super::step::DeployStep::branches) around a command.
    pub(super) fn branches_around(
        &self,
        shell: &ShellSession,
        script_digest: u64,
        command: &Command,
    ) -> Vec<u64> {
        let pipeline_conditions = shell
            .conditions
            .iter()
            .map(|condition| condition.trim_matches(['$', '{', '}', ' ']))
            .filter(|condition| !NORMALLY_TRUE_CONDITIONS.contains(condition))
            .map(digest);
        let shell_branches = script::branches_of(command)
            .iter()
            .map(|branch| digest((script_digest, branch.number)))
            .filter(|branch| !self.always_taken.contains(branch));
        pipeline_conditions.chain(shell_branches).collect()
    }
}

/// Returns `true` if a command is in a branch of `case` or an uncalled function with a name such as `reset`.
pub(super) fn is_in_reset_branch(command: &Command) -> bool {
    let mut names = script::branches_of(command).iter().filter_map(|branch| branch.name.as_deref());
    names.any(|name| RoutinePurpose::from_name(name) == Some(RoutinePurpose::Reset))
}

/// Returns `true` if `place` is in a make `target`, between an `ifdef` or `ifeq` and its `endif`.
pub(super) fn is_in_make_conditional(sources: &Sources, target: &Routine, place: Span) -> bool {
    if !is_makefile(sources.name(place.file)) || !target.place.contains(place) {
        return false;
    }
    let before = sources.text(Span { end: place.start, ..target.place });
    before.matches("\nif").count() > before.matches("\nendif").count()
}
