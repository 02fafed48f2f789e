//! Where a path becomes [ours](super::path): from the user, from the system and from an editor. Outside Windows, little changes.

use std::path::Path;

use super::path::{self, is_windows};
use super::{Glob, fs};
use crate::sort::StableSort as _;

/// A path or a pattern with `/`. It asks nothing of the disk.
pub fn with_slashes(text: &str) -> String {
    if !is_windows() {
        return text.to_owned();
    }
    let text = text.replace('\\', "/");
    let plain = match text.strip_prefix("//?/") {
        Some(rest) => rest.strip_prefix("UNC/").map_or_else(|| rest.to_owned(), |share| format!("//{share}")),
        None => text,
    };
    if path::root(&plain).len() > 1 { path::normalise(&plain) } else { plain }
}

/// A path that the system has resolved.
pub fn from_system(real: &Path) -> String {
    with_slashes(&real.to_string_lossy())
}

/// A path that the user has typed.
pub fn from_user(typed: &str) -> String {
    let name = with_slashes(typed);
    if !cfg!(windows) {
        return name;
    }
    // To Wine, a path that starts with `/` is one of Linux.
    let real = |name: &str| fs::canonicalize(name.replace('/', "\\")).or_else(|_| fs::canonicalize(name));
    respelt(name, &|name| Some(from_system(&real(name).ok()?)))
}

/// Windows takes any case, short names such as `PROGRA~1`, `\k` and `C:k`. But patterns and baselines only know the `real` name.
fn respelt(name: String, real: &dyn Fn(&str) -> Option<String>) -> String {
    let (Some(whole), Some(here)) = (real(&name), real(".")) else {
        // A new file may be in a folder that exists.
        let folder = path::parent(&name);
        let is_top = folder.is_empty() || folder == name;
        return if is_top {
            name
        } else {
            path::child(&respelt(folder.to_owned(), real), path::file_name(&name))
        };
    };
    if path::is_absolute(&name) || name.as_bytes().get(1) == Some(&b':') {
        return whole;
    }

    let (seen, typed) = (path::relative(&whole, &here), path::normalise(&name));
    if seen != typed && seen.to_lowercase() == typed.to_lowercase() { seen } else { name }
}

/// The path of a `file:` URI with these decoded parts. Links stay, because the editor must recognise its files.
pub fn from_uri(host: &str, rest: &str) -> String {
    let with_drive = rest.strip_prefix('/').filter(|rest| path::root(rest).ends_with(":/"));
    let is_share = is_windows() && !matches!(host, "" | "localhost");
    with_slashes(&if is_share { format!("//{host}{rest}") } else { with_drive.unwrap_or(rest).to_owned() })
}

/// The start of the URI of one of our paths, and the rest, which must be escaped. A relative path stays relative.
pub fn to_uri(name: &str) -> (String, &str) {
    match path::root(name) {
        "" => (String::new(), name),
        "/" => ("file://".to_owned(), name),
        share if share.starts_with('/') => ("file:".to_owned(), name),
        drive => (format!("file:///{drive}"), name.strip_prefix(drive).unwrap_or(name)),
    }
}

/// The paths that a typed one stands for. The shells of Windows leave `*` and `?` to the program.
pub fn expand(name: &str) -> Vec<String> {
    if !is_windows() || !name.contains(['*', '?']) || name == path::root(name) {
        return vec![name.to_owned()];
    }

    let name = name.trim_end_matches('/');
    let pattern = format!("/{}", path::file_name(name).replace('[', r"\["));
    let Ok(glob) = Glob::in_any_case(&pattern) else { return Vec::new() };
    let mut found = Vec::new();
    for folder in expand(path::parent(name)) {
        for entry in fs::read_dir(super::names::local(&folder)).into_iter().flatten().flatten() {
            let own = entry.file_name().to_string_lossy().into_owned();
            let is_hidden = own.starts_with('.') && !pattern.starts_with("/.");
            if !is_hidden && glob.matches(&own) {
                found.push(path::child(&folder, &own));
            }
        }
    }
    found.order();
    found
}

/// A pattern that the user has typed `here`, and the folder to which it is relative. On Windows it may be a whole
/// path, in any case. Patterns in files keep their case, because all systems share them.
///
/// # Errors
/// Why it is not valid, in one line.
pub fn typed_glob<'a>(pattern: &'a str, here: &'a str) -> Result<(&'a str, Glob), String> {
    let root = path::root(pattern);
    let (folder, rest) = match pattern.strip_prefix(root.trim_end_matches('/')) {
        Some(rest) if root.len() > 1 => (root, rest),
        _ => (here, super::without_dot(pattern)),
    };
    Ok((folder, if is_windows() { Glob::in_any_case(rest) } else { Glob::new(rest) }?))
}

