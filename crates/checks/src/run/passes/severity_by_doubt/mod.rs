//! Lowers the findings that depend on an assumption of the loader.
//!
//! A [`Doubt`] is a reason why what was read may not be what runs, such as a property file that may be unused. If a
//! finding depends on a doubt, it usually becomes a hint, and its help text states the assumption. [`dependence`]
//! decides whether a finding depends on a doubt, and [`max_severity`] how far it is lowered.
//!
//! A finding that breaks one of the six basic checks, such as a duplicate node id, stays a warning. So does "too few
//! brokers" if every node is a fully known pod, or both broker and controller. A few doubts make even these hints, for
//! example that their value may be replaced.
//!
//! Other passes lower findings for other reasons; `run/passes/assess.rs` lists them all.

pub(crate) mod catching_up;
mod dependence;
pub(super) mod parked;
pub(crate) mod plain_starts;
pub(crate) mod provisional;
pub(crate) mod stages;
mod unset;

use crate::base::prelude::*;
use dependence::Dependence;
use kraftlint_model::Clusters;
use kraftlint_model::uncertainty::doubts::{Doubt, DoubtCause, DoubtTarget, DoubtedClaim, DoubtedProgram};
use plain_starts::is_in_plain_start;

/// Lowers each finding according to the doubt that limits its severity most.
pub(crate) fn lower_findings(findings: &mut [Finding], cx: &Context<'_>, clusters: &Clusters) {
    let dependence = Dependence::new(cx.model, clusters);
    let stage_doubts = stages::doubts_by_finding(findings, cx, clusters);
    for (index, finding) in findings.iter_mut().enumerate().filter(|(_, finding)| can_be_lowered(finding)) {
        let unset_key_doubt = unset::doubt_about_unset_key(finding, cx);
        let nearby = nearby_doubts(finding, cx.model);
        let mut doubts = Vec::from_iter(nearby.filter(|doubt| dependence.depends_on(finding, doubt)));
        doubts.extend(controller_id_doubts(finding, cx.model));
        doubts.extend(&unset_key_doubt);

        // If every known command overrides the value, as in `ID=2 docker compose up`, the doubt about the value already
        // says so. The doubt about the assumed command without the override would lower the finding too far.
        let is_about_overridden_value =
            doubts.iter().any(|doubt| doubt.about == DoubtedClaim::ReplacedValueIsUsed)
                && is_in_plain_start(cx, finding);
        if !is_about_overridden_value {
            doubts.extend(stage_doubts.get(&index));
        }
        if let Some(doubt) = doubts.into_iter().min_by_key(|doubt| max_severity(finding, doubt)) {
            apply_doubt(finding, doubt, cx);
        }
    }
}

/// Appends to the help text of each warning why it is not an error, if its rule has given a reason.
pub(crate) fn explain_warnings(findings: &mut [Finding]) {
    for finding in findings.iter_mut().filter(|finding| finding.current_severity() == Severity::Warning) {
        if let Some(reason) = finding.impact.why_only_warning {
            finding.advice.push(format!("This is only a warning, because {reason}.").into());
        }
    }
}

/// Returns `true` if the finding assumes that there are no further settings or nodes than those in the files.
pub(crate) fn assumes_complete_input(finding: &Finding, cx: &Context<'_>, clusters: &Clusters) -> bool {
    let is_about_completeness = |doubt: &&Doubt| {
        matches!(
            doubt.about,
            DoubtedClaim::AllSettings(DoubtedProgram::Node(_)) | DoubtedClaim::AllNodes { .. }
        )
    };
    let dependence = Dependence::new(cx.model, clusters);
    let mut doubts = nearby_doubts(finding, cx.model).filter(is_about_completeness);
    doubts.any(|doubt| dependence.depends_on(finding, doubt))
        || unset::doubt_about_unset_key(finding, cx).is_some()
}

/// Returns `true` if doubts can lower this finding.
fn can_be_lowered(finding: &Finding) -> bool {
    // User-defined rules are about what is written, and KL903 is about the unread input itself.
    if finding.policy.is_some() || finding.code == Code::KL903 {
        return false;
    }
    // A hint about tidiness needs no proof, and a guessed hint already states its assumption.
    finding.is_error_or_warning()
        || !(finding.impact.effect == Effect::Hygiene || finding.assessment.is_guessed)
}

