//! What has happened so far in a play, where that decides which of its later tasks and handlers run.

use super::roles::AnsibleRole;
use super::task::TaskCertainty;
use super::variables::VariableCheckpoint;
use crate::shared::prelude::*;
use kraftlint_reading::jinja::JinjaValue;

/// The early exits, the roles that have run, and the notified handlers of the current play.
#[derive(Default)]
pub(super) struct PlayProgress {
    /// The hosts that may have left the play, for example through `meta: end_host`.
    pub(super) play_exits: HashMap<usize, EarlyExit>,
    /// The hosts that may have left the current role through `meta: end_role`.
    pub(super) role_exits: HashMap<usize, EarlyExit>,
    /// A number for each [`AnsibleRole::identity`].
    pub(super) role_numbers: HashMap<String, usize>,
    /// Whether a task of a role has run on a host, by the numbers of the role and the host.
    pub(super) role_has_run: HashMap<(usize, usize), TaskCertainty>,
    /// The play's own list of `handlers`.
    pub(super) handlers: Option<JinjaValue>,
    /// The roles whose handlers the play can notify.
    pub(super) handler_roles: Vec<AnsibleRole>,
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
    pub(super) certainty: TaskCertainty,
    pub(super) checkpoint: VariableCheckpoint,
}

impl PlayProgress {
    /// Returns the `hosts` that may not have left the play or the role.
    pub(super) fn remaining_hosts(&self, hosts: &[(usize, TaskCertainty)]) -> Vec<(usize, TaskCertainty)> {
        let hosts = hosts.iter().map(|(host, certainty)| (*host, self.presence(*host).min(*certainty)));
        hosts.filter(|(_, certainty)| *certainty > TaskCertainty::Never).collect()
    }

    /// Returns how certain it is that a host still takes part.
    fn presence(&self, host: usize) -> TaskCertainty {
        let exits = [&self.play_exits, &self.role_exits].into_iter().filter_map(|exits| exits.get(&host));
        match exits.map(|exit| exit.certainty).max() {
            // After an uncertain exit, either all remaining tasks run or none. Their variables only become unknown afterwards.
            None | Some(TaskCertainty::Perhaps) => TaskCertainty::Always,
            Some(has_left) => has_left.opposite(),
        }
    }

    /// Makes the handlers of a role and of its dependencies available to the play.
    pub(super) fn add_handlers(&mut self, role: &AnsibleRole) {
        if self.handler_roles.iter().any(|added| added.folder == role.folder) {
            return;
        }
        for dependency in &role.dependencies {
            self.add_handlers(dependency);
        }
        self.handler_roles.push(role.clone());
    }

    /// Returns `true` if a task may have notified `handler`, or if `handler` contains further handlers.
    pub(super) fn may_be_notified(&self, handler: &JinjaValue) -> bool {
        let contains_handlers = |key: &str| key == "block" || key.ends_with("import_tasks");
        if handler.entries().any(|(key, _)| contains_handlers(key.raw_text())) {
            return true;
        }

        // A task may put the role before the name, as in `kafka : restart`. A name with a template may be any name.
        let is_notified = |name: &str| {
            self.notified.iter().any(|notified| notified.ends_with(name) || notified.contains("{{"))
        };
        let mut names =
            ["name", "listen"].into_iter().filter_map(|key| handler.get(key)).flat_map(JinjaValue::as_list);
        names.any(|name| name.as_str().is_none_or(is_notified))
    }
}
