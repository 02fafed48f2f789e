//! The lines of a makefile that set variables, include files or start a rule.

use super::references::position_outside;
use kraftlint_reading::text::Slice;

/// A line of a makefile outside of the recipes, with the lines that a backslash joins to it.
#[derive(Clone, Copy)]
pub struct MakeLine<'c> {
    /// The line without the white space around it.
    pub text: Slice<'c>,
    /// The line is inside a conditional, such as `ifeq` … `endif`.
    pub is_conditional: bool,
}

impl<'c> MakeLine<'c> {
    /// Returns the files after `include`, `-include` or `sinclude`, as they are written.
    pub fn included_files(self) -> impl Iterator<Item = &'c str> {
        included_files(self.text.as_str())
    }

    /// Splits a line into its targets and the rest: `prod` and `export DIR = prod` for `prod: export DIR = prod`.
    pub fn split_targets(self) -> Option<(&'c str, Slice<'c>)> {
        split_targets(self.text)
    }
}

/// See [`MakeLine::included_files`].
pub(super) fn included_files(line: &str) -> impl Iterator<Item = &str> {
    let mut words = line.split_whitespace();
    let is_include = matches!(words.next(), Some("include" | "-include" | "sinclude"));
    words.filter(move |word| is_include && *word != "\\")
}

/// See [`MakeLine::split_targets`].
pub(super) fn split_targets(line: Slice<'_>) -> Option<(&str, Slice<'_>)> {
    let text = line.as_str();
    let (targets, rest) = text.split_at_checked(position_outside(text, &[':', '=', '#'])?)?;
    let rest = rest.strip_prefix(':')?.trim_start_matches(':');
    (!rest.starts_with('=')).then(|| (targets, line.range(text.len() - rest.len()..text.len()).trim()))
}
