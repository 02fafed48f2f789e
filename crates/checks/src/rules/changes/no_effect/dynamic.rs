//! A setting that changes in the files, while a command has stored another value in the cluster.

use std::collections::BTreeMap;

use super::saved;
use crate::base::changes::view::NodePair;
use crate::base::prelude::*;
use crate::base::wording::command::argument;
use crate::rules::changes::advice::tools_after;
use crate::rules::changes::together::once;
use crate::rules::state::values::{canonical, in_files, setting};
use kraftlint_knowledge::script::DynamicSetting;

pub(super) fn check(cx: &OneChange<'_>, out: &mut Sink) {
    let Some(first) = cx.earlier().next() else { return };

    // The value stays in the cluster, even if the change deletes the command.
    let mut by_key: BTreeMap<&str, Vec<&DynamicSetting>> = BTreeMap::new();
    for stored in cx.before.model.dynamic_settings() {
        if cx.before.model.is_in_setup_of(cx.before.report.sources.name(stored.key.file()), first) {
            by_key.entry(stored.key.as_str()).or_default().push(stored);
        }
    }
    // What another command deletes is only there for a while.
    by_key.retain(|_, commands| commands.iter().all(|stored| stored.value.is_some()));

    for commands in by_key.values() {
        out.extend(once(cx.brokers_with_data(), |pair| {
            let own = commands.iter().filter(|stored| is_for(stored, pair.old));
            let stored = own.max_by_key(|stored| stored.broker.is_some())?;
            saved::weigh(overridden(cx, pair, stored)?, cx, pair, stored.key.as_str())
        }));
    }
}

fn overridden(cx: &OneChange<'_>, pair: NodePair<'_>, stored: &DynamicSetting) -> Option<Finding> {
    let key = stored.key.as_str();
    // This has a finding of its own.
    if key == "min.insync.replicas" && pair.old.versions.is_subset_of(VersionSet::since((4, 1, 0))) {
        return None;
    }
    let (setting, wanted) = (setting(pair.new, key)?, in_files(pair.new, key)?);
    if in_files(pair.old, key)? == wanted || canonical(key, stored.value.as_ref()?.known_str()?) == wanted {
        return None;
    }

    let is_same_setting = |later: &&DynamicSetting| {
        later.key.as_str() == key && is_for(later, pair.new) && cx.concerns(later.key.file(), pair.new)
    };
    let later = Vec::from_iter(cx.model.dynamic_settings().iter().filter(is_same_setting));
    if later.iter().any(|later| {
        later.value.as_ref().and_then(Text::known_str).is_none_or(|own| canonical(key, own) == wanted)
    }) {
        return None;
    }

    let entity = match &stored.broker {
        Some(id) => format!("--entity-name {}", argument(id.as_str(), "ID")),
        None => "--entity-default".to_owned(),
    };
    let delete = AdminTask::command(
        "configs",
        format!("--alter --entity-type brokers {entity} --delete-config {key}"),
    );
    let message = format!("{} changes in the files, but a command has set {key} dynamically", setting.key());
    let finding = Finding::at(Code::KL965, setting.place(), message)
        .label("has no effect")
        .help("The dynamic value is stored in the cluster, and overrides the files.")
        .advise(tools_after(cx, pair.new).run_after("After this change,", delete))
        .key(setting.key());

    let Some(command) = later.first() else { return Some(finding) };
    Some(
        finding
            .related(command.key.span(), "stored in the cluster")
            .advise("Also remove the setting from the command that stores it."),
    )
}

fn is_for(stored: &DynamicSetting, node: &Node) -> bool {
    // An unknown id is usually that of a loop over all brokers.
    stored.broker.as_ref().is_none_or(|id| id.known_str().is_none() || id.number() == node.id())
}
