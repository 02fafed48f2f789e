//! Records each size limit that was found for the clusters that it may apply to.
//!
//! This file decides what kind of limit a mention is. It records the limits of topics, and the producers that set no limit.
//! [`producers`] and [`containers`] record the limits of producers, and [`nearby`] records the limits that cannot be compared
//! with a cluster's.

mod containers;
mod nearby;
mod producers;

use super::cluster_client::ClientLimit;
use super::known::KnownLimitLines;
use super::mention::LimitMention;
use super::owner::LimitOwner;
use super::producer_targets::ProducerTargets;
use super::programs::LimitedPrograms;
use super::references::LimitReferences;
use super::spring::SpringApplication;
use crate::shared::prelude::*;
use kraftlint_model::clients::size_limits::{
    DefaultProducer, LikelyTopic, NamedSizeLimits, NearbyLimits, ProducerDoubt, ProducerReach,
};
use kraftlint_model::uncertainty::doubts::Doubt;
use kraftlint_model::{ClusterRef, Clusters};

/// The results of the search for size limits.
#[derive(Default)]
pub(super) struct CollectedLimits {
    pub(super) limits: NamedSizeLimits,
    /// The assumptions behind the limits, each with the place of the value that it is about.
    pub(super) doubts: Vec<(Doubt, Span)>,
}

/// Builds the [`CollectedLimits`]. A number is identified by its place in the user's files, because several mentions may share it.
pub(super) struct LimitCollector<'m> {
    sources: &'m Sources,
    model: &'m Model,
    clusters: &'m Clusters,
    known_lines: &'m KnownLimitLines<'m>,
    /// The Spring applications, by the folder of their configuration files.
    applications: &'m HashMap<String, SpringApplication>,
    programs: LimitedPrograms<'m>,
    targets: ProducerTargets<'m>,
    /// The numbers that are producers' limits, each with the clusters that it has been assigned to.
    assigned_numbers: HashMap<Span, HashSet<ClusterRef>>,
    /// The numbers in the settings of a cluster's own clients. They get no doubts, which would weaken proven findings.
    proven_numbers: HashSet<Span>,
    /// The limits without a known cluster, each with the path of its file, grouped by setup.
    unassigned: Groups<&'m str, (&'m str, NearbyLimits)>,
    collected: CollectedLimits,
}

