//! The syntax errors at which Jinja2 certainly stops. That minijinja stops is no proof: it knows less.

use std::ops::Range;

/// Words that people write in place of `elif`, `endif` and `endfor`.
const FOREIGN_TAGS: [&str; 6] = ["done", "elseif", "elsif", "end", "fi", "foreach"];

/// Operators of other languages, and what to write.
const FOREIGN_SIGNS: [(&str, &str); 3] = [
    ("{{", "there is a `{{` inside a tag; write the name of the variable without braces"),
    ("&&", "write `and` in place of `&&`"),
    ("||", "write `or` in place of `||`"),
];

pub(super) struct JinjaSyntaxError {
    /// The start of the tag.
    pub(super) range: Range<usize>,
    pub(super) why: &'static str,
}

/// An `if` or a `for` that has not ended yet.
struct Block<'t> {
    word: &'t str,
    start: usize,
}

/// The first one in a template with the usual marks.
pub(super) fn first(source: &str) -> Option<JinjaSyntaxError> {
    let fault = |start: usize, why| Some(JinjaSyntaxError { range: start..start + 2, why });
    let (mut blocks, mut from) = (Vec::new(), 0);
    while let Some(start) = source.get(from..)?.find('{').map(|at| from + at) {
        let inside = source.get(start + 2..).unwrap_or_default();
        let length = match source.get(start..start + 2) {
            Some("{#") => inside.find("#}").ok_or("this `{#` starts a comment, which no `#}` closes"),
            Some("{{") => length_of_code(inside, "}}"),
            Some("{%") if first_word(inside) == "raw" => Ok(inside.find("endraw")?),
            Some("{%") => statement(inside, start, &mut blocks),
            _ => {
                from = start + 1;
                continue;
            }
        };
        match length {
            Ok(length) => from = start + length + "{{}}".len(),
            Err(why) => return fault(start, why),
        }
    }

    match blocks.pop()? {
        Block { word: "if", start } => fault(start, "this `if` has no `{% endif %}`"),
        Block { start, .. } => fault(start, "this `for` has no `{% endfor %}`"),
    }
}

fn first_word(inside: &str) -> &str {
    let code = inside.trim_start_matches(['-', '+']).trim_start();
    code.split(|c: char| !c.is_alphanumeric() && c != '_').next().unwrap_or_default()
}

/// Opens or closes a block, and gives the length of the statement.
fn statement<'t>(inside: &'t str, start: usize, blocks: &mut Vec<Block<'t>>) -> Result<usize, &'static str> {
    let length = length_of_code(inside, "%}")?;
    let word = first_word(inside);
    let next = inside.split_once(word).map_or("", |(_, rest)| first_word(rest));
    match (word, blocks.last().map(|block| block.word)) {
        ("if" | "for", _) => blocks.push(Block { word, start }),
        ("endif", Some("if")) | ("endfor", Some("for")) => _ = blocks.pop(),
        ("endif", Some(_)) => return Err("a `for` is still open here, and needs `{% endfor %}`"),
        ("endfor", Some(_)) => return Err("an `if` is still open here, and needs `{% endif %}`"),
        ("endif" | "endfor" | "else" | "elif", None) => return Err("no `if` or `for` is open here"),
        ("else", _) if next == "if" => return Err("write `elif` in place of `else if`"),
        _ if FOREIGN_TAGS.contains(&word) => {
            return Err("there is no such tag; Jinja has `if`, `elif`, `endif`, `for` and `endfor`");
        }
        _ => {}
    }
    Ok(length)
}

/// The length of what is in a tag, which ends with `close` outside of quotes and brackets.
fn length_of_code(inside: &str, close: &str) -> Result<usize, &'static str> {
    let unclosed = if close == "}}" { "this tag must end with `}}`" } else { "this tag must end with `%}`" };
    let is_condition = close == "%}" && matches!(first_word(inside), "if" | "elif");
    let (mut brackets, mut last) = (Vec::new(), None);
    let mut signs = inside.char_indices();
    while let Some((at, sign)) = signs.next() {
        let rest = inside.get(at..).unwrap_or_default();
        if brackets.is_empty() && rest.starts_with(close) {
            let is_cut = matches!(last, None | Some('|' | '~' | '.'));
            return if is_cut { Err("the expression in this tag is not complete") } else { Ok(at) };
        }
        if let Some((_, why)) = FOREIGN_SIGNS.iter().find(|(foreign, _)| rest.starts_with(foreign)) {
            let is_on_next_line = inside.get(..at).is_some_and(|before| before.contains('\n'));
            return Err(if is_on_next_line && sign == '{' { unclosed } else { why });
        }

        let compares = rest.starts_with("==") || matches!(last, Some('=' | '!' | '<' | '>'));
        match sign {
            '"' | '\'' => skip_string(&mut signs, sign).ok_or("a quote in this tag is never closed")?,
            '(' => brackets.push(')'),
            '[' => brackets.push(']'),
            '{' => brackets.push('}'),
            '}' if brackets.is_empty() => return Err(unclosed),
            ')' | ']' | '}' if brackets.pop() != Some(sign) => {
                return Err("the brackets or quotes in this tag do not match");
            }
            '=' if is_condition && brackets.is_empty() && !compares => return Err("write `==` to compare"),
            _ => {}
        }
        if !sign.is_whitespace() {
            last = Some(sign);
        }
    }
    Err(unclosed)
}

fn skip_string(signs: &mut std::str::CharIndices<'_>, quote: char) -> Option<()> {
    loop {
        match signs.next()?.1 {
            '\\' => _ = signs.next(),
            sign if sign == quote => return Some(()),
            _ => {}
        }
    }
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
            assert!(super::first(template).is_some(), "{template}");
        }
    }

    #[test]
    fn leaves_what_it_accepts() {
        for template in [
            "{% if a: %}{% else: %}{% endif %}",
            "{{ {'a': {'b': '}}'}} }} {ä} {",
            "{% raw %}{{ a }{% endraw %}{# {{ #}",
            "{%- if a >= f(b=1) % 2 -%}{%- else -%}if{% endif %}",
        ] {
            assert!(super::first(template).is_none(), "{template}");
        }
    }
}
