//! Narrows down the Kafka release of a node by the keys and values that only some releases know.

use super::is_kraft;
use crate::shared::prelude::*;
use kraftlint_knowledge::kafka::accepted_values::{ValueVerdict, accepts};
use kraftlint_knowledge::kafka::catalog::{self, ChangeKind, ConfigScope, ConfigType};
use kraftlint_knowledge::kafka::mention;
use kraftlint_knowledge::kafka::version::{NamedReleases, with_kraft};
use kraftlint_model::{ReleaseEvidence, ReleaseEvidenceKind};

/// The start of the validator for keys whose value is a metadata version, such as `inter.broker.protocol.version`.
const METADATA_VERSION_VALIDATOR: &str = "[0.8.0, ";

/// Keeps only the releases that know the node's keys, and the releases and classes named in their values.
///
/// Each setting that narrows the releases is recorded as evidence. A key that was removed before Kafka 3.0 may override all of them.
pub(super) fn narrow_by_settings(node: &mut Node) {
    let in_kraft_mode = is_kraft(node);
    let mut remaining = node.versions;
    let mut evidence = Vec::new();
    let mut narrow = |setting: &Setting, releases: VersionSet| {
        // A setting that would rule out all remaining releases, or none, is not evidence.
        if releases.intersects(remaining) && !remaining.is_subset_of(releases) {
            remaining = remaining.and(releases);
            evidence.push(setting_evidence(setting, NamedReleases::of(remaining)));
        }
    };
    if in_kraft_mode && let Some(roles) = node.settings.get("process.roles") {
        narrow(roles, with_kraft());
    }

    // A removed key may be a leftover, so the keys that the newest release knows are applied first.
    let newest = VersionSet::all().newest();
    let user_settings = node.settings.iter().filter(|setting| setting.origin != SettingOrigin::Image);
    let mut removed = Vec::new();
    for setting in user_settings {
        let releases = releases_knowing(node, setting, in_kraft_mode);
        if releases.newest() == newest {
            narrow(setting, releases);
        } else {
            removed.push((setting, releases));
        }
    }
    for (setting, releases) in removed {
        narrow(setting, releases);
    }

    // Only a ZooKeeper broker without a known image can be older than 3.0, and only if no setting has ruled out the oldest release.
    let allows_oldest_release = remaining.oldest() == VersionSet::all().oldest();
    let may_be_before_kafka_3 = !in_kraft_mode && allows_oldest_release && node.image.facts.is_unknown();
    if may_be_before_kafka_3
        && let Some(setting) = node.settings.iter().find(|setting| was_removed_before_catalog(setting.key()))
    {
        evidence = vec![setting_evidence(setting, NamedReleases::before_catalog())];
        remaining = NamedReleases::before_catalog().versions;
    }
    node.versions = remaining;
    node.release_evidence.append(&mut evidence);
}

/// Chooses among several releases that scripts name, by the node's most restrictive setting that the newest release still knows.
pub(super) fn narrow_by_new_keys(node: &mut Node) {
    let in_kraft_mode = is_kraft(node);
    let newest = VersionSet::all().newest();
    let mut narrowest: Option<(&Setting, VersionSet)> = None;
    for setting in node.settings.iter() {
        let releases = releases_knowing(node, setting, in_kraft_mode);
        let remaining = releases.and(node.versions);
        if releases.newest() != newest || remaining.is_empty() {
            continue;
        }
        if narrowest.is_none_or(|(_, fewest)| remaining.iter().count() < fewest.iter().count()) {
            narrowest = Some((setting, remaining));
        }
    }

    if let Some((setting, remaining)) = narrowest
        && remaining != node.versions
    {
        node.add_release_evidence(setting_evidence(setting, NamedReleases::of(remaining)));
    }
}

fn setting_evidence(setting: &Setting, named: NamedReleases) -> ReleaseEvidence {
    ReleaseEvidence {
        kind: ReleaseEvidenceKind::Setting,
        text: setting.key().to_owned(),
        span: Some(setting.name.span()),
        named,
    }
}

