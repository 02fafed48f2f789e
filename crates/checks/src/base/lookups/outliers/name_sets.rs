//! The five settings that name listeners, and whether they fit together on one node.

use super::outlier::{ADVERTISED, LISTENERS};
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::listener::PROTOCOLS;

pub(super) const MAP: &str = "listener.security.protocol.map";
pub(super) const CONTROLLER: &str = "controller.listener.names";
pub(super) const INTER_BROKER: &str = "inter.broker.listener.name";
pub(super) const KEYS: [&str; 5] = [CONTROLLER, INTER_BROKER, LISTENERS, ADVERTISED, MAP];

#[derive(Clone)]
pub(super) struct NameSets<'m> {
    pub(super) node: &'m Node,
    /// In upper case, and in the order of the file.
    by_key: HashMap<&'static str, Vec<String>>,
    /// The listener at the port where the others look for this controller, unless clients use it.
    pub(super) at_quorum_port: Option<&'m str>,
}

impl<'m> NameSets<'m> {
    /// `None` if a name is unknown.
    pub(super) fn read(node: &'m Node, quorum_port: Option<u16>) -> Option<NameSets<'m>> {
        // Some images make the listeners of the advertised ones.
        let (_, listeners) =
            node.listeners().or_else(|| node.advertised().filter(|_| node.entrypoint.is_some()))?;
        if !node.is_broker() && !node.is_controller() {
            return None;
        }

        let mut by_key = HashMap::default();
        for key in KEYS.into_iter().filter(|key| node.settings.get(key).is_some()) {
            let names =
                written_names(node, key).into_iter().map(|name| Some(name.known_str()?.to_uppercase()));
            by_key.insert(key, names.collect::<Option<_>>()?);
        }
        by_key.entry(LISTENERS).or_insert_with(|| listeners.names().map(str::to_owned).collect());
        if let Some(chosen) = node.inter_broker() {
            by_key.insert(INTER_BROKER, vec![chosen.name().to_owned()]);
        }

        let is_advertised = |name| node.advertised().is_some_and(|(_, all)| all.named(name).is_some());
        let there = listeners.iter().find(|own| quorum_port.is_some() && own.port() == quorum_port);
        let at_quorum_port = there.map(|listener| listener.name).filter(|name| !is_advertised(name));
        Some(NameSets { node, by_key, at_quorum_port })
    }

    pub(super) fn get(&self, key: &str) -> &[String] {
        self.by_key.get(key).map_or(&[], Vec::as_slice)
    }

    pub(super) fn has(&self, key: &str, name: &str) -> bool {
        self.get(key).iter().any(|own| own == name)
    }

    pub(super) fn with(&self, key: &'static str, names: &[String]) -> NameSets<'m> {
        let mut changed = self.clone();
        changed.by_key.insert(key, names.to_vec());
        changed
    }

    /// Does every name stand for a listener that can do its job?
    pub(super) fn fit(&self) -> bool {
        let is_repeated = |key| distinct(self.get(key)).len() < self.get(key).len();
        !is_repeated(LISTENERS)
            && !is_repeated(ADVERTISED)
            && self.is_within(ADVERTISED, LISTENERS)
            && self.fit_for_controllers()
            && self.fit_for_brokers()
            && self.have_protocols()
    }

    fn fit_for_controllers(&self) -> bool {
        if self.get(CONTROLLER).is_empty() {
            return false;
        }
        if !self.node.is_controller() {
            return self.are_apart(CONTROLLER, LISTENERS);
        }
        self.is_within(CONTROLLER, LISTENERS)
            && self.at_quorum_port.is_none_or(|name| {
                self.has(CONTROLLER, name) || !self.has(LISTENERS, name) || self.is_repeated_in_file(name)
            })
    }

    fn is_repeated_in_file(&self, name: &str) -> bool {
        self.node.listeners().is_some_and(|(_, all)| all.names().filter(|own| *own == name).count() > 1)
    }

    fn fit_for_brokers(&self) -> bool {
        if !self.node.is_broker() {
            return self.is_within(LISTENERS, CONTROLLER);
        }
        let offered = if self.get(ADVERTISED).is_empty() { LISTENERS } else { ADVERTISED };
        self.is_within(INTER_BROKER, offered) && self.are_apart(INTER_BROKER, CONTROLLER)
    }

    fn have_protocols(&self) -> bool {
        match self.node.lookup(MAP) {
            SettingLookup::Set(_) => self.is_within(LISTENERS, MAP) && self.is_within(CONTROLLER, MAP),
            SettingLookup::Unknown(_) => true,
            _ => self
                .get(LISTENERS)
                .iter()
                .all(|name| PROTOCOLS.contains(&name.as_str()) || self.has(CONTROLLER, name)),
        }
    }

    fn is_within(&self, key: &str, other: &str) -> bool {
        self.get(key).iter().all(|name| self.has(other, name))
    }

    fn are_apart(&self, key: &str, other: &str) -> bool {
        self.get(key).iter().all(|name| !self.has(other, name))
    }
}

/// Each entry of the setting, up to its first colon.
pub(super) fn written_names<'m>(node: &'m Node, key: &str) -> Vec<Slice<'m>> {
    let entries = node
        .settings
        .get(key)
        .into_iter()
        .flat_map(|setting| list::non_empty_elements(setting.value.slice()));
    entries.map(|entry| entry.split_once(b':').map_or(entry, |(name, _)| name).trim()).collect()
}
