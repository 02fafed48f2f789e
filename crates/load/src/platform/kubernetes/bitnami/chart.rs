//! The objects that the chart makes of its values, as far as checks look at them. Each version is given the form of the newest.

use super::super::installs::tree::{self, map, scalar};
use super::init::{CONFIG_FILE, CONFIG_MAPS, SECRET_CONFIG};
use super::listeners::{self, ChartListenerPurpose};
use super::settings;
use super::values::{BitnamiValues, ChartRole, is_empty, joined, made, printed};
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::bitnami_chart;
use kraftlint_knowledge::image::{Family, of_family};
use kraftlint_knowledge::kubernetes::POD_NAME_LABEL;

pub(super) fn objects(values: &BitnamiValues<'_>) -> Vec<YamlValue> {
    let chart = Chart { values, place: values.place("") };
    let mut objects = vec![chart.client_service()];
    for role in values.roles() {
        objects.extend([chart.stateful_set(role), chart.headless_service(role)]);
        objects.extend(chart.configuration(role));
        objects.extend(chart.external_services(role));
    }
    objects.extend(chart.network_policy());
    objects.extend(chart.provisioning());
    objects
}

/// The place of a cluster id that the chart draws at random.
pub(super) fn random_id(values: &BitnamiValues<'_>) -> Option<Span> {
    let keys = ["clusterId", "kraft.clusterId", "existingKraftSecret", "kraft.existingClusterIdSecret"];
    keys.iter().all(|key| values.filled(key).is_none()).then(|| values.place(""))
}

struct Chart<'c> {
    values: &'c BitnamiValues<'c>,
    /// The place of all that no key of the values changes.
    place: Span,
}

