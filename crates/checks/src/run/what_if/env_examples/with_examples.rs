//! Limits the severity of the findings that only exist with the values of an example.

use super::counterparts::FindingIndex;
use super::examples::{Examples, lines_with_variables};
use crate::base::prelude::*;
use crate::base::settings::Settings;
use kraftlint_model::LoadedModel;

/// Sets a ceiling on the findings that only exist, or are more severe, with the examples, except KL903, and drops their
/// fixes. Findings that both runs have stay visible.
///
/// Returns the indexes of the findings that would be errors or warnings if the examples were the real files.
pub(super) fn limit(
    findings: &mut [Finding],
    loaded: &LoadedModel,
    settings: &Settings,
    own_index: &FindingIndex,
    without_examples: &FindingIndex,
    examples: &Examples,
) -> HashSet<usize> {
    let mut serious = HashSet::default();
    for (index, (finding, severity)) in findings.iter_mut().zip(&own_index.severities).enumerate() {
        let counterpart = without_examples.counterpart(finding, &loaded.sources);
        if let Some(counterpart) = counterpart {
            counterpart.preserve_visibility(finding, loaded);
        }
        if finding.code == Code::KL903 {
            continue;
        }
        if *severity > Severity::Info {
            serious.insert(index);
        }
        let severity_without = counterpart.map(|counterpart| counterpart.severity);
        if severity_without >= Some(*severity) {
            continue;
        }

        // In a comparison, a volume that misses the log directories (KL304) is the only sign that its mount has moved.
        let may_lose_data =
            finding.code == Code::KL304 && settings.run.is_compared && !settings.run.is_for_plan;
        let ceiling = if may_lose_data || is_likely_real_problem(finding, loaded) {
            Severity::Warning
        } else {
            Severity::Info
        };
        finding.assessment.example_ceiling = severity_without.max(Some(ceiling));
        finding.advice.push(examples.nearest(finding, &loaded.sources).assumption().into());
        finding.fixes.clear();
    }
    serious
}

/// Returns `true` if a finding breaks one of the six checks, and is more than a sign that the example has yet to be
/// filled in.
fn is_likely_real_problem(finding: &Finding, loaded: &LoadedModel) -> bool {
    use Code::{KL101, KL102, KL105, KL111, KL114, KL118, KL119, KL123, KL201, KL206, KL227, KL505};
    let cluster = finding.cluster.and_then(|cluster| loaded.clusters.get(cluster));
    let nodes = Vec::from_iter(
        cluster.iter().flat_map(|cluster| &cluster.nodes).filter_map(|node| loaded.model.node(*node)),
    );
    let is_unfilled = match finding.code {
        // A missing id, or one that is not a voter: one example for all hosts only shows where the id goes.
        KL102 | KL114 => nodes.len() == 1 && cluster.is_some_and(|cluster| !cluster.is_complete),
        // A duplicate id: all hosts get the same default, because their examples leave the id empty.
        KL101 if !are_in_one_project(&nodes) => {
            finding.nodes.len() == nodes.len() && only_has_defaults(finding, loaded)
        }
        // A voter without a node: with three or more nodes in one project, no other hosts are left to fill in.
        KL118 => !are_in_one_project(&nodes) || nodes.len() <= 2,
        // A value that cannot be parsed, or an unknown host.
        KL105 | KL111 | KL123 | KL201 | KL206 | KL505 | KL119 | KL227 => true,
        _ => false,
    };
    finding.breaks_founding_check() && !is_unfilled && !may_be_several_clusters(&nodes)
}

fn are_in_one_project(nodes: &[&Node]) -> bool {
    distinct(nodes.iter().map(|node| node.process.map(|process| process.deployment))).len() == 1
}

/// Returns `true` if a finding is about variables, but points to no value in an example.
fn only_has_defaults(finding: &Finding, loaded: &LoadedModel) -> bool {
    let examples = &loaded.model.compose.env_examples;
    !lines_with_variables(finding, &loaded.model, &loaded.sources).is_empty()
        && finding.labels().all(|(label, _)| !examples.contains_key(&label.span.file))
}

/// Returns `true` if nodes without known ids have voter lists with nothing in common. Then only their folders suggest
/// one cluster.
fn may_be_several_clusters(nodes: &[&Node]) -> bool {
    let mut lists =
        nodes.iter().filter(|node| node.id().is_none()).filter_map(|node| node.quorum_addresses());
    let Some(first) = lists.next() else { return false };
    lists.any(|list| list.iter().all(|voter| !first.contains(voter)))
}
