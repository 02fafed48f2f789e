//! Works out what becomes of each cluster, in Kafka's order:
//!
//! 1. Which nodes start? (`harm`, `start`)
//! 2. Can one majority elect a leader, and which nodes reach it? (`election`)
//! 3. Can a message be written, and read by a group? (`harm`)
//!
//! Errors decide a step, and warnings put it at risk. If nothing speaks against the cluster, `unseen` asks whether
//! the files show each step. Findings that the user ignores count too: ignoring one does not make a node join.

mod election;
mod harm;
mod roster;
pub(crate) mod start;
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
use election::Ending;
use harm::{Fault, Harm};
use model::mention::unmarked;
use model::{Clusters, Table};
use roster::Roster;
use start::Refusals;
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
    refusals: &Refusals,
) {
    let mut findings = harm::by_cluster(cx, found);
    for ((reported, (at, cluster)), wiring) in reported.iter_mut().zip(clusters.entries()).zip(wirings) {
        if cluster.nodes.is_empty() {
            continue;
        }
        let roster = Roster::new(cx, cluster, wiring, reported.complete);
        let own = findings.remove(&at).unwrap_or_default();
        let mut faults =
            Vec::from_iter(own.into_iter().filter_map(|finding| Fault::of(finding, &roster, refusals)));
        faults.order_by_key(|fault| (!fault.is_certain, Reverse(fault.finding.severity), fault.finding.code));

        let Said(verdict, predicate) = judge(&roster, &faults, &reported.answers);
        let obstacles =
            if verdict == ClusterVerdict::Unknown { Vec::new() } else { obstacles(&roster, &faults) };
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

fn judge(roster: &Roster<'_>, faults: &[Fault<'_>], answers: &[Answer]) -> Said {
    if let Some(said) = who_joins(roster, faults) {
        return said;
    }

    if let Some(fault) = faults.iter().find(|fault| !matches!(fault.harm, Harm::Unusable(_))) {
        return Said(ClusterVerdict::AtRisk, format!("may not form: {}", fault.describe(roster)));
    }
    if let Some(why) = unseen::step(roster, answers) {
        return Said(ClusterVerdict::Unknown, format!("forms: {why}"));
    }

    if let Some(fault) = faults.first() {
        let why = fault.describe(roster);
        return match fault.is_certain {
            true => Said(ClusterVerdict::Unusable, format!("starts, but cannot be used: {why}")),
            false => Said(ClusterVerdict::AtRisk, format!("starts, but may not be usable: {why}")),
        };
    }

    let conditions = unseen::conditions(roster, answers);
    if conditions.is_empty() {
        return Said(ClusterVerdict::Forms, "forms, as far as the files show".to_owned());
    }
    Said(ClusterVerdict::Forms, format!("forms, if {}", conditions.join(", and if ")))
}

/// What the errors lead to. `None` if all nodes join, whoever leads.
fn who_joins(roster: &Roster<'_>, faults: &[Fault<'_>]) -> Option<Said> {
    let harms = Vec::from_iter(faults.iter().filter(|fault| fault.is_certain).map(|fault| &fault.harm));
    if harms.iter().all(|harm| matches!(harm, Harm::Unusable(_))) {
        return None;
    }

    let trials = election::try_each_leader(roster, faults);
    let best = trials.iter().min_by_key(|trial| trial.ending.badness())?;
    let worst = trials.iter().min_by_key(|trial| Reverse(trial.ending.badness()))?;

    match (&best.ending, &worst.ending) {
        (_, Ending::AllJoin) => None,
        (Ending::Fails(why), _) => Some(Said(ClusterVerdict::Fails, format!("does not form: {why}"))),
        (Ending::Without(out), Ending::Without(_)) => {
            Some(Said(ClusterVerdict::Partly, without(out, faults)))
        }
        _ => {
            let when = match worst.leader {
                Some(leader) if !worst.is_unlucky => format!("if {leader} is elected"),
                _ => "if the wrong node starts first".to_owned(),
            };
            Some(Said(ClusterVerdict::AtRisk, format!("may not form: {when}, {}", worst.ending.describe())))
        }
    }
}

/// `forms without k3, which does not start`
fn without(out: &[&Node], faults: &[Fault<'_>]) -> String {
    let certain = || faults.iter().filter(|fault| fault.is_certain);
    let mut refused = HashSet::default();
    for fault in certain().filter(|fault| fault.finding.effect == Effect::RefusesStart) {
        if let Harm::Stops(nodes) = &fault.harm {
            refused.extend(nodes.iter().map(|node| node.at));
        }
    }

    let fate = match out.iter().all(|node| refused.contains(&node.at)) {
        true if out.len() == 1 => "does not start",
        true => "do not start",
        false if certain().any(|fault| fault.harm.may_crash_voters()) => {
            "cannot join, and may crash the others"
        }
        false => "cannot join",
    };
    format!("forms without {}, which {fate}", join_nodes(out))
}

/// One for each rule and severity, errors first.
fn obstacles(roster: &Roster<'_>, faults: &[Fault<'_>]) -> Vec<Obstacle> {
    let mut rules: BTreeMap<_, BTreeSet<&str>> = BTreeMap::new();
    for Fault { finding, .. } in faults {
        let names = rules.entry((Reverse(finding.severity), finding.code)).or_default();
        // The fault is with a node that is not there, or with no single one.
        if finding.code == Code::KL118 || finding.stops_cluster {
            continue;
        }
        let at_fault = finding.culprits().into_iter().chain(finding.stops.iter().copied());
        names.extend(at_fault.filter_map(|at| roster.get(at)).map(|node| node.name.as_str()));
    }

    let mut obstacles = Vec::new();
    for ((Reverse(severity), code), names) in rules {
        obstacles.push(Obstacle { code, severity, nodes: names.into_iter().map(str::to_owned).collect() });
    }
    obstacles
}
