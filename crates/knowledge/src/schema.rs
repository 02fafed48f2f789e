//! The schema of the Kubernetes and Strimzi fields that people most often get wrong: their types, required fields and allowed values.
//!
//! Sources: `types.go` of k8s.io/api, tried with kubectl 1.32, and the CRDs of Strimzi 0.51 and 1.2.

use FieldRequirement::{Has, Is, OneOf, Removed};
use KubernetesType::{Boolean, List, Mapping, Number, Text};

/// The type of a value, as kubectl reads it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum KubernetesType {
    /// `kafka`, `"1"`.
    Text,
    /// `1`, `0x10`, `1.5`.
    Number,
    /// `true`, and also `yes`, `on` and `y`.
    Boolean,
    /// `[a, b]`.
    List,
    /// `{a: b}`.
    Mapping,
}

impl KubernetesType {
    /// Returns the name of the type for messages, such as `a number`.
    pub fn describe(self) -> &'static str {
        match self {
            Text => "a string",
            Number => "a number",
            Boolean => "a boolean",
            List => "a list",
            Mapping => "a mapping",
        }
    }
}

/// Returns the boolean that an unquoted `word` means in YAML 1.1, which kubectl reads.
pub fn parse_yaml_boolean(word: &str) -> Option<bool> {
    match word {
        "true" | "True" | "TRUE" | "yes" | "Yes" | "YES" | "on" | "On" | "ON" | "y" | "Y" => Some(true),
        "false" | "False" | "FALSE" | "no" | "No" | "NO" | "off" | "Off" | "OFF" | "n" | "N" => Some(false),
        _ => None,
    }
}

/// A requirement that a field must meet if it is present.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FieldRequirement {
    /// The value has this type.
    Is(KubernetesType),
    /// The value is a mapping with all of these fields.
    Has(&'static [&'static str]),
    /// The value is one of these words.
    OneOf(&'static [&'static str]),
    /// This version of the API no longer has the field. The text says what to do instead.
    Removed(&'static str),
}

