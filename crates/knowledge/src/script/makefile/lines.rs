//! The lines of a makefile that set variables, include files or start a rule.

use reading::text::{Slice, Text};

/// A line of a makefile outside of the recipes.
#[derive(Clone, Copy)]
pub struct Line<'c> {
    /// The line without the white space around it.
    pub text: Slice<'c>,
    /// The line is between `ifeq` and `endif`.
    pub is_conditional: bool,
}

/// An assignment such as `export A ?= b`.
pub struct Assignment<'c> {
    /// The name of the variable.
    pub name: Slice<'c>,
    /// The value, which is a hole unless it is plain text.
    pub value: Text,
    /// The operator is `?=`, so any other value wins.
    pub is_default: bool,
}

/// The lines outside of the recipes, without those that begin or end a condition. The text of a `define` is left out, unless an
/// `$(eval)` may make lines of it.
pub fn lines(makefile: Slice<'_>) -> Vec<Line<'_>> {
    let (mut lines, mut conditions, mut is_in_define) = (Vec::new(), 0_usize, false);
    let has_eval = makefile.as_str().contains("$(eval");
    for line in makefile.split(b'\n').filter(|line| !line.as_str().starts_with('\t')) {
        let text = line.trim();
        if is_in_define || starts_define(text.as_str()) && !has_eval {
            is_in_define = !ends_define(text.as_str());
            continue;
        }
        match text.as_str().split([' ', '(']).next() {
            Some("ifdef" | "ifeq" | "ifndef" | "ifneq") => conditions += 1,
            Some("endif") => conditions = conditions.saturating_sub(1),
            _ => lines.push(Line { text, is_conditional: conditions > 0 }),
        }
    }
    lines
}

pub(super) fn starts_define(line: &str) -> bool {
    line.trim_start().trim_start_matches("export ").starts_with("define ")
}

pub(super) fn ends_define(line: &str) -> bool {
    line.trim_start().split([' ', '\t', '\r', '#']).next() == Some("endef")
}

/// The assignment in a line, or in what follows the targets of a line.
pub fn assignment(line: Slice<'_>) -> Option<Assignment<'_>> {
    let (lead, value) = line.split_once(b'=')?;
    let start = lead.as_str().len() - lead.as_str().trim_start_matches("export ").trim_start().len();
    let end = lead.as_str().trim_end_matches([':', '?', '+', '!']).trim_end().len();
    let name = lead.range(start.min(end)..end);
    if name.is_empty() || !name.as_str().bytes().all(|b| b.is_ascii_alphanumeric() || b"_.-".contains(&b)) {
        return None;
    }

    let is_plain = !lead.as_str().ends_with(['+', '!']) && !value.as_str().contains(['$', '\\', '#']);
    let value = if is_plain { value.trim().to_text() } else { Text::hole(value.span()) };
    Some(Assignment { name, value, is_default: lead.as_str().ends_with('?') })
}

impl<'c> Line<'c> {
    /// The files behind `include`, `-include` or `sinclude`, as they are written.
    pub fn included(self) -> impl Iterator<Item = &'c str> {
        let mut words = self.text.as_str().split_whitespace();
        let is_include = matches!(words.next(), Some("include" | "-include" | "sinclude"));
        words.filter(move |_| is_include)
    }

    /// `prod` and `export DIR = prod` in `prod: export DIR = prod`.
    pub fn for_targets(self) -> Option<(&'c str, Slice<'c>)> {
        let (targets, rest) = self.text.split_once(b':')?;
        let is_rule = !targets.as_str().contains(['=', '#']) && !rest.as_str().starts_with(['=', ':']);
        is_rule.then(|| (targets.as_str(), rest.trim()))
    }
}
