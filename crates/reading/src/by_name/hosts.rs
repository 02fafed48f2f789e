//! Infers from a path which hosts a file or a script is for.
//!
//! People often keep one folder per host (`host1/`, `kafka-02/`, `192.168.10.11/`) and create each new one by
//! copying the first.

use super::copies::is_retired;
use super::purposes::{is_for_examples, is_for_tests};
use super::stages::is_local_stage;
use super::variants::SERIES_WORDS;
use super::{is_any_of, without_number, words};
use crate::source::path;

/// Words for a machine, or for the node on it.
const MACHINE_WORDS: [&str; 7] = ["host", "node", "server", "broker", "controller", "vm", "machine"];

/// Returns `true` if two paths look like the same file on two hosts, as `host1/server.properties` and `host2/server.properties` do.
///
/// The paths must differ in exactly one component, and both of its names must look like hosts.
pub fn is_same_file_on_two_hosts(first: &str, second: &str) -> bool {
    let mut first_names = first.split('/');
    let mut second_names = second.split('/');
    let mut difference = None;
    loop {
        match (first_names.next(), second_names.next()) {
            (None, None) => break,
            (Some(left), Some(right)) if left == right => {}
            (Some(left), Some(right)) if difference.is_none() => difference = Some((left, right)),
            _ => return false,
        }
    }
    difference.is_some_and(|(left, right)| is_host_name(left) && is_host_name(right))
}

/// Returns a pattern for each of the innermost folders of `path`, in which that folder is replaced by `*`.
///
/// `prod/host1/kafka.env` gives `*/host1/kafka.env` and `prod/*/kafka.env`. Paths that share a pattern differ in at most one folder.
pub fn wildcard_patterns(path: &str) -> impl Iterator<Item = String> {
    const MAX_FOLDERS: usize = 4;
    let folder_ends: Vec<usize> = path.match_indices('/').map(|(offset, _)| offset).collect();
    let outer_folders = folder_ends.len().saturating_sub(MAX_FOLDERS);
    folder_ends.into_iter().skip(outer_folders).filter_map(move |end| {
        let start = path.get(..end)?.rfind('/').map_or(0, |slash| slash + 1);
        Some([path.get(..start)?, "*", path.get(end..)?].concat())
    })
}

/// Returns `true` if a folder or file is named like a host: an IP address, or a word for a machine with a number or letter.
pub fn is_host_name(name: &str) -> bool {
    // This is a fast path: the function is called for each folder above each node, and most are simple words.
    if name.bytes().all(|byte| byte.is_ascii_lowercase()) {
        return false;
    }
    if name.parse::<std::net::IpAddr>().is_ok() {
        return true;
    }
    // `hostA` is a host, but `kafkaA` is a common name for one of two clusters.
    if name.strip_suffix(|c: char| c.is_ascii_uppercase()).is_some_and(|word| MACHINE_WORDS.contains(&word)) {
        return true;
    }

    let lowercase = name.to_ascii_lowercase();
    let Some(stem) = strip_number_or_letter(&lowercase) else { return false };
    let stem = path::file_name(stem.trim_end_matches(['-', '_', '.']));
    let last_word = stem.rsplit(['-', '_', '.']).next().unwrap_or("");
    MACHINE_WORDS.contains(&last_word) || matches!(last_word, "kafka" | "ip")
}

/// Removes the number from `node1` or `kafka-01`, or the separate letter from `host_b`. Returns `None` if `name` ends in neither.
fn strip_number_or_letter(name: &str) -> Option<&str> {
    let stem = without_number(name);
    if stem.len() < name.len() {
        return Some(stem);
    }
    let (stem, suffix) = name.rsplit_once(['-', '_', '.'])?;
    if suffix.len() == 1 { Some(stem) } else { None }
}

