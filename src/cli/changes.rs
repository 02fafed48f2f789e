//! `kraftlint changes`: read two revisions, plan, write.

use super::args::{Changes, ChangesFormat};
use super::check::{fails_on_hints, nothing_found, options, outcome};
use super::progress::Progress;
use super::{Failure, Outcome, print, read, saved_state, unmerged};
use crate::input::baseline;
use crate::output::plan;
use crate::plan::{Cluster, Plan};
use engine::diagnostic::Severity;
use engine::homes;
use engine::nested::{self, Owners};
use engine::rules::Revision;
use engine::settings::{Detail, Settings};

pub(super) fn run(args: &Changes) -> Result<Outcome, Failure> {
    let git = read::Git { compares: args.before.is_none(), only_tracked: args.tracked };
    let mut input = read::top(&args.reading, &args.rules, git)?;
    read::complete(&mut input, &args.reading, &args.rules, args.before.as_deref())?;
    saved_state::read(&mut input, &args.state)?;
    if args.no_baseline {
        baseline::skip(&mut input, args.baseline.as_deref());
    } else {
        baseline::apply(&mut input, args.baseline.as_deref())?;
    }
    input.settings.detail = Detail::Names;
    input.settings.is_for_plan = true;
    let progress = Progress::start(&input.reads, false);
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
    let mut plan = Plan::new(before, &after);
    let has_news = remarks.has_news
        || !plan.findings.is_empty()
        || !plan.unknown.is_empty()
        || !plan.clusters.iter().all(Cluster::is_quiet);
    plan.is_brief = args.brief;
    if let (Some(_), [root]) = (&args.before, input.roots.as_slice()) {
        plan.root.clone_from(root);
    }
    plan.invocation = input.invocation.clone();
    plan.notes.extend(remarks.notes);
    plan.notes.extend(unmerged::note(&input, &after.report));
    plan.notes.extend(input.notes.iter().cloned());
    plan.unknown.extend(remarks.unknown);

    // A merge brings many changes at once that were rolled out one by one, so only its own findings count.
    let outcome = if input.known.merged.is_empty() && fails(&plan, &input.settings, before, &after) {
        Outcome::Findings
    } else {
        outcome(&input, &after.report, &after.model)
    };
    // The output of the hook is shown at every commit.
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

/// Each cluster is judged by the settings of its nodes. A doubt about no cluster may concern any folder.
fn fails(plan: &Plan<'_>, top: &Settings, before: &Revision, after: &Revision) -> bool {
    let owners = Owners::new(top, &after.model, &after.report.sources);
    if plan.harm_outside().any(|finding| fails_on_refusal(owners.settings(finding))) {
        return true;
    }
    if !plan.unknown.is_empty() && nested::all(top).any(fails_on_doubt) {
        return true;
    }

    for cluster in &plan.clusters {
        let nodes = &cluster.nodes;
        let later = nodes.kept.iter().chain(&nodes.added).map(|node| (node, after));
        let mut all = later.chain(nodes.removed.iter().map(|node| (node, before))).peekable();
        if all.peek().is_none() && cluster_fails(cluster, top) {
            return true;
        }
        for (node, revision) in all {
            if cluster_fails(cluster, nested::at(top, homes::of_node(&revision.report.sources, node))) {
                return true;
            }
        }
    }
    false
}

fn cluster_fails(cluster: &Cluster<'_>, settings: &Settings) -> bool {
    (cluster.rollout.is_refused() && fails_on_refusal(settings))
        || (!cluster.unknown.is_empty() && fails_on_doubt(settings))
}

/// A step that fails counts as a warning.
fn fails_on_refusal(settings: &Settings) -> bool {
    settings.fail_on.is_some_and(|least| least <= Severity::Warning)
}

/// With `--strict`, a doubt counts as an error.
fn fails_on_doubt(settings: &Settings) -> bool {
    settings.strict && settings.fail_on.is_some()
}
