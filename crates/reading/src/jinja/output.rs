//! The output of a template, both while it is being printed and as the finished result.

use super::traced::TracedText;
use super::value::JinjaValue;
use crate::source::Span;
use crate::text::Slice;

/// The result of rendering a template file.
#[derive(Debug, Clone)]
pub struct RenderedTemplate {
    /// The text, with holes for unknown parts.
    pub text: TracedText,
    /// The texts that branches and loops with an unknown condition may have printed. In `text`, they are holes.
    pub conditional_texts: Vec<String>,
    /// The place and name of the first filter that gave no result for a known value.
    pub unknown_filter: Option<(Span, String)>,
}

impl RenderedTemplate {
    /// Wraps a text that has no conditional parts.
    pub fn unconditional(text: TracedText) -> RenderedTemplate {
        RenderedTemplate { text, conditional_texts: Vec::new(), unknown_filter: None }
    }

    /// Wraps a file that is copied without being rendered. Carriage returns at line ends are dropped.
    pub fn verbatim(file: Slice<'_>) -> RenderedTemplate {
        let mut text = TracedText::new("", file.span());
        text.push_lines(file);
        RenderedTemplate::unconditional(text)
    }

    /// Returns the approximate memory that the result takes.
    pub fn estimated_bytes(&self) -> usize {
        self.text.estimated_bytes() + self.conditional_texts.iter().map(String::len).sum::<usize>()
    }
}

/// What a template has printed so far.
pub(super) struct TemplateOutput {
    pub(super) text: TracedText,
    /// The number of expressions and non-empty literal texts that were printed.
    piece_count: usize,
    /// The value of the last printed expression.
    last_value: Option<JinjaValue>,
    /// Whether any printed expression was undefined.
    has_undefined: bool,
}

impl TemplateOutput {
    pub(super) fn new(place: Span) -> TemplateOutput {
        TemplateOutput {
            text: TracedText::new("", place),
            piece_count: 0,
            last_value: None,
            has_undefined: false,
        }
    }

    /// Appends literal text from between the tags.
    pub(super) fn print_literal(&mut self, literal: Slice<'_>) {
        self.piece_count += usize::from(!literal.is_empty());
        self.text.push_lines(literal);
    }

    /// Appends the value of the expression at `place`. As in Ansible, `none` prints nothing.
    pub(super) fn print_value(&mut self, value: JinjaValue, place: Span) {
        if !matches!(value, JinjaValue::Null) {
            self.text.push(&value.to_traced_text(place), Some(place));
        }
        self.piece_count += 1;
        self.has_undefined |= matches!(value, JinjaValue::Undefined);
        self.last_value = Some(value);
    }

    /// Converts the output to the value of a variable.
    ///
    /// A template that prints only one expression, such as `{{ ports }}`, keeps the type of that expression. One that prints an
    /// undefined value among other text is undefined as a whole.
    pub(super) fn into_value(self) -> JinjaValue {
        let is_single_piece = self.piece_count == 1;
        match self.last_value {
            // `{{ a if false }}` prints nothing, so the value is the remaining text.
            Some(JinjaValue::Omitted) => self.text.into(),
            // The string keeps its own place, unless the output differs from it, as it does after a trailing newline.
            Some(JinjaValue::Text(text)) if is_single_piece && text.as_str() == self.text.as_str() => {
                JinjaValue::Text(text)
            }
            Some(value) if is_single_piece && !matches!(value, JinjaValue::Text(_)) => value,
            _ if self.has_undefined => JinjaValue::Undefined,
            // Up to 2.18, Ansible converts the output of `[{{ a }}, {{ b }}]` to a list; later releases keep the string.
            _ if looks_like_collection(self.text.as_str()) => JinjaValue::Unknown,
            _ => self.text.into(),
        }
    }
}

/// Returns `true` if `text` is enclosed in brackets or braces, like a Python list or dictionary.
fn looks_like_collection(text: &str) -> bool {
    matches!(text.trim().as_bytes(), [b'[', .., b']'] | [b'{', .., b'}'])
}
