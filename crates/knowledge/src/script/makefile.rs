//! Converts makefiles to equivalent shell scripts: the recipes of all targets, in text order.
//!
//! From the manual of GNU make: a recipe line begins with a tab, `$$` is a dollar sign, and everything else after a `$` is a variable or a
//! function of make.

use reading::hash::HashMap;
use reading::text::{Slice, Text};

/// The script. A variable that is set once to a plain text is replaced; others are unknown.
pub(super) fn script(makefile: Slice<'_>, read: &dyn Fn(&str) -> Option<String>) -> Text {
    recipes(makefile, &variables(makefile, &included(makefile, read)))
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

/// The files behind `include`, each shown at that line.
fn included(makefile: Slice<'_>, read: &dyn Fn(&str) -> Option<String>) -> Vec<Text> {
    let mut files = Vec::new();
    for line in makefile.split(b'\n') {
        let mut words = line.as_str().split_whitespace();
        if matches!(words.next(), Some("include" | "-include" | "sinclude")) {
            files.extend(words.filter_map(read).map(|text| Text::decoded(text, line.span())));
        }
    }
    files
}

/// The variables that are set once, outside of recipes.
fn variables(makefile: Slice<'_>, included: &[Text]) -> HashMap<String, Option<Text>> {
    let mut found = HashMap::default();
    let lines = included.iter().map(Text::slice).chain([makefile]).flat_map(|file| file.split(b'\n'));
    for line in lines.filter(|line| !line.as_str().starts_with(['\t', '#'])) {
        let Some((name, value)) = line.split_once(b'=') else { continue };
        let name = name.as_str().trim_end_matches([':', '?', ' ']).trim_start_matches("export ").trim();
        let is_name =
            !name.is_empty() && name.bytes().all(|b| b.is_ascii_alphanumeric() || b"_.-".contains(&b));
        let is_plain = !value.as_str().contains(['$', '\\', '#']);
        if is_name {
            found
                .entry(name.to_owned())
                .and_modify(|known| *known = None)
                .or_insert_with(|| is_plain.then(|| value.trim().to_text()));
        }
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
