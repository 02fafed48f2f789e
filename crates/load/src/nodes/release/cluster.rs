//! Narrows down the Kafka release of a node by the `kafka-storage format` commands and the other nodes of its cluster.

use crate::shared::prelude::*;
use kraftlint_knowledge::kafka::storage_tool::{self, FormatErrorKind, StorageToolInput, StorageToolSetting};
use kraftlint_knowledge::kafka::version::NamedReleases;
use kraftlint_knowledge::script::FormatCall;
use kraftlint_model::{Cluster, Clusters, ReleaseEvidence, ReleaseEvidenceKind, Table};

/// Adds evidence from its cluster to each node whose release is not named directly. All nodes of a cluster run the same release, or
/// two releases during an upgrade.
pub(crate) fn narrow_by_cluster(nodes: &mut Table<NodeRef, Node>, clusters: &Clusters) {
    for cluster in clusters {
        narrow_by_formats(nodes, cluster);

        let Some(evidence) = evidence_from_members(nodes, cluster) else { continue };
        for node_ref in &cluster.nodes {
            if let Some(node) = nodes.get_mut(*node_ref)
                && !node.is_release_stated()
                && let Some(versions) = narrowed_versions(node, &evidence)
            {
                let named = NamedReleases { versions, ..evidence.named };
                node.add_release_evidence(ReleaseEvidence { named, ..evidence.clone() });
            }
        }
    }
}

/// Keeps only the releases that accept the format commands of each node and of the whole cluster.
///
/// Skips the nodes whose release is named directly. A formatted node that seemed older than Kafka 3.0 loses that evidence first.
fn narrow_by_formats(nodes: &mut Table<NodeRef, Node>, cluster: &Cluster) {
    // The evidence from the cluster's commands only depends on a node's releases, which most nodes have in common.
    let mut cluster_evidence_cache = HashMap::default();
    for node_ref in &cluster.nodes {
        let Some(node) = nodes.get_mut(*node_ref).filter(|node| !node.is_release_stated()) else { continue };
        // Only KRaft mode needs formatting, so the key that suggested a release before 3.0 is a leftover.
        let is_formatted = !node.format_calls.is_empty() || !cluster.formats.is_empty();
        if node.is_before_3_0() && is_formatted {
            node.versions = VersionSet::all();
            node.release_evidence = Vec::new();
        }

        let versions = node.versions;
        let cluster_evidence = cluster_evidence_cache
            .entry(versions)
            .or_insert_with(|| evidence_in_formats(&cluster.formats, versions));
        for evidence in evidence_in_formats(&node.format_calls, versions)
            .into_iter()
            .chain(cluster_evidence.iter().cloned())
        {
            if let Some(versions) = narrowed_versions(node, &evidence) {
                node.add_release_evidence(ReleaseEvidence { named: NamedReleases::of(versions), ..evidence });
            }
        }
    }
}

/// Returns the node's releases that agree with `evidence`, or `None` if that would leave all of them or none.
fn narrowed_versions(node: &Node, evidence: &ReleaseEvidence) -> Option<VersionSet> {
    let remaining = node.versions.and(evidence.named.versions);
    if remaining.is_empty() || remaining == node.versions { None } else { Some(remaining) }
}

/// Returns all releases that are named directly for a node of `cluster`, or else those of the node with the fewest possible releases.
fn evidence_from_members(nodes: &Table<NodeRef, Node>, cluster: &Cluster) -> Option<ReleaseEvidence> {
    let members = || cluster.nodes.iter().filter_map(|node_ref| nodes.get(*node_ref));
    let mut with_named_release = members().filter(|node| node.is_release_stated());
    let (source, versions) = if let Some(first) = with_named_release.next() {
        (first, with_named_release.fold(first.versions, |versions, node| versions.or(node.versions)))
    } else {
        let narrowest = members().min_by_key(|node| node.versions.iter().count())?;
        (narrowest, narrowest.versions)
    };

    Some(ReleaseEvidence {
        kind: ReleaseEvidenceKind::Cluster,
        text: source.name.clone(),
        span: source.release_evidence.last().and_then(|evidence| evidence.span),
        named: NamedReleases { versions, is_before_catalog: source.is_before_3_0() },
    })
}

/// Returns the evidence in `formats` about which of the `versions` are used. Of several commands that allow the same releases, only the
/// first is kept.
fn evidence_in_formats(formats: &[FormatCall], versions: VersionSet) -> Vec<ReleaseEvidence> {
    let mut listed_versions = HashSet::default();
    let evidence = formats.iter().filter_map(|format| evidence_in_format(format, versions));
    evidence.filter(|evidence| listed_versions.insert(evidence.named.versions)).collect()
}

/// Returns the `versions` that accept `format`, if some releases reject one of its options or values.
fn evidence_in_format(format: &FormatCall, versions: VersionSet) -> Option<ReleaseEvidence> {
    let unknown_server = StorageToolInput {
        roles: None,
        id: None,
        has_voters: None,
        setting: &|_| StorageToolSetting::Unknown,
        controller_listener: None,
        log_dirs: 0,
        directories: Vec::new(),
    };

    let mut accepting = versions;
    let mut first_rejected_word = None;
    for (error, rejecting) in storage_tool::format_errors(&format.words, &unknown_server, versions) {
        if matches!(error.kind, FormatErrorKind::NotYet | FormatErrorKind::Value) {
            accepting = accepting.without(rejecting);
            first_rejected_word = first_rejected_word.or(error.rejected_text);
        }
    }

    let word = first_rejected_word?;
    Some(ReleaseEvidence {
        kind: ReleaseEvidenceKind::Setting,
        text: word.as_str().to_owned(),
        span: Some(word.span()),
        named: NamedReleases::of(accepting),
    })
}
