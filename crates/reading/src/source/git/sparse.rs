//! The files that a sparse checkout leaves out. They are not deleted: the next commit has them as they are in the index.
//!
//! Discovery skips these files in both revisions, but a file that another file refers to is read from git.
//! Any other left-out file makes the plan uncertain if it has changed and may configure Kafka.

use super::files::GitFiles;
use super::tree::{GitPathTarget, MissingGitObject};
use crate::source::{Files as _, Kind, ReadError, role_of};

/// Returns the kind of `name` in the index, or `None` unless the checkout leaves it out.
pub fn kind(git: &GitFiles, name: &str) -> Option<Kind> {
    match find_left_out(git, name)? {
        GitPathTarget::File(_) => Some(Kind::File),
        _ => Some(Kind::Directory),
    }
}

/// Reads `name` from the index. Returns `None` unless the checkout leaves it out.
pub fn read(git: &GitFiles, name: &str) -> Option<Result<Vec<u8>, ReadError>> {
    match find_left_out(git, name)? {
        GitPathTarget::File(file) => Some(file.content()),
        _ => Some(Err(ReadError::Directory)),
    }
}

/// Returns whether the file `name` is executable in the index, or `None` unless it is a file that the checkout leaves out.
pub fn is_executable(git: &GitFiles, name: &str) -> Option<bool> {
    let GitPathTarget::File(file) = find_left_out(git, name)? else { return None };
    Some(file.object.is_executable)
}

/// Returns `true` if the checkout leaves out the file `name`, and the index has the same content as the commit.
pub fn is_unchanged(git: &GitFiles, name: &str) -> bool {
    let (Some(GitPathTarget::File(indexed)), Some(path)) = (find_left_out(git, name), git.path_of(name))
    else {
        return false;
    };
    matches!(git.commit_tree.find(&path), GitPathTarget::File(committed) if committed.object.id == indexed.object.id)
}

/// Returns the files below `root` that the checkout leaves out, that differ from the commit, and that may configure Kafka.
pub fn changed_kafka_files(git: &GitFiles, root: &str) -> Vec<String> {
    let (Some(left_out), Some(folder)) = (&git.work_tree.skip_worktree_files, git.path_of(root)) else {
        return Vec::new();
    };

    let mut names = Vec::new();
    for path in left_out.paths_below(&folder).iter().filter(|path| role_of(path).is_some()) {
        let Some(indexed) = left_out.entry(path) else { continue };
        if git.commit_tree.entry(path).is_some_and(|committed| committed.object.id == indexed.object.id) {
            continue;
        }

        let name = git.name_of(path);
        if find_left_out(git, &name).is_none() || git.disk.excluded.covers(root, &name) {
            continue;
        }
        // A file that cannot be read, as in a partial clone, may configure anything.
        if indexed.content_if_available().is_none_or(|text| may_configure_kafka(path, &text)) {
            names.push(name);
        }
    }
    names
}

/// Returns the left-out files that were needed so far, but could not be read, usually because this clone has not fetched them.
pub fn missing_objects(git: &GitFiles) -> Vec<MissingGitObject> {
    git.work_tree.skip_worktree_files.iter().flat_map(|tree| git.missing_objects_of(tree)).collect()
}

/// Makes discovery in `git` also list the files that the checkout leaves out. Returns `None` in a partial clone, which lacks them.
pub fn as_full_checkout(mut git: GitFiles) -> Option<GitFiles> {
    if git.work_tree.is_partial_clone() {
        return None;
    }
    git.lists_full_checkout = true;
    Some(git)
}

/// Returns the file or folder that the index has at `name`, or `None` unless the checkout leaves it out.
fn find_left_out<'g>(git: &'g GitFiles, name: &str) -> Option<GitPathTarget<'g>> {
    let target = git.work_tree.skip_worktree_files.as_ref()?.find(&git.path_of(name)?);
    let is_in_index = matches!(target, GitPathTarget::File(_) | GitPathTarget::Directory);
    (is_in_index && git.disk.kind(name) == Kind::Missing).then_some(target)
}

fn may_configure_kafka(path: &str, text: &[u8]) -> bool {
    let path_and_text = format!("{path} {}", String::from_utf8_lossy(text)).to_lowercase();
    path_and_text.contains("kafka") || path_and_text.contains("process.roles")
}
