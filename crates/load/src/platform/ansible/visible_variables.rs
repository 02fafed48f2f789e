//! Looks up a variable for a task on a host, by Ansible's order of precedence, including the magic variables that Ansible adds.
//!
//! In a *rehearsal*, which simulates the first run to compare cluster ids, some unknown values are replaced with a [`StandIn`] symbol.

use super::data;
use super::rehearsal::{self, Rehearsal};
use super::variables::{
    HostVariables, PlayVariables, PlaybookState, TaskVariables, VariableLayer, is_placeholder,
    is_set_by_ansible, unknown_hosts,
};
use crate::shared::prelude::*;
use kraftlint_reading::budget::Budget;
use kraftlint_reading::jinja::{JinjaScope, JinjaValue, StandIn, StandInKind, TracedText};
use kraftlint_reading::text::HOLE;

/// How many layers or assignments can be searched for one step of the budget.
const LOOKUPS_PER_STEP: usize = 4;

/// All variables that one task sees on one host.
pub(super) struct VisibleVariables<'v> {
    pub(super) state: &'v PlaybookState<'v>,
    pub(super) play: &'v PlayVariables,
    pub(super) task: &'v TaskVariables,
    pub(super) host: usize,
    pub(super) budget: &'v Budget,
}

impl JinjaScope for VisibleVariables<'_> {
    fn variable(&self, hostvars_host: Option<usize>, name: &str) -> JinjaValue {
        let number = hostvars_host.unwrap_or(self.host);
        let Some(host) = self.state.hosts.get(number) else { return JinjaValue::Unknown };
        if let Some(value) = self.magic_variable(number, &host.name, name) {
            return value;
        }
        if self.state.extra_variables.contains(name) {
            let stand_in = self.given(Some(number), name);
            return stand_in.map_or(JinjaValue::Unknown, |stand_in| stand_in.to_value(host.name.place()));
        }

        let layers = match hostvars_host {
            // `hostvars` has no variables of plays, roles or tasks.
            Some(_) => Layers { above_facts: &[], below_facts: &[&host.inventory_vars, &host.included_vars] },
            None => {
                Layers { above_facts: &self.task.parameters, below_facts: &self.layers_below_facts(host) }
            }
        };
        if !self.budget.spend_steps(1 + layers.count() / LOOKUPS_PER_STEP) {
            return JinjaValue::Unknown;
        }
        if let Some(value) = self.defined_value(host, &layers, name) {
            return value;
        }

        match name {
            "ansible_managed" => TracedText::hole(host.name.place()).into(),
            // The address defaults to the variable's old spelling, and then to the name of the host.
            "ansible_host" if hostvars_host.is_none() => match self.variable(None, "ansible_ssh_host") {
                JinjaValue::Undefined => host.name.clone().into(),
                address => address,
            },
            _ if is_set_by_ansible(name) || layers.below().any(|layer| layer.may_define(name)) => {
                self.rehearsal_stand_in(number, name, host.name.place()).unwrap_or(JinjaValue::Unknown)
            }
            _ => JinjaValue::Undefined,
        }
    }

    fn draw(&self) -> Option<StandIn> {
        self.state.rehearsal.as_ref().map(Rehearsal::draw)
    }

    fn given(&self, hostvars_host: Option<usize>, name: &str) -> Option<StandIn> {
        self.state.rehearsal.as_ref()?;
        // Hosts with the same vaults get the same stand-in.
        let vaults = VisibleVariables { host: hostvars_host.unwrap_or(self.host), ..*self }.vaults();
        Some(StandIn::new(StandInKind::Given, (name, vaults)))
    }
}

