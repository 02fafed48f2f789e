//! Cluster ids that may not be the ones compared: each container computes its own, or a node is formatted twice.

use super::collector::{DoubtCause, DoubtCollector};
use crate::shared::prelude::*;
use kraftlint_knowledge::kafka::cluster_id::{IdSource, IdValue, NodeClusterId};

pub(super) fn find(notes: &mut DoubtCollector<'_>) {
    let (sources, model) = (&notes.reader.sources, notes.model);
    for node in &model.nodes {
        if let Some(place) = second_id(node).or_else(|| second_id_in_container(node)) {
            notes.give(node, DoubtCause::Edit.may_set("cluster.id", place));
        }

        let Some(process) = model.process_of(node) else { continue };
        let mut ids = node.cluster_ids.iter().filter(|id| id.source == IdSource::Variable);
        if let Some(id) = ids.find(|id| is_computed(sources, process, id)) {
            notes.give(node, DoubtCause::Computed.may_set("cluster.id", id.span));
        }
    }
}

/// Only the first format command of a node is compared, but it is not known which file runs first.
fn second_id(node: &Node) -> Option<Span> {
    if node.process.is_some() || node.host.is_some() || !node.metas.is_empty() {
        return None;
    }
    let mut ids = node.cluster_ids.iter().filter(|id| id.source == IdSource::Format);
    let first = ids.next()?;
    let differs = |other: &NodeClusterId| match (&first.value, &other.value) {
        (IdValue::Known(one), IdValue::Known(other)) => one.as_str() != other.as_str(),
        _ => true,
    };
    ids.find(|other| other.span.file != first.span.file && differs(other)).map(|other| other.span)
}

/// The build, a command and the image's entrypoint may each format the storage. Which of them succeeds is not known.
fn second_id_in_container(node: &Node) -> Option<Span> {
    if node.process.is_none() || !node.metas.is_empty() {
        return None;
    }
    let first = node.cluster_ids.iter().find(|id| id.source == IdSource::Format)?;
    let IdValue::Known(compared) = &first.value else { return None };
    let differs = |id: &&NodeClusterId| !matches!(&id.value, IdValue::Known(other) if other.as_str() == compared.as_str());
    node.cluster_ids.iter().filter(|id| id.source != IdSource::Image).find(differs).map(|_| first.span)
}

fn is_computed(sources: &Sources, process: &Process, id: &NodeClusterId) -> bool {
    match &id.value {
        // Swarm fills in `{{.Task.Slot}}` for each container.
        IdValue::Known(text) => text.as_str().contains("{{"),
        IdValue::Unknown => !is_passed_in(process, id.span) || sources.text(id.span).contains("fieldRef"),
        IdValue::Random => false,
    }
}

/// Is the value at `place` in a variable that the container gets from its platform, and not from its own commands?
fn is_passed_in(process: &Process, place: Span) -> bool {
    process.environment.iter().any(|variable| match &variable.value {
        Some(value) => value.place().contains(place) || value.slice().spans().contains(&place),
        None => variable.name.place().contains(place),
    })
}
