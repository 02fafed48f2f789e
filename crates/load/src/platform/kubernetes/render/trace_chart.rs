//! Traces each line that Helm printed back to the line of the template, and to the values, that it came from.

use std::collections::BTreeMap;
use std::ops::Range;

use super::super::objects::GeneratedObjects;
use super::alignment::{self, LineAlignment, LineInBlock};
use super::chart_values::ChartValues;
use super::outline::{self, TemplateBlock};
use super::package::{ChartPackage, TemplateInChart};
use super::release::ReleaseWithFiles;
use super::rendered_document::{RenderedDocument, unquoted};
use super::{template, trace_helper, trace_values};
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_reading::source::render::RenderedOrigin;

/// The rendered files that each template printed.
pub(super) type OutputsByTemplate<'p> = BTreeMap<TemplateInChart<'p>, Vec<FileId>>;

/// Records in the sources where the parts of each file that was rendered for `release` came from.
pub(super) fn set_origins(
    reader: &mut Reader<'_>,
    package: &ChartPackage,
    release: &ReleaseWithFiles,
    generated: &GeneratedObjects,
    outputs: &OutputsByTemplate<'_>,
) {
    let texts: Vec<Text> =
        package.templates().map(|file| template::file_text(&reader.sources, file)).collect();
    let lines_by_file: HashMap<FileId, _> =
        texts.iter().map(|text| (text.file(), template::parse_lines(text.file(), text.as_str()))).collect();
    let named_templates = texts
        .iter()
        .filter_map(|text| lines_by_file.get(&text.file()))
        .flat_map(|lines| template::named_templates(lines))
        .collect();
    let roots: HashMap<FileId, &YamlValue> =
        generated.objects.iter().map(|object| (object.file(), &object.root)).collect();

    for chart_keys in package.chart_folders.keys() {
        let merged_values = release.merged_values(reader, package, chart_keys);
        let values = ChartValues::new(&merged_values);
        for (source, files) in outputs.iter().filter(|(source, _)| source.chart_keys == chart_keys) {
            let lines = lines_by_file.get(&source.file).map_or(&[][..], Vec::as_slice);
            let outline = outline::build(lines, &named_templates, &values);
            for &file in files {
                let Some(root) = roots.get(&file) else { continue };
                let text = template::file_text(&reader.sources, file);
                let document = RenderedDocument::new(&text, root, &values, &named_templates);
                let mut origins = trace_document(&document, &outline);

                // The values may be in a resource that Kustomize built, which has origins of its own.
                for origin in &mut origins {
                    origin.source = reader.sources.origin(origin.source);
                }
                reader.sources.set_origins(file, release.last_file_with_values(&reader.sources), origins);
            }
        }
    }
}

/// Returns the origins of the parts of `document`. `outline` has the blocks of each document in its template.
fn trace_document(
    document: &RenderedDocument<'_>,
    outline: &[Vec<TemplateBlock<'_>>],
) -> Vec<RenderedOrigin> {
    let Some((alignment, blocks)) = best_alignment(document, outline) else { return Vec::new() };

    let mut origins = Vec::new();
    let mut first_line = 0;
    // Each chunk is either one aligned line or a run of unaligned lines.
    for chunk in alignment.lines.chunk_by(|a, b| a.is_none() && b.is_none()) {
        let lines = first_line..first_line + chunk.len();
        if let [Some(position)] = chunk {
            origins.extend(trace_aligned_line(document, first_line, *position, blocks));
        } else {
            let candidates = blocks_between_neighbours(&alignment, &lines, blocks);
            origins.extend(lines.flat_map(|line| trace_unaligned_line(document, line, candidates)));
        }
        first_line += chunk.len();
    }
    origins
}

/// Returns the blocks of the template document that matches `document` best, with their alignment, or `None` if there is a tie.
fn best_alignment<'o, 't>(
    document: &RenderedDocument<'_>,
    outline: &'o [Vec<TemplateBlock<'t>>],
) -> Option<(LineAlignment, &'o [TemplateBlock<'t>])> {
    let mut candidates: Vec<_> = outline
        .iter()
        .filter_map(|blocks| Some((alignment::align(document, blocks)?, blocks.as_slice())))
        .collect();
    candidates.order_by_key(|(alignment, _)| alignment.score);

    let (best, blocks) = candidates.pop()?;
    let is_tied = candidates.last().is_some_and(|(runner_up, _)| runner_up.score == best.score);
    if is_tied { None } else { Some((best, blocks)) }
}

/// Returns the blocks that may have printed the unaligned `lines`: those between the blocks of the lines before and after them.
fn blocks_between_neighbours<'o, 't>(
    alignment: &LineAlignment,
    lines: &Range<usize>,
    blocks: &'o [TemplateBlock<'t>],
) -> &'o [TemplateBlock<'t>] {
    let position_of = |line: usize| alignment.lines.get(line).copied().flatten();
    let start = lines.start.checked_sub(1).and_then(position_of).map_or(0, |previous| previous.block + 1);
    let end = position_of(lines.end).map_or(blocks.len(), |next| next.block);
    blocks.get(start..end).unwrap_or_default()
}

/// Returns the origins in the rendered line at `line_index`, which the template line at `position` printed.
fn trace_aligned_line(
    document: &RenderedDocument<'_>,
    line_index: usize,
    position: LineInBlock,
    blocks: &[TemplateBlock<'_>],
) -> Vec<RenderedOrigin> {
    let Some(block) = blocks.get(position.block) else { return Vec::new() };
    let Some(template_line) = block.lines.get(position.line) else { return Vec::new() };
    let Some(rendered) = document.line(line_index) else { return Vec::new() };

    let mut origins =
        vec![RenderedOrigin { rendered: rendered.span(), source: template_line.span, use_in_template: None }];
    for (part, output) in
        template_line.parts.iter().zip(template_line.split_output(rendered).unwrap_or_default())
    {
        origins.push(RenderedOrigin { rendered: output.span(), source: part.span, use_in_template: None });
        if part.is_action {
            let output = unquoted(output);
            origins.extend(trace_helper::origins(part, output, document.named_templates, document.values));
            origins.extend(trace_values::action_origins(document, line_index, part, output, &block.scopes));
        }
    }

    // A loop body such as `{{ $key }}: {{ $value }}` also matches the lines that a `toYaml` next to the loop printed.
    let is_unconfirmed =
        !block.scopes.is_empty() && origins.iter().all(|origin| origin.use_in_template.is_none());
    if is_unconfirmed && template_line.parts.iter().any(|part| part.is_action) {
        let copied = trace_values::copied_line_origins(document, line_index, blocks);
        if !copied.is_empty() {
            return copied;
        }
    }

    origins.retain(|origin| !origin.rendered.is_empty());
    origins
}

/// Returns the origins in the rendered line at `line_index`, which a multi-line action among the `candidates` may have printed.
fn trace_unaligned_line(
    document: &RenderedDocument<'_>,
    line_index: usize,
    candidates: &[TemplateBlock<'_>],
) -> Vec<RenderedOrigin> {
    let mut origins = trace_values::copied_line_origins(document, line_index, candidates);
    if origins.is_empty()
        && let [TemplateBlock { multiline_action: Some(action), .. }] = candidates
        && let Some(line) = document.line(line_index)
    {
        origins.push(RenderedOrigin { rendered: line.span(), source: action.span, use_in_template: None });
    }
    origins
}
