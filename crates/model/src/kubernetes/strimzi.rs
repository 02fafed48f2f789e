//! The resources of the operator Strimzi.

use std::sync::Arc;

use super::immutable_fields::{ObjectName, PoolStorage};
use super::strimzi_details::StrimziDetails;
use crate::table::NodeRef;
use kraftlint_knowledge::kafka::version::VersionSet;
use kraftlint_knowledge::kubernetes::is_dropped;
use kraftlint_reading::text::Text;

/// The resources for Strimzi in one deployment.
#[derive(Debug, Default)]
pub struct StrimziResources {
    /// Its clusters.
    pub clusters: Vec<StrimziCluster>,
    /// Their node pools.
    pub pools: Vec<Arc<NodePool>>,
    /// The topics and users that it creates.
    pub topics_and_users: Vec<TopicOrUser>,
    /// Its Connect workers.
    pub workers: Vec<StrimziWorker>,
    /// Their connectors.
    pub connectors: Vec<StrimziConnector>,
    /// Its MirrorMakers.
    pub mirrors: Vec<StrimziMirror>,
}

/// A cluster that Strimzi makes of a resource `Kafka`.
#[derive(Debug)]
pub struct StrimziCluster {
    /// Its first node.
    pub node: NodeRef,
    /// Its name, which its pools have as label.
    pub name: Text,
    /// The folder of its manifest.
    pub folder: String,
    /// Its namespace, if the manifest names one.
    pub namespace: Option<String>,
    /// What Kubernetes knows it by, after Kustomize.
    pub object: ObjectName,
    /// Its pools. Without node pools, Strimzi makes one called `kafka` of `spec.kafka`.
    pub pools: Vec<Arc<NodePool>>,
    /// They belong to no other cluster, and no other pool has one of their names.
    pub owns_pools: bool,
    /// The settings for individual brokers and volumes.
    pub details: StrimziDetails,
    /// The version of Strimzi's API that it is written for.
    pub api: Option<Text>,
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
    /// Has it the annotations with which releases up to 0.45 use KRaft and node pools?
    pub is_annotated: bool,
    /// A template, an overlay or a command may add them.
    pub may_get_annotations: bool,
    /// It still has a part for ZooKeeper.
    pub has_zookeeper: bool,
    /// `spec.kafka.listeners`, if all of them are known.
    pub listeners: Option<Vec<StrimziListener>>,
    /// The value of the annotation `strimzi.io/kraft`.
    pub mode: Option<Text>,
    /// `spec.kafka.authorization.type`.
    pub authorization: Option<Text>,
    /// `spec.kafka.authorization.superUsers`.
    pub super_users: Vec<Text>,
    /// The release of Strimzi that the files install for it, if they name only one.
    pub operator: Option<Text>,
    /// The addresses with its name in the settings of programs. The only cluster also has those with other names.
    pub clients: Arc<[StrimziClient]>,
    /// A patch may change it.
    pub is_patched: bool,
    /// No template or patch changes it.
    pub is_final: bool,
}

impl StrimziCluster {
    /// Its pools; `None` if the files have none, or leave open which they are.
    pub fn known_pools(&self) -> Option<Vec<&NodePool>> {
        (self.owns_pools && !self.pools.is_empty()).then(|| self.pools.iter().map(Arc::as_ref).collect())
    }

    /// Does it keep its metadata in ZooKeeper, or only begin to leave it?
    pub fn needs_zookeeper(&self) -> bool {
        self.has_zookeeper
            && self.mode.as_ref().is_none_or(|mode| !mode.as_str().eq_ignore_ascii_case("enabled"))
    }

    /// Does Strimzi leave this key of `spec.kafka.config` out? It calls a listener by its name and port.
    pub fn drops(&self, key: &str, versions: VersionSet) -> bool {
        let is_for = |one: &StrimziListener| {
            key.starts_with(&format!(
                "listener.name.{}-{}.",
                one.name.as_ref().map_or("", Text::as_str),
                one.number
            ))
        };
        is_dropped(key, versions)
            || key.starts_with("listener.")
                && self.listeners.as_ref().is_some_and(|all| !all.iter().any(is_for))
    }

    /// May this address, which has its name, be that of its Service? It may also be in another namespace, or outside.
    pub fn may_be_at(&self, address: &str) -> bool {
        let mut labels = address.rsplit_once(':').map_or(address, |(host, _)| host).split('.').skip(1);
        labels.next().zip(self.namespace.as_ref()).is_none_or(|(named, own)| named == own)
            && labels.next().is_none_or(|label| label == "svc")
    }

    /// Is this the address of its Service for clients? Without a namespace of its own, it may be in `kafka`, as in Strimzi's guides.
    pub fn is_at(&self, address: &str) -> bool {
        let rest =
            address.strip_prefix(self.name.as_str()).and_then(|rest| rest.strip_prefix("-kafka-bootstrap"));
        let space = self.namespace.as_deref().unwrap_or("kafka");
        rest.is_some_and(|rest| rest.starts_with(':') || rest.split(['.', ':']).nth(1) == Some(space))
    }
}

