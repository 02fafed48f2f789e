//! Random changes were given to real Kubernetes and Compose (`oracle/platforms`). The program agrees on what is
//! refused and what restarts, and still prints the steps that were followed.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;

use libtest_mimic::Trial;
use serde::Deserialize;
use serde::de::DeserializeOwned;

use crate::harness::support::{Complaints, case, folders, generated_docs, run, trial};

const PLATFORMS: [&str; 2] = ["Kubernetes", "Compose"];
const FEWEST_CHANGES: usize = 100;
const FOLLOWED: [&str; 3] = ["KL952", "KL961", "KL966"];
const BY_HAND: [&str; 3] = ["rollout restart", "delete pod", "--force-recreate"];

/// A range of lines, and its new text.
pub(super) type Splice = (usize, usize, String);

/// A line of a recording.
#[derive(Deserialize)]
struct Change {
    seed: u32,
    template: String,
    before: Vec<Splice>,
    after: Vec<Splice>,
    real: Real,
    last: String,
    #[serde(default)]
    run: Run,
}

/// What applying the files did.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "lowercase")]
enum Real {
    Refused(String),
    Replaced(BTreeSet<String>),
}

/// What following the steps did.
#[derive(Default, Deserialize)]
#[serde(default)]
struct Run {
    actions: Vec<String>,
    claims: usize,
    lost: Vec<String>,
    replaced: BTreeSet<String>,
    refused: String,
    fault: String,
}

/// All clusters of a plan together. `oracle/platforms/updates/plan.py` reads it in the same way.
#[derive(Default, Deserialize)]
#[serde(default)]
pub(crate) struct Plan {
    pub(crate) verdict: String,
    pub(crate) certain: bool,
    diagnostics: Vec<Finding>,
    instructions: Vec<String>,
    restarts: BTreeSet<String>,
    clusters: Vec<Plan>,
}

#[derive(Deserialize)]
struct Finding {
    code: String,
    refused_by: Option<String>,
    help: Option<String>,
}

pub(super) fn trials() -> Vec<Trial> {
    let mut trials = vec![trial("applied_changes::parity page", page)];
    for platform in PLATFORMS.map(str::to_lowercase) {
        let (templates, changes) = recording::<Change>(&platform);
        for change in changes {
            let name = format!("applied_changes::{platform} {}", change.seed);
            let (platform, template) = (platform.clone(), templates[&change.template].clone());
            trials.push(trial(name, move |c| replay(&platform, &template, &change, c)));
        }
    }
    trials
}

fn read(name: &str) -> String {
    std::fs::read_to_string(case::root().join("testcases/oracle/platforms").join(name)).unwrap()
}

pub(super) fn recording<T: DeserializeOwned>(name: &str) -> (BTreeMap<String, String>, Vec<T>) {
    let text = read(&format!("{name}.jsonl"));
    let mut lines = text.lines();
    let templates = serde_json::from_str(lines.next().unwrap()).unwrap();
    (templates, lines.map(|line| serde_json::from_str(line).unwrap()).collect())
}

fn replay(platform: &str, template: &str, change: &Change, c: &mut Complaints) {
    let before = spliced(template, &change.before);
    let after = spliced(&before, &change.after);
    let plan = Plan::of(&format!("applied-{platform}-{}", change.seed), &before, &after, &[]);
    let is_open = !plan.certain && change.last == "uncertain";
    c.check(is_open || plan.agrees(&change.real), || {
        let real = match &change.real {
            Real::Refused(why) => format!("refuses it: {why}"),
            Real::Replaced(nodes) => format!("replaces {nodes:?}"),
        };
        format!(
            "the verdict is {} with the restarts {:?}, but {platform} {real}",
            plan.verdict, plan.restarts
        )
    });

    if platform == "kubernetes" {
        check_run(&plan, &change.run, c);
    }
}

fn check_run(plan: &Plan, run: &Run, c: &mut Complaints) {
    let actions = plan.actions();
    if actions != run.actions {
        let hint = "if that is intended, run `oracle/platforms/record-updates kubernetes`";
        c.add(format!("the steps were {:?}, and are now {actions:?}; {hint}", run.actions));
        return;
    }

    c.check(run.lost.is_empty(), || format!("{actions:?} lose the claims {:?}", run.lost));
    c.check(run.fault.is_empty(), || format!("{actions:?} fail: {}", run.fault));
    c.check(run.refused.is_empty() || !plan.certain || plan.has_refusal_without_steps(), || {
        format!("after {actions:?}, the files are still refused: {}", run.refused)
    });
    if plan.keeps_running() && run.refused.is_empty() {
        c.check(run.replaced == plan.restarts, || {
            format!("{actions:?} replace {:?}, not {:?}", run.replaced, plan.restarts)
        });
    }
}

pub(super) fn spliced(text: &str, splices: &[Splice]) -> String {
    let mut lines = Vec::from_iter(text.split_inclusive('\n'));
    for (start, end, new) in splices.iter().rev() {
        lines.splice(*start..*end, [new.as_str()]);
    }
    lines.concat()
}

