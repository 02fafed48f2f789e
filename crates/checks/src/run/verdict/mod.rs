//! Works out what becomes of each cluster, in Kafka's order:
//!
//! 1. Which nodes start? (`fault`, `start`)
//! 2. Can one majority elect a leader, and which nodes reach it? (`election`)
//! 3. Can a message be written, and read by a group? (`fault`)
//!
//! Errors decide a step, and warnings put it at risk. If nothing speaks against the cluster, `unseen` asks whether
//! the files show each step. Findings that the user ignores count too: ignoring one does not make a node join.

mod election;
mod fault;
mod roster;
mod start;
mod unseen;
pub(crate) mod wiring;

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use crate::base::answer::Sentences;
use crate::base::prelude::*;
use crate::base::report::{self, Answer, ClusterVerdict, Formation, Obstacle};
use crate::base::settings::Detail;
use crate::base::verdict::summary;
use crate::run::report::tolerance;
use election::{Ending, Trial};
use fault::{Fault, Impact};
use model::mention::unmarked;
use model::{Clusters, Table};
use roster::Roster;
use wiring::Wiring;

/// A verdict, and what it says about the cluster.
struct Said(ClusterVerdict, String);

/// Gives each cluster that has nodes its formation and its tolerance. It must have its answers.
pub(crate) fn add(
    reported: &mut Table<ClusterRef, report::Cluster>,
    cx: &Context<'_>,
    clusters: &Clusters,
    wirings: &[Wiring],
    found: &[Finding],
) {
    // A hidden error still stops its node. How many brokers there are is not certain beside its cause.
    let counts =
        |one: &&Finding| !one.is_consequence() || one.severity == Severity::Error && !one.counts_brokers;
    let mut findings = fault::by_cluster(cx, found.iter().filter(counts));
    for ((reported, (at, cluster)), wiring) in reported.iter_mut().zip(clusters.entries()).zip(wirings) {
        if cluster.nodes.is_empty() {
            continue;
        }
        let roster = Roster::new(cx, cluster, wiring, reported.complete);
        let own = findings.remove(&at).unwrap_or_default();
        let shown = HashSet::from_iter(own.iter().filter(|one| !one.is_consequence()).map(|one| one.code));
        let mut faults = Vec::from_iter(own.into_iter().filter_map(|finding| Fault::new(finding, &roster)));
        faults.order_by_key(|fault| {
            (
                !fault.is_certain,
                fault.finding.is_consequence(),
                Reverse(fault.finding.severity),
                fault.finding.code,
            )
        });

        let Said(verdict, predicate) = judge(&roster, &faults, &reported.answers);
        let obstacles =
            if verdict == ClusterVerdict::Unknown { Vec::new() } else { obstacles(&roster, &faults, &shown) };
        let (forms, voters) = (verdict.forms(), roster.voters());
        let summary = unmarked(&summary(verdict, "this cluster", &predicate)).into_owned();
        let formation = Formation { forms, summary, voters, obstacles };
        debug_assert_eq!(ClusterVerdict::of(&formation), verdict);
        reported.formation = Some(formation);

        let mut sentences = Sentences { predicate, tolerance: Vec::new() };
        if cx.settings.detail >= Detail::Settings
            && let Some((own, lines)) = tolerance::of(cx.model, cx.sources, cluster)
        {
            (reported.tolerance, sentences.tolerance) = (Some(own), lines);
        }
        if let Some(first) = reported.answers.first_mut() {
            first.of_cluster = Some(Box::new(sentences));
        }
    }
}

