//! The settings for a cluster that has fewer brokers than replicas.

use super::assignments::SettingAssignments;
use crate::base::lookups::numbers::number;
use crate::base::prelude::*;

/// Lowers the keys that are `too_high`, and with them the number of replicas that must be in sync.
pub(crate) fn for_brokers<'m>(node: &'m Node, too_high: &[&str], brokers: u32) -> SettingAssignments<'m> {
    let mut lowered = SettingAssignments::numbers(node, too_high, brokers);

    // Writes would otherwise stop with the first broker, or up to 3.6 never work (KAFKA-15583).
    let in_sync = (i64::from(brokers) - 1).max(1);
    let default_matters = brokers > 1 || node.versions.intersects(VersionSet::before((3, 7, 0)));
    for (factor, minimum) in [
        ("transaction.state.log.replication.factor", "transaction.state.log.min.isr"),
        ("offsets.topic.replication.factor", "min.insync.replicas"),
        ("default.replication.factor", "min.insync.replicas"),
    ] {
        let Some(now) = number(node, minimum) else { continue };
        if too_high.contains(&factor) && now.value > in_sync && (default_matters || now.setting.is_some()) {
            lowered.set(minimum, in_sync.to_string());
        }
    }
    lowered
}
