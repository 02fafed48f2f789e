//! KL801, KL802: bootstrap servers that lead to no broker, or to a controller.

pub(crate) mod port_not_published;
pub(crate) mod waits_for_nobody;

use crate::base::platform::kubernetes::service_names::other_namespace;
use crate::base::prelude::*;
use kraftlint_knowledge::neighbour::variables::may_hold_servers;
use kraftlint_model::Networking;
use kraftlint_model::network::client_connections::{
    AddressTarget, AdvertisedTarget, AnsweringListener, CallerLocation,
};

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    for connection in cx.connections() {
        if let AddressTarget::Controller(answer) = connection.target
            && !may_answer(connection, answer.node)
        {
            out.push(to_controller(connection, answer));
        }
    }
    // One good server in a list is enough, and so is one good attempt of a tool.
    let mut lists: Vec<Vec<&ClientConnection<'_>>> = Vec::new();
    let mut known: HashMap<(Option<*const Client>, &str, &str), usize> = HashMap::default();
    for connection in cx.connections() {
        let task = match connection.call() {
            Some(call) if connection.client.is_none() => call.other_arguments.as_str(),
            _ => connection.key,
        };
        let at = *known
            .entry((connection.client.map(std::ptr::from_ref), connection.caller, task))
            .or_insert(lists.len());
        match lists.get_mut(at) {
            Some(list) => list.push(connection),
            None => lists.push(vec![connection]),
        }
    }

    // A script often has the same address in each command.
    let mut told = HashMap::default();
    for list in lists {
        let Some(finding) = to_nobody(cx, &list) else { continue };
        let is_tool = list.iter().all(|connection| connection.client.is_none());
        let addresses = distinct(list.iter().map(|one| (one.caller, one.address.as_str())));
        let earlier = if is_tool {
            let index = *told.entry(addresses).or_insert(out.len());
            out.get_mut(index)
        } else {
            None
        };
        match earlier {
            Some(first) if first.labels().count() < 8 => {
                *first = first.clone().related(finding.primary.span, "and here")
            }
            Some(_) => {}
            None => out.push(finding),
        }
    }
}

/// The same for known programs in containers that belong to no cluster here, because Kafka runs outside of containers or elsewhere.
pub(crate) fn alone(cx: &OneCluster<'_>, out: &mut Sink) {
    if !cx.cluster.nodes.is_empty() {
        return;
    }
    let started = cx.model.neighbours.iter().filter(|n| n.is_started_by_image);
    let known: HashSet<ProcessRef> = started.filter_map(|n| n.process).collect();
    let is_known = |at: ProcessRef| {
        // `docker run` has all options of its container. The variables of a Dockerfile are only defaults.
        let is_run = cx.model.process(at).is_some_and(|process| process.build.is_none());
        let is_whole = cx
            .model
            .deployment_of(at)
            .is_some_and(|p| !p.is_fragment || p.platform.starts_one_by_one() && is_run);
        is_whole && known.contains(&at)
    };
    let connections = cx.connections().iter();
    let asked = connections.filter(|c| matches!(c.location, CallerLocation::Container(at) if is_known(at)));
    out.extend(asked.filter_map(|c| itself(cx, c)));
}

/// Up to 7.6, the controllers of Confluent Server answer this tool. Apache's has a name with `.sh`.
fn may_answer(connection: &ClientConnection<'_>, controller: &Node) -> bool {
    connection.call().is_some_and(|call| call.tool == "kafka-metadata-quorum")
        && controller.versions.intersects(VersionSet::before((3, 7, 0)))
}

fn to_controller(connection: &ClientConnection<'_>, answer: AnsweringListener<'_>) -> Finding {
    let node = answer.node;
    let message =
        format!("{} connects to the controller listener of {}", caller_of(connection), node.title());
    let mut finding = Finding::at(Code::KL802, connection.address, message)
        .label("for the controller quorum, not for clients")
        .help(
            "Producers and consumers fail immediately (UnsupportedVersionException), and older admin \
             clients time out.",
        )
        .advise("Use the address of a broker's listener instead.")
        .key(connection.key)
        .node(node);
    for listener in node.controller_listeners().unwrap_or_default() {
        finding = finding.related_value(listener.entry, "the controller listener");
    }
    for listener in node.broker_listeners().unwrap_or_default().iter().take(1) {
        finding = finding.related_value(listener.entry, "the listener for clients");
    }
    finding
}

