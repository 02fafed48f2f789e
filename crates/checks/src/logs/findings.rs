//! Which findings in the files may be behind a line of a log, the most likely first.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use super::signs::LogSignKind;
use super::terms::{self, LogTerm};
use crate::base::diagnostic::code::HidingCondition;
use crate::base::diagnostic::{Code, Diagnostic, Effect, Severity};
use crate::base::report::Report;
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::sort::StableSort as _;
use kraftlint_reading::source::Sources;

/// A line of a log, and what is known about it without the files.
pub(super) struct LogClue<'c> {
    pub(super) text: &'c str,
    pub(super) kind: LogSignKind,
    /// The rules that quote it.
    pub(super) rules: &'c BTreeSet<Code>,
    /// Those that quote a part of it.
    pub(super) others: &'c BTreeSet<Code>,
    /// It says that a controller, a leader or a broker is missing.
    pub(super) misses_node: bool,
}

/// A rule with a finding that fits a line.
#[derive(Clone, Copy)]
pub(super) struct SuspectRule {
    pub(super) rule: Code,
    pub(super) severity: Severity,
    tie: Tie,
    shared: Shared,
    /// The line misses a node, and this error keeps one out.
    stops_cluster: bool,
}

/// What connects a rule with a line, the weakest first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Tie {
    /// Only what the line and the finding both name.
    Terms,
    /// It quotes a part of the line, stops the cluster, or is reported in place of a rule that quotes it.
    Related,
    Quoted,
}

/// The most telling thing that a line and a finding both name.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Shared {
    Nothing,
    Port,
    Host,
    Address,
    Path,
    Setting,
}

impl Shared {
    fn of(term: &LogTerm) -> Shared {
        match term {
            LogTerm::Setting(_) => Shared::Setting,
            LogTerm::Path(_) => Shared::Path,
            LogTerm::Address(..) => Shared::Address,
            LogTerm::Host(_) => Shared::Host,
            LogTerm::Port(_) => Shared::Port,
        }
    }
}

/// Of the findings of one rule with one effect, the worst stands for all.
type Worst<'f> = HashMap<(Code, &'static str), &'f Diagnostic>;

#[derive(Default)]
pub(super) struct FindingIndex<'f> {
    all: Worst<'f>,
    by_term: HashMap<LogTerm, Worst<'f>>,
    /// The rules that stop a cluster, or may.
    obstacles: BTreeSet<Code>,
}

impl<'f> FindingIndex<'f> {
    pub(super) fn new(findings: &'f [Diagnostic], sources: Option<&Sources>) -> FindingIndex<'f> {
        let mut index = FindingIndex::default();
        for finding in findings.iter().flat_map(Diagnostic::with_notes) {
            keep_worst(&mut index.all, finding);
            if matches!(finding.effect, Effect::CannotJoin | Effect::RefusesStart) && finding.client.is_none()
            {
                index.obstacles.insert(finding.code);
            }
            for term in terms::of_finding(finding, sources) {
                keep_worst(index.by_term.entry(term).or_default(), finding);
            }
        }
        index
    }

    /// The verdicts know better what stops a cluster than the effects of the findings do.
    pub(super) fn with_verdicts(self, report: &Report) -> FindingIndex<'f> {
        let formations = report.clusters.iter().filter_map(|cluster| cluster.formation.as_ref());
        let obstacles = formations.flat_map(|formation| &formation.obstacles).map(|obstacle| obstacle.code);
        FindingIndex { obstacles: obstacles.filter(|code| !code.lets_nodes_run()).collect(), ..self }
    }

    /// Each rule once, the most likely first.
    pub(super) fn suspects(&self, clue: &LogClue<'_>) -> Vec<SuspectRule> {
        let terms = terms::of_line(clue.text);
        let mut candidates = Vec::from_iter(self.all.values().map(|finding| (*finding, Shared::Nothing)));
        for term in &terms {
            let named = self.by_term.get(term).into_iter().flat_map(Worst::values);
            candidates.extend(named.map(|finding| (*finding, Shared::of(term))));
        }

        let names_host = terms.iter().any(|term| matches!(term, LogTerm::Host(_)));
        let mut suspects = Vec::new();
        for (finding, shared) in candidates {
            let is_obstacle = clue.misses_node
                && finding.severity > Severity::Info
                && self.obstacles.contains(&finding.code);
            let tie = clue.tie(finding).max(if is_obstacle { Tie::Related } else { Tie::Terms });
            let stops_cluster = is_obstacle && finding.severity == Severity::Error;
            let suspect =
                SuspectRule { rule: finding.code, severity: finding.severity, tie, shared, stops_cluster };
            // Most findings of this rule are about a port, and those do not make a name unknown.
            let is_about_other_host =
                finding.code == Code::KL226 && shared < Shared::Host && terms::names_unknown_host(clue.text);
            if !is_about_other_host && suspect.fits(clue.kind, names_host) {
                suspects.push(suspect);
            }
        }

        // A line that names its cause needs no further guess.
        if clue.kind == LogSignKind::Cause && suspects.iter().any(|one| one.tie == Tie::Quoted) {
            suspects.retain(|one| one.tie > Tie::Terms);
        }
        suspects.order_by_key(|one| (Reverse(one.rank(clue.kind)), one.rule));
        let mut seen = BTreeSet::new();
        suspects.retain(|one| seen.insert(one.rule));
        suspects
    }
}

