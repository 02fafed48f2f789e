//! Files that came with the sources of another project.

use crate::shared::prelude::*;

/// Removes them from `candidates`, unless the user named them.
pub(super) fn remove(
    reader: &mut Reader<'_>,
    candidates: &mut Vec<(Candidate, FileId)>,
    named: &HashSet<FileId>,
) {
    candidates.retain(|(candidate, file)| {
        if !named.contains(file)
            && let Some(whose) = owner(reader.names.below_root(&candidate.path))
        {
            reader.log.note(&candidate.path, false, whose);
            return false;
        }
        true
    });
}

fn owner(file: &str) -> Option<&'static str> {
    // `TestRaftServer` adds the settings that a node would need.
    match file.strip_suffix("raft/config/kraft.properties") {
        Some(above) if above.is_empty() || above.ends_with('/') => {
            Some("belongs to a test tool in Kafka's sources")
        }
        _ => is_vendored(file).then_some("belongs to a Go module in vendor"),
    }
}

/// `vendor/github.com/…`
pub fn is_vendored(file: &str) -> bool {
    let folders = || path::parent(file).split('/');
    file.contains("vendor/")
        && folders().zip(folders().skip(1)).any(|(one, next)| one == "vendor" && next.contains('.'))
}
