//! KL616: a node that needs others to become healthy, which cannot reach it or do not run before it is.
//!
//! Swarm adds the names of a task to its DNS only after the first successful health check (moby
//! `daemon/cluster/executor/container/controller.go`).

use super::broken_healthcheck::{address, deciding, tool};
use super::connect_healthcheck::rest_host;
use super::health_command::is_one_command;
use crate::diagnostic::{Code, Diagnostic};
use crate::rules::{Sink, WholeRun};
use knowledge::kafka::address::{is_loopback, is_name_of_service};
use knowledge::kafka::version::VersionSet;
use knowledge::script;
use model::{Action, Deployment, Node, Pod, Process, ProcessRef};
use reading::source::Span;
use reading::text::{Slice, Text};

pub(in crate::rules) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    let stacks = super::start_commands::stacks(cx);
    for (p, deployment) in cx.model.deployments.entries().filter(|(_, p)| !p.fragment) {
        for (s, service) in deployment.processes.iter().enumerate() {
            let Some(swarm) = swarm(deployment, service).or_else(|| stacks.get(&p).copied()) else {
                continue;
            };
            let at = ProcessRef { deployment: p, process: s };
            let found = controller(cx, at, service)
                .or_else(|| connect(service))
                .or_else(|| own_name(cx, at, service));
            out.extend(found.map(|f| f.related(swarm, "runs in Swarm")));
        }
    }
    for pod in &cx.model.pods {
        out.extend(
            in_kubernetes(cx, pod)
                .or_else(|| through_service(cx, pod))
                .or_else(|| asks_own_service(cx, pod))
                .into_iter()
                .chain(one_by_one(cx, pod)),
        );
    }
}

/// A headless Service only has the names of pods that are ready, and a node is not ready before it has reached the voters.
fn in_kubernetes(cx: &WholeRun<'_>, pod: &Pod) -> Option<Diagnostic> {
    let (node, readiness) = (cx.model.node(pod.node)?, pod.readiness?);
    let (_, voters) = node.voters().filter(|_| node.is_controller())?;
    let hidden = |host: &str| {
        let headless = pod.hiding.iter().filter(|service| service.is_headless);
        headless.map(|service| &service.name).find(|name| host.split('.').any(|part| part == name.as_str()))
    };
    let (voter, service) = voters.iter().find_map(|v| Some((v, hidden(v.host()?)?)))?;
    let host = voter.host()?;
    // The hosts file of a pod has its own full name. And the controller's port is open before there is a leader.
    let is_own = pod
        .set
        .as_ref()
        .is_some_and(|set| host.starts_with(&format!("{}-0.{}.", set.name.as_str(), set.service.as_str())));
    let is_alone = is_own && host.contains(".svc.") && voters.iter().count() == 1;
    let asks_controller = pod
        .knocks()
        .any(|port| readiness.contains(port.place()) && port.as_str() == voter.address.port.as_str());
    if is_alone || asks_controller {
        return None;
    }
    let message = format!(
        "{} needs the name {host} to become ready, but the Service hides it until then",
        node.title()
    );
    let mut finding = finding(voter.address.host, message)
        .related(readiness, "the readiness probe")
        .related(service.span(), "a headless Service, which only publishes pods that are ready")
        .help(
            "The node cannot find the controllers, so the probe never succeeds. Set `publishNotReadyAddresses: true` in the Service. A \
             single node can also use localhost in controller.quorum.voters.",
        );
    cx.about(node, &mut finding);
    Some(finding)
}

