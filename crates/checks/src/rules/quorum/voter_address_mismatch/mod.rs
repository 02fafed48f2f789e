//! KL117: the address of voter N is not a controller listener of node N.
//!
//! Only if all nodes agree on the entry; otherwise KL116 reports it.

pub(crate) mod initial_controllers;
mod unopened_port;

use std::borrow::Cow;
use std::collections::BTreeMap;

use crate::rules::advice::key_spelling::spelled;
use crate::rules::lookups::voter_lists::{Listed, leads_to};
use crate::rules::prelude::*;
use model::connections::{Answer, Route, Wanted};
use model::quorum::is_meant_as_controller;
use reading::text::Same;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    for node in cx.members() {
        out.extend(advertised(cx, node));
        out.extend(unopened_port::finding(cx, node));
    }
    let lists = Lists::new(cx.listed());
    out.extend(cx.listed().iter().filter_map(of_template));
    let mut owners: HashMap<i32, Option<&Node>> = HashMap::default();
    for node in cx.members() {
        let Some(id) = node.id() else { continue };
        owners.entry(id).and_modify(|o| *o = None).or_insert(Some(node));
    }
    for (id, entries) in &lists.by_id {
        let Some(Some(owner)) = owners.get(id).filter(|_| agree(entries)) else { continue };
        // If the owner's own list does not name it, another rule reports that.
        let own = cx.listed().binary_search_by_key(&owner.at, |l| l.node.at).is_ok();
        if is_meant_as_controller(owner) && (!own || entries.iter().any(|(l, _)| l.node == *owner)) {
            out.extend(judge(cx, &lists, owner, *id, entries));
        }
    }
}

/// Checks an entry that leads to the node that lists it, whatever id that node gets.
pub(crate) fn of_own_entry<'m>(list: &Listed<'m>, voter: Voter<'m>) -> Option<Finding> {
    let owner = Owner::new(list.node)?;
    let fault = port(&voter, &owner, true)?;
    finding(&owner, voter.id?, &[(list, voter)], fault)
}

/// One text configures all voters, so each of them has its listeners, whatever id it gets.
fn of_template(list: &Listed<'_>) -> Option<Finding> {
    let node = Some(list.node).filter(|node| node.is_for_each_voter())?;
    let (first, own) = (list.voters.iter().next()?, *node.controller_listeners()?.first()?);
    let (port, right) = (first.port()?, own.port()?);
    let Route::Broker(other) = Wanted::Controller.on_port(node, port) else { return None };
    let message = format!(
        "the voters of {node} have port {port}, which is that of the brokers' listener {}",
        other.listener.name
    );
    let finding = Finding::at(Code::KL117, first.entry, message)
        .label("no controller answers there")
        .related_value(own.entry, "the controller listener")
        .help(format!("The controllers never elect a leader. Give each voter port {right}."));
    let is_same_for_all = list.voters.iter().all(|voter| voter.port() == Some(port));
    (is_same_for_all && port != right)
        .then(|| finding.node(node).keys(["controller.quorum.voters", "listeners"]))
}

/// A voter's entry, with the list it is in.
type Listing<'c, 'm> = (&'c Listed<'m>, Voter<'m>);

/// All lists of a cluster.
struct Lists<'c, 'm> {
    /// The effective entries of each id, in order of the lists.
    by_id: BTreeMap<i32, Vec<Listing<'c, 'm>>>,
    /// By lower-case host: the first voter, and the first with another id.
    by_host: HashMap<Cow<'m, str>, Vec<(usize, Voter<'m>)>>,
}

impl<'c, 'm> Lists<'c, 'm> {
    fn new(lists: &'c [Listed<'m>]) -> Lists<'c, 'm> {
        let mut out = Lists { by_id: BTreeMap::new(), by_host: HashMap::default() };
        let mut i = 0;
        for list in lists {
            for voter in list.voters.iter() {
                i += 1;
                if let Some(host) = voter.host() {
                    let known = out.by_host.entry(address::lower(host)).or_default();
                    if known.len() < 2 && known.iter().all(|(_, v)| v.id != voter.id) {
                        known.push((i, voter));
                    }
                }
                let Some(id) = voter.id else { continue };
                let entries = out.by_id.entry(id).or_default();
                match entries.last_mut().filter(|(l, _)| l.node == list.node) {
                    Some(last) => last.1 = voter,
                    None => entries.push((list, voter)),
                }
            }
        }
        out
    }

    /// A voter other than `id` at one of these hosts.
    fn other_at(&self, hosts: &[&str], id: Option<i32>) -> Option<Voter<'m>> {
        let found = hosts.iter().filter_map(|h| self.by_host.get(&*address::lower(h))).flatten();
        found.filter(|(_, v)| v.id != id).min_by_key(|(i, _)| *i).map(|(_, v)| *v)
    }
}

