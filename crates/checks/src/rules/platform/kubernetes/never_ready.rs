//! KL616 in Kubernetes: a pod that needs a Service or other pods to become ready, which wait for it.

use crate::base::faults::hidden_name::finding;
use crate::base::finding::advice::{NewProbe, OldTest, ProbeChange};
use crate::base::lookups::health_target::{asked, deciding, tool};
use crate::base::prelude::*;
use crate::base::wording::command::{explained, kubectl, object_name};
use kraftlint_knowledge::kafka::address::{is_loopback, is_name_of_service};
use kraftlint_knowledge::kafka::voter::VoterList;
use kraftlint_model::deployments::health_check::{CheckKind, HealthTest};
use kraftlint_model::network::client_connections::{AddressTarget, on_port};
use kraftlint_model::{KubernetesService, Pod};

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let Some(pod) = cx.model.pod(cx.node) else { return };
    let checks =
        [behind_headless, below_ordinary_service, through_service, through_own_services, asks_own_service];
    out.extend(checks.iter().find_map(|check| check(cx, pod)));
    out.extend(one_by_one(cx, pod));
}

fn ready_only_services<'m>(cx: &OneNode<'m>) -> impl Iterator<Item = &'m KubernetesService> {
    let all = cx.model.resources_of(cx.node).into_iter().flat_map(|resources| &resources.services);
    all.map(|service| &**service).filter(|service| service.is_ready_only)
}

fn readiness_test<'m>(cx: &Context<'m>, node: &Node) -> Option<HealthTest<'m>> {
    let checks = cx.model.health_checks(node.process);
    Some(checks.iter().find(|check| check.kind == CheckKind::Readiness)?.test)
}

fn voters_of_controller(node: &Node) -> Option<VoterList<'_>> {
    let (_, voters) = node.voters()?;
    node.is_controller().then_some(voters)
}

/// Newer brokers open their ports once they have reached an elected controller.
fn opens_after_election(node: &Node, port: Option<u16>) -> bool {
    let is_of_broker = port.is_some_and(|port| matches!(on_port(node, port), AddressTarget::Broker(_)));
    is_of_broker && node.versions.is_subset_of(VersionSet::since((3, 6, 0)))
}

/// Whether the node's readiness probe only succeeds once its broker has reached an elected controller.
fn waits_for_broker(cx: &Context<'_>, node: &Node) -> bool {
    match readiness_test(cx, node) {
        Some(HealthTest::Connect(port)) => opens_after_election(node, port.number()),
        Some(HealthTest::Run(test, _)) => {
            let mut words = test.words.iter().map(Text::as_str);
            let runs_tool = node.broker_listeners().is_some_and(|listeners| !listeners.is_empty())
                && words.clone().any(|word| word.contains("--bootstrap-server"));
            let numbers = words.clone().flat_map(|word| word.split(|sign: char| !sign.is_ascii_digit()));
            let ports = Vec::from_iter(numbers.filter_map(|number| number.parse::<u16>().ok()));
            // `nc -z localhost 9092` needs the broker, but `nc -z localhost 9092 || nc -z localhost 9093` does not.
            let is_of_controller = |port: &u16| {
                node.controller_listeners()
                    .unwrap_or_default()
                    .iter()
                    .any(|listener| listener.port() == Some(*port))
            };
            let has_alternative = words.any(|word| word.contains("||")) || ports.iter().any(is_of_controller);
            runs_tool || !has_alternative && ports.iter().any(|port| opens_after_election(node, Some(*port)))
        }
        Some(HealthTest::Get(_)) | None => false,
    }
}

/// Whether `host` is the full name of the only voter's pod, which that pod has in its hosts file.
fn is_only_voter(pod: &Pod, voters: &VoterList<'_>, host: &str) -> bool {
    let is_own = pod
        .stateful_set
        .as_ref()
        .is_some_and(|set| host.starts_with(&format!("{}-{}.{}.", set.name, set.first_ordinal, set.service)));
    is_own && host.contains(".svc.") && voters.iter().count() == 1
}

