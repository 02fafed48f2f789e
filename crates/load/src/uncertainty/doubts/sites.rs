//! Finds clusters of Confluent's operator that span several sites. In these, the user sets the ids and the voters for each site.

use super::collector::{DoubtCause, DoubtCollector};
use kraftlint_model::Operator;

const ID_OFFSET_ANNOTATION: &str = "platform.confluent.io/broker-id-offset";

/// Adds a doubt for each id and list of voters that has to agree with those of another site, whose files may be missing.
pub(super) fn find(collector: &mut DoubtCollector<'_>) {
    let (model, objects) = (collector.model, collector.objects);
    for node in &model.nodes {
        let Some(member) = &node.operator_member else { continue };
        if member.operator != Operator::Confluent || member.has_all_nodes {
            continue;
        }
        let file = collector.reader.sources.origin(node.anchor).file;
        for object in objects.written_in(file) {
            let offset = object.root.lookup("metadata.annotations").get(ID_OFFSET_ANNOTATION).place();
            let voters = object.root.span("spec.controllerQuorumVoters");
            let per_site_settings =
                [("node.id", offset), ("controller.quorum.voters", voters), ("cluster.id", voters)];
            for (key, place) in per_site_settings {
                let Some(place) = place else { continue };
                collector.add_to_node(node, DoubtCause::OtherSites.may_set(key, place));
            }
        }
    }
}
