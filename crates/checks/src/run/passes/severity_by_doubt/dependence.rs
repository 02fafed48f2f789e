//! Decides whether a finding depends on a [`Doubt`], that is, whether the finding could be false if the doubt is
//! justified.
//!
//! For example, "there may be more brokers" affects a finding about the replication factor, but not one about a typo.

use std::cell::OnceCell;

use super::unset;
use crate::base::prelude::*;
use kraftlint_model::Clusters;
use kraftlint_model::uncertainty::doubts::{Doubt, DoubtedClaim, DoubtedProgram};

/// Answers [`Dependence::depends_on`] for the findings of one model.
pub(super) struct Dependence<'m> {
    model: &'m Model,
    clusters: &'m Clusters,
    /// The result of [`cluster_spans`], which few runs need.
    cluster_spans: OnceCell<Vec<(ClusterRef, Span)>>,
}

impl<'m> Dependence<'m> {
    pub(super) fn new(model: &'m Model, clusters: &'m Clusters) -> Dependence<'m> {
        Dependence { model, clusters, cluster_spans: OnceCell::new() }
    }

    /// Returns `true` if the finding could be false if the doubt is justified.
    pub(super) fn depends_on(&self, finding: &Finding, doubt: &Doubt) -> bool {
        if !self.is_in_project(finding, doubt) {
            return false;
        }
        let model = self.model;
        let is_about_unrelated_key =
            || doubt.subject.as_deref().is_some_and(|key| !uses_key(finding, key, model));
        // Compose and Kubernetes reject a file without looking at Kafka's settings.
        let is_refused_by_compose = finding.impact.refused_by == Some(RefusedBy::Compose);
        let is_refused_by_kubernetes = finding.impact.refused_by == Some(RefusedBy::Kubernetes);

        match &doubt.about {
            // The rules handle these doubts themselves, and so does `unset`.
            DoubtedClaim::Aspect(_) => false,
            DoubtedClaim::AsWritten => !is_about_unrelated_key(),
            DoubtedClaim::ReplacedValueIsUsed => true,
            DoubtedClaim::NodeGetsFiles => !is_about_unrelated_key() && !is_refused_by_compose,
            DoubtedClaim::BuiltByHand => !is_refused_by_compose && !is_within_property_files(finding, model),
            DoubtedClaim::ExcerptIsComplete => labelled_files(finding).len() < 2,
            DoubtedClaim::InUse => !finding.assessment.holds_without_unused_files,
            DoubtedClaim::OneCluster => finding.nodes.len() > 1 && !stops_one_deployment(finding, model),
            DoubtedClaim::JoinedByVoter => !finding.assessment.holds_without_guessed_grouping,
            DoubtedClaim::BelongsToCluster => {
                !finding.nodes.is_empty() || self.has_evidence_in_cluster(finding)
            }
            DoubtedClaim::Merged(files) => {
                labelled_files(finding).iter().filter(|file| files.contains(file)).count() > 1
            }
            DoubtedClaim::AllSettings(program) => {
                !is_refused_by_compose
                    && !is_refused_by_kubernetes
                    && unset::depends_on_unset_key(finding, *program, model)
            }
            DoubtedClaim::WholeFile(node) => {
                unset::depends_on_unset_key(finding, DoubtedProgram::Node(*node), model)
            }
            DoubtedClaim::AllNodes { .. } => finding.assessment.depends_on_broker_count,
        }
    }

    /// Returns `false` if the doubt is limited to a project that has none of the finding's nodes. A finding without
    /// nodes is treated as being about all nodes of its cluster.
    fn is_in_project(&self, finding: &Finding, doubt: &Doubt) -> bool {
        if doubt.project.is_none() {
            return true;
        }
        let nodes = if finding.nodes.is_empty() {
            let Some(cluster) = finding.cluster.and_then(|cluster| self.clusters.get(cluster)) else {
                return true;
            };
            &cluster.nodes
        } else {
            &finding.nodes
        };
        nodes.iter().filter_map(|node| self.model.node(*node)).any(|node| doubt.is_for(node))
    }

    /// Returns `true` if the finding counts the brokers of its cluster, or has a label in one of its nodes or topics.
    fn has_evidence_in_cluster(&self, finding: &Finding) -> bool {
        let Some(cluster) = finding.cluster else { return false };
        if finding.assessment.depends_on_broker_count {
            return true;
        }
        let spans = self.cluster_spans.get_or_init(|| cluster_spans(self.model, self.clusters));
        finding.labels().any(|(label, _)| is_in_cluster(label.span, cluster, spans))
    }
}

