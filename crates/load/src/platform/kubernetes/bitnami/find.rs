//! Finds where the chart is installed, and with which values.

use super::super::installs::{self, ChartInstall, InstalledChart};
use super::super::kustomize::KustomizeOverlays;
use super::super::objects::KubernetesObjects;
use super::by_hand;
use super::umbrella::UmbrellaChart;
use crate::shared::prelude::*;

pub(super) fn installs(
    reader: &mut Reader<'_>,
    candidates: &[(Candidate, FileId)],
    overlays: &KustomizeOverlays,
    objects: &KubernetesObjects,
) -> Vec<ChartInstall> {
    let yaml = || {
        candidates
            .iter()
            .filter(|(candidate, _)| candidate.role == Role::Yaml)
            .map(|(candidate, file)| (candidate.path.as_str(), *file))
    };
    let written = installs::find(reader, candidates, overlays, objects);
    let mut charts: HashMap<&str, Option<UmbrellaChart>> = HashMap::default();
    for (name, file) in yaml() {
        if path::file_name(name) == "Chart.yaml" {
            charts.insert(
                path::parent(name),
                reader.mentions(file, &["bitnami"]).then(|| UmbrellaChart::read(reader, file)).flatten(),
            );
        }
    }

    let mut found = Vec::new();
    let mut used: HashSet<FileId> =
        written.iter().flat_map(|install| install.files.iter().copied()).collect();
    for install in written {
        if install.chart == InstalledChart::Bitnami {
            found.push(install);
            continue;
        }
        let folders = install.chart_folders();
        match folders.iter().find_map(|folder| charts.get(folder.as_str())) {
            Some(Some(umbrella)) => {
                used.insert(umbrella.file);
                found.extend(umbrella.parts(reader, &install));
            }
            None if by_hand::is_recognised(&install) => found.push(install),
            _ => {}
        }
    }
    // What no file installs is installed by hand.
    for (name, file) in yaml().filter(|(_, file)| !used.contains(file) && objects.of(*file).is_empty()) {
        match path::folders_above(name).find_map(|folder| charts.get(folder)) {
            Some(Some(umbrella)) => found.extend(of_umbrella(reader, umbrella, name, file)),
            Some(None) => {}
            None if objects.is_input(file) => {}
            None => found.extend(by_hand::install(reader, name, file)),
        }
    }
    name_apart(reader, &mut found);
    found
}

/// `Chart.yaml` stands for the chart with its own values, and each other values file for the chart with that file.
fn of_umbrella(reader: &Reader<'_>, umbrella: &UmbrellaChart, name: &str, file: FileId) -> Vec<ChartInstall> {
    let mut whole =
        ChartInstall::new(InstalledChart::Bitnami, Span::new(umbrella.file, 0..0), &umbrella.folder);
    if file != umbrella.file {
        if Some(file) == umbrella.defaults || !path::relative(name, &umbrella.folder).contains("values") {
            return Vec::new();
        }
        whole.add_file(reader, file);
        whole.folder = without_extension(name).to_owned();
    }
    if file == umbrella.file || umbrella.is_changed_by(&whole.values) {
        umbrella.parts(reader, &whole)
    } else {
        Vec::new()
    }
}

/// Several releases in one folder are named after their last values file, or after the file that installs them.
fn name_apart(reader: &Reader<'_>, installs: &mut [ChartInstall]) {
    let mut counts: HashMap<String, usize> = HashMap::default();
    installs.iter().for_each(|install| *counts.entry(install.folder.clone()).or_default() += 1);
    for install in installs.iter_mut().filter(|install| counts.get(&install.folder) > Some(&1)) {
        let file = reader.sources.name(install.value_files.last().copied().unwrap_or(install.place.file));
        install.folder = path::child(&install.folder, without_extension(path::file_name(file)));
    }
}

fn without_extension(name: &str) -> &str {
    name.rsplit_once('.').map_or(name, |(stem, _)| stem)
}
