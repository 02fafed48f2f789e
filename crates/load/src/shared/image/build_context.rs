//! The folder from which a Dockerfile copies, without what `.dockerignore` leaves out.
//!
//! Source: `MatchesOrParentMatches` in moby/patternmatcher. Unlike in git, each pattern begins at the top, `!` also works
//! inside an ignored folder, `**` needs no slash beside it, and only `^` negates a class.

use std::cell::OnceCell;

use kraftlint_reading::compose::ServiceBuild;
use kraftlint_reading::source::{Files, Kind, path};
use regex::Regex;

const WILDCARDS: [char; 5] = ['*', '?', '[', ']', '\\'];

pub(crate) struct BuildContext {
    pub(crate) folder: String,
    dockerfile: Option<String>,
    /// Most builds are never asked for a file.
    patterns: OnceCell<Vec<Pattern>>,
}

struct Pattern {
    paths: Regex,
    is_exception: bool,
}

impl BuildContext {
    pub(crate) fn new(build: &ServiceBuild) -> Option<BuildContext> {
        Some(BuildContext {
            folder: build.folder.clone()?,
            dockerfile: build.file(),
            patterns: OnceCell::new(),
        })
    }

    pub(crate) fn ignores(&self, files: &dyn Files, file: &str) -> bool {
        let below = file.strip_prefix(&self.folder).unwrap_or(file).trim_start_matches('/');
        let patterns = self.patterns.get_or_init(|| self.read_patterns(files));
        patterns.iter().rfind(|pattern| pattern.paths.is_match(below)).is_some_and(|last| !last.is_exception)
    }

    /// A Dockerfile's own list replaces that of the folder.
    fn read_patterns(&self, files: &dyn Files) -> Vec<Pattern> {
        let of_dockerfile = self.dockerfile.iter().map(|name| format!("{name}.dockerignore"));
        let mut names = of_dockerfile.chain([path::child(&self.folder, ".dockerignore")]);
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
    // All that is below a folder goes with it.
    let paths = Regex::new(&format!("^{}(/|$)", translate(&written))).ok()?;
    Some(Pattern { paths, is_exception: line.starts_with('!') })
}

/// The regular expression for a pattern.
fn translate(pattern: &str) -> String {
    // Before plain text, `**` stands for any start of a path, and not just for whole folders.
    if let Some(end) =
        pattern.strip_prefix("**").filter(|end| !end.starts_with('/') && !end.contains(WILDCARDS))
    {
        return format!(".*{}", regex::escape(end));
    }

    let mut expression = String::new();
    let mut rest = pattern.chars().peekable();
    while let Some(sign) = rest.next() {
        match sign {
            '*' if rest.next_if_eq(&'*').is_some() => {
                rest.next_if_eq(&'/');
                expression += if rest.peek().is_some() { "(.*/)?" } else { ".*" };
            }
            '*' => expression += "[^/]*",
            '?' => expression += "[^/]",
            '[' | ']' | '^' | '-' => expression.push(sign),
            '\\' => expression += &regex::escape(&rest.next().unwrap_or(sign).to_string()),
            _ => expression += &regex::escape(&sign.to_string()),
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
            let paths = parse_line(pattern).unwrap().paths;
            assert!(paths.is_match(ignored) && !paths.is_match(copied), "{pattern}");
        }
    }
}
