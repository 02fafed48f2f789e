//! Predicts whether each cluster forms and is usable, in the order in which Kafka starts:
//!
//! 1. Which nodes start? (`fault`, `start`)
//! 2. Can one majority elect a leader, and which nodes reach it? (`election`)
//! 3. Can a message be written, and read by a consumer group? (`fault`)
//!
//! An error makes a step fail, and a warning puts it at risk. If no finding affects the cluster, `unseen` checks that the files show
//! enough for each step. Findings that the user ignores still apply, because ignoring one does not make a node join.

mod election;
mod fault;
mod hindrances;
pub(crate) mod link_summary;
mod roster;
mod start;
mod unseen;

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use crate::base::context::problem_counts::NodeHindrances;
use crate::base::platform::operators::manager_of_quorum;
use crate::base::prelude::*;
use crate::base::report::{
    self, Answer, ClusterFate, ClusterVerdict, FateReason, Forecast, Formation, Obstacle,
};
use crate::base::settings::Detail;
use crate::run::report::print::quotes;
use crate::run::report::tolerance;
use election::{ElectionOutcome, ElectionTrial};
use fault::{FaultImpact, VerdictFault};
use hindrances::add_hindrances;
use kraftlint_knowledge::kafka::newer::NewerRelease;
use kraftlint_model::mention::unmarked;
use kraftlint_model::{Clusters, Table};
use link_summary::LinkSummary;
use roster::ClusterRoster;

/// Adds the verdict and the fault tolerance to each reported cluster that has nodes. The clusters must already have the results of the
/// six checks.
///
/// Returns what may keep each node from being up.
pub(crate) fn add<'f>(
    reported: &mut Table<ClusterRef, report::Cluster>,
    cx: &Context<'_>,
    clusters: &Clusters,
    wirings: &[LinkSummary],
    found: impl Iterator<Item = &'f Finding>,
) -> NodeHindrances {
    // A hidden error still stops its node. The exception is a hidden "too few brokers", whose count is uncertain until its cause is
    // fixed.
    let counts = |one: &&Finding| !one.is_consequence() || one.is_error() && !one.assessment.counts_brokers;
    let mut findings = fault::by_cluster(cx, found.filter(counts));
    let mut hindrances = NodeHindrances::default();
    for ((reported, (at, cluster)), wiring) in reported.iter_mut().zip(clusters.entries()).zip(wirings) {
        if cluster.nodes.is_empty() {
            continue;
        }
        let roster = ClusterRoster::new(cx, cluster, wiring, reported.complete);
        let own = findings.remove(&at).unwrap_or_default();
        let shown = HashSet::from_iter(own.iter().filter(|one| !one.is_consequence()).map(|one| one.code));
        let size_fault = worst_size_fault(&own);
        let mut faults =
            Vec::from_iter(own.into_iter().filter_map(|finding| VerdictFault::new(finding, &roster)));
        faults.order_by_key(|fault| {
            (
                !fault.is_certain,
                fault.finding.is_consequence(),
                Reverse(fault.finding.current_severity()),
                fault.finding.code,
            )
        });

        add_hindrances(&mut hindrances, &roster, &faults);

        let forecast = Forecast { size_fault, ..forecast(&roster, &faults, &reported.answers) };
        let verdict = forecast.fate.verdict();
        let obstacles =
            if verdict == ClusterVerdict::Unknown { Vec::new() } else { obstacles(&roster, &faults, &shown) };
        let (forms, voters) = (verdict.forms(), roster.voters());
        let summary = unmarked(&forecast.sentence()).into_owned();
        reported.formation = Some(Formation { verdict, forms, summary, voters, obstacles });
        reported.forecast = Some(forecast);

        reported.is_named = roster.is_named();
        reported.has_named_nodes =
            roster.nodes.iter().all(|node| node.process.is_some() || node.host.is_some());
        reported.stage = roster.stage();
        reported.inventory = roster.inventory();
        reported.is_test_data = roster.nodes.iter().all(|node| cx.is_test_data(node.anchor));
        reported.node_places = roster.nodes.iter().map(|node| cx.sources.origin(node.anchor)).collect();
        if cx.settings.detail >= Detail::Settings {
            reported.tolerance = tolerance::of(cx.model, cx.sources, cluster);
        }
    }
    hindrances
}

