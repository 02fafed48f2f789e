//! KL609 for Kafka Connect: the health check in Confluent's images asks the advertised host name and port. The name may be that of
//! another container, and the port may be missing
//! (confluentinc/kafka-images `kafka-connect-base/include/etc/confluent/docker/healthcheck.sh`).

use super::waiting;
use crate::base::prelude::*;

pub(crate) fn check(cx: &OneDeployment<'_>, out: &mut Sink) {
    if cx.deployment.is_fragment {
        return;
    }

    for (at, process) in cx.processes() {
        let Some(host) = rest_host(process) else { continue };
        if !process.has_own_addresses() {
            continue;
        }

        out.extend(without_port(cx, at, process, host).or_else(|| with_tls(cx, at, process)));
        let known =
            host.known_str().filter(|h| process.instance.hostname().is_none_or(|own| own.as_str() != *h));
        let other = known
            .and_then(|host| cx.model.process_with_host_name(cx.at, host))
            .and_then(|at| cx.model.process(at));
        let Some(other) = other.filter(|o| o.name.span() != process.name.span()) else { continue };
        let name = process.name.as_str();
        let message = format!(
            "the health check of {name} connects to {host} for the Connect REST API, but that is a \
             different container"
        );
        let finding = Finding::at(Code::KL609, host.slice(), message)
            .label("not this container")
            .related_text(&other.name, "this container is being checked")
            .help(format!(
                "The image's own health check connects to this name, so {name} never becomes healthy. \
                 Change the value to {name}."
            ));
        out.push(finding.key("healthcheck"));
    }
}

/// The start script gives the port a default, but a health check only has the variables of the container.
fn without_port(cx: &OneDeployment<'_>, at: ProcessRef, process: &Process, host: &Text) -> Option<Finding> {
    const PORT: &str = "CONNECT_REST_PORT";
    if process.environment_gap.is_some() || process.variable(PORT).is_some() {
        return None;
    }
    let name = process.name.as_str();
    let (_, condition) = waiting(cx, at).into_iter().next()?;
    let message = format!("the health check of {name} connects to port 80, because {PORT} is not set");
    let finding = Finding::at(Code::KL609, host.slice(), message)
        .label("used without a port")
        .related_text(condition, "this condition is never met")
        .help(format!(
            "The image's own health check never succeeds, although the worker is up. Set {PORT} to \
                 the worker's REST port, usually 8083."
        ))
        .key(PORT);
    Some(finding)
}

/// The check takes a variable for Kafka's client as the scheme of its URL.
fn with_tls(cx: &OneDeployment<'_>, at: ProcessRef, process: &Process) -> Option<Finding> {
    const NAME: &str = "CONNECT_SSL_ENDPOINT_IDENTIFICATION_ALGORITHM";
    let get = |name: &str| process.variable(name)?.value.as_ref();
    let value = get(NAME)
        .filter(|value| value.known_str().is_some_and(|value| value.eq_ignore_ascii_case("https")))?;
    if process.environment_gap.is_some()
        || get("CONNECT_LISTENERS").is_some_and(|all| all.known_str().is_none_or(|all| all.contains("https")))
    {
        return None;
    }
    let message = format!("the health check of {process} uses https, but its REST API has no TLS");
    let finding = Finding::at(Code::KL609, value.slice(), message)
        .label("the image's own check uses this as the URL scheme")
        .help(format!(
            "The container never becomes healthy, although the worker is up. Remove {NAME}: https is \
             Kafka's default."
        ))
        .key(NAME);
    Some(match waiting(cx, at).into_iter().next() {
        Some((_, condition)) => finding.related_text(condition, "this condition is never met"),
        None => finding.severity(Severity::Info),
    })
}

/// The host name that the health check of Confluent's Connect images asks, if the container runs this check.
pub(crate) fn rest_host(process: &Process) -> Option<&Text> {
    let mut variables = process.environment.iter();
    let host = variables.find(|v| v.name.as_str() == "CONNECT_REST_ADVERTISED_HOST_NAME")?.value.as_ref()?;
    let image = ImageReference::parse(process.image.as_ref()?.as_str());
    let is_connect = image.namespace == "confluentinc" && image.name.starts_with("cp-kafka-connect");
    let has_own = is_connect
        && process.build.is_none()
        && !process.is_health_check_disabled
        && process.health_test.is_none();
    has_own.then_some(host)
}
