//! Lowers the findings that depend on an assumption of the loader.
//!
//! A rule says how severe a problem is. If the finding depends on a doubt, it usually becomes a hint, and its help text states the
//! assumption. `rests_on` decides whether it depends on the doubt, and `ceiling` how far it is lowered.
//!
//! A finding that breaks one of the six checks stays a warning, and so does "too few brokers" if every node is a pod, or both broker
//! and controller. These only become hints if their value may be replaced, or their command may not run.
//!
//! Other passes lower findings for other reasons; `run/passes/assess.rs` lists them all.

pub(crate) mod catching_up;
pub(super) mod parked;
pub(crate) mod plain_starts;
pub(crate) mod provisional;
mod stages;
mod unset;

use std::cell::OnceCell;

use crate::base::prelude::*;
use crate::base::report::FoundingCheck;
use kraftlint_model::Clusters;
use kraftlint_model::uncertainty::doubts::{Doubt, DoubtCause, DoubtTarget, DoubtedClaim, DoubtedProgram};
use plain_starts::is_of_plain_start;

/// Lowers each finding according to the doubt that limits its severity most.
pub(crate) fn findings(found: &mut [Finding], cx: &Context<'_>, clusters: &Clusters) {
    let places = Places::new();
    let of_stages = stages::doubts(found, cx, clusters);
    for (position, finding) in found.iter_mut().enumerate().filter(|(_, finding)| is_weighed(finding)) {
        let unset = unset::in_doubt(finding, cx);
        let beneath = near(finding, cx.model).filter(|doubt| rests_on(finding, doubt, cx, clusters, &places));
        let mut beneath = Vec::from_iter(beneath.chain(about_ids(finding, cx.model)).chain(&unset));
        // If the finding is for values that every known command replaces, the doubt about that value alone decides its severity.
        if !beneath
            .iter()
            .any(|doubt| doubt.about == DoubtedClaim::ReplacedValueIsUsed && is_of_plain_start(cx, finding))
        {
            beneath.extend(of_stages.get(&position));
        }
        let Some(doubt) = beneath.into_iter().min_by_key(|doubt| ceiling(finding, doubt)) else { continue };
        lower(finding, doubt, cx);
    }
}

/// Appends to the help text of each warning why it is not an error, if its rule has given a reason.
pub(crate) fn explain_warnings(found: &mut [Finding]) {
    for finding in found.iter_mut().filter(|finding| finding.current_severity() == Severity::Warning) {
        if let Some(reason) = finding.impact.why_only_warning {
            finding.advice.push(format!("This is only a warning, because {reason}.").into());
        }
    }
}

/// Whether the finding assumes that there are no further settings or nodes. Files saved from running nodes settle that question.
pub(crate) fn assumes_no_more(finding: &Finding, cx: &Context<'_>, clusters: &Clusters) -> bool {
    let is_about_more = |doubt: &&Doubt| {
        matches!(
            doubt.about,
            DoubtedClaim::AllSettings(DoubtedProgram::Node(_)) | DoubtedClaim::AllNodes { .. }
        )
    };
    near(finding, cx.model)
        .filter(is_about_more)
        .any(|doubt| rests_on(finding, doubt, cx, clusters, &Places::new()))
        || unset::in_doubt(finding, cx).is_some()
}

/// Whether doubts can lower this finding. The user's own rules are about what is written, KL903 is about the gaps themselves, a hint
/// about tidiness needs no proof, and a guessed hint already states its assumption.
fn is_weighed(finding: &Finding) -> bool {
    let is_tidiness = finding.impact.effect == Effect::Hygiene && !finding.is_serious();
    let names_its_guess = finding.assessment.is_guessed && !finding.is_serious();
    finding.policy.is_none() && finding.code != Code::KL903 && !is_tidiness && !names_its_guess
}

/// Lowers the finding to the ceiling of `doubt`, and adds the assumption to its help text. Only assumptions of the loader have this
/// effect.
fn lower(finding: &mut Finding, doubt: &Doubt, cx: &Context<'_>) {
    let DoubtCause::Assumption(text) = &doubt.cause else { return };
    let ceiling = ceiling(finding, doubt);
    // If the assumption is wrong, the fix breaks what works. In a pasted text, even the files are a guess.
    if ceiling == Severity::Info || cx.is_picked(finding.primary.span.file) {
        finding.fixes.clear();
        finding.assessment.is_guessed = finding.is_serious();
    }
    // With other files, the node may run, and then the fix changes it.
    if matches!(
        doubt.about,
        DoubtedClaim::NodeGetsFiles | DoubtedClaim::BuiltByHand | DoubtedClaim::ReplacedValueIsUsed
    ) {
        finding.fixes.iter_mut().for_each(|fix| fix.safety = Safety::Unsafe);
    }
    if finding.current_severity() >= ceiling {
        finding.lower(ceiling, text.clone());
    }
}