/// `list`: the servers in one setting.
fn to_nobody(cx: &OneCluster<'_>, list: &[&ClientConnection<'_>]) -> Option<Finding> {
    let is_wrong = |c: &&ClientConnection<'_>| {
        matches!(
            c.target,
            AddressTarget::NoListener(_) | AddressTarget::OutOfReach(_) | AddressTarget::Nobody
        )
    };
    if !list.iter().all(is_wrong) {
        return None;
    }

    let first = list.first()?;
    let (name, asked) = (caller_of(first), first.address.as_str());
    if let Some(finding) = itself(cx, first) {
        return Some(finding);
    }
    if let AddressTarget::OutOfReach(node) = first.target {
        return Some(name_of_other_project(cx, first, node).unwrap_or_else(|| out_of_reach(cx, first, node)));
    }
    // A Service in another folder may lead anywhere.
    let host = address::host_of(asked);
    let is_in_pod = |at| cx.model.deployments.get(at).is_some_and(|deployment| deployment.is_kubernetes());
    // `kubectl apply -n` gives a namespace to manifests that name none.
    let may_be_there = |node: &Node| {
        let deployment = cx.model.deployment_of(node.process);
        deployment.is_some_and(|deployment| deployment.is_kubernetes() && deployment.namespace.is_none())
            && host.split_once('.').is_some_and(|(name, rest)| {
                cx.model.has_service(name)
                    && !matches!(rest.split('.').next(), Some("default" | "svc" | "cluster"))
            })
    };
    // A name in the wrong namespace has its own finding, with better advice.
    let is_misplaced = || {
        let host = address::parse_host_port(first.address).map(|asked| asked.host);
        host.is_some_and(|host| {
            cx.members()
                .any(|node| node.has_unchanged_settings() && other_namespace(cx, node, host).is_some())
        })
    };
    let may_exist = |at| {
        let mut aliases = cx.model.process(at).into_iter().flat_map(|process| &process.instance.extra_hosts);
        aliases.any(|(alias, _)| alias.as_str() == host)
            || cx.model.services_named(host).iter().any(|service| service.is_external)
            || cx.model.is_in_doubt(at, DoubtAspect::Names, host)
            || cx.members().any(|node| may_be_there(node) || cx.model.is_in_doubt(node, DoubtAspect::Names, host))
            // An operator may run a cluster of the same name in another namespace.
            || host.contains('.') && cx.members().any(|node| node.operator_member.is_some())
    };
    if matches!((first.target, first.location), (AddressTarget::Nobody, CallerLocation::Container(at)) if is_in_pod(at.deployment) && (may_exist(at) || is_misplaced()))
    {
        return None;
    }
    if matches!(first.target, AddressTarget::Nobody)
        && let Some(other) = cx.model.nodes_claiming(host).first().and_then(|at| cx.model.node(*at))
        && let Some(finding) = name_of_other_project(cx, first, other)
    {
        return Some(finding);
    }
    let port = asked.rsplit_once(':').map_or("", |(_, port)| port);
    let listens_there = |node: &Node| {
        node.listeners().is_some_and(|(_, all)| all.iter().any(|one| one.port_text.as_str() == port))
    };
    let message = match first.target {
        AddressTarget::NoListener(node) if !listens_there(node) => {
            format!("{name} connects to port {port} of {}, which has no listener on that port", node.title())
        }

        _ => format!("{name} connects to `{asked}`, but no broker in these files listens there"),
    };
    let finding = Finding::at(Code::KL801, first.address, message).key(first.key);

    let mut finding = finding
        .label("no broker at this address")
        .help("The client keeps retrying, but never connects.")
        .advise("Use an address that a broker advertises, unless the client is meant for another cluster.");
    for node in cx.members().filter(|n| n.is_broker()).take(4) {
        let setting = node.settings.get("advertised.listeners").or_else(|| node.settings.get("listeners"));
        if let Some(s) = setting {
            finding =
                finding.related_value(s.value.slice().trim(), format!("the listeners of {}", node.title()));
        }
    }
    Some(finding)
}

