//! Finds where a file installs a Kafka chart: with Helm itself, Flux, Argo CD, Helmfile, Skaffold, Ansible or Terraform.

use std::ops::Range;

use crate::shared::prelude::*;
use crate::shared::search::kafka_signs::{self, StrippedLine, is_server_chart_or_image};

/// A text that installs a Kafka chart contains at least one keyword from each group.
const KEYWORD_GROUPS: [&[&str]; 2] = [&["helm", "chart", "Chart"], &["kafka", "kraft", "cp-"]];

/// Returns the location of the first Kafka chart that `file` installs, ignoring comments.
pub(super) fn find_in_file(reader: &Reader<'_>, file: FileId) -> Option<Span> {
    // The keywords and a search of the raw text rule out most files before `reader.code` parses them.
    if !KEYWORD_GROUPS.iter().all(|keywords| reader.mentions(file, keywords)) {
        return None;
    }
    find_installed_chart(reader.sources.file(file).bytes())?;

    let chart = find_installed_chart(reader.code(file).as_str().as_bytes())?;
    Some(Span::new(file, chart))
}

/// Returns the bytes of the first Kafka chart that `text` installs, such as `bitnami/kafka` in `helm install events bitnami/kafka`.
pub(crate) fn find_installed_chart(text: &[u8]) -> Option<Range<usize>> {
    let has_any_keyword = |keywords: &&[&str]| {
        keywords.iter().any(|keyword| kafka_signs::contains_outside_comments(text, keyword))
    };
    if !KEYWORD_GROUPS.iter().all(has_any_keyword) {
        return None;
    }

    let mut continues_command = false;
    for line in kafka_signs::lines(text) {
        let is_install_command = continues_command || runs_helm_install(line.text);
        continues_command = is_install_command && line.text.ends_with('\\');

        let reference = if is_install_command { chart_argument(line.text) } else { chart_field(line) };
        let Some(chart) = reference else { continue };

        // A URL usually names a repository of charts. Only an OCI URL names the chart itself.
        let is_url_field = line.key_and_value().is_some_and(|(key, _)| matches!(key, "repoURL" | "url"));
        if (!is_url_field || chart.starts_with("oci://")) && is_server_chart_or_image(chart) {
            return Some(line.range_of(chart));
        }
    }
    None
}

/// Returns `true` if `line` runs `helm install` or `helm upgrade`.
fn runs_helm_install(line: &str) -> bool {
    line.contains("helm")
        && words(line).skip_while(|word| *word != "helm").any(|word| matches!(word, "install" | "upgrade"))
}

/// Returns the Kafka chart in one line of a `helm install` command.
fn chart_argument(line: &str) -> Option<&str> {
    // Without `--repo`, a word that has no slash is the name of the release or of its namespace.
    words(line).find(|word| (word.contains('/') || line.contains("--repo")) && is_server_chart_or_image(word))
}

/// Returns the value of a field that may refer to a chart, such as `chart: bitnami/kafka`.
fn chart_field(line: StrippedLine<'_>) -> Option<&str> {
    match line.key_and_value()? {
        // `chart: kafka-32.4.3` is the label of a rendered object.
        ("chart", label) if label.ends_with(|c: char| c.is_ascii_digit()) && !label.contains('/') => None,
        ("chart" | "chart_ref" | "remoteChart" | "repoURL" | "url", chart) if !chart.starts_with("http") => {
            Some(chart)
        }
        _ => None,
    }
}

/// Splits a command into words, without quotes and without the `@` that silences a command in a makefile.
fn words(line: &str) -> impl Iterator<Item = &str> {
    line.split_whitespace().map(|word| word.trim_matches(['"', '\'', '@']))
}
