//! `kraftlint changes`: compares the files with an earlier revision, and prints a plan for rolling out the edits.

mod objections;

use std::collections::BTreeSet;
use std::io;

use super::args::{ChangesArgs, ChangesFormat};
use super::nothing_found::report_nothing_found;
use super::progress::ProgressLine;
use super::{CommandError, Outcome, fail_on, print_output, read, saved_state, terminal, unmerged};
use crate::input::{RunInput, baseline};
use crate::invocation::{OptionPurpose, SuggestedCommand};
use crate::output::plan;
use crate::plan::{ChangePlan, ClusterPlan, PlanVerdict};
use kraftlint_checks::Revision;
use kraftlint_checks::diagnostic::{Diagnostic, Severity};
use kraftlint_checks::settings::Detail;
use objections::Objection;

/// The length of an abbreviated commit hash, which is unambiguous even in the largest repositories.
const HASH_DIGITS: usize = 12;

pub(super) fn run(args: &ChangesArgs) -> Result<Outcome, CommandError> {
    let mut input = read_input(args)?;
    let progress = ProgressLine::start(&input.reads, false);
    read::add_earlier_revision(&mut input, args.since.as_deref().or(Some("HEAD")), args.before.as_deref())?;
    let files = input.disk();
    let mut after = input.lint_revision(&files);
    drop(progress);

    let remarks = input.remarks(&files, &after.model, &after.report.sources)?;
    saved_state::ensure_all_used(&input, &after.model, &after.report)?;
    let Some(before) = &input.known.before else { return Ok(Outcome::Clean) };
    if before.report.node_count() == 0 && after.report.nothing_found() && !args.allow_empty {
        return Ok(report_nothing_found(&input, &after.report));
    }
    remove_hidden_hints(args, &input, &mut after);
    remove_findings_that_are_not_rolled_out(&input, before, &mut after);

    let mut plan = new_plan(args, &input, before, &after);
    let has_news = remarks.has_remark_about_change || !is_empty_plan(&plan);
    let ignored_files_note = remarks.ignored_files_note();
    plan.notes.extend(remarks.notes);
    plan.notes.extend(unmerged::note_on_unmerged_commits(&input, &after.report));
    plan.notes.extend(input.notes.iter().cloned());
    plan.unknown.extend(remarks.unknown);

    let objections = objections::collect(&plan, &input, before, &after, &remarks.ignored_files);
    // Added after the objections, because a git-ignored file only counts against the clusters that the change touches.
    plan.unknown.extend(ignored_files_note);
    let outcome = if objections.iter().any(Objection::fails_run) {
        Outcome::Findings
    } else {
        fail_on::outcome(&input, &after.report, &after.model)
    };
    if outcome == Outcome::Clean {
        annotate_passing_plan(&mut plan, args, &input, &after, &objections);
    }

    let is_silent = args.brief && !has_news && outcome == Outcome::Clean;
    if !is_silent || matches!(args.format, ChangesFormat::Json | ChangesFormat::Markdown) {
        print_output(|out| write_plan(&plan, args, out))?;
    }
    // The process is about to exit, so freeing the memory would only take time.
    std::mem::forget((after, input));
    Ok(outcome)
}

/// Reads the settings files, the saved state and the baseline.
fn read_input(args: &ChangesArgs) -> Result<RunInput, CommandError> {
    let git = read::GitRequest { compares_with_revision: args.before.is_none(), only_tracked: args.tracked };
    let mut input = read::top_level_input(&args.reading, &args.rules, git)?;
    read::add_nested_settings_and_rules(&mut input, &args.reading, &args.rules, args.before.as_deref())?;
    saved_state::read(&mut input, &args.state)?;
    baseline::load_unless_skipped(&mut input, args.baseline.as_deref(), args.no_baseline)?;
    input.settings.detail = Detail::Names;
    input.settings.run.is_for_plan = true;
    Ok(input)
}

/// Removes the hints that are not about the change, unless hints were requested, can fail the run, or go into JSON.
fn remove_hidden_hints(args: &ChangesArgs, input: &RunInput, after: &mut Revision) {
    if !args.hints && !fail_on::includes_hints(input) && args.format != ChangesFormat::Json {
        after
            .report
            .diagnostics
            .retain(|finding| finding.severity > Severity::Info || finding.code.is_about_change());
    }
}

