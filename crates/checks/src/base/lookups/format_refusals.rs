//! What `kafka-storage format` refuses, release by release.

use crate::base::prelude::*;
use kraftlint_knowledge::kafka::storage_tool::{
    self, FormatError, FormatErrorKind, LogDirectory, StorageToolInput, StorageToolSetting,
    StoredMetaProperties,
};
use kraftlint_knowledge::script::FormatCall;
use kraftlint_model::MetaProperties;

/// The releases whose format tool rejects the directories of `node` before the server gets to them.
pub(crate) fn notices(node: &Node) -> VersionSet {
    let (mut on, formats) =
        (VersionSet::NONE, node.format_calls.iter().filter(|f| !f.mentions_meta_properties));
    for (fault, releases) in formats.flat_map(|f| faults(node, f).0) {
        if matches!(fault.kind, FormatErrorKind::Directory(_)) && fault.rejected_text.is_some() {
            on = on.or(releases);
        }
    }
    on
}

pub(crate) fn faults<'n>(
    node: &'n Node,
    format: &FormatCall,
) -> (Vec<(FormatError, VersionSet)>, Vec<&'n MetaProperties>) {
    let (dirs, metas) = directories(node);
    let setting = |key: &str| match node.settings.get(key) {
        Some(setting) => {
            setting.value.known_str().map_or(StorageToolSetting::Unknown, StorageToolSetting::Known)
        }
        None if node.settings_gap.is_some() => StorageToolSetting::Unknown,
        None => StorageToolSetting::Unset,
    };
    let server = StorageToolInput {
        roles: node.roles(),
        id: node.id(),
        has_voters: node.has_static_voters(),
        setting: &setting,
        controller_listener: controller_listener(node),
        log_dirs: log_dirs(node).len(),
        directories: dirs,
    };
    (storage_tool::format_errors(&format.words, &server, node.versions), metas)
}

/// Host and port of the first controller listener, as the tool finds them: from the advertised listeners, else from `listeners`.
fn controller_listener(node: &Node) -> Option<(&str, &str)> {
    let (_, names) = node.controller_names()?;
    let name = names.iter().next()?.known_str()?.to_uppercase();
    let (_, opened) = node.listeners()?;
    let advertised = node.advertised().and_then(|(_, a)| a.named(&name));
    let listener = advertised.or_else(|| opened.named(&name))?;
    Some((listener.host.known_str()?, listener.port_text.known_str()?))
}

/// The known elements of `log.dirs`.
pub(crate) fn log_dirs(node: &Node) -> Vec<&str> {
    let setting = node.settings.log_dirs();
    setting
        .into_iter()
        .flat_map(|s| list::non_empty_elements(s.value.slice()))
        .filter_map(|e| e.known_str())
        .collect()
}

/// The log directories, and the `meta.properties` found for some of them.
fn directories(node: &Node) -> (Vec<LogDirectory<'_>>, Vec<&MetaProperties>) {
    let mut paths = log_dirs(node);
    let metadata = node.settings.get("metadata.log.dir").and_then(|s| s.value.known_str());
    paths.extend(metadata.map(str::trim));
    paths.order();
    paths.dedup();

    let (mut directories, mut metas) = (Vec::new(), Vec::new());
    let only = paths.len() == 1 && node.meta_properties.len() == 1;
    for dir in &paths {
        let mut meta = node.meta_properties.iter().find(|m| only || may_be(&m.folder, dir));
        let has_unique_name =
            paths.iter().filter(|p| path::file_name(p) == path::file_name(dir)).count() == 1;
        if meta.is_none() && has_unique_name {
            let name = path::file_name(dir.trim_end_matches('/'));
            meta = node.meta_properties.iter().find(|m| path::file_name(&m.folder) == name);
        }
        metas.extend(meta);

        let stored = meta.map(|m| StoredMetaProperties {
            version: m.version.as_ref(),
            cluster_id: m.cluster_id.as_ref(),
            node_id: m.node_id.as_ref(),
            broker_id: m.broker_id.as_ref(),
            directory_id: m.directory_id.as_ref(),
        });
        directories.push(LogDirectory { path: dir, meta: stored });
    }
    (directories, metas)
}

/// Whether `folder`, a path in our input, can be the directory that the node calls `dir`: one path must end with the other.
fn may_be(folder: &str, dir: &str) -> bool {
    let dir = path::join("", dir);
    let ends = |long: &str, short: &str| {
        let rest = long.strip_suffix(short.trim_start_matches('/'));
        !short.is_empty() && rest.is_some_and(|rest| rest.is_empty() || rest.ends_with('/'))
    };
    ends(folder, &dir) || ends(&dir, folder)
}
