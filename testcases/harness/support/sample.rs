//! A plain `cargo test` tries each invariant on one in a hundred of its inputs, so that people wait for it. They are the same in every run.
//!
//! `KRAFTLINT_TEST_ALL=1` or a filter turns that off, and `KRAFTLINT_SEED=N` chooses others.

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::panic::{self, AssertUnwindSafe};
use std::sync::{Arc, LazyLock, Mutex};
use std::{env, fs};

use libtest_mimic::{Arguments, Trial};

use super::needs::{Missing, REQUIRED};
use super::outcome::conditional_trial;
use super::{Complaints, Test, case, trial};

/// The variable that asks for all tests.
pub(crate) const ALL: &str = "KRAFTLINT_TEST_ALL";

const ONE_IN: u32 = 100;

/// Tests that take seconds each, by the start of their names. Only a run of all tests has them.
const LONG: &[&str] = &[
    "adoption::changes on hosts: Ansible",
    "adoption::comments work in each kind of file",
    "adoption::deployed: as written",
    "adoption::differences: each line",
    "adoption::further party: topics",
    "adoption::handlers: --add-ignore restarts nothing",
    "adoption::handlers: a plan has the restarts",
    "adoption::nested settings: each key counts",
    "adoption::nested settings: extend keeps",
    "adoption::releases: an upgrade goes host by host",
    "adoption::sparse: an unchanged checkout",
    "adoption::unreadable: each call of git may fail",
    "advice::each exception is needed",
    "advice::fixes are where the pages promise them",
    "advice::storage",
    "advice::survey::a search that is cut short",
    "ansible::limits",
    "cli::-o",
    "cli::a closed pipe",
    "cli::explain",
    "cli::fixes for more files",
    "cli::no setting hides",
    "cli::the packages",
    "cli::unknown patch",
    "docs::fingerprints",
    "docs::links lead somewhere in the book",
    "isolation::a run from a git hook",
    "line_edits::harmless edits",
    "lsp::a large folder",
    "own_images::recorded",
    "pipelines::action gives its inputs to the summary",
    "pipelines::action renders for the summary",
    "pipelines::action since",
    "pipelines::action with options that only the check has",
    "pipelines::GitLab builds each revision once",
    "pipelines::the guide's pipeline",
    "pipelines::the guide's workflow with the action",
    "pipelines::with strict",
    "procedures::helps",
    "render::dependencies have an end",
    "secrets::marker in",
    "servers::parity page",
    "shell::generated",
    "variable_loops::others",
    "variable_loops::usual",
];

/// True if this run leaves tests out.
pub(crate) fn is_on() -> bool {
    static IS_ON: LazyLock<bool> = LazyLock::new(|| {
        let arguments = Arguments::from_args();
        let wants_all = env::var_os(ALL).is_some_and(|value| !value.is_empty() && value != "0");
        !wants_all && !arguments.list && arguments.filter.is_none()
    });
    *IS_ON
}

/// Those tests of one invariant that this run takes. Call it once for each invariant, so that none is left without tests.
pub(crate) fn of(trials: impl IntoIterator<Item = Trial>) -> Vec<Trial> {
    let trials = Vec::from_iter(trials);
    if !is_on() {
        return trials;
    }

    draw(trials, seed())
}

/// The tests of an invariant that is not about every case. A case meets its condition if the test checks something.
///
/// That only shows when the test runs, so each test of the sample draws cases until one does. A run of all tests also has a test for each case.
pub(crate) fn of_invariant<T>(invariant: &str, cases: impl IntoIterator<Item = (String, T)>) -> Vec<Trial>
where
    T: FnOnce(&mut Complaints) + Clone + Send + 'static,
{
    let named = cases.into_iter().map(|(case, test)| (format!("{invariant}::{case}"), test));
    let mut tests = Vec::from_iter(named);
    let mut trials = Vec::new();
    if !is_on() {
        trials.extend(tests.iter().cloned().map(|(name, test)| conditional_trial(name, test)));
    }

    let draws = if is_on() { tests.len().div_ceil(ONE_IN as usize).max(1) } else { 1 };
    tests.sort_by_cached_key(|(name, _)| Reverse(lot(name, seed())));
    let urn = Arc::new(Mutex::new(tests));
    for number in 1..=draws {
        let urn = Arc::clone(&urn);
        trials.push(trial(format!("{invariant}::sample {number}"), move |c| draw_until_checked(&urn, c)));
    }
    trials
}