/// The path of a field, in which `*` stands for any item or entry, and the requirement for that field.
pub type SchemaField = (&'static str, FieldRequirement);

/// The fields of any object, and of the template of its pods.
pub const METADATA: &[SchemaField] = &[
    ("metadata.labels", Is(Mapping)),
    ("metadata.labels.*", Is(Text)),
    ("metadata.annotations", Is(Mapping)),
    ("metadata.annotations.*", Is(Text)),
];

/// The fields of a pod.
pub const POD: &[SchemaField] = &[
    ("spec.containers", Is(List)),
    ("spec.initContainers", Is(List)),
    ("spec.volumes", Is(List)),
    ("spec.nodeSelector.*", Is(Text)),
    ("spec.enableServiceLinks", Is(Boolean)),
    ("spec.hostNetwork", Is(Boolean)),
    ("spec.terminationGracePeriodSeconds", Is(Number)),
    ("spec.securityContext.fsGroup", Is(Number)),
    ("spec.securityContext.runAsUser", Is(Number)),
];

/// The fields of a container.
pub const CONTAINER: &[SchemaField] = &[
    ("env", Is(List)),
    ("env.*", Is(Mapping)),
    ("env.*", Has(&["name"])),
    ("env.*.value", Is(Text)),
    ("envFrom", Is(List)),
    ("command", Is(List)),
    ("command.*", Is(Text)),
    ("args", Is(List)),
    ("args.*", Is(Text)),
    ("ports", Is(List)),
    ("ports.*", Is(Mapping)),
    ("ports.*.containerPort", Is(Number)),
    ("ports.*.hostPort", Is(Number)),
    ("volumeMounts", Is(List)),
    ("securityContext.runAsUser", Is(Number)),
    ("startupProbe.exec.command.*", Is(Text)),
    ("readinessProbe.exec.command.*", Is(Text)),
    ("livenessProbe.exec.command.*", Is(Text)),
];

const WORKLOAD: &[SchemaField] = &[("spec.replicas", Is(Number)), ("spec.selector.matchLabels.*", Is(Text))];

const DATA: &[SchemaField] = &[("data", Is(Mapping)), ("data.*", Is(Text)), ("stringData.*", Is(Text))];

const SERVICE: &[SchemaField] = &[
    ("spec.type", OneOf(&["ClusterIP", "NodePort", "LoadBalancer", "ExternalName"])),
    ("spec.selector.*", Is(Text)),
    ("spec.publishNotReadyAddresses", Is(Boolean)),
    ("spec.ports", Is(List)),
    ("spec.ports.*", Has(&["port"])),
    ("spec.ports.*.port", Is(Number)),
    ("spec.ports.*.nodePort", Is(Number)),
];

const KAFKA: &[SchemaField] = &[
    ("spec.kafka.version", Is(Text)),
    ("spec.kafka.metadataVersion", Is(Text)),
    ("spec.kafka.config", Is(Mapping)),
    ("spec.kafka.listeners", Is(List)),
    ("spec.kafka.listeners.*", Has(&["name", "port", "type", "tls"])),
    ("spec.kafka.listeners.*.port", Is(Number)),
    ("spec.kafka.listeners.*.tls", Is(Boolean)),
    ("spec.kafka.authorization", Has(&["type"])),
];

const KAFKA_V1BETA2: &[SchemaField] = &[
    ("spec.kafka.listeners.*.authentication.type", OneOf(&["tls", "scram-sha-512", "oauth", "custom"])),
    ("spec.kafka.authorization.type", OneOf(&["simple", "opa", "keycloak", "custom"])),
];

const MOVED_TO_POOLS: FieldRequirement = Removed("Set it in each KafkaNodePool.");

const KAFKA_V1: &[SchemaField] = &[
    ("spec.kafka.listeners.*.authentication.type", OneOf(&["tls", "scram-sha-512", "custom"])),
    ("spec.kafka.authorization.type", OneOf(&["simple", "custom"])),
    ("spec.kafka.replicas", MOVED_TO_POOLS),
    ("spec.kafka.storage", MOVED_TO_POOLS),
    ("spec.kafka.resources", MOVED_TO_POOLS),
    (
        "spec.zookeeper",
        Removed("If the cluster still uses ZooKeeper, migrate it with Strimzi 0.45 first. Then remove this."),
    ),
    ("spec.entityOperator.tlsSidecar", Removed("Remove it.")),
    ("spec.jmxTrans", Removed("Remove it.")),
];

const POOL: &[SchemaField] = &[
    ("spec", Has(&["replicas", "roles"])),
    ("spec.replicas", Is(Number)),
    ("spec.roles", Is(List)),
    ("spec.roles.*", OneOf(&["controller", "broker"])),
    ("spec.storage", Has(&["type"])),
    ("spec.storage.type", OneOf(&["ephemeral", "persistent-claim", "jbod"])),
    ("spec.storage.size", Is(Text)),
    ("spec.storage.volumes.*", Has(&["type"])),
    ("spec.storage.volumes.*.type", OneOf(&["ephemeral", "persistent-claim"])),
    ("spec.storage.volumes.*.size", Is(Text)),
];

const REMOVED_OVERRIDES: FieldRequirement = Removed("Give each storage class a node pool of its own.");

const POOL_V1: &[SchemaField] =
    &[("spec.storage.overrides", REMOVED_OVERRIDES), ("spec.storage.volumes.*.overrides", REMOVED_OVERRIDES)];

const TOPIC: &[SchemaField] =
    &[("spec.partitions", Is(Number)), ("spec.replicas", Is(Number)), ("spec.config", Is(Mapping))];

const USER: &[SchemaField] =
    &[("spec.authentication.type", OneOf(&["tls", "tls-external", "scram-sha-512"]))];

const USER_V1: &[SchemaField] =
    &[("spec.authorization.acls.*.operation", Removed("Use `operations`, which takes a list."))];

const CLIENT_AUTHENTICATION: FieldRequirement =
    OneOf(&["tls", "scram-sha-256", "scram-sha-512", "plain", "custom"]);

const EXTERNAL_CONFIGURATION: SchemaField =
    ("spec.externalConfiguration", Removed("Add variables and volumes in spec.template."));

const CONNECT_V1: &[SchemaField] = &[
    (
        "spec",
        Has(&[
            "replicas",
            "bootstrapServers",
            "groupId",
            "configStorageTopic",
            "offsetStorageTopic",
            "statusStorageTopic",
        ]),
    ),
    ("spec.authentication.type", CLIENT_AUTHENTICATION),
    EXTERNAL_CONFIGURATION,
];

const CONNECTOR_V1: &[SchemaField] = &[("spec.pause", Removed("Use state: paused or state: running."))];

const MOVED_TO_SOURCE_AND_TARGET: FieldRequirement =
    Removed("Describe the clusters in spec.target, and in the source of each mirror.");

const MIRROR_V1: &[SchemaField] = &[
    ("spec.clusters", MOVED_TO_SOURCE_AND_TARGET),
    ("spec.connectCluster", MOVED_TO_SOURCE_AND_TARGET),
    ("spec.mirrors.*.sourceCluster", MOVED_TO_SOURCE_AND_TARGET),
    ("spec.mirrors.*.targetCluster", MOVED_TO_SOURCE_AND_TARGET),
    ("spec.mirrors.*.heartbeatConnector", Removed("Run it as a KafkaConnector.")),
    (
        "spec.target",
        Has(&[
            "alias",
            "bootstrapServers",
            "groupId",
            "configStorageTopic",
            "offsetStorageTopic",
            "statusStorageTopic",
        ]),
    ),
    ("spec.target.authentication.type", CLIENT_AUTHENTICATION),
    ("spec.mirrors.*.source", Has(&["alias", "bootstrapServers"])),
    ("spec.mirrors.*.source.authentication.type", CLIENT_AUTHENTICATION),
    EXTERNAL_CONFIGURATION,
];

const BRIDGE_V1: &[SchemaField] = &[
    ("spec", Has(&["replicas", "bootstrapServers"])),
    ("spec.authentication.type", CLIENT_AUTHENTICATION),
    ("spec.enableMetrics", Removed("Use spec.metricsConfig.")),
];

const CONFLUENT_SERVER: &[SchemaField] = &[
    ("spec.replicas", Is(Number)),
    ("spec.configOverrides.server", Is(List)),
    ("spec.configOverrides.server.*", Is(Text)),
];

const CONFLUENT_TOPIC: &[SchemaField] = &[("spec.replicas", Is(Number)), ("spec.configs.*", Is(Text))];

/// Returns the fields of a kind of object, apart from its metadata and its pods, or `None` for an unknown kind.
///
/// The first list is for the kind in general, and the second for the version in `api`.
pub fn requirements_of_kind(api: &str, kind: &str) -> Option<[&'static [SchemaField]; 2]> {
    const STRIMZI: &str = "kafka.strimzi.io";
    const CONFLUENT: &str = "platform.confluent.io";
    let (group, version) = api.split_once('/').unwrap_or(("", api));
    let by_version = |v1, earlier| if version == "v1" { v1 } else { earlier };
    Some(match (group, kind) {
        ("", "ConfigMap" | "Secret") => [DATA, &[]],
        ("", "Service") => [SERVICE, &[]],
        ("", "Pod") | ("apps", "StatefulSet" | "Deployment" | "DaemonSet") | ("batch", "Job" | "CronJob") => {
            [WORKLOAD, &[]]
        }
        // Before v1beta2, some fields had other types: the listeners were a mapping.
        (STRIMZI, "Kafka") if matches!(version, "v1alpha1" | "v1beta1") => [&[], &[]],
        (STRIMZI, "Kafka") => [KAFKA, by_version(KAFKA_V1, KAFKA_V1BETA2)],
        (STRIMZI, "KafkaNodePool") => [POOL, by_version(POOL_V1, &[])],
        (STRIMZI, "KafkaTopic") => [TOPIC, &[]],
        (STRIMZI, "KafkaUser") => [USER, by_version(USER_V1, &[])],
        (STRIMZI, "KafkaConnect") => [&[], by_version(CONNECT_V1, &[])],
        (STRIMZI, "KafkaConnector") => [&[], by_version(CONNECTOR_V1, &[])],
        (STRIMZI, "KafkaMirrorMaker2") => [&[], by_version(MIRROR_V1, &[])],
        (STRIMZI, "KafkaBridge") => [&[], by_version(BRIDGE_V1, &[])],
        (CONFLUENT, "Kafka" | "KRaftController") => [CONFLUENT_SERVER, &[]],
        (CONFLUENT, "KafkaTopic") => [CONFLUENT_TOPIC, &[]],
        _ => return None,
    })
}
