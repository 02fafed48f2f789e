//! KL248: a container that uses host.docker.internal, which only Docker Desktop knows without further settings.

use crate::base::prelude::*;
use kraftlint_model::Platform;
use kraftlint_model::network::client_connections::CallerLocation;

const HOST: &str = "host.docker.internal";

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let clients = cx.clients();
    let clients =
        clients.flat_map(|c| c.bootstrap.iter().map(|(_, value)| (c.name.as_str(), c.process, value)));
    let voters = cx.members().filter_map(|node| {
        let (setting, _) = node.voters()?;
        Some((node.name.as_str(), node.process, &setting.value))
    });
    out.extend(cx.members().find_map(|node| in_workflow(cx, node)));
    out.extend(
        asked_by_client(cx)
            .and_then(|(value, port)| cx.members().find_map(|node| on_loopback(cx, node, value, HOST, port))),
    );
    let mut links = cx
        .links
        .listed
        .iter()
        .filter(|link| link.address.host().is_some_and(|host| is_gateway(cx, link.from, host)));
    out.extend(links.find_map(|link| {
        on_loopback(cx, link.to?, &link.address.setting.value, link.address.host()?, link.address.port()?)
    }));
    let sent = cx.connections().iter().filter_map(|connection| {
        let (CallerLocation::Container(at), answer) = (connection.location, connection.answering_broker()?)
        else {
            return None;
        };
        let (setting, advertised) = answer.node.advertised()?;
        (advertised.named(answer.listener.name)?.host.as_str() == HOST).then_some((
            connection.caller,
            Some(at),
            &setting.value,
        ))
    });
    let mut seen: Vec<ProcessRef> = Vec::new();
    for (name, at, value) in clients.chain(voters).chain(sent) {
        let Some(at) = at.filter(|at| !seen.contains(at)) else { continue };
        if let Some(finding) = judge(cx, name, at, value) {
            seen.push(at);
            out.push(finding);
        }
    }
}

/// Service containers of a workflow only run on Linux, where the steps of the job do not know the name.
fn in_workflow(cx: &OneCluster<'_>, node: &Node) -> Option<Finding> {
    let deployment = cx.model.deployment_of(node.process).filter(|p| p.is_workflow())?;
    let (_, advertised) = node.advertised()?;
    let listener = advertised.iter().find(|l| l.host.known_str() == Some(HOST))?;
    let mut added = deployment.processes.iter().flat_map(|process| &process.instance.extra_hosts);
    if added.any(|(name, _)| name.as_str() == HOST) || cx.model.is_in_doubt(node, DoubtAspect::Names, HOST) {
        return None;
    }
    let message =
        format!("{node} advertises {HOST} to the steps of this job, but that name does not exist on Linux");
    let finding = Finding::at(Code::KL248, listener.host, message)
            .label("only resolves with Docker Desktop")
            .help("The runner is a Linux machine, so clients connect once and then find no broker. Advertise localhost and the published port.")
            .severity(Severity::Warning)
            .key("advertised.listeners")
            .node(node);
    Some(finding)
}

/// The first bootstrap servers of a container that have the name, and the port there.
fn asked_by_client<'m>(cx: &OneCluster<'m>) -> Option<(&'m Text, u16)> {
    let clients = cx.clients();
    clients.filter(|c| c.process.is_some()).flat_map(|c| &c.bootstrap).find_map(|(_, value)| {
        let (_, port) = value
            .known_str()
            .filter(|servers| servers.contains(HOST))?
            .split(',')
            .find_map(|server| server.trim().split_once(HOST))?;
        Some((value, port.strip_prefix(':')?.parse::<u16>().ok()?))
    })
}

/// `host-gateway` is the address of a bridge, where a port that is only published on 127.0.0.1 does not answer.
fn on_loopback(cx: &Context<'_>, node: &Node, value: &Text, host: &str, port: u16) -> Option<Finding> {
    let process = cx.model.process(node.process?)?;
    let published = process.instance.ports.iter().filter(|p| p.publishes(port));
    let all: Vec<&PortMapping> = published.collect();
    let [entry] = all.as_slice() else { return None };
    entry.host_ip.as_deref().filter(|ip| address::is_loopback(ip))?;
    let message = format!("on Linux, containers cannot reach port {port} of {node} through {host}");
    let finding = Finding::at(Code::KL248, entry.text.slice(), message)
        .summary(format!("{node} only publishes port {port} on the loopback address"))
        .label("only published on the loopback address")
        .related_text(value, "a container connects to it here")
        .help(format!(
            "On Linux, the name resolves to the address of a Docker network, not to 127.0.0.1. \
                     Publish the port without an address: \"{port}:{}\".",
            entry.target.start
        ))
        .severity(Severity::Warning)
        .key("ports")
        .node(node);
    Some(finding)
}

fn judge(cx: &OneCluster<'_>, name: &str, at: ProcessRef, value: &Text) -> Option<Finding> {
    // `contains` is much quicker than `find`, and nearly no value has the name.
    let start = Some(value.as_str()).filter(|value| value.contains(HOST))?.find(HOST)?;
    let process = cx.model.process(at)?;
    if process.instance.extra_hosts.iter().any(|(host, _)| host.as_str() == HOST) {
        return None;
    }
    let (place, entry) = match cx.model.platform(at) {
        Platform::Kubernetes(_) => ("Kubernetes too", format!("{HOST} to the `hostAliases` of the pod")),
        platform if platform.starts_one_by_one() => {
            ("the same network", format!("--add-host {HOST}:host-gateway"))
        }
        _ => ("the same project", format!("extra_hosts: [\"{HOST}:host-gateway\"] to this service")),
    };
    let message = format!("{} connects to {HOST}, a name that does not exist on Linux", mention(name));
    let mut finding = Finding::at(Code::KL248, value.slice().range(start..start + HOST.len()), message)
        .label("only resolves with Docker Desktop")
        .help(format!("If Kafka runs in {place}, use {}. Otherwise add {entry}.", cx.wording(at).own_name))
        .key("extra_hosts");
    match cx.model.node_of(at) {
        Some(node) if node.name == name => finding.add_node(node.node_ref),
        _ => finding.program = Some(name.to_owned()),
    }
    Some(finding)
}

/// Does the container of `node` have this name for the gateway to its machine, as it needs on Linux?
fn is_gateway(cx: &Context<'_>, node: &Node, host: &str) -> bool {
    let mut added = cx.process_of(node).into_iter().flat_map(|process| &process.instance.extra_hosts);
    added
        .any(|(name, address)| name.as_str().eq_ignore_ascii_case(host) && address.as_str() == "host-gateway")
}
