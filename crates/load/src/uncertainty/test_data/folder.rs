//! Recognises the folders in which tests keep their data, such as `testdata` and `src/test/resources`.

use crate::shared::prelude::*;

/// A file in a folder for test data.
pub(super) struct DataFile<'a> {
    pub(super) path: &'a str,
    /// The outermost folder for test data that contains the file, such as `shop/src/test/resources`.
    data_folder: &'a str,
}

impl<'a> DataFile<'a> {
    /// Returns `None` unless there is a folder for test data between `file` and the nearest of the `roots`.
    ///
    /// A root itself is never test data, so a user who runs kraftlint on `testdata/` gets that folder checked.
    pub(super) fn new(file: &'a str, roots: &HashSet<&str>) -> Option<DataFile<'a>> {
        let mut outermost = None;
        for folder in path::upwards(file) {
            if roots.contains(folder) {
                return Some(DataFile { path: file, data_folder: outermost? });
            }
            if folder != file && is_data_folder(folder, roots) {
                outermost = Some(folder);
            }
        }
        None
    }

    /// Returns the path of the file, followed by its ancestors up to and including the data folder.
    pub(super) fn paths_up_to_data_folder(&self) -> impl Iterator<Item = &'a str> {
        path::upwards(self.path).take_while(|ancestor| ancestor.len() >= self.data_folder.len())
    }
}

fn is_data_folder(folder: &str, roots: &HashSet<&str>) -> bool {
    // The name of a root is ignored, so that `data/` in a checkout at `/home/test` is not mistaken for `test/data`.
    let parent = path::parent(folder);
    let parent_name = if roots.contains(parent) { "" } else { path::file_name(parent) };
    by_name::is_test_data_folder(path::file_name(folder), parent_name)
}

/// Returns `true` if `path` or one of its ancestors is a folder for test data.
pub(super) fn contains_data_folder(path: &str) -> bool {
    path::upwards(path).any(|folder| is_data_folder(folder, &HashSet::default()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_folders_below_the_root_count() {
        for (root, file, folder) in [
            ("", "api/src/test/resources/io/kafka.yaml", Some("api/src/test/resources")),
            ("", "tests/data/fixtures/kafka.yaml", Some("tests/data")),
            (
                "/home/fixtures/shop",
                "/home/fixtures/shop/testdata/a.yml",
                Some("/home/fixtures/shop/testdata"),
            ),
            ("/home/fixtures/shop", "/home/fixtures/shop/compose.yml", None),
            ("/home/test", "/home/test/data/compose.yml", None),
            ("testdata", "testdata/compose.yml", None),
            ("testdata/compose.yml", "testdata/compose.yml", None),
            ("shop", "testdata/compose.yml", None),
            ("", "tests/compose.yml", None),
            ("", "src/main/resources/kafka.yaml", None),
        ] {
            let found = DataFile::new(file, &HashSet::from_iter([root]));
            assert_eq!(found.map(|file| file.data_folder), folder, "{file} below {root}");
        }
    }
}
