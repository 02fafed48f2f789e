//! The pods that Strimzi creates for a cluster, with the settings that it gives them.
//!
//! Source: `KafkaBrokerConfigurationBuilder.java` of strimzi-kafka-operator.

use super::kept_ids::KeptIds;
use super::members::{OperatorNodeBuilder, OperatorPod, OperatorPodRelease};
use super::pod_settings::PodSettings;
use super::resource::OperatorResource;
use super::strimzi_ids::{ids_to_remove, initial_ids, pool_size};
use super::strimzi_listeners::{
    CONTROL_PLANE_LISTENER, CONTROL_PLANE_PORT, REPLICATION_LISTENER, StrimziNodeListeners,
};
use super::strimzi_pools::{ClusterPool, ClusterPools};
use super::strimzi_versions::possible_releases;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_model::{NodePool, PoolVolume, StrimziCluster};
use kraftlint_reading::text::HOLE;

/// Creates the pods of one cluster.
pub(super) struct StrimziPodFactory<'c> {
    /// The `Kafka` resource.
    resource: &'c OperatorResource<'c>,
    cluster: &'c StrimziCluster,
    /// The resource's `spec.kafka`.
    kafka_spec: &'c YamlValue,
    release: OperatorPodRelease,
}

impl<'c> StrimziPodFactory<'c> {
    pub(super) fn new(
        resource: &'c OperatorResource<'c>,
        cluster: &'c StrimziCluster,
    ) -> StrimziPodFactory<'c> {
        StrimziPodFactory {
            resource,
            cluster,
            kafka_spec: resource.spec.lookup("kafka"),
            release: possible_releases(cluster),
        }
    }

    /// Returns a pod for each node of the `pools`, or a single stand-in if the nodes are unknown, cannot run or exceed the budget.
    pub(super) fn pods(
        &self,
        pools: &ClusterPools<'_, '_>,
        kept_ids: &KeptIds<'_>,
        builder: &mut OperatorNodeBuilder<'_>,
    ) -> Vec<OperatorPod> {
        let nodes = pool_nodes(pools, kept_ids, builder);
        let controllers = nodes.iter().filter(|node| node.is_controller());
        let voters = Vec::from_iter(
            controllers.map(|node| format!("{}@{}:{CONTROL_PLANE_PORT}", node.id, self.host(node))),
        );

        let all_have_roles = nodes.iter().all(|node| node.is_broker() || node.is_controller());
        let can_run = if self.uses_zookeeper() {
            // Kafka 4.0 has removed ZooKeeper.
            self.release.versions.intersects(VersionSet::before((4, 0, 0)))
        } else {
            !voters.is_empty()
        };
        // The cost is estimated from a broker if there is one, since it has more settings than a controller.
        let sample = match nodes.iter().max_by_key(|node| node.is_broker()) {
            Some(sample) if all_have_roles && can_run => sample,
            _ => {
                let reason = "kraftlint could not determine its nodes from this resource or a KafkaNodePool";
                return vec![self.stand_in(reason)];
            }
        };

        let voters = voters.join(",");
        if !builder.try_charge_budget(self.resource, nodes.len(), || self.pod(sample, &voters)) {
            return vec![self.stand_in("it has too many pods to check")];
        }
        nodes.iter().map(|node| self.pod(node, &voters)).collect()
    }

    /// Returns `true` if the cluster runs with ZooKeeper. Later Strimzi releases ignore `spec.zookeeper` if a pool has controllers.
    fn uses_zookeeper(&self) -> bool {
        self.cluster.needs_zookeeper()
            && self.cluster.pools.iter().all(|pool| pool.role("controller").is_none())
    }

    /// Returns one pod that stands for all nodes, and only has the settings that they share.
    fn stand_in(&self, reason: &str) -> OperatorPod {
        let mut settings = PodSettings::new(self.cluster.name.span());
        for key in ["node.id", "process.roles", "listeners"] {
            settings.set_unknown(key);
        }
        OperatorPod { settings_gap: Some(self.gap(reason)), ..self.base_pod(settings) }
    }

    /// Returns a pod with the facts that hold for the whole cluster, and with `spec.kafka.config` added to `settings`.
    ///
    /// Keys that Strimzi drops from `config` are left out.
    fn base_pod(&self, mut settings: PodSettings) -> OperatorPod {
        let cluster = self.cluster;
        let versions = self.resource.configured_kafka_version().unwrap_or(self.release.versions);
        settings.add_user_settings(
            cluster.config.iter().filter(|(key, _)| !cluster.drops_key(key.as_str(), versions)).cloned(),
        );

        OperatorPod {
            anchor: cluster.name.clone(),
            pool: String::new(),
            ordinal: 0,
            name: cluster.name.as_str().to_owned(),
            has_unknown_count: true,
            zero_replicas: None,
            hosts: Vec::new(),
            memory_limit: None,
            max_heap: None,
            keeps_data: cluster.pools.iter().any(|pool| pool.keeps_data()),
            cluster_id: None,
            is_paused: self.resource.annotation("strimzi.io/pause-reconciliation").as_str() == "true",
            settings,
            settings_gap: self.gap_in_settings(),
            release: self.release.clone(),
        }
    }

    /// Returns the reason why the pods may have settings that are not known, if there is one.
    fn gap_in_settings(&self) -> Option<InputGap> {
        let reason = if !self.resource.is_final() {
            "a template, a Kustomize patch or a `kubectl patch` command may change this `Kafka` resource"
        } else if self.cluster.needs_zookeeper() {
            "Strimzi generates them for clusters that use ZooKeeper"
        } else {
            return None;
        };
        Some(self.gap(reason))
    }

    fn gap(&self, reason: &str) -> InputGap {
        InputGap::new(self.cluster.name.span(), GapCause::Elsewhere, reason)
    }

    /// Returns the pod of `node`. `voters` is the value for `controller.quorum.voters`.
    fn pod(&self, node: &PoolNode<'_>, voters: &str) -> OperatorPod {
        let pool = node.pool;
        // A pool inherits the resources and JVM options of its cluster, unless it has its own.
        let section = |key: &str| {
            if node.pool_spec.has(key) { node.pool_spec.lookup(key) } else { self.kafka_spec.lookup(key) }
        };
        let is_applied_as_written = self.cluster.is_applied_as_written && !pool.is_patched;
        OperatorPod {
            pool: pool.name.as_str().to_owned(),
            ordinal: node.ordinal,
            name: self.pod_name(node),
            has_unknown_count: pool_size(pool).is_none(),
            hosts: self.aliases(node),
            memory_limit: if is_applied_as_written {
                section("resources").text("limits.memory")
            } else {
                None
            },
            max_heap: section("jvmOptions").text("-Xmx"),
            keeps_data: pool.keeps_data(),
            ..self.base_pod(self.generated_settings(node, voters))
        }
    }

    fn pod_name(&self, node: &PoolNode<'_>) -> String {
        format!("{}-{}-{}", self.cluster.name.as_str(), node.pool.name.as_str(), node.id)
    }

    /// Returns the host that a node advertises. If the files give no namespace, this is the short name, which leads to the same pod.
    fn host(&self, node: &PoolNode<'_>) -> String {
        let domain =
            self.resource.namespace.as_ref().map(|namespace| format!(".{namespace}.svc")).unwrap_or_default();
        format!("{}.{}-kafka-brokers{domain}", self.pod_name(node), self.cluster.name.as_str())
    }

    /// Returns the DNS names that lead to a node: that of its pod, and for a broker those of the cluster's Services.
    fn aliases(&self, node: &PoolNode<'_>) -> Vec<String> {
        let name = self.cluster.name.as_str();
        let mut hosts = vec![format!("{}.{name}-kafka-brokers", self.pod_name(node))];
        if node.is_broker() {
            hosts.extend(["bootstrap", "brokers"].map(|service| format!("{name}-kafka-{service}")));
            let external = self
                .kafka_spec
                .items("listeners")
                .iter()
                .filter(|listener| listener.str("type") != "internal");
            hosts.extend(external.map(|listener| format!("{name}-kafka-{}-bootstrap", listener.str("name"))));
        }
        hosts
    }

    /// Returns the settings that Strimzi itself gives `node`. `voters` is the value for `controller.quorum.voters`.
    fn generated_settings(&self, node: &PoolNode<'_>, voters: &str) -> PodSettings {
        let mut settings = PodSettings::new(self.cluster.name.span());
        if self.uses_zookeeper() {
            settings.set("broker.id", &node.id);
            settings
                .set("zookeeper.connect", format!("{}-zookeeper-client:2181", self.cluster.name.as_str()));
        } else {
            let roles = ["broker", "controller"].into_iter().filter(|role| node.pool.role(role).is_some());
            settings.set("node.id", &node.id);
            settings.set("process.roles", Vec::from_iter(roles).join(","));
            settings.set("controller.listener.names", CONTROL_PLANE_LISTENER);
            settings.set("controller.quorum.voters", voters);
        }

        let listeners = StrimziNodeListeners {
            host: &self.host(node),
            is_broker: node.is_broker(),
            is_controller: node.is_controller(),
            versions: self.release.versions,
            user_listeners: self.cluster.listeners.is_some().then(|| self.kafka_spec.items("listeners")),
        };
        listeners.add_to(&mut settings);
        add_log_dirs(node, &mut settings);
        self.add_optional_features(&mut settings);
        settings
    }

    /// Adds the settings for authorization, rack awareness and tiered storage, if the resource enables them.
    fn add_optional_features(&self, settings: &mut PodSettings) {
        if let Some(authorization) = &self.cluster.authorization {
            if authorization.as_str() == "simple" && !self.uses_zookeeper() {
                settings
                    .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
            } else {
                settings.set_unknown("authorizer.class.name");
            }
            // The hole stands for Strimzi's own components, which come first.
            let users: String =
                self.cluster.super_users.iter().map(|user| format!(";User:{}", user.as_str())).collect();
            settings.set("super.users", format!("{HOLE}{users}"));
        }
        if self.kafka_spec.has("rack") {
            settings.set_unknown("broker.rack");
        }
        if self.kafka_spec.has("tieredStorage") {
            settings.set("remote.log.storage.system.enable", "true");
            settings.set("remote.log.metadata.manager.listener.name", REPLICATION_LISTENER);
            settings.set_unknown("remote.log.storage.manager.class.name");
        }
    }
}

