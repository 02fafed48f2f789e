//! The cases for which an invariant does not hold. Each must still break it, so that the lists only have what is needed.

use libtest_mimic::Trial;

use super::invariant::invariant;
use super::subject::Subject;
use super::{Complaints, sample, trial};

/// The name of a case, and why the invariant does not hold for it.
pub(crate) type Exception = (&'static str, &'static str);

type Test = fn(&Subject, &mut Complaints);

/// A case may only break an invariant with some of the random choices.
const DRAWS: usize = 50;

pub(crate) fn trials() -> Vec<Trial> {
    vec![trial("exceptions::one that is not needed fails", needless_ones_fail)]
}

/// The tests of an invariant with `exceptions`. A run of all tests also has one for each of those.
pub(crate) fn invariant_except<'s>(
    name: &str,
    test: Test,
    subjects: impl IntoIterator<Item = &'s Subject>,
    exceptions: &[Exception],
) -> Vec<Trial> {
    let is_listed = |subject: &&Subject| exceptions.iter().any(|(case, _)| *case == subject.name);
    let (listed, others): (Vec<_>, Vec<_>) = subjects.into_iter().partition(is_listed);

    let mut trials = invariant(name, test, others);
    if sample::is_on() {
        return trials;
    }
    for (case, _) in exceptions {
        let subject = listed.iter().copied().find(|subject| subject.name == *case).cloned();
        trials
            .push(trial(format!("{name}::exception {case}"), move |c| is_needed(test, subject.as_ref(), c)));
    }
    trials
}

fn is_needed(test: Test, subject: Option<&Subject>, complaints: &mut Complaints) {
    let Some(subject) = subject else {
        return complaints.add("the invariant has no such case: remove it from the exceptions");
    };
    complaints.check((0..DRAWS).any(|draw| breaks(test, subject, draw)), || {
        "the invariant holds: remove this case from the exceptions".to_owned()
    });
}

fn breaks(test: Test, subject: &Subject, draw: usize) -> bool {
    // The random choices of a test follow from the name of its subject.
    let mut subject = subject.clone();
    subject.name += &" ".repeat(draw);

    let mut complaints = Complaints::default();
    test(&subject, &mut complaints);
    !complaints.0.is_empty()
}

fn needless_ones_fail(c: &mut Complaints) {
    let subject = Subject::new("case".to_owned(), Default::default(), &[]);
    let passes = |test: Test, subject: Option<&Subject>| {
        let mut own = Complaints::default();
        is_needed(test, subject, &mut own);
        own.0.is_empty()
    };
    c.equal("it breaks the invariant", &true, &passes(|_, c| c.add("no"), Some(&subject)));
    c.equal("the invariant holds", &false, &passes(|_, c| c.equal("one", &1, &1), Some(&subject)));
    c.equal("it does not meet the condition", &false, &passes(|_, _| (), Some(&subject)));
    c.equal("the case is gone", &false, &passes(|_, c| c.add("no"), None));
}
