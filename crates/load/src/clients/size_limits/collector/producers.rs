//! Records a producer's size limit for each cluster that the producer may write to.

use super::LimitCollector;
use crate::clients::size_limits::cluster_client::ClusterClient;
use crate::clients::size_limits::mention::{LimitMention, MentionedSize};
use crate::clients::size_limits::producer_targets::ProducerTarget;
use crate::clients::size_limits::programs::LimitedProgram;
use crate::clusters::assign_clients::adjacent;
use kraftlint_model::ClusterRef;
use kraftlint_model::clients::size_limits::{LikelyProducer, NearbyLimits, ProducerReach};
use kraftlint_model::uncertainty::doubts::{Doubt, DoubtedClaim};

impl<'m> LimitCollector<'m> {
    /// Records the limit of a producer. `cluster_client` is the known client that has the limit among its settings, if there is one.
    pub(super) fn add_producer(
        &mut self,
        mention: &LimitMention,
        cluster_client: Option<&'m ClusterClient<'m>>,
    ) {
        let program = self.programs.describe(mention, cluster_client);
        self.add_for_containers(mention, &program);

        let targets = self.targets.for_program(&program);
        if self.number_place(mention).is_some_and(|number| self.proven_numbers.contains(&number)) {
            self.add_for_clusters_with_same_address(mention, &program, targets.unwrap_or_default());
            return;
        }

        match (&mention.size, targets) {
            // The producer's cluster is not in these files.
            (_, Some(targets)) if targets.is_empty() => {}
            (Some(size), Some(targets)) => self.add_for_targets(mention, &program, size, targets),
            // Without a size or without clusters, there is nothing to compare.
            (_, targets) => {
                let limits = NearbyLimits {
                    highest_producer_limit: Some(mention.to_unattributed_limit()),
                    has_producer: true,
                    ..NearbyLimits::default()
                };
                self.add_nearby(mention, targets.as_deref().map(ProducerTarget::clusters), limits);
            }
        }
    }

    /// Records the limit for the `targets`, with a doubt that states the assumption behind the first likely target.
    fn add_for_targets(
        &mut self,
        mention: &LimitMention,
        program: &LimitedProgram,
        size: &MentionedSize,
        targets: Vec<ProducerTarget>,
    ) {
        if let Some(target) = targets.iter().find(|target| !matches!(target.reach, ProducerReach::Unsure(_)))
        {
            let doubt = if target.is_named {
                assumed_use_doubt(mention)
            } else {
                adjacent::doubt(self.sources.name(program.file), self.clusters)
            };
            self.collected.doubts.push((doubt, size.written.span()));
        }
        for target in targets {
            self.assign(target.cluster, likely_producer(program, mention, size, target.reach));
        }
    }

    /// Records the limit of one cluster's known client for the other clusters that the client is just as likely to reach.
    fn add_for_clusters_with_same_address(
        &mut self,
        mention: &LimitMention,
        program: &LimitedProgram,
        targets: Vec<ProducerTarget>,
    ) {
        let Some(size) = &mention.size else { return };
        for target in targets.into_iter().filter(|target| target.reach == ProducerReach::Likely) {
            self.assign(target.cluster, likely_producer(program, mention, size, ProducerReach::SameAddress));
        }
    }

    /// Records the limit for a cluster that one of the program's containers connects to.
    pub(super) fn add_for_connected_cluster(
        &mut self,
        cluster: ClusterRef,
        mention: &LimitMention,
        program: &LimitedProgram,
        size: &MentionedSize,
    ) {
        if !self.proven_numbers.contains(&self.sources.origin(size.written.span())) {
            self.collected.doubts.push((assumed_use_doubt(mention), size.written.span()));
        }
        self.assign(cluster, likely_producer(program, mention, size, ProducerReach::Likely));
    }

    /// Adds the producer to the cluster, unless its number is already assigned there. An unsure producer does not claim its number.
    fn assign(&mut self, cluster: ClusterRef, producer: LikelyProducer) {
        let number = self.sources.origin(producer.value.span());
        if self.assigned_numbers.get(&number).is_some_and(|clusters| clusters.contains(&cluster)) {
            return;
        }
        if !matches!(producer.reach, ProducerReach::Unsure(_)) {
            self.assigned_numbers.entry(number).or_default().insert(cluster);
        }
        self.collected.limits.producers.entry(cluster).or_default().push(producer);
    }
}

/// Returns the doubt for a limit whose cluster is clear, but which is not proven to reach a producer.
fn assumed_use_doubt(mention: &LimitMention) -> Doubt {
    let key = mention.name.identifier();
    Doubt::assumed(
        DoubtedClaim::BelongsToCluster,
        format!("kraftlint assumes that a Kafka producer uses this value of {key}."),
    )
}

fn likely_producer(
    program: &LimitedProgram,
    mention: &LimitMention,
    size: &MentionedSize,
    reach: ProducerReach,
) -> LikelyProducer {
    LikelyProducer {
        key: mention.name.identifier().to_owned(),
        value: size.written.clone(),
        bytes: size.bytes,
        compresses: program.compresses,
        topics: program.topics.clone(),
        name: program.name.clone(),
        reach,
    }
}
