//! Covers the tags of any template language, so that only the literal text is left, each byte in its place.

/// Stands for each byte of an expression or a variable.
pub(super) const VALUE: char = '\u{1}';

/// Stands for each byte of a statement.
pub(super) const STATEMENT: char = '\u{2}';

/// What a statement does to the lines after it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum TagEffect {
    Open,
    Else,
    Close,
}

pub(super) struct TextWithoutTags {
    pub(super) text: String,
    /// With their positions, in order.
    pub(super) turns: Vec<(usize, TagEffect)>,
}

/// What opens a tag, what closes it, and what covers it.
const TAGS: [(&str, &str, char); 14] = [
    ("{#", "#}", ' '),
    ("{{/*", "*/", ' '),
    ("{{- /*", "*/", ' '),
    ("\n/*", "*/", '\n'),
    ("<%#", "%>", ' '),
    ("<%=", "%>", VALUE),
    ("<%", "%>", STATEMENT),
    ("{%", "%}", STATEMENT),
    ("%{", "}", STATEMENT),
    ("{{", "}}", VALUE),
    ("$${", "}", VALUE),
    ("${", "}", VALUE),
    ("$((", "))", VALUE),
    ("$(", ")", VALUE),
];

pub(super) fn cover(mut rest: &str) -> TextWithoutTags {
    let mut covered = TextWithoutTags { text: String::with_capacity(rest.len()), turns: Vec::new() };
    while let Some(next) = rest.chars().next() {
        let Some((tag, mut sign)) = tag_at(rest) else {
            covered.text.push(next);
            rest = rest.get(next.len_utf8()..).unwrap_or_default();
            continue;
        };

        // Helm has the same braces for statements.
        let may_turn = sign == STATEMENT || sign == VALUE && tag.starts_with("{{");
        if may_turn && let Some(turn) = turn(tag) {
            covered.turns.push((covered.text.len(), turn));
            sign = STATEMENT;
        }
        covered.text.extend(std::iter::repeat_n(sign, tag.len()));
        rest = rest.get(tag.len()..).unwrap_or_default();
    }
    covered
}

/// After a tag that does not end, everything is covered.
fn tag_at(text: &str) -> Option<(&str, char)> {
    if !text.starts_with(['{', '<', '%', '$', '\n']) {
        return None;
    }
    if let Some((open, close, sign)) = TAGS.iter().find(|(open, ..)| text.starts_with(open)) {
        let after = text.strip_prefix(open)?.split_once(close).map_or("", |(_, after)| after);
        return Some((text.strip_suffix(after)?, *sign));
    }

    let name = text.strip_prefix('$')?;
    let after = name.trim_start_matches(is_in_word);
    (after.len() < name.len()).then_some((text.strip_suffix(after)?, VALUE))
}

fn is_in_word(c: char) -> bool {
    c.is_ascii_alphanumeric() || c == '_'
}

fn turn(tag: &str) -> Option<TagEffect> {
    let inside = tag.get(2..)?.strip_suffix("%>").unwrap_or(tag.get(2..)?.trim_end_matches('}'));
    let inside = inside.trim_matches(['-', '+', '~', '%', ' ', '\t', '\r', '\n']);
    let is_of_ruby = tag.starts_with("<%");

    match inside.trim_start_matches(['}', ' ']).split(|c| !is_in_word(c)).next()? {
        "if" | "unless" | "case" | "for" | "range" | "with" | "define" | "macro" | "block" => {
            Some(TagEffect::Open)
        }
        "else" | "elif" | "elsif" | "when" => Some(TagEffect::Else),
        "end" | "endif" | "endfor" | "endwith" | "endmacro" | "endblock" => Some(TagEffect::Close),
        _ if is_of_ruby && inside == "}" => Some(TagEffect::Close),
        _ if is_of_ruby && (inside.ends_with(['|', '{']) || inside.ends_with(" do")) => Some(TagEffect::Open),
        _ => None,
    }
}

/// The same for a line of a shell script.
pub(super) fn turn_of_shell(line: &str) -> Option<TagEffect> {
    match line.split([' ', ';']).next()? {
        "if" if !line.ends_with("fi") => Some(TagEffect::Open),
        "case" if !line.ends_with("esac") => Some(TagEffect::Open),
        "else" | "elif" => Some(TagEffect::Else),
        "fi" | "esac" => Some(TagEffect::Close),
        _ => line.ends_with(";;").then_some(TagEffect::Else),
    }
}
