//! Charts that deploy Kafka, their releases and their values.

use std::ops::Range;

use crate::platform::kubernetes::Manifests;
use crate::platform::kubernetes::charts::{ChartFolder, ChartFolders};
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs::{self, names_server};
use crate::shared::yaml::yaml_fields::at;
use kraftlint_model::{UnreadDeployment, UnreadKind};
use kraftlint_reading::yaml::NodeId;

/// Values that only a chart for Kafka has (bitnami/charts `kafka`, 22 to 32).
const OWN_VALUES: [&[&str]; 14] = [
    &["kraft", "enabled"],
    &["kraft", "clusterId"],
    &["listeners", "client", "protocol"],
    &["listeners", "controller", "protocol"],
    &["listeners", "interbroker"],
    &["sasl", "client", "users"],
    &["sasl", "interbroker"],
    &["auth", "interBrokerProtocol"],
    &["controller", "controllerOnly"],
    &["controller", "minId"],
    &["broker", "minId"],
    &["provisioning", "topics"],
    &["offsetsTopicReplicationFactor"],
    &["autoCreateTopicsEnable"],
];

/// Values that other charts have, too.
const COMMON_VALUES: [&[&str]; 6] = [
    &["controller", "replicaCount"],
    &["broker", "replicaCount"],
    &["replicaCount"],
    &["extraConfig"],
    &["extraConfigYaml"],
    &["overrideConfiguration"],
];

/// A release has one word of each list.
const WORDS: [&[&str]; 2] = [&["helm", "chart", "Chart"], &["kafka", "kraft", "cp-"]];

/// The charts for Kafka that were not given to Helm.
pub(super) fn charts(reader: &Reader<'_>, manifests: &Manifests) -> Vec<UnreadDeployment> {
    let unread = |chart: &ChartFolder| {
        let values = chart.parts.iter().map(|part| reader.sources.name(*part)).filter(|name| is_values(name));
        let form = UnreadKind::Chart(values.map(|name| path::relative(name, &chart.folder)).collect());
        Some(UnreadDeployment { span: chart.sign?, form })
    };
    manifests
        .charts
        .iter()
        .filter(|chart| !manifests.rendered.tried.contains(&chart.file))
        .filter_map(unread)
        .collect()
}

/// Is the file a template or the values of a chart that is reported as a whole?
pub(crate) fn is_part_of_chart(charts: &ChartFolders, file: &str) -> bool {
    let is_part = |folder: &str| is_values(file) || path::is_below(file, &path::child(folder, "templates"));
    path::folders_above(file).any(|folder| charts.is_for_kafka(folder) && is_part(folder))
}

/// The `Chart.yaml` of each chart whose own templates speak of Kafka.
pub(super) fn with_templates_for_kafka(
    reader: &Reader<'_>,
    candidates: &[(Candidate, FileId)],
) -> HashSet<FileId> {
    let chart = |(candidate, file): &(Candidate, FileId)| {
        let templates =
            path::folders_above(&candidate.path).find(|folder| path::file_name(folder) == "templates")?;
        let chart = reader.sources.find(&path::child(path::parent(templates), "Chart.yaml"))?;
        reader.says(*file, &["kafka", "Kafka", "KAFKA"]).then_some(chart)
    };
    candidates.iter().filter_map(chart).collect()
}

fn is_values(file: &str) -> bool {
    path::file_name(file).contains("values")
}

