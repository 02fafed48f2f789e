//! KL201, KL203–KL207, KL211–KL215, KL220, KL222–KL224, KL230, KL231, KL234: the listeners of one node, as each release reads them.
//!
//! Kafka's checks of listeners have changed often, so they are made era by era: an era is a range of releases that read listeners
//! the same way. If several eras report the same fault, it is one finding. The texts of the findings are in `listeners`.
//!
//! Sources: `EndPoint`, `CoreUtils.listenerListToEndPoints`, `SocketServerConfigs`, `KafkaConfig.validateValues`, `AbstractKafkaConfig`,
//! with the real class run on 3.0 … 4.4.

use std::net::{Ipv4Addr, Ipv6Addr};
use std::sync::LazyLock;

use super::listeners::ListenerRefusals;
use super::{listeners as say, partly_known};
use crate::base::advice::{new_lines, protocols};
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::listener::{ListenerList, PROTOCOLS, ProtocolMap};
use kraftlint_knowledge::kafka::role::Roles;
use kraftlint_knowledge::kafka::version::VersionNumbers;
use kraftlint_model::InterBroker;

/// The releases in which the way Kafka reads listeners changed.
const BOUNDARIES: [VersionNumbers; 12] = [
    (3, 0, 0),
    (3, 1, 0),
    (3, 3, 0),
    (3, 3, 2),
    (3, 4, 0),
    (3, 6, 0),
    (3, 9, 0),
    (3, 9, 1),
    (4, 0, 0),
    (4, 1, 0),
    (4, 2, 0),
    (u32::MAX, 0, 0),
];

/// The releases from each of them to the next.
static ERAS: LazyLock<Vec<(VersionNumbers, VersionSet)>> = LazyLock::new(|| {
    let pairs = BOUNDARIES.iter().zip(BOUNDARIES.iter().skip(1));
    pairs.map(|(since, end)| (*since, VersionSet::between(*since, *end))).collect()
});

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    let mut found: ListenerRefusals = Vec::new();
    let written = Written::of(cx, node);
    if let Some(written) = &written {
        for (since, releases) in ERAS.iter() {
            let releases = releases.and(node.versions);
            if !releases.is_empty() {
                ask(written, *since, releases, &mut found);
            }
        }
    }
    if written.is_none_or(|written| written.advertised.is_none()) {
        for (releases, finding) in partly_known::faults(cx, node) {
            add(&mut found, releases, finding);
        }
    }
    written_wrong(node, &mut found);
    for (refusing, mut finding) in found {
        let is_about_map = finding.keys.iter().any(|key| key == "listener.security.protocol.map");
        if is_about_map && matches!(finding.code, Code::KL205 | Code::KL215) {
            finding.fixes.extend(protocols::complete(cx, node));
        }
        if let Some(setting) = superfluous(node, &finding) {
            finding.fixes.extend(new_lines::removal(cx, node, setting));
        }
        let by = finding.impact.refused_by.unwrap_or(RefusedBy::Config);
        out.extend(refusal(node, refusing, by, finding));
    }
}

/// The setting that the help of `finding` says to remove.
fn superfluous<'n>(node: &'n Node, finding: &Finding) -> Option<&'n Setting> {
    let key = finding.keys.first()?;
    let is_superfluous = match (finding.code, key.as_str()) {
        (Code::KL234, "control.plane.listener.name") => node.is_kraft(),
        (code, _) => code == Code::KL231,
    };
    if is_superfluous { node.settings.get(key) } else { None }
}

/// Adds a finding, or adds `releases` to the same finding of other releases.
fn add(found: &mut ListenerRefusals, releases: VersionSet, finding: Finding) {
    let same = |(_, d): &&mut (VersionSet, Finding)| {
        d.code == finding.code
            && d.primary.span == finding.primary.span
            && d.keys.first() == finding.keys.first()
    };
    match found.iter_mut().find(same) {
        Some((refusing, _)) => *refusing = refusing.or(releases),
        None => found.push((releases, finding)),
    }
}

