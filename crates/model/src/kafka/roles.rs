//! The mode of a node (KRaft or ZooKeeper) and its roles (broker or controller).

use super::node::Node;
use super::setting_lookup::SettingLookup;
use kraftlint_knowledge::kafka::role::Roles;
use kraftlint_knowledge::kafka::version::VersionSet;

impl Node {
    /// True if the node may be meant for KRaft mode: it has roles, or it does not set `zookeeper.connect` and may set a KRaft key.
    pub fn is_kraft(&self) -> bool {
        const KRAFT_KEYS: [&str; 4] = [
            "node.id",
            "controller.quorum.voters",
            "controller.quorum.bootstrap.servers",
            "controller.listener.names",
        ];
        match self.lookup("process.roles") {
            SettingLookup::Set(setting) => !setting.value.as_str().trim().is_empty(),
            _ if self.settings.get("zookeeper.connect").is_some() => false,
            SettingLookup::Unknown(Some(_)) => true,
            _ => KRAFT_KEYS.iter().any(|key| self.settings.get(key).is_some()),
        }
    }

    /// The node's roles, if they are known. A ZooKeeper-mode broker has none.
    pub fn roles(&self) -> Option<Roles> {
        *self.cache.roles.get_or_init(|| match self.lookup("process.roles") {
            SettingLookup::Set(setting) => Roles::parse(setting.value.slice()),
            SettingLookup::Unknown(Some(_)) => None,
            // Without `process.roles`, the node has no role, although releases treat that differently.
            _ => Some(Roles::default()),
        })
    }

    /// True if the node is certainly a controller.
    pub fn is_controller(&self) -> bool {
        self.roles().is_some_and(|roles| roles.controller)
    }

    /// True if the node certainly has the broker role.
    pub fn is_broker(&self) -> bool {
        self.roles().is_some_and(|roles| roles.broker)
    }

    /// True for a broker in KRaft or ZooKeeper mode. In ZooKeeper mode it must set `advertised.listeners`, because without that key,
    /// old releases take the address from other settings.
    pub fn serves_clients(&self) -> bool {
        if self.is_broker() {
            return true;
        }
        // Kafka 4.0 has no ZooKeeper mode.
        !self.is_kraft()
            && self.settings.get("zookeeper.connect").is_some()
            && self.advertised().is_some()
            && !self.versions.is_subset_of(VersionSet::since((4, 0, 0)))
    }
}