/// Returns `true` if the last of the sorted `spans` that starts at or before `label` belongs to `cluster` and contains
/// `label`.
fn is_in_cluster(label: Span, cluster: ClusterRef, spans: &[(ClusterRef, Span)]) -> bool {
    let end = spans.partition_point(|(owner, span)| {
        (*owner, span.file, span.start) <= (cluster, label.file, label.start)
    });
    let Some((owner, span)) = spans.get(..end).and_then(<[_]>::last) else { return false };
    *owner == cluster && span.contains(label)
}

/// Returns the sorted spans of each cluster's nodes, of their values, and of its topics' size limits.
fn cluster_spans(model: &Model, clusters: &Clusters) -> Vec<(ClusterRef, Span)> {
    let mut spans = Vec::new();
    for (cluster_ref, cluster) in clusters.entries() {
        for node in cluster.nodes.iter().filter_map(|node| model.node(*node)) {
            spans.extend(node.settings.iter().map(|setting| (cluster_ref, setting.value.span())));
            spans.push((cluster_ref, node.anchor));
        }
        for topic in model.topic_files.get(&Some(cluster_ref)).into_iter().flatten() {
            spans.extend(topic.max_message_bytes.as_ref().map(|limit| (cluster_ref, limit.span())));
        }
    }
    distinct(spans)
}

/// Returns `true` if the property files of the finding's nodes have the problem by themselves, wherever they run.
fn is_within_property_files(finding: &Finding, model: &Model) -> bool {
    let nodes = Vec::from_iter(finding.nodes.iter().filter_map(|node| model.node(*node)));
    let files: HashSet<&FileId> = nodes.iter().flat_map(|node| &node.mounted_files).collect();
    // A label at the name of a node says that its file does not set the key.
    let is_in_files = |span: Span| files.contains(&span.file) || nodes.iter().any(|node| node.anchor == span);

    // Whether a controller's port is reachable depends on the container, but a voter address that does not match
    // the node's listener (KL117) is wrong in any container.
    let needs_network =
        finding.broken_checks().contains(&FoundingCheck::ControllerPort) && finding.code != Code::KL117;
    let is_about_settings = finding.breaks_founding_check() || finding.impact.refused_by.is_some();
    is_about_settings && !needs_network && finding.labels().all(|(label, _)| is_in_files(label.span))
}

/// Returns `true` if the problem keeps containers of one deployment from starting, as a port published twice does. The
/// containers run together, whichever clusters they belong to.
fn stops_one_deployment(finding: &Finding, model: &Model) -> bool {
    let deployments = finding.nodes.iter().map(|node| Some(model.node(*node)?.process?.deployment));
    finding.impact.effect == Effect::RefusesStart && matches!(distinct(deployments)[..], [Some(_)])
}

/// Returns `true` if the finding names `key`, or has a label in the value that one of its nodes has for `key`.
fn uses_key(finding: &Finding, key: &str, model: &Model) -> bool {
    let has_label =
        |setting: &Setting| finding.labels().any(|(label, _)| setting.value.place().contains(label.span));
    finding.has_key(key)
        || finding.nodes.iter().filter_map(|node| model.node(*node)?.settings.get(key)).any(has_label)
}

/// Returns the distinct files in which the finding has labels.
fn labelled_files(finding: &Finding) -> Vec<FileId> {
    distinct(finding.labels().map(|(label, _)| label.span.file))
}
