//! Compares a listener between two revisions, and finds what the broker no longer offers to its clients.

use super::changed_line::{self, ListenerUsers};
use crate::base::changes::view::NodePair;
use crate::base::prelude::*;
use crate::rules::changes::rollout::peer::accepted_mechanisms;
use kraftlint_model::{HostPortTarget, LoginResult, RejectedLoginPart, SaslLogin, is_loopback_only};

/// A change to a listener that locks out clients with the earlier settings.
pub(super) enum ListenerLoss<'m> {
    /// The listener is removed.
    Listener,
    /// The listener gets this name. A broker only tells its clients about brokers with a listener of the same name.
    Name(&'m str),
    /// The listener now advertises this loopback host, which other machines cannot reach.
    Host(&'m str),
    /// The listener advertises another port.
    Port { old: u16, new: u16 },
    /// The container no longer publishes this advertised port, or only on the loopback address.
    Unpublished(u16),
    /// The listener gets another security protocol.
    Protocol { old: &'static str, new: &'static str },
    /// The listener now requires a client certificate.
    Certificate,
    /// A SASL mechanism is disabled. `keeps_another` is `true` if another of the earlier mechanisms stays enabled.
    Mechanism { name: &'m str, keeps_another: bool },
    /// This PLAIN user is removed.
    User(String),
    /// This PLAIN user gets another password.
    Password(String),
}

/// A loss, and where the later files show it.
pub(super) struct LocatedLoss<'m> {
    pub(super) loss: ListenerLoss<'m>,
    pub(super) place: Slice<'m>,
    /// The value that has changed, if `place` only names the listener.
    pub(super) changed: Option<Slice<'m>>,
}

impl<'m> LocatedLoss<'m> {
    fn at(place: Slice<'m>, loss: ListenerLoss<'m>) -> LocatedLoss<'m> {
        LocatedLoss { loss, place, changed: None }
    }
}

/// Returns what the clients of the earlier listener `old` lose, or `None` if the files do not show enough to tell.
pub(super) fn find_losses<'m>(
    cx: &OneChange<'_>,
    pair: NodePair<'m>,
    old: &AdvertisedListener<'m>,
) -> Option<Vec<LocatedLoss<'m>>> {
    let listeners = pair.new.advertised_listeners();
    // A listener with an unknown port may be the one that the clients reach.
    if listeners.iter().any(|new| new.opened_listener.port().is_none()) {
        return None;
    }
    // If several listeners have the port, the one that keeps its name is meant.
    let reached = listeners.iter().filter(|new| is_reached_at_old_port(cx, pair, old, new));
    let Some(new) = reached.min_by_key(|new| new.opened_listener.name != old.opened_listener.name) else {
        return Some(vec![moved_or_removed(old, &listeners)?]);
    };

    let (old_name, name) = (old.opened_listener.name, new.opened_listener.name);
    let (old_protocol, protocol) = (pair.old.protocol_of(old_name)?, pair.new.protocol_of(name)?);
    let mapped = pair.new.protocols().and_then(|(_, map)| map.get(name));
    let place = mapped.map_or(new.opened_listener.entry, |mapped| mapped.entry);
    if old_protocol != protocol {
        let loss = ListenerLoss::Protocol { old: old_protocol, new: protocol };
        return Some(vec![LocatedLoss::at(place, loss)]);
    }

    let mut losses = Vec::new();
    if old_name != name {
        losses.push(LocatedLoss::at(new.opened_listener.entry, ListenerLoss::Name(name)));
    }
    if let (Some(old_host), Some(new_host)) = (old.listener.host(), new.listener.host())
        && address::is_loopback(new_host)
        && !address::is_loopback(old_host)
    {
        losses.push(LocatedLoss::at(new.listener.entry, ListenerLoss::Host(new_host)));
    }
    if let Some(port) = unpublished_port(cx, pair, old, new) {
        losses.push(LocatedLoss::at(new.listener.entry, ListenerLoss::Unpublished(port)));
    }
    if protocol == "SSL" && pair.old.is_complete() && pair.old.requires_certificate(old_name).is_none() {
        let required = pair.new.requires_certificate(name);
        losses.extend(required.map(|setting| LocatedLoss::at(setting.place(), ListenerLoss::Certificate)));
    }
    if protocol.starts_with("SASL_") {
        losses.extend(lost_sasl_access(pair, old_name, name, place).unwrap_or_default());
    }
    Some(losses)
}

/// Returns `true` if a client that connects to the port of the `old` listener now reaches the `new` listener.
fn is_reached_at_old_port(
    cx: &OneChange<'_>,
    pair: NodePair<'_>,
    old: &AdvertisedListener<'_>,
    new: &AdvertisedListener<'_>,
) -> bool {
    // Several listeners can advertise one port, as in `kafka:9092` and `localhost:9092`, so something else must match.
    if old.listener.port().is_some() && old.listener.port() == new.listener.port() {
        return old.opened_listener.name == new.opened_listener.name
            || old.listener.host() == new.listener.host()
            || old.opened_listener.port() == new.opened_listener.port();
    }
    let Some(port) = old.opened_listener.port() else {
        return old.opened_listener.name == new.opened_listener.name;
    };
    // The listener may keep its port inside the container, while the mapping changes from `9092:9092` to `9094:9092`.
    let exposed = cx.before.model.exposed_port(pair.old, port).zip(cx.model.exposed_port(pair.new, port));
    new.opened_listener.port() == Some(port)
        && exposed.is_none_or(|(old_exposed, new_exposed)| old_exposed.port == new_exposed.port)
}

