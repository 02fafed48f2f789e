//! Advice about storage gives a node another disk or directory. `changes` must stop the result, unless the data
//! stays; and the lines with which it keeps the old place must do that.

use engine::cluster::{Model, Node};
use engine::diagnostic::{Code, Diagnostic};
use engine::report::Report;
use engine::settings::Settings;
use kraftlint::fix;
use libtest_mimic::Trial;
use reading::source::MemoryFiles;

use super::fixes;
use super::paste::Paste;
use crate::harness::subject::Subject;
use crate::harness::{Complaints, run, trial};

const RULES: [Code; 7] =
    [Code::KL302, Code::KL303, Code::KL304, Code::KL306, Code::KL307, Code::KL308, Code::KL611];

pub(super) fn trials(subjects: &[Subject]) -> Vec<Trial> {
    let of = |rules: &[Code]| {
        let is_chosen = |subject: &&Subject| rules.iter().any(|rule| subject.name.starts_with(rule.id()));
        Vec::from_iter(subjects.iter().filter(is_chosen).cloned())
    };
    let (of_storage, of_changes) = (of(&RULES), of(&[Code::KL952, Code::KL953]));
    vec![
        trial("advice::storage is not moved unnoticed", move |c| review_all(&of_storage, c)),
        trial("advice::storage is kept by the lines to paste", move |c| keep_all(&of_changes, c)),
    ]
}

fn lint(files: &MemoryFiles) -> (Report, Model) {
    engine::lint(files, &[".".to_owned()], &Settings::new())
}

fn review_all(subjects: &[Subject], c: &mut Complaints) {
    let mut followed = 0;
    for subject in subjects {
        let twin = subject.name.replace("/help-", "/near-followed-");
        let twins = subjects.iter().filter(|other| other.name == twin && twin != subject.name);
        let mut results = Vec::from_iter(twins.map(|twin| MemoryFiles::clone(&twin.files)));
        results.extend(follow(&subject.files));

        followed += results.len();
        for after in &results {
            review(subject, after, c);
        }
    }
    c.check(followed >= 40, || format!("only {followed} pieces of advice were followed"));
}

/// The files after each fix, and after each help that names its edits.
fn follow(files: &MemoryFiles) -> Vec<MemoryFiles> {
    let (mut report, model) = lint(files);
    let mut results = Vec::new();
    for finding in report.diagnostics.clone().iter().filter(|finding| RULES.contains(&finding.code)) {
        let paste = Paste::of(finding).or_else(|| Paste::in_steps(finding));
        let pasted = paste.and_then(|paste| paste.apply(files, &report, &model).ok().flatten());
        results.extend(mounted(finding, pasted.as_ref().unwrap_or(files)).or(pasted));

        if !finding.fixes.is_empty() {
            report.diagnostics = vec![finding.clone()];
            results.push(fixes::applied(files, &report, &fix::plan(&report, true)));
        }
    }
    results
}

/// Follows the sentence about a mount of Compose, in an override file.
fn mounted(finding: &Diagnostic, files: &MemoryFiles) -> Option<MemoryFiles> {
    let (_, sentence) = finding.help.split_once("Mount ")?;
    let (_, target) = sentence.split_once('/')?;
    let target = target.split([' ', '`']).next()?.trim_end_matches(['.', ',']);

    let (report, model) = lint(files);
    let node = model.nodes.iter().find(|node| finding.nodes.contains(&node.name))?;
    let (project, service) = (model.deployment_of(node.process)?, &model.process_of(node)?.name);
    let [file] = project.files[..] else { return None };
    let (start, extension) = report.sources.name(file).split_once("compose.")?;

    let text = format!("services:\n  {service}:\n    volumes: [advised:/{target}]\nvolumes:\n  advised:\n");
    let mut files = files.clone();
    files.insert(&format!("{start}compose.override.{extension}"), text.into_bytes());
    Some(files)
}

fn review(subject: &Subject, after: &MemoryFiles, c: &mut Complaints) {
    let ((report, old_model), (_, new_model)) = (lint(&subject.files), lint(after));
    let has_run =
        |old: &Node| !report.nodes().any(|node| node.name == old.name && node.starts == Some(false));
    let keeps_data = |old: &Node| {
        let Some(new) = new_model.nodes.iter().find(|new| new.name == old.name) else { return false };
        let dirs = new_model.data_dirs(new);
        old_model.data_dirs(old).iter().all(|was| {
            dirs.iter().any(|is| {
                (&is.disk, &is.inside) == (&was.disk, &was.inside) && (is.lasts() || is.path == was.path)
            })
        })
    };
    if old_model.nodes.iter().all(|old| !has_run(old) || keeps_data(old)) {
        return;
    }

    let folder = tempfile::tempdir_in(run::temporary()).unwrap();
    for (side, files) in [("before", &*subject.files), ("after", after)] {
        for (name, bytes) in files.iter() {
            run::write(&folder.path().join(side), name, bytes);
        }
    }
    let plan = run::run(folder.path(), &["changes", "--before", "before", "after"]);
    let is_stopped = plan.code == 1 && ["[KL974]", "[KL952]"].iter().any(|code| plan.out.contains(code));
    c.check(is_stopped, || format!("{}: the data is left behind:\n{}{}", subject.name, plan.out, plan.err));
}

fn keep_all(subjects: &[Subject], c: &mut Complaints) {
    let (roots, settings) = ([".".to_owned()], Settings::new());
    let mut pasted = 0;
    for subject in subjects {
        let before = engine::earlier(&side(subject, "before/"), &roots, &settings);
        let after = side(subject, "after/");
        let now = engine::lint_since(Some(&before), &after, &roots, &settings);

        let is_about_place = |finding: &&Diagnostic| matches!(finding.code, Code::KL952 | Code::KL953);
        for finding in now.report.diagnostics.iter().filter(is_about_place) {
            // The other lines need the old mount, too.
            let Some(paste) = Paste::of(finding).filter(|paste| paste.lead.starts_with("To keep")) else {
                continue;
            };
            let Some(files) = paste.apply(&after, &now.report, &now.model).unwrap() else { continue };
            pasted += 1;

            let left = engine::lint_since(Some(&before), &files, &roots, &settings).report.diagnostics;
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
