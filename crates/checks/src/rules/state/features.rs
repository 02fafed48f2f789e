//! Which releases can run with the features that a cluster has finalized.
//!
//! Sources: `Feature.latestProduction` in each release; for Confluent Server, `kraft/dynamic-quorum/README.md`
//! in confluentinc/confluent-kubernetes-examples.

use crate::base::lookups::minor_release::MinorRelease;
use crate::base::prelude::*;
use kraftlint_reading::state::{ClusterState, StateValue};

const METADATA: &str = "metadata.version";
/// Confluent Server finalizes this one instead.
const CONFLUENT_METADATA: &str = "confluent.metadata.version";

/// A feature that is switched on.
struct Feature<'s> {
    name: &'s str,
    level: &'s StateValue,
    /// The first release with this level; `None` if that is unknown.
    since: Option<MinorRelease>,
}

fn finalized(state: &ClusterState) -> Vec<Feature<'_>> {
    let mut features = Vec::new();
    for (name, level) in &state.features {
        let since = match (name.as_str(), level.known().unwrap_or_default()) {
            (_, "0") => continue,
            (METADATA, "UNKNOWN") if state.features.contains_key(CONFLUENT_METADATA) => continue,
            (METADATA | CONFLUENT_METADATA, version) => version,
            ("kraft.version", "1") => "3.9",
            ("group.version" | "eligible.leader.replicas.version", "1")
            | ("transaction.version", "1" | "2") => "4.0",
            ("share.version", "1") => "4.1",
            ("streams.version", "1") => "4.2",
            ("share.version", "2") => "4.4",
            _ => "",
        };
        features.push(Feature { name, level, since: MinorRelease::parse(since) });
    }
    features
}

/// The saved `metadata.version`, if the release has it, and also all other features that are switched on.
pub(crate) fn fitting_version(state: &ClusterState, release: MinorRelease) -> Option<&StateValue> {
    let features = finalized(state);
    if !features.iter().all(|feature| feature.since.is_some_and(|since| since <= release)) {
        return None;
    }
    Some(features.iter().find(|feature| feature.name.ends_with(METADATA))?.level)
}

/// The finding for a node whose release lacks a feature of its cluster.
pub(crate) fn too_old(rule: Code, state: &ClusterState, node: &Node) -> Option<Finding> {
    // The newest known release also stands for later ones.
    if !node.is_kraft() || node.versions.newest()?.parts() == VersionSet::all().newest()?.parts() {
        return None;
    }

    let mut features = finalized(state);
    if node.settings.get("unstable.feature.versions.enable").is_some() {
        features.retain(|feature| feature.name.ends_with(METADATA));
    }
    let newest = features.iter().max_by_key(|feature| (feature.since, feature.name.ends_with(METADATA)))?;
    let needed = newest.since?;
    if needed <= MinorRelease::of(node)? {
        return None;
    }

    let (release, level) = (node.describe_release(), newest.level.known()?);
    let message = format!("Kafka {release} does not know the {} {level} of this cluster", newest.name);
    let finding = Finding::new(rule, place_of_release(node), message)
        .label("too old")
        .related(newest.level.span, "in the running cluster")
        .help("A node cannot run with that release.")
        .advise(format!(
            "Use Kafka {}.{} or later: that version can rarely be lowered.",
            needed.major, needed.minor
        ));
    Some(finding.key(METADATA))
}

pub(crate) fn place_of_release(node: &Node) -> Span {
    node.release_evidence.iter().find_map(|evidence| evidence.span).unwrap_or(node.anchor)
}

/// Does the change start this node anew?
pub(crate) fn restarts(cx: &Context<'_>, old: &Node, new: &Node) -> bool {
    old.versions != new.versions || cx.settings.run.restarts.contains(&new.name)
}
