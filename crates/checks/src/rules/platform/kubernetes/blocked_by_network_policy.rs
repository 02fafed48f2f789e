//! KL251: a NetworkPolicy that lets no connection through which a node needs.

use super::operator_labels;
use crate::base::finding;
use crate::base::prelude::*;
use kraftlint_model::network::client_connections::CallerLocation;
use kraftlint_model::{KubernetesResources, Labels, NetworkPolicy, NodeRef};

/// How many blocked connections to one node are reported for each direction.
const MOST_SHOWN: usize = 32;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Direction {
    Ingress,
    Egress,
}

impl Direction {
    /// Strimzi adds a policy of its own for incoming connections, and Bitnami's chart for both directions.
    fn is_opened_for(self, cx: &Context<'_>, node: &Node) -> bool {
        cx.model.is_from_bitnami_values(node)
            || (self == Direction::Ingress && cx.model.strimzi_cluster(node).is_some())
    }

    fn policies(self, resources: &KubernetesResources) -> &[NetworkPolicy] {
        match self {
            Direction::Ingress => &resources.network_policies,
            Direction::Egress => &resources.egress_policies,
        }
    }
}

/// The pod at one end of a connection, as far as it is known.
#[derive(Clone, Copy)]
struct End<'m> {
    labels: Option<&'m Labels>,
    namespace: Option<&'m str>,
}

impl<'m> End<'m> {
    fn of(cx: &Context<'m>, node: &'m Node) -> End<'m> {
        let namespace = match &node.operator_member {
            Some(member) => member.object.namespace.as_ref().and_then(Text::known_str),
            None => node.process.and_then(|at| cx.model.namespace(at)),
        };
        End { labels: labels(cx, node), namespace }
    }

    /// Its namespace, if that certainly is not the one of `other`.
    fn namespace_apart_from(self, other: End<'_>) -> Option<&'m str> {
        self.namespace.filter(|own| other.namespace.is_some_and(|its| its != *own))
    }
}

/// Somebody who connects to a listener.
struct Caller<'m> {
    name: String,
    place: Span,
    end: End<'m>,
    /// `None` for a client.
    node: Option<NodeRef>,
    listener: Listener<'m>,
}

/// The policies that isolate the pod of a node in one direction.
struct Isolation<'m> {
    direction: Direction,
    end: End<'m>,
    /// All that may select it.
    policies: Vec<&'m NetworkPolicy>,
    /// One that certainly does.
    nearest: &'m NetworkPolicy,
}

impl<'m> Isolation<'m> {
    fn of(cx: &OneCluster<'m>, node: &'m Node, direction: Direction) -> Option<Isolation<'m>> {
        let beside = direction.policies(cx.model.resources_of(node)?);
        let end = End::of(cx, node);
        if direction.is_opened_for(cx, node) || node.stack != NetworkStack::Container {
            return None;
        }

        let may_select = |policy: &&NetworkPolicy| {
            end.namespace.is_none_or(|own| [own, ""].contains(&policy.namespace.as_str()))
                && selects(cx, policy, node) != Some(false)
        };
        let all = cx.model.resources_with_policies(node).flat_map(|resources| direction.policies(resources));
        let policies = Vec::from_iter(all.filter(may_select));

