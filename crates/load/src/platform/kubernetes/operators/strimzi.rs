//! Reads single resources of Strimzi into their types in the model, without resolving the references between them.

use std::sync::Arc;

use super::super::canonical::canonical_text;
use super::super::fixed;
use super::super::groups::ObjectGroup;
use super::super::identity::object_identity;
use super::super::objects::KubernetesObject;
use super::super::substitution;
use super::kinds;
use super::resource::settings_in;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::schema;
use kraftlint_knowledge::strimzi::CLUSTER_LABEL;
use kraftlint_model::kubernetes::strimzi_details::StrimziDetails;
use kraftlint_model::{
    NodePool, StrimziCluster, StrimziConnector, StrimziListener, StrimziMirror, StrimziResources,
    StrimziWorker, TopicOrUser,
};

/// Reads the Strimzi resources of `group`, except for `Kafka` resources, which are added with their nodes once all pools are known.
pub(in super::super) fn read_resources(group: &ObjectGroup<'_>) -> StrimziResources {
    let mut resources = StrimziResources::default();
    for object in group.members.iter().filter(|object| kinds::is_for_strimzi(object)) {
        let resource = StrimziObject::new(group, object);
        match object.kind.as_str() {
            "KafkaNodePool" => resources.pools.extend(resource.read_pool().map(Arc::new)),
            "KafkaTopic" | "KafkaUser" => resources.topics_and_users.extend(resource.read_topic_or_user()),
            "KafkaConnect" => resources.workers.push(resource.read_worker()),
            "KafkaConnector" => resources.connectors.extend(resource.read_connector()),
            "KafkaMirrorMaker2" => resources.mirrors.push(resource.read_mirror()),
            _ => {}
        }
    }
    resources
}

/// A manifest for Strimzi, with a `read_` method for each kind of resource.
pub(super) struct StrimziObject<'m> {
    group: &'m ObjectGroup<'m>,
    object: &'m KubernetesObject,
    root: &'m YamlValue,
    is_patched: bool,
}

