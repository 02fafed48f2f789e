//! Which value a variable has for a task on a host: Ansible's order of precedence, and the variables that it adds itself.

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::rc::Rc;

use super::data;
use super::inventory::Inventory;
use super::rehearsal::{self, Rehearsal};
use crate::shared::prelude::*;
use kraftlint_reading::budget::Budget;
use kraftlint_reading::jinja::{JinjaScope, JinjaValue, StandIn, StandInKind, TracedText};
use kraftlint_reading::text::HOLE;

/// About the memory of a variable without its value.
pub(super) const BYTES_OF_VARIABLE: usize = 128;

/// Variables from one place.
#[derive(Clone)]
pub(super) enum VariableLayer {
    /// A dictionary.
    Known(JinjaValue),
    /// One that may not count.
    Doubted(JinjaValue),
    /// It may set any secret that nothing else sets, and replace a placeholder. Its file may not be here.
    Vault(Option<FileId>),
    /// A file or a role that is not here. The same goes for it, with any variable.
    Unseen,
    /// It may set any variable.
    Unreadable,
    /// It may set any variable whose name fits this one, which has holes.
    Fitting(Rc<str>),
}

/// What stays the same from play to play, or only grows.
pub(super) struct PlaybookState<'i> {
    pub(super) inventory: Cow<'i, Inventory>,
    /// Those of the inventory, then `localhost`.
    pub(super) hosts: Vec<HostVariables>,
    /// The variables `groups` and `hostvars`.
    pub(super) groups: JinjaValue,
    pub(super) hostvars: JinjaValue,
    /// The groups that may have gained hosts during the run. Their names may have holes.
    pub(super) open_groups: BTreeSet<String>,
    /// The variables that the command line sets.
    pub(super) from_outside: HashSet<String>,
    /// `hash_behaviour = merge`
    pub(super) merges: bool,
    pub(super) rehearsal: Option<Rehearsal>,
}

/// In all lists of layers, a later one counts more.
pub(super) struct HostVariables {
    pub(super) name: TracedText,
    /// From the inventory, `group_vars` and `host_vars`.
    pub(super) written: Vec<VariableLayer>,
    /// From `vars_files` of the current play.
    pub(super) of_play: Vec<VariableLayer>,
    /// From `include_vars`.
    pub(super) included: Vec<VariableLayer>,
    /// From `set_fact` and `register`.
    pub(super) facts: HashMap<String, JinjaValue>,
    /// The name and the written value of a fact, each time that `set_fact` may set one.
    pub(super) assigned: Vec<(String, JinjaValue)>,
    /// The open groups that it may be in.
    pub(super) may_join: BTreeSet<String>,
}

/// How much the tasks have set for a host at some time.
#[derive(Clone, Copy)]
pub(super) struct VariableCheckpoint {
    included: usize,
    assigned: usize,
}

impl HostVariables {
    pub(super) fn now(&self) -> VariableCheckpoint {
        VariableCheckpoint { included: self.included.len(), assigned: self.assigned.len() }
    }

    /// The tasks since then may not have run.
    pub(super) fn doubt_since(&mut self, moment: VariableCheckpoint) {
        for layer in self.included.iter_mut().skip(moment.included) {
            *layer = layer.doubted();
        }
        for (name, _) in self.assigned.iter().skip(moment.assigned) {
            self.facts.insert(name.clone(), JinjaValue::Unknown);
        }
    }
}

/// The variables of a play, and those that its roles share with all of its tasks.
#[derive(Default)]
pub(super) struct PlayVariables {
    pub(super) defaults: Vec<VariableLayer>,
    pub(super) own: Vec<VariableLayer>,
    pub(super) of_roles: Vec<VariableLayer>,
    /// `ansible_play_hosts` and its kin.
    pub(super) special: HashMap<&'static str, JinjaValue>,
    /// `run_once` is known to run once for all hosts that are being followed.
    pub(super) is_exact_batch: bool,
    /// Those hosts.
    pub(super) batch: Vec<usize>,
    /// It is known which of them comes first to each task.
    pub(super) is_in_order: bool,
}

/// The variables of a task, and of the roles, includes and blocks around it.
#[derive(Default, Clone)]
pub(super) struct TaskVariables {
    pub(super) defaults: Vec<VariableLayer>,
    pub(super) of_role: Vec<VariableLayer>,
    pub(super) own: Vec<VariableLayer>,
    /// The parameters of roles and includes, and the item of a loop.
    pub(super) parameters: Vec<VariableLayer>,
}

/// All that one task sees on one host.
pub(super) struct VisibleVariables<'v> {
    pub(super) world: &'v PlaybookState<'v>,
    pub(super) play: &'v PlayVariables,
    pub(super) task: &'v TaskVariables,
    pub(super) host: usize,
    pub(super) budget: &'v Budget,
}

impl TaskVariables {
    pub(super) fn layers(&self) -> usize {
        self.defaults.len() + self.of_role.len() + self.own.len() + self.parameters.len()
    }
}

