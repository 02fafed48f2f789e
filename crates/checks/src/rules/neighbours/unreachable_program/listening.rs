//! A program that listens where its published port, its health check or other containers do not get.

use super::{Web, old_port, port_setting, urls};
use crate::base::prelude::*;
use kraftlint_knowledge::neighbour::PropertiesParser;
use kraftlint_model::deployments::health_check::HealthTest;

/// Its published port leads to another one than that on which it listens.
pub(super) fn published_elsewhere(web: &Web<'_>) -> Option<Finding> {
    // Others are for metrics.
    const FOR_WEB: [u16; 9] = [80, 3000, 8080, 8081, 8082, 8083, 8088, 9000, 9021];
    let targets =
        |port: &PortMapping| (port.target.start..=port.target.end).any(|target| web.ports.contains(&target));
    let process = web.process;
    if !web.neighbour.is_complete
        || process.instance.may_have_more_ports
        || process.instance.ports.iter().any(targets)
    {
        return None;
    }
    let old = old_port(web.neighbour);
    let is_for_web = |port: u16| match FOR_WEB.contains(&port) {
        _ if old.is_some_and(|old| old.value.as_str().parse() == Ok(port)) => true,
        true => !process.mentions_number(port),
        false => (8000..9100).contains(&port) && process.instance.ports.len() == 1 && web.lacks(port),
    };
    let port = process.instance.ports.iter().find(|p| is_for_web(p.target.start))?;
    let (own, target) = (web.ports.first()?, port.target.start);
    let message =
        format!("{} listens on port {own}, but publishes container port {target}", web.neighbour.title());
    let setting = port_setting(web.neighbour);
    let mut finding = Finding::at(Code::KL820, port.text.slice(), message)
        .label(format!("nothing listens on container port {target}"))
        .help(format!(
            "Connections from the host fail. Change the container port (after the last colon) to {own}."
        ))
        .key("ports");
    if let Some(old) = old {
        finding = finding.related_text(&old.name, "ignored since release 7.0").help(format!(
            "Connections from the host fail. Set CONNECT_LISTENERS to http://0.0.0.0:{target}."
        ));
    }
    finding = finding.related_if(setting, "the port that it listens on");
    Some(finding)
}

/// It accepts connections from its own container only.
pub(super) fn deaf(web: &Web<'_>) -> Option<Finding> {
    // Karapace has its host alone.
    let Some(setting) =
        web.neighbour.non_blank_setting("listeners").or_else(|| web.neighbour.non_blank_setting("host"))
    else {
        return by_default(web);
    };
    let host = |entry: &'_ str| -> Option<String> {
        let host = address::split_scheme(entry.trim())
            .map_or(Some(entry), |(_, rest)| Some(rest.rsplit_once(':')?.0));
        host.map(|host| host.trim().to_owned())
    };
    let hosts: Option<Vec<String>> = setting.value.known_str()?.split(',').map(host).collect();
    let hosts =
        hosts.filter(|hosts| !hosts.is_empty() && hosts.iter().all(|host| address::is_loopback(host)))?;
    let message = format!(
        "{} listens on {} only, so nothing outside its container can reach it",
        web.neighbour.title(),
        hosts.first()?
    );
    let port = web.ports.first()?;
    let right = if setting.key() == "host" { "0.0.0.0".to_owned() } else { format!("http://0.0.0.0:{port}") };
    let finding = Finding::at(Code::KL820, setting.place(), message)
        .label("only reachable from its own container")
        .help(format!(
            "Other containers get `Connection refused`, and published ports do not work. Set {} to \
                 {right}.",
            setting.name
        ))
        .key(setting.name.as_str());
    Some(finding)
}

/// The same, because nothing says otherwise.
fn by_default(web: &Web<'_>) -> Option<Finding> {
    let (variable, host) = web.neighbour.program.listen_host_variable?;
    let may_be_set = web.process.environment.iter().any(|v| v.name.as_str().ends_with("_HOST"));
    (web.neighbour.is_complete && !may_be_set).then(|| {
        let message =
            format!("{} listens on {host} only, because {variable} is not set", web.neighbour.title());
        Finding::new(Code::KL820, web.neighbour.anchor, message)
            .label("only reachable from its own container")
            .help(format!(
                "Other containers get `Connection refused`, and published ports do not work. Set {variable} \
                 to 0.0.0.0."
            ))
            .key(variable)
    })
}

