//! KL119: a voter host that no network of the project can resolve, although the voter is a node of the project.

pub(crate) mod misspelt;
mod other_uses;
mod stray_suffix;

use std::collections::BTreeMap;
use std::net::Ipv4Addr;

use crate::base::lookups::projects::in_one_project;
use crate::base::lookups::voter_lists::NodeWithVoters;
use crate::base::prelude::*;
use kraftlint_model::EndpointKind;
use kraftlint_model::network::node_links::{LinkBarrier, NodeLink};

/// The entries with the same host, each with the list it is in.
type Hits<'c, 'm> = BTreeMap<String, Vec<(&'c NodeWithVoters<'m>, Voter<'m>)>>;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let cluster = cx.cluster;
    out.extend(stray_suffix::finding(cx));
    if !in_one_project(cx, cluster) {
        return;
    }
    let mut hits: Hits<'_, '_> = BTreeMap::new();
    // Whether some list has no majority without these voters.
    let mut stopped = false;
    let owners = Owners::new(cx, cluster);
    for list in cx.listed() {
        let mut missing = 0;
        for (voter, link) in list.voters.iter().zip(cx.links.listed_on(list.node)) {
            let Some(host) = unresolvable(link) else { continue };
            missing += 1;
            hits.entry(host).or_default().push((list, voter));
        }
        stopped |= missing * 2 >= list.voters.len() && missing > 0;
    }
    for (host, entries) in &hits {
        out.extend(finding(cx, host, entries, stopped, &owners));
    }
    let by_luck =
        |list: &NodeWithVoters<'_>| list.voters.iter().find_map(|voter| by_luck(cx, list, &voter, &owners));
    out.extend(cx.listed().iter().find_map(by_luck));
}

/// An address that Docker gives to any container, in the order in which they start.
fn by_luck(
    cx: &Context<'_>,
    list: &NodeWithVoters<'_>,
    voter: &Voter<'_>,
    owners: &Owners<'_>,
) -> Option<Finding> {
    let address: Ipv4Addr = voter.host()?.parse().ok()?;
    let owner = owners.of(voter)?;
    let (at, process) = (owner.process?, cx.model.process(owner.process?)?);
    let deployment = cx.model.deployment_of(at)?;
    // Docker's own range. A machine may have such an address, too, but then the port is published.
    let is_dockers = address::is_given_by_docker(address);
    let is_fixed = deployment.networks.iter().any(|n| !n.subnets.is_empty() || n.fixed_name.is_some())
        || process.instance.names(EndpointKind::Address).next().is_some();
    let is_published = !matches!(
        cx.model.host_port_target_for_controller(owner, voter.port()?),
        HostPortTarget::Unpublished
    );
    if !is_dockers
        || is_fixed
        || is_published
        || owner.stack != NetworkStack::Container
        || !process.has_own_addresses()
    {
        return None;
    }
    let name = process.name.as_str();
    Some(
        Finding::at(
            Code::KL119,
            voter.address.host,
            format!("the voter list uses {address} for {owner}, but its container has no fixed IP address"),
        )
        .label("no network has fixed addresses")
        .help(
            "Docker assigns addresses in the order in which containers start, so the voter may be \
             unreachable after a restart.",
        )
        .advise(format!("Use the name {name} instead."))
        .replacing(voter.address.host, name)
        .severity(Severity::Warning)
        .key("controller.quorum.voters")
        .node(list.node),
    )
}

/// The controllers of a cluster by id; `None` if several share the id.
struct Owners<'m> {
    by_id: HashMap<i32, Option<&'m Node>>,
}

impl<'m> Owners<'m> {
    fn new(cx: &Context<'m>, cluster: &'m Cluster) -> Owners<'m> {
        let mut by_id: HashMap<i32, Option<&'m Node>> = HashMap::default();
        for node in cx.nodes(cluster).filter(|n| n.is_controller()) {
            let Some(id) = node.id() else { continue };
            by_id.entry(id).and_modify(|o| *o = None).or_insert(Some(node));
        }
        Owners { by_id }
    }

    fn of(&self, voter: &Voter<'_>) -> Option<&'m Node> {
        *self.by_id.get(&voter.id?)?
    }
}

