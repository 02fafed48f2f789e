//! The pods that Confluent for Kubernetes creates for a `Kafka` or `KRaftController` resource.
//!
//! The operator is closed source, so its defaults stay unknown. Ids, names and ports are from confluentinc/confluent-kubernetes-examples.

use super::members::{MAX_PODS, OperatorNodeBuilder, OperatorPod, OperatorPodRelease};
use super::pod_settings::{PodListenerLists, PodSettings, security_protocol};
use super::resource::{OperatorResource, config_overrides};
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::image;
use kraftlint_reading::text::HOLE;

/// The annotation with the id of the first pod. Clusters that span several regions need it.
const ID_OFFSET_ANNOTATION: &str = "platform.confluent.io/broker-id-offset";

/// The id of the first controller if there is no such annotation. The brokers start at 0.
const FIRST_CONTROLLER_ID: u32 = 9990;

const CONTROLLER_PORT: &str = "9074";

/// The names and ports of the listeners that every pod of a kind has.
const CONTROLLER_LISTENERS: &[(&str, &str)] = &[("controller", CONTROLLER_PORT)];
const BROKER_LISTENERS: &[(&str, &str)] =
    &[("external", "9092"), ("internal", "9071"), ("replication", "9072")];

/// The brokers of a `Kafka` resource, or the controllers of a `KRaftController` resource.
pub(super) struct ConfluentPodSet<'r, 'm> {
    resource: &'r OperatorResource<'m>,
    /// The number of pods. It is `None` if it is uncertain, zero or beyond a limit, and then one node stands for all pods.
    size: Option<u32>,
}

/// The setting by which nodes find the controllers.
struct QuorumSetting {
    key: &'static str,
    value: String,
}

impl<'r, 'm> ConfluentPodSet<'r, 'm> {
    /// Reads the number of pods, and charges the budget for them. Brokers need their `controllers`, whose addresses add to the cost.
    ///
    /// If there are too many pods or the budget does not suffice, `builder` records a gap and the size is unknown.
    pub(super) fn within_budget(
        resource: &'r OperatorResource<'m>,
        controllers: Option<&ConfluentPodSet<'_, '_>>,
        builder: &mut OperatorNodeBuilder<'_>,
    ) -> Self {
        let OperatorResource { group, object, spec, .. } = resource;
        let may_be_scaled = group.context.may_set_key(object, "replicas")
            || group.context.scripts.has_kubectl_call(&["scale"], object);
        let size =
            spec.str("replicas").parse().ok().filter(|size| !may_be_scaled && (1..=MAX_PODS).contains(size));
        builder.report_oversized_pool(spec.text("replicas").as_ref());

        let set = ConfluentPodSet { resource, size };
        let controllers = if set.has_controller_role() { Some(&set) } else { controllers };
        let sample = || set.pod(0, controllers.map(ConfluentPodSet::quorum_setting).as_ref());
        if builder.try_charge_budget(resource, set.node_count() as usize, sample) {
            set
        } else {
            ConfluentPodSet { resource, size: None }
        }
    }

    /// Returns the pods, configured to connect to `controllers`.
    pub(super) fn pods(&self, controllers: Option<&ConfluentPodSet<'_, '_>>) -> Vec<OperatorPod> {
        let quorum = controllers.map(ConfluentPodSet::quorum_setting);
        (0..self.node_count()).map(|ordinal| self.pod(ordinal, quorum.as_ref())).collect()
    }

    /// Returns `true` if the cluster appears to have more nodes in another region: the brokers have an id offset, or voters are listed.
    pub(super) fn spans_regions(&self) -> bool {
        let has_id_offset = self.resource.annotation(ID_OFFSET_ANNOTATION).place().is_some();
        (has_id_offset && !self.has_controller_role()) || self.resource.spec.has("controllerQuorumVoters")
    }

    fn has_controller_role(&self) -> bool {
        self.resource.object.is_kind("KRaftController")
    }

    fn node_count(&self) -> u32 {
        self.size.unwrap_or(1)
    }

