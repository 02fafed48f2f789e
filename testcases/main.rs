//! The test harness: finds the cases below `testcases/` and the examples on the rules' pages, and runs them as
//! named tests.
//!
//! `cargo test --test testcases -- pages::KL101` runs some of them. `INSTA_UPDATE=always` accepts the current
//! snapshots, `UPDATE_DOCS=1` rewrites the examples in the README and the guides, `KRAFTLINT_CORPUS=DIR` adds
//! the corpus. Only failures and a line for each group are printed; `--format pretty` names every test.
//! Without a filter or `KRAFTLINT_TEST_ALL=1`, the invariants are tried on a sample (`harness/support/sample.rs`).

// Here, a test fails by panicking.
#![allow(
    clippy::expect_used,
    clippy::indexing_slicing,
    clippy::panic,
    clippy::print_stdout,
    clippy::unwrap_used
)]

mod harness;

use std::process::ExitCode;
use std::time::Instant;

use harness::support::{progress, sample, scratch};
use libtest_mimic::{Arguments, Conclusion, Trial};

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> ExitCode {
    let arguments = Arguments::from_args();
    if arguments.list || arguments.format.is_some() || arguments.logfile.is_some() {
        let result = libtest_mimic::run(&arguments, harness::trials());
        scratch::clean_up(result.has_failed());
        return result.exit_code();
    }

    let (mut passed, mut failed, mut ignored) = (0, 0, 0);
    for (group, trials) in groups(&arguments) {
        let result = run_group(&arguments, &group, trials);
        passed += result.num_passed;
        failed += result.num_failed;
        ignored += result.num_ignored;
    }

    scratch::clean_up(failed > 0);
    if sample::is_on() {
        println!(
            "\nThis was the quick suite: it samples the slower groups and skips the longest tests. A filter or {}=1 runs all tests.",
            sample::ALL
        );
    }
    let verdict = if failed == 0 { "ok" } else { "FAILED" };
    println!("\ntest result: {verdict}. {passed} passed; {failed} failed; {ignored} ignored");
    if failed == 0 { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

/// Prints the failures and a line for the group. The line for each test goes to a log, which is thrown away.
fn run_group(arguments: &Arguments, group: &str, trials: Vec<Trial>) -> Conclusion {
    let log = format!("{}/testcases-{}.log", env!("CARGO_TARGET_TMPDIR"), std::process::id());
    let arguments = Arguments { logfile: Some(log.clone()), ..arguments.clone() };
    let start = Instant::now();
    let result = progress::during(group, trials.len(), || libtest_mimic::run(&arguments, trials));

    let printed = std::fs::read_to_string(&log).unwrap();
    std::fs::remove_file(&log).unwrap();
    if let Some((_, failures)) = printed.split_once("\nfailures:\n") {
        println!("{}", failures.rsplit_once("\ntest result:").map_or(failures, |(failures, _)| failures));
    }

    let verdict = if result.has_failed() { "FAILED" } else { "ok" };
    println!(
        "{group:<16} {:>5} of {:>5} {verdict} {:>6.1} s",
        result.num_passed,
        result.num_passed + result.num_failed,
        start.elapsed().as_secs_f32()
    );
    for (reason, count) in progress::take_skips() {
        println!("{:<16} {count:>5} skipped: {reason}", "");
    }
    result
}

/// The chosen tests, by the first part of their names.
fn groups(arguments: &Arguments) -> Vec<(String, Vec<Trial>)> {
    let mut groups: Vec<(String, Vec<Trial>)> = Vec::new();
    for trial in harness::trials().into_iter().filter(|trial| !arguments.is_filtered_out(trial)) {
        let name = trial.name().split("::").next().unwrap_or_default().to_owned();
        match groups.iter_mut().find(|(known, _)| *known == name) {
            Some((_, trials)) => trials.push(trial),
            None => groups.push((name, vec![trial])),
        }
    }
    groups
}