/// The verdict on one cluster, with everything that the summary needs to explain it.
fn forecast(roster: &ClusterRoster<'_>, faults: &[VerdictFault<'_>], answers: &[Answer]) -> Forecast {
    let (fate, reason) = judge(roster, faults, answers).map_or_else(
        || (if roster.is_for_zookeeper() { ClusterFate::ZooKeeper } else { ClusterFate::Forms }, None),
        |(fate, reason)| (fate, Some(reason)),
    );
    let cause = cause(fate, faults);
    let is_good_news = matches!(fate, ClusterFate::Forms | ClusterFate::NeedsImage);
    Forecast {
        fate,
        reason,
        cause: cause.map(VerdictFault::rule),
        cause_summary: cause.and_then(VerdictFault::summary),
        errors: quotes::of_errors(faults.iter().map(|fault| fault.finding)),
        unnamed_faults: unnamed_faults(roster, faults),
        unchecked: if is_good_news { unseen::needs(roster) } else { Vec::new() },
        conditions: if is_good_news {
            unseen::conditions(roster, answers)
        } else {
            condition_of_failure(fate, faults)
        },
        is_single_node: roster.is_single_node(),
        uses_zookeeper: roster.is_for_zookeeper(),
        lacks_image: faults.iter().any(|fault| matches!(fault.impact, FaultImpact::NoImage)),
        size_fault: None,
        newer_releases: newer_releases(roster),
        are_all_newer: roster.nodes.iter().all(|node| node.newer_release().is_some()),
        operator: roster.nodes.first().and_then(|node| manager_of_quorum(node)),
        set_in_examples: unseen::set_in_examples(roster),
    }
}

fn worst_size_fault(findings: &[&Finding]) -> Option<String> {
    let of_sizes = findings.iter().filter(|finding| finding.code == Code::KL401 && !finding.is_consequence());
    of_sizes.min_by_key(|finding| Reverse(finding.current_severity()))?.impact.size_fault.clone()
}

fn newer_releases(roster: &ClusterRoster<'_>) -> Vec<NewerRelease> {
    let mut all = Vec::new();
    for newer in roster.nodes.iter().filter_map(|node| node.newer_release()) {
        if !all.contains(&newer) {
            all.push(newer);
        }
    }
    all
}

/// The assumption shared by all errors that keep the cluster from forming, if there is one.
fn condition_of_failure(fate: ClusterFate, faults: &[VerdictFault<'_>]) -> Vec<&'static str> {
    let errors = faults.iter().filter(|fault| fault.is_certain && fault.is_about_joining());
    match *distinct(errors.map(|fault| fault.finding.impact.condition)) {
        [Some(condition)]
            if matches!(fate, ClusterFate::Fails | ClusterFate::Partly | ClusterFate::PartlyAtBest) =>
        {
            vec![condition]
        }
        _ => Vec::new(),
    }
}

/// The finding that decided the cluster's fate.
fn cause<'f, 'm>(fate: ClusterFate, faults: &'f [VerdictFault<'m>]) -> Option<&'f VerdictFault<'m>> {
    let has_decided = |fault: &&VerdictFault<'_>| match fate {
        ClusterFate::Forms | ClusterFate::NeedsImage | ClusterFate::ZooKeeper | ClusterFate::Unknown => false,
        ClusterFate::Unusable | ClusterFate::UnusableIfItForms | ClusterFate::MayBeUnusable => {
            matches!(fault.impact, FaultImpact::Unusable(_))
        }
        _ => fault.is_about_joining(),
    };
    faults.iter().find(has_decided)
}

