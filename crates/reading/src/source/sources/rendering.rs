//! The source map of a rendered file, such as a manifest that Helm has printed.

use crate::source::{FileId, Span};

/// How many origins a lookup examines, going backwards from the span. A line has fewer origins than this.
const MAX_ORIGINS_SEARCHED: usize = 64;

/// The inputs of a rendered file, and where each of its parts comes from.
#[derive(Debug)]
pub struct Rendering {
    /// The template or the manifest. Parts whose origin is unknown are attributed to this file.
    pub template: FileId,
    /// The values file or the overlay for which the file was rendered.
    pub variant: Option<FileId>,
    /// The origins, sorted by their start in the rendered file. They may be nested, and then the outer one comes first.
    pub origins: Vec<RenderedOrigin>,
}

/// Where a part of a rendered file comes from.
#[derive(Debug, Clone, Copy)]
pub struct RenderedOrigin {
    /// The part of the rendered file.
    pub rendered: Span,
    /// The text that the user must edit to change this part, such as an entry in `values.yaml`.
    pub source: Span,
    /// The place in a template that inserts `source`, such as `{{ .Values.port }}`.
    pub use_in_template: Option<Span>,
}

impl Rendering {
    /// Returns the innermost origin that contains `span`, or else the one in which `span` starts.
    pub fn origin_at(&self, span: Span) -> Option<&RenderedOrigin> {
        let started_count = self.origins.partition_point(|origin| origin.rendered.start <= span.start);
        let started = self.origins.get(..started_count)?;
        let nearest_first = || started.iter().rev().take(MAX_ORIGINS_SEARCHED);

        nearest_first()
            .find(|origin| origin.rendered.contains(span))
            .or_else(|| nearest_first().find(|origin| span.start < origin.rendered.end))
    }
}
