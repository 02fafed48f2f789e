//! Decides whether a chart can be rendered without its missing dependencies, and reports what is then omitted.
//!
//! Helm gets an empty chart in place of each missing dependency. A template that fails as a result is skipped, unless the Kafka
//! nodes need it.

use super::super::charts::files_deploy_kafka;
use super::super::dependencies::is_enabled;
use super::missing_dependency::MissingDependency;
use super::package::ChartPackage;
use super::{RenderResults, template};
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs::is_server_chart_or_image;
use crate::shared::yaml::value::YamlValue;

/// The maximum number of skipped templates in a chart. Each one costs another run of Helm.
const MAX_SKIPPED_TEMPLATES: usize = 64;

const KAFKA_SPELLINGS: [&str; 3] = ["kafka", "Kafka", "KAFKA"];

/// Parts of the errors with which Helm reports an undefined helper or a missing default value.
const MISSING_DEPENDENCY_ERRORS: [&str; 5] =
    ["no template", "not defined", "nil pointer", "error calling include", "invalid value"];

/// Returns `true` if the chart's only connection to Kafka is a missing dependency on Bitnami's chart, so that Helm is not needed.
pub(super) fn only_wraps_bitnami(reader: &Reader<'_>, package: &ChartPackage) -> bool {
    let is_other_kafka_chart =
        |dependency: &MissingDependency| !dependency.is_read_without_helm() && dependency.is_kafka();
    let has_template_for_kafka =
        || package.templates().any(|file| reader.code_contains(file, &KAFKA_SPELLINGS));

    package.missing.iter().any(MissingDependency::is_read_without_helm)
        && !package.missing.iter().any(is_other_kafka_chart)
        && !has_template_for_kafka()
}

/// Returns the template that Helm's error `message` names, if rendering can be retried without that template.
pub(super) fn template_to_skip(reader: &Reader<'_>, package: &ChartPackage, message: &str) -> Option<FileId> {
    let skipped = &package.skipped_templates;
    if !may_be_due_to_missing_dependency(package, message) || skipped.len() >= MAX_SKIPPED_TEMPLATES {
        return None;
    }

    let template_path = message.split([' ', ':', '(', '"']).find(|word| word.contains("/templates/"))?;
    let file = package.find_template(template_path)?.file;
    if skipped.contains(&file) || is_needed_by_nodes(reader, file) {
        return None;
    }
    Some(file)
}

fn may_be_due_to_missing_dependency(package: &ChartPackage, message: &str) -> bool {
    !package.missing.is_empty() && MISSING_DEPENDENCY_ERRORS.iter().any(|error| message.contains(error))
}

/// Returns `true` if `template` may define Kafka nodes or their networking, so that skipping it would cause false findings.
///
/// That is a template that is named after Kafka or deploys it, or a Service, StatefulSet or NetworkPolicy that mentions Kafka,
/// is headless or has the port 9092. `NOTES.txt` is only a message for the user.
fn is_needed_by_nodes(reader: &Reader<'_>, template: FileId) -> bool {
    let name = reader.sources.name(template).rsplit("templates/").next().unwrap_or_default();
    if name == "NOTES.txt" {
        return false;
    }

    let may_support_nodes = reader
        .code_contains(template, &["kind: Service", "kind: StatefulSet", "kind: NetworkPolicy"])
        && (reader.code_contains(template, &KAFKA_SPELLINGS)
            || reader.code_contains(template, &["clusterIP: None", "9092"]));
    name.split(['/', '.']).any(is_server_chart_or_image)
        || may_support_nodes
        || files_deploy_kafka(reader, &[template])
}

/// Prefixes Helm's error `message` with the missing dependencies, if they may have caused it.
pub(super) fn with_likely_cause(package: &ChartPackage, message: String) -> String {
    if !may_be_due_to_missing_dependency(package, &message) {
        return message;
    }
    format!("{}; {message}", describe_missing(&package.missing))
}

/// Fails if a template with Kafka nodes reads a value that only a missing dependency would provide. Helm would print it as empty.
pub(super) fn check_required_defaults(
    reader: &Reader<'_>,
    package: &ChartPackage,
    values: &YamlValue,
) -> Result<(), String> {
    for dependency in &package.missing {
        let parent_values = dependency.parent_values(values);
        if !is_enabled(&dependency.entry, parent_values) {
            continue;
        }

        // The dependency is at `PARENT/charts/NAME`.
        let parent_templates =
            package.files_with_prefix(path::join(&dependency.copy_folder, "../../templates") + "/");
        let node_templates = parent_templates.filter(|(_, file)| files_deploy_kafka(reader, &[*file]));
        let mut read_paths =
            node_templates.flat_map(|(_, file)| template::value_paths(&reader.sources, file));
        if read_paths.any(|path| may_provide_value(dependency, &path) && !parent_values.has(&path)) {
            return Err(describe_missing([dependency]));
        }
    }
    Ok(())
}

/// Returns `true` if the defaults of `dependency` may set `value_path` in its parent chart. With `import-values`, they may set any path.
fn may_provide_value(dependency: &MissingDependency, value_path: &str) -> bool {
    let first_key = value_path.split('.').next();
    first_key == dependency.chart_keys.last().map(String::as_str) || dependency.entry.has("import-values")
}

/// Records the enabled dependencies and the templates that a release with these `values` was rendered without.
///
/// A dependency that is not for Kafka gets a note. One for Kafka is a failure unless it is read without Helm, and so is a skipped
/// template that mentions Kafka.
pub(super) fn report_omissions(
    reader: &Reader<'_>,
    package: &ChartPackage,
    values: &YamlValue,
    results: &mut RenderResults,
) {
    let inputs = package.all_files();
    for dependency in &package.missing {
        if !is_enabled(&dependency.entry, dependency.parent_values(values)) {
            continue;
        }
        let Some(name) = dependency.entry.text("name") else { continue };
        if !dependency.is_kafka() {
            results.notes.missing_dependencies.push(name);
        } else if !dependency.is_read_without_helm() {
            results.add_failure(name.span(), "dependency", describe_missing([dependency]), &inputs);
        }
    }

    // A skipped template that mentions Kafka may define clients.
    for file in
        package.skipped_templates.iter().filter(|file| !reader.sources.name(**file).ends_with("NOTES.txt"))
    {
        let code = reader.code(*file);
        if let Some(start) = KAFKA_SPELLINGS.iter().filter_map(|word| code.as_str().find(word)).min() {
            let mention = Span::new(*file, start..start + "kafka".len());
            results.add_failure(mention, "template", describe_missing(&package.missing), &inputs);
        }
    }
}

fn describe_missing<'m>(dependencies: impl IntoIterator<Item = &'m MissingDependency>) -> String {
    let names = Vec::from_iter(dependencies.into_iter().map(|dependency| dependency.entry.str("name")));
    format!("missing in charts/ directory: {} (run `helm dependency build`)", names.join(", "))
}