/// The settings in the files, read once for all releases. `Some(None)` is not set, `None` is unknown.
struct Written<'n> {
    cx: &'n Context<'n>,
    node: &'n Node,
    roles: Roles,
    listeners: Option<ListenerList<'n>>,
    advertised: Option<Option<ListenerList<'n>>>,
    names: Option<Slice<'n>>,
    map: Option<Option<ProtocolMap<'n>>>,
}

impl<'n> Written<'n> {
    /// `None` if the listeners or the names of the controller listeners are unknown or invalid.
    fn of(cx: &'n Context<'n>, node: &'n Node) -> Option<Written<'n>> {
        let roles = partly_known::roles(node)?;
        let complete = node.is_complete();
        // If some settings are unseen, an absent one is neither missing nor at its default.
        let listeners = node.listeners();
        let names = node.settings.get("controller.listener.names").map(|s| s.value.slice());
        if !complete && (listeners.is_none() || names.is_none()) || names.is_some_and(Slice::has_hole) {
            return None;
        }
        let readable = |l: &ListenerList<'n>| l.names_known() && l.invalid_entries.is_empty();
        let listeners = match listeners {
            Some((_, listeners)) => Some(Some(listeners).filter(readable)?),
            None => None,
        };
        let advertised = match node.advertised() {
            Some((_, advertised)) => Some(advertised).filter(readable).map(Some),
            None => complete.then_some(None),
        };
        let map = match node.protocols() {
            Some((_, map)) => Some(Some(map)),
            None => complete.then_some(None),
        };
        Some(Written { cx, node, roles, listeners, advertised, names, map })
    }

    /// Whether Kafka runs without ZooKeeper.
    fn is_kraft(&self) -> bool {
        self.roles.broker || self.roles.controller
    }
}

/// How the releases of one era read the settings.
struct Era<'w, 'n> {
    written: &'w Written<'n>,
    since: VersionNumbers,
    /// `controller.listener.names`, in the form in which they are compared.
    controllers: Vec<Slice<'n>>,
    /// The names of the listeners that the node opens, in order.
    opened: Vec<&'n str>,
    /// The same, sorted.
    sorted: Vec<&'n str>,
    /// Whether Kafka gives the controller listeners a protocol if the map is not set.
    adds: bool,
}

impl<'w, 'n> Era<'w, 'n> {
    fn of(written: &'w Written<'n>, since: VersionNumbers) -> Era<'w, 'n> {
        let mut controllers: Vec<Slice<'n>> = match written.names {
            None => Vec::new(),
            Some(names) if since >= (4, 1, 0) => list::non_empty_elements(names).collect(),
            // As Java's split does: spaces stay, empty elements at the end do not.
            Some(names) => {
                let mut all: Vec<Slice<'n>> = names.trim().split(b',').collect();
                while all.last().is_some_and(|n| n.is_empty()) {
                    all.pop();
                }
                all
            }
        };
        if since >= (4, 2, 0) {
            controllers = once(controllers, |name| name.as_str());
        }
        let opened = match &written.listeners {
            Some(listeners) => kept(since, listeners).iter().map(|l| l.name).collect(),
            None => vec!["PLAINTEXT"],
        };
        // Not if a listener is named after a secure protocol (`effectiveListenerSecurityProtocolMap`).
        let secure = |name: &str| matches!(name, "SSL" | "SASL_SSL" | "SASL_PLAINTEXT");
        let adds = since >= (3, 1, 0)
            && (written.is_kraft() || since >= (4, 0, 0))
            && !controllers.iter().any(|n| secure(n.as_str()))
            && !opened.iter().any(|name| secure(name));
        let mut sorted = opened.clone();
        sorted.order();
        Era { written, since, controllers, opened, sorted, adds }
    }

    fn is_controller(&self, name: &str) -> bool {
        self.controllers.iter().any(|n| n.as_str() == name)
    }

    fn is_opened(&self, name: &str) -> bool {
        self.sorted.binary_search(&name).is_ok()
    }

