//! Paths as kraftlint writes them: with `/`, without `.`, and without any `..` that can be resolved.
//!
//! On Windows, an absolute path starts with `C:/` or `//server/share`. This is purely lexical: [`super::DiskFiles`] handles links.

use std::cmp::Ordering;

#[cfg(test)]
thread_local! {
    pub(super) static IS_WINDOWS: std::cell::Cell<bool> = const { std::cell::Cell::new(cfg!(windows)) };
}

/// Returns `true` if paths follow the rules of Windows. A test can switch this through `IS_WINDOWS`.
pub(super) fn is_windows() -> bool {
    #[cfg(test)]
    return IS_WINDOWS.get();
    #[cfg(not(test))]
    cfg!(windows)
}

/// Returns the topmost folder of an absolute path: `/`, `C:/` or `//server/share`. The root of a relative path is empty.
pub(super) fn root(path: &str) -> &str {
    let length = match path.as_bytes() {
        [drive, b':', b'/' | b'\\', ..] if is_windows() && drive.is_ascii_alphabetic() => 3,
        [b'/', b'/', first, ..] if is_windows() && *first != b'/' => {
            // `//server/share` ends at the fourth slash.
            path.match_indices('/').nth(3).map_or(path.len(), |(end, _)| end)
        }
        [b'/', ..] => 1,
        _ => 0,
    };
    path.get(..length).unwrap_or_default()
}

fn below_root(path: &str) -> &str {
    path.get(root(path).len()..).unwrap_or_default()
}

/// Returns `true` if `path` starts at a root, and so does not depend on the working directory.
pub fn is_absolute(path: &str) -> bool {
    !root(path).is_empty()
}

/// Resolves `path` against the folder `base`, and normalises the result. If `path` is absolute, `base` is ignored.
pub fn join(base: &str, path: &str) -> String {
    if is_absolute(path) || base.is_empty() {
        return normalise(path);
    }
    let joined = child(base, path);
    if is_normal(&joined) { joined } else { normalise(&joined) }
}

/// Appends `name` to `folder`, without normalising either.
pub fn child(folder: &str, name: &str) -> String {
    let mut path = String::with_capacity(folder.len() + 1 + name.len());
    path.push_str(folder);
    if !folder.is_empty() && !folder.ends_with('/') {
        path.push('/');
    }
    path.push_str(name);
    path
}

/// Returns `target` relative to the folder `from`. Both must be absolute and normalised.
///
/// If they have at most the root in common, returns `target` unchanged, because that is clearer than a chain of `..`.
pub fn relative(target: &str, from: &str) -> String {
    let is_on_other_drive = is_absolute(from) && is_absolute(target) && root(target) != root(from);
    let (target_parts, from_parts) = (components(target), components(from));
    let shared_count = target_parts.iter().zip(&from_parts).take_while(|(a, b)| a == b).count();
    let shares_only_root = shared_count == 0 && !from_parts.is_empty();
    if is_on_other_drive || shares_only_root {
        return target.to_owned();
    }

    let way_up = from_parts.iter().skip(shared_count).map(|_| "..");
    let way_down = target_parts.into_iter().skip(shared_count);
    way_up.chain(way_down).collect::<Vec<_>>().join("/")
}

/// Returns the names in `path` that follow its root.
fn components(path: &str) -> Vec<&str> {
    below_root(path).split('/').filter(|part| !part.is_empty()).collect()
}

/// Returns `path` without `.`, empty parts and `x/..`.
pub fn normalise(path: &str) -> String {
    let root = root(path);
    let is_drive_or_share = root.len() > 1;
    if is_drive_or_share {
        // Windows ignores the letter case of drives, servers and shares.
        let root =
            if root.starts_with('/') { root.to_lowercase() } else { root.to_uppercase().replace('\\', "/") };
        return resolve_dots(&root, &below_root(path).replace('\\', "/"));
    }
    normalise_for_linux(path)
}

/// Like [`normalise`], but for a path in a container, which has no drives or shares even if the host is Windows.
pub(crate) fn normalise_for_linux(path: &str) -> String {
    let root = if path.starts_with('/') { "/" } else { "" };
    if is_normal(path) { path.to_owned() } else { resolve_dots(root, path) }
}

/// Appends `path` to `root`, dropping empty parts and `.`, and applying each `..`.
fn resolve_dots(root: &str, path: &str) -> String {
    let mut parts: Vec<&str> = Vec::new();
    for part in path.split('/') {
        match part {
            "" | "." => {}
            ".." => match parts.last() {
                Some(last) if *last != ".." => {
                    parts.pop();
                }
                // `/..` is `/`.
                _ if !root.is_empty() => {}
                _ => parts.push(".."),
            },
            part => parts.push(part),
        }
    }
    if parts.is_empty() { root.to_owned() } else { child(root, &parts.join("/")) }
}

