//! Records the assumption that the compose files of a project are used together, and in the order in which they were read.

use crate::shared::prelude::*;
use crate::shared::search::name_uses::NameSearch;
use kraftlint_model::uncertainty::doubts::{Doubt, DoubtTarget, DoubtedClaim, Doubts};

/// Adds the assumption to each project with several files that kraftlint has combined by guessing.
pub(super) fn find(search: &NameSearch<'_>, doubts: &mut Doubts) {
    let NameSearch { reader, model, .. } = search;
    for (project_ref, project) in model.deployments.entries() {
        let Some(starts) =
            model.compose.stages.starts.get(&project_ref).filter(|starts| starts.guessed_files.len() > 1)
        else {
            continue;
        };
        let names =
            Vec::from_iter(project.files.iter().map(|file| path::file_name(reader.sources.name(*file))));
        let text = format!(
            "kraftlint assumes that Compose merges these files in this order: {}. If it does not, pass the files with -f, or list them in a [[project]] in kraftlint.toml.",
            names.join(", ")
        );
        doubts.add(
            Doubt::assumed(DoubtedClaim::Merged(starts.guessed_files.clone()), text),
            starts.guessed_files.iter().copied().map(DoubtTarget::File),
        );
    }
}
