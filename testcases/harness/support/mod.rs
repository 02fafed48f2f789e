//! Code that tests share: reading cases and rule pages, running kraftlint, scratch folders, sampling and assertions.
//!
//! Nothing here imports from the other folders. The only tests here are those of the harness itself.

pub(crate) mod case;
pub(crate) mod child;
mod complaints;
pub(crate) mod exceptions;
pub(crate) mod folders;
pub(crate) mod generated_docs;
pub(crate) mod invariant;
pub(crate) mod links;
pub(crate) mod needs;
mod outcome;
pub(crate) mod page;
pub(crate) mod progress;
pub(crate) mod run;
pub(crate) mod sample;
pub(crate) mod scratch;
pub(crate) mod subject;
pub(crate) mod view;

use libtest_mimic::Trial;

pub(crate) use complaints::{Complaints, Test};
pub(crate) use outcome::trial;

pub(super) fn trials() -> Vec<Trial> {
    let mut trials = Vec::new();
    trials.extend(sample::trials());
    trials.extend(outcome::trials());
    trials.extend(exceptions::trials());
    trials
}
