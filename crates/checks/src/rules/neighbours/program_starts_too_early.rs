//! KL827: a program that ends if Kafka does not answer yet, beside a broker that starts at the same time.

use crate::base::prelude::*;
use kraftlint_reading::compose::ServiceDependency;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let mut seen: HashSet<ProcessRef> = HashSet::default();
    for connection in cx.connections() {
        let (Some(client), Some(answer)) = (connection.client, connection.answering_broker()) else {
            continue;
        };
        let (Some(at), Some(broker)) = (client.process, answer.node.process) else { continue };
        let is_together = at.deployment == broker.deployment
            && cx.model.deployment_of(at).is_some_and(|p| !p.is_fragment && !p.platform.starts_one_by_one());
        let (Some(process), Some(broker)) = (cx.model.process(at), cx.model.process(broker)) else {
            continue;
        };
        // Swarm starts a service again by default.
        let is_in_swarm = cx.model.swarm_evidence(at).is_some();
        if is_together && seen.insert(at) && !is_in_swarm && ends_for_good(process) {
            out.extend(finding(cx, client, at, process, broker));
        }
    }
}

fn finding(
    cx: &OneCluster<'_>,
    client: &Client,
    at: ProcessRef,
    process: &Process,
    broker: &Process,
) -> Option<Finding> {
    let neighbour = cx.model.neighbour_of(at).filter(|n| !n.program.startup_error.is_empty());
    let library = || {
        client
            .application
            .libraries
            .iter()
            .find(|l| !l.facts.startup_error.is_empty() && !l.retries_at_startup)
    };
    let (what, says) = match neighbour {
        Some(neighbour) => (neighbour.program.name, neighbour.program.startup_error),
        None => library().map(|library| (library.facts.name, library.facts.startup_error))?,
    };
    // Without this, nobody expects the program to wait.
    let dependency = process.depends_on.iter().find(|d| d.service.as_str() == broker.name.as_str())?;
    let (has_check, broker) = (broker.health_test.is_some(), broker.name.as_str());
    let wait = if has_check {
        format!("Wait for {broker}")
    } else {
        format!("Give {broker} a health check and wait for it")
    };
    let message =
        format!("{} starts before {broker} answers, then exits and is not restarted", mention(&client.name));
    let finding = Finding::at(Code::KL827, dependency.service.slice(), message)
        .label("only waits until the container has started")
        .help(format!(
            "{what} gives up at once: `{says}`. {wait} with condition: service_healthy, or set \
                 restart: on-failure for {process}."
        ))
        .key("depends_on");
    Some(finding)
}

/// Does nothing wait for the broker, and nothing start the program again?
fn ends_for_good(process: &Process) -> bool {
    let waits = |d: &ServiceDependency| {
        d.condition.as_ref().is_some_and(|c| c.known_str() != Some("service_started"))
    };
    let script = process.actions();
    let restarts =
        process.restart.as_ref().is_some_and(|restart| !matches!(restart.known_str(), Some("no" | "none")));
    !restarts
        && process.workload().profiles.is_empty()
        && !process.depends_on.iter().any(waits)
        && !script.has_conditional_loop()
        && !script.may_run(&["dockerize", "nc", "tail"])
        && !script.mentions_any(&["wait", "sleep"])
}
