//! [`ProblemCounts`], a summary of all problems of a run, for comparing it with another run.
//!
//! It includes the findings that the user ignores: a fix or a change that causes a problem is harmful whether or not
//! the problem is reported.

use std::collections::{BTreeMap, BTreeSet};

use crate::base::diagnostic::{Code, Effect, RefusedBy, Severity};
use crate::base::finding::Finding;
use kraftlint_model::{ClusterRef, Model, NodeRef};
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::Sources;

/// The number of findings for each [`CountKey`].
type Counts = BTreeMap<CountKey, usize>;

/// Selects the findings of one rule in one file that have at least `min_severity`.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
struct CountKey {
    min_severity: Severity,
    code: Code,
    file: String,
}

/// Something that a node must be able to do in a working cluster.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum NodeAbility {
    /// Start, and follow the quorum.
    Join,
    /// Exchange data with the other brokers.
    Replicate,
}

/// For each node, how many findings of each rule may keep the node from joining or replicating, according to the
/// verdict.
pub(crate) type NodeHindrances = HashMap<NodeRef, BTreeMap<(NodeAbility, Code), usize>>;

/// The facts about a finding that a later revision needs, to tell whether the problem has become worse.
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

/// The node or file that has a [`TrackedProblem`].
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) enum ProblemSubject {
    Node(NodeRef),
    /// The name of the file, for a problem that has no node.
    File(String),
}

/// The errors and warnings of a run, before the user's settings and comments hide any.
#[derive(Debug, Default)]
pub struct ProblemCounts {
    /// The counts of all findings.
    all: Counts,
    /// The counts without the findings that only follow from another finding.
    causes: Counts,
    /// The names of the nodes and clients that may not start, each with the keys that certainly prevent the start.
    refused: HashMap<String, HashSet<String>>,
    /// The names of the nodes whose disk from the earlier revision has another id, each with the rule that reports it.
    wrong_ids: BTreeSet<(String, Code)>,
    /// The primary key of each error of each node, whatever the error's effect.
    wrong_keys: HashMap<NodeRef, HashSet<String>>,
    /// The rules that have an error or a warning about each node.
    rules: HashSet<(NodeRef, Code)>,
    /// The rules that have an error about each node.
    errors: HashSet<(NodeRef, Code)>,
    /// For each file name, how many findings say that the file is broken or was not read.
    unread: HashMap<String, usize>,
    /// Empty until the clusters have their verdicts.
    pub(crate) hindrances: NodeHindrances,
    /// The errors and warnings about the files. Only recorded when two revisions are compared.
    pub(crate) problems: Vec<TrackedProblem>,
    /// The files that are not valid YAML.
    pub(crate) unparsed_files: Vec<String>,
    /// The rule of each error and warning that only an assumed plain start has. See `Revision::needs_plain_start`.
    pub(crate) plain_start_codes: Vec<Code>,
}

impl ProblemCounts {
    /// Summarizes `findings`. Call [`ProblemCounts::with_causes`] once the consequences among them are known.
    pub(crate) fn from_findings(findings: &[Finding], model: &Model, sources: &Sources) -> ProblemCounts {
        let mut counts =
            ProblemCounts { all: count_findings(findings.iter(), sources), ..ProblemCounts::default() };
        for finding in findings {
            if finding.current_severity() >= Severity::Warning {
                counts.rules.extend(finding.nodes.iter().map(|node| (*node, finding.code)));
                if finding.impact.effect == Effect::RefusesStart {
                    counts.record_refusal(finding, model);
                }
            }
            if finding.is_error() {
                for node in &finding.nodes {
                    counts.errors.insert((*node, finding.code));
                    counts.wrong_keys.entry(*node).or_default().extend(finding.keys.first().cloned());
                }
            }
            if leaves_file_unread(finding) {
                *counts.unread.entry(sources.name(finding.primary.span.file).to_owned()).or_default() += 1;
            }
        }
        counts
    }

    /// Forgets the errors of each node that has one from an example such as `kafka.env.example`. The real node may well
    /// run, and have data.
    pub(crate) fn forget_errors_of_examples(&mut self, findings: &[Finding], model: &Model) {
        let errors = findings
            .iter()
            .filter(|finding| finding.is_error() && finding.assessment.example_ceiling.is_some());
        let nodes: HashSet<&NodeRef> = errors.flat_map(|finding| &finding.nodes).collect();
        self.errors.retain(|(node, _)| !nodes.contains(node));
        self.wrong_keys.retain(|node, _| !nodes.contains(node));
        for node in nodes.into_iter().filter_map(|node| model.node(*node)) {
            self.refused.entry(node.name.clone()).and_modify(HashSet::clear);
        }
    }

    /// Records that the nodes and the client of `finding` may not start, and the finding's key if that is certain.
    fn record_refusal(&mut self, finding: &Finding, model: &Model) {
        // With several nodes, the finding does not say which one fails. If Compose rejects the file, Kafka never
        // sees the key.
        let is_certain = finding.is_error()
            && finding.nodes.len() <= 1
            && finding.impact.refused_by != Some(RefusedBy::Compose);
        let client = finding.client.and_then(|index| model.clients.get(index)).map(|client| &client.name);
        let nodes = finding.nodes.iter().filter_map(|node| model.node(*node));
        for name in nodes.map(|node| &node.name).chain(client) {
            let keys = self.refused.entry(name.clone()).or_default();
            if is_certain {
                keys.extend(finding.keys.first().cloned());
            }
        }
    }

