//! The chart's default values by version, and the memory limits of its resource presets.

use super::version::ChartVersion;

const FIXED_HEAP: &str = "-Xmx1024m -Xms1024m";
const PERCENTAGE_HEAP: &str = "-XX:InitialRAMPercentage=75 -XX:MaxRAMPercentage=75";

/// Each key with its first default. A key without a role, such as `heapOpts`, also applies below `controller` and `broker`.
const DEFAULTS: &[(&str, &str)] = &[
    ("auth.clientProtocol", "plaintext"),
    ("auth.controllerProtocol", "plaintext"),
    ("auth.interBrokerProtocol", "plaintext"),
    ("auth.sasl.interBrokerMechanism", "plain"),
    ("auth.sasl.mechanisms", "plain,scram-sha-256,scram-sha-512"),
    ("broker.minId", "100"),
    ("broker.replicaCount", "0"),
    ("clusterDomain", "cluster.local"),
    ("containerPorts.client", "9092"),
    ("containerPorts.controller", "9093"),
    ("containerPorts.external", "9095"),
    ("containerPorts.internal", "9094"),
    ("controller.replicaCount", "3"),
    ("externalAccess.service.ports.external", "9094"),
    ("externalAccess.service.type", "LoadBalancer"),
    ("heapOpts", FIXED_HEAP),
    ("image.repository", "bitnami/kafka"),
    ("image.tag", "3.4.0"),
    ("interBrokerListenerName", "INTERNAL"),
    ("kraft.clusterId", "kafka_cluster_id_test1"),
    ("kraft.controllerListenerNames", "CONTROLLER"),
    ("kraft.enabled", "true"),
    ("kraft.processRoles", "broker,controller"),
    ("listeners.client.containerPort", "9092"),
    ("listeners.client.name", "CLIENT"),
    ("listeners.client.protocol", "SASL_PLAINTEXT"),
    ("listeners.controller.containerPort", "9093"),
    ("listeners.controller.name", "CONTROLLER"),
    ("listeners.controller.protocol", "SASL_PLAINTEXT"),
    ("listeners.external.containerPort", "9095"),
    ("listeners.external.name", "EXTERNAL"),
    ("listeners.external.protocol", "SASL_PLAINTEXT"),
    ("listeners.interbroker.containerPort", "9094"),
    ("listeners.interbroker.name", "INTERNAL"),
    ("listeners.interbroker.protocol", "SASL_PLAINTEXT"),
    ("logPersistence.enabled", "false"),
    ("logPersistence.size", "8Gi"),
    ("minId", "0"),
    ("persistence.enabled", "true"),
    ("persistence.mountPath", "/bitnami/kafka"),
    ("persistence.size", "8Gi"),
    ("podManagementPolicy", "Parallel"),
    ("provisioning.numPartitions", "1"),
    ("provisioning.replicationFactor", "1"),
    ("replicaCount", "1"),
    ("sasl.controller.user", "controller_user"),
    ("sasl.controllerMechanism", "PLAIN"),
    ("sasl.enabledMechanisms", "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512"),
    ("sasl.interBrokerMechanism", "PLAIN"),
    ("sasl.interbroker.user", "inter_broker_user"),
    ("service.ports.client", "9092"),
    ("service.ports.controller", "9093"),
    ("service.ports.external", "9095"),
    ("service.ports.internal", "9094"),
    ("service.type", "ClusterIP"),
    ("tls.endpointIdentificationAlgorithm", "https"),
    ("tls.sslClientAuth", "required"),
    ("zookeeper.enabled", "false"),
];

