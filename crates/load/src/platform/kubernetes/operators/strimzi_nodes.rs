//! The pods that Strimzi makes of a cluster, with the settings that it gives them.
//!
//! Source: `KafkaBrokerConfigurationBuilder.java` of strimzi-kafka-operator.

use std::sync::Arc;

use super::super::applied::without_kustomize::OtherAppliers;
use super::kept_ids::{KeptIds, RunningNodes};
use super::lost_pools;
use super::members::{OperatorPod, OperatorPodBuilder, PodSettings, protocol};
use super::resource::{OperatorResource, ResourcesByName};
use super::strimzi::StrimziObject;
use super::strimzi_details;
use super::strimzi_pools::{self, ClusterPools, label};
use super::topics;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::strimzi::StrimziRelease;
use kraftlint_model::kubernetes::strimzi_details::StrimziDetails;
use kraftlint_model::{NodePool, Operator, Platform, StrimziCluster};
use kraftlint_reading::text::HOLE;

const CONTROL_PLANE: &str = "CONTROLPLANE-9090";
const REPLICATION: &str = "REPLICATION-9091";

/// Adds the clusters among the `resources`, with their nodes and topics.
pub(super) fn add(
    resources: &[OperatorResource<'_>],
    others: &OtherAppliers<'_>,
    members: &mut OperatorPodBuilder<'_>,
) {
    let clusters = ResourcesByName::new(resources, "Kafka");
    let running = RunningNodes::new(
        resources.first().and_then(|one| Some(one.group.all.reader.options.earlier?.model)),
    );
    let mut firsts = Vec::new();
    let pools = strimzi_pools::assign(resources, &clusters);
    let unlabelled = lost_pools::unlabelled(resources, &clusters);
    for ((found, mut pools), unlabelled) in clusters.all.iter().zip(pools).zip(unlabelled) {
        let resource = StrimziObject::new(found.group, found.object);
        let mut cluster = resource.cluster(found.name.clone());
        if pools.all.is_empty()
            && let Some(pool) = resource.implied_pool(&cluster)
        {
            pools = ClusterPools { all: vec![(*found, Arc::new(pool))], is_open: false };
        }
        cluster.pools = pools.all.iter().map(|(_, pool)| Arc::clone(pool)).collect();
        cluster.owns_pools = !pools.is_open;

        let pods = Maker::new(found, &cluster).pods(&pools, &running.ids(found), members);
        cluster.node = members.add(Operator::Strimzi, found, pods, !pools.is_open);
        firsts.push(cluster.node);
        let lost_pools = lost_pools::find(found, &pools, &unlabelled, others);
        cluster.details = StrimziDetails { lost_pools, ..strimzi_details::read(found, &pools) };
        if cluster.is_patched && keeps_version(found) {
            members.model.applied.settled_versions.insert(cluster.name.span());
        }
        if let Some(Platform::Kubernetes(own)) =
            members.model.deployments.get_mut(found.at).map(|own| &mut own.platform)
        {
            own.strimzi.clusters.push(cluster);
        }
    }

    for found in resources.iter().filter(|one| one.object.is("KafkaTopic")) {
        let owner = match *clusters.nearest(found, label(found), found.namespace.as_ref()) {
            [only] => firsts.get(only).copied(),
            _ => None,
        };
        topics::add(found, Operator::Strimzi, owner, members.model);
    }
}

/// Do all patches leave the release of Kafka and its mode as they are?
fn keeps_version(OperatorResource { group, object, .. }: &OperatorResource<'_>) -> bool {
    let may_change =
        ["version", "image", "zookeeper", "$patch"].iter().any(|key| group.all.may_set(object, key));
    !may_change && !group.all.overlays.is_patch(object) && !object.root.has("spec.zookeeper")
}

/// Makes the pods of one cluster.
struct Maker<'c> {
    found: &'c OperatorResource<'c>,
    cluster: &'c StrimziCluster,
    kafka: &'c YamlValue,
    release: (VersionSet, Option<Text>),
}

/// A node of a pool. Its id is a hole if it is unknown.
struct Place<'c> {
    pool: &'c NodePool,
    spec: &'c YamlValue,
    ordinal: u32,
    id: String,
}

