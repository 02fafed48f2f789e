//! Patterns for paths, as in a `.gitignore` (gitignore(5)): `legacy/` matches everything below that folder,
//! `*.properties` a name at any depth, `/a.yml` a file at the top.

use std::str::Chars;

use gix_glob::Pattern;
use gix_glob::pattern::Case;
use gix_glob::wildmatch::Mode;

/// A pattern for paths, in the syntax of `.gitignore`.
#[derive(Debug, Clone)]
pub struct Glob {
    pattern: Pattern,
    ignores_case: bool,
}

impl Glob {
    /// Parses a pattern.
    ///
    /// # Errors
    /// Why the pattern is not valid, in one line.
    pub fn new(pattern: &str) -> Result<Glob, String> {
        check_character_classes(pattern)?;
        match gix_ignore::parse(pattern.as_bytes(), false).next() {
            Some((pattern, _, _)) if !pattern.is_negative() => Ok(Glob { pattern, ignores_case: false }),
            // The pattern is blank, a comment such as `# x`, or a negation such as `!a`.
            _ => Err("it matches nothing".to_owned()),
        }
    }

    /// Parses a pattern that ignores letter case, including `Ä` and `ä`. git's own case folding only covers ASCII.
    pub(super) fn case_insensitive(pattern: &str) -> Result<Glob, String> {
        Ok(Glob { ignores_case: true, ..Glob::new(&pattern.to_lowercase())? })
    }

    /// Returns `true` if the pattern matches the file at `path`, or a folder that contains it.
    ///
    /// Absolute paths and paths that start with `..` never match.
    pub fn matches(&self, path: &str) -> bool {
        if super::path::is_absolute(path) || path.starts_with("..") {
            return false;
        }
        let mut parents = path.match_indices('/').filter_map(|(slash, _)| path.get(..slash));
        self.matches_entry(path, EntryType::File)
            || parents.any(|parent| self.matches_entry(parent, EntryType::Folder))
    }

    /// Returns `true` if the pattern matches `path` itself. Its parent folders are not tested.
    pub(super) fn matches_entry(&self, path: &str, entry_type: EntryType) -> bool {
        if self.ignores_case {
            return pattern_matches(&self.pattern, &path.to_lowercase(), entry_type, Case::Sensitive);
        }
        pattern_matches(&self.pattern, path, entry_type, Case::Sensitive)
    }
}

/// Whether a path is matched as a file or as a folder. A pattern that ends with `/` only matches folders.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum EntryType {
    /// Anything but a folder, including a link to one.
    File,
    Folder,
}

/// Returns `true` if `pattern` matches `path` itself, which is relative to the folder of the pattern.
pub(super) fn pattern_matches(pattern: &Pattern, path: &str, entry_type: EntryType, case: Case) -> bool {
    let name_start = memchr::memrchr(b'/', path.as_bytes()).map(|slash| slash + 1);
    let is_dir = entry_type == EntryType::Folder;
    pattern.matches_repo_relative_path(
        path.into(),
        name_start,
        Some(is_dir),
        case,
        Mode::NO_MATCH_SLASH_LITERAL,
    )
}

/// Turns the pattern `./prod` into `/prod`. Users write `./` for the current folder, but to git such a pattern matches nothing.
pub fn without_dot_before_slash(pattern: &str) -> &str {
    match pattern.strip_prefix('.') {
        Some(rest) if rest.starts_with('/') && rest.len() > 1 => rest,
        _ => pattern,
    }
}

/// Validates each `[…]` in `pattern`. git silently accepts an invalid class, which then matches nothing.
fn check_character_classes(pattern: &str) -> Result<(), String> {
    let mut rest = pattern.chars();
    while let Some(c) = rest.next() {
        match c {
            '\\' => _ = rest.next(),
            '[' => check_class(&mut rest)?,
            _ => {}
        }
    }
    Ok(())
}

/// Validates one character class, consuming `rest` from after the `[` through the `]`.
fn check_class(rest: &mut Chars<'_>) -> Result<(), String> {
    // The first member may be `]`, which then does not close the class.
    let mut previous = next_in_class(rest)?.value;
    if matches!(previous, '!' | '^') {
        previous = next_in_class(rest)?.value;
    }

    loop {
        let mut current = next_in_class(rest)?;
        let is_range = current.is_unescaped('-');
        if is_range {
            current = next_in_class(rest)?;
        }
        if current.is_unescaped(']') {
            return Ok(());
        }
        if is_range && current.value < previous {
            return Err(format!("the range `{previous}-{}` is backwards", current.value));
        }
        previous = current.value;
    }
}

/// A character inside `[…]`.
struct ClassCharacter {
    value: char,
    is_escaped: bool,
}

impl ClassCharacter {
    fn is_unescaped(&self, expected: char) -> bool {
        !self.is_escaped && self.value == expected
    }
}

/// Reads the next character of a class, with its backslash if it has one. Fails at the end of the pattern.
fn next_in_class(rest: &mut Chars<'_>) -> Result<ClassCharacter, String> {
    let first = rest.next();
    let is_escaped = first == Some('\\');
    let value = if is_escaped { rest.next() } else { first };
    let value = value.ok_or("a `[` has no `]`")?;
    Ok(ClassCharacter { value, is_escaped })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn matches_as_gitignore_does() {
        let matches = |pattern: &str, path: &str| Glob::new(pattern).unwrap().matches(path);
        assert!(matches("legacy/", "legacy/host1/compose.yml"));
        assert!(matches("legacy/**", "legacy/host1/compose.yml"));
        assert!(matches("*.properties", "a/b/server.properties"));
        assert!(matches("/a.yml", "a.yml"));
        assert!(!matches("/a.yml", "b/a.yml"));
        assert!(!matches("legacy/", "legacy"));
        assert!(!matches("*", "../a.yml"));
        assert!(!matches("*", "/etc/a.yml"));
        assert!(matches("[]-a]", "]") && matches("[!a-\\z-]", "A") && matches("[[:digit:]]", "1"));
        for bad in ["", "# x", "!a", "[z-a]", "a[", "a[]", "[a-"] {
            assert!(Glob::new(bad).is_err(), "{bad}");
        }
    }
}
