//! Builds the outline of a Helm template: the blocks of lines that it prints together.
//!
//! Includes are expanded, and branches that a simple condition such as `if .Values.enabled` rules out are omitted.

use super::chart_values::ChartValues;
use super::template::{NamedTemplates, TemplatePart};
use crate::shared::prelude::*;

/// Includes that are nested deeper than this are not expanded.
const MAX_INCLUDE_DEPTH: usize = 4;

/// Includes are no longer expanded once an outline has this many blocks.
const MAX_BLOCKS: usize = 2000;

/// Returns the blocks of each YAML document in the template with these `lines`.
pub(super) fn build<'o, 't>(
    lines: &[Vec<TemplatePart<'t>>],
    named_templates: &'o NamedTemplates<'o, 't>,
    values: &'o ChartValues<'o>,
) -> Vec<Vec<TemplateBlock<'t>>> {
    let mut builder = OutlineBuilder {
        documents: vec![Vec::new()],
        named_templates,
        values,
        frames: Vec::new(),
        continues_block: false,
        block_count: 0,
    };
    builder.add_lines(lines, 0);
    builder.documents
}

/// Lines that are printed together or not at all, or a single action that may print any number of lines.
pub(super) struct TemplateBlock<'t> {
    /// Empty if the block is a `multiline_action`.
    pub(super) lines: Vec<TemplateLine<'t>>,
    /// The action that makes up the block, such as `toYaml .Values.resources`.
    pub(super) multiline_action: Option<TemplatePart<'t>>,
    /// The value paths of the enclosing `range` and `with` actions.
    pub(super) scopes: Vec<&'t str>,
    /// The index of the first block that may be printed after this block. In a loop, that is the start of the outermost loop.
    pub(super) next_block: usize,
}

/// A line of a template that prints one line of output.
pub(super) struct TemplateLine<'t> {
    /// The parts of the line, without its indentation.
    pub(super) parts: Vec<TemplatePart<'t>>,
    /// `None` for a line of an included template, which the caller may indent further.
    pub(super) indent: Option<usize>,
    pub(super) span: Span,
}

impl TemplateLine<'_> {
    /// Splits `rendered` into the text that each part printed. Returns `None` if this line cannot have printed `rendered`.
    pub(super) fn split_output<'r>(&self, rendered: Slice<'r>) -> Option<Vec<Slice<'r>>> {
        let text = rendered.as_str();
        let mut outputs = Vec::new();
        let mut offset = 0;
        for (index, part) in self.parts.iter().enumerate() {
            let rest = text.get(offset..)?;
            let length = if part.is_action {
                self.action_output_length(index, rest)?
            } else if rest.starts_with(part.text) {
                part.text.len()
            } else {
                return None;
            };
            outputs.push(rendered.range(offset..offset + length));
            offset += length;
        }
        if offset == text.len() { Some(outputs) } else { None }
    }

    /// Returns how many bytes at the start of `rest` the action at `index` printed, judging by the part that follows it.
    fn action_output_length(&self, index: usize, rest: &str) -> Option<usize> {
        match self.parts.get(index + 1..)? {
            [] => Some(rest.len()),
            // The output of adjacent actions cannot be separated, so the last of them gets it all.
            [next, ..] if next.is_action => Some(0),
            [last] => rest.strip_suffix(last.text).map(str::len),
            [next, ..] => rest.find(next.text),
        }
    }
}

/// An `if`, `range`, `with`, `define` or `block` whose `end` has not been reached yet.
struct Frame<'t> {
    /// Whether the values rule out the current branch.
    is_dead: bool,
    /// Whether the condition of a branch so far is known to be true, which rules out all later branches.
    has_taken_branch: bool,
    /// The value paths that `.` and local variables may refer to inside the frame.
    scopes: Vec<&'t str>,
    /// For a `range`, the index of its first block.
    loop_start: Option<usize>,
}

struct OutlineBuilder<'o, 't> {
    documents: Vec<Vec<TemplateBlock<'t>>>,
    named_templates: &'o NamedTemplates<'o, 't>,
    values: &'o ChartValues<'o>,
    frames: Vec<Frame<'t>>,
    /// Whether the next printed line belongs to the last block.
    continues_block: bool,
    /// The number of blocks in all documents.
    block_count: usize,
}

