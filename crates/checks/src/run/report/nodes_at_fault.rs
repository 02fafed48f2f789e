//! Tells the nodes that are at fault from those that a finding only compares them with.
//!
//! The primary label points to the value to change. A node whose labels all point to other values is not at fault.

use std::collections::BTreeMap;

use crate::base::finding::Finding;
use kraftlint_model::{Model, Node, NodeRef};
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::{FileId, Sources, Span};

/// Fills [`Finding::compared`].
pub(crate) fn find(found: &mut [Finding], model: &Model, sources: &Sources) {
    for finding in found.iter_mut().filter(|finding| finding.nodes.len() > 1) {
        let own: Vec<&Node> = finding.nodes.iter().filter_map(|at| model.node(*at)).collect();
        finding.compared = compared(finding, &own, sources);
    }
}

fn compared(finding: &Finding, nodes: &[&Node], sources: &Sources) -> Vec<(NodeRef, Span)> {
    let labels: BTreeMap<_, _> =
        finding.labels().map(|(label, _)| ((label.span.file, label.span.start), label.span)).collect();
    // A label at the name of a node says that it does not set the key.
    let anchors: HashSet<Span> = nodes.iter().map(|node| node.anchor).collect();
    let value = |span: Span| (!anchors.contains(&span)).then(|| sources.text(span));
    let odd = value(finding.primary.span);
    let mut users: HashMap<FileId, usize> = HashMap::default();
    nodes.iter().flat_map(|node| &node.files).for_each(|file| *users.entry(*file).or_default() += 1);

    let compared = nodes.iter().filter_map(|node| {
        let own_files = node.files.iter().filter(|file| users.get(file) == Some(&1));
        let places = own_files
            .map(|file| Span::new(*file, 0..usize::MAX))
            .chain(node.settings.iter().flat_map(|setting| setting.place().spans()))
            .chain(node.cluster_ids.iter().map(|id| id.span))
            .chain([node.anchor]);
        let own: Vec<Span> = places
            .flat_map(|place| labels.range((place.file, place.start)..=(place.file, place.end)))
            .map(|(_, span)| *span)
            .collect();
        let first = *own.first()?;
        own.iter().all(|span| value(*span) != odd).then_some((node.node_ref, first))
    });
    let compared: Vec<_> = compared.collect();
    if compared.len() < finding.nodes.len() { compared } else { Vec::new() }
}
