//! What Kafka and its platforms never see changes no finding: the words of a comment, files that have nothing to do with the setup, and the
//! way in which manifests are spread over files.
//!
//! Each case has its own seed, from its name. `KRAFTLINT_SEED=N` tries others.

use std::collections::BTreeSet;
use std::hash::{BuildHasher as _, BuildHasherDefault, DefaultHasher};
use std::sync::LazyLock;

use kraftlint_reading::source::path;
use libtest_mimic::Trial;

use crate::harness::support::invariant::{Written, changed, findings, invariant, numbers, same};
use crate::harness::support::subject::Subject;
use crate::harness::support::{Complaints, case};

pub(super) fn trials(subjects: &[Subject]) -> Vec<Trial> {
    let with_manifests = subjects.iter().filter(|subject| !plain_manifests(subject).is_empty());

    let mut trials = invariant("comments", comments, subjects);
    trials.extend(invariant("unrelated", beside, subjects));
    trials.extend(invariant("manifests", manifests, with_manifests));
    trials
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
        // The inputs of unit tests are not searched for, and some do have an effect: a guide with `docker compose up` shows a start.
        let code = text.split("\n#[cfg(test)]\nmod tests {").next().unwrap();
        let strings = code.lines().flat_map(|line| line.split('"').skip(1).step_by(2));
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

/// One word in forty. A word's lot only depends on itself and the subject, so a new string in the code does not reshuffle the others.
pub(super) fn some_words(subject: &Subject) -> String {
    let factor = numbers(subject)(usize::MAX) as u64 | 1;
    let lots = WORDS.iter().map(|(hash, word)| (hash.wrapping_mul(factor), word));
    let drawn = BTreeSet::from_iter(lots.filter(|(lot, _)| *lot < u64::MAX / 40));
    drawn.into_iter().fold(TELLING.to_owned(), |text, (_, word)| text + " " + word)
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
