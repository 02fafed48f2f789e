//! The findings of a start that is only assumed, because each known command replaces a value in `.env` or a default.

use crate::base::prelude::*;
use crate::run::report::variants::stages::stage_of;
use kraftlint_reading::compose::StartEvidence;

const UNUSED_VALUE: &str = "Every start command that kraftlint found overrides this value. This finding assumes that you also run the \
     cluster without an override; if not, there is nothing to do.";

/// Makes warnings of the errors about a change that only such a start has.
pub(crate) fn lower_changes_of_plain_starts(found: &mut Vec<Finding>, cx: &Context<'_>) {
    // Without an earlier self, it would look like a second cluster on the disks of the first.
    found.retain(|finding| !is_of_plain_start(cx, finding) || was_there_before(cx, finding));
    // To correct or remove such a value is what its warning asks for.
    found.retain(|finding| finding.code != Code::KL975 || !is_of_plain_start(cx, finding));
    let of_known_starts = faults_of_known_starts(found, cx);
    for finding in found.iter_mut().filter(|finding| is_of_plain_start(cx, finding)) {
        if finding.is_serious() && !of_known_starts.contains(&fault(finding)) {
            finding.lower(Severity::Warning, UNUSED_VALUE);
        }
    }
}

/// Drops the findings of such a start, apart from the errors and warnings that no known start has. Returns the rules of those.
pub(crate) fn keep_own_faults(found: &mut Vec<Finding>, cx: &Context<'_>) -> Vec<Code> {
    if !found.iter().any(|finding| is_of_plain_start(cx, finding)) {
        return Vec::new();
    }
    let of_known_starts = faults_of_known_starts(found, cx);
    let is_own = |finding: &Finding| finding.is_serious() && !of_known_starts.contains(&fault(finding));
    found.retain(|finding| !is_of_plain_start(cx, finding) || is_own(finding));
    found.iter().filter(|finding| is_of_plain_start(cx, finding)).map(|finding| finding.code).collect()
}

pub(crate) fn is_of_plain_start(cx: &Context<'_>, finding: &Finding) -> bool {
    stage_of(cx, finding).is_some_and(|stage| stage.evidence == StartEvidence::Plain)
}

/// Whether a cluster is that of such a start.
pub(crate) fn is_plain_start(model: &Model, cluster: ClusterRef) -> bool {
    let stages = &model.compose.stages;
    let stage = stages.cluster_projects.get(&cluster).and_then(|project| stages.by_project.get(project));
    stage.is_some_and(|stage| stage.evidence == StartEvidence::Plain)
}

fn was_there_before(cx: &Context<'_>, finding: &Finding) -> bool {
    let stages = &cx.model.compose.stages;
    let project = finding.cluster.and_then(|cluster| stages.cluster_projects.get(&cluster));
    project.is_none_or(|project| stages.earlier_projects.contains_key(project))
}

fn faults_of_known_starts(found: &[Finding], cx: &Context<'_>) -> HashSet<(Code, Span)> {
    let serious = found.iter().filter(|finding| finding.is_serious());
    serious.filter(|finding| !is_of_plain_start(cx, finding)).map(fault).collect()
}

fn fault(finding: &Finding) -> (Code, Span) {
    (finding.code, finding.primary.span)
}
