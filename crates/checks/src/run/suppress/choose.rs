//! Turns findings into the diagnostics that the user sees, by applying the selection of rules, the ignore settings, the
//! ignore comments and the configured severities.

use std::collections::BTreeSet;

use super::inline_ignores::Suppressions;
use super::{configured_ignores, unused_ignores};
use crate::base::context::Context;
use crate::base::context::revision::Revision;
use crate::base::diagnostic::{self, Code, Diagnostic, Severity};
use crate::base::finding::{Finding, Sink};
use crate::base::nested::SettingsByNode;
use crate::base::settings::Settings;
use crate::base::survey::{EditedFiles, OutsideFacts, Surveyor};
use crate::run::passes::blame::fold::{AcceptedMistakes, fold};
use crate::run::passes::deletions::AcceptedDeletions;
use crate::run::passes::unparsed::UnparsedFiles;
use crate::run::report::print::repeats::{self, PrintedDiagnostic};
use crate::run::report::variants::other_clusters::edited::{asks_for_edit, edited_files};
use crate::run::report::{merge, print};
use kraftlint_model::LoadedModel;

/// The result of [`choose_findings`].
pub(crate) struct ChosenFindings {
    pub(crate) shown: Vec<Diagnostic>,
    /// The diagnostics that an ignore comment or an accepted deletion hides.
    pub(crate) suppressed: Vec<Diagnostic>,
    /// The rules whose errors and warnings the settings remove entirely, or turn into hints.
    pub(crate) switched_off: BTreeSet<Code>,
}

/// Words the findings as diagnostics, and splits them into those to show and those that comments suppress.
///
/// Also applies `--strict` and `[severity]`, and reports unused ignore comments and unknown rules. A settings file with
/// an unknown rule is added to `loaded.sources`.
pub(crate) fn choose_findings(
    mut findings: Sink,
    before: Option<&Revision>,
    loaded: &mut LoadedModel,
    settings: &Settings,
) -> ChosenFindings {
    let unknown_rules = unknown_rules_in_settings(loaded, settings);
    let mut cx = Context::new(loaded, settings);
    cx.deployed_revision = before;
    let chooser =
        Chooser { cx: &cx, before, loaded, nested: SettingsByNode::new(settings, cx.model, cx.sources) };

    findings.retain(|finding| !cx.is_hidden_by_cause(finding));
    let serious = findings.iter().filter(|finding| finding.is_error_or_warning());
    let mut switched_off = BTreeSet::from_iter(serious.map(|finding| finding.code));

    for finding in
        findings.iter_mut().filter(|finding| finding.fails_strict() && cx.settings_of_finding(finding).strict)
    {
        finding.raise(Severity::Error);
    }
    let unparsed_files = UnparsedFiles::from_findings(&findings, cx.sources).names(cx.sources);
    findings.retain(|finding| cx.is_selected(finding));

    let mut suppressions = read_suppressions(before, loaded, &cx);
    let mut shown = chooser.print_selected(findings);
    let suppressed = chooser.extract_suppressed(&mut shown, &mut suppressions);
    shown.extend(chooser.report_unused_ignores(&suppressions, unknown_rules, &unparsed_files));
    for PrintedDiagnostic { diagnostic, .. } in &mut shown {
        diagnostic.severity = configured_severity(diagnostic, chooser.nested.settings(diagnostic));
    }

    let (shown, suppressed) = (finish(&cx, shown), finish(&cx, suppressed));
    let serious = shown.iter().filter(|diagnostic| diagnostic.severity > Severity::Info);
    for diagnostic in serious.chain(&suppressed).flat_map(Diagnostic::with_notes) {
        switched_off.remove(&diagnostic.code);
    }
    ChosenFindings { shown, suppressed, switched_off }
}

/// Drops the findings that an ignore comment accepts, for example because the disks have been prepared.
pub(crate) fn drop_accepted(
    findings: &mut Vec<&Finding>,
    before: Option<&Revision>,
    loaded: &LoadedModel,
    cx: &Context<'_>,
) {
    if findings.is_empty() {
        return;
    }
    let mut suppressions = read_suppressions(before, loaded, cx);
    findings.retain(|&finding| {
        let printed = print::build_diagnostics(
            cx,
            &OutsideFacts::default(),
            merge::merge_findings(cx, vec![finding.clone()]),
        );
        !printed.iter().any(|printed| suppressions.suppress(&printed.diagnostic, cx.model, cx.sources))
    });
}