/// A headless Service only has the names of pods that are ready, and a node is not ready before it has reached the voters.
fn behind_headless(cx: &OneNode<'_>, pod: &Pod) -> Option<Finding> {
    let (node, readiness) = (cx.node, pod.readiness?);
    let voters = voters_of_controller(node)?;
    let hidden = |host: &str| {
        let headless = ready_only_services(cx).filter(|service| service.is_headless);
        headless.map(|service| &service.name).find(|name| host.split('.').any(|part| part == name.as_str()))
    };
    let (voter, service) = voters.iter().find_map(|v| Some((v, hidden(v.host()?)?)))?;
    let host = voter.host()?;
    // The controller's port is open before there is a leader.
    let asks_controller = match readiness_test(cx, node) {
        Some(HealthTest::Connect(port)) => port.as_str() == voter.address.port.as_str(),
        _ => false,
    };
    if is_only_voter(pod, &voters, host) || asks_controller {
        return None;
    }

    let message = format!(
        "the pod of {} never becomes ready: the voter address {host}:{} only resolves once its pod is ready",
        node.title(),
        voter.address.port
    );
    let finding = finding(voter.address.host, message)
        .related(readiness, "the readiness probe")
        .related(service.span(), "a headless Service, which only publishes pods that are ready")
        .help(
            "The node cannot find the controllers, so the probe never succeeds. Set \
             `publishNotReadyAddresses: true` in the Service.",
        );
    Some(finding)
}

/// At best, a Service that is not headless has the names of pods that are ready.
fn below_ordinary_service(cx: &OneNode<'_>, pod: &Pod) -> Option<Finding> {
    let (node, readiness) = (cx.node, pod.readiness?);
    let voters = voters_of_controller(node)?;
    let (voter, service) = voters
        .iter()
        .find_map(|voter| Some((voter, cx.model.non_headless_service_in(node, voter.host()?)?)))?;
    if !service.is_ready_only || is_only_voter(pod, &voters, voter.host()?) || !waits_for_broker(cx, node) {
        return None;
    }

    let name = &service.name;
    let message = format!(
        "the pod of {} never becomes ready: the voters are pod names below the Service {name}, which is not headless",
        node.title()
    );
    let first_step = match service.is_public {
        true => "Move the Service's `type` and node ports to a second Service for external clients. Then set",
        false => "Set",
    };
    let kubectl = kubectl(node.process.and_then(|at| cx.model.namespace(at)));
    let finding = Finding::at(Code::KL616, name.slice(), message)
        .label("at best has DNS names for pods that are ready")
        .related_value(voter.address.host, "a voter")
        .related(readiness, "waits for the broker, which needs the voters")
        .help(format!(
            "{first_step} `clusterIP: None` and `publishNotReadyAddresses: true` in the spec of {name}. Otherwise \
             the controllers cannot find each other, so the probe never succeeds."
        ))
        .advise(explained(format!(
            "The clusterIP of an existing Service cannot be changed, so delete only the Service before you apply the \
             files, which keeps the pods and their data: run `{kubectl} delete service/{}`.",
            object_name(name.as_str())
        )))
        .key("healthcheck");
    Some(finding)
}

/// Any other Service refuses connections until a pod is ready, and a broker is not ready before it has reached its controller.
fn through_service(cx: &OneNode<'_>, pod: &Pod) -> Option<Finding> {
    let (node, readiness) = (cx.node, pod.readiness?);
    let voters = voters_of_controller(node)?;
    if voters.len() != 1 {
        return None;
    }

    let voter = voters.iter().next()?;
    let host = voter.host()?;
    let service =
        ready_only_services(cx).find(|s| !s.is_headless && is_name_of_service(host, s.name.as_str()))?;

    if knows_itself(cx, pod, host) || !waits_for_broker(cx, node) {
        return None;
    }

    let message = format!(
        "the pod of {} never becomes ready: its voter address {host}:{} is a Service that only routes to ready pods",
        node.title(),
        voter.address.port
    );
    let finding = finding(voter.address.host, message)
        .label("refuses connections")
        .related(readiness, "the readiness probe")
        .related_text(&service.name, "only routes to pods that are ready")
        .help("The broker cannot reach its own controller, so the probe never succeeds. Use localhost in controller.quorum.voters.");
    Some(finding)
}

