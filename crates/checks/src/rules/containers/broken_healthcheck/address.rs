//! Health checks that connect to a port or an address where no listener answers, or the wrong one.

use super::checked::CheckedNode;
use crate::base::lookups::health_target::{HealthCheckTarget, asked, tool};
use crate::base::prelude::*;
use kraftlint_model::network::client_connections::{AddressTarget, AnsweringListener, WantedRole, on_port};

const ZOOKEEPER: u16 = 2181;

/// A command in the container of the node.
pub(super) fn wrong(cx: &Context<'_>, checked: &CheckedNode<'_>, command: &Command) -> Option<Finding> {
    let node = checked.node;
    if node.stack != NetworkStack::Container || !cx.model.alone_in_stack(node) || node.listeners().is_none() {
        return None;
    }
    if let Some((url, port)) = local_url(command) {
        return http(checked, url, port);
    }

    let asked = asked(command)?;
    let first = asked.first()?;
    let is_own = |asked: &HealthCheckTarget<'_>| cx.model.resolve(node, asked.host) == ResolvedHost::OwnStack;
    if !is_own(first) {
        // Another project may have a container with the name that `nc` gets.
        tool(command)?;
        return unknown_host(cx, checked, &asked).or_else(|| other_container(cx, checked, &asked));
    }

    let wrong_listener =
        controller(checked, command, first).or_else(|| sent_to_host(cx, checked, command, &asked));
    if wrong_listener.is_some() || !asked.iter().all(|one| is_own(one) && is_refused(node, one)) {
        return wrong_listener;
    }
    match on_port(node, first.port).answer() {
        Some(answer) => Some(other_address(checked, first, answer)),
        None => closed_port(checked, command, first),
    }
}

/// A connection that the platform itself makes, to the address of the node on the network.
pub(super) fn from_outside(cx: &Context<'_>, checked: &CheckedNode<'_>, port: &Text) -> Option<Finding> {
    let (node, number) = (checked.node, port.number()?);

    // Another program beside it may listen there, or an exporter of metrics in Kafka itself.
    let may_open = |variable: &Variable| {
        let is_of_java = contains_any(variable.name.as_str(), &["OPTS", "ARGS", "JMX", "JAVA"]);
        is_of_java
            && variable.value.as_ref().is_none_or(|value| value.as_str().contains(port.as_str().trim()))
    };
    if !cx.model.alone_in_stack(node) || checked.process.environment.iter().any(may_open) {
        return None;
    }

    let route = on_port(node, number);
    if let AddressTarget::NoListener(_) = route {
        let message = format!("{checked} connects to port {number}, but no listener uses this port");
        let finding = Finding::at(Code::KL609, port.slice(), message)
            .label("nothing listens here")
            .related_value(node.listeners()?.0.place(), "the configured listeners");
        return Some(finding.help(checked.consequence()).advise(checked.open_port(None)));
    }

    let listener = route.answer()?.listener;
    let (name, host) = (listener.name, listener.host().filter(|host| address::is_loopback(host))?);
    let message =
        format!("{checked} connects to port {number}, but the {name} listener is only bound to {host}");
    let finding = Finding::at(Code::KL609, port.slice(), message)
        .label("the connection comes from outside the container")
        .related_value(listener.entry, format!("bound to {host} only"))
        .help(checked.consequence())
        .advise(format!("Remove the host from `listeners`: {name}://:{number}."));
    Some(finding)
}

fn is_refused(node: &Node, asked: &HealthCheckTarget<'_>) -> bool {
    match on_port(node, asked.port) {
        AddressTarget::NoListener(_) => true,
        route => route.answer().is_some_and(|answer| !answer.accepts(asked.host)),
    }
}

fn closed_port(
    checked: &CheckedNode<'_>,
    command: &Command,
    asked: &HealthCheckTarget<'_>,
) -> Option<Finding> {
    let CheckedNode { node, process, .. } = checked;
    let port = asked.port;
    let published = process.instance.ports.iter().find(|entry| entry.publishes(port));

    // Other ports than the usual ones of Kafka may be those of another program, such as JMX.
    let is_usual = (9092..=9094).contains(&(port % 10_000)) || (port == ZOOKEEPER && node.is_kraft());
    let may_be_other = process.mentions_number(port) || !is_usual;
    if tool(command).is_none() && may_be_other && published.is_none_or(|entry| entry.target.covers(port)) {
        return None;
    }

    let why = match (port, published) {
        (ZOOKEEPER, _) => "That is ZooKeeper's port, not Kafka's.",
        (_, Some(_)) => {
            "Health checks run inside the container, where ports published on the host do not apply."
        }
        (_, None) => checked.consequence(),
    };
    let message =
        format!("{checked} connects to port {port}, but no listener in its container uses this port");
    let finding = Finding::at(Code::KL609, asked.place, message)
        .label("no listener uses this port")
        .related_value(node.listeners()?.0.place(), "the configured listeners")
        .related_if(published.map(|entry| &entry.text), format!("{port} is only the port on the host"))
        .help(why)
        .advise("Use the port of one of the listeners.");
    Some(finding)
}

