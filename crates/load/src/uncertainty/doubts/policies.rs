//! Policies of Cilium, Calico, Istio and others. Only the pods that they select are read, and not their rules.

use super::collector::{Doubt, DoubtAspect, DoubtCause, DoubtCollector, DoubtReach};
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::kafka::mention::says_kafka;
use kraftlint_reading::source::role_of;

/// How their kinds end, and the resource of Terraform.
pub(super) const KINDS: [&str; 6] = [
    "NetworkPolicy",
    "AuthorizationPolicy",
    "ServerAuthorization",
    "SecurityGroupPolicy",
    "TrafficPermission",
    "kubernetes_network_policy",
];

/// Where they choose their pods.
const SELECTORS: [&str; 5] = ["endpointSelector", "podSelector", "selector", "subject", "appliedTo"];

pub(super) fn find(notes: &mut DoubtCollector<'_>) {
    let (reader, model, objects) = (notes.reader, notes.model, notes.objects);
    if !model.nodes.iter().any(|node| model.is_pod(node)) {
        return;
    }

    for file in reader.sources.ids().filter(|file| reader.mentions(*file, &KINDS)) {
        let source = reader.sources.file(file);
        if notes.is_for_other_tool(file) {
            in_other_tool(notes, file);
        }
        let is_yaml = role_of(source.name()) == Some(Role::Yaml) || source.rendering().is_some();
        if is_yaml && !objects.is_input(file) {
            YamlValue::documents(&reader.yaml(file)).iter().for_each(|root| in_object(notes, root));
        }
    }
}

fn in_other_tool(notes: &mut DoubtCollector<'_>, file: FileId) {
    let code = notes.reader.code(file);
    // `enableNetworkPolicy` makes none.
    let is_switch = |start: usize| code.as_str().get(..start).is_some_and(|before| before.ends_with("nable"));
    for sign in KINDS {
        if let Some((start, _)) = code.as_str().match_indices(sign).find(|(start, _)| !is_switch(*start)) {
            notes.add(DoubtReach::Pods, doubt(Span::new(file, start..start + sign.len())));
        }
    }
}

fn in_object(notes: &mut DoubtCollector<'_>, root: &YamlValue) {
    let Some(kind) = root.text("kind").filter(|kind| ends_with_any(kind.as_str(), &KINDS)) else {
        return;
    };
    // Kubernetes' own policies have a reader.
    if root.str("apiVersion") == "networking.k8s.io/v1" {
        return;
    }

    let (model, labels) = (notes.model, wanted_labels(root.at("spec")));
    for node in notes.near(&DoubtReach::Pods, kind.span()) {
        if !is_elsewhere(model, root, node) && may_have(model, node, &labels) {
            notes.give(node, doubt(kind.span()));
        }
    }
}

/// The labels that each selected pod has. None if that is not plain to see.
fn wanted_labels(spec: &YamlValue) -> Vec<(String, String)> {
    let Some(selector) = SELECTORS.iter().map(|key| spec.get(key)).find(|value| value.place().is_some())
    else {
        return Vec::new();
    };
    // Calico writes `app == 'kafka'`.
    if let [key, "==", value] = *Vec::from_iter(selector.as_str().split_whitespace()) {
        return vec![(key.to_owned(), value.trim_matches(['\'', '"']).to_owned())];
    }

    let mut labels = selector.labels("matchLabels");
    // Cilium has prefixes and labels of its own.
    labels
        .retain(|(key, value)| !key.contains(':') && !key.contains("io.kubernetes.") && !value.contains('$'));
    labels
}

fn is_elsewhere(model: &Model, policy: &YamlValue, node: &Node) -> bool {
    let own = node.process.and_then(|at| model.namespace(at));
    // A policy in Istio's own namespace is for the whole mesh.
    own.is_some_and(|own| !["", "istio-system", own].contains(&policy.str("metadata.namespace")))
}

fn may_have(model: &Model, node: &Node, wanted: &[(String, String)]) -> bool {
    if let Some(pod) = model.pod(node).filter(|pod| !pod.labels.is_empty()) {
        let is_added = |key: &str| kraftlint_knowledge::kubernetes::POD_LABELS.contains(&key);
        return wanted.iter().all(|label| pod.labels.contains(label) || is_added(&label.0));
    }

    // The labels of an operator's pods repeat the names of its resources.
    let Some(member) = &node.member else { return true };
    let may_fit = |(key, value): &(String, String)| {
        key.contains("strimzi.io")
            || says_kafka(value)
            || value.contains(member.object.name.as_str())
            || member.pool.contains(value)
    };
    wanted.is_empty() || wanted.iter().any(may_fit)
}

fn doubt(place: Span) -> Doubt {
    DoubtCause::Policy.may_change(DoubtAspect::Ports, place)
}