/// A listener of such a cluster.
#[derive(Debug)]
pub struct StrimziListener {
    /// Its port, as written.
    pub port: Text,
    /// Its port.
    pub number: u16,
    /// Its name.
    pub name: Option<Text>,
    /// Its type.
    pub kind: Text,
    /// The keys below `configuration`, and below `bootstrap` and `brokers` there.
    pub options: Vec<Text>,
    /// It encrypts.
    pub has_tls: bool,
    /// `authentication.type`.
    pub authentication: Option<Text>,
}

impl StrimziListener {
    /// Does it have the type `internal`?
    pub fn is_internal(&self) -> bool {
        self.kind.as_str() == "internal"
    }
}

/// Some of the nodes of such a cluster.
#[derive(Debug)]
pub struct NodePool {
    /// Its name.
    pub name: Text,
    /// The label with the name of its cluster.
    pub cluster: Text,
    /// The folder of its manifest.
    pub folder: String,
    /// What Kubernetes knows it by, after Kustomize.
    pub object: ObjectName,
    /// `spec.storage`, if its type and the ids of its volumes are known.
    pub storage: Option<PoolStorage>,
    /// Its manifest has a volume of the type `persistent-claim`.
    pub has_claims: bool,
    /// A template, a patch or a command may decide its replicas or its roles.
    pub has_open_size: bool,
    /// `spec.replicas`.
    pub replicas: Option<Text>,
    /// `spec.roles`.
    pub roles: Vec<Text>,
    /// `ephemeral`, if its data is lost with its pods.
    pub ephemeral: Option<Text>,
    /// The id of its second volume, if it has several.
    pub second_disk: Option<Text>,
    /// A patch may change it.
    pub is_patched: bool,
}

impl NodePool {
    /// Its entry of `roles` with this name.
    pub fn role(&self, name: &str) -> Option<&Text> {
        self.roles.iter().find(|role| role.as_str() == name)
    }

    /// How many of its nodes have this role, if that is certain.
    pub fn nodes_with(&self, role: &str) -> Option<u32> {
        if self.has_open_size {
            return None;
        }

        let replicas = self.replicas.as_ref()?.number()?;
        Some(if self.role(role).is_some() { replicas } else { 0 })
    }

    /// Does a volume have `deleteClaim`?
    pub fn deletes_claims(&self) -> bool {
        self.storage.iter().flat_map(PoolStorage::claims).any(|volume| volume.deletes_claim)
    }

    /// Do claims certainly keep the data of its nodes?
    pub fn keeps_data(&self) -> bool {
        self.has_claims && self.nodes_with("broker").zip(self.nodes_with("controller")) != Some((0, 0))
    }
}

/// A resource `KafkaTopic` or `KafkaUser`.
#[derive(Debug)]
pub struct TopicOrUser {
    /// Its name in Kafka.
    pub name: Text,
    /// The label with the name of its cluster.
    pub cluster: Text,
    /// The folder of its manifest.
    pub folder: String,
    /// Its namespace, if the manifest names one.
    pub namespace: Option<String>,
    /// `spec.replicas` of a topic.
    pub replicas: Option<Text>,
    /// `spec.authorization.type` of a user who has ACLs.
    pub acls: Option<Text>,
    /// A patch may change it.
    pub is_patched: bool,
}

/// An address of a cluster that Strimzi runs, in the settings of a program.
#[derive(Debug)]
pub struct StrimziClient {
    /// The address.
    pub address: Text,
    /// The name of the cluster in it.
    pub cluster: String,
    /// The port in it.
    pub port: u16,
    /// Its key says that it is for a Kafka client, and not for a check of the port or for metrics.
    pub is_bootstrap: bool,
    /// How the program connects; `None` unless Strimzi runs it, too.
    pub resource: Option<StrimziClientResource>,
}

/// A resource `KafkaConnect` or `KafkaBridge`, or one side of a `KafkaMirrorMaker2`.
#[derive(Debug)]
pub struct StrimziClientResource {
    /// Its name.
    pub name: String,
    /// It has `spec.tls`.
    pub has_tls: bool,
    /// `spec.authentication.type`.
    pub authentication: Option<Text>,
}

/// A resource `KafkaConnect`.
#[derive(Debug)]
pub struct StrimziWorker {
    /// Its name.
    pub name: Text,
    /// Its namespace, if the manifest names one.
    pub namespace: Option<String>,
    /// `spec.bootstrapServers`.
    pub servers: Option<Text>,
    /// It has or may get the annotation with which Strimzi gives it the resources `KafkaConnector`.
    pub takes_resources: bool,
    /// The keys for the replicas of its three topics, each with its value, if it is set.
    pub factors: Vec<(String, Option<Text>)>,
    /// Its `group.id`, if it sets one.
    pub group: Option<Text>,
    /// No template or patch changes it.
    pub is_final: bool,
}

/// A resource `KafkaConnector`.
#[derive(Debug)]
pub struct StrimziConnector {
    /// Its name.
    pub name: Text,
    /// The label with the name of its `KafkaConnect`.
    pub worker: Text,
    /// No template or patch changes it.
    pub is_final: bool,
}

/// A resource `KafkaMirrorMaker2`.
#[derive(Debug)]
pub struct StrimziMirror {
    /// The aliases in `spec.clusters`.
    pub aliases: Vec<Text>,
    /// `connectCluster`, and the sources and targets of its mirrors.
    pub used: Vec<Text>,
    /// No template or patch changes it.
    pub is_final: bool,
}
