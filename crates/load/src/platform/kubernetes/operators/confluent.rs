//! The pods that Confluent for Kubernetes makes of the resources `Kafka` and `KRaftController`.
//!
//! Its source is closed, so its own defaults stay unknown. Ids, names and ports are those of confluentinc/confluent-kubernetes-examples.

use super::members::{MAX_PODS, OperatorPod, OperatorPodBuilder, PodSettings, protocol};
use super::resource::{OperatorResource, ResourcesByName, overrides};
use super::topics;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::image;
use kraftlint_model::Operator;
use kraftlint_reading::text::HOLE;

/// The annotation with the id of the first pod. Clusters that span several regions need it.
const OFFSET: &str = "platform.confluent.io/broker-id-offset";

/// Adds the clusters among the `resources`, with their nodes and topics.
pub(super) fn add(resources: &[OperatorResource<'_>], members: &mut OperatorPodBuilder<'_>) {
    let (clusters, quorums) =
        (ResourcesByName::new(resources, "Kafka"), ResourcesByName::new(resources, "KRaftController"));
    let (mut firsts, mut used) = (Vec::new(), HashSet::default());
    for kafka in &clusters.all {
        let meant = refer(&quorums, kafka, kafka.spec.at("dependencies.kRaftController.clusterRef"));
        used.extend(meant);
        let quorum = meant.and_then(|at| quorums.all.get(at)).map(|found| Set::afford(found, None, members));
        let brokers = Set::afford(kafka, quorum.as_ref(), members);
        let pods = quorum.iter().chain([&brokers]).flat_map(|set| set.pods(quorum.as_ref())).collect();
        let is_whole = !brokers.spans_regions()
            && quorum.as_ref().map_or(kafka.spec.has("dependencies.zookeeper"), |set| !set.spans_regions());
        firsts.push(members.add(Operator::Confluent, kafka, pods, is_whole));
    }

    for (_, found) in quorums.all.iter().enumerate().filter(|(at, _)| !used.contains(at)) {
        let quorum = Set::afford(found, None, members);
        members.add(Operator::Confluent, found, quorum.pods(Some(&quorum)), false);
    }

    for found in resources.iter().filter(|one| one.object.is("KafkaTopic")) {
        let mut owner = refer(&clusters, found, found.spec.at("kafkaClusterRef"));
        // Without a reference or a REST endpoint, a topic belongs to the only cluster of its namespace.
        if owner.is_none()
            && clusters.all.len() == 1
            && !found.spec.entries().iter().any(|(key, _)| key.as_str().starts_with("kafka"))
        {
            owner = clusters.all.iter().position(|kafka| kafka.at == found.at);
        }
        let owner = owner.and_then(|at| firsts.get(at)).copied();
        topics::add(found, Operator::Confluent, owner, members.model);
    }
}

/// The only one of `named` that a reference with a name and maybe a namespace leads to.
fn refer<'r, 'm>(
    named: &ResourcesByName<'r, 'm>,
    from: &'r OperatorResource<'m>,
    reference: &'r YamlValue,
) -> Option<usize> {
    let namespace = reference.at("namespace").scalar().or(from.namespace.as_ref());
    match *named.nearest(from, reference.str("name"), namespace) {
        [only] => Some(only),
        _ => None,
    }
}

/// The brokers or the controllers.
struct Set<'r, 'm> {
    found: &'r OperatorResource<'m>,
    /// How many pods it has. If that is not certain or beyond a limit, one node stands for all.
    size: Option<u32>,
}

impl<'r, 'm> Set<'r, 'm> {
    /// Pays for its pods. Brokers name the controllers of their `quorum`, and controllers name each other.
    fn afford(
        found: &'r OperatorResource<'m>,
        quorum: Option<&Set<'_, '_>>,
        members: &mut OperatorPodBuilder<'_>,
    ) -> Self {
        let OperatorResource { group, object, spec, .. } = found;
        let is_open = group.all.may_set(object, "replicas") || group.all.commands.have(&["scale"], object);
        let size = spec.str("replicas").parse().ok().filter(|size| !is_open && (1..=MAX_PODS).contains(size));
        members.note_size(spec.text("replicas").as_ref());

        let set = Set { found, size };
        let quorum = if set.is_quorum() { Some(&set) } else { quorum };
        let sample = || set.pod(0, quorum.map(Set::quorum).as_ref());
        match members.afford(found, size.unwrap_or(1) as usize, sample) {
            true => set,
            false => Set { found, size: None },
        }
    }

    fn is_quorum(&self) -> bool {
        self.found.object.is("KRaftController")
    }

    fn spans_regions(&self) -> bool {
        self.found.annotation(OFFSET).place().is_some() && !self.is_quorum()
            || self.found.spec.has("controllerQuorumVoters")
    }

    fn id(&self, ordinal: u32) -> String {
        let first = match self.found.annotation(OFFSET) {
            _ if self.size.is_none() || self.found.group.all.may_set(self.found.object, OFFSET) => None,
            YamlValue::Missing => Some(if self.is_quorum() { 9990 } else { 0 }),
            offset => offset.as_str().parse::<u32>().ok(),
        };
        first
            .and_then(|first| first.checked_add(ordinal))
            .map_or_else(|| HOLE.to_string(), |id| id.to_string())
    }

    fn pod_name(&self, ordinal: u32) -> String {
        let number = self.size.map_or_else(|| HOLE.to_string(), |_| ordinal.to_string());
        format!("{}-{number}", self.found.name.as_str())
    }

    fn host(&self, ordinal: u32) -> String {
        let domain = self.found.namespace.as_ref().map(|space| format!(".{space}.svc.cluster.local"));
        format!("{}.{}{}", self.pod_name(ordinal), self.found.name.as_str(), domain.unwrap_or_default())
    }

    /// The key by which the nodes find these controllers, with its value.
    fn quorum(&self) -> (&'static str, String) {
        let is_dynamic = self.found.spec.is_true("dynamicQuorumConfig.enabled");
        let listed = self.found.spec.items("controllerQuorumVoters");
        let voters: Vec<(String, String)> = match listed {
            [] => {
                (0..self.size.unwrap_or(1)).map(|n| (self.id(n), format!("{}:9074", self.host(n)))).collect()
            }
            // They have the addresses of load balancers.
            _ => listed
                .iter()
                .map(|one| (one.str("nodeId").into(), one.str("brokerEndpoint").into()))
                .collect(),
        };
        let entries = voters
            .into_iter()
            .map(|(id, address)| if is_dynamic { address } else { format!("{id}@{address}") });
        let key = if is_dynamic { "controller.quorum.bootstrap.servers" } else { "controller.quorum.voters" };
        (key, Vec::from_iter(entries).join(","))
    }

    fn pods(&self, quorum: Option<&Set<'_, '_>>) -> Vec<OperatorPod> {
        let quorum = quorum.map(Set::quorum);
        (0..self.size.unwrap_or(1)).map(|ordinal| self.pod(ordinal, quorum.as_ref())).collect()
    }

    fn pod(&self, ordinal: u32, quorum: Option<&(&str, String)>) -> OperatorPod {
        let OperatorResource { group, spec, name, .. } = self.found;
        let reference = spec.text("image.application");
        let image = reference
            .as_ref()
            .map(|text| image::recognise(text, group.all.reader.options.at([group.folder]).images));
        let release = match image.filter(|image| image.tagged && !image.early) {
            Some(image) => (image.versions, reference),
            None => (VersionSet::all(), None),
        };
        let heap =
            spec.texts("configOverrides.jvm").into_iter().rfind(|option| option.as_str().starts_with("-Xmx"));
        let memory = match spec.text("podTemplate.resources.limits.memory") {
            Some(limit) if self.found.is_final() => Some(limit),
            _ => None,
        };

        OperatorPod {
            anchor: name.clone(),
            pool: if self.is_quorum() { "controllers" } else { "brokers" }.to_owned(),
            ordinal,
            name: self.pod_name(ordinal),
            is_many: self.size.is_none(),
            zero: spec.text("replicas").filter(|count| count.as_str() == "0" && self.found.is_final()),
            hosts: vec![format!("{}.{name}", self.pod_name(ordinal)), name.as_str().to_owned()],
            memory,
            heap: heap.as_ref().map(|option| option.slice().range(4..option.as_str().len()).to_text()),
            keeps_data: true,
            cluster_id: spec.text("clusterID"),
            is_paused: self.found.annotation("platform.confluent.io/block-reconcile").as_str() == "true",
            settings: self.settings(ordinal, quorum),
            incomplete: Some(InputGap::new(
                name.span(),
                GapCause::Elsewhere,
                "Confluent's operator adds its own defaults",
            )),
            release,
        }
    }

    fn settings(&self, ordinal: u32, quorum: Option<&(&str, String)>) -> PodSettings {
        let spec = self.found.spec;
        let mut settings = PodSettings::at(self.found.name.span());
        if self.is_quorum() || spec.has("dependencies.kRaftController") {
            settings.make("node.id", self.id(ordinal));
            settings.make("process.roles", if self.is_quorum() { "controller" } else { "broker" });
            settings.make("controller.listener.names", "CONTROLLER");
            quorum.into_iter().for_each(|(key, value)| settings.make(key, value));
        } else {
            settings.make("broker.id", self.id(ordinal));
            settings.make_unknown("zookeeper.connect");
        }
        self.listeners(ordinal, &mut settings);
        settings.make("log.dirs", "/mnt/data/data0/logs");
        settings.add(overrides(spec).into_iter());
        settings
    }

    fn listeners(&self, ordinal: u32, settings: &mut PodSettings) {
        let given = self.found.spec.at("listeners");
        let usual: &[(&str, &str)] = match self.is_quorum() {
            true => &[("controller", "9074")],
            false => &[("external", "9092"), ("internal", "9071"), ("replication", "9072")],
        };
        let custom = given.items("custom").iter().map(|own| (own.str("name"), own.str("port"), own));
        let (mut opened, mut advertised, mut protocols) = (Vec::new(), Vec::new(), Vec::new());
        for (name, port, own) in
            usual.iter().map(|(name, port)| (*name, *port, given.get(name))).chain(custom)
        {
            // Unless it is described, the listener for replication is like the internal one.
            let own =
                if name == "replication" && own.place().is_none() { given.get("internal") } else { own };
            let name = name.to_uppercase();
            opened.push(format!("{name}://:{port}"));
            advertised.push(match own.has("externalAccess") {
                true => format!("{name}://{HOLE}:{HOLE}"),
                false => format!("{name}://{}:{port}", self.host(ordinal)),
            });
            let has_sasl = !["", "mtls"].contains(&own.str("authentication.type"));
            protocols.push(format!("{name}:{}", protocol(own.is_true("tls.enabled"), has_sasl)));
        }
        // Its services, such as that for tokens, may have more.
        let more = if self.found.spec.has("services") || !self.found.is_final() {
            format!(",{HOLE}")
        } else {
            String::new()
        };
        settings.make("listeners", opened.join(",") + &more);
        if !self.is_quorum() {
            protocols.push(format!("CONTROLLER:{HOLE}"));
            settings.make("advertised.listeners", advertised.join(",") + &more);
            settings.make("inter.broker.listener.name", "REPLICATION");
        }
        settings.make("listener.security.protocol.map", protocols.join(",") + &more);
    }
}