impl Finding {
    fn is_refusal(&self) -> bool {
        self.code == "KL966" || matches!(self.refused_by.as_deref(), Some("kubernetes" | "compose"))
    }

    fn followed_help(&self) -> Option<&String> {
        if FOLLOWED.contains(&self.code.as_str()) { self.help.as_ref() } else { None }
    }
}

impl Plan {
    pub(super) fn of(name: &str, before: &str, after: &str, options: &[&str]) -> Plan {
        let folder = folders::empty(name);
        for (revision, files) in [("before", before), ("after", after)] {
            for file in files.split("==> ").skip(1) {
                let (path, text) = file.split_once('\n').unwrap();
                run::write(&folder.join(revision), path, text);
            }
        }

        let mut args = vec!["changes", "--isolated", "--format=json", "--before=before", "after"];
        args.extend_from_slice(options);
        let ran = run::run(&folder, &args);
        let mut plan: Plan = serde_json::from_str(&ran.out).unwrap();
        for cluster in std::mem::take(&mut plan.clusters) {
            plan.diagnostics.extend(cluster.diagnostics);
            plan.instructions.extend(cluster.instructions);
            plan.restarts.extend(cluster.restarts);
        }
        plan
    }

    fn keeps_running(&self) -> bool {
        !["stop-all", "manual-steps"].contains(&self.verdict.as_str())
    }

    fn agrees(&self, real: &Real) -> bool {
        let refuses = self.diagnostics.iter().any(Finding::is_refusal);
        let Real::Replaced(replaced) = real else { return refuses };
        if refuses || !replaced.is_subset(&self.restarts) {
            return false;
        }

        // It must ask for a restart by hand exactly if applying the files leaves out a node.
        let is_by_hand =
            self.instructions.iter().any(|line| BY_HAND.iter().any(|words| line.contains(words)));
        !self.keeps_running() || is_by_hand == (*replaced != self.restarts)
    }

    /// Its help says to edit the files, which the recorder does not do.
    fn has_refusal_without_steps(&self) -> bool {
        let mut refusals = self.diagnostics.iter().filter(|finding| finding.is_refusal());
        refusals.any(|finding| finding.followed_help().is_none_or(|help| !help.contains(" apply")))
    }

    /// Those of the instructions, or else those of the helps.
    fn actions(&self) -> Vec<String> {
        let mut texts = Vec::from_iter(&self.instructions);
        if texts.is_empty() {
            texts.extend(self.diagnostics.iter().filter_map(Finding::followed_help));
        }

        let phrases = read("phrases.tsv");
        texts.into_iter().flat_map(|text| actions_in(text, &phrases)).collect()
    }
}

fn actions_in(text: &str, phrases: &str) -> Vec<String> {
    let mut found = BTreeMap::new();
    for (phrase, action) in phrases.lines().filter_map(|line| line.split_once('\t')) {
        found.extend(text.match_indices(phrase).map(|(at, _)| (at, action.to_owned())));
    }
    for (at, _) in text.match_indices("`kubectl ") {
        found.insert(at, without_places(text.split_at(at).1.split('`').nth(1).unwrap()));
    }
    found.into_values().collect()
}

/// A command without its namespace and files.
fn without_places(command: &str) -> String {
    let (mut words, mut kept) = (command.split(' '), Vec::new());
    while let Some(word) = words.next() {
        if ["-n", "-f", "-k"].contains(&word) {
            words.next();
        } else {
            kept.push(word);
        }
        // The recorder stops all workloads.
        if word == "--replicas=0" {
            break;
        }
    }
    kept.join(" ")
}

fn page(c: &mut Complaints) {
    let mut table = String::from(
        "| platform | changes | refused | agreed | unknown | wrong | steps followed | claims kept |\n\
         |---|---|---|---|---|---|---|---|\n",
    );
    for platform in PLATFORMS {
        let (_, changes) = recording::<Change>(&platform.to_lowercase());
        let all = changes.len();
        c.check(all >= FEWEST_CHANGES, || format!("only {all} changes are recorded for {platform}"));

        let refused = changes.iter().filter(|one| matches!(one.real, Real::Refused(_))).count();
        let [agreed, uncertain, wrong] = ["agrees", "uncertain", "wrong"]
            .map(|grade| changes.iter().filter(|one| one.last == grade).count());
        write!(table, "| {platform} | {all} | {refused} | {agreed} | {uncertain} | {wrong} |").unwrap();

        let claims: usize = changes.iter().map(|one| one.run.claims).sum();
        let lost: usize = changes.iter().map(|one| one.run.lost.len()).sum();
        match changes.iter().filter(|one| !one.run.actions.is_empty()).count() {
            0 => table.push_str(" | |\n"),
            followed => writeln!(table, " {followed} | {} of {claims} |", claims - lost).unwrap(),
        }
    }
    generated_docs::generated("docs/src/parity.md", "platforms", &table, c);
}
