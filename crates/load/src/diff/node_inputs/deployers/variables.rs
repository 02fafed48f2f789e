//! The variables in a project's `.env` that a deploying command uses itself.
//!
//! The plan compares what Compose makes of that file. It cannot tell what a variable does in a command such as
//! `docker compose -p "$PROJECT" up`, so a change to that variable needs a review.

use crate::shared::compose::dotenv_loaders::DotenvLoaders;
use crate::shared::prelude::*;
use crate::shared::search::variable_references::is_in_name;
use kraftlint_reading::dotenv;
use kraftlint_reading::source::role_of;

/// Deployment tools read these variables, although no command names them.
const READ_BY_TOOLS: [&str; 12] = [
    "ANSIBLE_CONFIG",
    "ANSIBLE_INVENTORY",
    "CONTAINER_CONNECTION",
    "CONTAINER_HOST",
    "DOCKER_CONFIG",
    "DOCKER_CONTEXT",
    "DOCKER_HOST",
    "HELM_KUBECONTEXT",
    "HELM_NAMESPACE",
    "HOME",
    "KUBECONFIG",
    "PATH",
];

/// Every word of the deploying commands that could be the name of a variable.
pub(super) struct UsedNames(HashSet<String>);

impl UsedNames {
    pub(super) fn new() -> UsedNames {
        UsedNames(READ_BY_TOOLS.into_iter().map(str::to_owned).collect())
    }

    pub(super) fn add_words_of(&mut self, text: &str) {
        self.0.extend(names_in(text).map(str::to_owned));
    }

    /// The lines of an env file that set a used variable, or a variable that such a line refers to.
    pub(super) fn lines_in(&self, sources: &Sources, file: FileId) -> Vec<Text> {
        let entries = dotenv::parse(file, sources.file(file).content()).entries;
        let mut unused: HashMap<&str, Vec<Span>> = HashMap::default();
        for entry in entries.iter().filter(|entry| !entry.key.as_str().is_empty()) {
            unused.entry(entry.key.as_str()).or_default().push(entry.line);
        }

        let mut open =
            Vec::from_iter(self.0.iter().filter_map(|name| unused.remove(name.as_str())).flatten());
        let mut lines = Vec::new();
        while let Some(line) = open.pop() {
            let text = sources.text(line);
            let references = text.split('$').skip(1).filter_map(|rest| names_in(rest).next());
            open.extend(references.filter_map(|name| unused.remove(name)).flatten());
            lines.push(Text::decoded(text, line));
        }
        // Only the order of the lines for one variable matters.
        lines.order_by(|one, other| {
            (name_of(one), one.span().start).cmp(&(name_of(other), other.span().start))
        });
        lines
    }
}

/// Each project's `.env` that may reach a deploying command which does not name it, for example through an included
/// makefile or direnv. Also adds the names that the commands of unparsed files use, such as a justfile.
pub(super) fn loaded_indirectly(
    reader: &Reader<'_>,
    model: &Model,
    deploying: &[FileId],
    used: &mut UsedNames,
) -> Vec<(String, Span)> {
    let sources = &reader.sources;
    let mut dotenvs = distinct(model.deployments.iter().flat_map(|project| &project.env_files).copied());
    dotenvs.retain(|file| path::file_name(sources.name(*file)) == ".env");
    if dotenvs.is_empty() {
        return Vec::new();
    }

    let loaders = DotenvLoaders::find(reader);
    let mut folders = HashSet::default();
    for &file in deploying {
        if loaders.at(sources.name(file)).is_some() || loaders.may_load_for(reader, file) {
            folders.extend(path::folders_above(sources.name(file)));
        }
    }
    for loader in loaders.iter().filter(|loader| is_unparsed_script(&loader.path)) {
        for line in loader
            .text
            .lines()
            .filter(|line| contains_any(line, &["compose ", "stack deploy", "docker stack up"]))
        {
            used.add_words_of(line);
            folders.extend(path::folders_above(&loader.path));
        }
    }

    dotenvs.retain(|file| folders.contains(path::parent(sources.name(*file))));
    dotenvs.into_iter().map(|file| (sources.name(file).to_owned(), Span::new(file, 0..0))).collect()
}

fn is_unparsed_script(path: &str) -> bool {
    role_of(path).is_none() && by_name::has_commands(path)
}

fn name_of(line: &Text) -> Option<&str> {
    names_in(line.as_str()).find(|word| *word != "export")
}

fn names_in(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c| !is_in_name(c)).filter(|word| !word.is_empty())
}
