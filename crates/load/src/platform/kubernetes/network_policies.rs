//! The NetworkPolicies of Kubernetes, as far as they are about connections to a pod.
//!
//! Source: https://kubernetes.io/docs/concepts/services-networking/network-policies/

use crate::shared::reader::Reader;
use crate::shared::yaml_fields::{at, items, objects, texts};
use knowledge::kubernetes::POD_LABELS;
use model::{Model, NetworkPolicy, Peer, Rule};
use reading::source::{Candidate, FileId, Role, Span, path};
use reading::text::Text;
use reading::yaml::{NodeId, Tree};

/// The labels that a selector asks for, if it asks for nothing else.
fn selector(tree: &Tree, node: Option<NodeId>) -> Option<Vec<(String, String)>> {
    let get = |key: &str| at(tree, node?, &[key]);
    let labels = texts(tree, get("matchLabels"));
    // Kubernetes adds these to the pods of StatefulSets and Jobs.
    let is_added = |key: &str| POD_LABELS.contains(&key) || key.ends_with("job-name");
    let is_known = labels.iter().all(|(key, value)| !is_added(key) && !value.contains('$'));
    (is_known && get("matchExpressions").is_none()).then_some(labels)
}

/// Finds the policies in all manifests. All nodes must be there.
pub(crate) fn find(reader: &Reader<'_>, model: &mut Model, candidates: &[(Candidate, FileId)]) {
    for (candidate, file) in candidates.iter().filter(|(c, _)| c.role == Role::Yaml) {
        if !model.pods.is_empty() && reader.mentions(*file, &["NetworkPolicy"]) {
            let (tree, setup) = (reader.yaml(*file), model.setup(&candidate.path).to_owned());
            let policies = model.network_policies.entry(setup).or_default();
            // A template, or a kustomization with a patch.
            if tree.has_braces() || path::file_name(&candidate.path).starts_with("kustomization.") {
                policies.push(unknown(Text::hole(Span::new(*file, 0..0))));
            } else {
                policies.extend(objects(&tree).filter_map(|root| policy(&tree, root)));
            }
        }
    }
}

fn policy(tree: &Tree, root: NodeId) -> Option<NetworkPolicy> {
    let text = |keys: &[&str]| tree.str(at(tree, root, keys)?);
    let types = items(tree, at(tree, root, &["spec", "policyTypes"]));
    let is_for_ingress = types.is_empty() || types.iter().any(|one| tree.str(*one) == Some("Ingress"));
    (is_for_ingress && text(&["kind"]) == Some("NetworkPolicy")).then_some(())?;
    let name = tree.text(at(tree, root, &["metadata", "name"])?)?;
    // Calico has policies of this name, too.
    if text(&["apiVersion"]) != Some("networking.k8s.io/v1") {
        return Some(unknown(name));
    }
    let rules = items(tree, at(tree, root, &["spec", "ingress"])).into_iter().map(|one| rule(tree, one));
    Some(NetworkPolicy {
        name,
        namespace: text(&["metadata", "namespace"]).unwrap_or_default().to_owned(),
        pods: selector(tree, at(tree, root, &["spec", "podSelector"])),
        rules: rules.collect(),
    })
}

/// One that may allow anything.
fn unknown(name: Text) -> NetworkPolicy {
    NetworkPolicy {
        name,
        namespace: String::new(),
        pods: None,
        rules: vec![Rule { ports: None, from: None }],
    }
}

fn rule(tree: &Tree, rule: NodeId) -> Rule {
    let list = |key: &str| Some(items(tree, at(tree, rule, &[key]))).filter(|list| !list.is_empty());
    let range = |port: NodeId| {
        let number = |key: &str| tree.str(at(tree, port, &[key])?)?.parse().ok();
        let first = number("port")?;
        Some(first..=number("endPort").unwrap_or(first))
    };
    // Any pod may be in a namespace or in a block of addresses.
    let peer = |peer: NodeId| {
        let labels = selector(tree, Some(at(tree, peer, &["podSelector"])?))?;
        Some(Peer { labels, is_local: at(tree, peer, &["namespaceSelector"]).is_none() })
    };
    Rule {
        ports: list("ports").and_then(|ports| ports.into_iter().map(range).collect()),
        from: list("from").and_then(|peers| peers.into_iter().map(peer).collect()),
    }
}
