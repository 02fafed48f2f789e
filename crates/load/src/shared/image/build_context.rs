//! The build context of a Docker image, and the files in it that `.dockerignore` excludes.
//!
//! Source: `MatchesOrParentMatches` in moby/patternmatcher. Unlike in `.gitignore`, each pattern is anchored at the root of the context,
//! `!` also works inside an ignored folder, `**` needs no adjacent slash, and only `^` negates a character class.

use std::cell::OnceCell;

use kraftlint_reading::compose::ServiceBuild;
use kraftlint_reading::source::{Files, Kind, path};
use regex::Regex;

const WILDCARDS: [char; 5] = ['*', '?', '[', ']', '\\'];

/// The folder from which a Dockerfile copies files.
pub(crate) struct BuildContext {
    pub(crate) folder: String,
    /// The path of the Dockerfile, if it is a separate file.
    dockerfile: Option<String>,
    /// The ignore patterns. They are read on first use, since most builds never need them.
    patterns: OnceCell<Vec<Pattern>>,
}

/// A line of `.dockerignore`.
struct Pattern {
    regex: Regex,
    /// The line starts with `!`, so it includes files that an earlier line excludes.
    is_exception: bool,
}

impl BuildContext {
    /// Returns the context of `build`, or `None` if its folder is unknown.
    pub(crate) fn new(build: &ServiceBuild) -> Option<BuildContext> {
        Some(BuildContext {
            folder: build.folder.clone()?,
            dockerfile: build.dockerfile_path(),
            patterns: OnceCell::new(),
        })
    }

    /// Returns `true` if the last pattern that matches `file` excludes it from the build.
    pub(crate) fn ignores(&self, files: &dyn Files, file: &str) -> bool {
        let relative = file.strip_prefix(&self.folder).unwrap_or(file).trim_start_matches('/');
        let patterns = self.patterns.get_or_init(|| self.read_patterns(files));
        patterns
            .iter()
            .rfind(|pattern| pattern.regex.is_match(relative))
            .is_some_and(|last| !last.is_exception)
    }

    /// Reads `<Dockerfile>.dockerignore` if it exists, and otherwise the `.dockerignore` of the context.
    fn read_patterns(&self, files: &dyn Files) -> Vec<Pattern> {
        let for_dockerfile = self.dockerfile.iter().map(|name| format!("{name}.dockerignore"));
        let mut names = for_dockerfile.chain([path::child(&self.folder, ".dockerignore")]);
        let Some(name) = names.find(|name| files.kind(name) == Kind::File) else { return Vec::new() };

        let Ok(content) = files.content(&name) else { return Vec::new() };
        content.body().lines().filter_map(parse_line).collect()
    }
}

fn parse_line(line: &str) -> Option<Pattern> {
    let line = line.trim();
    let written = path::normalise(line.trim_start_matches(['!', ' ', '/']));
    if line.starts_with('#') || written.is_empty() {
        return None;
    }
    // A pattern that matches a folder also matches everything below it.
    let regex = Regex::new(&format!("^{}(/|$)", glob_to_regex(&written))).ok()?;
    Some(Pattern { regex, is_exception: line.starts_with('!') })
}

fn glob_to_regex(pattern: &str) -> String {
    // Before literal text, as in `**.conf`, `**` matches any prefix of a path, and not just whole folders.
    if let Some(suffix) = pattern.strip_prefix("**")
        && !suffix.starts_with('/')
        && !suffix.contains(WILDCARDS)
    {
        return format!(".*{}", regex::escape(suffix));
    }

    let mut expression = String::new();
    let mut chars = pattern.chars().peekable();
    while let Some(character) = chars.next() {
        match character {
            '*' if chars.next_if_eq(&'*').is_some() => {
                chars.next_if_eq(&'/');
                expression += if chars.peek().is_some() { "(.*/)?" } else { ".*" };
            }
            '*' => expression += "[^/]*",
            '?' => expression += "[^/]",
            '[' | ']' | '^' | '-' => expression.push(character),
            '\\' => expression += &regex::escape(&chars.next().unwrap_or(character).to_string()),
            _ => expression += &regex::escape(&character.to_string()),
        }
    }
    expression
}

#[cfg(test)]
mod tests {
    use super::parse_line;

    #[test]
    fn matches_as_docker_does() {
        for (pattern, ignored, copied) in [
            ("*.conf", "a.conf", "etc/a.conf"),
            ("etc", "etc/mq/a.conf", "etcd/a.conf"),
            ("**.conf", "etc/a.conf", "etc/a.confs"),
            ("**/a.conf", "a.conf", "etc/ba.conf"),
            ("etc/**", "etc/mq/a.conf", "etc"),
            ("etc/**/*.conf", "etc/a.conf", "a.conf"),
            ("[!x].conf", "x.conf", "a.conf"),
            ("[^x-z].conf", "a.conf", "y.conf"),
            ("a+b\\?.conf", "a+b?.conf", "aab1.conf"),
        ] {
            let regex = parse_line(pattern).unwrap().regex;
            assert!(regex.is_match(ignored) && !regex.is_match(copied), "{pattern}");
        }
    }
}
