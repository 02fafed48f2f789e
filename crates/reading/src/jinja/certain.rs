//! What is certain about the result of a Jinja template, whatever its variables are. The templates of Helm and Terraform only differ in
//! their tags.

use crate::source::Span;
use crate::text::{Slice, Text};

/// A template without its variables.
#[derive(Debug)]
pub struct TemplateSkeleton<'t> {
    /// The text, with a hole for each expression, and for each condition or loop as a whole.
    pub text: Text,
    /// The texts inside conditions and loops.
    pub uncertain: Vec<Slice<'t>>,
    /// Where conditions and loops begin.
    pub blocks: Vec<Span>,
}

/// Statements that go on until `{% end… %}`.
const BLOCKS: [&str; 10] =
    ["if", "for", "range", "define", "macro", "call", "filter", "block", "raw", "with"];

/// Does the name of a file say that it is a template?
pub fn is_template(name: &str) -> bool {
    name.rsplit_once('.')
        .is_some_and(|(_, end)| ["j2", "jinja", "jinja2"].iter().any(|known| end.eq_ignore_ascii_case(known)))
}

/// Does it say that it is a template of Terraform?
pub fn is_for_terraform(name: &str) -> bool {
    [".tftpl", ".tpl", ".tmpl"].iter().any(|end| name.ends_with(end))
}

/// How a template marks what is filled in.
#[derive(Debug, Clone, Copy)]
pub enum TemplateSyntax {
    /// `{{ … }}` and `{% … %}`, and Helm's `{{ if … }}`.
    Jinja,
    /// `${…}` and `%{…}`.
    Terraform,
}

/// A value with a hole for all that Jinja or Helm fills in.
pub fn with_holes(value: &Text) -> Text {
    if has_tags(value.as_str()) { render(value.slice(), TemplateSyntax::Jinja).text } else { value.clone() }
}

/// Does Jinja or Helm fill in a part of this text?
pub fn has_tags(text: &str) -> bool {
    text.contains("{{") || text.contains("{%") && text.contains("%}")
}

/// What opens and closes an expression, a statement and a comment.
type Marks<'t> = [(&'t str, &'t str); 3];

/// The marks of a template, and its text. For Ansible, a first line such as `#jinja2:variable_start_string:'[%'` chooses others.
fn marks(template: Slice<'_>) -> (Marks<'_>, Slice<'_>) {
    let header = template
        .split_once(b'\n')
        .and_then(|(line, rest)| Some((line.as_str().strip_prefix("#jinja2:")?, rest)));
    let (header, text) = header.unwrap_or(("", template));
    let chosen = |kind: &str, end: &str| {
        let mut options = header.split(',').filter_map(|option| option.split_once(':'));
        let (_, mark) = options.find(|(name, _)| name.trim().strip_prefix(kind) == Some(end))?;
        Some(mark.trim().trim_matches(['"', '\''])).filter(|mark| !mark.is_empty())
    };
    let usual = [("variable", "{{", "}}"), ("block", "{%", "%}"), ("comment", "{#", "#}")];
    let mut marks = usual.map(|(kind, open, close)| {
        (chosen(kind, "_start_string").unwrap_or(open), chosen(kind, "_end_string").unwrap_or(close))
    });
    // Statements without an end mark are not followed: the whole text is one tag that does not end.
    if header.contains("_prefix") {
        marks = [("", "\0"); 3];
    }
    (marks, text)
}

