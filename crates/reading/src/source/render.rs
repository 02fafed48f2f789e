//! Helm and Kustomize, as loading sees them, and the way back from what they print to the user's files.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::fmt::Debug;
use std::panic::RefUnwindSafe;

use super::{File, FileId, Sources, Span};
use crate::sort::StableSort as _;

/// Runs Helm and Kustomize. Without one, no chart and no overlay is rendered.
pub trait Renderer: Debug + Send + Sync + RefUnwindSafe {
    /// The manifests that each job gives, or why it failed. That reason may quote the files.
    fn render(&self, jobs: &[Job]) -> Vec<Result<String, String>>;
}

/// One call of a tool, in a folder that has nothing but these files.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Job {
    /// What to run.
    pub call: Call,
    /// The contents of the folder, by relative path.
    pub files: BTreeMap<String, Vec<u8>>,
    /// It repeats another job to find the random values, so it needs a run of its own.
    pub is_repeat: bool,
}

impl Job {
    /// The file among [`Job::files`] that lists the APIs which Helm should assume, with commas between them.
    pub const API_VERSIONS: &str = "api-versions";
}

/// A tool and its arguments. Paths are those of [`Job::files`].
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum Call {
    /// `helm template`
    Helm {
        /// The folder of the chart.
        chart: String,
        /// The name of the release.
        name: String,
        /// Its namespace.
        namespace: String,
        /// Its values files; later ones override.
        values: Vec<String>,
        /// The chart has archives, whose schemas may refer to anything.
        skips_schemas: bool,
    },
    /// `kustomize build`
    Kustomize {
        /// The folder of the kustomization.
        folder: String,
    },
}

/// A chart with the values that it is installed with.
#[derive(Debug, Clone, Default)]
pub struct Release {
    /// The folder of the chart.
    pub chart: String,
    /// The files on top of its own values; later ones override.
    pub values: Vec<String>,
    /// Its name, if that is known.
    pub name: Option<String>,
    /// Its namespace, likewise.
    pub namespace: Option<String>,
}

/// Where a part of a rendered file comes from.
#[derive(Debug, Clone, Copy)]
pub struct RenderedOrigin {
    /// The part.
    pub rendered: Span,
    /// The place to edit.
    pub source: Span,
    /// The place in a template that takes it from there.
    pub through: Option<Span>,
}

/// What a rendered file was made of.
#[derive(Debug)]
pub struct Rendering {
    /// The template or the manifest. It stands for every part whose origin is unknown.
    pub template: FileId,
    /// The values file or the overlay that it was rendered for.
    pub variant: Option<FileId>,
    /// They may be inside each other.
    pub origins: Vec<RenderedOrigin>,
}

/// A line has fewer origins than this.
const MOST_NESTED: usize = 64;

impl Rendering {
    /// The smallest origin around a span, or else the one in which it starts.
    pub fn at(&self, span: Span) -> Option<&RenderedOrigin> {
        let before =
            self.origins.get(..self.origins.partition_point(|one| one.rendered.start <= span.start))?;
        let near = || before.iter().rev().take(MOST_NESTED);
        near()
            .find(|one| one.rendered.contains(span))
            .or_else(|| near().find(|one| span.start < one.rendered.end))
    }
}

/// Lets [`Sources::origin`] lead from a `part` that was read as a file to the `whole` that it was cut from. The `origins` are in order.
pub fn trace(sources: &mut Sources, part: FileId, whole: FileId, origins: Vec<RenderedOrigin>) {
    if let Some(file) = sources.files.get_mut(part.0 as usize) {
        file.rendering = Some(Box::new(Rendering { template: whole, variant: None, origins }));
    }
}

impl Sources {
    /// Adds a manifest that a tool has printed. It has the name of its `template`, but [`Sources::find`] does not give it.
    pub fn add_rendered(&mut self, template: FileId, text: &str) -> FileId {
        let mut file = File::new(self.name(template).into(), super::FileContent::utf8(text));
        file.rendering = Some(Box::new(Rendering { template, variant: None, origins: Vec::new() }));
        let id = FileId(u32::try_from(self.files.len()).unwrap_or(u32::MAX));
        self.files.push(file);
        id
    }

    /// Lets [`Sources::find`] give a rendered file under the name at which other files look for it.
    pub fn add_name(&mut self, name: &str, file: FileId) {
        self.by_name.insert(name.into(), file);
    }

    /// The template of a rendered file; any other file is its own.
    pub fn template_of(&self, file: FileId) -> FileId {
        self.file(file).rendering().map_or(file, |rendering| rendering.template)
    }

    /// Says where the parts of a rendered file come from.
    pub fn set_origins(&mut self, file: FileId, variant: Option<FileId>, mut origins: Vec<RenderedOrigin>) {
        origins.order_by_key(|one| (one.rendered.start, Reverse(one.rendered.end)));
        let Some(rendering) = self.files.get_mut(file.0 as usize).and_then(|file| file.rendering.as_mut())
        else {
            return;
        };
        (rendering.variant, rendering.origins) = (variant, origins);
        for input in [Some(rendering.template), variant].into_iter().flatten() {
            self.files.get_mut(input.0 as usize).into_iter().for_each(|input| input.is_rendered_from = true);
        }
    }

    /// The place in the user's files for a span. Only one in a rendered file has another, which may be a whole file.
    pub fn origin(&self, span: Span) -> Span {
        let Some(rendering) = self.file(span.file).rendering() else { return span };
        let Some(RenderedOrigin { rendered, source, .. }) = rendering.at(span).copied() else {
            return Span::new(rendering.template, 0..0);
        };
        if !rendered.contains(span) {
            return self.across(rendering, span).unwrap_or(source);
        }
        if self.text(rendered) != self.text(source) {
            return source;
        }
        let start = source.start + (span.start - rendered.start);
        Span { file: source.file, start, end: start + (span.end - span.start) }
    }

    /// The place in a template for a part of a line that has several origins, such as `{{ id }}@{{ host }}:9093`.
    fn across(&self, rendering: &Rendering, span: Span) -> Option<Span> {
        if span.range().len() <= 1 || self.text(span).contains('\n') {
            return None;
        }

        let place = |start: u32| {
            let byte = Span { start, end: start + 1, ..span };
            Some(rendering.at(byte)?.through.unwrap_or_else(|| self.origin(byte)))
        };
        Some(place(span.start)?.cover(place(span.end - 1)?))
    }

    /// Is this an origin that names a file, but no line?
    pub fn is_whole_file(&self, span: Span) -> bool {
        span.end == 0 && self.file(span.file).is_rendered_from
    }
}