/// The name of a broker in another Compose project, although the program's own project has one. It was copied from there.
fn name_of_other_project(
    cx: &OneCluster<'_>,
    connection: &ClientConnection<'_>,
    other: &Node,
) -> Option<Finding> {
    let CallerLocation::Container(at) = connection.location else { return None };
    let is_pod = |at: ProcessRef| cx.model.platform(at).has_flat_network();
    if other.process?.deployment == at.deployment || is_pod(other.process?) || is_pod(at) {
        return None;
    }

    let host = address::host_of(connection.address.as_str());
    // A program for several clusters, or a project with a shared network, may well mean the other broker.
    let is_closed = cx.model.deployment_of(at)?.networks.iter().all(|network| network.fixed_name.is_none());
    let has_one = connection.client.is_none_or(|client| client.bootstrap.len() == 1);
    if !is_closed || !has_one || cx.model.process_with_host_name(at.deployment, host).is_some() {
        return None;
    }

    let (entry, address) = for_container(cx, connection, at, cx.model.nodes_of(at.deployment))?;
    let message = format!(
        "{} connects to the host `{host}`, but no service of its project has this name",
        caller_of(connection)
    );
    let finding = Finding::at(Code::KL801, connection.address, message)
        .key(connection.key)
        .label("a service of another Compose project")
        .related_value(entry, "the listener in this project")
        .help(format!(
            "The client cannot resolve the name. To connect to this project's broker, use {address}."
        ))
        .replacing(connection.address, &address);
    Some(finding)
}

/// A name of the node that the program does not know where it runs.
fn out_of_reach(cx: &OneCluster<'_>, connection: &ClientConnection<'_>, node: &Node) -> Finding {
    const APART: &str = "they share no network";
    const IN_PROJECT: &str = "Add a common network to both services under `networks`. Containers can only resolve each other's \
         names on a shared network.";
    const OTHER_PROJECT: &str = "Declare the broker's network in this project with `external: true`, and add it to the service's \
         `networks`. Each Compose project has its own network, so names from other projects do not \
         resolve.";
    const BY_DOCKER: &str = "Add `--network` with the broker's network (PROJECT_default for a Compose project). Otherwise \
         `docker run` uses Docker's default network, where container names do not resolve.";
    const OWN_MODE: &str = "Remove `network_mode` from the broker. It takes the broker off the Compose networks, and service \
         names only resolve there.";
    const ON_HOST: &str = "Service names only resolve on Compose networks. Remove `network_mode: host`, or connect to a \
         listener that is published and advertises localhost.";
    const IN_SCRIPT: &str = "Service names only resolve inside containers. Run the tool with `docker compose exec`, or connect \
         to a listener that is published and advertises localhost.";

    // The node's `network_mode`, if it is `bridge` or `none`.
    let mode = if node.stack == NetworkStack::Container
        && connection.location != CallerLocation::Host
        && let Some(at) = node.process
        && let Some(process) = cx.model.process(at)
        && let Networking::Bridge(mode) | Networking::Isolated(mode) = process.networking()
    {
        Some(mode)
    } else {
        None
    };
    let (why, help) = match connection.location {
        CallerLocation::Container(_) if mode.is_some() => (APART, OWN_MODE.to_owned()),
        CallerLocation::Container(at) => match cx.model.missing_namespace(at, node, "") {
            Some(space) => (
                "they are in different namespaces",
                format!(
                    "A short Service name only resolves within its own namespace. Append .{space} to the \
                     host name."
                ),
            ),
            None if node.process.is_some_and(|own| own.deployment == at.deployment) => {
                (APART, IN_PROJECT.to_owned())
            }
            None if cx.model.platform(at).starts_one_by_one() => (APART, BY_DOCKER.to_owned()),
            None => (APART, OTHER_PROJECT.to_owned()),
        },
        _ if connection.tool.is_some_and(|tool| tool.process().is_none()) => {
            ("it runs on the host", IN_SCRIPT.to_owned())
        }
        _ => ("it uses the host network", ON_HOST.to_owned()),
    };
    let message =
        format!("{} cannot resolve the host name of {}, because {why}", caller_of(connection), node.title());
    let finding = Finding::at(Code::KL801, connection.address, message)
        .key(connection.key)
        .label("does not resolve for this client")
        .help(help);
    match mode {
        Some(mode) => finding.related_text(mode, "takes the node off the project's network"),
        None => finding.related(node.anchor, "the node that it should reach"),
    }
}

