//! KL221, KL226, KL227: programs that reach a broker and are sent on to an address that does not lead to it.

use super::for_others;
use crate::base::finding::CallingClient;
use crate::base::prelude::*;
use kraftlint_model::network::client_connections::{AdvertisedTarget, CallerLocation};

const ONLY_FIRST: &str =
    "Clients switch to the advertised address after their first connection, and then fail.";
const ADD_ONE_FOR_HOST: &str = "For clients on the host, add a listener that advertises localhost and its published port. Keep the \
     current address for containers.";

/// The programs that get a finding of their own for one listener. Each broker repeats them.
const MOST_PROGRAMS: usize = 100;
/// How many of the other programs the first finding shows.
const MOST_LABELS: usize = 3;

/// The connections to a cluster, by the listener that answers. A program that reaches one broker is sent on to all of them.
pub(super) struct CallersByListener<'c, 'm> {
    by_listener: HashMap<&'m str, Vec<&'c ClientConnection<'m>>>,
    all: &'c [ClientConnection<'m>],
}

/// A program that is sent to an address which does not work for it.
struct Astray<'c, 'm> {
    caller: &'c ClientConnection<'m>,
    onward: AdvertisedTarget,
    /// It has further addresses for this listener.
    asks_again: bool,
}

impl<'c, 'm> CallersByListener<'c, 'm> {
    pub(super) fn new(cx: &'c OneCluster<'m>) -> CallersByListener<'c, 'm> {
        let mut by_listener: HashMap<&str, Vec<&ClientConnection<'_>>> = HashMap::default();
        for connection in
            cx.connections().iter().filter(|c| c.call().is_none_or(|call| call.follows_advertised_addresses))
        {
            if let Some(answer) = connection.answering_broker() {
                by_listener.entry(answer.listener.name).or_default().push(connection);
            }
        }
        CallersByListener { by_listener, all: cx.connections() }
    }

    /// An application outside of containers that asks this port of its own machine.
    pub(super) fn on_host(&self, port: u16) -> Option<&'c ClientConnection<'m>> {
        self.all.iter().find(|caller| {
            let asked = address::parse_host_port(caller.address);
            caller.client.is_some_and(|client| client.process.is_none() && client.kind.scope().is_none())
                && asked.is_some_and(|a| address::is_loopback(a.host.as_str()) && a.port() == Some(port))
        })
    }

    /// A program in another container that asks this listener.
    pub(super) fn in_containers(&self, node: &Node, listener: &str) -> Option<&'c ClientConnection<'m>> {
        self.by_listener.get(listener)?.iter().copied().find(|caller| {
            let asks_it = caller.answering_broker().is_some_and(|answer| answer.node == node);
            asks_it && matches!(caller.location, CallerLocation::Container(at) if node.process != Some(at))
        })
    }

    /// The address of another listener with the same protocol that is meant for the place of the caller.
    fn better_address(
        &self,
        cx: &Context<'m>,
        broker: &'m Node,
        caller: &ClientConnection<'m>,
    ) -> Option<String> {
        let used = caller.answering_broker()?.listener.name;
        let mut others = broker.advertised_listeners().into_iter().filter(|other| {
            other.listener.name != used && broker.protocol_of(other.listener.name) == broker.protocol_of(used)
        });
        others.find_map(|other| {
            let (host, port, own) = (other.listener.host()?, other.listener.port()?, other.opened_listener.port()?);
            let fits = match caller.location {
                CallerLocation::Container(at) => {
                    port == own && cx.model.resolve_from(Some(at), host) == ResolvedHost::Node(broker)
                }
                CallerLocation::Host => {
                    address::is_loopback(host)
                        && matches!(cx.model.host_port_target(broker, port), HostPortTarget::Mapped(_, target) if target == own)
                }
                CallerLocation::Elsewhere | CallerLocation::Unknown => false,
            };
            fits.then(|| format!("{host}:{port}"))
        })
    }

