//! What has happened in a play that decides about its later tasks.

use super::roles::AnsibleRole;
use super::task::TaskCertainty;
use super::variables::VariableCheckpoint;
use crate::shared::prelude::*;
use kraftlint_reading::jinja::JinjaValue;

#[derive(Default)]
pub(super) struct PlayProgress {
    /// By host.
    pub(super) left_play: HashMap<usize, EarlyExit>,
    pub(super) left_role: HashMap<usize, EarlyExit>,
    /// A number for each role with its parameters.
    pub(super) roles: HashMap<String, usize>,
    /// By that number and the host: whether a task of the role has run.
    pub(super) has_run: HashMap<(usize, usize), TaskCertainty>,
    /// Those of the play, and the roles that may have more.
    pub(super) handlers: Option<JinjaValue>,
    pub(super) with_handlers: Vec<AnsibleRole>,
    /// The names in `notify` since the handlers last ran, as they are written.
    pub(super) notified: HashSet<String>,
    /// By host. Only kept for a plan.
    pub(super) signals: HashMap<usize, Vec<ChangeSignal>>,
}

/// A name under which later tasks learn that one has changed something: that of a handler, or of its result.
pub(super) struct ChangeSignal {
    pub(super) name: String,
    /// The number of that task among the outcomes of its host.
    pub(super) outcome: usize,
}

/// Where a host may have left a play or a role.
pub(super) struct EarlyExit {
    pub(super) chance: TaskCertainty,
    pub(super) moment: VariableCheckpoint,
}

impl PlayProgress {
    /// Whether a host still takes part.
    pub(super) fn presence(&self, host: usize) -> TaskCertainty {
        let exits = [&self.left_play, &self.left_role].into_iter().filter_map(|all| all.get(&host));
        match exits.map(|exit| exit.chance).max() {
            // The remaining tasks run all or not at all, so their variables only become unknown afterwards.
            None | Some(TaskCertainty::Perhaps) => TaskCertainty::Always,
            Some(left) => left.opposite(),
        }
    }

    pub(super) fn add_handlers(&mut self, role: &AnsibleRole) {
        if self.with_handlers.iter().all(|known| known.folder != role.folder) {
            role.dependencies.iter().for_each(|other| self.add_handlers(other));
            self.with_handlers.push(role.clone());
        }
    }

    pub(super) fn may_notify(&self, handler: &JinjaValue) -> bool {
        let mut names =
            ["name", "listen"].into_iter().filter_map(|key| handler.get(key)).flat_map(JinjaValue::listed);
        let has_others = |key: &str| key == "block" || key.ends_with("import_tasks");
        let is_meant = |name: &str| self.notified.iter().any(|one| one.ends_with(name) || one.contains("{{"));

        handler.entries().any(|(key, _)| has_others(key.source()))
            || names.any(|name| name.as_str().is_none_or(is_meant))
    }
}
