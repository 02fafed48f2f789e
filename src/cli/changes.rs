//! `kraftlint changes`: read two revisions, plan, write.

use std::collections::BTreeSet;

use super::args::{ChangesArgs, ChangesFormat};
use super::check::{fails_on_hints, nothing_found, options, outcome};
use super::progress::ProgressLine;
use super::{CommandError, Outcome, gate, print, read, saved_state, unmerged};
use crate::input::{RunInput, baseline, node_files};
use crate::invocation::{OptionPurpose, SuggestedCommand};
use crate::output::plan;
use crate::plan::{ChangePlan, ClusterPlan, PlanVerdict};
use kraftlint_checks::Revision;
use kraftlint_checks::diagnostic::{Diagnostic, Severity};
use kraftlint_checks::nested::SettingsByNode;
use kraftlint_checks::settings::{Detail, Settings};
use kraftlint_model::files::config_scope;

/// Enough digits of a commit's hash for the largest repositories.
const HASH_DIGITS: usize = 12;

pub(super) fn run(args: &ChangesArgs) -> Result<Outcome, CommandError> {
    let git = read::GitRequest { compares: args.before.is_none(), only_tracked: args.tracked };
    let mut input = read::top(&args.reading, &args.rules, git)?;
    read::complete(&mut input, &args.reading, &args.rules, args.before.as_deref())?;
    saved_state::read(&mut input, &args.state)?;
    baseline::choose(&mut input, args.baseline.as_deref(), args.no_baseline)?;
    input.settings.detail = Detail::Names;
    input.settings.run.is_for_plan = true;
    let progress = ProgressLine::start(&input.reads, false);
    read::earlier(&mut input, args.since.as_deref().or(Some("HEAD")), args.before.as_deref())?;
    let files = input.disk();
    let mut after = input.revision(&files);
    drop(progress);
    let remarks = input.remarks(&files, &after.model, &after.report.sources)?;
    saved_state::require_use(&input, &after.model, &after.report)?;
    let Some(before) = &input.known.before else { return Ok(Outcome::Clean) };
    if before.report.node_count() == 0 && after.report.nothing_found() && !args.allow_empty {
        return Ok(nothing_found(&input, &after.report));
    }
    if !args.hints && !fails_on_hints(&input) && args.format != ChangesFormat::Json {
        after.report.diagnostics.retain(|d| d.severity > Severity::Info || d.code.is_about_change());
    }
    leave_out_errors_of_untouched_clusters(&input, before, &mut after);
    let mut plan = ChangePlan::new(before, &after);
    let has_news = remarks.has_news
        || !plan.findings.is_empty()
        || !plan.unknown.is_empty()
        || !plan.clusters.iter().all(ClusterPlan::is_quiet);
    plan.is_brief = args.brief;
    if let (Some(_), [root]) = (&args.before, input.roots.as_slice()) {
        plan.root.clone_from(root);
    }
    plan.invocation = input.invocation.clone();
    let on_ignored_files = remarks.on_ignored_files();
    plan.notes.extend(remarks.notes);
    plan.notes.extend(unmerged::note(&input, &after.report));
    plan.notes.extend(input.notes.iter().cloned());
    plan.unknown.extend(remarks.unknown);

    // A merge brings many changes at once that were rolled out one by one, so only its own findings count.
    let objections = if input.known.merged.is_empty() {
        objections(&plan, &input.settings, before, &after, &remarks.ignored_files)
    } else {
        Vec::new()
    };
    // This comes after the objections, because an ignored file only counts against the clusters that the change touches.
    plan.unknown.extend(on_ignored_files);
    let outcome = if objections.iter().any(Objection::fails) {
        Outcome::Findings
    } else {
        outcome(&input, &after.report, &after.model)
    };
    // Workflows write their summary in this way, and leave the exit code to a second command.
    let is_only_report = matches!(args.format, ChangesFormat::Markdown) && input.settings.fail_on.is_none();
    if outcome == Outcome::Clean && !is_only_report {
        let on_refusal = objections.iter().find_map(Objection::why_it_passes);
        plan.notes.extend(gate::note_on_findings(&input, &after.report, &after.model).or(on_refusal));
    }
    // The output of the hook is shown at every commit.
    let is_routine = matches!(plan.verdict(), PlanVerdict::NoRestart | PlanVerdict::RollingRestart);
    if args.brief && is_routine && outcome == Outcome::Clean {
        plan.command_for_steps = command_for_steps(&input);
    }
    let is_silent = args.brief && !has_news && outcome == Outcome::Clean;
    print(|out| match args.format {
        ChangesFormat::Text | ChangesFormat::Concise if is_silent => Ok(()),
        ChangesFormat::Text => plan::text(&plan, &options(args.color.wanted(), false), out),
        ChangesFormat::Concise => plan::concise(&plan, &options(args.color.wanted(), false), out),
        ChangesFormat::Json => plan::json(&plan, out),
        ChangesFormat::Markdown => plan::markdown(&plan, out),
    })?;
    // The process ends here, so freeing the memory would only take time.
    std::mem::forget((after, input));
    Ok(outcome)
}

