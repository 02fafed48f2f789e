//! Bitnami's Helm chart for Kafka, from its values alone: hardly anyone keeps the chart itself.
//!
//! `find` gives each installation with its merged values. `chart` makes of them the few objects that Helm would make, with texts that point
//! into the values. From there on they are manifests like the chart's rendered output, and `init` finishes the settings of each pod of either.

mod by_hand;
mod chart;
mod common;
mod find;
mod init;
mod layered_properties;
mod listeners;
mod settings;
mod setup;
mod umbrella;
mod values;

use super::applied::releases::{ReleaseInFiles, ReleasesInFiles};
use super::installs::{ChartInstall, slips};
use super::kustomize::KustomizeOverlays;
use super::objects::{ChartInput, GeneratedObjects, KubernetesObject, KubernetesObjects};
use super::workload::WorkloadObject;
use crate::platform::copies;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::bitnami_chart::{self, ChartVersion};
use kraftlint_model::kubernetes::applied::ReleaseName;
use kraftlint_model::{BitnamiRelease, ChartValue, MissingReleaseInput, Variant, VariantKind};
use kraftlint_reading::budget::{Budget, BudgetLimit, beyond};
use values::{BitnamiValues, MAX_PODS, TOO_MANY_PODS, is_empty};

/// The chart has no key that is nested deeper.
const MAX_DEPTH: usize = 4;

/// Adds the objects of each release of the chart, and returns the releases. Helm has rendered the chart
/// itself for each `Chart.yaml` in `rendered`.
pub(super) fn read(
    reader: &mut Reader<'_>,
    candidates: &[(Candidate, FileId)],
    rendered: &HashSet<FileId>,
    overlays: &KustomizeOverlays,
    objects: &mut KubernetesObjects,
    budget: &Budget,
    names: &mut ReleasesInFiles<'_>,
) -> Vec<BitnamiRelease> {
    let installs = find::installs(reader, candidates, overlays, objects);
    let with_comments: HashSet<FileId> = objects.made.iter().flat_map(|made| made.inputs.clone()).collect();
    let mut noted = HashSet::default();
    let mut releases = Vec::new();
    for mut install in installs {
        let Some(ReleaseName { name, namespace }) = name_of(reader, &install, names) else {
            objects.leave_out(&install.files.iter().copied().collect());
            continue;
        };
        (install.name, install.namespace) = (name, namespace);
        install.is_rendered = rendered.contains(&install.place.file);
        install.has_passwords = reader.options.is_compared;
        slips::of_install(reader, &install);
        let mut release = release(&install);

        // If Helm has rendered the chart itself, its objects already exist.
        let is_wanted = !install.is_rendered && release.has_all_values();
        if is_wanted && let Err(limit) = afford(&install, &release.versions, budget) {
            let what = "this release of Bitnami's chart was not checked";
            reader.log.left_out.push(beyond(limit, install.place, what));
            release.lack = None;
        } else if is_wanted {
            match made(&install, &release.versions, objects) {
                Ok(None) => {}
                Ok(Some(made)) => {
                    objects.add(made);
                    release.folder = objects.made.last().map(|made| made.folder.clone());
                }
                Err(place) => release.lack = Some(MissingReleaseInput::Values(place)),
            }
        }

        for file in install.files.iter().filter(|file| noted.insert(**file)) {
            let name = reader.sources.name(*file).to_owned();
            reader.log.note(&name, true, "a release of Bitnami's chart, or its values");
            if objects.of(*file).is_empty()
                && install.value_files.contains(file)
                && !with_comments.contains(file)
            {
                reader.log.comments.extend(reader.yaml(*file).comments().to_vec());
            }
        }

        if install.is_rendered {
            release.lack = None;
        }
        if let (Some(folder), Some(&newest)) = (&release.folder, release.versions.last()) {
            let input = ChartInput { version: install.version, newest, values: install.values };
            objects.chart_inputs.insert(folder.clone(), input);
        }
        releases.push(release);
    }
    releases
}

fn name_of(
    reader: &Reader<'_>,
    install: &ChartInstall,
    names: &mut ReleasesInFiles<'_>,
) -> Option<ReleaseName> {
    let (installer, inline) = (install.installer(), [install.place.file]);
    let written = ReleaseInFiles {
        chart: install.parent_key.is_some().then_some(install.place.file),
        values: if install.value_files.is_empty() { &inline } else { &install.value_files },
        part: install.parent_key.clone(),
        installer: installer.as_ref(),
        own: ReleaseName { name: install.name.clone(), namespace: install.namespace.clone() },
    };
    names.name(reader, &written)
}

/// Does for the main process of a pod what the chart's scripts do, if the workload is from the chart.
pub(super) fn prepare<'m>(workload: &'m WorkloadObject<'m>, process: &mut Process) {
    let number = process.instance.ordinal.and_then(|number| number.try_into().ok());
    init::write_file(workload, number, process);
    setup::export_variables(number, process);
}

