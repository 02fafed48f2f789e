//! One slip, one finding, one fix: slips are seeded into generated clusters, and the program must lead back to the
//! files as they were. `--nocapture` prints the figures, and `KRAFTLINT_SLIP_SEED` draws other clusters.

mod by_hand;
pub(super) mod cluster;
pub(super) mod kinds;
mod moved_labels;

use std::collections::{BTreeMap, BTreeSet};

use kraftlint_checks::diagnostic::{Diagnostic, Severity};
use kraftlint_checks::report::{ClusterVerdict, Report};
use kraftlint_checks::settings::Settings;
use kraftlint_reading::source::MemoryFiles;
use libtest_mimic::Trial;

use crate::harness::support::{Complaints, run, sample, scratch, trial};
use cluster::{Cluster, Dice, Form};

/// For each form, with each kind of quorum.
const CLUSTERS: u32 = 100;

type Files = BTreeMap<String, String>;
/// A file, and a line in it.
type Lines = BTreeSet<(String, usize)>;

pub(super) fn trials() -> Vec<Trial> {
    let one = [("named", 100), ("alone", 95), ("restored", 90), ("one cluster", 100)];
    let two = [("marked", 98), ("alone", 85)];
    let mut trials = sample::of([
        trial("slips::one", move |complaints| measure(1, &one, complaints)),
        trial("slips::a second one softens no verdict", softens_nothing),
        trial("slips::two", move |complaints| measure(2, &two, complaints)),
    ]);
    trials.extend(by_hand::trials());
    trials.extend(moved_labels::trials());
    trials
}

fn seeds() -> u64 {
    6 * u64::from(sample::size(CLUSTERS))
}

/// Each goal is a share in percent.
fn measure(slips: usize, goals: &[(&str, usize)], complaints: &mut Complaints) {
    let first = std::env::var("KRAFTLINT_SLIP_SEED").map_or(0, |seed| seed.parse::<u64>().unwrap());
    let mut results: BTreeMap<&str, Vec<(String, bool)>> = BTreeMap::new();
    for seed in first..first + seeds() {
        let case = Case::draw(seed, slips);
        let figures = case.figures(complaints);
        if goals.iter().any(|(goal, _)| figures.get(goal) == Some(&false)) {
            case.write(&scratch::root().join("slips").join(&case.name));
        }
        for (figure, is_right) in figures {
            results
                .entry(figure)
                .or_default()
                .push((format!("{} {:?} {}", case.name, case.form, case.kinds), is_right));
        }
    }

    for (figure, goal) in goals {
        let all = &results[figure];
        let missed =
            Vec::from_iter(all.iter().filter(|(_, is_right)| !is_right).map(|(name, _)| name.as_str()));
        let right = all.len() - missed.len();
        let text = format!(
            "{figure}: {right} of {}; see slips/ in the scratch folder for\n  {}",
            all.len(),
            missed.join("\n  ")
        );
        if std::env::args().any(|argument| argument == "--nocapture") {
            println!("{slips} {text}");
        }
        complaints.check(100 * right >= goal * all.len(), || text);
    }
}

/// The same seed gives the same first slip.
fn softens_nothing(complaints: &mut Complaints) {
    let verdict = |case: &Case| {
        lint(&case.broken)
            .clusters
            .iter()
            .filter_map(|cluster| cluster.formation.as_ref())
            .map(|formation| formation.verdict)
            .min()
            .unwrap()
    };
    for seed in 0..seeds() {
        let (one, two) = (Case::draw(seed, 1), Case::draw(seed, 2));
        let (before, after) = (verdict(&one), verdict(&two));
        // If a node takes the id or the address of another, that one can make room.
        let may_cancel = two.kinds.contains("of a peer");
        if before <= ClusterVerdict::Unusable && after > before && !may_cancel {
            two.write(&scratch::root().join("slips").join(&two.name));
            complaints.add(format!("{} {}: {before:?} becomes {after:?}", two.name, two.kinds));
        }
    }
}

struct Case {
    name: String,
    form: Form,
    kinds: String,
    sound: Files,
    broken: Files,
    changes_voters: bool,
}

