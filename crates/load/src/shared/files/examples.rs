//! Finds example files such as `.env.example`, which stand in for a file that each user creates, and the Compose projects that need one.

use super::reader::Reader;
use kraftlint_model::{Deployment, Platform};
use kraftlint_reading::by_name;
use kraftlint_reading::compose::{ComposeProblem, EnvExample};
use kraftlint_reading::source::{FileId, Files, Kind, path};

/// Returns the path of an example next to `file` that is meant to be copied, such as `.env.example` for `.env`.
pub(crate) fn find_example_file(files: &dyn Files, file: &str) -> Option<String> {
    let (folder, name) = (path::parent(file), path::file_name(file));
    let (stem, extension) = name.rsplit_once('.').unwrap_or((name, ""));
    let without_dot = name.trim_start_matches('.');
    // Each word is tried in several positions, as in `.env.example`, `example.env`, `server.example.properties` and `env.example`.
    let names = by_name::SAMPLE_WORDS.iter().chain(&["default"]).flat_map(|word| {
        [
            [name, ".", word].concat(),
            [word, ".", without_dot].concat(),
            [stem, ".", word, ".", extension].concat(),
            [name, "-", word].concat(),
            [name, "_", word].concat(),
            [without_dot, ".", word].concat(),
            [stem, "-", word, ".", extension].concat(),
        ]
    });
    let names = Vec::from_iter(names);

    // Fast path: this runs for each Compose project without a `.env`, and few of them have an example.
    if files.lacks(folder, &Vec::from_iter(names.iter().map(String::as_str))) {
        return None;
    }
    names.iter().map(|name| path::join(folder, name)).find(|name| files.kind(name) == Kind::File)
}

/// Returns the details of the example, if `file` is used in place of a missing `.env`.
pub(crate) fn as_dotenv_example<'r>(reader: &'r Reader<'_>, file: FileId) -> Option<&'r EnvExample> {
    let name = reader.sources.name(file);
    let real_path = path::child(path::parent(name), ".env");
    reader.options.compose.run.env_examples.get(&real_path).filter(|example| example.path == name)
}

/// Returns `true` for a Compose project without any env file.
///
/// A project with unread input is excluded: if a command names a missing env file, creating `.env` would not help.
pub(crate) fn lacks_env_file(project: &Deployment) -> bool {
    matches!(project.platform, Platform::Compose)
        && project.env_files.is_empty()
        && !project.problems.iter().any(|problem| matches!(problem, ComposeProblem::UnreadInput(_)))
}
