//! KL150: a command with `--bootstrap-controller` and the address of a broker. KL802: the other way round.
//!
//! Source: the tools of apache/kafka that have both options, such as `MetadataQuorumCommand`.

use crate::base::lookups::health_target::{HealthCheckTarget, asked};
use crate::base::prelude::*;
use kraftlint_model::network::client_connections::{AddressTarget, on_port};

const OPTION: &str = "--bootstrap-controller";

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    let calls = cx.model.tools.iter().map(|tool| tool.call.span);
    let on_hosts: HashSet<Span> =
        calls.filter(|call| cx.sources.template_of(call.file) != call.file).collect();

    for script in cx.model.scripts.iter() {
        for command in script.actions.commands.iter().filter(|command| !command.only_starts_commands) {
            let has = |option: &str| command.words.iter().any(|w| w.text.as_str().starts_with(option));
            let servers = asked(command).unwrap_or_default();
            if has(OPTION) {
                let is_known = |server: &&HealthCheckTarget<'_>| {
                    command.hosts.is_empty() || !address::is_loopback(server.host)
                };
                out.extend(servers.iter().filter(is_known).find_map(|server| judge(cx, server)));
            }
            // Commands for topics or on a known host are among the connections, which have their own check.
            else if has("--bootstrap-server")
                && !has("--create")
                && !has("--alter")
                && !on_hosts.contains(&command.span)
            {
                out.extend(servers.iter().find_map(|server| at_voter(cx, server)));
            }
        }
    }
}

/// `--bootstrap-server` with the address of a voter.
fn at_voter(cx: &Context<'_>, asked: &HealthCheckTarget<'_>) -> Option<Finding> {
    let nodes = || cx.model.nodes.iter();
    // Another cluster may have the same name, and this port for clients.
    if address::is_loopback(asked.host)
        || nodes().any(|node| listener_for_clients(node, asked.port).is_some())
    {
        return None;
    }
    let mut voters = nodes().filter_map(Node::voters).flat_map(|(_, voters)| voters.iter());
    let voter = voters.find(|voter| voter.host() == Some(asked.host) && voter.port() == Some(asked.port))?;
    let message = format!("--bootstrap-server needs a broker, but {} is a controller", asked.place);
    let finding = Finding::at(Code::KL802, asked.place, message)
        .label("this is a controller")
        .related_value(voter.entry, "the same address as a voter")
        .severity(Severity::Warning)
        .help("The tool fails, because a controller does not accept client requests.")
        .advise("Use the address of a broker.")
        .key("--bootstrap-server");
    Some(finding)
}

fn judge(cx: &Context<'_>, asked: &HealthCheckTarget<'_>) -> Option<Finding> {
    let (host, port) = (asked.host.to_lowercase(), asked.port);
    let named = |node: &&Node| cx.process_of(node).is_some_and(|s| s.name.as_str() == host);
    let mut nodes: Vec<&Node> = cx.model.nodes.iter().filter(named).collect();
    if nodes.is_empty() {
        nodes.extend(cx.model.nodes_claiming(&host).iter().filter_map(|at| cx.model.node(*at)));
    }

    // On this machine, any of the nodes here may answer.
    if address::is_loopback(&host) {
        nodes = cx.nodes_near(asked.place.span().file).collect();
        // A published port may lead to another one, and the script may be for the machine of a controller that is not here.
        if nodes.iter().any(|node| node.process.is_some() || !node.is_controller()) {
            return None;
        }
    }

    // Projects may have services of the same name.
    let for_clients = nodes.iter().map(|node| listener_for_clients(node, port));
    let listeners: Option<Vec<_>> = for_clients.collect();
    let (node, listener) = nodes.iter().zip(listeners?).next()?;
    let right = node.controller_listeners().unwrap_or_default().first().and_then(|l| l.port());
    let advice = match right {
        Some(right) => format!("Use {host}:{right}, or switch to --bootstrap-server."),
        None => "Use the address of a controller, or use --bootstrap-server.".to_owned(),
    };
    Some(finding(node, asked.place, listener.entry, port, &advice))
}

fn listener_for_clients(node: &Node, port: u16) -> Option<Listener<'_>> {
    let AddressTarget::Broker(answer) = on_port(node, port) else { return None };
    Some(answer.listener)
}

fn finding(node: &Node, asked: Slice<'_>, listener: Slice<'_>, port: u16, advice: &str) -> Finding {
    let message =
        format!("{OPTION} needs a controller, but port {port} of {} is a client listener", node.title());
    Finding::at(Code::KL150, asked, message)
        .label("this is a broker")
        .related_value(listener, "the client listener")
        .help(format!("The tool fails, because a broker does not accept controller requests. {advice}"))
        .key(OPTION)
        .node(node)
}
