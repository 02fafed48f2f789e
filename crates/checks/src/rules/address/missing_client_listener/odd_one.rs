//! KL236: a listener for clients that one broker sets up differently from all others.
//!
//! A client uses the same protocol and login for every broker, and has to reach each of them.

use crate::base::lookups::outliers::majority::Majority;
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::jaas;

const UNREACHABLE: &str = "Clients that reach the other brokers cannot reach this one, so they cannot use the partitions that it \
     leads.";

/// A listener of one broker.
type Offer<'m> = (&'m Node, AdvertisedListener<'m>);

/// What a broker offers in one respect, and where that is written.
struct Aspect<'m> {
    values: Vec<String>,
    place: Slice<'m>,
}

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let brokers = || cx.members().filter(|node| node.is_broker() && cx.model.has_replicas(node));
    // With one listener each, all of them are for the brokers themselves.
    let Some(first) = brokers().find(|node| node.broker_listeners().is_some_and(|all| all.len() > 1)) else {
        return;
    };
    let between: Vec<_> = brokers().filter_map(Node::inter_broker).collect();
    let mut ids = HashSet::default();
    let together = brokers().filter(|node| {
        node.id().is_none_or(|id| ids.insert(id)) && (*node == first || cx.model.run_together(first, node))
    });
    let mut offers = Groups::default();
    for node in together {
        for own in node.advertised_listeners() {
            offers.add(own.listener.name, (node, own));
        }
    }

    let between: HashSet<&str> = between.iter().map(|listener| listener.name()).collect();
    for (name, same) in offers.into_iter().filter(|(name, _)| !between.contains(name)) {
        out.extend(judge(cx, name, &same).map(|finding| finding.key(name.to_owned())));
    }
}

fn judge(cx: &Context<'_>, name: &str, offers: &[Offer<'_>]) -> Option<Finding> {
    const SAME: &str = "A client uses the same security settings for every broker, so it cannot use the partitions that \
         this broker leads.";
    if let Some(odd) = lacking(offers, protocol) {
        let message = format!(
            "the listener {name} uses a different protocol on {} ({}) than on the other brokers ({})",
            odd.node,
            odd.own.values.join(""),
            odd.lacking
        );
        return Some(
            odd.finding(message).help(format!("{SAME} Use the same protocol on all brokers.")).knows_cause(),
        );
    }
    if let Some(odd) = lacking(offers, mechanisms) {
        let message = format!(
            "the listener {name} of {} does not accept {}, although the other brokers do",
            odd.node, odd.lacking
        );
        return Some(
            odd.finding(message)
                .help(format!("{SAME} Enable the same mechanisms on all brokers."))
                .knows_cause(),
        );
    }
    if let Some(odd) = lacking(offers, users) {
        let user = odd.lacking.split('\n').next()?;
        let message = format!(
            "the listener {name} of {} rejects the credentials of {user}, which the other brokers accept",
            odd.node
        );
        return Some(
            odd.finding(message)
                .help(format!("{SAME} Give all brokers the same users and passwords."))
                .knows_cause(),
        );
    }
    // An address of the machine works wherever one of the others does.
    let odd = lacking(offers, |offer| audience(cx, offer)).filter(|odd| odd.own.values != [MACHINES])?;
    let message = format!(
        "the listener {name} of {} advertises an address for {}, but the other brokers advertise one for {}",
        odd.node,
        odd.own.values.join(""),
        odd.lacking
    );
    Some(odd.finding(message).help(UNREACHABLE).advise("Advertise the same kind of address on all brokers."))
}

/// The only broker that lacks something which all others offer.
struct Odd<'m> {
    node: &'m Node,
    own: Aspect<'m>,
    other: (&'m Node, Slice<'m>),
    lacking: String,
}

fn lacking<'m>(offers: &[Offer<'m>], aspect: impl Fn(&Offer<'m>) -> Option<Aspect<'m>>) -> Option<Odd<'m>> {
    let all: Vec<_> = offers.iter().map(|offer| Some((offer.0, aspect(offer)?))).collect::<Option<_>>()?;
    let usual = Majority::among(all.iter().map(|(node, own)| (*node, own.values.clone())))?;
    if usual.nodes.len() + 1 != all.len() {
        return None;
    }

    let position = all.iter().position(|(_, own)| own.values != usual.value)?;
    let other = all.get(if position < 2 { 2 } else { 0 }).map(|(node, own)| (*node, own.place))?;
    let (node, own) = all.into_iter().nth(position)?;
    let lacking = usual.value.into_iter().find(|value| !own.values.contains(value))?;
    Some(Odd { node, own, other, lacking })
}

impl Odd<'_> {
    fn finding(&self, message: String) -> Finding {
        let (other, place) = self.other;
        Finding::at(Code::KL236, self.own.place, message)
            .label("differs from the other brokers")
            .related_value(place, format!("on {other}"))
            .node(self.node)
    }
}

fn protocol<'m>((node, own): &Offer<'m>) -> Option<Aspect<'m>> {
    let place = node
        .settings
        .get("listener.security.protocol.map")
        .map_or(own.opened_listener.entry, |map| map.place());
    Some(Aspect { values: vec![node.protocol_of(own.opened_listener.name)?.to_owned()], place })
}

fn has_login((node, own): &Offer<'_>) -> bool {
    node.settings_gap.is_none()
        && node.protocol_of(own.opened_listener.name).is_some_and(|protocol| protocol.starts_with("SASL"))
}

fn mechanisms<'m>(offer: &Offer<'m>) -> Option<Aspect<'m>> {
    let (node, own) = Some(offer).filter(|offer| has_login(offer))?;
    let setting = node.enabled_mechanisms(own.opened_listener.name)?;
    setting.value.known_str().filter(|value| !jaas::has_unknown_structure(value))?;
    let mut values: Vec<String> =
        list::non_empty_elements(setting.value.slice()).map(|name| name.as_str().to_owned()).collect();
    values.order();
    Some(Aspect { values, place: setting.place() })
}

/// Each user of PLAIN, with the password in a second line.
fn users<'m>(offer: &Offer<'m>) -> Option<Aspect<'m>> {
    let (node, own) = Some(offer).filter(|offer| has_login(offer))?;
    let module = node.login_module(own.opened_listener.name, "PLAIN")?;
    let mut values = Vec::new();
    for (key, _) in &module.entry.options {
        let key = key.as_deref().filter(|key| !jaas::has_unknown_structure(key))?;
        let Some(user) = key.strip_prefix("user_") else { continue };
        values.push(format!(
            "{user}\n{}",
            module.entry.option(key).filter(|password| !jaas::has_unknown_structure(password))?
        ));
    }
    values.order();
    Some(Aspect { values, place: module.place })
}

const MACHINES: &str = "other machines";

/// Who can use the advertised address.
fn audience<'m>(cx: &Context<'_>, (node, own): &Offer<'m>) -> Option<Aspect<'m>> {
    let host = own.listener.host()?;
    let process = match node.process {
        Some(at) if node.stack == NetworkStack::Container => cx.model.process(at),
        _ => None,
    };

    let who = match process {
        _ if address::stays_on_machine(host) => "the local machine",
        Some(process) if host.is_empty() && process.instance.hostname().is_none() => "containers",
        Some(process) => {
            let host = if host.is_empty() { process.instance.hostname()?.known_str()? } else { host };
            if !host.contains('.') && process.has_host_name(host) { "containers" } else { MACHINES }
        }
        None => MACHINES,
    };
    Some(Aspect { values: vec![who.to_owned()], place: own.listener.entry })
}
