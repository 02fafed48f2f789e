//! Advice about storage gives a node another disk or directory. `changes` must stop the result, unless the data
//! stays; and the lines with which it keeps the old place must do that.

use kraftlint_checks::diagnostic::{Code, Diagnostic, Severity};
use kraftlint_checks::settings::Settings;
use kraftlint_model::{Model, Node};
use kraftlint_reading::source::MemoryFiles;
use libtest_mimic::Trial;

use super::paste::Paste;
use super::storage_edits::{self, lint, short_name};
use crate::harness::support::subject::Subject;
use crate::harness::support::{Complaints, run, scratch, trial};

const RULES: [Code; 7] =
    [Code::KL302, Code::KL303, Code::KL304, Code::KL306, Code::KL307, Code::KL308, Code::KL611];

/// These say that the data is in the wrong place, so their advice cannot leave it there.
const WRONG_PLACE: [Code; 3] = [Code::KL303, Code::KL304, Code::KL611];

pub(super) fn trials(subjects: &[Subject]) -> Vec<Trial> {
    let of = |rules: &[Code]| {
        let is_chosen = |subject: &&Subject| rules.iter().any(|rule| subject.name.contains(rule.id()));
        Vec::from_iter(subjects.iter().filter(is_chosen).cloned())
    };
    let (of_storage, of_changes) = (of(&RULES), of(&[Code::KL952, Code::KL953]));
    vec![
        trial("advice::storage is not moved unnoticed", move |c| review_all(&of_storage, c)),
        trial("advice::storage is kept by the lines to paste", move |c| keep_all(&of_changes, c)),
    ]
}

fn review_all(subjects: &[Subject], c: &mut Complaints) {
    let (mut followed, mut unnoticed) = (0, Vec::new());
    for subject in subjects {
        let (report, _) = lint(subject, &subject.files);
        for finding in report.diagnostics.iter().filter(|finding| RULES.contains(&finding.code)) {
            let mut results = storage_edits::follow(subject, finding);
            results.extend(twin(subject, subjects));
            c.check(!results.is_empty() || touches_no_place(finding), || {
                format!("{}: add to storage_edits.toml how to follow this: {}", subject.name, finding.help)
            });

            followed += results.len();
            for after in results.iter().filter(|_| finding.code == Code::KL307) {
                is_complete(subject, finding, after, c);
            }
            if results.iter().any(|after| leaves_data(subject, finding, after) && !is_stopped(subject, after))
            {
                unnoticed.push(format!("{} {}", finding.code.id(), short_name(subject)));
            }
        }
    }

    unnoticed.sort();
    c.equal("advice that leaves data behind unnoticed", &String::new(), &unnoticed.join(", "));
    c.check(followed >= 70, || format!("only {followed} pieces of advice were followed"));
}

/// The advice brings no other warning, and it says so if the data must be copied.
fn is_complete(subject: &Subject, finding: &Diagnostic, after: &MemoryFiles, c: &mut Complaints) {
    let ((_, old_model), (report, new_model)) = (lint(subject, &subject.files), lint(subject, after));
    for next in report.diagnostics.iter().filter(|next| next.severity != Severity::Info) {
        let is_announced = next.code == Code::KL306 && finding.help.contains("must be owned by uid");
        c.check(is_announced, || {
            format!("{}: next comes {}: {}", subject.name, next.code.id(), next.message)
        });
    }

    let has_started = !finding.help.starts_with("The container does not start.");
    if has_started
        && !["If the node has data", "If the node already has data"].iter().any(|w| finding.help.contains(w))
    {
        let stays = old_model.nodes.iter().all(|old| keeps_data(old, &old_model, &new_model));
        c.check(stays, || format!("{}: the data stays behind: {}", subject.name, finding.help));
    }
}

/// The case or the example in which the advice has been followed.
fn twin(subject: &Subject, subjects: &[Subject]) -> Option<MemoryFiles> {
    let name = subject.name.replace("/help-", "/near-followed-").replace("#0 Wrong", "#1 Right");
    let twin = subjects.iter().find(|other| other.name == name && name != subject.name)?;
    Some(MemoryFiles::clone(&twin.files))
}

