//! Replaces variables and placeholders in a line of any language with holes, which mark unknown parts of a text.

use crate::text::HOLE;

/// The opening and closing brackets of placeholders.
const BRACKETS: [(&str, &str); 5] = [("${{", "}}"), ("{{", "}}"), ("${", "}"), ("$(", ")"), ("<", ">")];

/// Returns the line with a hole for each `$NAME`, `${NAME}`, `$(NAME)`, `{{ name }}`, `${{ name }}` and `<name>`.
pub(in crate::compose) fn replace_placeholders_with_holes(line: &str) -> String {
    let mut result = String::new();
    let mut rest = line;
    while let Some(first) = rest.chars().next() {
        if let Some(after_placeholder) = strip_placeholder(rest) {
            result.push(HOLE);
            rest = after_placeholder;
        } else {
            result.push(first);
            rest = rest.get(first.len_utf8()..).unwrap_or_default();
        }
    }
    result
}

/// Returns what follows the placeholder at the start of `text`, or `None` if `text` does not start with one.
fn strip_placeholder(text: &str) -> Option<&str> {
    for (open, close) in BRACKETS {
        let Some(inside) = text.strip_prefix(open) else { continue };
        // The punctuation occurs in `${NAME:-default}` and `{{ env.name|lower }}`.
        let after_name =
            inside.trim_start().trim_start_matches(|c| is_name_character(c) || ".:-|".contains(c));
        if let Some(after_placeholder) = after_name.trim_start().strip_prefix(close) {
            return Some(after_placeholder);
        }
    }

    let name = text.strip_prefix('$')?;
    if !name.starts_with(is_name_character) {
        return None;
    }
    Some(name.trim_start_matches(is_name_character))
}

fn is_name_character(c: char) -> bool {
    c.is_ascii_alphanumeric() || c == '_'
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn strips_a_leading_placeholder() {
        assert_eq!(strip_placeholder("${STAGE:-dev}.yml"), Some(".yml"));
        assert_eq!(strip_placeholder("{{ stage }}.yml"), Some(".yml"));
        assert_eq!(strip_placeholder("$STAGE.yml"), Some(".yml"));
        assert_eq!(strip_placeholder("$ docker"), None);
    }
}
