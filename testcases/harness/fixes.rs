//! Every fix corrects its finding, breaks nothing, and changes nothing the second time. A safe one changes no value of a program that starts.

use std::collections::BTreeMap;

use engine::diagnostic::{Diagnostic, Safety, Severity};
use engine::effective;
use engine::report::Report;
use engine::settings::{Detail, Settings};
use kraftlint::fix;
use libtest_mimic::Trial;
use reading::source::MemoryFiles;

use super::subject::Subject;
use super::{Complaints, sample, trial};

pub(super) fn trials(subjects: &[Subject]) -> Vec<Trial> {
    let one = |subject: &Subject| {
        let subject = subject.clone();
        trial(format!("fixes::{}", subject.name), move |complaints| {
            let report = subject.report();
            if report.diagnostics.iter().any(|d| !d.fixes.is_empty()) {
                let errors = report.count(Severity::Error);
                one_by_one(&subject, subject.lint(), complaints);
                together(&subject, errors, complaints);
                if subject.name.contains("/advice-") {
                    in_one_round(&subject, complaints);
                }
            }
        })
    };
    let mut trials = sample::of(subjects.iter().map(one));
    trials.push(trial("fixes::are where the pages promise them", promised(subjects)));
    trials
}

/// The identity of a finding, which must be the same in two runs even if a fix moves it.
type Identity = (String, String, Vec<String>, Vec<String>);

fn identity(report: &Report, d: &Diagnostic) -> Identity {
    let file = report.sources.name(d.primary.span.file).to_owned();
    (d.code.id().to_owned(), file, d.nodes.clone(), d.keys.clone())
}

fn count(report: &Report) -> BTreeMap<Identity, (usize, Option<Severity>)> {
    let mut all: BTreeMap<Identity, (usize, Option<Severity>)> = BTreeMap::new();
    for d in &report.diagnostics {
        let entry = all.entry(identity(report, d)).or_default();
        entry.0 += 1;
        entry.1 = entry.1.max(Some(d.severity));
    }
    all
}

/// The files after `plan`.
fn applied(files: &MemoryFiles, report: &Report, plan: &fix::Plan) -> MemoryFiles {
    let mut files = files.clone();
    for (id, edits) in &plan.files {
        let file = report.sources.file(*id);
        files.insert(file.name(), fix::apply(file, edits));
    }
    files
}

fn one_by_one(subject: &Subject, mut report: Report, complaints: &mut Complaints) {
    let before = count(&report);
    let found = std::mem::take(&mut report.diagnostics);
    for d in &found {
        for mend in &d.fixes {
            let what = format!("{} `{}`: {}", d.code.id(), d.message, mend.message);
            report.diagnostics = vec![Diagnostic { fixes: vec![mend.clone()], ..d.clone() }];
            let plan = fix::plan(&report, true);
            if plan.applied != 1 {
                complaints.add(format!("{what}: it cannot be applied: {:?}", mend.edits));
                continue;
            }
            let files = applied(&subject.files, &report, &plan);
            let after = subject.lint_files(&files);
            keeps_data(subject, &files, mend.safety, &what, complaints);
            let own = identity(&report, d);
            let (left, had) = (count(&after), before.get(&own).map_or(0, |c| c.0));
            let has = left.get(&own).map_or(0, |c| c.0);
            complaints.check(has < had, || format!("{what}: the finding stays ({had}, then {has})"));
            for (other, (n, severity)) in &left {
                let new = before.get(other).is_none_or(|(old, _)| n > old) && *severity >= Some(d.severity);
                complaints.check(!new, || format!("{what}: brings {other:?}"));
            }
            let again =
                after.diagnostics.iter().filter(|a| identity(&after, a) == own && a.message == d.message);
            for edit in again.flat_map(|a| &a.fixes).flat_map(|f| &f.edits) {
                let same = mend
                    .edits
                    .iter()
                    .any(|e| e.replacement == edit.replacement && e.span.start == edit.span.start);
                complaints.check(!same, || format!("{what}: it asks for the same again: {edit:?}"));
            }
        }
    }
}

/// Compares two whole runs, and goes by the verdicts of the report, which the engine's own trial does not use.
fn keeps_data(
    subject: &Subject,
    fixed: &MemoryFiles,
    safety: Safety,
    what: &str,
    complaints: &mut Complaints,
) {
    let settings = Settings { detail: Detail::Verdicts, ..subject.settings.clone() };
    let [(report, model), (new_report, new_model)] =
        [&*subject.files, fixed].map(|files| engine::lint(files, &subject.roots, &settings));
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
        let voters = |node: &engine::cluster::Node| {
            let (_, voters) = node.voters().filter(|(_, voters)| voters.faults().next().is_none())?;
            voters.iter().map(|voter| voter.id).collect::<Option<std::collections::BTreeSet<_>>>()
        };
        let is_kept = !old.is_controller() || voters(old).is_none() || voters(old) == voters(new);
        complaints.check(is_kept, || format!("{what}: changes the voters of {}", old.name));
    }
}

/// In the cases that are about advice, following it once leaves no error and no warning.
fn in_one_round(subject: &Subject, complaints: &mut Complaints) {
    let report = subject.report();
    let after = subject.lint_files(&applied(&subject.files, report, &fix::plan(report, true)));
    for left in after.diagnostics.iter().filter(|d| d.severity > Severity::Info) {
        complaints.add(format!("a second round is needed: {} {}", left.code.id(), left.message));
    }
}

/// Repeating `--fix --unsafe-fixes` comes to an end, and then there is nothing left to fix.
fn together(subject: &Subject, errors: usize, complaints: &mut Complaints) {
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
fn promised(subjects: &[Subject]) -> impl FnOnce(&mut Complaints) + Send + 'static {
    let subjects = subjects.to_vec();
    move |complaints| {
        let mut offered = std::collections::BTreeSet::new();
        for d in subjects.iter().flat_map(|s| &s.report().diagnostics) {
            for mend in &d.fixes {
                offered.insert((d.code, mend.safety));
            }
        }
        for meta in engine::diagnostic::code::META {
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
