//! What has happened in a play that decides about its later tasks.

use super::roles::Role;
use super::task::Chance;
use super::variables::Moment;
use crate::shared::prelude::*;
use kraftlint_reading::jinja::Value;

#[derive(Default)]
pub(super) struct Progress {
    /// By host.
    pub(super) left_play: HashMap<usize, Exit>,
    pub(super) left_role: HashMap<usize, Exit>,
    /// A number for each role with its parameters.
    pub(super) roles: HashMap<String, usize>,
    /// By that number and the host: whether a task of the role has run.
    pub(super) has_run: HashMap<(usize, usize), Chance>,
    /// Those of the play, and the roles that may have more.
    pub(super) handlers: Option<Value>,
    pub(super) with_handlers: Vec<Role>,
    /// The names in `notify` since the handlers last ran, as they are written.
    pub(super) notified: HashSet<String>,
    /// By host. Only kept for a plan.
    pub(super) signals: HashMap<usize, Vec<Signal>>,
}

/// A name under which later tasks learn that one has changed something: that of a handler, or of its result.
pub(super) struct Signal {
    pub(super) name: String,
    /// The number of that task among the outcomes of its host.
    pub(super) outcome: usize,
}

/// Where a host may have left a play or a role.
pub(super) struct Exit {
    pub(super) chance: Chance,
    pub(super) moment: Moment,
}

impl Progress {
    /// Whether a host still takes part.
    pub(super) fn presence(&self, host: usize) -> Chance {
        let exits = [&self.left_play, &self.left_role].into_iter().filter_map(|all| all.get(&host));
        match exits.map(|exit| exit.chance).max() {
            // The remaining tasks run all or not at all, so their variables only become unknown afterwards.
            None | Some(Chance::Perhaps) => Chance::Always,
            Some(left) => left.opposite(),
        }
    }

    pub(super) fn add_handlers(&mut self, role: &Role) {
        if self.with_handlers.iter().all(|known| known.folder != role.folder) {
            role.dependencies.iter().for_each(|other| self.add_handlers(other));
            self.with_handlers.push(role.clone());
        }
    }

    pub(super) fn may_notify(&self, handler: &Value) -> bool {
        let mut names =
            ["name", "listen"].into_iter().filter_map(|key| handler.get(key)).flat_map(Value::listed);
        let has_others = |key: &str| key == "block" || key.ends_with("import_tasks");
        let is_meant = |name: &str| self.notified.iter().any(|one| one.ends_with(name) || one.contains("{{"));

        handler.entries().any(|(key, _)| has_others(key.source()))
            || names.any(|name| name.as_str().is_none_or(is_meant))
    }
}
