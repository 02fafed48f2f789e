//! The release of an operator that the files install.

use super::super::objects::KubernetesObjects;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;

/// The names by which files install an operator.
pub(crate) struct OperatorNames {
    /// A part of both others.
    word: &'static str,
    chart: &'static str,
    image: &'static str,
}

pub(crate) const STRIMZI: OperatorNames =
    OperatorNames { word: "strimzi", chart: "strimzi-kafka-operator", image: "strimzi/operator:" };
pub(crate) const CONFLUENT: OperatorNames =
    OperatorNames { word: "confluent", chart: "confluent-for-kubernetes", image: "/confluent-operator:" };

/// For each folder with clusters below it, the release that the nearest files name; `None` if they name several.
pub(crate) struct InstalledOperators(HashMap<String, Option<Text>>);

impl InstalledOperators {
    pub(crate) fn find(
        names: &OperatorNames,
        reader: &Reader<'_>,
        candidates: &[(Candidate, FileId)],
        objects: &KubernetesObjects,
    ) -> InstalledOperators {
        let clusters = objects.applied(&reader.sources).filter(|(_, object)| object.is("Kafka"));
        let folders: HashSet<&str> = clusters.flat_map(|(folder, _)| path::upwards(folder)).collect();
        let mut found: HashMap<String, Option<Text>> = HashMap::default();
        for (candidate, file) in
            candidates.iter().filter(|(_, file)| !folders.is_empty() && reader.mentions(*file, &[names.word]))
        {
            let scripts = reader.scripts_with(candidate.role, *file, &[names.chart, "strimzi.io/install/"]);
            let commands = scripts.iter().flat_map(|script| &script.commands);
            let mut releases = Vec::from_iter(commands.filter_map(|command| of_command(names, command)));
            if candidate.role == Role::Yaml && reader.mentions(*file, &[names.chart, names.image]) {
                for root in objects.values(reader, *file) {
                    releases.extend(root.walk().filter_map(|(_, value)| of_value(names, value)));
                }
            }
            let top = path::upwards(path::parent(&candidate.path)).find(|folder| folders.contains(folder));
            for release in releases {
                let known =
                    found.entry(top.unwrap_or("").to_owned()).or_insert_with(|| Some(release.clone()));
                known.take_if(|known| known.as_str() != release.as_str());
            }
        }
        InstalledOperators(found)
    }

    pub(crate) fn near(&self, folder: &str) -> Option<&Text> {
        path::upwards(folder).chain([""]).find_map(|top| self.0.get(top))?.as_ref()
    }
}

/// The operator release that a command installs from a chart or a download.
fn of_command(names: &OperatorNames, command: &Command) -> Option<Text> {
    let mut words =
        command.words.iter().map(|word| &word.text).filter(|word| word.as_str().contains(names.word));
    if let Some(latest) = words.clone().find(|word| word.as_str().contains("strimzi.io/install/latest")) {
        return Some(Text::decoded("latest", latest.span()));
    }

    if !words.clone().any(|word| word.as_str().contains(names.chart)) {
        return None;
    }
    let downloaded = words.find_map(|word| after(word, "/download/"));
    downloaded
        .or_else(|| command.value("--version").map(|release| Text::decoded(release.as_str(), release.span())))
}

/// From the operator's image, a download, or its chart in Flux, Argo CD, Kustomize, Helmfile or another chart.
fn of_value(names: &OperatorNames, value: &YamlValue) -> Option<Text> {
    if let Some(text) = value.scalar() {
        return after(text, names.image)
            .or_else(|| after(text, &format!("{}/releases/download/", names.chart)));
    }
    ["chart", "name", "url", "repoURL"].iter().find(|key| value.str(key).ends_with(names.chart))?;
    ["version", "targetRevision", "ref.tag", "ref.semver"].iter().find_map(|key| value.text(key))
}

/// The release that follows `start`.
fn after(text: &Text, start: &str) -> Option<Text> {
    let (before, rest) = text.as_str().split_once(start)?;
    let from = before.len() + start.len();
    Some(text.slice().range(from..from + rest.find(['/', '@']).unwrap_or(rest.len())).to_text())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reads_releases() {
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
            let found = script.commands.iter().find_map(|command| of_command(&STRIMZI, command));
            assert_eq!(found.as_ref().map(Text::as_str), release, "{line}");
        }
    }
}
