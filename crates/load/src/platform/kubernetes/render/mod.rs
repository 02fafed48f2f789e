//! Has the user's own Helm and Kustomize render the charts and overlays that deploy Kafka.
//!
//! Each manifest that they print becomes a file of the run, which is read like any other. Its origins lead back to the user's files:
//! `trace_chart` and `trace_overlay` find them.

mod capabilities;
mod chart;
mod copy;
mod helm;
mod jobs;
mod missing;
mod misspelt;
mod overlay;
mod overlay_copy;
mod overlay_fields;
mod package;
mod plain_yaml;
mod random;
mod releases;
mod template;
mod trace_chart;
mod trace_helper;
mod trace_overlay;
mod values;

use super::applied::releases::ReleasesInFiles;
use super::charts::ChartFolders;
use super::installs;
use super::kustomize::KustomizeOverlays;
use super::objects::{GeneratedObjects, KubernetesObjects};
use crate::shared::files::ignore_comments::directives;
use crate::shared::prelude::*;
use kraftlint_model::{ChartNotes, UnreadDeployment, UnreadKind, Variant};

/// What rendering leaves for the list of unread input.
#[derive(Default)]
pub(crate) struct RenderResults {
    /// The files that a tool has read, and that nothing else applies.
    pub(crate) inputs: HashSet<FileId>,
    /// The manifests that the tools have printed.
    pub(crate) outputs: Vec<FileId>,
    /// The `Chart.yaml` of each chart that was given to Helm, and the scripts that install it.
    pub(crate) tried: HashSet<FileId>,
    /// For the folder of a set, a pod in its values that suggests another name for the release.
    pub(super) other_names: HashMap<String, Span>,
    /// For the folder of a set, the name of its release if that is a guess.
    pub(super) guessed_names: HashMap<String, String>,
    pub(crate) failures: Vec<UnreadDeployment>,
    /// The `Chart.yaml` of each chart that Helm has rendered with all of its dependencies for Kafka.
    pub(super) with_bitnami: HashSet<FileId>,
    pub(super) notes: ChartNotes,
}

/// Adds a set to the `objects` for each overlay and each release, if the user has asked for that.
pub(super) fn all(
    reader: &mut Reader<'_>,
    objects: &mut KubernetesObjects,
    charts: &ChartFolders,
    candidates: &[(Candidate, FileId)],
    names: &mut ReleasesInFiles<'_>,
) -> RenderResults {
    let mut rendered = RenderResults::default();
    let Some(renderer) = reader.options.renderer else { return rendered };
    let mut tools = jobs::RenderTools::new(renderer);
    for made in overlay::render(reader, &mut tools, objects, charts, &mut rendered) {
        rendered.add(reader, objects, made);
    }

    // An overlay may patch the resource that installs a chart.
    let installs = installs::find(reader, candidates, &KustomizeOverlays::find(reader, objects), objects);
    for made in chart::render(reader, &mut tools, charts, installs, names, &mut rendered) {
        rendered.add(reader, objects, made);
    }

    rendered.outputs.dedup();
    // Releases share their files.
    let mut seen = HashSet::default();
    rendered.notes.left_out.retain(|name| seen.insert(name.span()));
    rendered.notes.misspelt.retain(|value| seen.insert(value.key.span()));
    rendered
}

impl RenderResults {
    fn add(&mut self, reader: &mut Reader<'_>, objects: &mut KubernetesObjects, mut made: GeneratedObjects) {
        for input in made.inputs.iter().filter(|input| self.inputs.insert(**input)) {
            reader.log.note(reader.sources.name(*input), true, "rendered");
            reader.log.comments.extend(directives(&reader.sources, *input));
        }
        made.variant.outputs = made.objects.iter().map(|object| object.file()).collect();
        self.outputs.extend(&made.variant.outputs);
        objects.add(made);
    }

    /// The `candidates`, with what the tools have printed in place of what they have read.
    pub(crate) fn instead_of_inputs(
        &self,
        sources: &Sources,
        candidates: &[(Candidate, FileId)],
    ) -> Vec<(Candidate, FileId)> {
        let output = |file: &FileId| {
            (Candidate { path: sources.name(*file).to_owned(), role: Role::Yaml, named: false }, *file)
        };
        candidates
            .iter()
            .filter(|(_, file)| !self.inputs.contains(file))
            .cloned()
            .chain(self.outputs.iter().map(output))
            .collect()
    }

    /// The names of the files that a tool should have rendered.
    pub(super) fn failed_files(&self, sources: &Sources) -> HashSet<String> {
        let mut names = HashSet::default();
        for failure in &self.failures {
            if let UnreadKind::NotRendered { inputs, .. } = &failure.form {
                names.extend(inputs.iter().map(|file| sources.name(*file).to_owned()));
            }
        }
        names
    }

    /// `inputs` are the files that the `reason` may quote.
    fn fail(&mut self, span: Span, what: &'static str, reason: String, inputs: &[FileId]) {
        self.failures.push(UnreadDeployment {
            span,
            form: UnreadKind::NotRendered { what, reason, inputs: inputs.to_vec() },
        });
    }
}

/// An empty set.
fn set(variant: Variant) -> GeneratedObjects {
    let (folder, inputs) = (variant.name.clone(), variant.inputs.clone());
    GeneratedObjects {
        folder,
        objects: Vec::new(),
        inputs,
        redrawn: Vec::new(),
        variant,
        installers: Vec::new(),
    }
}

/// The documents that a tool has printed. Inside of them, every line `---` is indented.
fn documents(output: &str) -> impl Iterator<Item = &str> {
    output
        .strip_prefix("---\n")
        .unwrap_or(output)
        .split_inclusive("\n---\n")
        .map(|one| one.strip_suffix("---\n").unwrap_or(one))
}
