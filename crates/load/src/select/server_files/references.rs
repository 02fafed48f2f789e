//! The server files that something may copy, deploy or start, in a way that no reader follows.

use super::servers::ServerFile;
use crate::shared::files::reader::has_any;
use crate::shared::prelude::*;
use kraftlint_model::Platform;
use kraftlint_reading::comments;
use kraftlint_reading::source::role_of;

const START: &str = "kafka-server-start";

/// A line with one of these may take a whole folder along.
const COPIES: [&str; 7] = ["cp ", "rsync ", "COPY ", "ADD ", "src:", "source", "--from-file"];

/// Stands for a name that is only known when a command runs.
const ANY: &str = "*";

/// Those of the `files` that a script, a Dockerfile, a playbook or the like in their setup refers to.
pub(super) fn find<'s>(
    reader: &Reader<'_>,
    model: &Model,
    files: impl Iterator<Item = &'s ServerFile>,
) -> HashSet<FileId> {
    let files = Vec::from_iter(files);
    let wanted: HashSet<&str> = files.iter().flat_map(|file| names(reader, file)).collect();

    // What these do with files is in the model.
    let projects = model.deployments.iter().filter(|one| matches!(one.platform, Platform::Compose));
    let mut followed: HashSet<&FileId> = projects.flat_map(|project| &project.files).collect();
    followed.extend(&reader.in_containers);

    let users = reader.files.listed(&may_use_files);
    let mut named = HashSet::default();
    for user in &users {
        if reader.sources.find(user).is_some_and(|file| followed.contains(&file)) {
            continue;
        }
        let Some(code) = instructions(reader, user) else { continue };
        let names = code.lines().flat_map(names_in).chain(builds_server_from_all(&code).then_some(ANY));
        let found = names.filter_map(|name| wanted.get(name).copied());
        named.extend(found.map(|name| (user.as_str(), name)));
    }

    let setups: HashSet<&str> = model.nodes.iter().flat_map(|node| path::upwards(&node.folder)).collect();
    let setup =
        |user| by_name::home(kraftlint_model::files::folders::setup(user, |folder| setups.contains(folder)));
    let named: HashSet<_> = named.into_iter().map(|(user, name)| (setup(user), name)).collect();

    let mut used = HashSet::default();
    for file in files {
        let mut folders = path::folders_above(&file.path).chain([""]);
        if folders.any(|folder| names(reader, file).any(|name| named.contains(&(folder, name)))) {
            used.insert(file.file);
        }
    }
    used
}

/// What may stand for the file: its name, or that of a folder with it.
fn names<'s>(reader: &Reader<'_>, file: &'s ServerFile) -> impl Iterator<Item = &'s str> + use<'s> {
    let depth = reader.names.below_root(&file.path).split('/').count();
    file.path.rsplit('/').take(depth).chain([ANY])
}

fn may_use_files(name: &str) -> bool {
    role_of(name).is_some_and(|role| role != Role::Properties)
        || by_name::has_commands(name)
        || by_name::may_be_shell(name)
        || by_name::is_for_other_tool(name)
        || by_name::dockerfile_variant(name).is_some()
        || only_counts_with_start(name)
}

/// Guides and source code name files for many reasons.
fn only_counts_with_start(name: &str) -> bool {
    by_name::extension(name) == "md" || by_name::is_source(name) || by_name::has_plain_extension(name)
}

/// The text of a file without its comments and messages, if it may be about a server.
fn instructions(reader: &Reader<'_>, name: &str) -> Option<String> {
    let content = reader.content(name).ok()?;
    let signs: &[&str] = if only_counts_with_start(name) { &[START] } else { &["kafka", ".properties"] };
    if !has_any(content.bytes(), signs) {
        return None;
    }

    let code = match reader.sources.find(name) {
        Some(file) => reader.code(file).as_str().to_owned(),
        None => comments::blank(name, content.as_str()).into_owned(),
    };
    contains_any(&code, signs).then(|| code.replace("\\\n", " "))
}

/// Most Dockerfiles that copy everything are for applications.
fn builds_server_from_all(code: &str) -> bool {
    contains_any(code, &["COPY . ", "COPY ./ ", "ADD . "])
        && code.lines().any(|line| line.starts_with("FROM ") && line.contains("kafka"))
}

/// The last part of each path in a line that may lead to a server's file.
fn names_in(line: &str) -> Vec<&str> {
    // That is the container's own file.
    if line.contains(" exec ") && contains_any(line, &["docker", "kubectl", "podman"]) {
        return Vec::new();
    }

    let copies = contains_any(line, &COPIES);
    let mut found = Vec::new();
    for word in line.split(|sign: char| sign.is_whitespace() || "\"'`,;:=[]()<>".contains(sign)) {
        let name = word.trim_end_matches(['/', '*', '.']).rsplit(['/', '\\']).next().unwrap_or_default();
        let stem = name.strip_suffix(".properties");
        if stem.is_some_and(|stem| stem.is_empty() || stem.contains(['*', '$', '}', '%'])) {
            found.push(ANY);
        } else if name.contains('.') || (copies && !word.starts_with('/')) {
            found.push(name);
        }
    }

    let starts_any = line.split_once(START).is_some_and(|(_, rest)| !rest.contains(".properties"));
    found.extend(starts_any.then_some(ANY));
    found
}
