//! Which keys of the values each version of the chart reads, and which Kafka settings it generates from them.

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
    /// The version that added or removed the key.
    pub changed_in: ChartVersion,
    /// What the version in use has in place of the key.
    // RENAME replacement
    pub instead: KeyReplacement,
}

/// What takes the place of a key.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum KeyReplacement {
    /// Another key of the values.
    Key(&'static str),
    /// A Kafka setting, to be set below [`settings_key`].
    Setting(&'static str),
    /// The key has no replacement.
    Nothing,
}

/// Returns why `version` does not read `key`, if other versions of the chart do.
// RENAME why_unread
pub fn unknown(key: &str, version: ChartVersion) -> Option<UnreadKeyReason> {
    if key.is_empty() {
        return None;
    }
    if version >= V24
        && let Some((_, setting, _)) = SETTINGS_OF_22.iter().find(|(name, ..)| *name == key)
    {
        return Some(UnreadKeyReason { changed_in: V24, instead: KeyReplacement::Setting(setting) });
    }
    for &(old, changed_in, new) in REPLACED {
        let (unread, counterpart) = if version >= changed_in { (old, new) } else { (new, old) };
        if unread == key {
            return Some(UnreadKeyReason { changed_in, instead: replacement(counterpart, version) });
        }
    }
    None
}

/// Returns what `version` reads for `key`, which may itself have been replaced.
///
/// For example, `overrideConfiguration` leads back to `extraConfig`, which version 23 does not have either.
fn replacement(key: &'static str, version: ChartVersion) -> KeyReplacement {
    if key.is_empty() {
        return KeyReplacement::Nothing;
    }
    unknown(key, version).map_or(KeyReplacement::Key(key), |reason| reason.instead)
}

/// Returns the first version that reads `key`.
// RENAME first_version_with
pub fn first_with(key: &str) -> ChartVersion {
    REPLACED.iter().find(|(.., new)| *new == key).map_or(ChartVersion::FIRST, |(_, since, _)| *since)
}

/// Returns `true` if a values file is evidently for this chart. `has` tells whether the file has a key.
///
/// Other charts share some of the typical keys, so at least two are required.
// RENAME has_typical_keys
pub fn has_own_keys(has: impl Fn(&str) -> bool) -> bool {
    const TYPICAL_KEYS: [&str; 11] = [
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
    TYPICAL_KEYS.into_iter().filter(|key| has(key)).count() >= 2
}

/// Returns the key of the values below which users add Kafka settings.
pub fn settings_key(version: ChartVersion) -> &'static str {
    match version {
        _ if version >= V32 => "overrideConfiguration",
        _ if version >= V24 => "extraConfig",
        _ => "extraEnvVars",
    }
}

/// Returns the keys from which the chart computes a Kafka setting, as a phrase for help text.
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
        _ => [SETTINGS_OF_22.iter().find(|(_, name, _)| *name == setting)?.0, "", ""],
    };
    let source = match version {
        _ if version >= V32 => of_32,
        _ if version >= V24 => of_24,
        _ => of_22,
    };
    Some(source).filter(|source| !source.is_empty())
}
