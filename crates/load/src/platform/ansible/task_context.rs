//! The keywords and variables that a task inherits from the play, roles, includes and blocks around it.

use super::config::AnsibleConfig;
use super::followed;
use super::roles::AnsibleRole;
use super::task::TaskCertainty;
use super::variables::{TaskVariables, VariableLayer};
use kraftlint_reading::jinja::JinjaValue;

/// The keywords and variables that are in effect for a task.
#[derive(Default, Clone)]
pub(super) struct TaskContext {
    pub(super) variables: TaskVariables,
    /// The `when` conditions, all of which must hold.
    pub(super) conditions: Vec<JinjaValue>,
    /// The folders of the enclosing roles, the innermost last.
    pub(super) role_folders: Vec<String>,
    /// The paths of the enclosing task files, the innermost last.
    pub(super) task_files: Vec<String>,
    /// Whether `run_once` is on, or may be.
    pub(super) runs_once: bool,
    /// The value of `delegate_to`.
    pub(super) delegate: Option<JinjaValue>,
    /// Whether `delegate_facts` is on, or may be.
    pub(super) delegates_facts: bool,
    /// Whether `check_mode` is on, so that the task changes nothing on the host.
    pub(super) is_check_mode: bool,
    pub(super) is_handler: bool,
    /// The names in `notify`.
    pub(super) notifies: Vec<JinjaValue>,
    /// The handler that the task is a part of.
    pub(super) handler: Option<JinjaValue>,
    /// Whether `throttle` is set.
    pub(super) is_throttled: bool,
    /// The number that the play has given to the innermost role.
    pub(super) role_number: Option<usize>,
    /// Whether a keyword or option is in effect that kraftlint does not simulate, so that the task may not run.
    pub(super) has_unsupported_keyword: bool,
    /// The number of enclosing plays, roles, includes and blocks, plus the task itself.
    pub(super) depth: usize,
    tags: Vec<JinjaValue>,
}

impl TaskContext {
    /// Returns the cost of cloning the context, in budget steps.
    pub(super) fn steps_to_clone(&self) -> usize {
        let keywords = self.conditions.len() + self.tags.len() + self.notifies.len();
        self.variables.layer_count() + keywords + self.role_folders.len() + self.task_files.len()
    }

    /// Returns the context inside `entry`, which is a task, a block, a play or the entry of a role.
    pub(super) fn within(&self, entry: &JinjaValue) -> TaskContext {
        let mut inner = TaskContext { depth: self.depth + 1, ..self.clone() };
        for (key, value) in entry.entries() {
            match key.raw_text() {
                "vars" => inner.variables.vars.push(VariableLayer::from_value(value)),
                "when" => inner.conditions.extend_from_slice(value.as_list()),
                "tags" => inner.tags.extend_from_slice(value.as_list()),
                "notify" => inner.notifies = value.as_list().to_vec(),
                "run_once" => inner.runs_once = value.truthiness() != Some(false),
                "delegate_to" => inner.delegate = Some(value.clone()),
                "delegate_facts" => inner.delegates_facts = value.truthiness() != Some(false),
                "throttle" => inner.is_throttled = true,
                "check_mode" => inner.is_check_mode = matches!(value, JinjaValue::Bool(true, _)),
                _ => {}
            }
            inner.has_unsupported_keyword |=
                followed::keyword_support(key.raw_text(), value, None) == Some(false);
        }
        inner
    }

    /// Returns the context inside the role in `folder`, with the role's keywords and variables.
    pub(super) fn in_role(&self, role: &AnsibleRole, folder: &str) -> TaskContext {
        let mut inner = self.within(&role.entry);
        let variables = &mut inner.variables;
        // The `vars` in the entry of a role have the precedence of role variables, not that of task variables.
        variables.vars.clone_from(&self.variables.vars);
        let entry_vars = role.entry.get("vars").map(VariableLayer::from_value);

        variables.role_defaults.extend_from_slice(&role.defaults);
        variables.role_vars.extend(role.variables.iter().cloned().chain(entry_vars));
        variables.parameters.push(role.parameters());
        inner.role_folders.push(folder.to_owned());
        inner
    }

    /// Returns whether the task runs, judging only by its tags and its unsupported keywords.
    pub(super) fn certainty_without_conditions(&self, config: &AnsibleConfig) -> TaskCertainty {
        let tags = self.tags.iter().flat_map(JinjaValue::as_list).flat_map(|tags| tags.raw_text().split(','));
        let tags = Vec::from_iter(tags.map(str::trim));
        if tags.iter().any(|tag| tag.contains("{{")) {
            return TaskCertainty::Perhaps;
        }
        // Handlers ignore tags.
        if !self.is_handler && !config.runs_task_with_tags(&tags) {
            return TaskCertainty::Never;
        }
        if self.has_unsupported_keyword { TaskCertainty::Perhaps } else { TaskCertainty::Always }
    }
}
