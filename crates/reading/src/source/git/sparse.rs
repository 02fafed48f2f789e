//! The files that a sparse checkout leaves out. They are not deleted: the next commit has them as the index does.
//!
//! Discovery passes over them in both revisions. One that another file names is read from git.
//!
//! Any other makes the plan uncertain if it has changed and may configure Kafka.

use super::files::GitFiles;
use super::tree::{GitPathTarget, MissingGitObject};
use crate::source::{Files as _, Kind, ReadError, role_of};

/// `None` unless the checkout leaves out what is at `name`.
fn find<'g>(git: &'g GitFiles, name: &str) -> Option<GitPathTarget<'g>> {
    let found = git.now.skipped.as_ref()?.find(&git.path_of(name)?);
    let is_in_index = matches!(found, GitPathTarget::File(_) | GitPathTarget::Directory);
    (is_in_index && git.disk.kind(name) == Kind::Missing).then_some(found)
}

/// What is at `name`, if it is left out.
pub fn kind(git: &GitFiles, name: &str) -> Option<Kind> {
    Some(if matches!(find(git, name)?, GitPathTarget::File(_)) { Kind::File } else { Kind::Directory })
}

/// Its content, if it is left out.
pub fn read(git: &GitFiles, name: &str) -> Option<Result<Vec<u8>, ReadError>> {
    let GitPathTarget::File(file) = find(git, name)? else { return Some(Err(ReadError::Directory)) };
    Some(file.content())
}

/// Whether anybody may execute it, if it is left out.
pub fn is_executable(git: &GitFiles, name: &str) -> Option<bool> {
    let GitPathTarget::File(file) = find(git, name)? else { return None };
    Some(file.object.is_executable)
}

/// Is this file left out, and as it is in the commit?
pub fn is_unchanged(git: &GitFiles, name: &str) -> bool {
    let (Some(GitPathTarget::File(now)), Some(path)) = (find(git, name), git.path_of(name)) else {
        return false;
    };
    matches!(git.then.find(&path), GitPathTarget::File(then) if then.object.id == now.object.id)
}

/// The files below `root` that are left out, differ from the commit, and may configure Kafka.
pub fn changed(git: &GitFiles, root: &str) -> Vec<String> {
    let (Some(skipped), Some(folder)) = (&git.now.skipped, git.path_of(root)) else { return Vec::new() };
    let mut names = Vec::new();
    for path in skipped.below(&folder).iter().filter(|path| role_of(path).is_some()) {
        let Some(now) = skipped.entry(path) else { continue };
        if git.then.entry(path).is_some_and(|then| then.object.id == now.object.id) {
            continue;
        }

        let name = git.name_of(path);
        let is_wanted = find(git, &name).is_some() && !git.disk.excluded().covers(root, &name);
        if is_wanted && now.peek().is_none_or(|text| may_be_for_kafka(path, &text)) {
            names.push(name);
        }
    }
    names
}

fn may_be_for_kafka(path: &str, text: &[u8]) -> bool {
    let words = format!("{path} {}", String::from_utf8_lossy(text)).to_lowercase();
    words.contains("kafka") || words.contains("process.roles")
}

/// Those that were needed so far, but that this clone has not fetched.
pub fn lacking(git: &GitFiles) -> Vec<MissingGitObject> {
    git.now.skipped.iter().flat_map(|tree| git.lacking_of(tree)).collect()
}

/// The commit as a full checkout has it. `None` in a partial clone, which lacks the other files.
pub fn whole(mut git: GitFiles) -> Option<GitFiles> {
    git.is_whole = true;
    (!git.now.is_partial()).then_some(git)
}
