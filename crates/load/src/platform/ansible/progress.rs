//! What has happened so far in a play, where that decides which of its later tasks and handlers run.

use super::roles::AnsibleRole;
use super::task::TaskCertainty;
use super::variables::VariableCheckpoint;
use crate::shared::prelude::*;
use kraftlint_reading::jinja::JinjaValue;

#[derive(Default)]
pub(super) struct PlayProgress {
    /// The hosts that may have left the play, for example through `meta: end_host`.
    // RENAME play_exits
    pub(super) left_play: HashMap<usize, EarlyExit>,
    /// The hosts that may have left the current role through `meta: end_role`.
    // RENAME role_exits
    pub(super) left_role: HashMap<usize, EarlyExit>,
    /// A number for each [`AnsibleRole::identity`].
    // RENAME role_numbers
    pub(super) roles: HashMap<String, usize>,
    /// Whether a task of a role has run on a host, by the numbers of the role and the host.
    // RENAME role_has_run
    pub(super) has_run: HashMap<(usize, usize), TaskCertainty>,
    /// The play's own list of `handlers`.
    pub(super) handlers: Option<JinjaValue>,
    /// The roles whose handlers the play can notify.
    // RENAME handler_roles
    pub(super) with_handlers: Vec<AnsibleRole>,
    /// The unevaluated names in `notify` since the handlers last ran.
    pub(super) notified: HashSet<String>,
    /// The signals on each host. They are only recorded for `kraftlint plan`.
    pub(super) signals: HashMap<usize, Vec<ChangeSignal>>,
}

/// The way in which later tasks learn that a task has changed something.
pub(super) struct ChangeSignal {
    /// The name of a handler that the task notifies, or of the variable in which it registers its result.
    pub(super) name: String,
    /// The index of the task among the outcomes of its host.
    pub(super) outcome: usize,
}

/// The point at which a host may have left a play, a role or a block.
pub(super) struct EarlyExit {
    // RENAME certainty
    pub(super) chance: TaskCertainty,
    // RENAME checkpoint
    pub(super) moment: VariableCheckpoint,
}

impl PlayProgress {
    /// Returns the `hosts` that may not have left the play or the role.
    pub(super) fn remaining_hosts(&self, hosts: &[(usize, TaskCertainty)]) -> Vec<(usize, TaskCertainty)> {
        let hosts = hosts.iter().map(|(host, certainty)| (*host, self.presence(*host).min(*certainty)));
        hosts.filter(|(_, certainty)| *certainty > TaskCertainty::Never).collect()
    }

    /// Returns how certain it is that a host still takes part.
    fn presence(&self, host: usize) -> TaskCertainty {
        let exits = [&self.left_play, &self.left_role].into_iter().filter_map(|exits| exits.get(&host));
        match exits.map(|exit| exit.chance).max() {
            // After an uncertain exit, either all remaining tasks run or none. Their variables only become unknown afterwards.
            None | Some(TaskCertainty::Perhaps) => TaskCertainty::Always,
            Some(has_left) => has_left.opposite(),
        }
    }

    /// Makes the handlers of a role and of its dependencies available to the play.
    pub(super) fn add_handlers(&mut self, role: &AnsibleRole) {
        if self.with_handlers.iter().any(|added| added.folder == role.folder) {
            return;
        }
        for dependency in &role.dependencies {
            self.add_handlers(dependency);
        }
        self.with_handlers.push(role.clone());
    }

    /// Returns `true` if a task may have notified `handler`, or if `handler` contains further handlers.
    // RENAME may_be_notified
    pub(super) fn may_notify(&self, handler: &JinjaValue) -> bool {
        let contains_handlers = |key: &str| key == "block" || key.ends_with("import_tasks");
        if handler.entries().any(|(key, _)| contains_handlers(key.source())) {
            return true;
        }

        // A task may put the role before the name, as in `kafka : restart`. A name with a template may be any name.
        let is_notified = |name: &str| {
            self.notified.iter().any(|notified| notified.ends_with(name) || notified.contains("{{"))
        };
        let mut names =
            ["name", "listen"].into_iter().filter_map(|key| handler.get(key)).flat_map(JinjaValue::listed);
        names.any(|name| name.as_str().is_none_or(is_notified))
    }
}