/// Reads a template. After a tag that does not end, everything is unknown.
pub fn render(template: Slice<'_>, syntax: TemplateSyntax) -> TemplateSkeleton<'_> {
    let (marks, mut rest) = marks(template);
    let [_, (opens_statement, _), (opens_comment, closes_comment)] = marks;
    let next_tag = |rest| match syntax {
        TemplateSyntax::Jinja => next_of_jinja(rest, marks),
        TemplateSyntax::Terraform => next_of_terraform(rest),
    };
    let mut out =
        TemplateSkeleton { text: Text::at(template.span()), uncertain: Vec::new(), blocks: Vec::new() };
    let mut depth = 0_usize;
    while let Some((before, tag, after)) = next_tag(rest) {
        rest = after;
        let text = tag.as_str();
        if depth > 0 {
            out.uncertain.push(before);
        } else {
            out.text.push(before);
            if !(text.starts_with(opens_comment) && text.ends_with(closes_comment)) {
                out.text.push_hole(tag.span());
            }
        }
        if lacks_its_end(text) {
            out.blocks.push(tag.span());
            out.uncertain.push(tag);
            depth += 1;
            continue;
        }
        let statement =
            text.strip_prefix(opens_statement).or(text.strip_prefix("%{")).or_else(|| of_helm(text));
        let Some(statement) = statement else { continue };
        let word = statement.split(|c: char| !c.is_alphabetic()).find(|word| !word.is_empty()).unwrap_or("");
        if BLOCKS.contains(&word) || word == "set" && !statement.contains('=') {
            out.blocks.push(tag.span());
            depth += 1;
        } else if word.starts_with("end") {
            depth = depth.saturating_sub(1);
        }
    }
    if depth > 0 {
        out.uncertain.push(rest);
    } else {
        out.text.push(rest);
    }
    out
}

/// Has an expression taken in the next lines, because its own line does not close it?
fn lacks_its_end(tag: &str) -> bool {
    let Some((first, others)) = tag.split_once('\n') else { return false };
    first.starts_with("{{") && !first.contains("/*") && (others.contains("{{") || !tag.ends_with("}}"))
}

/// The statement in a tag of Helm, which has the same braces as an expression.
fn of_helm(tag: &str) -> Option<&str> {
    let inside = tag.strip_prefix("{{")?.strip_suffix("}}")?.trim_matches('-').trim();
    let opens =
        ["if ", "range ", "with ", "define \"", "block \""].iter().any(|word| inside.starts_with(word));
    (opens || inside == "end").then_some(inside)
}

/// The text before the first tag, the tag, and the text after it.
fn next_of_jinja<'t>(text: Slice<'t>, marks: Marks<'_>) -> Option<(Slice<'t>, Slice<'t>, Slice<'t>)> {
    let all = text.as_str();
    let (start, inside, close) = all.char_indices().find_map(|(at, _)| {
        let found =
            marks.iter().filter_map(|(open, close)| Some((at, all.get(at..)?.strip_prefix(open)?, *close)));
        found.min_by_key(|(_, inside, _)| inside.len())
    })?;
    let end = inside.split_once(close).map_or(all.len(), |(_, after)| all.len() - after.len());
    let [.., (_, closes_comment)] = marks;
    // A minus removes the white space before the tag, so the tag continues the line above.
    let kept = if inside.starts_with('-') { all.get(..start)?.trim_end().len() } else { start };
    let is_joined = all.get(start..end)?.trim_end_matches(close).ends_with('-');
    let next = if is_joined && close == closes_comment {
        all.len() - all.get(end..)?.trim_start().len()
    } else {
        end
    };
    Some((text.range(0..kept), text.range(start..end), text.range(next..all.len())))
}

/// The same for Terraform, whose tags may have others inside. It leaves `$NAME` to `envsubst`.
fn next_of_terraform(text: Slice<'_>) -> Option<(Slice<'_>, Slice<'_>, Slice<'_>)> {
    let all = text.as_str();
    let start = all
        .as_bytes()
        .windows(2)
        .position(|pair| matches!(pair, b"%{" | [b'$', b'{' | b'A'..=b'Z' | b'a'..=b'z']))?;
    let mut rest = all.get(start + 1..)?.bytes();
    let mut depth = 0;
    let length = match all.as_bytes().get(start + 1) {
        Some(b'{') => {
            let closes = |byte: u8| {
                depth += i32::from(byte == b'{') - i32::from(byte == b'}');
                depth == 0
            };
            rest.position(closes).map(|last| last + 1)
        }
        _ => rest.position(|byte| !byte.is_ascii_alphanumeric() && byte != b'_'),
    };
    let end = length.map_or(all.len(), |length| start + 1 + length);
    Some((text.range(0..start), text.range(start..end), text.range(end..all.len())))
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
                render(text.slice(), TemplateSyntax::Jinja).text.as_str().replace(HOLE, "?"),
                certain,
                "{template}"
            );
        }
    }
}
