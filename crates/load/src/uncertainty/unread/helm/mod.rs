//! Finds Helm charts that deploy Kafka but were not read, along with their releases and values files.

pub(super) mod charts;
pub(super) mod releases;
mod values;

use crate::shared::prelude::*;
use kraftlint_model::{UnreadDeployment, UnreadKind};

/// Returns the releases of Kafka charts in `possible_installers`, followed by the values files for Kafka among `candidates`.
pub(super) fn find_releases_and_values(
    reader: &Reader<'_>,
    candidates: &[(Candidate, FileId)],
    possible_installers: impl Iterator<Item = FileId>,
) -> Vec<UnreadDeployment> {
    let mut unread = Vec::new();
    let mut release_folders = HashSet::default();
    for file in possible_installers {
        if let Some(span) = releases::find_in_file(reader, file) {
            unread.push(UnreadDeployment { span, kind: UnreadKind::Release });
            release_folders.insert(path::parent(reader.sources.name(file)));
        }
    }

    for (candidate, file) in candidates {
        if let Some(span) = values::find_in_file(reader, candidate, *file, &release_folders) {
            unread.push(UnreadDeployment { span, kind: UnreadKind::Values });
        }
    }
    unread
}
