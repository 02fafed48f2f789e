//! What the user sees: the findings that the settings and comments leave, in words.

use std::collections::BTreeSet;

use super::inline_ignores::Suppressions;
use super::{configured_ignores, unused_ignores};
use crate::base::context::Context;
use crate::base::context::revision::Revision;
use crate::base::diagnostic::{self, Code, Diagnostic, Severity};
use crate::base::finding::{Finding, Sink};
use crate::base::nested::SettingsByNode;
use crate::base::settings::Settings;
use crate::base::survey::{EditedFiles, OutsideFacts};
use crate::run::passes::blame::fold::{AcceptedMistakes, fold};
use crate::run::passes::deletions::NewLines;
use crate::run::passes::unparsed::UnparsedFiles;
use crate::run::report::print::repeats::{self, PrintedDiagnostic};
use crate::run::report::variants::other_clusters::edited::{asks_for_edit, edited_files};
use crate::run::report::{merge, print};
use kraftlint_model::LoadedModel;

/// What the settings leave of the findings.
pub(crate) struct ChosenFindings {
    pub(crate) shown: Vec<Diagnostic>,
    /// Those that a comment hides.
    pub(crate) suppressed: Vec<Diagnostic>,
    /// The rules with an error or a warning of which the user sees nothing.
    pub(crate) switched_off: BTreeSet<Code>,
}

pub(crate) fn choose(
    mut found: Sink,
    before: Option<&Revision>,
    loaded: &mut LoadedModel,
    settings: &Settings,
) -> ChosenFindings {
    let mut about_ignoring = Sink::new();
    for file in settings.files_with_unknown_rules() {
        let id = loaded.sources.add(&file.name, file.text.as_str());
        unused_ignores::unknown_in_settings(id, file, &mut about_ignoring);
    }
    let mut cx = Context::new(loaded, settings);
    cx.running = before;
    let owners = SettingsByNode::new(settings, cx.model, cx.sources);

    found.retain(|finding| !cx.is_hidden(finding));
    let serious = found.iter().filter(|finding| finding.is_serious());
    let mut switched_off = BTreeSet::from_iter(serious.map(|finding| finding.code));

    let mut suppressions = comments(before, loaded, &cx);
    let with_lists = before.filter(|_| !settings.disregards_comments);
    let new_lines = with_lists.map(|before| NewLines::since(before, cx.model)).unwrap_or_default();

    for gap in found.iter_mut().filter(|finding| finding.fails_strict() && cx.settings_for(finding).strict) {
        gap.raise(Severity::Error);
    }

    let unparsed = UnparsedFiles::among(&found, cx.sources).names(cx.sources);

    found.retain(|finding| cx.is_selected(finding));
    let outside = look_outside(&cx, &found, |findings| is_any_shown(findings, before, loaded, &cx, &owners));
    let mut printed = not_ignored(&cx, &outside, &owners, found);
    if let Some(Revision { model, report, .. }) = before {
        diagnostic::hide_earlier_remarks(
            printed.iter_mut().map(|one| &mut one.diagnostic),
            model,
            &report.sources,
        );
    }
    suppressions.note_warnings(printed.iter().map(|one| &one.diagnostic), cx.sources);
    let (mut suppressed, mut shown): (Vec<_>, Vec<_>) = printed.into_iter().partition(|one| {
        suppressions.cover(&one.diagnostic, cx.model, cx.sources) || new_lines.cover(&one.diagnostic)
    });
    let accepted = AcceptedMistakes::new(suppressed.iter().map(|one| &one.diagnostic));
    let worsened = suppressed.iter().map(|one| &one.diagnostic).filter(|one| one.has_become_worse());
    let accepted_by_change = AcceptedMistakes::new(worsened);
    suppressed.extend(shown.extract_if(.., |one| {
        let accepted = if one.diagnostic.has_become_worse() { &accepted_by_change } else { &accepted };
        accepted.has_slip_of(&one.diagnostic)
    }));

    for one in &mut shown {
        suppressions.label_malformed(&mut one.diagnostic, cx.sources);
        suppressions.label_outdated(&mut one.diagnostic, cx.sources);
    }
    unused_ignores::check(&suppressions, &cx, &mut about_ignoring);
    about_ignoring.retain(|one| !unparsed.iter().any(|name| name == cx.sources.name(one.primary.span.file)));
    shown.extend(not_ignored(&cx, &OutsideFacts::default(), &owners, about_ignoring));
    for one in &mut shown {
        one.diagnostic.severity = severity(&one.diagnostic, owners.settings(&one.diagnostic));
    }

    let (shown, suppressed) = (finished(&cx, shown), finished(&cx, suppressed));
    for heard in shown
        .iter()
        .filter(|d| d.severity > Severity::Info)
        .chain(&suppressed)
        .flat_map(Diagnostic::with_notes)
    {
        switched_off.remove(&heard.code);
    }
    ChosenFindings { shown, suppressed, switched_off }
}

