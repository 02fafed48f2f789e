//! KL501–KL504, KL506, KL507, KL509, KL510: keys that this Kafka does not know, no longer knows or does not know yet, keys in
//! the wrong place, and references that Kafka does not resolve.
//!
//! One walk over all settings, because the checks share the look-up. Keys of plugins and settings of the image are not reported.

use super::owner::SettingsOwner;
use super::{config_provider, listener_prefix, misplaced_key, releases, unknown_key, zookeeper_key};
use crate::base::prelude::*;

pub(super) fn of_node(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    let owner = SettingsOwner {
        what: "server",
        scopes: &[ConfigScope::Server],
        // Before 3.0, Kafka still reads the keys that 3.0 removed.
        versions: if node.is_before_3_0() { VersionSet::NONE } else { node.versions },
        node: Some(node),
        settings: &node.settings,
        is_incomplete: node.settings_gap.is_some() || !node.is_image_known,
        is_told: node.is_release_stated(),
    };
    walk(&owner, out);
}

/// What a client's keys mean does not depend on its cluster, so these findings name none.
pub(super) fn of_clients(cx: &WholeRun<'_>, out: &mut Sink) {
    for client in &cx.model.clients {
        let (what, scopes): (_, &[ConfigScope]) = match client.kind {
            ClientKind::Producer => ("producer", &[ConfigScope::Producer]),
            ClientKind::Consumer => ("consumer", &[ConfigScope::Consumer]),
            // A file for command-line tools serves every kind of client.
            ClientKind::Admin => {
                ("client", &[ConfigScope::Admin, ConfigScope::Producer, ConfigScope::Consumer])
            }
            ClientKind::Service => continue,
        };
        let (settings, versions) = (&client.settings, VersionSet::all());
        let is_incomplete = client.settings_gap.is_some();
        walk(
            &SettingsOwner { what, scopes, versions, node: None, settings, is_incomplete, is_told: false },
            out,
        );
    }
}

fn walk(owner: &SettingsOwner<'_>, out: &mut Sink) {
    let mut for_zookeeper = Vec::new();
    for setting in owner.settings.iter() {
        out.extend(config_provider::judge(owner, setting));
        let key = setting.key();
        if key.is_empty() || key.has_hole() || setting.origin == SettingOrigin::Image {
            continue;
        }
        let is_server = owner.node.is_some();
        if is_server && is_unchanged(key, owner.versions) {
            continue;
        }
        if is_server && zookeeper_key::is_one(key) {
            for_zookeeper.push(setting);
            continue;
        }
        let known = owner.scopes.iter().fold(0, |all, scope| all | catalog::known_in(*scope, key));
        if known != 0 {
            out.extend(releases::judge(owner, setting, VersionSet::from_bits(known)));
            continue;
        }
        if is_server {
            let finding = listener_prefix::judge(owner, setting);
            if finding.is_some() || releases::is_ancient(key) {
                out.extend(finding.or_else(|| releases::judge_ancient(owner, setting)));
                continue;
            }
        }
        let special = catalog::is_extra(key) || catalog::strip_listener_prefix(key).is_some();
        if special && !key.chars().any(|c| c.is_ascii_uppercase()) {
            continue;
        }
        let finding = misplaced_key::judge(owner, setting).or_else(|| unknown_key::judge(owner, setting));
        out.extend(finding);
    }
    out.extend(zookeeper_key::judge(owner, &for_zookeeper));
}

/// True for a key of servers that all these releases know, and that nothing has happened to, like nearly all in a file.
fn is_unchanged(key: &str, versions: VersionSet) -> bool {
    catalog::unchanged_in(key).is_some_and(|releases| versions.is_subset_of(VersionSet::from_bits(releases)))
}
