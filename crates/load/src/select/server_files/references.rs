//! A text search for server files that something may copy, deploy or start in a way that kraftlint does not follow.

use super::servers::ServerFile;
use crate::shared::files::reader::contains_any_word;
use crate::shared::prelude::*;
use kraftlint_model::Platform;
use kraftlint_model::files::folders;
use kraftlint_reading::comments;
use kraftlint_reading::source::role_of;

const START_COMMAND: &str = "kafka-server-start";

/// The signs of a line that may copy a whole folder.
const COPY_MARKERS: [&str; 7] = ["cp ", "rsync ", "COPY ", "ADD ", "src:", "source", "--from-file"];

/// The name of a reference that may mean any server file, such as `$NODE.properties`.
const ANY_FILE: &str = "*";

/// Returns the `files` that a script, Dockerfile, playbook or similar file in the same setup refers to.
pub(super) fn find_referenced<'s>(
    reader: &Reader<'_>,
    model: &Model,
    files: impl Iterator<Item = &'s ServerFile>,
) -> HashSet<FileId> {
    let files = Vec::from_iter(files);
    let wanted_names: HashSet<&str> = files.iter().flat_map(|file| possible_names(reader, file)).collect();

    let referrers = reader.files.listed(&may_refer_to_files);
    let references = find_references(reader, model, &referrers, &wanted_names);

    // A reference only applies to the files in the setup of its referrer.
    let node_folders: HashSet<&str> =
        model.nodes.iter().flat_map(|node| path::upwards(&node.folder)).collect();
    let setup_folder = |referrer| {
        by_name::application_root(folders::setup(referrer, |folder| node_folders.contains(folder)))
    };
    let names_by_setup: HashSet<_> =
        references.into_iter().map(|(referrer, name)| (setup_folder(referrer), name)).collect();

    let mut referenced = HashSet::default();
    for file in files {
        let mut folders = path::folders_above(&file.path).chain([""]);
        if folders
            .any(|folder| possible_names(reader, file).any(|name| names_by_setup.contains(&(folder, name))))
        {
            referenced.insert(file.file);
        }
    }
    referenced
}

/// Returns a `(referrer, name)` pair for each of the `wanted_names` that one of the `referrers` mentions.
fn find_references<'r, 'n>(
    reader: &Reader<'_>,
    model: &Model,
    referrers: &'r [String],
    wanted_names: &HashSet<&'n str>,
) -> HashSet<(&'r str, &'n str)> {
    // The model already knows which files Compose projects and the scripts in containers use.
    let projects =
        model.deployments.iter().filter(|deployment| matches!(deployment.platform, Platform::Compose));
    let mut already_followed: HashSet<&FileId> = projects.flat_map(|project| &project.files).collect();
    already_followed.extend(&reader.scripts_in_containers);

    let mut references = HashSet::default();
    for referrer in referrers {
        if reader.sources.find(referrer).is_some_and(|file| already_followed.contains(&file)) {
            continue;
        }
        let Some(code) = read_relevant_code(reader, referrer) else { continue };

        let whole_context = copies_context_into_kafka_image(&code).then_some(ANY_FILE);
        for name in code.lines().flat_map(referenced_names).chain(whole_context) {
            if let Some(&name) = wanted_names.get(name) {
                references.insert((referrer.as_str(), name));
            }
        }
    }
    references
}

/// Returns the names by which a reference may mean the file: its own, those of its folders below the checked path, and [`ANY_FILE`].
fn possible_names<'s>(reader: &Reader<'_>, file: &'s ServerFile) -> impl Iterator<Item = &'s str> + use<'s> {
    let depth = reader.names.below_root(&file.path).split('/').count();
    file.path.rsplit('/').take(depth).chain([ANY_FILE])
}

/// Returns `true` if a file with this name may copy, deploy or start a server file. Property files cannot.
fn may_refer_to_files(name: &str) -> bool {
    role_of(name).is_some_and(|role| role != Role::Properties)
        || by_name::has_commands(name)
        || by_name::may_be_shell_script(name)
        || by_name::is_for_unsupported_tool(name)
        || by_name::dockerfile_variant(name).is_some()
        || is_text_or_source_code(name)
}

fn is_text_or_source_code(name: &str) -> bool {
    by_name::extension(name) == "md" || by_name::is_source_code(name) || by_name::has_generic_extension(name)
}

/// Returns the text of a file without comments and with continued lines joined, or `None` if it cannot be about a server.
fn read_relevant_code(reader: &Reader<'_>, name: &str) -> Option<String> {
    let content = reader.content(name).ok()?;
    // Guides and source code mention files for many reasons, so they only count if they start a server.
    let keywords: &[&str] =
        if is_text_or_source_code(name) { &[START_COMMAND] } else { &["kafka", ".properties"] };
    if !contains_any_word(content.bytes(), keywords) {
        return None;
    }

    let code = match reader.sources.find(name) {
        Some(file) => reader.code(file).as_str().to_owned(),
        None => comments::blank_comments(name, content.as_str()).into_owned(),
    };
    contains_any(&code, keywords).then(|| code.replace("\\\n", " "))
}

/// Returns `true` for a Dockerfile with `COPY . …` that is based on a Kafka image. With other images, that line copies an application.
fn copies_context_into_kafka_image(code: &str) -> bool {
    contains_any(code, &["COPY . ", "COPY ./ ", "ADD . "])
        && code.lines().any(|line| line.starts_with("FROM ") && line.contains("kafka"))
}

/// Returns the last component of each path in `line` that may be a server's file or a folder with one.
fn referenced_names(line: &str) -> Vec<&str> {
    // A path after `docker exec` is inside the container.
    if line.contains(" exec ") && contains_any(line, &["docker", "kubectl", "podman"]) {
        return Vec::new();
    }

    let may_copy_folder = contains_any(line, &COPY_MARKERS);
    let mut names = Vec::new();
    for word in line.split(|c: char| c.is_whitespace() || "\"'`,;:=[]()<>".contains(c)) {
        let name = word.trim_end_matches(['/', '*', '.']).rsplit(['/', '\\']).next().unwrap_or_default();
        let stem = name.strip_suffix(".properties");
        let is_pattern = stem.is_some_and(|stem| stem.is_empty() || stem.contains(['*', '$', '}', '%']));
        if is_pattern {
            names.push(ANY_FILE);
        // A word without a dot only counts as a relative folder that is copied, such as `config` in `cp -r config /opt/kafka`.
        } else if name.contains('.') || (may_copy_folder && !word.starts_with('/')) {
            names.push(name);
        }
    }

    // `kafka-server-start.sh "$CONFIG"` may start any file.
    if line.split_once(START_COMMAND).is_some_and(|(_, arguments)| !arguments.contains(".properties")) {
        names.push(ANY_FILE);
    }
    names
}

#[cfg(test)]
mod tests {
    use super::{ANY_FILE, referenced_names};

    #[test]
    fn finds_file_names_and_patterns() {
        assert_eq!(referenced_names("cat config/server.properties"), ["server.properties"]);
        assert_eq!(referenced_names("cat config/$NODE.properties"), [ANY_FILE]);
        assert!(referenced_names("docker exec kafka cat server.properties").is_empty());
    }
}
