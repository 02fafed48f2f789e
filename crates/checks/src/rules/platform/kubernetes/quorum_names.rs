//! KL119: a list of controllers in which no name leads to a pod, such as one copied from another release.
//!
//! Source: https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/

use crate::base::platform::kubernetes::service_names::{may_exist, other_namespace};
use crate::base::prelude::*;
use kraftlint_model::StatefulSet;

const KEY: &str = "controller.quorum.bootstrap.servers";

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    // The pods of a workload have the same list.
    let mut seen = HashSet::default();
    for node in cx.members().filter(|node| cx.model.pod(node).is_some() && node.voters().is_none()) {
        let Some(setting) = node.settings.get(KEY) else { continue };
        if seen.insert(setting.value.span()) {
            out.extend(without_pods(cx, node, setting).map(|finding| finding.node(node).key(KEY)));
        }
    }
}

/// `setting` has the voters or the bootstrap servers of `node`.
pub(super) fn without_pods(cx: &Context<'_>, node: &Node, setting: &Setting) -> Option<Finding> {
    // Brokers alone may be for controllers whose files are elsewhere.
    let mut beside = [node].into_iter().chain(cx.model.nodes_of(node.process?.deployment));
    let controller = beside.find(|other| other.is_controller())?;
    let set = cx.model.pod(controller)?.stateful_set.as_ref()?;

    let mut first = None;
    for entry in setting.value.slice().split(b',') {
        let host = address::parse_host_port(entry.trim())?.host;
        let is_elsewhere = setting.key() == KEY && other_namespace(cx, controller, host).is_some();
        if !is_elsewhere && !is_missing(cx, node, set, host.known_str()?)? {
            return None;
        }
        first.get_or_insert(host);
    }

    let (host, key) = (first?, setting.key());
    let right = format!("{}-{}.{}", set.name.known_str()?, set.first_ordinal, set.service.known_str()?);
    let message =
        format!("{host} does not resolve in Kubernetes, and no other name in {key} points to a controller");
    let finding = Finding::at(Code::KL119, host, message)
        .severity(Severity::Warning)
        .label("no pod has this name")
        .related_text(&set.name, "provides the controllers' DNS names")
        .help(format!(
            "The nodes find no controller there (UnknownHostException). Write {right} and so on, unless \
             these controllers are in other files."
        ));
    Some(finding)
}

/// Is it a name in the node's namespace that nothing has? `set` has the controllers.
fn is_missing(cx: &Context<'_>, node: &Node, set: &StatefulSet, host: &str) -> Option<bool> {
    let at = node.process?;
    let is_numbered = |pod: &str| pod.rsplit_once('-').is_some_and(|(_, end)| end.parse::<u32>().is_ok());
    let is_own =
        |namespace: &str| cx.model.namespace(at).map_or(node.is_controller(), |own| own == namespace);
    let is_like_service = |name: &str| name.contains("kafka") || name.ends_with("-headless");

    let (pod, service) = match *Vec::from_iter(host.split('.')) {
        [pod, service, namespace, "svc", ..] if is_own(namespace) => (Some(pod), service),
        [service, namespace, "svc", ..] if is_own(namespace) => (None, service),
        [pod, service] if is_numbered(pod) && (is_like_service(service) || cx.model.has_service(service)) => {
            (Some(pod), service)
        }
        _ => return None,
    };
    if may_exist(cx, at, host) || pod.is_some_and(|pod| may_exist(cx, at, pod)) {
        return None;
    }

    let is_of_set = service == set.service.known_str()?;
    Some(match pod {
        Some(pod) if set.ordinal_in(pod).is_some() => !is_of_set,
        Some(pod) if is_of_set => !cx.model.nodes_of(at.deployment).any(|other| is_in_set(cx, other, pod)),
        _ => !is_of_set && !may_exist(cx, at, service),
    })
}

fn is_in_set(cx: &Context<'_>, node: &Node, name: &str) -> bool {
    let Some(pod) = cx.model.pod(node) else { return false };
    pod.has_host_name(name) || pod.stateful_set.as_ref().is_some_and(|set| set.ordinal_in(name).is_some())
}
