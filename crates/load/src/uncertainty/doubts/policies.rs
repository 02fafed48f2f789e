//! Finds network policies of Cilium, Calico, Istio and others. Only their pod selectors are read, not their rules.

use super::collector::{Doubt, DoubtAspect, DoubtCause, DoubtCollector, DoubtReach};
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::kafka::mention::contains_kafka;
use kraftlint_reading::source::role_of;

/// The endings of the policies' kinds, and the name of Terraform's resource.
pub(super) const KINDS: [&str; 6] = [
    "NetworkPolicy",
    "AuthorizationPolicy",
    "ServerAuthorization",
    "SecurityGroupPolicy",
    "TrafficPermission",
    "kubernetes_network_policy",
];

/// The keys in `spec` with which a policy selects its pods.
const SELECTORS: [&str; 5] = ["endpointSelector", "podSelector", "selector", "subject", "appliedTo"];

pub(super) fn find(collector: &mut DoubtCollector<'_>) {
    let (reader, model, objects) = (collector.reader, collector.model, collector.objects);
    if !model.nodes.iter().any(|node| model.is_pod(node)) {
        return;
    }

    for file in reader.sources.ids().filter(|file| reader.mentions(*file, &KINDS)) {
        let source = reader.sources.file(file);
        if collector.is_for_other_tool(file) {
            find_in_other_tool(collector, file);
        }
        let is_yaml = role_of(source.name()) == Some(Role::Yaml) || source.rendering().is_some();
        if is_yaml && !objects.is_excluded(file) {
            for root in YamlValue::documents(&reader.yaml(file)).iter() {
                find_in_object(collector, root);
            }
        }
    }
}

/// Adds a doubt about all pods for each kind of policy that `file` names, since its selectors cannot be read.
fn find_in_other_tool(collector: &mut DoubtCollector<'_>, file: FileId) {
    let code = collector.reader.code(file);
    // `enableNetworkPolicy` is a switch, and creates no policy. The first letter is left out to match `Enable` too.
    let is_switch = |start: usize| code.as_str().get(..start).is_some_and(|before| before.ends_with("nable"));
    for sign in KINDS {
        if let Some((start, _)) = code.as_str().match_indices(sign).find(|(start, _)| !is_switch(*start)) {
            collector.add(DoubtReach::Pods, policy_doubt(Span::new(file, start..start + sign.len())));
        }
    }
}

/// If the manifest `root` is a policy, adds a doubt about each pod that it may select.
fn find_in_object(collector: &mut DoubtCollector<'_>, root: &YamlValue) {
    let Some(kind) = root.text("kind").filter(|kind| ends_with_any(kind.as_str(), &KINDS)) else {
        return;
    };
    // Kubernetes' own NetworkPolicy is evaluated elsewhere.
    if root.str("apiVersion") == "networking.k8s.io/v1" {
        return;
    }

    let (model, labels) = (collector.model, selector_labels(root.lookup("spec")));
    for node in collector.nodes_near(&DoubtReach::Pods, kind.span()) {
        if !is_in_other_namespace(model, root, node) && may_have_labels(model, node, &labels) {
            collector.add_to_node(node, policy_doubt(kind.span()));
        }
    }
}

/// Returns the labels that every selected pod has. The list is empty if the selector is missing or not understood.
fn selector_labels(spec: &YamlValue) -> Vec<(String, String)> {
    let Some(selector) = SELECTORS.iter().map(|key| spec.get(key)).find(|value| value.place().is_some())
    else {
        return Vec::new();
    };
    // Calico writes `app == 'kafka'`.
    if let [key, "==", value] = *Vec::from_iter(selector.as_str().split_whitespace()) {
        return vec![(key.to_owned(), value.trim_matches(['\'', '"']).to_owned())];
    }

    let mut labels = selector.string_pairs("matchLabels");
    // Skip Cilium's own prefixes and labels, such as `k8s:io.kubernetes.pod.namespace`, and values with a variable.
    labels
        .retain(|(key, value)| !key.contains(':') && !key.contains("io.kubernetes.") && !value.contains('$'));
    labels
}

fn is_in_other_namespace(model: &Model, policy: &YamlValue, node: &Node) -> bool {
    let node_namespace = node.process.and_then(|process| model.namespace(process));
    let Some(node_namespace) = node_namespace else { return false };
    match policy.str("metadata.namespace") {
        // A policy without a namespace may be applied to any, and one in Istio's own namespace is for the whole mesh.
        "" | "istio-system" => false,
        policy_namespace => policy_namespace != node_namespace,
    }
}

/// Returns `true` if the node's pod may have the `wanted` labels.
fn may_have_labels(model: &Model, node: &Node, wanted: &[(String, String)]) -> bool {
    if let Some(pod) = model.pod(node).filter(|pod| !pod.labels.is_empty()) {
        let is_added_by_kubernetes = |key: &str| kraftlint_knowledge::kubernetes::POD_LABELS.contains(&key);
        return wanted.iter().all(|label| pod.labels.contains(label) || is_added_by_kubernetes(&label.0));
    }

    // The labels of an operator's pods repeat the names of its resources.
    let Some(member) = &node.operator_member else { return true };
    let may_be_operator_label = |(key, value): &(String, String)| {
        key.contains("strimzi.io")
            || contains_kafka(value)
            || value.contains(member.object.name.as_str())
            || member.pool.contains(value)
    };
    wanted.is_empty() || wanted.iter().any(may_be_operator_label)
}

fn policy_doubt(place: Span) -> Doubt {
    DoubtCause::Policy.may_change(DoubtAspect::Ports, place)
}