impl Case {
    fn draw(seed: u64, slips: usize) -> Case {
        let form =
            [Form::PropertyFiles, Form::OneComposeFile, Form::ComposeFilePerHost][(seed / 2 % 3) as usize];
        let (name, dice) = (format!("{slips}-{seed}"), &mut Dice(seed));
        let sound = Cluster::draw(dice, form, seed % 2 == 1);

        let mut broken = sound.clone();
        let mut nodes = Vec::from_iter(0..sound.nodes.len());
        let mut seeded = Vec::new();
        for _ in 0..slips {
            let at = nodes.swap_remove(dice.below(nodes.len()));
            seeded.push(kinds::seed(dice, &mut broken, at));
        }

        let kinds = Vec::from_iter(seeded.iter().map(|slip| slip.kind)).join(" + ");
        let changes_voters = seeded.iter().any(kinds::Slip::changes_voters);
        Case { name, form, kinds, sound: sound.files(), broken: broken.files(), changes_voters }
    }

    fn figures(&self, complaints: &mut Complaints) -> BTreeMap<&'static str, bool> {
        let (before, after) = (lint(&self.sound), lint(&self.broken));
        complaints.equal(
            &format!("{}: errors without a slip", self.name),
            &0,
            &before.count(Severity::Error),
        );
        let old = BTreeSet::from_iter(serious(&before).map(|finding| finding.code));
        let new = Vec::from_iter(serious(&after).filter(|finding| !old.contains(&finding.code)));

        let line = |span: kraftlint_reading::source::Span| {
            (after.sources.name(span.file).to_owned(), after.sources.line(span).1)
        };
        let primary = Lines::from_iter(new.iter().map(|finding| line(finding.primary.span)));
        let edits = new.iter().flat_map(|finding| &finding.fixes).flat_map(|fix| &fix.edits);
        let offered = Lines::from_iter(edits.map(|edit| line(edit.span)));
        let wrong = differing(&self.sound, &self.broken);

        let fixed = self.fixed(&new);
        let touched = &offered | &differing(&self.broken, &fixed);
        complaints.check(touched.is_subset(&wrong), || {
            format!("{} {}: a fix touches {:?}", self.name, self.kinds, &touched - &wrong)
        });

        let mut figures = BTreeMap::from([
            ("named", !new.is_empty()),
            // One finding may be about the same slip on two nodes.
            ("marked", wrong.is_subset(&(&primary | &offered))),
            ("alone", primary == wrong && new.len() == wrong.len()),
            ("one cluster", after.cluster_count() == 1),
        ]);
        if !self.changes_voters {
            figures.insert("restored", fixed == self.sound);
        }
        figures
    }

    fn write(&self, folder: &std::path::Path) {
        for (name, text) in &self.broken {
            run::write(folder, name, text);
        }
    }

    /// The files after one `--fix --unsafe-fixes` for the rules of these `findings`.
    fn fixed(&self, findings: &[&Diagnostic]) -> Files {
        let folder = scratch::new_folder();
        self.write(folder.path());
        let codes = Vec::from_iter(findings.iter().map(|finding| finding.code.id())).join(",");
        if !codes.is_empty() {
            run::run(folder.path(), &["--isolated", "--fix", "--unsafe-fixes", "--select", &codes]);
        }
        let read = |name: &String| (name.clone(), std::fs::read_to_string(folder.path().join(name)).unwrap());
        self.broken.keys().map(read).collect()
    }
}

pub(super) fn lint(files: &Files) -> Report {
    let mut memory = MemoryFiles::default();
    for (name, text) in files {
        memory.insert(name, text.as_str());
    }
    kraftlint_engine::lint(&memory, &[".".to_owned()], &Settings::default()).0
}

fn serious(report: &Report) -> impl Iterator<Item = &Diagnostic> {
    report.diagnostics.iter().filter(|finding| finding.severity > Severity::Info)
}

fn differing(one: &Files, other: &Files) -> Lines {
    let mut lines = Lines::new();
    for (name, text) in one {
        let pairs = text.split('\n').zip(other[name].split('\n')).enumerate();
        lines.extend(pairs.filter(|(_, (a, b))| a != b).map(|(line, _)| (name.clone(), line)));
    }
    lines
}

/// The findings of some clusters with one slip each.
pub(super) fn reports() -> impl Iterator<Item = Report> {
    (0..seeds()).map(|seed| lint(&Case::draw(seed, 1).broken))
}
