//! Builds the `helm template` job for one release of a chart, and turns Helm's output into Kubernetes objects.

use std::collections::BTreeMap;

use super::super::objects::{self, GeneratedObjects};
use super::missing_dependency::MissingDependency;
use super::package::{CHART_FOLDER, ChartPackage};
use super::release::ReleaseWithFiles;
use super::trace_chart::{self, OutputsByTemplate};
use super::values::RenderPass;
use super::{capabilities, copy, empty_object_set, random, split_documents, values};
use crate::shared::prelude::*;
use kraftlint_model::{Variant, VariantKind};
use kraftlint_reading::source::render::{Call, Job};
use kraftlint_reading::text::HOLE;

/// The namespace that Helm uses if none is given.
const DEFAULT_NAMESPACE: &str = "default";

/// Returns the passes in which a release must be rendered. Random and unknown values are found by comparing two outputs.
pub(super) fn passes(package: &ChartPackage, release: &ReleaseWithFiles) -> &'static [RenderPass] {
    if package.may_have_random_values || release.has_holes() {
        &[RenderPass::First, RenderPass::Second]
    } else {
        &[RenderPass::First]
    }
}

/// Returns the job that renders `release`, with a placeholder for each missing dependency and a blank file for each skipped template.
pub(super) fn job(
    sources: &Sources,
    package: &ChartPackage,
    release: &ReleaseWithFiles,
    pass: RenderPass,
) -> Job {
    let mut files = BTreeMap::from_iter(package.missing.iter().map(MissingDependency::placeholder_chart));
    for (copy_path, file) in &package.files {
        let is_skipped = package.skipped_templates.contains(file);
        let bytes = if is_skipped { b"\n".to_vec() } else { copy::file_bytes(sources, *file) };
        files.insert(copy_path.clone(), bytes);
    }

    let from_files = release.values_files.iter().map(|file| copy::file_bytes(sources, *file));
    let inline = release.inline_install.iter().map(|install| values::serialize(&install.raw_values, pass));
    let values_contents = Vec::from_iter(from_files.chain(inline));
    let values_paths = Vec::from_iter((1..=values_contents.len()).map(values::name_in_copy));
    files.extend(values_paths.iter().cloned().zip(values_contents));

    let api_versions = Vec::from_iter(capabilities::operator_api_versions(sources, package));
    if !api_versions.is_empty() {
        files.insert(Job::API_VERSIONS.to_owned(), api_versions.join(",").into_bytes());
    }

    let call = Call::Helm {
        chart: CHART_FOLDER.to_owned(),
        name: release.name.clone(),
        namespace: release.namespace.as_deref().unwrap_or(DEFAULT_NAMESPACE).to_owned(),
        values: values_paths,
        // An archive is not inspected, so its `values.schema.json` might make Helm download another schema.
        skips_schemas: package.has_archives,
    };
    Job { call, files, is_repeat: pass == RenderPass::Second }
}

/// Returns the objects that Helm printed for `release`. `outputs` has the output of each pass.
///
/// Adds each document to the sources, with its origins. Fails if the passes printed documents of different structures.
pub(super) fn read_outputs(
    reader: &mut Reader<'_>,
    package: &ChartPackage,
    release: &ReleaseWithFiles,
    outputs: &[String],
) -> Result<GeneratedObjects, String> {
    let (Some(first), Some(last), Some(&chart_file)) =
        (outputs.first(), outputs.last(), package.files.get("chart/Chart.yaml"))
    else {
        return Err("Helm printed nothing".to_owned());
    };
    let Some(documents) = documents_with_holes(first, last) else {
        return Err("it renders different manifests each time".to_owned());
    };

    let mut generated = new_object_set(reader, package, release, chart_file);
    let by_template = add_documents(reader, package, release, chart_file, &documents, &mut generated);

    if holes_may_be_stable(reader, package, release) {
        generated.random_values.clear();
    }
    if release.namespace.is_none() {
        // `default` was only a placeholder for the unknown namespace.
        for object in generated.objects.iter_mut().filter(|object| object.namespace() == DEFAULT_NAMESPACE) {
            object.remove_namespace();
        }
    }
    generated.installers.clone_from(&release.installers);
    trace_chart::set_origins(reader, package, release, &generated, &by_template);
    Ok(generated)
}

