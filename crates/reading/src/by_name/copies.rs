//! Recognises backups, copies and samples of other files by their names.

use std::ops::Range;

use super::formats::{extension, is_source_code_or_sql, is_template};
use super::{is_any_of, without_number, words};
use crate::source::path;

/// Words for a file that is kept, but not used.
pub(super) const BACKUP_WORDS: [&str; 24] = [
    "bak", "bk", "bkp", "back", "backup", "backups", "old", "orig", "origin", "original", "save", "saved",
    "archive", "previous", "prev", "before", "disabled", "unused", "example", "sample", "dist", "rpmnew",
    "rpmsave", "tmp",
];

/// Words that mark a whole path as unused. Unlike [`BACKUP_WORDS`], they exclude `tmp` and `dist`, which also hold files in use.
const RETIRED_WORDS: [&str; 9] =
    ["archive", "archived", "backup", "backups", "bak", "bkp", "deprecated", "old", "orig"];

/// The words that file managers add to the name of a copy, in several languages.
const COPY_WORDS: [&str; 5] = ["copy", "kopie", "copie", "copia", "副本"];

/// Words for a file that is only there to be copied.
pub const SAMPLE_WORDS: [&str; 6] = ["example", "sample", "template", "dist", "tmpl", "tpl"];

/// What the name of a copy, such as `server.properties.bak`, says about it.
#[derive(Debug)]
pub struct CopyName {
    /// The path of the file that was copied, which need not exist.
    pub original: String,
    /// Whether the copy is not meant to run. `server.properties.bak` is a backup, while `server (1).properties` may be for another host.
    pub is_backup: bool,
}

/// Splits a path after `.properties`, `.yml` or `.yaml` if more text follows: `server.properties.2` gives `server.properties` and `.2`.
pub fn split_after_extension(file: &str) -> Option<(&str, &str)> {
    let name = path::file_name(file);
    for (dot, _) in name.match_indices('.') {
        for extension in [".properties", ".yml", ".yaml"] {
            let Some((candidate, suffix)) = name.get(dot..)?.split_at_checked(extension.len()) else {
                continue;
            };
            if candidate.eq_ignore_ascii_case(extension) && !suffix.is_empty() {
                return Some((file.strip_suffix(suffix)?, suffix));
            }
        }
    }
    None
}

/// Parses the names that file managers, browsers, editors and people give to copies. Returns `None` for any other name.
pub fn parse_copy_name(file: &str) -> Option<CopyName> {
    if let Some((original, suffix)) = split_after_extension(file) {
        let is_backup = suffix.ends_with('~') || suffix == ".default" || is_backup_name(suffix);
        return Some(CopyName { original: original.to_owned(), is_backup });
    }

    let (stem, extension) = path::file_name(file).rsplit_once('.')?;
    let backed_up_stem = original_of_backup(stem, extension);
    let original_stem = backed_up_stem.or_else(|| original_of_copy(stem))?;
    let original = path::child(path::parent(file), &format!("{original_stem}.{extension}"));
    Some(CopyName { original, is_backup: backed_up_stem.is_some() })
}

/// Returns the original stem of a backup: `server` for `server_old`, `server-20250301` and `example.server`.
fn original_of_backup<'n>(stem: &'n str, extension: &str) -> Option<&'n str> {
    let mut splits =
        stem.match_indices(['.', '-', '_']).filter_map(|(offset, _)| stem.split_at_checked(offset));
    if let Some((original, _)) = splits.find(|(_, rest)| words(rest).next().is_some_and(is_date)) {
        return Some(original);
    }

    // Fewer words mark a backup in other formats, because people often start a file such as `compose.example.yml`.
    if !extension.eq_ignore_ascii_case("properties") {
        return strip_last_word(stem, &["bak", "backup", "old", "orig"]);
    }
    match stem.split_once(['.', '-', '_']) {
        Some(("example" | "sample" | "original" | "origin", rest)) => Some(rest),
        _ => strip_last_word(stem, &BACKUP_WORDS),
    }
}

