//! Reads makefiles: the lines that set variables or include files, and the recipes as an equivalent shell script.
//!
//! From the manual of GNU make: a recipe line begins with a tab, `$$` is a dollar sign, and everything else after a `$` is a variable or a
//! function of make. Quotes mean nothing to make, so they are part of a value.

mod lines;
mod variables;

pub use lines::{Assignment, Line, assignment, lines};

use lines::{ends_define, starts_define};
use reading::text::{Slice, Text};
use variables::Variables;

/// The recipes of all targets as one script. A variable is replaced if it has one plain value in that recipe; others are unknown.
pub(super) fn script(makefile: Slice<'_>, read: &dyn Fn(&str) -> Option<String>) -> Text {
    recipes(makefile, &Variables::read(makefile, read))
}

/// The script with a hole for every variable, so that each command only covers its own lines.
pub(super) fn unexpanded_script(makefile: Slice<'_>) -> Text {
    recipes(makefile, &Variables::default())
}

fn recipes(makefile: Slice<'_>, variables: &Variables) -> Text {
    let mut script = Text::at(makefile.span());
    let mut continues = false;
    let mut is_in_comment = false;
    // The targets of the current recipe. A `define` has none, because any recipe may use it.
    let (mut targets, mut is_in_define) = ("", false);
    for line in makefile.split(b'\n') {
        let text = line.as_str();
        // Unlike in a shell, a backslash continues a comment.
        if is_in_comment || (!continues && text.trim_start_matches(' ').starts_with('#')) {
            is_in_comment = text.trim_end_matches('\r').ends_with('\\');
        } else if continues || text.starts_with('\t') {
            let command = text.trim_start_matches('\t');
            // Prefixes: do not print the command, ignore its failure, always run it.
            let command = if continues { command } else { command.trim_start_matches(['@', '-', '+', ' ']) };
            push(&mut script, line.range(text.len() - command.len()..text.len()), variables, targets);
            script.push_decoded("\n", line.span());
            continues = text.trim_end_matches('\r').ends_with('\\');
        } else if is_in_define || starts_define(text) {
            (targets, is_in_define) = ("", !ends_define(text));
        } else if let Some((own, _)) = (Line { text: line.trim(), is_conditional: false }).for_targets() {
            targets = own;
        }
    }
    script
}

/// Appends `line` as make gives it to the shell.
fn push(script: &mut Text, line: Slice<'_>, variables: &Variables, targets: &str) {
    let all = line.as_str();
    let mut at = 0;
    while let Some(sign) = all.get(at..).and_then(|rest| rest.find('$')).map(|i| at + i) {
        script.push(line.range(at..sign));
        let rest = all.get(sign + 1..).unwrap_or("");
        let (length, name) = match rest.chars().next() {
            Some('(') => reference(rest, ')'),
            Some('{') => reference(rest, '}'),
            Some(c) => (c.len_utf8(), ""),
            None => (0, ""),
        };
        let end = sign + 1 + length;
        match variables.value(name, targets) {
            _ if rest.starts_with('$') => script.push(line.range(sign + 1..end)),
            Some(value) => script.push(value.slice()),
            _ => script.push_hole(line.range(sign..end).span()),
        }
        at = end;
    }
    script.push(line.range(at..all.len()));
}

/// The length of `(NAME)`, and the name.
fn reference(rest: &str, close: char) -> (usize, &str) {
    let end = rest.find(close).unwrap_or(rest.len());
    (end + usize::from(end < rest.len()), rest.get(1..end).unwrap_or(""))
}
