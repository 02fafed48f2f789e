//! Single lines of three projects were edited, and their deploy commands run with the real Compose, Kustomize and
//! Helm (`oracle/platforms`). A plan is *quiet* if it is certain that there is nothing to do. The nodes must then
//! get the same as before.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use libtest_mimic::Trial;
use serde::Deserialize;

use super::applied_changes::{Plan, Splice, recording, spliced};
use crate::harness::support::{Complaints, generated_docs, needs, sample, trial};

const EDITS_OF_A_PROJECT: usize = 100;

/// A program that is never certain would pass all other tests.
const FEWEST_QUIET: usize = 10;

const ROWS: [Row; 5] = [
    Row { title: "Compose", template: "compose", mode: "plain" },
    Row { title: "overlay", template: "overlay", mode: "plain" },
    Row { title: "overlay, `--render`", template: "overlay", mode: "render" },
    Row { title: "chart", template: "chart", mode: "plain" },
    Row { title: "chart, `--render`", template: "chart", mode: "render" },
];

/// A project, and how the program reads it.
#[derive(Clone, Copy)]
struct Row {
    title: &'static str,
    template: &'static str,
    mode: &'static str,
}

/// A line of the recording.
#[derive(Deserialize)]
struct Edit {
    seed: u32,
    template: String,
    file: String,
    after: Vec<Splice>,
    real: String,
    /// The first grade in each mode.
    #[serde(default)]
    first: BTreeMap<String, String>,
}

pub(super) fn trials() -> Vec<Trial> {
    let mut trials = vec![trial("line_edits::first grades", page)];
    trials.extend(ROWS.into_iter().flat_map(Row::trials));
    trials
}

impl Row {
    fn trials(self) -> Vec<Trial> {
        let (project, edits) = self.recorded();
        let mut trials = sample::of(edits.into_iter().map(|edit| {
            let name = format!("line_edits::{} {} {}", self.template, self.mode, edit.seed);
            let project = project.clone();
            trial(name, move |c| self.replay(&project, &edit, c))
        }));

        // What is not rendered may always be uncertain.
        if self.renders() || self.template == "compose" {
            let name = format!("line_edits::harmless edits are quiet in {}", self.template);
            trials.push(trial(name, move |c| self.has_quiet_edits(c)));
        }
        trials
    }

    fn renders(self) -> bool {
        self.mode == "render"
    }

    fn recorded(self) -> (String, Vec<Edit>) {
        let (projects, mut edits) = recording::<Edit>("lines");
        edits.retain(|edit| edit.template == self.template);
        (projects[self.template].clone(), edits)
    }

    fn is_quiet(self, test: &str, project: &str, edit: &Edit) -> bool {
        let mut options = vec!["--allow-empty"];
        if self.renders() {
            needs::renderers();
        }
        options.extend(self.renders().then_some("--render"));

        let folder = format!("line-{test}-{}-{}", self.mode, edit.seed);
        let plan = Plan::of(&folder, project, &spliced(project, &edit.after), &options);
        plan.verdict == "nothing" && plan.certain
    }

    fn replay(self, project: &str, edit: &Edit, c: &mut Complaints) {
        c.check(!self.is_quiet("replay", project, edit) || edit.real == "same", || {
            format!("nothing to do after {:?} in {}, but the result is {}", edit.after, edit.file, edit.real)
        });
    }

    fn has_quiet_edits(self, c: &mut Complaints) {
        let (project, edits) = self.recorded();
        let quiet = edits.iter().filter(|edit| edit.real == "same" && self.is_quiet("count", &project, edit));
        let count = quiet.take(FEWEST_QUIET).count();
        c.check(count == FEWEST_QUIET, || format!("only {count} edits certainly leave nothing to do"));
    }
}

fn page(c: &mut Complaints) {
    let mut table = String::from(
        "| project | same | different | refused | rightly quiet at first try | wrongly quiet at first try |\n\
         |---|---|---|---|---|---|\n",
    );
    for row in ROWS {
        let (_, edits) = row.recorded();
        let grades = Vec::from_iter(edits.iter().filter_map(|edit| edit.first.get(row.mode)));
        c.equal("edits that oracle/platforms/grade-lines has graded", &EDITS_OF_A_PROJECT, &grades.len());

        let [same, different, refused] = ["same", "different", "refused"]
            .map(|real| edits.iter().filter(|edit| edit.real == real).count());
        let [quiet, wrong] =
            ["quiet", "wrong"].map(|grade| grades.iter().filter(|first| first.as_str() == grade).count());
        writeln!(table, "| {} | {same} | {different} | {refused} | {quiet} | {wrong} |", row.title).unwrap();
    }
    generated_docs::generated("oracle/platforms/README.md", "lines", &table, c);
}
