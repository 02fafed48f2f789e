//! Compares the paths in a script. Where it begins, and what `$KAFKA_HOME` is, may be unknown.

use kraftlint_reading::by_name;
use kraftlint_reading::source::path;
use kraftlint_reading::text::{HOLE, Text};

/// The signs at both ends of a part that stands for any text.
const OPEN: [char; 7] = [HOLE, '*', '?', '[', ']', '{', '}'];

/// Does the shell make other names of this one?
pub(super) fn is_pattern(path: &str) -> bool {
    path.contains(['*', '?', '[', '{'])
}

/// Is this probably the name of a file? That of a folder may end in a version.
pub(crate) fn has_extension(name: &str) -> bool {
    name.rsplit_once('.').is_some_and(|(_, end)| end.len() > 1 && end.starts_with(char::is_alphabetic))
}

/// Is this an archive, and not the one of a Kafka release?
pub fn may_hold_settings(file: &str) -> bool {
    let is_archive = file.ends_with(".tgz") || file.ends_with(".zip") || file.contains(".tar");
    is_archive && !file.contains("kafka_") && !path::file_name(file).starts_with("kafka.")
}

/// Does the path say nothing about the kind of file?
pub(super) fn is_vague(path: &str) -> bool {
    path.ends_with([HOLE, '*'])
}

/// Is this the name of a backup, whatever its unknown parts are? `server.properties.$(date +%s)`, `/var/backups/$NOW`
pub(super) fn is_backup(path: &str) -> bool {
    let ending = path::file_name(path).split_once(".properties").map(|(_, ending)| ending);
    ending.is_some_and(|ending| ending.starts_with(['.', '-', '_', '~'])) || by_name::is_retired(path)
}

/// May a file with the unknown parts of `written` be the one at `path`?
pub(super) fn may_become(written: &str, path: &str) -> bool {
    let (name, other) = (path::file_name(written), path::file_name(path));
    let is_too_short = !other.contains(OPEN) && other.len() < name.replace(HOLE, "").len();
    (fits(name, other) || fits(other, name)) && !is_too_short && (is_backup(path) || !is_backup(written))
}

/// May `written` be `name`, once its holes and patterns are filled?
pub fn fits(written: &str, name: &str) -> bool {
    match written.split_once(OPEN).zip(written.rsplit_once(OPEN)) {
        Some(((start, _), (_, end))) => name.starts_with(start) && name.ends_with(end),
        None => written == name,
    }
}

/// May two paths lead to the same file?
pub fn may_be_same(a: &str, b: &str) -> bool {
    fn parts(path: &str) -> impl Iterator<Item = &str> {
        path.rsplit('/')
            .filter(|part| !matches!(*part, "" | "."))
            .take_while(|part| !matches!(*part, ".." | "~"))
    }
    let mut has_any = false;
    for (a, b) in parts(a).zip(parts(b)) {
        if !fits(a, b) && !fits(b, a) {
            return false;
        }
        has_any = true;
        // A hole may stand for several folders.
        if a.starts_with(HOLE) || b.starts_with(HOLE) {
            break;
        }
    }
    has_any
}

/// Do two paths lead to the same file?
pub(super) fn is_same(a: &str, b: &str) -> bool {
    let is_end_of = |short: &str, long: &str| {
        let tail = short.rsplit(HOLE).next().unwrap_or(short).trim_start_matches('/');
        !short.starts_with('/')
            && tail.contains('/')
            && long.strip_suffix(tail).is_some_and(|rest| rest.ends_with('/'))
    };
    a == b || is_end_of(a, b) || is_end_of(b, a)
}

/// Is this a folder for Kafka's property files?
pub(super) fn holds_settings(word: &str) -> bool {
    let folder = word.trim_end_matches(['/', '.', '*']);
    matches!(path::file_name(folder), "config" | "kraft") || folder == "/etc/kafka"
}

/// The file that `source` becomes. `target` is also a folder if it ends with a slash, or lacks the extension of the source.
pub(super) fn copy_of(source: &Text, target: &Text, is_folder: bool) -> Text {
    let (name, mut file) = (path::file_name(source.as_str()), target.clone());
    let end = target.as_str().rsplit('/').next().unwrap_or_default();
    if is_folder
        || matches!(end, "" | "." | "..")
        || name.ends_with(".properties") && !end.contains(['.', HOLE])
    {
        let slash = if end.is_empty() { "" } else { "/" };
        file.push_decoded(&format!("{slash}{name}"), target.place());
    }
    file
}