    /// Returns the id of the first pod, if the files decide it.
    fn first_id(&self) -> Option<u32> {
        if self.size.is_none()
            || self.resource.group.context.may_set_key(self.resource.object, ID_OFFSET_ANNOTATION)
        {
            return None;
        }
        match self.resource.annotation(ID_OFFSET_ANNOTATION) {
            YamlValue::Missing if self.has_controller_role() => Some(FIRST_CONTROLLER_ID),
            YamlValue::Missing => Some(0),
            offset => offset.as_str().parse().ok(),
        }
    }

    /// Returns the node id of a pod, or a [`HOLE`] if it is unknown.
    fn node_id(&self, ordinal: u32) -> String {
        let id = self.first_id().and_then(|first| first.checked_add(ordinal));
        id.map_or_else(|| HOLE.to_string(), |id| id.to_string())
    }

    fn pod_name(&self, ordinal: u32) -> String {
        let number = if self.size.is_some() { ordinal.to_string() } else { HOLE.to_string() };
        format!("{}-{number}", self.resource.name.as_str())
    }

    /// Returns the DNS name of a pod, which is fully qualified if the namespace is known.
    fn host(&self, ordinal: u32) -> String {
        let domain =
            self.resource.namespace.as_ref().map(|namespace| format!(".{namespace}.svc.cluster.local"));
        format!("{}.{}{}", self.pod_name(ordinal), self.resource.name.as_str(), domain.unwrap_or_default())
    }

    /// Returns the voters or the bootstrap servers that lead to this set of controllers.
    fn quorum_setting(&self) -> QuorumSetting {
        let is_dynamic = self.resource.spec.is_true("dynamicQuorumConfig.enabled");
        // A dynamic quorum lists plain addresses, and a static one `ID@ADDRESS`.
        let entry = |id: &str, address: String| if is_dynamic { address } else { format!("{id}@{address}") };
        let voters = self.resource.spec.items("controllerQuorumVoters");
        let mut entries = Vec::new();
        if voters.is_empty() {
            for ordinal in 0..self.node_count() {
                entries
                    .push(entry(&self.node_id(ordinal), format!("{}:{CONTROLLER_PORT}", self.host(ordinal))));
            }
        } else {
            // Voters that the user lists have the addresses of load balancers.
            for voter in voters {
                entries.push(entry(voter.str("nodeId"), voter.str("brokerEndpoint").into()));
            }
        }

        let key = if is_dynamic { "controller.quorum.bootstrap.servers" } else { "controller.quorum.voters" };
        QuorumSetting { key, value: entries.join(",") }
    }

    fn pod(&self, ordinal: u32, quorum: Option<&QuorumSetting>) -> OperatorPod {
        let OperatorResource { spec, name, .. } = self.resource;
        let gap =
            InputGap::new(name.span(), GapCause::Elsewhere, "Confluent's operator adds its own defaults");
        OperatorPod {
            anchor: name.clone(),
            pool: if self.has_controller_role() { "controllers" } else { "brokers" }.to_owned(),
            ordinal,
            name: self.pod_name(ordinal),
            has_unknown_count: self.size.is_none(),
            zero_replicas: spec
                .text("replicas")
                .filter(|count| count.as_str() == "0" && self.resource.is_final()),
            hosts: vec![format!("{}.{name}", self.pod_name(ordinal)), name.as_str().to_owned()],
            memory_limit: spec
                .text("podTemplate.resources.limits.memory")
                .filter(|_| self.resource.is_final()),
            max_heap: self.max_heap(),
            keeps_data: true,
            cluster_id: spec.text("clusterID"),
            is_paused: self.resource.annotation("platform.confluent.io/block-reconcile").as_str() == "true",
            settings: self.settings(ordinal, quorum),
            settings_gap: Some(gap),
            release: self.release(),
        }
    }

    /// Returns the Kafka releases that the tag of the image stands for, or all if the tag does not tell or is older than Kafka 3.0.
    fn release(&self) -> OperatorPodRelease {
        let OperatorResource { group, spec, .. } = self.resource;
        if let Some(reference) = spec.text("image.application") {
            let image =
                image::recognise(&reference, group.context.reader.options.for_homes([group.folder]).images);
            if image.is_version_from_tag && !image.is_before_3_0 {
                return OperatorPodRelease { versions: image.versions, named_by: Some(reference) };
            }
        }
        OperatorPodRelease { versions: VersionSet::all(), named_by: None }
    }

