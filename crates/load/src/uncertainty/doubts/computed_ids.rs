//! Finds nodes whose cluster id may differ from the one that was checked: each container computes its own, or a node is formatted twice.

use super::collector::{DoubtCause, DoubtCollector};
use crate::shared::prelude::*;
use kraftlint_knowledge::kafka::cluster_id::{IdSource, IdValue, NodeClusterId};

pub(super) fn find(collector: &mut DoubtCollector<'_>) {
    let (sources, model) = (&collector.reader.sources, collector.model);
    for node in &model.nodes {
        if let Some(place) = second_id_on_host(node).or_else(|| second_id_in_container(node)) {
            collector.add_to_node(node, DoubtCause::Edit.may_set("cluster.id", place));
        }

        let Some(process) = model.process_of(node) else { continue };
        let mut ids = node.cluster_ids.iter().filter(|id| id.source == IdSource::Variable);
        if let Some(id) = ids.find(|id| is_computed(sources, process, id)) {
            collector.add_to_node(node, DoubtCause::Computed.may_set("cluster.id", id.span));
        }
    }
}

/// Returns the place of a format command in a second file that may give a node outside containers another id. Only the first
/// command is checked, but it is unknown which file runs first.
fn second_id_on_host(node: &Node) -> Option<Span> {
    // A saved `meta.properties` shows which id the node has.
    if node.process.is_some() || node.host.is_some() || !node.meta_properties.is_empty() {
        return None;
    }
    let mut ids = node.cluster_ids.iter().filter(|id| id.source == IdSource::Format);
    let first = ids.next()?;
    let differs = |other: &NodeClusterId| match (&first.value, &other.value) {
        (IdValue::Known(first_id), IdValue::Known(other)) => first_id.as_str() != other.as_str(),
        _ => true,
    };
    ids.find(|other| other.span.file != first.span.file && differs(other)).map(|other| other.span)
}

/// Returns the place of a container's first format command, if another command or a variable may give it a different id.
///
/// The image build, a command and the entrypoint may each format the storage, and it is unknown which of them succeeds.
fn second_id_in_container(node: &Node) -> Option<Span> {
    if node.process.is_none() || !node.meta_properties.is_empty() {
        return None;
    }
    let first = node.cluster_ids.iter().find(|id| id.source == IdSource::Format)?;
    let IdValue::Known(first_id) = &first.value else { return None };
    let differs = |id: &NodeClusterId| !matches!(&id.value, IdValue::Known(other) if other.as_str() == first_id.as_str());
    let has_other_id = node.cluster_ids.iter().filter(|id| id.source != IdSource::Image).any(differs);
    has_other_id.then_some(first.span)
}

/// Returns `true` if the id in a variable may be different in each container.
fn is_computed(sources: &Sources, process: &Process, id: &NodeClusterId) -> bool {
    match &id.value {
        // Swarm fills in `{{.Task.Slot}}` for each container.
        IdValue::Known(text) => text.as_str().contains("{{"),
        // A container's own commands may compute any id, and Kubernetes' `fieldRef` reads a field of each pod.
        IdValue::Unknown => !is_passed_in(process, id.span) || sources.text(id.span).contains("fieldRef"),
        IdValue::Random => false,
    }
}

/// Returns `true` if `place` is in a variable that the container gets from its platform, and not from its own commands.
fn is_passed_in(process: &Process, place: Span) -> bool {
    process.environment.iter().any(|variable| match &variable.value {
        Some(value) => value.place().contains(place) || value.slice().spans().contains(&place),
        None => variable.name.place().contains(place),
    })
}