impl VisibleVariables<'_> {
    /// Returns the value with the highest precedence among the `layers` and the facts of `host`.
    fn defined_value(&self, host: &HostVariables, layers: &Layers<'_>, name: &str) -> Option<JinjaValue> {
        let value_in = |layer: &VariableLayer| layer.get(name);
        let above = layers.above_facts.iter().rev().filter_map(value_in);
        let below = layers.below().rev().filter_map(value_in);
        let mut values = above.chain(host.facts.get(name).cloned()).chain(below);

        let value = values.next()?;
        let is_fact = || host.facts.contains_key(name);
        Some(match &value {
            JinjaValue::Map(_) if self.state.merges_dictionaries => self.merge_dictionaries(value, values),
            // A secret in a variables file is read as one hole. A rehearsal tells such secrets apart by their places.
            JinjaValue::Text(text)
                if self.state.rehearsal.is_some() && !is_fact() && text.as_str().chars().eq([HOLE]) =>
            {
                StandIn::new(StandInKind::Given, text.place()).to_value(text.place())
            }
            // A default such as `changeme` is probably replaced by a source that cannot be read.
            _ if is_placeholder(&value) && !is_fact() && layers.may_replace_placeholder(name) => {
                JinjaValue::Unknown
            }
            _ => value,
        })
    }

    /// Merges a dictionary with the values that it overrides, as `hash_behaviour = merge` does, up to the first that is no dictionary.
    fn merge_dictionaries(
        &self,
        mut merged: JinjaValue,
        overridden: impl Iterator<Item = JinjaValue>,
    ) -> JinjaValue {
        for earlier in
            overridden.take_while(|value| matches!(value, JinjaValue::Map(_) | JinjaValue::Unknown))
        {
            let is_within_budget = self.budget.spend_steps(earlier.size() + merged.size());
            merged = if is_within_budget { earlier.combine(&merged, true) } else { JinjaValue::Unknown };
        }
        merged
    }

    /// Returns the layers that facts override, from the lowest precedence to the highest.
    fn layers_below_facts<'l>(&'l self, host: &'l HostVariables) -> [&'l [VariableLayer]; 9] {
        let (play, task) = (self.play, self.task);
        [
            &play.role_defaults,
            &task.role_defaults,
            &host.inventory_vars,
            &play.vars,
            &host.vars_files,
            &play.role_vars,
            &task.role_vars,
            &task.vars,
            &host.included_vars,
        ]
    }

    /// Returns the unevaluated values that an unknown variable may have. `kraftlint plan` must notice if one of them changes.
    pub(super) fn possible_values(&self, name: &str) -> Vec<JinjaValue> {
        let Some(host) = self.state.hosts.get(self.host) else { return Vec::new() };
        self.budget.spend_steps(host.fact_assignments.len() / LOOKUPS_PER_STEP);
        let assignments = host.fact_assignments.iter().filter(|(fact, _)| fact == name);
        let mut values = Vec::from_iter(assignments.map(|(_, value)| value.clone()));

        for layer in self.layers_below_facts(host).into_iter().flatten().chain(&self.task.parameters).rev() {
            if let VariableLayer::Known(variables) | VariableLayer::Uncertain(variables) = layer
                && let Some(value) = variables.get(name)
            {
                values.push(value.clone());
                if matches!(layer, VariableLayer::Known(_)) {
                    break;
                }
            }
        }
        values
    }

    /// Returns the encrypted files among the variables of the host and of the task's roles.
    pub(super) fn vaults(&self) -> Vec<FileId> {
        let Some(host) = self.state.hosts.get(self.host) else { return Vec::new() };
        let layers = [
            &host.inventory_vars,
            &host.vars_files,
            &host.included_vars,
            &self.task.role_defaults,
            &self.task.role_vars,
        ];
        let vault_file =
            |layer: &VariableLayer| if let VariableLayer::Vault(file) = layer { *file } else { None };
        layers.into_iter().flatten().filter_map(vault_file).collect()
    }

    /// Returns the stand-in for a gathered fact or for a secret in an encrypted file. Returns `None` outside a rehearsal.
    fn rehearsal_stand_in(&self, host: usize, name: &str, place: Span) -> Option<JinjaValue> {
        let secret = self.given(Some(host), name)?;
        if data::is_secret_name(name) {
            Some(secret.to_value(place))
        } else {
            rehearsal::stand_in_for_builtin(name, host, place)
        }
    }

    /// Returns the value of a variable that the user cannot override, such as `inventory_hostname`.
    fn magic_variable(&self, number: usize, host_name: &TracedText, name: &str) -> Option<JinjaValue> {
        let place = host_name.place();
        if let Some(value) = self.variable_of_unlisted_host(name, place) {
            return Some(value);
        }

        let inventory = &self.state.inventory;
        Some(match name {
            "inventory_hostname" => host_name.clone().into(),
            "inventory_hostname_short" if address::is_ip(host_name.as_str()) => JinjaValue::Unknown,
            "inventory_hostname_short" => JinjaValue::string(host_name.as_str().split('.').next()?, place),
            "group_names"
                if inventory.is_dynamic || !self.state.hosts.get(number)?.possible_groups.is_empty() =>
            {
                JinjaValue::Unknown
            }
            "group_names" => {
                JinjaValue::list(inventory.group_names(number).into_iter().map(|group| group.clone().into()))
            }
            "groups" => self.state.groups.clone(),
            "hostvars" => self.state.hostvars.clone(),
            "ansible_check_mode" => JinjaValue::Bool(false, place),
            _ => self.play.host_lists.get(name)?.clone(),
        })
    }

    /// Hides the name, the peers and the node id of a made-up host, which represents all hosts of a play.
    fn variable_of_unlisted_host(&self, name: &str, place: Span) -> Option<JinjaValue> {
        let unlisted = self.state.inventory.unlisted.as_ref()?;
        match name {
            // The hosts in `groups` are already unknown.
            "groups" => None,
            "inventory_hostname"
            | "inventory_hostname_short"
            | "ansible_host"
            | "group_names"
            | "hostvars" => Some(JinjaValue::Unknown),
            _ if self.play.host_lists.contains_key(name) => Some(unknown_hosts(place)),
            _ if unlisted.id_variables.contains(name) => Some(JinjaValue::Unknown),
            _ => None,
        }
    }
}

/// The layers that one lookup searches, each list from the lowest precedence to the highest.
struct Layers<'l> {
    above_facts: &'l [VariableLayer],
    below_facts: &'l [&'l [VariableLayer]],
}

impl Layers<'_> {
    fn count(&self) -> usize {
        self.above_facts.len() + self.below_facts.iter().map(|layers| layers.len()).sum::<usize>()
    }

    fn below(&self) -> impl DoubleEndedIterator<Item = &VariableLayer> {
        self.below_facts.iter().copied().flatten()
    }

    /// Returns `true` if a vault has a higher precedence than the layer that sets `name`, or if a file or a role is missing.
    fn may_replace_placeholder(&self, name: &str) -> bool {
        let by_precedence = self.above_facts.iter().rev().chain(self.below().rev());
        let mut higher = by_precedence.take_while(|layer| layer.get(name).is_none());
        higher.any(|layer| matches!(layer, VariableLayer::Vault(_)))
            || self.below().any(|layer| matches!(layer, VariableLayer::Missing))
    }
}
