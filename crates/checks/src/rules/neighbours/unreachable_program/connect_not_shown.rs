//! KL820: a program that is to show or manage the connectors of a worker, but does not find them.
//!
//! Sources: confluentinc/cp-all-in-one#94, #123; tchiotludo/akhq#170, #208.

use crate::base::prelude::*;
use kraftlint_knowledge::neighbour::release::ReleaseRange;
use kraftlint_knowledge::neighbour::{AKHQ, KSQLDB, connect, control_center};

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    let all = &cx.model.neighbours;
    for center in all.iter().filter(|n| n.program.name == control_center::PROGRAM.name) {
        out.extend(all.iter().find_map(|worker| without_page(cx, center, worker)));
    }
    out.extend(all.iter().filter(|n| n.program.name == AKHQ).filter_map(without_list));
    out.extend(all.iter().filter(|n| n.program.name == KSQLDB).filter_map(|server| without_url(cx, server)));
}

/// ksqlDB manages connectors at `ksql.connect.url`, which is `http://localhost:8083` by default.
fn without_url(cx: &WholeRun<'_>, server: &Neighbour) -> Option<Finding> {
    let at = server.process.filter(|at| server.is_complete && cx.model.has_own_container(*at))?;
    if !server.code.manages_connectors || server.settings.iter().any(|s| s.key().contains("connect.")) {
        return None;
    }
    let mut beside = (0..cx.model.deployment_of(at)?.processes.len())
        .filter_map(|process| cx.model.neighbour_of(ProcessRef { process, ..at }));
    let worker = beside.find(|n| connect::is_worker(n.program))?;

    let name = cx.model.process(worker.process?)?.name.as_str();
    let variable = server.program.variable_for_key("ksql.connect.url");
    let message =
        format!("{} looks for Connect at localhost:8083, which points to its own container", server.title());
    let finding = Finding::new(Code::KL820, server.anchor, message)
        .label(format!("{variable} is not set"))
        .related(worker.anchor, "the worker")
        .help(format!("CREATE CONNECTOR and SHOW CONNECTORS fail. Set {variable} to http://{name}:8083."))
        .key(variable);
    Some(finding)
}

/// AKHQ knows several Connect clusters from release 0.12 on.
fn without_list(akhq: &Neighbour) -> Option<Finding> {
    if ReleaseRange::since(&[0, 12]).contains(&akhq.release) != Some(true) {
        return None;
    }

    let url = akhq.settings_matching("akhq.connections.*.connect.url").next()?;
    Some(
        Finding::at(
            Code::KL820,
            url.name.slice(),
            format!("{} expects a list under `connect`", akhq.title()),
        )
        .label("not in a list")
        .help(
            "AKHQ does not show this Connect cluster. Add `- name: connect` above this line, and align \
                 `url` with `name`.",
        )
        .key(url.name.as_str()),
    )
}

/// Control Center asks for a page that only Confluent's own edition of Connect has.
fn without_page(cx: &WholeRun<'_>, center: &Neighbour, worker: &Neighbour) -> Option<Finding> {
    const ENDPOINT: &str = "CONTROL_CENTER_CONNECT_HEALTHCHECK_ENDPOINT";
    let (at, process) = (worker.process?, cx.model.process(worker.process?)?);
    let image = process.image.as_ref().map_or("", |image| ImageReference::parse(image.as_str()).name);
    // Confluent builds kafka-connect-datagen on cp-kafka-connect.
    let is_plain = image == "kafka-connect-datagen"
        || connect::is_worker(worker.program)
            && worker.is_started_by_image
            && !worker.program.has_image("cp-server-connect");
    let is_old = ReleaseRange::since(&[7, 1]).contains(&center.release) != Some(true);
    let has_endpoint = center.settings.iter().any(|s| s.name.as_str() == ENDPOINT);
    if !is_plain || is_old || has_endpoint || !center.is_complete {
        return None;
    }

    let is_cluster = |name: &str| name.starts_with("CONTROL_CENTER_CONNECT_") && name.ends_with("CLUSTER");
    let asks = center.settings.iter().find(|s| {
        let address = s.value.as_str().rsplit('/').next().unwrap_or_default();
        let host = address.split(':').next().unwrap_or_default();
        let called = center.process.and_then(|from| cx.model.process_with_host_name(from.deployment, host));
        is_cluster(s.name.as_str()) && called == Some(at)
    })?;
    let name = &process.name;
    let message = format!("{} will not show the Kafka Connect worker `{name}`", center.title());
    let finding = Finding::at(Code::KL820, asks.place(), message)
        .label("Control Center requests /v1/metadata/id here")
        .related(worker.anchor, "this image lacks that endpoint; only cp-server-connect has it")
        .help(format!(
            "Connect answers `404 Not Found`, and Control Center finds no Connect cluster. Set {ENDPOINT} to \
             /connectors."
        ))
        .key(asks.name.as_str());
    Some(finding)
}
