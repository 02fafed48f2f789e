//! KL226, KL626, KL628, KL801: Kafka tools that a script runs in the container of a node: `docker exec`, `docker compose exec`, `docker compose run` and `kubectl exec`.
//!
//! Sources: `docker compose run --help`; apache/kafka `bin/kafka-run-class.sh`, which reads the same variables for tools and for the server.

use super::broken_healthcheck::address::only_on_host;
use super::broken_healthcheck::inherited::{TakenPort, taken};
use super::tool_not_in_image::{MisnamedTool, misnamed};
use crate::base::lookups::health_target::{HealthCheckTarget, asked, tool};
use crate::base::prelude::*;
use kraftlint_model::network::client_connections::{AddressTarget, on_port};

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    for script in cx.model.scripts.iter() {
        let mut calls =
            script.actions.docker_calls().filter(|(command, ..)| tool(command).is_some()).peekable();
        while let Some((command, container, call)) = calls.next() {
            // `… || docker exec …`, with another name for the tool.
            let has_fallback =
                calls.peek().is_some_and(|(next, ..)| next.is_conditional && tool(next) == tool(command));
            let may_find = has_fallback || script.actions.started_by(call).any(|part| part.mentions("PATH"));
            let Some(node) = node_of(cx, container) else { continue };
            let found = match call.docker_verb().or(is_kubectl(call).then_some("exec")) {
                Some("run") => in_new_container(node, command),
                Some("exec") => {
                    let missing = if let Some(finding) = not_found(node, command)
                        && is_kubectl(call) == cx.model.is_pod(node)
                        && !may_find
                        && !has_any_image(cx, node)
                    {
                        Some(finding)
                    } else {
                        None
                    };
                    missing
                        .or_else(|| no_listener(node, command))
                        .or_else(|| port_again(node, &script.actions, call, command))
                        .or_else(|| sent_to_host(cx, node, command))
                }
                _ => None,
            };
            out.extend(found.map(|finding| cx.about(node, finding)));
        }
    }
}

/// A tool in the start script of a node.
pub(crate) fn in_start_script(cx: &WholeRun<'_>, out: &mut Sink) {
    let mut told = HashSet::default();
    for tool in
        cx.model.tools.iter().filter(|tool| !tool.connects_to_own_node && tool.call.file_option != "-F")
    {
        let Some(node) = tool.process().and_then(|at| cx.model.node_of(at)) else { continue };
        let (place, file) = (tool.call.span, tool.call.span.file);
        let Some(script) = cx.model.scripts.get(file) else { continue };
        if !by_name::has_shell_script_name(cx.sources.name(file)) {
            continue;
        }

        // A script that calls into containers runs outside of them.
        let is_inside = || script.actions.commands.iter().all(|command| command.hosts.is_empty());
        let Some(taken) = taken(node, |name| !may_clear(cx, node, &script.actions, name)) else { continue };
        if told.contains(&file) || !is_inside() {
            continue;
        }
        let is_kafkas = |command: &&Command| command.span == place && command.mentions("kafka-");
        let Some(command) = script.actions.commands.iter().rfind(is_kafkas) else { continue };

        told.insert(file);
        let finding = inherits(node, command, place, &taken, "env");
        out.push(finding.node(node));
    }
}

/// Does the script name the variable, or does one that the node starts with unset it?
fn may_clear(cx: &Context<'_>, node: &Node, script: &Script, name: &str) -> bool {
    let names = |command: &Command| command.mentions(name);
    let Some(process) = cx.process_of(node) else { return false };
    let mut before = process.started().script.commands.iter();
    script.commands.iter().any(names) || before.any(|command| command.program() == "unset" && names(command))
}

/// A script may be for another image: `image: ${IMAGE:-apache/kafka}`, or that of a chart that was not read.
fn has_any_image(cx: &Context<'_>, node: &Node) -> bool {
    let mut charts = cx
        .model
        .unread_deployments
        .iter()
        .filter(|unread| matches!(unread.kind, kraftlint_model::UnreadKind::Chart(_)));
    if cx.model.is_pod(node) && charts.any(|chart| cx.concerns(chart.span.file, node)) {
        return true;
    }

    cx.image_of(node).is_some_and(|image| {
        let name = image.as_str().rfind('/').map_or(0, |slash| slash + 1);
        let start = image.slice().range(0..name + 1);
        // Only a quote comes before a text that is not a default.
        let is_default = matches!(start.spans().as_slice(), [only] if only.start > image.place().start + 1);
        is_default || start.range(name..name + 1).variable_references().next().is_some()
    })
}

fn is_kubectl(call: &Command) -> bool {
    call.words.first().is_some_and(|word| matches!(word.text.as_str(), "kubectl" | "oc"))
}

/// The only node near the script whose service or container has this name.
fn node_of<'m>(cx: &Context<'m>, name: &Text) -> Option<&'m Node> {
    let (file, name) = (name.file(), name.known_str()?);
    let is_it = |node: &&Node| {
        let process = cx.process_of(node);
        process.is_some_and(|s| {
            s.name.as_str() == name
                || s.instance.container_name().is_some_and(|n| n.as_str() == name)
                || cx.model.is_pod(node) && is_pod_of(name, s.name.as_str())
        })
    };
    let mut found = cx.nodes_near(file).filter(is_it);
    let node = found.next()?;
    if found.next().is_some() || node.stack != NetworkStack::Container {
        return None;
    }

    Some(node)
}