/// An error from a git-ignored file is only part of the plan if the change touches its cluster, and so rolls the error out.
fn leave_out_errors_of_untouched_clusters(input: &RunInput, before: &Revision, after: &mut Revision) {
    let sources = &after.report.sources;
    let may_be_old = |finding: &mut Diagnostic| {
        input.is_error_without_history(finding, sources)
            && input.known.old.knows(finding)
            && !finding.has_become_worse()
    };
    let errors = Vec::from_iter(after.report.diagnostics.extract_if(.., may_be_old));
    if errors.is_empty() {
        return;
    }

    let mut touched_nodes = BTreeSet::new();
    for cluster in ChangePlan::new(before, after).clusters.iter().filter(|cluster| cluster.is_touched()) {
        touched_nodes.extend(cluster.nodes.later().map(|node| node.name.clone()));
    }
    let is_rolled_out = |error: &Diagnostic| error.nodes.iter().any(|node| touched_nodes.contains(node));
    after.report.diagnostics.extend(errors.into_iter().filter(is_rolled_out));
}

/// The command that prints the whole plan. It names the commit by its hash, because the hook's commit moves `HEAD`.
fn command_for_steps(input: &RunInput) -> Option<SuggestedCommand> {
    let mut invocation = input.invocation.without(&["--since"]);
    if input.invocation.value_of("--since").is_some() {
        invocation.add(OptionPurpose::Comparison, "--since", [input.earlier_commit()?.get(..HASH_DIGITS)?]);
    }
    Some(invocation.command(&["changes"]))
}

/// What speaks against a plan, with the settings that decide whether it fails the run.
enum Objection<'s> {
    Refusal(&'s Settings),
    Doubt(&'s Settings),
}

impl Objection<'_> {
    fn fails(&self) -> bool {
        match self {
            // A step that fails counts as a warning.
            Objection::Refusal(settings) => settings.fail_on.is_some_and(|least| least <= Severity::Warning),
            // With `--strict`, a doubt counts as an error.
            Objection::Doubt(settings) => settings.strict && settings.fail_on.is_some(),
        }
    }

    /// A doubt passes by default, so that needs no word.
    fn why_it_passes(&self) -> Option<String> {
        match self {
            Objection::Refusal(settings) => Some(gate::note_on_refusal(settings)),
            Objection::Doubt(_) => None,
        }
    }
}

/// Each cluster is judged by the settings of its nodes. A doubt about no cluster may concern any folder.
fn objections<'s>(
    plan: &ChangePlan<'_>,
    top: &'s Settings,
    before: &Revision,
    after: &'s Revision,
    ignored_files: &BTreeSet<String>,
) -> Vec<Objection<'s>> {
    let owners = SettingsByNode::new(top, &after.model, &after.report.sources);
    let mut all =
        Vec::from_iter(plan.harm_outside().map(|finding| Objection::Refusal(owners.settings(finding))));
    if !plan.unknown.is_empty() {
        all.extend(top.with_nested().map(Objection::Doubt));
    }

    for cluster in &plan.clusters {
        let is_uncertain =
            !cluster.unknown.is_empty() || (cluster.is_touched() && uses_any(cluster, after, ignored_files));
        for settings in settings_of_nodes(cluster, top, before, after) {
            all.extend(cluster.rollout.is_refused().then_some(Objection::Refusal(settings)));
            all.extend(is_uncertain.then_some(Objection::Doubt(settings)));
        }
    }
    all
}

fn uses_any(cluster: &ClusterPlan<'_>, after: &Revision, files: &BTreeSet<String>) -> bool {
    let nodes = Vec::from_iter(cluster.nodes.later());
    !files.is_empty() && !node_files::of_nodes(&nodes, &after.model, &after.report.sources).is_disjoint(files)
}

/// Those at the top if the cluster has no nodes.
fn settings_of_nodes<'s>(
    cluster: &ClusterPlan<'_>,
    top: &'s Settings,
    before: &Revision,
    after: &Revision,
) -> Vec<&'s Settings> {
    let nodes = &cluster.nodes;
    let later = nodes.later().map(|node| (node, after));
    let all = later.chain(nodes.removed.iter().map(|node| (*node, before)));
    let found = Vec::from_iter(
        all.map(|(node, revision)| top.at(config_scope::of_node(&revision.report.sources, node))),
    );
    if found.is_empty() { vec![top] } else { found }
}