/// What is certain comes first, so that no further fault softens it.
fn judge(roster: &Roster<'_>, faults: &[Fault<'_>], answers: &[Answer]) -> Said {
    let (in_joining, unseen) =
        (faults.iter().find(|fault| fault.is_about_joining()), unseen::step(roster, answers));
    let in_use = faults.iter().find(|fault| matches!(fault.impact, Impact::Unusable(_)));

    let trials = election::try_each_leader(roster, faults);
    let best = trials.iter().min_by_key(|trial| trial.ending.badness());
    let worst = trials
        .iter()
        .min_by_key(|trial| Reverse(trial.ending.badness()))
        .filter(|trial| trial.ending.badness() > 0);

    let has_error = in_joining.is_some_and(|fault| fault.is_certain);
    if has_error
        && let Some(said) =
            best.zip(worst).and_then(|(best, worst)| whoever_leads(roster, faults, best, worst))
    {
        return said;
    }

    let is_unusable = in_use.filter(|fault| fault.is_certain);
    match (in_joining, is_unusable, worst) {
        (Some(_), Some(fault), _) => {
            return Said(
                ClusterVerdict::Unusable,
                format!("cannot be used, even if it forms: {}", fault.describe(roster)),
            );
        }
        (Some(_), None, Some(worst)) if has_error => {
            return Said(ClusterVerdict::AtRisk, format!("may not form: {}", worst.describe()));
        }
        (Some(fault), None, _) => {
            return Said(ClusterVerdict::AtRisk, format!("may not form: {}", fault.describe(roster)));
        }
        (None, ..) => {}
    }

    // Without a finding, a bad ending only shows that something is not in the files.
    if let Some(why) = unseen.or_else(|| Some(format!("going by the files, {}", worst?.ending.describe()))) {
        return Said(ClusterVerdict::Unknown, format!("forms: {why}"));
    }
    once_formed(roster, in_use, faults.first(), answers)
}

/// `None` if all nodes join under some leader.
fn whoever_leads(
    roster: &Roster<'_>,
    faults: &[Fault<'_>],
    best: &Trial<'_>,
    worst: &Trial<'_>,
) -> Option<Said> {
    let out = match &best.ending {
        Ending::AllJoin => return None,
        Ending::Fails(why) => return Some(Said(ClusterVerdict::Fails, format!("does not form: {why}"))),
        Ending::Without(out) => out,
    };

    let refused = fault::refused(faults, roster);
    let may_crash = faults.iter().any(|fault| fault.is_certain && fault.impact.may_crash_voters());
    let fate = match out.iter().all(|node| refused.contains(&node.at)) {
        true if out.len() == 1 => "does not start",
        true => "do not start",
        false if may_crash => "cannot join, and may crash the others",
        false => "cannot join",
    };

    let without = format!("without {}, which {fate}", join_nodes(out));
    let predicate = match worst.ending {
        Ending::Fails(_) => format!("forms at best {without}; {}", worst.describe()),
        // Its controllers are elsewhere.
        _ if best.leader.is_none() => format!("has to do {without}"),
        _ => format!("forms {without}"),
    };
    Some(Said(ClusterVerdict::Partly, predicate))
}

/// For a cluster that all nodes join. Besides one `in_use`, its only fault can be that of an `image`.
fn once_formed(
    roster: &Roster<'_>,
    in_use: Option<&Fault<'_>>,
    image: Option<&Fault<'_>>,
    answers: &[Answer],
) -> Said {
    if let Some(fault) = in_use {
        let why = fault.describe(roster);
        return match fault.is_certain {
            true => Said(ClusterVerdict::Unusable, format!("starts, but cannot be used: {why}")),
            false => Said(ClusterVerdict::AtRisk, format!("starts, but may not be usable: {why}")),
        };
    }

    let conditions = unseen::conditions(roster, answers).join(", and if ");
    let proviso = if conditions.is_empty() {
        "as far as the files show".to_owned()
    } else {
        format!("if {conditions}")
    };
    match image {
        Some(fault) => Said(
            ClusterVerdict::AtRisk,
            format!("forms on a host that has the image, {proviso}; but {}", fault.describe(roster)),
        ),
        None => Said(ClusterVerdict::Forms, format!("forms, {proviso}")),
    }
}

/// One for each rule and severity, errors first.
fn obstacles(roster: &Roster<'_>, faults: &[Fault<'_>], shown: &HashSet<Code>) -> Vec<Obstacle> {
    // The cause of a hidden finding stands for it, unless that is an obstacle anyway.
    let listed =
        HashSet::from_iter(faults.iter().filter(|one| !one.finding.is_consequence()).map(Fault::rule));
    let is_needed = |fault: &&Fault<'_>| {
        fault
            .finding
            .hidden_by
            .first()
            .is_none_or(|cause| !listed.contains(cause) && (shown.contains(cause) || listed.is_empty()))
    };

    let mut rules: BTreeMap<_, BTreeSet<&str>> = BTreeMap::new();
    for fault @ Fault { finding, .. } in faults.iter().filter(is_needed) {
        let names = rules.entry((Reverse(finding.severity), fault.rule())).or_default();
        // The fault is with a node that is not there, or with no single one.
        if matches!(finding.damage(), Damage::Like(Harm::LacksNode | Harm::Rejected)) {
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
