//! One run of all rules: from what was loaded to the report.

use std::collections::BTreeSet;

use super::blame::fold::{Accepted, fold};
use super::blame::{self, typos};
use super::deletions::{self, NewLines};
use super::directives::Suppressions;
use super::passed_secrets::hide_passed_secrets;
use super::search::Searched;
use super::table::CHECKS;
use super::unparsed::Unparsed;
use super::{consequences, filled_in, ignored, stakes, suppression, unfilled, views, weigh};
use crate::base::context::Context;
use crate::base::context::health::Health;
use crate::base::context::revision::Revision;
use crate::base::diagnostic::layout::with_notes;
use crate::base::diagnostic::{self, Code, Diagnostic, Severity};
use crate::base::finding::{Sink, refusal};
use crate::base::nested::{self, Owners};
use crate::base::report::{Report, Suppressed};
use crate::base::settings::{Detail, Settings};
use crate::rules::changes::cluster_id_changed::advise_earlier_id;
use crate::rules::changes::kept_volumes;
use crate::rules::platform;
use crate::run::founding::answers::{self, Faults};
use crate::run::report::print;
use crate::run::report::print::repeats::{self, Printed};
use crate::run::report::{clusters, merge, odd_ones};
use crate::run::verdict::start::Refusals;
use crate::run::{search, verdict};
use model::mention::marking;
use model::{Loaded, Model};

/// Runs every rule on what was loaded. Gives the report, and the model behind it. No fix is safe here: only `lint` has the files
/// to try them on.
pub fn check(loaded: Loaded, settings: &Settings) -> (Report, Model) {
    let (mut report, model, _) = examine(loaded, settings);
    report
        .diagnostics
        .iter_mut()
        .flat_map(|d| &mut d.fixes)
        .for_each(|fix| fix.safety = diagnostic::Safety::Unsafe);
    (report, model)
}

/// The same with the fixes as the rules propose them.
pub fn examine(loaded: Loaded, settings: &Settings) -> (Report, Model, Health) {
    let Revision { report, model, health, .. } = examine_since(None, loaded, settings);
    (report, model, health)
}

/// The same, also with what the step from an earlier revision does to the clusters.
pub fn examine_since(before: Option<&Revision>, mut loaded: Loaded, settings: &Settings) -> Revision {
    let Searched { mut found, judgements, wirings } = search::search(&CHECKS, &loaded, settings);
    let mut clusters = clusters::clusters(&loaded, &found, settings.detail);
    let is_compared = before.is_some() || !settings.states.is_empty();
    if !found.is_empty() || is_compared || settings.detail >= Detail::Settings {
        hide_passed_secrets(&loaded.model, &mut loaded.sources);
    }

    let _marking = marking();
    refusal::settle(&mut found, &loaded.model);
    found.retain(|finding| !finding.quiet);
    if let Some(before) = before {
        kept_volumes::forget_owners(&mut found, before, &loaded.model);
    }

    let cx = Context::new(&loaded, settings);
    blame::assign(&mut found, &cx, &loaded.clusters);
    weigh::parked::lower(&mut found, &cx);
    let suspected = Faults::among(&cx, &found);
    let unparsed = Unparsed::among(&found, cx.sources);
    unparsed.silence(&mut found, &cx, &loaded.clusters);
    weigh::findings(&mut found, &cx, &loaded.clusters);
    let refusals = Refusals::among(&found);
    let (mut health, uncovered) = keep_causes(&mut found, &cx);
    health.unparsed = unparsed.names(&loaded.sources);
    let by_source = views::judge(&mut loaded, settings, &mut found);

    let cx = Context::new(&loaded, settings);
    // A state may be old, so its findings hide no others.
    found.extend(search::search_states(&CHECKS, before, &cx, &loaded.clusters));
    let answers = answers::of(&cx, &loaded.clusters, judgements, &found, &suspected, &by_source, &unparsed);
    for (cluster, answers) in clusters.iter_mut().zip(answers) {
        cluster.doubts.retain(|doubt| !answers::settle(&answers.all, doubt));
        cluster.answers = answers.all;
        found.extend(answers.gaps);
    }

    odd_ones::find(&mut found, &loaded.model, &loaded.sources);
    platform::kubernetes::numbered_ids::advise(&mut found, &loaded.model);
    verdict::add(&mut clusters, &cx, &loaded.clusters, &wirings, &found, &refusals);

    // A fault that costs nothing here is still a fault, so the verdicts and answers have seen it in full.
    found.extend(uncovered);
    typos::gather(&mut found, &cx);
    stakes::lower(&mut found, &cx, &loaded.clusters);
    unfilled::gather(&mut found, &cx);

    // These say nothing about the files alone, so they come after the verdicts.
    if let Some(before) = before {
        let mut of_change = search::search_changes(&CHECKS, before, &loaded, &health, settings);
        deletions::give_places(&mut of_change, &before.report.sources, &mut loaded.sources);
        platform::kubernetes::changes::leave_to_strimzi(&mut of_change, &loaded.model, &loaded.clusters);
        advise_earlier_id(&mut found, &of_change);
        health.add_change(&of_change, &loaded.model);
        let hidden = consequences::silence(&mut of_change, &loaded.sources);
        found.extend(consequences::uncover(hidden, &of_change, &Context::new(&loaded, settings)));
        found.append(&mut of_change);
    }

    let mut switched_off: BTreeSet<Code> = found
        .iter()
        .filter(|finding| finding.severity > Severity::Info)
        .map(|finding| finding.code)
        .collect();
    let Chosen { shown, suppressed } = choose(found, before, &mut loaded, settings);
    for heard in shown.iter().filter(|d| d.severity > Severity::Info).chain(&suppressed).flat_map(with_notes)
    {
        switched_off.remove(&heard.code);
    }

    let Loaded { sources, notes, comments, model, clusters: groups } = loaded;
    let report = Report {
        sources,
        clusters,
        unread: shown.iter().filter(|d| d.code == Code::KL903).cloned().collect(),
        diagnostics: shown,
        suppressed: Suppressed { by_comments: suppressed.len(), ..Suppressed::default() },
        files: notes,
        model: None,
    };
    let accepted = suppressed.into_iter().filter(|d| d.code.is_about_change()).collect();
    Revision { report, model, clusters: groups, health, accepted, switched_off, comments }
}

