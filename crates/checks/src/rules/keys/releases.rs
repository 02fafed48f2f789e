//! KL502, KL503, KL504: keys that this release no longer knows, that are deprecated, or that it does not know yet.
//!
//! The catalog says which releases know a key; the table of key changes says why it was removed and what replaces it.

use super::finding::{at, rename, shown};
use super::owner::{SettingsOwner, runs_kraft};
use crate::base::lookups::ignored_setting_cost;
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::catalog::{ChangeKind, KeyChange};

/// What a server does with an unknown key.
const IGNORED: &str = "Kafka silently ignores unknown keys.";

pub(super) fn judge(owner: &SettingsOwner<'_>, setting: &Setting, known: VersionSet) -> Option<Finding> {
    let key = setting.key();
    if owner.versions.is_subset_of(known) {
        return deprecated(owner, setting);
    }
    let missing = owner.versions.without(known);
    let (gone, early): (Vec<_>, Vec<_>) =
        missing.iter().partition(|release| known.newest().is_none_or(|last| *release > last));
    match (gone.is_empty(), early.is_empty()) {
        (false, true) => removed(owner, setting, known),
        // Keys that Kafka reads outside its list of keys worked before they were added to it.
        (true, false) if !catalog::is_extra(key) => not_yet(owner, setting, known),
        // Some of the releases that may run are too old for the key, others too new.
        _ => None,
    }
}

/// True for a key that was removed before the first release in the catalog.
pub(super) fn is_ancient(key: &str) -> bool {
    // A prefix stands for keys that existed; this may not be one of them.
    change(ConfigScope::Server, key, ChangeKind::Gone).is_some_and(|change| change.key == key)
}

/// The finding about such a key.
pub(super) fn judge_ancient(owner: &SettingsOwner<'_>, setting: &Setting) -> Option<Finding> {
    // The scripts of an unknown image may read it.
    let unknown_image = owner.node.is_some_and(|n| n.image.facts.is_unknown() && n.process.is_some());
    if unknown_image || owner.versions.is_empty() { None } else { removed(owner, setting, VersionSet::NONE) }
}

fn change(scope: ConfigScope, key: &str, kind: ChangeKind) -> Option<&'static KeyChange> {
    catalog::key_changes(scope, key).find(|change| change.kind == kind)
}

fn removed(owner: &SettingsOwner<'_>, setting: &Setting, known: VersionSet) -> Option<Finding> {
    let key = setting.key();
    let sure = !owner.versions.intersects(known);
    // Without a value nothing is lost.
    if setting.value.as_str().trim().is_empty() {
        return None;
    }
    // If the release is unknown, assume one that knows the key.
    if !sure && !owner.is_told {
        return None;
    }
    let since = match known.newest() {
        Some(last) => VersionSet::all().iter().find(|r| *r > last).map_or("", |r| r.name()),
        None => "3.0.0",
    };
    let since = short(since);
    let message = if sure {
        format!("{} was removed in Kafka {since}, so it has no effect here", shown(setting))
    } else {
        format!("{} was removed in Kafka {since}, which this {} may run", shown(setting), owner.what)
    };
    let change = owner.scopes.iter().find_map(|scope| change(*scope, key, ChangeKind::Gone));
    let mut finding = at(Code::KL502, setting, message)
        .label(format!("not read by Kafka {}", owner.versions.without(known).describe()))
        .help(match change {
            Some(_) => help(IGNORED, change),
            None => format!("{IGNORED} Remove this one."),
        });
    // Another key replaces it and is not set, so nothing does what the file asks for.
    let mut instead = change.into_iter().flat_map(KeyChange::replacements).peekable();
    if sure
        && instead.peek().is_some_and(|key| ignored_setting_cost::matters(key))
        && instead.all(|key| owner.settings.get(key).is_none())
    {
        finding = finding.severity(Severity::Warning);
    }
    Some(renamed(owner, setting, change, finding))
}