/// Removes the word for a node from the end of `letters`, so that `eastkafka` becomes `east`. Returns `None` if there is no such word.
///
/// `has_number` says whether a number follows the letters. Only then is an initial a word for a node, as in `b1` for "broker 1".
pub fn strip_node_word(letters: &str, has_number: bool) -> Option<&str> {
    if has_number && matches!(letters, "b" | "c" | "k" | "n") {
        return Some("");
    }
    MACHINE_WORDS.iter().chain(&["kafka", "kraft"]).find_map(|word| letters.strip_suffix(word))
}

/// Returns `true` for the name of a folder with a file for each host, such as `hosts` or `brokers`.
pub fn is_hosts_folder(name: &str) -> bool {
    name.strip_suffix('s').is_some_and(|singular| MACHINE_WORDS.contains(&singular))
}

/// Returns `true` for a folder name such as `env`, which says that the folder has variables, but not for which cluster.
pub fn is_variables_folder(name: &str) -> bool {
    matches!(name, "env" | "envs" | "environments" | "config" | "conf" | "vars")
}

/// Returns `true` if an env file with this name, such as `common` for `common.env`, has the values that all hosts share.
pub fn is_for_all_hosts(name: &str) -> bool {
    matches!(name, "" | "common" | "cluster" | "shared" | "global" | "default" | "defaults" | "base" | "all")
}

/// Removes all digits from `name`, which leaves what the names of a numbered series have in common.
pub fn without_digits(name: &str) -> String {
    name.replace(|c: char| c.is_ascii_digit(), "")
}

/// Returns the last number in `path` that may be the number of a host.
///
/// Hosts can have any name, such as `hadoop102`, so this only rules out numbers with another known meaning, such as those in
/// `02-format`, `step2`, `site-3`, `ec2` and `kafka-3.9`.
pub fn host_number(path: &str) -> Option<u32> {
    let mut host_number = None;
    for component in path.split('/') {
        let number_in_parents = host_number;
        // The previous word, unless it had a number of its own. It says what the `01` in `kafka-01` counts.
        let mut unnumbered_word = None;
        for word in words(component) {
            let letters = without_number(word);
            let number = word.strip_prefix(letters).and_then(|digits| digits.parse().ok());
            let word_stem = if letters.is_empty() { None } else { Some(letters) };

            match word_stem.or(unnumbered_word) {
                // The number starts the name or follows another number, as in `02-format` or `kafka-3.9`.
                None => host_number = number_in_parents,
                Some(counted) if is_numbered_non_host(counted) => {}
                Some(_) => host_number = number.or(host_number),
            }
            unnumbered_word = if number.is_some() { None } else { word_stem };
        }
    }
    host_number
}

/// Returns `true` if a number after `word` counts something other than hosts, such as steps, sites or the releases of a product.
fn is_numbered_non_host(word: &str) -> bool {
    const SITES: [&str; 9] = ["site", "shop", "store", "dc", "region", "tenant", "team", "env", "example"];
    const PRODUCTS: [&str; 8] = ["ec", "ipv", "java", "jdk", "centos", "debian", "rhel", "ubuntu"];
    is_any_of(word, &SERIES_WORDS) || is_any_of(word, &SITES) || is_any_of(word, &PRODUCTS)
}

/// Returns the first word in the path of a script which suggests that not every host runs it, such as `bootstrap` or `join`.
///
/// Words for another setup count too, such as `dev`, `tests`, `examples` or `old`.
pub fn host_restricting_word(script: &str) -> Option<&str> {
    const FIRST_HOST_WORDS: [&str; 6] = ["bootstrap", "first", "leader", "master", "primary", "seed"];
    const ADDED_OR_LONE_HOST_WORDS: [&str; 4] = ["add", "join", "single", "standalone"];

    // The `local` in `/usr/local/bin` does not name a stage.
    script.split("usr/local").flat_map(words).find(|word| {
        let is_other_setup =
            is_local_stage(word) || is_for_tests(word) || is_for_examples(word) || is_retired(word);
        FIRST_HOST_WORDS.contains(word) || ADDED_OR_LONE_HOST_WORDS.contains(word) || is_other_setup
    })
}