/// The share or device that a path is on. Even a look at it makes Windows connect to its server.
pub(super) fn share(name: &str) -> Option<String> {
    let is_remote = is_windows() && matches!(name.as_bytes(), [b'/' | b'\\', b'/' | b'\\', ..]);
    is_remote.then(|| path::root(&with_slashes(name)).to_owned())
}

#[cfg(test)]
mod tests {
    use super::super::{DiskFiles, ExcludePatterns, Files as _, ReadError};
    use super::*;

    #[test]
    fn each_spelling_becomes_one_path() {
        path::IS_WINDOWS.set(true);
        for typed in [r"c:\p\k\", r"\\?\C:\p\k", "C:/p/x/../k"] {
            assert_eq!(with_slashes(typed), "C:/p/k");
        }
        for typed in [r"\\BOX\share\k", r"\\?\UNC\box\share\k", "//box/share/../k"] {
            assert_eq!(with_slashes(typed), "//box/share/k");
        }
        assert_eq!(with_slashes(r".\k\host3\"), "./k/host3/");
        assert_eq!(path::join("k/host3", r"c:\p\a.env"), "C:/p/a.env");

        let real = |name: &str| match name {
            "." => Some("C:/p".to_owned()),
            _ => name.ends_with(['k', 'K']).then(|| "C:/p/k".to_owned()),
        };
        let names = ["K", "K/new", "C:k", "/P/K", "link", "."].map(|name| respelt(name.to_owned(), &real));
        assert_eq!(names, ["k", "k/new", "C:/p/k", "C:/p/k", "link", "."]);
    }

    #[test]
    fn drives_and_shares_are_roots() {
        path::IS_WINDOWS.set(true);
        assert_eq!(Vec::from_iter(path::upwards("C:/p/k")), ["C:/p/k", "C:/p", "C:/"]);
        assert_eq!(Vec::from_iter(path::upwards("//box/share/k")), ["//box/share/k", "//box/share"]);
        assert_eq!(["C:/p/k", "D:/p/k"].map(|name| path::relative(name, "C:/p")), ["k", "D:/p/k"]);
        assert_eq!(["d:/data/", "//Var/Lib"].map(path::normalise_for_linux), ["d:/data", "/Var/Lib"]);
        assert!(path::is_below("C:/p", "C:/") && !path::is_below("C:/p", ""));

        let mut excluded = ExcludePatterns::new("C:/p");
        excluded.add("C:/p", Glob::new("k/host3"));
        assert!(excluded.covers("C:/p/k", "C:/p/k/host3/compose.yml"));
    }

    #[test]
    fn a_typed_pattern_fits_as_a_typed_path_does() {
        let excludes = |typed: &str, here: &str| {
            let (pattern, mut excluded) = (with_slashes(typed), ExcludePatterns::new(here));
            let (folder, glob) = typed_glob(&pattern, here).unwrap();
            excluded.add(folder, [glob]);
            excluded.covers("", "k/host3/compose.yml")
        };

        path::IS_WINDOWS.set(true);
        for typed in [r".\K\Host3\", "HOST3", "*.YML", r"c:\P\k\host3"] {
            assert!(excludes(typed, "C:/p"), "{typed}");
        }
        assert!(excludes(r"C:\BÜRO\k", "C:/Büro"));
        assert!(excludes(r"\\box\share\p\k\host*", "//box/share/p"));
        assert!(!excludes(r"C:\q\k\host3", "C:/p") && !excludes(r".\host3", "C:/p"));

        path::IS_WINDOWS.set(false);
        assert!(excludes("./k/host3", "/p") && excludes("/k/host3", "/p") && !excludes("HOST3", "/p"));
    }

    #[test]
    fn uris_go_both_ways() {
        path::IS_WINDOWS.set(true);
        assert_eq!([from_uri("", "/c:/p"), from_uri("box", "/share/k")], ["C:/p", "//box/share/k"]);
        assert_eq!(to_uri("C:/p"), ("file:///C:/".to_owned(), "p"));
        assert_eq!(to_uri("//box/share"), ("file:".to_owned(), "//box/share"));
    }

    #[test]
    #[cfg_attr(not(unix), ignore = "it needs Unix")]
    fn no_file_leads_to_another_server() {
        path::IS_WINDOWS.set(true);
        assert_eq!(DiskFiles::below(&["."]).read("//box/share/a.env"), Err(ReadError::Outside));
    }

    #[test]
    fn only_windows_has_wildcards_and_drives() {
        path::IS_WINDOWS.set(true);
        assert_eq!(expand("s*/source/NATIV?.rs"), ["src/source/native.rs"]);

        path::IS_WINDOWS.set(false);
        assert_eq!(expand("s*"), ["s*"]);
        assert_eq!(path::join("k", &with_slashes(r"c:\p")), r"k/c:\p");
    }
}
