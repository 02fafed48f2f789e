//! Files that are committed in place of one that each user creates.

use reading::by_name;
use reading::source::{Files, Kind, path};

/// A file beside `file` with a similar name, which is meant to be copied: `.env.example` for `.env`.
pub(crate) fn example_of(files: &dyn Files, file: &str) -> Option<String> {
    let (folder, name) = (path::parent(file), path::file_name(file));
    let (stem, end) = name.rsplit_once('.').unwrap_or((name, ""));
    let names = by_name::SAMPLE.iter().chain(&["default"]).flat_map(|word| {
        [
            format!("{name}.{word}"),
            format!("{word}.{}", name.trim_start_matches('.')),
            format!("{stem}.{word}.{end}"),
            format!("{name}-{word}"),
            format!("{stem}-{word}.{end}"),
        ]
    });
    names.into_iter().map(|name| path::join(folder, &name)).find(|name| files.kind(name) == Kind::File)
}
