//! Paths as kraftlint writes them: with `/`, without `.`, and without any `..` that can be resolved.
//!
//! This is purely lexical: [`super::DiskFiles`] handles links.

use std::cmp::Ordering;

/// `path` relative to the folder `base`, normalised. An absolute `path` remains unchanged.
pub fn join(base: &str, path: &str) -> String {
    if path.starts_with('/') || base.is_empty() {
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
        path.split('/').filter(|p| !p.is_empty()).map(str::to_owned).collect()
    };
    let (to, from) = (parts(target), parts(from));
    let common = to.iter().zip(&from).take_while(|(a, b)| a == b).count();
    if common == 0 && !from.is_empty() {
        return target.to_owned();
    }
    let up = from.iter().skip(common).map(|_| "..".to_owned());
    up.chain(to.into_iter().skip(common)).collect::<Vec<_>>().join("/")
}

/// `path` without `.`, empty parts and `x/..`.
pub fn normalise(path: &str) -> String {
    if is_normal(path) {
        return path.to_owned();
    }
    let absolute = path.starts_with('/');
    let mut parts: Vec<&str> = Vec::new();
    for part in path.split('/') {
        match part {
            "" | "." => {}
            ".." => match parts.last() {
                Some(last) if *last != ".." => {
                    parts.pop();
                }
                _ if absolute => {}
                _ => parts.push(".."),
            },
            part => parts.push(part),
        }
    }
    let joined = parts.join("/");
    if absolute { format!("/{joined}") } else { joined }
}

/// A path that the system has resolved, as text.
pub fn of_real(path: &std::path::Path) -> String {
    let text = path.to_string_lossy();
    if cfg!(windows) { text.trim_start_matches(r"\\?\").replace('\\', "/") } else { text.into_owned() }
}

/// True if [`normalise`] would not change it. Nearly every path is like that.
fn is_normal(path: &str) -> bool {
    let mut parts = path.strip_prefix('/').unwrap_or(path).as_bytes().split(|b| *b == b'/');
    parts.all(|part| !matches!(part, b"" | b"." | b".."))
}

/// The folder that contains `path`; empty for the working directory.
pub fn parent(path: &str) -> &str {
    match last_slash(path) {
        Some(0) => "/",
        Some(i) => path.get(..i).unwrap_or(""),
        None => "",
    }
}

/// The folder and those above it, up to the root or the working directory.
pub fn upwards(folder: &str) -> impl Iterator<Item = &str> {
    std::iter::successors(Some(folder), |f| (!matches!(*f, "" | "/")).then(|| parent(f)))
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
    folder.is_empty() && !path.starts_with('/') && !path.starts_with("..")
        || path == folder
        || path.strip_prefix(folder).is_some_and(|rest| rest.starts_with('/') || folder == "/")
}

/// An order in which each folder is followed by all that are below it.
pub fn by_folder(a: &str, b: &str) -> Ordering {
    let rank = |byte: u8| if byte == b'/' { 0 } else { byte };
    a.starts_with('/').cmp(&b.starts_with('/')).then_with(|| a.bytes().map(rank).cmp(b.bytes().map(rank)))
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
