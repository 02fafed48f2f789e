//! The outline of a template: which lines it prints together, and which values they name. Nothing is evaluated.

use super::values::ChartValues;
use crate::shared::prelude::*;
use kraftlint_reading::text::ValueEncoding;

/// Includes that are nested deeper are not followed.
const MAX_DEPTH: usize = 4;

/// The same once an outline has this many blocks.
const MOST_BLOCKS: usize = 2000;

/// A part of a line.
#[derive(Clone, Copy)]
pub(super) struct TemplatePart<'t> {
    /// For an action, what is between its braces.
    pub(super) text: &'t str,
    pub(super) span: Span,
    pub(super) is_action: bool,
}

impl<'t> TemplatePart<'t> {
    pub(super) fn word(&self) -> &'t str {
        if !self.is_action {
            return "";
        }
        self.text.split_whitespace().next().unwrap_or("")
    }

    /// Does it print nothing itself?
    fn is_control(&self) -> bool {
        let assigns = self.word().starts_with('$')
            && self.text.split_whitespace().nth(1).is_some_and(|sign| matches!(sign, ":=" | "="));
        assigns
            || self.word().starts_with("/*")
            || ["if", "else", "end", "range", "with", "define", "block"].contains(&self.word())
    }

    /// `a.b` for each `.Values.a.b` in it.
    pub(super) fn paths(&self) -> impl Iterator<Item = &'t str> + use<'t> {
        let rests = self.text.split(".Values.").skip(1);
        rests.filter_map(|rest| rest.split(|c: char| !c.is_alphanumeric() && !matches!(c, '.' | '_')).next())
    }

    fn quoted(&self) -> Option<&'t str> {
        self.text.split('"').nth(1)
    }
}

/// The lines of a file, each as its parts.
pub(super) type TemplateLines<'t> = Vec<Vec<TemplatePart<'t>>>;

pub(super) fn lines(file: FileId, text: &str) -> TemplateLines<'_> {
    let (mut lines, mut line, mut at) = (Vec::new(), Vec::new(), 0);
    while let Some(rest) = text.get(at..).filter(|rest| !rest.is_empty()) {
        let (length, part) = if rest.starts_with("{{") {
            let is_comment = rest.trim_start_matches(['{', '-', ' ']).starts_with("/*");
            let from = if is_comment { rest.find("*/").unwrap_or(0) } else { 0 };
            let end =
                rest.get(from..).and_then(|rest| rest.find("}}")).map_or(rest.len(), |end| from + end + 2);
            (end, rest.get(..end).unwrap_or("").trim_matches(['{', '}', '-']).trim())
        } else {
            let line = rest.split_inclusive('\n').next().unwrap_or(rest);
            let before = line.split("{{").next().unwrap_or(line);
            (before.len(), if before.ends_with('\n') { before.trim_end() } else { before })
        };
        if !part.is_empty() {
            let is_action = rest.starts_with("{{");
            let span = Span::new(file, at..at + if is_action { length } else { part.len() });
            line.push(TemplatePart { text: part, span, is_action });
        }

        at += length;
        if rest.get(..length).is_some_and(|done| done.ends_with('\n')) || at == text.len() {
            lines.push(std::mem::take(&mut line));
        }
    }
    lines
}

/// The lines of each named template.
pub(super) type NamedTemplates<'l, 't> = HashMap<&'t str, &'l [Vec<TemplatePart<'t>>]>;

/// The named templates among these lines, each up to the next one.
pub(super) fn definitions<'l, 't>(
    lines: &'l [Vec<TemplatePart<'t>>],
) -> impl Iterator<Item = (&'t str, &'l [Vec<TemplatePart<'t>>])> {
    let name = |line: &Vec<TemplatePart<'t>>| line.iter().find(|part| part.word() == "define")?.quoted();
    lines
        .chunk_by(move |_, next| name(next).is_none())
        .filter_map(move |body| Some((name(body.first()?)?, body)))
}

/// A line that is printed.
pub(super) struct TemplateLine<'t> {
    /// Without its indentation.
    pub(super) parts: Vec<TemplatePart<'t>>,
    /// `None` if it is included, and so may have any.
    pub(super) indent: Option<usize>,
    pub(super) span: Span,
}