impl<'m> StrimziObject<'m> {
    pub(super) fn new(group: &'m ObjectGroup<'m>, object: &'m KubernetesObject) -> StrimziObject<'m> {
        StrimziObject { group, object, root: &object.root, is_patched: group.context.may_be_patched(object) }
    }

    fn namespace(&self) -> Option<String> {
        self.root.text("metadata.namespace").map(|name| name.as_str().to_owned())
    }

    /// Returns the name of the Kafka or Connect cluster that the resource belongs to.
    fn cluster_label(&self) -> Option<Text> {
        self.root.lookup("metadata.labels").get(CLUSTER_LABEL).scalar().cloned()
    }

    fn annotation(&self, name: &str) -> Option<&Text> {
        self.root.lookup("metadata.annotations").get(name).scalar()
    }

    /// Returns `true` if the manifest is neither patched nor a template.
    fn is_final(&self) -> bool {
        !self.is_patched && !self.object.is_template
    }

    /// Returns `true` if a kustomization or `kubectl annotate` may add annotations.
    fn may_get_annotations(&self) -> bool {
        let context = self.group.context;
        let overlays = context.overlays.including_object(self.object);
        overlays.iter().any(|overlay| overlay.adds_annotations)
            || context.scripts.has_kubectl_call(&["annotate"], self.object)
    }

    /// Reads a `Kafka` resource. The caller fills in its `node`, `pools`, `owns_pools` and `details`; `clients` stays empty.
    pub(super) fn read_cluster(&self, name: Text) -> StrimziCluster {
        let kafka = self.root.lookup("spec.kafka");
        let rebalance_modes = self.root.items("spec.cruiseControl.autoRebalance");
        let skip_scale_down_check = self.annotation("strimzi.io/skip-broker-scaledown-check");
        let kraft_annotation = self.annotation("strimzi.io/kraft");
        let authorization_type =
            || kafka.text("authorization.type").unwrap_or_else(|| Text::hole(name.span()));
        StrimziCluster {
            node: NodeRef::default(),
            pools: Vec::new(),
            owns_pools: false,
            details: StrimziDetails::default(),
            api_version: self.api_version_without_group(),
            version: kafka.text("version"),
            metadata_version: kafka.text("metadataVersion"),
            folder: self.group.folder.to_owned(),
            namespace: self.namespace(),
            object: object_identity(self.group, self.object),
            drains_brokers: rebalance_modes.iter().any(|entry| entry.str("mode") == "remove-brokers"),
            skips_scale_down_check: skip_scale_down_check.is_some_and(|value| value.as_str() == "true"),
            config: settings_in(kafka.lookup("config")),
            has_kraft_annotations: kraft_annotation.is_some()
                && self.annotation("strimzi.io/node-pools").is_some(),
            may_get_annotations: !self.is_final() || self.may_get_annotations(),
            has_zookeeper: self.root.has("spec.zookeeper"),
            listeners: read_listeners(kafka.items("listeners")),
            kraft_annotation: kraft_annotation.cloned(),
            authorization: kafka.has("authorization").then(authorization_type),
            super_users: kafka.texts("authorization.superUsers"),
            operator_version: self.group.context.strimzi.release_near(self.group.folder).cloned(),
            clients: Default::default(),
            is_patched: self.is_patched,
            is_applied_as_written: self.is_final(),
            name,
        }
    }

    /// Returns `v1beta2` for `apiVersion: kafka.strimzi.io/v1beta2`.
    fn api_version_without_group(&self) -> Option<Text> {
        let (_, version) = self.root.lookup("apiVersion").scalar()?.slice().split_once(b'/')?;
        Some(version.to_text())
    }

    /// Reads a `KafkaNodePool` resource. Returns `None` if it has no roles, no name or no cluster label.
    pub(super) fn read_pool(&self) -> Option<NodePool> {
        let spec = self.root.lookup("spec");
        if !spec.has("roles") {
            return None;
        }
        let roles = spec.texts("roles").iter().map(substitution::with_holes).collect();
        Some(self.pool_from_spec(spec, self.root.text("metadata.name")?, self.cluster_label()?, roles))
    }

    /// Returns the brokers in `spec.kafka` as a pool, if this `Kafka` resource uses ZooKeeper and does not enable node pools.
    pub(super) fn implied_pool(&self, cluster_name: &Text) -> Option<NodePool> {
        let enables_pools =
            self.annotation("strimzi.io/node-pools").is_some_and(|value| value.as_str() != "disabled");
        if enables_pools || !self.root.has("spec.zookeeper") {
            return None;
        }

        let name = Text::decoded("kafka", cluster_name.span());
        let roles = vec![Text::decoded("broker", cluster_name.span())];
        Some(self.pool_from_spec(self.root.lookup("spec.kafka"), name, cluster_name.clone(), roles))
    }

    /// Builds a pool with the replicas and storage in `spec`, which is that of a `KafkaNodePool`, or `spec.kafka` of a `Kafka` resource.
    ///
    /// The storage is unknown if a patch may set it. The size is unknown if the pool may be scaled, or its roles are empty or uncertain.
    fn pool_from_spec(&self, spec: &YamlValue, name: Text, cluster: Text, roles: Vec<Text>) -> NodePool {
        let may_patch_storage = self.group.context.may_set_key(self.object, "storage");
        NodePool {
            name,
            cluster,
            folder: self.group.folder.to_owned(),
            object: object_identity(self.group, self.object),
            storage: if may_patch_storage { None } else { fixed::pool_storage(spec.lookup("storage")) },
            has_claims: spec.lookup("storage").scalars_containing("persistent-claim").next().is_some(),
            has_unknown_size: roles.is_empty() || self.has_uncertain_roles(spec) || self.may_be_scaled(),
            replicas: spec.text("replicas"),
            roles,
            ephemeral: spec.text("storage.type").filter(|kind| kind.as_str() == "ephemeral"),
            second_disk: spec.items("storage.volumes").get(1).and_then(|disk| disk.text("id")),
            is_patched: self.is_patched,
        }
    }

    /// Returns `true` if the pool's `roles` have an unknown part, or a patch may set them.
    fn has_uncertain_roles(&self, spec: &YamlValue) -> bool {
        canonical_text(spec.lookup("roles"), &self.object.kind).known_str().is_none()
            || self.group.context.may_set_key(self.object, "roles")
    }

    /// Returns `true` if a kustomization, a patch or `kubectl scale` may change the number of replicas.
    fn may_be_scaled(&self) -> bool {
        let (context, object) = (self.group.context, self.object);
        context.overlays.including_object(object).iter().any(|overlay| overlay.may_scale(object))
            || context.may_set_key(object, "replicas")
            || context.scripts.has_kubectl_call(&["scale"], object)
    }

    /// Reads a `KafkaTopic` or `KafkaUser` resource. Returns `None` if it has no name or no cluster label.
    fn read_topic_or_user(&self) -> Option<TopicOrUser> {
        let spec = self.root.lookup("spec");
        let has_acls = !spec.items("authorization.acls").is_empty();
        Some(TopicOrUser {
            name: spec.text("topicName").or_else(|| self.root.text("metadata.name"))?,
            cluster: self.cluster_label()?,
            folder: self.group.folder.to_owned(),
            namespace: self.namespace(),
            replicas: spec.text("replicas"),
            acls: if has_acls { spec.text("authorization.type") } else { None },
            is_patched: self.is_patched,
        })
    }

    /// Reads a `KafkaConnect` resource.
    fn read_worker(&self) -> StrimziWorker {
        let setting = |key: &str| self.root.lookup("spec.config").get(key).scalar().cloned();
        let factor_keys =
            ["config", "offset", "status"].map(|topic| format!("{topic}.storage.replication.factor"));
        let uses_connector_resources = self
            .annotation("strimzi.io/use-connector-resources")
            .is_some_and(|value| value.as_str() != "false");
        StrimziWorker {
            name: self.object.name_text(),
            namespace: self.namespace(),
            servers: self.root.text("spec.bootstrapServers"),
            uses_connector_resources: uses_connector_resources || self.may_get_annotations(),
            replication_factors: factor_keys.into_iter().map(|key| (key.clone(), setting(&key))).collect(),
            group: self.root.text("spec.groupId").or_else(|| setting("group.id")),
            is_unpatched: self.is_final(),
        }
    }

    /// Reads a `KafkaConnector` resource. Returns `None` if it has no name or no cluster label.
    fn read_connector(&self) -> Option<StrimziConnector> {
        Some(StrimziConnector {
            name: self.root.text("metadata.name")?,
            worker: self.cluster_label()?,
            is_unpatched: self.is_final(),
        })
    }

    /// Reads the cluster aliases that a `KafkaMirrorMaker2` resource defines and uses.
    fn read_mirror(&self) -> StrimziMirror {
        let spec = self.root.lookup("spec");
        let field_of_items =
            |list: &str, key: &'static str| spec.items(list).iter().filter_map(move |item| item.text(key));
        let used_aliases = spec
            .text("connectCluster")
            .into_iter()
            .chain(field_of_items("mirrors", "sourceCluster"))
            .chain(field_of_items("mirrors", "targetCluster"));
        StrimziMirror {
            aliases: field_of_items("clusters", "alias").collect(),
            used_aliases: used_aliases.collect(),
            is_unpatched: self.is_final(),
        }
    }
}

/// Reads `spec.kafka.listeners`. Returns `None` if the list is empty, or if any entry cannot be read.
fn read_listeners(entries: &[YamlValue]) -> Option<Vec<StrimziListener>> {
    if entries.is_empty() {
        return None;
    }
    entries.iter().map(read_listener).collect()
}

/// Reads one listener. Returns `None` if its `type`, `port` or `tls` is missing or unknown.
fn read_listener(entry: &YamlValue) -> Option<StrimziListener> {
    let configuration = entry.lookup("configuration");
    let sections =
        [configuration, configuration.lookup("bootstrap")].into_iter().chain(configuration.items("brokers"));
    Some(StrimziListener {
        name: entry.text("name").filter(|name| !substitution::has_placeholder(name.as_str())),
        kind: entry.text("type").filter(|kind| !substitution::has_placeholder(kind.as_str()))?,
        options: sections.flat_map(YamlValue::entries).map(|(key, _)| key.clone()).collect(),
        number: entry.port("port")?,
        port: entry.text("port")?,
        has_tls: schema::parse_yaml_boolean(entry.str("tls"))?,
        authentication: entry.text("authentication.type"),
    })
}
