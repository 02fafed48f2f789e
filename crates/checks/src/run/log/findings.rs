//! What the findings in the files say about the lines of a log.

use std::collections::{BTreeMap, BTreeSet};

use crate::base::diagnostic::code::Near;
use crate::base::diagnostic::{Code, Diagnostic, Effect, Severity};

#[derive(Default)]
pub(super) struct Findings<'f> {
    /// The worst finding of each rule.
    pub(super) worst: BTreeMap<Code, Severity>,
    /// The rules whose errors and warnings keep a node out of its cluster.
    pub(super) keep_out: BTreeSet<Code>,
    /// The rules with an error of a node.
    of_nodes: BTreeSet<Code>,
    /// The rules with an error or a warning about each setting.
    by_key: BTreeMap<&'f str, BTreeSet<Code>>,
}

impl<'f> Findings<'f> {
    pub(super) fn new(findings: &'f [Diagnostic]) -> Findings<'f> {
        let mut all = Findings::default();
        for finding in findings {
            let worst = all.worst.entry(finding.code).or_insert(finding.severity);
            *worst = finding.severity.max(*worst);
            if finding.severity == Severity::Info {
                continue;
            }

            if finding.effect == Effect::CannotJoin {
                all.keep_out.insert(finding.code);
            }
            if finding.severity == Severity::Error && !finding.nodes.is_empty() {
                all.of_nodes.insert(finding.code);
            }
            // A key such as `listeners` is also an ordinary word.
            if let Some(key) = finding.keys.first().filter(|key| key.contains(['.', '_'])) {
                all.by_key.entry(key).or_default().insert(finding.code);
            }
        }
        all
    }

    /// The rules whose errors are reported in place of one of `rules`.
    pub(super) fn hiding(&self, rules: &BTreeSet<Code>) -> BTreeSet<Code> {
        let causes = rules.iter().flat_map(|rule| rule.meta().hidden_by);
        let of_node = causes.filter(|cause| matches!(cause.near, Near::Node));
        of_node.map(|cause| cause.code).filter(|code| self.of_nodes.contains(code)).collect()
    }

    /// The rules with a finding about a setting that `line` names.
    pub(super) fn named_in(&self, line: &str) -> impl Iterator<Item = Code> {
        let words = line.split(|c: char| !c.is_ascii_alphanumeric() && !matches!(c, '.' | '_'));
        words.filter_map(|word| self.by_key.get(word.trim_end_matches('.'))).flatten().copied()
    }
}
