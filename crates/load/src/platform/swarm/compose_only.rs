//! Finds the parts of compose files that Compose accepts, but `docker stack deploy` rejects or misreads.

use crate::shared::prelude::*;
use kraftlint_reading::compose::{self, ComposeOnlyPart, UnsupportedStackFeature};

/// Returns the Compose-only parts of `files`, apart from those that the deploying `script` may edit first, as `sed -i '/^name:/d'` does.
pub(super) fn unedited_parts(reader: &Reader<'_>, files: &[FileId], script: &str) -> Vec<ComposeOnlyPart> {
    let edits = Vec::from_iter(script.lines().filter(|line| contains_any(line, &["perl ", "sed ", "yq "])));
    let may_be_edited = |part: &ComposeOnlyPart| {
        let is_substituted =
            part.feature == UnsupportedStackFeature::NestedVariable && script.contains("envsubst");
        is_substituted || edits.iter().any(|line| line.contains(part.key.as_str()))
    };

    files
        .iter()
        .flat_map(|file| compose::compose_only_parts(*file, reader.sources.file(*file).content()))
        .filter(|part| !may_be_edited(part))
        .collect()
}
