//! A case with an error never passes in silence because its files are saved in another encoding: it still has an error, or a
//! finding names the encoding.
//!
//! Each encoding is tried on all files at once, and on some files alone. `KRAFTLINT_SEED=N` chooses others.

use kraftlint_checks::diagnostic::Severity;
use kraftlint_checks::report::Report;
use kraftlint_checks::settings::{Selection, Settings};
use kraftlint_reading::by_name;
use kraftlint_reading::source::without_byte_order_mark;
use kraftlint_reading::words::contains_any;
use libtest_mimic::Trial;

use crate::harness::support::Complaints;
use crate::harness::support::invariant::{changed, invariant, numbers};
use crate::harness::support::subject::Subject;

/// How many files of a case are also tried alone.
const MOST_ALONE: usize = 4;

/// The bytes of a file with this name and text.
type Save = fn(&str, &str) -> Vec<u8>;

const ENCODINGS: [(&str, Save); 4] = [
    ("Latin-1", latin1),
    ("UTF-8 with a mark", |_, text| with_mark(text).into_bytes()),
    ("UTF-16 with a mark", |_, text| utf16(&with_mark(text))),
    ("UTF-16 without a mark", |_, text| utf16(without_byte_order_mark(text))),
];

pub(super) fn trials(subjects: &[Subject]) -> Vec<Trial> {
    let of_rules = subjects.iter().filter(|subject| subject.name.contains("KL"));
    invariant("encodings", fails_or_names_cause, of_rules)
}

fn fails_or_names_cause(subject: &Subject, complaints: &mut Complaints) {
    if !has_error(subject.report()) {
        return;
    }

    for only in selections(subject) {
        for (encoding, save) in ENCODINGS {
            let files = changed(subject, |name, bytes| {
                let text = str::from_utf8(bytes).ok().filter(|_| only.is_none_or(|only| only == name));
                vec![(name.to_owned(), text.map_or_else(|| bytes.to_vec(), |text| save(name, text)))]
            });
            // A case may select its own rule only, which hides the findings about encodings.
            let with_all_rules = || {
                let settings = Settings { selection: Selection::default(), ..subject.settings.clone() };
                kraftlint_engine::lint(&files, &subject.roots, &settings).0
            };
            complaints
                .check(has_error(&subject.lint_files(&files)) || names_encoding(&with_all_rules()), || {
                    format!("passes with {} in {encoding}", only.unwrap_or("all files"))
                });
        }
    }
}

/// The files to try alone, and `None` for all at once.
fn selections(subject: &Subject) -> Vec<Option<&str>> {
    let mut names = Vec::from_iter(subject.files.iter().map(|(name, _)| Some(name)));
    let mut number_below = numbers(subject);
    while names.len() > MOST_ALONE {
        names.remove(number_below(names.len()));
    }
    if names.len() > 1 {
        names.push(None);
    }
    names
}

fn has_error(report: &Report) -> bool {
    report.diagnostics.iter().any(|finding| finding.severity == Severity::Error)
}

/// Hints do not count, because a plain run does not show them.
fn names_encoding(report: &Report) -> bool {
    let mut shown = report.diagnostics.iter().filter(|finding| finding.severity != Severity::Info);
    shown.any(|finding| contains_any(&finding.message, &["UTF-8", "UTF-16", "byte order mark"]))
}

/// Adds a comment with `ü`. A file stays as it is if the comment or the encoding would change what it means.
fn latin1(name: &str, text: &str) -> Vec<u8> {
    if !text.is_ascii() || !text.ends_with('\n') || text.ends_with("\\\n") || name.ends_with(".json") {
        return text.into();
    }

    let comment: &[u8] = match by_name::extension(name) {
        "xml" => b"<!-- f\xfcr -->\n",
        "java" | "kt" | "scala" | "go" | "js" | "ts" | "cs" | "rs" | "gradle" => b"// f\xfcr\n",
        _ if name.contains("jaas") => b"// f\xfcr\n",
        _ => b"# f\xfcr\n",
    };
    [text.as_bytes(), comment].concat()
}

fn with_mark(text: &str) -> String {
    format!("\u{feff}{}", without_byte_order_mark(text))
}

fn utf16(text: &str) -> Vec<u8> {
    text.encode_utf16().flat_map(u16::to_le_bytes).collect()
}
