//! Works out which scripts or make targets a command runs.

use super::action::CalledRoutine;
use crate::shared::shell::resolved::ResolvedCommand;
use kraftlint_knowledge::script;
use kraftlint_reading::by_name;
use kraftlint_reading::source::{FileId, Sources, path};
use kraftlint_reading::text::HOLE;

/// Returns the routines that a command in `file` runs: targets of the same makefile, or a shell script.
///
/// Every argument of `make` is listed as a target, even if it is an option or an assignment.
pub(super) fn called_routines(
    sources: &Sources,
    file: FileId,
    resolved: &ResolvedCommand<'_>,
) -> Vec<CalledRoutine> {
    let command = resolved.command;
    let runs_make = command.program() == "make" || runs_unknown_variable(sources, resolved, "MAKE");
    if !runs_make {
        return Vec::from_iter(called_script_path(sources, file, resolved).map(CalledRoutine::Script));
    }

    let uses_other_makefile =
        command.has_word("-C") || command.has_word("-f") || !resolved.folder.path_from_base.is_empty();
    if uses_other_makefile {
        return Vec::new();
    }
    command.texts().skip(1).map(|target| CalledRoutine::Target(target.to_owned())).collect()
}

/// Returns the path of the shell script that a command in `file` runs, if that script is among the `sources`.
fn called_script_path(sources: &Sources, file: FileId, resolved: &ResolvedCommand<'_>) -> Option<String> {
    let script = script::called_script(resolved.command)?.as_str();
    // A bare name such as `deploy` is looked up in `PATH`.
    if script == resolved.command.program() && !script.contains('.') {
        return None;
    }

    let folders = resolved.folder.candidate_folders(sources.name(file));
    folders
        .iter()
        .map(|folder| resolve_written_path(folder, script))
        .find(|path| is_shell_script(sources, path))
}

fn is_shell_script(sources: &Sources, path: &str) -> bool {
    sources.find(path).is_some_and(|file| by_name::is_shell_script(sources.file(file)))
}

/// Returns `true` if the program is an unknown variable whose name contains the upper-case `name_part`, such as `$(MAKE)`.
pub(super) fn runs_unknown_variable(
    sources: &Sources,
    resolved: &ResolvedCommand<'_>,
    name_part: &str,
) -> bool {
    let Some(program) = resolved.unwrapped.program else { return false };
    program.text.slice().is_all_hole() && sources.text(program.span).to_ascii_uppercase().contains(name_part)
}

/// Resolves the path `written` relative to `folder`.
///
/// An unknown first component, as in `$DIR/up.sh`, is assumed to be `folder`. It usually is the script's folder or the repository root.
pub(crate) fn resolve_written_path(folder: &str, written: &str) -> String {
    match written.strip_prefix(HOLE) {
        Some(rest) if rest.is_empty() || rest.starts_with('/') => {
            path::join(folder, rest.trim_start_matches('/'))
        }
        _ => path::join(folder, written),
    }
}
