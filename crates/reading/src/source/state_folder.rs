//! The folder that `--state` names. It is the same for both revisions of a change.

use std::fs;

use super::content::FileContent;
use super::names::local;
use super::path;
use super::roots::read_error;
use crate::sort::StableSort as _;

/// The most that its files may have together, in MiB. That is enough for a million partitions.
const LIMIT: u64 = 256;

/// The saved outputs of one cluster.
#[derive(Debug, Clone)]
pub struct StateFolder {
    /// Its path for display.
    pub path: String,
    /// The name of its cluster, if the user gives one.
    pub cluster: Option<String>,
    /// The path and the contents of each file.
    pub files: Vec<(String, FileContent)>,
}

impl StateFolder {
    /// Reads the files directly in the folder at `place`, or else that one file.
    ///
    /// # Errors
    /// With a sentence, if there is nothing to read, or too much.
    pub fn read(place: &str, cluster: Option<&str>) -> Result<StateFolder, String> {
        let mut names = if local(place).is_file() { vec![path::normalise(place)] } else { files_in(place)? };
        if names.is_empty() {
            return Err(format!(
                "{place} has no files; `kraftlint state` prints the commands that save them"
            ));
        }
        names.order();

        let size: u64 = names.iter().filter_map(|name| Some(local(name).metadata().ok()?.len())).sum();
        if size > LIMIT << 20 {
            return Err(format!(
                "{place} has {} MiB; kraftlint reads at most {LIMIT}",
                size.div_ceil(1 << 20)
            ));
        }

        let mut files = Vec::new();
        for name in names {
            let bytes = fs::read(local(&name)).map_err(|error| format!("{name}: {}", read_error(&error)))?;
            files.push((name, FileContent::decode(&bytes)));
        }
        Ok(StateFolder { path: place.to_owned(), cluster: cluster.map(str::to_owned), files })
    }
}

fn files_in(folder: &str) -> Result<Vec<String>, String> {
    let failed = |error| format!("{folder}: {}", read_error(&error));
    let real = local(folder).canonicalize().map_err(failed)?;

    let mut names = Vec::new();
    for entry in fs::read_dir(&real).map_err(failed)? {
        let entry = entry.map_err(failed)?;
        let name = entry.file_name().to_string_lossy().into_owned();
        if name.starts_with('.') || entry.path().is_dir() {
            continue;
        }

        let name = path::join(folder, &name);
        if !entry.path().canonicalize().is_ok_and(|target| target.is_file() && target.starts_with(&real)) {
            return Err(format!("{name} is not a regular file inside {folder}"));
        }
        names.push(name);
    }
    Ok(names)
}
