//! The same folder always gives the same output, whatever the order in which its files are found and however
//! they are accessed.

use std::thread;

use kraftlint::output::Format;
use kraftlint_checks::report::Report;
use kraftlint_reading::source::{Candidate, Files, Kind, MemoryFiles, ReadError, path};
use libtest_mimic::Trial;

use crate::harness::support::subject::Subject;
use crate::harness::support::{run, sample, trial};

/// Returns the same files in a different order.
pub(super) struct Shuffled<'f> {
    pub(super) files: &'f MemoryFiles,
    pub(super) seed: u64,
}

impl Files for Shuffled<'_> {
    fn read(&self, path: &str) -> Result<Vec<u8>, ReadError> {
        self.files.read(path)
    }

    fn is_executable(&self, name: &str) -> bool {
        self.files.is_executable(name)
    }

    fn kind(&self, path: &str) -> Kind {
        self.files.kind(path)
    }

    fn listed(&self, wanted: &dyn Fn(&str) -> bool) -> Vec<String> {
        self.files.listed(wanted)
    }

    fn discover(&self, root: &str) -> (Vec<Candidate>, Vec<(String, ReadError)>) {
        let (mut found, failed) = self.files.discover(root);
        // Zero reverses the order; other seeds shuffle it.
        found.reverse();
        if self.seed == 0 {
            return (found, failed);
        }

        let mut state = self.seed;
        for i in (1..found.len()).rev() {
            state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
            found.swap(i, usize::try_from(state >> 33).unwrap_or(0) % (i + 1));
        }
        (found, failed)
    }
}

pub(super) fn trials(subjects: &[Subject]) -> Vec<Trial> {
    let one = |subject: &Subject| {
        let subject = subject.clone();
        trial(format!("order::{}", subject.name), move |complaints| {
            complaints.equal(
                "findings below an absolute path",
                &places(subject.report()),
                &places(&moved(&subject)),
            );
            let first = run::render_all(subject.report());
            let mut same = |how: &str, again: Vec<(&str, String)>| {
                for (format, got) in &again {
                    let expected = first.iter().find(|(name, _)| name == format).map_or("", |(_, text)| text);
                    complaints.check(expected == got, || {
                        let differ = expected.lines().zip(got.lines()).find(|(a, b)| a != b);
                        format!("{format} differs {how}: {differ:?}")
                    });
                }
            };
            let elsewhere = thread::scope(|s| s.spawn(|| run::render_all(&subject.lint())).join());
            same("the second time, in another thread", elsewhere.expect("no panic"));

            let order = |files: &dyn Files| -> Vec<Vec<Candidate>> {
                subject.roots.iter().map(|root| files.discover(root).0).collect()
            };
            // Few files have fewer orders than there are seeds.
            let mut tried = vec![order(&*subject.files)];
            for seed in 0..4 {
                let shuffled = Shuffled { files: &subject.files, seed };
                let order = order(&shuffled);
                if !tried.contains(&order) {
                    // These two show nearly everything that is in a report.
                    let report = subject.lint_files(&shuffled);
                    let again = [("full", Format::Full), ("json", Format::Json)];
                    let again = again.map(|(name, format)| (name, run::render(&report, format))).to_vec();
                    same(&format!("in another order (seed {seed})"), again);
                    tried.push(order);
                }
            }
        })
    };
    sample::of(subjects.iter().map(one))
}

/// The report for the same files in a folder that the user gives as an absolute path. The names of the folders above it mean nothing.
fn moved(subject: &Subject) -> Report {
    let below = |name: &String| path::join("/srv/build/test/shop", name);
    let mut files = MemoryFiles::default();
    for (name, bytes) in subject.files.iter() {
        let moved = below(&name.to_owned());
        files.insert(&moved, bytes);
        if !subject.files.is_executable(name) {
            files.forbid_execution(&moved);
        }
    }
    let mut settings = subject.settings.clone();
    for named in [&mut settings.compose.files, &mut settings.compose.env_files] {
        *named = named.iter().map(below).collect();
    }
    kraftlint_engine::lint(&files, &subject.roots.iter().map(below).collect::<Vec<_>>(), &settings).0
}

/// What was found where, without the folders.
fn places(report: &Report) -> Vec<String> {
    let places = report.diagnostics.iter().map(|d| {
        let file = path::file_name(report.sources.name(d.primary.span.file));
        format!("{} {} {file} {}", d.code.id(), d.severity.name(), d.primary.span.start)
    });
    places.collect()
}
