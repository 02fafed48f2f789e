//! The ways in which a makefile sets a variable.

use kraftlint_reading::text::{Slice, Text};

/// The words that may come before the name of a variable, or before `define`.
const MODIFIERS: [&str; 3] = ["export ", "override ", "private "];

/// An assignment such as `export A ?= b`.
pub struct MakeAssignment<'c> {
    /// The name of the variable.
    pub name: Slice<'c>,
    /// The value, which is a hole unless it is plain text.
    pub value: Text,
    /// The operator is `?=`, so any other value wins.
    pub is_default: bool,
}

/// The assignment in a line, or in what follows the targets of a line.
pub fn assignment(line: Slice<'_>) -> Option<MakeAssignment<'_>> {
    let (lead, value) = line.split_once(b'=')?;
    let start = lead.as_str().len() - without_modifiers(lead.as_str()).len();
    let end = lead.as_str().trim_end_matches([':', '?', '+', '!']).trim_end().len();
    let name = lead.range(start.min(end)..end);
    if name.is_empty() || !name.as_str().chars().all(is_in_name) {
        return None;
    }

    // `override` and `private` change which assignment wins, and which recipes get the value.
    let is_ordinary = lead.range(0..start).as_str().split_whitespace().all(|word| word == "export");
    let is_whole = is_ordinary && !lead.as_str().ends_with(['+', '!']);
    let value = plain_text(value).filter(|_| is_whole).unwrap_or_else(|| Text::hole(value.span()));
    Some(MakeAssignment { name, value, is_default: lead.as_str().ends_with('?') })
}

/// A value without references, escapes or a comment. make joins continued lines with one space.
fn plain_text(value: Slice<'_>) -> Option<Text> {
    let mut text = Text::at(value.trim().span());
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

/// `NAME` in the line `define NAME`.
pub(super) fn defined_name(line: &str) -> Option<&str> {
    without_modifiers(line).strip_prefix("define ").map(first_name)
}

/// The variables that `define`, `undefine`, `$(eval NAME = …)` or `$(foreach NAME,…)` change in `text`.
pub(super) fn changed_indirectly(text: &str) -> impl Iterator<Item = &str> {
    let undefined = |line| without_modifiers(line).strip_prefix("undefine ").map(first_name);
    let by_directive = text.lines().filter_map(move |line| defined_name(line).or_else(|| undefined(line)));
    let evaluated = ["$(eval ", "${eval ", "$(foreach ", "${foreach "]
        .into_iter()
        .flat_map(|call| text.split(call).skip(1));
    by_directive.chain(evaluated.map(|argument| first_name(without_modifiers(argument))))
}

pub(super) fn is_in_name(sign: char) -> bool {
    sign.is_ascii_alphanumeric() || "_.-".contains(sign)
}

fn first_name(text: &str) -> &str {
    text.trim_start().split(|sign| !is_in_name(sign)).next().unwrap_or_default()
}

fn without_modifiers(line: &str) -> &str {
    let mut rest = line.trim_start();
    while let Some(behind) = MODIFIERS.iter().find_map(|word| rest.strip_prefix(word)) {
        rest = behind.trim_start();
    }
    rest
}
