//! `--state`. Each test edits the files or the state of one healthy cluster.

mod cluster;
mod outputs;
mod situations;

use libtest_mimic::Trial;

use super::trial;

pub(super) fn trials() -> Vec<Trial> {
    let outputs = outputs::TESTS.iter().map(|(name, test)| trial(format!("with_state::{name}"), *test));
    outputs.chain(situations::trials()).collect()
}
