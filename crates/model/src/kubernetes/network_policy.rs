//! The NetworkPolicies of Kubernetes.

use std::ops::RangeInclusive;

use kraftlint_reading::text::Text;

/// The labels of a pod, or those that a selector asks for. For an entry of `matchExpressions`, the value is as kubectl
/// writes it, `in (a,b)` or `notin (a)`, with `*` for any value. No real value has a space.
pub type Labels = [(String, String)];

/// A NetworkPolicy with its rules for one direction. Traffic of the selected pods is dropped unless one of their policies allows it.
#[derive(Debug)]
pub struct NetworkPolicy {
    pub name: Text,
    /// Empty if the policy has no namespace.
    pub namespace: String,
    /// The labels that `podSelector` requires; `None` if they are unknown.
    pub pod_selector: Option<Vec<(String, String)>>,
    pub rules: Vec<NetworkPolicyRule>,
}

impl NetworkPolicy {
    /// Returns `true` if the policy selects all pods of its namespace.
    pub fn selects_all_pods(&self) -> bool {
        self.pod_selector.as_ref().is_some_and(Vec::is_empty)
    }

    /// Returns whether the policy selects pods with these labels, or `None` if that is unknown.
    pub fn selects(&self, labels: &Labels) -> Option<bool> {
        self.pod_selector.as_deref().map(|wanted| matches_selector(wanted, labels))
    }

    /// Returns `true` if the policy may allow a connection on `port` with a peer that has these labels. `None` stands for any pod.
    pub fn allows(&self, peer_labels: Option<&Labels>, is_in_other_namespace: bool, port: u16) -> bool {
        let matches_peer = |peer: &NetworkPolicyPeer| {
            let matches_namespace = !peer.is_same_namespace || !is_in_other_namespace;
            peer_labels.is_none_or(|labels| matches_selector(&peer.labels, labels)) && matches_namespace
        };
        self.rules.iter().any(|rule| {
            rule.ports.as_ref().is_none_or(|ports| ports.iter().any(|range| range.contains(&port)))
                && rule.peers.as_ref().is_none_or(|peers| peers.iter().any(matches_peer))
        })
    }
}

/// An entry of `ingress` or `egress`.
#[derive(Debug)]
pub struct NetworkPolicyRule {
    /// The allowed ports; `None` if the rule may allow any port.
    pub ports: Option<Vec<RangeInclusive<u16>>>,
    /// The allowed peers; `None` if the rule may allow any peer.
    pub peers: Option<Vec<NetworkPolicyPeer>>,
}

/// An entry of `from` or `to`.
#[derive(Debug)]
pub struct NetworkPolicyPeer {
    /// The labels of the pods.
    pub labels: Vec<(String, String)>,
    /// Whether the entry has no `namespaceSelector`, so that it only matches pods in the namespace of the policy.
    pub is_same_namespace: bool,
}

fn matches_selector(selector: &Labels, labels: &Labels) -> bool {
    selector.iter().all(|(key, requirement)| {
        let actual = labels.iter().find(|(name, _)| name == key).map(|(_, value)| value.as_str());
        meets_requirement(actual, requirement)
    })
}

/// Returns `true` if the value of a label, or its absence, meets a requirement in the notation of [`Labels`].
fn meets_requirement(actual: Option<&str>, requirement: &str) -> bool {
    let Some((operator, values)) = requirement.split_once(' ') else { return actual == Some(requirement) };

    let mut values = values.trim_matches(['(', ')']).split(',');
    let is_among = actual.is_some_and(|actual| values.any(|value| value == actual || value == "*"));
    is_among == (operator == "in")
}

#[cfg(test)]
mod tests {
    use super::meets_requirement;

    #[test]
    fn label_requirements() {
        assert!(meets_requirement(Some("kafka"), "kafka"));
        assert!(meets_requirement(Some("b"), "in (a,b)"));
        assert!(!meets_requirement(Some("a"), "notin (a)"));
        assert!(!meets_requirement(None, "in (*)"));
        assert!(meets_requirement(None, "notin (a)"));
    }
}
