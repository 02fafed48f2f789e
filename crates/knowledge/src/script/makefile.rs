//! Reads makefiles: the lines that set variables or include files, and the recipes as an equivalent shell script.
//!
//! From the manual of GNU make: a recipe line begins with a tab, `$$` is a dollar sign, and everything else after a `$` is a variable or a
//! function of make. Quotes mean nothing to make, so they are part of a value.

use reading::hash::HashMap;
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

/// The lines outside of the recipes, without those that begin or end a condition.
pub fn lines(makefile: Slice<'_>) -> Vec<Line<'_>> {
    let (mut lines, mut conditions) = (Vec::new(), 0_usize);
    for line in makefile.split(b'\n').filter(|line| !line.as_str().starts_with('\t')) {
        let text = line.trim();
        match text.as_str().split([' ', '(']).next() {
            Some("ifdef" | "ifeq" | "ifndef" | "ifneq") => conditions += 1,
            Some("endif") => conditions = conditions.saturating_sub(1),
            _ => lines.push(Line { text, is_conditional: conditions > 0 }),
        }
    }
    lines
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

/// The recipes of all targets as one script. A variable that is set once to a plain text is replaced; others are unknown.
pub(super) fn script(makefile: Slice<'_>, read: &dyn Fn(&str) -> Option<String>) -> Text {
    recipes(makefile, &variables(makefile, read))
}

/// The script with a hole for every variable, so that each command only covers its own lines.
pub(super) fn unexpanded_script(makefile: Slice<'_>) -> Text {
    recipes(makefile, &HashMap::default())
}

fn recipes(makefile: Slice<'_>, variables: &HashMap<String, Option<Text>>) -> Text {
    let mut script = Text::at(makefile.span());
    let mut continues = false;
    let mut is_in_comment = false;
    for line in makefile.split(b'\n') {
        let text = line.as_str();
        // Unlike in a shell, a backslash continues a comment.
        if is_in_comment || (!continues && text.trim_start_matches(' ').starts_with('#')) {
            is_in_comment = text.trim_end_matches('\r').ends_with('\\');
        } else if continues || text.starts_with('\t') {
            let command = text.trim_start_matches('\t');
            // Prefixes: do not print the command, ignore its failure, always run it.
            let command = if continues { command } else { command.trim_start_matches(['@', '-', '+', ' ']) };
            push(&mut script, line.range(text.len() - command.len()..text.len()), variables);
            script.push_decoded("\n", line.span());
            continues = text.trim_end_matches('\r').ends_with('\\');
        }
    }
    script
}

/// The value of each variable. It is `None` unless the makefile and its included files set it exactly once, to a plain text.
fn variables(makefile: Slice<'_>, read: &dyn Fn(&str) -> Option<String>) -> HashMap<String, Option<Text>> {
    let mut all = lines(makefile);
    let mut included = Vec::new();
    for line in &all {
        included.extend(line.included().filter_map(read).map(|text| Text::decoded(text, line.text.span())));
    }
    all.extend(included.iter().flat_map(|file| lines(file.slice())));

    let mut found = HashMap::default();
    for line in all {
        let for_targets = line.for_targets().map(|(_, rest)| rest);
        let Some(Assignment { name, value, .. }) = assignment(for_targets.unwrap_or(line.text)) else {
            continue;
        };
        let is_only_value = for_targets.is_none() && !found.contains_key(name.as_str());
        found.insert(
            name.as_str().to_owned(),
            Some(value).filter(|value| is_only_value && value.known().is_some()),
        );
    }
    found
}

/// Appends `line` as make gives it to the shell.
fn push(script: &mut Text, line: Slice<'_>, variables: &HashMap<String, Option<Text>>) {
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
        match variables.get(name) {
            _ if rest.starts_with('$') => script.push(line.range(sign + 1..end)),
            Some(Some(value)) => script.push(value.slice()),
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
