//! A role as a play or a task uses it: its folder, its variables, and the roles that it depends on.

use super::followed;
use super::repository::{AnsibleRepository, MAX_DEPTH, TOO_DEEP};
use super::variables::VariableLayer;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs::mentions_kafka_or_kraft;
use kraftlint_reading::budget::Budget;
use kraftlint_reading::jinja::JinjaValue;

/// The cost of finding a role, in budget steps.
const STEPS_PER_ROLE: usize = 200;

/// One use of a role, with its variables loaded.
#[derive(Clone)]
pub(super) struct AnsibleRole {
    /// The role's folder, or `None` if the role is not in the repository.
    pub(super) folder: Option<String>,
    /// The list entry that names the role, with keywords such as `when` and `vars`.
    pub(super) entry: JinjaValue,
    pub(super) dependencies: Vec<AnsibleRole>,
    /// Whether `allow_duplicates` is on, so that a play may run the role twice.
    pub(super) may_repeat: bool,
    /// The `vars` of the task that includes or imports the role, or `None` if a list of roles names it.
    pub(super) include_vars: Option<JinjaValue>,
    /// The contents of `defaults/`: first those of the dependencies, then the role's own.
    pub(super) defaults: Vec<VariableLayer>,
    /// The contents of `vars/`, in the same order.
    pub(super) variables: Vec<VariableLayer>,
}

impl AnsibleRole {
    /// Returns a key for the role with its parameters, conditions and tags. A play runs roles with the same key only once.
    pub(super) fn identity(&self) -> String {
        let is_part_of_identity =
            |key: &str| matches!(key, "when" | "tags" | "vars") || !followed::is_keyword_of_task(key);
        let entries = self.entry.entries().filter(|(key, _)| is_part_of_identity(key.raw_text()));
        let mut parts =
            Vec::from_iter(entries.map(|(key, value)| format!("{}={}", key.raw_text(), flatten(value))));
        parts.order();
        format!("{:?} {:?} {parts:?}", self.folder, self.include_vars.as_ref().map(flatten))
    }

    /// Returns the role's parameters, which are the keys of its entry that are not keywords.
    pub(super) fn parameters(&self) -> VariableLayer {
        let parameters =
            self.entry.entries().filter(|(key, _)| !followed::is_keyword_of_task(key.raw_text()));
        VariableLayer::Known(JinjaValue::map(parameters.cloned()))
    }
}

/// Converts an unevaluated value to a string. A list of one item gives the same string as that item.
fn flatten(value: &JinjaValue) -> String {
    match (value, value.place()) {
        (JinjaValue::Template(_), _) => value.raw_text().to_owned(),
        (_, Some(place)) => value.to_traced_text(place).as_str().to_owned(),
        (JinjaValue::List(_), _) => Vec::from_iter(value.as_list().iter().map(flatten)).join(","),
        _ => Vec::from_iter(value.entries().flat_map(|(key, value)| [key, value].map(flatten))).join(":"),
    }
}

/// Returns the name in an entry of a list of roles, which is `kafka`, `{role: kafka}` or `{name: kafka}`.
pub(super) fn name_in_entry(entry: &JinjaValue) -> &JinjaValue {
    entry.get("role").or(entry.get("name")).unwrap_or(entry)
}

/// Reads the roles that the playbooks in one folder name.
pub(super) struct RoleReader<'l, 'r, 'a> {
    repository: &'l mut AnsibleRepository<'r, 'a>,
    playbook_folder: &'l str,
    budget: &'l Budget,
}

impl<'l, 'r, 'a> RoleReader<'l, 'r, 'a> {
    pub(super) fn new(
        repository: &'l mut AnsibleRepository<'r, 'a>,
        playbook_folder: &'l str,
        budget: &'l Budget,
    ) -> Self {
        RoleReader { repository, playbook_folder, budget }
    }

    /// Reads the roles in a list such as `roles` or `dependencies`. `depth` counts the roles that depend on them.
    pub(super) fn read_list(&mut self, list: Option<&JinjaValue>, depth: usize) -> Vec<AnsibleRole> {
        let entries = list.into_iter().flat_map(JinjaValue::as_list);
        entries.map(|entry| self.read_role(name_in_entry(entry), entry, depth)).collect()
    }

    /// Reads a role with its dependencies. `entry` may choose other files than `main` with `defaults_from` and `vars_from`.
    pub(super) fn read_role(&mut self, name: &JinjaValue, entry: &JinjaValue, depth: usize) -> AnsibleRole {
        if depth >= MAX_DEPTH {
            self.budget.stop(TOO_DEEP);
        }
        let is_within_budget = self.budget.spend_steps(STEPS_PER_ROLE + self.repository.unpaid_steps.take());
        let name = if is_within_budget { name.as_str() } else { None };
        let mut role = AnsibleRole {
            folder: name.and_then(|name| self.repository.find_role(name, self.playbook_folder)),
            entry: entry.clone(),
            dependencies: Vec::new(),
            may_repeat: false,
            include_vars: None,
            defaults: Vec::new(),
            variables: Vec::new(),
        };
        let Some(folder) = &role.folder else {
            // A missing role for Kafka may define any variable, but one such as `geerlingguy.java` only has its own.
            if name.is_none_or(mentions_kafka_or_kraft) {
                role.defaults.push(VariableLayer::Missing);
            }
            return role;
        };

        if let Some(meta_file) = self.repository.find_by_stem(&path::child(folder, "meta/main")) {
            let meta = self.repository.read_yaml(&meta_file);
            role.may_repeat = meta.get("allow_duplicates").and_then(JinjaValue::truthiness) == Some(true);
            role.dependencies = self.read_list(meta.get("dependencies"), depth + 1);
        }
        for dependency in &role.dependencies {
            role.defaults.extend_from_slice(&dependency.defaults);
            role.variables.extend_from_slice(&dependency.variables);
        }
        role.defaults.extend(self.read_variables(folder, "defaults", entry));
        role.variables.extend(self.read_variables(folder, "vars", entry));

        self.budget.spend_steps(role.defaults.len() + role.variables.len());
        role
    }

    /// Reads the variables in a role's `subfolder`, which is `defaults` or `vars`.
    fn read_variables(
        &mut self,
        role_folder: &str,
        subfolder: &str,
        entry: &JinjaValue,
    ) -> Vec<VariableLayer> {
        // The file is unknown if `vars_from` or `defaults_from` is not a literal string.
        let file = entry.get(&format!("{subfolder}_from")).map_or(Some("main"), JinjaValue::as_str);
        match file {
            Some(file) => {
                self.repository.read_variables_at(&path::join(&path::child(role_folder, subfolder), file))
            }
            None => vec![VariableLayer::Unreadable],
        }
    }
}
