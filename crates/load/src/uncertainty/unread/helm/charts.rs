//! Finds the local Helm charts for Kafka that were not rendered, and the files that belong to a chart.

use crate::platform::kubernetes::Manifests;
use crate::platform::kubernetes::charts::ChartFolders;
use crate::shared::prelude::*;
use kraftlint_model::{UnreadDeployment, UnreadKind};

/// Returns the charts for Kafka that kraftlint has not tried to render.
pub(crate) fn find_unrendered(reader: &Reader<'_>, manifests: &Manifests) -> Vec<UnreadDeployment> {
    let mut unread = Vec::new();
    for chart in manifests.charts.iter() {
        let Some(span) = chart.kafka_anchor else { continue };
        if manifests.rendered.attempted_files.contains(&chart.chart_yaml) {
            continue;
        }

        let values_files = chart
            .yaml_files
            .iter()
            .map(|part| reader.sources.name(*part))
            .filter(|name| is_values_file(name))
            .map(|name| path::relative(name, &chart.folder))
            .collect();
        unread.push(UnreadDeployment { span, kind: UnreadKind::Chart(values_files) });
    }
    unread
}

/// Returns `true` if `file` is a template or a values file of a chart for Kafka. Such a chart is reported as a whole.
pub(crate) fn is_part_of_chart(charts: &ChartFolders, file: &str) -> bool {
    let is_template_or_values = |chart_folder: &str| {
        is_values_file(file) || path::is_below(file, &path::child(chart_folder, "templates"))
    };
    path::folders_above(file).any(|folder| charts.has_kafka_chart_at(folder) && is_template_or_values(folder))
}

/// Returns the `Chart.yaml` of each chart whose own templates mention Kafka.
pub(crate) fn with_kafka_templates(
    reader: &Reader<'_>,
    candidates: &[(Candidate, FileId)],
) -> HashSet<FileId> {
    let mut charts = HashSet::default();
    for (candidate, file) in candidates {
        if let Some(chart) = chart_of_template(&reader.sources, &candidate.path)
            && reader.code_contains(*file, &["kafka", "Kafka", "KAFKA"])
        {
            charts.insert(chart);
        }
    }
    charts
}

/// Returns the `Chart.yaml` next to the nearest `templates` folder above `file`.
fn chart_of_template(sources: &Sources, file: &str) -> Option<FileId> {
    let templates = path::folders_above(file).find(|folder| path::file_name(folder) == "templates")?;
    sources.find(&path::child(path::parent(templates), "Chart.yaml"))
}

fn is_values_file(file: &str) -> bool {
    path::file_name(file).contains("values")
}
