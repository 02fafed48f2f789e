//! Which keys of the values each version reads, and which settings of Kafka it makes of them.

use super::defaults::SETTINGS_OF_22;
use super::version::ChartVersion;

const V24: ChartVersion = ChartVersion::WITH_ROLES;
const V32: ChartVersion = ChartVersion::WITH_KAFKA_4;

/// A key, the version that replaced it, and the new key. Either key is empty if there is none.
const REPLACED: &[(&str, ChartVersion, &str)] = &[
    ("advertisedListeners", V24, "listeners.advertisedListeners"),
    ("auth.clientProtocol", V24, "listeners.client.protocol"),
    ("auth.controllerProtocol", V24, "listeners.controller.protocol"),
    ("auth.externalClientProtocol", V24, "listeners.external.protocol"),
    ("auth.interBrokerProtocol", V24, "listeners.interbroker.protocol"),
    ("auth.sasl", V24, "sasl"),
    ("auth.tls", V24, "tls"),
    ("containerPorts.client", V24, "listeners.client.containerPort"),
    ("containerPorts.controller", V24, "listeners.controller.containerPort"),
    ("containerPorts.external", V24, "listeners.external.containerPort"),
    ("containerPorts.internal", V24, "listeners.interbroker.containerPort"),
    ("externalAccess.service", V24, "externalAccess.controller.service"),
    ("interBrokerListenerName", V24, "listeners.interbroker.name"),
    ("kraft.controllerListenerNames", V24, "listeners.controller.name"),
    ("kraft.processRoles", V24, "controller.controllerOnly"),
    ("listenerSecurityProtocolMap", V24, "listeners.securityProtocolMap"),
    ("affinity", V24, "controller.affinity"),
    ("logPersistence", V24, "controller.logPersistence"),
    ("minId", V24, "controller.minId"),
    ("nodeSelector", V24, "controller.nodeSelector"),
    ("persistence", V24, "controller.persistence"),
    ("replicaCount", V24, "controller.replicaCount"),
    ("resources", V24, "controller.resources"),
    ("tolerations", V24, "controller.tolerations"),
    ("", V24, "broker"),
    ("", V24, "extraConfig"),
    ("", V24, "controller.extraConfig"),
    ("", ChartVersion(25, 1, 6), "secretConfig"),
    ("", ChartVersion(25, 1, 6), "existingSecretConfig"),
    ("", ChartVersion(25, 2, 0), "kraft.existingClusterIdSecret"),
    ("", ChartVersion(26, 10, 0), "controller.resourcesPreset"),
    ("", ChartVersion(26, 10, 0), "broker.resourcesPreset"),
    ("", ChartVersion(29, 2, 0), "extraConfigYaml"),
    ("", ChartVersion(29, 2, 0), "controller.extraConfigYaml"),
    ("", ChartVersion(29, 2, 0), "broker.extraConfigYaml"),
    ("extraConfig", V32, "overrideConfiguration"),
    ("extraConfigYaml", V32, "overrideConfiguration"),
    ("controller.extraConfig", V32, "controller.overrideConfiguration"),
    ("controller.extraConfigYaml", V32, "controller.overrideConfiguration"),
    ("broker.extraConfig", V32, "broker.overrideConfiguration"),
    ("broker.extraConfigYaml", V32, "broker.overrideConfiguration"),
    ("brokerRackAssignment", V32, "brokerRackAwareness"),
    ("externalAccess.autoDiscovery.enabled", V32, "defaultInitContainers.autoDiscovery.enabled"),
    ("extraInit", V32, "defaultInitContainers.prepareConfig.extraInit"),
    ("kraft.clusterId", V32, "clusterId"),
    ("kraft.controllerQuorumVoters", V32, "controller.quorumBootstrapServers"),
    ("kraft.existingClusterIdSecret", V32, "existingKraftSecret"),
    ("log4j", V32, "log4j2"),
    ("volumePermissions.enabled", V32, "defaultInitContainers.volumePermissions.enabled"),
    ("broker.zookeeperMigrationMode", V32, ""),
    ("controller.zookeeperMigrationMode", V32, ""),
    ("externalZookeeper.servers", V32, ""),
    ("kraft.enabled", V32, ""),
    ("zookeeper.enabled", V32, ""),
    ("", ChartVersion(32, 3, 0), "kraftVersion"),
];

