//! The state of a rehearsal, in which a playbook is simulated once more as its first run on machines without data.
//!
//! Unknown values get stand-ins there: symbols that show whether two hosts get the same cluster id. A rehearsal assumes more
//! than the files prove, so nothing but those ids is taken from it.

use std::cell::Cell;

use crate::shared::prelude::*;
use kraftlint_reading::jinja::{JinjaValue, StandIn, StandInKind, TracedText};

/// What a rehearsal of one playbook has generated, written and run so far.
#[derive(Default)]
pub(super) struct Rehearsal {
    playbook: String,
    /// The number of random values that have been drawn.
    draw_count: Cell<usize>,
    /// The contents of the files that may hold an id, by path and then by host.
    pub(super) files: HashMap<String, HashMap<usize, JinjaValue>>,
    /// The commands that may have a cluster id, by host.
    pub(super) commands: HashMap<usize, Vec<TracedText>>,
}

impl Rehearsal {
    pub(super) fn new(playbook: &str) -> Rehearsal {
        Rehearsal { playbook: playbook.to_owned(), ..Rehearsal::default() }
    }

    /// Returns the stand-in for a new random value, which differs from all earlier ones.
    pub(super) fn draw(&self) -> StandIn {
        let number = self.draw_count.get();
        self.draw_count.set(number + 1);
        StandIn::new(StandInKind::Drawn, (&self.playbook, number))
    }

    /// Returns the contents of a file that a task has written on `host`.
    pub(super) fn file(&self, host: usize, path: &str) -> Option<&JinjaValue> {
        self.files.get(path)?.get(&host)
    }
}

/// Returns the stand-in for a variable that Ansible sets, if a cluster id or the path of its file may be made from it.
pub(super) fn stand_in_for_builtin(name: &str, host: usize, place: Span) -> Option<JinjaValue> {
    let fact = StandIn::new(StandInKind::Fact, (name, host)).to_value(place);
    match name {
        "playbook_dir" | "inventory_dir" => Some(StandIn::new(StandInKind::Given, name).to_value(place)),
        "ansible_hostname" | "ansible_fqdn" | "ansible_nodename" | "ansible_machine_id" => Some(fact),
        "ansible_default_ipv4" => Some(JinjaValue::map([(JinjaValue::string("address", place), fact)])),
        _ => None,
    }
}

/// Returns a path or a name as it is outside a rehearsal. Each stand-in follows a hole, and only that hole remains.
pub(super) fn without_stand_ins(text: &str) -> String {
    StandIn::find_all(text)
        .fold(text.to_owned(), |text, (stand_in, _)| text.replace(&stand_in.to_string(), ""))
}

/// Returns `true` if a `set_fact` with an unknown condition is assumed to replace the `old` value with the `new` one.
///
/// Such a task usually supplies a missing value, or generates an id unless one was found on the machine.
pub(super) fn supplies_missing_value(old: &JinjaValue, new: &JinjaValue) -> bool {
    match old {
        JinjaValue::Unknown => StandIn::for_whole_text(new.raw_text()).is_some(),
        JinjaValue::Undefined | JinjaValue::Null => matches!(new, JinjaValue::Text(_)),
        _ => old.as_str() == Some(""),
    }
}
