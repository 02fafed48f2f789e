//! Finds the clusters that a program may write to: those near it, unless its address, its stage or its folder speaks against them.

mod addresses;
mod ranking;
mod ties;
mod topology;

use std::rc::Rc;

use super::clues::{BrokerAddress, OwnerClues};
use super::programs::LimitedProgram;
use crate::clusters::assign_clients::declared::DeclaredClusters;
use crate::clusters::assign_clients::unproven::UnprovenMatches;
use crate::shared::prelude::*;
use addresses::AddressEvidence;
use kraftlint_model::clients::size_limits::ProducerReach;
use kraftlint_model::{ClusterRef, Clusters};
use topology::ClusterTopology;

/// With more clusters near it, a program is only compared with those that its address names. That keeps the time linear.
const MAX_NEARBY_CLUSTERS: usize = 32;

/// A cluster that a producer may write to.
pub(super) struct ProducerTarget {
    pub(super) cluster: ClusterRef,
    pub(super) reach: ProducerReach,
    /// Whether the producer's address or the user's `kraftlint.toml` names the cluster.
    pub(super) is_named: bool,
}

impl ProducerTarget {
    pub(super) fn clusters(targets: &[ProducerTarget]) -> Vec<ClusterRef> {
        targets.iter().map(|target| target.cluster).collect()
    }
}

/// A cluster, with what a program's addresses say about it.
#[derive(Clone, Copy)]
struct ClusterCandidate {
    cluster: ClusterRef,
    evidence: AddressEvidence,
}

/// The folder of a setup (see [`Model::setup`]), and the broker addresses of a program in it.
type NearbyQuery<'m> = (&'m str, Vec<BrokerAddress>);

/// Matches programs with clusters. Results are cached, because many programs have the same setup and addresses.
pub(super) struct ProducerTargets<'m> {
    model: &'m Model,
    sources: &'m Sources,
    files: &'m dyn Files,
    topology: ClusterTopology<'m>,
    declared: DeclaredClusters<'m>,
    unproven: UnprovenMatches<'m>,
    nearby_cache: HashMap<NearbyQuery<'m>, Option<Rc<[ClusterCandidate]>>>,
    evidence_cache: HashMap<(ClusterRef, BrokerAddress), AddressEvidence>,
}

