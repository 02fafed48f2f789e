//! Copies next to their original: `server copy.properties`, `docker-compose (1).yml`, `server_old.properties`.
//! No one runs both, so a copy is not a second node. They are recognised by the names that file managers,
//! browsers and people give them.

use crate::shared::prelude::*;

/// Removes copies from `candidates`, unless the user named them. The same for files that came with the sources of other projects.
pub(super) fn set_aside(
    reader: &mut Reader<'_>,
    candidates: &mut Vec<(Candidate, FileId)>,
    named: &HashSet<FileId>,
) {
    candidates.retain(|(candidate, file)| {
        let whose = foreign(reader.names.below_root(&candidate.path))
            .filter(|_| !candidate.named && !named.contains(file));
        whose.inspect(|whose| reader.log.note(&candidate.path, false, *whose)).is_none()
    });
    let original = |(candidate, file): &(Candidate, FileId)| {
        let (folder, name) = (path::parent(&candidate.path), path::file_name(&candidate.path));
        let (stem, extension) = name.rsplit_once('.')?;
        let is_read = matches!(candidate.role, Role::Properties | Role::Yaml)
            && !candidate.named
            && !named.contains(file);
        let sample = || sampled(stem).filter(|_| candidate.role == Role::Properties);
        original(stem)
            .or_else(sample)
            .filter(|_| is_read)
            .map(|stem| path::child(folder, &format!("{stem}.{extension}")))
    };
    if !candidates.iter().any(|found| original(found).is_some()) {
        return;
    }
    let all: HashSet<String> = candidates.iter().map(|(candidate, _)| candidate.path.clone()).collect();
    candidates.retain(|found| {
        let original = original(found).filter(|original| all.contains(original));
        if let Some(original) = &original {
            reader.log.note(
                &found.0.path,
                false,
                format!("a copy of {}, by its name", path::file_name(original)),
            );
        }
        original.is_none()
    });
}

/// Whose file it is, if it was copied with the sources of another project.
fn foreign(file: &str) -> Option<&'static str> {
    // `TestRaftServer` adds the settings that a node would need.
    match file.strip_suffix("raft/config/kraft.properties") {
        Some(above) if above.is_empty() || above.ends_with('/') => {
            Some("belongs to a test tool in Kafka's sources")
        }
        _ => is_vendored(file).then_some("belongs to a Go module in vendor"),
    }
}

/// `vendor/github.com/…`
fn is_vendored(file: &str) -> bool {
    let folders = || path::parent(file).split('/');
    file.contains("vendor/")
        && folders().zip(folders().skip(1)).any(|(one, next)| one == "vendor" && next.contains('.'))
}

/// `server` for `example.server` and `server-sample`.
fn sampled(name: &str) -> Option<&str> {
    const BETWEEN: [char; 3] = ['.', '-', '_'];
    ["example", "sample", "original", "origin"].into_iter().find_map(|word| {
        let behind = || name.strip_suffix(word)?.strip_suffix(BETWEEN);
        name.strip_prefix(word).and_then(|rest| rest.strip_prefix(BETWEEN)).or_else(behind)
    })
}

/// The name of the original whose copy is called `copy`, both without extension.
fn original(copy: &str) -> Option<&str> {
    const MARKS: [&str; 7] = ["copy", "kopie", "copie", "bak", "backup", "old", "orig"];
    const STARTS: [&str; 3] = ["copy of ", "kopie von ", "copie de "];
    let is_number = |text: &str| !text.is_empty() && text.bytes().all(|b| b.is_ascii_digit());
    let start = STARTS.iter().find(|s| copy.get(..s.len()).is_some_and(|c| c.eq_ignore_ascii_case(s)));
    if let Some(start) = start {
        return copy.get(start.len()..).filter(|rest| !rest.is_empty());
    }
    // `server (1)`, `server - Copy (2)`, `server copy 2`.
    let bracket = copy.strip_suffix(')').and_then(|c| c.rsplit_once(" (")).filter(|(_, n)| is_number(n));
    let number = copy.rsplit_once(' ').filter(|(_, number)| is_number(number));
    let rest = bracket.or(number).map_or(copy, |(rest, _)| rest);
    // `server (copy)`
    let bare = rest.trim_end_matches(')');
    let mark = MARKS.iter().find_map(|mark| {
        let at = bare.len().checked_sub(mark.len())?;
        let before =
            bare.get(..at).filter(|_| bare.get(at..).is_some_and(|m| m.eq_ignore_ascii_case(mark)))?;
        let stem = before.trim_end_matches([' ', '-', '_', '.', '(']);
        (stem.len() < before.len() && !stem.is_empty()).then_some(stem)
    });
    mark.or(bracket.map(|(rest, _)| rest))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn knows_the_names_of_copies() {
        for copy in [
            "server copy",
            "server copy 2",
            "server - Copy",
            "server - Copy (2)",
            "server (copy)",
            "server (1)",
            "Copy of server",
            "server.bak",
            "server_old",
            "server-backup",
            "server.orig",
            "server - Kopie",
        ] {
            assert_eq!(original(copy), Some("server"), "{copy}");
        }
        for other in ["server", "server1", "server 1", "server-1", "gold", "old", "copy", "threshold", ""] {
            assert_eq!(original(other), None, "{other}");
        }
    }
}
