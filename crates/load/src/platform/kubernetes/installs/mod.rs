//! Finds where Helm charts are installed, and with which values. The model of Bitnami's chart and `--render` both use the result.

mod ansible;
mod flux;
mod hcl;
mod helmfile;
mod install;
mod installed_chart;
mod resources;
mod scripts;
mod set_syntax;
mod skaffold;
pub(super) mod slips;
mod tasks;
mod terraform;
pub(super) mod tree;

pub(super) use install::ChartInstall;
pub(super) use installed_chart::InstalledChart;

use super::kustomize::KustomizeOverlays;
use super::objects::KubernetesObjects;
use crate::shared::prelude::*;

/// Returns the installations of Bitnami's Kafka chart, and of charts that may be in the repository.
pub(super) fn find(
    reader: &mut Reader<'_>,
    candidates: &[(Candidate, FileId)],
    overlays: &KustomizeOverlays,
    objects: &KubernetesObjects,
) -> Vec<ChartInstall> {
    let mut installs = scripts::find(reader, candidates);
    installs.extend(resources::find(reader, overlays, objects));
    for (candidate, file) in candidates.iter().filter(|(candidate, _)| candidate.role == Role::Yaml) {
        if candidate.path.contains("helmfile") {
            installs.extend(helmfile::find(reader, *file));
        } else if candidate.path.contains("skaffold") || reader.mentions(*file, &["chart_ref"]) {
            // `chart_ref` is an option of Ansible's `helm` module.
            installs.extend(tasks::find(reader, *file));
        }
    }
    installs.extend(terraform::find(reader));

    for install in &mut installs {
        install.installed_at = Some(install.place);
    }
    installs
}
