//! Which keys of the values each version of the chart reads, and which Kafka settings it generates from them.

use super::defaults::SETTINGS_OF_22;
use super::version::ChartVersion;

const V24: ChartVersion = ChartVersion::WITH_ROLES;
const V32: ChartVersion = ChartVersion::WITH_KAFKA_4;

/// A key of the values that a version of the chart added, renamed or removed.
struct KeyRevision {
    old: Option<&'static str>,
    new: Option<&'static str>,
    version: ChartVersion,
}

impl KeyRevision {
    const fn added(key: &'static str, version: ChartVersion) -> KeyRevision {
        KeyRevision { old: None, new: Some(key), version }
    }

    const fn renamed(old: &'static str, new: &'static str, version: ChartVersion) -> KeyRevision {
        KeyRevision { old: Some(old), new: Some(new), version }
    }

    const fn removed(key: &'static str, version: ChartVersion) -> KeyRevision {
        KeyRevision { old: Some(key), new: None, version }
    }
}

const REVISIONS: &[KeyRevision] = &[
    KeyRevision::renamed("advertisedListeners", "listeners.advertisedListeners", V24),
    KeyRevision::renamed("auth.clientProtocol", "listeners.client.protocol", V24),
    KeyRevision::renamed("auth.controllerProtocol", "listeners.controller.protocol", V24),
    KeyRevision::renamed("auth.externalClientProtocol", "listeners.external.protocol", V24),
    KeyRevision::renamed("auth.interBrokerProtocol", "listeners.interbroker.protocol", V24),
    KeyRevision::renamed("auth.sasl", "sasl", V24),
    KeyRevision::renamed("auth.tls", "tls", V24),
    KeyRevision::renamed("containerPorts.client", "listeners.client.containerPort", V24),
    KeyRevision::renamed("containerPorts.controller", "listeners.controller.containerPort", V24),
    KeyRevision::renamed("containerPorts.external", "listeners.external.containerPort", V24),
    KeyRevision::renamed("containerPorts.internal", "listeners.interbroker.containerPort", V24),
    KeyRevision::renamed("externalAccess.service", "externalAccess.controller.service", V24),
    KeyRevision::renamed("interBrokerListenerName", "listeners.interbroker.name", V24),
    KeyRevision::renamed("kraft.controllerListenerNames", "listeners.controller.name", V24),
    KeyRevision::renamed("kraft.processRoles", "controller.controllerOnly", V24),
    KeyRevision::renamed("listenerSecurityProtocolMap", "listeners.securityProtocolMap", V24),
    KeyRevision::renamed("affinity", "controller.affinity", V24),
    KeyRevision::renamed("logPersistence", "controller.logPersistence", V24),
    KeyRevision::renamed("minId", "controller.minId", V24),
    KeyRevision::renamed("nodeSelector", "controller.nodeSelector", V24),
    KeyRevision::renamed("persistence", "controller.persistence", V24),
    KeyRevision::renamed("replicaCount", "controller.replicaCount", V24),
    KeyRevision::renamed("resources", "controller.resources", V24),
    KeyRevision::renamed("tolerations", "controller.tolerations", V24),
    KeyRevision::added("broker", V24),
    KeyRevision::added("extraConfig", V24),
    KeyRevision::added("controller.extraConfig", V24),
    KeyRevision::added("secretConfig", ChartVersion(25, 1, 6)),
    KeyRevision::added("existingSecretConfig", ChartVersion(25, 1, 6)),
    KeyRevision::added("kraft.existingClusterIdSecret", ChartVersion(25, 2, 0)),
    KeyRevision::added("controller.resourcesPreset", ChartVersion(26, 10, 0)),
    KeyRevision::added("broker.resourcesPreset", ChartVersion(26, 10, 0)),
    KeyRevision::added("extraConfigYaml", ChartVersion(29, 2, 0)),
    KeyRevision::added("controller.extraConfigYaml", ChartVersion(29, 2, 0)),
    KeyRevision::added("broker.extraConfigYaml", ChartVersion(29, 2, 0)),
    KeyRevision::renamed("extraConfig", "overrideConfiguration", V32),
    KeyRevision::renamed("extraConfigYaml", "overrideConfiguration", V32),
    KeyRevision::renamed("controller.extraConfig", "controller.overrideConfiguration", V32),
    KeyRevision::renamed("controller.extraConfigYaml", "controller.overrideConfiguration", V32),
    KeyRevision::renamed("broker.extraConfig", "broker.overrideConfiguration", V32),
    KeyRevision::renamed("broker.extraConfigYaml", "broker.overrideConfiguration", V32),
    KeyRevision::renamed("brokerRackAssignment", "brokerRackAwareness", V32),
    KeyRevision::renamed(
        "externalAccess.autoDiscovery.enabled",
        "defaultInitContainers.autoDiscovery.enabled",
        V32,
    ),
    KeyRevision::renamed("extraInit", "defaultInitContainers.prepareConfig.extraInit", V32),
    KeyRevision::renamed("kraft.clusterId", "clusterId", V32),
    KeyRevision::renamed("kraft.controllerQuorumVoters", "controller.quorumBootstrapServers", V32),
    KeyRevision::renamed("kraft.existingClusterIdSecret", "existingKraftSecret", V32),
    KeyRevision::renamed("log4j", "log4j2", V32),
    KeyRevision::renamed("volumePermissions.enabled", "defaultInitContainers.volumePermissions.enabled", V32),
    KeyRevision::removed("broker.zookeeperMigrationMode", V32),
    KeyRevision::removed("controller.zookeeperMigrationMode", V32),
    KeyRevision::removed("externalZookeeper.servers", V32),
    KeyRevision::removed("kraft.enabled", V32),
    KeyRevision::removed("zookeeper.enabled", V32),
    KeyRevision::added("kraftVersion", ChartVersion(32, 3, 0)),
];

