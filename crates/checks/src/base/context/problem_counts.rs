//! What is wrong in a run, whether it is reported or not. Ignoring a finding does not make a fix harmless.

use std::collections::{BTreeMap, BTreeSet};

use crate::base::diagnostic::{Code, Effect, RefusedBy, Severity};
use crate::base::finding::Finding;
use kraftlint_model::{ClusterRef, Model, NodeRef};
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::Sources;

/// How many findings of a rule in a file have at least a severity.
type Counts = BTreeMap<(Severity, Code, String), usize>;

/// What a node must be able to do to serve.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum NodeAbility {
    /// Start, and follow the quorum.
    Join,
    /// Exchange data with the other brokers.
    Replicate,
}

/// For each node, how many findings of each rule may take an ability from it, according to the verdict.
pub(crate) type NodeHindrances = HashMap<NodeRef, BTreeMap<(NodeAbility, Code), usize>>;

/// What a later revision needs to know about a finding, to tell whether it has become worse.
#[derive(Debug)]
pub(crate) struct TrackedProblem {
    pub(crate) code: Code,
    pub(crate) key: Option<String>,
    pub(crate) subjects: Vec<ProblemSubject>,
    pub(crate) cluster: Option<ClusterRef>,
    pub(crate) severity: Severity,
    pub(crate) effect: Effect,
    pub(crate) differing_voters: Vec<i32>,
}

/// What has a [`TrackedProblem`].
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) enum ProblemSubject {
    Node(NodeRef),
    /// The name of the file, for a problem of no node.
    File(String),
}

/// The errors and warnings of a run, before the user's settings and comments hide any.
#[derive(Debug, Default)]
pub struct ProblemCounts {
    all: Counts,
    /// Without those that follow from another one.
    causes: Counts,
    /// The nodes and clients that may not start, each with the keys for which Kafka certainly refuses it.
    refused: HashMap<String, HashSet<String>>,
    /// The nodes whose disk from the earlier revision has another id, each with the rule that says so.
    wrong_ids: BTreeSet<(String, Code)>,
    /// The keys of the errors of each node, whatever their effect.
    wrong_keys: HashMap<NodeRef, HashSet<String>>,
    /// The rules that have an error or a warning about each node.
    rules: HashSet<(NodeRef, Code)>,
    /// Those of them with an error.
    errors: HashSet<(NodeRef, Code)>,
    /// How many findings say that a file is broken or was not read.
    unread: HashMap<String, usize>,
    /// Empty until the clusters have their verdicts.
    pub(crate) hindrances: NodeHindrances,
    /// The errors and warnings about the files. Only recorded when two revisions are compared.
    pub(crate) problems: Vec<TrackedProblem>,
    /// The files that are not valid YAML.
    pub(crate) unparsed: Vec<String>,
    /// The rule of each error and warning that only an assumed plain start has.
    pub(crate) faults_of_plain_starts: Vec<Code>,
}

impl ProblemCounts {
    pub(crate) fn of(found: &[Finding], model: &Model, sources: &Sources) -> ProblemCounts {
        let mut health = ProblemCounts { all: count(found.iter(), sources), ..ProblemCounts::default() };
        for d in found.iter().filter(|d| d.current_severity() >= Severity::Warning) {
            health.rules.extend(d.nodes.iter().map(|node| (*node, d.code)));
            if d.impact.effect == Effect::RefusesStart {
                let client = d.client.and_then(|at| model.clients.get(at)).map(|client| &client.name);
                let is_certain =
                    d.is_error() && d.nodes.len() <= 1 && d.impact.refused_by != Some(RefusedBy::Compose);
                let nodes = d.nodes.iter().filter_map(|at| model.node(*at));
                for name in nodes.map(|node| &node.name).chain(client) {
                    let keys = health.refused.entry(name.clone()).or_default();
                    if is_certain {
                        keys.extend(d.keys.first().cloned());
                    }
                }
            }
        }

        for finding in found.iter().filter(|finding| finding.is_error()) {
            for node in &finding.nodes {
                health.errors.insert((*node, finding.code));
                health.wrong_keys.entry(*node).or_default().extend(finding.keys.first().cloned());
            }
        }
        for finding in found.iter().filter(|finding| leaves_unread(finding)) {
            *health.unread.entry(sources.name(finding.primary.span.file).to_owned()).or_default() += 1;
        }
        health
    }