/// The host in lower case, if the node that lists it cannot resolve it.
fn unresolvable(link: &NodeLink<'_>) -> Option<String> {
    match link.barrier()? {
        LinkBarrier::UnknownName | LinkBarrier::NoSharedNetwork => Some(link.address.host()?.to_lowercase()),
        _ => None,
    }
}

/// Whether the name exists, but only on networks that the node is not on.
fn is_apart(cx: &Context<'_>, list: &NodeWithVoters<'_>, host: &str) -> bool {
    list.node.process.is_some_and(|at| cx.model.unreachable_node_named(at, host).is_some())
}

fn finding(
    cx: &Context<'_>,
    host: &str,
    entries: &[(&NodeWithVoters<'_>, Voter<'_>)],
    stopped: bool,
    owners: &Owners<'_>,
) -> Option<Finding> {
    let (list, voter) = entries.first()?;
    let owner = owners.of(voter)?;
    let process = cx.model.process(owner.process?)?;
    let is_apart = is_apart(cx, list, host);
    let message = format!(
        "{} {} for voter {} at {host}, but {}; node {} is the service {process}",
        join_nodes(entries.iter().map(|(l, _)| l.node)),
        if entries.len() == 1 { "looks" } else { "look" },
        voter.id_text,
        if is_apart {
            "that name is only defined on another network"
        } else {
            "no container in this project has that name"
        },
        voter.id_text
    );

    // On a shared network, a proxy of another project may have the name.
    let is_certain = !cx.model.on_shared_network(list.node);
    // A voter whose own list is right can win an election, and these nodes then have no leader.
    let may_lead = owner.voters().is_some() && entries.iter().all(|(list, _)| list.node != owner);
    let outcome = match (stopped, may_lead) {
        (true, _) => {
            "the quorum has no majority, or the brokers cannot reach their controller and shut down."
        }
        (false, true) => "whenever this voter is elected, a node with this list cannot reach the leader.",
        (false, false) => "the quorum runs without this voter and tolerates fewer failures.",
    };
    let advice = if is_apart {
        "Put both services on a network where this name is defined.".to_owned()
    } else {
        format!("Use the service name {process} in controller.quorum.voters on every node.")
    };

    let mut finding = Finding::at(Code::KL119, voter.address.host, message)
        .label("containers cannot resolve this host")
        .related(process.name.span(), format!("node {} is here", voter.id_text))
        .severity(if (stopped || may_lead) && is_certain { Severity::Error } else { Severity::Warning })
        .help(format!("The name cannot be resolved (UnknownHostException), so {outcome}"))
        .advise(advice)
        .key("controller.quorum.voters");
    if !is_apart {
        // On the project's own network, KL227 and KL801 report the other uses of the name.
        let is_one_voter = entries.iter().all(|(_, other)| other.id == voter.id);
        let mut hosts = Vec::from_iter(entries.iter().map(|(_, voter)| voter.address.host));
        if is_one_voter && !is_certain {
            let others = other_uses::find(cx, owner, host);
            finding.advice.extend(other_uses::advice(&others, owner, host).into_iter().map(Advice::from));
            // If a listener is renamed without one of its clients, that client loses it.
            if others.iter().all(|one| Fix::replace(one.host, process).is_some()) {
                hosts.extend(others.iter().map(|one| one.host));
            }
        }
        finding = finding.fix_if(Fix::replace_all(hosts.into_iter().map(|old| (old, process))));
    }
    for name in process.instance.container_name().into_iter().chain(process.instance.hostname()) {
        finding = finding.related_text(name, "another name of this service");
    }
    if let Some(name) = ignored_name(cx, owner, host) {
        finding = finding.related_text(name, "ignored by docker stack deploy");
    }
    for (l, v) in entries {
        finding = finding.node(l.node);
        if l.node != list.node {
            finding = finding.related_value(v.address.host, format!("{} uses this name too", l.node));
        }
    }
    Some(finding)
}

/// The `container_name` of a node in a Swarm stack, if that is `host`.
fn ignored_name<'m>(cx: &Context<'m>, node: &Node, host: &str) -> Option<&'m Text> {
    let command = cx.model.stack_deploy(node.process?.deployment)?;
    command
        .ignored_options
        .iter()
        .map(|option| &option.value)
        .find(|name| name.as_str().eq_ignore_ascii_case(host))
}
