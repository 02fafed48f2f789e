//! Backups, copies, samples and variants of another file.

use super::formats::{extension, is_program, is_template};
use super::purposes::is_stage;
use super::{is_among, letters, words};
use crate::source::path;

/// Words for a file that is kept, but not used.
const BACKUP: [&str; 24] = [
    "bak", "bk", "bkp", "back", "backup", "backups", "old", "orig", "origin", "original", "save", "saved",
    "archive", "previous", "prev", "before", "disabled", "unused", "example", "sample", "dist", "rpmnew",
    "rpmsave", "tmp",
];

/// These mean nothing else, while `/tmp` and `dist/` have files in use, too.
const RETIRED: [&str; 9] =
    ["archive", "archived", "backup", "backups", "bak", "bkp", "deprecated", "old", "orig"];

/// What file managers add.
const COPY: [&str; 5] = ["copy", "kopie", "copie", "copia", "副本"];

/// Words for a file that is only there to be copied.
pub const SAMPLE: [&str; 6] = ["example", "sample", "template", "dist", "tmpl", "tpl"];

/// Words for one of several ways to set up the same node: its security, its quorum, its platform, and its age.
const VARIANT: [&[&str]; 5] = [
    &["ssl", "tls", "mtls", "plaintext", "secure"],
    &["sasl", "scram", "plain", "kerberos", "oauth", "acl", "auth"],
    &["single", "standalone", "zk", "zookeeper", "migration"],
    &["docker", "windows", "linux", "mac", "debug"],
    &["base", "default", "template", "new", "after"],
];

/// What people number, apart from machines.
pub(super) const SERIES: [&str; 18] = [
    "v", "version", "step", "phase", "lesson", "lab", "chapter", "ch", "day", "week", "part", "module",
    "exercise", "task", "demo", "scenario", "case", "cluster",
];

/// The name of a file that was made from another one.
#[derive(Debug)]
pub struct CopyName {
    /// The path of that file, which need not exist.
    pub original: String,
    /// `server.properties.bak` is not meant to run, while `server (1).properties` may be for another host.
    pub is_backup: bool,
}

/// `server.properties` and `.2` for `server.properties.2`.
pub fn split_at_suffix(file: &str) -> Option<(&str, &str)> {
    let name = path::file_name(file);
    for (dot, _) in name.match_indices('.') {
        for extension in [".properties", ".yml", ".yaml"] {
            let Some((own, suffix)) = name.get(dot..)?.split_at_checked(extension.len()) else { continue };
            if own.eq_ignore_ascii_case(extension) && !suffix.is_empty() {
                return Some((file.strip_suffix(suffix)?, suffix));
            }
        }
    }
    None
}

/// Recognises the names that file managers, browsers, editors and people give to copies.
pub fn copy(file: &str) -> Option<CopyName> {
    if let Some((original, suffix)) = split_at_suffix(file) {
        let is_backup = suffix.ends_with('~') || suffix == ".default" || is_of_backup(suffix);
        return Some(CopyName { original: original.to_owned(), is_backup });
    }

    let (stem, extension) = path::file_name(file).rsplit_once('.')?;
    let backed_up = original_of_backup(stem, extension);
    let original = backed_up.or_else(|| original_of_copy(stem))?;
    let original = path::child(path::parent(file), &format!("{original}.{extension}"));
    Some(CopyName { original, is_backup: backed_up.is_some() })
}

/// `server` for `server_old`, `server-20250301` and `example.server`.
fn original_of_backup<'n>(stem: &'n str, extension: &str) -> Option<&'n str> {
    let mut cuts = stem.match_indices(['.', '-', '_']).filter_map(|(at, _)| stem.split_at_checked(at));
    if let Some((original, _)) = cuts.find(|(_, rest)| words(rest).next().is_some_and(is_date)) {
        return Some(original);
    }

    // `compose.example.yml` is often the one that people start.
    if !extension.eq_ignore_ascii_case("properties") {
        return before_word(stem, &["bak", "backup", "old", "orig"]);
    }
    match stem.split_once(['.', '-', '_']) {
        Some(("example" | "sample" | "original" | "origin", rest)) => Some(rest),
        _ => before_word(stem, &BACKUP),
    }
}

/// `server` for `server (1)`, `server - Copy (2)` and `Copy of server`.
pub fn original_of_copy(stem: &str) -> Option<&str> {
    for start in ["copy of ", "kopie von ", "copie de "] {
        if let Some((own, rest)) = stem.split_at_checked(start.len())
            && own.eq_ignore_ascii_case(start)
        {
            return Some(rest);
        }
    }
    if let Some(original) = before_word(stem, &COPY) {
        return Some(original);
    }

    let (original, number) = stem.strip_suffix(')')?.rsplit_once('(')?;
    number.parse::<u32>().ok().map(|_| original.trim_end())
}

/// What comes before the last word, if that is one of `words`. A number may follow it.
fn before_word<'n>(stem: &'n str, words: &[&str]) -> Option<&'n str> {
    const BETWEEN: [char; 5] = [' ', '-', '_', '.', '('];
    let bare = stem.trim_end_matches(|c: char| c.is_ascii_digit() || " ()".contains(c));
    let (before, last) = bare.rsplit_once(BETWEEN)?;
    is_among(last, words).then(|| before.trim_end_matches(BETWEEN))
}

/// Has the name a word for a backup, or a date?
pub fn is_of_backup(name: &str) -> bool {
    words(name).any(|word| is_among(letters(word), &BACKUP) || is_date(word))
}

