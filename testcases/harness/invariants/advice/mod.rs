//! Advice is tested by following it: each fix is applied, and the lines of each help are pasted. The finding
//! must go, no error or warning may come, and no other cluster may change.

mod fixes;
mod own_lines;
mod paste;
mod prose;
mod shared_lines;
mod storage;
mod storage_edits;
mod survey;
mod words;

use std::collections::BTreeMap;

use kraftlint::fix;
use kraftlint_checks::diagnostic::{Code, Diagnostic, Fix, HelpPart, Severity};
use kraftlint_checks::report::Report;
use libtest_mimic::Trial;

use crate::harness::support::invariant::invariant;
use crate::harness::support::subject::Subject;
use crate::harness::support::{Complaints, trial};
use paste::Paste;

/// What a help asks for besides its edit, and the rule that may fire until that is done too.
type MoreToDo = (&'static str, Code);

const MORE_TO_DO: [MoreToDo; 8] = [
    ("Give each node its own node.id", Code::KL101),
    ("to this node's own voter list", Code::KL114),
    ("make the same change there", Code::KL313),
    ("make the same change there", Code::KL314),
    ("Run three brokers", Code::KL310),
    ("also needs a key store", Code::KL703),
    ("is taken, so give this voter port", Code::KL117),
    ("set CLUSTER_ID to the output of", Code::KL131),
];

pub(super) fn trials(subjects: &[Subject]) -> Vec<Trial> {
    let mut trials = invariant("advice", |subject, c| follow_all(subject, &MORE_TO_DO, c), subjects);
    let all = subjects.to_vec();
    trials.push(trial("advice::each exception is needed", move |c| are_needed(&all, c)));
    trials.push(trial("advice::fixes are where the pages promise them", fixes::promised(subjects)));
    trials.extend(storage::trials(subjects));
    trials.extend(shared_lines::trials());
    trials.extend(survey::trials());
    trials
}

/// Without a row of [`MORE_TO_DO`], the advice of some case fails.
fn are_needed(subjects: &[Subject], complaints: &mut Complaints) {
    for row @ (words, _) in MORE_TO_DO {
        let others = Vec::from_iter(MORE_TO_DO.into_iter().filter(|other| *other != row));
        let mut without_row = Complaints::default();
        for subject in subjects {
            if subject.report().diagnostics.iter().any(|finding| finding.help.contains(words)) {
                follow_all(subject, &others, &mut without_row);
            }
        }
        complaints.check(!without_row.0.is_empty(), || format!("remove from MORE_TO_DO: {words}"));
    }
}

fn follow_all(subject: &Subject, more_to_do: &[MoreToDo], complaints: &mut Complaints) {
    let found = &subject.report().diagnostics;
    if found.is_empty() {
        return;
    }

    let (mut report, model) = kraftlint_engine::lint(&*subject.files, &subject.roots, &subject.settings);
    for finding in found {
        words::fit_the_platform(finding, &model, complaints);
        for fix in &finding.fixes {
            apply(subject, &mut report, finding, fix, more_to_do, complaints);
        }

        let what = format!("{} `{}`: {}", finding.code.id(), finding.message, finding.help);
        if let Some(files) = prose::follow(finding, &subject.files, &report.sources) {
            is_cured(subject, finding, &subject.lint_files(&files), &what, more_to_do, complaints);
        }

        let Some(paste) = Paste::of(finding) else {
            // Lines inside of prose would escape this test. One step of several cures nothing by itself: the
            // cases named `near-followed-…` have all steps applied.
            let mut prose = finding.help_parts();
            prose.retain(|part| !matches!(part, HelpPart::Steps(_)));
            complaints.lacks(&HelpPart::join(&prose), &["this line: `", "these lines: `"]);
            continue;
        };
        words::have_plain_placeholders(&paste.lines, complaints);
        let pasted = match own_lines::follow(&paste, finding, &subject.files, &report) {
            Some(files) => Ok(Some(files)),
            None => paste.apply(&subject.files, &report, &model),
        };
        match pasted {
            Ok(Some(files)) => {
                is_cured(subject, finding, &subject.lint_files(&files), &what, more_to_do, complaints);
                fixes::spares_other_clusters(subject, finding, &files, &what, complaints);
            }
            Ok(None) => {}
            Err(why) => complaints.add(format!("{what}: it cannot be pasted: {why}")),
        }
    }

    if found.iter().any(|finding| !finding.fixes.is_empty()) {
        fixes::together(subject, subject.report().count(Severity::Error), complaints);
        if subject.name.contains("/advice-") {
            fixes::in_one_round(subject, complaints);
        }
    }
}

/// Applies this fix alone.
fn apply(
    subject: &Subject,
    report: &mut Report,
    finding: &Diagnostic,
    fix: &Fix,
    more_to_do: &[MoreToDo],
    complaints: &mut Complaints,
) {
    let what = format!("{} `{}`: {}", finding.code.id(), finding.message, fix.message);
    let mut with_one_fix = finding.clone();
    with_one_fix.fixes = vec![fix.clone()];
    report.diagnostics = vec![with_one_fix];
    let plan = fix::plan(report, true);
    if plan.applied != 1 {
        return complaints.add(format!("{what}: it cannot be applied: {:?}", fix.edits));
    }

    let files = fixes::applied(&subject.files, report, &plan);
    let after = subject.lint_files(&files);
    fixes::keeps_data(subject, &files, fix.safety, &what, complaints);
    fixes::spares_other_clusters(subject, finding, &files, &what, complaints);
    is_cured(subject, finding, &after, &what, more_to_do, complaints);

    let own = Identity::of(report, finding);
    let again =
        after.diagnostics.iter().filter(|d| Identity::of(&after, d) == own && d.message == finding.message);
    for edit in again.flat_map(|d| &d.fixes).flat_map(|fix| &fix.edits) {
        let is_same = fix
            .edits
            .iter()
            .any(|old| old.replacement == edit.replacement && old.span.start == edit.span.start);
        complaints.check(!is_same, || format!("{what}: it asks for the same again: {edit:?}"));
    }
}

/// The finding is gone `after` the edit, and has left no error, no warning and nothing as severe as itself.
fn is_cured(
    subject: &Subject,
    finding: &Diagnostic,
    after: &Report,
    what: &str,
    more_to_do: &[MoreToDo],
    complaints: &mut Complaints,
) {
    let before = subject.report();
    let own = Identity::of(before, finding);
    let [had, has] = [before, after].map(|report| count(report, Severity::Info).remove(&own).unwrap_or(0));
    complaints.check(has < had, || format!("{what}: the finding stays"));
    for note in &finding.notes {
        let mut left = after.diagnostics.iter().flat_map(Diagnostic::with_notes);
        let stays = left.any(|other| {
            other.code == note.code && other.message == note.message && other.nodes == note.nodes
        });
        complaints.check(!stays, || format!("{what}: its note {} stays", note.code.id()));
    }
    complaints.check(after.nodes().count() >= before.nodes().count(), || format!("{what}: a node is lost"));

    let least = finding.severity.min(Severity::Warning);
    let [old, new] = [before, after].map(|report| count(report, least));
    for other in after.diagnostics.iter().filter(|other| other.severity >= least) {
        let identity = Identity::of(after, other);
        let is_new =
            new.get(&identity) > old.get(&identity) && !old.keys().any(|was| identity.is_rest_of(was));
        let is_announced =
            more_to_do.iter().any(|(words, code)| other.code == *code && finding.help.contains(words));
        complaints.check(!is_new || is_announced, || {
            format!("{what}: brings {} `{}`", other.code.id(), other.message)
        });
    }
}

/// What stays the same about a finding if an edit moves it.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Identity {
    code: Code,
    file: String,
    nodes: Vec<String>,
    keys: Vec<String>,
}

impl Identity {
    /// Is it what remains of a finding about several nodes, when one of them is cured?
    fn is_rest_of(&self, old: &Identity) -> bool {
        (self.code, &self.keys) == (old.code, &old.keys)
            && (1..old.nodes.len()).contains(&self.nodes.len())
            && self.nodes.iter().all(|node| old.nodes.contains(node))
    }

    fn of(report: &Report, finding: &Diagnostic) -> Identity {
        let file = report.sources.name(finding.primary.span.file).to_owned();
        Identity { code: finding.code, file, nodes: finding.nodes.clone(), keys: finding.keys.clone() }
    }
}

fn count(report: &Report, least: Severity) -> BTreeMap<Identity, usize> {
    let mut all = BTreeMap::new();
    for finding in report.diagnostics.iter().filter(|finding| finding.severity >= least) {
        *all.entry(Identity::of(report, finding)).or_default() += 1;
    }
    all
}
