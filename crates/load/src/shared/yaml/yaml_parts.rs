//! The parts of any YAML file that can change a deployment: commands, variables and settings, but no prose.

use super::yaml_fields::at;
use kraftlint_knowledge::kafka::mention::says_kafka;
use kraftlint_reading::by_name;
use kraftlint_reading::sort::StableSort as _;
use kraftlint_reading::source::{Span, path};
use kraftlint_reading::yaml::{NodeId, YamlKind, YamlProblem, YamlTree};

/// The keys of commands in containers, pipelines, playbooks and task runners.
const COMMANDS: [&str; 17] = [
    "UserData",
    "after_script",
    "args",
    "argv",
    "bash",
    "before_script",
    "cmd",
    "cmds",
    "command",
    "commands",
    "entrypoint",
    "raw",
    "run",
    "runcmd",
    "script",
    "shell",
    "test",
];

/// The keys of what a program gets, whichever tool reads the file.
const SECTIONS: [&str; 9] =
    ["consumer", "env", "envVars", "environment", "producer", "spring", "variables", "vars", "write_files"];

/// The keys of text for people.
const PROSE: [&str; 10] = [
    "annotations",
    "comment",
    "desc",
    "description",
    "fail_msg",
    "labels",
    "msg",
    "notes",
    "summary",
    "title",
];

/// The folders whose files are for Ansible.
const OF_ANSIBLE: [&str; 5] = ["defaults", "group_vars", "host_vars", "tasks", "vars"];

/// The places of the keys and values that may have an effect, in order.
///
/// `is_read`: a known program reads the file.
pub(crate) fn effective(tree: &YamlTree, name: &str, is_read: bool) -> Vec<Span> {
    // Any part of a template may count.
    if tree.problems().iter().any(|problem| matches!(problem, YamlProblem::Syntax { .. })) {
        return vec![Span::new(tree.file(), 0..tree.source().len())];
    }
    let is_configuration = is_read || is_named_like_settings(name);
    let documents = tree.documents().iter().filter(|root| !is_schema(tree, **root));
    let mut open = Vec::from_iter(documents.map(|root| (*root, is_configuration || deploys(tree, *root))));

    let mut places = Vec::new();
    while let Some((node, counts)) = open.pop() {
        match tree.kind(node) {
            YamlKind::Sequence(items) => open.extend(items.iter().map(|item| (*item, counts))),
            YamlKind::Mapping(pairs) => {
                for (key, value) in pairs {
                    let name = tree.str(*key).unwrap_or_default();
                    if !is_prose(name, tree.str(*value)) {
                        let counts = counts || is_section(name, tree.str(*value));
                        open.extend([(*key, counts), (*value, counts || is_command(name))]);
                    }
                }
            }
            _ if counts => places.push(tree.span(node)),
            _ => {}
        }
    }
    places.order();
    places
}

pub(crate) fn pairs(tree: &YamlTree, node: NodeId) -> &[(NodeId, NodeId)] {
    if let YamlKind::Mapping(pairs) = tree.kind(node) { pairs } else { &[] }
}

/// Also `ansible.builtin.shell`, and `start.sh` in a ConfigMap.
pub(crate) fn is_command(key: &str) -> bool {
    COMMANDS.contains(&key.strip_prefix("ansible.builtin.").unwrap_or(key)) || by_name::is_sh(key)
}

fn is_section(key: &str, scalar: Option<&str>) -> bool {
    scalar.is_none() && (SECTIONS.contains(&key) || says_kafka(key))
}

/// The name of a task or a step is a sentence, unlike that of a variable.
fn is_prose(key: &str, scalar: Option<&str>) -> bool {
    PROSE.contains(&key) || (key == "name" && scalar.is_some_and(|name| name.contains(' ')))
}

fn is_named_like_settings(file: &str) -> bool {
    let name = path::file_name(file);
    ["application", "kustomization", "values"].iter().any(|word| name.contains(word))
        || path::parent(file).rsplit('/').take(2).any(|folder| OF_ANSIBLE.contains(&folder))
}

/// It describes keys, and sets none.
fn is_schema(tree: &YamlTree, root: NodeId) -> bool {
    ["openapi", "swagger", "asyncapi"].iter().any(|key| tree.get(root, key).is_some())
        || at(tree, root, &["kind"]).and_then(|kind| tree.str(kind)) == Some("CustomResourceDefinition")
}

/// Is it a manifest, an inventory, a playbook or a list of tasks?
fn deploys(tree: &YamlTree, root: NodeId) -> bool {
    let has = |node: NodeId, key: &str| tree.get(node, key).is_some();
    let is_task = |item: NodeId| {
        has(item, "name") && pairs(tree, item).iter().any(|(_, value)| tree.is_mapping(*value))
    };
    has(root, "apiVersion")
        || has(root, "all")
        || tree.items(root).iter().any(|item| has(*item, "hosts") || is_task(*item))
}