/// Does the path say that its file is no longer used?
pub fn is_retired(path: &str) -> bool {
    words(path).any(|word| RETIRED.contains(&letters(word)))
}

/// Is the file only there to be copied or read?
pub fn is_sample(file: &str) -> bool {
    words(path::file_name(file))
        .any(|word| SAMPLE.contains(&word) || matches!(word, "j2" | "md" | "bak" | "old"))
}

/// Is it a sample, a backup or a note?
pub fn is_spare(file: &str) -> bool {
    if is_program(file) || is_template(file) {
        return false;
    }
    is_sample(file)
        || is_of_backup(path::file_name(file))
        || matches!(extension(file), "txt" | "rst" | "adoc")
}

/// The words of a path that name a stage, a variant, a backup or a lesson. Files that differ in them are alternatives.
pub fn variant(file: &str) -> Vec<String> {
    let file = file.to_ascii_lowercase().replace("docker-compose", "compose");
    let mut words = words(&file).peekable();

    let mut found = Vec::new();
    while let Some(word) = words.next() {
        let bare = letters(word);
        if is_stage(bare) || VARIANT.iter().any(|kind| kind.contains(&bare)) || BACKUP.contains(&bare) {
            found.push(bare.to_owned());
        } else if SERIES.contains(&bare) {
            let number = words.next_if(|next| bare == word && (next.len() == 1 || letters(next).is_empty()));
            found.push([word, number.unwrap_or_default()].concat());
        }
    }
    found
}

/// Whether two file names suggest one node for different networks or releases, as `server` and `server-external` or
/// `kafka-3.9` and `kafka-4.0` do. Such files advertise different hosts, although only one of them runs.
pub fn are_alternatives(a: &str, b: &str) -> bool {
    const NETWORKS: [&str; 11] =
        ["internal", "external", "public", "private", "lan", "wan", "nat", "vpn", "remote", "ip", "dns"];
    let differs_in_network =
        words(a).find(|word| is_among(word, &NETWORKS)) != words(b).find(|word| is_among(word, &NETWORKS));
    differs_in_network || release(a).zip(release(b)).is_some_and(|(own, other)| own != other)
}

/// The `3.9` in `kafka-3.9.properties`. An IP address has four numbers.
fn release(name: &str) -> Option<&str> {
    let mut numbers =
        name.split(|c: char| !c.is_ascii_digit() && c != '.').map(|part| part.trim_matches('.'));
    numbers.find(|part| part.find('.') == Some(1) && part.matches('.').count() <= 2)
}

/// Do two paths only differ in numbers, like `hadoop102` and `hadoop103`, or `server` and `server (1)`?
pub fn differ_in_number(a: &str, b: &str) -> bool {
    let is_letter = |c: &char| c.is_alphabetic() || *c == '/';
    a != b && a.chars().filter(is_letter).eq(b.chars().filter(is_letter)) && variant(a) == variant(b)
}

/// The first number in the name of a file.
pub fn number(file: &str) -> Option<u32> {
    path::file_name(file).split(|c: char| !c.is_ascii_digit()).find_map(|digits| digits.parse().ok())
}

/// `20250301`, or the year of `2025-03-01`. A node may have the id 2001.
fn is_date(word: &str) -> bool {
    letters(word).is_empty()
        && (word.len() >= 6 || word.parse().is_ok_and(|year: u32| (2020..2050).contains(&year)))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(file: &str) -> Option<(String, bool)> {
        copy(file).map(|copy| (copy.original, copy.is_backup))
    }

    #[test]
    fn knows_the_names_of_copies() {
        let of_server = |is_backup| Some(("server.properties".to_owned(), is_backup));
        for stem in [
            "server copy",
            "server copy 2",
            "server - Copy",
            "server - Copy (2)",
            "server (copy)",
            "server (1)",
            "Copy of server",
            "server - Kopie",
        ] {
            assert_eq!(read(&format!("{stem}.properties")), of_server(false), "{stem}");
        }
        for stem in [
            "server.bak",
            "server_old",
            "server-backup",
            "server.orig",
            "example.server",
            "server_2025-03-01",
        ] {
            assert_eq!(read(&format!("{stem}.properties")), of_server(true), "{stem}");
        }
        for stem in ["server", "server1", "server 1", "server-1", "gold", "old", "copy", "threshold", ""] {
            assert_eq!(read(&format!("{stem}.properties")), None, "{stem}");
        }
        for suffix in [".2", ".node3", "-oslo", ".10.0.0.201", ".txt"] {
            assert_eq!(read(&format!("server.properties{suffix}")), of_server(false), "{suffix}");
        }
        for suffix in [".bak", ".BAK2", "~", ".2025-03-01", ".20250301", "_old", ".dpkg-dist"] {
            assert_eq!(read(&format!("server.properties{suffix}")), of_server(true), "{suffix}");
        }
    }

    #[test]
    fn tells_machines_from_lessons() {
        assert!(differ_in_number("hadoop102/server.properties", "hadoop103/server.properties"));
        assert!(differ_in_number("prod-1.properties", "prod-2.properties"));
        assert!(!differ_in_number("lesson-1/server.properties", "lesson-2/server.properties"));
        assert!(!differ_in_number("server-v1.properties", "server-v2.properties"));
        assert!(!differ_in_number("dev1.properties", "prod1.properties"));
    }
}