fn release(install: &ChartInstall) -> BitnamiRelease {
    let mut values = Vec::new();
    flatten(&install.values, "", MAX_DEPTH, &mut values);
    let mut versions = ChartVersion::allowed_by(install.version.as_ref().map_or("", Text::as_str));
    // Without a fixed version, Helm takes the newest. That is at least the one for which the values were written.
    let oldest = values.iter().map(|value| bitnami_chart::first_with(&value.path)).max();
    if versions.last().copied() >= oldest {
        versions.retain(|version| Some(*version) >= oldest);
    }
    if install.is_by_hand {
        by_hand::keep_fitting(&mut versions, &values);
    }
    let hidden = install.hidden.or(install.open_end).or_else(|| unknown_section(&install.values));
    let lack = match versions.len() {
        0 => Some(MissingReleaseInput::Knowledge),
        count => {
            hidden.map(MissingReleaseInput::Values).or((count > 1).then_some(MissingReleaseInput::Version))
        }
    };
    BitnamiRelease {
        folder: None,
        files: install.files.clone(),
        place: install.version.as_ref().map_or(install.place, Text::span),
        is_unnamed: install.name.is_none() || install.namespace.is_none(),
        is_by_hand: install.is_by_hand,
        versions,
        parent_key: install.parent_key.clone(),
        values,
        lack,
    }
}

/// A whole section, such as `controller`, that a variable stands for.
fn unknown_section(values: &YamlValue) -> Option<Span> {
    let sections = ["controller", "broker", "kraft", "listeners"].map(|key| values.get(key).scalar());
    sections
        .into_iter()
        .flatten()
        .find(|text| text.slice().is_all_hole() && text.known().is_none())
        .map(Text::span)
}

fn flatten(values: &YamlValue, above: &str, depth: usize, out: &mut Vec<ChartValue>) {
    for (key, value) in values.entries().iter().filter(|(_, value)| depth > 0 && !is_empty(value)) {
        let path = match bitnami_chart::is_path_as_key(above.trim_end_matches('.'), key.as_str()) {
            true => format!("{above}{}", key.as_str().replace('.', "\\.")),
            false => format!("{above}{key}"),
        };
        let items = value.list().iter().filter_map(YamlValue::scalar).cloned().collect();
        out.push(ChartValue { path: path.clone(), key: key.span(), value: value.scalar().cloned(), items });
        flatten(value, &(path + "."), depth - 1, out);
    }
}

/// Pays for the objects that each version of the chart makes for each pod.
fn afford(install: &ChartInstall, versions: &[ChartVersion], budget: &Budget) -> Result<(), BudgetLimit> {
    let mut most = 0;
    for version in versions {
        let values = BitnamiValues::new(install, *version);
        most = values.roles().into_iter().map(|role| values.pods(role)).fold(most, usize::max);
    }
    if most > MAX_PODS {
        return Err(TOO_MANY_PODS);
    }
    copies::afford(budget, most, || versions.len() * copies::BYTES_OF_NODE)
}

/// The objects that all of these versions make from the values, or `None` if even their pods differ.
/// The error is the place of a value that is needed but unknown.
fn made(
    install: &ChartInstall,
    versions: &[ChartVersion],
    objects: &KubernetesObjects,
) -> Result<Option<GeneratedObjects>, Span> {
    let each: Vec<BitnamiValues<'_>> =
        versions.iter().map(|version| BitnamiValues::new(install, *version)).collect();
    let Some((newest, older)) = each.split_last() else { return Ok(None) };
    let mut all = chart::objects(newest);
    for values in older {
        if values.has_roles() != newest.has_roles() || values.roles() != newest.roles() {
            return Ok(None);
        }
        let others = chart::objects(values);
        for object in &mut all {
            let is_same = |other: &&YamlValue| {
                ["kind", "metadata.name"].iter().all(|key| other.str(key) == object.str(key))
            };
            if let Some(other) = others.iter().find(is_same) {
                *object = common::common(object, other);
            }
        }
    }
    if let Some(place) = each.iter().find_map(|values| values.undecided.get()) {
        return Err(place);
    }

    let random_id = if install.is_synced && older.is_empty() { chart::random_id(newest) } else { None };
    let values = install.value_files.last().copied().unwrap_or(install.place.file);
    Ok(Some(GeneratedObjects {
        variant: Variant::new(
            VariantKind::BitnamiValues,
            &install.folder,
            values,
            install.value_files.clone(),
        ),
        folder: install.folder.clone(),
        installers: Vec::from_iter(install.installer()),
        objects: all.into_iter().filter_map(KubernetesObject::of).collect(),
        inputs: install.value_files.iter().copied().filter(|file| objects.of(*file).is_empty()).collect(),
        redrawn: random_id.into_iter().collect(),
    }))
}
