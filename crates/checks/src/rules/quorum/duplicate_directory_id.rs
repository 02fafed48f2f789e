//! KL135: two brokers with the same `directory.id`, because a formatted disk was copied.
//!
//! Source: booted clusters of 3.6.2, which ignores it, 3.9.2 and 4.3.1.

use crate::base::prelude::*;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let checking = VersionSet::since((3, 7, 0));
    let mut seen: HashMap<&str, (&Node, &Text)> = HashMap::default();
    for node in cx.members().filter(|n| n.is_broker() && n.versions.intersects(checking)) {
        for id in node.meta_properties.iter().filter_map(|m| m.directory_id.as_ref()) {
            let Some(text) = id.known_str().map(str::trim).filter(|t| !t.is_empty()) else { continue };
            let (other, theirs) = *seen.entry(text).or_insert((node, id));
            if other.id().zip(node.id()).is_none_or(|(a, b)| a == b) {
                continue;
            }
            let message =
                format!("{} and {} have a directory with the same directory.id", other.title(), node.title());
            let is_certain = node.versions.is_subset_of(checking);
            let finding = Finding::at(Code::KL135, id.slice(), message)
                    .label("copied from the other broker")
                    .related_text(theirs, format!("the same on {}", other.title()))
                    .severity(if is_certain { Severity::Error } else { Severity::Warning })
                    .help(
                        "The controller accepts only the first of them. If the new broker has no data of its own, move its directory aside, and format it with the \
                         cluster id of the others: this creates a new directory.id.",
                    )
                    .node(node)
                    .node(other)
                    .key("directory.id");
            out.push(finding);
        }
    }
}
