//! Clusters of Confluent's operator that span several sites. There the user chooses the ids and the voters, site by site.

use super::collector::{DoubtCause, DoubtCollector};
use kraftlint_model::Operator;

const OFFSET: &str = "platform.confluent.io/broker-id-offset";

pub(super) fn find(notes: &mut DoubtCollector<'_>) {
    let (model, objects) = (notes.model, notes.objects);
    for node in &model.nodes {
        if !node.member.as_ref().is_some_and(|own| own.operator == Operator::Confluent && !own.is_whole) {
            continue;
        }
        let file = notes.reader.sources.origin(node.anchor).file;
        for object in objects.of(file) {
            let offset = object.root.at("metadata.annotations").get(OFFSET).place();
            let voters = object.root.span("spec.controllerQuorumVoters");
            let chosen = [("node.id", offset), ("controller.quorum.voters", voters), ("cluster.id", voters)];
            for (key, place) in chosen {
                let Some(place) = place else { continue };
                notes.give(node, DoubtCause::OtherSites.may_set(key, place));
            }
        }
    }
}
