//! A plain `cargo test` tries each invariant on one in a hundred of its inputs, so that people wait for it. They are the same in every run.
//!
//! `KRAFTLINT_TEST_ALL=1` or a filter turns that off, and `KRAFTLINT_SEED=N` chooses others.

use std::collections::BTreeSet;
use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::sync::LazyLock;
use std::{env, fs};

use libtest_mimic::{Arguments, Trial};

use super::{Complaints, case, trial};

/// The variable that asks for all tests.
pub(crate) const ALL: &str = "KRAFTLINT_TEST_ALL";

const ONE_IN: u32 = 100;

/// Tests that take seconds each, by the start of their names. Only a run of all tests has them.
const LONG: &[&str] = &[
    "adoption::comments work in each kind of file",
    "advice::fixes are where the pages promise them",
    "advice::storage",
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
    "line_edits::harmless edits",
    "lsp::a large folder",
    "own_images::recorded",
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
pub(super) fn of(trials: impl IntoIterator<Item = Trial>) -> Vec<Trial> {
    let trials = Vec::from_iter(trials);
    if !is_on() {
        return trials;
    }

    draw(trials, seed())
}

/// Those rows of a table that this run takes: at least one.
pub(super) fn rows<T>(all: &[T]) -> impl Iterator<Item = &T> {
    let step = if is_on() { all.len().clamp(1, ONE_IN as usize) } else { 1 };
    all.iter().skip(seed() as usize % step).step_by(step)
}

/// Drops the long tests, unless this run has all.
pub(super) fn without_long(mut trials: Vec<Trial>) -> Vec<Trial> {
    if is_on() {
        trials.retain(|trial| !LONG.iter().any(|start| trial.name().starts_with(start)));
    }
    trials
}

pub(super) fn seed() -> u64 {
    env::var("KRAFTLINT_SEED").map_or(0, |seed| seed.parse().expect("KRAFTLINT_SEED is a number"))
}

/// How many of `all` generated inputs this run tries: at least one.
pub(super) fn size(all: u32) -> u32 {
    if is_on() { all.div_ceil(ONE_IN) } else { all }
}

/// A test's lot only depends on its name, so a new case does not reshuffle the sample.
fn draw(mut trials: Vec<Trial>, seed: u64) -> Vec<Trial> {
    trials.sort_by_cached_key(|trial| {
        let mut lot = DefaultHasher::new();
        (seed, trial.name()).hash(&mut lot);
        lot.finish()
    });
    trials.truncate(trials.len().div_ceil(ONE_IN as usize));
    trials
}

pub(super) fn trials() -> Vec<Trial> {
    vec![
        trial("sample::only the seed and the names decide", is_seeded),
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

/// Otherwise CI would still pass, with most tests gone.
fn is_off_in_ci(complaints: &mut Complaints) {
    let script = fs::read_to_string(case::root().join(".ci/run")).unwrap();
    complaints.has(&script, &[&format!("\nexport {ALL}=1\n")]);
}
