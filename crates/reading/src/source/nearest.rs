//! Values that count for a folder and all below it, unless a folder further down has its own.

use super::path;
use crate::hash::HashMap;

/// See the module's documentation. Without any value, a lookup costs nothing.
#[derive(Debug, Clone)]
pub struct NearestByFolder<T> {
    /// Absolute.
    working_directory: String,
    values: Vec<T>,
    /// The number of its value for each folder, which is absolute.
    folders: HashMap<String, usize>,
}

impl<T> Default for NearestByFolder<T> {
    fn default() -> NearestByFolder<T> {
        NearestByFolder::new("")
    }
}

impl<T> NearestByFolder<T> {
    /// No values yet. `working_directory` is absolute.
    pub fn new(working_directory: &str) -> NearestByFolder<T> {
        let working_directory = working_directory.to_owned();
        NearestByFolder { working_directory, values: Vec::new(), folders: HashMap::default() }
    }

    /// Lets `value` count for these folders or files.
    pub fn add(&mut self, folders: &[String], value: T) {
        for folder in folders {
            self.folders.insert(path::join(&self.working_directory, folder), self.values.len());
        }
        self.values.push(value);
    }

    /// All values, in the order in which they were added.
    pub fn values(&self) -> &[T] {
        &self.values
    }

    /// The same, to change them.
    pub fn values_mut(&mut self) -> &mut [T] {
        &mut self.values
    }

    /// Other values for the same folders.
    pub fn map<'n, U>(&'n self, convert: impl Fn(&'n T) -> U) -> NearestByFolder<U> {
        NearestByFolder {
            working_directory: self.working_directory.clone(),
            values: self.values.iter().map(convert).collect(),
            folders: self.folders.clone(),
        }
    }

    /// The value for a file or folder.
    pub fn at(&self, name: &str) -> Option<&T> {
        self.among([name])
    }

    /// The value for something with several places: that of the first, unless a later one has a value from further down.
    pub fn among<'p>(&self, places: impl IntoIterator<Item = &'p str>) -> Option<&T> {
        if self.values.is_empty() {
            return None;
        }

        let mut best: Option<(&String, &usize)> = None;
        for place in places {
            let whole = path::join(&self.working_directory, place);
            let found = path::upwards(&whole).find_map(|folder| self.folders.get_key_value(folder));
            let Some((folder, _)) = found else { continue };
            if best.is_none_or(|(known, _)| path::is_below(folder, known)) {
                best = found;
            }
        }
        self.values.get(*best?.1)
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
        let found = ["f", "x/f", "xy/f", "/w/b/f", "../c/f"].map(|name| nearest.at(name).copied());
        assert_eq!(found, [Some(1), Some(2), Some(1), Some(3), None]);
        assert_eq!(nearest.among(["../c/f", "f", "../b/f", "x/f", "g"]), Some(&2));
    }
}
