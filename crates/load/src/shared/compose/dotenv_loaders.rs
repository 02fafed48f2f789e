//! Finds the files that may load a `.env` for their commands, even where the parsed commands do not show it.
//!
//! This is a text search, which errs on the side of reporting too many files.

use crate::shared::files::reader::contains_any_word;
use crate::shared::prelude::*;
use kraftlint_reading::comments;
use kraftlint_reading::source::is_makefile;

/// The commands for loading an env file that the shell and make parsers follow.
const PARSED_LOADS: [&str; 3] = ["source ", ". ", "include "];

/// Signs of any other way to load an env file, on a line that mentions it.
/// `=` covers a variable that holds its path or the loading command.
const UNPARSED_LOADS: [&str; 7] = ["$(", "`cat", "<", "=", "xargs", "GITHUB_ENV", "env-cmd"];

/// The scripts, pipelines and guides that load a `.env`.
pub(crate) struct DotenvLoaders(Vec<DotenvLoader>);

/// A file that may load a `.env`.
pub(crate) struct DotenvLoader {
    pub(crate) path: String,
    /// The file's text without comments. In a shell script, printed messages are removed too.
    pub(crate) text: String,
    /// The parsers follow how the file loads `.env`, so the parsed commands show which of them get the variables.
    pub(crate) is_load_parsed: bool,
}

impl DotenvLoaders {
    pub(crate) fn find(reader: &Reader<'_>) -> DotenvLoaders {
        let may_have_commands = |name: &str| {
            by_name::has_commands(name)
                || by_name::FOLDER_VARIABLE_FILES.contains(&name)
                || name.ends_with(".md")
        };
        let mut paths = reader.files.listed(&may_have_commands);
        paths.extend(reader.calls.iter().map(|calls| reader.sources.name(calls.routine.file).to_owned()));

        let mut loaders = Vec::new();
        for path in distinct(paths) {
            let Ok(content) = reader.content(&path) else { continue };
            if contains_any_word(content.bytes(), &[".env", "dotenv"]) {
                loaders.extend(DotenvLoader::detect(reader, path, content.as_str()));
            }
        }
        DotenvLoaders(loaders)
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = &DotenvLoader> {
        self.0.iter()
    }

    /// Returns the loader for the file at `path`, if that file loads a `.env` itself.
    pub(crate) fn get(&self, path: &str) -> Option<&DotenvLoader> {
        self.iter().find(|loader| loader.path == path)
    }

    /// Returns `true` if another file may load a `.env` for the commands in `file`, because it calls `file` or is mentioned in it.
    pub(crate) fn may_load_for(&self, reader: &Reader<'_>, file: FileId) -> bool {
        let file_path = reader.sources.name(file);
        let mut others = self.iter().filter(|loader| loader.path != file_path);
        others.any(|loader| {
            loader.may_call(file_path) || reader.code_contains(file, &[path::file_name(&loader.path)])
        })
    }
}

impl DotenvLoader {
    /// Returns `None` if nothing in `content` looks like loading a `.env`.
    fn detect(reader: &Reader<'_>, path: String, content: &str) -> Option<DotenvLoader> {
        let text = match reader.sources.find(&path).filter(|_| by_name::has_sh_extension(&path)) {
            Some(script) => reader.code(script).to_string(),
            None => comments::blank_comments(&path, content).into_owned(),
        };
        let has_unparsed_load = text.contains("dotenv") || has_load(&text, &UNPARSED_LOADS);
        if !has_unparsed_load && !has_load(&text, &PARSED_LOADS) {
            return None;
        }

        // An option in the shebang, as in `#!/bin/bash -a`, may export all variables.
        let may_export_all =
            content.lines().next().is_some_and(|line| line.starts_with("#!") && line.contains(" -"));
        // Outside GitHub Actions, jobs inherit commands, for example from GitLab's `before_script`.
        let has_shared_steps = by_name::is_yaml(&path) && !path.contains(".github/workflows/");
        let is_load_parsed = !has_unparsed_load && !may_export_all && !has_shared_steps;
        Some(DotenvLoader { path, text, is_load_parsed })
    }

    /// Returns `true` if this loader may run the commands in `file`.
    fn may_call(&self, file: &str) -> bool {
        // direnv and mise set their variables for every command in a folder.
        if by_name::FOLDER_VARIABLE_FILES.contains(&path::file_name(&self.path)) {
            return true;
        }
        if is_makefile(file) {
            return is_makefile(&self.path) || self.text.contains("make ");
        }
        self.text.contains(path::file_name(file))
    }
}

/// Returns `true` if a line of `text` contains both `.env` and one of the `patterns`.
fn has_load(text: &str, patterns: &[&str]) -> bool {
    text.lines().any(|line| line.contains(".env") && contains_any(line, patterns))
}
