//! What a broker no longer offers to the clients of one of its earlier listeners.

use crate::base::changes::view::Pair;
use crate::base::prelude::*;
use crate::rules::changes::rollout::peer::mechanisms;
use model::connections::way_in;
use model::{Answer, Login, Misfit, Through, is_local};

pub(super) enum Loss<'m> {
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
pub(super) struct Lost<'m> {
    pub(super) loss: Loss<'m>,
    pub(super) place: Slice<'m>,
}

pub(super) fn of<'m>(
    cx: &OneChange<'_>,
    pair: Pair<'m>,
    old: &AdvertisedListener<'m>,
) -> Option<Vec<Lost<'m>>> {
    let listeners = pair.new.advertised_listeners();
    if listeners.iter().any(|new| new.opened.port().is_none()) {
        return None;
    }
    let Some(new) = listeners.iter().find(|new| has_same_port(cx, pair, old, new)) else {
        return Some(vec![closed(old, &listeners)?]);
    };

    let (old_name, name) = (old.opened.name, new.opened.name);
    let (was, is) = (pair.old.protocol_of(old_name)?, pair.new.protocol_of(name)?);
    let mapped = pair.new.protocols().and_then(|(_, map)| map.get(name));
    let place = mapped.map_or(new.opened.entry, |mapped| mapped.entry);
    if was != is {
        return Some(vec![Lost { loss: Loss::Protocol { was, is }, place }]);
    }

    let mut losses = Vec::new();
    if old_name != name {
        losses.push(Lost { loss: Loss::Name(name), place: new.opened.entry });
    }
    if let (Some(was), Some(is)) = (old.listener.host(), new.listener.host())
        && address::is_loopback(is)
        && !address::is_loopback(was)
    {
        losses.push(Lost { loss: Loss::Host(is), place: new.listener.entry });
    }
    if let Some(port) = unpublished_port(cx, pair, old, new) {
        losses.push(Lost { loss: Loss::Unpublished(port), place: new.listener.entry });
    }
    if is == "SSL" && pair.old.is_complete() && pair.old.requires_certificate(old_name).is_none() {
        let required = pair.new.requires_certificate(name);
        losses.extend(required.map(|setting| Lost { loss: Loss::Certificate, place: setting.place() }));
    }
    if is.starts_with("SASL_") {
        let logins = lost_logins(pair, old_name, name).unwrap_or_default();
        losses.extend(logins.into_iter().map(|loss| Lost { loss, place }));
    }
    Some(losses)
}

/// Does a client that asks the old port get to the `new` listener?
fn has_same_port(
    cx: &OneChange<'_>,
    pair: Pair<'_>,
    old: &AdvertisedListener<'_>,
    new: &AdvertisedListener<'_>,
) -> bool {
    if old.listener.port().is_some() && old.listener.port() == new.listener.port() {
        return old.opened.name == new.opened.name
            || old.listener.host() == new.listener.host()
            || old.opened.port() == new.opened.port();
    }
    let Some(port) = old.opened.port() else { return old.opened.name == new.opened.name };
    let outside = way_in(&cx.before.model, pair.old, port).zip(way_in(cx.model, pair.new, port));
    new.opened.port() == Some(port) && outside.is_none_or(|(was, is)| was.port == is.port)
}

/// The port of the machine to which the listener still sends its clients, although it no longer leads to the container.
fn unpublished_port(
    cx: &OneChange<'_>,
    pair: Pair<'_>,
    old: &AdvertisedListener<'_>,
    new: &AdvertisedListener<'_>,
) -> Option<u16> {
    let (host, port) = (new.listener.host.as_str(), new.listener.port()?);
    let Through::To(earlier, _) = cx.before.model.through(pair.old, port) else { return None };
    let is_of_container = address::is_wildcard(host) || cx.process_of(pair.new)?.is_called(host);
    if old.listener.host.as_str() != host
        || is_of_container
        || model::links::is_forwarded(cx.model, pair.new, port)
    {
        return None;
    }

    let is_closed = match cx.model.through(pair.new, port) {
        Through::No => true,
        Through::To(entry, _) => {
            is_local(entry) && !is_local(earlier) && !address::stays_on_machine(new.listener.host()?)
        }
        Through::Direct | Through::Unknown => false,
    };
    is_closed.then_some(port)
}

fn closed<'m>(old: &AdvertisedListener<'_>, listeners: &[AdvertisedListener<'m>]) -> Option<Lost<'m>> {
    if let Some(new) = listeners.iter().find(|new| new.opened.name == old.opened.name) {
        let loss = Loss::Port { was: old.listener.port()?, is: new.listener.port()? };
        return Some(Lost { loss, place: new.listener.entry });
    }

    let setting = listeners.first()?.setting;
    let is_open_list = list::filled(setting.value.slice()).any(|entry| entry.as_str().starts_with(HOLE));
    (!is_open_list).then(|| Lost { loss: Loss::Listener, place: setting.place() })
}

fn lost_logins<'m>(Pair { old, new }: Pair<'m>, old_name: &str, name: &str) -> Option<Vec<Loss<'m>>> {
    let enabled = mechanisms(new, name)?;
    let (kept, dropped): (Vec<_>, Vec<_>) =
        mechanisms(old, old_name)?.into_iter().partition(|one| enabled.contains(one));
    let keeps_another = !kept.is_empty();

    let mut losses = Vec::from_iter(dropped.into_iter().map(|name| Loss::Mechanism { name, keeps_another }));
    if kept.contains(&"PLAIN") {
        losses.extend(lost_users(Pair { old, new }, old_name, name).unwrap_or_default());
    }
    Some(losses)
}

/// Leaves out the user of the nodes themselves, which KL961 is about.
fn lost_users(Pair { old, new }: Pair<'_>, old_name: &str, name: &str) -> Option<Vec<Loss<'static>>> {
    let (was, is) = (old.module(old_name, "PLAIN")?.entry, new.module(name, "PLAIN")?.entry);
    let kept: HashSet<_> = is.options.iter().collect();

    let mut losses = Vec::new();
    for (key, password) in was.options.iter().filter(|option| !kept.contains(option)) {
        let Some(user) = key.as_deref().and_then(|key| key.strip_prefix("user_")) else { continue };
        if was.option("username") == Some(user) {
            continue;
        }
        match new.answer(name, &Login { mechanism: "PLAIN", user, password: Some(password) }) {
            Answer::Refused(refusal) if refusal.why == Misfit::User => {
                losses.push(Loss::User(user.to_owned()))
            }
            Answer::Refused(_) => losses.push(Loss::Password(user.to_owned())),
            Answer::Accepted | Answer::Unknown => {}
        }
    }
    Some(losses)
}
