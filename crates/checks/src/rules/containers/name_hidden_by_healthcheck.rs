//! KL616: a node that needs others to become healthy, which cannot reach it or do not run before it is.
//!
//! Swarm adds the names of a task to its DNS only after the first successful health check (moby
//! `daemon/cluster/executor/container/controller.go`).

use super::broken_healthcheck::connect::rest_host;
use crate::base::faults::hidden_name::finding;
use crate::base::lookups::health_command::is_one_command;
use crate::base::prelude::*;

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    for (p, deployment) in cx.model.deployments.entries().filter(|(_, p)| !p.is_fragment) {
        for (s, service) in deployment.processes.iter().enumerate() {
            let at = ProcessRef { deployment: p, process: s };
            let Some(swarm) = sign_of_swarm(cx, at, service) else { continue };
            let found = controller(cx, at, service)
                .or_else(|| connect(service))
                .or_else(|| own_name(cx, at, service));
            out.extend(found.map(|f| f.related(swarm, "runs in Swarm")));
        }
    }
}

/// A sign that the service is deployed with `docker stack deploy`, whether or not Compose starts it too.
fn sign_of_swarm(cx: &WholeRun<'_>, at: ProcessRef, service: &Process) -> Option<Span> {
    let is_on = |name: &Text| service.instance.networks.iter().any(|n| n == name.as_str());
    let overlay = cx.model.deployment_of(at)?.networks.iter().find(|n| n.is_overlay && is_on(&n.name));
    let command = cx.model.stack_deploy(at.deployment).map(|command| command.span);
    cx.model.swarm_evidence(at).or(overlay.map(|n| n.name.span())).or(command)
}

/// Does `host` only exist in Swarm's DNS? A container always knows its own host name.
fn is_hidden(service: &Process, host: &str) -> bool {
    service.name.as_str() == host
        && service.instance.hostname().is_none_or(|h| h.known_str().is_some_and(|h| h != host))
}

/// A controller with a health check, whose voters are found by the name of the service.
fn controller(cx: &WholeRun<'_>, at: ProcessRef, service: &Process) -> Option<Finding> {
    let test = service.health_words()?;
    let node = cx.model.node_of(at).filter(|n| n.is_controller())?;
    let (_, voters) = node.voters()?;
    let voter = voters.iter().find(|v| v.host().is_some_and(|h| is_hidden(service, h)))?;
    let host = voter.host()?;
    let message = format!(
        "{} needs the name {host} to start, but Swarm hides it until the service is healthy",
        node.title()
    );
    let finding = finding(voter.address.host, message).related(test.span, "the health check").help(
        "The controller exits with `UnknownHostException`, and Swarm keeps restarting it. Remove the \
         health check, or set `hostname` to the same name if there is only one voter.",
    );
    Some(cx.about(node, finding))
}

/// A health check of a node or a known program that asks the name of its own service.
fn own_name(cx: &WholeRun<'_>, at: ProcessRef, service: &Process) -> Option<Finding> {
    let name = service.name.as_str();
    let is_ours = cx.model.node_of(at).is_some() || cx.model.neighbour_of(at).is_some();
    let test =
        service.health_words().filter(|test| is_ours && is_hidden(service, name) && is_one_command(test))?;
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
        "the health check of {name} connects to the name of its service, but Swarm hides that until the service is healthy"
    );
    Some(finding(place, message).help(format!(
        "The check never succeeds, so Swarm stops the task and starts another one. Add hostname: {name}, \
         which the container can always resolve."
    )))
}

/// The health check of Confluent's Connect images asks the advertised host name.
fn connect(service: &Process) -> Option<Finding> {
    let host = rest_host(service)?;
    if !is_hidden(service, host.known_str()?) {
        return None;
    }
    let message = format!(
        "the health check of {0} connects to CONNECT_REST_ADVERTISED_HOST_NAME, but Swarm hides the name {0} until the service is healthy",
        service.name.as_str()
    );
    Some(finding(host.slice(), message).help(format!(
        "The image's own health check never succeeds, so Swarm keeps replacing the task. Add hostname: \
         {host}, which the container can always resolve."
    )))
}
