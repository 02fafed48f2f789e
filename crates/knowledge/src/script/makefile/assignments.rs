//! The ways in which a makefile sets a variable.

use kraftlint_reading::text::{Slice, Text};

/// The words that may come before the name of a variable, or before `define`.
const MODIFIERS: [&str; 3] = ["export ", "override ", "private "];

/// An assignment such as `export A ?= b`.
pub struct MakeAssignment<'c> {
    pub name: Slice<'c>,
    /// The value, which is a hole unless it is plain text.
    pub value: Text,
    /// The operator is `?=`, so any other value wins.
    pub is_default: bool,
}

/// Parses the assignment in a line, or in the part of a line that follows its targets.
pub fn parse_make_assignment(line: Slice<'_>) -> Option<MakeAssignment<'_>> {
    let (left_side, value) = line.split_once(b'=')?;
    let start = left_side.as_str().len() - without_modifiers(left_side.as_str()).len();
    let end = left_side.as_str().trim_end_matches([':', '?', '+', '!']).trim_end().len();
    let name = left_side.range(start.min(end)..end);
    if name.is_empty() || !name.as_str().chars().all(is_name_char) {
        return None;
    }

    // `override` and `private` change which assignment wins, and which recipes get the value.
    let is_ordinary = left_side.range(0..start).as_str().split_whitespace().all(|word| word == "export");
    // `+=` only gives a part of the value, and `!=` a command that prints it.
    let is_whole_value = is_ordinary && !left_side.as_str().ends_with(['+', '!']);
    let value = plain_text(value).filter(|_| is_whole_value).unwrap_or_else(|| Text::hole(value.span()));
    Some(MakeAssignment { name, value, is_default: left_side.as_str().ends_with('?') })
}

/// Returns the text of a value, unless it has a reference, an escape or a comment. make joins continued lines with one space.
fn plain_text(value: Slice<'_>) -> Option<Text> {
    let mut text = Text::empty_at(value.trim().span());
    for line in value.split(b'\n').map(Slice::trim) {
        let line = line.range(0..line.as_str().strip_suffix('\\').unwrap_or(line.as_str()).len()).trim();
        if line.as_str().contains(['$', '\\', '#']) {
            return None;
        }
        if !text.as_str().is_empty() && !line.is_empty() {
            text.push_decoded(" ", line.range(0..0).span());
        }
        text.push(line);
    }
    Some(text)
}

/// Returns `NAME` for the line `define NAME`.
pub(super) fn defined_name(line: &str) -> Option<&str> {
    without_modifiers(line).strip_prefix("define ").map(first_name)
}

/// Returns the variables that `define`, `undefine`, `$(eval NAME = …)` or `$(foreach NAME,…)` change in `text`.
pub(super) fn changed_indirectly(text: &str) -> impl Iterator<Item = &str> {
    let undefined = |line| without_modifiers(line).strip_prefix("undefine ").map(first_name);
    let by_directive = text.lines().filter_map(move |line| defined_name(line).or_else(|| undefined(line)));
    let evaluated = ["$(eval ", "${eval ", "$(foreach ", "${foreach "]
        .into_iter()
        .flat_map(|call| text.split(call).skip(1));
    by_directive.chain(evaluated.map(|argument| first_name(without_modifiers(argument))))
}

pub(super) fn is_name_char(character: char) -> bool {
    character.is_ascii_alphanumeric() || "_.-".contains(character)
}

/// Returns the variable name with which `text` begins, after any white space.
fn first_name(text: &str) -> &str {
    text.trim_start().split(|character| !is_name_char(character)).next().unwrap_or_default()
}

fn without_modifiers(line: &str) -> &str {
    let mut rest = line.trim_start();
    while let Some(after_modifier) = MODIFIERS.iter().find_map(|word| rest.strip_prefix(word)) {
        rest = after_modifier.trim_start();
    }
    rest
}
