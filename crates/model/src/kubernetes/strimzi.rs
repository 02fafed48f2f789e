//! The custom resources of the Strimzi operator.

use std::sync::Arc;

use super::immutable_fields::{ObjectName, PoolStorage};
use super::strimzi_details::StrimziDetails;
use crate::table::NodeRef;
use kraftlint_knowledge::kafka::version::VersionSet;
use kraftlint_knowledge::kubernetes::is_dropped_by_strimzi;
use kraftlint_reading::text::Text;

/// The resources for Strimzi in one deployment.
#[derive(Debug, Default)]
pub struct StrimziResources {
    pub clusters: Vec<StrimziCluster>,
    pub pools: Vec<Arc<NodePool>>,
    pub topics_and_users: Vec<TopicOrUser>,
    pub workers: Vec<StrimziWorker>,
    pub connectors: Vec<StrimziConnector>,
    pub mirrors: Vec<StrimziMirror>,
}

/// A cluster that Strimzi creates from a `Kafka` resource.
#[derive(Debug)]
pub struct StrimziCluster {
    /// The first node of the cluster.
    pub node: NodeRef,
    /// The name of the resource, which its pools have in their `strimzi.io/cluster` label.
    pub name: Text,
    /// The folder of the manifest.
    pub folder: String,
    /// The namespace, if the manifest sets one.
    pub namespace: Option<String>,
    /// The name and namespace after Kustomize has been applied.
    pub object: ObjectName,
    /// The node pools. If there are none, Strimzi creates one called `kafka` from `spec.kafka`.
    pub pools: Vec<Arc<NodePool>>,
    /// Whether the pools belong to no other cluster, and no other pool has one of their names.
    pub owns_pools: bool,
    /// The settings for individual brokers and volumes.
    pub details: StrimziDetails,
    /// The version of Strimzi's API that the resource is written for.
    pub api_version: Option<Text>,
    /// `spec.kafka.version`.
    pub version: Option<Text>,
    /// `spec.kafka.metadataVersion`.
    pub metadata_version: Option<Text>,
    /// Cruise Control moves the partitions off a broker before Strimzi removes it.
    pub drains_brokers: bool,
    /// An annotation lets Strimzi remove brokers that still have partitions.
    pub skips_scale_down_check: bool,
    /// `spec.kafka.config`.
    pub config: Vec<(Text, Text)>,
    /// Whether the resource has the annotations `strimzi.io/kraft` and `strimzi.io/node-pools`, which releases up to 0.45 need for KRaft.
    pub has_kraft_annotations: bool,
    /// Whether a template, an overlay or a command may add the annotations for KRaft and node pools.
    pub may_get_annotations: bool,
    /// Whether the resource still has a section for ZooKeeper.
    pub has_zookeeper: bool,
    /// `spec.kafka.listeners`, if all of them are known.
    pub listeners: Option<Vec<StrimziListener>>,
    /// The value of the annotation `strimzi.io/kraft`.
    pub kraft_annotation: Option<Text>,
    /// `spec.kafka.authorization.type`.
    pub authorization: Option<Text>,
    /// `spec.kafka.authorization.superUsers`.
    pub super_users: Vec<Text>,
    /// The release of Strimzi that the files install for the cluster, if they name only one.
    pub operator_version: Option<Text>,
    /// The addresses in the settings of programs that contain the cluster's name. If this is the only cluster, addresses with other names
    /// are included.
    pub clients: Arc<[StrimziClient]>,
    /// Whether a patch may change the resource.
    pub is_patched: bool,
    /// Whether the resource is neither patched nor a template, so that it is applied as it is written.
    pub is_applied_as_written: bool,
}

impl StrimziCluster {
    /// The node pools; `None` if the files have none, or leave open which pools belong to the cluster.
    pub fn known_pools(&self) -> Option<Vec<&NodePool>> {
        (self.owns_pools && !self.pools.is_empty()).then(|| self.pools.iter().map(Arc::as_ref).collect())
    }