impl<'m> LimitCollector<'m> {
    pub(super) fn new(
        reader: &'m Reader<'m>,
        model: &'m Model,
        clusters: &'m Clusters,
        known_lines: &'m KnownLimitLines<'m>,
        applications: &'m HashMap<String, SpringApplication>,
        programs: LimitedPrograms<'m>,
    ) -> LimitCollector<'m> {
        LimitCollector {
            sources: &reader.sources,
            model,
            clusters,
            known_lines,
            applications,
            programs,
            targets: ProducerTargets::new(reader, model, clusters),
            assigned_numbers: HashMap::default(),
            proven_numbers: HashSet::default(),
            unassigned: Groups::default(),
            collected: CollectedLimits::default(),
        }
    }

    /// Records the limits that were found by name outside tests, and marks the client expressions that they evaluate.
    ///
    /// A mention that only passes on a number from elsewhere is not recorded as a producer's or a nearby limit.
    pub(super) fn add_mentions(&mut self, mut mentions: Vec<LimitMention>) {
        let references = self.resolve_references(&mut mentions);
        // Of several mentions with one number, the most informative comes first: a producer's, and then a container's.
        mentions.order_by_key(|mention| (mention.owner != LimitOwner::Producer, mention.process.is_none()));

        for mention in &mentions {
            if mention.overrides_brokers() {
                self.add_topic_limit(mention);
            }
            let is_defined_elsewhere = references.is_defined_elsewhere(mention);
            if is_defined_elsewhere || mention.size.is_some() {
                self.collected.limits.evaluated_expressions.extend(self.known_lines.expressions_at(mention));
            }
            if is_defined_elsewhere {
                continue;
            }

            // Containers that share a number, as from `.env`, may each write to a different cluster.
            let is_assigned =
                self.number_place(mention).is_some_and(|number| self.assigned_numbers.contains_key(&number));
            if mention.owner == LimitOwner::Producer && (mention.process.is_some() || !is_assigned) {
                self.add_producer(mention, None);
            } else if !is_assigned {
                self.add_non_producer_limit(mention);
            }
        }
    }

    /// Records the limits in the settings of known clients and the codecs of their containers. The number of a client that has a
    /// cluster is marked as proven.
    ///
    /// The checks already compare a client with its own cluster, but the client may reach other clusters too.
    pub(super) fn add_client_limits(&mut self, limits: Vec<ClientLimit<'m>>) {
        for ClientLimit { mention, cluster_client } in &limits {
            self.record_container_codec(mention, cluster_client);
            if let (Some(number), Some(cluster)) = (self.number_place(mention), cluster_client.cluster) {
                self.assigned_numbers.entry(number).or_default().insert(cluster);
                self.proven_numbers.insert(number);
            }
        }

        for ClientLimit { mention, cluster_client } in limits {
            let is_number_in_file = mention.process.is_none() && mention.size.is_some();
            let may_reach_other_clusters = cluster_client.cluster.is_none() || is_number_in_file;
            if may_reach_other_clusters
                && !self.collected.limits.evaluated_expressions.contains(&mention.place)
            {
                self.add_producer(&mention, Some(cluster_client));
            }
        }
    }

    /// Records the limits in tests and examples, but only those that override the brokers' limit or give a producer a known size.
    pub(super) fn add_test_mentions(&mut self, mut mentions: Vec<LimitMention>) {
        self.resolve_references(&mut mentions);
        for mention in &mentions {
            if mention.overrides_brokers() {
                self.add_topic_limit(mention);
            } else if mention.owner == LimitOwner::Producer && mention.size.is_some() {
                self.add_producer(mention, None);
            }
        }
    }

    /// Records a producer that sets no limit. Each cluster keeps the first such producer, whose `has_all_settings` stays set only if it
    /// holds for all of them.
    pub(super) fn add_default_producer(&mut self, mention: &LimitMention, producer: &DefaultProducer) {
        for cluster in self.plausible_clusters(mention) {
            let first =
                self.collected.limits.default_producers.entry(cluster).or_insert_with(|| producer.clone());
            first.has_all_settings &= producer.has_all_settings;
        }
    }

    /// Gives the limits without a known cluster to all clusters in their setup, and returns the results.
    pub(super) fn finish(mut self) -> CollectedLimits {
        for setup_limits in self.unassigned.into_values() {
            let Some((file, _)) = setup_limits.first() else { continue };
            let mut merged = NearbyLimits::default();
            for (_, limits) in &setup_limits {
                merged.merge(*limits);
            }

            for cluster in self.targets.clusters_near(file) {
                self.collected.limits.nearby.entry(cluster).or_default().merge(merged);
            }
        }
        self.collected
    }

    /// Updates the `mentions` from each other, and returns the index that links them.
    fn resolve_references(&self, mentions: &mut [LimitMention]) -> LimitReferences<'m> {
        let references = LimitReferences::new(self.sources, self.model, mentions);
        for mention in mentions {
            references.resolve(mention);
        }
        references
    }

    /// Returns the place of the mention's number in the user's files, if its size is known.
    fn number_place(&self, mention: &LimitMention) -> Option<Span> {
        Some(self.sources.origin(mention.size.as_ref()?.written.span()))
    }

    fn add_topic_limit(&mut self, mention: &LimitMention) {
        for cluster in self.plausible_clusters(mention) {
            let topic = LikelyTopic { name: mention.topic.clone(), limit: mention.to_unattributed_limit() };
            self.collected.limits.topics.entry(cluster).or_default().push(topic);
        }
    }

    /// Returns the clusters that the mention's program may reach, without those that the files speak against.
    fn plausible_clusters(&mut self, mention: &LimitMention) -> Vec<ClusterRef> {
        let program = self.programs.describe(mention, None);
        let mut clusters = Vec::new();
        for target in self.targets.for_program(&program).unwrap_or_default() {
            // Having several clusters to choose from does not speak against any one of them.
            let has_contrary_evidence = matches!(target.reach, ProducerReach::Unsure(reason) if reason != ProducerDoubt::SeveralClusters);
            if !has_contrary_evidence {
                clusters.push(target.cluster);
            }
        }
        clusters
    }
}
