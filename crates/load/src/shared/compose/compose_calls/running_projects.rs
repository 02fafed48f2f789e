//! Tracks which Compose projects a routine has left running, to find the `up` commands whose containers run at the same time.

use super::call::ComposeCall;
use crate::shared::shell::resolved::ResolvedCommand;
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::source::Span;
use kraftlint_reading::text::Holes as _;

/// The projects whose containers are still running.
#[derive(Default)]
pub(super) struct RunningProjects {
    first_up_by_project: HashMap<ProjectKey, Span>,
}

/// The parts of a command that identify its project.
#[derive(PartialEq, Eq, Hash)]
struct ProjectKey {
    name: Option<String>,
    files: Vec<String>,
    folder: String,
    hosts: Vec<String>,
}

impl RunningProjects {
    /// Records `call`, and returns the location of the first `up` whose containers run together with its own. That may be `call` itself.
    ///
    /// Returns `None` if the call starts nothing, may not run, or runs on an unknown host.
    pub(super) fn record(&mut self, call: &ComposeCall, resolved: &ResolvedCommand<'_>) -> Option<Span> {
        let hosts = resolved.hosts();
        if !call.is_start() || resolved.is_conditional || hosts.iter().any(|host| host.has_hole()) {
            return None;
        }

        let project = ProjectKey {
            name: call.project_name.clone(),
            files: call.command.files.clone(),
            folder: call.folder.path.clone(),
            hosts,
        };
        let first_up = self.first_up_by_project.remove(&project).unwrap_or(call.environment.place);

        // After an `up` in the foreground, the script only continues once the containers have stopped.
        let is_detached =
            call.arguments.iter().any(|word| matches!(word.text.as_str(), "-d" | "--detach" | "--wait"));
        if is_detached {
            self.first_up_by_project.insert(project, first_up);
        }
        Some(first_up)
    }

    pub(super) fn clear(&mut self) {
        self.first_up_by_project.clear();
    }
}

/// Returns `true` if a command has an argument such as `down` or `stop`, whatever its program is.
pub(super) fn may_stop_containers(resolved: &ResolvedCommand<'_>) -> bool {
    resolved
        .unwrapped
        .arguments
        .iter()
        .any(|word| matches!(word.text.as_str(), "down" | "kill" | "rm" | "stop"))
}
