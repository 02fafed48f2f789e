//! KL614: a service that waits for the health of a node that has no health check.

use crate::base::prelude::*;

pub(crate) fn check(cx: &OneDeployment<'_>, out: &mut Sink) {
    if cx.deployment.is_fragment {
        return;
    }

    // One finding for each service without a health check that others wait for.
    let mut reported: HashMap<ProcessRef, Finding> = HashMap::default();
    let mut order = Vec::new();
    for (own, waiting) in cx.processes() {
        let stopped = cx.model.node_of(own).map(|node| node.node_ref);
        for dependency in waiting.depends_on.iter().filter(|d| d.required) {
            let Some(condition) =
                dependency.condition.as_ref().filter(|c| c.known_str() == Some("service_healthy"))
            else {
                continue;
            };
            let Some(at) = cx.model.process_named(cx.at, dependency.service.as_str()) else { continue };
            if let Some(mut finding) = reported.remove(&at) {
                if let Some(ClusterDamage::Stops(nodes)) = &mut finding.impact.own_harm {
                    nodes.extend(stopped);
                }
                reported.insert(at, finding.related_text(condition, "also waits"));
                continue;
            }
            let Some(on) = cx.model.process(at).filter(|s| s.health_test.is_none()) else { continue };
            let node = cx.model.node_of(at);
            if !node.map_or_else(|| is_registry(on), |node| has_none(on, node)) {
                continue;
            }
            let name = on.name.as_str();
            let message =
                format!("{} waits until {name} is healthy, but {name} has no health check", waiting.name);
            let mut finding = Finding::at(Code::KL614, condition.slice(), message)
                .label("this condition is never met")
                .related_text(&on.name, "neither the service nor its image has a health check")
                .help(format!(
                    "`docker compose up` fails with `dependency failed to start: container {name} has no \
                 healthcheck configured`. Add a healthcheck to {name}, or use condition: service_started."
                ))
                .harm(ClusterDamage::Stops(Vec::from_iter(stopped)))
                .key("depends_on");
            order.push(at);
            finding.cluster = node.and_then(|node| cx.cluster_of(node));
            reported.insert(at, finding);
        }
    }
    out.extend(order.iter().filter_map(|at| reported.remove(at)));
}

/// True when the image certainly has no health check. None of the known Kafka images has one.
fn has_none(process: &Process, node: &Node) -> bool {
    let image = match (&node.built_image, &process.build) {
        (Some(built), _) if built.health_check == Some(true) => return false,
        (Some(built), _) => Some(&built.base),
        (None, Some(_)) => return false,
        (None, None) => process.image.as_ref(),
    };
    image.is_some_and(|image| ImageReference::parse(image.as_str()).is_official())
}

/// Unlike Confluent's image of Connect, that of Schema Registry has no health check (schema-registry-images `Dockerfile.ubi8`).
fn is_registry(process: &Process) -> bool {
    if process.build.is_some() {
        return false;
    }

    let Some(image) = &process.image else { return false };
    let image = ImageReference::parse(image.as_str());
    (image.namespace, image.name) == ("confluentinc", "cp-schema-registry")
}
