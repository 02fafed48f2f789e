//! Guesses which files the words of a command refer to, when its working directory is not known for certain.

use crate::shared::prelude::*;
use crate::shared::shell::resolved;
use crate::shared::shell::routines::Routine;
use kraftlint_reading::text::HOLE;

/// Returns the folders in which the commands of `routine` may run, most likely first.
///
/// These are the folders that it enters with `cd` or `make -C`, and then all folders above its file.
pub(super) fn working_folders(reader: &Reader<'_>, routine: &Routine) -> Vec<String> {
    let mut entered_paths = Vec::new();
    for resolved in routine.shells.iter().flat_map(resolved::resolve_commands) {
        entered_paths.push(resolved.folder.path_from_base.clone());
        if resolved.command.program() == "make" {
            let directory = resolved.command.texts().skip_while(|word| *word != "-C").nth(1);
            entered_paths.extend(directory.map(str::to_owned));
        }
    }

    let ancestors = ancestor_folders(reader, routine.file);
    let mut folders =
        Vec::from_iter(distinct(entered_paths).iter().flat_map(|path| candidate_paths(&ancestors, path)));
    folders.retain(|folder| reader.files.kind(folder) == Kind::Directory);
    folders.extend(ancestors);
    folders
}

/// Returns the folders above `file`, nearest first.
pub(super) fn ancestor_folders(reader: &Reader<'_>, file: FileId) -> Vec<String> {
    path::folders_above(reader.sources.name(file)).map(str::to_owned).collect()
}

/// Returns the path that `word` refers to from each of the `folders`, or nothing if the word is an option.
///
/// An unknown prefix, as in `$ROOT/k8s`, stands for the folder. A word with a later wildcard or unknown part, such as `k8s/*.yaml`,
/// stands for the folder before that part.
pub(super) fn candidate_paths<'p>(folders: &'p [String], word: &'p str) -> impl Iterator<Item = String> {
    let word = word.trim_start_matches(HOLE).trim_start_matches('/');
    let literal_path = word.split_once([HOLE, '*']).map_or(word, |(prefix, _)| path::parent(prefix));
    let folders = if literal_path.is_empty() || literal_path.starts_with('-') { &[] } else { folders };
    folders.iter().map(move |folder| path::join(folder, literal_path))
}

/// Returns the path in an unexpanded `word`, without quotes. If the word contains a variable, its first component is dropped.
pub(super) fn path_in_word(word: &str) -> &str {
    let unquoted = word.trim_matches(['"', '\'', ')', ';']);
    if !unquoted.contains('$') {
        return unquoted;
    }
    let (_, after_first_slash) = unquoted.split_once('/').unwrap_or_default();
    after_first_slash
}

#[cfg(test)]
mod tests {
    use super::path_in_word;

    #[test]
    fn drops_a_folder_in_a_variable() {
        assert_eq!(path_in_word("\"$DIR/env/prod\""), "env/prod");
        assert_eq!(path_in_word("env/prod;"), "env/prod");
    }
}