impl<'c> Maker<'c> {
    fn new(found: &'c OperatorResource<'c>, cluster: &'c StrimziCluster) -> Maker<'c> {
        let written =
            cluster.version.as_ref().map(|version| (releases_named(version.as_str()), Some(version.clone())));
        let by_default = || {
            if cluster.version.is_some() || !cluster.is_final {
                return None;
            }
            let operator = cluster.operator.as_ref()?;
            Some((VersionSet::parse(StrimziRelease::named(operator.as_str())?.kafka().last()?), None))
        };

        let is_v1 = cluster.api.as_ref().is_some_and(|api| api.as_str() == "v1");
        let any = if is_v1 { VersionSet::since((4, 0, 0)) } else { VersionSet::all() };
        let release = written.or_else(by_default).filter(|(all, _)| !all.is_empty()).unwrap_or((any, None));
        Maker { found, cluster, kafka: found.spec.at("kafka"), release }
    }

    fn pods(
        &self,
        pools: &'c ClusterPools<'c, 'c>,
        kept: &KeptIds<'_>,
        members: &mut OperatorPodBuilder<'_>,
    ) -> Vec<OperatorPod> {
        let mut places = Vec::new();
        for ((found, pool), ids) in pools.all.iter().zip(strimzi_pools::ids(pools)) {
            members.note_size(pool.replicas.as_ref());
            let size = strimzi_pools::size(pool);
            let ids = if size.is_some() { kept.of_pool(pool.name.as_str(), ids) } else { Vec::new() };
            let leaving = kept.leaving(pool.name.as_str(), size, strimzi_pools::to_remove(found));
            let ordinals = (0..=u32::MAX).filter(|ordinal| !leaving.contains(ordinal));
            for ordinal in ordinals.take(size.unwrap_or(1) as usize) {
                let id = ids.get(ordinal as usize).and_then(Option::as_ref);
                let id = id.map_or_else(|| HOLE.to_string(), u32::to_string);
                places.push(Place { pool, spec: found.spec, ordinal, id });
            }
        }
        let controllers = places.iter().filter(|place| place.pool.role("controller").is_some());
        let voters =
            Vec::from_iter(controllers.map(|place| format!("{}@{}:9090", place.id, self.host(place))));
        let has_roles = places
            .iter()
            .all(|place| ["broker", "controller"].iter().any(|role| place.pool.role(role).is_some()));
        let can_run = match self.uses_zookeeper() {
            true => self.release.0.meets(VersionSet::before((4, 0, 0))),
            false => !voters.is_empty(),
        };
        // A broker has more settings than a controller.
        let sample = places.iter().max_by_key(|place| place.pool.role("broker").is_some());
        let (Some(sample), true) = (sample, has_roles && can_run) else {
            return vec![
                self.stand_in(
                    "kraftlint could not determine its nodes from this resource or a KafkaNodePool",
                ),
            ];
        };

        let voters = voters.join(",");
        if !members.afford(self.found, places.len(), || self.pod(sample, &voters)) {
            return vec![self.stand_in("it has too many pods to check")];
        }
        places.iter().map(|place| self.pod(place, &voters)).collect()
    }

    /// Later releases ignore the part for ZooKeeper if there are controllers.
    fn uses_zookeeper(&self) -> bool {
        self.cluster.needs_zookeeper()
            && self.cluster.pools.iter().all(|pool| pool.role("controller").is_none())
    }

    /// Without usable pools, one node has the settings that all of them get.
    fn stand_in(&self, why: &str) -> OperatorPod {
        let mut settings = PodSettings::at(self.cluster.name.span());
        ["node.id", "process.roles", "listeners"].into_iter().for_each(|key| settings.make_unknown(key));
        OperatorPod {
            incomplete: Some(InputGap::new(self.cluster.name.span(), GapCause::Elsewhere, why)),
            ..self.with_config(settings)
        }
    }

    fn with_config(&self, mut settings: PodSettings) -> OperatorPod {
        let cluster = self.cluster;
        let versions = self
            .found
            .group
            .all
            .reader
            .options
            .at([self.found.group.folder])
            .kafka_version
            .unwrap_or(self.release.0);
        settings
            .add(cluster.config.iter().filter(|(key, _)| !cluster.drops(key.as_str(), versions)).cloned());
        let why = match () {
            () if !self.found.is_final() => Some(
                "a template, a Kustomize patch or a `kubectl patch` command may change this `Kafka` resource",
            ),
            () if cluster.needs_zookeeper() => Some("Strimzi generates them for clusters that use ZooKeeper"),
            () => None,
        };
        OperatorPod {
            anchor: cluster.name.clone(),
            pool: String::new(),
            ordinal: 0,
            name: cluster.name.as_str().to_owned(),
            is_many: true,
            zero: None,
            hosts: Vec::new(),
            memory: None,
            heap: None,
            keeps_data: cluster.pools.iter().any(|pool| pool.keeps_data()),
            cluster_id: None,
            is_paused: self.found.annotation("strimzi.io/pause-reconciliation").as_str() == "true",
            settings,
            incomplete: why.map(|why| InputGap::new(cluster.name.span(), GapCause::Elsewhere, why)),
            release: self.release.clone(),
        }
    }

    fn pod(&self, place: &Place<'_>, voters: &str) -> OperatorPod {
        let (name, pool) = (self.cluster.name.as_str(), place.pool);
        let mut settings = PodSettings::at(self.cluster.name.span());
        if self.uses_zookeeper() {
            settings.make("broker.id", &place.id);
            settings.make("zookeeper.connect", format!("{name}-zookeeper-client:2181"));
        } else {
            let roles = ["broker", "controller"].into_iter().filter(|role| pool.role(role).is_some());
            settings.make("node.id", &place.id);
            settings.make("process.roles", Vec::from_iter(roles).join(","));
            settings.make("controller.listener.names", CONTROL_PLANE);
            settings.make("controller.quorum.voters", voters);
        }
        self.listeners(place, &mut settings);
        directories(place, &mut settings);
        self.plugins(&mut settings);

        let mut hosts = vec![format!("{}.{name}-kafka-brokers", self.pod_name(place))];
        if pool.role("broker").is_some() {
            hosts.extend(["bootstrap", "brokers"].map(|service| format!("{name}-kafka-{service}")));
            let external = self.kafka.items("listeners").iter().filter(|one| one.str("type") != "internal");
            hosts.extend(external.map(|listener| format!("{name}-kafka-{}-bootstrap", listener.str("name"))));
        }

        // A pool has the resources and options of its cluster, unless it has its own.
        let part = |key: &str| if place.spec.has(key) { place.spec.at(key) } else { self.kafka.at(key) };
        let is_final = self.cluster.is_final && !pool.is_patched;
        OperatorPod {
            pool: pool.name.as_str().to_owned(),
            ordinal: place.ordinal,
            name: self.pod_name(place),
            is_many: strimzi_pools::size(pool).is_none(),
            hosts,
            memory: if is_final { part("resources").text("limits.memory") } else { None },
            heap: part("jvmOptions").text("-Xmx"),
            keeps_data: pool.keeps_data(),
            ..self.with_config(settings)
        }
    }

    fn pod_name(&self, place: &Place<'_>) -> String {
        format!("{}-{}-{}", self.cluster.name.as_str(), place.pool.name.as_str(), place.id)
    }

    /// Without a namespace in the files, the short name leads to the same pod.
    fn host(&self, place: &Place<'_>) -> String {
        let domain = self.found.namespace.as_ref().map(|space| format!(".{space}.svc")).unwrap_or_default();
        format!("{}.{}-kafka-brokers{domain}", self.pod_name(place), self.cluster.name.as_str())
    }

    fn listeners(&self, place: &Place<'_>, settings: &mut PodSettings) {
        let (host, is_broker) = (self.host(place), place.pool.role("broker").is_some());
        let (mut opened, mut advertised) = (Vec::new(), Vec::new());
        let mut protocols = vec![format!("{CONTROL_PLANE}:SSL")];
        encrypt(CONTROL_PLANE, true, settings);
        if place.pool.role("controller").is_some() {
            opened.push(format!("{CONTROL_PLANE}://0.0.0.0:9090"));
            if self.release.0.within(VersionSet::since((3, 9, 0))) {
                advertised.push(format!("{CONTROL_PLANE}://{host}:9090"));
            }
        }
        if is_broker {
            opened.push(format!("{REPLICATION}://0.0.0.0:9091"));
            advertised.push(format!("{REPLICATION}://{host}:9091"));
            protocols.push(format!("{REPLICATION}:SSL"));
            encrypt(REPLICATION, true, settings);
            settings.make("inter.broker.listener.name", REPLICATION);
        }

        // KL643 reports the listeners that Strimzi rejects.
        let mut ports = HashSet::from_iter([9090, 9091]);
        let is_known = self.cluster.listeners.is_some();
        let listeners = if is_broker && is_known { self.kafka.items("listeners") } else { &[] };
        for listener in listeners {
            let Some(port) = listener.port("port").filter(|port| ports.insert(*port)) else { continue };
            let name = format!("{}-{port}", listener.str("name").to_uppercase());
            let is_moved = listener.at("configuration").walk().any(|(key, _)| key.starts_with("advertised"));
            opened.push(format!("{name}://0.0.0.0:{port}"));
            advertised.push(match listener.str("type") == "internal" && !is_moved {
                true => format!("{name}://{host}:{port}"),
                false => format!("{name}://{HOLE}:{HOLE}"),
            });
            protocols.push(format!("{name}:{}", secure(&name, listener, settings)));
        }

        for (key, mut all) in [
            ("listeners", opened),
            ("advertised.listeners", advertised),
            ("listener.security.protocol.map", protocols),
        ] {
            if is_broker && !is_known {
                all.push(HOLE.to_string());
            }
            if !all.is_empty() {
                settings.make(key, all.join(","));
            }
        }
    }

    fn plugins(&self, settings: &mut PodSettings) {
        if let Some(kind) = &self.cluster.authorization {
            match kind.as_str() == "simple" && !self.uses_zookeeper() {
                true => settings
                    .make("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer"),
                false => settings.make_unknown("authorizer.class.name"),
            }
            // Its own components come first.
            let users = self.cluster.super_users.iter().map(|user| format!(";User:{}", user.as_str()));
            settings.make("super.users", format!("{HOLE}{}", String::from_iter(users)));
        }
        if self.kafka.has("rack") {
            settings.make_unknown("broker.rack");
        }
        if self.kafka.has("tieredStorage") {
            settings.make("remote.log.storage.system.enable", "true");
            settings.make("remote.log.metadata.manager.listener.name", REPLICATION);
            settings.make_unknown("remote.log.storage.manager.class.name");
        }
    }
}

/// Adds what a listener of the user needs for TLS and logins, and returns its protocol.
fn secure(name: &str, listener: &YamlValue, settings: &mut PodSettings) -> &'static str {
    let (login, has_tls) = (listener.str("authentication.type"), listener.is_true("tls"));
    let key = |key: &str| format!("listener.name.{}.{key}", name.to_lowercase());
    if has_tls {
        encrypt(name, login == "tls", settings);
    }
    let has_sasl = !["", "tls", "custom"].contains(&login) || listener.is_true("authentication.sasl");
    if login == "scram-sha-512" {
        settings.make(key("sasl.enabled.mechanisms"), "SCRAM-SHA-512");
        settings.make_unknown(key("scram-sha-512.sasl.jaas.config"));
    } else if has_sasl {
        settings.make_unknown(key("sasl.enabled.mechanisms"));
    } else if login == "custom" {
        settings.make_unknown(key("ssl.client.auth"));
    }
    protocol(has_tls, has_sasl)
}

