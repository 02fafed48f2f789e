//! KL117, KL119: voters with ports or names that the pods of their StatefulSet do not have.
//!
//! Source: https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#pod-identity

use super::quorum_names::without_pods;
use crate::base::faults::voter_address;
use crate::base::lookups::voter_lists::NodeWithVoters;
use crate::base::platform::kubernetes::service_names::is_defined;
use crate::base::prelude::*;
use kraftlint_model::{Pod, StatefulSet};

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    for list in cx.listed() {
        let Some(pod) = cx.model.pod(list.node) else { continue };
        let Some(set) = &pod.stateful_set else { continue };
        out.extend(
            name(list, pod, set)
                .or_else(|| former_name(cx, list, set))
                .or_else(|| without_pods(cx, list.node, list.node.voters()?.0))
                .map(|found| found.node(list.node).key("controller.quorum.voters")),
        );
        out.extend(wrong_port(cx, list, pod, set));
    }
}

/// These pods get their ids when they start. A voter with the name of one of them is that controller.
fn wrong_port(
    cx: &OneCluster<'_>,
    list: &NodeWithVoters<'_>,
    pod: &Pod,
    set: &StatefulSet,
) -> Option<Finding> {
    let node = list.node;
    if node.id().is_some() || !node.is_controller() || !pod.has_predictable_start(node) {
        return None;
    }

    let prefix = format!("{}-", set.name.as_str());
    let is_own =
        |host: &str| host.starts_with(&prefix) && cx.model.resolve(node, host) == ResolvedHost::OwnStack;
    let mut own = cx.links.listed_on(node).iter().filter(|link| link.address.host().is_some_and(is_own));
    own.find_map(|link| voter_address::finding(&[link]))
}

/// A voter has the name of a pod, but not that of the Service with which pods find each other.
fn name(list: &NodeWithVoters<'_>, pod: &Pod, set: &StatefulSet) -> Option<Finding> {
    let (own, service) = (set.name.known_str()?, set.service.known_str()?);
    let is_only = pod.replicas.as_ref().is_none_or(|count| count.as_str().trim() == "1");
    let (voter, host) = list.voters.iter().find_map(|voter| {
        let host = voter.host()?.to_owned();
        let (pod, rest) = host.split_once('.').unwrap_or((&host, ""));
        let number = pod.strip_prefix(own)?.strip_prefix('-')?;
        let is_pod = !number.is_empty() && number.bytes().all(|b| b.is_ascii_digit());
        let is_known = match rest {
            // A pod does know itself.
            "" => is_only,
            _ => rest.split('.').next() == Some(service),
        };
        (is_pod && !is_known).then_some((voter, host))
    })?;
    if pod.has_own_services() {
        return None;
    }
    let pod = host.split('.').next()?;
    let message = format!("{host} does not resolve in Kubernetes: this pod is called {pod}.{service}");
    let finding = Finding::at(Code::KL119, voter.address.host, message)
            .label("no pod has this name")
            .related_text(&set.service, "provides the pods' DNS names")
            .help(format!(
                "The voters never reach each other (UnknownHostException). Write {pod}.{service} in controller.quorum.voters, also for the \
                 other pods."
            ));
    Some(finding)
}

/// The node's own entry has the name that its pod had before an overlay or a release added a prefix or a suffix.
fn former_name(cx: &OneCluster<'_>, list: &NodeWithVoters<'_>, set: &StatefulSet) -> Option<Finding> {
    let (own, service, number) =
        (set.name.known_str()?, set.service.known_str()?, cx.model.ordinal(list.node)?);
    let voter = list.voters.get(list.node.id()?)?;
    let host = voter.host()?;
    let mut parts = host.split('.');
    let (written, peers) = (parts.next()?.strip_suffix(&format!("-{number}"))?, parts.next()?);

    let is_renamed = written != own && own.contains(written) && service.contains(peers);
    if !is_renamed || cx.model.is_in_doubt(list.node, DoubtAspect::Names, None) {
        return None;
    }
    if peers != service && is_defined(cx, list.node, peers) {
        return None;
    }

    let right = format!("{own}-{number}.{service}");
    let finding = Finding::at(
        Code::KL119,
        voter.address.host,
        format!("{host} does not resolve in Kubernetes: this pod is called {right}"),
    )
    .label("no pod has this name")
    .related_text(&set.name, "provides the pods' DNS names")
    .help(format!(
        "Kustomize's namePrefix and nameSuffix do not change values, so the voters never reach each other \
         (UnknownHostException). Write {right} in controller.quorum.voters, also for the other pods."
    ));
    Some(finding)
}