/// Returns `true` if `path` has no empty part, `.` or `..`. This is the fast path for nearly every input.
fn is_normal(path: &str) -> bool {
    let mut parts = path.strip_prefix('/').unwrap_or(path).as_bytes().split(|b| *b == b'/');
    parts.all(|part| !matches!(part, b"" | b"." | b".."))
}

/// Returns the folder that contains `path`. The result is empty for the working directory.
pub fn parent(path: &str) -> &str {
    path.get(..last_slash(path).unwrap_or(0).max(root(path).len())).unwrap_or("")
}

/// Returns `folder` and each folder above it, up to the root or the working directory.
pub fn upwards(folder: &str) -> impl Iterator<Item = &str> {
    std::iter::successors(Some(folder), |current| (*current != root(current)).then(|| parent(current)))
}

/// Returns the folder that contains `file`, and each folder above that.
pub fn folders_above(file: &str) -> impl Iterator<Item = &str> {
    upwards(parent(file))
}

/// Splits `path` after each name. For `a/b`, the result is `("a", "b")` and `("a/b", "")`.
pub(super) fn prefixes(path: &str) -> impl Iterator<Item = (&str, &str)> {
    let ends = path.match_indices('/').map(|(slash, _)| slash).chain([path.len()]);
    ends.map(|end| (path.get(..end).unwrap_or(""), path.get(end..).unwrap_or("").trim_start_matches('/')))
}

/// Returns the deepest folder that contains both paths, or the empty path if there is none.
pub fn common_folder<'a>(a: &'a str, b: &str) -> &'a str {
    upwards(a).find(|above| is_below(b, above)).unwrap_or("")
}

/// Returns the last part of `path`.
pub fn file_name(path: &str) -> &str {
    last_slash(path).and_then(|slash| path.get(slash + 1..)).unwrap_or(path)
}

fn last_slash(path: &str) -> Option<usize> {
    path.as_bytes().iter().rposition(|b| *b == b'/')
}

/// Returns the paths in `sorted` that are `folder` or are below it.
pub fn all_below<'p>(sorted: &'p [String], folder: &str) -> impl Iterator<Item = &'p String> {
    let from = sorted.iter().skip(sorted.partition_point(|path| path.as_str() < folder));
    from.take_while(move |path| path.starts_with(folder)).filter(move |path| is_below(path, folder))
}

/// Returns `true` if `path` is `folder` or is below it. An empty `folder` is the working directory.
pub fn is_below(path: &str, folder: &str) -> bool {
    let is_in_working_directory = folder.is_empty() && !is_absolute(path) && !path.starts_with("..");
    if is_in_working_directory || path == folder {
        return true;
    }

    let Some(rest) = path.strip_prefix(folder) else { return false };
    // The roots `/` and `C:/` already end with the separator.
    rest.starts_with('/') || (folder.ends_with('/') && folder == root(folder))
}

/// Orders paths so that each folder is directly followed by the paths below it. Relative paths come first.
pub fn compare_by_folder(a: &str, b: &str) -> Ordering {
    let rank = |byte: u8| if byte == b'/' { 0 } else { byte };
    is_absolute(a).cmp(&is_absolute(b)).then_with(|| a.bytes().map(rank).cmp(b.bytes().map(rank)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_path_has_prefixes() {
        let all: Vec<_> = prefixes("a/b/c").collect();
        assert_eq!(all, [("a", "b/c"), ("a/b", "c"), ("a/b/c", "")]);
    }

    #[test]
    fn joins_and_cleans() {
        assert_eq!(join("a/b", "./c"), "a/b/c");
        assert_eq!(join("a/b", "../../../c"), "../c");
        assert_eq!(join("a", "/etc//x/."), "/etc/x");
        assert_eq!(join("", "x"), "x");
        assert_eq!(join("/", "x"), "/x");
        assert_eq!((normalise(""), normalise("/"), normalise("a/")), ("".into(), "/".into(), "a".into()));
        assert_eq!(relative("/w/a/k.toml", "/w"), "a/k.toml");
        assert_eq!(relative("/w/k.toml", "/w/a/b"), "../../k.toml");
        assert_eq!(relative("/x/k.toml", "/w"), "/x/k.toml");
        assert_eq!(relative("/x", "/"), "x");
        assert_eq!(parent("a/b"), "a");
        assert_eq!(parent("a"), "");
        assert_eq!(file_name("a/b"), "b");
        assert!(is_below("a/b", "a"));
        assert!(is_below("a/b", ""));
        assert!(!is_below("ab", "a"));
        assert_eq!(upwards("/a/b").collect::<Vec<_>>(), ["/a/b", "/a", "/"]);
        assert_eq!(
            [common_folder("a/b", "a/c"), common_folder("/a", "b"), common_folder("a", "../b")],
            ["a", "", ""]
        );
    }
}
