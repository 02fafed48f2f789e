//! The settings that give directories of a node other paths.

use super::assignments::SettingAssignments;
use super::new_lines::written;
use crate::base::english::capitalized;
use crate::base::prelude::*;
use kraftlint_knowledge::image::LogDirs;

/// Moves each directory for which `new_path` has a path, and keeps the others. `lead` starts the advice.
pub(crate) fn move_dirs(node: &Node, lead: &str, new_path: impl Fn(&str) -> Option<String>) -> Advice {
    let is_set =
        |key: &str| written(node, key).is_some_and(|setting| !setting.value.as_str().trim().is_empty());
    let mut dirs = node.data_dirs().unwrap_or_default();
    let metadata = if is_set("metadata.log.dir") { dirs.pop() } else { None };

    if node.image.facts.log_dirs == LogDirs::Overwritten
        && node.entrypoint.is_some()
        && let Some((old, new)) = dirs.iter().find_map(|dir| Some((dir.path, new_path(dir.path)?)))
    {
        return move_parent(node, lead, old, &new);
    }

    let mut settings = SettingAssignments::of(node);
    if dirs.iter().any(|dir| new_path(dir.path).is_some()) {
        let paths = dirs.iter().map(|dir| new_path(dir.path).unwrap_or_else(|| dir.path.to_owned()));
        let list = Vec::from_iter(paths).join(",");

        // log.dirs overrides log.dir, also if the image sets it.
        let has_list = node.settings.get("log.dirs").is_some() || !is_set("log.dir");
        settings.set(if has_list { "log.dirs" } else { "log.dir" }, list);
    }

    if let Some(path) = metadata.and_then(|dir| new_path(dir.path)) {
        settings.set("metadata.log.dir", path);
    }
    settings.advice_after(lead)
}

/// The image adds a folder with the id of the node to its variable, so the value must not have that folder.
fn move_parent(node: &Node, lead: &str, old: &str, new: &str) -> Advice {
    let (variable, own) = (node.log_dirs_setting(), path::file_name(old));
    let parent = if path::file_name(new) == own { path::parent(new) } else { new };
    let sentence =
        format!("{lead} set {variable} to {parent}, so that the data directory is {parent}/{own}.");
    capitalized(sentence.trim_start()).into()
}
