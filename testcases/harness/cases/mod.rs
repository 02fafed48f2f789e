//! Tests of the examples that are written down: the case folders in `testcases/`, the rule pages, the guides and the corpus.
//!
//! Each example states its expected result. To add one, add files or a block to a page; it needs no Rust code.

mod corpus;
mod discovery;
mod docs;
mod expected_findings;
mod fingerprints;
mod output_formats;
mod quoted_log_lines;
mod rule_pages;

use libtest_mimic::Trial;

use crate::harness::support::case::Case;
use crate::harness::support::page::Page;
use crate::harness::support::subject::Subject;

pub(super) fn trials(cases: &[Case], pages: &[Page], subjects: &[Subject]) -> Vec<Trial> {
    let mut trials = Vec::new();
    trials.extend(discovery::trials());
    trials.extend(expected_findings::trials(cases, subjects));
    trials.extend(rule_pages::trials(pages, cases));
    trials.extend(quoted_log_lines::trials(pages));
    trials.extend(output_formats::trials());
    trials.extend(fingerprints::trials(cases, subjects));
    trials.extend(docs::trials());
    trials.extend(corpus::trials());
    trials
}