impl<'t> OutlineBuilder<'_, 't> {
    fn add_lines(&mut self, lines: &[Vec<TemplatePart<'t>>], include_depth: usize) {
        for line in lines {
            // A control action ends the block both before and after its line.
            let has_control = line.iter().any(TemplatePart::is_control);
            self.continues_block &= !has_control;
            self.add_output(line, include_depth);
            for action in line.iter().filter(|part| part.is_control()) {
                self.apply_control(action);
            }
            self.continues_block &= !has_control;
        }
    }

    /// Adds what `line` prints, if anything.
    fn add_output(&mut self, line: &[TemplatePart<'t>], include_depth: usize) {
        let printing: Vec<&TemplatePart<'t>> =
            line.iter().filter(|part| !part.is_control() && !part.text.trim().is_empty()).collect();
        let Some(&&last) = printing.last() else { return };
        let is_alone = printing.len() == 1;
        if is_alone && last.text == "---" {
            self.start_document();
            return;
        }
        if self.frames.iter().any(|frame| frame.is_dead) {
            return;
        }

        // An action on a line of its own may print anything. After other text, only `indent`, `nindent` and `toYaml` suggest that.
        let may_print_several_lines =
            last.is_action && (is_alone || contains_any(last.text, &["indent", "toYaml"]));
        if !may_print_several_lines {
            self.add_printed_line(line, include_depth);
            return;
        }

        // In `labels: {{ toYaml . | nindent 4 }}`, the key is printed on a line of its own.
        if !is_alone {
            let before_action = line.split(|part| part.span == last.span).next().unwrap_or_default();
            self.add_printed_line(before_action, include_depth);
        }
        self.add_multiline_action(last, include_depth);
    }

    /// Starts the next YAML document. Block indices are per document, so the open loops forget their starts.
    fn start_document(&mut self) {
        self.documents.push(Vec::new());
        for frame in &mut self.frames {
            frame.loop_start = None;
        }
        self.continues_block = false;
    }

    /// Opens, switches or closes a frame for a control `action`.
    fn apply_control(&mut self, action: &TemplatePart<'t>) {
        let condition = self.evaluate_condition(action);
        match action.keyword() {
            Some("end") => _ = self.frames.pop(),
            Some("else") => {
                if let Some(frame) = self.frames.last_mut() {
                    frame.is_dead = frame.has_taken_branch || condition == Some(false);
                    frame.has_taken_branch |= condition == Some(true);
                    frame.scopes.clear();
                }
            }
            Some(keyword @ ("if" | "range" | "with" | "define" | "block")) => self.frames.push(Frame {
                is_dead: condition == Some(false),
                has_taken_branch: condition == Some(true),
                scopes: if keyword == "if" { Vec::new() } else { action.value_paths().collect() },
                loop_start: if keyword == "range" { self.documents.last().map(Vec::len) } else { None },
            }),
            _ => {}
        }
    }

    /// Evaluates a condition on a single value, as in `if .Values.a`, `if not .Values.a` or `range $a := .Values.b`.
    /// Returns `None` for any other action.
    fn evaluate_condition(&self, action: &TemplatePart<'t>) -> Option<bool> {
        let path = action.value_paths().next()?;
        let expression = action.text.rsplit(":=").next()?;
        let words: Vec<&str> = expression
            .split_whitespace()
            .filter(|word| !["if", "else", "range", "with"].contains(word))
            .collect();
        match words.as_slice() {
            [_] => self.values.is_truthy(path),
            ["not", _] => self.values.is_truthy(path).map(|is_truthy| !is_truthy),
            _ => None,
        }
    }

    /// Adds the lines of the named template that `action` includes, or else a block for the action itself.
    fn add_multiline_action(&mut self, action: TemplatePart<'t>, include_depth: usize) {
        // An include that is passed a value, as in `include "render" .Values.config`, is treated as printing that value.
        let is_expandable = matches!(action.keyword(), Some("include" | "template"))
            && action.value_paths().next().is_none()
            && include_depth < MAX_INCLUDE_DEPTH
            && self.block_count < MAX_BLOCKS;

        self.continues_block = false;
        if is_expandable
            && let Some(name) = action.first_string()
            && let Some(body) = self.named_templates.get(name)
        {
            // The body starts with its `define`, and may stop before the matching `end`, so the frames that it leaves open are closed.
            let frame_count = self.frames.len();
            self.add_lines(body, include_depth + 1);
            self.frames.truncate(frame_count);
        } else {
            self.start_block(Some(action));
        }
        self.continues_block = false;
    }

    /// Appends a block without lines to the current document, with the scopes and the outermost loop of the open frames.
    fn start_block(&mut self, multiline_action: Option<TemplatePart<'t>>) {
        let Some(blocks) = self.documents.last_mut() else { return };
        let next_block = self.frames.iter().find_map(|frame| frame.loop_start).unwrap_or(blocks.len() + 1);
        let scopes = self.frames.iter().flat_map(|frame| frame.scopes.iter().copied()).collect();
        blocks.push(TemplateBlock { lines: Vec::new(), multiline_action, scopes, next_block });
        self.block_count += 1;
    }

    /// Appends `line` to the last block if that continues, and to a new block otherwise.
    fn add_printed_line(&mut self, line: &[TemplatePart<'t>], include_depth: usize) {
        let mut parts = line.to_vec();
        collapse_controls(&mut parts);
        let indent = trim_line(&mut parts);
        let Some(span) = parts.iter().map(|part| part.span).reduce(Span::cover) else { return };

        if !self.continues_block {
            self.start_block(None);
            self.continues_block = true;
        }
        if let Some(block) = self.documents.last_mut().and_then(|blocks| blocks.last_mut()) {
            let indent = if include_depth == 0 { Some(indent) } else { None };
            block.lines.push(TemplateLine { parts, indent, span });
        }
    }
}

/// Replaces everything from the first to the last control action with one empty action, since any of it may or may not be printed.
fn collapse_controls(parts: &mut Vec<TemplatePart<'_>>) {
    let Some(first) = parts.iter().position(TemplatePart::is_control) else { return };
    let Some(last) = parts.iter().rposition(TemplatePart::is_control) else { return };
    if let Some(span) = parts.drain(first..=last).map(|part| part.span).reduce(Span::cover) {
        parts.insert(first, TemplatePart { text: "", span, is_action: true });
    }
}

/// Removes the whitespace at both ends of a line, and returns the width of the indentation.
fn trim_line(parts: &mut Vec<TemplatePart<'_>>) -> usize {
    let mut indent = 0;
    if let Some(first) = parts.first_mut()
        && !first.is_action
    {
        indent = first.text.len() - first.text.trim_start().len();
        let range = first.span.range();
        first.span = Span::new(first.span.file, range.start + indent..range.end);
        first.text = first.text.trim_start();
    }
    if let Some(last) = parts.last_mut()
        && !last.is_action
    {
        last.text = last.text.trim_end();
    }
    parts.retain(|part| part.is_action || !part.text.is_empty());
    indent
}
