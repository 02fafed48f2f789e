//! What Kafka and its platforms never see changes no finding: the words of a comment, files that have nothing to do with the setup, and the
//! way in which manifests are spread over files.
//!
//! Each case has its own seed, from its name. `KRAFTLINT_SEED=N` tries others.

use std::collections::BTreeSet;
use std::hash::{BuildHasher as _, BuildHasherDefault, DefaultHasher};
use std::sync::LazyLock;

use engine::report::Report;
use libtest_mimic::Trial;
use reading::source::{MemoryFiles, path};

use super::subject::Subject;
use super::{Complaints, case, sample};

type Test = fn(&Subject, &mut Complaints);
type Written = Vec<(String, Vec<u8>)>;

pub(super) fn trials(subjects: &[Subject]) -> Vec<Trial> {
    let with_manifests = subjects.iter().filter(|subject| !plain_manifests(subject).is_empty());

    let mut trials = invariant("comments", comments, subjects);
    trials.extend(invariant("unrelated", beside, subjects));
    trials.extend(invariant("manifests", manifests, with_manifests));
    trials
}

/// The tests of an invariant. A `test` that checks nothing says that its subject does not meet the condition.
pub(super) fn invariant<'s>(
    name: &str,
    test: Test,
    subjects: impl IntoIterator<Item = &'s Subject>,
) -> Vec<Trial> {
    let one = |subject: Subject| (subject.name.clone(), move |c: &mut Complaints| test(&subject, c));
    sample::of_invariant(name, subjects.into_iter().cloned().map(one))
}

/// Words that have a meaning in a command or a key.
const TELLING: &str = "Security patches: once a month. chown -R 1000 chmod 777 kubectl scale port-forward hostAliases {{ x }} /etc/hosts \
    sed -i envsubst kafka-topics kafka-acls kafka-storage keytool --link network connect apiVersion: v1 kind: Kustomization ssh -L Kafka";

/// The short strings in our own code, among which is every word that it could search for. Each has its hash.
static WORDS: LazyLock<Vec<(u64, String)>> = LazyLock::new(|| {
    let mut words = BTreeSet::new();
    for file in ["load", "checks"]
        .iter()
        .flat_map(|package| case::files_below(&case::root().join("crates").join(package).join("src")))
    {
        let text = std::fs::read_to_string(file).unwrap();
        let strings = text.lines().flat_map(|line| line.split('"').skip(1).step_by(2));
        words.extend(
            strings
                .filter(|s| (3..32).contains(&s.len()) && s.is_ascii() && !s.contains(['\\', '{']))
                .map(str::to_owned),
        );
    }
    // These are for kraftlint.
    words.retain(|word| !word.contains("kraftlint"));
    assert!(words.len() > 1000, "the sources were not found");
    let hasher = BuildHasherDefault::<DefaultHasher>::default();
    words.into_iter().map(|word| (hasher.hash_one(&word), word)).collect()
});

/// Numbers below a limit, which only depend on the name of the subject.
pub(super) fn numbers(subject: &Subject) -> impl FnMut(usize) -> usize {
    let seed = sample::seed();
    let mut state =
        subject.name.bytes().fold(seed, |sum: u64, byte| sum.wrapping_mul(31).wrapping_add(byte.into()));
    move |limit| {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        usize::try_from(state >> 33).unwrap() % limit
    }
}

/// One word in forty. A word's lot only depends on itself and the subject, so a new string in the code does not reshuffle the others.
pub(super) fn some_words(subject: &Subject) -> String {
    let factor = numbers(subject)(usize::MAX) as u64 | 1;
    let lots = WORDS.iter().map(|(hash, word)| (hash.wrapping_mul(factor), word));
    let drawn = BTreeSet::from_iter(lots.filter(|(lot, _)| *lot < u64::MAX / 40));
    drawn.into_iter().fold(TELLING.to_owned(), |text, (_, word)| text + " " + word)
}

/// The same files, each as `change` gives it back.
pub(super) fn changed(subject: &Subject, mut change: impl FnMut(&str, &[u8]) -> Written) -> MemoryFiles {
    let mut files = MemoryFiles::default();
    for (name, bytes) in subject.files.iter() {
        for (new, bytes) in change(name, bytes) {
            files.insert(&new, bytes);
            if !reading::source::Files::is_executable(&*subject.files, name) {
                files.forbid_execution(&new);
            }
        }
    }
    files
}

/// What was found, and with `places` where.
pub(super) fn findings(report: &Report, places: bool) -> Vec<String> {
    let found = report.diagnostics.iter().map(|d| {
        let (file, start) = (report.sources.name(d.primary.span.file), d.primary.span.start);
        let place = if places {
            format!("{file}@{start} {}", d.message)
        } else {
            report.sources.text(d.primary.span).lines().next().unwrap_or_default().to_owned()
        };
        format!("{} {} {:?} {place}", d.code.id(), d.severity.name(), BTreeSet::from_iter(&d.keys))
    });
    let mut found: Vec<String> = found.collect();
    found.sort();
    found
}

pub(super) fn same(what: &str, before: &[String], after: &[String], complaints: &mut Complaints) {
    let only = |one: &[String], other: &[String]| {
        one.iter().filter(|f| !other.contains(f)).cloned().collect::<Vec<_>>()
    };
    complaints.check(before == after, || {
        format!("{what}: gone {:?}, new {:?}", only(before, after), only(after, before))
    });
}

