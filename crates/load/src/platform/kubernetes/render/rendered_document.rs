//! A YAML document that Helm printed, split into lines so that they can be compared with its template.

use super::chart_values::ChartValues;
use super::template::NamedTemplates;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;

/// A document that Helm printed, with the values and named templates that it was rendered from.
pub(super) struct RenderedDocument<'d> {
    /// The lines, without blank lines and Helm's `# Source:` comment.
    pub(super) lines: Vec<RenderedLine<'d>>,
    /// The parsed document.
    pub(super) root: &'d YamlValue,
    pub(super) values: &'d ChartValues<'d>,
    pub(super) named_templates: &'d NamedTemplates<'d, 'd>,
}

pub(super) struct RenderedLine<'d> {
    pub(super) indent: usize,
    /// The line without the whitespace around it.
    pub(super) text: Slice<'d>,
}

impl<'d> RenderedDocument<'d> {
    pub(super) fn new(
        text: &'d Text,
        root: &'d YamlValue,
        values: &'d ChartValues<'d>,
        named_templates: &'d NamedTemplates<'d, 'd>,
    ) -> RenderedDocument<'d> {
        let mut lines = Vec::new();
        for line in text.slice().split(b'\n') {
            let text = line.trim();
            if !text.is_empty() && !text.as_str().starts_with("# Source: ") {
                let indent = line.as_str().len() - line.as_str().trim_start().len();
                lines.push(RenderedLine { indent, text });
            }
        }
        RenderedDocument { lines, root, values, named_templates }
    }

    /// Returns the trimmed text of the line at `index`.
    pub(super) fn line(&self, index: usize) -> Option<Slice<'d>> {
        self.lines.get(index).map(|line| line.text)
    }
}

/// Returns `text` without the whitespace and the quotes around it.
pub(super) fn unquoted(text: Slice<'_>) -> Slice<'_> {
    let trimmed = text.trim();
    let content = trimmed.as_str();
    let is_quoted = content.len() > 1
        && ['"', '\''].iter().any(|quote| content.starts_with(*quote) && content.ends_with(*quote));
    if is_quoted { trimmed.range(1..content.len() - 1) } else { trimmed }
}

/// Returns `line` without the `- ` that starts a list item.
pub(super) fn without_list_dash(line: Slice<'_>) -> Slice<'_> {
    if line.as_str().starts_with("- ") { line.range("- ".len()..line.as_str().len()) } else { line }
}

/// Returns the unquoted key and value of `key: value` or `key=value`.
pub(super) fn split_key_value(line: Slice<'_>) -> Option<(Slice<'_>, Slice<'_>)> {
    let line = without_list_dash(line);
    let key_end = [": ", "="].iter().filter_map(|separator| line.as_str().find(separator)).min()?;
    Some((unquoted(line.range(0..key_end)), unquoted(line.range(key_end + 1..line.as_str().len()))))
}
