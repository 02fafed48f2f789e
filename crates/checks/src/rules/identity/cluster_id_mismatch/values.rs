//! KL130 for ids that are written in the files: which of them is right, and how to give it to all nodes.

use std::collections::BTreeMap;

use super::given::GivenClusterId;
use super::likeness::where_ids_differ;
use crate::base::advice::existing_data::{OTHER_CLUSTER_ID, already_formatted};
use crate::base::lookups::founders;
use crate::base::lookups::outliers::cluster_id::{ClusterIdSupport, quorum_size};
use crate::base::prelude::*;
use crate::rules::identity::cluster_ids::source;
use kraftlint_knowledge::kafka::cluster_id::{IdSource, IdValue, NodeClusterId};

const TIE: &str = "The files do not show which of the ids is the right one, so choose one and use \
     it on every node.";
const OF_OTHER_CLUSTER: &str = "The other id belongs to another cluster in this project, so either the id or the list of controllers is wrong.";

pub(super) fn check(cx: &OneCluster<'_>, ids: &[GivenClusterId<'_>]) -> Option<Finding> {
    let by_id = occurrences_by_id(ids);
    if by_id.len() < 2 {
        return None;
    }

    let mut groups: Vec<&[Occurrence<'_>]> = by_id.values().map(Vec::as_slice).collect();
    let has_one_founder = founders::known(cx.members()).is_some_and(|all| all.len() == 1);
    let has_first_disk =
        |group: &[Occurrence<'_>]| group.iter().any(|one| one.is_on_disk() && one.is_of_founder());
    let strongest = groups
        .iter()
        .enumerate()
        .max_by_key(|(_, group)| (has_one_founder && has_first_disk(group), support(group)));
    let (position, _) = strongest?;
    let expected = groups.remove(position);
    let deviating = groups.concat();

    let mut finding = finding(&by_id, expected, &deviating)?;
    if let [one, other] = Vec::from_iter(by_id.keys()).as_slice() {
        finding.advice.extend(where_ids_differ(one, other).map(Advice::from));
    }
    let proven = by_id.values().filter(|group| !group.iter().all(Occurrence::is_assumed));
    if proven.count() < 2 {
        finding = finding.severity(Severity::Warning).assuming("the unknown image sets no id of its own");
    }

    finding = match id_of_quorum(cx, expected, &deviating) {
        Some(_) if is_tie(expected, &deviating) => finding.advise(TIE),
        Some(_) if deviating.iter().any(|one| one.is_for_other_cluster(cx)) => {
            finding.advise(OF_OTHER_CLUSTER)
        }
        Some(id) => finding.advise(advice(id, expected, &deviating)).fix_if(fix(id, &deviating)),
        None => finding.advise(advice_without_proof(expected, &deviating)),
    };

    let mut formatted =
        Vec::from_iter(deviating.iter().filter(|one| one.is_on_disk()).filter_map(|one| one.node));
    formatted.dedup();
    finding.advice.extend(already_formatted(&formatted, "a different id").map(Advice::from));
    Some(finding)
}

/// A place that gives a known cluster id.
#[derive(Clone, Copy)]
struct Occurrence<'m> {
    /// `None` for a format command that does not say which node it is for.
    node: Option<&'m Node>,
    id: &'m NodeClusterId,
    value: Slice<'m>,
}

impl Occurrence<'_> {
    fn is_on_disk(&self) -> bool {
        self.id.source == IdSource::Meta
    }

    /// It is the default of the image that an unknown one is taken for.
    fn is_assumed(&self) -> bool {
        self.id.source == IdSource::Image && self.node.is_some_and(|node| !node.is_image_known)
    }

    /// A dynamic quorum has the id of the controller that was formatted first, whatever the others say.
    fn is_of_founder(&self) -> bool {
        let mut formats = self.node.into_iter().flat_map(|node| node.likely_formats());
        formats.any(|format| format.standalone.is_some())
    }

    /// Does a broker have the id of other controllers in its project? Then it may have copied the wrong voters.
    fn is_for_other_cluster(&self, cx: &OneCluster<'_>) -> bool {
        let Some(at) = self.node.filter(|node| !node.is_controller()).and_then(|node| node.process) else {
            return false;
        };
        let mut controllers = cx.model.nodes_of(at.deployment).filter(|node| node.is_controller());
        controllers.any(|node| {
            cx.cluster_of(node) != Some(cx.at) && node.written_cluster_id() == Some(self.value.as_str())
        })
    }

    fn label(&self) -> String {
        let id = self.value;
        match self.node {
            Some(node) if self.id.source == IdSource::Variable => format!("{node} has {id}"),
            Some(node) => format!("{node} has {id}, from {}", source(self.id)),
            None => format!("{} has {id}", source(self.id)),
        }
    }
}

type ById<'m> = BTreeMap<&'m str, Vec<Occurrence<'m>>>;