/// One node of a pool.
struct PoolNode<'p> {
    pool: &'p NodePool,
    /// The `spec` of the resource that defines the pool.
    pool_spec: &'p YamlValue,
    ordinal: u32,
    /// The node id, or a [`HOLE`] if it is unknown.
    id: String,
}

impl PoolNode<'_> {
    fn is_broker(&self) -> bool {
        self.pool.role("broker").is_some()
    }

    fn is_controller(&self) -> bool {
        self.pool.role("controller").is_some()
    }
}

/// Returns the nodes of all `pools`. A pool of unknown size gets one node with an unknown id.
fn pool_nodes<'p>(
    pools: &'p ClusterPools<'_, '_>,
    kept_ids: &KeptIds<'_>,
    builder: &mut OperatorNodeBuilder<'_>,
) -> Vec<PoolNode<'p>> {
    let mut nodes = Vec::new();
    for (ClusterPool { resource, pool }, initial_ids) in pools.all.iter().zip(initial_ids(pools)) {
        builder.report_oversized_pool(pool.replicas.as_ref());
        let size = pool_size(pool);
        let ids =
            if size.is_some() { kept_ids.ids_of_pool(pool.name.as_str(), initial_ids) } else { Vec::new() };
        let removed = kept_ids.removed_ordinals(pool.name.as_str(), size, ids_to_remove(resource));

        // The nodes that `strimzi.io/remove-node-ids` takes out of a running pool leave gaps among the ordinals.
        let ordinals = (0..=u32::MAX).filter(|ordinal| !removed.contains(ordinal));
        for ordinal in ordinals.take(size.unwrap_or(1) as usize) {
            let id = match ids.get(ordinal as usize) {
                Some(Some(id)) => id.to_string(),
                _ => HOLE.to_string(),
            };
            nodes.push(PoolNode { pool, pool_spec: resource.spec, ordinal, id });
        }
    }
    nodes
}

/// Sets `log.dirs` to one directory on each volume of the node's pool.
fn add_log_dirs(node: &PoolNode<'_>, settings: &mut PodSettings) {
    let Some(storage) = &node.pool.storage else {
        settings.set_unknown("log.dirs");
        return;
    };
    let directory = |volume: &PoolVolume| {
        let suffix = volume.id.map(|id| format!("-{id}")).unwrap_or_default();
        format!("/var/lib/kafka/data{suffix}/kafka-log{}", node.id)
    };
    settings.set("log.dirs", Vec::from_iter(storage.volumes.iter().map(directory)).join(","));
}