/// The defaults that later versions added or changed, oldest first: the version, the key and the new default.
const CHANGES: &[(ChartVersion, &str, &str)] = &[
    (ChartVersion(22, 1, 5), "image.tag", "3.4.1"),
    (ChartVersion(23, 0, 0), "image.tag", "3.5.0"),
    (ChartVersion(23, 0, 6), "image.tag", "3.5.1"),
    (ChartVersion(24, 0, 0), "kraft.clusterId", ""),
    (ChartVersion(24, 0, 0), "service.ports.client", "19092"),
    (ChartVersion(24, 0, 6), "service.ports.client", "9092"),
    (ChartVersion(26, 0, 0), "image.tag", "3.6.0"),
    (ChartVersion(26, 4, 4), "image.tag", "3.6.1"),
    (ChartVersion(27, 0, 0), "image.tag", "3.7.0"),
    (ChartVersion(28, 0, 0), "networkPolicy.enabled", "true"),
    (ChartVersion(28, 0, 0), "resourcesPreset", "small"),
    (ChartVersion(29, 3, 5), "image.tag", "3.7.1"),
    (ChartVersion(30, 0, 0), "image.tag", "3.8.0"),
    (ChartVersion(30, 1, 8), "image.tag", "3.8.1"),
    (ChartVersion(31, 0, 0), "image.tag", "3.9.0"),
    (ChartVersion(32, 0, 0), "image.tag", "4.0.0"),
    (ChartVersion(32, 3, 6), "heapOpts", PERCENTAGE_HEAP),
];

/// The values that versions 22 and 23 pass on as Kafka settings: the key in the values, the setting and the default.
pub const SETTINGS_OF_22: &[(&str, &str, &str)] = &[
    ("allowEveryoneIfNoAclFound", "allow.everyone.if.no.acl.found", "true"),
    ("authorizerClassName", "authorizer.class.name", ""),
    ("autoCreateTopicsEnable", "auto.create.topics.enable", "true"),
    ("defaultReplicationFactor", "default.replication.factor", "1"),
    ("deleteTopicEnable", "delete.topic.enable", "false"),
    ("logFlushIntervalMessages", "log.flush.interval.messages", "10000"),
    ("logFlushIntervalMs", "log.flush.interval.ms", "1000"),
    ("logRetentionBytes", "log.retention.bytes", "1073741824"),
    ("logRetentionCheckIntervalMs", "log.retention.check.interval.ms", "300000"),
    ("logRetentionHours", "log.retention.hours", "168"),
    ("logSegmentBytes", "log.segment.bytes", "1073741824"),
    ("logsDirs", "log.dirs", "/bitnami/kafka/data"),
    ("maxMessageBytes", "message.max.bytes", "1000012"),
    ("numIoThreads", "num.io.threads", "8"),
    ("numNetworkThreads", "num.network.threads", "3"),
    ("numPartitions", "num.partitions", "1"),
    ("numRecoveryThreadsPerDataDir", "num.recovery.threads.per.data.dir", "1"),
    ("offsetsTopicReplicationFactor", "offsets.topic.replication.factor", "1"),
    ("socketReceiveBufferBytes", "socket.receive.buffer.bytes", "102400"),
    ("socketRequestMaxBytes", "socket.request.max.bytes", "104857600"),
    ("socketSendBufferBytes", "socket.send.buffer.bytes", "102400"),
    ("superUsers", "super.users", "User:admin"),
    ("transactionStateLogMinIsr", "transaction.state.log.min.isr", "1"),
    ("transactionStateLogReplicationFactor", "transaction.state.log.replication.factor", "1"),
];

/// Returns the default of a key such as `controller.replicaCount`, or an empty string if it has none.
pub fn default_value(key: &str, version: ChartVersion) -> &'static str {
    if let Some(value) = listed_default(key, version) {
        return value;
    }
    let without_role = key.replace("controller.", "").replace("broker.", "");
    listed_default(&without_role, version).unwrap_or("")
}

/// Returns the default that the tables have for exactly this key.
fn listed_default(key: &str, version: ChartVersion) -> Option<&'static str> {
    if let Some((.., value)) = CHANGES.iter().rfind(|(since, name, _)| *since <= version && *name == key) {
        return Some(value);
    }
    if let Some((_, value)) = DEFAULTS.iter().find(|(name, _)| *name == key) {
        return Some(value);
    }
    SETTINGS_OF_22.iter().find(|(name, ..)| *name == key).map(|(.., value)| *value)
}

/// Returns the memory limit of a `resourcesPreset`. Source: `_resources.tpl` in bitnami/charts, `bitnami/common`.
pub fn memory_of_preset(preset: &str) -> Option<&'static str> {
    Some(match preset {
        "nano" => "192Mi",
        "micro" => "384Mi",
        "small" => "768Mi",
        "medium" => "1536Mi",
        "large" => "3072Mi",
        "xlarge" => "6144Mi",
        "2xlarge" => "12288Mi",
        _ => return None,
    })
}
