//! The listeners of a node: which it opens and advertises, and which the quorum and the other brokers use.

use super::node::Node;
use super::setting_lookup::SettingLookup;
use kraftlint_knowledge::kafka::listener::{
    Listener, ListenerList, ParsedListeners, ParsedProtocolMap, ProtocolMap,
};
use kraftlint_knowledge::kafka::setting::Setting;
use kraftlint_knowledge::kafka::{address, list};
use kraftlint_reading::text::{Slice, Slices};

/// How the inter-broker listener is chosen.
#[derive(Debug)]
pub enum InterBroker<'m> {
    /// `inter.broker.listener.name` names the listener. Holds the setting and the name in upper case.
    Named(&'m Setting, String),
    /// `security.inter.broker.protocol` selects the listener that is named after the protocol.
    ByProtocol(&'m Setting, String),
    /// Neither key is set, so the listener is `PLAINTEXT`.
    Default,
}

impl InterBroker<'_> {
    /// The listener's name, upper case.
    pub fn name(&self) -> &str {
        match self {
            InterBroker::Named(_, name) | InterBroker::ByProtocol(_, name) => name,
            InterBroker::Default => "PLAINTEXT",
        }
    }
}

/// A listener of a broker, as it is advertised to others.
#[derive(Debug)]
pub struct AdvertisedListener<'m> {
    /// `advertised.listeners`, or `listeners` if that key is not set.
    pub setting: &'m Setting,
    pub listener: Listener<'m>,
    /// The listener with this name that the broker opens.
    pub opened_listener: Listener<'m>,
}

/// Whether `controller.listener.names` names a listener.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ListenerKind {
    Controller,
    Broker,
}

impl Node {
    /// `listeners`, if they are set.
    pub fn listeners(&self) -> Option<(&Setting, ListenerList<'_>)> {
        let setting = self.settings.get("listeners")?;
        let read = self.cache.listeners.get_or_init(|| ParsedListeners::parse(&setting.value));
        Some((setting, read.view(&setting.value)))
    }

    /// `advertised.listeners`, if they are set.
    pub fn advertised(&self) -> Option<(&Setting, ListenerList<'_>)> {
        let setting = self.settings.get("advertised.listeners")?;
        let read = self.cache.advertised.get_or_init(|| ParsedListeners::parse(&setting.value));
        Some((setting, read.view(&setting.value)))
    }

    /// The entries of `advertised.listeners`, followed by those of `listeners`.
    pub(crate) fn advertised_and_opened_listeners(&self) -> impl Iterator<Item = Listener<'_>> {
        self.advertised().into_iter().chain(self.listeners()).flat_map(|(_, list)| list.iter())
    }

    /// `listener.security.protocol.map`, if it is set.
    pub fn protocols(&self) -> Option<(&Setting, ProtocolMap<'_>)> {
        let setting = self.settings.get("listener.security.protocol.map")?;
        let read = self.cache.protocols.get_or_init(|| ParsedProtocolMap::parse(&setting.value));
        Some((setting, read.view(&setting.value)))
    }

    /// The elements of `controller.listener.names`, if that key is set.
    pub fn controller_names(&self) -> Option<(&Setting, Slices<'_>)> {
        let setting = self.settings.get("controller.listener.names")?;
        let read = || list::non_empty_elements(setting.value.slice()).map(Slice::to_slice_bounds).collect();
        Some((setting, Slices::new(&setting.value, self.cache.controller_names.get_or_init(read))))
    }

    /// The listeners that the quorum uses. `None` if that is unknown.
    pub fn controller_listeners(&self) -> Option<Vec<Listener<'_>>> {
        self.controller_names()?;
        self.listeners_of_kind(ListenerKind::Controller)
    }

    /// The listeners that the quorum does not use. `None` if that is unknown.
    pub fn broker_listeners(&self) -> Option<Vec<Listener<'_>>> {
        self.listeners_of_kind(ListenerKind::Broker)
    }

    /// The node's listeners of one kind. `None` if `listeners` is not set, or if it or `controller.listener.names` is partly unknown.
    fn listeners_of_kind(&self, kind: ListenerKind) -> Option<Vec<Listener<'_>>> {
        let (_, listeners) = self.listeners()?;
        let controller_flags = self.cache.controller_flags.get_or_init(|| {
            let names = self.controller_names().map(|(_, names)| names).unwrap_or_default();
            let is_known = !listeners.may_have_more && !names.iter().any(Slice::has_hole);
            is_known.then(|| listeners.names().map(|listener| contains_listener(names, listener)).collect())
        });
        let controller_flags = controller_flags.as_ref()?;

        let mut chosen = Vec::with_capacity(controller_flags.len());
        for (listener, is_controller) in listeners.iter().zip(controller_flags) {
            if *is_controller == (kind == ListenerKind::Controller) {
                chosen.push(listener);
            }
        }
        Some(chosen)
    }

    /// The listener for traffic between brokers. `None` if that is unknown.
    pub fn inter_broker(&self) -> Option<InterBroker<'_>> {
        let name = |setting: &Setting| Some(setting.value.known_str()?.trim().to_uppercase());
        if let Some(setting) = self.settings.get("inter.broker.listener.name") {
            return Some(InterBroker::Named(setting, name(setting)?));
        }
        // Unread input may set `inter.broker.listener.name`.
        if self.settings_gap.is_some() {
            return None;
        }
        match self.settings.get("security.inter.broker.protocol") {
            Some(setting) => Some(InterBroker::ByProtocol(setting, name(setting)?)),
            None => Some(InterBroker::Default),
        }
    }

    /// Whether `listener` is the node's inter-broker listener. If the choice is unknown, a node's only broker listener must be the one.
    pub fn is_inter_broker_listener(&self, listener: &str) -> bool {
        match self.inter_broker() {
            Some(chosen) => chosen.name() == listener,
            None => matches!(self.broker_listeners().as_deref(), Some([only]) if only.name == listener),
        }
    }

    /// The configured broker listeners as others see them: the advertised ones, otherwise those that the broker
    /// opens. Empty if that is unknown.
    pub fn advertised_listeners(&self) -> Vec<AdvertisedListener<'_>> {
        let Some(opened) = self.broker_listeners() else { return Vec::new() };
        let Some((setting, advertised)) = self.advertised_or_default() else { return Vec::new() };
        let pairs = advertised.iter().filter_map(|listener| {
            let opened_listener = *opened.iter().find(|opened| opened.name == listener.name)?;
            Some(AdvertisedListener { setting, listener, opened_listener })
        });
        pairs.collect()
    }

    /// `advertised.listeners`, or `listeners` if that key is certainly not set.
    fn advertised_or_default(&self) -> Option<(&Setting, ListenerList<'_>)> {
        match self.lookup("advertised.listeners") {
            SettingLookup::Set(_) => self.advertised(),
            SettingLookup::Default(_) | SettingLookup::Unset => self.listeners(),
            SettingLookup::Unknown(_) => None,
        }
    }

    /// Whether the node advertises a known address that other machines can use: neither loopback nor a wildcard.
    pub fn advertises_reachable_address(&self) -> bool {
        let is_reachable = |host: &str| !address::is_loopback(host) && !address::is_wildcard(host);
        self.advertised().is_some_and(|(setting, listeners)| {
            !setting.value.slice().has_hole() && listeners.iter().any(|l| l.host().is_some_and(is_reachable))
        })
    }
}

/// Whether `names` contains `listener`, ignoring case.
pub(super) fn contains_listener(names: Slices<'_>, listener: &str) -> bool {
    names.iter().any(|name| name.as_str().eq_ignore_ascii_case(listener))
}