/// In a dynamic quorum (3.9 and later) the other nodes use the address that the controller advertises, not the one in the
/// bootstrap servers.
fn advertised(cx: &Context<'_>, node: &Node) -> Option<Finding> {
    let dynamic =
        node.voters().is_none() && node.settings.get("controller.quorum.bootstrap.servers").is_some();
    if !dynamic || !node.is_controller() || !node.versions.meets(VersionSet::since((3, 9, 0))) {
        return None;
    }
    let (_, names) = node.controller_names()?;
    let (_, advertised) = node.advertised()?;
    let first = names.iter().next()?;
    let entry = advertised.iter().find(|l| l.name == first.as_str())?;
    let port = entry.port()?;
    let listeners = node.controller_listeners()?;
    let own = listeners.iter().find(|l| l.name == entry.name)?;
    let published = cx.process_of(node);
    let reached = own.port()? == port
        || published.is_some_and(|s| {
            s.instance.ports_incomplete
                || s.instance.ports.iter().any(|p| p.published_unknown || p.publishes(port))
        });
    if reached {
        return None;
    }
    let message = format!(
        "{} advertises its controller listener on port {port}, but listens on {}",
        node.title(),
        own.port_text
    );
    let finding = Finding::at(Code::KL117, entry.entry, message)
        .label("the brokers will use this address")
        .related_value(own.entry, "the controller listener")
        .help(
            "In a dynamic quorum the other nodes reach a controller at the address that it advertises. At this one nothing answers, \
             so no broker ever registers. Advertise the port that the listener opens.",
        )
        .node(node)
        .keys(["advertised.listeners", "listeners"]);
    Some(finding)
}

/// Whether all lists have the same address for a voter.
fn agree(entries: &[Listing<'_, '_>]) -> bool {
    let Some((_, first)) = entries.first() else { return false };
    entries.iter().all(|(_, v)| {
        v.address.port.same(first.address.port, false) != Same::No
            && v.address.host.same(first.address.host, true) != Same::No
    })
}

/// The node that an entry is about, with the facts that every list is compared with.
struct Owner<'m> {
    node: &'m Node,
    /// Its controller listeners, at least one.
    listeners: Vec<Listener<'m>>,
    /// Whether a controller listener names a host.
    is_bound: bool,
    /// The hosts that the node claims as its own: those that its controller listeners bind to, else those that it advertises.
    claims: Vec<&'m str>,
}

impl<'m> Owner<'m> {
    fn new(node: &'m Node) -> Option<Owner<'m>> {
        let listeners = node.controller_listeners().filter(|all| !all.is_empty())?;
        let bound = named_hosts(&listeners);
        let is_bound = !bound.is_empty();
        let claims = if is_bound { bound } else { named_hosts(&all_listeners(node)) };
        Some(Owner { node, listeners, is_bound, claims })
    }

    /// What answers another node at this port of its network stack.
    fn on_port(&self, port: u16) -> Route<'m> {
        let has_fixed_ports =
            self.listeners.iter().all(|listener| !matches!(listener.port(), None | Some(0)));
        match Wanted::Controller.on_port(self.node, port) {
            // Only the port of a broker's listener is unknown, and that would not help.
            Route::Unknown if has_fixed_ports => Route::NoListener(self.node),
            route => route,
        }
    }

    /// Labels for its controller listeners.
    fn evidence(&self, id: i32) -> impl Iterator<Item = (Slice<'m>, String)> {
        self.listeners.iter().map(move |own| (own.entry, format!("the controller listener of node {id}")))
    }
}

/// What is wrong with an address, and the values that prove it.
struct Fault<'m> {
    message: String,
    evidence: Vec<(Slice<'m>, String)>,
    key: &'static str,
    advice: Cow<'static, str>,
}

const CORRECT_ENTRY: &str = "On every node, change the entry to an address where the others can reach the controller listener of this \
                             node.";

fn judge<'m>(
    cx: &OneCluster<'m>,
    lists: &Lists<'_, 'm>,
    owner: &'m Node,
    id: i32,
    entries: &[Listing<'_, 'm>],
) -> Option<Finding> {
    let owner = Owner::new(owner)?;
    let fault = entries.iter().find_map(|(list, voter)| fault(cx, lists, list, voter, &owner))?;
    finding(&owner, id, entries, fault)
}

