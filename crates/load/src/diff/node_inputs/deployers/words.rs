//! The words of a script, a makefile or a pipeline that may decide what it does.

use crate::diff::node_inputs::harmless_options::{self, GAP};
use crate::shared::prelude::*;
use crate::shared::search::variable_references::is_in_name;
use kraftlint_reading::comments;
use kraftlint_reading::source::{Role, is_makefile, role_of};

/// These only arrange the other words. They are left behind by a harmless command.
const PUNCTUATION: [&str; 8] = ["&&", "-", ";", "@", "\\", "run:", ">", "|"];

/// The starts of the lines that are for people, or that fetch one of GitHub's own actions.
const HARMLESS_LINES: [&str; 6] =
    [".PHONY", "Description=", "Documentation=", "desc:", "timeout-minutes:", "uses: actions/"];

/// All of them, without comments, harmless options and the places that are `left_out`.
pub(super) fn of(reader: &Reader<'_>, file: FileId, left_out: &[Span]) -> Vec<Text> {
    let name = reader.sources.name(file);
    let code = without(reader, file, left_out);
    let code = harmless_options::without(&code, &harmless_options::find(name, &code));

    let mut uses: HashMap<&str, usize> = HashMap::default();
    for name in code.split(|c: char| !is_in_name(c)) {
        *uses.entry(name).or_default() += 1;
    }
    let exports_all = code.lines().any(|line| line.trim() == "export" || line.starts_with(".EXPORT_ALL"));
    let is_for_other_targets = |line: &str| {
        is_makefile(name)
            && !exports_all
            && assigned(line).is_some_and(|variable| uses.get(variable) == Some(&1))
    };

    let (mut words, mut start) = (Vec::new(), 0);
    for line in code.split_inclusive('\n') {
        let counts = !is_harmless(name, line) && !is_for_other_targets(line);
        for piece in line.split_inclusive(char::is_whitespace) {
            let (word, end) = (piece.trim_end().replace(GAP, ""), start + piece.trim_end().len());
            if counts && !word.is_empty() && !PUNCTUATION.contains(&word.as_str()) {
                words.push(Text::decoded(word, Span::new(file, start..end)));
            }
            start += piece.len();
        }
    }
    words
}

/// The code of a file with blanks at these `places`. A command that feeds a pipe stays.
fn without(reader: &Reader<'_>, file: FileId, places: &[Span]) -> String {
    let code = reader.code(file);
    let mut bytes = comments::blank(".sh", code.as_str()).as_bytes().to_vec();
    for place in places {
        let rest = code.as_str().get(place.range().end..).and_then(|rest| rest.lines().next());
        let is_whole_lines = code.as_str().get(place.range()).is_some_and(|text| text.contains('\n'));
        if !is_whole_lines && rest.is_some_and(|rest| rest.contains(" | ")) {
            continue;
        }
        for byte in bytes.get_mut(place.range()).unwrap_or_default() {
            *byte = if *byte == b'\n' { b'\n' } else { b' ' };
        }
    }
    String::from_utf8_lossy(&bytes).into_owned()
}

fn is_harmless(file: &str, line: &str) -> bool {
    let is_title = role_of(file) == Some(Role::Yaml)
        && (line.starts_with("name:") || line.trim_start().starts_with("- name:"));
    let line = line.trim_start_matches([' ', '-']);
    is_title || starts_with_any(line, &HARMLESS_LINES)
}

/// `TAG` for the line `TAG ?= 1.2` of a makefile.
fn assigned(line: &str) -> Option<&str> {
    let name = line.split_once('=')?.0.trim_end_matches([' ', ':', '?', '+']);
    name.chars().all(is_in_name).then_some(name)
}
