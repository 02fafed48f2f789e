//! What a broker no longer offers to the clients of one of its earlier listeners.

use super::changed_line::{self, ListenerUsers};
use crate::base::changes::view::NodePair;
use crate::base::prelude::*;
use crate::rules::changes::rollout::peer::mechanisms;
use kraftlint_model::{HostPortTarget, LoginResult, RejectedLoginPart, SaslLogin, is_loopback_only};

pub(super) enum ListenerLoss<'m> {
    Listener,
    /// A broker only sends its clients to those brokers that have a listener of the same name.
    Name(&'m str),
    /// It advertises an address that other machines cannot reach.
    Host(&'m str),
    Port {
        was: u16,
        is: u16,
    },
    /// Its container no longer publishes the port that it advertises, or only on the loopback address.
    Unpublished(u16),
    Protocol {
        was: &'static str,
        is: &'static str,
    },
    /// The listener now asks for one.
    Certificate,
    Mechanism {
        name: &'m str,
        keeps_another: bool,
    },
    User(String),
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

pub(super) fn of<'m>(
    cx: &OneChange<'_>,
    pair: NodePair<'m>,
    old: &AdvertisedListener<'m>,
) -> Option<Vec<LocatedLoss<'m>>> {
    let listeners = pair.new.advertised_listeners();
    if listeners.iter().any(|new| new.opened_listener.port().is_none()) {
        return None;
    }
    let Some(new) = listeners.iter().find(|new| has_same_port(cx, pair, old, new)) else {
        return Some(vec![closed(old, &listeners)?]);
    };

    let (old_name, name) = (old.opened_listener.name, new.opened_listener.name);
    let (was, is) = (pair.old.protocol_of(old_name)?, pair.new.protocol_of(name)?);
    let mapped = pair.new.protocols().and_then(|(_, map)| map.get(name));
    let place = mapped.map_or(new.opened_listener.entry, |mapped| mapped.entry);
    if was != is {
        return Some(vec![LocatedLoss::at(place, ListenerLoss::Protocol { was, is })]);
    }

    let mut losses = Vec::new();
    if old_name != name {
        losses.push(LocatedLoss::at(new.opened_listener.entry, ListenerLoss::Name(name)));
    }
    if let (Some(was), Some(is)) = (old.listener.host(), new.listener.host())
        && address::is_loopback(is)
        && !address::is_loopback(was)
    {
        losses.push(LocatedLoss::at(new.listener.entry, ListenerLoss::Host(is)));
    }
    if let Some(port) = unpublished_port(cx, pair, old, new) {
        losses.push(LocatedLoss::at(new.listener.entry, ListenerLoss::Unpublished(port)));
    }
    if is == "SSL" && pair.old.is_complete() && pair.old.requires_certificate(old_name).is_none() {
        let required = pair.new.requires_certificate(name);
        losses.extend(required.map(|setting| LocatedLoss::at(setting.place(), ListenerLoss::Certificate)));
    }
    if is.starts_with("SASL_") {
        losses.extend(lost_logins(pair, old_name, name, place).unwrap_or_default());
    }
    Some(losses)
}

/// Does a client that asks the old port get to the `new` listener?
fn has_same_port(
    cx: &OneChange<'_>,
    pair: NodePair<'_>,
    old: &AdvertisedListener<'_>,
    new: &AdvertisedListener<'_>,
) -> bool {
    if old.listener.port().is_some() && old.listener.port() == new.listener.port() {
        return old.opened_listener.name == new.opened_listener.name
            || old.listener.host() == new.listener.host()
            || old.opened_listener.port() == new.opened_listener.port();
    }
    let Some(port) = old.opened_listener.port() else {
        return old.opened_listener.name == new.opened_listener.name;
    };
    let outside = cx.before.model.exposed_port(pair.old, port).zip(cx.model.exposed_port(pair.new, port));
    new.opened_listener.port() == Some(port) && outside.is_none_or(|(was, is)| was.port == is.port)
}

