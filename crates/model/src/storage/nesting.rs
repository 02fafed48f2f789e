//! Mounts inside of each other.

use kraftlint_reading::text::Text;

/// Which of `mounts` provides `path`. Docker and Kubernetes mount outer folders first, whatever the order in
/// the files, so the deepest one hides the others. Of several with one target, the last counts.
pub fn provider<'m, T>(
    mounts: impl IntoIterator<Item = &'m T>,
    path: &str,
    target: impl Fn(&T) -> &Text,
) -> Option<&'m T> {
    let above = mounts.into_iter().filter(|mount| is_at_or_below(path, target(mount).as_str()));
    above.max_by_key(|mount| target(mount).as_str().trim_end_matches('/').len())
}

/// Is `path` this folder, or in it?
pub fn is_at_or_below(path: &str, folder: &str) -> bool {
    let folder = folder.trim_end_matches('/');
    path.strip_prefix(folder).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}