impl VariableLayer {
    fn get(&self, name: &str) -> Option<JinjaValue> {
        match self {
            VariableLayer::Known(variables) => variables.get(name).cloned(),
            VariableLayer::Doubted(variables) => variables.get(name).map(|_| JinjaValue::Unknown),
            VariableLayer::Vault(_) | VariableLayer::Unseen => None,
            VariableLayer::Unreadable => Some(JinjaValue::Unknown),
            VariableLayer::Fitting(pattern) => script::fits(pattern, name).then_some(JinjaValue::Unknown),
        }
    }

    /// The same variables if they may not be set.
    pub(super) fn doubted(&self) -> VariableLayer {
        match self {
            VariableLayer::Known(all) => VariableLayer::Doubted(all.clone()),
            other => other.clone(),
        }
    }

    fn may_add(&self, name: &str) -> bool {
        matches!(self, VariableLayer::Unseen)
            || (matches!(self, VariableLayer::Vault(_)) && data::is_secret(name))
    }
}

/// For `hosts` of a play, which sees no variables of hosts.
impl JinjaScope for PlayVariables {
    fn variable(&self, _: Option<usize>, name: &str) -> JinjaValue {
        let other =
            if matches!(name, "groups" | "hostvars") { JinjaValue::Unknown } else { JinjaValue::Undefined };
        self.own.iter().rev().find_map(|layer| layer.get(name)).unwrap_or(other)
    }
}

/// The variable `groups`.
pub(super) fn groups(inventory: &Inventory) -> JinjaValue {
    if inventory.is_open {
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
    let name = |host: &usize| Some(inventory.hosts.get(*host)?.name.clone().into());
    let groups = inventory.groups.iter();
    JinjaValue::map(
        groups
            .map(|group| (group.name.clone().into(), JinjaValue::list(group.hosts.iter().filter_map(name)))),
    )
}

/// As many as the usual quorum has. A loop over them shows what it writes around each name.
fn unknown_hosts(place: Span) -> JinjaValue {
    JinjaValue::list([place; 3].map(|place| TracedText::hole(place).into()))
}

impl JinjaScope for VisibleVariables<'_> {
    fn draw(&self) -> Option<StandIn> {
        self.world.rehearsal.as_ref().map(Rehearsal::draw)
    }

    fn given(&self, of: Option<usize>, name: &str) -> Option<StandIn> {
        self.world.rehearsal.as_ref()?;
        let vaults = VisibleVariables { host: of.unwrap_or(self.host), ..*self }.vaults();
        Some(StandIn::new(StandInKind::Given, (name, vaults)))
    }

    fn variable(&self, of: Option<usize>, name: &str) -> JinjaValue {
        let number = of.unwrap_or(self.host);
        let Some(host) = self.world.hosts.get(number) else { return JinjaValue::Unknown };
        if let Some(special) = self.special(number, &host.name, name) {
            return special;
        }
        if self.world.from_outside.contains(name) {
            let given = self.given(Some(number), name);
            return given.map_or(JinjaValue::Unknown, |given| given.at(host.name.place()));
        }
        let fact = host.facts.get(name).cloned();
        let (above, below): (&[VariableLayer], &[&[VariableLayer]]) = match of {
            Some(_) => (&[], &[&host.written, &host.included]),
            None => (&self.task.parameters, &self.below_facts(host)),
        };
        let layers = above.len() + below.iter().map(|layers| layers.len()).sum::<usize>();
        if !self.budget.spend(1 + layers / 4) {
            return JinjaValue::Unknown;
        }
        let below = || below.iter().copied().flatten();
        let set = |layer: &VariableLayer| layer.get(name);
        let mut values = above.iter().rev().filter_map(set).chain(fact).chain(below().rev().filter_map(set));
        match values.next() {
            Some(last @ JinjaValue::Map(_)) if self.world.merges => {
                let earlier =
                    values.take_while(|value| matches!(value, JinjaValue::Map(_) | JinjaValue::Unknown));
                earlier.fold(last, |later, earlier| match self.budget.spend(earlier.size() + later.size()) {
                    true => earlier.combine(&later, true),
                    false => JinjaValue::Unknown,
                })
            }
            // A secret in a file of variables.
            Some(JinjaValue::Text(text))
                if self.world.rehearsal.is_some()
                    && !host.facts.contains_key(name)
                    && text.as_str().chars().eq([HOLE]) =>
            {
                StandIn::new(StandInKind::Given, text.place()).at(text.place())
            }
            Some(value) if is_placeholder(&value) && !host.facts.contains_key(name) => {
                let mut later =
                    above.iter().rev().chain(below().rev()).take_while(|layer| set(layer).is_none());
                let may_replace = later.any(|layer| matches!(layer, VariableLayer::Vault(_)))
                    || below().any(|layer| matches!(layer, VariableLayer::Unseen));
                if may_replace { JinjaValue::Unknown } else { value }
            }
            Some(value) => value,
            None if name == "ansible_managed" => TracedText::hole(host.name.place()).into(),
            None if name == "ansible_host" && of.is_none() => match self.variable(None, "ansible_ssh_host") {
                JinjaValue::Undefined => host.name.clone().into(),
                other => other,
            },
            None if is_set_by_ansible(name) || below().any(|layer| layer.may_add(name)) => {
                self.stand_in(number, name, host.name.place()).unwrap_or(JinjaValue::Unknown)
            }
            None => JinjaValue::Undefined,
        }
    }
}

