//! Decides from a file's name whether to read it. What it really is depends on its contents.

use super::path;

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
    /// Its normalised path.
    pub path: String,
    /// Its role, by its name.
    pub role: Role,
    /// True if the user named this file.
    pub named: bool,
}

/// The role of `path` by its name, in any letter case; `None` if kraftlint does not use such files.
pub fn role_of(path: &str) -> Option<Role> {
    const EXTENSIONS: [(&str, Role); 7] = [
        ("yml", Role::Yaml),
        ("yaml", Role::Yaml),
        ("properties", Role::Properties),
        ("sh", Role::Script),
        ("bash", Role::Script),
        ("service", Role::Script),
        ("container", Role::Script),
    ];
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
    let known = EXTENSIONS.iter().find(|(known, _)| extension.eq_ignore_ascii_case(known));
    known.map(|(_, role)| *role).or_else(|| is_lookalike(stem, extension).then_some(Role::Lookalike))
}

/// Is this a file for make, by its name?
pub fn is_makefile(path: &str) -> bool {
    let name = path::file_name(path);
    matches!(name, "Makefile" | "makefile" | "GNUmakefile") || name.ends_with(".mk")
}

/// Is this what cloud-init gets, by its name? It is YAML or a script.
pub fn is_user_data(path: &str) -> bool {
    let name = path::file_name(path);
    let name = name.strip_suffix(".txt").unwrap_or(name);
    matches!(name, "user-data" | "user_data" | "userdata" | "cloud-config" | "cloud-init")
}

/// The same by its first line.
pub fn is_cloud_config(text: &[u8]) -> bool {
    after_mark(text).starts_with(b"#cloud-config")
}

fn after_mark(text: &[u8]) -> &[u8] {
    text.strip_prefix(super::BYTE_ORDER_MARK.as_bytes()).unwrap_or(text)
}

/// Only few files have such a name, so the other texts of a repository remain unread.
fn is_lookalike(stem: &str, extension: &str) -> bool {
    let stem = stem.to_ascii_lowercase();
    let starts = |all: &[&str]| all.iter().any(|start| stem.starts_with(start));
    let is_plain = ["conf", "cfg", "config", "txt"].iter().any(|e| extension.eq_ignore_ascii_case(e));
    // Their first line says whether they are for cloud-init.
    let is_template = matches!(extension, "tpl" | "tmpl");
    if extension == "tftpl" || (is_template || extension == "cfg") && starts(&["cloud", "user"]) {
        return true;
    }
    starts(&["server", "broker", "controller", "kafka", "kraft"])
        && (is_plain
            || is_template
            || stem.contains(".properties")
            || extension == "j2" && !stem.contains('.'))
}

pub(super) fn candidate(path: &str, named: bool) -> Option<Candidate> {
    let role = match role_of(path) {
        Some(Role::Dotenv) if !named => return None,
        Some(Role::Lookalike) | None if named => role_of_named(path, b""),
        role => role?,
    };
    Some(Candidate { path: path.to_owned(), role, named })
}

/// A file that the user names is always read: `compose.yml.txt` as YAML. If no part of the name says what it is, its text decides, or else
/// it is read as the most common kind.
pub fn role_of_named(path: &str, text: &[u8]) -> Role {
    match role_of(path) {
        Some(_) if is_user_data(path) && after_mark(text).starts_with(b"#!") => Role::Script,
        Some(Role::Lookalike) | None if is_cloud_config(text) => Role::Yaml,
        Some(Role::Lookalike) | None => {
            inner_role(path).or_else(|| role_of_text(text)).unwrap_or(Role::Properties)
        }
        Some(role) => role,
    }
}

fn inner_role(path: &str) -> Option<Role> {
    let mut name = path::file_name(path);
    while let Some((stem, _)) = name.rsplit_once('.') {
        name = stem;
        if let Some(role @ (Role::Yaml | Role::Properties | Role::Script)) = role_of(name) {
            return Some(role);
        }
    }
    None
}

/// What a text is, by its first line that says something; `None` if that could be anything.
pub fn role_of_text(text: &[u8]) -> Option<Role> {
    let text = String::from_utf8_lossy(after_mark(text));
    if text.starts_with("#!") {
        return Some(Role::Script);
    }
    let mut lines = text.lines().map(str::trim_end);
    let first = lines.find(|l| !l.is_empty() && !l.starts_with(['#', '!', ' ', '\t']) && *l != "---")?;
    let end =
        first.find(|c: char| !c.is_alphanumeric() && !matches!(c, '.' | '_' | '-')).unwrap_or(first.len());
    let (key, rest) = first.split_at(end);
    match rest.trim_start().chars().next()? {
        '=' => Some(Role::Properties),
        // Properties may have a colon too, and Compose has no keys with dots.
        ':' if key.contains('.') => Some(Role::Properties),
        ':' | '{' => Some(Role::Yaml),
        _ => None,
    }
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
        let named = |name| candidate(name, true).map(|c| c.role);
        assert_eq!(named("compose.yml.txt"), Some(Role::Yaml));
        assert_eq!(named("broker1.conf"), Some(Role::Properties));
        assert_eq!(named("settings"), Some(Role::Properties));
        assert_eq!(named(".env"), Some(Role::Dotenv));
        assert_eq!(candidate(".env", false), None);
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
        assert_eq!(role_of_named("stack", b"services:\n"), Role::Yaml);
        assert_eq!(role_of_named("a.properties.old", b"services:\n"), Role::Properties);
    }
}