impl Chart<'_> {
    fn word(&self, word: impl AsRef<str>) -> YamlValue {
        scalar(made(word.as_ref(), self.place))
    }

    /// The scalar at a path; missing if it is empty.
    fn get(&self, path: &str) -> YamlValue {
        self.values.filled(path).map_or(YamlValue::Missing, scalar)
    }

    fn list(&self, items: impl IntoIterator<Item = YamlValue>) -> YamlValue {
        YamlValue::List(items.into_iter().collect(), self.place)
    }

    /// The items of a list at the top of the values and of that of the role.
    fn extra(&self, role: ChartRole, key: &str) -> Vec<YamlValue> {
        self.values.both(role, key).rev().flat_map(YamlValue::list).cloned().collect()
    }

    fn object(&self, kind: &str, name: Text, mut body: YamlValue) -> YamlValue {
        let place = name.span();
        // The others are only sketches of objects, and a group of their own keeps them from being validated.
        let group = self.word(if kind == "NetworkPolicy" { "networking.k8s.io/v1" } else { "kraftlint/v1" });
        let namespace = self.values.namespace().map_or(YamlValue::Missing, |name| self.word(name));
        let head = [
            ("apiVersion", group),
            ("kind", scalar(made(kind, place))),
            ("metadata.name", scalar(name)),
            ("metadata.namespace", namespace),
        ];
        tree::merge(&mut body, map(place, head));
        body
    }

    /// The labels of the pods of a role, or those that all pods have.
    fn selector(&self, role: Option<ChartRole>) -> YamlValue {
        let component = role.map(|role| match role {
            ChartRole::Any => "kafka",
            ChartRole::Controller => "controller-eligible",
            ChartRole::Broker => "broker",
        });
        let labels = [
            (
                "app\\.kubernetes\\.io/instance",
                self.label(role, "app.kubernetes.io/instance", self.values.release()),
            ),
            (
                "app\\.kubernetes\\.io/name",
                self.label(role, "app.kubernetes.io/name", self.values.chart_name()),
            ),
            ("app\\.kubernetes\\.io/part-of", self.word("kafka")),
            ("app\\.kubernetes\\.io/component", component.map_or(YamlValue::Missing, |name| self.word(name))),
        ];
        map(self.place, labels)
    }

    /// A label that the user can replace in the selectors, too.
    fn label(&self, role: Option<ChartRole>, name: &str, usual: impl AsRef<str>) -> YamlValue {
        let of_role = role.and_then(|role| self.values.written(&role.key("podLabels")).get(name).scalar());
        match of_role.or(self.values.written("commonLabels").get(name).scalar()) {
            Some(own) => scalar(own.clone()),
            None => self.word(usual),
        }
    }

    fn variable(&self, name: &str, value: Text) -> YamlValue {
        let place = value.span();
        map(place, [("name", scalar(made(name, place))), ("value", scalar(value))])
    }

    fn mount(&self, name: &str, path: YamlValue) -> YamlValue {
        map(self.place, [("name", self.word(name)), ("mountPath", path)])
    }

    fn image(&self) -> YamlValue {
        let values = self.values;
        let registry = values.filled("global.imageRegistry").or_else(|| values.filled("image.registry"));
        let registry = registry.map_or_else(String::new, |registry| format!("{registry}/"));
        let (name, tag) = (values.text("image.repository"), values.text("image.tag"));
        let end =
            values.filled("image.digest").map_or_else(|| format!(":{tag}"), |digest| format!("@{digest}"));
        let key =
            if values.written("image.tag").place().is_some() { "image.tag" } else { "image.repository" };
        scalar(values.made(format!("{registry}{name}{end}"), key))
    }

    fn stateful_set(&self, role: ChartRole) -> YamlValue {
        let (values, place) = (self.values, self.place);
        let own = |key: &str| self.get(&role.key(key));
        let name = values.set_name(role);
        let mut labels = self.selector(Some(role));
        for more in [values.written("commonLabels"), values.written(&role.key("podLabels"))] {
            tree::merge(
                &mut labels,
                Some(more).filter(|more| !more.entries().is_empty()).cloned().unwrap_or(YamlValue::Missing),
            );
        }
        let count = values.text(&role.key("replicaCount"));
        let is_scaled = values.is_on(&role.key("autoscaling.hpa.enabled"));
        let (claim, data) = self.disk(role, "data", "persistence");
        let (log_claim, _) = self.disk(role, "logs", "logPersistence");
        let config_map = values.either(role, "existingConfigmap").cloned();
        let has_secret = values.either(role, "secretConfig").is_some();
        let secret = values
            .either(role, "existingSecretConfig")
            .cloned()
            .or_else(|| has_secret.then(|| self.word(format!("{name}-secret-configuration"))));
        let volumes = [
            map(
                place,
                [
                    ("name", self.word(CONFIG_MAPS)),
                    (
                        "configMap.name",
                        config_map.unwrap_or_else(|| self.word(format!("{name}-configuration"))),
                    ),
                ],
            ),
            map(
                place,
                [
                    ("name", self.word(SECRET_CONFIG)),
                    ("secret.secretName", secret.unwrap_or(YamlValue::Missing)),
                ],
            ),
        ];
        let body = [
            ("spec.replicas", scalar(if is_scaled { Text::hole(count.span()) } else { count })),
            ("spec.serviceName", self.word(format!("{name}-headless"))),
            ("spec.podManagementPolicy", own("podManagementPolicy")),
            ("spec.updateStrategy.type", own("updateStrategy.type")),
            ("spec.updateStrategy.rollingUpdate.partition", own("updateStrategy.rollingUpdate.partition")),
            ("spec.selector.matchLabels", self.selector(Some(role))),
            ("spec.template.metadata.labels", labels),
            ("spec.template.spec.hostNetwork", own("hostNetwork")),
            ("spec.template.spec.securityContext.fsGroup", self.word("1001")),
            ("spec.template.spec.initContainers", self.list([self.init_container(role)])),
            ("spec.template.spec.containers", self.list([self.container(role)])),
            (
                "spec.template.spec.volumes",
                self.list(volumes.into_iter().chain(data).chain(self.extra(role, "extraVolumes"))),
            ),
            ("spec.volumeClaimTemplates", self.list(claim.into_iter().chain(log_claim))),
            ("spec.persistentVolumeClaimRetentionPolicy", self.claim_policy(role)),
        ];
        self.object("StatefulSet", values.made(&name, role.own_key()), map(place, body))
    }

    fn claim_policy(&self, role: ChartRole) -> YamlValue {
        let policy = self.values.written(&role.key("persistentVolumeClaimRetentionPolicy"));
        if policy.is_true("enabled") { policy.clone() } else { YamlValue::Missing }
    }

    /// The template of the claim that a `section` of the values describes, or else its volume.
    fn disk(&self, role: ChartRole, name: &str, section: &str) -> (Option<YamlValue>, Option<YamlValue>) {
        let values = self.values;
        let key = |key: &str| role.key(&format!("{section}.{key}"));
        let place = values.place(&key("enabled"));
        let name = scalar(made(name, place));
        if !values.is_on(&key("enabled")) {
            return (
                None,
                Some(map(place, [("name", name), ("emptyDir", YamlValue::Map(Vec::new(), place))])),
            );
        }
        if let Some(claim) = values.filled(&key("existingClaim")) {
            return (
                None,
                Some(map(place, [("name", name), ("persistentVolumeClaim.claimName", scalar(claim))])),
            );
        }
        let classes = ["global.storageClass", &key("storageClass"), "global.defaultStorageClass"];
        let class = classes.iter().find_map(|key| values.filled(key));
        let modes = Some(values.written(&key("accessModes"))).filter(|modes| !is_empty(modes)).cloned();
        let claim = [
            ("metadata.name", name),
            ("metadata.labels", values.written(&key("labels")).clone()),
            ("metadata.annotations", values.written(&key("annotations")).clone()),
            ("spec.accessModes", modes.unwrap_or_else(|| self.list([self.word("ReadWriteOnce")]))),
            ("spec.resources.requests.storage", self.get(&key("size"))),
            ("spec.selector", values.written(&key("selector")).clone()),
            ("spec.storageClassName", class.map_or(YamlValue::Missing, scalar)),
        ];
        (Some(map(place, claim)), None)
    }

    fn container(&self, role: ChartRole) -> YamlValue {
        let (values, place) = (self.values, self.place);
        let heap = values.filled(&role.key("heapOpts")).unwrap_or_else(|| values.text("heapOpts"));
        let mut variables = vec![self.variable("KAFKA_HEAP_OPTS", heap)];
        variables.extend(values.has_kraft().then(|| self.cluster_id()));
        if listeners::all(values).iter().any(|listener| listener.has("SASL")) {
            for (name, path) in [
                ("KAFKA_CLIENT_PASSWORDS", "sasl.client.passwords"),
                ("KAFKA_CONTROLLER_PASSWORD", "sasl.controller.password"),
                ("KAFKA_INTER_BROKER_PASSWORD", "sasl.interbroker.password"),
            ] {
                variables.push(self.variable(name, values.passwords(path).unwrap_or(Text::hole(place))));
            }
            let users = values.passwords("sasl.client.passwords").and(values.listed("sasl.client.users"));
            variables.extend(users.map(|users| self.variable("KAFKA_CLIENT_USERS", users)));
        }
        if values.is_on("metrics.jmx.enabled") {
            let port = values
                .filled("metrics.jmx.kafkaJmxPort")
                .unwrap_or_else(|| values.made("5555", "metrics.jmx.enabled"));
            variables.push(self.variable("JMX_PORT", port));
        }
        // Those of versions 22 and 23 are in the file.
        let is_in_file = |entry: &YamlValue| {
            !values.has_roles()
                && of_family(Family::Bitnami).property(entry.str("name"), VersionSet::all()).is_some()
        };
        variables.extend(self.extra(role, "extraEnvVars").into_iter().filter(|entry| !is_in_file(entry)));
        let sources = [("extraEnvVarsCM", "configMapRef.name"), ("extraEnvVarsSecret", "secretRef.name")];
        let sources = sources.into_iter().flat_map(|(key, path)| {
            values.both(role, key).rev().map(move |name| map(place, [(path, name.clone())]))
        });
        let open =
            listeners::all(values).into_iter().filter(|listener| listeners::is_open(values, role, listener));
        let ports = open.map(|listener| {
            let name = port_name(listener.purpose)
                .map_or_else(|| listener.name.as_str().to_lowercase(), str::to_owned);
            map(place, [("name", self.word(name)), ("containerPort", scalar(listener.port))])
        });
        let mounts = [
            self.mount("data", self.get(&role.key("persistence.mountPath"))),
            self.mount("kafka-config", self.word(CONFIG_FILE)),
        ];
        let words = |key: &str| {
            Some(values.written(&role.key(key)))
                .filter(|words| !is_empty(words) && values.has_roles())
                .cloned()
        };
        let container = [
            ("name", self.word("kafka")),
            ("image", self.image()),
            ("command", words("command").unwrap_or(YamlValue::Missing)),
            ("args", words("args").unwrap_or(YamlValue::Missing)),
            ("env", self.list(variables)),
            (
                "envFrom",
                Some(self.list(sources)).filter(|all| !all.list().is_empty()).unwrap_or(YamlValue::Missing),
            ),
            ("ports", self.list(ports)),
            ("readinessProbe", self.readiness_probe(role)),
            ("livenessProbe", self.custom_probe(role, "customLivenessProbe")),
            ("startupProbe", self.custom_probe(role, "customStartupProbe")),
            ("resources.limits.memory", self.memory(role)),
            ("volumeMounts", self.list(mounts.into_iter().chain(self.extra(role, "extraVolumeMounts")))),
        ];
        map(place, container)
    }

    /// A probe with the user's own command, unless Helm fills in a part of it.
    fn custom_probe(&self, role: ChartRole, key: &str) -> YamlValue {
        let probe = self.values.written(&role.key(key));
        let is_known = probe.has("exec.command") && probe.texts_with("{{").next().is_none();
        if is_known { probe.clone() } else { YamlValue::Missing }
    }

    /// The chart's own only matters before version 24, where a pod that waits for others has no name until the probe succeeds.
    fn readiness_probe(&self, role: ChartRole) -> YamlValue {
        let values = self.values;
        let is_default = values.written("readinessProbe.enabled").as_str() != "false"
            && is_empty(values.written("customReadinessProbe"));
        let place = values.place("replicaCount");
        match role == ChartRole::Any && values.pods(role) > 1 && is_default {
            true => map(place, [("tcpSocket.port", scalar(made("client", place)))]),
            false => self.custom_probe(role, "customReadinessProbe"),
        }
    }

    fn memory(&self, role: ChartRole) -> YamlValue {
        let own = self.values.written(&role.key("resources"));
        let preset = self.values.text(&role.key("resourcesPreset"));
        match bitnami_chart::memory_of_preset(preset.as_str()) {
            Some(limit) if own.entries().is_empty() => scalar(made(limit, preset.span())),
            _ => own.at("limits.memory").clone(),
        }
    }

    fn cluster_id(&self) -> YamlValue {
        const NAME: &str = "KAFKA_KRAFT_CLUSTER_ID";
        let values = self.values;
        let secrets =
            [("existingKraftSecret", "cluster-id"), ("kraft.existingClusterIdSecret", "kraft-cluster-id")];
        match secrets.into_iter().find_map(|(path, key)| Some((values.filled(path)?, key))) {
            Some((secret, key)) => {
                let place = secret.span();
                let word = |word: &str| scalar(made(word, place));
                map(
                    place,
                    [
                        ("name", word(NAME)),
                        ("valueFrom.secretKeyRef.key", word(key)),
                        ("valueFrom.secretKeyRef.name", scalar(secret)),
                    ],
                )
            }
            None => {
                let own = values.filled("clusterId").or_else(|| values.filled("kraft.clusterId"));
                self.variable(NAME, own.unwrap_or_else(|| Text::hole(self.place)))
            }
        }
    }

    /// Its variables are all that [`super::init`] needs.
    fn init_container(&self, role: ChartRole) -> YamlValue {
        let values = self.values;
        let mut variables = vec![
            ("KAFKA_MIN_ID", values.text(&role.key("minId"))),
            ("CLUSTER_DOMAIN", values.text("clusterDomain")),
            ("MY_POD_NAMESPACE", values.made(values.namespace().as_deref().unwrap_or("default"), "")),
        ];
        if self.is_exposed(role) {
            variables.extend(self.external_address(role));
        }
        let rack =
            ["brokerRackAssignment", "brokerRackAwareness.enabled"].into_iter().find(|key| values.is_on(key));
        let scripts = ["extraInit", "defaultInitContainers.prepareConfig.extraInit"]
            .into_iter()
            .filter_map(|key| values.filled(key));
        let scripts = scripts.chain(rack.map(|key| values.made("kafka_server_conf_set broker.rack", key)));
        let container = [
            ("name", self.word("prepare-config")),
            ("env", self.list(variables.into_iter().map(|(name, value)| self.variable(name, value)))),
            ("extraInit", self.list(scripts.map(scalar))),
        ];
        map(self.place, container)
    }

    fn is_exposed(&self, role: ChartRole) -> bool {
        self.values.is_on("externalAccess.enabled") && !self.values.is_controller_only(role)
    }

    /// The variables with the external hosts and ports of the pods. The chart asks Kubernetes for missing ones.
    fn external_address(&self, role: ChartRole) -> Vec<(&'static str, Text)> {
        let values = self.values;
        let one = |key: &str| values.filled(&role.external_key(key));
        let list = |key: &str| {
            joined(
                values.written(&role.external_key(key)).list().iter().filter_map(YamlValue::scalar).cloned(),
            )
        };
        let is_discovered = values.is_on("externalAccess.autoDiscovery.enabled")
            || values.is_on("defaultInitContainers.autoDiscovery.enabled");

        let (mut host, mut hosts, mut port, mut ports) = (one("domain"), None, one("ports.external"), None);
        let mut counts_up = None;
        match values.text(&role.external_key("type")).as_str() {
            "LoadBalancer" => {
                host = None;
                if !is_discovered {
                    hosts = list("loadBalancerNames").or_else(|| list("loadBalancerIPs"));
                }
            }
            "NodePort" if is_discovered => port = None,
            "NodePort" => {
                if let Some(addresses) = list("externalIPs")
                    && !values.is_on(&role.external_key("useHostIPs"))
                {
                    hosts = Some(addresses);
                }
                ports = list("nodePorts");
                if ports.is_some() {
                    port = None;
                }
            }
            "ClusterIP" if values.has_kafka_4() && list("loadBalancerNames").is_some() => {
                (host, hosts) = (None, list("loadBalancerNames"))
            }
            "ClusterIP" => counts_up = Some(values.made("true", "externalAccess")),
            _ => (host, port) = (None, None),
        }

        let all = [
            ("EXTERNAL_ACCESS_ENABLED", Some(values.made("true", "externalAccess.enabled"))),
            ("EXTERNAL_ACCESS_HOST", host),
            ("EXTERNAL_ACCESS_HOSTS_LIST", hosts),
            ("EXTERNAL_ACCESS_PORT", port),
            ("EXTERNAL_ACCESS_PORTS_LIST", ports),
            ("EXTERNAL_ACCESS_PORT_AUTOINCREMENT", counts_up),
        ];
        all.into_iter().filter_map(|(name, value)| Some((name, value?))).collect()
    }

    /// The ConfigMap with `server.properties`, and the Secret that adds to it.
    fn configuration(&self, role: ChartRole) -> Vec<YamlValue> {
        let (values, name) = (self.values, self.values.set_name(role));
        let file = |kind: &str, end: &str, path: &str, text: Text| {
            self.object(
                kind,
                made(&format!("{name}-{end}"), self.place),
                map(self.place, [(path, scalar(text))]),
            )
        };
        let secret = values.both(role, "secretConfig").filter_map(YamlValue::scalar).cloned().reduce(
            |mut all, more| {
                all.push(more.slice());
                all
            },
        );
        let own = values.either(role, "existingConfigmap").is_none().then(|| settings::file(values, role));
        let own = own.map(|text| file("ConfigMap", "configuration", "data.server\\.properties", text));
        let secret = secret.map(|text| {
            file("Secret", "secret-configuration", "stringData.server-secret\\.properties", text)
        });
        own.into_iter().chain(secret).collect()
    }

    fn port(&self, number: &str, purpose: ChartListenerPurpose, node_port: YamlValue) -> YamlValue {
        let place = self.values.place(number);
        let target = scalar(made(port_name(purpose).unwrap_or_default(), place));
        map(place, [("port", self.get(number)), ("targetPort", target), ("nodePort", node_port)])
    }

    fn client_service(&self) -> YamlValue {
        let values = self.values;
        let mut ports = vec![self.port(
            "service.ports.client",
            ChartListenerPurpose::Client,
            self.get("service.nodePorts.client"),
        )];
        if values.is_on("externalAccess.enabled") {
            ports.push(self.port(
                "service.ports.external",
                ChartListenerPurpose::External,
                self.get("service.nodePorts.external"),
            ));
        }
        ports.extend(values.written("service.extraPorts").list().iter().cloned());
        let role = (values.has_roles() && values.is_controller_only(ChartRole::Controller))
            .then_some(ChartRole::Broker);
        let body = [
            ("spec.type", self.get("service.type")),
            ("spec.ports", self.list(ports)),
            ("spec.selector", self.selector(role)),
        ];
        self.object("Service", values.made(values.full_name(), "service"), map(self.place, body))
    }

    fn headless_service(&self, role: ChartRole) -> YamlValue {
        let has_all_pods =
            self.values.has_roles() || self.values.is_on("service.headless.publishNotReadyAddresses");
        let body = [
            ("spec.clusterIP", self.word("None")),
            ("spec.publishNotReadyAddresses", self.word(has_all_pods.to_string())),
            ("spec.selector", self.selector(Some(role))),
        ];
        let name = format!("{}-headless", self.values.set_name(role));
        self.object("Service", self.values.made(name, role.own_key()), map(self.place, body))
    }

    /// One Service for each pod, if the role is exposed.
    fn external_services(&self, role: ChartRole) -> Vec<YamlValue> {
        let values = self.values;
        let pods = values.pods(role);
        if pods == 0 || !self.is_exposed(role) {
            return Vec::new();
        }

        let service = |number: usize| {
            let pod = format!("{}-{number}", values.set_name(role));
            let mut selector = self.selector(Some(role));
            tree::merge(
                &mut selector,
                map(self.place, [(&POD_NAME_LABEL.replace('.', "\\."), self.word(&pod))]),
            );
            let node_port = values.written(&role.external_key("nodePorts")).list().get(number).cloned();
            let port = self.port(
                &role.external_key("ports.external"),
                ChartListenerPurpose::External,
                node_port.unwrap_or(YamlValue::Missing),
            );
            let body = [
                ("spec.type", self.get(&role.external_key("type"))),
                ("spec.ports", self.list([port])),
                ("spec.selector", selector),
            ];
            self.object(
                "Service",
                values.made(format!("{pod}-external"), "externalAccess"),
                map(self.place, body),
            )
        };
        (0..pods).map(service).collect()
    }

    /// It opens the chart's ports in spite of the user's own policies. For whom, is not followed.
    fn network_policy(&self) -> Option<YamlValue> {
        let body = [
            ("spec.podSelector.matchLabels", self.selector(None)),
            ("spec.ingress", self.list([map(self.place, [])])),
        ];
        let name = self.values.made(self.values.full_name(), "networkPolicy");
        self.values
            .is_on("networkPolicy.enabled")
            .then(|| self.object("NetworkPolicy", name, map(self.place, body)))
    }

    /// The Job that creates topics.
    fn provisioning(&self) -> Option<YamlValue> {
        let values = self.values;
        let topics = values.written("provisioning.topics").list();
        let place = values.place("provisioning");
        let server = format!("{}:{}", values.full_name(), values.text("service.ports.client"));
        let mut script = Text::at(place);
        for topic in topics {
            if !values.is_on("provisioning.enabled") {
                break;
            }

            let Some(name) = topic.text("name") else { continue };
            let own = |key: &str, common: &str| {
                topic.at(key).parsed().unwrap_or_else(|| values.text(&format!("provisioning.{common}")))
            };
            let mut options = vec![
                ("--topic ".to_owned(), name.clone()),
                ("--replication-factor ".to_owned(), own("replicationFactor", "replicationFactor")),
                ("--partitions ".to_owned(), own("partitions", "numPartitions")),
            ];
            script.push_decoded(&format!("kafka-topics.sh --create --if-not-exists --bootstrap-server {server} --command-config /tmp/client.properties"), name.span());
            for (key, value) in topic.at("config").entries() {
                let mut pair = key.clone();
                pair.push_decoded("=", key.span());
                pair.push(printed(value).unwrap_or_else(|| Text::hole(key.span())).slice());
                options.push(("--config ".to_owned(), pair));
            }
            for (option, value) in options {
                script.push_decoded(&format!(" {option}'"), name.span());
                script.push(
                    if value.as_str().contains('\'') { Text::hole(value.span()) } else { value }.slice(),
                );
                script.push_decoded("'", name.span());
            }
            script.push_decoded("\n", name.span());
        }

        let has_topics = !script.as_str().is_empty();
        let command = self.list([self.word("/bin/bash"), self.word("-c"), scalar(script)]);
        let container = map(
            place,
            [("name", self.word("kafka-provisioning")), ("image", self.image()), ("command", command)],
        );
        let body = map(place, [("spec.template.spec.containers", self.list([container]))]);
        has_topics.then(|| self.object("Job", made(&(values.full_name() + "-provisioning"), place), body))
    }
}

fn port_name(purpose: ChartListenerPurpose) -> Option<&'static str> {
    match purpose {
        ChartListenerPurpose::Client => Some("client"),
        ChartListenerPurpose::Interbroker => Some("interbroker"),
        ChartListenerPurpose::Controller => Some("controller"),
        ChartListenerPurpose::External => Some("external"),
        ChartListenerPurpose::Extra => None,
    }
}