        // Without a namespace, one for all pods may be applied to another namespace.
        let is_certain = |policy: &&NetworkPolicy| {
            let is_beside = || beside.iter().any(|own| std::ptr::eq(own, *policy));
            selects(cx, policy, node).is_some()
                && (policy.namespace == end.namespace.unwrap_or("")
                    || (policy.namespace.is_empty() && !policy.selects_all_pods()))
                && (end.namespace.is_some() || !policy.selects_all_pods() || is_beside())
        };
        let nearest =
            policies.iter().copied().filter(is_certain).min_by_key(|policy| policy.selects_all_pods())?;
        Some(Isolation { direction, end, policies, nearest })
    }

    /// The finding, if it drops the connection of `caller` to `node`. `peer` is the other end.
    fn blocks(&self, peer: End<'_>, caller: &Caller<'_>, node: &Node) -> Option<Finding> {
        let port = caller.listener.port()?;
        let is_apart = peer.namespace_apart_from(self.end).is_some();
        if self.policies.iter().any(|policy| policy.allows(peer.labels, is_apart, port)) {
            return None;
        }

        let (key, what) = match self.direction {
            Direction::Ingress => ("ingress", "that"),
            Direction::Egress => ("egress", "that as egress"),
        };
        let message =
            format!("{} connects to port {port} of {node}, but no NetworkPolicy allows {what}", caller.name);
        let place = match pod_selector(self.end) {
            Some(pods) if self.nearest.selects_all_pods() && self.direction == Direction::Egress => {
                // Without the types, it would close all ports of these pods, too.
                format!("Add a policy with {pods}, `policyTypes: [Egress]` and this entry in `{key}`")
            }
            Some(pods) if self.nearest.selects_all_pods() => {
                format!("Add a policy with {pods} and this entry in `{key}`")
            }
            _ => format!("Add this entry to `{key}` of the policy"),
        };
        let entry = self.entry(peer, port);
        let finding = Finding::at(Code::KL251, self.nearest.name.slice(), message)
            .label("blocks all traffic that no policy allows")
            .related(caller.place, "connects to it")
            .related_value(caller.listener.entry, "the listener")
            .help(format!("Kubernetes drops these connections, so they time out. {place}: {entry}"));
        let finding = finding.node(node).key(key);

        let is_for_quorum =
            node.controller_listeners().is_some_and(|all| all.iter().any(|own| own.port() == Some(port)));
        Some(if is_for_quorum && caller.node.is_some() {
            finding.key("controller.listener.names").breaks(&[FoundingCheck::ControllerPort])
        } else {
            finding
        })
    }

    /// The rule that allows the connection.
    fn entry(&self, peer: End<'_>, port: u16) -> String {
        let namespace = peer.namespace_apart_from(self.end);
        let namespace =
            namespace.map(|name| selector("namespaceSelector", "kubernetes.io/metadata.name", name));
        let selectors = Vec::from_iter(namespace.into_iter().chain(pod_selector(peer))).join(", ");

        let ports = format!("ports: [{{port: {port}}}]");
        match self.direction {
            _ if selectors.is_empty() => format!("{{{ports}}}"),
            Direction::Ingress => format!("{{from: [{{{selectors}}}], {ports}}}"),
            Direction::Egress => format!("{{to: [{{{selectors}}}], {ports}}}"),
        }
    }
}

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let outgoing: HashMap<NodeRef, Isolation<'_>> = cx
        .members()
        .filter_map(|node| Some((node.node_ref, Isolation::of(cx, node, Direction::Egress)?)))
        .collect();

    for node in cx.members() {
        if let Some(incoming) = Isolation::of(cx, node, Direction::Ingress) {
            let blocked = |caller: &Caller<'_>| incoming.blocks(caller.end, caller, node);
            out.extend(nodes(cx, node).iter().filter_map(blocked).take(MOST_SHOWN));
            blocked_clients(cx, node, &incoming, out);
        }
        if outgoing.is_empty() || node.stack != NetworkStack::Container {
            continue;
        }
        let blocked =
            |caller: &Caller<'_>| outgoing.get(&caller.node?)?.blocks(End::of(cx, node), caller, node);
        out.extend(nodes(cx, node).iter().filter_map(blocked).take(MOST_SHOWN));
    }
}

/// Pods often get the address from a ConfigMap that they all share. The policy then shows which ones use it.
fn blocked_clients(cx: &OneCluster<'_>, node: &Node, incoming: &Isolation<'_>, out: &mut Sink) {
    let (mut blocked, mut in_use) = (Vec::new(), HashSet::default());
    for (caller, client) in clients(cx, node) {
        match incoming.blocks(caller.end, &caller, node) {
            Some(finding) => blocked.push((caller.place, finding.caller(client))),
            None => _ = in_use.insert(caller.place),
        }
    }
    for (address, finding) in blocked {
        out.push(if in_use.contains(&address) { finding.severity(Severity::Info) } else { finding });
    }
}