/// Returns `true` if Kafka once had `key`, but no release in the catalog does.
fn was_removed_before_catalog(key: &str) -> bool {
    let is_in_catalog = catalog::known_in(ConfigScope::Server, key) != 0;
    !is_in_catalog
        && catalog::key_changes(ConfigScope::Server, key)
            .any(|change| change.kind == ChangeKind::Gone && change.key == key)
}

/// Returns the releases that know the key of `setting`, and the release or class that its value names. Returns all releases if the
/// setting is not evidence.
fn releases_knowing(node: &Node, setting: &Setting, in_kraft_mode: bool) -> VersionSet {
    let key = setting.key();
    let value = setting.value.as_str().trim();
    if needs_dynamic_quorum_support(node, key, value) {
        return VersionSet::since((3, 9, 0));
    }
    // The data directory is often in the folder of the release, as in `log.dirs=/opt/kafka_2.13-3.8.0/data`.
    if let Some(mention) = mention::find_releases(value).pop()
        && !mention.named.is_before_catalog
    {
        return mention.named.versions;
    }
    if key.starts_with("config.providers.")
        && let Some(provider) = catalog::class(value)
    {
        return VersionSet::from_bits(provider.releases);
    }

    let all = VersionSet::all();
    let releases = releases_in_catalog(key, value);
    let is_in_some_releases_only = !releases.is_empty() && releases != all;
    if !is_in_some_releases_only || value.is_empty() || catalog::is_extra(key) {
        return all;
    }
    // Confluent Server has some keys before Kafka does.
    let may_be_backported = node.image.facts.accepts_vendor_keys && releases.newest() == all.newest();
    if may_be_backported || (in_kraft_mode && is_zookeeper_leftover(key, value)) { all } else { releases }
}

/// Returns `true` for a setting that only works since Kafka 3.9. Kafka 3.8 has `controller.quorum.bootstrap.servers`, but no quorum that
/// would use it, and its controllers cannot advertise their listeners.
fn needs_dynamic_quorum_support(node: &Node, key: &str, value: &str) -> bool {
    match key {
        "controller.quorum.bootstrap.servers" => !value.is_empty(),
        "advertised.listeners" => advertises_controller_listener(node),
        _ => false,
    }
}

fn advertises_controller_listener(node: &Node) -> bool {
    let (Some((_, names)), Some((_, advertised))) = (node.controller_names(), node.advertised()) else {
        return false;
    };
    is_kraft(node) && names.iter().any(|name| advertised.named(name.as_str()).is_some())
}

/// Returns the releases that define `key`. If `value` is a metadata version or a known class, they must also have that.
fn releases_in_catalog(key: &str, value: &str) -> VersionSet {
    let definitions = catalog::defs(ConfigScope::Server, key);
    if definitions.iter().any(|definition| definition.validator.get().starts_with(METADATA_VERSION_VALIDATOR))
    {
        let accepting =
            definitions.iter().filter(|definition| accepts(definition, value) == ValueVerdict::Yes);
        return VersionSet::from_bits(accepting.fold(0, |bits, definition| bits | definition.releases));
    }

    let mut bits = definitions.iter().fold(0, |bits, definition| bits | definition.releases);
    let takes_class = key.ends_with(".class.name")
        || definitions.iter().any(|definition| definition.ty == ConfigType::Class);
    if takes_class && let Some(class) = catalog::class(value) {
        bits &= class.releases;
    }
    VersionSet::from_bits(bits)
}

/// Returns `true` for a setting of ZooKeeper mode, unless it enables the migration to KRaft mode.
fn is_zookeeper_leftover(key: &str, value: &str) -> bool {
    let enables_migration =
        key == "zookeeper.metadata.migration.enable" && value.eq_ignore_ascii_case("true");
    !enables_migration
        && catalog::key_changes(ConfigScope::Server, key).any(|change| change.kind == ChangeKind::ZooKeeper)
}
