//! A role as a play or a task uses it: its folder, its variables, and the roles that it depends on.

use super::followed;
use super::repository::{AnsibleRepository, MAX_DEPTH, TOO_DEEP};
use super::variables::VariableLayer;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs::says_kafka;
use kraftlint_reading::budget::Budget;
use kraftlint_reading::jinja::JinjaValue;

/// It takes about as long to find a role as these steps of a template do.
const STEPS_OF_ROLE: usize = 200;

#[derive(Clone)]
pub(super) struct AnsibleRole {
    /// `None` if it is not here.
    pub(super) folder: Option<String>,
    /// The entry that names it, with `when` and `vars`.
    pub(super) entry: JinjaValue,
    pub(super) dependencies: Vec<AnsibleRole>,
    /// `allow_duplicates`
    pub(super) may_repeat: bool,
    /// A task names it, with these variables.
    pub(super) included_with: Option<JinjaValue>,
    /// Those of its dependencies, then its own.
    pub(super) defaults: Vec<VariableLayer>,
    pub(super) variables: Vec<VariableLayer>,
}

/// Reads roles for a playbook in `home`.
pub(super) struct RoleReader<'l, 'r, 'a> {
    repository: &'l mut AnsibleRepository<'r, 'a>,
    home: &'l str,
    budget: &'l Budget,
}

impl<'l, 'r, 'a> RoleReader<'l, 'r, 'a> {
    pub(super) fn new(
        repository: &'l mut AnsibleRepository<'r, 'a>,
        home: &'l str,
        budget: &'l Budget,
    ) -> Self {
        RoleReader { repository, home, budget }
    }

    /// Those in a list such as `roles`.
    pub(super) fn all(&mut self, entries: Option<&JinjaValue>, depth: usize) -> Vec<AnsibleRole> {
        let entries = entries.into_iter().flat_map(JinjaValue::listed);
        entries
            .map(|entry| self.one(entry.get("role").or(entry.get("name")).unwrap_or(entry), entry, depth))
            .collect()
    }

    /// `entry` may choose other files with `defaults_from` and `vars_from`.
    pub(super) fn one(&mut self, name: &JinjaValue, entry: &JinjaValue, depth: usize) -> AnsibleRole {
        if depth >= MAX_DEPTH {
            self.budget.stop(TOO_DEEP);
        }
        let is_paid = self.budget.spend(STEPS_OF_ROLE + self.repository.steps.take());
        let name = if is_paid { name.as_str() } else { None };
        let folder = name.and_then(|name| self.repository.role(name, self.home));
        let mut role = AnsibleRole {
            folder,
            entry: entry.clone(),
            dependencies: Vec::new(),
            may_repeat: false,
            included_with: None,
            defaults: Vec::new(),
            variables: Vec::new(),
        };
        let Some(folder) = &role.folder else {
            // A role for Java or a firewall has its own variables.
            return AnsibleRole {
                defaults: Vec::from_iter(name.is_none_or(says_kafka).then_some(VariableLayer::Unseen)),
                ..role
            };
        };
        let meta = self
            .repository
            .with_ending(&path::child(folder, "meta/main"))
            .map(|file| self.repository.value(&file));
        role.may_repeat = meta.as_ref().and_then(|meta| meta.get("allow_duplicates")?.truth()) == Some(true);
        role.dependencies = self.all(meta.as_ref().and_then(|meta| meta.get("dependencies")), depth + 1);
        for other in &role.dependencies {
            role.defaults.extend_from_slice(&other.defaults);
            role.variables.extend_from_slice(&other.variables);
        }
        for (part, layers) in [("defaults", &mut role.defaults), ("vars", &mut role.variables)] {
            match entry.get(&format!("{part}_from")).map_or(Some("main"), JinjaValue::as_str) {
                Some(file) => {
                    layers.extend(self.repository.layers(&path::join(&path::child(folder, part), file)))
                }
                None => layers.push(VariableLayer::Unreadable),
            }
        }
        self.budget.spend(role.defaults.len() + role.variables.len());
        role
    }
}

impl AnsibleRole {
    /// A play runs the roles that are the same in this only once.
    pub(super) fn identity(&self) -> String {
        let counts =
            |key: &str| matches!(key, "when" | "tags" | "vars") || !followed::is_keyword_of_task(key);
        let entries = self.entry.entries().filter(|(key, _)| counts(key.source()));
        let mut parts =
            Vec::from_iter(entries.map(|(key, value)| format!("{}={}", key.source(), spelling(value))));
        parts.order();
        format!("{:?} {:?} {parts:?}", self.folder, self.included_with.as_ref().map(spelling))
    }

    /// The keys of its entry that are variables.
    pub(super) fn parameters(&self) -> VariableLayer {
        VariableLayer::Known(JinjaValue::map(
            self.entry.entries().filter(|(key, _)| !followed::is_keyword_of_task(key.source())).cloned(),
        ))
    }
}

/// A value as it is written. A list of one item is the same as that item.
fn spelling(value: &JinjaValue) -> String {
    match (value, value.place()) {
        (JinjaValue::Template(_), _) => value.source().to_owned(),
        (_, Some(place)) => value.text(place).as_str().to_owned(),
        (JinjaValue::List(_), _) => Vec::from_iter(value.listed().iter().map(spelling)).join(","),
        _ => Vec::from_iter(value.entries().flat_map(|(key, value)| [key, value].map(spelling))).join(":"),
    }
}
