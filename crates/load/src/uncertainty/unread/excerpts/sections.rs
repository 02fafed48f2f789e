//! Guesses where the sections of a template or script begin. A section, such as a service or a here-document, configures one program.

use super::tags::{STATEMENT_MASK, VALUE_MASK};
use super::values::KeyMention;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs::StrippedLine;

/// Follows the lines of a file, and detects where a new section begins.
#[derive(Default)]
pub(super) struct SectionTracker<'t> {
    /// The indentation of the first setting in the current section.
    indentation: Option<usize>,
    /// The file that the command with the latest setting writes to.
    output_file: Option<&'t str>,
}

impl<'t> SectionTracker<'t> {
    /// Moves on to `line` of `masked_text`, and returns `true` if it begins a new section. `setting` is the setting on that line.
    ///
    /// A section begins at a delimiter, at a line that is indented less than the first setting of the current section, and at a setting
    /// that is written to another file than the previous one.
    pub(super) fn advance(
        &mut self,
        line: StrippedLine<'t>,
        masked_text: &str,
        setting: Option<&KeyMention>,
    ) -> bool {
        let line_start = line.range_of("").start;
        let before_line = masked_text.get(..line_start).unwrap_or_default();
        let indentation = before_line.len() - before_line.trim_end_matches([' ', '\t']).len();

        // Template tags may have any indentation, unless they form a key such as `{{ name }}:`.
        let is_tag = line.text.starts_with([STATEMENT_MASK, VALUE_MASK]) && !line.text.ends_with(':');
        let is_dedented = !is_tag && self.indentation.is_some_and(|first| indentation < first);

        let output_file = output_file(line.text);
        let writes_other_file = setting.is_some() && output_file != self.output_file;

        let begins_section = is_dedented || is_delimiter(line.text) || writes_other_file;
        if begins_section {
            self.indentation = None;
        }
        if setting.is_some() {
            self.indentation.get_or_insert(indentation);
            self.output_file = output_file;
        }
        begins_section
    }
}

/// Returns the last word of an `echo`, `printf` or `sed` command, unless that word is the setting itself.
fn output_file(line: &str) -> Option<&str> {
    if !contains_any(line, &["echo ", "printf ", "sed "]) {
        return None;
    }
    line.rsplit(' ').next().filter(|last_word| !last_word.is_empty() && !last_word.contains('='))
}

/// Returns `true` if `line` separates YAML documents, or starts or ends a here-document.
fn is_delimiter(line: &str) -> bool {
    // `<<:` is YAML's merge key.
    let starts_here_document = line.contains("<<") && !line.starts_with("<<:");
    // A line of only capital letters, such as `EOF`, is taken for the end marker.
    let ends_here_document = line.bytes().all(|byte| byte.is_ascii_uppercase());
    line.starts_with("---") || starts_here_document || ends_here_document
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn here_documents_are_delimiters() {
        assert!(is_delimiter("cat > server.properties <<EOF"));
        assert!(is_delimiter("EOF"));
        assert!(!is_delimiter("<<: *broker"));
    }
}
