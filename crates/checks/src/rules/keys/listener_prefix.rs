//! KL510: capitals in a prefix that Kafka looks up in lower case; KL501: mistakes in a key with a listener's prefix.
//!
//! The prefix is `listener.name.` + the listener's name in lower case + `.`. After it, or without it, the SASL mechanism in
//! lower case + `.` may follow (`ListenerName.configPrefix`, `ListenerName.saslMechanismConfigPrefix`, `JaasContext`).

use super::finding::{at, help_to_rename, rename, shown};
use super::loss::meant_as;
use super::owner::SettingsOwner;
use crate::base::lookups::ignored_setting_cost;
use crate::base::prelude::*;

/// The mechanisms with a dash in their names, as variables without `___` spell them.
const DOTTED: [(&str, &str); 2] =
    [("scram.sha.256.", "scram-sha-256."), ("scram.sha.512.", "scram-sha-512.")];

/// The finding about a key with one of these prefixes, or `None` if nothing is wrong with it.
pub(super) fn judge(owner: &SettingsOwner<'_>, setting: &Setting) -> Option<Finding> {
    letter_case(owner, setting).or_else(|| underscores(owner, setting)).or_else(|| misspelt(owner, setting))
}

/// Splits a key into its listener, its mechanism and the rest.
fn parts(key: &str) -> (Option<&str>, Option<&str>, &str) {
    let (listener, rest) = match catalog::strip_listener_prefix(key) {
        Some((listener, rest)) => (Some(listener), rest),
        None => (None, key),
    };
    match rest.split_once('.') {
        Some((mechanism, own)) if catalog::has_mechanism_prefix(rest) => (listener, Some(mechanism), own),
        _ => (listener, None, rest),
    }
}

fn letter_case(owner: &SettingsOwner<'_>, setting: &Setting) -> Option<Finding> {
    let key = setting.key();
    let upper = |name: Option<&str>| name.is_some_and(|n| n.chars().any(|c| c.is_ascii_uppercase()));
    let (listener, mechanism, own) = parts(key);
    let what = match (upper(listener), upper(mechanism)) {
        (true, _) => "listener name",
        (_, true) => "mechanism",
        _ => return None,
    };
    let head = key.len().checked_sub(own.len())?;
    let right = format!("{}{own}", key.get(..head)?.to_ascii_lowercase());
    let message = format!("{} is never read: Kafka looks for the {what} in lower case", shown(setting));
    let mut finding = at(Code::KL510, setting, message).label("the prefix has upper-case letters").help(
        "Keys are case-sensitive, so the listener falls back to the setting without a prefix. Write the \
         prefix in lower case.",
    );
    if let Some(edit) = rename(owner, setting, &right) {
        let message = format!("change it to {right}");
        finding = finding.fix(Fix { safety: Safety::Unsafe, message, edits: vec![edit] });
    }
    Some(
        finding
            .severity(ignored_setting_cost::severity(!ignored_setting_cost::is_tuning(own)))
            .meant([meant_as(owner, setting, &right)]),
    )
}

/// A variable that writes an underscore or dash of a listener or mechanism name as a single underscore.
fn underscores(owner: &SettingsOwner<'_>, setting: &Setting) -> Option<Finding> {
    let (node, key) = (owner.node?, setting.key());
    setting.mapped_key.as_ref()?;
    let mut right = key.to_owned();
    let rest = key.strip_prefix("listener.name.");
    if let (Some(rest), Some((_, listeners))) = (rest, node.listeners()) {
        let names = || listeners.iter().map(|l| l.name.to_ascii_lowercase());
        // If the first word alone is the name of a listener, the key means that one.
        let alone = names().any(|name| rest.split('.').next() == Some(&name));
        let behind = |name: &String| {
            let dotted = format!("{}.", name.replace(['_', '-'], "."));
            rest.strip_prefix(dotted.as_str()).map(|behind| format!("listener.name.{name}.{behind}"))
        };
        if let Some(key) = names().filter(|n| n.contains(['_', '-']) && !alone).find_map(|n| behind(&n)) {
            right = key;
        }
    }
    for (dotted, dashed) in DOTTED {
        let head = if right.starts_with("listener.name.") { right.rfind(dotted) } else { Some(0) };
        if let Some(at) = head.filter(|at| right.get(*at..).is_some_and(|r| r.starts_with(dotted))) {
            let (before, behind) = (right.get(..at)?, right.get(at + dotted.len()..)?);
            right = format!("{before}{dashed}{behind}");
        }
    }
    let (listener, _, own) = parts(&right);
    let known =
        !catalog::defs(ConfigScope::Server, own).is_empty() || catalog::has_mechanism_prefix(behind(&right));
    if right == key || !known {
        return None;
    }
    let message = format!(
        "{} is never read: one underscore in a variable becomes a dot, but Kafka looks for {right}",
        shown(setting)
    );
    let mut finding = at(Code::KL501, setting, message).severity(ignored_setting_cost::severity(ignored_setting_cost::matters(own)))
        .label(if listener.is_some() { "read as a setting of another listener" } else { "unknown key" })
        .help(if has_escapes(node.image.facts, setting.name.as_str()) {
            "Write two underscores for an underscore in the name of a listener or mechanism, and three for a dash."
        } else {
            "No variable of this image can set this key. Set it in a complete server.properties, and mount that file."
        });
    if let Some(edit) = rename(owner, setting, &right) {
        if has_escapes(node.image.facts, setting.name.as_str()) {
            finding = finding.help(format!("Rename it to {}.", edit.replacement));
        }
        let message = format!("rename it, so that it becomes {right}");
        finding = finding.fix(Fix { safety: Safety::Unsafe, message, edits: vec![edit] });
    }
    Some(finding.meant([meant_as(owner, setting, &right)]))
}

fn behind(key: &str) -> &str {
    catalog::strip_listener_prefix(key).map_or(key, |(_, rest)| rest)
}

/// Can a variable of this image stand for a key with underscores and dashes?
fn has_escapes(image: &ImageFacts, name: &str) -> bool {
    !image.lacks_escapes() && !name.starts_with("KAFKA_CFG_")
}

/// A misspelt key after the prefix of a listener.
fn misspelt(owner: &SettingsOwner<'_>, setting: &Setting) -> Option<Finding> {
    let key = setting.key();
    let (_, own) = catalog::strip_listener_prefix(key)?;
    if catalog::is_extra(own) {
        return None;
    }
    let near = catalog::nearest(&[ConfigScope::Server], own, owner.versions.bits());
    let (near, only_case) = match near {
        // Kafka never looks for the lists of listeners behind the prefix of one.
        Some(near) if near.key.ends_with("listeners") => return None,
        Some(near) => (near.key.to_owned(), near.differs_only_in_case),
        None => (catalog::nearest_of_mechanism(own)?, false),
    };
    let right = format!("{}{near}", key.strip_suffix(own)?);
    let message = format!("Kafka has no setting {}; did you mean {right}?", shown(setting));
    let mut finding = at(Code::KL501, setting, message)
        .label("unknown key")
        .help("Correct the name, or remove the setting. Kafka silently ignores unknown keys.");
    if let Some(edit) = rename(owner, setting, &right) {
        finding = finding.help(help_to_rename(&edit));
        let safety = if only_case { Safety::Safe } else { Safety::Unsafe };
        finding = finding.fix(Fix { safety, message: format!("rename it to {right}"), edits: vec![edit] });
    }
    Some(
        finding
            .severity(ignored_setting_cost::severity(ignored_setting_cost::matters(&near)))
            .meant([meant_as(owner, setting, &right)]),
    )
}