/// A program that looks for a broker on `localhost`, which is its own container.
fn itself(cx: &OneCluster<'_>, connection: &ClientConnection<'_>) -> Option<Finding> {
    let CallerLocation::Container(at) = connection.location else { return None };
    let asked = connection.address.as_str();
    if !matches!(connection.target, AddressTarget::Nobody) || !address::is_loopback(address::host_of(asked)) {
        return None;
    }
    let message =
        format!("{} looks for Kafka at `{asked}`, which points to its own container", caller_of(connection));
    let (label, verb) = match connection.client.is_some_and(|client| client.uses_default_bootstrap) {
        true => (
            "no bootstrap server is set for Spring, so it uses its default",
            format!("Set {} to", connection.key),
        ),
        false => ("points to the container itself", "Use".to_owned()),
    };
    let mut finding = Finding::at(Code::KL801, connection.address, message).key(connection.key).label(label);
    let variables = cx.model.process(at).into_iter().flat_map(|process| &process.environment);
    let mut unread = variables.filter(|v| {
        connection.client.is_some_and(|c| c.uses_default_bootstrap) && may_hold_servers(v.name.as_str())
    });
    if let Some(variable) = unread.next() {
        finding = finding.related_text(&variable.name, "Spring only reads SPRING_KAFKA_BOOTSTRAP_SERVERS");
    }
    // A listener that this container can use, and the address of its broker: first of the one that has this port on the host.
    let port = asked.rsplit_once(':').and_then(|(_, port)| port.parse().ok());
    let is_meant = |node: &&Node| port.is_some_and(|port| cx.model.is_reachable_on_host_port(node, port));
    let meant = cx.model.nodes_of(at.deployment).chain(cx.members()).filter(is_meant);
    let advice = match for_container(cx, connection, at, meant.chain(cx.members())) {
        Some((entry, address)) => {
            finding = finding.related_value(entry, "the listener for other containers");
            format!("{verb} the broker's container address, {address}.")
        }
        None if cx.cluster.nodes.is_empty() => format!(
            "Use an address that the broker advertises, or set {} if Kafka runs on the host.",
            cx.wording(at).host_network
        ),
        None => format!(
            "Give the broker a listener that advertises {}, and use that address.",
            cx.wording(cx.members().find_map(|node| node.process)).own_name
        ),
    };
    Some(
        finding
            .help("In a container, `localhost` is the container itself, so the client never reaches Kafka.")
            .advise(advice),
    )
}

/// The first listener of these brokers that the container `at` can use, and its address.
fn for_container<'m>(
    cx: &OneCluster<'m>,
    connection: &ClientConnection<'_>,
    at: ProcessRef,
    nodes: impl Iterator<Item = &'m Node>,
) -> Option<(Slice<'m>, String)> {
    nodes.filter(|node| node.serves_clients()).find_map(|node| {
        node.advertised_listeners().into_iter().find_map(|advertised| {
            let listener = advertised.listener;
            let (host, port) = (listener.host()?, listener.port()?);
            let is_there =
                connection.advertised_target(cx.model, node, &listener) == AdvertisedTarget::BrokerOrUnknown;
            let is_reached = cx.model.resolve_from(Some(at), host) == ResolvedHost::Node(node);
            (is_there && is_reached).then(|| (listener.entry, format!("{host}:{port}")))
        })
    })
}
