//! Decides whether a YAML file is a compose file, from its name and its contents.

use super::field::Field;
use super::merged_files::TopLevelSection;
use super::parsed::ParsedComposeFile;
use crate::by_name::{self, COMPOSE_FILES};
use crate::source::{self, path};
use crate::yaml::{MappingEntry, NodeId, YamlTree};

/// The names of the override file that Compose reads by default, in the order in which it tries them.
pub(super) const OVERRIDE_FILES: [&str; 4] = [
    "compose.override.yml",
    "compose.override.yaml",
    "docker-compose.override.yml",
    "docker-compose.override.yaml",
];

/// The reason for skipping a YAML file that has no sign of being a compose file.
pub(super) const NO_SERVICES: &str = "no Compose services";

const SERVICES_KEY: &str = "services";

/// Returns the names of the files that Compose reads without `-f`.
pub fn default_files() -> impl Iterator<Item = &'static str> {
    COMPOSE_FILES.into_iter().chain(OVERRIDE_FILES)
}

/// Returns `true` if Compose reads a file called `name` without `-f`.
pub fn is_default_file(name: &str) -> bool {
    COMPOSE_FILES.contains(&name) || OVERRIDE_FILES.contains(&name)
}

/// Returns `true` if a file is worth parsing, because it is named like a compose file or seems to have a `services` key.
pub(super) fn may_be_compose_file(file_path: &str, content: &[u8]) -> bool {
    is_named_like_compose_file(file_path)
        || memchr::memmem::find_iter(content, SERVICES_KEY).any(|index| is_services_key_at(content, index))
}

/// Returns `true` if the `services` at `index` is a whole key, as in `"services" :` but not in `microservices:` or `services/api`.
fn is_services_key_at(content: &[u8], index: usize) -> bool {
    let (before, rest) = content.split_at(index);
    let mut after = rest.iter().skip(SERVICES_KEY.len());
    let next = after.find(|byte| byte.is_ascii_graphic() && !b"\"'".contains(byte));
    next == Some(&b':') && !before.last().is_some_and(u8::is_ascii_alphanumeric)
}

/// Returns `true` for `compose*.yml` and `docker-compose*.yml`, and the same with `.yaml`.
fn is_named_like_compose_file(file_path: &str) -> bool {
    let name = path::file_name(file_path);
    (name.starts_with("compose") || name.starts_with("docker-compose")) && by_name::is_yaml(name)
}

/// Returns `Ok` for a compose file, even a broken one. Otherwise, returns the reason for skipping the file, as a noun phrase.
pub(super) fn recognise_compose_file(
    file_path: &str,
    parsed: &ParsedComposeFile,
) -> Result<(), &'static str> {
    let tree = &parsed.tree;
    let has_compose_name = is_named_like_compose_file(file_path);
    // The name of a file such as `compose.base.yml` is evidence, so less is required of its content.
    let is_compose_document = if has_compose_name { has_any_compose_content } else { has_compose_services };

    let mut has_compose_document = false;
    for &root in tree.documents().iter().filter(|root| tree.is_mapping(**root)) {
        if tree.get(root, "apiVersion").is_some() && tree.get(root, "kind").is_some() {
            return Err("a Kubernetes manifest");
        }
        has_compose_document = has_compose_document || is_compose_document(tree, root);
    }
    if has_compose_document {
        return Ok(());
    }

    // For example, the Ansible tasks in `compose_install.yml`.
    let is_list = tree.documents().first().is_some_and(|root| tree.is_sequence(*root));
    if is_list && !is_default_file(path::file_name(file_path)) {
        return Err("a list, not a compose file");
    }
    if parsed.is_template {
        return Err("a template without readable services");
    }
    if tree.problems().is_empty() {
        return Err(NO_SERVICES);
    }
    if has_compose_name || has_compose_lines(tree.source()) { Ok(()) } else { Err("invalid YAML") }
}

/// Returns `true` if the document at `root` has `services` with fields that Compose knows.
fn has_compose_services(tree: &YamlTree, root: NodeId) -> bool {
    let Some(services) = tree.get(root, SERVICES_KEY) else { return false };
    has_service_with_known_field(tree, services.value) && !is_for_other_program(tree, root, services.value)
}

/// Returns `true` if the document at `root` has any part of a compose file, even a misspelt or misplaced one.
fn has_any_compose_content(tree: &YamlTree, root: NodeId) -> bool {
    if let Some(services) = tree.get(root, SERVICES_KEY)
        && tree.entries(services.value).iter().any(|service| tree.is_mapping(service.value))
    {
        return true;
    }
    if tree.get(root, "include").is_some_and(|include| tree.is_sequence(include.value)) {
        return true;
    }
    tree.entries(root).iter().any(|entry| looks_like_compose_section(tree, entry))
}

