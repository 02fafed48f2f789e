//! Patterns for paths, as in a `.gitignore` (gitignore(5)): `legacy/` matches everything below that folder,
//! `*.properties` a name at any depth, `/a.yml` a file at the top.

use std::str::Chars;

use gix_glob::Pattern;
use gix_glob::pattern::Case;
use gix_glob::wildmatch::Mode;

/// One pattern.
#[derive(Debug, Clone)]
pub struct Glob {
    pattern: Pattern,
    ignores_case: bool,
}

impl Glob {
    /// Parses a pattern.
    ///
    /// # Errors
    /// Why it is not valid, in one line.
    pub fn new(pattern: &str) -> Result<Glob, String> {
        classes(pattern)?;
        // Excludes comments, blank lines and negations.
        match gix_ignore::parse(pattern.as_bytes(), false).next() {
            Some((pattern, _, _)) if !pattern.is_negative() => Ok(Glob { pattern, ignores_case: false }),
            _ => Err("it matches nothing".to_owned()),
        }
    }

    /// A pattern to which `Ä` and `ä` are one letter. git's own way only knows ASCII.
    pub(super) fn in_any_case(pattern: &str) -> Result<Glob, String> {
        Ok(Glob { ignores_case: true, ..Glob::new(&pattern.to_lowercase())? })
    }

    /// Does it match this very file or folder?
    pub(super) fn fits(&self, path: &str, is_dir: bool) -> bool {
        if self.ignores_case {
            return fits(&self.pattern, &path.to_lowercase(), is_dir, Case::Sensitive);
        }
        fits(&self.pattern, path, is_dir, Case::Sensitive)
    }

    /// Does it match the file at `path`, or a folder that contains it? Absolute paths and paths that lead
    /// upwards never match.
    pub fn matches(&self, path: &str) -> bool {
        let mut parents = path.match_indices('/').filter_map(|(slash, _)| path.get(..slash));
        !super::path::is_absolute(path)
            && !path.starts_with("..")
            && (self.fits(path, false) || parents.any(|parent| self.fits(parent, true)))
    }
}

/// `/prod` for `./prod`. People write that for the folder that they are in, but to git it matches nothing.
pub fn without_dot(pattern: &str) -> &str {
    pattern.strip_prefix('.').filter(|rest| rest.starts_with('/') && rest.len() > 1).unwrap_or(pattern)
}

/// Checks the `[…]` of a pattern: git silently accepts an invalid one, which matches nothing.
fn classes(pattern: &str) -> Result<(), String> {
    let mut rest = pattern.chars();
    while let Some(c) = rest.next() {
        match c {
            '\\' => _ = rest.next(),
            '[' => class(&mut rest)?,
            _ => {}
        }
    }
    Ok(())
}

/// Reads from after a `[` to its `]`.
fn class(rest: &mut Chars<'_>) -> Result<(), String> {
    let open = || "a `[` has no `]`".to_owned();
    let mut next = || match rest.next() {
        Some('\\') => rest.next().map(|c| (c, true)),
        c => c.map(|c| (c, false)),
    };
    let (mut last, _) = next().ok_or_else(open)?;
    if matches!(last, '!' | '^') {
        (last, _) = next().ok_or_else(open)?;
    }
    // A `]` at the start belongs to the class.
    loop {
        match next().ok_or_else(open)? {
            (']', false) => return Ok(()),
            ('-', false) => match next().ok_or_else(open)? {
                (']', false) => return Ok(()),
                (end, _) if end < last => return Err(format!("the range `{last}-{end}` is backwards")),
                (end, _) => last = end,
            },
            (c, _) => last = c,
        }
    }
}

/// Does `pattern` match this file or folder itself? `path` is relative to the folder of the pattern.
pub(super) fn fits(pattern: &Pattern, path: &str, is_dir: bool, case: Case) -> bool {
    let name_start = memchr::memrchr(b'/', path.as_bytes()).map(|slash| slash + 1);
    pattern.matches_repo_relative_path(
        path.into(),
        name_start,
        Some(is_dir),
        case,
        Mode::NO_MATCH_SLASH_LITERAL,
    )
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