    /// Whether the advertised listener is exactly one that the node opens for controllers. 3.0 refuses only that.
    fn repeated(&self, entry: &Listener<'_>) -> bool {
        let twin = |l: &Listener<'_>| {
            l.name == entry.name
                && l.host.as_str() == entry.host.as_str()
                && l.port_as_int() == entry.port_as_int()
        };
        let opened = self.written.listeners.as_ref();
        self.since < (3, 1, 0)
            && self.is_controller(entry.name)
            && opened.is_some_and(|l| l.iter().any(|l| twin(&l)))
    }

    /// Whether the listener `name` has no protocol.
    fn lacks_protocol(&self, name: &str) -> bool {
        let written = self.written;
        let Some(map) = &written.map else { return false };
        if let Some(map) = map {
            return !map.may_have_more && map.invalid_entries.is_empty() && map.get(name).is_none();
        }
        !(PROTOCOLS.contains(&name) || self.adds && self.is_controller(name))
    }
}

/// The listeners of a list. From 4.2 on, identical entries count once.
fn kept<'n>(since: VersionNumbers, listeners: &ListenerList<'n>) -> Vec<Listener<'n>> {
    let all = listeners.iter().collect();
    if since >= (4, 2, 0) { once(all, |l| l.entry.as_str()) } else { all }
}

/// Removes elements whose text has occurred before.
fn once<'n, T>(all: Vec<T>, text: impl Fn(&T) -> &'n str) -> Vec<T> {
    let mut seen: HashSet<&str> = HashSet::default();
    all.into_iter().filter(|each| seen.insert(text(each))).collect()
}