/// Returns the documents of the `first` output, with holes where the `second` differs, or `None` if their structure differs.
fn documents_with_holes(first: &str, second: &str) -> Option<Vec<String>> {
    if split_documents(first).count() != split_documents(second).count() {
        return None;
    }

    let mut documents = Vec::new();
    for (first, second) in split_documents(first).zip(split_documents(second)) {
        documents.push(random::with_holes(first, second)?);
    }
    Some(documents)
}

/// Adds each of the `documents` to the sources, and its objects and holes to `generated`. Returns the new files by template.
fn add_documents<'p>(
    reader: &mut Reader<'_>,
    package: &'p ChartPackage,
    release: &ReleaseWithFiles,
    chart_file: FileId,
    documents: &[String],
    generated: &mut GeneratedObjects,
) -> OutputsByTemplate<'p> {
    let variant_file = release.last_file_with_values(&reader.sources);
    let mut by_template = OutputsByTemplate::new();
    let mut template = None;
    for text in documents {
        // A document without a `# Source:` line comes from the same template as the previous document.
        if let Some(source) = text.lines().next().and_then(|line| line.strip_prefix("# Source: ")) {
            template = package.find_template(source);
        }

        let file = reader.sources.add_rendered(template.map_or(chart_file, |template| template.file), text);
        reader.sources.set_origins(file, variant_file, Vec::new());
        generated.objects.extend(objects::read_rendered_objects(&reader.sources, file));
        for (start, hole) in text.match_indices(HOLE) {
            generated.random_values.push(Span::new(file, start..start + hole.len()));
        }
        if let Some(template) = template {
            by_template.entry(template).or_default().push(file);
        }
    }
    by_template
}

/// Returns `true` if a value that differed between the passes may still stay the same across upgrades.
///
/// A template can keep the current value in the cluster with `lookup`, and an archive may contain such a template. An unknown input
/// may also be constant.
fn holes_may_be_stable(reader: &Reader<'_>, package: &ChartPackage, release: &ReleaseWithFiles) -> bool {
    package.has_archives
        || release.has_holes()
        || package.templates().any(|file| reader.mentions(file, &["lookup"]))
}

/// Returns an empty set for the objects of `release`. `chart_file` is the chart's `Chart.yaml`.
fn new_object_set(
    reader: &Reader<'_>,
    package: &ChartPackage,
    release: &ReleaseWithFiles,
    chart_file: FileId,
) -> GeneratedObjects {
    let default_values = package.files.get("chart/values.yaml").copied();
    let variant_file =
        release.last_file_with_values(&reader.sources).or(default_values).unwrap_or(chart_file);
    // The Bitnami nodes that are read straight from the values already use `release.folder`.
    let folder = if package.missing.iter().any(MissingDependency::is_read_without_helm) {
        path::child(&release.folder, "templates")
    } else {
        release.folder.clone()
    };

    let inputs = input_files(reader, package, release);
    let mut generated = empty_object_set(Variant::new(VariantKind::Chart, &folder, variant_file, inputs));
    let install_files = release.inline_install_files().iter().map(|file| reader.sources.template_of(*file));
    generated.variant.inputs.extend(install_files);
    generated.variant.has_inline_values = release.inline_install.is_some() && release.values_files.is_empty();
    generated
}

/// Returns the files that the manifests are made from, including those that a template reads, such as `files/server.properties`.
fn input_files(reader: &Reader<'_>, package: &ChartPackage, release: &ReleaseWithFiles) -> Vec<FileId> {
    let file_readers: Vec<FileId> =
        package.templates().filter(|file| reader.mentions(*file, &[".Files"])).collect();

    let mut inputs = Vec::new();
    for (copy_path, file) in &package.files {
        let name = path::file_name(copy_path);
        let defines_chart = matches!(name, "Chart.yaml" | "values.yaml")
            && package.chart_folders.values().any(|folder| folder == path::parent(copy_path));
        // `.Files.Glob "files/*"` only names the folder.
        let quoted_folder = format!("\"{}/", copy_path.split('/').nth(1).unwrap_or(copy_path));
        let is_read_by_template =
            || file_readers.iter().any(|template| reader.mentions(*template, &[name, &quoted_folder]));

        if copy_path.contains("/templates/") || defines_chart || is_read_by_template() {
            inputs.push(*file);
        }
    }
    inputs.extend(&release.values_files);
    inputs
}
