//! The NetworkPolicies of Kubernetes, as far as they are about connections to a pod.
//!
//! Source: https://kubernetes.io/docs/concepts/services-networking/network-policies/

use super::reader::Reader;
use super::yaml_fields::{at, items, objects, texts};
use super::{Model, Node, POD_LABELS};
use reading::source::{Candidate, FileId, Role, Span, path};
use reading::text::Text;
use reading::yaml::{NodeId, Tree};
use std::ops::RangeInclusive;

/// The labels of a pod, or those that a selector asks for.
pub type Labels = [(String, String)];

/// A policy with rules for connections to its pods. Whatever none of their policies allows is dropped.
#[derive(Debug)]
pub struct NetworkPolicy {
    /// Its name.
    pub name: Text,
    /// Empty if it names none.
    pub namespace: String,
    /// The labels of its pods; `None` if they are unknown.
    pods: Option<Vec<(String, String)>>,
    rules: Vec<Rule>,
}

/// An entry of `ingress`.
#[derive(Debug)]
struct Rule {
    /// `None` if it may allow any.
    ports: Option<Vec<RangeInclusive<u16>>>,
    /// Who may connect; `None` if anybody may.
    from: Option<Vec<Peer>>,
}

/// An entry of `from`.
#[derive(Debug)]
struct Peer {
    labels: Vec<(String, String)>,
    /// It has no `namespaceSelector`, so it means the namespace of the policy.
    is_local: bool,
}

impl NetworkPolicy {
    fn read(tree: &Tree, root: NodeId) -> Option<NetworkPolicy> {
        let text = |keys: &[&str]| tree.str(at(tree, root, keys)?);
        let types = items(tree, at(tree, root, &["spec", "policyTypes"]));
        let is_for_ingress = types.is_empty() || types.iter().any(|one| tree.str(*one) == Some("Ingress"));
        (is_for_ingress && text(&["kind"]) == Some("NetworkPolicy")).then_some(())?;
        let name = tree.text(at(tree, root, &["metadata", "name"])?)?;
        // Calico has policies of this name, too.
        if text(&["apiVersion"]) != Some("networking.k8s.io/v1") {
            return Some(NetworkPolicy::unknown(name));
        }
        let rules =
            items(tree, at(tree, root, &["spec", "ingress"])).into_iter().map(|rule| Rule::read(tree, rule));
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

    /// Is it for all pods of its namespace?
    #[must_use]
    pub fn is_for_all(&self) -> bool {
        self.pods.as_ref().is_some_and(Vec::is_empty)
    }

    /// Is it for pods with these labels? `None` if that is unknown.
    #[must_use]
    pub fn selects(&self, labels: &Labels) -> Option<bool> {
        self.pods.as_deref().map(|wanted| fits(wanted, labels))
    }

    /// May it allow a connection to `port` from a pod with these labels? If they are unknown, from any pod.
    #[must_use]
    pub fn allows(&self, from: Option<&Labels>, is_in_other_namespace: bool, port: u16) -> bool {
        let is_it = |peer: &Peer| {
            from.is_none_or(|labels| fits(&peer.labels, labels)) && !(peer.is_local && is_in_other_namespace)
        };
        self.rules.iter().any(|rule| {
            rule.ports.as_ref().is_none_or(|ports| ports.iter().any(|range| range.contains(&port)))
                && rule.from.as_ref().is_none_or(|peers| peers.iter().any(is_it))
        })
    }
}

impl Rule {
    fn read(tree: &Tree, rule: NodeId) -> Rule {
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
}

/// The labels that a selector asks for, if it asks for nothing else.
fn selector(tree: &Tree, node: Option<NodeId>) -> Option<Vec<(String, String)>> {
    let get = |key: &str| at(tree, node?, &[key]);
    let labels = texts(tree, get("matchLabels"));
    // Kubernetes adds these to the pods of StatefulSets and Jobs.
    let is_added = |key: &str| POD_LABELS.contains(&key) || key.ends_with("job-name");
    let is_known = labels.iter().all(|(key, value)| !is_added(key) && !value.contains('$'));
    (is_known && get("matchExpressions").is_none()).then_some(labels)
}

fn fits(wanted: &Labels, labels: &Labels) -> bool {
    wanted.iter().all(|label| labels.contains(label))
}

/// Finds the policies in all manifests. All nodes must be there.
pub(super) fn find(reader: &Reader<'_>, model: &mut Model, candidates: &[(Candidate, FileId)]) {
    for (candidate, file) in candidates.iter().filter(|(c, _)| c.role == Role::Yaml) {
        if !model.pods.is_empty() && reader.mentions(*file, &["NetworkPolicy"]) {
            let (tree, setup) = (reader.yaml(*file), model.setup(&candidate.path).to_owned());
            let policies = model.network_policies.entry(setup).or_default();
            // A template, or a kustomization with a patch.
            if tree.has_braces() || path::file_name(&candidate.path).starts_with("kustomization.") {
                policies.push(NetworkPolicy::unknown(Text::hole(Span::new(*file, 0..0))));
            } else {
                policies.extend(objects(&tree).filter_map(|root| NetworkPolicy::read(&tree, root)));
            }
        }
    }
}

impl Model {
    /// The policies that may be applied together with a node.
    pub fn network_policies<'m>(&'m self, node: &'m Node) -> impl Iterator<Item = &'m NetworkPolicy> {
        let setups = path::upwards(&node.folder).filter(|folder| !folder.is_empty()).chain([""]);
        setups.filter_map(|setup| self.network_policies.get(setup)).flatten()
    }
}
