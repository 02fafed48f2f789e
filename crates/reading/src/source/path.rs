//! Paths as kraftlint writes them: with `/`, without `.`, and without any `..` that can be resolved.
//!
//! On Windows, an absolute path starts with `C:/` or `//server/share`. This is purely lexical: [`super::DiskFiles`] handles links.

use std::cmp::Ordering;

#[cfg(test)]
thread_local! {
    pub(super) static IS_WINDOWS: std::cell::Cell<bool> = const { std::cell::Cell::new(cfg!(windows)) };
}

/// A test can choose.
pub(super) fn is_windows() -> bool {
    #[cfg(test)]
    return IS_WINDOWS.get();
    #[cfg(not(test))]
    cfg!(windows)
}

/// The topmost folder of an absolute path; empty for a relative one.
pub(super) fn root(path: &str) -> &str {
    let length = match path.as_bytes() {
        [drive, b':', b'/' | b'\\', ..] if is_windows() && drive.is_ascii_alphabetic() => 3,
        [b'/', b'/', first, ..] if is_windows() && *first != b'/' => {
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

/// Does it mean the same in each working directory?
pub fn is_absolute(path: &str) -> bool {
    !root(path).is_empty()
}

/// `path` relative to the folder `base`, normalised. An absolute `path` remains unchanged.
pub fn join(base: &str, path: &str) -> String {
    if is_absolute(path) || base.is_empty() {
        return normalise(path);
    }
    let joined = child(base, path);
    if is_normal(&joined) { joined } else { normalise(&joined) }
}

/// The entry `name` of `folder`; both are already normalised.
pub fn child(folder: &str, name: &str) -> String {
    let mut path = String::with_capacity(folder.len() + 1 + name.len());
    path.push_str(folder);
    if !folder.is_empty() && !folder.ends_with('/') {
        path.push('/');
    }
    path.push_str(name);
    path
}

/// `target` relative to the folder `from`; both are absolute and normalised. If they only have the root in
/// common, the absolute path is clearer.
pub fn relative(target: &str, from: &str) -> String {
    let parts = |path: &str| -> Vec<String> {
        below_root(path).split('/').filter(|p| !p.is_empty()).map(str::to_owned).collect()
    };
    let is_on_other_drive = is_absolute(from) && is_absolute(target) && root(target) != root(from);
    let (to, from) = (parts(target), parts(from));
    let common = to.iter().zip(&from).take_while(|(a, b)| a == b).count();
    if is_on_other_drive || common == 0 && !from.is_empty() {
        return target.to_owned();
    }
    let up = from.iter().skip(common).map(|_| "..".to_owned());
    up.chain(to.into_iter().skip(common)).collect::<Vec<_>>().join("/")
}

/// `path` without `.`, empty parts and `x/..`.
pub fn normalise(path: &str) -> String {
    let root = root(path);
    if root.len() > 1 {
        // The case of a drive, a server and a share means nothing.
        let root =
            if root.starts_with('/') { root.to_lowercase() } else { root.to_uppercase().replace('\\', "/") };
        return resolve(&root, &below_root(path).replace('\\', "/"));
    }
    normalise_for_linux(path)
}

/// The same for a path in a container, which has no drives and shares on any system.
pub(crate) fn normalise_for_linux(path: &str) -> String {
    let root = if path.starts_with('/') { "/" } else { "" };
    if is_normal(path) { path.to_owned() } else { resolve(root, path) }
}

fn resolve(root: &str, path: &str) -> String {
    let mut parts: Vec<&str> = Vec::new();
    for part in path.split('/') {
        match part {
            "" | "." => {}
            ".." => match parts.last() {
                Some(last) if *last != ".." => {
                    parts.pop();
                }
                _ if !root.is_empty() => {}
                _ => parts.push(".."),
            },
            part => parts.push(part),
        }
    }
    if parts.is_empty() { root.to_owned() } else { child(root, &parts.join("/")) }
}

/// True if [`normalise`] would not change it. Nearly every path is like that.
fn is_normal(path: &str) -> bool {
    let mut parts = path.strip_prefix('/').unwrap_or(path).as_bytes().split(|b| *b == b'/');
    parts.all(|part| !matches!(part, b"" | b"." | b".."))
}

/// The folder that contains `path`; empty for the working directory.
pub fn parent(path: &str) -> &str {
    path.get(..last_slash(path).unwrap_or(0).max(root(path).len())).unwrap_or("")
}

/// The folder and those above it, up to the root or the working directory.
pub fn upwards(folder: &str) -> impl Iterator<Item = &str> {
    std::iter::successors(Some(folder), |f| (*f != root(f)).then(|| parent(f)))
}

/// The folder of a file, and those above it.
pub fn folders_above(file: &str) -> impl Iterator<Item = &str> {
    upwards(parent(file))
}

/// The deepest folder that both are in; the working directory if there is none.
pub fn common<'a>(a: &'a str, b: &str) -> &'a str {
    upwards(a).find(|above| is_below(b, above)).unwrap_or("")
}

/// The last part of `path`.
pub fn file_name(path: &str) -> &str {
    last_slash(path).and_then(|i| path.get(i + 1..)).unwrap_or(path)
}

fn last_slash(path: &str) -> Option<usize> {
    path.as_bytes().iter().rposition(|b| *b == b'/')
}

/// Those of the `sorted` paths that are `folder` or are below it.
pub fn all_below<'p>(sorted: &'p [String], folder: &str) -> impl Iterator<Item = &'p String> {
    let from = sorted.iter().skip(sorted.partition_point(|path| path.as_str() < folder));
    from.take_while(move |path| path.starts_with(folder)).filter(move |path| is_below(path, folder))
}

/// True if `path` is `folder` or is below it.
pub fn is_below(path: &str, folder: &str) -> bool {
    folder.is_empty() && !is_absolute(path) && !path.starts_with("..")
        || path == folder
        || path
            .strip_prefix(folder)
            .is_some_and(|rest| rest.starts_with('/') || folder.ends_with('/') && folder == root(folder))
}

/// An order in which each folder is followed by all that are below it.
pub fn by_folder(a: &str, b: &str) -> Ordering {
    let rank = |byte: u8| if byte == b'/' { 0 } else { byte };
    is_absolute(a).cmp(&is_absolute(b)).then_with(|| a.bytes().map(rank).cmp(b.bytes().map(rank)))
}

#[cfg(test)]
mod tests {
    use super::*;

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
        assert_eq!([common("a/b", "a/c"), common("/a", "b"), common("a", "../b")], ["a", "", ""]);
    }
}
