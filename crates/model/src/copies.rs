//! Recognises, from the paths, copies of one host's files for other hosts.
//!
//! People often keep one folder per host (`host1/`, `kafka-02/`, `192.168.10.11/`) and create each new one by
//! copying the first.

use reading::source::path;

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
