//! Decides which firewall changes are still in effect at the end of a script or playbook.
//!
//! A reload of firewalld activates the permanent rules added before it, and drops the runtime rules that were not saved.

use super::changes::{FirewallChange, FirewallEntry, FirewallStep, FirewalldStore};
use kraftlint_model::network::firewall::{
    FirewallAction, FirewallManager, FirewallRule, IneffectiveRuleReason,
};

/// Rewrites the `steps` that a later reload or reboot undoes, or that need a reload which does not follow.
///
/// `is_final` means that no reload follows these steps. Otherwise, it is unknown whether the last permanent rules take effect.
pub(crate) fn apply_reloads(steps: &mut [FirewallStep], is_final: bool) {
    let mut later = LaterSteps::default();
    for step in steps.iter_mut().rev() {
        match &step.change {
            FirewallChange::Reboot => {
                later = LaterSteps { load_permanent: true, drop_runtime: true, reboot: true }
            }
            FirewallChange::Reload => {
                later.load_permanent = true;
                later.drop_runtime = true;
            }
            FirewallChange::Start if step.manager == FirewallManager::Firewalld => {
                later.load_permanent = true
            }
            FirewallChange::Save => later.drop_runtime = false,
            // A disabled firewall keeps running until the next reboot.
            FirewallChange::Disable if later.reboot => step.change = FirewallChange::Stop,
            FirewallChange::Add(entry) | FirewallChange::Remove(entry) => match entry.store {
                FirewalldStore::Runtime if later.drop_runtime => deactivate(step),
                FirewalldStore::Permanent if !later.load_permanent && is_final => deactivate(step),
                FirewalldStore::Permanent if !later.load_permanent => mark_uncertain(step),
                _ => {}
            },
            _ => {}
        }
    }
}

/// What the steps after the current one do.
#[derive(Default)]
struct LaterSteps {
    /// They activate firewalld's permanent rules.
    load_permanent: bool,
    /// They drop firewalld's runtime rules without saving them first.
    drop_runtime: bool,
    reboot: bool,
}

/// Cancels a step. The ports that it was meant to open are kept as ineffective rules, to explain why they are closed.
fn deactivate(step: &mut FirewallStep) {
    let mut ineffective_rules = Vec::new();
    // Assigning a source or an interface to a zone only opens ports by itself if the zone is `trusted`.
    if let FirewallChange::Add(FirewallEntry { rules, kind, zone, .. }) = &step.change
        && (!kind.is_zone_binding() || zone == "trusted")
    {
        let opening = rules.iter().filter(|rule| rule.allows());
        ineffective_rules.extend(opening.map(|rule| FirewallRule {
            action: FirewallAction::Ineffective(IneffectiveRuleReason::Inactive),
            ..rule.clone()
        }));
    }
    step.change = FirewallChange::AddUntracked(ineffective_rules);
}

/// Makes the rules that `step` adds uncertain. A removal is treated as a step that may not run instead.
fn mark_uncertain(step: &mut FirewallStep) {
    match &mut step.change {
        FirewallChange::Add(entry) => entry.rules.iter_mut().for_each(|rule| rule.is_certain = false),
        _ => step.is_conditional = true,
    }
}