    /// Is the node part of an error or a warning of one of these rules?
    pub(crate) fn has_any(&self, node: NodeRef, rules: &[Code]) -> bool {
        rules.iter().any(|rule| self.rules.contains(&(node, *rule)))
    }

    /// The same without warnings.
    pub(crate) fn has_error(&self, node: NodeRef, rules: &[Code]) -> bool {
        rules.iter().any(|rule| self.errors.contains(&(node, *rule)))
    }

    /// Has the node an error for this key?
    pub(crate) fn is_wrong(&self, node: NodeRef, key: &str) -> bool {
        self.wrong_keys.get(&node).is_some_and(|keys| keys.contains(key))
    }

    /// The files of which less was read than `before`.
    pub(crate) fn unread_since<'h>(&'h self, before: &'h ProblemCounts) -> impl Iterator<Item = &'h str> {
        let new = self.unread.iter().filter(|(file, count)| before.unread.get(*file) < Some(*count));
        new.map(|(file, _)| file.as_str())
    }

    /// Records what is left of the findings without the consequences.
    pub(crate) fn with_causes(self, found: &[Finding], sources: &Sources) -> ProblemCounts {
        ProblemCounts { causes: count(found.iter().filter(|one| !one.is_consequence()), sources), ..self }
    }

    /// Records the findings about the change since an earlier revision.
    pub(crate) fn add_change(&mut self, found: &[Finding], model: &Model) {
        for d in found.iter().filter(|d| matches!(d.code, Code::KL950 | Code::KL951)) {
            let nodes = d.nodes.iter().filter_map(|at| model.node(*at));
            self.wrong_ids.extend(nodes.map(|node| (node.name.clone(), d.code)));
        }
    }

    /// The nodes that had an id of their disk `before`, and now have another one.
    pub fn lost_ids<'h>(&'h self, before: &'h ProblemCounts) -> impl Iterator<Item = &'h str> {
        self.wrong_ids.difference(&before.wrong_ids).map(|(node, _)| node.as_str())
    }

    /// The abilities that fewer findings take from `node` than they took from the same node, `old`, `before`.
    pub(crate) fn regained(
        &self,
        node: NodeRef,
        before: &ProblemCounts,
        old: NodeRef,
    ) -> BTreeSet<NodeAbility> {
        let left = self.hindrances.get(&node);
        let mut regained = BTreeSet::new();
        for (hindrance @ (ability, _), count) in before.hindrances.get(&old).into_iter().flatten() {
            if left.and_then(|left| left.get(hindrance)) < Some(count) {
                regained.insert(*ability);
            }
        }
        regained
    }

    /// A rule that has more findings of at least this severity in some file than it had `before`.
    pub fn new_since(&self, before: &ProblemCounts, least: Severity) -> Option<Code> {
        let mut serious = self.causes.iter().rev().filter(|((severity, ..), _)| *severity >= least);
        let new = serious.find(|(place, count)| before.all.get(*place).is_none_or(|old| *count > old));
        new.map(|((_, code, _), _)| *code)
    }

    /// Is there a sign that this node or client does not start?
    pub fn may_fail(&self, program: &str) -> bool {
        self.refused.contains_key(program)
    }

    /// Is it certain that it does not start?
    pub fn fails(&self, program: &str) -> bool {
        self.refused.get(program).is_some_and(|keys| !keys.is_empty())
    }

    /// Is it certain that it does not start, because of this key or variable?
    pub fn fails_for(&self, program: &str, key: &str) -> bool {
        self.refused.get(program).is_some_and(|keys| keys.contains(key))
    }
}

/// May its file define more than the model has?
fn leaves_unread(finding: &Finding) -> bool {
    match finding.code {
        Code::KL903 => finding.nodes.is_empty(),
        Code::KL001 | Code::KL002 | Code::KL004 => true,
        _ => finding.is_error() && finding.impact.refused_by == Some(RefusedBy::Compose),
    }
}

fn count<'f>(found: impl Iterator<Item = &'f Finding>, sources: &Sources) -> Counts {
    let mut counts = Counts::new();
    for d in found {
        for least in
            [Severity::Warning, Severity::Error].into_iter().filter(|least| d.current_severity() >= *least)
        {
            *counts.entry((least, d.code, sources.name(d.primary.span.file).to_owned())).or_default() += 1;
        }
    }
    counts
}