/// The advice is about another program, or all that follows its reason is one sentence about `chown`.
fn touches_no_place(finding: &Diagnostic) -> bool {
    if finding.nodes.is_empty() {
        return true;
    }

    // How to silence the warning is no edit of the storage.
    let help = finding.help.split(" If the folder already exists on the host").next().unwrap();
    let sentences = Vec::from_iter(help.split(". "));
    let [_, advice] = sentences[..] else { return false };
    advice.contains("chown ")
        && (advice.ends_with("` on the host.")
            || advice.ends_with("`.")
            || advice.ends_with("change the owner."))
}

fn leaves_data(subject: &Subject, finding: &Diagnostic, after: &MemoryFiles) -> bool {
    // No node is sure to start, but one of them has the directory.
    if finding.code == Code::KL302 {
        return true;
    }
    if finding.help.starts_with("The container does not start") {
        return false;
    }

    let ((report, old_model), (_, new_model)) = (lint(subject, &subject.files), lint(subject, after));
    let has_run =
        |old: &Node| !report.nodes().any(|node| node.name == old.name && node.starts == Some(false));
    let must_move = WRONG_PLACE.contains(&finding.code);
    old_model.nodes.iter().any(|old| has_run(old) && (must_move || !keeps_data(old, &old_model, &new_model)))
}

fn keeps_data(old: &Node, old_model: &Model, new_model: &Model) -> bool {
    let Some(new) = new_model.nodes.iter().find(|new| new.name == old.name) else { return false };
    let dirs = new_model.data_dirs(new);
    old_model.data_dirs(old).iter().all(|was| {
        dirs.iter().any(|is| {
            (&is.disk, &is.path_on_disk) == (&was.disk, &was.path_on_disk)
                && (is.is_persistent() || is.path == was.path)
        })
    })
}

fn is_stopped(subject: &Subject, after: &MemoryFiles) -> bool {
    let folder = scratch::new_folder();
    for (side, files) in [("before", &*subject.files), ("after", after)] {
        for (name, bytes) in files.iter() {
            run::write(&folder.path().join(side), name, bytes);
        }
    }
    let plan = run::run(folder.path(), &["changes", "--before", "before", "after"]);
    plan.code == 1 && ["[KL974]", "[KL952]"].iter().any(|code| plan.out.contains(code))
}

fn keep_all(subjects: &[Subject], c: &mut Complaints) {
    let (roots, settings) = ([".".to_owned()], Settings::new());
    let mut pasted = 0;
    for subject in subjects {
        let before = kraftlint_engine::earlier(&side(subject, "before/"), &roots, &settings);
        let after = side(subject, "after/");
        let now = kraftlint_engine::lint_since(Some(&before), &after, &roots, &settings);

        let is_about_place = |finding: &&Diagnostic| matches!(finding.code, Code::KL952 | Code::KL953);
        for finding in now.report.diagnostics.iter().filter(is_about_place) {
            // The other lines need the old mount, too.
            let Some(paste) =
                Paste::of(finding).filter(|paste| paste.lead.to_lowercase().contains("to keep"))
            else {
                continue;
            };
            let Some(files) = paste.apply(&after, &now.report, &now.model).unwrap() else { continue };
            pasted += 1;

            let left =
                kraftlint_engine::lint_since(Some(&before), &files, &roots, &settings).report.diagnostics;
            let stays = left.iter().filter(is_about_place).any(|other| other.nodes == finding.nodes);
            c.check(!stays, || format!("{}: the finding stays: {}", subject.name, finding.help));
        }
    }
    c.check(pasted >= 15, || format!("only {pasted} lines were pasted"));
}

fn side(subject: &Subject, folder: &str) -> MemoryFiles {
    let mut files = MemoryFiles::default();
    for (name, bytes) in subject.files.iter() {
        if let Some(name) = name.strip_prefix(folder) {
            files.insert(name, bytes.to_vec());
        }
    }
    files
}
