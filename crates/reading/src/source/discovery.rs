//! Guesses the role of a file from its name or its first lines, which decides whether kraftlint reads it.
//!
//! What the file really is depends on its contents, and is decided later.

use super::{BYTE_ORDER_MARK, path};

const ROLE_BY_EXTENSION: [(&str, Role); 7] = [
    ("yml", Role::Yaml),
    ("yaml", Role::Yaml),
    ("properties", Role::Properties),
    ("sh", Role::Script),
    ("bash", Role::Script),
    ("service", Role::Script),
    ("container", Role::Script),
];

/// What a file may be, by its name.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Role {
    /// `.yml`, `.yaml`: possibly a compose file.
    Yaml,
    /// `.properties` and similar: possibly a server, a client or `meta.properties`.
    Properties,
    /// A shell script, a systemd unit, a Quadlet or a makefile that may format storage, create topics or run containers.
    Script,
    /// `.env`: only read if a project needs it.
    Dotenv,
    /// `server.properties.txt`, `broker1.conf`: a name similar to that of a server's properties. Only read in
    /// order to report that it is skipped.
    Lookalike,
}

/// A file that discovery found.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Candidate {
    /// The normalised path.
    pub path: String,
    /// The role that the file name suggests.
    pub role: Role,
    /// Whether the user named this file, as opposed to a folder that contains it.
    pub named: bool,
}

impl Candidate {
    /// Returns the candidate for a file that the user has named. Such a file is read whatever its name is.
    pub(super) fn named_by_user(path: &str) -> Candidate {
        let role = match role_of(path) {
            Some(Role::Lookalike) | None => role_of_named_file(path, b""),
            Some(role) => role,
        };
        Candidate { path: path.to_owned(), role, named: true }
    }

    /// Returns the candidate for a file that was found in a folder, or `None` if its name gives no reason to read it.
    pub(super) fn found_in_folder(path: &str) -> Option<Candidate> {
        match role_of(path)? {
            Role::Dotenv => None,
            role => Some(Candidate { path: path.to_owned(), role, named: false }),
        }
    }

    /// Returns the candidate for a file that is either `root` itself or below it.
    pub(super) fn within_root(path: &str, root: &str) -> Option<Candidate> {
        if path == root { Some(Candidate::named_by_user(path)) } else { Candidate::found_in_folder(path) }
    }
}

/// Returns the role that the name of `path` suggests, or `None` if kraftlint does not use such files.
pub fn role_of(path: &str) -> Option<Role> {
    let name = path::file_name(path);
    if name == ".env" {
        return Some(Role::Dotenv);
    }
    if is_makefile(name) {
        return Some(Role::Script);
    }
    if is_user_data(name) {
        return Some(Role::Yaml);
    }

    let (stem, extension) = name.rsplit_once('.')?;
    for (known_extension, role) in &ROLE_BY_EXTENSION {
        if extension.eq_ignore_ascii_case(known_extension) {
            return Some(*role);
        }
    }
    is_lookalike(stem, extension).then_some(Role::Lookalike)
}

/// Returns the role of a file that the user has named, which is always read.
///
/// An inner extension counts too, so `compose.yml.txt` is YAML. If the name tells nothing, `text` decides, and the default is properties.
pub fn role_of_named_file(path: &str, text: &[u8]) -> Role {
    match role_of(path) {
        Some(_) if is_user_data(path) && skip_byte_order_mark(text).starts_with(b"#!") => Role::Script,
        Some(Role::Lookalike) | None if is_cloud_config(text) => Role::Yaml,
        Some(Role::Lookalike) | None => {
            role_of_inner_extension(path).or_else(|| role_of_text(text)).unwrap_or(Role::Properties)
        }
        Some(role) => role,
    }
}

/// Returns the role that the shebang or the first top-level line of `text` suggests, or `None` if that line could be anything.
pub fn role_of_text(text: &[u8]) -> Option<Role> {
    let text = String::from_utf8_lossy(skip_byte_order_mark(text));
    if text.starts_with("#!") {
        return Some(Role::Script);
    }

    let line = text.lines().map(str::trim_end).find(|line| is_top_level_content(line))?;
    let is_key_character = |c: char| c.is_alphanumeric() || matches!(c, '.' | '_' | '-');
    let (key, rest) = line.split_at(line.find(|c| !is_key_character(c)).unwrap_or(line.len()));
    match rest.trim_start().chars().next()? {
        '=' => Some(Role::Properties),
        // Properties may use a colon too, as in `node.id: 1`, and Compose has no top-level keys with dots.
        ':' if key.contains('.') => Some(Role::Properties),
        ':' | '{' => Some(Role::Yaml),
        _ => None,
    }
}

/// Returns `true` if `path` has the name of a makefile.
pub fn is_makefile(path: &str) -> bool {
    let name = path::file_name(path);
    matches!(name, "Makefile" | "makefile" | "GNUmakefile") || name.ends_with(".mk")
}

