//! How a test ends: it passes, fails with its complaints, or is skipped for a reason.

use std::panic::{self, AssertUnwindSafe};

use libtest_mimic::{Completion, Failed, Trial};

use super::needs::{self, Missing};
use super::{Complaints, progress, scratch};

#[derive(Debug, PartialEq)]
enum Outcome {
    Passed,
    Failed(String),
    /// The reason is worded for several tests.
    Skipped(String),
}

/// A test that fails with all of its complaints, not only the first.
pub(crate) fn trial(name: impl Into<String>, test: impl FnOnce(&mut Complaints) + Send + 'static) -> Trial {
    Trial::ignorable_test(name, move || completion(run_test(test, false)))
}

/// A test that only counts if it checks something, which shows that its case meets the condition of an invariant.
pub(crate) fn conditional_trial(name: String, test: impl FnOnce(&mut Complaints) + Send + 'static) -> Trial {
    Trial::ignorable_test(name, move || completion(run_test(test, true)))
}

fn run_test(test: impl FnOnce(&mut Complaints), is_conditional: bool) -> Outcome {
    let mut complaints = Complaints::default();
    let missing = match panic::catch_unwind(AssertUnwindSafe(|| test(&mut complaints))) {
        Ok(()) => None,
        Err(cause) => Some(cause.downcast::<Missing>().unwrap_or_else(|other| {
            scratch::end_test(true);
            panic::resume_unwind(other)
        })),
    };

    if !complaints.0.is_empty() {
        return Outcome::Failed(complaints.0.join("\n"));
    }
    if let Some(missing) = missing {
        return Outcome::Skipped(format!("they need {}", missing.0));
    }
    if is_conditional && !complaints.has_checked() {
        return Outcome::Skipped("their cases do not meet the invariant's condition".to_owned());
    }
    Outcome::Passed
}

fn completion(outcome: Outcome) -> Result<Completion, Failed> {
    progress::count_a_test();
    scratch::end_test(matches!(outcome, Outcome::Failed(_)));
    match outcome {
        Outcome::Passed => Ok(Completion::Completed),
        Outcome::Failed(complaints) => Err(complaints.into()),
        Outcome::Skipped(reason) => {
            progress::count_a_skip(&reason);
            Ok(Completion::ignored_with(reason))
        }
    }
}

pub(crate) fn trials() -> Vec<Trial> {
    vec![
        trial("outcome::a skip has its reason, and hides no complaint", skips),
        trial("outcome::a case counts if something is checked", conditions),
    ]
}

fn skips(c: &mut Complaints) {
    fn lack_root(_: &mut Complaints) {
        needs::require("root", false);
    }
    fn complain_first(c: &mut Complaints) {
        c.add("wrong");
        lack_root(c);
    }
    c.equal("skipped", &Outcome::Skipped("they need root".to_owned()), &run_test(lack_root, false));
    c.equal("with a complaint", &Outcome::Failed("wrong".to_owned()), &run_test(complain_first, false));
}

fn conditions(c: &mut Complaints) {
    c.equal("with a check", &Outcome::Passed, &run_test(|c| c.equal("one", &1, &1), true));
    c.check(matches!(run_test(|_| (), true), Outcome::Skipped(_)), || "it counts without a check".to_owned());
}
