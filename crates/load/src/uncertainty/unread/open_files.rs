//! Opens files in formats that discovery does not search, selected by their path and content.

use crate::shared::prelude::*;

/// Opens and returns the files whose path passes `path_matches`, and whose path and text pass `content_matches`.
///
/// Skips source code, shell scripts, the formats that have a reader, and files that git ignores.
pub(crate) fn open_matching_files(
    reader: &mut Reader<'_>,
    path_matches: impl Fn(&str) -> bool,
    mut content_matches: impl FnMut(&str, &[u8]) -> bool,
) -> Vec<FileId> {
    let files = reader.files;
    let has_reader = |name: &str| by_name::FORMATS_WITH_READER.contains(&by_name::extension(name));

    let mut names = files.listed(&|name| !has_reader(name) && !by_name::is_supported_source_code(name));
    names.retain(|name| {
        path_matches(name)
            && !(by_name::may_be_shell_script(name) && reader.is_script(name))
            && reader.content(name).is_ok_and(|content| content_matches(name, content.bytes()))
            && !files.is_ignored(name)
    });
    names.iter().filter_map(|name| reader.open(name).ok()).collect()
}