impl<'m> ProducerTargets<'m> {
    pub(super) fn new(
        reader: &'m Reader<'m>,
        model: &'m Model,
        clusters: &'m Clusters,
    ) -> ProducerTargets<'m> {
        ProducerTargets {
            model,
            sources: &reader.sources,
            files: reader.files,
            topology: ClusterTopology::new(&reader.sources, model, clusters),
            declared: DeclaredClusters::new(reader, model, clusters),
            unproven: UnprovenMatches::new(model, &reader.sources, reader.files),
            nearby_cache: HashMap::default(),
            evidence_cache: HashMap::default(),
        }
    }

    /// Returns the clusters that the program may write to.
    ///
    /// The list is empty if the program's cluster is not in these files. The result is `None` if no clusters or too many are near.
    pub(super) fn for_program(&mut self, program: &LimitedProgram) -> Option<Vec<ProducerTarget>> {
        let brokers = addresses::nearest_brokers(program);
        if addresses::are_all_hosted(&brokers) {
            return Some(Vec::new());
        }
        if self.declared.covers(program.file) {
            return Some(Vec::from_iter(self.declared_target(program)));
        }

        let mut candidates = self.candidates(program, &brokers)?;
        if addresses::is_profile_for_remote_brokers(program, &brokers) {
            candidates.retain(|candidate| {
                candidate.evidence != AddressEvidence::Against
                    || addresses::may_lead_indirectly(
                        self.model,
                        self.topology.nodes(candidate.cluster),
                        &brokers,
                    )
            });
        }
        let ties =
            Vec::from_iter(candidates.into_iter().map(|candidate| (candidate, self.tie(program, candidate))));
        Some(ranking::rank_candidates(&ties))
    }

    /// Returns the target of a program whose file the user has assigned to a cluster, unless that cluster has no nodes in the files.
    fn declared_target(&self, program: &LimitedProgram) -> Option<ProducerTarget> {
        let cluster = program.client_clusters.first().copied().or(self.declared.cluster(program.file))?;
        let reach = program.unused_reason.map_or(ProducerReach::Likely, ProducerReach::Unsure);
        Some(ProducerTarget { cluster, reach, is_named: true })
    }

    /// Returns the cluster that the addresses in `clues` name from inside the container, if there is exactly one.
    ///
    /// The clusters in the container's deployment take precedence over those near `file`. A port on `localhost` is not enough, because
    /// `localhost` is the container itself.
    pub(super) fn for_container(
        &mut self,
        file: FileId,
        container: ProcessRef,
        clues: &OwnerClues,
    ) -> Option<ClusterRef> {
        let brokers = distinct(clues.brokers.iter().cloned());
        let mut named = self.topology.clusters_with(self.model.nodes_of(container.deployment));
        named.retain(|cluster| self.evaluate_cluster(*cluster, &brokers).evidence == AddressEvidence::Named);
        if named.is_empty() {
            let nearby = self.nearby_candidates(file, &brokers)?;
            let named_nearby = nearby.iter().filter(|candidate| candidate.evidence == AddressEvidence::Named);
            named.extend(named_nearby.map(|candidate| candidate.cluster));
        }
        if let [cluster] = named.as_slice() { Some(*cluster) } else { None }
    }

    /// Returns the clusters in the setup of `file`.
    pub(super) fn clusters_near(&self, file: &str) -> Vec<ClusterRef> {
        self.topology.clusters_with(self.model.nodes_near(file))
    }

    /// Returns the clusters in the deployments that start the program.
    pub(super) fn clusters_deployed_with(&self, program: &LimitedProgram) -> Vec<ClusterRef> {
        self.topology
            .clusters_with(program.deployments.iter().flat_map(|deployment| self.model.nodes_of(*deployment)))
    }

    /// Returns the clusters to consider for a program: those linked to it through a client or a deployment, and then those nearby.
    ///
    /// A deployment-specific program only gets its linked clusters, if it has any. Otherwise, the list is narrowed to the program's stage.
    /// Returns `None` if no cluster is linked, and none or too many are near.
    fn candidates(
        &mut self,
        program: &LimitedProgram,
        brokers: &[BrokerAddress],
    ) -> Option<Vec<ClusterCandidate>> {
        let linked = if program.client_clusters.is_empty() {
            self.clusters_deployed_with(program)
        } else {
            program.client_clusters.clone()
        };
        let mut candidates =
            Vec::from_iter(linked.iter().map(|cluster| self.evaluate_cluster(*cluster, brokers)));
        if program.is_deployment_specific && !linked.is_empty() {
            return Some(candidates);
        }

        // A service only meets the brokers of its own Compose projects, but its code may also run outside Compose.
        let is_service = !linked.is_empty() && !program.deployments.is_empty();
        let outside_brokers =
            if is_service { &addresses::nearest_brokers_outside_containers(program) } else { brokers };
        let Some(nearby) = self.nearby_candidates(program.file, outside_brokers) else {
            return if linked.is_empty() { None } else { Some(candidates) };
        };
        for candidate in nearby.iter().filter(|candidate| !linked.contains(&candidate.cluster)) {
            let is_in_other_project = is_service && self.topology.runs_in_compose(candidate.cluster);
            if !is_in_other_project && !self.is_for_overriding_profile(program, candidate.cluster) {
                candidates.push(*candidate);
            }
        }

        self.narrow_to_stage(program, &mut candidates);
        Some(candidates)
    }

    /// Returns `true` if the cluster's files are named after a profile that replaces the program's limit.
    fn is_for_overriding_profile(&self, program: &LimitedProgram, cluster: ClusterRef) -> bool {
        program.overriding_profiles.iter().any(|profile| self.topology.is_named_after(cluster, profile))
    }

    /// Keeps only the clusters that are named after the program's stage, if its addresses allow at least one of them.
    fn narrow_to_stage(&self, program: &LimitedProgram, candidates: &mut Vec<ClusterCandidate>) {
        let Some(stage) = self.profile_or_stage(program) else { return };
        let is_for_stage =
            |candidate: &ClusterCandidate| self.topology.is_named_after(candidate.cluster, &stage);
        if candidates
            .iter()
            .any(|candidate| candidate.evidence != AddressEvidence::Against && is_for_stage(candidate))
        {
            candidates.retain(is_for_stage);
        }
    }

    /// Returns the program's profile, or else the stage in the name of its file.
    fn profile_or_stage(&self, program: &LimitedProgram) -> Option<String> {
        program.profile.clone().or(by_name::stage_in_path(path::file_name(self.sources.name(program.file))))
    }

    /// Returns the clusters near `file`, sorted by the names of their nodes. If there are too many, only those that `brokers` name are
    /// kept. Returns `None` if none or too many remain.
    fn nearby_candidates(
        &mut self,
        file: FileId,
        brokers: &[BrokerAddress],
    ) -> Option<Rc<[ClusterCandidate]>> {
        let file = self.sources.name(file);
        let query = (self.model.setup(file), brokers.to_vec());
        if let Some(cached) = self.nearby_cache.get(&query) {
            return cached.clone();
        }

        let mut candidates = Vec::from_iter(
            self.clusters_near(file).into_iter().map(|cluster| self.evaluate_cluster(cluster, brokers)),
        );
        candidates.order_by_key(|candidate| {
            self.topology.nodes(candidate.cluster).map(|node| node.name.as_str()).min()
        });
        if candidates.len() > MAX_NEARBY_CLUSTERS {
            candidates.retain(|candidate| candidate.evidence == AddressEvidence::Named);
        }

        let nearby = (1..=MAX_NEARBY_CLUSTERS).contains(&candidates.len()).then(|| Rc::from(candidates));
        self.nearby_cache.insert(query, nearby.clone());
        nearby
    }

    /// Pairs the cluster with the weakest evidence that any of the `brokers` gives. Each address is matched with the node that fits best.
    fn evaluate_cluster(&mut self, cluster: ClusterRef, brokers: &[BrokerAddress]) -> ClusterCandidate {
        let evidence_for_address = |address: &BrokerAddress| {
            let by_node = self
                .topology
                .nodes(cluster)
                .map(|node| addresses::evidence_for_node(self.model, node, address));
            let cached = self.evidence_cache.entry((cluster, address.clone()));
            *cached.or_insert_with(|| by_node.max().unwrap_or(AddressEvidence::Against))
        };
        let evidence = brokers.iter().map(evidence_for_address).min().unwrap_or(AddressEvidence::Possible);
        ClusterCandidate { cluster, evidence }
    }
}
