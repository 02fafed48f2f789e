//! Finds the syntax errors at which Jinja2 certainly stops, and explains them.
//!
//! A parse error from minijinja proves nothing, because minijinja also rejects some valid templates.

use std::ops::Range;
use std::str::CharIndices;

/// The length of each opening and closing delimiter, such as `{{` or `%}`.
const DELIMITER_LENGTH: usize = 2;

/// Keywords of other languages that people write in place of `elif`, `endif`, `for` and `endfor`.
const FOREIGN_KEYWORDS: [&str; 6] = ["done", "elseif", "elsif", "end", "fi", "foreach"];

/// Symbols that are invalid inside a tag, each with its error message.
const INVALID_SYMBOLS: [(&str, &str); 3] = [
    ("{{", "there is a `{{` inside a tag; write the name of the variable without braces"),
    ("&&", "write `and` in place of `&&`"),
    ("||", "write `or` in place of `||`"),
];

/// A syntax error in a template.
pub(super) struct JinjaSyntaxError {
    /// The opening delimiter of the faulty tag.
    pub(super) range: Range<usize>,
    pub(super) message: &'static str,
}

impl JinjaSyntaxError {
    fn new(tag_start: usize, message: &'static str) -> JinjaSyntaxError {
        JinjaSyntaxError { range: tag_start..tag_start + DELIMITER_LENGTH, message }
    }
}

/// An `if` or a `for` that has not been closed yet.
struct OpenBlock<'t> {
    keyword: &'t str,
    tag_start: usize,
}

/// The two kinds of tags that contain code.
#[derive(Clone, Copy, PartialEq, Eq)]
enum CodeTag {
    /// `{{ … }}`
    Expression,
    /// `{% … %}`
    Statement,
}

impl CodeTag {
    fn closing_delimiter(self) -> &'static str {
        match self {
            CodeTag::Expression => "}}",
            CodeTag::Statement => "%}",
        }
    }

    fn unclosed_message(self) -> &'static str {
        match self {
            CodeTag::Expression => "this tag must end with `}}`",
            CodeTag::Statement => "this tag must end with `%}`",
        }
    }
}

/// Returns the first syntax error in a template that uses the default delimiters.
pub(super) fn find_syntax_error(source: &str) -> Option<JinjaSyntaxError> {
    let mut open_blocks = Vec::new();
    let mut position = 0;
    while let Some(distance) = source.get(position..)?.find('{') {
        let tag_start = position + distance;
        let code_start = tag_start + DELIMITER_LENGTH;
        let code = source.get(code_start..).unwrap_or_default();
        let code_length = match source.get(tag_start..code_start) {
            Some("{#") => code.find("#}").ok_or("this `{#` starts a comment, which no `#}` closes"),
            Some("{{") => scan_code(code, CodeTag::Expression),
            // Anything is allowed up to `{% endraw %}`.
            Some("{%") if first_word(code) == "raw" => Ok(code.find("endraw")?),
            Some("{%") => scan_statement(code, tag_start, &mut open_blocks),
            _ => {
                position = tag_start + 1;
                continue;
            }
        };
        match code_length {
            Ok(length) => position = code_start + length + DELIMITER_LENGTH,
            Err(message) => return Some(JinjaSyntaxError::new(tag_start, message)),
        }
    }

    let unclosed = open_blocks.pop()?;
    let message = match unclosed.keyword {
        "if" => "this `if` has no `{% endif %}`",
        _ => "this `for` has no `{% endfor %}`",
    };
    Some(JinjaSyntaxError::new(unclosed.tag_start, message))
}

/// Returns the first identifier in a tag, after white space control such as the `-` of `{%-`.
fn first_word(code: &str) -> &str {
    let code = code.trim_start_matches(['-', '+']).trim_start();
    code.split(|c: char| !c.is_alphanumeric() && c != '_').next().unwrap_or_default()
}

