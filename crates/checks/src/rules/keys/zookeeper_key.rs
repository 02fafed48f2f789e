//! KL507: settings for ZooKeeper on a node that does not use it.
//!
//! One finding per node, because the settings are added and removed together. A node without roles on Kafka 4 does not start at all;
//! KL104 and KL603 report that.

use super::finding::{at, shown};
use super::owner::{SettingsOwner, runs_kraft};
use super::releases;
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::catalog::ChangeKind;

/// True for a key that KL507 reports.
pub(super) fn is_one(key: &str) -> bool {
    catalog::key_changes(ConfigScope::Server, key).any(|change| change.kind == ChangeKind::ZooKeeper)
}

pub(super) fn judge(owner: &SettingsOwner<'_>, settings: &[&Setting]) -> Option<Finding> {
    let node = owner.node?;
    if settings.is_empty() || !ignores_zookeeper(node) {
        return None;
    }
    // Where Kafka refuses it, KL234 reports it.
    let refused = |key: &str| {
        key == "control.plane.listener.name" && node.versions.intersects(VersionSet::parse_range("3.1..3.9"))
    };
    let mut found =
        settings.iter().copied().filter(|s| !s.value.as_str().trim().is_empty() && !refused(s.key()));
    let first = found.next()?;
    let others: Vec<&Setting> = found.collect();
    let what = match others.len() {
        0 => format!("{} has no effect", shown(first)),
        n => format!("{} and {} for ZooKeeper have no effect", shown(first), count(n, "more setting")),
    };
    let message = format!("{what}: a node in KRaft mode does not use ZooKeeper");
    let why = catalog::key_changes(ConfigScope::Server, first.key())
        .find(|change| change.kind == ChangeKind::ZooKeeper);
    let why = why.map_or(String::new(), |change| format!("{}. ", releases::capital(change.why)));
    // A migration was asked for, but the node starts an empty cluster.
    let loses_migration = node.versions.is_subset_of(VersionSet::since((4, 0, 0))) && migrates(node);
    let help = if loses_migration {
        "Kafka 4.0 and later cannot migrate from ZooKeeper. Finish the migration with Kafka 3.9, then upgrade.".to_owned()
    } else {
        format!("{why}Remove {}.", if others.is_empty() { "it" } else { "them" })
    };
    let mut finding = at(Code::KL507, first, message).label("not read").help(help);
    if loses_migration {
        finding = finding.severity(Severity::Warning);
    }
    for other in others {
        finding = finding.related(other.name.span(), "not read either").key(other.key());
    }
    Some(finding)
}

/// Does the node certainly run without ZooKeeper?
fn ignores_zookeeper(node: &Node) -> bool {
    let may_migrate = migrates(node) && node.versions.intersects(VersionSet::parse_range("3.4..3.9"));
    runs_kraft(node) && !node.versions.is_empty() && !may_migrate
}

/// True for a node that is, or may be, set to migrate.
fn migrates(node: &Node) -> bool {
    match node.lookup("zookeeper.metadata.migration.enable") {
        SettingLookup::Set(setting) => {
            setting.value.known_str().is_none_or(|v| !v.trim().eq_ignore_ascii_case("false"))
        }
        SettingLookup::Unknown(gap) => gap.is_some(),
        _ => false,
    }
}
