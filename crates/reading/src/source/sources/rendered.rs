//! Adds rendered files to [`Sources`], and maps spans in them back to the user's files.

use std::cmp::Reverse;

use super::Sources;
use super::file::File;
use super::rendering::{RenderedOrigin, Rendering};
use crate::sort::StableSort as _;
use crate::source::{FileContent, FileId, Span};

impl Sources {
    /// Adds a manifest that a tool has printed. The new file has the name of its `template`, but [`Sources::find`] does not return it.
    pub fn add_rendered(&mut self, template: FileId, text: &str) -> FileId {
        let mut file = File::new(self.name(template).into(), FileContent::utf8(text));
        file.rendering = Some(Box::new(Rendering { template, variant: None, origins: Vec::new() }));
        self.push(file)
    }

    /// Makes [`Sources::find`] return a rendered `file` for `name`, the path by which other files refer to it.
    pub fn add_name(&mut self, name: &str, file: FileId) {
        self.by_name.insert(name.into(), file);
    }

    /// Returns the template of a rendered file, or `file` itself if it is not rendered.
    pub fn template_of(&self, file: FileId) -> FileId {
        self.file(file).rendering().map_or(file, |rendering| rendering.template)
    }

    /// Records where the parts of a rendered file come from. Does nothing if `file` is not rendered.
    pub fn set_origins(&mut self, file: FileId, variant: Option<FileId>, mut origins: Vec<RenderedOrigin>) {
        origins.order_by_key(|origin| (origin.rendered.start, Reverse(origin.rendered.end)));
        let Some(rendering) = self.file_mut(file).and_then(|file| file.rendering.as_mut()) else { return };
        rendering.variant = variant;
        rendering.origins = origins;

        for input in [Some(rendering.template), variant].into_iter().flatten() {
            if let Some(input) = self.file_mut(input) {
                input.is_rendering_input = true;
            }
        }
    }

    /// Maps a span in a rendered file to the user's files. Any other span is returned unchanged.
    ///
    /// If the origin is unknown, the result is the empty span at the start of the template; see [`Sources::is_whole_file`].
    pub fn origin(&self, span: Span) -> Span {
        let Some(rendering) = self.file(span.file).rendering() else { return span };
        let Some(RenderedOrigin { rendered, source, .. }) = rendering.origin_at(span).copied() else {
            return Span::new(rendering.template, 0..0);
        };
        if !rendered.contains(span) {
            return self.origin_of_mixed_span(rendering, span).unwrap_or(source);
        }
        if self.text(rendered) != self.text(source) {
            return source;
        }

        // The text was copied verbatim, so offsets within it carry over.
        let start = source.start + (span.start - rendered.start);
        Span { file: source.file, start, end: start + (span.end - span.start) }
    }

    /// Returns the place in a template for a part of one line that has several origins, such as `{{ id }}@{{ host }}:9093`.
    fn origin_of_mixed_span(&self, rendering: &Rendering, span: Span) -> Option<Span> {
        if span.range().len() <= 1 || self.text(span).contains('\n') {
            return None;
        }

        let origin_of_byte = |offset: u32| {
            let byte = Span { start: offset, end: offset + 1, ..span };
            Some(rendering.origin_at(byte)?.use_in_template.unwrap_or_else(|| self.origin(byte)))
        };
        let first = origin_of_byte(span.start)?;
        let last = origin_of_byte(span.end - 1)?;
        Some(first.cover(last))
    }

    /// Returns `true` if `span` is an origin that identifies a template or a variant, but no line in it.
    pub fn is_whole_file(&self, span: Span) -> bool {
        span.end == 0 && self.file(span.file).is_rendering_input
    }
}

/// Records that the file `part` was cut out of the file `whole`, so that [`Sources::origin`] maps its spans back.
///
/// The `origins` must already be sorted.
pub fn record_extracted_file(
    sources: &mut Sources,
    part: FileId,
    whole: FileId,
    origins: Vec<RenderedOrigin>,
) {
    if let Some(file) = sources.file_mut(part) {
        file.rendering = Some(Box::new(Rendering { template: whole, variant: None, origins }));
    }
}
