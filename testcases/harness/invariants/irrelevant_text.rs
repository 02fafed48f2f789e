//! Text without an effect changes no finding: comments and messages in scripts, and YAML for other purposes.
//!
//! The text has words that kraftlint looks for, and those of the case itself.
//! `KRAFTLINT_SEED=N` tries others.

use std::collections::BTreeSet;

use kraftlint_checks::report::Report;
use kraftlint_reading::source::path;
use libtest_mimic::Trial;

use super::unrelated_content::some_words;
use crate::harness::support::Complaints;
use crate::harness::support::invariant::{changed, invariant, same};
use crate::harness::support::subject::Subject;

pub(super) fn trials(subjects: &[Subject]) -> Vec<Trial> {
    let has_script =
        |subject: &&Subject| texts(subject).any(|(name, text)| with_noise(name, text, "") != text);

    let mut trials = invariant("noise::scripts", in_scripts, subjects.iter().filter(has_script));
    trials.extend(invariant("noise::yaml", in_other_yaml, subjects));
    trials
}

/// What is right before a script that begins in the middle of a line.
const OPENINGS: [&str; 7] =
    ["sh -c \"", "sh -c '", "sh\", \"-c\", \"", "sh, -c, \"", "SHELL\", \"", "SHELL, \"", "\nRUN "];

/// The keys and options that a block with a script follows in YAML.
const BEFORE_BLOCK: [&str; 7] = ["-c", "-ec", "-cargs", "-ccommand", ".sh", "run", "SHELL"];

fn in_scripts(subject: &Subject, complaints: &mut Complaints) {
    let words = words(subject).join(" ");
    let files = changed(subject, |name, bytes| match std::str::from_utf8(bytes) {
        Ok(text) => vec![(name.to_owned(), with_noise(name, text, &words).into_bytes())],
        Err(_) => vec![(name.to_owned(), bytes.to_vec())],
    });

    let (before, after) = (findings(subject.report()), findings(&subject.lint_files(&files)));
    same("with comments and messages", &before, &after, complaints);
}

/// A schema and a glossary have the words as keys and as values.
fn in_other_yaml(subject: &Subject, complaints: &mut Complaints) {
    let words = words(subject);
    let mut schema = "openapi: 3.0.3\nproperties:\n".to_owned();
    let mut glossary = format!("text: {}\nterms:\n", words.join(" "));
    for word in BTreeSet::from_iter(&words) {
        schema += &format!("  '{word}': {{example: '{word}'}}\n");
        glossary += &format!("  '{word}': see above\n");
    }

    let mut files = changed(subject, |name, bytes| vec![(name.to_owned(), bytes.to_vec())]);
    files.insert("handbook/api.yaml", schema);
    files.insert("handbook/glossary.yaml", glossary);

    // KL903 may name them as files with settings that were not read.
    let mut after = findings(&subject.lint_files(&files));
    after.retain(|finding| !finding.starts_with("KL903 handbook/"));
    same("beside other YAML", &findings(subject.report()), &after, complaints);
}

fn texts(subject: &Subject) -> impl Iterator<Item = (&str, &str)> {
    subject.files.iter().filter_map(|(name, bytes)| Some((name, std::str::from_utf8(bytes).ok()?)))
}

/// Words that need no quotes in a script or in YAML. Each variable of the case looks like an assignment.
fn words(subject: &Subject) -> Vec<String> {
    let is_gap = |c: char| !c.is_ascii_alphanumeric() && !"_-+=./".contains(c);
    let own: BTreeSet<&str> = texts(subject).flat_map(|(_, text)| text.split(is_gap)).take(5000).collect();
    let searched = some_words(subject);

    let mut words = Vec::new();
    for word in searched.split(is_gap).chain(own).filter(|word| (2..80).contains(&word.len())) {
        let is_variable = word.bytes().all(|byte| byte.is_ascii_uppercase() || byte == b'_');
        words.push(if is_variable { format!("{word}=1") } else { word.to_owned() });
    }
    words.retain(|word| !word.contains("kraftlint"));
    words
}

/// The file with `words` at the start of each of its scripts.
fn with_noise(name: &str, text: &str, words: &str) -> String {
    let noise = [format!("# {words}"), format!("echo {words}"), format!("printf '%s' \"{words}\"")];
    let is_yaml = name.ends_with(".yml") || name.ends_with(".yaml");

    if text.contains(['\r', '\u{feff}']) {
        text.to_owned()
    } else if name.ends_with(".sh") {
        let start = if text.starts_with("#!") { text.find('\n').map_or(0, |end| end + 1) } else { 0 };
        format!("{}{}\n{}", &text[..start], noise.join("\n"), &text[start..])
    } else if is_yaml || path::file_name(name) == "Dockerfile" {
        in_blocks(&in_lines(text, words), &noise)
    } else {
        text.to_owned()
    }
}

fn in_lines(text: &str, words: &str) -> String {
    let mut text = text.to_owned();
    for opening in OPENINGS {
        let starts = Vec::from_iter(text.rmatch_indices(opening).map(|(at, _)| at + opening.len()));
        for start in starts {
            // `RUN` also takes options, a list or a here-document.
            if !text[start..].starts_with(['-', '[', '<']) {
                text.insert_str(start, &format!("echo {words} && "));
            }
        }
    }
    text
}

fn in_blocks(text: &str, noise: &[String]) -> String {
    let mut out = String::new();
    let mut before = String::new();
    let mut is_first = false;
    for line in text.split_inclusive('\n') {
        let code = line.trim_start_matches(' ');
        if is_first && !code.starts_with(['"', '\'', '\n']) {
            let indent = &line[..line.len() - code.len()];
            out.extend(noise.iter().flat_map(|noise| [indent, noise, "\n"]));
        }
        out += line;

        before.extend(code.chars().filter(|c| c.is_alphanumeric() || "-.".contains(*c)));
        is_first = code.trim_end_matches(['\n', '-']).ends_with(" |")
            && BEFORE_BLOCK.iter().any(|sign| before.trim_end_matches('-').ends_with(sign));
    }
    out
}

/// What was found, without its place in the file. Keys are left out, since one may be masked for
/// being in a text that looks like a secret.
fn findings(report: &Report) -> Vec<String> {
    let mut found = Vec::from_iter(report.diagnostics.iter().map(|finding| {
        let file = report.sources.name(finding.primary.span.file);
        format!("{} {file} {}", finding.code.id(), finding.severity.name())
    }));
    found.sort();
    found
}
