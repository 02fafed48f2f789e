//! Finds where charts are installed, and with which values. Bitnami's chart and `--render` both start here.

mod hcl;
mod install;
mod resources;
mod scripts;
pub(super) mod slips;
mod tasks;
mod terraform;
pub(super) mod tree;

pub(super) use install::{ChartInstall, InstalledChart};

use super::kustomize::KustomizeOverlays;
use super::objects::KubernetesObjects;
use crate::shared::prelude::*;

/// The installations of Bitnami's chart, and of those that may be among the files.
pub(super) fn find(
    reader: &mut Reader<'_>,
    candidates: &[(Candidate, FileId)],
    overlays: &KustomizeOverlays,
    objects: &KubernetesObjects,
) -> Vec<ChartInstall> {
    let mut found = scripts::find(reader, candidates);
    found.extend(resources::find(reader, overlays, objects));
    for (candidate, file) in candidates.iter().filter(|(candidate, _)| candidate.role == Role::Yaml) {
        if candidate.path.contains("helmfile") {
            found.extend(resources::of_helmfile(reader, *file));
        } else if candidate.path.contains("skaffold") || reader.mentions(*file, &["chart_ref"]) {
            found.extend(tasks::find(reader, *file));
        }
    }
    found.extend(terraform::find(reader));

    for install in &mut found {
        install.installed_at = Some(install.place);
    }
    found
}
