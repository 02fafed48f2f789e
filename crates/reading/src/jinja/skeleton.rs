//! Recognises templates, and extracts the text that a template prints whatever its variables are.
//!
//! Jinja, Helm and Terraform templates are read in the same way, since only their tags differ.

use super::header::JinjaHeader;
use super::tags::{TagDelimiters, TagSplit, split_at_jinja_tag, split_at_terraform_tag};
use crate::source::Span;
use crate::text::{Slice, Text};
use crate::words::ends_with_any;

/// The keywords of Jinja, Helm and Terraform that open a block, which lasts until a tag such as `{% endif %}`.
const BLOCK_KEYWORDS: [&str; 10] =
    ["if", "for", "range", "define", "macro", "call", "filter", "block", "raw", "with"];

/// The kind of tags that a template uses.
#[derive(Debug, Clone, Copy)]
pub enum TemplateSyntax {
    /// `{{ … }}` and `{% … %}`, and Helm's `{{ if … }}`.
    Jinja,
    /// `${…}` and `%{…}`.
    Terraform,
}

/// What is known about the output of a template without its variables.
#[derive(Debug)]
pub struct TemplateSkeleton<'t> {
    /// The text, with a hole for each tag other than a comment. A whole block, such as a condition or a loop, is one hole.
    pub text: Text,
    /// The texts inside blocks, which may or may not be printed.
    pub conditional_texts: Vec<Slice<'t>>,
    /// The tags that open blocks, in order.
    pub block_starts: Vec<Span>,
}

impl<'t> TemplateSkeleton<'t> {
    /// Adds literal text that is nested in `block_depth` blocks.
    fn push_literal(&mut self, literal: Slice<'t>, block_depth: usize) {
        if block_depth > 0 {
            self.conditional_texts.push(literal);
        } else {
            self.text.push(literal);
        }
    }
}