    /// Reports each program that is sent to this address, but cannot reach the broker there.
    pub(super) fn sent_astray(
        &self,
        cx: &Context<'m>,
        broker: &'m Node,
        advertised: &AdvertisedListener<'m>,
    ) -> Vec<Finding> {
        let mut found: Vec<Finding> = Vec::new();
        for program in self.astray(cx, broker, advertised) {
            let has_room = found.len() < MOST_PROGRAMS;
            let own = has_room.then(|| self.finding(cx, broker, advertised, &program));
            let Some(first) = found.first_mut() else {
                found.extend(own);
                continue;
            };

            // Comments and older baselines only know the rule and the severity of the first.
            if let Some(mut own) =
                own.filter(|own| (own.code, own.current_severity()) == (first.code, first.current_severity()))
            {
                own.parties.is_split_off = true;
                found.push(own);
                continue;
            }
            if first.callers.len() <= MOST_LABELS {
                let label = format!("{} has the same problem", caller_of(program.caller));
                first.push_related(program.caller.address.span(), label);
            }
            first.callers.push(CallingClient::of(program.caller));
        }
        found
    }

    fn astray(
        &self,
        cx: &Context<'m>,
        broker: &'m Node,
        advertised: &AdvertisedListener<'m>,
    ) -> Vec<Astray<'c, 'm>> {
        let (mut all, mut positions) = (Vec::<Astray<'_, '_>>::new(), HashMap::default());
        // The servers of one list are next to each other, and end up in the same place.
        let mut last = None;
        for caller in self.by_listener.get(advertised.listener.name).into_iter().flatten() {
            last.take_if(|(place, _)| *place != caller.location);
            let follow =
                || (caller.location, caller.advertised_target(cx.model, broker, &advertised.listener));
            let (_, onward) = *last.get_or_insert_with(follow);
            if !matches!(
                onward,
                AdvertisedTarget::Caller
                    | AdvertisedTarget::UnknownName
                    | AdvertisedTarget::OutOfReach
                    | AdvertisedTarget::NoListener
            ) {
                continue;
            }

            let position = *positions.entry(caller.caller).or_insert(all.len());
            match all.get_mut(position) {
                Some(known) => known.asks_again = true,
                None => all.push(Astray { caller, onward, asks_again: false }),
            }
        }
        all
    }

    fn finding(
        &self,
        cx: &Context<'m>,
        broker: &'m Node,
        advertised: &AdvertisedListener<'m>,
        program: &Astray<'c, 'm>,
    ) -> Finding {
        let &Astray { caller, onward, asks_again } = program;
        let (name, told) = (&caller_of(caller), advertised.listener.entry.as_str());
        let address = address::without_scheme(told);
        let host = advertised.listener.host.as_str();
        let on_host = caller.location != CallerLocation::Elsewhere
            && !matches!(caller.location, CallerLocation::Container(_));
        // A connector's file is no program: its worker runs it. A tool runs in the container of a service.
        let process = match (caller.client, caller.location) {
            (Some(client), _) => {
                client.process.and_then(|at| cx.model.process(at)).filter(|s| s.name.span() != client.anchor)
            }
            (None, CallerLocation::Container(at)) => cx.model.process(at),
            (None, _) => None,
        };
        let runner = process.map(|process| process.name.as_str());

        let (code, end, label) = match onward {
            AdvertisedTarget::Caller => (
                Code::KL221,
                format!("which points back to {} itself", runner.unwrap_or(name)),
                "points back to the client".to_owned(),
            ),
            AdvertisedTarget::UnknownName if on_host => (
                Code::KL227,
                "which cannot be resolved on the host".to_owned(),
                "only containers can resolve this name".to_owned(),
            ),
            AdvertisedTarget::UnknownName | AdvertisedTarget::OutOfReach => (
                Code::KL227,
                format!("which {name} cannot resolve"),
                "does not resolve for this client".to_owned(),
            ),
            _ => (
                Code::KL226,
                "where nothing listens".to_owned(),
                "the broker does not listen on this port".to_owned(),
            ),
        };

        let message =
            format!("{name} connects to {}, but the broker advertises {address}, {end}", caller.address);
        let mut finding = Finding::at(code, advertised.listener.entry, message)
            .label(label)
            .related_value(caller.address, format!("the bootstrap address of {name}"))
            .related_value(advertised.opened_listener.entry, "the listener on that port")
            .caller(CallingClient::of(caller));

        // The address may be that of another cluster, unless the port is published for nobody else and is of no use even on the host.
        let is_far = |other: &&ClientConnection<'_>| {
            other.location == CallerLocation::Elsewhere || other.client.is_none()
        };
        let mut callers = self.by_listener.get(advertised.listener.name).into_iter().flatten();
        if caller.location == CallerLocation::Elsewhere
            && !(onward == AdvertisedTarget::UnknownName && callers.all(is_far))
        {
            finding = finding.severity(Severity::Info);
        }