/// Returns the host port that the listener still advertises, although it no longer leads to the container.
///
/// Returns `None` if the advertised host changes or is the container itself, or if something else forwards the port.
fn unpublished_port(
    cx: &OneChange<'_>,
    pair: NodePair<'_>,
    old: &AdvertisedListener<'_>,
    new: &AdvertisedListener<'_>,
) -> Option<u16> {
    let (host, port) = (new.listener.host.as_str(), new.listener.port()?);
    let HostPortTarget::Mapped(old_mapping, _) = cx.before.model.host_port_target(pair.old, port) else {
        return None;
    };
    let is_of_container = address::is_wildcard(host) || cx.process_of(pair.new)?.has_host_name(host);
    if old.listener.host.as_str() != host || is_of_container || cx.model.is_forwarded(pair.new, port) {
        return None;
    }

    let is_closed = match cx.model.host_port_target(pair.new, port) {
        HostPortTarget::Unpublished => true,
        HostPortTarget::Mapped(new_mapping, _) => {
            is_loopback_only(new_mapping)
                && !is_loopback_only(old_mapping)
                && !address::stays_on_machine(new.listener.host()?)
        }
        HostPortTarget::Direct | HostPortTarget::Unknown => false,
    };
    is_closed.then_some(port)
}

/// Returns the loss for a listener whose old port reaches none of the new `listeners`: it has moved to another port, or
/// is removed. Returns `None` if a port is unknown, if `listeners` is empty, or if an unknown entry may still be this
/// listener.
fn moved_or_removed<'m>(
    old: &AdvertisedListener<'_>,
    listeners: &[AdvertisedListener<'m>],
) -> Option<LocatedLoss<'m>> {
    if let Some(new) = listeners.iter().find(|new| new.opened_listener.name == old.opened_listener.name) {
        let loss = ListenerLoss::Port { old: old.listener.port()?, new: new.listener.port()? };
        return Some(LocatedLoss::at(new.listener.entry, loss));
    }

    let setting = listeners.first()?.setting;
    let has_unknown_entry =
        list::non_empty_elements(setting.value.slice()).any(|entry| entry.as_str().starts_with(HOLE));
    (!has_unknown_entry).then(|| LocatedLoss::at(setting.place(), ListenerLoss::Listener))
}

/// Returns the SASL mechanisms and PLAIN users that a listener loses, or `None` if its mechanisms are unknown.
///
/// `old_name` and `name` are the listener's names in the two revisions, and `place` is where the later files name it.
fn lost_sasl_access<'m>(
    pair: NodePair<'m>,
    old_name: &'m str,
    name: &'m str,
    place: Slice<'m>,
) -> Option<Vec<LocatedLoss<'m>>> {
    let enabled = accepted_mechanisms(pair.new, name)?;
    let (kept, dropped): (Vec<_>, Vec<_>) = accepted_mechanisms(pair.old, old_name)?
        .into_iter()
        .partition(|mechanism| enabled.contains(mechanism));
    let keeps_another = !kept.is_empty();

    let changed = pair.new.enabled_mechanisms(name).map(Setting::place);
    let lost = |name| LocatedLoss { loss: ListenerLoss::Mechanism { name, keeps_another }, place, changed };
    let mut losses = Vec::from_iter(dropped.into_iter().map(lost));
    if kept.contains(&"PLAIN")
        && let Some((old_users, new_users)) =
            ListenerUsers::find(pair.old, old_name).zip(ListenerUsers::find(pair.new, name))
    {
        losses.extend(lost_users(&old_users, &new_users, place));
    }
    Some(losses)
}

/// Returns the PLAIN users that are removed or get another password, except for the user that the nodes themselves
/// authenticate as, which KL961 reports.
fn lost_users<'m>(
    old: &ListenerUsers<'_>,
    new: &ListenerUsers<'m>,
    place: Slice<'m>,
) -> Vec<LocatedLoss<'m>> {
    let kept: HashSet<_> = new.module.entry.options.iter().collect();

    let mut losses = Vec::new();
    for (key, password) in old.module.entry.options.iter().filter(|option| !kept.contains(option)) {
        let Some(user) = key.as_deref().and_then(|key| key.strip_prefix("user_")) else { continue };
        if old.module.entry.option("username") == Some(user) {
            continue;
        }
        let login = SaslLogin { mechanism: "PLAIN", user, password: Some(password) };
        let LoginResult::Refused(refusal) = new.node.check_login(new.listener, &login) else { continue };
        let (loss, changed) = match refusal.rejected_part {
            RejectedLoginPart::User => {
                (ListenerLoss::User(user.to_owned()), changed_line::user_change(old, new, user))
            }
            _ => (ListenerLoss::Password(user.to_owned()), changed_line::password_change(old, new, user)),
        };
        losses.push(LocatedLoss { loss, place, changed: Some(changed) });
    }
    losses
}
