//! The cluster id that the format command of a systemd unit takes from an `EnvironmentFile=`.
//!
//! For `/etc/default/kafka`, it tries `etc/default/kafka`, `default/kafka` and `kafka`: first in the folder of the node's settings
//! and above it, then beside the unit.

use crate::shared::prelude::*;
use crate::shared::shell::command_kinds::{id_variable, id_with_value};
use kraftlint_knowledge::kafka::cluster_id::{IdValue, NodeClusterId};
use kraftlint_knowledge::kafka::placeholder;
use kraftlint_model::{Cluster, Clusters};

/// Gives each node the id in its host's file. One unit may be for all nodes of a cluster.
pub(crate) fn fill_in(reader: &mut Reader<'_>, model: &mut Model, clusters: &Clusters) {
    for cluster in clusters {
        for &at in &cluster.nodes {
            let Some(node) = model.node(at).filter(|node| node.process.is_none() && node.host.is_none())
            else {
                continue;
            };
            if let Some(id) =
                written_id(&reader.sources, node, cluster).and_then(|id| look_up(reader, model, node, id))
                && let Some(node) = model.nodes.get_mut(at)
            {
                node.cluster_ids = vec![id];
            }
        }
    }
}

/// The id in the node's only format command, or else in the one of its cluster that is nearer to it than any other.
fn written_id<'m>(sources: &Sources, node: &'m Node, cluster: &'m Cluster) -> Option<&'m NodeClusterId> {
    let ids = if node.cluster_ids.is_empty() { &cluster.ids } else { &node.cluster_ids };
    if node.cluster_ids.len() > 1 || !matches!(ids.first()?.value, IdValue::Unknown) {
        return None;
    }
    let nearness = |id: &NodeClusterId| path::common(&node.folder, sources.name(id.span.file)).len();
    let best = ids.iter().map(nearness).max()?;
    let mut nearest = ids.iter().filter(|id| nearness(id) == best);
    nearest.next().filter(|_| nearest.next().is_none())
}

/// A later file overrides an earlier one, so the search ends at one that is not here.
fn look_up(reader: &mut Reader<'_>, model: &Model, node: &Node, id: &NodeClusterId) -> Option<NodeClusterId> {
    let name = id_variable(&reader.sources, id)?;
    let part = reader.sources.name(id.span.file);
    let unit_name = script::unit_of_drop_in(part).unwrap_or(part).to_owned();
    let unit = model.scripts.get(reader.sources.find(&unit_name)?)?;
    let assignment = format!("{name}=");
    if unit
        .settings
        .iter()
        .any(|(key, value)| key.starts_with("Exec") && value.as_str().contains(&assignment))
    {
        return None;
    }

    for written in Vec::from_iter(unit.values("EnvironmentFile")).into_iter().rev() {
        let file = find_file(reader, written.as_str(), &node.folder, path::parent(&unit_name))?;
        let text = reader.text(&file)?;
        let mark = reader.sources.file(text.file()).content().mark_len();
        let lines = script::unit_lines(text.slice().range(mark..text.as_str().len()));
        if let Some((_, value)) = lines.iter().rfind(|(key, _)| *key == name) {
            reader.log.note(&file, true, "the variables of a systemd unit");
            reader
                .log
                .comments
                .extend(script::comment_lines(value.file(), reader.sources.file(value.file()).as_str()));
            return id_with_value(&placeholder::unknown(&plain_value(value)?));
        }
    }
    None
}

/// The file with the longest end of the `written` path, nearest to the node's settings or else beside the unit.
fn find_file(reader: &Reader<'_>, written: &str, of_node: &str, of_unit: &str) -> Option<String> {
    let whole = written.trim_start_matches('-').strip_prefix('/')?;
    let ends = std::iter::successors(Some(whole), |rest| Some(rest.split_once('/')?.1));
    let top = path::common(of_node, of_unit);
    let folders = path::upwards(of_node).take_while(|folder| folder.len() >= top.len()).chain([of_unit]);

    let mut files = folders.flat_map(|folder| ends.clone().map(move |end| path::join(folder, end)));
    files.find(|file| reader.files.kind(file) == Kind::File)
}

/// The value without its quotes. `None` for one that a template or a person still has to fill in.
fn plain_value(value: &Text) -> Option<Text> {
    let inside = value.as_str().trim_matches(['"', '\'']);
    let start = value.as_str().find(inside)?;
    let is_plain = !inside.is_empty() && !inside.contains(['$', '{', '\\', ' ']);
    is_plain.then(|| value.slice().range(start..start + inside.len()).to_text())
}