/// Returns `true` if a top-level entry declares resources, is a misspelt `services`, or is a service without `services:` above it.
fn looks_like_compose_section(tree: &YamlTree, entry: &MappingEntry) -> bool {
    let key = tree.str(entry.key).unwrap_or("");
    if matches!(key, "networks" | "volumes" | "configs" | "secrets") && tree.is_mapping(entry.value) {
        return true;
    }
    if resembles_services_key(key) && has_service_with_known_field(tree, entry.value) {
        return true;
    }
    !key.starts_with("x-") && is_service_with_image(tree, entry.value)
}

/// Returns `true` if `node` has an `image` and no `script`. A job of GitLab CI has both.
fn is_service_with_image(tree: &YamlTree, node: NodeId) -> bool {
    tree.get(node, "image").is_some_and(|image| tree.str(image.value).is_some())
        && tree.get(node, "script").is_none()
}

/// Returns `true` if `services` is a mapping in which at least one value has a field of a Compose service.
fn has_service_with_known_field(tree: &YamlTree, services: NodeId) -> bool {
    let is_known_field = |entry: &MappingEntry| tree.str(entry.key).and_then(Field::named).is_some();
    tree.entries(services).iter().any(|service| tree.entries(service.value).iter().any(is_known_field))
}

/// Returns `true` if a document with `services` belongs to another program: it has a section that Compose does not know, and no
/// service that Compose could run.
fn is_for_other_program(tree: &YamlTree, root: NodeId, services: NodeId) -> bool {
    let is_compose_section = |key: &str| {
        TopLevelSection::from_key(key).is_some()
            || matches!(key, "version" | "name" | "include")
            || key.starts_with("x-")
    };
    let can_run =
        |service: NodeId| ["image", "build", "extends"].iter().any(|key| tree.get(service, key).is_some());

    let has_unknown_section = tree
        .entries(root)
        .iter()
        .any(|entry| tree.str(entry.key).is_some_and(|key| !is_compose_section(key)));
    has_unknown_section && !tree.entries(services).iter().any(|service| can_run(service.value))
}

/// Returns `true` if `text`, which is not valid YAML, has a line `services:` and a line that starts with `image:` or `build:`.
fn has_compose_lines(text: &str) -> bool {
    let lines = source::without_byte_order_mark(text).lines();
    lines.clone().any(|line| line.trim_end() == "services:")
        && lines.map(str::trim_start).any(|line| line.starts_with("image:") || line.starts_with("build:"))
}

/// Returns `true` for `services` and its misspellings, such as `Services`, `service`, `servces` and `serivces`.
fn resembles_services_key(key: &str) -> bool {
    /// The number of adjacent letters that may differ. Two are needed for swapped letters.
    const MAX_WRONG_LETTERS: usize = 2;

    let key = key.to_lowercase();
    let length = key.chars().count();
    let prefix = common_prefix_length(key.chars(), SERVICES_KEY.chars());
    let suffix = common_prefix_length(key.chars().rev(), SERVICES_KEY.chars().rev());
    length.abs_diff(SERVICES_KEY.len()) <= 1
        && prefix + suffix + MAX_WRONG_LETTERS >= length.max(SERVICES_KEY.len())
}

fn common_prefix_length(a: impl Iterator<Item = char>, b: impl Iterator<Item = char>) -> usize {
    a.zip(b).take_while(|(a, b)| a == b).count()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::source::{FileContent, FileId};

    fn is_compose(name: &str, text: &str) -> bool {
        recognise_compose_file(name, &ParsedComposeFile::new(FileId(0), &FileContent::utf8(text), false))
            .is_ok()
    }

    #[test]
    fn tells_compose_files_from_others() {
        assert!(is_compose("kafka.yml", "services:\n  a:\n    image: x\n"));
        assert!(is_compose("docker-compose.kraft.yml", "services:\n  a:\n    user: x\n"));
        assert!(
            is_compose("compose.yaml", "services:\n  a:\n    image: x\n  b: [\n"),
            "broken, but named so"
        );
        assert!(
            is_compose("x.yaml", "services:\n  a:\n    image: x\nb: [\n"),
            "broken, but the start is readable"
        );
        assert!(!is_compose("x.yaml", "apiVersion: v1\nkind: Service\nservices: {a: {image: x}}\n"));
        assert!(!is_compose("ci.yml", "on: push\njobs:\n  a:\n    services:\n      k:\n        image: x\n"));
        assert!(!is_compose("services.yaml", "services:\n  App\\A:\n    arguments: [x]\n"));
        assert!(!is_compose("play.yml", "- hosts: all\n  tasks: []\n"));
        assert!(!is_compose("x.yaml", "a: [\n"));
        assert!(is_compose("compose.base.yml", "networks: {lan: }\n"));
        assert!(!is_compose("base.yml", "networks: {lan: }\n"));
        for key in ["Services", "service", "serivces", "servces"] {
            assert!(is_compose("compose.yml", &format!("{key}:\n  a:\n    image: x\n")), "{key}");
        }
        assert!(!is_compose("tasks/compose_install.yml", "- name: make folders\n  file: {path: a\n"));
        assert!(!is_compose("compose.yml", "servers:\n  a:\n    image: x\n"));
        assert!(!is_compose("x.yaml", "services:\n  - postgres\n"));
    }
}