fn ask(written: &Written<'_>, since: VersionNumbers, releases: VersionSet, found: &mut ListenerRefusals) {
    let era = Era::of(written, since);
    let (node, roles) = (written.node, written.roles);
    let mut say = |finding: Finding| add(found, releases, finding);
    let advertised = written.advertised.as_ref().and_then(Option::as_ref);
    let mut unmapped = None;
    for (key, listeners) in [("listeners", written.listeners.as_ref()), ("advertised.listeners", advertised)]
    {
        let Some(listeners) = listeners else { continue };
        names(&era, key, listeners, &mut say);
        if key == "listeners" {
            ports(&era, listeners, &mut say);
        }
        let lacking = listeners.iter().find(|l| era.lacks_protocol(l.name));
        // One finding is enough for a listener that is in both lists.
        if let Some(listener) = lacking.filter(|l| unmapped.replace(l.name) != Some(l.name)) {
            say(say::unmapped(written.cx, node, key, &listener));
        }
    }
    if written.listeners.is_none() && era.lacks_protocol("PLAINTEXT") {
        say(say::unmapped_default(node));
    }
    if let Some(InterBroker::Named(setting, name)) = node.inter_broker()
        && !name.has_hole()
        && (name.is_empty() || era.lacks_protocol(&name))
    {
        say(say::unmapped_inter_broker(node, setting, &name));
    }
    // Only 4.1 fails on a name that it adds to the map twice.
    if since == (4, 1, 0) && written.map.as_ref().is_some_and(Option::is_none) {
        let twice = |(i, name): &(usize, &Slice<'_>)| {
            era.controllers.iter().take(*i).any(|n| n.as_str() == name.as_str())
        };
        let added = |(_, name): &(usize, &Slice<'_>)| name.as_str() != "PLAINTEXT" && era.adds;
        if let Some((_, name)) = era.controllers.iter().enumerate().filter(twice).find(added) {
            say(say::name_twice(node, *name));
        }
    }
    if era.written.is_kraft() {
        if roles.controller {
            controllers_listeners(&era, &mut say);
        } else {
            brokers_controllers(&era, &mut say);
        }
        if roles.controller && !roles.broker {
            controller_only(&era, &mut say);
        }
    }
    // If the node opens a controller listener, 3.9 and 4.0 look for each of the names among the opened ones.
    if !era.written.is_kraft()
        && ((3, 9, 0)..(4, 1, 0)).contains(&since)
        && era.opened.iter().any(|name| era.is_controller(name))
        && let Some(name) = era.controllers.iter().find(|name| name.is_empty())
    {
        say(say::not_opened(written.cx, node, *name));
    }
    if roles.broker || !era.written.is_kraft() && since < (4, 0, 0) {
        broker(&era, &mut say);
    }
    unroutable(&era, &mut say);
    legacy(&era, &mut say);
}

/// Does anything occur twice?
fn has_twins<T: Ord>(all: impl Iterator<Item = T>) -> bool {
    let mut all: Vec<T> = all.collect();
    all.order();
    all.windows(2).any(|pair| matches!(pair, [a, b] if a == b))
}

/// KL203.
fn names(era: &Era<'_, '_>, key: &'static str, listeners: &ListenerList<'_>, say: &mut impl FnMut(Finding)) {
    if !has_twins(listeners.names()) {
        return;
    }
    let mut firsts: HashMap<&str, Listener<'_>> = HashMap::default();
    for listener in kept(era.since, listeners) {
        if let Some(first) = firsts.insert(listener.name, listener) {
            say(say::same_name(key, &listener, &first));
            return;
        }
    }
}

/// KL204.
fn ports(era: &Era<'_, '_>, listeners: &ListenerList<'_>, say: &mut impl FnMut(Finding)) {
    if !has_twins(listeners.iter().filter_map(|l| l.port_as_int())) {
        return;
    }
    let all = kept(era.since, listeners);
    let mut of: HashMap<i32, Vec<&Listener<'_>>> = HashMap::default();
    for listener in &all {
        if let Some(port) = listener.port_as_int().filter(|p| *p != 0) {
            of.entry(port).or_default().push(listener);
        }
    }
    for listener in &all {
        let Some(port) = listener.port_as_int() else { continue };
        let Some((first, same)) = of.get(&port).and_then(|same| Some((*same.first()?, same))) else {
            continue;
        };
        // Identical entries are reported for their name.
        if first.entry.as_str() == listener.entry.as_str() {
            continue;
        }
        if same.iter().any(|l| l.host.has_hole()) {
            continue;
        }
        let family = |l: &Listener<'_>| {
            let host = l.host().unwrap_or("");
            let address = host.split('%').next().unwrap_or("");
            (host.parse::<Ipv4Addr>().is_ok(), address.parse::<Ipv6Addr>().is_ok())
        };
        let both = match same.as_slice() {
            [a, b] => matches!((family(a), family(b)), ((true, _), (_, true)) | ((_, true), (true, _))),
            _ => false,
        };
        if !both || era.since < (3, 6, 0) {
            say(say::same_port(port, listener, first).takes_port(era.written.node, listener.port()));
            return;
        }
    }
}

/// KL211, KL214: the listeners that a controller must open.
fn controllers_listeners(era: &Era<'_, '_>, say: &mut impl FnMut(Finding)) {
    let absent: Vec<&Slice<'_>> = era.controllers.iter().filter(|n| !era.is_opened(n.as_str())).collect();
    // One is enough for 3.0.
    if era.since < (3, 1, 0) && absent.len() < era.controllers.len() {
        return;
    }
    let node = era.written.node;
    for name in absent {
        let text = name.trim().as_str();
        let listeners = era.written.listeners.as_ref();
        let meant = listeners.and_then(|l| l.iter().find(|l| l.name.eq_ignore_ascii_case(text)));
        say(match meant {
            Some(listener) => say::not_as_compared(*name, &listener),
            None => say::not_opened(era.written.cx, node, *name),
        });
    }
}

