//! Splits a Helm template into lines of literal text and `{{ actions }}`, and finds its named templates. Nothing is evaluated.

use crate::shared::prelude::*;
use kraftlint_reading::text::ValueEncoding;

/// A run of literal text or one action in a line of a template.
#[derive(Clone, Copy)]
pub(super) struct TemplatePart<'t> {
    /// The literal text, or what is between the braces of the action.
    pub(super) text: &'t str,
    pub(super) span: Span,
    pub(super) is_action: bool,
}

impl<'t> TemplatePart<'t> {
    /// Returns the first word of an action, such as `if` or `include`, or `None` for literal text.
    pub(super) fn keyword(&self) -> Option<&'t str> {
        if self.is_action { self.text.split_whitespace().next() } else { None }
    }

    /// Returns `true` for an action that prints nothing itself: an assignment, a comment or control flow.
    pub(super) fn is_control(&self) -> bool {
        let Some(keyword) = self.keyword() else { return false };
        let is_assignment =
            keyword.starts_with('$') && matches!(self.text.split_whitespace().nth(1), Some(":=" | "="));
        is_assignment
            || keyword.starts_with("/*")
            || matches!(keyword, "if" | "else" | "end" | "range" | "with" | "define" | "block")
    }

    /// Returns `a.b` for each `.Values.a.b` in the text.
    pub(super) fn value_paths(&self) -> impl Iterator<Item = &'t str> + use<'t> {
        let rests = self.text.split(".Values.").skip(1);
        rests.filter_map(|rest| rest.split(|c: char| !c.is_alphanumeric() && !matches!(c, '.' | '_')).next())
    }

    /// Returns the first double-quoted string, such as the name in `include "kafka.labels" .`.
    pub(super) fn first_string(&self) -> Option<&'t str> {
        self.text.split('"').nth(1)
    }
}

/// The parts of each line of a template.
pub(super) type TemplateLines<'t> = Vec<Vec<TemplatePart<'t>>>;

/// Splits the `text` of `file` into lines. A line break inside an action does not end the line.
pub(super) fn parse_lines(file: FileId, text: &str) -> TemplateLines<'_> {
    let mut lines = Vec::new();
    let mut line = Vec::new();
    let mut offset = 0;
    while let Some(rest) = text.get(offset..)
        && !rest.is_empty()
    {
        let token = if rest.starts_with("{{") { leading_action(rest) } else { leading_literal(rest) };
        line.extend(parse_token(file, offset, token));

        offset += token.len();
        if token.ends_with('\n') || offset == text.len() {
            lines.push(std::mem::take(&mut line));
        }
    }
    lines
}

/// Returns the part for the action or literal text `token`, which starts at `offset` in `file`, unless it has no content.
///
/// The span of an action includes its braces. Literal text at the end of a line loses its trailing whitespace.
fn parse_token(file: FileId, offset: usize, token: &str) -> Option<TemplatePart<'_>> {
    let is_action = token.starts_with("{{");
    let text = if is_action {
        token.trim_matches(['{', '}', '-']).trim()
    } else if token.ends_with('\n') {
        token.trim_end()
    } else {
        token
    };
    if text.is_empty() {
        return None;
    }

    let length = if is_action { token.len() } else { text.len() };
    Some(TemplatePart { text, span: Span::new(file, offset..offset + length), is_action })
}

/// Returns the action that `text` starts with, including its braces, or all of `text` if the action is never closed.
fn leading_action(text: &str) -> &str {
    // A comment may contain `}}`.
    let is_comment = text.trim_start_matches(['{', '-', ' ']).starts_with("/*");
    let search_start = if is_comment { text.find("*/").unwrap_or(0) } else { 0 };
    let Some(distance) = text.get(search_start..).and_then(|rest| rest.find("}}")) else { return text };
    text.get(..search_start + distance + "}}".len()).unwrap_or(text)
}

/// Returns the start of `text` up to the first action, or else up to and including the first line break.
fn leading_literal(text: &str) -> &str {
    let line = text.split_inclusive('\n').next().unwrap_or(text);
    line.split("{{").next().unwrap_or(line)
}

/// The lines of each `define`, by its name.
pub(super) type NamedTemplates<'l, 't> = HashMap<&'t str, &'l [Vec<TemplatePart<'t>>]>;

/// Returns the name and the lines of each `define`. The lines extend to the next `define`, not just to the matching `end`.
pub(super) fn named_templates<'l, 't>(
    lines: &'l [Vec<TemplatePart<'t>>],
) -> impl Iterator<Item = (&'t str, &'l [Vec<TemplatePart<'t>>])> {
    lines
        .chunk_by(|_, next| defined_name(next).is_none())
        .filter_map(|body| Some((defined_name(body.first()?)?, body)))
}

fn defined_name<'t>(line: &[TemplatePart<'t>]) -> Option<&'t str> {
    line.iter().find(|part| part.keyword() == Some("define"))?.first_string()
}

/// Returns the whole contents of a file as one [`Text`].
pub(super) fn file_text(sources: &Sources, file: FileId) -> Text {
    let text = sources.file(file).as_str();
    Text::literal(text, Span::new(file, 0..text.len()), ValueEncoding::default())
}

/// Returns `a.b` for each `.Values.a.b` in the actions of a template.
pub(super) fn value_paths(sources: &Sources, file: FileId) -> Vec<String> {
    let text = file_text(sources, file);
    let actions = parse_lines(file, text.as_str()).into_iter().flatten().filter(|part| part.is_action);
    actions.flat_map(|action| action.value_paths()).map(str::to_owned).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_comment_may_contain_braces() {
        assert_eq!(leading_action("{{ .Values.a }}: {{ b }}"), "{{ .Values.a }}");
        assert_eq!(leading_action("{{- /* }} */}} rest"), "{{- /* }} */}}");
    }
}
