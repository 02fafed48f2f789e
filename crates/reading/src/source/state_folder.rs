//! Reads the folder that `--state` names, which holds the saved output of Kafka's tools. Both revisions of a change use the same folder.

use std::fs;

use super::content::FileContent;
use super::names::system_path;
use super::{ReadError, path};
use crate::sort::StableSort as _;

const MIB: u64 = 1 << 20;

/// The maximum total size of the files, which is enough for a million partitions.
const MAX_TOTAL_MIB: u64 = 256;

/// The saved output of Kafka's tools for one cluster.
#[derive(Debug, Clone)]
pub struct StateFolder {
    /// The path of the folder, for display.
    pub path: String,
    /// The name of the cluster, if the user has given one.
    pub cluster: Option<String>,
    /// The path and the contents of each file.
    pub files: Vec<(String, FileContent)>,
}

impl StateFolder {
    /// Reads the files directly in the folder `location`. If `location` is a file, reads only that file.
    ///
    /// # Errors
    /// A message for the user, if there are no files, if they are too large, or if one cannot be read.
    pub fn read(location: &str, cluster: Option<&str>) -> Result<StateFolder, String> {
        let is_single_file = system_path(location).is_file();
        let mut names = if is_single_file { vec![path::normalise(location)] } else { list_files(location)? };
        if names.is_empty() {
            return Err(format!(
                "{location} has no files; `kraftlint state` prints the commands that save them"
            ));
        }
        names.order();

        let total_size: u64 =
            names.iter().filter_map(|name| Some(system_path(name).metadata().ok()?.len())).sum();
        if total_size > MAX_TOTAL_MIB * MIB {
            let total_mib = total_size.div_ceil(MIB);
            return Err(format!("{location} has {total_mib} MiB; kraftlint reads at most {MAX_TOTAL_MIB}"));
        }

        let mut files = Vec::new();
        for name in names {
            let bytes = fs::read(system_path(&name))
                .map_err(|error| format!("{name}: {}", ReadError::from_io(error)))?;
            files.push((name, FileContent::decode(&bytes)));
        }
        Ok(StateFolder { path: location.to_owned(), cluster: cluster.map(str::to_owned), files })
    }
}

/// Returns the paths of the files in `folder`, without hidden files and subfolders. Fails on a pipe, or on a link that leads outside.
fn list_files(folder: &str) -> Result<Vec<String>, String> {
    let describe_error = |error| format!("{folder}: {}", ReadError::from_io(error));
    let real_folder = system_path(folder).canonicalize().map_err(describe_error)?;

    let mut names = Vec::new();
    for entry in fs::read_dir(&real_folder).map_err(describe_error)? {
        let entry = entry.map_err(describe_error)?;
        let name = entry.file_name().to_string_lossy().into_owned();
        if name.starts_with('.') || entry.path().is_dir() {
            continue;
        }

        let name = path::join(folder, &name);
        let is_file_inside_folder = entry
            .path()
            .canonicalize()
            .is_ok_and(|target| target.is_file() && target.starts_with(&real_folder));
        if !is_file_inside_folder {
            return Err(format!("{name} is not a regular file inside {folder}"));
        }
        names.push(name);
    }
    Ok(names)
}