/// The chart for Kafka that a text installs: with Helm itself, Flux, Argo CD, Helmfile, Skaffold, Ansible or Terraform.
pub(super) fn release(text: &[u8]) -> Option<Range<usize>> {
    let says = |words: &&[&str]| words.iter().any(|word| kafka_signs::has_in_line(text, word));
    if !WORDS.iter().all(says) {
        return None;
    }

    let mut is_in_command = false;
    kafka_signs::lines(text).find_map(|line| {
        let words = || line.text.split_whitespace().map(|word| word.trim_matches(['"', '\'', '@']));
        let installs = is_in_command
            || line.text.contains("helm")
                && words()
                    .skip_while(|word| *word != "helm")
                    .any(|word| matches!(word, "install" | "upgrade"));
        is_in_command = installs && line.text.ends_with('\\');
        let chart = match line.pair() {
            // A word without a slash is the name of the release or of its namespace.
            _ if installs => words()
                .find(|word| (word.contains('/') || line.text.contains("--repo")) && names_server(word))?,
            // With a version, it is the label of a rendered object.
            Some(("chart", label))
                if label.ends_with(|c: char| c.is_ascii_digit()) && !label.contains('/') =>
            {
                return None;
            }
            Some(("chart" | "chart_ref" | "remoteChart" | "repoURL" | "url", chart))
                if !chart.starts_with("http") =>
            {
                chart
            }
            _ => return None,
        };
        let is_chart = line.pair().is_none_or(|(key, _)| !matches!(key, "repoURL" | "url"))
            || chart.starts_with("oci://");
        (is_chart && names_server(chart)).then(|| line.place(chart))
    })
}

/// The releases in `files`, and the values files among `candidates`.
pub(super) fn releases_and_values(
    reader: &Reader<'_>,
    candidates: &[(Candidate, FileId)],
    files: &[FileId],
) -> Vec<UnreadDeployment> {
    let place = |file: &FileId| {
        // Most files are ruled out before they are parsed.
        if !WORDS.iter().all(|words| reader.mentions(*file, words)) {
            return None;
        }
        release(reader.sources.file(*file).bytes())?;
        Some(Span::new(*file, release(reader.code(*file).as_str().as_bytes())?))
    };
    let mut found: Vec<UnreadDeployment> = files
        .iter()
        .filter_map(place)
        .map(|span| UnreadDeployment { span, form: UnreadKind::Release })
        .collect();
    let with_release: HashSet<&str> =
        found.iter().map(|one| path::parent(reader.sources.name(one.span.file))).collect();
    let may_be_values = |(candidate, file): &&(Candidate, FileId)| {
        let has_all = |keys: &&[&str]| keys.iter().all(|key| reader.mentions(*file, &[key]));
        candidate.role == Role::Yaml
            && !reader.is_manifest_or_workflow(*file)
            && !reader.mentions(*file, &["\nkind:"])
            && OWN_VALUES.iter().chain(&COMMON_VALUES).any(has_all)
    };
    for (candidate, file) in candidates.iter().filter(may_be_values) {
        let (folder, name) = (path::parent(&candidate.path), path::file_name(&candidate.path));
        let stem = name.split('.').next().unwrap_or(name).replace("values", "");
        let is_named = names_server(&stem)
            || name.starts_with("values") && (names_server(folder) || with_release.contains(folder));
        found.extend(
            values(&reader.yaml(*file), is_named)
                .map(|span| UnreadDeployment { span, form: UnreadKind::Values }),
        );
    }
    found
}

/// A key that shows values for Kafka: at the top, or one level down as in an umbrella chart.
fn values(tree: &YamlTree, is_named: bool) -> Option<Span> {
    let sign = |node: NodeId, is_named: bool| {
        let has_both_roles =
            ["controller", "broker"].iter().all(|role| at(tree, node, &[role, "replicaCount"]).is_some());
        let image = at(tree, node, &["image", "repository"]).and_then(|image| tree.str(image));

        let mut keys = OWN_VALUES.iter().find(|keys| at(tree, node, keys).is_some());
        if keys.is_none() && image.map_or(is_named || has_both_roles, names_server) {
            keys = COMMON_VALUES.iter().find(|keys| at(tree, node, keys).is_some());
        }
        Some(tree.span(tree.get(node, keys?.first()?)?.key))
    };
    let root = *tree.documents().first().filter(|root| tree.get(**root, "kind").is_none())?;
    let mut below = tree.entries(root).into_iter();
    sign(root, is_named)
        .or_else(|| below.find_map(|entry| sign(entry.value, tree.str(entry.key).is_some_and(names_server))))
}