    /// Returns `true` if the cluster keeps its metadata in ZooKeeper, or has not finished migrating to KRaft.
    pub fn needs_zookeeper(&self) -> bool {
        self.has_zookeeper
            && self
                .kraft_annotation
                .as_ref()
                .is_none_or(|annotation| !annotation.as_str().eq_ignore_ascii_case("enabled"))
    }

    /// Returns `true` if Strimzi ignores this key of `spec.kafka.config`.
    ///
    /// A key for a listener is only kept if it has the listener's name and port, as in `listener.name.tls-9093.`.
    pub fn drops_key(&self, key: &str, versions: VersionSet) -> bool {
        if is_dropped_by_strimzi(key, versions) {
            return true;
        }
        let Some(listeners) = &self.listeners else { return false };
        key.starts_with("listener.")
            && !listeners.iter().any(|listener| key.starts_with(&listener.key_prefix()))
    }

    /// Returns `true` if `address`, which contains the cluster's name, may be its Service. Returns `false` for an address in another
    /// namespace or outside Kubernetes.
    pub fn may_have_address(&self, address: &str) -> bool {
        // A Service's name has the form `service[.namespace[.svc…]]`.
        let host = address.rsplit_once(':').map_or(address, |(host, _port)| host);
        let mut labels = host.split('.').skip(1);
        let namespaces = labels.next().zip(self.namespace.as_ref());
        let is_same_namespace = namespaces.is_none_or(|(in_address, of_cluster)| in_address == of_cluster);
        is_same_namespace && labels.next().is_none_or(|label| label == "svc")
    }

    /// Returns `true` if `address` is the cluster's bootstrap Service.
    ///
    /// A cluster without a namespace is assumed to be in `kafka`, as in Strimzi's guides.
    pub fn has_bootstrap_address(&self, address: &str) -> bool {
        let rest =
            address.strip_prefix(self.name.as_str()).and_then(|rest| rest.strip_prefix("-kafka-bootstrap"));
        let namespace = self.namespace.as_deref().unwrap_or("kafka");
        // The Service's name is followed by `:port`, or by `.namespace`.
        rest.is_some_and(|rest| rest.starts_with(':') || rest.split(['.', ':']).nth(1) == Some(namespace))
    }
}

/// A listener of a Strimzi cluster.
#[derive(Debug)]
pub struct StrimziListener {
    /// The port as it is written.
    pub port: Text,
    /// The port as a number.
    pub number: u16,
    pub name: Option<Text>,
    /// The value of `type`.
    pub kind: Text,
    /// The keys below `configuration`, and below `bootstrap` and `brokers` there.
    pub options: Vec<Text>,
    pub has_tls: bool,
    /// `authentication.type`.
    pub authentication: Option<Text>,
}

impl StrimziListener {
    pub fn is_internal(&self) -> bool {
        self.kind.as_str() == "internal"
    }

    /// The prefix of the Kafka settings for this listener.
    fn key_prefix(&self) -> String {
        format!("listener.name.{}-{}.", self.name.as_ref().map_or("", Text::as_str), self.number)
    }
}

/// A group of identically configured nodes of a Strimzi cluster.
#[derive(Debug)]
pub struct NodePool {
    pub name: Text,
    /// The value of the label that names the pool's cluster.
    pub cluster: Text,
    /// The folder of the manifest.
    pub folder: String,
    /// The name and namespace after Kustomize has been applied.
    pub object: ObjectName,
    /// `spec.storage`, if its type and the ids of its volumes are known.
    pub storage: Option<PoolStorage>,
    /// Whether the manifest has a volume of the type `persistent-claim`.
    pub has_claims: bool,
    /// Whether a template, a patch or a command may decide the replicas or the roles.
    pub has_unknown_size: bool,
    /// `spec.replicas`.
    pub replicas: Option<Text>,
    /// `spec.roles`.
    pub roles: Vec<Text>,
    /// The storage type `ephemeral`, if the data is lost with the pods.
    pub ephemeral: Option<Text>,
    /// The id of the second volume, if the pool has several.
    pub second_disk: Option<Text>,
    /// Whether a patch may change the pool.
    pub is_patched: bool,
}

