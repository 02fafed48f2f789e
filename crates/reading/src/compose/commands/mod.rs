//! Compose commands such as `docker compose -f a.yml -f b.yml up`, and the search for them in the files of a repository.

mod command;
mod conventions;
mod lone_files;
mod placeholders;
mod text_search;

pub use command::{ComposeCommand, PlainAssignment};
pub(super) use conventions::{StartConventions, find_start_conventions};
pub(super) use lone_files::LoneFiles;
pub(super) use placeholders::replace_placeholders_with_holes;
pub use text_search::sets_project_directory;
