//! Finds the env files that the deploying commands load into their own shell, and adds them to what a plan compares.
//!
//! The plan already compares what Compose makes of a project's `.env`. It cannot tell what a variable does in a command such as
//! `docker compose -p "$PROJECT" up`, so a change to that variable needs a review.

use std::collections::BTreeMap;

use super::paths::{ancestor_folders, candidate_paths, path_in_word};
use super::variables::UsedNames;
use crate::diff::node_inputs::files::InputOpener;
use crate::shared::compose::dotenv_loaders::DotenvLoaders;
use crate::shared::prelude::*;
use kraftlint_model::diff::node_inputs::{InputContent, InputPart, InputParts, TakesEffect};
use kraftlint_model::kubernetes::applied::DEPLOYING_VARIABLES;
use kraftlint_reading::comments;
use kraftlint_reading::source::role_of;

/// The text that marks a line of an unparsed script as a call of Compose or `docker stack`.
const DEPLOYING_PHRASES: [&str; 3] = ["compose ", "stack deploy", "docker stack up"];

/// The env files that the deploying commands may load, and the variables that those commands may use.
pub(super) struct LoadedEnvFiles<'r> {
    reader: &'r Reader<'r>,
    deploying_files: Vec<FileId>,
    references: Vec<EnvFileReference>,
    used_names: UsedNames,
}

struct EnvFileReference {
    /// The path of the env file, which need not exist.
    path: String,
    /// The word that names the env file, or the start of the file itself if no word does.
    span: Span,
}

impl<'r> LoadedEnvFiles<'r> {
    pub(super) fn new(reader: &'r Reader<'r>) -> LoadedEnvFiles<'r> {
        LoadedEnvFiles {
            reader,
            deploying_files: Vec::new(),
            references: Vec::new(),
            used_names: UsedNames::new(),
        }
    }

    /// Records the env files and variables that the `words` of a `file` with deploying commands mention.
    pub(super) fn scan_deploying_file(&mut self, file: FileId, words: &[Text]) {
        let folders = ancestor_folders(self.reader, file);
        self.record_named_env_files(&folders, words);
        self.record_used_names(&folders, words);
        self.deploying_files.push(file);
    }

    /// Records the env files that the script `file` names, although it deploys nothing.
    pub(super) fn scan_script(&mut self, file: FileId) {
        let script = self.reader.script(file);
        let words = script.commands.iter().flat_map(|command| &command.words).map(|word| word.text.clone());
        self.record_named_env_files(&ancestor_folders(self.reader, file), &Vec::from_iter(words));
    }

    /// Adds a part for each env file that a deploying command names or may load implicitly.
    ///
    /// Of a Compose project's `.env`, only the lines for the used variables are added.
    pub(super) fn add_to_parts(
        mut self,
        opener: &InputOpener<'_>,
        model: &Model,
        parts_by_path: &mut BTreeMap<String, InputParts>,
    ) {
        self.record_implicitly_loaded_dotenvs(model);

        let sources = &self.reader.sources;
        let project_env_files: HashSet<&FileId> =
            model.deployments.iter().flat_map(|project| &project.env_files).collect();
        let mut added_paths = HashSet::default();
        for EnvFileReference { path, span } in self.references {
            if !added_paths.insert(path.clone()) {
                continue;
            }
            let part = match sources.find(&path) {
                Some(file) if path::file_name(&path) == ".env" && project_env_files.contains(&file) => {
                    let lines = self.used_names.assignments_in(sources, file);
                    if lines.is_empty() {
                        continue;
                    }
                    Some(InputPart::new(InputContent::Values(lines), TakesEffect::NoRestart))
                }
                _ => opener.open_part(&path, span, TakesEffect::NoRestart),
            };
            parts_by_path
                .entry(path)
                .or_default()
                .extend(part.map(|part| (DEPLOYING_VARIABLES.to_owned(), part)));
        }
    }

    /// Records the env files among `words`, except for those that are passed to Compose with `--env-file`.
    fn record_named_env_files(&mut self, folders: &[String], words: &[Text]) {
        for (previous, word) in words.iter().zip(words.iter().skip(1)) {
            let name = path_in_word(word.as_str());
            if by_name::is_env_file(name) && previous.as_str() != "--env-file" {
                self.references.extend(
                    candidate_paths(folders, name).map(|path| EnvFileReference { path, span: word.span() }),
                );
            }
        }
    }

    /// Records the possible variable names in `words`, and in each script, source file or included makefile that they name.
    fn record_used_names(&mut self, folders: &[String], words: &[Text]) {
        for word in distinct(words.iter().map(Text::as_str)) {
            self.used_names.add_names_in(word);

            let name = path_in_word(word);
            let is_code_file =
                by_name::is_source_code(name) || matches!(by_name::extension(name), "mk" | "sh");
            if is_code_file
                && let Some(content) =
                    candidate_paths(folders, name).find_map(|path| self.reader.content(&path).ok())
            {
                self.used_names.add_names_in(&comments::blank_comments(name, content.as_str()));
            }
        }
    }

    /// Records each project's `.env` that may reach a deploying command which does not name it, for example through an included
    /// makefile or direnv. Also records the names in the deploying lines of unparsed scripts that load it.
    fn record_implicitly_loaded_dotenvs(&mut self, model: &Model) {
        let sources = &self.reader.sources;
        let mut dotenvs = distinct(model.deployments.iter().flat_map(|project| &project.env_files).copied());
        dotenvs.retain(|file| path::file_name(sources.name(*file)) == ".env");
        if dotenvs.is_empty() {
            return;
        }

        // The folders whose `.env` may be loaded.
        let mut folders = HashSet::default();
        let loaders = DotenvLoaders::find(self.reader);
        for &file in &self.deploying_files {
            if loaders.get(sources.name(file)).is_some() || loaders.may_load_for(self.reader, file) {
                folders.extend(path::folders_above(sources.name(file)));
            }
        }
        // A file that kraftlint does not parse, such as a justfile, may also load `.env` and deploy.
        for loader in loaders.iter().filter(|loader| is_unparsed_script(&loader.path)) {
            for line in loader.text.lines().filter(|line| contains_any(line, &DEPLOYING_PHRASES)) {
                self.used_names.add_names_in(line);
                folders.extend(path::folders_above(&loader.path));
            }
        }

        for file in dotenvs {
            let name = sources.name(file);
            if folders.contains(path::parent(name)) {
                self.references.push(EnvFileReference { path: name.to_owned(), span: Span::new(file, 0..0) });
            }
        }
    }
}

/// Returns `true` for a file with commands, such as a justfile, whose name gives it no role among the checked files.
fn is_unparsed_script(path: &str) -> bool {
    role_of(path).is_none() && by_name::has_commands(path)
}
