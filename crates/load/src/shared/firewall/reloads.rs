//! Which changes are still in effect at the end of one script or playbook.
//!
//! A reload of firewalld activates the permanent rules before it, and drops the runtime rules that were not saved.

use super::changes::{FirewallChange, FirewallEntry, FirewallEntryKind, FirewallStep, FirewalldStore};
use kraftlint_model::network::firewall::{
    FirewallAction, FirewallManager, FirewallRule, IneffectiveRuleReason,
};

/// `is_final`: no reload follows these steps. Otherwise it is unknown whether the last permanent rules take effect.
pub(crate) fn settle(steps: &mut [FirewallStep], is_final: bool) {
    // What the later steps do.
    let (mut loads_permanent, mut drops_runtime, mut reboots) = (false, false, false);

    for step in steps.iter_mut().rev() {
        match &step.change {
            FirewallChange::Reboot => (loads_permanent, drops_runtime, reboots) = (true, true, true),
            FirewallChange::Reload => (loads_permanent, drops_runtime) = (true, true),
            FirewallChange::Start if step.manager == FirewallManager::Firewalld => loads_permanent = true,
            FirewallChange::Save => drops_runtime = false,
            FirewallChange::Disable if reboots => step.change = FirewallChange::Stop,
            FirewallChange::Add(entry) | FirewallChange::Remove(entry) => match entry.store {
                FirewalldStore::Runtime if drops_runtime => deactivate(step),
                FirewalldStore::Permanent if !loads_permanent && is_final => deactivate(step),
                FirewalldStore::Permanent if !loads_permanent => doubt(step),
                _ => {}
            },
            _ => {}
        }
    }
}

fn deactivate(step: &mut FirewallStep) {
    let mut lost = Vec::new();
    if let FirewallChange::Add(FirewallEntry { rules, kind, zone, .. }) = &step.change
        && (*kind >= FirewallEntryKind::First || zone == "trusted")
    {
        let opening = rules.iter().filter(|rule| rule.allows());
        lost.extend(opening.map(|rule| FirewallRule {
            action: FirewallAction::Lost(IneffectiveRuleReason::Inactive),
            ..rule.clone()
        }));
    }
    step.change = FirewallChange::Loose(lost);
}

fn doubt(step: &mut FirewallStep) {
    match &mut step.change {
        FirewallChange::Add(entry) => entry.rules.iter_mut().for_each(|rule| rule.is_certain = false),
        _ => step.is_conditional = true,
    }
}
