//! Detects shell scripts that were saved with Windows line endings or encodings, taking `.gitattributes` into account.

use crate::shared::prelude::*;
use kraftlint_model::ScriptEncodingProblem;
use kraftlint_reading::source::{File, Glob};

/// Returns the problem if `source` is a shell script in UTF-16, with CRLF line endings, or with a byte order mark before its `#!`.
///
/// CRLF is accepted if git or Ansible converts it to LF.
pub(super) fn encoding_problem(files: &dyn Files, source: &File) -> Option<ScriptEncodingProblem> {
    let (name, content) = (source.name(), source.content());
    if !script::is_shell_script(name) {
        return None;
    }

    let first_line = content.bytes().split(|b| *b == b'\n').next()?;
    if content.encoding().is_utf16() {
        Some(ScriptEncodingProblem::Utf16)
    } else if first_line.ends_with(b"\r") && !is_role_template(name) && !git_converts_to_lf(files, name) {
        Some(ScriptEncodingProblem::Crlf)
    } else if content.byte_order_mark_len() > 0 && content.body().starts_with("#!") {
        Some(ScriptEncodingProblem::ByteOrderMark)
    } else {
        None
    }
}

/// Returns `true` for a template in an Ansible role, which Ansible renders with LF line endings.
fn is_role_template(file: &str) -> bool {
    file.contains("roles/") && file.contains("/templates/")
}

/// Returns `true` if a `.gitattributes` sets `eol=lf` for `file`, and the file is not declared binary, which disables the conversion.
fn git_converts_to_lf(files: &dyn Files, file: &str) -> bool {
    let attributes = attributes(files, file);
    let eol = attributes.iter().find_map(|word| word.strip_prefix("eol="));

    let is_about_text = |word: &&str| ["text", "text=auto", "!text", "-text", "binary"].contains(word);
    let text = attributes.iter().map(String::as_str).find(is_about_text);
    eol == Some("lf") && !matches!(text, Some("-text" | "binary"))
}

/// Returns the git attributes of `file` in order of precedence: the nearest `.gitattributes` first, and its last matching line first.
fn attributes(files: &dyn Files, file: &str) -> Vec<String> {
    let mut attributes = Vec::new();
    for folder in path::folders_above(file) {
        let Ok(content) = files.content(&path::child(folder, ".gitattributes")) else { continue };
        let relative_path = file.get(folder.len()..).unwrap_or_default().trim_start_matches('/');

        for line in content.body().lines().rev() {
            let mut words = line.split_ascii_whitespace();
            if Glob::new(words.next().unwrap_or_default()).is_ok_and(|glob| glob.matches(relative_path)) {
                attributes.extend(words.rev().map(str::to_owned));
            }
        }
    }
    attributes
}

#[cfg(test)]
mod tests {
    use super::*;
    use kraftlint_reading::source::MemoryFiles;

    /// The files are in memory, because git would apply the attributes to files in `testcases/`.
    #[test]
    fn nearest_attributes_take_precedence() {
        let mut files = MemoryFiles::default();
        files.insert(".gitattributes", "* text=auto\n*.sh text eol=lf\n/raw/*.sh -text eol=crlf\n");
        files.insert("a/.gitattributes", "*.sh text eol=crlf\n");
        let converted = |file| git_converts_to_lf(&files, file);
        assert!(converted("start.sh") && converted("b/c/start.sh"));
        assert!(!converted("raw/start.sh") && !converted("a/start.sh") && !converted("start.bash"));
    }

    #[test]
    fn binary_files_are_not_converted() {
        let mut files = MemoryFiles::default();
        files.insert(".gitattributes", "* text=auto eol=lf\n/raw/** -text\nblob.sh binary\n");
        files.insert("raw/.gitattributes", "own.sh text\n");
        let converted = |file| git_converts_to_lf(&files, file);
        assert!(converted("start.sh") && converted("raw/own.sh"));
        assert!(!converted("raw/start.sh") && !converted("blob.sh"));
    }
}