/// Returns the original stem of a copy: `server` for `server (1)`, `server - Copy (2)` and `Copy of server`.
pub fn original_of_copy(stem: &str) -> Option<&str> {
    for prefix in ["copy of ", "kopie von ", "copie de "] {
        if let Some((candidate, rest)) = stem.split_at_checked(prefix.len())
            && candidate.eq_ignore_ascii_case(prefix)
        {
            return Some(rest);
        }
    }
    if let Some(original) = strip_last_word(stem, &COPY_WORDS) {
        return Some(original);
    }

    let (original, number) = stem.strip_suffix(')')?.rsplit_once('(')?;
    number.parse::<u32>().ok().map(|_| original.trim_end())
}

/// Returns `stem` without its last word, if that word is one of `candidates`. A number may follow it, as in `server copy 2`.
fn strip_last_word<'n>(stem: &'n str, candidates: &[&str]) -> Option<&'n str> {
    const SEPARATORS: [char; 5] = [' ', '-', '_', '.', '('];
    let unnumbered = stem.trim_end_matches(|c: char| c.is_ascii_digit() || " ()".contains(c));
    let (before, last_word) = unnumbered.rsplit_once(SEPARATORS)?;
    if is_any_of(last_word, candidates) { Some(before.trim_end_matches(SEPARATORS)) } else { None }
}

/// Returns `true` if `name` contains a word for a backup, or a date.
pub fn is_backup_name(name: &str) -> bool {
    words(name).any(|word| is_any_of(without_number(word), &BACKUP_WORDS) || is_date(word))
}

/// Returns `true` if a word in `path`, such as `archive` or `old`, says that the file is no longer used.
pub fn is_retired(path: &str) -> bool {
    words(path).any(|word| RETIRED_WORDS.contains(&without_number(word)))
}

/// Returns `true` if the name suggests that the file is not used as it is: a sample such as `.env.example`, a Jinja template,
/// a Markdown document, or a backup with the word `bak` or `old`.
pub fn is_sample(file: &str) -> bool {
    words(path::file_name(file))
        .any(|word| SAMPLE_WORDS.contains(&word) || matches!(word, "j2" | "md" | "bak" | "old"))
}

/// Returns `true` for a sample, a backup or a text note. Source code, SQL and templates are excluded.
pub fn is_sample_backup_or_note(file: &str) -> bool {
    if is_source_code_or_sql(file) || is_template(file) {
        return false;
    }
    is_sample(file)
        || is_backup_name(path::file_name(file))
        || matches!(extension(file), "txt" | "rst" | "adoc")
}

/// Returns `true` for a number that looks like a date, such as `20250301`, or like the year of `2025-03-01`.
fn is_date(word: &str) -> bool {
    /// The length of `250301`.
    const MIN_DATE_DIGITS: usize = 6;
    /// The range is narrow because a number such as 2001 may be a node id.
    const PLAUSIBLE_YEARS: Range<u32> = 2020..2050;

    let is_number = without_number(word).is_empty();
    is_number
        && (word.len() >= MIN_DATE_DIGITS || word.parse().is_ok_and(|year| PLAUSIBLE_YEARS.contains(&year)))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(file: &str) -> Option<(String, bool)> {
        parse_copy_name(file).map(|copy| (copy.original, copy.is_backup))
    }

    #[test]
    fn knows_the_names_of_copies() {
        let copy_of_server = |is_backup| Some(("server.properties".to_owned(), is_backup));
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
            assert_eq!(parse(&format!("{stem}.properties")), copy_of_server(false), "{stem}");
        }
        for stem in [
            "server.bak",
            "server_old",
            "server-backup",
            "server.orig",
            "example.server",
            "server_2025-03-01",
        ] {
            assert_eq!(parse(&format!("{stem}.properties")), copy_of_server(true), "{stem}");
        }
        for stem in ["server", "server1", "server 1", "server-1", "gold", "old", "copy", "threshold", ""] {
            assert_eq!(parse(&format!("{stem}.properties")), None, "{stem}");
        }
        for suffix in [".2", ".node3", "-oslo", ".10.0.0.201", ".txt"] {
            assert_eq!(parse(&format!("server.properties{suffix}")), copy_of_server(false), "{suffix}");
        }
        for suffix in [".bak", ".BAK2", "~", ".2025-03-01", ".20250301", "_old", ".dpkg-dist"] {
            assert_eq!(parse(&format!("server.properties{suffix}")), copy_of_server(true), "{suffix}");
        }
    }
}