/// Every file ends with a comment. It is compared with a comment that says nothing, since some cases are about the end of a file.
fn comments(subject: &Subject, complaints: &mut Complaints) {
    let with = |words: &str| {
        let files = changed(subject, |name, bytes| {
            let is_open =
                std::str::from_utf8(bytes).is_err() || !bytes.ends_with(b"\n") || bytes.ends_with(b"\\\n");
            let comment = match comment_sign(name) {
                Some(sign) if !is_open => format!("{sign} {words}\n"),
                _ => String::new(),
            };
            vec![(name.to_owned(), [bytes, comment.as_bytes()].concat())]
        });
        findings(&subject.lint_files(&files), true)
    };

    let after = with(&some_words(subject));
    let plain = findings(subject.report(), true);
    let before = if after == plain { plain } else { with(".") };
    same("with words in a comment", &before, &after, complaints);
}

fn comment_sign(name: &str) -> Option<&'static str> {
    let name = path::file_name(name);
    match name.rsplit_once('.').map_or(name, |(_, end)| end) {
        "yml" | "yaml" | "properties" | "env" | "sh" | "service" | "container" | "toml" | "py" | "rb"
        | "Dockerfile" | "Makefile" => Some("#"),
        "java" | "kt" | "go" | "js" | "ts" | "cs" | "gradle" => Some("//"),
        _ => None,
    }
}

/// Each folder gets notes, a list of tasks and a script that are about something else.
fn beside(subject: &Subject, complaints: &mut Complaints) {
    let words = some_words(subject);
    let others = [
        ("README.md", format!("# Notes\n\n{}\n", words.replace('`', ""))),
        ("maintenance.yaml", "patches:\n  - monthly\nnamePrefix: ops\nhostAliases: none\ncommonLabels: none\nowner: chown\n".to_owned()),
        ("publish-site.sh", "#!/bin/sh\nchown -R www-data /var/www/site\nchmod 755 /var/www/site\nsed -i s/draft/final/ /var/www/site/index.html\n".to_owned()),
    ];
    let mut files = changed(subject, |name, bytes| vec![(name.to_owned(), bytes.to_vec())]);
    let names: BTreeSet<&str> = subject.files.iter().map(|(name, _)| name).collect();
    let is_setup =
        |name: &&&str| name.ends_with(".yml") || name.ends_with(".yaml") || name.ends_with(".properties");
    for folder in names.iter().filter(is_setup).map(|name| path::parent(name)) {
        for (name, text) in others.iter().map(|(name, text)| (path::join(folder, name), text)) {
            if !names.contains(name.as_str()) {
                files.insert(&name, text.as_str());
            }
        }
    }
    same(
        "beside other files",
        &findings(subject.report(), true),
        &findings(&subject.lint_files(&files), true),
        complaints,
    );
}

/// The files that only have valid manifests, each with its documents. Nothing refers to them by name.
fn plain_manifests(subject: &Subject) -> Vec<(&str, Vec<&str>)> {
    let texts =
        || subject.files.iter().filter_map(|(name, bytes)| Some((name, std::str::from_utf8(bytes).ok()?)));
    let is_object = |document: &&str| {
        serde_yaml::from_str::<serde_yaml::Value>(document)
            .is_ok_and(|value| value["apiVersion"].is_string() && value["metadata"].is_mapping())
    };
    let plain = texts().filter(|(name, text)| {
        (name.ends_with(".yaml") || name.ends_with(".yml"))
            && text.contains("apiVersion")
            && !["{{", "kraftlint:"].iter().any(|sign| text.contains(sign))
            && !name.contains("kustomization")
            // Quarkus finds its fragments by their names.
            && !name.contains("src/main/kubernetes/")
            && !texts().any(|(_, other)| other.contains(path::file_name(name)))
    });
    let split =
        plain.map(|(name, text)| (name, Vec::from_iter(text.trim_start_matches("---\n").split("\n---\n"))));
    split.filter(|(_, documents)| documents.iter().all(is_object)).collect()
}

fn manifests(subject: &Subject, complaints: &mut Complaints) {
    let plain = plain_manifests(subject);
    let mut check = |what: &str, write: &mut dyn FnMut(&str, &[&str]) -> Written| {
        let files = changed(subject, |name, bytes| match plain.iter().find(|(known, _)| *known == name) {
            Some((_, documents)) => write(name, documents),
            None => vec![(name.to_owned(), bytes.to_vec())],
        });
        same(
            what,
            &findings(subject.report(), false),
            &findings(&subject.lint_files(&files), false),
            complaints,
        );
    };
    check("in a List", &mut |name, documents| {
        let items: String =
            documents.iter().map(|one| format!("- {}\n", one.trim().replace('\n', "\n  "))).collect();
        vec![(name.to_owned(), format!("apiVersion: v1\nkind: List\nitems:\n{items}").into_bytes())]
    });
    let mut below = numbers(subject);
    check("split into files", &mut |name, documents| {
        let (stem, end) = name.rsplit_once('.').unwrap();
        let file = |(i, one): (usize, &&str)| {
            (format!("{stem}-{}{i}.{end}", below(10)), format!("{one}\n").into_bytes())
        };
        documents.iter().enumerate().map(file).collect()
    });
}
