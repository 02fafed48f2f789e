//! The summary and `show` in each layout, and that no mark promises too much.
//!
//! No cluster has a tick beside an error, a warning or an unknown check of its own.

mod consistency;
mod names;
mod once;
mod reasons;
mod scenes;

use std::fmt::Write as _;

use kraftlint::for_tests;
use kraftlint::output::{self, Format, Options};
use kraftlint_checks::diagnostic::Severity;
use kraftlint_checks::report::{Cluster, ClusterVerdict, Report, Status};
use kraftlint_checks::settings::{Detail, Settings};
use kraftlint_reading::source::MemoryFiles;
use libtest_mimic::Trial;

use crate::harness::support::invariant::invariant;
use crate::harness::support::subject::Subject;
use crate::harness::support::{Complaints, case, run, scratch, trial};
use scenes::{Files, Scene};

type Layout = fn(&Report, &Options) -> String;

pub(super) fn trials(subjects: &[Subject]) -> Vec<Trial> {
    let mut trials = invariant("ticks", ticks_promise_no_more_than_was_checked, subjects);
    let all: [(&[Scene], Layout); 3] =
        [(scenes::SUMMARIES, closing), (scenes::SHOWN, shown), (scenes::SNIPPETS, findings)];
    for (scenes, layout) in all {
        for &(name, files) in scenes {
            trials.push(trial(format!("summaries::{name}"), move |c| {
                on_each_screen(name, &files(), layout, c)
            }));
        }
    }
    trials.push(trial("summaries::it says why the run fails", exit_codes));
    trials.push(trial("summaries::every format has the same rows", formats));
    trials.push(trial("summaries::the entry names the example of a missing .env", env_example));
    trials.extend(consistency::trials(subjects));
    trials.extend(once::trials(subjects));
    trials.extend(names::trials());
    trials.extend(reasons::trials());
    trials
}

fn lint(files: &Files) -> Report {
    let mut memory = MemoryFiles::default();
    for (name, text) in files {
        memory.insert(name, text.as_str());
    }
    kraftlint::lint(&memory, &[".".to_owned()], &Settings { detail: Detail::Settings, ..Settings::new() })
}

fn on_disk(files: Files) -> tempfile::TempDir {
    let folder = scratch::new_folder();
    for (name, text) in files {
        run::write(folder.path(), name, text);
    }
    folder
}

fn closing(report: &Report, options: &Options) -> String {
    for_tests::closing(report, options, None)
}

fn shown(report: &Report, options: &Options) -> String {
    run::written(|out| for_tests::show(report, false, options, out))
}

fn findings(report: &Report, options: &Options) -> String {
    run::written(|out| output::write(report, Format::Full, options, out))
}

fn on_each_screen(name: &str, files: &Files, layout: Layout, c: &mut Complaints) {
    let (report, mut all) = (lint(files), String::new());
    for (unicode, width) in [(true, 100), (true, 80), (false, 100), (false, 80)] {
        let text = layout(&report, &Options { unicode, width, hints: false, ..Options::default() });
        for line in text.lines().filter(|line| line.chars().count() > width) {
            c.add(format!("wider than {width} columns: {line}"));
        }
        c.check(unicode || !text.contains(['✓', '✗']), || format!("a mark is not ASCII:\n{text}"));
        writeln!(
            all,
            "==== {}, {width} columns\n{}\n",
            if unicode { "Unicode" } else { "ASCII" },
            text.trim()
        )
        .unwrap();
    }
    let folder = case::root().join("testcases/harness/scenarios/summaries/snapshots");
    run::snapshots_in(&folder).bind(|| insta::assert_snapshot!(name.replace(' ', "-"), all));
}

fn exit_codes(c: &mut Complaints) {
    const WARNINGS: &str = "Warnings fail the run";
    let folder = on_disk(scenes::lost_data());

    let ran = run::run(folder.path(), &["."]);
    c.equal("exit code", &1, &ran.code);
    c.has(&ran.err, &[WARNINGS]);
    c.lacks(&ran.err, &["--fail-on"]);

    let ran = run::run(folder.path(), &["--fail-on", "error"]);
    c.equal("exit code with that option", &0, &ran.code);
    c.lacks(&ran.err, &[WARNINGS]);
}

