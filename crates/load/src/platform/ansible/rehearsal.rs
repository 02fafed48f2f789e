//! The state of a rehearsal: a playbook is followed once more, as its first run on machines without data.
//!
//! Unknown values get stand-ins there, which show whether two hosts get the same cluster id. A rehearsal
//! assumes more than the files prove, so nothing but those ids is taken from it.

use std::cell::Cell;

use crate::shared::prelude::*;
use kraftlint_reading::jinja::{JinjaValue, StandIn, StandInKind, TracedText};

#[derive(Default)]
pub(super) struct Rehearsal {
    playbook: String,
    draws: Cell<usize>,
    /// The contents of the files that may hold an id, by path and host.
    pub(super) files: HashMap<String, HashMap<usize, JinjaValue>>,
    /// The commands that may have a cluster id, by host.
    pub(super) commands: HashMap<usize, Vec<TracedText>>,
}

impl Rehearsal {
    pub(super) fn of(playbook: &str) -> Rehearsal {
        Rehearsal { playbook: playbook.to_owned(), ..Rehearsal::default() }
    }

    /// A stand-in that was not used before.
    pub(super) fn draw(&self) -> StandIn {
        StandIn::new(StandInKind::Drawn, (&self.playbook, self.draws.replace(self.draws.get() + 1)))
    }

    pub(super) fn file(&self, host: usize, path: &str) -> Option<&JinjaValue> {
        self.files.get(path)?.get(&host)
    }
}

/// The stand-in for a variable that Ansible sets.
pub(super) fn of_ansible(name: &str, host: usize, place: Span) -> Option<JinjaValue> {
    let fact = StandIn::new(StandInKind::Fact, (name, host)).at(place);
    match name {
        "playbook_dir" | "inventory_dir" => Some(StandIn::new(StandInKind::Given, name).at(place)),
        "ansible_hostname" | "ansible_fqdn" | "ansible_nodename" | "ansible_machine_id" => Some(fact),
        "ansible_default_ipv4" => Some(JinjaValue::map([(JinjaValue::string("address", place), fact)])),
        _ => None,
    }
}

/// A path as it is outside a rehearsal.
pub(super) fn with_plain_holes(path: &str) -> String {
    StandIn::all_in(path).fold(path.to_owned(), |path, (one, _)| path.replace(&one.to_string(), ""))
}

/// Does a fact get its `new` value, although the condition of its task is unknown? Such a task supplies what
/// is missing, or draws an id unless one was found on the machine.
pub(super) fn fills_gap(old: &JinjaValue, new: &JinjaValue) -> bool {
    match old {
        JinjaValue::Unknown => StandIn::of(new.source()).is_some(),
        JinjaValue::Undefined | JinjaValue::Null => matches!(new, JinjaValue::Text(_)),
        _ => old.as_str() == Some(""),
    }
}