/// The port of the machine to which the listener still sends its clients, although it no longer leads to the container.
fn unpublished_port(
    cx: &OneChange<'_>,
    pair: NodePair<'_>,
    old: &AdvertisedListener<'_>,
    new: &AdvertisedListener<'_>,
) -> Option<u16> {
    let (host, port) = (new.listener.host.as_str(), new.listener.port()?);
    let HostPortTarget::Mapped(earlier, _) = cx.before.model.host_port_target(pair.old, port) else {
        return None;
    };
    let is_of_container = address::is_wildcard(host) || cx.process_of(pair.new)?.has_host_name(host);
    if old.listener.host.as_str() != host || is_of_container || cx.model.is_forwarded(pair.new, port) {
        return None;
    }

    let is_closed = match cx.model.host_port_target(pair.new, port) {
        HostPortTarget::Unpublished => true,
        HostPortTarget::Mapped(entry, _) => {
            is_loopback_only(entry)
                && !is_loopback_only(earlier)
                && !address::stays_on_machine(new.listener.host()?)
        }
        HostPortTarget::Direct | HostPortTarget::Unknown => false,
    };
    is_closed.then_some(port)
}

fn closed<'m>(old: &AdvertisedListener<'_>, listeners: &[AdvertisedListener<'m>]) -> Option<LocatedLoss<'m>> {
    if let Some(new) = listeners.iter().find(|new| new.opened_listener.name == old.opened_listener.name) {
        let loss = ListenerLoss::Port { was: old.listener.port()?, is: new.listener.port()? };
        return Some(LocatedLoss::at(new.listener.entry, loss));
    }

    let setting = listeners.first()?.setting;
    let is_open_list =
        list::non_empty_elements(setting.value.slice()).any(|entry| entry.as_str().starts_with(HOLE));
    (!is_open_list).then(|| LocatedLoss::at(setting.place(), ListenerLoss::Listener))
}

/// `place` names the listener.
fn lost_logins<'m>(
    pair: NodePair<'m>,
    old_name: &'m str,
    name: &'m str,
    place: Slice<'m>,
) -> Option<Vec<LocatedLoss<'m>>> {
    let enabled = mechanisms(pair.new, name)?;
    let (kept, dropped): (Vec<_>, Vec<_>) =
        mechanisms(pair.old, old_name)?.into_iter().partition(|one| enabled.contains(one));
    let keeps_another = !kept.is_empty();

    let changed = pair.new.enabled_mechanisms(name).map(Setting::place);
    let lost = |name| LocatedLoss { loss: ListenerLoss::Mechanism { name, keeps_another }, place, changed };
    let mut losses = Vec::from_iter(dropped.into_iter().map(lost));
    if kept.contains(&"PLAIN")
        && let Some((was, is)) = ListenerUsers::of(pair.old, old_name).zip(ListenerUsers::of(pair.new, name))
    {
        losses.extend(lost_users(&was, &is, place));
    }
    Some(losses)
}

/// Leaves out the user of the nodes themselves, which KL961 is about.
fn lost_users<'m>(was: &ListenerUsers<'_>, is: &ListenerUsers<'m>, place: Slice<'m>) -> Vec<LocatedLoss<'m>> {
    let kept: HashSet<_> = is.module.entry.options.iter().collect();

    let mut losses = Vec::new();
    for (key, password) in was.module.entry.options.iter().filter(|option| !kept.contains(option)) {
        let Some(user) = key.as_deref().and_then(|key| key.strip_prefix("user_")) else { continue };
        if was.module.entry.option("username") == Some(user) {
            continue;
        }
        let login = SaslLogin { mechanism: "PLAIN", user, password: Some(password) };
        let LoginResult::Refused(refusal) = is.node.check_login(is.listener, &login) else { continue };
        let (loss, changed) = match refusal.rejected_part {
            RejectedLoginPart::User => {
                (ListenerLoss::User(user.to_owned()), changed_line::of_user(was, is, user))
            }
            _ => (ListenerLoss::Password(user.to_owned()), changed_line::of_password(was, is, user)),
        };
        losses.push(LocatedLoss { loss, place, changed: Some(changed) });
    }
    losses
}