        if let CallerLocation::Container(at) = caller.location
            && onward == AdvertisedTarget::UnknownName
            && let Some(space) = cx.model.missing_namespace(at, broker, host)
        {
            return finding
                .help("A short Service name only resolves within its own namespace.")
                .advise(format!("Advertise {host}.{space} instead."));
        }
        if onward == AdvertisedTarget::OutOfReach {
            return finding.help(ONLY_FIRST).advise(format!(
                "Put {} on a network where {host} resolves to {broker}.",
                runner.unwrap_or(name)
            ));
        }

        let own = advertised.opened_listener.port().map_or(String::new(), |port| port.to_string());
        if let Some(other) = self.better_address(cx, broker, caller) {
            // The finding stays as long as another of its addresses leads there, and becomes KL226 if the listener is of no use on the host either.
            let is_published = |port| matches!(cx.model.host_port_target(broker, port), HostPortTarget::Mapped(_, target) if Some(target) == advertised.opened_listener.port());
            let is_enough = !asks_again
                && (onward != AdvertisedTarget::Caller
                    || advertised.listener.port().is_some_and(is_published));
            let can_fix = is_enough && !caller.address.as_str().contains('/');
            let fix = if can_fix { Fix::replace(caller.address, &other) } else { None };
            finding.to_change = Some(caller.address.span());
            let advice = format!("Connect to another listener, such as {other}.");
            return finding.help(ONLY_FIRST).advise(advice).fix_if(fix);
        }

        if let CallerLocation::Container(at) = caller.location
            && onward == AdvertisedTarget::Caller
            && let Some(service) = cx.model.default_host(broker).and_then(Text::known_str)
            && cx.model.resolve_from(Some(at), service) == ResolvedHost::Node(broker)
            && let Some((lines, fix)) = for_others::advice(cx, broker, advertised, service)
        {
            // Each broker needs the same listeners, but has a finding of its own.
            let is_alone = cx.model.nodes_of(at.deployment).filter(|node| node.is_broker()).nth(1).is_none();
            let is_direct = caller.address.as_str().ends_with(&format!(":{own}"))
                && matches!(
                    cx.model.resolve_from(Some(at), address::host_of(caller.address.as_str())),
                    ResolvedHost::Node(_)
                );
            let then =
                if is_direct { String::new() } else { format!("Then point {name} at {service}:{own}.") };
            let fix = if is_direct && is_alone { fix } else { None };
            return finding.help(ONLY_FIRST).advise(lines).advise(then).fix_if(fix);
        }

        let is_shut = advertised.opened_listener.host().is_some_and(address::is_loopback);
        let asks_it = matches!(caller.location, CallerLocation::Container(at)
            if cx.model.resolve_from(Some(at), address::host_of(caller.address.as_str())) == ResolvedHost::Node(broker));
        if is_shut && asks_it && onward == AdvertisedTarget::Caller {
            let listener = advertised.listener.name;
            return finding
                .help("The listener is also bound to loopback, so even the first connection is refused.")
                .advise(format!(
                    "Use {listener}://:{own} in `listeners`, and advertise {}:{own} for containers.",
                    address::host_of(caller.address.as_str())
                ));
        }

        finding.help(ONLY_FIRST).advise(match caller.location {
            CallerLocation::Container(_) => format!(
                "Add a listener that advertises {} with the listener's own port, and point {name} at that \
                 listener.",
                cx.wording(broker.process).own_name
            ),
            CallerLocation::Elsewhere => {
                "Advertise the name or IP address under which other machines reach this host.".to_owned()
            }
            CallerLocation::Host | CallerLocation::Unknown => ADD_ONE_FOR_HOST.to_owned(),
        })
    }
}
