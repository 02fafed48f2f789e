//! Finds where the chart is installed, and with which values.

mod install;
mod resources;
mod scripts;
mod umbrella;

pub(super) use install::Install;

use super::super::kustomize::Overlays;
use super::super::objects::Objects;
use super::tree;
use crate::shared::prelude::*;
use crate::shared::value::Value;
use install::Chart;
use knowledge::bitnami_chart;
use umbrella::Umbrella;

pub(super) fn installs(
    reader: &mut Reader<'_>,
    candidates: &[(Candidate, FileId)],
    overlays: &Overlays,
    objects: &Objects,
) -> Vec<Install> {
    let yaml = || {
        candidates
            .iter()
            .filter(|(candidate, _)| candidate.role == Role::Yaml)
            .map(|(candidate, file)| (candidate.path.as_str(), *file))
    };
    let mut written = scripts::find(reader, candidates);
    written.extend(resources::find(reader, overlays, objects));
    let mut charts: HashMap<&str, Option<Umbrella>> = HashMap::default();
    for (name, file) in yaml() {
        if path::file_name(name) == "Chart.yaml" {
            charts.insert(
                path::parent(name),
                reader.mentions(file, &["bitnami"]).then(|| Umbrella::read(reader, file)).flatten(),
            );
        } else if name.contains("helmfile") {
            written.extend(resources::of_helmfile(reader, file));
        }
    }

    let mut found = Vec::new();
    let mut used: HashSet<FileId> =
        written.iter().flat_map(|install| install.files.iter().copied()).collect();
    for install in written {
        let Chart::Local(chart) = &install.chart else {
            found.push(install);
            continue;
        };
        let mut folders = path::upwards(&install.folder).chain([""]).map(|above| path::join(above, chart));
        if let Some(Some(umbrella)) = folders.find_map(|folder| charts.get(folder.as_str())) {
            used.insert(umbrella.file);
            found.extend(umbrella.parts(reader, &install));
        }
    }
    // What no file installs is installed by hand.
    for (name, file) in yaml().filter(|(_, file)| !used.contains(file) && objects.of(*file).is_empty()) {
        match path::folders_above(name).find_map(|folder| charts.get(folder)) {
            Some(Some(umbrella)) => found.extend(of_umbrella(reader, umbrella, name, file)),
            Some(None) => {}
            None => found.extend(of_values(reader, name, file).filter(|_| !objects.is_input(file))),
        }
    }
    for install in &mut found {
        install.is_rendered = install.files.iter().any(|file| {
            path::file_name(reader.sources.name(*file)) == "Chart.yaml" && objects.is_input(*file)
        });
    }
    name_apart(reader, &mut found);
    found
}

/// `Chart.yaml` stands for the chart with its own values, and each other values file for the chart with that file.
fn of_umbrella(reader: &Reader<'_>, umbrella: &Umbrella, name: &str, file: FileId) -> Vec<Install> {
    let mut whole = Install::new(Chart::Bitnami, Span::new(umbrella.file, 0..0), &umbrella.folder);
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

/// Values whose keys show that they are for this chart.
fn of_values(reader: &Reader<'_>, name: &str, file: FileId) -> Option<Install> {
    reader
        .mentions(
            file,
            &["interbroker", "minId", "controllerOnly", "overrideConfiguration", "replicaCount", "sasl:"],
        )
        .then_some(())?;
    let values: Value = tree::document(&reader.yaml(file))?;
    let has_image = Chart::remote(&values.str("image.repository").replace("legacy", ""), "").is_some();
    let has_roles = values.has("controller.replicaCount") || values.has("listeners.client");
    (has_image && has_roles || bitnami_chart::has_own_keys(|key| values.has(key))).then_some(())?;
    let mut install = Install::new(Chart::Bitnami, values.entries().first()?.0.span(), path::parent(name));
    install.add_file(reader, file);
    Some(install)
}

/// Several releases in one folder are named after their last values file, or after the file that installs them.
fn name_apart(reader: &Reader<'_>, installs: &mut [Install]) {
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