/// KL212, KL215: the controller listeners in a broker's settings.
fn brokers_controllers(era: &Era<'_, '_>, say: &mut impl FnMut(Finding)) {
    if era.since < (3, 1, 0) {
        return;
    }
    let node = era.written.node;
    let listeners = era.written.listeners.iter().flat_map(ListenerList::iter);
    if let Some(listener) = listeners.into_iter().find(|l| era.is_controller(l.name)) {
        say(say::opens_controllers(era.written.cx, node, &listener));
    }
    let lacking = |name: &&Slice<'_>| {
        let upper = name.as_str().to_uppercase();
        upper.is_empty() || era.lacks_protocol(&upper)
    };
    if let Some(name) = era.controllers.iter().find(lacking) {
        say(say::unmapped_controller(era.written.cx, node, *name));
    }
}

/// KL213: listeners that a node must not have if it is only a controller.
fn controller_only(era: &Era<'_, '_>, say: &mut impl FnMut(Finding)) {
    let node = era.written.node;
    if era.since < (3, 1, 0) {
        let mut advertised = era.written.advertised.iter().flatten().flat_map(ListenerList::iter);
        if let Some(listener) = advertised.find(|l| era.repeated(l)) {
            say(say::advertises_controllers(node, &listener));
        }
        return;
    }

    let opened = &era.opened;
    let own = |name: &&str| era.controllers.iter().any(|c| c.as_str().trim().eq_ignore_ascii_case(name));
    let mut listeners = era.written.listeners.iter().flat_map(ListenerList::iter);
    let opens_controller = opened.iter().any(|name| era.is_controller(name));
    let foreign = if opens_controller { listeners.find(|l| !own(&l.name)) } else { None };
    match foreign {
        // Up to 3.8, if listeners are advertised, Kafka refuses that instead.
        Some(listener) if era.since >= (3, 9, 0) || node.advertised().is_none() => {
            say(say::foreign_listener(node, &listener));
        }
        Some(_) => {}
        // There must not be more names than listeners, and up to 4.1 repeated names count separately.
        None if era.since >= (3, 9, 0) && era.controllers.len() > opened.len() => {
            if let Some(name) = era.controllers.first() {
                say(say::name_twice(node, *name));
            }
        }
        None => {}
    }
}

/// KL223, KL224, KL230: the listeners that a broker advertises.
fn broker(era: &Era<'_, '_>, say: &mut impl FnMut(Finding)) {
    let (node, written) = (era.written.node, era.written);
    let Some(advertised) = &written.advertised else { return };
    let opened = &era.opened;
    let apart = era.since >= (3, 9, 0);
    // From 3.9 on a broker may advertise the controller listeners, but they do not count as its own.
    let mut offered: Vec<&str> = match advertised {
        Some(list) => list.names().collect(),
        None => opened.iter().copied().filter(|n| !era.is_controller(n)).collect(),
    };
    if apart {
        offered.retain(|n| !era.is_controller(n));
    }
    for listener in advertised.iter().flat_map(ListenerList::iter) {
        let controller = era.is_controller(listener.name);
        if controller && apart {
            continue;
        }
        if controller && (written.is_kraft() && era.since >= (3, 1, 0) || era.repeated(&listener)) {
            say(say::advertises_controllers(node, &listener));
        } else if !era.is_opened(listener.name) {
            say(say::advertises_unopened(node, &listener));
        }
    }
    let Some(inter) = node.inter_broker() else {
        // Whichever listener is chosen, it is not there.
        if offered.is_empty() {
            let mut finding = say::no_broker_listener(node);
            finding.keys.retain(|key| key != "inter.broker.listener.name");
            say(finding);
        }
        return;
    };
    // `controller_listener` reports why this one is not offered.
    let is_for_controllers = written.is_kraft() && era.is_controller(inter.name());
    if inter.name().has_hole() || is_for_controllers {
        return;
    }
    if offered.is_empty() {
        say(say::no_broker_listener(node));
    } else if !offered.contains(&inter.name()) {
        say(say::no_inter_broker(node, &inter, &offered));
    }
}