fn deprecated(owner: &SettingsOwner<'_>, setting: &Setting) -> Option<Finding> {
    let key = setting.key();
    let in_kraft = owner.node.is_some_and(runs_kraft);
    let scope = *owner.scopes.iter().find(|scope| catalog::known_in(**scope, key) != 0)?;
    let releases = VersionSet::from_bits(catalog::deprecated_in(scope, key, in_kraft));
    if owner.versions.is_empty() || !owner.versions.is_subset_of(releases) {
        return None;
    }
    let since = releases.oldest().map_or("", |r| r.name());
    let message = format!("{} has been deprecated since Kafka {}", shown(setting), short(since));
    let change = catalog::key_changes(scope, key)
        .find(|change| matches!(change.kind, ChangeKind::Deprecated | ChangeKind::DeprecatedInKraft));
    let last = VersionSet::from_bits(catalog::known_in(scope, key)).newest();
    let gone = VersionSet::all().iter().find(|r| last.is_some_and(|last| *r > last));
    let first = match gone {
        Some(release) => format!("Kafka {} removed it.", short(release.name())),
        None => "Kafka still reads it, but a later major release will not.".to_owned(),
    };
    let finding = at(Code::KL503, setting, message).label("deprecated").help(help(&first, change));
    Some(renamed(owner, setting, change, finding))
}

fn not_yet(owner: &SettingsOwner<'_>, setting: &Setting, known: VersionSet) -> Option<Finding> {
    // Confluent Server gets some keys before Apache Kafka does.
    let ahead = owner.node.is_some_and(|n| n.image.facts.accepts_vendor_keys);
    let sure = !owner.versions.intersects(known);
    if ahead || !sure && !owner.is_told {
        return None;
    }
    let missing = owner.versions.without(known);
    let from = known.iter().find(|r| missing.newest().is_none_or(|last| *r > last))?;
    let message = if sure {
        format!("{} needs Kafka {} or later, so it has no effect here", shown(setting), short(from.name()))
    } else {
        format!("{} has no effect in Kafka {}, which may run here", shown(setting), missing.describe())
    };
    let mut finding = at(Code::KL504, setting, message)
        .label(format!("not read by Kafka {}", missing.describe()))
        .help(format!("{IGNORED} Remove the setting, or run Kafka {} or later.", short(from.name())));
    // Kafka's own examples for one broker have these, and they are needed after an upgrade.
    let is_for_later = setting.key().starts_with("share.coordinator.state.topic.");
    if !sure || is_for_later || !ignored_setting_cost::matters(setting.key()) {
        finding = finding.severity(Severity::Info);
    }
    Some(finding)
}

/// The help: what Kafka does with the key and what to use instead, or why nothing replaces it.
fn help(first: &str, change: Option<&KeyChange>) -> String {
    let Some(change) = change else { return first.to_owned() };
    let why = capital(change.why);
    let keys = Vec::from_iter(change.replacements());
    if keys.is_empty() {
        format!("{why}. Remove the setting.")
    } else if keys.iter().any(|key| change.why.contains(key)) {
        // The reason already says how to use the new key.
        format!("{first} {why}.")
    } else {
        format!("{first} Use {}.", join_names(&keys))
    }
}

fn renamed(
    owner: &SettingsOwner<'_>,
    setting: &Setting,
    change: Option<&KeyChange>,
    finding: Finding,
) -> Finding {
    let Some(key) = change.and_then(KeyChange::new_name) else { return finding };
    match rename(owner, setting, key) {
        Some(edit) => {
            let message = format!("rename it to {key}");
            finding.fix(Fix { safety: Safety::Unsafe, message, edits: vec![edit] })
        }
        None => finding,
    }
}

/// The short name of the first release of a line: `4.0` for `4.0.0`.
pub(super) fn short(release: &str) -> &str {
    release.strip_suffix(".0").unwrap_or(release)
}

/// Capitalised for the start of a sentence, unless the first word is a key.
pub(super) fn capital(text: &str) -> String {
    let word = text.split(' ').next().unwrap_or("");
    let mut letters = text.chars();
    match letters.next() {
        Some(first) if !word.contains('.') => first.to_uppercase().chain(letters).collect(),
        _ => text.to_owned(),
    }
}
