//! Finds the problems that a change makes worse. They count as new, even if the earlier revision, a baseline or an older ignore
//! comment has their finding.
//!
//! A problem is worse if its effect is, if a warning has become an error, or if it concerns another voter. If the verdict on a
//! cluster is worse, so are the problems that have led to that verdict.

use crate::base::context::problem_counts::{ProblemSubject, TrackedProblem};
use crate::base::context::revision::Revision;
use crate::base::prelude::*;
use crate::base::report::{self, ClusterVerdict, Formation};
use kraftlint_model::diff::change::pair_nodes;
use kraftlint_model::{Table, cluster_by_node};

/// The errors and warnings about the files, for the comparison with a later revision.
pub(crate) fn problems(found: &[Finding], cx: &Context<'_>) -> Vec<TrackedProblem> {
    found.iter().filter(|finding| is_compared(finding)).map(|finding| problem(finding, cx)).collect()
}

fn is_compared(finding: &Finding) -> bool {
    finding.is_serious() && !finding.code.is_about_change()
}

fn problem(finding: &Finding, cx: &Context<'_>) -> TrackedProblem {
    let mut subjects = Vec::from_iter(finding.culprits().into_iter().map(ProblemSubject::Node));
    if subjects.is_empty() {
        subjects.push(ProblemSubject::File(cx.sources.name(finding.primary.span.file).to_owned()));
    }
    TrackedProblem {
        code: finding.code,
        key: finding.keys.first().cloned(),
        subjects,
        cluster: finding.cluster,
        severity: finding.current_severity(),
        effect: finding.impact.effect,
        differing_voters: finding.impact.differing_voters.clone(),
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
pub(crate) fn mark(
    found: &mut [Finding],
    before: &Revision,
    cx: &Context<'_>,
    clusters: &Table<ClusterRef, report::Cluster>,
) {
    if !found.iter().any(is_compared) {
        return;
    }
    let earlier = Earlier::new(before, cx);
    let mut by_cluster: Groups<Option<ClusterRef>, &mut Finding> = Groups::default();
    for finding in found.iter_mut().filter(|finding| is_compared(finding)) {
        by_cluster.add(finding.cluster, finding);
    }

    for (cluster, findings) in by_cluster {
        let old_cluster = cluster.and_then(|cluster| earlier.cluster(cx, cluster));
        let old_count = old_cluster.and_then(|old| earlier.counts.get(&old));
        let has_lost_problem = old_count.is_some_and(|count| findings.len() < *count);

        let mut trends = Vec::new();
        for finding in findings {
            let mut problem = problem(finding, cx);
            // If the other nodes are repaired first, a voter list that was left alone differs from theirs in more voters.
            if has_lost_problem && earlier.has_same_setting(cx, &problem) {
                problem.differing_voters.clear();
            }
            let trend = earlier.trend(&problem);
            finding.assessment.is_worsened = trend == Trend::Worse;
            trends.push((finding, trend));
        }

        let formation = cluster.and_then(|cluster| clusters.get(cluster)?.formation.as_ref());
        if let Some((now, old_verdict)) = formation.zip(old_cluster.and_then(|old| earlier.verdict(old))) {
            mark_causes_of_verdict(trends, now, old_verdict, has_lost_problem);
        }
    }
}

/// If the verdict is worse `now`, marks the findings that it rests on: those that have changed, or else all of them.
fn mark_causes_of_verdict(
    mut findings: Vec<(&mut Finding, Trend)>,
    now: &Formation,
    old_verdict: ClusterVerdict,
    has_lost_problem: bool,
) {
    if now.verdict >= old_verdict.min(ClusterVerdict::Unknown) {
        return;
    }

    let is_partly_repaired = has_lost_problem || findings.iter().any(|(_, trend)| *trend == Trend::Better);
    findings.retain(|(finding, _)| now.obstacles.iter().any(|obstacle| obstacle.code == finding.code));
    if findings.iter().any(|(_, trend)| *trend > Trend::Same) {
        findings.retain(|(_, trend)| *trend > Trend::Same);
    } else if is_partly_repaired || old_verdict == ClusterVerdict::Unknown {
        // With fewer problems or fewer unknown values, the verdict is only more certain.
        return;
    }

    for (finding, _) in findings {
        finding.assessment.is_worsened = true;
    }
}

/// The problems of the earlier revision.
struct Earlier<'r> {
    revision: &'r Revision,
    /// The earlier node for each later one.
    nodes: HashMap<NodeRef, &'r Node>,
    clusters: Table<NodeRef, Option<ClusterRef>>,
    by_subject: HashMap<(Code, Option<&'r str>, &'r ProblemSubject), Vec<&'r TrackedProblem>>,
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
        let clusters = cluster_by_node(&revision.clusters, &revision.model);
        Earlier { revision, nodes: pair_nodes(&revision.model, cx.model), clusters, by_subject, counts }
    }

    /// The earlier cluster that the nodes of the later `cluster` were in.
    fn cluster(&self, cx: &Context<'_>, cluster: ClusterRef) -> Option<ClusterRef> {
        let old = cx.cluster_at(cluster)?.nodes.iter().find_map(|node| self.nodes.get(node))?;
        *self.clusters.get(old.node_ref)?
    }

    fn verdict(&self, cluster: ClusterRef) -> Option<ClusterVerdict> {
        self.revision.report.clusters.get(cluster)?.formation.as_ref().map(|formation| formation.verdict)
    }

    /// Whether all nodes with this problem have kept their value of its setting.
    fn has_same_setting(&self, cx: &Context<'_>, problem: &TrackedProblem) -> bool {
        let Some(key) = &problem.key else { return false };
        let value = |node: Option<&Node>| node?.lookup(key).known().map(str::to_owned);
        problem.subjects.iter().all(|subject| match subject {
            ProblemSubject::Node(at) => value(self.nodes.get(at).copied()) == value(cx.model.node(*at)),
            ProblemSubject::File(_) => false,
        })
    }

    /// The earlier problems of the same rule and key that a later `subject` had.
    fn of_subject(&self, problem: &TrackedProblem, subject: &ProblemSubject) -> Vec<&'r TrackedProblem> {
        let old_subject = match subject {
            ProblemSubject::Node(node) => self.nodes.get(node).map(|old| ProblemSubject::Node(old.node_ref)),
            ProblemSubject::File(_) => Some(subject.clone()),
        };
        let Some(old_subject) = old_subject else { return Vec::new() };
        let by_subject: &HashMap<(Code, Option<&str>, &ProblemSubject), Vec<&'r TrackedProblem>> =
            &self.by_subject;
        by_subject.get(&(problem.code, problem.key.as_deref(), &old_subject)).cloned().unwrap_or_default()
    }

    fn trend(&self, problem: &TrackedProblem) -> Trend {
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

fn compare(old: &TrackedProblem, new: &TrackedProblem) -> Trend {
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
