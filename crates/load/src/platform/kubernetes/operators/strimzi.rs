//! The resources of the operator Strimzi.

use std::sync::Arc;

use super::super::fixed;
use super::super::groups::ObjectGroup;
use super::super::objects::KubernetesObject;
use super::super::substitution;
use super::kinds;
use super::resource::settings;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::schema;
use kraftlint_knowledge::strimzi::CLUSTER_LABEL;
use kraftlint_model::kubernetes::strimzi_details::StrimziDetails;
use kraftlint_model::{
    NodePool, StrimziCluster, StrimziConnector, StrimziListener, StrimziMirror, StrimziResources,
    StrimziWorker, TopicOrUser,
};

/// Reads those of a group. Its clusters follow with their nodes, when all pools are known.
pub(in super::super) fn read(group: &ObjectGroup<'_>) -> StrimziResources {
    let mut found = StrimziResources::default();
    for object in group.own.iter().filter(|object| kinds::is_for_strimzi(object)) {
        let resource = StrimziObject::new(group, object);
        match object.kind.as_str() {
            "KafkaNodePool" => found.pools.extend(resource.pool().map(Arc::new)),
            "KafkaTopic" | "KafkaUser" => found.topics_and_users.extend(resource.topic_or_user()),
            "KafkaConnect" => found.workers.push(resource.worker()),
            "KafkaConnector" => found.connectors.extend(resource.connector()),
            "KafkaMirrorMaker2" => found.mirrors.push(resource.mirror()),
            _ => {}
        }
    }
    found
}

pub(super) struct StrimziObject<'m> {
    group: &'m ObjectGroup<'m>,
    object: &'m KubernetesObject,
    root: &'m YamlValue,
    is_patched: bool,
}

