//! Scripts saved with Windows line ends or encodings, and whether git will convert them.

use crate::shared::prelude::*;
use model::Saved;
use reading::source::{File, Files, Glob};

/// How a shell script was saved, unless git converts its CRLF to LF.
pub(super) fn saved(files: &dyn Files, source: &File) -> Option<Saved> {
    let (name, content) = (source.name(), source.content());
    let first = content.bytes().split(|b| *b == b'\n').next().filter(|_| script::is_shell_script(name))?;
    if content.utf16().is_some() {
        Some(Saved::Utf16)
    } else if first.ends_with(b"\r") && !is_template(name) && !is_converted(files, name) {
        Some(Saved::Crlf)
    } else {
        first.starts_with(b"\xef\xbb\xbf#!").then_some(Saved::WithMark)
    }
}

/// Ansible writes the templates of a role with LF.
fn is_template(file: &str) -> bool {
    file.contains("roles/") && file.contains("/templates/")
}

/// Does a `.gitattributes` set `eol=lf` for the file? The nearest one with a rule for its line ends counts, and
/// in it the last matching line.
fn is_converted(files: &dyn Files, file: &str) -> bool {
    let mut folder = path::parent(file);
    loop {
        let bytes = files.read(&path::child(folder, ".gitattributes")).unwrap_or_default();
        let below = file.get(folder.len()..).unwrap_or_default().trim_start_matches('/');
        let text = String::from_utf8_lossy(&bytes);
        let said = text.lines().rev().find_map(|line| {
            let mut words = line.split_ascii_whitespace();
            let glob = Glob::new(words.next()?).ok()?;
            words
                .find_map(|word| word.strip_prefix("eol="))
                .filter(|_| glob.matches(below))
                .map(|eol| eol == "lf")
        });
        let up = path::parent(folder);
        if said.is_some() || up.len() >= folder.len() {
            return said == Some(true);
        }
        folder = up;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use reading::source::MemoryFiles;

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
}
