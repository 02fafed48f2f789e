//! Finds the mount that provides a path when mounts are nested.

use kraftlint_reading::text::Text;

/// The mount that provides `path`. Docker and Kubernetes mount outer folders first, whatever the order in the files, so the deepest mount
/// hides the others. Of several mounts with the same target, the last one applies.
pub fn providing_mount<'m, T>(
    mounts: impl IntoIterator<Item = &'m T>,
    path: &str,
    target: impl Fn(&T) -> &Text,
) -> Option<&'m T> {
    let above = mounts.into_iter().filter(|mount| is_at_or_below(path, target(mount).as_str()));
    above.max_by_key(|mount| target(mount).as_str().trim_end_matches('/').len())
}

/// Whether `path` is `folder` or is inside it.
pub fn is_at_or_below(path: &str, folder: &str) -> bool {
    let folder = folder.trim_end_matches('/');
    path.strip_prefix(folder).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}
