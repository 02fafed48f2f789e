//! Which hosts a file or a script is for.
//!
//! People often keep one folder per host (`host1/`, `kafka-02/`, `192.168.10.11/`) and create each new one by
//! copying the first.

use super::copies::{SERIES, is_retired};
use super::purposes::{is_at_home, is_for_examples, is_for_tests};
use super::{is_among, letters, words};
use crate::source::path;

/// Words for a machine, or for the node on it.
pub const MACHINES: [&str; 7] = ["host", "node", "server", "broker", "controller", "vm", "machine"];

/// Are these the paths of the same file on two hosts? They are if they only differ in one folder or file name,
/// and both names look like hosts.
pub fn for_two_hosts(a: &str, b: &str) -> bool {
    let (mut x, mut y) = (a.split('/'), b.split('/'));
    let mut differing = None;
    loop {
        match (x.next(), y.next()) {
            (None, None) => break,
            (Some(x), Some(y)) if x == y => {}
            (Some(x), Some(y)) if differing.is_none() => differing = Some((x, y)),
            _ => return false,
        }
    }
    differing.is_some_and(|(x, y)| names_host(x) && names_host(y))
}

/// The path with one of its nearest folders replaced by a wildcard, for each of them: files that share such a
/// pattern are neighbours.
pub fn patterns(path: &str) -> impl Iterator<Item = String> {
    const FEW: usize = 4;
    let slashes = path.match_indices('/').map(|(i, _)| i);
    let ends: Vec<usize> = slashes.collect();
    let skipped = ends.len().saturating_sub(FEW);
    (skipped..ends.len()).filter_map(move |i| {
        let end = *ends.get(i)?;
        let start = i.checked_sub(1).and_then(|i| ends.get(i)).map_or(0, |s| s + 1);
        Some([path.get(..start)?, "*", path.get(end..)?].concat())
    })
}

/// Does a folder or file have the name of a host: an IP address, or a word for a machine and a number or letter?
pub fn names_host(name: &str) -> bool {
    // It is asked for each folder above each node, and most are plain words.
    if name.bytes().all(|byte| byte.is_ascii_lowercase()) {
        return false;
    }
    if name.parse::<std::net::IpAddr>().is_ok() {
        return true;
    }
    // `hostA`, but not `kafkaA`, which is a usual name for one of two clusters.
    if name.strip_suffix(|c: char| c.is_ascii_uppercase()).is_some_and(|word| MACHINES.contains(&word)) {
        return true;
    }
    let lower = name.to_ascii_lowercase();
    let stem = lower.trim_end_matches(|c: char| c.is_ascii_digit());
    // `node1`, `kafka-01`, `host_b`.
    let (stem, marked) = match stem.len() < lower.len() {
        true => (stem, true),
        false => match lower.rsplit_once(['-', '_', '.']) {
            Some((head, tail)) => (head, tail.len() == 1),
            None => (stem, false),
        },
    };
    let word = stem.trim_end_matches(['-', '_', '.']);
    let word = path::file_name(word).rsplit(['-', '_', '.']).next().unwrap_or("");
    marked && (MACHINES.contains(&word) || matches!(word, "kafka" | "ip"))
}

/// What comes before the word for a node at the end of `letters`: the `east` of `eastkafka1`.
pub fn before_node(letters: &str, has_number: bool) -> Option<&str> {
    if has_number && matches!(letters, "b" | "c" | "k" | "n") {
        return Some("");
    }
    MACHINES.iter().chain(&["kafka", "kraft"]).find_map(|known| letters.strip_suffix(known))
}

/// Has a folder of this name a file for each host?
pub fn is_for_hosts(name: &str) -> bool {
    name.strip_suffix('s').is_some_and(|one| MACHINES.contains(&one))
}

/// Does a folder of this name only say that it has variables, and not for which cluster?
pub fn is_for_variables(name: &str) -> bool {
    matches!(name, "env" | "envs" | "environments" | "config" | "conf" | "vars")
}

/// Has an env file of this name the values that all hosts share?
pub fn is_for_all_hosts(name: &str) -> bool {
    matches!(name, "" | "common" | "cluster" | "shared" | "global" | "default" | "defaults" | "base" | "all")
}

/// What the names of a numbered series share.
pub fn series(name: &str) -> String {
    name.replace(|c: char| c.is_ascii_digit(), "")
}

/// The last number in a path that may be that of a host. Hosts have any names, such as `hadoop102`, so only other
/// known things are ruled out: `02-format`, `step2`, `site-3`, `ec2`, `kafka-3.9`.
pub fn host_number(path: &str) -> Option<u32> {
    const SITES: [&str; 9] = ["site", "shop", "store", "dc", "region", "tenant", "team", "env", "example"];
    const PRODUCTS: [&str; 8] = ["ec", "ipv", "java", "jdk", "centos", "debian", "rhel", "ubuntu"];

    let mut found = None;
    for name in path.split('/') {
        let (mut counted, earlier) = ("", found);
        for word in words(name) {
            let own = letters(word);
            let thing = if own.is_empty() { counted } else { own };
            let number = word.strip_prefix(own).and_then(|digits| digits.parse().ok());
            let is_other = [&SERIES[..], &SITES, &PRODUCTS].iter().any(|known| is_among(thing, known));

            if thing.is_empty() {
                // A number that follows another one makes a version of both.
                found = earlier;
            } else if !is_other {
                found = number.or(found);
            }
            counted = if number.is_some() { "" } else { own };
        }
    }
    found
}

/// The word in the path of a script which suggests that not every host runs it.
pub fn narrowing_word(script: &str) -> Option<&str> {
    const FIRST_HOST: [&str; 6] = ["bootstrap", "first", "leader", "master", "primary", "seed"];
    const OTHER_HOST: [&str; 4] = ["add", "join", "single", "standalone"];

    script.split("usr/local").flat_map(words).find(|word| {
        let is_other_setup =
            is_at_home(word) || is_for_tests(word) || is_for_examples(word) || is_retired(word);
        FIRST_HOST.contains(word) || OTHER_HOST.contains(word) || is_other_setup
    })
}
