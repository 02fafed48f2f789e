//! Finds out which release of an operator the files install.

use super::super::objects::KubernetesObjects;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;

/// The names by which files refer to an operator when they install it.
pub(crate) struct OperatorNames {
    /// A substring of both `chart` and `image_prefix`, with which unrelated files and arguments are skipped.
    keyword: &'static str,
    /// The name of the Helm chart.
    chart: &'static str,
    /// The text before the tag in a reference to the operator's image.
    image_prefix: &'static str,
}

pub(crate) const STRIMZI: OperatorNames =
    OperatorNames { keyword: "strimzi", chart: "strimzi-kafka-operator", image_prefix: "strimzi/operator:" };
pub(crate) const CONFLUENT: OperatorNames = OperatorNames {
    keyword: "confluent",
    chart: "confluent-for-kubernetes",
    image_prefix: "/confluent-operator:",
};

/// What the files of one folder say about the operator's release.
enum InstalledRelease {
    Unique(Text),
    Conflicting,
}

/// The releases of one operator that the files install.
pub(crate) struct InstalledOperators {
    /// Each installation is recorded for the nearest enclosing folder with a `Kafka` resource in or below it, or else for the root.
    by_folder: HashMap<String, InstalledRelease>,
}

impl InstalledOperators {
    /// Searches the scripts and YAML files among `candidates`, provided that there is a `Kafka` resource.
    pub(crate) fn find(
        names: &OperatorNames,
        reader: &Reader<'_>,
        candidates: &[(Candidate, FileId)],
        objects: &KubernetesObjects,
    ) -> InstalledOperators {
        let clusters = objects.applied(&reader.sources).filter(|(_, object)| object.is_kind("Kafka"));
        let folders_with_clusters: HashSet<&str> =
            clusters.flat_map(|(folder, _)| path::upwards(folder)).collect();
        let mut installed = InstalledOperators { by_folder: HashMap::default() };
        if folders_with_clusters.is_empty() {
            return installed;
        }

        for (candidate, file) in
            candidates.iter().filter(|(_, file)| reader.mentions(*file, &[names.keyword]))
        {
            let folder = path::upwards(path::parent(&candidate.path))
                .find(|folder| folders_with_clusters.contains(folder));
            for release in releases_in_file(names, reader, objects, candidate.role, *file) {
                installed.record(folder.unwrap_or(""), &release);
            }
        }
        installed
    }

    /// Records that a file installs `release` for `folder`. A second, different release makes the folder conflicting.
    fn record(&mut self, folder: &str, release: &Text) {
        let recorded = self
            .by_folder
            .entry(folder.to_owned())
            .or_insert_with(|| InstalledRelease::Unique(release.clone()));
        if matches!(recorded, InstalledRelease::Unique(earlier) if earlier.as_str() != release.as_str()) {
            *recorded = InstalledRelease::Conflicting;
        }
    }

    /// Returns the release that the files nearest to `folder` install, or `None` if there are no such files or they disagree.
    pub(crate) fn release_near(&self, folder: &str) -> Option<&Text> {
        match path::upwards(folder).chain([""]).find_map(|ancestor| self.by_folder.get(ancestor))? {
            InstalledRelease::Unique(release) => Some(release),
            InstalledRelease::Conflicting => None,
        }
    }
}

/// Returns the operator releases that the commands and the YAML values in `file` install.
fn releases_in_file(
    names: &OperatorNames,
    reader: &Reader<'_>,
    objects: &KubernetesObjects,
    role: Role,
    file: FileId,
) -> Vec<Text> {
    let scripts = reader.scripts_mentioning(role, file, &[names.chart, "strimzi.io/install/"]);
    let commands = scripts.iter().flat_map(|script| &script.commands);
    let mut releases = Vec::from_iter(commands.filter_map(|command| release_in_command(names, command)));

    if role == Role::Yaml && reader.mentions(file, &[names.chart, names.image_prefix]) {
        for root in objects.documents_in(reader, file) {
            releases.extend(root.walk().filter_map(|(_, value)| release_in_yaml(names, value)));
        }
    }
    releases
}

/// Returns the operator release that a command installs from a chart or from a download URL.
fn release_in_command(names: &OperatorNames, command: &Command) -> Option<Text> {
    let mut operator_words =
        command.words.iter().map(|word| &word.text).filter(|word| word.as_str().contains(names.keyword));
    // `kubectl create -f https://strimzi.io/install/latest` installs whichever release is the newest.
    if let Some(url) = operator_words.clone().find(|word| word.as_str().contains("strimzi.io/install/latest"))
    {
        return Some(Text::decoded("latest", url.span()));
    }
    if !operator_words.clone().any(|word| word.as_str().contains(names.chart)) {
        return None;
    }

    operator_words
        .find_map(|word| release_after(word, "/download/"))
        .or_else(|| command.value("--version").map(|release| Text::decoded(release.as_str(), release.span())))
}

/// Returns the operator release that a YAML value names.
///
/// The value is the operator's image, a download URL, or a mapping that names the chart for Flux, Argo CD, Kustomize, Helmfile or
/// another chart.
fn release_in_yaml(names: &OperatorNames, value: &YamlValue) -> Option<Text> {
    if let Some(text) = value.scalar() {
        return release_after(text, names.image_prefix)
            .or_else(|| release_after(text, &format!("{}/releases/download/", names.chart)));
    }

    let names_chart =
        ["chart", "name", "url", "repoURL"].iter().any(|key| value.str(key).ends_with(names.chart));
    if !names_chart {
        return None;
    }
    ["version", "targetRevision", "ref.tag", "ref.semver"].iter().find_map(|key| value.text(key))
}

/// Returns the part of `text` that follows `prefix`, up to the next path segment or an image digest.
fn release_after(text: &Text, prefix: &str) -> Option<Text> {
    let (before, rest) = text.as_str().split_once(prefix)?;
    let start = before.len() + prefix.len();
    let length = rest.find(['/', '@']).unwrap_or(rest.len());
    Some(text.slice().range(start..start + length).to_text())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reads_release_from_install_commands() {
        for (line, release) in [
            ("helm install strimzi strimzi/strimzi-kafka-operator --version 0.43.0 -n kafka", Some("0.43.0")),
            (
                "kubectl apply -f https://github.com/strimzi/strimzi-kafka-operator/releases/download/0.45.1/x.yaml",
                Some("0.45.1"),
            ),
            ("helm install strimzi strimzi/strimzi-kafka-operator --version=0.46.0", Some("0.46.0")),
            ("helm install strimzi strimzi/strimzi-kafka-operator", None),
            ("helm install cleaner strimzi/strimzi-drain-cleaner --version 1.2.0", None),
        ] {
            let script = script::parse_script(Sources::default().add("up.sh", line), line);
            let found = script.commands.iter().find_map(|command| release_in_command(&STRIMZI, command));
            assert_eq!(found.as_ref().map(Text::as_str), release, "{line}");
        }
    }
}