/// Removes two kinds of findings, unless the change touches their cluster and so deploys them:
///
/// - Errors from git-ignored files such as `.env` that both revisions have, and that are no worse. Such a file has no
///   history, so its errors are reported although they may not be new.
/// - Findings that need the values of an example such as `.env.example`. Editing an example changes nothing that runs.
fn remove_findings_that_are_not_rolled_out(input: &RunInput, before: &Revision, after: &mut Revision) {
    let sources = &after.report.sources;
    let may_be_old = |finding: &Diagnostic| {
        input.is_error_without_history(finding, sources)
            && input.known.earlier_findings.knows(finding)
            && !finding.has_become_worse()
    };
    let diagnostics = &mut after.report.diagnostics;
    let findings =
        Vec::from_iter(diagnostics.extract_if(.., |finding| finding.needs_example || may_be_old(finding)));
    if findings.is_empty() {
        return;
    }

    let mut touched_nodes = BTreeSet::new();
    for cluster in ChangePlan::new(before, after).clusters.iter().filter(|cluster| cluster.is_touched()) {
        touched_nodes.extend(cluster.nodes.after_change().map(|node| node.name.clone()));
    }
    let is_rolled_out = |finding: &Diagnostic| finding.nodes.iter().any(|node| touched_nodes.contains(node));
    after.report.diagnostics.extend(findings.into_iter().filter(is_rolled_out));
}

/// Returns the plan for the change from `before` to `after`, set up for the output options of this run.
fn new_plan<'r>(
    args: &ChangesArgs,
    input: &RunInput,
    before: &'r Revision,
    after: &'r Revision,
) -> ChangePlan<'r> {
    let mut plan = ChangePlan::new(before, after);
    plan.is_brief = args.brief;
    // With `--before OLD NEW`, clusters are named relative to `NEW`.
    if let (Some(_), [root]) = (&args.before, input.roots.as_slice()) {
        plan.root.clone_from(root);
    }
    plan.invocation = input.invocation.clone();
    plan
}

/// Returns `true` if the plan has nothing to report, apart from its `notes`.
fn is_empty_plan(plan: &ChangePlan<'_>) -> bool {
    plan.findings.is_empty()
        && plan.unknown.is_empty()
        && plan.clusters.iter().all(ClusterPlan::has_nothing_to_report)
}

/// Completes the plan of a run that exits with 0: adds a note if only `fail-on` lets it pass, and with `--brief`
/// replaces the steps of a routine rollout with the command that prints them.
fn annotate_passing_plan(
    plan: &mut ChangePlan<'_>,
    args: &ChangesArgs,
    input: &RunInput,
    after: &Revision,
    objections: &[Objection<'_>],
) {
    // CI workflows write their summary with `--format markdown --fail-on never`, and get the exit code from another
    // run.
    let is_report_only = args.format == ChangesFormat::Markdown && input.settings.fail_on.is_none();
    if !is_report_only {
        let refusal_note = objections.iter().find_map(Objection::note_on_passing);
        plan.notes
            .extend(fail_on::note_on_unsafe_change(input, &after.report, &after.model).or(refusal_note));
    }
    if args.brief && matches!(plan.verdict(), PlanVerdict::NoRestart | PlanVerdict::RollingRestart) {
        plan.command_for_steps = command_for_steps(input);
    }
}

/// Returns the command that prints the full plan, or `None` if the commit of `--since` is unknown.
///
/// The command names the commit by its hash, because `HEAD` moves as soon as the git hook has passed.
fn command_for_steps(input: &RunInput) -> Option<SuggestedCommand> {
    let mut invocation = input.invocation.without(&["--since"]);
    if input.invocation.value_of("--since").is_some() {
        invocation.add(OptionPurpose::Comparison, "--since", [input.earlier_commit()?.get(..HASH_DIGITS)?]);
    }
    Some(invocation.command(&["changes"]))
}

fn write_plan(plan: &ChangePlan<'_>, args: &ChangesArgs, out: &mut dyn io::Write) -> io::Result<()> {
    match args.format {
        ChangesFormat::Text => plan::text(plan, &terminal::stdout_options(args.color), out),
        ChangesFormat::Concise => plan::concise(plan, &terminal::stdout_options(args.color), out),
        ChangesFormat::Json => plan::json(plan, out),
        ChangesFormat::Markdown => plan::markdown(plan, out),
    }
}