    /// Returns `true` if one of `rules` has an error or a warning about `node`.
    pub(crate) fn has_error_or_warning(&self, node: NodeRef, rules: &[Code]) -> bool {
        rules.iter().any(|rule| self.rules.contains(&(node, *rule)))
    }

    /// Returns `true` if one of `rules` has an error about `node`.
    pub(crate) fn has_error(&self, node: NodeRef, rules: &[Code]) -> bool {
        rules.iter().any(|rule| self.errors.contains(&(node, *rule)))
    }

    /// Returns `true` if `node` has an error whose primary key is `key`.
    pub(crate) fn has_error_for_key(&self, node: NodeRef, key: &str) -> bool {
        self.wrong_keys.get(&node).is_some_and(|keys| keys.contains(key))
    }

    /// Returns the files that have more findings about broken or unread input than they had `before`.
    pub(crate) fn newly_unread_files<'h>(
        &'h self,
        before: &'h ProblemCounts,
    ) -> impl Iterator<Item = &'h str> {
        let new = self.unread.iter().filter(|(file, count)| before.unread.get(*file) < Some(*count));
        new.map(|(file, _)| file.as_str())
    }

    /// Records the counts of the `findings` that do not merely follow from another finding.
    pub(crate) fn with_causes(self, findings: &[Finding], sources: &Sources) -> ProblemCounts {
        let causes = findings.iter().filter(|finding| !finding.is_consequence());
        ProblemCounts { causes: count_findings(causes, sources), ..self }
    }

    /// Records the nodes whose node id or cluster id no longer matches their disk (KL950 and KL951), given the
    /// `findings` about a change.
    pub(crate) fn record_changed_ids(&mut self, findings: &[Finding], model: &Model) {
        for finding in findings.iter().filter(|finding| matches!(finding.code, Code::KL950 | Code::KL951)) {
            let nodes = finding.nodes.iter().filter_map(|node| model.node(*node));
            self.wrong_ids.extend(nodes.map(|node| (node.name.clone(), finding.code)));
        }
    }

    /// Returns the names of the nodes with an id that matched their disk `before`, and no longer does.
    pub fn nodes_with_new_id_mismatch<'h>(
        &'h self,
        before: &'h ProblemCounts,
    ) -> impl Iterator<Item = &'h str> {
        self.wrong_ids.difference(&before.wrong_ids).map(|(node, _)| node.as_str())
    }

    /// Returns the abilities of `node` that some rule has fewer findings against than `before`. `old` is the same node
    /// in the earlier revision.
    pub(crate) fn regained_abilities(
        &self,
        node: NodeRef,
        before: &ProblemCounts,
        old: NodeRef,
    ) -> BTreeSet<NodeAbility> {
        let remaining = self.hindrances.get(&node);
        let mut regained = BTreeSet::new();
        for (hindrance @ (ability, _), count) in before.hindrances.get(&old).into_iter().flatten() {
            if remaining.and_then(|remaining| remaining.get(hindrance)) < Some(count) {
                regained.insert(*ability);
            }
        }
        regained
    }

    /// Returns a rule that has more findings of at least `min_severity` in some file than it had `before`, preferring
    /// errors. Findings that only follow from another finding are not counted as new.
    pub fn rule_with_new_findings(&self, before: &ProblemCounts, min_severity: Severity) -> Option<Code> {
        for (key, count) in self.causes.iter().rev() {
            if key.min_severity >= min_severity && before.all.get(key).is_none_or(|old| count > old) {
                return Some(key.code);
            }
        }
        None
    }

    /// Returns `true` if an error or a warning says that the node or client called `program` does not start.
    pub fn may_fail_to_start(&self, program: &str) -> bool {
        self.refused.contains_key(program)
    }

    /// Returns `true` if the node or client called `program` certainly does not start because of some key.
    pub fn fails_to_start(&self, program: &str) -> bool {
        self.refused.get(program).is_some_and(|keys| !keys.is_empty())
    }

    /// Returns `true` if the node or client called `program` certainly does not start because of `key`, which may also
    /// be a variable.
    pub fn fails_to_start_for_key(&self, program: &str, key: &str) -> bool {
        self.refused.get(program).is_some_and(|keys| keys.contains(key))
    }
}

/// Returns `true` if the file of `finding` may define more than the model contains.
fn leaves_file_unread(finding: &Finding) -> bool {
    match finding.code {
        // Unread input that belongs to no known node.
        Code::KL903 => finding.nodes.is_empty(),
        // Files that cannot be read or parsed.
        Code::KL001 | Code::KL002 | Code::KL004 => true,
        _ => finding.is_error() && finding.impact.refused_by == Some(RefusedBy::Compose),
    }
}

/// Counts the errors and warnings among `findings`. An error is counted under both severities.
fn count_findings<'f>(findings: impl Iterator<Item = &'f Finding>, sources: &Sources) -> Counts {
    let mut counts = Counts::new();
    for finding in findings {
        for min_severity in [Severity::Warning, Severity::Error] {
            if finding.current_severity() >= min_severity {
                let file = sources.name(finding.primary.span.file).to_owned();
                *counts.entry(CountKey { min_severity, code: finding.code, file }).or_default() += 1;
            }
        }
    }
    counts
}
