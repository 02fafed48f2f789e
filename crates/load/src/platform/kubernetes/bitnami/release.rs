//! Describes an installation of Bitnami's chart for the model: its values, its possible chart versions, and what is unknown.

use super::super::installs::ChartInstall;
use super::values::is_blank;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::bitnami_chart::{self, ChartVersion, KeyReplacement};
use kraftlint_model::{BitnamiRelease, ChartValue, MissingReleaseInput};

/// How many levels of the values are recorded. The chart has no key that is nested deeper.
const MAX_DEPTH: usize = 4;

/// Returns the release that `install` creates. Its `folder` is set later, if objects are generated for it.
pub(super) fn describe(install: &ChartInstall) -> BitnamiRelease {
    let mut values = Vec::new();
    flatten(&install.values, "", MAX_DEPTH, &mut values);
    let versions = possible_versions(install, &values);
    let missing_input = find_missing_input(install, &versions);
    BitnamiRelease {
        folder: None,
        files: install.files.clone(),
        place: install.version.as_ref().map_or(install.place, Text::span),
        has_unknown_name: install.name.is_none() || install.namespace.is_none(),
        is_installed_by_hand: install.is_installed_manually,
        versions,
        parent_key: install.parent_key.clone(),
        values,
        missing_input,
    }
}

/// Appends the non-blank entries of `section` to `flattened`, down to `depth` levels.
///
/// `prefix` is the path of the section with a trailing dot, such as `controller.`, and is empty at the top level.
fn flatten(section: &YamlValue, prefix: &str, depth: usize, flattened: &mut Vec<ChartValue>) {
    if depth == 0 {
        return;
    }

    for (key, value) in section.entries().iter().filter(|(_, value)| !is_blank(value)) {
        // `controller.replicaCount: 3`, written as one key, must not look like the nested key that the chart reads.
        let path = if bitnami_chart::is_path_as_key(prefix.trim_end_matches('.'), key.as_str()) {
            format!("{prefix}{}", key.as_str().replace('.', "\\."))
        } else {
            format!("{prefix}{key}")
        };
        let items = value.list().iter().filter_map(YamlValue::scalar).cloned().collect();
        flattened.push(ChartValue {
            path: path.clone(),
            key: key.span(),
            value: value.scalar().cloned(),
            items,
        });
        flatten(value, &(path + "."), depth - 1, flattened);
    }
}

/// Returns the chart versions that the installation may use, the oldest first.
fn possible_versions(install: &ChartInstall, values: &[ChartValue]) -> Vec<ChartVersion> {
    let mut versions = ChartVersion::allowed_by(install.version.as_ref().map_or("", Text::as_str));

    // Without a pinned version, Helm takes the newest, which is no older than the version that the values were written for.
    // If even the newest allowed version lacks one of the keys, all allowed versions are kept.
    let oldest_with_all_keys =
        values.iter().map(|value| bitnami_chart::first_version_with(&value.path)).max();
    if let Some(oldest) = oldest_with_all_keys
        && versions.last().is_some_and(|newest| *newest >= oldest)
    {
        versions.retain(|version| *version >= oldest);
    }

    // No file names the version of a chart that is installed by hand, so the keys are the only evidence.
    if install.is_installed_manually {
        retain_best_matching_versions(&mut versions, values);
    }
    versions
}

/// Keeps only the `versions` that ignore the fewest of `values`, not counting keys that have no replacement.
///
/// Does nothing if a version before 24 is possible, because such values may be for a version that is too old to be known.
fn retain_best_matching_versions(versions: &mut Vec<ChartVersion>, values: &[ChartValue]) {
    if versions.iter().any(|version| *version < ChartVersion::WITH_ROLES) {
        return;
    }

    let count_ignored_keys = |version: &ChartVersion| {
        let reasons = values.iter().filter_map(|value| bitnami_chart::why_unread(&value.path, *version));
        reasons.filter(|reason| reason.replacement != KeyReplacement::Nothing).count()
    };
    let fewest = versions.iter().map(count_ignored_keys).min();
    versions.retain(|version| Some(count_ignored_keys(version)) == fewest);
}

/// Returns the reason why the nodes of the release are not fully known, if there is one.
fn find_missing_input(install: &ChartInstall, versions: &[ChartVersion]) -> Option<MissingReleaseInput> {
    if versions.is_empty() {
        return Some(MissingReleaseInput::UnsupportedVersion);
    }
    if let Some(span) = install
        .unreadable_values
        .or(install.possible_extra_values)
        .or_else(|| unknown_section(&install.values))
    {
        return Some(MissingReleaseInput::UnreadableValues(span));
    }
    (versions.len() > 1).then_some(MissingReleaseInput::UnpinnedVersion)
}

/// Returns the span of a variable that stands for a whole section, as in `controller: ${CONTROLLER}`.
fn unknown_section(values: &YamlValue) -> Option<Span> {
    ["controller", "broker", "kraft", "listeners"]
        .into_iter()
        .filter_map(|key| values.get(key).scalar())
        .find(|text| text.slice().is_all_hole() && text.known_str().is_none())
        .map(Text::span)
}
