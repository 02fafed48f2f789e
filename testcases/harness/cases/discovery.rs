//! The harness finds the cases and the rule pages.

use libtest_mimic::Trial;

use crate::harness::support::{Complaints, case, page, trial};

pub(super) fn trials() -> Vec<Trial> {
    vec![trial("discovery", discovery)]
}

/// A harness that finds nothing to run would always pass.
fn discovery(complaints: &mut Complaints) {
    let cases = case::all();
    complaints.check(!cases.is_empty(), || "no case.toml was found below testcases/".to_owned());
    let rules = kraftlint_checks::diagnostic::code::META.len();
    complaints.equal("pages below rules/", &rules, &page::all().len());
    for snapshot in case::files_named(&case::root().join("testcases"), "expected.snap") {
        let toml = snapshot.with_file_name("case.toml");
        complaints.check(toml.is_file(), || format!("{}: no case.toml beside it", snapshot.display()));
    }
}
