//! The last lines of a run in a terminal: the summary, and what to type next.

use std::cmp::Reverse;

use super::overview::{MOST_CLUSTERS, Summary};
use super::{FindingsPosition, SummaryDepth, SummaryOptions, terminal};
use crate::invocation::Invocation;
use crate::output::full::sections::FindingGroup;
use crate::output::screen::Screen;
use crate::output::steps::how_to_accept;
use crate::output::{BOLD, Options, count};
use kraftlint_checks::diagnostic::{Code, Diagnostic, Effect, Safety, Severity};
use kraftlint_checks::report::Report;

const ADD_NODES: &str = "To check a cluster, pass the folder that contains its configuration. Add --show-files to see which files were read.";

const SEE_BASELINE: &str = " Add --no-baseline to see what the baseline hides.";

/// What the command line knows about a run, besides its report.
#[derive(Default, Clone, Copy)]
pub(crate) struct RunFacts {
    /// How many findings it has fixed, if it was asked to.
    pub(crate) fixed: Option<usize>,
    /// The findings went to a file, so they are not above the summary.
    pub(crate) has_output_file: bool,
    /// `fail-on` is set to `error`.
    pub(crate) tolerates_warnings: bool,
    /// Its exit code is 1.
    pub(crate) fails: bool,
}

/// The end of [`crate::output::Format::Full`], without its line end; `fixed` findings were fixed just now.
pub fn closing(report: &Report, options: &Options, fixed: Option<usize>) -> String {
    closing_after(RunFacts { fixed, ..RunFacts::default() }, &Invocation::default(), report, options)
}

/// The same for the command line.
pub(crate) fn closing_after(
    run: RunFacts,
    invocation: &Invocation,
    report: &Report,
    options: &Options,
) -> String {
    let printed = if options.hints { Severity::Info } else { Severity::Warning };
    let findings = if run.has_output_file { FindingsPosition::Elsewhere } else { FindingsPosition::Above };
    let summary = Summary::of(
        report,
        SummaryOptions { depth: SummaryDepth::Glance, findings, sees_hints: options.hints },
    );
    let (shown, hints): (Vec<_>, Vec<_>) =
        summary.faults().partition(|fault| fault.first.severity >= printed);

    let mut screen = Screen::new(options);
    if !shown.is_empty() && !run.has_output_file {
        screen.verbatim("");
    }
    clusters(&summary, report, invocation, &mut screen);
    terminal::entries(&summary.entries, &mut screen);

    let fixed = run.fixed.map(|number| format!("Fixed {}.", count(number, "finding")));
    let found = screen.painted(BOLD, &summary.totals.found(!run.fails));
    let fails = why_it_fails(run, &summary).map(str::to_owned);
    screen.paragraph(&Vec::from_iter(fixed.into_iter().chain([found]).chain(fails)).join(" "));

    let mut steps = Vec::from_iter(
        [Safety::Safe, Safety::Unsafe].into_iter().filter_map(|safety| fixes(run, safety, &shown)),
    );
    let see_baseline = if report.suppressed.by_baseline > 0 { SEE_BASELINE } else { "" };
    steps.extend(summary.totals.not_shown().map(|hidden| hidden + see_baseline));
    if !summary.totals.has_nodes && !summary.totals.is_incomplete() && shown.is_empty() {
        steps.push(ADD_NODES.to_owned());
    }
    if !summary.totals.has_nodes && !report.unread.is_empty() && shown.is_empty() && !run.fails {
        steps.push("To fail the run when something could not be checked, add --strict.".to_owned());
    }
    steps.extend(how_to_accept(shown.iter().map(|fault| fault.first), &report.sources, invocation));

    let more_hints =
        (!hints.is_empty()).then(|| format!("Add --hints to see {}.", count(hints.len(), "hint")));
    steps.push(
        Vec::from_iter(explain(&shown, rule_behind_verdict(&summary, report)).into_iter().chain(more_hints))
            .join(" "),
    );
    steps.extend(summary.totals.incomplete());

    steps.iter().flat_map(|step| step.lines()).for_each(|line| screen.paragraph(line));
    screen.finish()
}

