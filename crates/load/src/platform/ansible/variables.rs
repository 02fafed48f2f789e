//! The variables of a run, stored by scope: those of the hosts, of the current play and of a task.
//!
//! Each scope has lists of [`VariableLayer`]s, in which a later layer overrides an earlier one.

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::rc::Rc;

use super::config::AnsibleConfig;
use super::data;
use super::inventory::Inventory;
use super::rehearsal::Rehearsal;
use crate::shared::prelude::*;
use kraftlint_reading::jinja::{JinjaScope, JinjaValue, TracedText};

/// The approximate memory for a variable, without its value.
pub(super) const BYTES_PER_VARIABLE: usize = 128;

/// The variables from one source, such as a file in `group_vars` or the `vars` of a task.
#[derive(Clone)]
pub(super) enum VariableLayer {
    /// A dictionary of variables.
    Known(JinjaValue),
    /// A dictionary that may or may not apply, so that its variables are unknown.
    Uncertain(JinjaValue),
    /// An encrypted file, if it is in the repository. It may define any secret that is otherwise undefined, and replace a placeholder.
    Vault(Option<FileId>),
    /// A file or role that is not in the repository. It may define any variable that is otherwise undefined, and replace a placeholder.
    Missing,
    /// A source that may override any variable.
    Unreadable,
    /// A source that may override any variable whose name matches this pattern, in which a hole matches any text.
    Matching(Rc<str>),
}

impl VariableLayer {
    /// Returns the layer for a value such as that of `vars`.
    pub(super) fn from_value(variables: &JinjaValue) -> VariableLayer {
        let is_dictionary = |item: &JinjaValue| matches!(item, JinjaValue::Map(_));
        match variables {
            JinjaValue::Map(_) | JinjaValue::Null => VariableLayer::Known(variables.clone()),
            // Before 2.18, Ansible also takes a list of dictionaries.
            JinjaValue::List(_) if variables.as_list().iter().all(is_dictionary) => VariableLayer::Known(
                JinjaValue::map(variables.as_list().iter().flat_map(JinjaValue::entries).cloned()),
            ),
            _ => VariableLayer::Unreadable,
        }
    }

    /// Returns the value with which the layer overrides earlier layers, if it does or may do so.
    pub(super) fn get(&self, name: &str) -> Option<JinjaValue> {
        match self {
            VariableLayer::Known(variables) => variables.get(name).cloned(),
            VariableLayer::Uncertain(variables) => variables.get(name).map(|_| JinjaValue::Unknown),
            VariableLayer::Vault(_) | VariableLayer::Missing => None,
            VariableLayer::Unreadable => Some(JinjaValue::Unknown),
            VariableLayer::Matching(pattern) => {
                script::may_expand_to(pattern, name).then_some(JinjaValue::Unknown)
            }
        }
    }

    /// Returns the same layer as one that may or may not apply.
    pub(super) fn to_uncertain(&self) -> VariableLayer {
        match self {
            VariableLayer::Known(variables) => VariableLayer::Uncertain(variables.clone()),
            other => other.clone(),
        }
    }

    /// Returns `true` if the layer may define a variable that no other layer has.
    pub(super) fn may_define(&self, name: &str) -> bool {
        match self {
            VariableLayer::Missing => true,
            VariableLayer::Vault(_) => data::is_secret_name(name),
            _ => false,
        }
    }
}

/// The state that outlasts a play.
pub(super) struct PlaybookState<'i> {
    /// The inventory, which `add_host` and `group_by` may change.
    pub(super) inventory: Cow<'i, Inventory>,
    /// The variables of each host of the inventory, followed by those of `localhost`.
    pub(super) hosts: Vec<HostVariables>,
    /// The value of the variable `groups`.
    pub(super) groups: JinjaValue,
    /// The value of the variable `hostvars`.
    pub(super) hostvars: JinjaValue,
    /// The groups that may have gained hosts during the run. Their names may have holes.
    pub(super) uncertain_groups: BTreeSet<String>,
    /// The names of the variables that the command line sets.
    pub(super) extra_variables: HashSet<String>,
    /// Whether `hash_behaviour = merge` is set.
    pub(super) merges_dictionaries: bool,
    pub(super) rehearsal: Option<Rehearsal>,
}

