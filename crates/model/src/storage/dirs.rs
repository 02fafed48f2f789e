//! The directories in which a node stores its data.

use crate::kafka::node::{Node, SettingLookup};
use kraftlint_knowledge::image::LogDirs;
use kraftlint_knowledge::kafka::setting::{Setting, SettingOrigin};
use kraftlint_reading::source::Span;
use kraftlint_reading::text::Slice;

/// A directory that holds data.
pub struct StorageDir<'n> {
    /// Its path, without a slash at the end.
    pub path: &'n str,
    /// Where it is set, if it is.
    pub set: Option<Span>,
    /// The key or variable that sets it; `None` if that one lists several directories.
    pub setting: Option<&'n str>,
}

impl Node {
    /// The directories of a node, when all of them are known.
    pub fn data_dirs(&self) -> Option<Vec<StorageDir<'_>>> {
        as_written(self).filter(|all| all.iter().all(|dir| dir.path.starts_with('/')))
    }

    /// The key or variable with which a user sets `log.dirs`.
    pub fn log_dirs_setting(&self) -> &'static str {
        if self.entry.is_some() { self.image.facts.log_dirs_variable } else { "log.dirs" }
    }
}

/// The same, also with paths that start in the working directory of a node on a host.
pub(super) fn with_relative(node: &Node) -> Option<Vec<StorageDir<'_>>> {
    let is_on_host = node.process.is_none() && node.run_volumes.is_empty();
    let is_plain = |path: &str| !path.is_empty() && !path.contains(['$', '{', '%', '<', '@']);
    let is_known = |dir: &StorageDir<'_>| dir.path.starts_with('/') || (is_on_host && is_plain(dir.path));
    as_written(node).filter(|all| all.iter().all(is_known))
}

/// The entries of `log.dirs` and `metadata.log.dir`, even if they have unknown parts. Each says whether it holds partitions.
pub(super) fn partly_known_dirs(node: &Node) -> Vec<(Slice<'_>, bool)> {
    let set = |key: &str| node.settings.get(key).filter(|s| !s.value.as_str().trim().is_empty());
    let Some(list) = set("log.dirs").or_else(|| set("log.dir")) else { return Vec::new() };
    let mut dirs = Vec::from_iter(list.value.slice().split(b',').map(|dir| (dir.trim(), true)));
    dirs.extend(set("metadata.log.dir").map(|setting| (setting.value.slice().trim(), false)));
    dirs
}

fn as_written<'n>(node: &'n Node) -> Option<Vec<StorageDir<'n>>> {
    let set = |key: &str| node.settings.get(key).filter(|s| !s.value.as_str().trim().is_empty());
    let name = |setting: &'n Setting| match setting.origin {
        SettingOrigin::Image => node.log_dirs_setting(),
        _ => setting.name.as_str(),
    };
    let mut dirs = Vec::new();
    match set("log.dirs").or_else(|| set("log.dir")) {
        Some(setting) => {
            let span = (setting.origin != SettingOrigin::Image).then(|| setting.value.span());
            let value = setting.value.known()?;
            let name = (!value.contains(',')).then(|| name(setting));
            dirs.extend(value.split(',').map(|d| StorageDir { path: clean(d), set: span, setting: name }));
        }
        None if default_counts(node) => {
            let SettingLookup::Default(dir) = node.lookup("log.dir") else { return None };
            let setting = Some(node.log_dirs_setting());
            dirs.push(StorageDir { path: dir, set: None, setting });
        }
        None => return None,
    }
    if let Some(setting) = set("metadata.log.dir") {
        let (path, set) = (clean(setting.value.known()?), Some(setting.value.span()));
        dirs.push(StorageDir { path, set, setting: Some(name(setting)) });
    }
    Some(dirs)
}

fn clean(path: &str) -> &str {
    path.trim().trim_end_matches('/')
}

/// True if Kafka uses its own default for what these files do not set.
fn default_counts(node: &Node) -> bool {
    let keeps_default = node.image.facts.log_dirs == LogDirs::KafkasDefault;
    let script = keeps_default && node.entry.as_ref().is_some_and(|e| e.pristine && e.complete);
    script || node.entry.is_none() && node.settings.iter().any(|s| s.origin == SettingOrigin::File)
}
