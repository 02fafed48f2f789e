//! Decides how sure each finding is. A rule says how bad a fault is; with a guess of loading beneath it, it is a hint that names the guess.

pub(crate) mod catching_up;
mod unset;

use crate::base::prelude::*;
use crate::run::founding::answers::is_founding;
use model::Clusters;
use model::guess::{Guess, Premise, Program, Subject};
use model::inferred::Inferred;

pub(super) fn findings(found: &mut [Finding], cx: &Context<'_>, clusters: &Clusters) {
    for finding in found.iter_mut().filter(|finding| is_weighed(finding)) {
        let doubt = unset::in_doubt(finding, cx);
        let beneath = near(finding, cx.model).filter(|guess| rests_on(finding, guess, cx, clusters));
        let Some(guess) = beneath.chain(&doubt).min_by_key(|guess| ceiling(finding, guess)) else { continue };
        lower(finding, guess);
    }
}

/// Does it assume that there are no other settings or nodes? Saved files settle that.
pub(super) fn assumes_no_more(finding: &Finding, cx: &Context<'_>, clusters: &Clusters) -> bool {
    let is_about_more = |guess: &&Guess| {
        matches!(guess.premise, Premise::AllSettings(Program::Node(_)) | Premise::AllNodes { .. })
    };
    near(finding, cx.model).filter(is_about_more).any(|guess| rests_on(finding, guess, cx, clusters))
        || unset::in_doubt(finding, cx).is_some()
}

/// The user's own rules are about what is written, KL903 is about the gaps themselves, and tidiness needs no proof.
fn is_weighed(finding: &Finding) -> bool {
    let is_tidiness = finding.effect == Effect::Hygiene && finding.severity == Severity::Info;
    finding.policy.is_none() && finding.code != Code::KL903 && !is_tidiness
}

fn lower(finding: &mut Finding, guess: &Guess) {
    let ceiling = ceiling(finding, guess);
    if finding.severity < ceiling {
        return;
    }

    // If the guess is wrong, the fix breaks what works.
    if ceiling == Severity::Info {
        finding.fixes.clear();
        finding.is_guessed = finding.severity > Severity::Info;
    }
    finding.severity = ceiling;
    finding.advice.push(guess.text.to_string().into());
}

/// The highest severity that a finding keeps with this guess beneath it.
fn ceiling(finding: &Finding, guess: &Guess) -> Severity {
    match guess.premise {
        Premise::AsWritten => Severity::Info,
        Premise::AllNodes { is_likely: true } | Premise::Placed => Severity::Warning,
        // The values are written down, and they do not fit.
        _ if is_founding(finding) => Severity::Warning,
        _ => Severity::Info,
    }
}

/// The guesses about its places, its nodes and its cluster.
fn near<'m>(finding: &Finding, model: &'m Model) -> impl Iterator<Item = &'m Guess> {
    let guesses = &Inferred::of(model).guesses;
    let of_places = finding.labels().flat_map(|(label, _)| guesses.at(label.span));
    let subjects =
        finding.nodes.iter().copied().map(Subject::Node).chain(finding.cluster.map(Subject::Cluster));
    of_places.chain(subjects.flat_map(|subject| guesses.about(subject)))
}

fn rests_on(finding: &Finding, guess: &Guess, cx: &Context<'_>, clusters: &Clusters) -> bool {
    match &guess.premise {
        Premise::AsWritten => true,
        Premise::Placed => finding.refused_by != Some(RefusedBy::Compose),
        Premise::OneCluster => finding.nodes.len() > 1,
        Premise::Together => !finding.nodes.is_empty() || shows_cluster(finding, cx, clusters),
        Premise::Merged(files) => files_of(finding).iter().filter(|file| files.contains(file)).count() > 1,
        Premise::AllSettings(program) => unset::is_needed(finding, *program, cx.model),
        Premise::AllNodes { .. } => finding.counts_brokers,
    }
}

/// Does it count the brokers, or is some of its evidence in a node or a topic of its cluster?
fn shows_cluster(finding: &Finding, cx: &Context<'_>, clusters: &Clusters) -> bool {
    // The evidence comes from the first nodes.
    const SAMPLED_NODES: usize = 16;
    let Some(cluster) = finding.cluster.and_then(|at| clusters.get(at)) else { return false };

    let mut places = Vec::new();
    for node in cluster.nodes.iter().take(SAMPLED_NODES).filter_map(|at| cx.model.node(*at)) {
        places.extend(node.settings.iter().map(|setting| setting.value.span()).chain([node.anchor]));
    }
    let topics = Inferred::of(cx.model).topic_files.get(&finding.cluster).into_iter().flatten();
    places.extend(topics.filter_map(|topic| topic.limit.as_ref()).map(Text::span));

    finding.counts_brokers
        || finding.labels().any(|(label, _)| places.iter().any(|place| place.contains(label.span)))
}

fn files_of(finding: &Finding) -> Vec<FileId> {
    distinct(finding.labels().map(|(label, _)| label.span.file))
}
