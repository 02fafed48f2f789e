//! Guesses which Ansible files affect a node that is defined in a role or a template, if no play is known to deploy it.

use super::paths::is_non_server_file;
use crate::diff::node_inputs::files::InputOpener;
use crate::shared::prelude::*;

/// Returns the templates next to the file of `node`, the files of its role, and those `variable_files` that any of them may use.
///
/// The node's own file and the files for other programs are left out. Returns nothing unless the node is in a role or a template.
pub(super) fn possible_ansible_files<'f>(
    opener: &InputOpener<'_>,
    node: &Node,
    variable_files: impl Iterator<Item = &'f String>,
) -> Vec<String> {
    let node_path = opener.reader.sources.name(node.anchor.file);
    let folder = path::parent(node_path);
    let role = path::parent(folder);
    let is_in_role = matches!(path::file_name(folder), "files" | "templates")
        && opener.is_folder(&path::child(role, "tasks"));
    if !is_in_role && !node_path.ends_with(".j2") {
        return Vec::new();
    }

    let mut files = opener.files_below(folder);
    files.retain(|file| file.ends_with(".j2"));
    if is_in_role {
        for subfolder in ["defaults", "files", "tasks", "templates", "vars"] {
            files.extend(opener.files_below(&path::child(role, subfolder)));
        }
    }
    files.extend(variable_files_used_by(opener, &files, variable_files));

    files.retain(|file| file != node_path && !is_non_server_file(file));
    files
}

/// Returns the `variable_files` that are encrypted, or that set a variable which one of the files in `users` mentions.
fn variable_files_used_by<'f>(
    opener: &InputOpener<'_>,
    users: &[String],
    variable_files: impl Iterator<Item = &'f String>,
) -> Vec<String> {
    let code = Vec::from_iter(users.iter().filter_map(|file| opener.read_without_comments(file))).join("\n");
    let used_names: HashSet<&str> = code.split(|c: char| !c.is_alphanumeric() && c != '_').collect();
    let may_set_used_variable = |line: &str| {
        line.starts_with("$ANSIBLE_VAULT")
            || line.split_once(':').is_some_and(|(name, _)| used_names.contains(name))
    };

    let mut files = Vec::new();
    for file in variable_files {
        if opener.read_without_comments(file).is_some_and(|code| code.lines().any(may_set_used_variable)) {
            files.push(file.clone());
        }
    }
    files
}