/// The input that the steps of [`choose_findings`] share.
struct Chooser<'m> {
    cx: &'m Context<'m>,
    before: Option<&'m Revision>,
    loaded: &'m LoadedModel,
    /// Finds the `kraftlint.toml` that applies to a diagnostic.
    nested: SettingsByNode<'m>,
}

impl<'m> Chooser<'m> {
    /// Words the findings of the selected rules, without those that the settings ignore.
    fn print_selected(&self, findings: Sink) -> Vec<PrintedDiagnostic<'m>> {
        let outside = self.survey_outside(&findings);
        let mut printed = self.print_unless_ignored(&outside, findings);
        if let Some(Revision { model, report, .. }) = self.before {
            let diagnostics = printed.iter_mut().map(|printed| &mut printed.diagnostic);
            diagnostic::hide_earlier_remarks(diagnostics, model, &report.sources);
        }
        printed
    }

    /// Removes and returns the diagnostics that a comment or an accepted deletion suppresses, and marks those comments
    /// as used. Each remaining diagnostic gets a label at a comment that was meant for it but has no effect.
    fn extract_suppressed(
        &self,
        shown: &mut Vec<PrintedDiagnostic<'m>>,
        suppressions: &mut Suppressions,
    ) -> Vec<PrintedDiagnostic<'m>> {
        let Context { model, sources, settings, .. } = *self.cx;
        let deletions = match self.before {
            Some(before) if !settings.disregards_comments => AcceptedDeletions::added_since(before, model),
            _ => AcceptedDeletions::default(),
        };
        suppressions.record_warnings(shown.iter().map(|printed| &printed.diagnostic), sources);
        if let Some(before) = self.before {
            suppressions.record_later_producers(
                shown.iter().map(|printed| &printed.diagnostic),
                sources,
                before,
            );
        }
        let mut suppressed = Vec::from_iter(shown.extract_if(.., |printed| {
            suppressions.suppress(&printed.diagnostic, model, sources)
                || deletions.accepts(&printed.diagnostic)
        }));

        // A comment also accepts the other diagnostics about the same wrong value. But a problem that the change makes
        // worse needs a comment that accepts the worse problem, and a later producer needs a comment of its own.
        let diagnostics = || suppressed.iter().map(|printed| &printed.diagnostic);
        let accepted = AcceptedMistakes::new(diagnostics());
        let accepted_as_worse =
            AcceptedMistakes::new(diagnostics().filter(|diagnostic| diagnostic.has_become_worse()));
        suppressed.extend(shown.extract_if(.., |PrintedDiagnostic { diagnostic, .. }| {
            let accepted = if diagnostic.has_become_worse() { &accepted_as_worse } else { &accepted };
            accepted.accepts_cause_of(diagnostic) && !suppressions.is_later_producer(diagnostic)
        }));

        for PrintedDiagnostic { diagnostic, .. } in shown {
            suppressions.label_malformed(diagnostic, sources);
            suppressions.label_outdated(diagnostic, sources);
        }
        suppressed
    }

    /// Adds the findings about ignore comments to `findings`, and words them all.
    ///
    /// Findings in the `unparsed_files` are dropped: a comment there may only look unused because of the syntax error.
    fn report_unused_ignores(
        &self,
        suppressions: &Suppressions,
        mut findings: Sink,
        unparsed_files: &[String],
    ) -> Vec<PrintedDiagnostic<'m>> {
        unused_ignores::check(suppressions, self.cx, &mut findings);
        findings.retain(|finding| {
            !unparsed_files.iter().any(|name| name == self.cx.sources.name(finding.primary.span.file))
        });
        self.print_unless_ignored(&OutsideFacts::default(), findings)
    }

    /// Returns what is known about clusters outside the checked paths that use the files which the findings would edit.
    ///
    /// Searching for these clusters is slow, so it only happens if the user gets to see an edit.
    fn survey_outside(&self, findings: &[Finding]) -> OutsideFacts {
        let cx = self.cx;
        let Some(surveyor) = cx.settings.run.surveyor.as_deref() else { return OutsideFacts::default() };
        let with_edits =
            Vec::from_iter(findings.iter().filter(|finding| leads_to_edit(finding, surveyor, cx)));
        let Some((first, rest)) = with_edits.split_at_checked(1) else { return OutsideFacts::default() };

        // `is_any_shown` words its findings, which is slow. The first one is rarely ignored, so it is tried alone.
        let needs_search = surveyor.has_more_files() && (self.is_any_shown(first) || self.is_any_shown(rest));
        let edited = if needs_search { edited_files(cx, &with_edits) } else { EditedFiles::default() };
        surveyor.survey(cx.sources, &edited)
    }

    /// Returns `true` if at least one of the `findings` is ignored by neither the settings nor a comment.
    fn is_any_shown(&self, findings: &[&Finding]) -> bool {
        let cx = self.cx;
        let mut suppressions = read_suppressions(self.before, self.loaded, cx);
        let printed =
            self.print_unless_ignored(&OutsideFacts::default(), findings.iter().copied().cloned().collect());
        printed.iter().any(|printed| !suppressions.suppress(&printed.diagnostic, cx.model, cx.sources))
    }

    /// Words the findings. Leaves out those that the settings ignore, and those that would be notes on an ignored one.
    fn print_unless_ignored(&self, outside: &OutsideFacts, findings: Sink) -> Vec<PrintedDiagnostic<'m>> {
        let cx = self.cx;
        let is_ignored = |PrintedDiagnostic { diagnostic, .. }: &PrintedDiagnostic<'_>| {
            configured_ignores::is_ignored(diagnostic, cx, self.nested.folder(diagnostic))
        };
        let (ignored, mut kept): (Vec<_>, Vec<_>) =
            print::build_diagnostics(cx, outside, merge::merge_findings(cx, findings))
                .into_iter()
                .partition(is_ignored);

        let accepted = AcceptedMistakes::new(ignored.iter().map(|printed| &printed.diagnostic));
        kept.retain(|printed| !accepted.has_leader_for(&printed.diagnostic));
        kept
    }
}

