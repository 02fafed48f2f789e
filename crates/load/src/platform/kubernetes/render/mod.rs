//! Renders the charts and overlays that deploy Kafka with the user's own Helm and Kustomize, for `--render`.
//!
//! Each manifest that the tools print is added to the sources and read like any other file. `trace_chart` and `trace_overlay` map its
//! parts back to the user's files.

mod alignment;
mod capabilities;
mod chart;
mod chart_values;
mod copy;
mod embedded_yaml;
mod helm;
mod jobs;
mod missing;
mod missing_dependency;
mod misspelt;
mod outline;
mod overlay;
mod overlay_copy;
mod overlay_fields;
mod overlay_patches;
mod package;
mod plain_yaml;
mod random;
mod release;
mod releases;
mod rendered_document;
mod template;
mod trace_chart;
mod trace_helper;
mod trace_overlay;
mod trace_values;
mod values;
mod values_schema;

use super::applied::releases::ReleaseNameResolver;
use super::charts::ChartFolders;
use super::installs;
use super::kustomize::KustomizeOverlays;
use super::objects::{GeneratedObjects, KubernetesObjects};
use crate::shared::files::ignore_comments::directives;
use crate::shared::prelude::*;
use kraftlint_model::{ChartNotes, UnreadDeployment, UnreadKind, Variant};

/// Renders each overlay and each Helm release, and adds the resulting objects to `objects`. Does nothing without a renderer.
pub(super) fn render_charts_and_overlays(
    reader: &mut Reader<'_>,
    objects: &mut KubernetesObjects,
    charts: &ChartFolders,
    candidates: &[(Candidate, FileId)],
    release_names: &mut ReleaseNameResolver<'_>,
) -> RenderResults {
    let mut results = RenderResults::default();
    let Some(renderer) = reader.options.renderer else { return results };
    let mut tools = jobs::RenderTools::new(renderer);
    for generated in overlay::render(reader, &mut tools, objects, charts, &mut results) {
        results.add_generated(reader, objects, generated);
    }

    // Charts come second, because an overlay may patch the resource that installs a chart.
    let installs = installs::find(reader, candidates, &KustomizeOverlays::find(reader, objects), objects);
    for generated in chart::render(reader, &mut tools, charts, installs, release_names, &mut results) {
        results.add_generated(reader, objects, generated);
    }

    results.outputs.dedup();
    // Releases that share a file each add the same notes about it.
    let mut noted_spans = HashSet::default();
    results.notes.missing_dependencies.retain(|name| noted_spans.insert(name.span()));
    results.notes.misspelt.retain(|value| noted_spans.insert(value.key.span()));
    results
}

/// What Helm and Kustomize read and printed, and what they could not render.
#[derive(Default)]
pub(crate) struct RenderResults {
    /// The files that were rendered, and are therefore not applied as they are written.
    pub(crate) inputs: HashSet<FileId>,
    /// The manifests that the tools printed.
    pub(crate) outputs: Vec<FileId>,
    /// The `Chart.yaml` of each chart that was considered for rendering, and the files that install the chart.
    pub(crate) attempted_files: HashSet<FileId>,
    /// Pod host names in the values that do not match the guessed release name, by [`GeneratedObjects::folder`].
    pub(super) mismatched_pod_names: HashMap<String, Span>,
    /// The release names that were guessed and that a template uses, by [`GeneratedObjects::folder`].
    pub(super) guessed_names: HashMap<String, String>,
    pub(crate) failures: Vec<UnreadDeployment>,
    /// The `Chart.yaml` of each rendered chart, except for charts whose dependency on Bitnami's Kafka chart is missing.
    pub(super) charts_not_missing_bitnami: HashSet<FileId>,
    pub(super) notes: ChartNotes,
}

impl RenderResults {
    /// Records the inputs and outputs of one overlay or release, logs each new input with its comments, and adds the objects to `objects`.
    fn add_generated(
        &mut self,
        reader: &mut Reader<'_>,
        objects: &mut KubernetesObjects,
        mut generated: GeneratedObjects,
    ) {
        for input in &generated.inputs {
            if self.inputs.insert(*input) {
                reader.log.note(reader.sources.name(*input), true, "rendered");
                reader.log.comments.extend(directives(&reader.sources, *input));
            }
        }

        generated.variant.outputs = generated.objects.iter().map(|object| object.file()).collect();
        self.outputs.extend(&generated.variant.outputs);
        objects.add_generated(generated);
    }

    /// Returns the `candidates` without the files that were rendered, followed by the manifests that the tools printed.
    pub(crate) fn replace_inputs_with_outputs(
        &self,
        sources: &Sources,
        candidates: &[(Candidate, FileId)],
    ) -> Vec<(Candidate, FileId)> {
        let remaining = candidates.iter().filter(|(_, file)| !self.inputs.contains(file)).cloned();
        let outputs = self.outputs.iter().map(|file| {
            (Candidate { path: sources.name(*file).to_owned(), role: Role::Yaml, named: false }, *file)
        });
        remaining.chain(outputs).collect()
    }

    /// Returns the paths of the files that could not be rendered.
    pub(super) fn failed_files(&self, sources: &Sources) -> HashSet<String> {
        let mut names = HashSet::default();
        for failure in &self.failures {
            if let UnreadKind::NotRendered { inputs, .. } = &failure.kind {
                names.extend(inputs.iter().map(|file| sources.name(*file).to_owned()));
            }
        }
        names
    }

    /// Records that the input at `span`, such as a "Helm chart", was not rendered. `inputs` are the files that `reason` may quote.
    fn add_failure(&mut self, span: Span, input_kind: &'static str, reason: String, inputs: &[FileId]) {
        self.failures.push(UnreadDeployment {
            span,
            kind: UnreadKind::NotRendered { input_kind, reason, inputs: inputs.to_vec() },
        });
    }
}

/// Returns an empty set of generated objects for `variant`.
fn empty_object_set(variant: Variant) -> GeneratedObjects {
    GeneratedObjects {
        folder: variant.name.clone(),
        objects: Vec::new(),
        inputs: variant.inputs.clone(),
        random_values: Vec::new(),
        variant,
        installers: Vec::new(),
    }
}

/// Splits the output of a tool into YAML documents. No parser is needed, because the tools indent any `---` inside a document.
fn split_documents(output: &str) -> impl Iterator<Item = &str> {
    output
        .strip_prefix("---\n")
        .unwrap_or(output)
        .split_inclusive("\n---\n")
        .map(|document| document.strip_suffix("---\n").unwrap_or(document))
}
