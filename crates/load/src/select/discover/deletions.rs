//! Reads the files in which users list the deletions that they have accepted.

use std::collections::BTreeSet;

use kraftlint_model::diff::accepted_deletions::{AcceptedDeletion, AcceptedDeletions, DELETIONS_FILE_NAME};
use kraftlint_reading::sort::distinct;
use kraftlint_reading::source::{Files, Kind, path};

/// Returns the accepted deletions from the lists in, above and below the normalised `roots`. Unreadable lists are skipped.
pub(crate) fn read(files: &dyn Files, roots: &[String]) -> AcceptedDeletions {
    // A root may be a file or may have been deleted, in which case the nearest folder above it applies.
    let is_folder = |name: &&str| !matches!(files.kind(name), Kind::File | Kind::Missing);
    let folders = roots.iter().map(|root| path::upwards(root).find(is_folder).unwrap_or(""));
    let folders = distinct(folders);

    let mut lists = BTreeSet::from_iter(files.listed(&|name| name == DELETIONS_FILE_NAME));
    for folder in &folders {
        lists.extend(path::upwards(folder).map(|above| path::child(above, DELETIONS_FILE_NAME)));
    }

    let mut accepted = Vec::new();
    for list in lists {
        let Ok(content) = files.content(&list) else { continue };
        accepted.extend(
            content.body().lines().filter_map(|line| AcceptedDeletion::parse(line, path::parent(&list))),
        );
    }
    AcceptedDeletions { accepted, folders: folders.into_iter().map(str::to_owned).collect() }
}
