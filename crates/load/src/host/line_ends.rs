//! Scripts saved with Windows line ends or encodings, and whether git will convert them.

use model::Saved;
use reading::source::{Candidate, FileId, Files, Glob, Role, Sources, is_makefile, path};

/// The shell scripts that were saved like that, except those whose CRLF git converts to LF.
pub(crate) fn scripts(
    files: &dyn Files,
    sources: &Sources,
    candidates: &[(Candidate, FileId)],
) -> Vec<(FileId, Saved)> {
    let is_shell =
        |path: &str| !path.ends_with(".service") && !path.ends_with(".container") && !is_makefile(path);
    let scripts = candidates.iter().filter(|(c, _)| c.role == Role::Script && is_shell(&c.path));
    let saved = |(candidate, file): &(Candidate, FileId)| {
        let content = sources.file(*file).content();
        let first = content.bytes().split(|b| *b == b'\n').next().unwrap_or_default();
        let saved = if content.utf16().is_some() {
            Saved::Utf16
        } else if first.ends_with(b"\r")
            && !is_template(&candidate.path)
            && !is_converted(files, &candidate.path)
        {
            Saved::Crlf
        } else if first.starts_with(b"\xef\xbb\xbf#!") {
            Saved::WithMark
        } else {
            return None;
        };
        Some((*file, saved))
    };
    scripts.filter_map(saved).collect()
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