/// Why a version does not read a key.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct UnreadKeyReason {
    /// The version that added or removed it.
    pub changed_in: ChartVersion,
    /// What this version has in its place.
    pub instead: KeyReplacement,
}

/// What takes the place of a key.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum KeyReplacement {
    /// Another key of the values.
    Key(&'static str),
    /// This setting of Kafka, below [`settings_key`].
    Setting(&'static str),
    /// Nothing.
    Nothing,
}

/// `Some` if other versions read this key, and this one does not.
pub fn unknown(key: &str, version: ChartVersion) -> Option<UnreadKeyReason> {
    if let Some((_, setting, _)) = SETTINGS_OF_22.iter().find(|(own, ..)| *own == key && version >= V24) {
        return Some(UnreadKeyReason { changed_in: V24, instead: KeyReplacement::Setting(setting) });
    }
    REPLACED.iter().find_map(|&(old, changed_in, new)| {
        let (unread, read) = if version >= changed_in { (old, new) } else { (new, old) };
        let instead = || match unknown(read, version) {
            _ if read.is_empty() => KeyReplacement::Nothing,
            Some(further) => further.instead,
            None => KeyReplacement::Key(read),
        };
        (!key.is_empty() && unread == key).then(|| UnreadKeyReason { changed_in, instead: instead() })
    })
}

/// The first version that reads a key.
pub fn first_with(key: &str) -> ChartVersion {
    REPLACED.iter().find(|(.., new)| *new == key).map_or(ChartVersion::FIRST, |(_, since, _)| *since)
}

/// Do values with these keys show that they are for this chart? Other charts have some of them, so one is not enough.
pub fn has_own_keys(has: impl Fn(&str) -> bool) -> bool {
    const OWN: [&str; 11] = [
        "broker.minId",
        "controller.controllerOnly",
        "controller.minId",
        "controller.resourcesPreset",
        "existingKraftSecret",
        "extraConfigYaml",
        "listeners.client.protocol",
        "listeners.interbroker",
        "overrideConfiguration",
        "sasl.client.users",
        "sasl.interbroker",
    ];
    OWN.into_iter().filter(|key| has(key)).count() >= 2
}

/// The key below which settings of Kafka are added.
pub fn settings_key(version: ChartVersion) -> &'static str {
    match version {
        _ if version >= V32 => "overrideConfiguration",
        _ if version >= V24 => "extraConfig",
        _ => "extraEnvVars",
    }
}

/// The keys from which the chart computes a setting of Kafka, in words.
pub fn source_of(setting: &str, version: ChartVersion) -> Option<&'static str> {
    const MIN_IDS: &str = "controller.minId and broker.minId; choose them so that the ids do not overlap";
    let [of_22, of_24, of_32] = match setting {
        "node.id" | "broker.id" => ["minId", MIN_IDS, MIN_IDS],
        "cluster.id" => ["kraft.clusterId", "kraft.clusterId", "clusterId"],
        "process.roles" => ["kraft.processRoles", "controller.controllerOnly", "controller.controllerOnly"],
        "controller.quorum.voters" => [
            "kraft.controllerQuorumVoters, or else replicaCount",
            "kraft.controllerQuorumVoters, or else controller.replicaCount",
            "controller.quorumBootstrapServers, or else controller.replicaCount",
        ],
        "controller.quorum.bootstrap.servers" => [
            "",
            "",
            "controller.quorumBootstrapServers, or else controller.replicaCount; since version 32.3, `kraftVersion: 0` gives a static voter list",
        ],
        "controller.listener.names" => {
            ["kraft.controllerListenerNames", "listeners.controller.name", "listeners.controller.name"]
        }
        "inter.broker.listener.name" => {
            ["interBrokerListenerName", "listeners.interbroker.name", "listeners.interbroker.name"]
        }
        "listeners" | "advertised.listeners" => ["containerPorts", "listeners", "listeners"],
        "listener.security.protocol.map" => ["auth", "listeners.*.protocol", "listeners.*.protocol"],
        "log.dir" => ["", "persistence.mountPath of each role", "persistence.mountPath of each role"],
        _ => [SETTINGS_OF_22.iter().find(|(_, own, _)| *own == setting)?.0, "", ""],
    };
    let source = match version {
        _ if version >= V32 => of_32,
        _ if version >= V24 => of_24,
        _ => of_22,
    };
    Some(source).filter(|source| !source.is_empty())
}
