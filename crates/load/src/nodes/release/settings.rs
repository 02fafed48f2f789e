//! Evidence for the release from keys, values and the options of `kafka-storage format`, because not every
//! release knows them.

use super::is_kraft;
use crate::shared::prelude::*;
use kraftlint_knowledge::kafka::accepted_values::{ValueVerdict, accepts};
use kraftlint_knowledge::kafka::catalog::{self, ChangeKind, ConfigScope, ConfigType};
use kraftlint_knowledge::kafka::mention;
use kraftlint_knowledge::kafka::storage_tool::{
    self, FormatErrorKind, StorageToolInput, StorageToolSetting as Answer,
};
use kraftlint_knowledge::kafka::version::{NamedReleases, with_kraft};
use kraftlint_knowledge::script::FormatCall;
use kraftlint_model::{ReleaseEvidence, ReleaseEvidenceKind};

/// Keeps only the releases that know the node's keys, and the releases and classes named in their values.
pub(super) fn narrow(node: &mut Node) {
    let kraft = is_kraft(node);
    let mut found: Vec<ReleaseEvidence> = Vec::new();
    let mut left = node.versions;
    let mut keep = |setting: &Setting, known: VersionSet| {
        if known.meets(left) && !left.within(known) {
            left = left.and(known);
            found.push(of_key(setting, NamedReleases::of(left)));
        }
    };
    if kraft && let Some(roles) = node.settings.get("process.roles") {
        keep(roles, with_kraft());
    }

    let newest = VersionSet::all().newest();
    let known: Vec<(&Setting, VersionSet)> = node
        .settings
        .iter()
        .filter(|s| s.origin != SettingOrigin::Image)
        .map(|s| (s, knowing(node, s, kraft)))
        .collect();
    // An old key may be a leftover, but a new one cannot be older than its release.
    for is_new in [true, false] {
        for (setting, known) in known.iter().filter(|(_, known)| (known.newest() == newest) == is_new) {
            keep(setting, *known);
        }
    }

    let is_old = |s: &&Setting| {
        let gone = |change: &catalog::KeyChange| change.kind == ChangeKind::Gone && change.key == s.key();
        catalog::known_in(ConfigScope::Server, s.key()) == 0
            && catalog::key_changes(ConfigScope::Server, s.key()).any(gone)
    };
    let may_be_early = !kraft && left.oldest() == VersionSet::all().oldest() && node.image.facts.is_unknown();
    if may_be_early && let Some(setting) = node.settings.iter().find(is_old) {
        found = vec![of_key(setting, NamedReleases::early())];
        left = NamedReleases::early().versions;
    }
    node.versions = left;
    node.evidence.append(&mut found);
}

/// If scripts name several releases, keeps those that know the node's new keys.
pub(super) fn choose(node: &mut Node) {
    let (kraft, newest) = (is_kraft(node), VersionSet::all().newest());
    let new = node
        .settings
        .iter()
        .map(|s| (s, knowing(node, s, kraft)))
        .filter(|(_, known)| known.newest() == newest);
    let left =
        new.map(|(setting, known)| (setting, known.and(node.versions))).filter(|(_, left)| !left.is_empty());
    let Some((setting, left)) =
        left.min_by_key(|(_, left)| left.iter().count()).filter(|(_, left)| *left != node.versions)
    else {
        return;
    };
    node.conclude(of_key(setting, NamedReleases::of(left)));
}

fn of_key(setting: &Setting, named: NamedReleases) -> ReleaseEvidence {
    ReleaseEvidence {
        witness: ReleaseEvidenceKind::Setting,
        words: setting.key().to_owned(),
        span: Some(setting.name.span()),
        named,
    }
}

fn advertises_controllers(node: &Node) -> bool {
    let (Some((_, names)), Some((_, advertised))) = (node.controller_names(), node.advertised()) else {
        return false;
    };
    is_kraft(node) && names.iter().any(|name| advertised.named(name.as_str()).is_some())
}

/// The releases that know a key and the release or class that it names. All releases if that is no evidence.
fn knowing(node: &Node, setting: &Setting, kraft: bool) -> VersionSet {
    let key = setting.key();
    let all = VersionSet::all();
    let value = setting.value.as_str().trim();
    // 3.8 already has the key, but no quorum that would use it. Before that, controllers could not advertise
    // their listeners either.
    if key == "controller.quorum.bootstrap.servers" && !value.is_empty()
        || key == "advertised.listeners" && advertises_controllers(node)
    {
        return VersionSet::since((3, 9, 0));
    }
    // The data directory is often in the folder of the release.
    if let Some(mention) = mention::releases(value).pop().filter(|m| !m.named.early) {
        return mention.named.versions;
    }
    if let Some(provider) = key.starts_with("config.providers.").then(|| catalog::class(value)).flatten() {
        return VersionSet::from_bits(provider.releases);
    }
    let defs = catalog::defs(ConfigScope::Server, key);
    let mut known = defs.iter().fold(0, |all, def| all | def.releases);
    if defs.iter().any(|def| def.validator.get().starts_with("[0.8.0, ")) {
        let taking = defs.iter().filter(|def| accepts(def, value) == ValueVerdict::Yes);
        known = taking.fold(0, |all, def| all | def.releases);
    } else if (key.ends_with(".class.name") || defs.iter().any(|def| def.ty == ConfigType::Class))
        && let Some(class) = catalog::class(value)
    {
        known &= class.releases;
    }
    let known = VersionSet::from_bits(known);
    if known.is_empty() || known == all || value.is_empty() || catalog::is_extra(key) {
        return all;
    }
    // Confluent Server has some keys before Kafka does.
    let ahead = node.image.facts.has_own_keys && known.newest() == all.newest();
    let migrates = key == "zookeeper.metadata.migration.enable" && value.eq_ignore_ascii_case("true");
    let is_zookeepers =
        || catalog::key_changes(ConfigScope::Server, key).any(|f| f.kind == ChangeKind::ZooKeeper);
    if ahead || kraft && !migrates && is_zookeepers() { all } else { known }
}

/// An option or a value of `kafka-storage format` that only some releases accept.
pub(super) fn of_format(format: &FormatCall, versions: VersionSet) -> Option<ReleaseEvidence> {
    let server = StorageToolInput {
        roles: None,
        id: None,
        has_voters: None,
        setting: &|_| Answer::Unknown,
        controller_listener: None,
        log_dirs: 0,
        directories: Vec::new(),
    };
    let faults = storage_tool::faults(&format.words, &server, versions).into_iter();
    let (mut left, mut at) = (versions, None);
    for (fault, refusing) in
        faults.filter(|(f, _)| matches!(f.kind, FormatErrorKind::NotYet | FormatErrorKind::Value))
    {
        left = left.without(refusing);
        at = at.or(fault.at);
    }
    let (words, span) = (at.as_ref()?.as_str().to_owned(), at.as_ref().map(Text::span));
    Some(ReleaseEvidence {
        witness: ReleaseEvidenceKind::Setting,
        words,
        span,
        named: NamedReleases::of(left),
    })
}
