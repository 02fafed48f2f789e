//! The NetworkPolicies of Kubernetes.

use std::ops::RangeInclusive;

use kraftlint_reading::text::Text;

/// The labels of a pod, or those that a selector asks for. For an entry of `matchExpressions`, the value is as kubectl
/// writes it, `in (a,b)` or `notin (a)`, with `*` for any value. No real value has a space.
pub type Labels = [(String, String)];

/// A policy with its rules for one direction. Whatever none of their policies allows is dropped.
#[derive(Debug)]
pub struct NetworkPolicy {
    /// Its name.
    pub name: Text,
    /// Empty if it names none.
    pub namespace: String,
    /// The labels of its pods; `None` if they are unknown.
    pub pods: Option<Vec<(String, String)>>,
    /// What it allows.
    pub rules: Vec<NetworkPolicyRule>,
}

/// An entry of `ingress` or `egress`.
#[derive(Debug)]
pub struct NetworkPolicyRule {
    /// `None` if it may allow any.
    pub ports: Option<Vec<RangeInclusive<u16>>>,
    /// Who may be at the other end; `None` if anybody may.
    pub from: Option<Vec<NetworkPolicyPeer>>,
}

/// An entry of `from` or `to`.
#[derive(Debug)]
pub struct NetworkPolicyPeer {
    /// The labels of the pods.
    pub labels: Vec<(String, String)>,
    /// It has no `namespaceSelector`, so it means the namespace of the policy.
    pub is_local: bool,
}

impl NetworkPolicy {
    /// Is it for all pods of its namespace?
    pub fn is_for_all(&self) -> bool {
        self.pods.as_ref().is_some_and(Vec::is_empty)
    }

    /// Is it for pods with these labels? `None` if that is unknown.
    pub fn selects(&self, labels: &Labels) -> Option<bool> {
        self.pods.as_deref().map(|wanted| fits(wanted, labels))
    }

    /// May it allow a connection to `port`, with a pod of these labels at the other end? `None` is any pod.
    pub fn allows(&self, from: Option<&Labels>, is_in_other_namespace: bool, port: u16) -> bool {
        let is_it = |peer: &NetworkPolicyPeer| {
            from.is_none_or(|labels| fits(&peer.labels, labels)) && !(peer.is_local && is_in_other_namespace)
        };
        self.rules.iter().any(|rule| {
            rule.ports.as_ref().is_none_or(|ports| ports.iter().any(|range| range.contains(&port)))
                && rule.from.as_ref().is_none_or(|peers| peers.iter().any(is_it))
        })
    }
}

fn fits(wanted: &Labels, labels: &Labels) -> bool {
    wanted.iter().all(|(key, wanted)| {
        let own = labels.iter().find(|(own, _)| own == key).map(|(_, value)| value);
        let Some((operator, values)) = wanted.split_once(' ') else { return own == Some(wanted) };

        let mut values = values.trim_matches(['(', ')']).split(',');
        let is_among = own.is_some_and(|own| values.any(|value| value == own || value == "*"));
        is_among == (operator == "in")
    })
}