fn sent_to_host(
    cx: &Context<'_>,
    checked: &CheckedNode<'_>,
    command: &Command,
    asked: &[HealthCheckTarget<'_>],
) -> Option<Finding> {
    let [asked] = asked else { return None };
    let own = only_on_host(cx, checked.node, command, asked)?;

    let message = format!(
        "{checked} connects to a listener that advertises port {}, which is only open on the host",
        own.port_text
    );
    let finding = Finding::at(Code::KL609, asked.place, message)
        .label("this listener is for clients on the host")
        .related_value(own.entry, "not reachable from inside the container")
        .help(checked.consequence_of("The tool times out"))
        .advise("Connect to the listener that other containers use.");
    Some(finding)
}

/// What the node advertises to a tool in its container, if no broker can be reached there at that address. A
/// listener for the host often advertises a port that only the host has.
pub(crate) fn only_on_host<'n>(
    cx: &Context<'_>,
    node: &'n Node,
    command: &Command,
    asked: &HealthCheckTarget<'_>,
) -> Option<Listener<'n>> {
    let goes_on = match tool(command)? {
        "kafka-topics" | "kafka-consumer-groups" => {
            command.texts().any(|word| matches!(word, "--list" | "--describe" | "--create"))
        }
        tool => tool.starts_with("kafka-console-"),
    };
    if !goes_on {
        return None;
    }

    let own = node
        .advertised_listeners()
        .into_iter()
        .find(|a| a.opened_listener.port() == Some(asked.port))?
        .listener;
    let is_dead = |advertised: Listener<'_>| {
        advertised.host().is_some_and(address::is_loopback)
            && advertised
                .port()
                .is_some_and(|port| matches!(on_port(node, port), AddressTarget::NoListener(_)))
    };
    let mut all =
        cx.model.nodes_of(node.process?.deployment).filter_map(|n| n.advertised()?.1.named(own.name));
    (is_dead(own) && all.all(is_dead)).then_some(own)
}

/// A tool for brokers that asks the controller's listener (KIP-919).
fn controller(
    checked: &CheckedNode<'_>,
    command: &Command,
    asked: &HealthCheckTarget<'_>,
) -> Option<Finding> {
    let (node, tool, port) = (checked.node, tool(command)?, asked.port);
    let AddressTarget::Controller(_) = WantedRole::Controller.on_port(node, port) else { return None };
    if !command.texts().any(|word| word.starts_with("--bootstrap-server")) {
        return None;
    }

    let advice = if node.versions.is_subset_of(VersionSet::since((3, 7, 0))) {
        let path = command.words.first()?.text.as_str().replace(tool, "kafka-metadata-quorum");
        let right = format!("{path} --bootstrap-controller {}:{port} describe --status", asked.host);
        format!("Use `{right}` instead, or connect to a client listener.").into()
    } else {
        checked.open_port(Some(port))
    };
    let message = format!("{checked} connects to the controller at port {port} as if it were a broker");
    let finding = Finding::at(Code::KL609, asked.place, message)
        .label("this is the controller listener")
        .related_if(node.settings.get("controller.listener.names"), "makes it a controller listener")
        .help(checked.consequence_of(&format!("Controllers do not support {tool}")))
        .advise(advice);
    Some(finding)
}

/// A name that no container has, often that of a former service.
fn unknown_host(
    cx: &Context<'_>,
    checked: &CheckedNode<'_>,
    asked: &[HealthCheckTarget<'_>],
) -> Option<Finding> {
    let deployment = checked.node.process?.deployment;
    let is_unknown = |asked: &HealthCheckTarget<'_>| match cx.model.resolve(checked.node, asked.host) {
        ResolvedHost::Outside(host) => {
            !host.contains(['.', ':']) && cx.model.is_undefined_host(deployment, &host)
        }
        _ => false,
    };
    if !asked.iter().all(is_unknown) {
        return None;
    }

    let HealthCheckTarget { place, host, port } = *asked.first()?;
    let message = format!("{checked} connects to {host}, but no container has that name");
    let finding = Finding::at(Code::KL609, place, message)
        .label("unknown host name")
        .help(checked.consequence())
        .advise(format!(
            "Connect to localhost:{port} instead, because the command runs inside the container."
        ));
    Some(finding)
}