impl<'m> StrimziObject<'m> {
    pub(super) fn new(group: &'m ObjectGroup<'m>, object: &'m KubernetesObject) -> StrimziObject<'m> {
        StrimziObject { group, object, root: &object.root, is_patched: group.all.is_patched(object) }
    }

    fn namespace(&self) -> Option<String> {
        self.root.text("metadata.namespace").map(|name| name.as_str().to_owned())
    }

    /// The name of the resource that it belongs to.
    fn owner(&self) -> Option<Text> {
        self.root.at("metadata.labels").get(CLUSTER_LABEL).scalar().cloned()
    }

    fn annotation(&self, name: &str) -> Option<&Text> {
        self.root.at("metadata.annotations").get(name).scalar()
    }

    fn is_final(&self) -> bool {
        !self.is_patched && !self.object.is_template
    }

    fn may_get_annotations(&self) -> bool {
        let all = self.group.all;
        all.overlays.of([self.object.file()]).iter().any(|overlay| overlay.adds_annotations)
            || all.commands.have(&["annotate"], self.object)
    }

    /// The cluster without its pools and nodes.
    pub(super) fn cluster(&self, name: Text) -> StrimziCluster {
        let kafka = self.root.at("spec.kafka");
        let config = settings(kafka.at("config"));
        let listeners: Option<Vec<_>> = kafka.items("listeners").iter().map(listener).collect();
        StrimziCluster {
            node: NodeRef::default(),
            pools: Vec::new(),
            owns_pools: false,
            details: StrimziDetails::default(),
            api: self.root.text("apiVersion").and_then(|api| Some(api.slice().split_once(b'/')?.1.to_text())),
            version: kafka.text("version"),
            metadata_version: kafka.text("metadataVersion"),
            folder: self.group.folder.to_owned(),
            namespace: self.namespace(),
            object: fixed::name_of(self.group, self.object),
            drains_brokers: self
                .root
                .items("spec.cruiseControl.autoRebalance")
                .iter()
                .any(|one| one.str("mode") == "remove-brokers"),
            skips_scale_down_check: self
                .annotation("strimzi.io/skip-broker-scaledown-check")
                .is_some_and(|value| value.as_str() == "true"),
            config,
            is_annotated: ["strimzi.io/kraft", "strimzi.io/node-pools"]
                .iter()
                .all(|name| self.annotation(name).is_some()),
            may_get_annotations: !self.is_final() || self.may_get_annotations(),
            has_zookeeper: self.root.has("spec.zookeeper"),
            listeners: listeners.filter(|all| !all.is_empty()),
            mode: self.annotation("strimzi.io/kraft").cloned(),
            authorization: kafka
                .has("authorization")
                .then(|| kafka.text("authorization.type").unwrap_or_else(|| Text::hole(name.span()))),
            super_users: kafka.texts("authorization.superUsers"),
            operator: self.group.all.strimzi.near(self.group.folder).cloned(),
            clients: Default::default(),
            is_patched: self.is_patched,
            is_final: self.is_final(),
            name,
        }
    }

    pub(super) fn pool(&self) -> Option<NodePool> {
        let spec = Some(self.root.at("spec")).filter(|spec| spec.has("roles"))?;
        let roles = spec.texts("roles").iter().map(substitution::with_holes).collect();
        Some(self.pool_in(spec, self.root.text("metadata.name")?, self.owner()?, roles))
    }

    /// The brokers of a cluster with ZooKeeper that does not use node pools.
    pub(super) fn implied_pool(&self, cluster: &StrimziCluster) -> Option<NodePool> {
        let cluster = &cluster.name;
        let has_pools =
            self.annotation("strimzi.io/node-pools").is_some_and(|value| value.as_str() != "disabled");
        let word = |word| Text::decoded(word, cluster.span());
        (self.root.has("spec.zookeeper") && !has_pools).then(|| {
            self.pool_in(self.root.at("spec.kafka"), word("kafka"), cluster.clone(), vec![word("broker")])
        })
    }

    fn pool_in(&self, spec: &YamlValue, name: Text, cluster: Text, roles: Vec<Text>) -> NodePool {
        let (all, object) = (self.group.all, self.object);
        NodePool {
            name,
            cluster,
            folder: self.group.folder.to_owned(),
            object: fixed::name_of(self.group, object),
            storage: if all.may_set(object, "storage") { None } else { fixed::of_pool(spec.at("storage")) },
            has_claims: spec.at("storage").texts_with("persistent-claim").next().is_some(),
            has_open_size: roles.is_empty()
                || fixed::uniform(spec.at("roles"), &object.kind).known().is_none()
                || all.may_set(object, "roles")
                || all.overlays.of([object.file()]).iter().any(|overlay| overlay.may_scale(object))
                || all.may_set(object, "replicas")
                || all.commands.have(&["scale"], object),
            replicas: spec.text("replicas"),
            roles,
            ephemeral: spec.text("storage.type").filter(|kind| kind.as_str() == "ephemeral"),
            second_disk: spec.items("storage.volumes").get(1).and_then(|disk| disk.text("id")),
            is_patched: self.is_patched,
        }
    }

    fn topic_or_user(&self) -> Option<TopicOrUser> {
        let spec = self.root.at("spec");
        let has_acls = !spec.items("authorization.acls").is_empty();
        Some(TopicOrUser {
            name: spec.text("topicName").or_else(|| self.root.text("metadata.name"))?,
            cluster: self.owner()?,
            folder: self.group.folder.to_owned(),
            namespace: self.namespace(),
            replicas: spec.text("replicas"),
            acls: if has_acls { spec.text("authorization.type") } else { None },
            is_patched: self.is_patched,
        })
    }

    fn worker(&self) -> StrimziWorker {
        let config = |key: &str| self.root.at("spec.config").get(key).scalar().cloned();
        let keys = ["config", "offset", "status"].map(|topic| format!("{topic}.storage.replication.factor"));
        let takes_resources = self
            .annotation("strimzi.io/use-connector-resources")
            .is_some_and(|value| value.as_str() != "false");
        StrimziWorker {
            name: self.object.title(),
            namespace: self.namespace(),
            servers: self.root.text("spec.bootstrapServers"),
            takes_resources: takes_resources || self.may_get_annotations(),
            factors: keys.into_iter().map(|key| (key.clone(), config(&key))).collect(),
            group: self.root.text("spec.groupId").or_else(|| config("group.id")),
            is_final: self.is_final(),
        }
    }

    fn connector(&self) -> Option<StrimziConnector> {
        Some(StrimziConnector {
            name: self.root.text("metadata.name")?,
            worker: self.owner()?,
            is_final: self.is_final(),
        })
    }

    fn mirror(&self) -> StrimziMirror {
        let spec = self.root.at("spec");
        let each =
            |list: &str, key: &'static str| spec.items(list).iter().filter_map(move |item| item.text(key));
        let used = spec
            .text("connectCluster")
            .into_iter()
            .chain(each("mirrors", "sourceCluster"))
            .chain(each("mirrors", "targetCluster"));
        StrimziMirror {
            aliases: each("clusters", "alias").collect(),
            used: used.collect(),
            is_final: self.is_final(),
        }
    }
}

fn listener(item: &YamlValue) -> Option<StrimziListener> {
    let configuration = item.at("configuration");
    let parts =
        [configuration, configuration.at("bootstrap")].into_iter().chain(configuration.items("brokers"));
    Some(StrimziListener {
        name: item.text("name").filter(|name| !substitution::is_in(name.as_str())),
        kind: item.text("type").filter(|kind| !substitution::is_in(kind.as_str()))?,
        options: parts.flat_map(YamlValue::entries).map(|(key, _)| key.clone()).collect(),
        number: item.port("port")?,
        port: item.text("port")?,
        has_tls: schema::boolean(item.str("tls"))?,
        authentication: item.text("authentication.type"),
    })
}
