//! Runs the parser's two passes over a script.

use super::state::ShellState;
use crate::script::{ScriptFiles, ShellOptions};

/// Roughly how many bytes may be read again, and variables copied, before the parser gives up repeating commands.
const WORK_BUDGET: usize = 2_000_000;

/// Runs `pass` twice and returns the final state. The first run only finds out which values are uncertain.
///
/// The second run is skipped if there are no variables, no repetition and no `files`. If repeating exceeds the budget,
/// the script has no commands.
pub(super) fn run_passes<'f>(
    shell: ShellOptions<'_>,
    files: Option<&'f mut dyn ScriptFiles>,
    pass: impl Fn(&mut ShellState<'_>),
) -> ShellState<'f> {
    let run = |state: &mut ShellState<'_>| {
        state.knows_all_names = shell.has_no_other_variables;
        state.initial_names = shell.variables.iter().map(|(name, _)| name.clone()).collect();
        for (name, value) in shell.variables {
            state.export_text(name.as_str(), value);
        }
        pass(state);
    };
    let mut state = ShellState::first_pass();
    run(&mut state);
    if shell.unrolls || files.is_some() || !state.assignment_counts.is_empty() {
        let second = ShellState {
            files,
            remaining_budget: if shell.unrolls { WORK_BUDGET } else { 0 },
            ..ShellState::default()
        };
        let first = std::mem::replace(&mut state, second);
        state.learn_from(first);
        run(&mut state);
    }
    if shell.unrolls {
        state.script.commands.retain(|command| state.remaining_budget > 0 && !command.is_skipped);
    }
    state.blocks.mark_commands(&mut state.script);
    state
}
