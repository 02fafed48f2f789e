//! Classifies and compares the paths in a script, whose working directory and variables such as `$KAFKA_HOME` may be unknown.

use kraftlint_reading::by_name;
use kraftlint_reading::source::path;
use kraftlint_reading::text::{HOLE, Text};

/// The characters that start or end a hole or a wildcard.
const WILDCARD_BOUNDS: [char; 7] = [HOLE, '*', '?', '[', ']', '{', '}'];

/// Returns `true` if `path` has a glob or a brace expansion.
pub(super) fn is_pattern(path: &str) -> bool {
    path.contains(['*', '?', '[', '{'])
}

/// Returns `true` if `name` ends in a file extension. The version in a folder name such as `kafka_2.13-4.0.0` is not one.
pub(crate) fn has_extension(name: &str) -> bool {
    name.rsplit_once('.').is_some_and(|(_, end)| end.len() > 1 && end.starts_with(char::is_alphabetic))
}

/// Returns `true` if `file` is an archive other than a Kafka release.
pub fn is_archive_that_may_hold_settings(file: &str) -> bool {
    let is_archive = file.ends_with(".tgz") || file.ends_with(".zip") || file.contains(".tar");
    is_archive && !is_kafka_release(file)
}

/// Returns `true` for an archive with a name such as `kafka_2.13-4.0.0.tgz` or `kafka.tgz`.
fn is_kafka_release(archive: &str) -> bool {
    archive.contains("kafka_") || path::file_name(archive).starts_with("kafka.")
}

/// Returns `true` if `path` ends in a hole or `*`, so that the file's type is unknown.
pub(super) fn has_unknown_ending(path: &str) -> bool {
    path.ends_with([HOLE, '*'])
}

/// Returns `true` if `path` names a backup whatever its unknown parts are, as in `server.properties.$(date +%s)` or `/var/backups/$NOW`.
pub(super) fn is_backup(path: &str) -> bool {
    let ending = path::file_name(path).split_once(".properties").map(|(_, ending)| ending);
    ending.is_some_and(|ending| ending.starts_with(['.', '-', '_', '~'])) || by_name::is_retired(path)
}

/// Returns `true` if `written` may have the file name of `path` once the unknown parts of both are filled in.
pub(super) fn may_have_name_of(written: &str, path: &str) -> bool {
    let (written_name, name) = (path::file_name(written), path::file_name(path));
    // The start and the end of `written_name` must not overlap in `name`.
    let is_too_short = !name.contains(WILDCARD_BOUNDS) && name.len() < written_name.replace(HOLE, "").len();
    let names_match = may_expand_to(written_name, name) || may_expand_to(name, written_name);
    // A backup is never taken for a file that is in use.
    names_match && !is_too_short && (is_backup(path) || !is_backup(written))
}

/// Returns `true` if `written` may expand to `name`. Only the text before the first and after the last hole or wildcard is compared.
pub fn may_expand_to(written: &str, name: &str) -> bool {
    match written.split_once(WILDCARD_BOUNDS).zip(written.rsplit_once(WILDCARD_BOUNDS)) {
        Some(((start, _), (_, end))) => name.starts_with(start) && name.ends_with(end),
        None => written == name,
    }
}

/// Returns `true` if two paths may lead to the same file. Their components are compared from the end, as far as both are known.
pub fn may_be_same(a: &str, b: &str) -> bool {
    /// Returns the components from the end, up to a `..` or `~`, whose folder name is unknown.
    fn known_components(path: &str) -> impl Iterator<Item = &str> {
        path.rsplit('/')
            .filter(|part| !matches!(*part, "" | "."))
            .take_while(|part| !matches!(*part, ".." | "~"))
    }
    let mut has_compared = false;
    for (a, b) in known_components(a).zip(known_components(b)) {
        if !may_expand_to(a, b) && !may_expand_to(b, a) {
            return false;
        }
        has_compared = true;
        // A hole may stand for several folders.
        if a.starts_with(HOLE) || b.starts_with(HOLE) {
            break;
        }
    }
    has_compared
}

/// Returns `true` if two paths are equal, or if one is relative and its known end, such as `config/server.properties`, ends the other.
pub(super) fn is_same_file(a: &str, b: &str) -> bool {
    let is_end_of = |short: &str, long: &str| {
        let tail = short.rsplit(HOLE).next().unwrap_or(short).trim_start_matches('/');
        // A file name alone is not enough, since `server.properties` may be in any folder.
        !short.starts_with('/')
            && tail.contains('/')
            && long.strip_suffix(tail).is_some_and(|rest| rest.ends_with('/'))
    };
    a == b || is_end_of(a, b) || is_end_of(b, a)
}

/// Returns `true` if `word` names a usual folder for Kafka's property files, or all entries of such a folder.
pub(super) fn is_settings_folder(word: &str) -> bool {
    let folder = word.trim_end_matches(['/', '.', '*']);
    matches!(path::file_name(folder), "config" | "kraft") || folder == "/etc/kafka"
}

/// Returns the file that `cp source target` writes.
///
/// `target` is a folder if the command has several sources, if its last component is empty, `.` or `..`, or if it has no extension and
/// `source` is a property file.
pub(super) fn copy_target(source: &Text, target: &Text, source_count: usize) -> Text {
    let (name, mut file) = (path::file_name(source.as_str()), target.clone());
    let end = target.as_str().rsplit('/').next().unwrap_or_default();
    let is_folder = source_count > 1
        || matches!(end, "" | "." | "..")
        || (name.ends_with(".properties") && !end.contains(['.', HOLE]));
    if is_folder {
        let slash = if end.is_empty() { "" } else { "/" };
        file.push_decoded(&format!("{slash}{name}"), target.place());
    }
    file
}
