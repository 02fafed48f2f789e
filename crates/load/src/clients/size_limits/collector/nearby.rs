//! Records the size limits that cannot be compared with a cluster's, but that may still apply to the cluster.

use super::LimitCollector;
use crate::clients::size_limits::libraries::ForeignLimit;
use crate::clients::size_limits::mention::LimitMention;
use crate::clients::size_limits::owner::LimitOwner;
use crate::clients::size_limits::producer_targets::ProducerTarget;
use kraftlint_model::ClusterRef;
use kraftlint_model::clients::size_limits::NearbyLimits;

impl LimitCollector<'_> {
    /// Records a limit under a key that its producer does not read, unless the limit's file seems to be unused.
    pub(crate) fn add_foreign_limit(&mut self, limit: &ForeignLimit) {
        let program = self.programs.describe(&limit.mention, None);
        if program.unused_reason.is_some() {
            return;
        }

        let clusters = self.targets.for_program(&program).as_deref().map(ProducerTarget::clusters);
        for cluster in clusters.iter().flatten() {
            self.collected.limits.foreign_keys.entry(*cluster).or_default().push(limit.key);
        }
        self.add_nearby(
            &limit.mention,
            clusters,
            NearbyLimits { foreign_key: Some(limit.key), ..NearbyLimits::default() },
        );
    }

    /// Records the limit of a topic or broker, or a limit whose owner is unclear, as a nearby limit.
    ///
    /// A limit in a deployment applies to that deployment's clusters, if it has any. Any other limit applies to the whole setup.
    pub(super) fn add_non_producer_limit(&mut self, mention: &LimitMention) {
        let limit = Some(mention.to_unattributed_limit());
        let mut limits = NearbyLimits::default();
        if mention.owner == LimitOwner::Unclear {
            limits.highest_producer_limit = limit;
        }
        // Brokers and clients both use names such as `message.max.bytes`.
        let may_be_cluster_limit =
            mention.name.has_shared_stem() && !self.known_lines.is_client_file(mention.place.file);
        if mention.owner == LimitOwner::Cluster || may_be_cluster_limit {
            limits.lowest_accepting_limit = limit;
        }

        let program = self.programs.describe(mention, None);
        let clusters = self.targets.clusters_deployed_with(&program);
        let are_clusters_known = program.is_deployment_specific && !clusters.is_empty();
        self.add_nearby(mention, are_clusters_known.then_some(clusters), limits);
    }

    /// Merges `limits` into those of the `clusters`. Without `clusters`, they apply to all clusters in the setup of the mention's file.
    pub(super) fn add_nearby(
        &mut self,
        mention: &LimitMention,
        clusters: Option<Vec<ClusterRef>>,
        limits: NearbyLimits,
    ) {
        let Some(clusters) = clusters else {
            let file = self.sources.name(mention.place.file);
            self.unassigned.add(self.model.setup(file), (file, limits));
            return;
        };
        for cluster in clusters {
            self.collected.limits.nearby.entry(cluster).or_default().merge(limits);
        }
    }
}