fn finding(owner: &Owner<'_>, id: i32, entries: &[Listing<'_, '_>], fault: Fault<'_>) -> Option<Finding> {
    // Point at the owner's own list, if it has one.
    let (shown, entry) = entries.iter().find(|(l, _)| l.node == owner.node).or_else(|| entries.first())?;
    let mut finding = Finding::at(Code::KL117, entry.entry, fault.message)
        .label(format!("where other nodes look for node {id}"))
        .help(format!(
            "The other nodes look for a controller only at its address in this list. If this node is elected leader, brokers cannot \
             register. {}",
            fault.advice
        ))
        .node(owner.node)
        .key("controller.quorum.voters")
        .key(fault.key)
        .key("controller.listener.names");
    for (value, message) in fault.evidence {
        finding = finding.related_value(value, message);
    }
    for (list, voter) in entries.iter().filter(|(l, _)| l.node != shown.node) {
        finding =
            finding.related_value(voter.entry, format!("the entry on {}", list.node.name)).node(list.node);
    }
    Some(finding)
}

fn fault<'m>(
    cx: &OneCluster<'m>,
    lists: &Lists<'_, 'm>,
    list: &Listed<'m>,
    voter: &Voter<'m>,
    owner: &Owner<'m>,
) -> Option<Fault<'m>> {
    let id = voter.id?;
    match leads_to(cx.model, list.node, voter) {
        Resolved::Node(other) if other != owner.node => {
            let id_setting = owner.node.id_setting()?;
            Some(Fault {
                message: format!(
                    "the voter list has node {id} at {}, but that is {}; node {id} is {}",
                    voter.host()?,
                    other.title(),
                    owner.node.name
                ),
                evidence: vec![(id_setting.value.slice().trim(), format!("node {id} is here"))],
                key: "node.id",
                advice: CORRECT_ENTRY.into(),
            })
        }
        Resolved::Node(_) => port(voter, owner, list.node != owner.node),
        // By its own name, a node reaches its own address, not its loopback.
        Resolved::Own if list.node == owner.node => {
            port(voter, owner, !voter.host().is_some_and(address::is_loopback))
        }
        // Loopback in another network stack is for KL120.
        Resolved::Own => {
            cx.model.may_share_host(list.node, owner.node).then(|| port(voter, owner, false)).flatten()
        }
        Resolved::Outside(host) => {
            let claims = &owner.claims;
            let is_mine = claims.iter().any(|c| c.eq_ignore_ascii_case(&host));
            let claimed_by_me = !owner.is_bound && cx.model.claims(owner.node, &host);
            // Proof that the host is wrong: the node claims the address of another voter.
            let elsewhere = || {
                let theirs = lists.other_at(claims, voter.id)?;
                (!is_shared(cx, owner, theirs.host()?)).then_some(theirs)
            };
            if let Some(theirs) = if is_mine || claimed_by_me { None } else { elsewhere() } {
                let shown = theirs.host()?;
                let advertised = host_of(owner.node, shown)?;
                return Some(Fault {
                    message: format!(
                        "the voter list has node {id} at {host}, but {}, which has that id, is at {shown}, the address of voter {}",
                        owner.node.name, theirs.id_text
                    ),
                    evidence: vec![
                        (advertised, format!("node {id} is at {shown}")),
                        (owner.node.id_setting()?.value.slice().trim(), format!("this is node {id}")),
                    ],
                    key: "node.id",
                    advice: other_id(cx, owner.node, &theirs),
                });
            }
            match &owner.node.stack {
                Stack::Container => published(cx, voter, owner),
                Stack::Unknown | Stack::Of(_) => None,
                _ => port(voter, owner, true),
            }
        }
        Resolved::OtherService | Resolved::Unknown => None,
    }
}

/// For a node at the address of another voter. If no node has that voter's id, the id is more likely wrong than every list.
fn other_id(cx: &OneCluster<'_>, node: &Node, voter: &Voter<'_>) -> Cow<'static, str> {
    if cx.members().any(|member| member.id() == voter.id) {
        return CORRECT_ENTRY.into();
    }
    let (id, key) = (voter.id_text, spelled(node, "node.id"));
    format!(
        "This is probably node {id}, so set {key} to {id}. If it has data, keep the id in its meta.properties, and correct the \
         addresses instead."
    )
    .into()
}

