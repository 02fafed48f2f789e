//! The directories in which a node stores its data.

use crate::kafka::node::Node;
use crate::kafka::setting_lookup::SettingLookup;
use kraftlint_knowledge::image::LogDirs;
use kraftlint_knowledge::kafka::setting::{Setting, SettingOrigin};
use kraftlint_reading::source::Span;
use kraftlint_reading::text::Slice;

/// A directory that holds data.
pub struct StorageDir<'n> {
    /// The path, without a trailing slash.
    pub path: &'n str,
    /// The value that sets the directory; `None` for a default.
    pub value_span: Option<Span>,
    /// The key or variable that sets the directory; `None` if its value lists several directories.
    pub setting: Option<&'n str>,
}

/// A data directory whose path may have unknown parts.
pub(super) struct PartlyKnownDir<'n> {
    pub(super) written: Slice<'n>,
    /// True for an entry of `log.dirs`, and false for `metadata.log.dir`.
    pub(super) has_partitions: bool,
}

impl Node {
    /// The node's data directories, if all of them are known and absolute. `metadata.log.dir` comes last.
    pub fn data_dirs(&self) -> Option<Vec<StorageDir<'_>>> {
        configured_dirs(self).filter(|dirs| dirs.iter().all(|dir| dir.path.starts_with('/')))
    }

    /// The key or variable with which a user sets `log.dirs`.
    pub fn log_dirs_setting(&self) -> &'static str {
        if self.entrypoint.is_some() { self.image.facts.log_dirs_variable } else { "log.dirs" }
    }
}

/// Like [`Node::data_dirs`], but also accepts relative paths for a node that runs outside containers.
pub(super) fn dirs_including_relative(node: &Node) -> Option<Vec<StorageDir<'_>>> {
    let is_on_host = node.process.is_none() && node.run_volumes.is_empty();
    // A path such as `${DATA}/kafka` is a placeholder, not a relative path.
    let has_no_placeholder = |path: &str| !path.is_empty() && !path.contains(['$', '{', '%', '<', '@']);
    let is_known =
        |dir: &StorageDir<'_>| dir.path.starts_with('/') || (is_on_host && has_no_placeholder(dir.path));
    configured_dirs(node).filter(|dirs| dirs.iter().all(is_known))
}

/// The entries of `log.dirs` and `metadata.log.dir`, even if they have unknown parts.
pub(super) fn partly_known_dirs(node: &Node) -> Vec<PartlyKnownDir<'_>> {
    let Some(log_dirs) = configured_log_dirs(node) else { return Vec::new() };
    let mut dirs = Vec::new();
    for dir in log_dirs.value.slice().split(b',') {
        dirs.push(PartlyKnownDir { written: dir.trim(), has_partitions: true });
    }
    if let Some(setting) = non_blank_setting(node, "metadata.log.dir") {
        dirs.push(PartlyKnownDir { written: setting.value.slice().trim(), has_partitions: false });
    }
    dirs
}

/// The node's setting for `key`, unless its value is blank.
pub(super) fn non_blank_setting<'n>(node: &'n Node, key: &str) -> Option<&'n Setting> {
    node.settings.get(key).filter(|setting| !setting.value.as_str().trim().is_empty())
}

/// Returns the setting `log.dirs`, or else `log.dir`.
fn configured_log_dirs(node: &Node) -> Option<&Setting> {
    non_blank_setting(node, "log.dirs").or_else(|| non_blank_setting(node, "log.dir"))
}

/// The node's log directories, followed by `metadata.log.dir` if that is set. `None` if one of them is unknown.
fn configured_dirs<'n>(node: &'n Node) -> Option<Vec<StorageDir<'n>>> {
    // A value that the image provides is reported under the name with which a user would override it.
    let name_of = |setting: &'n Setting| match setting.origin {
        SettingOrigin::Image => node.log_dirs_setting(),
        _ => setting.name.as_str(),
    };
    let mut dirs = Vec::new();
    match configured_log_dirs(node) {
        Some(setting) => {
            let value_span = (setting.origin != SettingOrigin::Image).then(|| setting.value.span());
            let value = setting.value.known_str()?;
            let name = (!value.contains(',')).then(|| name_of(setting));
            dirs.extend(value.split(',').map(|dir| StorageDir {
                path: trim_path(dir),
                value_span,
                setting: name,
            }));
        }
        None if uses_kafka_default(node) => {
            let SettingLookup::Default(dir) = node.lookup("log.dir") else { return None };
            let setting = Some(node.log_dirs_setting());
            dirs.push(StorageDir { path: dir, value_span: None, setting });
        }
        None => return None,
    }

    if let Some(setting) = non_blank_setting(node, "metadata.log.dir") {
        let path = trim_path(setting.value.known_str()?);
        dirs.push(StorageDir {
            path,
            value_span: Some(setting.value.span()),
            setting: Some(name_of(setting)),
        });
    }
    Some(dirs)
}

fn trim_path(path: &str) -> &str {
    path.trim().trim_end_matches('/')
}

/// Whether Kafka's own default applies if the node's files set no log directory.
fn uses_kafka_default(node: &Node) -> bool {
    match &node.entrypoint {
        Some(entry) => {
            node.image.facts.log_dirs == LogDirs::KafkasDefault
                && entry.is_unmodified
                && entry.has_all_variables
        }
        None => node.settings.iter().any(|setting| setting.origin == SettingOrigin::File),
    }
}
