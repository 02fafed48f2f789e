//! A warning needs a consequence for this deployment. Without one, a finding is a hint that says why.

use crate::base::finding::{Correction, Meant};
use crate::base::prelude::*;
use model::Clusters;
use model::inferred::Inferred;
use model::throwaway::is_throwaway;

const TEST_DATA: &str = "This is only a hint because the file is test data; to check it as a deployment, pass its folder as PATH.";
const THROWAWAY: &str = "This is only a hint because the cluster runs on one machine and has no lasting disk; \
    with `--deployment prod`, it is a warning.";

/// Makes hints of the findings that cost nothing here.
pub(super) fn lower(found: &mut [Finding], cx: &Context<'_>, clusters: &Clusters) {
    let throwaway = throwaway_clusters(found, cx, clusters);

    // The user's own rules are as severe as the user says.
    for finding in found.iter_mut().filter(|finding| finding.policy.is_none()) {
        let Some(why) = why_harmless(finding, cx, &throwaway) else { continue };
        finding.severity = Severity::Info;
        finding.advice.push(why);
    }
}

fn why_harmless(finding: &Finding, cx: &Context<'_>, throwaway: &HashSet<ClusterRef>) -> Option<Advice> {
    if finding.severity > Severity::Info && is_about_test_data(finding, cx) {
        return Some(TEST_DATA.into());
    }
    if finding.severity == Severity::Error {
        return None;
    }
    if durable_cluster(finding).is_some_and(|cluster| throwaway.contains(&cluster)) {
        return Some(THROWAWAY.into());
    }

    let reason = why_nothing_changes(finding.correction.as_ref()?)?;
    Some(format!("This is only a hint because {reason}; `[severity]` in kraftlint.toml can raise it.").into())
}

/// Are all of its places and nodes in such files?
fn is_about_test_data(finding: &Finding, cx: &Context<'_>) -> bool {
    let data = &Inferred::of(cx.model).test_data;
    let labels = finding.labels().map(|(label, _)| label.span);
    let nodes = finding.nodes.iter().filter_map(|at| cx.model.node(*at)).map(|node| node.anchor);
    labels.chain(nodes).all(|place| data.contains(&cx.sources.origin(place).file))
}

/// The cluster of a warning about durability.
fn durable_cluster(finding: &Finding) -> Option<ClusterRef> {
    if finding.code.meta().is_about_durability && finding.severity == Severity::Warning {
        finding.cluster
    } else {
        None
    }
}

/// Only looks at the clusters that have a warning about durability.
fn throwaway_clusters(found: &[Finding], cx: &Context<'_>, clusters: &Clusters) -> HashSet<ClusterRef> {
    let mut asked: HashSet<ClusterRef> = found.iter().filter_map(durable_cluster).collect();
    let is_for_a_trial = |cluster| !cx.is_production(cluster) && is_throwaway(cx.model, cluster);
    asked.retain(|at| clusters.get(*at).is_some_and(is_for_a_trial));
    asked
}

fn why_nothing_changes(correction: &Correction) -> Option<String> {
    let settings = match correction {
        Correction::Idle(reason) => return Some((*reason).to_owned()),
        Correction::Sets(settings) => settings,
    };
    if !settings.iter().all(Meant::is_in_effect) {
        return None;
    }

    match distinct(settings.iter().map(|meant| meant.key.as_str())).as_slice() {
        [] => None,
        [key] => Some(format!("{key} already has this value")),
        keys => Some(format!("{} already have these values", join_names(keys))),
    }
}
