//! Collects the files that scripts, units and pipelines copy to hosts, and the Compose commands that they run there.

use crate::shared::compose::compose_calls::ComposeCall;
use crate::shared::prelude::*;
use crate::shared::shell::resolved::{self, is_on_host, resolve_shell_path};
use crate::shared::shell::routines::RoutinePurpose;
use crate::shared::shell::transfers::{self, FileTransfer};
use kraftlint_model::compose::project_name::HostLaunch;

/// The Compose calls and file transfers of all routines, except for tests.
#[derive(Default)]
pub(super) struct RoutineCommands {
    pub(super) calls: Vec<CallOnHost>,
    pub(super) transfers: Vec<FileTransfer>,
    /// The files whose commands run in a checkout of the repository: systemd units, and files with a command such as `git pull`.
    pub(super) scripts_in_checkout: HashSet<FileId>,
}

/// A `docker compose up` or `down` in a folder of a host.
pub(super) struct CallOnHost {
    pub(super) script: FileId,
    /// The span of the verb, `up` or `down`.
    pub(super) place: Span,
    pub(super) is_up: bool,
    /// The folder and the options of the call.
    pub(super) site: HostLaunch,
}

impl RoutineCommands {
    pub(super) fn read(
        reader: &Reader<'_>,
        model: &Model,
        candidates: &[(Candidate, FileId)],
    ) -> RoutineCommands {
        let mut commands = RoutineCommands::default();
        let deployment_files = model.non_kubernetes_files();
        for (candidate, file) in candidates {
            if deployment_files.contains(file) || !reader.mentions(*file, &["compose", "rsync", "scp"]) {
                continue;
            }
            if candidate.path.ends_with(".service")
                || reader.code_contains(*file, &["git pull", "git fetch", "scp-action"])
            {
                commands.scripts_in_checkout.insert(*file);
            }

            let routines = reader.routines(candidate.role, *file);
            let deploy_routines = routines
                .iter()
                .filter(|routine| !routine.is_task() && routine.purpose != RoutinePurpose::Test);
            for command in
                deploy_routines.flat_map(|routine| &routine.shells).flat_map(resolved::resolve_commands)
            {
                commands.transfers.extend(transfers::find_in_command(*file, &command));
            }
        }

        for routine_calls in
            reader.calls.iter().filter(|routine_calls| routine_calls.starts_lasting_containers())
        {
            let script = routine_calls.routine.file;
            commands
                .calls
                .extend(routine_calls.compose_calls().filter_map(|call| call_on_host(script, call)));
        }
        commands
    }
}

/// Returns `call` as a call on a host, if it is an `up` or `down` whose project directory is on one.
fn call_on_host(script: FileId, call: &ComposeCall) -> Option<CallOnHost> {
    if !matches!(call.verb.as_str(), "up" | "down") || call.is_called_through_variable {
        return None;
    }
    let shell_folder = &call.folder.path;
    let project_folder =
        match (call.option_values("--project-directory").last(), call.option_values("-f").next()) {
            (Some(folder), _) => resolve_shell_path(shell_folder, folder),
            (None, Some(file)) => path::parent(&resolve_shell_path(shell_folder, file)).to_owned(),
            (None, None) => shell_folder.clone(),
        };
    if !is_on_host(&project_folder) {
        return None;
    }

    let working_directory =
        if is_on_host(shell_folder) { shell_folder.clone() } else { project_folder.clone() };
    // The project directory is named by a `cd`, or else by the command itself.
    let folder_place = match call.folder.place {
        Some(place) if project_folder == *shell_folder => place,
        _ => call.span,
    };
    let name_option = call.project_name.clone().map(|name| ("-p", name));
    let options = name_option.into_iter().chain(call.options.clone()).collect();

    let site = HostLaunch { folder: project_folder, place: folder_place, working_directory, options };
    Some(CallOnHost { script, place: call.environment.place, is_up: call.is_start(), site })
}