/// Drops the findings that only follow from others. Returns those of them that no selected rule hides.
fn keep_causes(found: &mut Sink, cx: &Context<'_>) -> (Health, Sink) {
    let Context { sources, model, .. } = cx;
    let health = Health::of(found, model, sources);
    let hidden = consequences::silence(found, sources);
    let mut uncovered = consequences::uncover(hidden, found, cx);

    filled_in::silence(found, model, sources);
    filled_in::silence(&mut uncovered, model, sources);
    odd_ones::find(&mut uncovered, model, sources);
    (health.with_causes(found, sources), uncovered)
}

/// What the settings leave of the findings.
struct Chosen {
    shown: Vec<Diagnostic>,
    /// Those that a comment hides.
    suppressed: Vec<Diagnostic>,
}

fn choose(mut found: Sink, before: Option<&Revision>, loaded: &mut Loaded, settings: &Settings) -> Chosen {
    let mut about_ignoring = Sink::new();
    for file in nested::with_unknown_rules(settings) {
        let id = loaded.sources.add(&file.name, file.text.as_str());
        suppression::unknown_in_settings(id, file, &mut about_ignoring);
    }
    let cx = Context::new(loaded, settings);
    let owners = Owners::new(settings, cx.model, cx.sources);

    let needs_reason = |file| cx.settings_in(file).require_reason;
    let mut suppressions = Suppressions::read(&loaded.comments, cx.model, cx.sources, needs_reason);
    if let Some(before) = before {
        suppressions.mark_new(cx.sources, before);
    }
    let new_lines = before.map(|before| NewLines::since(before, cx.model)).unwrap_or_default();

    for gap in found.iter_mut().filter(|finding| finding.fails_strict() && cx.settings_for(finding).strict) {
        gap.severity = Severity::Error;
    }

    let unparsed = Unparsed::among(&found, cx.sources).names(cx.sources);

    found.retain(|finding| cx.is_selected(finding));
    let (mut suppressed, mut shown): (Vec<_>, Vec<_>) =
        not_ignored(&cx, &owners, found).into_iter().partition(|one| {
            suppressions.cover(&one.diagnostic, cx.model, cx.sources) || new_lines.cover(&one.diagnostic)
        });
    let accepted = Accepted::new(suppressed.iter().map(|one| &one.diagnostic));
    suppressed.extend(shown.extract_if(.., |one| accepted.has_slip_of(&one.diagnostic)));

    for one in &mut shown {
        suppressions.label_malformed(&mut one.diagnostic, cx.sources);
    }
    suppression::check(&suppressions, &cx, &mut about_ignoring);
    about_ignoring.retain(|one| !unparsed.iter().any(|name| name == cx.sources.name(one.primary.span.file)));
    shown.extend(not_ignored(&cx, &owners, about_ignoring));
    for one in &mut shown {
        one.diagnostic.severity = severity(&one.diagnostic, owners.settings(&one.diagnostic));
    }
    Chosen { shown: finished(&cx, shown), suppressed: finished(&cx, suppressed) }
}

fn not_ignored<'m>(cx: &Context<'m>, owners: &Owners<'_>, found: Sink) -> Vec<Printed<'m>> {
    let is_ignored =
        |one: &Printed<'_>| ignored::by_settings(&one.diagnostic, cx, owners.folder(&one.diagnostic));
    let (ignored, mut printed): (Vec<_>, Vec<_>) =
        print::all(cx, merge::faults(cx, found)).into_iter().partition(is_ignored);

    let accepted = Accepted::new(ignored.iter().map(|one| &one.diagnostic));
    printed.retain(|one| !accepted.has_leader_of(&one.diagnostic));
    printed
}

/// Repeats go last, so that ignoring a fault in one overlay leaves it in the others.
fn finished(cx: &Context<'_>, printed: Vec<Printed<'_>>) -> Vec<Diagnostic> {
    let (mut diagnostics, twins) = repeats::once(printed);
    diagnostic::finish(&mut diagnostics, cx.sources, &cx.settings.path_base);
    twins.share_fingerprints(&mut diagnostics);
    diagnostics.iter_mut().for_each(diagnostic::layout::set_marks_aside);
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
