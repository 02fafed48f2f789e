//! What only fixes promise: they come to an end, and a safe one changes no value of a program that starts.

use std::collections::BTreeMap;

use kraftlint::fix;
use kraftlint_checks::diagnostic::{Diagnostic, Safety, Severity};
use kraftlint_checks::report::Report;
use kraftlint_checks::settings::{Detail, Settings};
use kraftlint_model::diff::effective;
use kraftlint_reading::source::MemoryFiles;

use crate::harness::invariants::slips;
use crate::harness::support::Complaints;
use crate::harness::support::subject::Subject;

/// The files after `plan`.
pub(super) fn applied(files: &MemoryFiles, report: &Report, plan: &fix::Plan) -> MemoryFiles {
    let mut files = files.clone();
    for (id, edits) in &plan.files {
        let file = report.sources.file(*id);
        files.insert(file.name(), fix::apply(file, edits));
    }
    files
}

/// Compares two whole runs, and goes by the verdicts of the report, which the engine's own trial does not use.
pub(super) fn keeps_data(
    subject: &Subject,
    fixed: &MemoryFiles,
    safety: Safety,
    what: &str,
    complaints: &mut Complaints,
) {
    let settings = Settings { detail: Detail::Verdicts, ..subject.settings.clone() };
    let [(report, model), (new_report, new_model)] =
        [&*subject.files, fixed].map(|files| kraftlint_engine::lint(files, &subject.roots, &settings));
    let nodes = report.nodes().map(|n| (&n.name, n.starts));
    let clients = report.clusters.iter().flat_map(|c| &c.clients).map(|c| (&c.name, c.starts));
    let starts: BTreeMap<_, _> = nodes.chain(clients).collect();
    for change in effective::changes((&model, &report.sources), (&new_model, &new_report.sources)) {
        let is_about_data = ["log.dir", "log.retention", "node.id", "cluster.id", "voters"]
            .iter()
            .any(|key| change.key.contains(key));
        let may_change = starts.get(&change.program) == Some(&Some(false)) && !is_about_data;
        complaints.check(safety == Safety::Unsafe || may_change, || format!("{what}: safe, but {change:?}"));
    }
    for (old, new) in model.nodes.iter().zip(&new_model.nodes) {
        let voters = |node: &kraftlint_model::Node| {
            let (_, voters) =
                node.voters().filter(|(_, voters)| voters.invalid_entries().next().is_none())?;
            voters.iter().map(|voter| voter.id).collect::<Option<std::collections::BTreeSet<_>>>()
        };
        let is_kept = !old.is_controller() || voters(old).is_none() || voters(old) == voters(new);
        complaints.check(is_kept, || format!("{what}: changes the voters of {}", old.name));
    }
}

/// A value of a node may only change if its cluster has a finding of the same rule.
pub(super) fn spares_other_clusters(
    subject: &Subject,
    finding: &Diagnostic,
    changed: &MemoryFiles,
    what: &str,
    complaints: &mut Complaints,
) {
    let report = subject.report();
    let alike =
        report.diagnostics.iter().flat_map(Diagnostic::with_notes).filter(|one| one.code == finding.code);
    let alike = Vec::from_iter(alike);
    let mut spared = Vec::new();
    for (at, cluster) in report.clusters.entries() {
        let has_node = |one: &&Diagnostic| cluster.nodes.iter().any(|node| one.nodes.contains(&node.name));
        if !alike.iter().any(|one| one.cluster == Some(at) || has_node(one)) {
            spared.extend(cluster.nodes.iter().map(|node| &node.name));
        }
    }
    // A finding without a cluster is about a file, whoever reads it.
    if spared.is_empty() || finding.cluster.is_none() {
        return;
    }

    let [(old_report, old_model), (new_report, new_model)] = [&*subject.files, changed]
        .map(|files| kraftlint_engine::lint(files, &subject.roots, &subject.settings));
    for change in effective::changes((&old_model, &old_report.sources), (&new_model, &new_report.sources)) {
        complaints
            .check(!spared.contains(&&change.program), || format!("{what}: in another cluster, {change:?}"));
    }
}

/// In the cases that are about advice, following it once leaves no error and no warning.
pub(super) fn in_one_round(subject: &Subject, complaints: &mut Complaints) {
    let report = subject.report();
    let after = subject.lint_files(&applied(&subject.files, report, &fix::plan(report, true)));
    for left in after.diagnostics.iter().filter(|d| d.severity > Severity::Info) {
        complaints.add(format!("a second round is needed: {} {}", left.code.id(), left.message));
    }
}

/// Repeating `--fix --unsafe-fixes` comes to an end, and then there is nothing left to fix.
pub(super) fn together(subject: &Subject, errors: usize, complaints: &mut Complaints) {
    let mut files = (*subject.files).clone();
    for round in 0..9 {
        let report = subject.lint_files(&files);
        let plan = fix::plan(&report, true);
        if plan.applied == 0 {
            let left = report.count(Severity::Error);
            complaints.check(left <= errors, || format!("{errors} errors became {left}"));
            let skipped: Vec<_> = report.diagnostics.iter().filter(|d| !d.fixes.is_empty()).collect();
            complaints.check(skipped.is_empty(), || format!("fixes that never fit: {skipped:?}"));
            return;
        }
        let new = applied(&files, &report, &plan);
        let changed = new.iter().zip(files.iter()).any(|(a, b)| a != b);
        complaints
            .check(changed, || format!("round {round} applies {} fixes and changes nothing", plan.applied));
        files = new;
    }
    complaints.add("mending does not come to an end");
}

/// A page that promises a fix has a case in which it is offered, and no other rule offers one.
pub(super) fn promised(subjects: &[Subject]) -> impl FnOnce(&mut Complaints) + Send + 'static {
    let subjects = subjects.to_vec();
    move |complaints| {
        let mut offered = std::collections::BTreeSet::new();
        let generated = Vec::from_iter(slips::reports());
        let reports = subjects.iter().map(Subject::report).chain(&generated);
        for d in reports.flat_map(|report| &report.diagnostics).flat_map(Diagnostic::with_notes) {
            for mend in &d.fixes {
                offered.insert((d.code, mend.safety));
            }
        }
        for meta in kraftlint_checks::diagnostic::code::META {
            let has: Vec<_> =
                offered.iter().filter(|(code, _)| *code == meta.code).map(|(_, s)| *s).collect();
            match meta.fix {
                Some(safety) => complaints.check(has.contains(&safety), || {
                    format!(
                        "{}: the page promises a fix ({safety:?}); in all cases there are {has:?}",
                        meta.id
                    )
                }),
                None => complaints.check(has.is_empty(), || {
                    format!("{}: the page says `fix: none`, but it offers {has:?}", meta.id)
                }),
            }
        }
    }
}
