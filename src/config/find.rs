//! Which settings files are above a PATH.

use std::path::Path;

use super::NAMES;
use crate::paths::{folder_of, work_tree, working_directory};
use kraftlint_reading::source::{UntrackedFiles, fs, native, path};

/// The settings file for the top of a run: that of all `roots` or, if they have different ones, the nearest one above them all.
pub(crate) fn for_top(roots: &[String], untracked: Option<&UntrackedFiles>) -> Option<String> {
    let mut found: Vec<String> =
        roots.iter().map(|root| nearest_to(root, untracked)).collect::<Option<_>>()?;
    found.dedup();
    if found.len() <= 1 {
        return found.pop();
    }

    let folders = Vec::from_iter(roots.iter().filter_map(|root| folder_of(root)));
    let has_all = |above: &&Path| folders.iter().all(|folder| folder.starts_with(above));
    nearest_to(&folders.first()?.ancestors().find(has_all)?.to_string_lossy(), untracked)
}

pub(crate) fn nearest_to(root: &str, untracked: Option<&UntrackedFiles>) -> Option<String> {
    all_above(root, untracked).into_iter().next()
}

/// Those in the folder of `root` and above it, the nearest first: up to the top of its git work tree, or else up to the working
/// directory.
pub(crate) fn all_above(root: &str, untracked: Option<&UntrackedFiles>) -> Vec<String> {
    let Some(folder) = folder_of(root) else { return Vec::new() };
    let (here, top) = (working_directory(), work_tree(root));
    let top = top.as_ref().or(here.as_ref().filter(|here| folder.starts_with(here))).unwrap_or(&folder);

    let mut names = Vec::new();
    for above in folder.ancestors().take_while(|above| above.starts_with(top)) {
        let files = NAMES.iter().map(|name| above.join(name)).filter(|file| fs::is_file(file));
        let mut own = files.map(|file| native::from_system(&file));
        let Some(name) =
            own.find(|name| !untracked.is_some_and(|untracked| untracked.is_treated_as_missing(name)))
        else {
            continue;
        };
        names.push(match &here {
            Some(here) => path::relative(&name, &native::from_system(here)),
            None => name,
        });
    }
    names
}
