//! Resolves the cluster id that the format command of a systemd unit takes from an `EnvironmentFile=`.
//!
//! `/etc/default/kafka` is searched for as `etc/default/kafka`, `default/kafka` and `kafka`: first in the folder of the node's settings
//! and above it, then next to the unit.

use crate::shared::prelude::*;
use crate::shared::shell::command_kinds::{cluster_id_from_value, variable_of_unknown_id};
use kraftlint_knowledge::kafka::cluster_id::{IdValue, NodeClusterId};
use kraftlint_knowledge::kafka::placeholder;
use kraftlint_model::{Cluster, Clusters, ScriptFile};

/// Gives each node the cluster id in the environment file of its host. One unit may be shared by all nodes of a cluster.
pub(crate) fn fill_in(reader: &mut Reader<'_>, model: &mut Model, clusters: &Clusters) {
    for cluster in clusters {
        for &node_ref in &cluster.nodes {
            if let Some(node) = model.node(node_ref)
                && node.process.is_none()
                && node.host.is_none()
                && let Some(unresolved) = unresolved_id(&reader.sources, node, cluster)
                && let Some(id) = resolve_id(reader, model, node, unresolved)
                && let Some(node) = model.nodes.get_mut(node_ref)
            {
                node.cluster_ids = vec![id];
            }
        }
    }
}

/// Returns the only cluster id of `node`, or, if it has none, the id of `cluster` whose file is nearer to the node than all others.
///
/// Returns `None` unless the first of these ids is unknown.
fn unresolved_id<'m>(sources: &Sources, node: &'m Node, cluster: &'m Cluster) -> Option<&'m NodeClusterId> {
    let ids = if node.cluster_ids.is_empty() { &cluster.ids } else { &node.cluster_ids };
    if node.cluster_ids.len() > 1 || !matches!(ids.first()?.value, IdValue::Unknown) {
        return None;
    }

    let shared_prefix_len =
        |id: &NodeClusterId| path::common_folder(&node.folder, sources.name(id.span.file)).len();
    let longest = ids.iter().map(shared_prefix_len).max()?;
    let mut nearest = ids.iter().filter(|id| shared_prefix_len(id) == longest);
    let first = nearest.next()?;
    nearest.next().is_none().then_some(first)
}

/// Looks up the variable that `id` is written as, such as `${CLUSTER_ID}`, in the environment files of its unit.
fn resolve_id(
    reader: &mut Reader<'_>,
    model: &Model,
    node: &Node,
    id: &NodeClusterId,
) -> Option<NodeClusterId> {
    let variable = variable_of_unknown_id(&reader.sources, id)?;
    let id_path = reader.sources.name(id.span.file);
    let unit_path = script::unit_of_drop_in(id_path).unwrap_or(id_path).to_owned();
    let unit = model.scripts.get(reader.sources.find(&unit_path)?)?;
    if assigns_in_command(unit, &variable) {
        return None;
    }

    // A later file overrides an earlier one, so the search goes backwards, and ends at a file that cannot be found.
    for env_file in Vec::from_iter(unit.values("EnvironmentFile")).into_iter().rev() {
        let file = find_env_file(reader, env_file.as_str(), &node.folder, path::parent(&unit_path))?;
        let text = reader.read_text(&file)?;
        let bom_len = reader.sources.file(text.file()).content().byte_order_mark_len();
        let assignments = script::unit_lines(text.slice().range(bom_len..text.as_str().len()));
        let Some((_, value)) = assignments.iter().rfind(|(key, _)| *key == variable) else { continue };

        reader.log.note(&file, true, "the variables of a systemd unit");
        let source = reader.sources.file(value.file());
        reader.log.comments.extend(script::comment_lines(value.file(), source.as_str()));
        return cluster_id_from_value(&placeholder::replace_with_holes(&literal_value(value)?));
    }
    None
}

/// Returns `true` if a command of `unit`, such as its `ExecStartPre=`, assigns `variable` itself.
fn assigns_in_command(unit: &ScriptFile, variable: &str) -> bool {
    let assignment = format!("{variable}=");
    unit.settings.iter().any(|(key, value)| key.starts_with("Exec") && value.as_str().contains(&assignment))
}

/// Returns the checked file that corresponds to the absolute path `env_file`, in the search order of the module's documentation.
fn find_env_file(
    reader: &Reader<'_>,
    env_file: &str,
    node_folder: &str,
    unit_folder: &str,
) -> Option<String> {
    // A leading `-` tells systemd that the file is optional.
    let relative_path = env_file.trim_start_matches('-').strip_prefix('/')?;
    let suffixes = std::iter::successors(Some(relative_path), |rest| Some(rest.split_once('/')?.1));
    let common_ancestor = path::common_folder(node_folder, unit_folder);
    let folders = path::upwards(node_folder)
        .take_while(|folder| folder.len() >= common_ancestor.len())
        .chain([unit_folder]);

    let mut files = folders.flat_map(|folder| suffixes.clone().map(move |suffix| path::join(folder, suffix)));
    files.find(|file| reader.files.kind(file) == Kind::File)
}

/// Returns `value` without its quotes, or `None` if a template or a person still has to fill it in.
fn literal_value(value: &Text) -> Option<Text> {
    let unquoted = value.as_str().trim_matches(['"', '\'']);
    if unquoted.is_empty() || unquoted.contains(['$', '{', '\\', ' ']) {
        return None;
    }
    let start = value.as_str().find(unquoted)?;
    Some(value.slice().range(start..start + unquoted.len()).to_text())
}
