//! Reduces a script, a makefile or a pipeline to the words that may affect what it does.

use crate::diff::node_inputs::harmless_options::{self, OPTION_MASK};
use crate::shared::prelude::*;
use crate::shared::search::variable_references::is_variable_name_char;
use kraftlint_reading::comments;
use kraftlint_reading::source::{Role, is_makefile, role_of};

/// The words that only separate or introduce commands. They are dropped, because they remain when a harmless command is blanked out.
const PUNCTUATION: [&str; 8] = ["&&", "-", ";", "@", "\\", "run:", ">", "|"];

/// The prefixes of the lines that do not change what is deployed, such as descriptions and uses of GitHub's own actions.
const HARMLESS_LINE_PREFIXES: [&str; 6] =
    [".PHONY", "Description=", "Documentation=", "desc:", "timeout-minutes:", "uses: actions/"];

/// Returns the words of `file`, without comments, harmless lines and options, unused make variables, and the `ignored_spans`.
pub(super) fn significant_words(reader: &Reader<'_>, file: FileId, ignored_spans: &[Span]) -> Vec<Text> {
    let name = reader.sources.name(file);
    let code = code_without_spans(reader, file, ignored_spans);
    let code = harmless_options::mask(&code, &harmless_options::find(name, &code));

    // A make variable that only the ignored targets use now occurs once, in its assignment.
    let unused_variables = if is_makefile(name) { unused_make_variables(&code) } else { HashSet::default() };

    let mut words = Vec::new();
    let mut offset = 0;
    for line in code.split_inclusive('\n') {
        let sets_unused_variable =
            assigned_make_variable(line).is_some_and(|variable| unused_variables.contains(variable));
        if !is_harmless_line(name, line) && !sets_unused_variable {
            push_words(file, line, offset, &mut words);
        }
        offset += line.len();
    }
    words
}

/// Appends the words of a `line` that starts at `offset` in `file`.
fn push_words(file: FileId, line: &str, mut offset: usize, words: &mut Vec<Text>) {
    for piece in line.split_inclusive(char::is_whitespace) {
        let masked_word = piece.trim_end();
        let word = masked_word.replace(OPTION_MASK, "");
        if !word.is_empty() && !PUNCTUATION.contains(&word.as_str()) {
            words.push(Text::decoded(word, Span::new(file, offset..offset + masked_word.len())));
        }
        offset += piece.len();
    }
}

/// Returns the text of `file` with spaces in place of its comments and of the `spans`, except for spans that feed a pipe.
fn code_without_spans(reader: &Reader<'_>, file: FileId, spans: &[Span]) -> String {
    let code = reader.code(file);
    // Shell comments are removed from any file, since a pipeline has them inside its scripts.
    let mut bytes = comments::blank_comments(".sh", code.as_str()).as_bytes().to_vec();
    for span in spans {
        // A command that feeds a pipe is kept: in `echo "$MANIFEST" | kubectl apply -f -`, `echo` is not harmless.
        let is_multiline = code.as_str().get(span.range()).is_some_and(|text| text.contains('\n'));
        let rest_of_line = code.as_str().get(span.range().end..).and_then(|rest| rest.lines().next());
        if !is_multiline && rest_of_line.is_some_and(|rest| rest.contains(" | ")) {
            continue;
        }

        for byte in bytes.get_mut(span.range()).unwrap_or_default() {
            if *byte != b'\n' {
                *byte = b' ';
            }
        }
    }
    String::from_utf8_lossy(&bytes).into_owned()
}

/// Returns the names that occur only once in a `makefile`. If it exports all variables, any program may use them, so there are none.
fn unused_make_variables(makefile: &str) -> HashSet<&str> {
    let exports_all = makefile.lines().any(|line| line.trim() == "export" || line.starts_with(".EXPORT_ALL"));
    if exports_all {
        return HashSet::default();
    }

    let mut counts: HashMap<&str, usize> = HashMap::default();
    for name in makefile.split(|c: char| !is_variable_name_char(c)) {
        *counts.entry(name).or_default() += 1;
    }
    counts.into_iter().filter(|(_, count)| *count == 1).map(|(name, _)| name).collect()
}

/// Returns `true` for the name of a workflow or a step, and for a line with one of the [`HARMLESS_LINE_PREFIXES`].
fn is_harmless_line(file: &str, line: &str) -> bool {
    let is_title = role_of(file) == Some(Role::Yaml)
        && (line.starts_with("name:") || line.trim_start().starts_with("- name:"));
    is_title || starts_with_any(line.trim_start_matches([' ', '-']), &HARMLESS_LINE_PREFIXES)
}

/// Returns `TAG` for the line `TAG ?= 1.2` of a makefile.
fn assigned_make_variable(line: &str) -> Option<&str> {
    let (target, _) = line.split_once('=')?;
    let name = target.trim_end_matches([' ', ':', '?', '+']);
    name.chars().all(is_variable_name_char).then_some(name)
}