/// Asks for the other users of the files, if the user gets to see an edit. That takes time.
fn look_outside(
    cx: &Context<'_>,
    found: &[Finding],
    is_any_shown: impl Fn(&[&Finding]) -> bool,
) -> OutsideFacts {
    let Some(surveyor) = cx.settings.run.surveyor.as_deref() else { return OutsideFacts::default() };
    let is_followed = |finding: &&Finding| match finding.current_severity() {
        // The settings may make a warning of a hint.
        Severity::Info if cx.settings_for(finding).severity.is_empty() => {
            // A variant gets its fix later, from the advice.
            let may_get_fix = finding.code.meta().fix.is_some() && finding.new_values().next().is_some();
            surveyor.counts_hints() && (may_get_fix || !finding.fixes.is_empty())
        }
        _ => asks_for_edit(finding),
    };
    let followed = Vec::from_iter(found.iter().filter(is_followed));
    let Some((first, rest)) = followed.split_at_checked(1) else { return OutsideFacts::default() };

    // The first is rarely ignored, so the rest is rarely printed twice.
    let needs_search = surveyor.has_more_files() && (is_any_shown(first) || is_any_shown(rest));
    let edited = if needs_search { edited_files(cx, &followed) } else { EditedFiles::default() };
    surveyor.survey(cx.sources, &edited)
}

/// Whether the settings and the comments leave one of the `findings`.
fn is_any_shown(
    findings: &[&Finding],
    before: Option<&Revision>,
    loaded: &LoadedModel,
    cx: &Context<'_>,
    owners: &SettingsByNode<'_>,
) -> bool {
    let mut suppressions = comments(before, loaded, cx);
    let printed =
        not_ignored(cx, &OutsideFacts::default(), owners, findings.iter().copied().cloned().collect());
    printed.iter().any(|one| !suppressions.cover(&one.diagnostic, cx.model, cx.sources))
}

fn comments(before: Option<&Revision>, loaded: &LoadedModel, cx: &Context<'_>) -> Suppressions {
    if cx.settings.disregards_comments {
        return Suppressions::default();
    }
    let needs_reason = |file| cx.settings_in(file).require_reason;
    let mut suppressions = Suppressions::read(&loaded.comments, cx.model, cx.sources, needs_reason);
    if let Some(before) = before {
        suppressions.mark_new(cx.sources, before);
    }
    suppressions
}

/// Drops the findings about a change for which a comment says that the disks are ready.
pub(crate) fn drop_accepted(
    found: &mut Vec<&Finding>,
    before: Option<&Revision>,
    loaded: &LoadedModel,
    cx: &Context<'_>,
) {
    if found.is_empty() {
        return;
    }
    let mut suppressions = comments(before, loaded, cx);
    found.retain(|&finding| {
        let printed = print::all(cx, &OutsideFacts::default(), merge::faults(cx, vec![finding.clone()]));
        !printed.iter().any(|one| suppressions.cover(&one.diagnostic, cx.model, cx.sources))
    });
}

fn not_ignored<'m>(
    cx: &Context<'m>,
    outside: &OutsideFacts,
    owners: &SettingsByNode<'_>,
    found: Sink,
) -> Vec<PrintedDiagnostic<'m>> {
    let is_ignored = |one: &PrintedDiagnostic<'_>| {
        configured_ignores::by_settings(&one.diagnostic, cx, owners.folder(&one.diagnostic))
    };
    let (ignored, mut printed): (Vec<_>, Vec<_>) =
        print::all(cx, outside, merge::faults(cx, found)).into_iter().partition(is_ignored);

    let accepted = AcceptedMistakes::new(ignored.iter().map(|one| &one.diagnostic));
    printed.retain(|one| !accepted.has_leader_of(&one.diagnostic));
    printed
}

/// Repeats go last, so that ignoring a fault in one overlay leaves it in the others.
fn finished(cx: &Context<'_>, printed: Vec<PrintedDiagnostic<'_>>) -> Vec<Diagnostic> {
    let (mut diagnostics, twins) = repeats::once(printed, cx.model);
    diagnostic::finish(&mut diagnostics, cx.sources, &cx.settings.path_base);
    twins.share_fingerprints(&mut diagnostics);
    diagnostics.iter_mut().for_each(Diagnostic::set_marks_aside);
    fold(diagnostics)
}

/// The severity from the settings, or else the finding's own.
fn severity(d: &Diagnostic, settings: &Settings) -> Severity {
    if d.code == Code::KL903 && d.severity == Severity::Error {
        return Severity::Error;
    }
    let set = settings.severity.iter().find(|(rules, _)| rules.covers(d));
    set.map_or(d.severity, |(_, severity)| *severity)
}
