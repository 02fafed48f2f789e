//! The fix for an id follows the other nodes. An earlier revision knows better: it says what is on the disks.

use super::{ReportInput, plan_for};
use crate::loading;
use kraftlint_checks::ProblemCounts;
use kraftlint_checks::diagnostic::Diagnostic;
use kraftlint_checks::report::Report;
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::source::OverlayFiles;

/// The keys of each id. They are tried apart, so that a wrong fix for one does not cost that for the other.
const IDS: [&[&str]; 2] = [&["cluster.id"], &["node.id", "broker.id"]];

/// Withdraws the fixes that would move a node away from the ids of its disk, so that no format offers them.
pub(super) fn withdraw(report: &mut Report, health: &ProblemCounts, run: &ReportInput<'_>) {
    let Some(before) = run.before else { return };
    for keys in IDS {
        let is_about_id = |d: &Diagnostic| d.keys.iter().any(|key| keys.contains(&key.as_str()));
        let plan = plan_for(report, true, is_about_id);
        if plan.applied == 0 {
            continue;
        }

        let files = OverlayFiles::new(run.files, plan.texts(&report.sources));
        let loaded = loading::load_since(Some(before.side()), &files, run.roots, run.settings);
        let fixed = kraftlint_checks::examine_since(Some(before), loaded, run.settings);
        let harmed: HashSet<&str> = fixed.health.lost_ids(health).collect();

        for finding in report.diagnostics.iter_mut().filter(|d| is_about_id(d)) {
            if finding.nodes.iter().any(|node| harmed.contains(node.as_str())) {
                finding.fixes.clear();
            }
        }
    }
}
