//! A plan in short, for a hook: one line for each finding, and the verdict.

use std::io;

use super::{how_to_see_steps, shortened, verdict};
use crate::members::ClusterMembers;
use crate::output::text::{OutputAudience, tamed};
use crate::output::{Options, Views, concise, plain};
use crate::plan::{ChangePlan, PlanVerdict};
use kraftlint_model::mention::unmarked;

pub(crate) fn write(plan: &ChangePlan<'_>, options: &Options, out: &mut dyn io::Write) -> io::Result<()> {
    let views = Views::new(&plan.report.sources);
    let has_more = plan.verdict() != PlanVerdict::Nothing || !plan.is_certain();
    let more = match how_to_see_steps(plan) {
        Some(how) => format!(". {how}"),
        None if has_more => "; --format text shows the plan".to_owned(),
        None => String::new(),
    };
    let (printed, named) = shortened(plan.all_findings(), &ClusterMembers::new(plan.report), plan);

    tamed(OutputAudience::People, out, |out| {
        printed.iter().try_for_each(|fault| concise::line(&fault.whole(), &views, options, out))?;
        named.iter().try_for_each(|named| writeln!(out, "{named}"))?;
        for warning in plan.clusters.iter().filter_map(|cluster| cluster.rollout.data_loss.as_ref()) {
            writeln!(out, "note: {}", plain(&unmarked(warning)))?;
        }
        plan.notes.iter().try_for_each(|note| writeln!(out, "note: {}", plain(note)))?;
        writeln!(out, "Verdict: {}{more}", verdict(plan.verdict(), plan.is_certain()))
    })
}
