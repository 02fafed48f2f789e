//! Converts paths from the user, the operating system and editors into kraftlint's [own form](super::path), and back into URIs.
//! Also expands the wildcards and parses the patterns that the user has typed.
//!
//! Outside Windows, these conversions change little.

use std::path::Path;

use super::names::system_path;
use super::path::{self, is_windows};
use super::{Glob, fs};
use crate::sort::StableSort as _;

/// Converts a Windows path or pattern to forward slashes, without accessing the disk. On other systems, `text` is unchanged.
pub fn with_slashes(text: &str) -> String {
    if !is_windows() {
        return text.to_owned();
    }

    let converted = without_verbatim_prefix(text.replace('\\', "/"));
    let starts_with_drive_or_share = path::root(&converted).len() > 1;
    if starts_with_drive_or_share { path::normalise(&converted) } else { converted }
}

/// Turns `//?/C:/a` into `C:/a`, and `//?/UNC/server/share` into `//server/share`.
fn without_verbatim_prefix(path: String) -> String {
    let Some(rest) = path.strip_prefix("//?/") else { return path };
    match rest.strip_prefix("UNC/") {
        Some(share) => format!("//{share}"),
        None => rest.to_owned(),
    }
}

/// Converts a path that the operating system has resolved.
pub fn from_system(real_path: &Path) -> String {
    with_slashes(&real_path.to_string_lossy())
}

/// Converts a path that the user has typed.
pub fn from_user(typed: &str) -> String {
    let name = with_slashes(typed);
    if !cfg!(windows) {
        return name;
    }

    // Backslashes are tried first, because Wine takes a path that starts with `/` for a Linux path.
    let canonicalize =
        |name: &str| fs::canonicalize(name.replace('/', "\\")).or_else(|_| fs::canonicalize(name));
    with_real_spelling(name, &|name| Some(from_system(&canonicalize(name).ok()?)))
}

/// Returns `name` as it is spelt on the disk. `resolve` returns the real, absolute path of an existing file.
///
/// Windows accepts any letter case, short names such as `PROGRA~1`, `\k` and `C:k`, but patterns and baselines only know the real name.
fn with_real_spelling(name: String, resolve: &dyn Fn(&str) -> Option<String>) -> String {
    let (Some(real_path), Some(working_directory)) = (resolve(&name), resolve(".")) else {
        // The file does not exist yet, but its folder may.
        let folder = path::parent(&name);
        if folder.is_empty() || folder == name {
            return name;
        }
        return path::child(&with_real_spelling(folder.to_owned(), resolve), path::file_name(&name));
    };
    let starts_with_drive = name.as_bytes().get(1) == Some(&b':');
    if path::is_absolute(&name) || starts_with_drive {
        return real_path;
    }

    // In a relative path, only the letter case is corrected, so a path through a link stays as it was typed.
    let real_relative = path::relative(&real_path, &working_directory);
    let typed = path::normalise(&name);
    let differs_only_in_case = real_relative != typed && real_relative.to_lowercase() == typed.to_lowercase();
    if differs_only_in_case { real_relative } else { name }
}

/// Returns the path of a `file:` URI, given its decoded host and path. Links are not resolved, because the editor must recognise its files.
pub fn from_uri(host: &str, uri_path: &str) -> String {
    if is_windows() && !matches!(host, "" | "localhost") {
        return with_slashes(&format!("//{host}{uri_path}"));
    }
    match uri_path.strip_prefix('/') {
        // `file:///C:/a` has a slash before the drive.
        Some(rest) if path::root(rest).ends_with(":/") => with_slashes(rest),
        _ => with_slashes(uri_path),
    }
}

/// Splits the URI of `name` into a prefix such as `file://`, and the rest, which the caller must escape. A relative path has no prefix.
pub fn to_uri(name: &str) -> (String, &str) {
    match path::root(name) {
        "" => (String::new(), name),
        "/" => ("file://".to_owned(), name),
        share if share.starts_with('/') => ("file:".to_owned(), name),
        drive => (format!("file:///{drive}"), name.strip_prefix(drive).unwrap_or(name)),
    }
}

/// Returns the paths that match the `*` and `?` in a typed path, because the shells of Windows leave wildcards to the program.
///
/// On other systems, and for a path without wildcards, the result is `name` itself.
pub fn expand_wildcards(name: &str) -> Vec<String> {
    if !is_windows() || !name.contains(['*', '?']) || name == path::root(name) {
        return vec![name.to_owned()];
    }

    let name = name.trim_end_matches('/');
    let pattern = format!("/{}", path::file_name(name).replace('[', r"\["));
    let Ok(glob) = Glob::case_insensitive(&pattern) else { return Vec::new() };

    let mut matches = Vec::new();
    for folder in expand_wildcards(path::parent(name)) {
        for entry in fs::read_dir(system_path(&folder)).into_iter().flatten().flatten() {
            let entry_name = entry.file_name().to_string_lossy().into_owned();
            // As in a Unix shell, `*` does not match a leading dot.
            let is_hidden = entry_name.starts_with('.') && !pattern.starts_with("/.");
            if !is_hidden && glob.matches(&entry_name) {
                matches.push(path::child(&folder, &entry_name));
            }
        }
    }
    matches.order();
    matches
}

/// Parses a pattern that the user has typed, and returns it with the folder to which it is relative.
///
/// On Windows, the pattern may start with a drive or a share, and ignores letter case. Patterns in settings files keep their case,
/// because all systems share them.
///
/// # Errors
/// Why the pattern is not valid, in one line.
pub fn glob_from_user<'a>(pattern: &'a str, working_directory: &'a str) -> Result<(&'a str, Glob), String> {
    let root = path::root(pattern);
    let starts_with_drive_or_share = root.len() > 1;
    let (folder, relative_pattern) = match pattern.strip_prefix(root.trim_end_matches('/')) {
        Some(rest) if starts_with_drive_or_share => (root, rest),
        _ => (working_directory, super::without_dot_before_slash(pattern)),
    };

    let glob =
        if is_windows() { Glob::case_insensitive(relative_pattern)? } else { Glob::new(relative_pattern)? };
    Ok((folder, glob))
}

/// Returns the Windows share or device that `name` is on, such as `//server/share`. Any access to it connects to the server.
pub(super) fn network_share(name: &str) -> Option<String> {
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
        let names =
            ["K", "K/new", "C:k", "/P/K", "link", "."].map(|name| with_real_spelling(name.to_owned(), &real));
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
        let excludes = |typed: &str, working_directory: &str| {
            let (pattern, mut excluded) = (with_slashes(typed), ExcludePatterns::new(working_directory));
            let (folder, glob) = glob_from_user(&pattern, working_directory).unwrap();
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
        assert_eq!(expand_wildcards("s*/source/NATIV?.rs"), ["src/source/native.rs"]);

        path::IS_WINDOWS.set(false);
        assert_eq!(expand_wildcards("s*"), ["s*"]);
        assert_eq!(path::join("k", &with_slashes(r"c:\p")), r"k/c:\p");
    }
}