/// The highest severity that a finding may have if it depends on this doubt.
fn ceiling(finding: &Finding, doubt: &Doubt) -> Severity {
    match doubt.about {
        DoubtedClaim::AsWritten | DoubtedClaim::ExampleIsLiteral | DoubtedClaim::ExcerptIsComplete => {
            Severity::Info
        }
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
        DoubtedClaim::BelongsToCluster if doubt.subject.is_some() => Severity::Warning,
        // The protocol and the mechanism match, which suggests that the client is meant for this cluster.
        DoubtedClaim::BelongsToCluster if finding.code == Code::KL807 => Severity::Warning,
        // The conflicting values are in the files, so the problem is likely despite the doubt.
        _ if finding.is_founding() => Severity::Warning,
        _ => Severity::Info,
    }
}

/// The doubts about the finding's locations, its nodes and its cluster.
fn near<'m>(finding: &Finding, model: &'m Model) -> impl Iterator<Item = &'m Doubt> {
    let doubts = &model.doubts;
    let of_places = finding.labels().flat_map(|(label, _)| doubts.at(label.span));
    let subjects =
        finding.nodes.iter().copied().map(DoubtTarget::Node).chain(finding.cluster.map(DoubtTarget::Cluster));
    of_places.chain(subjects.flat_map(|subject| doubts.about(subject)))
}

/// For KL118: the doubts that the id of an unlisted controller may be replaced. In that case, the voter may have a node after all.
fn about_ids<'m>(finding: &Finding, model: &'m Model) -> Vec<&'m Doubt> {
    if finding.code != Code::KL118 {
        return Vec::new();
    }
    let mut doubts = Vec::new();
    for node in finding.nodes.iter().filter_map(|at| model.node(*at)).filter(|node| node.is_controller()) {
        let is_unlisted = node.voter_ids().zip(node.id()).is_some_and(|(ids, id)| !ids.contains(&id));
        if let Some(id) = node.id_setting().filter(|_| is_unlisted) {
            doubts.extend(model.doubts.at(id.place().span()).filter(|doubt| doubt.is_for(node)));
        }
    }
    doubts.retain(|doubt| doubt.may_replace_text() && doubt.subject.is_none());
    doubts
}

/// Whether the finding could be false if the doubt is justified.
fn rests_on(
    finding: &Finding,
    doubt: &Doubt,
    cx: &Context<'_>,
    clusters: &Clusters,
    places: &Places,
) -> bool {
    match &doubt.about {
        _ if !is_in_project(finding, doubt, cx.model, clusters) => false,
        // The rules handle these doubts themselves, and so does `unset`.
        DoubtedClaim::Aspect(_) => false,
        DoubtedClaim::AsWritten | DoubtedClaim::NodeGetsFiles
            if doubt.subject.as_deref().is_some_and(|key| !relies_on(finding, key, cx.model)) =>
        {
            false
        }
        DoubtedClaim::AsWritten | DoubtedClaim::ReplacedValueIsUsed => true,
        DoubtedClaim::ExampleIsLiteral => provisional::may_be_left_to_fill_in(finding),
        // Compose and Kubernetes reject the file without looking at Kafka's settings.
        DoubtedClaim::NodeGetsFiles | DoubtedClaim::BuiltByHand | DoubtedClaim::AllSettings(_)
            if finding.impact.refused_by == Some(RefusedBy::Compose) =>
        {
            false
        }
        DoubtedClaim::AllSettings(_) if finding.impact.refused_by == Some(RefusedBy::Kubernetes) => false,
        DoubtedClaim::NodeGetsFiles => true,
        DoubtedClaim::BuiltByHand => !is_fault_of_property_files(finding, cx.model),
        DoubtedClaim::ExcerptIsComplete => files_of(finding).len() < 2,
        DoubtedClaim::InUse => !finding.assessment.is_among_containers,
        DoubtedClaim::OneCluster => finding.nodes.len() > 1 && !stops_in_any_cluster(finding, cx.model),
        DoubtedClaim::JoinedByVoter => !finding.assessment.holds_without_join,
        DoubtedClaim::BelongsToCluster => {
            !finding.nodes.is_empty()
                || shows_cluster(finding, places.get_or_init(|| places_of(cx.model, clusters)))
        }
        DoubtedClaim::Merged(files) => {
            files_of(finding).iter().filter(|file| files.contains(file)).count() > 1
        }
        DoubtedClaim::AllSettings(program) => unset::is_needed(finding, *program, cx.model),
        DoubtedClaim::WholeFile(node) => unset::is_needed(finding, DoubtedProgram::Node(*node), cx.model),
        DoubtedClaim::AllNodes { .. } => finding.assessment.counts_brokers,
    }
}