/// Lines that are printed together or not at all, or an action that prints any lines.
pub(super) struct TemplateBlock<'t> {
    pub(super) lines: Vec<TemplateLine<'t>>,
    /// That action.
    pub(super) open: Option<TemplatePart<'t>>,
    /// The values that `range` and `with` go through around it.
    pub(super) scopes: Vec<&'t str>,
    /// The first block that may be printed after it.
    pub(super) next: usize,
}

/// An `if`, `range` or `with` that has not ended yet.
struct Frame<'t> {
    /// The values rule out this branch.
    is_dead: bool,
    /// They rule out all later branches.
    is_taken: bool,
    scopes: Vec<&'t str>,
    /// The first block of a loop.
    repeats_from: Option<usize>,
}

/// The blocks of each document of a template, with those of the templates that it includes.
pub(super) struct TemplateOutline<'o, 't> {
    pub(super) documents: Vec<Vec<TemplateBlock<'t>>>,
    definitions: &'o NamedTemplates<'o, 't>,
    values: &'o ChartValues<'o>,
    frames: Vec<Frame<'t>>,
    /// The next line continues the last block.
    continues: bool,
    count: usize,
}

impl<'o, 't> TemplateOutline<'o, 't> {
    pub(super) fn new(
        lines: &[Vec<TemplatePart<'t>>],
        definitions: &'o NamedTemplates<'o, 't>,
        values: &'o ChartValues<'o>,
    ) -> TemplateOutline<'o, 't> {
        let mut outline = TemplateOutline {
            documents: vec![Vec::new()],
            definitions,
            values,
            frames: Vec::new(),
            continues: false,
            count: 0,
        };
        outline.read(lines, 0);
        outline
    }

    fn read(&mut self, lines: &[Vec<TemplatePart<'t>>], depth: usize) {
        for line in lines {
            let printed: Vec<&TemplatePart<'t>> =
                line.iter().filter(|part| !part.is_control() && !part.text.trim().is_empty()).collect();
            let is_alive = self.frames.iter().all(|frame| !frame.is_dead);
            let has_control = line.iter().any(TemplatePart::is_control);
            self.continues &= !has_control;
            match printed.as_slice() {
                [] => {}
                [only] if only.text == "---" => {
                    self.documents.push(Vec::new());
                    self.frames.iter_mut().for_each(|frame| frame.repeats_from = None);
                    self.continues = false;
                }
                _ if !is_alive => {}
                [.., last]
                    if last.is_action
                        && (printed.len() == 1 || contains_any(last.text, &["indent", "toYaml"])) =>
                {
                    if printed.len() > 1 {
                        self.print(
                            line.split(|part| part.span == last.span).next().unwrap_or_default(),
                            depth,
                        );
                    }
                    self.open(**last, depth);
                }
                _ => self.print(line, depth),
            }
            line.iter().filter(|part| part.is_control()).for_each(|part| self.control(part));
            self.continues &= !has_control;
        }
    }

    fn control(&mut self, action: &TemplatePart<'t>) {
        let path = action.paths().next();
        // Only a condition that is one value counts: `if .Values.a`, `if not .Values.a`, `range $a := .Values.b`.
        let words: Vec<&str> = action
            .text
            .rsplit(":=")
            .next()
            .unwrap_or("")
            .split_whitespace()
            .filter(|word| !["if", "else", "range", "with"].contains(word))
            .collect();
        let truth = match words.as_slice() {
            [_] => path.and_then(|path| self.values.truth(path)),
            ["not", _] => path.and_then(|path| self.values.truth(path)).map(|truth| !truth),
            _ => None,
        };

        match action.word() {
            "end" => _ = self.frames.pop(),
            "else" => {
                if let Some(frame) = self.frames.last_mut() {
                    frame.is_dead = frame.is_taken || truth == Some(false);
                    frame.is_taken |= truth == Some(true);
                    frame.scopes.clear();
                }
            }
            word @ ("if" | "range" | "with" | "define" | "block") => self.frames.push(Frame {
                is_dead: truth == Some(false),
                is_taken: truth == Some(true),
                scopes: if word == "if" { Vec::new() } else { action.paths().collect() },
                repeats_from: if word == "range" { self.documents.last().map(Vec::len) } else { None },
            }),
            _ => {}
        }
    }

    fn open(&mut self, action: TemplatePart<'t>, depth: usize) {
        let is_followed = matches!(action.word(), "include" | "template")
            && action.paths().next().is_none()
            && depth < MAX_DEPTH
            && self.count < MOST_BLOCKS;

        self.continues = false;
        if is_followed
            && let Some(name) = action.quoted()
            && let Some(body) = self.definitions.get(name)
        {
            let before = self.frames.len();
            self.read(body, depth + 1);
            self.frames.truncate(before);
        } else {
            self.start(Some(action));
        }
        self.continues = false;
    }

    fn start(&mut self, open: Option<TemplatePart<'t>>) {
        let Some(blocks) = self.documents.last_mut() else { return };
        let next = self.frames.iter().find_map(|frame| frame.repeats_from).unwrap_or(blocks.len() + 1);
        let scopes = self.frames.iter().flat_map(|frame| frame.scopes.iter().copied()).collect();
        blocks.push(TemplateBlock { lines: Vec::new(), open, scopes, next });
        self.count += 1;
    }

    fn print(&mut self, line: &[TemplatePart<'t>], depth: usize) {
        let mut parts = line.to_vec();
        // What is between the first and the last control of a line may or may not be printed.
        if let Some((first, last)) = parts
            .iter()
            .position(TemplatePart::is_control)
            .zip(parts.iter().rposition(TemplatePart::is_control))
        {
            let span = parts.drain(first..=last).map(|part| part.span).reduce(Span::cover);
            parts.splice(first..first, span.map(|span| TemplatePart { text: "", span, is_action: true }));
        }

        let mut indent = 0;
        if let Some(first) = parts.first_mut().filter(|part| !part.is_action) {
            indent = first.text.len() - first.text.trim_start().len();
            first.span =
                Span::new(first.span.file, first.span.range().start + indent..first.span.range().end);
            first.text = first.text.trim_start();
        }
        if let Some(last) = parts.last_mut()
            && !last.is_action
        {
            last.text = last.text.trim_end();
        }
        parts.retain(|part| part.is_action || !part.text.is_empty());

        let Some(span) = parts.iter().map(|part| part.span).reduce(Span::cover) else { return };
        if !std::mem::replace(&mut self.continues, true) {
            self.start(None);
        }
        if let Some(block) = self.documents.last_mut().and_then(|blocks| blocks.last_mut()) {
            let indent = if depth == 0 { Some(indent) } else { None };
            block.lines.push(TemplateLine { parts, indent, span });
        }
    }
}

impl TemplateLine<'_> {
    /// What each part has printed, if `rendered` may be this line.
    pub(super) fn split<'r>(&self, rendered: Slice<'r>) -> Option<Vec<Slice<'r>>> {
        let (text, mut at, mut found) = (rendered.as_str(), 0, Vec::new());
        for (number, part) in self.parts.iter().enumerate() {
            let rest = text.get(at..)?;
            let length = match self.parts.get(number + 1) {
                _ if !part.is_action => rest.starts_with(part.text).then_some(part.text.len())?,
                None => rest.len(),
                Some(next) if next.is_action => 0,
                Some(next) if number + 2 == self.parts.len() => rest.strip_suffix(next.text)?.len(),
                Some(next) => rest.find(next.text)?,
            };
            found.push(rendered.range(at..at + length));
            at += length;
        }
        (at == text.len()).then_some(found)
    }
}

/// All of a file as one text.
pub(super) fn whole(sources: &Sources, file: FileId) -> Text {
    let text = sources.file(file).as_str();
    Text::literal(text, Span::new(file, 0..text.len()), ValueEncoding::default())
}

/// `a.b` for each `.Values.a.b` in a template.
pub(super) fn value_paths(sources: &Sources, file: FileId) -> Vec<String> {
    let text = whole(sources, file);
    let actions = lines(file, text.as_str()).into_iter().flatten().filter(|part| part.is_action);
    actions.flat_map(|action| action.paths()).map(str::to_owned).collect()
}