fn occurrences_by_id<'m>(ids: &'m [GivenClusterId<'m>]) -> ById<'m> {
    let mut by_id = ById::new();
    for given in ids {
        let GivenClusterId { node, id, .. } = *given;
        let (IdValue::Known(text), Some(stored)) = (&id.value, given.value()) else { continue };
        by_id.entry(stored).or_default().push(Occurrence { node, id, value: text.slice().trim() });
    }
    by_id
}

fn support(occurrences: &[Occurrence<'_>]) -> ClusterIdSupport {
    ClusterIdSupport::count(occurrences.iter().map(|one| (one.node, one.id)))
}

/// Names the nodes, if each of them has exactly one of the ids.
fn message(by_id: &ById<'_>, expected: &[Occurrence<'_>], deviating: &[Occurrence<'_>]) -> String {
    let [right, wrong] =
        [expected, deviating].map(|all| Vec::from_iter(all.iter().filter_map(|one| one.node)));
    let mut nodes = Vec::from_iter(right.iter().chain(&wrong));
    nodes.order_by_key(|node| node.node_ref);
    nodes.dedup();

    if right.is_empty() || nodes.len() < right.len() + deviating.len() {
        let ids = join_nodes(by_id.values().filter_map(|group| Some(group.first()?.value)));
        return format!("the nodes have {} different cluster ids: {ids}", by_id.len());
    }
    if by_id.len() > 2 {
        return format!("{} have {} different cluster ids", join_nodes(nodes), by_id.len());
    }
    let has = if wrong.len() == 1 { "has" } else { "have" };
    format!("{} {has} a different cluster id from {}", join_nodes(wrong), join_nodes(right))
}

fn finding(by_id: &ById<'_>, expected: &[Occurrence<'_>], deviating: &[Occurrence<'_>]) -> Option<Finding> {
    let message = message(by_id, expected, deviating);

    let (first, rest) = deviating.split_first()?;
    let mut finding = Finding::at(Code::KL130, first.value, message)
        .label(first.label())
        .key("cluster.id")
        .help("Nodes with different cluster ids reject each other (INCONSISTENT_CLUSTER_ID).")
        .precaution(OTHER_CLUSTER_ID);

    for other in rest.iter().chain(expected) {
        finding = finding.related_value(other.value, other.label());
    }
    for node in by_id.values().flatten().filter_map(|occurrence| occurrence.node) {
        finding = finding.node(node);
    }

    if let Some((node, other)) = first.node.zip(expected.iter().find_map(|one| one.node)) {
        finding = finding.summary(format!("{node} and {other} have different cluster ids"));
    }
    finding.identity.fingerprint_file = fingerprint_file(by_id);
    Some(finding)
}

/// Baselines know the finding by the first id that is not the most common one.
fn fingerprint_file(by_id: &ById<'_>) -> Option<FileId> {
    let (most_common, _) = by_id.iter().max_by_key(|(_, group)| group.len())?;
    let (_, rarer) = by_id.iter().find(|(id, _)| *id != most_common)?;
    Some(rarer.first()?.value.span().file)
}

/// The expected id, if the files show that the quorum runs with it and no disk has another one.
fn id_of_quorum<'m>(
    cx: &OneCluster<'_>,
    expected: &[Occurrence<'m>],
    deviating: &[Occurrence<'_>],
) -> Option<&'m str> {
    let (support, dissent) = (support(expected), support(deviating));
    if dissent.disks > 0 {
        return None;
    }

    let is_formatted = support.controller_disks > 0;
    let only_brokers_deviate = dissent.controllers == 0 && support.disks + support.controllers > 0;
    // If the voters differ too, one controller may be the old cluster, and the majority may be new.
    let has_majority = support.controllers > dissent.controllers
        && quorum_size(cx).is_some_and(|voters| 2 * support.controllers > voters)
        && !deviating.iter().any(|one| one.is_of_founder());
    if !(is_formatted || only_brokers_deviate || has_majority) {
        return None;
    }

    let on_disk = expected.iter().find(|occurrence| occurrence.is_on_disk());
    on_disk.or(expected.first())?.value.known_str()
}

/// Does a lone controller stand against all of its brokers, with no disk to decide? The default of an image is nobody's choice.
fn is_tie(expected: &[Occurrence<'_>], deviating: &[Occurrence<'_>]) -> bool {
    let lone = expected.first().and_then(|first| first.node);
    lone.is_some()
        && expected.iter().all(|one| one.node == lone && !one.is_on_disk())
        && deviating.iter().all(|one| one.node != lone)
        && deviating.iter().any(|one| one.id.source != IdSource::Image)
}

/// Even a majority may be new, while the one node with another id has the data.
fn advice_without_proof(expected: &[Occurrence<'_>], deviating: &[Occurrence<'_>]) -> String {
    let most = Vec::from_iter(expected.iter().filter_map(|one| one.node));
    let is_majority = most.len() > deviating.len() && !deviating.iter().any(Occurrence::is_on_disk);
    match expected.first().filter(|_| is_majority) {
        Some(Occurrence { value, .. }) => format!(
            "Use the same cluster id on every node ({} have {value}). There is no automatic fix, because \
             the files do not show which id the cluster is running with.",
            join_nodes(most)
        ),
        None => "Use the same cluster id on every node.".to_owned(),
    }
}

/// The cluster id is not a setting of Kafka, so there is no line to paste into its configuration.
fn advice(id: &str, expected: &[Occurrence<'_>], deviating: &[Occurrence<'_>]) -> String {
    let built_in = deviating.iter().find(|occurrence| occurrence.id.source == IdSource::Image);
    if let Some(node) = built_in.and_then(|occurrence| occurrence.node) {
        let variable = node.image.facts.cluster_id_variable(node.versions);
        return format!(
            "Use the cluster id {id} on every node; the image reads it from the variable {variable}."
        );
    }

    let [right, wrong] =
        [expected, deviating].map(|all| Vec::from_iter(all.iter().filter_map(|one| one.node)));
    if right.is_empty() || wrong.len() < deviating.len() {
        return format!("Use the cluster id {id} on every node.");
    }
    format!("Change the cluster id of {} to {id}.", join_nodes(wrong))
}

fn fix(id: &str, deviating: &[Occurrence<'_>]) -> Option<Fix> {
    let mut edits = Vec::new();
    for Occurrence { value, .. } in deviating {
        edits.push(value.text().edit_at_source(value.bounds(), id)?);
    }
    Fix::of(format!("use the cluster id {id} everywhere"), edits)
}