/// `kafka-0` or `statefulset/kafka`.
fn is_pod_of(pod: &str, workload: &str) -> bool {
    let numbered = pod.rsplit_once('-').filter(|(_, number)| number.parse::<u32>().is_ok());
    numbered.is_some_and(|(name, _)| name == workload)
        || pod.split_once('/').is_some_and(|(_, name)| name == workload)
}

/// The image has the tool under another name, or not in its PATH.
fn not_found(node: &Node, command: &Command) -> Option<Finding> {
    const FOLDERS: [&str; 5] = ["/bin", "/usr/bin", "/kafka/bin", "/opt/kafka/bin", "/opt/bitnami/kafka/bin"];
    let entry = node.entrypoint.as_ref().filter(|_| !node.has_extended_image())?;
    if !entry.is_unmodified
        || !entry.has_all_variables
        || node.variable("PATH").is_some()
        || command.is_conditional
    {
        return None;
    }

    let word = &command.words.first()?.text;
    let program = word
        .known_str()
        .filter(|program| !program.contains('/') || FOLDERS.contains(&path::parent(program)))?;
    let MisnamedTool { label, help, right } = misnamed(node.image.facts, tool(command)?, program)?;
    let message = format!("a script runs {program} in {node}, but that command is not found in its image");
    let finding = Finding::at(Code::KL626, word.slice(), message)
        .label(label)
        .harm(ClusterHarm::None)
        .help(format!("The command fails with `executable file not found`. {help}"))
        .fix_if(right.and_then(|right| Fix::replace(word.slice(), right)));
    Some(finding)
}

fn own<'c>(command: &'c Command) -> Option<HealthCheckTarget<'c>> {
    let mut all = asked(command)?;
    let one = all.pop()?;
    if !all.is_empty() || !address::is_loopback(one.host) {
        return None;
    }

    Some(one)
}

fn in_new_container(node: &Node, command: &Command) -> Option<Finding> {
    let asked = own(command)?;
    let message = format!(
        "the tool looks for Kafka at {}:{}, but it runs in a new container, not in the one that runs {node}",
        asked.host, asked.port
    );
    Some(
        Finding::at(Code::KL801, asked.place, message)
            .label("the new container itself")
            .help("`docker compose run` starts a second container of the service, in which no Kafka runs.")
            .advise("Use `docker compose exec`, which runs the command in the existing container."),
    )
}

fn no_listener(node: &Node, command: &Command) -> Option<Finding> {
    let asked = own(command)?;
    let AddressTarget::NoListener(_) = on_port(node, asked.port) else { return None };
    let (setting, _) = node.listeners()?;
    let message =
        format!("the tool connects to port {} in the container of {node}, where nothing listens", asked.port);
    let finding = Finding::at(Code::KL801, asked.place, message)
        .label("no listener uses this port")
        .related_value(setting.place(), "the configured listeners")
        .help("The command runs inside the container, where ports published on the host do not apply.")
        .advise("Use the port of one of the listeners.");
    Some(finding)
}

fn sent_to_host(cx: &Context<'_>, node: &Node, command: &Command) -> Option<Finding> {
    let asked = own(command)?;
    if !cx.model.alone_in_stack(node) {
        return None;
    }

    let advertised = only_on_host(cx, node, command, &asked)?;
    let message = format!(
        "a tool in {node} connects to {}:{}, but the broker advertises port {}, which is only open on the \
         host",
        asked.host, asked.port, advertised.port_text
    );
    let is_for_containers = |l: &Listener<'_>| {
        l.host().is_some_and(|host| {
            !address::is_loopback(host) && cx.model.resolve(node, host) == ResolvedHost::OwnStack
        }) && node.protocol_of(l.name) == node.protocol_of(advertised.name)
    };
    let advice = match node.advertised_listeners().into_iter().map(|a| a.listener).find(is_for_containers) {
        Some(other) => format!("Connect to {}:{} instead.", other.host, other.port_text),
        None => format!(
            "Give the broker a listener that advertises {}, and connect to that one.",
            cx.wording(node.process).own_name
        ),
    };
    let finding = Finding::at(Code::KL226, asked.place, message)
        .label("this listener is for clients on the host")
        .related_value(advertised.entry, "not reachable from inside the container")
        .help("Only the bootstrap connection works, and the tool then times out.")
        .advise(advice);
    Some(finding)
}

fn port_again(node: &Node, script: &Script, call: &Command, command: &Command) -> Option<Finding> {
    let may_clear = |name: &str| script.started_by(call).any(|part| part.mentions(name));
    let how = if is_kubectl(call) { "kubectl exec POD -- env" } else { "docker exec -e" };
    Some(inherits(
        node,
        command,
        command.words.first()?.text.span(),
        &taken(node, |name| !may_clear(name))?,
        how,
    ))
}

/// `how`: the command that clears a variable.
fn inherits(node: &Node, command: &Command, place: Span, taken: &TakenPort, how: &str) -> Finding {
    let TakenPort { name, value, what, stops } = taken;
    let mut names = command.texts().map(path::file_name);
    let tool = names.find(|name| name.starts_with("kafka-")).unwrap_or(command.program());
    let message = format!("{tool} tries to open {what}, which {node} already uses");
    Finding::new(Code::KL628, place, message)
        .label(format!("inherits {name}"))
        .related_text(value, "used by Kafka and by each tool in its container")
        .help(format!("The tool exits with {stops}. Clear the variable for it: {how} {name}= …"))
        .key(name.as_str())
}
