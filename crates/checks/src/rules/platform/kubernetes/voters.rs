//! KL114, KL115, KL119: voters with ids or names that the pods of their StatefulSet do not have.
//!
//! Source: https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#pod-identity

use crate::rules::prelude::*;
use crate::rules::voter_lists::Listed;
use knowledge::script::Shell;
use model::{Pod, StatefulSet};

/// Further pods are not looked at.
const MAX_PODS: u32 = 1000;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    for list in cx.listed() {
        let Some(pod) = cx.model.pod(list.node) else { continue };
        let Some(set) = &pod.set else { continue };
        let found = number(cx, list, pod, set).into_iter().chain(name(list, pod, set));
        out.extend(found.map(|found| found.node(&list.node.name).key("controller.quorum.voters")));
    }
}

/// The node id follows from the number of the pod, and does not fit the voters.
fn number(cx: &OneCluster<'_>, list: &Listed<'_>, pod: &Pod, set: &StatefulSet) -> Option<Diagnostic> {
    let first = first_id(pod, set)?;
    let voters: Vec<i32> = list.voters.iter().map(|voter| voter.id).collect::<Option<_>>()?;
    let count = cx.model.copies(list.node).map_or(1, |copies| copies.min(MAX_PODS));
    let mut ids = (0..count).zip(first..);
    let (name, is_controller) = (set.name.as_str(), list.node.roles()?.controller);
    let (number, id) =
        ids.find(|(_, id)| voters.contains(id) != is_controller).filter(|_| !list.voters.incomplete)?;
    let shown: Vec<String> = voters.iter().map(i32::to_string).collect();
    let is_shifted = number == 0 || usize::try_from(count).ok()? <= voters.len();
    let (code, which, label, advice) = match (is_controller, is_shifted) {
        (true, true) => (
            Code::KL114,
            format!("is not among its voters {}", shown.join(", ")),
            format!("has no voter {id}"),
            format!("Give the voters the ids of their pods: {first}@{name}-0.{}:…", set.service),
        ),
        (true, false) => (
            Code::KL114,
            format!("is not among its voters {}", shown.join(", ")),
            format!("has no voter {id}"),
            "Each controller needs an entry in the list. For more brokers, use a second StatefulSet with the role broker.".to_owned(),
        ),
        (false, _) => (
            Code::KL115,
            "belongs to a controller".to_owned(),
            format!("has the voter {id}"),
            "Add a number to the ids of the brokers: $((${HOSTNAME##*-} + 100)). A node that has data must keep its id.".to_owned(),
        ),
    };
    let message = format!("{name}-{number} gets the node id {id}, which {which}");
    let finding = Diagnostic::at(code, list.setting.place(), message)
        .label(label)
        .related_text(&set.name, "Kubernetes numbers its pods from 0 on")
        .help(format!("Kafka refuses to start. {advice}"));
    Some(finding)
}

/// The id of the first pod, if its command counts on from there with the number at the end of each pod's name.
fn first_id(pod: &Pod, set: &StatefulSet) -> Option<i32> {
    let words = &pod.commands.last().filter(|_| pod.script.is_some())?.words;
    let id = |number: u8| {
        let text = |text: &str| Text::decoded(text, set.name.span());
        let name = text(&format!("{}-{number}", set.name));
        let variables: Vec<_> =
            pod.name_variables.iter().map(|variable| (text(variable), name.clone())).collect();
        Shell { variables: &variables, has_no_others: false, repeats: true }.argv(words).node_id()
    };
    id(0).filter(|first| id(1) == first.checked_add(1))
}

/// A voter has the name of a pod, but not that of the Service with which pods find each other.
fn name(list: &Listed<'_>, pod: &Pod, set: &StatefulSet) -> Option<Diagnostic> {
    let (own, service) = (set.name.known()?, set.service.known()?);
    let is_only = pod.count.as_ref().is_none_or(|count| count.as_str().trim() == "1");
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
    let message = format!("{host} is unknown in Kubernetes: this pod is called {pod}.{service}");
    let finding = Diagnostic::at(Code::KL119, voter.address.host, message)
            .label("no pod has this name")
            .related_text(&set.service, "gives the pods their names")
            .help(format!(
                "The voters never reach each other (UnknownHostException). Write {pod}.{service} in controller.quorum.voters, also for the \
                 other pods."
            ));
    Some(finding)
}
