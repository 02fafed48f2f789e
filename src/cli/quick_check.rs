//! The check behind `explain`, which must answer at once. Without a PATH, it leaves out the largest folders of a large tree.

use super::note;
use crate::input::RunInput;
use crate::output::plain;
use kraftlint_checks::report::Report;
use kraftlint_model::Model;
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::sort::StableSort as _;
use kraftlint_reading::source::{Candidate, Files as _, FilteredFiles};

/// How many files that may configure Kafka are read without a PATH.
const MOST_FILES: usize = 1_000;

/// How many folders the note names.
const MOST_NAMED: usize = 3;

/// Checks all of the `paths` that the user has named, or else as much of the working directory as is quick.
pub(super) fn run(input: &RunInput, paths: &[String]) -> (Report, Model) {
    // In a comparison, what is left out would look deleted.
    if !paths.is_empty() || input.known.before.is_some() {
        return input.lint();
    }

    let disk = input.disk();
    let (files, _) = disk.discover("");
    let left_out = largest_folders(&files);
    if left_out.is_empty() {
        return input.lint_files(&disk);
    }

    note(&plain(&not_checked(&left_out)));
    let left_out: HashSet<&str> = left_out.into_iter().collect();
    input.lint_files(&FilteredFiles::new(&disk, |file| !left_out.contains(top_folder(file))))
}

/// Those without which the rest is small enough, the largest first. A whole folder goes, because a cluster is usually in one.
fn largest_folders(files: &[Candidate]) -> Vec<&str> {
    let mut sizes: HashMap<&str, usize> = HashMap::default();
    for file in files {
        *sizes.entry(top_folder(&file.path)).or_default() += 1;
    }
    let mut sizes = Vec::from_iter(sizes);
    sizes.order_by_key(|(folder, size)| (std::cmp::Reverse(*size), *folder));

    let (mut left_out, mut rest) = (Vec::new(), files.len());
    for (folder, size) in sizes {
        if rest <= MOST_FILES {
            break;
        }
        left_out.push(folder);
        rest -= size;
    }
    left_out
}

/// `.` for a file in the working directory itself.
fn top_folder(file: &str) -> &str {
    file.split_once('/').map_or(".", |(folder, _)| folder)
}

fn not_checked(folders: &[&str]) -> String {
    let mut names = Vec::from_iter(folders.iter().take(MOST_NAMED).copied()).join(", ");
    if folders.len() > MOST_NAMED {
        names += &format!(" and {} more", folders.len() - MOST_NAMED);
    }
    format!(
        "kraftlint: this folder has more than {MOST_FILES} files to check, so these were skipped: {names}. Pass \
         a PATH to check all of it."
    )
}