/// Does another broker advertise the same address at `host`? Then it does not show where this node is, and KL225 reports it.
fn is_shared(cx: &OneCluster<'_>, owner: &Owner<'_>, host: &str) -> bool {
    let ports = |node: &Node| -> Vec<u16> {
        let told = node.advertised_listeners().into_iter().map(|t| t.listener);
        told.filter(|l| l.host.as_str().eq_ignore_ascii_case(host)).filter_map(|l| l.port()).collect()
    };
    let own = ports(owner.node);
    let mut others = cx
        .model
        .claimed_by(cx.cluster, &host.to_lowercase())
        .into_iter()
        .filter(|other| *other != owner.node);
    !own.is_empty() && others.any(|other| ports(other).iter().any(|p| own.contains(p)))
}

/// The advertised listeners, then those that the node opens.
fn all_listeners(node: &Node) -> Vec<Listener<'_>> {
    node.advertised().into_iter().chain(node.listeners()).flat_map(|(_, l)| l.iter()).collect()
}

/// The hosts of these listeners, except wildcards and loopback.
fn named_hosts<'m>(listeners: &[Listener<'m>]) -> Vec<&'m str> {
    listeners
        .iter()
        .filter_map(|l| l.host.known())
        .filter(|h| !address::is_wildcard(h) && !address::is_loopback(h))
        .collect()
}

fn host_of<'m>(node: &'m Node, host: &str) -> Option<Slice<'m>> {
    all_listeners(node).into_iter().find(|l| l.host.as_str().eq_ignore_ascii_case(host)).map(|l| l.entry)
}

/// Checks the port, and for peers from outside also the address that the listener binds to.
fn port<'m>(voter: &Voter<'m>, owner: &Owner<'m>, from_outside: bool) -> Option<Fault<'m>> {
    let (id, wanted) = (voter.id?, voter.port()?);
    let mut evidence = Vec::from_iter(owner.evidence(id));
    let what = match owner.on_port(wanted) {
        Route::Controller(answer) if from_outside => return on_loopback(voter, answer),
        Route::Broker(Answer { listener, .. }) => {
            evidence.push((listener.entry, "this serves clients, not the quorum".to_owned()));
            format!("that is its broker listener {}", listener.name)
        }
        Route::NoListener(_) => "it does not listen on that port".to_owned(),
        _ => return None,
    };

    let ports: Option<Vec<String>> =
        owner.listeners.iter().map(|own| Some(own.port()?.to_string())).collect();
    let message = format!(
        "the voter list has node {id} on port {wanted}, but {what}; the controller listener of {} is on {}",
        owner.node,
        ports?.join(", ")
    );
    Some(Fault { message, evidence, key: "listeners", advice: CORRECT_ENTRY.into() })
}

fn on_loopback<'m>(voter: &Voter<'m>, Answer { node, listener }: Answer<'m>) -> Option<Fault<'m>> {
    let bound = listener.host().filter(|host| address::is_loopback(host))?;
    let (id, host, port) = (voter.id?, voter.address.host, voter.port()?);
    Some(Fault {
        message: format!(
            "the voter list has node {id} at {host}:{port}, but {node} listens only on {bound}, where no \
             other node can reach it"
        ),
        evidence: vec![(listener.entry, "bound to loopback".to_owned())],
        key: "listeners",
        advice: "Bind the controller listener to all interfaces, as in CONTROLLER://:9093, or to an address \
                 that the others can reach."
            .into(),
    })
}

/// Checks where a published port of a container leads. If no port is published at all, KL240 reports it.
fn published<'m>(cx: &Context<'m>, voter: &Voter<'m>, owner: &Owner<'m>) -> Option<Fault<'m>> {
    let (id, wanted) = (voter.id?, voter.port()?);
    let Through::To(port, target) = cx.model.through(owner.node, wanted) else { return None };
    let what = match owner.on_port(target) {
        Route::Broker(answer) => format!("that is its broker listener {}", answer.listener.name),
        Route::NoListener(_) => "nothing listens on that port".to_owned(),
        _ => return None,
    };

    let mut evidence = vec![(port.text.slice(), format!("leads to port {target} of the container"))];
    evidence.extend(owner.evidence(id));
    Some(Fault {
        message: format!(
            "the voter list has node {id} on port {wanted}, which leads to port {target} of {}; {what}",
            owner.node.name
        ),
        evidence,
        key: "listeners",
        advice: "Publish the port of the controller listener, and use the published port in the entry on every node.".into(),
    })
}
