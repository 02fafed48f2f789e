//! Handles templates that query the cluster with `.Capabilities` or `lookup`, which `helm template` cannot answer.

use std::collections::BTreeSet;

use super::super::charts::files_deploy_kafka;
use super::chart_values::ChartValues;
use super::package::ChartPackage;
use super::template::{self, TemplatePart};
use super::values;
use crate::shared::prelude::*;

/// The API groups of the Kafka operators.
const OPERATOR_API_GROUPS: [&str; 3] = ["kafka.strimzi.io", "core.strimzi.io", "platform.confluent.io"];

/// The expressions with which a template queries the cluster.
const CLUSTER_QUERIES: [&str; 2] = [".Capabilities", "lookup "];

/// Returns the operator APIs, such as `kafka.strimzi.io/v1beta2`, in the templates that check capabilities.
///
/// Helm is told that these APIs exist, because whoever installs the chart to get Kafka has the operator.
pub(super) fn operator_api_versions(sources: &Sources, package: &ChartPackage) -> BTreeSet<String> {
    let mut api_versions = BTreeSet::new();
    for text in package.templates().map(|file| template::file_text(sources, file)) {
        // Matches both `.Capabilities` and a helper such as `common.capabilities.apiVersions.has`.
        if text.as_str().contains("apabilities") {
            let words = text.as_str().split(|c: char| !c.is_ascii_alphanumeric() && !"./".contains(c));
            api_versions.extend(words.filter(|word| is_operator_api(word)).map(str::to_owned));
        }
    }
    api_versions
}

fn is_operator_api(api: &str) -> bool {
    api.split_once('/').is_some_and(|(group, _)| OPERATOR_API_GROUPS.contains(&group))
}

/// Returns the first cluster query of each template that defines Kafka nodes but is not among the `rendered_templates`.
pub(super) fn queries_hiding_nodes(
    reader: &Reader<'_>,
    package: &ChartPackage,
    rendered_templates: &HashSet<FileId>,
) -> Vec<Span> {
    let patterns = query_patterns(reader, package);
    let defaults = package.default_values(reader);

    let mut queries = Vec::new();
    for (chart_keys, folder) in &package.chart_folders {
        let values = ChartValues::new(values::nested(&defaults, chart_keys));
        for (name, file) in package.files_with_prefix(format!("{folder}/templates/")) {
            // Helm prints no manifest for helpers such as `_helpers.tpl`, or for the notes.
            let is_manifest = !path::file_name(name).starts_with('_') && name != "NOTES.txt";
            if is_manifest && !rendered_templates.contains(&file) && files_deploy_kafka(reader, &[file]) {
                queries.extend(first_query(&template::file_text(&reader.sources, file), &patterns, &values));
            }
        }
    }
    queries
}

/// Returns the [`CLUSTER_QUERIES`], and the quoted name of each named template that contains one.
fn query_patterns(reader: &Reader<'_>, package: &ChartPackage) -> Vec<String> {
    let mut patterns = Vec::from(CLUSTER_QUERIES.map(str::to_owned));
    for file in package.templates().filter(|file| reader.mentions(*file, &CLUSTER_QUERIES)) {
        let text = template::file_text(&reader.sources, file);
        let lines = template::parse_lines(text.file(), text.as_str());
        for (name, body) in template::named_templates(&lines) {
            if body.iter().flatten().any(|part| contains_any(part.text, &CLUSTER_QUERIES)) {
                patterns.push(format!("\"{name}\""));
            }
        }
    }
    patterns
}

/// Returns the first condition or assignment that contains one of the `patterns`, unless the values disable the template before it.
fn first_query(text: &Text, patterns: &[String], values: &ChartValues<'_>) -> Option<Span> {
    for part in template::parse_lines(text.file(), text.as_str()).into_iter().flatten() {
        let is_condition = matches!(part.keyword(), Some("if" | "else" | "with"));
        let is_assignment = part.text.contains(":=");
        if !is_condition && !is_assignment {
            continue;
        }
        if is_disabled_by_values(&part, values) {
            return None;
        }
        if patterns.iter().any(|pattern| part.text.contains(pattern)) {
            return Some(part.span);
        }
    }
    None
}

/// Returns `true` for an `if` that requires a false value such as `.Values.kafka.enabled` or `.Values.kafkaEnabled`.
///
/// Only keys that end in `enabled` or `Enabled` count, and a condition with `or` or `not` is not evaluated.
fn is_disabled_by_values(condition: &TemplatePart<'_>, values: &ChartValues<'_>) -> bool {
    let requires_all_values = condition.keyword() == Some("if")
        && !condition.text.contains("or ")
        && !condition.text.contains("not ");
    requires_all_values
        && condition
            .value_paths()
            .any(|path| path.ends_with("nabled") && values.is_truthy(path) == Some(false))
}
