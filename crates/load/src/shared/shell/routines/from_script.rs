//! Builds the single routine of a shell script or a systemd unit.

use std::sync::Arc;

use super::routine::{Routine, RoutinePurpose};
use super::session::{RoutineStep, ShellSession};
use kraftlint_knowledge::script::{self, Command, Script};
use kraftlint_model::scripts::commands::CommandOrigin;
use kraftlint_reading::source::{FileId, Sources};

/// Returns the routine that runs all of a shell script.
pub(crate) fn from_shell_script(sources: &Sources, file: FileId, script: Arc<Script>) -> Routine {
    let shells =
        vec![ShellSession { steps: vec![RoutineStep::from_script(script)], ..ShellSession::default() }];
    Routine { shells, ..Routine::new(sources, file, "", RoutinePurpose::Unknown) }
}

/// Returns the routine that a restart of a systemd unit runs: first its stop commands, and then its start commands.
///
/// `script` has the unit's variables and start commands.
pub(crate) fn from_systemd_unit(sources: &Sources, file: FileId, script: &Script) -> Routine {
    // `Environment` and `EnvironmentFile` also apply to the stop commands, so they form the first step.
    let sets_variables = |command: &Command| command.is_export || command.program() == ".";
    let (environment_commands, start_commands) = script.commands.iter().cloned().partition(sets_variables);
    let mut shell = ShellSession { origin: CommandOrigin::Unit, ..ShellSession::default() };
    shell
        .steps
        .push(RoutineStep::from_script(Script { commands: environment_commands, ..Script::default() }));

    for (key, value) in script::unit_settings(file, sources.file(file).as_str()) {
        match key.as_str() {
            "WorkingDirectory" => shell.folder = value.to_string(),
            "ExecStop" | "ExecStopPost" => {
                shell.steps.push(RoutineStep::from_script(script::parse_words(value.slice())));
            }
            _ => {}
        }
    }

    shell.steps.push(RoutineStep::from_script(Script { commands: start_commands, ..Script::default() }));
    Routine { shells: vec![shell], ..Routine::new(sources, file, "", RoutinePurpose::Deploy) }
}