impl<'i> PlaybookState<'i> {
    /// Returns the state in which no host has variables yet.
    pub(super) fn new(
        inventory: &'i Inventory,
        extra_variables: HashSet<String>,
        config: &AnsibleConfig,
    ) -> Self {
        let names = || inventory.hosts.iter().map(|host| host.name.clone());
        let localhost = inventory.groups.first().map(|all| TracedText::new("localhost", all.name.place()));
        PlaybookState {
            inventory: Cow::Borrowed(inventory),
            hosts: names().chain(localhost).map(HostVariables::new).collect(),
            groups: groups_variable(inventory),
            hostvars: JinjaValue::map(
                names().enumerate().map(|(number, name)| (name.into(), JinjaValue::Host(number))),
            ),
            uncertain_groups: BTreeSet::new(),
            extra_variables,
            merges_dictionaries: config.merges_dictionaries,
            rehearsal: None,
        }
    }
}

/// The variables of one host.
pub(super) struct HostVariables {
    pub(super) name: TracedText,
    /// The variables from the inventory, `group_vars` and `host_vars`.
    pub(super) inventory_vars: Vec<VariableLayer>,
    /// The variables from the `vars_files` of the current play.
    pub(super) vars_files: Vec<VariableLayer>,
    /// The variables from `include_vars`, and from tasks that may set unknown ones.
    pub(super) included_vars: Vec<VariableLayer>,
    /// The variables from `set_fact` and `register`.
    pub(super) facts: HashMap<String, JinjaValue>,
    /// The name and the unevaluated value of a fact, for each time that `set_fact` may have set one.
    pub(super) fact_assignments: Vec<(String, JinjaValue)>,
    /// The uncertain groups that the host may have joined.
    pub(super) possible_groups: BTreeSet<String>,
}

/// The number of included layers and fact assignments that a host had at some point of a run.
#[derive(Clone, Copy)]
pub(super) struct VariableCheckpoint {
    layer_count: usize,
    assignment_count: usize,
}

impl HostVariables {
    fn new(name: TracedText) -> HostVariables {
        HostVariables {
            name,
            inventory_vars: Vec::new(),
            vars_files: Vec::new(),
            included_vars: Vec::new(),
            facts: HashMap::default(),
            fact_assignments: Vec::new(),
            possible_groups: BTreeSet::new(),
        }
    }

    pub(super) fn checkpoint(&self) -> VariableCheckpoint {
        VariableCheckpoint {
            layer_count: self.included_vars.len(),
            assignment_count: self.fact_assignments.len(),
        }
    }

    /// Makes unknown what `include_vars` and `set_fact` have set since `checkpoint`, because those tasks may not have run.
    pub(super) fn make_unknown_since(&mut self, checkpoint: VariableCheckpoint) {
        for layer in self.included_vars.iter_mut().skip(checkpoint.layer_count) {
            *layer = layer.to_uncertain();
        }
        for (name, _) in self.fact_assignments.iter().skip(checkpoint.assignment_count) {
            self.facts.insert(name.clone(), JinjaValue::Unknown);
        }
    }
}

/// The variables that all tasks of the current play see, and the play's current batch of hosts.
#[derive(Default)]
pub(super) struct PlayVariables {
    pub(super) role_defaults: Vec<VariableLayer>,
    /// The play's `vars` and `vars_prompt`.
    pub(super) vars: Vec<VariableLayer>,
    pub(super) role_vars: Vec<VariableLayer>,
    /// The lists of hosts that Ansible provides, such as `ansible_play_hosts`.
    pub(super) host_lists: HashMap<&'static str, JinjaValue>,
    /// The hosts that are being simulated together.
    pub(super) batch: Vec<usize>,
    /// Whether Ansible takes exactly those hosts through each task together, so that `run_once` runs once for all of them.
    pub(super) is_exact_batch: bool,
    /// Whether it is known which host reaches each task first.
    pub(super) is_in_order: bool,
}