/// The rules and locations of the findings that affect the cluster, but name neither a node nor a cluster.
fn unnamed_faults(roster: &ClusterRoster<'_>, faults: &[VerdictFault<'_>]) -> Vec<(Code, Span)> {
    let findings = faults.iter().map(|fault| fault.finding);
    let unnamed = findings.filter(|finding| finding.nodes.is_empty() && finding.cluster.is_none());
    unnamed.map(|finding| (finding.code, roster.cx.sources.origin(finding.primary.span))).collect()
}

/// The fate of the cluster and its reason. `None` if nothing keeps the cluster from working. Certain failures are considered first, so
/// that a further, uncertain problem cannot weaken the verdict.
fn judge(
    roster: &ClusterRoster<'_>,
    faults: &[VerdictFault<'_>],
    answers: &[Answer],
) -> Option<(ClusterFate, FateReason)> {
    let in_joining = faults.iter().find(|fault| fault.is_about_joining());
    let in_use = faults.iter().find(|fault| matches!(fault.impact, FaultImpact::Unusable(_)));

    let trials = election::try_each_leader(roster, faults);
    let best = trials.iter().min_by_key(|trial| trial.ending.badness());
    let worst = trials
        .iter()
        .min_by_key(|trial| (Reverse(trial.ending.badness()), trial.leaves_out_leader()))
        .filter(|trial| trial.ending.badness() > 0);

    let has_error = in_joining.is_some_and(|fault| fault.is_certain);
    if has_error
        && let Some(certain) =
            best.zip(worst).and_then(|(best, worst)| whoever_leads(roster, faults, best, worst))
    {
        return Some(certain);
    }

    let because_of = |fault: &VerdictFault<'_>| FateReason::Brief(fault.describe(roster));
    if let Some(fault) = in_joining {
        return Some(match (in_use.filter(|fault| fault.is_certain), worst) {
            (Some(in_use), _) => (ClusterFate::UnusableIfItForms, because_of(in_use)),
            (None, Some(worst)) if has_error => (ClusterFate::MayFail, FateReason::Outcome(worst.describe())),
            (None, _)
                if roster.is_single_node() && matches!(fault.impact, FaultImpact::Fatal(fault::SPLIT)) =>
            {
                (ClusterFate::MayStayAlone, because_of(fault))
            }
            (None, _) => (ClusterFate::MayFail, because_of(fault)),
        });
    }

    if roster.is_for_zookeeper() {
        return None;
    }
    // Without a finding, a failed election only shows that something is missing from the files.
    let bad_ending =
        || Some(FateReason::Outcome(format!("according to the files, {}", worst?.ending.describe())));
    if let Some(why) = unseen::step(roster, answers).or_else(bad_ending) {
        return Some((ClusterFate::Unknown, why));
    }

    // All nodes join, so any remaining problem is a missing image.
    Some(match in_use {
        Some(fault) if fault.is_certain => (ClusterFate::Unusable, because_of(fault)),
        Some(fault) => (ClusterFate::MayBeUnusable, because_of(fault)),
        None => (ClusterFate::NeedsImage, because_of(faults.first()?)),
    })
}

/// The failure that occurs whichever controller wins the election. `None` if all nodes join under some leader.
fn whoever_leads(
    roster: &ClusterRoster<'_>,
    faults: &[VerdictFault<'_>],
    best: &ElectionTrial<'_>,
    worst: &ElectionTrial<'_>,
) -> Option<(ClusterFate, FateReason)> {
    let is_fatal =
        faults.iter().any(|fault| fault.is_certain && matches!(fault.impact, FaultImpact::Fatal(_)));
    let out = match &best.ending {
        ElectionOutcome::AllJoin => return None,
        ElectionOutcome::Fails(why) if roster.is_single_node() && why == fault::SPLIT => {
            return Some((ClusterFate::StaysAlone, FateReason::Brief(why.clone())));
        }
        ElectionOutcome::Fails(why) if roster.is_single_node() && !is_fatal => {
            return Some((ClusterFate::Fails, FateReason::Brief(why.clone())));
        }
        ElectionOutcome::Fails(why) => return Some((ClusterFate::Fails, FateReason::Outcome(why.clone()))),
        ElectionOutcome::Without(out) => out,
    };

    let refused = fault::refused(faults, roster);
    let are_refused = out.iter().all(|node| refused.contains(&node.node_ref));
    let may_crash = faults.iter().any(|fault| fault.is_certain && fault.impact.may_crash_voters());
    let twin_may_lead = faults.iter().any(|fault| fault.is_certain && fault.has_twin_voters(&refused));
    let verb = if are_refused { "start" } else { "join" };
    let (mut why, crash) = match rival_brokers(faults, out) {
        Some(rivals) => {
            (format!("only one of {} can {verb}", join_nodes(rivals)), "the clash may crash other nodes")
        }
        None => (format!("{} cannot {verb}", join_nodes(out)), "may crash the others"),
    };
    if may_crash && !are_refused {
        why += &format!(", and {crash}");
    }
    Some(match worst.ending {
        ElectionOutcome::Fails(_) => (ClusterFate::PartlyAtBest, FateReason::Outcome(worst.describe())),
        _ if out.len() < roster.nodes.len() && twin_may_lead => {
            (ClusterFate::PartlyAtBest, FateReason::Outcome(why))
        }
        _ if out.len() < roster.nodes.len() => (ClusterFate::Partly, FateReason::Outcome(why)),
        _ if are_refused => (ClusterFate::NodesDoNotStart, FateReason::Brief(why)),
        _ => (ClusterFate::NodesDoNotJoin, FateReason::Brief(why)),
    })
}

/// The brokers that share an id, a port or a directory, if nothing else keeps the nodes in `out` from joining. Whichever starts first
/// stays up, so the verdict names all of them.
fn rival_brokers<'m>(faults: &[VerdictFault<'m>], out: &[&Node]) -> Option<Vec<&'m Node>> {
    let mut errors = faults
        .iter()
        .filter(|fault| fault.is_certain && fault.is_about_joining() && !fault.finding.is_consequence());
    let (FaultImpact::Clash { rivals, .. }, None) = (&errors.next()?.impact, errors.next()) else {
        return None;
    };
    let mut rivals = rivals.clone();
    rivals.order_by_key(|node| node.node_ref);
    (rivals.len() == out.len() + 1 && rivals.iter().all(|node| node.is_broker())).then_some(rivals)
}

