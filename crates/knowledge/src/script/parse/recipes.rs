//! Parses the recipes of a makefile: many short scripts, each in a shell of its own, as one list of commands.

use super::Parser;
use super::passes::run_passes;
use super::state::{ShellScopeKind, ShellState};
use crate::script::{Script, ShellOptions};
use kraftlint_reading::text::Text;

/// Parses each of the `scripts` in a new shell.
pub(in crate::script) fn run(scripts: &[Text], shell: ShellOptions<'_>) -> Script {
    run_passes(shell, None, |state| run_each(scripts, state)).script
}

/// Like [`run`], but an unknown variable is treated as not set in `${NAME:-default}`.
pub(in crate::script) fn run_with_defaults(scripts: &[Text], shell: ShellOptions<'_>) -> Script {
    let pass = |state: &mut ShellState<'_>| {
        state.takes_defaults = true;
        run_each(scripts, state);
    };
    run_passes(shell, None, pass).script
}

fn run_each(scripts: &[Text], state: &mut ShellState<'_>) {
    for script in scripts {
        // The variables end with the subshell, but its options and functions would stay.
        Parser::new(script.slice(), state, 0).read_list(ShellScopeKind::Subshell, None);
        state.ends_on_failure = false;
        state.exports_all = false;
        (state.defined_functions, state.arrays, state.separators) = Default::default();
    }
}
