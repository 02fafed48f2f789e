//! The folders in which tests keep their data.

use crate::shared::prelude::*;

/// A file in such a folder.
pub(super) struct DataFile<'a> {
    pub(super) path: &'a str,
    /// The outermost such folder: `shop/src/test/resources`.
    folder: &'a str,
}

impl<'a> DataFile<'a> {
    /// Only the folders below the nearest root count, so whoever names the folder gets it checked.
    pub(super) fn new(file: &'a str, roots: &HashSet<&str>) -> Option<DataFile<'a>> {
        let mut outermost = None;
        for folder in path::upwards(file) {
            if roots.contains(folder) {
                return Some(DataFile { path: file, folder: outermost? });
            }
            if folder != file && is_for_data(folder, roots) {
                outermost = Some(folder);
            }
        }
        None
    }

    /// The file, and the folders above it up to the one for data.
    pub(super) fn places(&self) -> impl Iterator<Item = &'a str> {
        path::upwards(self.path).take_while(|place| place.len() >= self.folder.len())
    }
}

fn is_for_data(folder: &str, roots: &HashSet<&str>) -> bool {
    let (name, above) = (path::file_name(folder), path::parent(folder));
    by_name::is_for_test_data(name, if roots.contains(above) { "" } else { path::file_name(above) })
}

/// Is a folder for data a part of this path?
pub(super) fn leads_through_data(path: &str) -> bool {
    path::upwards(path).any(|folder| is_for_data(folder, &HashSet::default()))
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
            assert_eq!(found.map(|file| file.folder), folder, "{file} below {root}");
        }
    }
}