fn keep_worst<'f>(worst: &mut Worst<'f>, finding: &'f Diagnostic) {
    let kept = worst.entry((finding.code, finding.effect.name())).or_insert(finding);
    if finding.severity > kept.severity {
        *kept = finding;
    }
}

impl LogClue<'_> {
    fn tie(&self, finding: &Diagnostic) -> Tie {
        if self.rules.contains(&finding.code) {
            return Tie::Quoted;
        }
        if self.others.contains(&finding.code) || self.is_hidden_by(finding) {
            return Tie::Related;
        }
        Tie::Terms
    }

    fn is_hidden_by(&self, finding: &Diagnostic) -> bool {
        if self.kind != LogSignKind::Cause || finding.severity < Severity::Error || finding.nodes.is_empty() {
            return false;
        }
        let mut causes = self.rules.iter().flat_map(|rule| rule.meta().hidden_by);
        causes.any(|cause| cause.code == finding.code && matches!(cause.near, HidingCondition::Node))
    }
}

impl SuspectRule {
    fn fits(self, kind: LogSignKind, line_names_host: bool) -> bool {
        if self.tie == Tie::Terms {
            return self.fits_by_terms(kind);
        }
        if self.severity > Severity::Info || self.shared >= Shared::Host {
            return true;
        }

        // A hint about one host does not explain trouble with another.
        let may_be_meant = kind == LogSignKind::Cause || (kind != LogSignKind::Vague && !line_names_host);
        self.tie == Tie::Quoted && may_be_meant
    }

    fn fits_by_terms(self, kind: LogSignKind) -> bool {
        let is_hint = self.severity == Severity::Info;
        // A key in the wrong place is only a hint, until a log shows that its value was needed.
        let was_needed = self.rule == Code::KL506 && kind == LogSignKind::Cause;
        if self.shared == Shared::Setting && (!is_hint || was_needed) {
            return true;
        }

        // Much advice is about an address or a folder, but never leads to an error.
        let shows_in_logs = self.severity == Severity::Error || !self.rule.meta().log.is_empty();
        // A client that fails to authenticate has reached that address.
        let least = if kind == LogSignKind::Cause { Shared::Path } else { Shared::Address };
        shows_in_logs && self.shared >= least && (!is_hint || kind == LogSignKind::Vague)
    }

    /// Higher is more likely.
    fn rank(self, kind: LogSignKind) -> impl Ord {
        let is_named_cause = kind == LogSignKind::Cause && self.tie == Tie::Quoted;
        let is_named =
            self.shared >= Shared::Address || (self.shared == Shared::Host && self.tie > Tie::Terms);
        (
            is_named_cause,
            self.stops_cluster,
            is_named,
            self.severity > Severity::Info,
            self.tie,
            self.shared,
            self.severity,
        )
    }
}

/// The `findings` of these `rules`, in their order; of one rule, first those that share most with the `line`.
pub(super) fn of_rules<'f>(
    rules: &[Code],
    line: &str,
    findings: &'f [Diagnostic],
    sources: &Sources,
) -> Vec<&'f Diagnostic> {
    let in_line = HashSet::from_iter(terms::of_line(line));
    let mut ranked = Vec::new();
    for finding in findings.iter().flat_map(Diagnostic::with_notes) {
        let Some(position) = rules.iter().position(|rule| *rule == finding.code) else { continue };
        let own = terms::of_finding(finding, Some(sources));
        let shared = own.iter().filter(|term| in_line.contains(*term)).map(Shared::of).max();
        ranked.push(((position, Reverse((shared, finding.severity))), finding));
    }

    ranked.order_by_key(|(rank, _)| *rank);
    ranked.into_iter().map(|(_, finding)| finding).collect()
}