/// Any other Service refuses connections until a pod is ready, and a broker is not ready before it has reached its controller.
fn through_service(cx: &WholeRun<'_>, pod: &Pod) -> Option<Diagnostic> {
    let (node, readiness) = (cx.model.node(pod.node)?, pod.readiness?);
    let (_, voters) = node.voters().filter(|_| node.is_controller())?;
    let voter = voters.iter().next().filter(|_| voters.len() == 1)?;
    let host = voter.host()?;
    let service = pod.hiding.iter().find(|s| !s.is_headless && is_name_of_service(host, s.name.as_str()))?;
    let listeners = node.broker_listeners().filter(|all| !all.is_empty())?;
    let knocks = node.versions.within(VersionSet::since((3, 6, 0)))
        && pod.knocks().any(|port| {
            readiness.contains(port.place())
                && listeners.iter().any(|l| l.port_text.as_str() == port.as_str())
        });
    if knows_itself(cx, node, host) || !knocks && !cx.sources.text(readiness).contains("--bootstrap-server") {
        return None;
    }
    let message = format!(
        "{} needs the Service {} to become ready, but that leads to no pod until then",
        node.title(),
        service.name.as_str()
    );
    let mut finding = finding(voter.address.host, message)
        .label("refuses connections")
        .related(readiness, "the readiness probe")
        .related_text(&service.name, "only leads to pods that are ready")
        .help("The broker cannot reach its own controller, so the probe never succeeds. Use localhost in controller.quorum.voters.");
    cx.about(node, &mut finding);
    Some(finding)
}

/// A tool in the readiness probe that asks the Service of its own pods, or is sent there.
fn asks_own_service(cx: &WholeRun<'_>, pod: &Pod) -> Option<Diagnostic> {
    let (node, readiness) = (cx.model.node(pod.node)?, pod.readiness?);
    let words = pod.probes.iter().find_map(|probe| match &probe.action {
        Action::Run(words) if readiness.contains(words.span) => Some(words),
        _ => None,
    })?;
    let script = script::parse_argv(&words.words);
    let command = deciding(words, &script)?;
    let [asked] = address::asked(command)?.try_into().ok()?;
    let goes_on = tool(command) == Some("kafka-topics") && is_loopback(asked.host) && !pod.may_change(node);
    let sent = node
        .advertised_listeners()
        .into_iter()
        .find(|a| goes_on && a.opened.port() == Some(asked.port))
        .map(|a| a.listener);
    let host = sent.map_or(Some(asked.host), |listener| listener.host())?;
    let service = pod.hiding.iter().find(|s| !s.is_headless && is_name_of_service(host, s.name.as_str()))?;
    if knows_itself(cx, node, host) {
        return None;
    }
    let message = format!(
        "the readiness probe of {} needs the Service {}, but that leads to no pod until the probe succeeds",
        node.title(),
        service.name.as_str()
    );
    let mut finding = finding(asked.place, message)
        .label(if sent.is_some() {
            "the tool is sent to the Service from here"
        } else {
            "refuses connections"
        })
        .related_text(&service.name, "only leads to pods that are ready")
        .help(format!(
            "The pod never becomes ready. Replace `exec` by `tcpSocket` with port {}.",
            asked.port
        ));
    if let Some(listener) = sent {
        finding = finding.related_value(listener.entry, "the advertised address");
    }
    cx.about(node, &mut finding);
    Some(finding)
}

/// A pod with this host name finds itself without the Service.
fn knows_itself(cx: &WholeRun<'_>, node: &Node, host: &str) -> bool {
    cx.model.pod(node).is_some_and(|pod| pod.is_called(host)) || cx.is_mentioned_near(node, &["hostAliases"])
}

/// Newer brokers open their port once they have reached an elected controller. Until then, a StatefulSet starts no further pods.
fn one_by_one(cx: &WholeRun<'_>, pod: &Pod) -> Option<Diagnostic> {
    let (node, port) = (cx.model.node(pod.node)?, pod.awaited_port.as_ref()?);
    let count = pod.count.as_ref()?;
    let is_several = count.as_str().trim().parse::<usize>().is_ok_and(|count| count > 1);
    let (_, voters) = node.voters().filter(|_| is_several && node.is_controller())?;
    let asked: u16 = port.as_str().trim().parse().ok()?;
    let is_of_broker = node.broker_listeners()?.iter().any(|listener| listener.port() == Some(asked));
    if voters.len() < 2 || !is_of_broker || !node.versions.within(VersionSet::since((3, 6, 0))) {
        return None;
    }
    let message = format!(
        "the first pod of {} waits for the other controllers, but they only start once it is ready",
        node.title()
    );
    let mut finding = Diagnostic::at(Code::KL616, port.slice(), message)
        .label("closed until a controller is elected")
        .related_text(count, "pods that start one after another")
        .help("Only one pod is ever started. Set `podManagementPolicy: Parallel` in the StatefulSet, and create it anew, because this cannot be changed later.")
        .key("readinessProbe");
    cx.about(node, &mut finding);
    Some(finding)
}