/// Returns `true` if `path` has the name of cloud-init's user data, which is either YAML or a script.
pub fn is_user_data(path: &str) -> bool {
    let name = path::file_name(path);
    let name = name.strip_suffix(".txt").unwrap_or(name);
    matches!(name, "user-data" | "user_data" | "userdata" | "cloud-config" | "cloud-init")
}

/// Returns `true` if `text` starts with the header of a cloud-init configuration.
pub fn is_cloud_config(text: &[u8]) -> bool {
    skip_byte_order_mark(text).starts_with(b"#cloud-config")
}

fn skip_byte_order_mark(text: &[u8]) -> &[u8] {
    text.strip_prefix(BYTE_ORDER_MARK.as_bytes()).unwrap_or(text)
}

/// Returns `true` unless `line` is blank, indented, a comment or YAML's document separator.
fn is_top_level_content(line: &str) -> bool {
    !line.is_empty() && !line.starts_with(['#', '!', ' ', '\t']) && line != "---"
}

/// Returns `true` for a name that may belong to a server's properties or to a cloud-init template, such as `broker1.conf`.
///
/// The test is narrow, so that the other text files of a repository remain unread.
fn is_lookalike(stem: &str, extension: &str) -> bool {
    let stem = stem.to_ascii_lowercase();
    let stem_starts_with_any = |prefixes: &[&str]| prefixes.iter().any(|prefix| stem.starts_with(prefix));
    let is_template = matches!(extension, "tpl" | "tmpl");

    // The first line of `init.tftpl` or `user-data.tpl` later shows whether the file is for cloud-init.
    let is_named_like_user_data =
        (is_template || extension == "cfg") && stem_starts_with_any(&["cloud", "user"]);
    if extension == "tftpl" || is_named_like_user_data {
        return true;
    }
    if !stem_starts_with_any(&["server", "broker", "controller", "kafka", "kraft"]) {
        return false;
    }

    let has_generic_extension =
        ["conf", "cfg", "config", "txt"].iter().any(|generic| extension.eq_ignore_ascii_case(generic));
    // `kraft-server.j2` may render to properties, but `kafka.service.j2` does not.
    let is_jinja_of_unknown_type = extension == "j2" && !stem.contains('.');
    has_generic_extension || is_template || stem.contains(".properties") || is_jinja_of_unknown_type
}

/// Strips extensions until the name has a role, such as YAML for `compose.yml.txt`.
fn role_of_inner_extension(path: &str) -> Option<Role> {
    let mut name = path::file_name(path);
    while let Some((stem, _)) = name.rsplit_once('.') {
        name = stem;
        if let Some(role @ (Role::Yaml | Role::Properties | Role::Script)) = role_of(name) {
            return Some(role);
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tells_roles_by_name() {
        for (name, role) in [
            ("a/compose.YML", Some(Role::Yaml)),
            ("SERVER.PROPERTIES", Some(Role::Properties)),
            ("start.sh", Some(Role::Script)),
            ("Server.properties.txt", Some(Role::Lookalike)),
            ("server.properties.bak", Some(Role::Lookalike)),
            ("broker1.conf", Some(Role::Lookalike)),
            ("kraft-server.j2", Some(Role::Lookalike)),
            ("kafka.service.j2", None),
            ("nginx.conf", None),
            ("README.txt", None),
            ("log4j.properties.bak", None),
            ("Makefile", Some(Role::Script)),
            ("seed/user-data", Some(Role::Yaml)),
        ] {
            assert_eq!(role_of(name), role, "{name}");
        }
        let named = |name| Candidate::named_by_user(name).role;
        assert_eq!(named("compose.yml.txt"), Role::Yaml);
        assert_eq!(named("broker1.conf"), Role::Properties);
        assert_eq!(named("settings"), Role::Properties);
        assert_eq!(named(".env"), Role::Dotenv);
        assert_eq!(Candidate::found_in_folder(".env"), None);
    }

    #[test]
    fn tells_roles_by_text() {
        for (text, role) in [
            ("# c\n\nservices:\n  kafka:\n", Some(Role::Yaml)),
            ("---\nx-a: &a\n  b: c\nservices: {}", Some(Role::Yaml)),
            ("{\"services\": {}}", Some(Role::Yaml)),
            ("\u{feff}#node\r\nnode.id = 1\r\n", Some(Role::Properties)),
            ("node.id: 1\n", Some(Role::Properties)),
            ("#!/bin/sh\nA=1\n", Some(Role::Script)),
            ("kafka-storage.sh format -t x\n", None),
            (" \n", None),
        ] {
            assert_eq!(role_of_text(text.as_bytes()), role, "{text}");
        }
        assert_eq!(role_of_named_file("stack", b"services:\n"), Role::Yaml);
        assert_eq!(role_of_named_file("a.properties.old", b"services:\n"), Role::Properties);
    }
}
