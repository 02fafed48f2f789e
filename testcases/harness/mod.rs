//! The tests, by kind. The `mod.rs` of each folder says what belongs there, and lists its tests.
//!
//! | folder | contains |
//! |---|---|
//! | `support/` | code that tests share |
//! | `cases/` | tests of the case folders, the rule pages and the guides |
//! | `oracles/` | comparisons with the real Kafka, Compose and other programs |
//! | `invariants/` | properties of every input, and of our source code |
//! | `scenarios/` | tests of one feature or situation |
//!
//! A test's name starts with its group, which may differ from the name of its file. To find `waits::`, search these folders for `"waits`.

mod cases;
mod invariants;
mod oracles;
mod scenarios;
// Only `cases/` uses it, but the header of every `expected.snap` has this path.
mod snapshot;
pub(crate) mod support;

use libtest_mimic::Trial;

use support::{case, page, sample, subject};

/// The tests of this run.
pub(crate) fn trials() -> Vec<Trial> {
    let cases = case::all();
    let pages = page::all();
    let subjects = subject::all(&cases, &pages);

    let mut trials = support::trials();
    trials.extend(cases::trials(&cases, &pages, &subjects));
    trials.extend(oracles::trials());
    trials.extend(invariants::trials(&cases, &subjects));
    trials.extend(scenarios::trials(&cases, &subjects));
    sample::without_long(trials)
}
