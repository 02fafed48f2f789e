//! Matches the findings of two runs over the same files, one with and one without the example of a missing env file.
//!
//! Two findings are *counterparts* if they have the same rule and a label on the same line. Files are compared by name,
//! because each run numbers them in its own way.

use crate::base::prelude::*;
use crate::base::settings::Settings;
use crate::run::passes::harmless;
use kraftlint_model::LoadedModel;
use kraftlint_reading::source::Sources;

/// The findings of one run, by their rule and by each line on which they have a label.
pub(super) struct FindingIndex {
    /// The severity that each finding will have once its ceiling applies and harmless findings are lowered, in
    /// the order of the findings.
    pub(super) severities: Vec<Severity>,
    by_line: HashMap<RuleAtLine, Counterpart>,
}

#[derive(PartialEq, Eq, Hash)]
struct RuleAtLine {
    code: Code,
    file: String,
    line: usize,
}

/// The most severe finding that a run has for one rule and line.
pub(super) struct Counterpart {
    pub(super) severity: Severity,
    /// Whether no other finding hides it.
    is_shown: bool,
    /// The name of the file by which baselines identify it.
    fingerprint_file: String,
}

impl FindingIndex {
    pub(super) fn new(findings: &[Finding], loaded: &LoadedModel, settings: &Settings) -> FindingIndex {
        // The pipeline only lowers these findings later, but the runs are compared by what the user would see.
        let mut findings = findings.to_vec();
        super::apply_ceilings(&mut findings);
        harmless::lower(&mut findings, &Context::new(loaded, settings), &loaded.clusters);

        let mut by_line: HashMap<_, Counterpart> = HashMap::default();
        for finding in &findings {
            let file =
                finding.identity.fingerprint_file.unwrap_or(loaded.sources.origin(finding.primary.span).file);
            for line in labelled_lines(finding, &loaded.sources) {
                let counterpart = Counterpart {
                    severity: finding.current_severity(),
                    is_shown: !finding.is_consequence(),
                    fingerprint_file: loaded.sources.name(file).to_owned(),
                };
                if by_line.get(&line).is_none_or(|known| known.rank() < counterpart.rank()) {
                    by_line.insert(line, counterpart);
                }
            }
        }
        FindingIndex { severities: findings.iter().map(Finding::current_severity).collect(), by_line }
    }

    /// Returns the counterpart of `finding`, preferably on the line of its primary label. `sources` has the finding's
    /// files.
    pub(super) fn counterpart(&self, finding: &Finding, sources: &Sources) -> Option<&Counterpart> {
        labelled_lines(finding, sources).find_map(|line| self.by_line.get(&line))
    }
}

impl Counterpart {
    /// If this is a visible error or warning of the run without the example, unhides `finding`, its counterpart in the
    /// run with the example, and gives it the same file in its fingerprint. Adding an example then changes neither.
    pub(super) fn preserve_visibility(&self, finding: &mut Finding, loaded: &LoadedModel) {
        if !self.is_shown || self.severity == Severity::Info {
            return;
        }
        finding.assessment.hidden_by.clear();
        if loaded.model.compose.env_examples.contains_key(&finding.primary.span.file) {
            finding.identity.fingerprint_file =
                loaded.sources.find(&self.fingerprint_file).or(finding.identity.fingerprint_file);
        }
    }

    /// Returns `true` if a finding of this `severity` in the other run would tell the user nothing more.
    pub(super) fn covers(&self, severity: Severity) -> bool {
        severity == Severity::Info || (self.is_shown && self.severity >= severity)
    }

    /// Orders the findings on one line: by severity, and then visible above hidden.
    fn rank(&self) -> (Severity, bool) {
        (self.severity, self.is_shown)
    }
}

/// Returns the finding's rule with the line of each label, starting with the primary one.
fn labelled_lines(finding: &Finding, sources: &Sources) -> impl Iterator<Item = RuleAtLine> {
    finding.labels().map(|(label, _)| {
        let (file, line) = sources.line(sources.origin(label.span));
        RuleAtLine { code: finding.code, file: sources.name(file).to_owned(), line }
    })
}
