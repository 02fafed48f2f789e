//! What becomes of the findings of general checks about the nodes that an operator makes.

use crate::rules::prelude::*;
use model::{Clusters, Member, Operator};

/// What a change does to ids, disks and voters. Strimzi decides that itself, as KL967 to KL969 say.
const LEFT_TO_STRIMZI: std::ops::RangeInclusive<Code> = Code::KL950..=Code::KL959;

/// Reports what several nodes of a cluster share once. Baselines and settings know a finding by the name of the cluster.
pub(crate) fn merge(found: &mut Sink, model: &Model, clusters: &Clusters) {
    let members =
        model.nodes.iter().filter_map(|node| Some((node.name.as_str(), (node, node.member.as_deref()?))));
    let members: HashMap<&str, (&Node, &Member)> = members.collect();
    if members.is_empty() {
        return;
    }
    let is_of_strimzi = |d: &Diagnostic| {
        let first = d.cluster.and_then(|at| model.node(*clusters.get(at)?.nodes.first()?)?.member.as_ref());
        first.is_some_and(|member| member.operator == Operator::Strimzi)
    };
    let mut firsts: HashMap<(Code, Span, model::NodeRef, String), usize> = HashMap::default();
    for mut finding in std::mem::take(found) {
        if LEFT_TO_STRIMZI.contains(&finding.code) && is_of_strimzi(&finding) {
            continue;
        }
        let Some((node, member)) = finding.nodes.first().and_then(|name| members.get(name.as_str())) else {
            found.push(finding);
            continue;
        };
        finding.fingerprint_node = Some(member.cluster.clone());
        let shared =
            |text: &str| text.replace(&node.title(), &member.cluster).replace(&node.name, &member.cluster);
        let message = shared(&finding.message);
        let key = (finding.code, finding.primary.span, member.first, format!("{} {message}", finding.rule()));
        let at = *firsts.entry(key).or_insert(found.len());
        match found.get_mut(at) {
            Some(first) => {
                first.message = message;
                finding.nodes.iter().for_each(|name| first.add_node(name));
            }
            None => found.push(finding),
        }
    }
}
