//! The folder from which a Dockerfile copies, without what `.dockerignore` leaves out.
//!
//! Source: `MatchesOrParentMatches` in moby/patternmatcher. Unlike in git, each pattern begins at the top, and `!` also works
//! inside an ignored folder.

use std::cell::OnceCell;

use reading::compose::Build;
use reading::source::{Files, Glob, Kind, path};

pub(crate) struct BuildContext {
    pub(crate) folder: String,
    dockerfile: Option<String>,
    /// Most builds are never asked for a file.
    patterns: OnceCell<Vec<Pattern>>,
}

struct Pattern {
    glob: Glob,
    is_exception: bool,
}

impl BuildContext {
    pub(crate) fn new(build: &Build) -> Option<BuildContext> {
        Some(BuildContext {
            folder: build.folder.clone()?,
            dockerfile: build.file(),
            patterns: OnceCell::new(),
        })
    }

    pub(crate) fn ignores(&self, files: &dyn Files, file: &str) -> bool {
        let below = file.strip_prefix(&self.folder).unwrap_or(file).trim_start_matches('/');
        let patterns = self.patterns.get_or_init(|| self.read_patterns(files));
        patterns.iter().rfind(|pattern| pattern.glob.matches(below)).is_some_and(|last| !last.is_exception)
    }

    /// A Dockerfile's own list replaces that of the folder.
    fn read_patterns(&self, files: &dyn Files) -> Vec<Pattern> {
        let of_dockerfile = self.dockerfile.iter().map(|name| format!("{name}.dockerignore"));
        let mut names = of_dockerfile.chain([path::child(&self.folder, ".dockerignore")]);
        let Some(name) = names.find(|name| files.kind(name) == Kind::File) else { return Vec::new() };

        let bytes = files.read(&name).unwrap_or_default();
        String::from_utf8_lossy(&bytes)
            .trim_start_matches('\u{feff}')
            .lines()
            .filter_map(parse_line)
            .collect()
    }
}

fn parse_line(line: &str) -> Option<Pattern> {
    let line = line.trim();
    let written = path::normalise(line.trim_start_matches(['!', ' ', '/']));
    if line.starts_with('#') || written.is_empty() {
        return None;
    }
    Some(Pattern { glob: Glob::new(&format!("/{written}")).ok()?, is_exception: line.starts_with('!') })
}