impl PlayVariables {
    /// Makes the `defaults` and `vars` of a role visible to all tasks of the play.
    pub(super) fn expose_role(&mut self, defaults: &[VariableLayer], vars: &[VariableLayer]) {
        self.role_defaults.extend_from_slice(defaults);
        self.role_vars.extend_from_slice(vars);
    }
}

/// The scope for the `hosts` key of a play, which sees no variables of hosts.
impl JinjaScope for PlayVariables {
    fn variable(&self, _: Option<usize>, name: &str) -> JinjaValue {
        match self.vars.iter().rev().find_map(|layer| layer.get(name)) {
            Some(value) => value,
            None if matches!(name, "groups" | "hostvars") => JinjaValue::Unknown,
            None => JinjaValue::Undefined,
        }
    }
}

/// The variables of a task, and of the roles, includes and blocks around it.
#[derive(Default, Clone)]
pub(super) struct TaskVariables {
    pub(super) role_defaults: Vec<VariableLayer>,
    pub(super) role_vars: Vec<VariableLayer>,
    /// The `vars` of the task, and of the blocks and imports around it.
    pub(super) vars: Vec<VariableLayer>,
    /// The parameters of roles and includes, and the item of a loop.
    pub(super) parameters: Vec<VariableLayer>,
}

impl TaskVariables {
    pub(super) fn layer_count(&self) -> usize {
        self.role_defaults.len() + self.role_vars.len() + self.vars.len() + self.parameters.len()
    }
}

/// Returns the value of the variable `groups`, which maps the name of each group to the names of its hosts.
pub(super) fn groups_variable(inventory: &Inventory) -> JinjaValue {
    if inventory.is_dynamic {
        return JinjaValue::Unknown;
    }
    if let Some(unlisted) = &inventory.unlisted {
        let names = inventory.groups.iter().map(|group| group.name.as_str());
        let names = distinct(names.chain(unlisted.groups.iter().map(String::as_str)));
        let place = inventory.place;
        return JinjaValue::map(
            names.into_iter().map(|name| (JinjaValue::string(name, place), unknown_hosts(place))),
        );
    }

    let host_name = |host: &usize| Some(inventory.hosts.get(*host)?.name.clone().into());
    let groups = inventory.groups.iter();
    JinjaValue::map(
        groups.map(|group| {
            (group.name.clone().into(), JinjaValue::list(group.hosts.iter().filter_map(host_name)))
        }),
    )
}

/// Returns a list of three unknown host names, the size of a usual quorum. A loop over it shows what a template writes around each name.
pub(super) fn unknown_hosts(place: Span) -> JinjaValue {
    JinjaValue::list([place; 3].map(|place| TracedText::hole(place).into()))
}

/// Returns `true` for a default that is meant to be replaced, such as `changeme`, an empty string or null.
pub(super) fn is_placeholder(value: &JinjaValue) -> bool {
    const PLACEHOLDERS: [&str; 7] =
        ["", "changeme", "change_me", "change-me", "replace_me", "replace-me", "todo"];
    match value {
        JinjaValue::Text(text) => PLACEHOLDERS.iter().any(|word| word.eq_ignore_ascii_case(text.as_str())),
        other => matches!(other, JinjaValue::Null),
    }
}

/// Returns `true` for the name of a gathered fact, or of another variable that Ansible sets when it runs, such as `role_path`.
pub(super) fn is_set_by_ansible(name: &str) -> bool {
    const PREFIXES: [&str; 9] = [
        "ansible_",
        "facter_",
        "ohai_",
        "getent_",
        "inventory_",
        "playbook_",
        "role_",
        "template_",
        "discovered_",
    ];
    // These two come from the inventory.
    if matches!(name, "ansible_host" | "ansible_ssh_host") {
        return false;
    }
    starts_with_any(name, &PREFIXES) || matches!(name, "omit" | "vars" | "environment")
}
