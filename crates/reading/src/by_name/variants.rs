//! Tells files that are alternatives for one node, such as `server-ssl.properties`, from numbered files for different machines.

use super::copies::BACKUP_WORDS;
use super::stages::is_stage;
use super::{is_any_of, without_number, words};
use crate::source::path;

/// Words for one of several ways to set up the same node, grouped by encryption, authentication, quorum, platform and age.
const VARIANT_WORDS: [&[&str]; 5] = [
    &["ssl", "tls", "mtls", "plaintext", "secure"],
    &["sasl", "scram", "plain", "kerberos", "oauth", "acl", "auth"],
    &["single", "standalone", "zk", "zookeeper", "migration"],
    &["docker", "windows", "linux", "mac", "debug"],
    &["base", "default", "template", "new", "after"],
];

/// Words for things other than machines that people number, as in `step2` or `lesson-3`.
pub(super) const SERIES_WORDS: [&str; 18] = [
    "v", "version", "step", "phase", "lesson", "lab", "chapter", "ch", "day", "week", "part", "module",
    "exercise", "task", "demo", "scenario", "case", "cluster",
];

/// Returns the words in a path that name a stage, a variant, a backup or a lesson. Files that differ in them are alternatives.
pub fn variant_words(file: &str) -> Vec<String> {
    // The `docker` in `docker-compose.yml` does not name a variant.
    let file = file.to_ascii_lowercase().replace("docker-compose", "compose");
    let mut words = words(&file).peekable();

    let mut variants = Vec::new();
    while let Some(word) = words.next() {
        let stem = without_number(word);
        if is_stage(stem)
            || VARIANT_WORDS.iter().any(|group| group.contains(&stem))
            || BACKUP_WORDS.contains(&stem)
        {
            variants.push(stem.to_owned());
        } else if SERIES_WORDS.contains(&stem) {
            // The number or letter is part of the variant, also if it is a separate word, as in `lesson-2` and `part-a`.
            let lacks_number = stem == word;
            let label =
                words.next_if(|next| lacks_number && (next.len() == 1 || without_number(next).is_empty()));
            variants.push([word, label.unwrap_or_default()].concat());
        }
    }
    variants
}

/// Returns `true` if two file names suggest the same node for different networks or releases.
///
/// Examples are `server` and `server-external`, or `kafka-3.9` and `kafka-4.0`. Such files advertise different hosts, although
/// only one of them runs.
pub fn are_alternatives(first: &str, second: &str) -> bool {
    if network_word(first) != network_word(second) {
        return true;
    }
    match (release_in_name(first), release_in_name(second)) {
        (Some(first_release), Some(second_release)) => first_release != second_release,
        _ => false,
    }
}

/// Returns the first word in `name` that refers to a network, such as `external`.
fn network_word(name: &str) -> Option<&str> {
    const NETWORKS: [&str; 11] =
        ["internal", "external", "public", "private", "lan", "wan", "nat", "vpn", "remote", "ip", "dns"];
    words(name).find(|word| is_any_of(word, &NETWORKS))
}

/// Returns the Kafka release in a name, such as the `3.9` in `kafka-3.9.properties`.
fn release_in_name(name: &str) -> Option<&str> {
    let mut dotted_numbers =
        name.split(|c: char| !c.is_ascii_digit() && c != '.').map(|part| part.trim_matches('.'));
    // A release has a one-digit major version and at most three numbers, unlike an IP address.
    dotted_numbers.find(|part| part.find('.') == Some(1) && part.matches('.').count() <= 2)
}

/// Returns `true` if two paths differ only in digits and punctuation, like `hadoop102` and `hadoop103`, or `server` and `server (1)`.
///
/// Numbered variants, such as `lesson-1` and `lesson-2`, are excluded.
pub fn differ_in_number(first: &str, second: &str) -> bool {
    let is_letter_or_slash = |c: &char| c.is_alphabetic() || *c == '/';
    first != second
        && first.chars().filter(is_letter_or_slash).eq(second.chars().filter(is_letter_or_slash))
        && variant_words(first) == variant_words(second)
}

/// Returns the first number in the name of a file.
pub fn number_in_file_name(file: &str) -> Option<u32> {
    path::file_name(file).split(|c: char| !c.is_ascii_digit()).find_map(|digits| digits.parse().ok())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tells_machines_from_lessons() {
        assert!(differ_in_number("hadoop102/server.properties", "hadoop103/server.properties"));
        assert!(differ_in_number("prod-1.properties", "prod-2.properties"));
        assert!(!differ_in_number("lesson-1/server.properties", "lesson-2/server.properties"));
        assert!(!differ_in_number("server-v1.properties", "server-v2.properties"));
        assert!(!differ_in_number("dev1.properties", "prod1.properties"));
    }
}