impl NodePool {
    /// The entry of `roles` with this name.
    pub fn role(&self, name: &str) -> Option<&Text> {
        self.roles.iter().find(|role| role.as_str() == name)
    }

    /// The number of nodes in the pool that have this role, if it is certain.
    pub fn nodes_with(&self, role: &str) -> Option<u32> {
        if self.has_unknown_size {
            return None;
        }

        let replicas = self.replicas.as_ref()?.number()?;
        Some(if self.role(role).is_some() { replicas } else { 0 })
    }

    /// Returns `true` if a persistent volume has `deleteClaim`.
    pub fn deletes_claims(&self) -> bool {
        self.storage.iter().flat_map(PoolStorage::claims).any(|volume| volume.deletes_claim)
    }

    /// Returns `true` if the pool has persistent volumes, and is not known to be empty.
    pub fn keeps_data(&self) -> bool {
        let is_empty = || self.nodes_with("broker") == Some(0) && self.nodes_with("controller") == Some(0);
        self.has_claims && !is_empty()
    }
}

/// A `KafkaTopic` or `KafkaUser` resource.
#[derive(Debug)]
pub struct TopicOrUser {
    /// The name of the topic or user in Kafka.
    pub name: Text,
    /// The value of the label that names the cluster.
    pub cluster: Text,
    /// The folder of the manifest.
    pub folder: String,
    /// The namespace, if the manifest sets one.
    pub namespace: Option<String>,
    /// `spec.replicas` of a topic.
    pub replicas: Option<Text>,
    /// `spec.authorization.type` of a user who has ACLs.
    pub acls: Option<Text>,
    /// Whether a patch may change the resource.
    pub is_patched: bool,
}

/// An address of a cluster that Strimzi runs, in the settings of a program.
#[derive(Debug)]
pub struct StrimziClient {
    pub address: Text,
    /// The name of the cluster in `address`.
    pub cluster: String,
    /// The port in `address`.
    pub port: u16,
    /// Whether the key of the setting shows that the address is for a Kafka client, and not for a port check or for metrics.
    pub is_bootstrap: bool,
    /// How the program connects; `None` unless Strimzi also runs the program.
    pub resource: Option<StrimziClientResource>,
}

/// A `KafkaConnect` or `KafkaBridge` resource, or one side of a `KafkaMirrorMaker2`.
#[derive(Debug)]
pub struct StrimziClientResource {
    pub name: String,
    /// Whether the resource has `spec.tls`.
    pub has_tls: bool,
    /// `spec.authentication.type`.
    pub authentication: Option<Text>,
}

/// A `KafkaConnect` resource.
#[derive(Debug)]
pub struct StrimziWorker {
    pub name: Text,
    /// The namespace, if the manifest sets one.
    pub namespace: Option<String>,
    /// `spec.bootstrapServers`.
    pub servers: Option<Text>,
    /// Whether the resource has, or may get, the annotation that makes Strimzi manage its connectors through `KafkaConnector` resources.
    pub uses_connector_resources: bool,
    /// The keys for the replication factors of the three internal topics, each with its value if it is set.
    pub replication_factors: Vec<(String, Option<Text>)>,
    /// `group.id`, if it is set.
    pub group: Option<Text>,
    /// Whether no template or patch changes the resource.
    pub is_unpatched: bool,
}

/// A `KafkaConnector` resource.
#[derive(Debug)]
pub struct StrimziConnector {
    pub name: Text,
    /// The value of the label that names the connector's `KafkaConnect`.
    pub worker: Text,
    /// Whether no template or patch changes the resource.
    pub is_unpatched: bool,
}

/// A `KafkaMirrorMaker2` resource.
#[derive(Debug)]
pub struct StrimziMirror {
    /// The aliases in `spec.clusters`.
    pub aliases: Vec<Text>,
    /// The aliases that are referred to: `connectCluster`, and the source and target of each mirror.
    pub used_aliases: Vec<Text>,
    /// Whether no template or patch changes the resource.
    pub is_unpatched: bool,
}
