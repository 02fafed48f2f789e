//! Whether the commands in a file may get the variables of a `.env`, although the parsed commands do not show it.
//!
//! This is a search in text, and errs towards "may".

use crate::shared::files::reader::has_any;
use crate::shared::prelude::*;
use kraftlint_reading::comments;
use kraftlint_reading::source::is_makefile;

/// The ways to load an env file that the parsers for shell and make follow.
const PLAIN_LOADS: [&str; 3] = ["source ", ". ", "include "];

/// The other ways, on a line that names the file. A variable may hold its path, or the command that loads it.
const OTHER_LOADS: [&str; 7] = ["$(", "`cat", "<", "=", "xargs", "GITHUB_ENV", "env-cmd"];

/// The scripts, pipelines and guides that load a `.env`.
pub(crate) struct DotenvLoaders(Vec<DotenvLoader>);

pub(crate) struct DotenvLoader {
    pub(crate) path: String,
    /// Its text without comments, and without the messages that a shell script prints.
    pub(crate) text: String,
    /// The parsed commands show which of them get the variables.
    pub(crate) is_followed: bool,
}

impl DotenvLoaders {
    pub(crate) fn find(reader: &Reader<'_>) -> DotenvLoaders {
        let may_load = |name: &str| {
            by_name::has_commands(name) || by_name::FOLDER_VARIABLES.contains(&name) || name.ends_with(".md")
        };
        let mut paths = reader.files.listed(&may_load);
        paths.extend(reader.calls.iter().map(|one| reader.sources.name(one.routine.file).to_owned()));

        let mut loaders = Vec::new();
        for path in distinct(paths) {
            let Ok(content) = reader.content(&path) else { continue };
            if has_any(content.bytes(), &[".env", "dotenv"]) {
                loaders.extend(DotenvLoader::of(reader, path, content.as_str()));
            }
        }
        DotenvLoaders(loaders)
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = &DotenvLoader> {
        self.0.iter()
    }

    /// The loader for the file at `path`, if that loads a `.env` itself.
    pub(crate) fn at(&self, path: &str) -> Option<&DotenvLoader> {
        self.iter().find(|loader| loader.path == path)
    }

    /// Whether another file may load a `.env` for the commands in `file`: one that calls it, or that it includes.
    pub(crate) fn may_load_for(&self, reader: &Reader<'_>, file: FileId) -> bool {
        let own = reader.sources.name(file);
        let mut others = self.iter().filter(|loader| loader.path != own);
        others.any(|loader| loader.may_call(own) || reader.says(file, &[path::file_name(&loader.path)]))
    }
}

impl DotenvLoader {
    fn of(reader: &Reader<'_>, path: String, content: &str) -> Option<DotenvLoader> {
        let text = match reader.sources.find(&path).filter(|_| by_name::is_sh(&path)) {
            Some(script) => reader.code(script).to_string(),
            None => comments::blank(&path, content).into_owned(),
        };
        let has_other_load = text.contains("dotenv") || has_load(&text, &OTHER_LOADS);
        if !has_other_load && !has_load(&text, &PLAIN_LOADS) {
            return None;
        }

        let exports_all =
            content.lines().next().is_some_and(|line| line.starts_with("#!") && line.contains(" -"));
        // The jobs of other pipelines inherit commands, for example from `before_script`.
        let has_shared_steps = by_name::is_yaml(&path) && !path.contains(".github/workflows/");
        Some(DotenvLoader { is_followed: !has_other_load && !exports_all && !has_shared_steps, path, text })
    }

    fn may_call(&self, file: &str) -> bool {
        if by_name::FOLDER_VARIABLES.contains(&path::file_name(&self.path)) {
            return true;
        }
        if is_makefile(file) {
            return is_makefile(&self.path) || self.text.contains("make ");
        }
        self.text.contains(path::file_name(file))
    }
}

fn has_load(text: &str, ways: &[&str]) -> bool {
    text.lines().any(|line| line.contains(".env") && contains_any(line, ways))
}