/// A policy that may close the controllers' `port` for the node, while no other one opens that.
pub(crate) fn may_block(cx: &Context<'_>, node: &Node, port: u16) -> Option<Span> {
    cx.model.resources_of(node)?;
    let namespace = End::of(cx, node).namespace;
    for direction in [Direction::Ingress, Direction::Egress] {
        if direction.is_opened_for(cx, node) || (direction == Direction::Ingress && !node.is_controller()) {
            continue;
        }

        let may_select = |policy: &&NetworkPolicy| {
            namespace.is_none_or(|own| [own, ""].contains(&policy.namespace.as_str()))
                && selects(cx, policy, node) != Some(false)
        };
        let all = cx.model.resources_with_policies(node).flat_map(|resources| direction.policies(resources));
        let policies = Vec::from_iter(all.filter(may_select));
        if let Some(first) = policies.first()
            && !policies.iter().any(|policy| policy.allows(None, false, port))
        {
            return Some(first.name.span());
        }
    }
    None
}

fn selects(cx: &Context<'_>, policy: &NetworkPolicy, node: &Node) -> Option<bool> {
    match labels(cx, node) {
        Some(all) => policy.selects(all),
        // Only some of the labels of an operator are known, which is not enough for an expression.
        None if policy.pod_selector.iter().flatten().any(|(_, wanted)| wanted.contains(' ')) => None,
        None => operator_labels::fit(policy.pod_selector.as_deref()?, &operator_labels::of(cx.model, node)),
    }
}

fn selector(kind: &str, key: &str, value: &str) -> String {
    format!("{kind}: {{matchLabels: {{{key}: \"{value}\"}}}}")
}

fn pod_selector(end: End<'_>) -> Option<String> {
    let (key, value) = end.labels?.first()?;
    Some(selector("podSelector", key, value))
}

fn labels<'m>(cx: &Context<'m>, node: &Node) -> Option<&'m Labels> {
    cx.model.pod(node).map(|pod| pod.labels.as_slice()).filter(|labels| !labels.is_empty())
}

/// The other nodes, and the other pods of this one. A pod always reaches itself.
fn nodes<'m>(cx: &OneCluster<'m>, node: &'m Node) -> Vec<Caller<'m>> {
    let has_copies = cx.model.instance_count(node).is_some_and(|copies| copies > 1);
    let others = cx.members().filter(|other| {
        if *other == node {
            has_copies
        } else {
            cx.model.is_pod(other) && (other.id().is_none() || other.id() != node.id())
        }
    });

    let mut of_quorum = None;
    if node.is_controller()
        && let Some(listeners) = node.controller_listeners()
    {
        of_quorum = listeners.first().copied();
    }
    let mut of_brokers = None;
    if node.is_broker()
        && let Some(inter) = node.inter_broker()
        && let Some(listeners) = node.broker_listeners()
    {
        of_brokers = listeners.into_iter().find(|listener| inter.name() == listener.name);
    }

    let mut seen = HashSet::default();
    let mut callers = Vec::new();
    for other in others {
        let name = if node.operator_member.is_some() || cx.model.are_siblings(other, node) {
            "each other pod"
        } else {
            cx.model.workload_name(other)
        };
        let as_broker = if other.is_broker() { of_brokers } else { None };
        for listener in of_quorum.into_iter().chain(as_broker) {
            if seen.insert((name, listener.name)) {
                callers.push(Caller {
                    name: mention(name),
                    place: other.anchor,
                    end: End::of(cx, other),
                    node: Some(other.node_ref),
                    listener,
                });
            }
        }
    }
    callers
}

/// The programs in other pods that ask the node.
fn clients<'m>(
    cx: &OneCluster<'m>,
    node: &Node,
) -> impl Iterator<Item = (Caller<'m>, finding::CallingClient)> {
    let mut callers: Vec<_> = cx
        .connections()
        .iter()
        .filter_map(|connection| {
            let (CallerLocation::Container(at), answer) =
                (connection.location, connection.answering_broker().filter(|answer| answer.node == node)?)
            else {
                return None;
            };
            let labels = Some(cx.model.pod_of(at)?.labels.as_slice()).filter(|labels| !labels.is_empty());
            let caller = Caller {
                name: caller_of(connection),
                place: connection.address.span(),
                end: End { labels, namespace: cx.model.namespace(at) },
                node: None,
                listener: answer.listener,
            };
            Some((caller, finding::CallingClient::of(connection)))
        })
        .collect();
    callers.dedup_by(|(a, _), (b, _)| a.name == b.name);
    callers.into_iter()
}