/// Another node that does not open the port, or ZooKeeper.
fn other_container(
    cx: &Context<'_>,
    checked: &CheckedNode<'_>,
    asked: &[HealthCheckTarget<'_>],
) -> Option<Finding> {
    let (node, &[HealthCheckTarget { place, host, port }]) = (checked.node, asked) else { return None };
    let at = cx.model.process_with_host_name(node.process?.deployment, host)?;
    if Some(at) == node.process || !cx.model.has_own_container(at) || cx.model.shares_localhost(at) {
        return None;
    }

    let other = cx.model.process(at)?;
    let has_no_listener = match cx.model.node_of(at) {
        Some(other) => matches!(on_port(other, port), AddressTarget::NoListener(_)),
        None => ImageReference::parse(other.image.as_ref()?.as_str()).name.ends_with("zookeeper"),
    };
    if !has_no_listener {
        return None;
    }

    let first = node.broker_listeners()?.first()?.port()?;
    let own = if on_port(node, port).answer().is_some() { port } else { first };
    let message = format!("{checked} connects to {host}, which has no Kafka listener on port {port}");
    let finding = Finding::at(Code::KL609, place, message)
        .label("this is a different container")
        .related_text(&other.name, "this one")
        .help(checked.consequence())
        .advise(format!("Connect to the node itself, on port {own}."));
    Some(finding)
}

/// The URL on `localhost` that `curl` or `wget` gets, with its port.
fn local_url(command: &Command) -> Option<(&Text, u16)> {
    if !matches!(path::file_name(command.words.first()?.text.as_str()), "curl" | "wget") {
        return None;
    }
    command.words.iter().find_map(|word| {
        let url = word.text.known_str()?;
        let rest = url.strip_prefix("http://").or_else(|| url.strip_prefix("https://"))?;
        let (host, port) = rest.split('/').next()?.rsplit_once(':')?;
        address::is_loopback(host).then_some((&word.text, port.parse().ok()?))
    })
}

/// A request by HTTP, which Kafka does not understand.
pub(super) fn http(checked: &CheckedNode<'_>, place: &Text, port: u16) -> Option<Finding> {
    let answer = on_port(checked.node, port).answer()?;

    let message = format!("{checked} sends an HTTP request to port {port}, but Kafka does not speak HTTP");
    let finding = Finding::at(Code::KL609, place.slice(), message)
        .label("the port of a Kafka listener")
        .related_value(answer.listener.entry, "this one")
        .help(checked.consequence_of("Kafka closes the connection"))
        .advise(checked.open_port(Some(port)));
    Some(finding)
}

fn other_address(
    checked: &CheckedNode<'_>,
    asked: &HealthCheckTarget<'_>,
    AnsweringListener { listener, .. }: AnsweringListener<'_>,
) -> Finding {
    let (host, port, name, bound) = (asked.host, asked.port, listener.name, listener.host.as_str());
    let message =
        format!("{checked} connects to {host}:{port}, but the {name} listener is only bound to {bound}");
    Finding::at(Code::KL609, asked.place, message)
        .label("the connection is refused")
        .related_value(listener.entry, format!("bound to {bound} only"))
        .help(checked.consequence())
        .advise(format!(
            "Connect to {bound}:{port} in the check, or remove the host from `listeners` \
             ({name}://:{port}) to listen on all addresses."
        ))
}

/// By default, some images only listen on the container's own address.
pub(super) fn not_on_loopback(checked: &CheckedNode<'_>, test: &CommandWords) -> Option<Finding> {
    const LOOPBACK: [&str; 4] =
        ["localhost:9092", "127.0.0.1:9092", "/dev/tcp/localhost/9092", "/dev/tcp/127.0.0.1/9092"];

    let node = checked.node;
    let image = node.image.facts;
    let overriding = image.binds_own_address_without?;
    if node.entrypoint.as_ref().is_none_or(|entry| !entry.has_all_variables || !entry.is_unmodified)
        || overriding.iter().any(|name| node.variable(name).is_some())
    {
        return None;
    }
    let word = test.words.iter().find(|word| contains_any(word.as_str(), &LOOPBACK))?;

    let message =
        format!("{checked} connects to localhost, but Kafka only listens on the container's own address");
    let finding = Finding::at(Code::KL609, word.slice(), message)
        .label("the connection is refused")
        .help(format!("{} does not listen on localhost by default.", image.title))
        .advise(checked.open_port(None));
    Some(finding)
}
