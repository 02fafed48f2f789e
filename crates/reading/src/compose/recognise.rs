//! Decides whether a YAML file is a compose file, from its name and its contents.

use super::field::Field;
use super::merged_files::TopLevelSection;
use super::parsed::ParsedComposeFile;
use crate::by_name::COMPOSE_FILES;
use crate::source::path;
use crate::yaml::{NodeId, YamlTree};

/// The names of the override file, which Compose also reads. Here `.yml` comes first.
pub(super) const OVERRIDE: [&str; 4] = [
    "compose.override.yml",
    "compose.override.yaml",
    "docker-compose.override.yml",
    "docker-compose.override.yaml",
];

/// The names of the files that Compose reads without being told to.
pub fn default_files() -> impl Iterator<Item = &'static str> {
    COMPOSE_FILES.into_iter().chain(OVERRIDE)
}

/// Does Compose read a file of this name without being told to?
pub fn is_default_file(name: &str) -> bool {
    COMPOSE_FILES.contains(&name) || OVERRIDE.contains(&name)
}

/// True for `compose*.yml` and `docker-compose*.yml`, with either extension.
pub(super) fn by_name(name: &str) -> bool {
    let name = path::file_name(name);
    (name.starts_with("compose") || name.starts_with("docker-compose")) && crate::by_name::is_yaml(name)
}

/// True if the file may be a compose file and so should be parsed.
pub(super) fn worth_parsing(name: &str, bytes: &[u8]) -> bool {
    const KEY: &str = "services";
    // Not `microservices:` or `services/api`.
    let is_key = |at: usize| {
        let (before, rest) = bytes.split_at(at);
        let next = rest.iter().skip(KEY.len()).find(|byte| byte.is_ascii_graphic() && !b"\"'".contains(byte));
        next == Some(&b':') && !before.last().is_some_and(u8::is_ascii_alphanumeric)
    };
    by_name(name) || memchr::memmem::find_iter(bytes, KEY).any(is_key)
}

/// `Ok` for a compose file, otherwise why it is not one.
pub(super) fn recognise(name: &str, parsed: &ParsedComposeFile) -> Result<(), String> {
    let tree = &parsed.tree;
    let named = by_name(name);
    let mut found = false;
    for root in tree.documents() {
        if !tree.is_mapping(*root) {
            continue;
        }
        if tree.get(*root, "apiVersion").is_some() && tree.get(*root, "kind").is_some() {
            return Err("a Kubernetes manifest".to_owned());
        }
        let services = tree.get(*root, "services").map(|e| e.value);
        found |= services
            .is_some_and(|s| holds_services(tree, s, named) && (named || !is_foreign(tree, *root, s)));
        if found {
            continue;
        }
        found |= named && tree.get(*root, "include").is_some_and(|e| tree.is_sequence(e.value));
        // A base file may only declare things for others, and it is still a compose file if a section is
        // misspelt or `services:` is missing.
        let is_section = |key: &str| matches!(key, "networks" | "volumes" | "configs" | "secrets");
        let mut entries = tree.entries(*root).into_iter();
        found |= named
            && entries.any(|e| {
                let key = tree.str(e.key).unwrap_or("");
                is_section(key) && tree.is_mapping(e.value)
                    || is_services(key) && holds_services(tree, e.value, false)
                    || !key.starts_with("x-") && has_image(tree, e.value)
            });
    }
    if found {
        return Ok(());
    }
    let own_name =
        COMPOSE_FILES.contains(&path::file_name(name)) || OVERRIDE.contains(&path::file_name(name));
    if !own_name && tree.documents().first().is_some_and(|root| tree.is_sequence(*root)) {
        return Err("a list, not a compose file".to_owned());
    }
    let broken = !tree.problems().is_empty();
    // If nothing in it can be parsed, its lines decide.
    let looks = || {
        let lines = crate::source::without_mark(tree.source()).lines();
        lines.clone().any(|l| l.trim_end() == "services:")
            && lines.map(str::trim_start).any(|l| l.starts_with("image:") || l.starts_with("build:"))
    };
    if broken && !parsed.has_template && (named || looks()) {
        return Ok(());
    }
    Err(match (broken, parsed.has_template) {
        (_, true) => "a template without readable services",
        (true, _) => "invalid YAML",
        _ => "no Compose services",
    }
    .to_owned())
}

/// Is it a service that names its image? A job of GitLab does so too, but has a `script`.
fn has_image(tree: &YamlTree, service: NodeId) -> bool {
    tree.get(service, "image").is_some_and(|image| tree.str(image.value).is_some())
        && tree.get(service, "script").is_none()
}

/// Other programs have `services` too. Their files have sections that Compose does not know, and nothing that Compose could run.
fn is_foreign(tree: &YamlTree, root: NodeId, services: NodeId) -> bool {
    let is_known = |key: &str| {
        TopLevelSection::named(key).is_some()
            || matches!(key, "version" | "name" | "include")
            || key.starts_with("x-")
    };
    let runs =
        |service: NodeId| ["image", "build", "extends"].iter().any(|key| tree.get(service, key).is_some());
    !tree.entries(root).iter().all(|e| tree.str(e.key).is_none_or(is_known))
        && !tree.entries(services).iter().any(|e| runs(e.value))
}

/// True for a misspelling of `services`: other capitalisation, the singular, or one letter missing, added or
/// wrong.
fn is_services(key: &str) -> bool {
    const NAME: &str = "services";
    let key = key.to_lowercase();
    let common = |a: &mut dyn Iterator<Item = char>, b: &mut dyn Iterator<Item = char>| {
        a.zip(b).take_while(|(a, b)| a == b).count()
    };
    let start = common(&mut key.chars(), &mut NAME.chars());
    let end = common(&mut key.chars().rev(), &mut NAME.chars().rev());
    let length = key.chars().count();
    // Two swapped letters count as one mistake too.
    length.abs_diff(NAME.len()) <= 1 && start + end + 2 >= length.max(NAME.len())
}

/// True for a mapping from names to what looks like services.
fn holds_services(tree: &YamlTree, services: NodeId, named: bool) -> bool {
    let is_service = |node: NodeId| {
        let mut entries = tree.entries(node).into_iter();
        tree.is_mapping(node)
            && entries.any(|e| {
                tree.str(e.key)
                    .is_some_and(|k| Field::named(k).is_some() || matches!(k, "restart" | "healthcheck"))
            })
    };
    if !tree.is_mapping(services) {
        return false;
    }
    let mut entries = tree.entries(services).into_iter();
    if named { entries.any(|e| tree.is_mapping(e.value)) } else { entries.any(|e| is_service(e.value)) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::source::{FileContent, FileId};

    fn is_compose(name: &str, text: &str) -> bool {
        recognise(name, &ParsedComposeFile::new(FileId(0), &FileContent::utf8(text), false)).is_ok()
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
