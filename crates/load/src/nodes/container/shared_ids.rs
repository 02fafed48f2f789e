//! Handles nodes that get their id from the same line of a property file, which an unread program may rewrite.

use crate::shared::prelude::*;
use crate::shared::properties::edited;

/// Makes the id and the addresses unknown for nodes that share the line with their id, if an unread program may rewrite its file.
///
/// That program probably gives each node its own values.
pub(super) fn forget_shared_identities(reader: &Reader<'_>, nodes: &mut [Node]) {
    if reader.assumed.rewritten_nodes.is_empty() {
        return;
    }

    let mut node_counts: HashMap<Span, usize> = HashMap::default();
    for span in nodes.iter().filter_map(|node| rewritable_id_span(reader, node)) {
        *node_counts.entry(span).or_default() += 1;
    }

    for node in nodes {
        let Some(span) = rewritable_id_span(reader, node) else { continue };
        if node_counts.get(&span).is_some_and(|count| *count > 1) {
            edited::forget_values(node, is_identity_from_file);
        }
    }
}

/// Returns the span of the node's id, if it is written in a property file that an unread program may rewrite.
fn rewritable_id_span(reader: &Reader<'_>, node: &Node) -> Option<Span> {
    let id = node.id_setting()?;
    let is_written_in_file = id.origin == SettingOrigin::File && id.name.file() == id.value.file();
    if !is_written_in_file || !reader.assumed.rewritten_nodes.contains(&(node.process, node.anchor)) {
        return None;
    }
    Some(id.value.span())
}

/// Returns `true` for an id, the advertised listeners or a value with `localhost`, if the setting comes from a property file.
fn is_identity_from_file(setting: &Setting) -> bool {
    let is_identity_key = matches!(setting.key(), "node.id" | "broker.id" | "advertised.listeners");
    setting.origin == SettingOrigin::File && (is_identity_key || setting.value.as_str().contains("localhost"))
}
