//! What scripts, units and pipelines copy to hosts, and where they run Compose there.

use crate::shared::compose::compose_calls::ComposeCall;
use crate::shared::prelude::*;
use crate::shared::shell::resolved::{self, is_on_host, path_on_host};
use crate::shared::shell::routines::RoutinePurpose;
use crate::shared::shell::transfers::{self, FileTransfer};
use kraftlint_model::compose::project_name::HostLaunch;

/// The commands of all routines.
#[derive(Default)]
pub(super) struct RoutineCommands {
    pub(super) calls: Vec<CallOnHost>,
    pub(super) copies: Vec<FileTransfer>,
    /// The files whose commands run in a copy of the repository: units, and those that update one.
    pub(super) in_checkout: HashSet<FileId>,
}

/// A `docker compose up` or `down` in a folder of a host.
pub(super) struct CallOnHost {
    pub(super) script: FileId,
    /// Its verb.
    pub(super) place: Span,
    pub(super) is_up: bool,
    pub(super) site: HostLaunch,
}

impl RoutineCommands {
    pub(super) fn read(
        reader: &Reader<'_>,
        model: &Model,
        candidates: &[(Candidate, FileId)],
    ) -> RoutineCommands {
        let (mut scripts, of_projects) = (RoutineCommands::default(), model.files_of_deployments());
        for (candidate, file) in candidates {
            if of_projects.contains(file) || !reader.mentions(*file, &["compose", "rsync", "scp"]) {
                continue;
            }
            if candidate.path.ends_with(".service")
                || reader.says(*file, &["git pull", "git fetch", "scp-action"])
            {
                scripts.in_checkout.insert(*file);
            }
            let routines = reader.routines(candidate.role, *file);
            let lasting = routines.iter().filter(|one| !one.is_task() && one.purpose != RoutinePurpose::Test);
            for command in lasting.flat_map(|routine| &routine.shells).flat_map(resolved::commands_of) {
                scripts.copies.extend(transfers::made_by(*file, &command));
            }
        }
        for one in reader.calls.iter().filter(|one| one.is_lasting()) {
            scripts.calls.extend(one.compose_calls().filter_map(|call| on_host(one.routine.file, call)));
        }
        scripts
    }
}

fn on_host(script: FileId, call: &ComposeCall) -> Option<CallOnHost> {
    if !matches!(call.verb.as_str(), "up" | "down") || call.is_in_variable {
        return None;
    }
    let here = &call.folder.path;
    let folder = match (call.values("--project-directory").last(), call.values("-f").next()) {
        (Some(folder), _) => path_on_host(here, folder),
        (None, Some(file)) => path::parent(&path_on_host(here, file)).to_owned(),
        (None, None) => here.clone(),
    };
    if !is_on_host(&folder) {
        return None;
    }

    let working_directory = if is_on_host(here) { here.clone() } else { folder.clone() };
    let name = call.project_name.clone().map(|name| ("-p", name));
    let place = call.folder.place.filter(|_| folder == *here).unwrap_or(call.span);
    let options = name.into_iter().chain(call.options.clone()).collect();
    let site = HostLaunch { folder, place, working_directory, options };
    Some(CallOnHost { script, place: call.handover.place, is_up: call.is_start(), site })
}
