//! `--state`. Each test edits the files or the state of one healthy cluster.

mod cluster;
mod commands;
mod outputs;
mod saving;
mod situations;

use libtest_mimic::Trial;

use crate::harness::support::trial;

pub(super) fn trials() -> Vec<Trial> {
    let tests = [commands::TESTS, outputs::TESTS, saving::TESTS];
    let tests = tests.into_iter().flatten().map(|(name, test)| trial(format!("with_state::{name}"), *test));
    tests.chain(situations::trials()).collect()
}
