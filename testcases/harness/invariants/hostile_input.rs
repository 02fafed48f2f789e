//! Corrupted input: whatever happens to a file, it is read without a panic.

use std::collections::BTreeSet;
use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::panic::{self, AssertUnwindSafe};
use std::sync::{Mutex, PoisonError};

use kraftlint::output::Format;
use kraftlint_checks::settings::Settings;
use kraftlint_reading::source::MemoryFiles;
use libtest_mimic::Trial;

use super::corruption::{self, CASES, PARTS, SEEDS};
use super::output_schemas;
use crate::harness::support::subject::Subject;
use crate::harness::support::view::{self, View};
use crate::harness::support::{Complaints, run, sample, trial};

pub(super) fn trials(subjects: &[Subject]) -> Vec<Trial> {
    let mut trials = Vec::new();
    for (name, files) in SEEDS {
        for part in 0..PARTS {
            let name = format!("hostile::{name} {part}");
            trials.push(trial(name, move |complaints| {
                let memory = corruption::in_memory(files);
                complaints.check(unharmed(&memory), || "the seed itself has no node".to_owned());
                let outcome = corruption::try_mutations(&memory, part, sample::size(CASES), survives);
                complaints.check(outcome.is_ok(), || outcome.unwrap_err());
            }));
        }
    }
    let whole = subjects.iter().filter(|s| !s.name.starts_with("broken/")).cloned();
    let one = |subject: Subject| trial(format!("hostile::cut {}", subject.name), move |c| cut(&subject, c));
    trials.extend(sample::of(whole.map(one)));
    trials
}

fn unharmed(files: &MemoryFiles) -> bool {
    kraftlint_engine::lint(files, &[".".to_owned()], &Settings::new()).0.node_count() > 0
}

fn cut(subject: &Subject, complaints: &mut Complaints) {
    let outcome = corruption::try_cuts(&subject.name, &subject.files, survives);
    complaints.check(outcome.is_ok(), || outcome.unwrap_err());
}

/// There is no panic, all spans are valid, and every format remains valid for its readers.
fn survives(files: &MemoryFiles) -> Result<(), String> {
    let dump =
        || files.iter().map(|(n, b)| format!("\n{n}: {:?}", String::from_utf8_lossy(b))).collect::<String>();
    let told = panic::catch_unwind(AssertUnwindSafe(|| {
        let (report, _) = kraftlint_engine::lint(files, &[".".to_owned()], &Settings::new());
        // Snippets are the most difficult part to render.
        _ = run::render(&report, Format::Full);
        (run::render(&report, Format::Json), report)
    }));
    let Ok((text, report)) = told else { return Err(format!("panic on{}", dump())) };
    let Some(json) = View::parse(&text) else { return Err(format!("no JSON on{}", dump())) };
    let mut complaints = Complaints::default();
    view::spans(&report, &json, &mut complaints);
    if let Some(number) = new(&text) {
        // Each report is read by some, and every reader gets thousands of reports.
        output_schemas::READERS[number % output_schemas::READERS.len()](&report, &json, &mut complaints);
    }
    if complaints.0.is_empty() { Ok(()) } else { Err(format!("{}\non{}", complaints.0.join("\n"), dump())) }
}

/// A number for a report, unless another run had the same one: JSON has everything that the other formats for programs show, so they
/// would be the same too.
fn new(json: &str) -> Option<usize> {
    static KNOWN: Mutex<BTreeSet<u64>> = Mutex::new(BTreeSet::new());
    let mut hasher = DefaultHasher::new();
    json.hash(&mut hasher);
    let number = hasher.finish();
    let is_new = KNOWN.lock().unwrap_or_else(PoisonError::into_inner).insert(number);
    is_new.then(|| usize::try_from(number >> 33).unwrap_or(0))
}
