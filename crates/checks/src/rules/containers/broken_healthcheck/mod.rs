//! KL609: a health check or a probe that cannot succeed, because of the way it is written, the image, or what
//! Kafka itself uses.

pub(crate) mod address;
mod checked;
pub(crate) mod connect;
mod form;
pub(super) mod inherited;
mod login;
mod missing;
pub(crate) mod program;
mod timing;
mod trust;

use crate::base::prelude::*;
use checked::CheckedNode;
use kraftlint_knowledge::image::scripts::replaces_scripts;
use kraftlint_model::deployments::health_check::{CheckKind, HealthTest};
use trust::HealthCheckCertainty;

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    let (Some(at), Some(process)) = (node.process, cx.process_of(node)) else { return };
    let checks = cx.model.health_checks(at).into_iter();
    let checks: Vec<CheckedNode<'_>> = checks.map(|check| CheckedNode { node, process, check }).collect();
    if checks.is_empty() {
        return;
    }

    let mut waiting = waiting(cx, at);
    let failure = checks.iter().find_map(|checked| fails(cx, checked));
    let then = if failure.is_some() { ", so it never starts" } else { "" };
    let risk = || checks.iter().find_map(|checked| may_fail(cx, checked, !waiting.is_empty()));
    let Some(mut finding) = failure.or_else(risk) else { return };

    if checks.iter().any(|checked| form::always_succeeds(checked.check.test)) {
        waiting.clear();
    }
    for (name, place) in waiting {
        finding = finding.related_text(place, format!("{name} waits for this check{then}"));
    }
    out.push(finding.key("healthcheck"));
}

/// A check that fails on every machine.
fn fails(cx: &Context<'_>, checked: &CheckedNode<'_>) -> Option<Finding> {
    let trust = HealthCheckCertainty::of(cx, checked);
    let words = match checked.check.test {
        HealthTest::Get(port) => return address::http(checked, port, port.number()?),
        HealthTest::Connect(port) if trust.listeners => return address::from_outside(cx, checked, port),
        HealthTest::Connect(_) => return None,
        HealthTest::Run(words, _) => words,
    };

    form::fault(checked, &checked.check)
        .or_else(|| form::dev_tcp(checked, words, trust.shell?))
        .or_else(|| address::not_on_loopback(checked, words))
        .or_else(|| missing::program(checked, trust.program?))
        .or_else(|| inherited::port(checked, words, trust.variables?))
        .or_else(|| connection(cx, checked, trust.connection?))
        .or_else(|| in_script(cx, checked, words))
}

/// A check that fails if the machine is too slow or its memory runs out.
fn may_fail(cx: &Context<'_>, checked: &CheckedNode<'_>, is_awaited: bool) -> Option<Finding> {
    let HealthTest::Run(words, _) = checked.check.test else { return None };
    let trust = HealthCheckCertainty::of(cx, checked);

    let heap = trust.connection.and_then(|command| inherited::heap(cx, checked, words, command));
    let too_short = || {
        let finding = timing::too_short(cx, checked, words, trust.duration?)?;
        Some(finding.idle_if(!is_awaited && only_informs(cx, checked), "no service waits for this check"))
    };
    match heap.or_else(too_short) {
        None if is_awaited => timing::gives_up(checked),
        found => found,
    }
}

/// Docker only shows the result of a check. Kubernetes and Swarm act on it.
fn only_informs(cx: &Context<'_>, checked: &CheckedNode<'_>) -> bool {
    matches!(checked.check.kind, CheckKind::Container | CheckKind::Dockerfile)
        && !cx.model.is_in_swarm(checked.node)
}

fn connection(cx: &Context<'_>, checked: &CheckedNode<'_>, command: &Command) -> Option<Finding> {
    address::wrong(cx, checked, command).or_else(|| login::missing(checked, command))
}

/// A check that runs a mounted script with one command.
fn in_script(cx: &Context<'_>, checked: &CheckedNode<'_>, words: &CommandWords) -> Option<Finding> {
    let CheckedNode { node, process, .. } = checked;
    let file = words.words.last()?;
    let script = cx.model.scripts.get(cx.sources.find(&process.host_path_of(file.known_str()?)?)?)?;
    let [only] = script.actions.commands.as_slice() else { return None };

    let mut targets = process.mounts.iter().map(|mount| mount.target.as_str());
    let is_changed = cx.model.stock_image(node).is_none()
        || targets.any(|path| path != file.as_str() && replaces_scripts(path));
    if is_changed || !node.entrypoint.as_ref()?.has_all_variables || checked.contents().is_none() {
        return None;
    }
    missing::program(checked, only).or_else(|| connection(cx, checked, only))
}

/// The services that start only when `at` is healthy.
fn waiting<'m>(cx: &Context<'m>, at: ProcessRef) -> Vec<(&'m str, &'m Text)> {
    let (Some(deployment), Some(process)) = (cx.model.deployment_of(at), cx.model.process(at)) else {
        return Vec::new();
    };
    let waits = |s: &'m Process| {
        let on = s.depends_on.iter().find(|d| d.service.as_str() == process.name.as_str() && d.required)?;
        let condition = on.condition.as_ref().filter(|c| c.known_str() == Some("service_healthy"))?;
        Some((s.name.as_str(), condition))
    };
    deployment.processes.iter().filter_map(waits).collect()
}