/// Only the entries, for a run that checked nothing else.
pub(crate) fn not_checked(report: &Report, options: &Options) -> String {
    let (summary, mut screen) = (
        Summary::of(report, SummaryOptions::new(SummaryDepth::Glance, FindingsPosition::Elsewhere)),
        Screen::new(options),
    );
    terminal::entries(&summary.entries, &mut screen);
    screen.paragraph("Nothing was checked, so this run does not show whether the setup works (exit code 3).");
    screen.finish()
}

fn clusters(summary: &Summary<'_>, report: &Report, invocation: &Invocation, screen: &mut Screen) {
    match summary.clusters.as_slice() {
        [] if summary.rest.is_empty() => return,
        [only] => terminal::checklist(only, None, screen),
        several => terminal::table(several, screen),
    }
    for row in &summary.rest {
        screen.beside(&terminal::mark(row.grade, screen), &row.in_full());
    }
    let show = || invocation.command(&["show"]);
    let is_any_counted =
        report.clusters.iter().filter(|cluster| !cluster.is_test_data).count() > MOST_CLUSTERS;
    if is_any_counted && report.cluster_count() > MOST_CLUSTERS {
        screen.paragraph(&format!("Run {} to see all {} clusters.", show(), report.cluster_count()));
    } else if report.cluster_count() > 1 && report.clusters.iter().any(|cluster| cluster.nodes.len() > 1) {
        screen.paragraph(&format!("Run {} to see the checks for each cluster.", show()));
    }

    let is_short = matches!(summary.clusters.as_slice(), [only] if only.rows.is_empty());
    if !is_short || !summary.rest.is_empty() || summary.totals.counts.problems().is_some() {
        screen.gap();
    }
}

/// Everybody expects an error to fail a run.
fn why_it_fails(run: RunFacts, summary: &Summary<'_>) -> Option<&'static str> {
    let counts = summary.totals.counts;
    match counts.warnings {
        _ if !run.fails || counts.errors > 0 => None,
        0 => Some("Hints fail the run, because fail-on is set to info."),
        _ if run.tolerates_warnings => {
            Some("A change that loses data fails the run, even if fail-on is set to error.")
        }
        _ => Some("Warnings fail the run."),
    }
}

/// Does a finding say that data is at risk, or that a change harms a cluster that runs?
pub(crate) fn is_about_harm(finding: &Diagnostic) -> bool {
    finding.effect == Effect::DataAtRisk || finding.code.is_about_change()
}

/// How many of the printed findings have a fix with this `safety`, and the option that previews it.
fn fixes(run: RunFacts, safety: Safety, shown: &[&FindingGroup<'_>]) -> Option<String> {
    let number = shown.iter().filter(|fault| fault.has_fix(safety)).count();
    // The safe fixes that are left after `--fix` cannot be applied.
    if number == 0 || safety == Safety::Safe && run.fixed.is_some() {
        return None;
    }

    let (fix_is, it) = if number == 1 { ("fix is", "it") } else { ("fixes are", "them") };
    Some(if safety == Safety::Safe {
        format!("{number} safe {fix_is} available. Preview {it} with --diff, or apply {it} with --fix.")
    } else {
        format!("{number} unsafe {fix_is} available. Preview {it} with --diff --unsafe-fixes.")
    })
}

/// The clusters come worst first.
fn rule_behind_verdict(summary: &Summary<'_>, report: &Report) -> Option<Code> {
    report.clusters.get(summary.clusters.first()?.at)?.forecast.as_ref()?.cause
}

/// Names the `cause` of the verdict if that was printed, and otherwise the worst finding.
fn explain(shown: &[&FindingGroup<'_>], cause: Option<Code>) -> Option<String> {
    let findings = shown.iter().map(|fault| fault.first);
    let chosen = findings.min_by_key(|finding| (Some(finding.code) != cause, Reverse(finding.severity)))?;
    Some(format!("For details, run `kraftlint explain {}`.", chosen.code.id()))
}