/// A sign that the service is deployed with `docker stack deploy`.
fn swarm(deployment: &Deployment, service: &Process) -> Option<Span> {
    let is_on = |name: &Text| service.instance.networks.iter().any(|n| n == name.as_str());
    let overlay = deployment.networks.iter().find(|n| n.is_overlay && is_on(&n.name));
    service.workload().swarm.or(overlay.map(|n| n.name.span()))
}

/// Does `host` only exist in Swarm's DNS? A container always knows its own host name.
fn is_hidden(service: &Process, host: &str) -> bool {
    service.name.as_str() == host
        && service.instance.hostname().is_none_or(|h| h.known().is_some_and(|h| h != host))
}

/// A controller with a health check, whose voters are found by the name of the service.
fn controller(cx: &WholeRun<'_>, at: ProcessRef, service: &Process) -> Option<Diagnostic> {
    let test = service.health_test.as_ref()?;
    let node = cx.model.node_of(at).filter(|n| n.is_controller())?;
    let (_, voters) = node.voters()?;
    let voter = voters.iter().find(|v| v.host().is_some_and(|h| is_hidden(service, h)))?;
    let host = voter.host()?;
    let message = format!(
        "{} needs the name {host} to start, but Swarm hides it until the service is healthy",
        node.title()
    );
    let mut finding = finding(voter.address.host, message).related(test.span, "the health check").help(
        "The controller stops with `UnknownHostException`, and Swarm starts it again and again. Remove the health check, or set `hostname` \
         to the same name if there is only one voter.",
    );
    cx.about(node, &mut finding);
    Some(finding)
}

/// A health check of a node or a known program that asks the name of its own service.
fn own_name(cx: &WholeRun<'_>, at: ProcessRef, service: &Process) -> Option<Diagnostic> {
    let name = service.name.as_str();
    let is_ours = cx.model.node_of(at).is_some() || cx.model.neighbour_of(at).is_some();
    let test = service
        .health_test
        .as_ref()
        .filter(|test| is_ours && is_hidden(service, name) && is_one_command(test))?;
    let place = test.words.iter().find_map(|word| {
        let starts =
            word.as_str().match_indices(&format!("{name}:")).map(|(start, _)| start).collect::<Vec<_>>();
        let is_host = |start: &usize| {
            word.as_str()
                .get(..*start)
                .is_some_and(|before| before.is_empty() || before.ends_with([' ', '=', '/']))
        };
        starts.into_iter().find(is_host).map(|start| word.slice().range(start..start + name.len()))
    })?;
    let message = format!(
        "the health check of {name} asks the name of its service, but Swarm hides that until the service is healthy"
    );
    Some(finding(place, message).help(format!(
        "The check never succeeds, so Swarm stops the task and starts another one. Add hostname: {name}, which the container always knows."
    )))
}

/// The health check of Confluent's Connect images asks the advertised host name.
fn connect(service: &Process) -> Option<Diagnostic> {
    let host = rest_host(service)?;
    if !is_hidden(service, host.known()?) {
        return None;
    }
    let message = format!(
        "the health check of {0} asks CONNECT_REST_ADVERTISED_HOST_NAME, but Swarm hides the name {0} until the service is healthy",
        service.name.as_str()
    );
    Some(finding(host.slice(), message).help(format!(
        "The image has this health check itself. It never succeeds, so Swarm stops the task and starts another one. Add hostname: {}, which \
         the container always knows.",
        host.as_str()
    )))
}

fn finding(place: Slice<'_>, message: String) -> Diagnostic {
    Diagnostic::at(Code::KL616, place, message).label("not in the DNS yet").key("healthcheck")
}
