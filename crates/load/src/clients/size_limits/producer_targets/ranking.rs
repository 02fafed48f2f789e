//! Compares the candidate clusters of one producer with each other, to decide how likely the producer is to write to each.

use std::cmp::Reverse;

use super::addresses::AddressEvidence;
use super::ties::ClusterTie;
use super::{ClusterCandidate, ProducerTarget};
use crate::shared::prelude::*;
use kraftlint_model::ClusterRef;
use kraftlint_model::clients::size_limits::{ProducerDoubt, ProducerReach};

/// Turns the candidates into targets, in the same order.
///
/// Close clusters are likely. Without any, the possible cluster with the best address evidence represents all possible ones. A cluster
/// with another address or stage is dropped if there is a close or possible one.
pub(super) fn rank_candidates(candidates: &[(ClusterCandidate, ClusterTie)]) -> Vec<ProducerTarget> {
    let has_close = candidates.iter().any(|(_, tie)| *tie == ClusterTie::Close);
    let possible = possible_clusters(candidates);
    let has_better_cluster = has_close || !possible.is_empty();

    let mut targets = Vec::new();
    for &(ClusterCandidate { cluster, evidence }, tie) in candidates {
        let reach = match tie {
            ClusterTie::Close => ProducerReach::Likely,
            ClusterTie::Possible => match possible.as_slice() {
                [_] if !has_close => ProducerReach::Likely,
                [best, others @ ..] if !has_close && *best == cluster => {
                    ProducerReach::OrOneOf(others.to_vec())
                }
                _ => ProducerReach::Unsure(ProducerDoubt::SeveralClusters),
            },
            ClusterTie::Separate(ProducerDoubt::OtherAddress | ProducerDoubt::OtherStage)
                if has_better_cluster =>
            {
                continue;
            }
            ClusterTie::Separate(reason) => ProducerReach::Unsure(reason),
        };
        targets.push(ProducerTarget { cluster, reach, is_named: evidence == AddressEvidence::Named });
    }
    targets
}

/// Returns the clusters with a [`ClusterTie::Possible`], starting with the strongest address evidence.
fn possible_clusters(candidates: &[(ClusterCandidate, ClusterTie)]) -> Vec<ClusterRef> {
    let mut possible = Vec::from_iter(candidates.iter().filter(|(_, tie)| *tie == ClusterTie::Possible));
    possible.order_by_key(|(candidate, _)| Reverse(candidate.evidence));
    possible.into_iter().map(|(candidate, _)| candidate.cluster).collect()
}