/// Like [`scan_code`] for a statement, but also checks its keyword and updates `open_blocks`.
fn scan_statement<'t>(
    code: &'t str,
    tag_start: usize,
    open_blocks: &mut Vec<OpenBlock<'t>>,
) -> Result<usize, &'static str> {
    let length = scan_code(code, CodeTag::Statement)?;
    let keyword = first_word(code);
    let second_word = code.split_once(keyword).map_or("", |(_, rest)| first_word(rest));

    match (keyword, open_blocks.last().map(|block| block.keyword)) {
        ("if" | "for", _) => open_blocks.push(OpenBlock { keyword, tag_start }),
        ("endif", Some("if")) | ("endfor", Some("for")) => _ = open_blocks.pop(),
        ("endif", Some(_)) => return Err("a `for` is still open here, and needs `{% endfor %}`"),
        ("endfor", Some(_)) => return Err("an `if` is still open here, and needs `{% endif %}`"),
        ("endif" | "endfor" | "else" | "elif", None) => return Err("no `if` or `for` is open here"),
        ("else", _) if second_word == "if" => return Err("write `elif` in place of `else if`"),
        _ if FOREIGN_KEYWORDS.contains(&keyword) => {
            return Err("there is no such tag; Jinja has `if`, `elif`, `endif`, `for` and `endfor`");
        }
        _ => {}
    }
    Ok(length)
}

/// Returns the offset of the tag's closing delimiter, or an error message. `code` is all text after the opening delimiter.
///
/// A delimiter inside quotes or brackets does not close the tag.
fn scan_code(code: &str, tag: CodeTag) -> Result<usize, &'static str> {
    let is_condition = tag == CodeTag::Statement && matches!(first_word(code), "if" | "elif");
    let mut expected_brackets = Vec::new();
    let mut last_non_blank = None;
    let mut characters = code.char_indices();
    while let Some((offset, character)) = characters.next() {
        let (before, rest) = code.split_at_checked(offset).unwrap_or_default();
        if expected_brackets.is_empty() && rest.starts_with(tag.closing_delimiter()) {
            let is_incomplete = matches!(last_non_blank, None | Some('|' | '~' | '.'));
            return if is_incomplete {
                Err("the expression in this tag is not complete")
            } else {
                Ok(offset)
            };
        }
        if let Some((_, message)) = INVALID_SYMBOLS.iter().find(|(symbol, _)| rest.starts_with(symbol)) {
            // A `{{` on a later line is most likely the next tag, which means that this tag lacks its end.
            let starts_next_tag = character == '{' && before.contains('\n');
            return Err(if starts_next_tag { tag.unclosed_message() } else { message });
        }

        let is_comparison = rest.starts_with("==") || matches!(last_non_blank, Some('=' | '!' | '<' | '>'));
        match character {
            '"' | '\'' => {
                skip_string(&mut characters, character).ok_or("a quote in this tag is never closed")?
            }
            '(' => expected_brackets.push(')'),
            '[' => expected_brackets.push(']'),
            '{' => expected_brackets.push('}'),
            '}' if expected_brackets.is_empty() => return Err(tag.unclosed_message()),
            ')' | ']' | '}' if expected_brackets.pop() != Some(character) => {
                return Err("the brackets or quotes in this tag do not match");
            }
            // Inside brackets, `=` is valid, as in `{% if f(a=1) %}`.
            '=' if is_condition && expected_brackets.is_empty() && !is_comparison => {
                return Err("write `==` to compare");
            }
            _ => {}
        }
        if !character.is_whitespace() {
            last_non_blank = Some(character);
        }
    }
    Err(tag.unclosed_message())
}

/// Advances `characters` past the closing `quote` of a string. Returns `None` if the string is never closed.
fn skip_string(characters: &mut CharIndices<'_>, quote: char) -> Option<()> {
    while let Some((_, character)) = characters.next() {
        if character == quote {
            return Some(());
        }
        if character == '\\' {
            characters.next();
        }
    }
    None
}

#[cfg(test)]
mod tests {
    #[test]
    fn finds_what_jinja2_refuses() {
        for template in [
            "{{ a }",
            "{{ }}",
            "{{ a | }}",
            "{{ f(a }}",
            "{{ 'a }}",
            "{{ a[{{ b }}] }}",
            "${#a}",
            "{% if a %}x",
            "{% endif %}",
            "{% for a in b %}{% endif %}",
            "{% if a %}{% else if b %}{% endif %}",
            "{% if a = 1 %}{% endif %}",
            "{% if a && b %}{% endif %}",
        ] {
            assert!(super::find_syntax_error(template).is_some(), "{template}");
        }
    }

    #[test]
    fn accepts_what_jinja2_accepts() {
        for template in [
            "{% if a: %}{% else: %}{% endif %}",
            "{{ {'a': {'b': '}}'}} }} {ä} {",
            "{% raw %}{{ a }{% endraw %}{# {{ #}",
            "{%- if a >= f(b=1) % 2 -%}{%- else -%}if{% endif %}",
        ] {
            assert!(super::find_syntax_error(template).is_none(), "{template}");
        }
    }
}