/// Lowers the finding to the [`max_severity`] for `doubt`, adds the assumption to its help text, and drops its fixes or
/// marks them unsafe where the doubt requires it. Does nothing unless the doubt is an assumption of the loader.
fn apply_doubt(finding: &mut Finding, doubt: &Doubt, cx: &Context<'_>) {
    let DoubtCause::Assumption(assumption) = &doubt.cause else { return };
    let ceiling = max_severity(finding, doubt);
    // If the assumption is wrong, the fix breaks what works. In a pasted text, even the files are a guess.
    if ceiling == Severity::Info || cx.is_from_partial_input(finding.primary.span.file) {
        finding.fixes.clear();
        finding.assessment.is_guessed = finding.is_error_or_warning();
    }
    // The node may run with other files or values, and then the fix changes a working node.
    if matches!(
        doubt.about,
        DoubtedClaim::NodeGetsFiles | DoubtedClaim::BuiltByHand | DoubtedClaim::ReplacedValueIsUsed
    ) {
        for fix in &mut finding.fixes {
            fix.safety = Safety::Unsafe;
        }
    }
    if finding.current_severity() >= ceiling {
        finding.lower(ceiling, assumption.clone());
    }
}

/// Returns the highest severity that a finding may have if it depends on this doubt.
fn max_severity(finding: &Finding, doubt: &Doubt) -> Severity {
    match doubt.about {
        DoubtedClaim::AsWritten | DoubtedClaim::ExcerptIsComplete => Severity::Info,
        DoubtedClaim::AllNodes { is_likely: true }
        | DoubtedClaim::NodeGetsFiles
        | DoubtedClaim::BuiltByHand
        | DoubtedClaim::ReplacedValueIsUsed
        | DoubtedClaim::InUse
        | DoubtedClaim::WholeFile(_) => Severity::Warning,
        // A script whose default is `localhost` runs against whichever cluster its user names.
        DoubtedClaim::BelongsToCluster if doubt.subject.as_deref().is_some_and(address::is_loopback) => {
            Severity::Info
        }
        // Any other default host, such as `kafka1`, points to this cluster.
        DoubtedClaim::BelongsToCluster if doubt.subject.is_some() => Severity::Warning,
        // KL807 (refused credentials) means that protocol and mechanism match, so the client is probably for this
        // cluster.
        DoubtedClaim::BelongsToCluster if finding.code == Code::KL807 => Severity::Warning,
        // The conflicting values are in the files, so the problem is likely despite the doubt.
        _ if finding.breaks_founding_check() => Severity::Warning,
        _ => Severity::Info,
    }
}

/// Returns the doubts about the finding's locations, its nodes and its cluster.
fn nearby_doubts<'m>(finding: &Finding, model: &'m Model) -> impl Iterator<Item = &'m Doubt> {
    let doubts = &model.doubts;
    let at_labels = finding.labels().flat_map(|(label, _)| doubts.at(label.span));
    let nodes = finding.nodes.iter().copied().map(DoubtTarget::Node);
    let targets = nodes.chain(finding.cluster.map(DoubtTarget::Cluster));
    at_labels.chain(targets.flat_map(|target| doubts.about(target)))
}

/// For KL118 (voter without a node), returns the doubts that the id of a controller which is not a voter may be
/// replaced, for example by `sed`. That controller may be the missing voter. Returns no doubts for other rules.
fn controller_id_doubts<'m>(finding: &Finding, model: &'m Model) -> Vec<&'m Doubt> {
    if finding.code != Code::KL118 {
        return Vec::new();
    }
    let mut doubts = Vec::new();
    for node in finding.nodes.iter().filter_map(|node| model.node(*node)).filter(|node| node.is_controller())
    {
        let is_unlisted = node.voter_ids().zip(node.id()).is_some_and(|(ids, id)| !ids.contains(&id));
        if is_unlisted && let Some(id) = node.id_setting() {
            doubts.extend(model.doubts.at(id.place().span()).filter(|doubt| doubt.is_for(node)));
        }
    }
    doubts.retain(|doubt| doubt.may_replace_text() && doubt.subject.is_none());
    doubts
}
