//! What to do about a wrong node id if each pod derives its id from its number.

use crate::base::prelude::*;

/// Adds that to the help. Nobody can give a single pod another id.
pub(crate) fn advise(cx: &Context<'_>, found: &mut [Finding]) {
    let model = cx.model;
    let advice = |code| match code {
        Code::KL101 | Code::KL115 => Some(
            "The node ids come from the pod ordinals, so the ids of two StatefulSets overlap. Add an offset \
             in the StatefulSet that has no data yet: $((100 + ${HOSTNAME##*-})) in its start script, or \
             `ordinals: {start: 100}`.",
        ),
        Code::KL114 => {
            Some("The node ids come from the pod ordinals, so list each pod with the id that it gets.")
        }
        _ => None,
    };
    // Bitnami's chart has values for that.
    let is_numbered = |node: &&Node| model.ordinal(node).is_some() && !model.is_from_bitnami_values(node);
    let pods = std::cell::LazyCell::new(|| -> HashMap<NodeRef, &Node> {
        model.nodes.iter().filter(is_numbered).map(|node| (node.node_ref, node)).collect()
    });
    for finding in found {
        let Some(advice) = advice(finding.code) else { continue };
        let has_own_id = |pod: &&Node| model.siblings(pod).iter().any(|other| other.id() != pod.id());
        if !finding.nodes.is_empty() && finding.nodes.iter().all(|at| pods.get(at).is_some_and(has_own_id)) {
            finding.advice.push(advice.into());
            // Baselines know it by its first key alone.
            finding.keys.truncate(1);
        }
    }
}