fn env_example(c: &mut Complaints) {
    const EXAMPLE: &str = "ID=2\n";
    let folder = on_disk(scenes::edited(scenes::hosts(3), &[(2, "ID: 2", "ID: ${ID}")]));
    let said = |args: &[&str]| Vec::from_iter(run::run(folder.path(), args).err.split_whitespace()).join(" ");

    run::write(folder.path(), "vm2/.env.example", "OTHER=2\nID=\n");
    c.lacks(&said(&["."]), &[".env.example"]);

    run::write(folder.path(), "vm2/.env.example", EXAMPLE);
    c.has(&said(&["."]), &["should form a cluster if the missing .env has the same values as its example."]);
    c.has(&run::run(folder.path(), &["--strict"]).out, &["Copy vm2/.env.example to vm2/.env,"]);
    c.has(&said(&["--env-file", "vm2/.env.example"]), &["should form a cluster."]);

    run::write(folder.path(), "vm2/.env", EXAMPLE);
    c.has(&said(&["."]), &["should form a cluster."]);
}

fn formats(c: &mut Complaints) {
    let (report, options) =
        (lint(&scenes::unknown_cluster_id()), Options { width: 200, ..Options::default() });
    let pages = [Format::Markdown, Format::Html].map(|format| run::render(&report, format));
    for text in [closing(&report, &options), shown(&report, &options)].iter().chain(&pages) {
        c.has(
            text,
            &[
                "should form a cluster if all nodes are formatted with the same cluster id",
                "vm1 has 1, vm2 has 2, vm3 has 3",
            ],
        );
        c.has(text, &["all brokers accept up to 1 MiB; no producer limit was found"]);
    }
    c.has(&run::render(&report, Format::Json), &[r#""check":"message-sizes","status":"holds""#]);
}

/// The page has a section for each cluster, so there a tick can be traced to its cluster. The terminal must not have more.
fn ticks_promise_no_more_than_was_checked(subject: &Subject, c: &mut Complaints) {
    let report = subject.report();
    let page = run::render(report, Format::Html);

    let mut ticks = 0;
    for (position, cluster) in report.clusters.iter().enumerate() {
        let section = page.split(&format!("<section id=\"c{position}\">")).nth(1).unwrap();
        let verdict = section.lines().take(4).find(|line| line.contains("class=\"sign"));
        c.equal("has a mark", &!cluster.nodes.is_empty(), &verdict.is_some());
        if verdict.is_some_and(|line| line.contains('✓')) {
            ticks += 1;
            c.equal(&format!("beside the tick of {}", cluster.name), &None, &objection(cluster, report));
        }
    }

    let text = closing(report, &Options { unicode: true, ..Options::default() });
    let in_terminal = text.lines().filter(|line| line.starts_with('✓')).count();
    c.check(in_terminal <= ticks, || format!("only {ticks} clusters deserve a tick:\n{text}"));
}

fn objection(cluster: &Cluster, report: &Report) -> Option<String> {
    let formation = cluster.formation.as_ref()?;
    if formation.verdict != ClusterVerdict::Forms {
        return Some(formation.summary.clone());
    }
    if let Some(answer) =
        cluster.answers.iter().find(|one| matches!(one.status, Status::Broken | Status::Unknown))
    {
        return Some(answer.reason.clone());
    }

    let mut serious = report.diagnostics.iter().filter(|finding| finding.severity > Severity::Info);
    let own = serious.find(|finding| {
        let names_it = finding
            .cluster
            .and_then(|at| report.clusters.get(at))
            .is_some_and(|its| its.name == cluster.name);
        names_it || cluster.nodes.iter().any(|node| finding.nodes.contains(&node.name))
    });
    own.map(|finding| finding.message.clone())
}