    /// Returns the size in the last `-Xmx` option.
    fn max_heap(&self) -> Option<Text> {
        const PREFIX: &str = "-Xmx";
        let options = self.resource.spec.texts("configOverrides.jvm");
        let option = options.iter().rfind(|option| option.as_str().starts_with(PREFIX))?;
        Some(option.slice().range(PREFIX.len()..option.as_str().len()).to_text())
    }

    /// Returns the settings of the pod with this `ordinal`. Brokers without `dependencies.kRaftController` use ZooKeeper.
    fn settings(&self, ordinal: u32, quorum: Option<&QuorumSetting>) -> PodSettings {
        let spec = self.resource.spec;
        let mut settings = PodSettings::new(self.resource.name.span());
        if self.has_controller_role() || spec.has("dependencies.kRaftController") {
            settings.set("node.id", self.node_id(ordinal));
            settings.set("process.roles", if self.has_controller_role() { "controller" } else { "broker" });
            settings.set("controller.listener.names", "CONTROLLER");
            if let Some(quorum) = quorum {
                settings.set(quorum.key, &quorum.value);
            }
        } else {
            settings.set("broker.id", self.node_id(ordinal));
            settings.set_unknown("zookeeper.connect");
        }

        self.add_listener_settings(ordinal, &mut settings);
        settings.set("log.dirs", "/mnt/data/data0/logs");
        settings.add_user_settings(config_overrides(spec));
        settings
    }

    fn add_listener_settings(&self, ordinal: u32, settings: &mut PodSettings) {
        let mut lists = self.listener_lists(ordinal);

        // A template, a patch or one of the `services`, such as the one for tokens, may add listeners.
        let may_have_more = self.resource.spec.has("services") || !self.resource.is_final();
        let unknown_rest = if may_have_more { format!(",{HOLE}") } else { String::new() };

        settings.set("listeners", lists.opened.join(",") + &unknown_rest);
        if !self.has_controller_role() {
            // Brokers do not open the controller listener, but need its protocol to connect to it.
            lists.protocols.push(format!("CONTROLLER:{HOLE}"));
            settings.set("advertised.listeners", lists.advertised.join(",") + &unknown_rest);
            settings.set("inter.broker.listener.name", "REPLICATION");
        }
        settings.set("listener.security.protocol.map", lists.protocols.join(",") + &unknown_rest);
    }

    /// Returns the entries for the built-in listeners and for those in `listeners.custom`.
    fn listener_lists(&self, ordinal: u32) -> PodListenerLists {
        let listeners = self.resource.spec.lookup("listeners");
        let built_in = if self.has_controller_role() { CONTROLLER_LISTENERS } else { BROKER_LISTENERS };
        let built_in = built_in.iter().map(|(name, port)| (*name, *port, listeners.get(name)));
        let custom = listeners.items("custom").iter().map(|spec| (spec.str("name"), spec.str("port"), spec));

        let mut lists = PodListenerLists::default();
        for (name, port, spec) in built_in.chain(custom) {
            // Unless the resource describes the replication listener, it is configured like the internal one.
            let spec = if name == "replication" && spec.place().is_none() {
                listeners.get("internal")
            } else {
                spec
            };
            let name = name.to_uppercase();
            lists.opened.push(format!("{name}://:{port}"));
            // With `externalAccess`, the listener advertises an address outside Kubernetes, which is left unknown.
            lists.advertised.push(if spec.has("externalAccess") {
                format!("{name}://{HOLE}:{HOLE}")
            } else {
                format!("{name}://{}:{port}", self.host(ordinal))
            });
            // Every type of authentication apart from mutual TLS uses SASL.
            let has_sasl = !["", "mtls"].contains(&spec.str("authentication.type"));
            lists
                .protocols
                .push(format!("{name}:{}", security_protocol(spec.is_true("tls.enabled"), has_sasl)));
        }
        lists
    }
}
