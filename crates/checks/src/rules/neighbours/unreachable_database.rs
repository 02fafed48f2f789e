//! KL878: a connector that looks for its database at an address that does not lead there from its worker.

use std::cell::LazyCell;

use super::databases::{DatabaseAddress, asked};
use crate::base::prelude::*;

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    let names = LazyCell::new(|| -> HashSet<String> {
        let processes = cx.model.deployments.iter().flat_map(|deployment| &deployment.processes);
        processes.flat_map(Process::host_names).map(str::to_ascii_lowercase).collect()
    });
    out.extend(
        cx.model.connectors.iter().filter_map(|connector| judge(cx, connector, &|host| names.contains(host))),
    );
}

/// `exists`: does any project have a container with this name?
fn judge(cx: &Context<'_>, connector: &Connector, exists: &dyn Fn(&str) -> bool) -> Option<Finding> {
    let worker =
        connector.worker.filter(|at| cx.model.has_own_container(*at) && !cx.model.shares_localhost(*at))?;
    let asked = asked(connector)?;
    let is_name =
        |host: &&str| host.chars().all(|c| c.is_ascii_alphanumeric() || matches!(c, '.' | '-' | '_'));
    let host = asked.host.known_str().filter(is_name)?;
    let port = asked.port.map_or(Some(asked.kind.port), |port| port.known_str()?.parse().ok())?;
    let processes = &cx.model.deployment_of(worker)?.processes;
    let found = match processes.iter().find(|process| process.has_host_name(host)) {
        Some(database) => port_of_host(&asked, port, database),
        None => {
            let databases: Vec<&Process> =
                processes.iter().filter(|process| asked.kind.is_in(process)).collect();
            let published =
                databases.iter().find(|database| database.instance.ports.iter().any(|p| p.publishes(port)));
            let database = match (published, databases.as_slice()) {
                (Some(published), _) if address::is_loopback(host) => published,
                (_, [only]) => only,
                _ => return None,
            };
            let finding = other_host(cx, worker, &asked, database)?;
            if !address::is_loopback(host) && exists(host) {
                return None;
            }

            Some(finding)
        }
    };
    Some(found?.key(asked.key.as_str()))
}

/// `localhost`, or a name that no container has.
fn other_host(
    cx: &Context<'_>,
    worker: ProcessRef,
    asked: &DatabaseAddress<'_>,
    database: &Process,
) -> Option<Finding> {
    let (host, title, name) = (asked.host.as_str(), asked.kind.title, database.name.as_str());
    // A script or a person replaces `DB_HOST` and `change-me`.
    let is_meant = !host.contains(|c: char| c.is_ascii_uppercase())
        && (host.contains("db") || asked.kind.is_named_in(host));
    let is_elsewhere = || cx.model.is_in_doubt(worker, DoubtAspect::Names, host);
    let (why, label) = match address::is_loopback(host) {
        true => ("which is the container of its worker".to_owned(), "points to the container itself"),
        false if cx.model.cannot_resolve(worker, host) && is_meant && !is_elsewhere() => {
            (format!("but the host of the database is called {name}"), "no container has this name")
        }
        false => return None,
    };
    Some(
        Finding::at(Code::KL878, asked.host, format!("this connector looks for {title} at `{host}`, {why}"))
            .label(label)
            .related_text(&database.name, "the database")
            .help(format!("The worker connects from inside its container, and fails. Use the host {name} and the port inside that container.")),
    )
}

/// The port under which the host knows the database.
fn port_of_host(asked: &DatabaseAddress<'_>, port: u16, database: &Process) -> Option<Finding> {
    let (own, name) = (asked.kind.port, database.name.as_str());
    let published = database.instance.ports.iter().find(|p| p.container_port_for(port) == Some(own))?;
    if port == own
        || !asked.kind.is_in(database)
        || database.instance.ports.iter().any(|p| p.target.covers(port))
    {
        return None;
    }
    let message = format!("this connector connects to {name} on port {port}, which is only its host port");
    let finding = Finding::at(Code::KL878, asked.port?, message)
        .label("the container does not listen on this port")
        .related_text(&published.text, "the published port")
        .help(format!("Published ports do not apply between containers. Use port {own}."))
        .replacing(asked.port?, own);
    Some(finding)
}
