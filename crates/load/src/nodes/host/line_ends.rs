//! Scripts saved with Windows line ends or encodings, and whether git will convert them.

use crate::shared::prelude::*;
use kraftlint_model::ScriptEncodingProblem;
use kraftlint_reading::source::{File, Glob};

/// How a shell script was saved, unless git converts its CRLF to LF.
pub(super) fn saved(files: &dyn Files, source: &File) -> Option<ScriptEncodingProblem> {
    let (name, content) = (source.name(), source.content());
    if !script::is_shell_script(name) {
        return None;
    }

    let first = content.bytes().split(|b| *b == b'\n').next()?;
    if content.encoding().is_utf16() {
        Some(ScriptEncodingProblem::Utf16)
    } else if first.ends_with(b"\r") && !is_template(name) && !is_converted(files, name) {
        Some(ScriptEncodingProblem::Crlf)
    } else {
        (content.mark_len() > 0 && content.body().starts_with("#!"))
            .then_some(ScriptEncodingProblem::WithMark)
    }
}

/// Ansible writes the templates of a role with LF.
fn is_template(file: &str) -> bool {
    file.contains("roles/") && file.contains("/templates/")
}

/// Does a `.gitattributes` set `eol=lf` for the file? That has no effect if the file is declared not to be text.
fn is_converted(files: &dyn Files, file: &str) -> bool {
    let attributes = attributes(files, file);
    let eol = attributes.iter().find_map(|word| word.strip_prefix("eol="));

    let is_about_text = |word: &&str| ["text", "text=auto", "!text", "-text", "binary"].contains(word);
    let text = attributes.iter().map(String::as_str).find(is_about_text);
    eol == Some("lf") && !matches!(text, Some("-text" | "binary"))
}

/// git's attributes for the file, the strongest first: the nearest `.gitattributes` wins, and in it the last matching line.
fn attributes(files: &dyn Files, file: &str) -> Vec<String> {
    let mut found = Vec::new();
    for folder in path::folders_above(file) {
        let Ok(content) = files.content(&path::child(folder, ".gitattributes")) else { continue };
        let below = file.get(folder.len()..).unwrap_or_default().trim_start_matches('/');

        for line in content.body().lines().rev() {
            let mut words = line.split_ascii_whitespace();
            if Glob::new(words.next().unwrap_or_default()).is_ok_and(|glob| glob.matches(below)) {
                found.extend(words.rev().map(str::to_owned));
            }
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;
    use kraftlint_reading::source::MemoryFiles;

    /// Not a folder of test cases, because git would convert its files.
    #[test]
    fn asks_the_nearest_attributes() {
        let mut files = MemoryFiles::default();
        files.insert(".gitattributes", "* text=auto\n*.sh text eol=lf\n/raw/*.sh -text eol=crlf\n");
        files.insert("a/.gitattributes", "*.sh text eol=crlf\n");
        let converted = |file| is_converted(&files, file);
        assert!(converted("start.sh") && converted("b/c/start.sh"));
        assert!(!converted("raw/start.sh") && !converted("a/start.sh") && !converted("start.bash"));
    }

    #[test]
    fn only_text_is_converted() {
        let mut files = MemoryFiles::default();
        files.insert(".gitattributes", "* text=auto eol=lf\n/raw/** -text\nblob.sh binary\n");
        files.insert("raw/.gitattributes", "own.sh text\n");
        let converted = |file| is_converted(&files, file);
        assert!(converted("start.sh") && converted("raw/own.sh"));
        assert!(!converted("raw/start.sh") && !converted("blob.sh"));
    }
}
