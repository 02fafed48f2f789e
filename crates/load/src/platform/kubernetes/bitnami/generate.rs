//! Generates the Kubernetes objects of a release of Bitnami's chart, keeping only what holds for all its possible chart versions.

use super::super::installs::ChartInstall;
use super::super::objects::{GeneratedObjects, KubernetesObject, KubernetesObjects};
use super::chart;
use super::intersection::intersect;
use super::values::BitnamiValues;
use crate::platform::copies;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::bitnami_chart::ChartVersion;
use kraftlint_model::{BitnamiRelease, MissingReleaseInput, Variant, VariantKind};
use kraftlint_reading::budget::{Budget, BudgetLimit, over_limit_gap};

/// The most pods that a StatefulSet may have. The chart builds lists with an entry for each pod, such as the voters.
const MAX_PODS: usize = 256;
const TOO_MANY_PODS: BudgetLimit = "it has more than 256 pods of one kind, which is the limit";

/// The result of generating the objects of one release.
enum Outcome {
    Generated(Box<GeneratedObjects>),
    /// No chart version is possible, or the possible versions create different StatefulSets.
    NoCommonPods,
    /// The value at this span decides which objects exist, but is unknown.
    UnknownValue(Span),
}

/// Adds the objects of `install` to `objects`, and records their folder in `release`, or the unknown value that they depend on.
///
/// If the release exceeds a limit, logs a gap instead, and clears `release.missing_input`.
pub(super) fn add_objects(
    reader: &mut Reader<'_>,
    install: &ChartInstall,
    release: &mut BitnamiRelease,
    objects: &mut KubernetesObjects,
    budget: &Budget,
) {
    if let Err(limit) = charge_budget(install, &release.versions, budget) {
        let consequence = "this release of Bitnami's chart was not checked";
        reader.log.left_out.push(over_limit_gap(limit, install.place, consequence));
        // The gap already explains why the release has no nodes.
        release.missing_input = None;
        return;
    }

    match generate(install, &release.versions, objects) {
        Outcome::Generated(generated) => {
            objects.add_generated(*generated);
            release.folder = objects.generated.last().map(|generated| generated.folder.clone());
        }
        Outcome::NoCommonPods => {}
        Outcome::UnknownValue(span) => {
            release.missing_input = Some(MissingReleaseInput::UnreadableValues(span))
        }
    }
}

/// Charges `budget` for the pods of the largest StatefulSet, once for each chart version. Also fails above [`MAX_PODS`].
fn charge_budget(
    install: &ChartInstall,
    versions: &[ChartVersion],
    budget: &Budget,
) -> Result<(), BudgetLimit> {
    let mut most_pods = 0;
    for version in versions {
        let values = BitnamiValues::new(install, *version);
        for role in values.roles() {
            most_pods = most_pods.max(values.pod_count(role));
        }
    }

    if most_pods > MAX_PODS {
        return Err(TOO_MANY_PODS);
    }
    copies::charge_for_copies(budget, most_pods, || versions.len() * copies::BYTES_OF_NODE)
}

/// Builds the objects of the newest of `versions`, with holes where an older version gives a different result.
fn generate(install: &ChartInstall, versions: &[ChartVersion], objects: &KubernetesObjects) -> Outcome {
    let values_by_version: Vec<_> =
        versions.iter().map(|version| BitnamiValues::new(install, *version)).collect();
    let Some((newest, older)) = values_by_version.split_last() else { return Outcome::NoCommonPods };

    let mut manifests = chart::build_objects(newest);
    for values in older {
        let has_same_stateful_sets =
            values.has_roles() == newest.has_roles() && values.roles() == newest.roles();
        if !has_same_stateful_sets {
            return Outcome::NoCommonPods;
        }
        intersect_objects(&mut manifests, &chart::build_objects(values));
    }
    if let Some(span) = values_by_version.iter().find_map(BitnamiValues::unknown_deciding_value) {
        return Outcome::UnknownValue(span);
    }

    // Argo CD renders the chart at each sync, so a random cluster id changes each time.
    // This is only recorded if a single chart version is possible.
    let random_cluster_id =
        if install.is_synced_by_argo && older.is_empty() { chart::random_cluster_id(newest) } else { None };
    let values_file = install.value_files.last().copied().unwrap_or(install.place.file);
    Outcome::Generated(Box::new(GeneratedObjects {
        variant: Variant::new(
            VariantKind::BitnamiValues,
            &install.folder,
            values_file,
            install.value_files.clone(),
        ),
        folder: install.folder.clone(),
        installers: Vec::from_iter(install.installer()),
        objects: manifests.into_iter().filter_map(KubernetesObject::from_value).collect(),
        // A file that also has Kubernetes objects is still applied as written.
        inputs: install
            .value_files
            .iter()
            .copied()
            .filter(|file| objects.written_in(*file).is_empty())
            .collect(),
        random_values: random_cluster_id.into_iter().collect(),
    }))
}

/// Reduces each of `objects` to what it has in common with the object of the same kind and name in `others`, if there is one.
fn intersect_objects(objects: &mut [YamlValue], others: &[YamlValue]) {
    for object in objects {
        let is_counterpart = |other: &&YamlValue| {
            ["kind", "metadata.name"].iter().all(|key| other.str(key) == object.str(key))
        };
        if let Some(counterpart) = others.iter().find(is_counterpart) {
            *object = intersect(object, counterpart);
        }
    }
}