/// KL220.
fn unroutable(era: &Era<'_, '_>, say: &mut impl FnMut(Finding)) {
    let (node, written) = (era.written.node, era.written);
    let Some(advertised) = &written.advertised else { return };
    let wild = |l: &Listener<'_>| l.host() == Some("0.0.0.0");
    let only_controller = written.roles.controller && !written.roles.broker;
    // From 3.1 to 3.8 a controller must not advertise at all.
    if !(only_controller && era.since >= (3, 1, 0) && era.since < (3, 9, 0)) {
        let listeners = advertised.iter().flat_map(ListenerList::iter);
        listeners.filter(wild).for_each(|listener| say(say::advertises_wildcard(node, &listener)));
    }
    // By default, a node advertises the listeners that it opens. For controller listeners, only 3.9.0 inherits the host too.
    let inherits = |l: &Listener<'_>| {
        if era.is_controller(l.name) {
            let is_advertised = advertised.as_ref().is_some_and(|a| a.named(l.name).is_some());
            era.since == (3, 9, 0) && !is_advertised
        } else {
            advertised.is_none() && (!only_controller || era.since < (3, 1, 0))
        }
    };
    let listeners = written.listeners.iter().flat_map(ListenerList::iter);
    if let Some(listener) = listeners.filter(wild).find(inherits) {
        let finding = match era.is_controller(listener.name) {
            true => say::inherits_wildcard_of_controller(node, &listener),
            false => say::inherits_wildcard(node, &listener),
        };
        say(finding);
    }
}

/// KL234.
fn legacy(era: &Era<'_, '_>, say: &mut impl FnMut(Finding)) {
    let (node, written) = (era.written.node, era.written);
    if era.since < (4, 0, 0)
        && let Some(setting) = node.settings.get("control.plane.listener.name")
        && let Some(name) = setting.value.known_str().map(|n| n.trim().to_uppercase())
        && let Some(advertised) = &written.advertised
    {
        let offered = match advertised {
            Some(list) => list.names().collect(),
            None => era.opened.clone(),
        };
        let fits = offered.contains(&&*name)
            && !(advertised.is_none() && era.is_controller(&name))
            && !era.lacks_protocol(&name)
            && node.inter_broker().is_some_and(|i| i.name() != name);
        if written.is_kraft() && era.since >= (3, 1, 0) || !fits {
            say(say::control_plane(node, setting));
        }
    }
    if era.since >= (3, 3, 0)
        && let Some(setting) = node.settings.get("early.start.listeners")
    {
        for name in list::non_empty_elements(setting.value.slice()).filter(|n| !n.has_hole()) {
            if !era.is_opened(name.as_str()) {
                say(say::early_start(node, name));
            }
        }
    }
}

/// KL201, KL206, KL207, KL231: faults in the settings that do not depend on the era.
fn written_wrong(node: &Node, out: &mut ListenerRefusals) {
    for (setting, listeners) in [node.listeners(), node.advertised()].into_iter().flatten() {
        let key = setting.key();
        for fault in listeners.invalid_entries.iter() {
            out.push((VersionSet::all(), say::no_listener(key, fault)));
        }
        for listener in listeners.iter() {
            if listener.port_text.has_hole() {
                continue;
            }
            let advertises = key == "listeners" || node.is_broker();
            match listener.port_as_int() {
                None => out.push((VersionSet::all(), say::no_port(key, &listener, RefusedBy::Config))),
                Some(port) if !(0..=65535).contains(&port) && advertises => {
                    out.push((VersionSet::all(), say::no_port(key, &listener, RefusedBy::Broker)));
                }
                Some(_) => {}
            }
            // `ListenerName.normalised` refuses it from 3.6 on.
            if listener.name.is_empty() {
                out.push((VersionSet::since((3, 6, 0)), say::no_listener(key, listener.entry)));
            }
        }
    }
    if let Some((setting, map)) = node.protocols() {
        say::protocol_map(setting, &map, out);
    }
    if let (Some(name), Some(protocol)) =
        (node.settings.get("inter.broker.listener.name"), node.settings.get("security.inter.broker.protocol"))
    {
        out.push((VersionSet::all(), say::both_inter_broker(name, protocol)));
    }
}