/// With one Service for each voter, no controller reaches another one if all of them wait for their brokers.
fn through_own_services(cx: &OneNode<'_>, pod: &Pod) -> Option<Finding> {
    let (node, readiness) = (cx.node, pod.readiness?);
    let voters = voters_of_controller(node)?;
    let own = voters.get(node.id()?)?;
    let service = closed_service(cx, own.host()?)?;
    let is_closed = |host: Option<&str>| host.and_then(|host| closed_service(cx, host)).is_some();
    if voters.len() < 2 || !voters.iter().all(|voter| is_closed(voter.host())) {
        return None;
    }

    let message = format!(
        "the pod of {} never becomes ready: each voter address is a Service that only routes to ready pods",
        node.title()
    );
    let finding = Finding::at(Code::KL616, service.name.slice(), message)
        .label("refuses connections until its pod is ready")
        .related_value(own.address.host, "the voter")
        .related(readiness, "waits for the broker, which needs the voters")
        .help(
            "Set `publishNotReadyAddresses: true` in the Service of each voter. Otherwise the controllers cannot \
             reach each other, so the probes never succeed.",
        )
        .key("healthcheck");
    Some(finding)
}

/// The Service called `host`, if it only routes to ready pods, and its pod is not ready before a controller is elected.
fn closed_service<'m>(cx: &OneNode<'m>, host: &str) -> Option<&'m KubernetesService> {
    let target = match cx.model.resolve(cx.node, host) {
        ResolvedHost::OwnStack => cx.node,
        ResolvedHost::Node(node) => node,
        _ => return None,
    };
    let mut services = cx.model.pod(target)?.services.iter();
    let service = services.find(|service| is_name_of_service(host, service.name.as_str()))?;
    (service.is_unpatched && service.is_ready_only && waits_for_broker(cx, target)).then_some(&**service)
}

/// A tool in the readiness probe that asks the Service of its own pods, or is sent there.
fn asks_own_service(cx: &OneNode<'_>, pod: &Pod) -> Option<Finding> {
    let node = cx.node;
    let HealthTest::Run(words, script) = readiness_test(cx, node)? else { return None };
    let command = deciding(words, script)?;
    let [asked] = asked(command)?.try_into().ok()?;
    let goes_on =
        tool(command) == Some("kafka-topics") && is_loopback(asked.host) && !pod.may_change_settings(node);
    let sent = node
        .advertised_listeners()
        .into_iter()
        .find(|a| goes_on && a.opened_listener.port() == Some(asked.port))
        .map(|a| a.listener);
    let host = sent.map_or(Some(asked.host), |listener| listener.host())?;
    let service =
        ready_only_services(cx).find(|s| !s.is_headless && is_name_of_service(host, s.name.as_str()))?;
    if knows_itself(cx, pod, host) {
        return None;
    }

    let message = format!(
        "the readiness probe of {} needs the Service {}, which routes to no pod until the probe succeeds",
        node.title(),
        service.name
    );
    let change = ProbeChange::OpenPort { port: Some(asked.port), instead_of: OldTest::Command };
    let finding = finding(asked.place, message)
        .label(if sent.is_some() { "advertises the Service to the probe" } else { "refuses connections" })
        .related_text(&service.name, "only routes to pods that are ready")
        .help("The pod never becomes ready.")
        .advise(Advice::Probe(NewProbe { node: node.node_ref, kind: CheckKind::Readiness, change }))
        .related_if(sent.map(|listener| listener.entry), "the advertised address");
    Some(finding)
}

/// A pod with this host name finds itself without the Service.
fn knows_itself(cx: &OneNode<'_>, pod: &Pod, host: &str) -> bool {
    let mut aliases = cx.process_of(cx.node).into_iter().flat_map(|process| &process.instance.extra_hosts);
    pod.has_host_name(host) || aliases.any(|(alias, _)| alias.as_str() == host)
}

/// A StatefulSet starts no further pods until the first one is ready.
fn one_by_one(cx: &OneNode<'_>, pod: &Pod) -> Option<Finding> {
    let (node, port) = (cx.node, pod.awaited_port.as_ref()?);
    let count = pod.replicas.as_ref()?;
    let is_several = count.as_str().trim().parse::<usize>().is_ok_and(|count| count > 1);
    let voters = voters_of_controller(node)?;
    if !is_several || voters.len() < 2 || !opens_after_election(node, port.number()) {
        return None;
    }

    let message = format!(
        "the first pod of {} waits for the other controllers, but they only start once it is ready",
        node.title()
    );
    let finding = Finding::at(Code::KL616, port.slice(), message)
        .label("closed until a controller is elected")
        .related_text(count, "pods that start one after another")
        .help(
            "Only one pod is ever started. Set `podManagementPolicy: Parallel` in the StatefulSet, and \
             recreate it, because this cannot be changed later.",
        )
        .key("readinessProbe");
    Some(finding)
}
