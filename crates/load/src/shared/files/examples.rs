//! Files that are committed in place of one that each user creates.

use super::reader::Reader;
use kraftlint_model::{Deployment, Platform};
use kraftlint_reading::by_name;
use kraftlint_reading::compose::{ComposeProblem, DotenvExample};
use kraftlint_reading::source::{FileId, Files, Kind, path};

/// A file beside `file` with a similar name, which is meant to be copied: `.env.example` for `.env`.
pub(crate) fn example_of(files: &dyn Files, file: &str) -> Option<String> {
    let (folder, name) = (path::parent(file), path::file_name(file));
    let (stem, end) = name.rsplit_once('.').unwrap_or((name, ""));
    let without_dot = name.trim_start_matches('.');
    let names = by_name::SAMPLE.iter().chain(&["default"]).flat_map(|word| {
        [
            [name, ".", word].concat(),
            [word, ".", without_dot].concat(),
            [stem, ".", word, ".", end].concat(),
            [name, "-", word].concat(),
            [name, "_", word].concat(),
            [without_dot, ".", word].concat(),
            [stem, "-", word, ".", end].concat(),
        ]
    });
    let names = Vec::from_iter(names);
    // This is asked for each Compose project without `.env`, and nearly none has an example.
    if files.lacks(folder, &Vec::from_iter(names.iter().map(String::as_str))) {
        return None;
    }
    names.iter().map(|name| path::join(folder, name)).find(|name| files.kind(name) == Kind::File)
}

/// How a file is used, if it is the example that stands in for a missing `.env`.
pub(crate) fn as_dotenv_example<'r>(reader: &'r Reader<'_>, file: FileId) -> Option<&'r DotenvExample> {
    let name = reader.sources.name(file);
    reader.options.compose.run.dotenv_examples.get(path::parent(name)).filter(|example| example.path == name)
}

/// Whether Compose got no env file for the project. If a command names a missing one, a new `.env` would not help.
pub(crate) fn lacks_env_file(project: &Deployment) -> bool {
    matches!(project.platform, Platform::Compose)
        && project.env_files.is_empty()
        && !project.problems.iter().any(|problem| matches!(problem, ComposeProblem::NotSeen(_)))
}

/// The name in a text that starts with `${NAME}`, `${NAME:?error}` or `$NAME`.
pub(crate) fn variable_at_start(written: &str) -> &str {
    let rest = written.strip_prefix('$').unwrap_or_default().trim_start_matches('{');
    rest.split(|c: char| !c.is_ascii_alphanumeric() && c != '_').next().unwrap_or_default()
}