/// KL609: its health check asks a port that it does not have. AKHQ and others have a second port for that.
pub(super) fn never_healthy(web: &Web<'_>) -> Option<Finding> {
    if web.neighbour.program.parser != PropertiesParser::Java {
        return None;
    }

    let test = web.process.health_words()?;
    let [(_, url)] = test.words.iter().flat_map(urls).collect::<Vec<_>>().try_into().ok()?;
    let (host, port) = url.known_str()?.rsplit_once(':')?;
    let is_own_host = address::is_loopback(host) || web.process.has_host_name(host);
    if !is_own_host || !web.lacks(port.parse().ok()?) {
        return None;
    }

    let own = web.ports.first()?;
    let message = format!(
        "the health check of {} connects to port {port}, but the container listens on port {own}",
        web.neighbour.title()
    );
    let help = format!(
        "The container never becomes healthy. The check runs inside the container, so connect to \
         {host}:{own}."
    );
    Some(
        Finding::at(Code::KL609, url, message)
            .label("nothing listens on this port")
            .help(help)
            .key("healthcheck"),
    )
}

/// KL609: it listens on the address of its container alone, but its health check asks `localhost`.
pub(super) fn not_on_loopback(web: &Web<'_>) -> Option<Finding> {
    let (test, setting) = (web.process.health_words()?, web.neighbour.non_blank_setting("listeners")?);
    let [(_, url)] = test.words.iter().flat_map(urls).collect::<Vec<_>>().try_into().ok()?;
    let [(_, own)] = urls(&setting.value).try_into().ok()?;
    let ((asked, port), (host, own_port)) =
        (url.known_str()?.rsplit_once(':')?, own.known_str()?.rsplit_once(':')?);
    let has_fallback =
        test.words.iter().any(|word| word.as_str().replace("|| exit 1", "").contains(['|', ';']));
    (address::is_loopback(asked)
        && port == own_port
        && web.process.has_host_name(host)
        && !address::is_loopback(host)
        && !has_fallback)
        .then(|| {
            let message = format!(
                "the health check of {} connects to {asked}, but it only listens on {host}",
                web.neighbour.title()
            );
            Finding::at(Code::KL609, url, message)
                .label("refuses the connection")
                .related_value(own, "the address of the container, not its loopback")
                .help(format!(
                    "The container never becomes healthy. Connect to {host}:{port}, or listen on 0.0.0.0."
                ))
                .key("healthcheck")
        })
}

/// KL609: the same for a probe that connects from outside.
pub(super) fn never_ready(model: &Model, web: &Web<'_>) -> Option<Finding> {
    if web.neighbour.program.parser != PropertiesParser::Java || model.shares_localhost(web.at) {
        return None;
    }
    let port = model.health_checks(web.at).iter().find_map(|check| match check.test {
        HealthTest::Connect(port) | HealthTest::Get(port) => {
            web.lacks(port.known_str()?.parse().ok()?).then_some(port)
        }
        HealthTest::Run(..) => None,
    })?;

    let own = web.ports.first()?;
    let message = format!(
        "a probe of {} connects to port {port}, but the container listens on port {own}",
        web.neighbour.title()
    );
    let help = format!("The pod never becomes ready, or keeps restarting. Connect to port {own}.");
    let finding = Finding::at(Code::KL609, port.slice(), message)
        .label("nothing listens on this port")
        .help(help)
        .key("healthcheck");
    Some(finding)
}

/// Schema Registry wants a listener with HTTP for its other instances, even if there are none (`KafkaSchemaRegistry.getInterInstanceListener`).
pub(super) fn only_https(registry: &Neighbour) -> Option<Finding> {
    if registry.program.name != "Schema Registry" || !registry.is_complete {
        return None;
    }

    let listeners = registry.non_blank_setting("listeners")?;
    let is_chosen = registry.settings.iter().any(|s| s.key().contains("inter.instance"));
    if is_chosen || !listeners.value.known_str()?.split(',').all(|entry| entry.trim().starts_with("https://"))
    {
        return None;
    }
    let name = registry.key_spelled_like(listeners, "inter.instance.protocol");
    let message =
        format!("{} only listens with https, but expects other instances to use http", registry.title());
    let help =
        format!("It fails with \"No listener configured with requested scheme\". Set {name} to https.");
    let finding = Finding::at(Code::KL820, listeners.place(), message)
        .label(format!("{name} is not set"))
        .help(help)
        .key(name);
    Some(finding)
}
