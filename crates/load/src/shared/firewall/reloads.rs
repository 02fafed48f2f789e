//! Which changes are still in effect at the end of one script or playbook.
//!
//! A reload of firewalld activates the permanent rules before it, and drops the runtime rules that were not saved.

use super::changes::{Change, Entry, Kind, Step, Store};
use kraftlint_model::network::firewall::{Action, Loss, Manager, Rule};

/// `is_final`: no reload follows these steps. Otherwise it is unknown whether the last permanent rules take effect.
pub(crate) fn settle(steps: &mut [Step], is_final: bool) {
    // What the later steps do.
    let (mut loads_permanent, mut drops_runtime, mut reboots) = (false, false, false);

    for step in steps.iter_mut().rev() {
        match &step.change {
            Change::Reboot => (loads_permanent, drops_runtime, reboots) = (true, true, true),
            Change::Reload => (loads_permanent, drops_runtime) = (true, true),
            Change::Start if step.manager == Manager::Firewalld => loads_permanent = true,
            Change::Save => drops_runtime = false,
            Change::Disable if reboots => step.change = Change::Stop,
            Change::Add(entry) | Change::Remove(entry) => match entry.store {
                Store::Runtime if drops_runtime => deactivate(step),
                Store::Permanent if !loads_permanent && is_final => deactivate(step),
                Store::Permanent if !loads_permanent => doubt(step),
                _ => {}
            },
            _ => {}
        }
    }
}

fn deactivate(step: &mut Step) {
    let mut lost = Vec::new();
    if let Change::Add(Entry { rules, kind, zone, .. }) = &step.change
        && (*kind >= Kind::First || zone == "trusted")
    {
        let opening = rules.iter().filter(|rule| rule.allows());
        lost.extend(opening.map(|rule| Rule { action: Action::Lost(Loss::Inactive), ..rule.clone() }));
    }
    step.change = Change::Loose(lost);
}

fn doubt(step: &mut Step) {
    match &mut step.change {
        Change::Add(entry) => entry.rules.iter_mut().for_each(|rule| rule.is_certain = false),
        _ => step.is_conditional = true,
    }
}
