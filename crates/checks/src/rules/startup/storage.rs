//! KL301: log directories that Kafka's configuration check refuses.
//!
//! Source: `KafkaConfig.validateValues`, with the real class run on 3.0 … 4.4.

use crate::base::advice::assignments::SettingAssignments;
use crate::base::prelude::*;

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    let found =
        [no_directory(node), not_expanded(node), empty_metadata_dir(node), several(node), cordoned(node)];
    out.extend(found.into_iter().flatten());
}

fn no_directory(node: &Node) -> Option<Finding> {
    let setting = match (node.settings.get("log.dirs"), node.settings.get("log.dir")) {
        (Some(setting), _) => setting,
        // `log.dir` counts only if `log.dirs` is not set at all.
        (None, setting) if node.is_complete() => setting?,
        (None, _) => return None,
    };
    let value = setting.value.slice();
    if value.has_hole() || list::non_empty_elements(value).next().is_some() {
        return None;
    }
    let finding = Finding::at(
        Code::KL301,
        setting.place(),
        format!("{} of {node} lists no directory", setting.key()),
    )
    .label("no directory")
    .help("Kafka refuses to start without a directory for its data, and does not fall back to a default.")
    .advise(SettingAssignments::one(node, setting.key(), "<directory>").advice())
    .key(setting.key());
    refusal(node, VersionSet::all(), RefusedBy::Config, finding)
}

/// A path as a shell would read it. Kafka creates a folder called `~` or `$HOME` where it starts.
fn not_expanded(node: &Node) -> Option<Finding> {
    let setting = node.settings.log_dirs()?;
    let is_for_shell = |e: &Slice<'_>| starts_with_any(e.as_str(), &["~/", "$HOME", "${HOME}", "file:"]);
    let directory = list::non_empty_elements(setting.value.slice()).find(is_for_shell)?;
    let message = format!("{} of {node} is `{directory}`, which Kafka takes literally", setting.key());
    let finding = Finding::at(Code::KL301, directory, message)
        .label("not replaced by a path")
        .help(
            "Kafka creates a directory with this name in its working directory, so the data seems to be \
                 gone if it is started from elsewhere. Use an absolute path.",
        )
        .severity(Severity::Warning)
        .effect(Effect::DataAtRisk, None)
        .node(node)
        .key(setting.key());
    Some(finding)
}

/// An empty value does not mean "not set": it is the folder in which Kafka is started.
fn empty_metadata_dir(node: &Node) -> Option<Finding> {
    let setting = node
        .settings
        .get("metadata.log.dir")
        .filter(|s| s.origin == SettingOrigin::File && s.value.as_str().trim().is_empty())?;
    let message = format!("metadata.log.dir of {node} is empty, which means Kafka's working directory");
    let finding = Finding::at(Code::KL301, setting.place(), message)
        .label("does not fall back to log.dirs")
        .help("Kafka writes the cluster's metadata there, and does not find it if it is started from elsewhere. Remove the line, or write an absolute path.")
            .severity(Severity::Warning)
            .effect(Effect::DataAtRisk, None)
            .node(node)
            .key(setting.key());
    Some(finding)
}

/// Up to 3.7, tiered storage supports only one directory (`KafkaConfig`, `RemoteLogManagerConfig`).
fn several(node: &Node) -> Option<Finding> {
    const KEY: &str = "remote.log.storage.system.enable";
    let flag = node.settings.get(KEY)?;
    let setting = node.settings.log_dirs()?;
    let on = flag.value.known_str()?.trim().eq_ignore_ascii_case("true");
    if !on || list::non_empty_elements(setting.value.slice()).count() < 2 {
        return None;
    }
    let message = format!("{node} uses tiered storage with several log directories");
    let finding = Finding::at(Code::KL301, setting.place(), message)
        .label("only one is allowed")
        .related_value(flag.place(), "turns on tiered storage")
        .help(
            "Up to Kafka 3.7, a node with tiered storage and several log directories refuses to start. Upgrade to 3.8 or later, or reassign all partitions to one directory and drop the others.",
        )
        .keys([setting.key(), KEY]);
    refusal(node, VersionSet::between((3, 6, 0), (3, 8, 0)), RefusedBy::Config, finding)
}

/// `cordoned.log.dirs` lists directories of a broker, or is `*` for all of them (`KafkaConfig.validateCordonedLogDirs`, KIP-1066).
fn cordoned(node: &Node) -> Option<Finding> {
    const KEY: &str = "cordoned.log.dirs";
    let setting = node.settings.get(KEY)?;
    if !node.is_broker() {
        return None;
    }

    let directories = node.settings.log_dirs();
    if directories.is_none() && !node.is_complete() || directories.is_some_and(|d| d.value.slice().has_hole())
    {
        return None;
    }

    let known: Vec<&str> = match directories {
        Some(setting) => list::non_empty_elements(setting.value.slice()).map(Slice::as_str).collect(),
        None => vec!["/tmp/kafka-logs"],
    };
    let names: Vec<Slice<'_>> = list::non_empty_elements(setting.value.slice()).collect();
    let all = names.iter().find(|n| n.as_str() == "*");
    let (place, message) = match all {
        Some(all) if names.iter().any(|n| n.as_str() != "*") => {
            (*all, format!("{KEY} has both * and other entries"))
        }
        Some(_) => return None,
        None => {
            let foreign = names.iter().find(|n| !n.has_hole() && !known.contains(&n.as_str()))?;
            (*foreign, format!("`{foreign}` is not a log directory of {node}"))
        }
    };

    let finding = Finding::at(Code::KL301, place, message)
        .label(if all.is_some() { "must be the only entry" } else { "not in log.dirs" })
        .help(
            "cordoned.log.dirs must be * alone, or list directories exactly as they are written in log.dirs.",
        )
        .keys([KEY, "log.dirs"]);
    refusal(node, VersionSet::since((4, 3, 0)), RefusedBy::Config, finding)
}