/// Why a version does not read a key.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct UnreadKeyReason {
    /// The version that added or removed the key.
    pub changed_in: ChartVersion,
    /// What the version in use has in place of the key.
    pub replacement: KeyReplacement,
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
pub fn why_unread(key: &str, version: ChartVersion) -> Option<UnreadKeyReason> {
    if version >= V24
        && let Some((_, setting, _)) = SETTINGS_OF_22.iter().find(|(name, ..)| *name == key)
    {
        return Some(UnreadKeyReason { changed_in: V24, replacement: KeyReplacement::Setting(setting) });
    }
    for &KeyRevision { old, new, version: changed_in } in REVISIONS {
        let (unread, counterpart) = if version >= changed_in { (old, new) } else { (new, old) };
        if unread == Some(key) {
            return Some(UnreadKeyReason { changed_in, replacement: replacement(counterpart, version) });
        }
    }
    None
}

/// Returns what `version` reads for `key`, which may itself have been replaced.
///
/// For example, `overrideConfiguration` leads back to `extraConfig`, which version 23 does not have either.
fn replacement(key: Option<&'static str>, version: ChartVersion) -> KeyReplacement {
    let Some(key) = key else { return KeyReplacement::Nothing };
    why_unread(key, version).map_or(KeyReplacement::Key(key), |reason| reason.replacement)
}

/// Returns the first version that reads `key`. The empty key matches a removal, which has no new key.
pub fn first_version_with(key: &str) -> ChartVersion {
    let revision = REVISIONS.iter().find(|revision| revision.new.unwrap_or_default() == key);
    revision.map_or(ChartVersion::FIRST, |revision| revision.version)
}

/// Returns `true` if a values file is evidently for this chart. `has_key` tells whether the file has a key.
///
/// Other charts share some of the typical keys, so at least two are required.
pub fn has_typical_keys(has_key: impl Fn(&str) -> bool) -> bool {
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
    TYPICAL_KEYS.into_iter().filter(|key| has_key(key)).count() >= 2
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
    if version < V24 { source_before_24(setting) } else { source_since_24(setting, version) }
}

fn source_before_24(setting: &str) -> Option<&'static str> {
    Some(match setting {
        "node.id" | "broker.id" => "minId",
        "cluster.id" => "kraft.clusterId",
        "process.roles" => "kraft.processRoles",
        "controller.quorum.voters" => "kraft.controllerQuorumVoters, or else replicaCount",
        "controller.listener.names" => "kraft.controllerListenerNames",
        "inter.broker.listener.name" => "interBrokerListenerName",
        "listeners" | "advertised.listeners" => "containerPorts",
        "listener.security.protocol.map" => "auth",
        _ => return SETTINGS_OF_22.iter().find(|(_, name, _)| *name == setting).map(|(key, ..)| *key),
    })
}

fn source_since_24(setting: &str, version: ChartVersion) -> Option<&'static str> {
    Some(match setting {
        "node.id" | "broker.id" => {
            "controller.minId and broker.minId; choose them so that the ids do not overlap"
        }
        "cluster.id" if version >= V32 => "clusterId",
        "cluster.id" => "kraft.clusterId",
        "process.roles" => "controller.controllerOnly",
        "controller.quorum.voters" if version >= V32 => {
            "controller.quorumBootstrapServers, or else controller.replicaCount"
        }
        "controller.quorum.voters" => "kraft.controllerQuorumVoters, or else controller.replicaCount",
        "controller.quorum.bootstrap.servers" if version >= V32 => {
            "controller.quorumBootstrapServers, or else controller.replicaCount; since version 32.3, `kraftVersion: 0` gives a static voter list"
        }
        "controller.listener.names" => "listeners.controller.name",
        "inter.broker.listener.name" => "listeners.interbroker.name",
        "listeners" | "advertised.listeners" => "listeners",
        "listener.security.protocol.map" => "listeners.*.protocol",
        "log.dir" => "persistence.mountPath of each role",
        _ => return None,
    })
}