/// Runs tests from the end of `urn`, until one of them checks something.
fn draw_until_checked(urn: &Mutex<Vec<(String, impl FnOnce(&mut Complaints))>>, complaints: &mut Complaints) {
    while !complaints.has_checked() {
        let Some((name, test)) = urn.lock().unwrap().pop() else {
            return complaints.add("too few cases meet the invariant's condition");
        };
        if let Err(cause) = panic::catch_unwind(AssertUnwindSafe(|| test(complaints))) {
            if cause.is::<Missing>() {
                panic::resume_unwind(cause);
            }
            complaints.add("the test panicked");
        }
        if !complaints.0.is_empty() {
            complaints.add(format!("The drawn test was {name}"));
        }
    }
}

/// Those rows of a table that this run takes: at least one.
pub(crate) fn rows<T>(all: &[T]) -> impl Iterator<Item = &T> {
    let step = if is_on() { all.len().clamp(1, ONE_IN as usize) } else { 1 };
    all.iter().skip(seed() as usize % step).step_by(step)
}

/// Drops the long tests, unless this run has all.
pub(crate) fn without_long(mut trials: Vec<Trial>) -> Vec<Trial> {
    if is_on() {
        trials.retain(|trial| !LONG.iter().any(|start| trial.name().starts_with(start)));
        return trials;
    }

    let is_used = |start: &&str| trials.iter().any(|trial| trial.name().starts_with(start));
    let unused = Vec::from_iter(LONG.iter().copied().filter(|start| !is_used(start)));
    trials.push(trial("sample::each long test exists", move |c| c.equal("in LONG", &Vec::new(), &unused)));
    trials
}

pub(crate) fn seed() -> u64 {
    env::var("KRAFTLINT_SEED").map_or(0, |seed| seed.parse().expect("KRAFTLINT_SEED is a number"))
}

/// How many of `all` generated inputs this run tries: at least one.
pub(crate) fn size(all: u32) -> u32 {
    if is_on() { all.div_ceil(ONE_IN) } else { all }
}

/// A test's lot only depends on its name, so a new case does not reshuffle the sample.
fn lot(name: &str, seed: u64) -> u64 {
    let mut lot = DefaultHasher::new();
    (seed, name).hash(&mut lot);
    lot.finish()
}

fn draw(mut trials: Vec<Trial>, seed: u64) -> Vec<Trial> {
    trials.sort_by_cached_key(|trial| lot(trial.name(), seed));
    trials.truncate(trials.len().div_ceil(ONE_IN as usize));
    trials
}

pub(crate) fn trials() -> Vec<Trial> {
    vec![
        trial("sample::only the seed and the names decide", is_seeded),
        trial("sample::only cases that meet the condition are drawn", passes_over_idle_tests),
        trial("sample::CI runs all", is_off_in_ci),
    ]
}

fn is_seeded(complaints: &mut Complaints) {
    let drawn = |numbers: Vec<u32>, seed| -> BTreeSet<String> {
        let trials = numbers.iter().map(|number| trial(number.to_string(), |_| ())).collect();
        draw(trials, seed).iter().map(|trial| trial.name().to_owned()).collect()
    };
    let sample = drawn((0..2000).collect(), 0);

    complaints.equal("tests of 2000", &20, &sample.len());
    complaints.equal("tests of one", &1, &drawn(vec![7], 0).len());
    complaints.equal("in another order", &sample, &drawn((0..2000).rev().collect(), 0));
    complaints.check(sample != drawn((0..2000).collect(), 1), || "the seed changes nothing".to_owned());
}

fn passes_over_idle_tests(complaints: &mut Complaints) {
    let idle: Test = |_| ();
    let tests =
        [("idle", idle), ("wrong", |c| c.add("no")), ("right", |c| c.equal("one", &1, &1)), ("idle", idle)];
    let urn = Mutex::new(Vec::from_iter(tests.map(|(name, test)| (name.to_owned(), test))));

    for expected in ["", "no; The drawn test was wrong", "too few cases meet the invariant's condition"] {
        let mut drawn = Complaints::default();
        draw_until_checked(&urn, &mut drawn);
        complaints.equal("complaints", &expected, &drawn.0.join("; ").as_str());
    }
}

/// Otherwise CI would still pass, with most tests gone or skipped.
fn is_off_in_ci(complaints: &mut Complaints) {
    let script = fs::read_to_string(case::root().join(".ci/run")).unwrap();
    complaints.has(&script, &[&format!("\nexport {ALL}=1\n"), &format!(" {REQUIRED}=1\n")]);
}
