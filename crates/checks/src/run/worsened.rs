//! Finds the problems that a change makes worse. They count as new, even if the earlier revision, a baseline or an older ignore
//! comment has their finding.
//!
//! A problem is worse if its effect is, if a warning has become an error, or if it concerns another voter. If the verdict on a
//! cluster is worse, so are the problems that have led to that verdict.

use crate::base::context::health::{Problem, Subject};
use crate::base::context::revision::Revision;
use crate::base::prelude::*;
use crate::base::report::{self, ClusterVerdict, Formation};
use model::change::pair;
use model::{Table, cluster_of};

/// The errors and warnings about the files, for the comparison with a later revision.
pub(super) fn problems(found: &[Finding], cx: &Context<'_>) -> Vec<Problem> {
    found.iter().filter(|finding| is_compared(finding)).map(|finding| problem(finding, cx)).collect()
}

fn is_compared(finding: &Finding) -> bool {
    finding.is_serious() && !finding.code.is_about_change()
}

fn problem(finding: &Finding, cx: &Context<'_>) -> Problem {
    let mut subjects = Vec::from_iter(finding.culprits().into_iter().map(Subject::Node));
    if subjects.is_empty() {
        subjects.push(Subject::File(cx.sources.name(finding.primary.span.file).to_owned()));
    }
    Problem {
        code: finding.code,
        key: finding.keys.first().cloned(),
        subjects,
        cluster: finding.cluster,
        severity: finding.current_severity(),
        effect: finding.effect,
        differing_voters: finding.differing_voters.clone(),
    }
}

/// How a problem has developed since the earlier revision.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Trend {
    Better,
    Same,
    /// The problem is new, or has spread to another node.
    New,
    Worse,
}

/// Sets `is_worsened` on the findings that are worse than they were `before`.
pub(super) fn mark(
    found: &mut [Finding],
    before: &Revision,
    cx: &Context<'_>,
    clusters: &Table<ClusterRef, report::Cluster>,
) {
    if !found.iter().any(is_compared) {
        return;
    }
    let earlier = Earlier::new(before, cx);
    let mut by_cluster: Groups<Option<ClusterRef>, (&mut Finding, Trend)> = Groups::default();
    for finding in found.iter_mut().filter(|finding| is_compared(finding)) {
        let trend = earlier.trend(&problem(finding, cx));
        finding.is_worsened = trend == Trend::Worse;
        by_cluster.add(finding.cluster, (finding, trend));
    }

    for (cluster, findings) in by_cluster {
        let Some(cluster) = cluster else { continue };
        let formation = clusters.get(cluster).and_then(|reported| reported.formation.as_ref());
        if let Some((now, old_cluster)) = formation.zip(earlier.cluster(cx, cluster)) {
            mark_causes_of_verdict(findings, now, &earlier, old_cluster);
        }
    }
}

/// If the verdict is worse `now`, marks the findings that it rests on: those that have changed, or else all of them.
fn mark_causes_of_verdict(
    mut findings: Vec<(&mut Finding, Trend)>,
    now: &Formation,
    earlier: &Earlier<'_>,
    old_cluster: ClusterRef,
) {
    let old_formation =
        earlier.revision.report.clusters.get(old_cluster).and_then(|old| old.formation.as_ref());
    let Some(old_verdict) = old_formation.map(ClusterVerdict::of) else { return };
    if ClusterVerdict::of(now) >= old_verdict.min(ClusterVerdict::Unknown) {
        return;
    }

    let has_lost_problem = findings.len() < earlier.counts.get(&old_cluster).copied().unwrap_or_default();
    let is_partly_repaired = has_lost_problem || findings.iter().any(|(_, trend)| *trend == Trend::Better);
    findings.retain(|(finding, _)| now.obstacles.iter().any(|obstacle| obstacle.code == finding.code));
    if findings.iter().any(|(_, trend)| *trend > Trend::Same) {
        findings.retain(|(_, trend)| *trend > Trend::Same);
    } else if is_partly_repaired || old_verdict == ClusterVerdict::Unknown {
        // With fewer problems or fewer unknown values, the verdict is only more certain.
        return;
    }

    for (finding, _) in findings {
        finding.is_worsened = true;
    }
}

/// The problems of the earlier revision.
struct Earlier<'r> {
    revision: &'r Revision,
    /// The earlier node for each later one.
    nodes: HashMap<NodeRef, &'r Node>,
    clusters: Table<NodeRef, Option<ClusterRef>>,
    by_subject: HashMap<(Code, Option<&'r str>, &'r Subject), Vec<&'r Problem>>,
    /// The number of problems in each cluster.
    counts: HashMap<ClusterRef, usize>,
}

impl<'r> Earlier<'r> {
    fn new(revision: &'r Revision, cx: &Context<'r>) -> Earlier<'r> {
        let mut by_subject: HashMap<_, Vec<_>> = HashMap::default();
        let mut counts = HashMap::default();
        for problem in &revision.health.problems {
            for subject in &problem.subjects {
                by_subject.entry((problem.code, problem.key.as_deref(), subject)).or_default().push(problem);
            }
            if let Some(cluster) = problem.cluster {
                *counts.entry(cluster).or_default() += 1;
            }
        }
        let clusters = cluster_of(&revision.clusters, &revision.model);
        Earlier { revision, nodes: pair(&revision.model, cx.model), clusters, by_subject, counts }
    }

    /// The earlier cluster that the nodes of the later `cluster` were in.
    fn cluster(&self, cx: &Context<'_>, cluster: ClusterRef) -> Option<ClusterRef> {
        let old = cx.cluster_at(cluster)?.nodes.iter().find_map(|node| self.nodes.get(node))?;
        *self.clusters.get(old.at)?
    }

    /// The earlier problems of the same rule and key that a later `subject` had.
    fn of_subject(&self, problem: &Problem, subject: &Subject) -> Vec<&'r Problem> {
        let old_subject = match subject {
            Subject::Node(node) => self.nodes.get(node).map(|old| Subject::Node(old.at)),
            Subject::File(_) => Some(subject.clone()),
        };
        let Some(old_subject) = old_subject else { return Vec::new() };
        let by_subject: &HashMap<(Code, Option<&str>, &Subject), Vec<&'r Problem>> = &self.by_subject;
        by_subject.get(&(problem.code, problem.key.as_deref(), &old_subject)).cloned().unwrap_or_default()
    }

    fn trend(&self, problem: &Problem) -> Trend {
        let mut has_spread = false;
        let mut counterparts = Vec::new();
        for subject in &problem.subjects {
            let own = self.of_subject(problem, subject);
            has_spread |= own.is_empty();
            counterparts.extend(own);
        }
        // Of several earlier problems, the one that makes the least of the change counts.
        match counterparts.into_iter().map(|old| compare(old, problem)).min() {
            None => Trend::New,
            Some(trend) if has_spread => trend.max(Trend::New),
            Some(trend) => trend,
        }
    }
}

fn compare(old: &Problem, new: &Problem) -> Trend {
    if new.severity != old.severity {
        return if new.severity > old.severity { Trend::Worse } else { Trend::Better };
    }
    if new.effect != old.effect {
        return if new.effect.is_worse_than(old.effect) { Trend::Worse } else { Trend::Better };
    }
    if new.differing_voters.iter().any(|id| !old.differing_voters.contains(id)) {
        return Trend::Worse;
    }
    if new.differing_voters.len() < old.differing_voters.len() { Trend::Better } else { Trend::Same }
}