/// Whether the property files of the finding's nodes have the problem by themselves, wherever they run.
fn is_fault_of_property_files(finding: &Finding, model: &Model) -> bool {
    let nodes = Vec::from_iter(finding.nodes.iter().filter_map(|at| model.node(*at)));
    let files: HashSet<&FileId> = nodes.iter().flat_map(|node| &node.mounted_files).collect();
    // A label at the name of a node says that its file does not set the key.
    let is_in_files =
        |place: Span| files.contains(&place.file) || nodes.iter().any(|node| node.anchor == place);

    let needs_network =
        finding.broken_checks().contains(&FoundingCheck::ControllerPort) && finding.code != Code::KL117;
    let is_about_settings = finding.is_founding() || finding.impact.refused_by.is_some();
    is_about_settings && !needs_network && finding.labels().all(|(label, _)| is_in_files(label.span))
}

/// False if the doubt is limited to a project that none of the finding's nodes is in.
fn is_in_project(finding: &Finding, doubt: &Doubt, model: &Model, clusters: &Clusters) -> bool {
    let of_cluster = finding.cluster.and_then(|at| clusters.get(at)).map(|cluster| &cluster.nodes);
    let nodes = if finding.nodes.is_empty() { of_cluster } else { Some(&finding.nodes) };
    doubt.project.is_none()
        || nodes
            .is_none_or(|nodes| nodes.iter().filter_map(|at| model.node(*at)).any(|node| doubt.is_for(node)))
}

/// Whether the problem keeps containers of one deployment from starting. They run together, whichever clusters they belong to.
fn stops_in_any_cluster(finding: &Finding, model: &Model) -> bool {
    let deployments = finding.nodes.iter().map(|at| Some(model.node(*at)?.process?.deployment));
    finding.impact.effect == Effect::RefusesStart && matches!(distinct(deployments)[..], [Some(_)])
}

/// Whether the finding names the key, or points at the value that one of its nodes has for that key.
fn relies_on(finding: &Finding, key: &str, model: &Model) -> bool {
    let is_shown =
        |setting: &Setting| finding.labels().any(|(label, _)| setting.value.place().contains(label.span));
    finding.has_key(key)
        || finding.nodes.iter().filter_map(|at| model.node(*at)?.settings.get(key)).any(is_shown)
}

/// The spans of the values and anchors of each cluster's nodes and topics, sorted. Computed on first use.
type Places = OnceCell<Vec<(ClusterRef, Span)>>;

/// Whether some of the finding's evidence is in a node or a topic of its cluster.
fn shows_cluster(finding: &Finding, places: &[(ClusterRef, Span)]) -> bool {
    let Some(cluster) = finding.cluster else { return false };
    finding.assessment.counts_brokers
        || finding.labels().any(|(label, _)| {
            let end = places.partition_point(|(at, place)| {
                (*at, place.file, place.start) <= (cluster, label.span.file, label.span.start)
            });
            places
                .get(..end)
                .and_then(<[_]>::last)
                .is_some_and(|(at, place)| *at == cluster && place.contains(label.span))
        })
}

fn places_of(model: &Model, clusters: &Clusters) -> Vec<(ClusterRef, Span)> {
    let mut places = Vec::new();
    for (at, cluster) in clusters.entries() {
        for node in cluster.nodes.iter().filter_map(|at| model.node(*at)) {
            places.extend(
                node.settings.iter().map(|setting| (at, setting.value.span())).chain([(at, node.anchor)]),
            );
        }
        let topics = model.topic_files.get(&Some(at)).into_iter().flatten();
        places.extend(topics.filter_map(|topic| Some((at, topic.max_message_bytes.as_ref()?.span()))));
    }
    distinct(places)
}

fn files_of(finding: &Finding) -> Vec<FileId> {
    distinct(finding.labels().map(|(label, _)| label.span.file))
}
