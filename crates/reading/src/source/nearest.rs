//! Looks up the value of the nearest folder above a path.

use super::path;
use crate::hash::HashMap;

/// Values that each apply to a folder and everything below it, unless a deeper folder has a value of its own.
#[derive(Debug, Clone)]
pub struct NearestByFolder<T> {
    /// The working directory, as an absolute path.
    working_directory: String,
    values: Vec<T>,
    /// The index into `values` for each folder, by its absolute path.
    index_by_folder: HashMap<String, usize>,
}

impl<T> Default for NearestByFolder<T> {
    fn default() -> NearestByFolder<T> {
        NearestByFolder::new("")
    }
}

impl<T> NearestByFolder<T> {
    /// Creates an empty table. `working_directory` must be absolute.
    pub fn new(working_directory: &str) -> NearestByFolder<T> {
        let working_directory = working_directory.to_owned();
        NearestByFolder { working_directory, values: Vec::new(), index_by_folder: HashMap::default() }
    }

    /// Makes `value` apply to each of `folders`, which may also be files.
    pub fn add(&mut self, folders: &[String], value: T) {
        for folder in folders {
            self.index_by_folder.insert(path::join(&self.working_directory, folder), self.values.len());
        }
        self.values.push(value);
    }

    /// Returns all values, in the order in which they were added.
    pub fn values(&self) -> &[T] {
        &self.values
    }

    /// Returns all values for modification.
    pub fn values_mut(&mut self) -> &mut [T] {
        &mut self.values
    }

    /// Returns a table for the same folders, with `convert` applied to each value.
    pub fn map<'n, U>(&'n self, convert: impl Fn(&'n T) -> U) -> NearestByFolder<U> {
        NearestByFolder {
            working_directory: self.working_directory.clone(),
            values: self.values.iter().map(convert).collect(),
            index_by_folder: self.index_by_folder.clone(),
        }
    }

    /// Returns the value that applies to a file or folder.
    pub fn for_path(&self, name: &str) -> Option<&T> {
        self.for_paths([name])
    }

    /// Returns the value that applies to something with several `paths`, such as a cluster.
    ///
    /// The first path that has a value decides, unless a later path gets its value from a folder inside that of the first.
    pub fn for_paths<'p>(&self, paths: impl IntoIterator<Item = &'p str>) -> Option<&T> {
        if self.values.is_empty() {
            return None;
        }

        let mut deepest: Option<(&String, &usize)> = None;
        for name in paths {
            let absolute = path::join(&self.working_directory, name);
            let nearest =
                path::upwards(&absolute).find_map(|folder| self.index_by_folder.get_key_value(folder));
            let Some((folder, _)) = nearest else { continue };
            if deepest.is_none_or(|(deepest_folder, _)| path::is_below(folder, deepest_folder)) {
                deepest = nearest;
            }
        }

        let (_, index) = deepest?;
        self.values.get(*index)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_deepest_folder_counts() {
        let mut nearest = NearestByFolder::new("/w/a");
        for (folder, value) in [("", 1), ("x", 2), ("../b", 3)] {
            nearest.add(&[folder.to_owned()], value);
        }
        let found = ["f", "x/f", "xy/f", "/w/b/f", "../c/f"].map(|name| nearest.for_path(name).copied());
        assert_eq!(found, [Some(1), Some(2), Some(1), Some(3), None]);
        assert_eq!(nearest.for_paths(["../c/f", "f", "../b/f", "x/f", "g"]), Some(&2));
    }
}