/// The findings that affect the verdict, one for each rule and severity, errors first.
fn obstacles(
    roster: &ClusterRoster<'_>,
    faults: &[VerdictFault<'_>],
    shown: &HashSet<Code>,
) -> Vec<Obstacle> {
    // A hidden finding is listed under the rule of its cause, unless that cause is an obstacle anyway.
    let listed =
        HashSet::from_iter(faults.iter().filter(|one| !one.finding.is_consequence()).map(VerdictFault::rule));
    let is_needed = |fault: &&VerdictFault<'_>| {
        fault
            .finding
            .assessment
            .hidden_by
            .first()
            .is_none_or(|cause| !listed.contains(cause) && (shown.contains(cause) || listed.is_empty()))
    };

    let mut rules: BTreeMap<_, BTreeSet<&str>> = BTreeMap::new();
    for fault @ VerdictFault { finding, .. } in faults.iter().filter(is_needed) {
        let names = rules.entry((Reverse(finding.current_severity()), fault.rule())).or_default();
        // No node is named if the problem is a missing node, or belongs to no single node.
        if matches!(finding.damage(), ClusterDamage::Like(ClusterHarm::LacksNode | ClusterHarm::Rejected)) {
            continue;
        }
        let at_fault = finding.culprits().into_iter().chain(fault::also_stopped(finding).iter().copied());
        names.extend(at_fault.filter_map(|at| roster.get(at)).map(|node| node.name.as_str()));
    }

    let mut obstacles = Vec::new();
    for ((Reverse(severity), code), names) in rules {
        obstacles.push(Obstacle { code, severity, nodes: names.into_iter().map(str::to_owned).collect() });
    }
    obstacles
}