/// The certificates come from Secrets that Strimzi makes.
fn encrypt(listener: &str, asks_for_certificate: bool, settings: &mut PodSettings) {
    let key = |key: &str| format!("listener.name.{}.ssl.{key}", listener.to_lowercase());
    settings.make_unknown(key("keystore.location"));
    settings.make_unknown(key("keystore.password"));
    if asks_for_certificate {
        settings.make_unknown(key("truststore.location"));
        settings.make(key("client.auth"), "required");
    }
}

fn directories(place: &Place<'_>, settings: &mut PodSettings) {
    let Some(storage) = &place.pool.storage else { return settings.make_unknown("log.dirs") };
    let folder = |volume: &kraftlint_model::PoolVolume| {
        let number = volume.id.map(|id| format!("-{id}")).unwrap_or_default();
        format!("/var/lib/kafka/data{number}/kafka-log{}", place.id)
    };
    settings.make("log.dirs", Vec::from_iter(storage.volumes.iter().map(folder)).join(","));
}

/// The releases that the `version` of a Kafka resource stands for.
fn releases_named(version: &str) -> VersionSet {
    let newer = kraftlint_knowledge::kafka::newer::NewerRelease::parse(version);
    newer.map_or_else(|| VersionSet::parse(version), |newer| newer.judged_as.into())
}
