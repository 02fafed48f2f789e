//! The last lines of a run in a terminal: the summary, and what to type next.

use super::overview::Summary;
use super::{Depth, terminal};
use crate::invocation::Invocation;
use crate::output::full::sections::Fault;
use crate::output::screen::Screen;
use crate::output::steps::how_to_accept;
use crate::output::{BOLD, Options, count};
use engine::diagnostic::{Safety, Severity};
use engine::report::Report;
use engine::rules::join_names;
use reading::sort::distinct;

const ADD_NODES: &str =
    "To check a cluster too, add the folder with its nodes to the command. --show-files lists what was read.";

/// What the command line knows about a run, besides its report.
#[derive(Default, Clone, Copy)]
pub(crate) struct Run {
    /// How many findings it has fixed, if it was asked to.
    pub(crate) fixed: Option<usize>,
    /// The unsafe fixes that are left are known to work.
    pub(crate) has_tried_fixes: bool,
    /// Its exit code is 1.
    pub(crate) fails: bool,
}

/// The end of [`crate::output::Format::Full`], without its line end; `fixed` findings were fixed just now.
pub fn closing(report: &Report, options: &Options, fixed: Option<usize>) -> String {
    closing_after(Run { fixed, ..Run::default() }, &Invocation::default(), report, options)
}

/// The same for the command line.
pub(crate) fn closing_after(run: Run, invocation: &Invocation, report: &Report, options: &Options) -> String {
    let printed = if options.hints { Severity::Info } else { Severity::Warning };
    let summary = Summary::of(report, Depth::Glance, Some(printed));
    let (shown, hints): (Vec<_>, Vec<_>) =
        summary.faults().partition(|fault| fault.first.severity >= printed);

    let mut screen = Screen::new(options);
    if !shown.is_empty() {
        screen.verbatim("");
    }
    clusters(&summary, report, invocation, &mut screen);
    terminal::notes(&summary.notes, summary.notes.all(), &mut screen);

    let fixed = run.fixed.map(|number| format!("Fixed {}.", count(number, "finding")));
    let found = screen.painted(BOLD, &summary.totals.found());
    screen.paragraph(&Vec::from_iter(fixed.into_iter().chain([found])).join(" "));

    let mut steps = Vec::from_iter(summary.totals.not_shown());
    if !summary.totals.has_nodes && !summary.totals.has_gaps && shown.is_empty() {
        steps.push(ADD_NODES.to_owned());
    }
    if !summary.totals.has_nodes && !report.unread.is_empty() && shown.is_empty() && !run.fails {
        steps.push("To fail the run when something could not be checked, add --strict.".to_owned());
    }
    steps.extend(why_it_fails(run, &summary).map(str::to_owned));
    steps.extend(
        [Safety::Safe, Safety::Unsafe].into_iter().filter_map(|safety| fixes(run, safety, &shown, &hints)),
    );
    steps.extend(how_to_accept(shown.iter().map(|fault| fault.first), &report.sources, invocation));

    let more_hints =
        (!hints.is_empty()).then(|| format!("Add --hints to see {}.", count(hints.len(), "hint")));
    steps.push(Vec::from_iter(explain(&shown).into_iter().chain(more_hints)).join(" "));

    let mut lines = Vec::from_iter(steps.iter().flat_map(|step| step.lines()));
    // "No problems found in what could be checked" needs no caveat if it is the last line.
    if !lines.is_empty() || !summary.totals.has_nodes || summary.totals.has_bad_cluster {
        lines.extend(summary.totals.caveat());
    }
    lines.into_iter().for_each(|line| screen.paragraph(line));
    screen.finish()
}

/// Only the notes, for a run that checked nothing else.
pub(crate) fn not_checked(report: &Report, options: &Options) -> String {
    let (summary, mut screen) = (Summary::of(report, Depth::Glance, None), Screen::new(options));
    terminal::notes(&summary.notes, summary.notes.all(), &mut screen);
    screen.paragraph("Nothing was checked, so this run does not show whether the setup works (exit code 3).");
    screen.finish()
}

fn clusters(summary: &Summary<'_>, report: &Report, invocation: &Invocation, screen: &mut Screen) {
    match summary.clusters.as_slice() {
        [] => return,
        [only] => terminal::checklist(only, None, screen),
        several => terminal::table(several, screen),
    }
    for row in &summary.rest {
        screen.beside(&terminal::mark(row.grade, screen), &row.with_rules());
    }
    if summary.clusters.len() < report.cluster_count() {
        let show = invocation.command(&["show"]);
        screen.paragraph(&format!("Run {show} to see all {} clusters.", report.cluster_count()));
    }

    let is_short = matches!(summary.clusters.as_slice(), [only] if only.rows.is_empty());
    if !is_short || summary.totals.counts.problems().is_some() {
        screen.gap();
    }
}

/// Everybody expects an error to fail a run.
fn why_it_fails(run: Run, summary: &Summary<'_>) -> Option<&'static str> {
    let counts = summary.totals.counts;
    match counts.warnings {
        _ if !run.fails || counts.errors > 0 => None,
        0 => Some("Hints fail this run (exit code 1), because fail-on is set to info."),
        _ => Some("Warnings fail this run (exit code 1). To fail only on errors, add --fail-on error."),
    }
}

fn fixes(run: Run, safety: Safety, shown: &[&Fault<'_>], hints: &[&Fault<'_>]) -> Option<String> {
    let fixable = shown.iter().filter(|fault| fault.fix() == Some(safety));
    let number = fixable.clone().count();
    // The safe fixes that are left after `--fix` cannot be applied.
    if number == 0 || safety == Safety::Safe && run.fixed.is_some() {
        return None;
    }

    let is_changed =
        |hint: &&&Fault<'_>| hint.all().flat_map(|finding| &finding.fixes).any(|fix| fix.safety <= safety);
    let also = match hints.iter().filter(is_changed).count() {
        0 => String::new(),
        number => format!(" and {} (see --hints)", count(number, "hint")),
    };
    // It may well be another finding than the one that the reader cares about most.
    let rules = distinct(fixable.map(|fault| fault.first.code.id()));
    let which = if number < shown.len() { format!(" ({})", join_names(&rules)) } else { String::new() };
    let what = count(number, "finding") + &which + &also;
    if safety == Safety::Safe {
        return Some(format!("Run with --fix to correct {what}."));
    }
    let purpose = if run.has_tried_fixes { "to correct" } else { "to try to correct" };
    Some(format!(
        "Run with --fix --unsafe-fixes {purpose} {what}.\nThat may change behaviour, so preview it with --diff --unsafe-fixes."
    ))
}

fn explain(shown: &[&Fault<'_>]) -> Option<String> {
    let code = shown.first()?.first.code;
    let others = if shown.iter().all(|fault| fault.first.code == code) { "" } else { " (or another code)" };
    Some(format!("For details, run `kraftlint explain {}`{others}.", code.id()))
}