/// Returns the findings about unknown rules in settings files, and adds those files to `loaded.sources`.
fn unknown_rules_in_settings(loaded: &mut LoadedModel, settings: &Settings) -> Sink {
    let mut findings = Sink::new();
    for file in settings.files_with_unknown_rules() {
        let file_id = loaded.sources.add(&file.name, file.text.as_str());
        unused_ignores::check_settings_file(file_id, file, &mut findings);
    }
    findings
}

/// Reads the ignore comments of the run, and marks those that the revision `before` lacks. Returns no comments if the
/// settings disregard them.
fn read_suppressions(before: Option<&Revision>, loaded: &LoadedModel, cx: &Context<'_>) -> Suppressions {
    if cx.settings.disregards_comments {
        return Suppressions::default();
    }
    let needs_reason = |file| cx.settings_of_file(file).require_reason;
    let mut suppressions = Suppressions::read(&loaded.comments, cx.model, cx.sources, needs_reason);
    if let Some(before) = before {
        suppressions.mark_new(cx.sources, before);
    }
    suppressions
}

/// Returns `true` if the output for `finding` would suggest or apply an edit.
fn leads_to_edit(finding: &Finding, surveyor: &dyn Surveyor, cx: &Context<'_>) -> bool {
    // `[severity]` may turn a hint into a warning.
    let stays_hint = !finding.is_error_or_warning() && cx.settings_of_finding(finding).severity.is_empty();
    if !stays_hint {
        return asks_for_edit(finding);
    }
    // For an overlay or an inventory, the fix is only built later, from the advice.
    let may_get_fix = finding.code.meta().fix.is_some() && finding.new_values().next().is_some();
    surveyor.includes_hints() && (may_get_fix || !finding.fixes.is_empty())
}

/// Merges repeated diagnostics, sorts them, gives them fingerprints, and folds those about the same wrong value.
///
/// This comes after ignoring, so that a problem which is ignored in one overlay is still reported for the others.
fn finish(cx: &Context<'_>, printed: Vec<PrintedDiagnostic<'_>>) -> Vec<Diagnostic> {
    let (mut diagnostics, twins) = repeats::merge_repeats(printed, cx.model);
    diagnostic::finish(&mut diagnostics, cx.sources, &cx.settings.path_base);
    twins.share_fingerprints(&mut diagnostics);
    diagnostics.iter_mut().for_each(Diagnostic::set_marks_aside);
    fold(diagnostics)
}

/// Returns the severity that `[severity]` sets for the diagnostic, or else its current one.
fn configured_severity(diagnostic: &Diagnostic, settings: &Settings) -> Severity {
    // `--strict` makes unread input (KL903) an error, and takes precedence.
    if diagnostic.code == Code::KL903 && diagnostic.severity == Severity::Error {
        return Severity::Error;
    }
    let entry = settings.severity.iter().find(|(rules, _)| rules.covers(diagnostic));
    entry.map_or(diagnostic.severity, |(_, severity)| *severity)
}