impl VisibleVariables<'_> {
    fn below_facts<'l>(&'l self, host: &'l HostVariables) -> [&'l [VariableLayer]; 9] {
        let (play, task) = (self.play, self.task);
        [
            &play.defaults,
            &task.defaults,
            &host.written,
            &play.own,
            &host.of_play,
            &play.of_roles,
            &task.of_role,
            &task.own,
            &host.included,
        ]
    }

    /// The written values that an unknown variable may have. A plan must notice if one of them changes.
    pub(super) fn candidates(&self, name: &str) -> Vec<JinjaValue> {
        let Some(host) = self.world.hosts.get(self.host) else { return Vec::new() };
        self.budget.spend(host.assigned.len() / 4);
        let facts = host.assigned.iter().filter(|(own, _)| own == name);
        let mut found = Vec::from_iter(facts.map(|(_, written)| written.clone()));

        for layer in self.below_facts(host).into_iter().flatten().chain(&self.task.parameters).rev() {
            if let VariableLayer::Known(all) | VariableLayer::Doubted(all) = layer
                && let Some(value) = all.get(name)
            {
                found.push(value.clone());
                if matches!(layer, VariableLayer::Known(_)) {
                    break;
                }
            }
        }
        found
    }

    /// What a rehearsal has for a fact, or for a secret in an encrypted file.
    fn stand_in(&self, host: usize, name: &str, place: Span) -> Option<JinjaValue> {
        let given = self.given(Some(host), name)?;
        if data::is_secret(name) { Some(given.at(place)) } else { rehearsal::of_ansible(name, host, place) }
    }

    /// The encrypted files among them.
    pub(super) fn vaults(&self) -> Vec<FileId> {
        let Some(host) = self.world.hosts.get(self.host) else { return Vec::new() };
        let layers = [&host.written, &host.of_play, &host.included, &self.task.defaults, &self.task.of_role];
        layers
            .into_iter()
            .flatten()
            .filter_map(|layer| if let VariableLayer::Vault(file) = layer { *file } else { None })
            .collect()
    }

    /// The variables that nobody can set.
    fn special(&self, number: usize, host: &TracedText, name: &str) -> Option<JinjaValue> {
        if let Some(unlisted) = &self.world.inventory.unlisted {
            match name {
                "groups" => {}
                "inventory_hostname"
                | "inventory_hostname_short"
                | "ansible_host"
                | "group_names"
                | "hostvars" => return Some(JinjaValue::Unknown),
                _ if self.play.special.contains_key(name) => return Some(unknown_hosts(host.place())),
                _ if unlisted.id_variables.contains(name) => return Some(JinjaValue::Unknown),
                _ => {}
            }
        }
        Some(match name {
            "inventory_hostname" => host.clone().into(),
            "inventory_hostname_short" if address::is_ip(host.as_str()) => JinjaValue::Unknown,
            "inventory_hostname_short" => JinjaValue::string(host.as_str().split('.').next()?, host.place()),
            "group_names"
                if self.world.inventory.is_open || !self.world.hosts.get(number)?.may_join.is_empty() =>
            {
                JinjaValue::Unknown
            }
            "group_names" => JinjaValue::list(
                self.world.inventory.group_names(number).into_iter().map(|name| name.clone().into()),
            ),
            "groups" => self.world.groups.clone(),
            "hostvars" => self.world.hostvars.clone(),
            "ansible_check_mode" => JinjaValue::Bool(false, host.place()),
            _ => self.play.special.get(name)?.clone(),
        })
    }
}

/// Is it a default that is meant to be replaced?
pub(super) fn is_placeholder(value: &JinjaValue) -> bool {
    const WORDS: [&str; 7] = ["", "changeme", "change_me", "change-me", "replace_me", "replace-me", "todo"];
    match value {
        JinjaValue::Text(text) => WORDS.iter().any(|word| word.eq_ignore_ascii_case(text.as_str())),
        other => matches!(other, JinjaValue::Null),
    }
}

/// Facts, and the paths and names that only a run knows.
pub(super) fn is_set_by_ansible(name: &str) -> bool {
    const STARTS: [&str; 9] = [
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
    (starts_with_any(name, &STARTS) || matches!(name, "omit" | "vars" | "environment"))
        && !matches!(name, "ansible_host" | "ansible_ssh_host")
}