/// Reads a template without its variables. Everything after an unclosed tag is unknown.
pub fn parse_skeleton(template: Slice<'_>, syntax: TemplateSyntax) -> TemplateSkeleton<'_> {
    let (header, mut rest) = JinjaHeader::split_off(template);
    let delimiters = TagDelimiters::from_header(header);
    let split_at_tag = |text| match syntax {
        TemplateSyntax::Jinja => split_at_jinja_tag(text, &delimiters),
        TemplateSyntax::Terraform => split_at_terraform_tag(text),
    };

    let mut skeleton = TemplateSkeleton {
        text: Text::empty_at(template.span()),
        conditional_texts: Vec::new(),
        block_starts: Vec::new(),
    };
    let mut block_depth = 0_usize;
    while let Some(TagSplit { before, tag, after }) = split_at_tag(rest) {
        rest = after;
        skeleton.push_literal(before, block_depth);
        if block_depth == 0 && !delimiters.is_comment(tag.as_str()) {
            skeleton.text.push_hole(tag.span());
        }

        if is_unclosed_expression(tag.as_str()) {
            skeleton.block_starts.push(tag.span());
            skeleton.conditional_texts.push(tag);
            block_depth += 1;
        } else if let Some(statement) = statement_in_tag(tag.as_str(), &delimiters) {
            let keyword = first_word(statement);
            // `{% set name %}…{% endset %}` is a block, but `{% set name = 1 %}` is not.
            let is_set_block = keyword == "set" && !statement.contains('=');
            if BLOCK_KEYWORDS.contains(&keyword) || is_set_block {
                skeleton.block_starts.push(tag.span());
                block_depth += 1;
            } else if keyword.starts_with("end") {
                block_depth = block_depth.saturating_sub(1);
            }
        }
    }
    skeleton.push_literal(rest, block_depth);
    skeleton
}

/// Returns `value` with a hole for everything that Jinja or Helm fills in.
pub fn replace_tags_with_holes(value: &Text) -> Text {
    if has_tags(value.as_str()) {
        parse_skeleton(value.slice(), TemplateSyntax::Jinja).text
    } else {
        value.clone()
    }
}

/// Returns `true` if Jinja or Helm would fill in a part of `text`.
pub fn has_tags(text: &str) -> bool {
    text.contains("{{") || (text.contains("{%") && text.contains("%}"))
}

/// Returns `true` if a file name has a Jinja extension, such as `.j2`, in any case.
pub fn has_jinja_extension(name: &str) -> bool {
    let Some((_, extension)) = name.rsplit_once('.') else { return false };
    ["j2", "jinja", "jinja2"].iter().any(|candidate| extension.eq_ignore_ascii_case(candidate))
}

/// Returns `true` if a file name has an extension that is common for Terraform templates.
pub fn is_terraform_template(name: &str) -> bool {
    ends_with_any(name, &[".tftpl", ".tpl", ".tmpl"])
}

/// Returns `true` if an expression has swallowed the following lines because it lacks its `}}`, as in `{{ x }\nb={{ y }}`.
fn is_unclosed_expression(tag: &str) -> bool {
    let Some((first_line, later_lines)) = tag.split_once('\n') else { return false };
    // A Helm comment, `{{/* … */}}`, may contain other tags.
    let is_expression = first_line.starts_with("{{") && !first_line.contains("/*");
    is_expression && (later_lines.contains("{{") || !tag.ends_with("}}"))
}

/// Returns the text after the opening delimiter, if `tag` is a statement of Jinja, Terraform or Helm.
fn statement_in_tag<'t>(tag: &'t str, delimiters: &TagDelimiters<'_>) -> Option<&'t str> {
    delimiters.strip_statement_start(tag).or(tag.strip_prefix("%{")).or_else(|| helm_statement(tag))
}

/// Returns the contents of a Helm tag that opens or closes a block, such as `{{ if .Values.tls }}` or `{{ end }}`.
fn helm_statement(tag: &str) -> Option<&str> {
    const BLOCK_STARTS: [&str; 5] = ["if ", "range ", "with ", "define \"", "block \""];
    let contents = tag.strip_prefix("{{")?.strip_suffix("}}")?.trim_matches('-').trim();
    let opens_block = BLOCK_STARTS.iter().any(|start| contents.starts_with(start));
    if opens_block || contents == "end" { Some(contents) } else { None }
}

fn first_word(statement: &str) -> &str {
    statement.split(|c: char| !c.is_alphabetic()).find(|word| !word.is_empty()).unwrap_or("")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::source::FileId;
    use crate::text::HOLE;

    #[test]
    fn keeps_what_is_certain() {
        for (template, certain) in [
            ("a={{ x['y'] | default(1) }}:2\nb={1}", "a=?:2\nb={1}"),
            ("a={% for h in all %}{{ h }}{% if more %},{% endif %}{% endfor %}\nb=2", "a=?\nb=2"),
            ("{% if tls %}\na=1\n{% else %}\na=2\n{% endif %}\nb=2", "?\nb=2"),
            ("a=1\n{%- if tls %},2{% endif %}\n", "a=1?\n"),
            ("{% set n = 1 %}\n{% set m %}x=1{% endset %}\n{# c=3\n#}b=2", "?\n?\nb=2"),
            ("a=1,{# why -#}\n  2", "a=1,2"),
            ("a={{ range $i := until 3 }}{{ $i }}@k:1,{{- end }}\nb={{ range(2) }}:1", "a=?\nb=?:1"),
            ("#jinja2:variable_start_string:'[[', variable_end_string:']]'\na=[[ x ]]{{y}}", "a=?{{y}}"),
            ("#jinja2:line_statement_prefix:'%'\n% if x\na=1\n% endif", "?"),
            ("a={{ x }\nb={{ y }}\nc=3", "a=?"),
            ("a=1\nb={{ ä\nc=3", "a=1\nb=?"),
        ] {
            let text = Text::decoded(template, Span::new(FileId(0), 0..template.len()));
            assert_eq!(
                parse_skeleton(text.slice(), TemplateSyntax::Jinja).text.as_str().replace(HOLE, "?"),
                certain,
                "{template}"
            );
        }
    }
}
